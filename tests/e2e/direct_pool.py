#!/usr/bin/env python3
"""A direct pool on real nodes: what is answered ahead of the log, and what becomes of it when the home is lost."""
import asyncio
import collections
import contextlib
import itertools
import json
import signal
import subprocess

import websockets

import shadow_client
from gateway_rig import BTC, Nodes, Socket, check_async, eventually, trading_nodes
from real_cluster import ALL, ROOT, TOKYO, free_ports
from real_processes import exchange, expect
from shadow_client import audit

import cafnode
from cafnode.order_watch import CATCH_UP_SECONDS

DIRECT = [("durability: quorum ", "durability: direct ")]
POSITION_MAX = 100


class Shim:
    """Between the nodes, so that a cut keeps records from the log."""

    def __init__(self, binaries):
        port, front = free_ports(2)
        places = [f"{name}=127.0.0.{11 + place}:{port}" for place, name in enumerate(ALL)]
        self.process = subprocess.Popen([binaries / "caf-chaos", "shim", "--front", str(front), *places], text=True,
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=1)
        self.flags = {name: self.process.stdout.readline().split()[1:] for name in ALL}

    def order(self, line, answer):
        print(line, file=self.process.stdin)
        expect(self.process.stdout.readline().startswith(answer), line)

    def close(self):
        self.process.kill()
        self.process.wait()


@contextlib.contextmanager
def nodes_behind_shim(binaries):
    with contextlib.closing(Shim(binaries)) as shim, exchange(binaries) as market:
        with Nodes(binaries, market, False) as nodes:
            for name in ALL:
                nodes.start(name, changes=DIRECT, shim_flags=shim.flags[name])
            nodes.wait_until_ready()
            yield nodes, shim


def home_of(nodes, by=TOKYO):
    return nodes.ctl("pool show quotes", by)["home"]


def client_of(nodes, secret, **options):
    return cafnode.Client([nodes.url(name) for name in ALL], "bot", secret, lease=30, **options)


async def warm_up(nodes, place_and_cancel):
    """A key's first order on an instrument waits for the log, and brings the block that the next ones need."""
    for number in itertools.count():
        await place_and_cancel(f"warm-{number}")
        if audit(nodes.market, "order_placed")[-1]["label"].startswith("d"):
            return
        expect(number < 20, "no order goes ahead of the log")
        await asyncio.sleep(0.5)


async def warm_up_client(nodes, client):
    async def place_and_cancel(name):
        with contextlib.suppress(cafnode.Refused):  # a new cluster has no credits yet
            await client.place(BTC, "buy", 10, 50_000, id=name, new=True)
            await client.cancel(name)
    await eventually("the client is at the home", lambda: client.node == home_of(nodes))
    await client.place(BTC, "buy", 10, 49_000, id="old")
    await warm_up(nodes, place_and_cancel)


async def collect(client, into):
    async for event in client.events():
        into.append(event)


async def early_events_come_before_the_numbered_ones(binaries):
    with trading_nodes(binaries, changes=DIRECT) as nodes:
        home = home_of(nodes)
        bot = await Socket.open(nodes.url(home), "bot", nodes.key("bot"), lease_ms=30_000, early=True)
        expect(bot.welcome["early"] and bot.welcome["pools"][0]["home"] == home, f"the login says {bot.welcome}")
        await bot.call("orders.subscribe")

        async def place_and_cancel(name):
            await bot.place(name, first=True)
            await bot.call("order.cancel", id=name)
        await warm_up(nodes, place_and_cancel)
        await bot.notice("early_order", lambda each: each["order"]["status"] == "cancelled")
        await bot.place("taken", None, type="market", first=True)
        numbered = await bot.notice("fill")
        early = [params for method, params in bot.notices if method == "early_fill"]
        expect([each["fill"]["trade_id"] for each in early] == [numbered["fill"]["trade_id"]], f"early were {early}")
        again = await bot.place("taken", None, type="market", first=False)
        expect(again["order_id"] == numbered["order"]["order_id"], f"a repetition is the same order: {again}")
        shown = nodes.ask(home, "pool", "show", "quotes")[1]
        expect(f"home      {home}" in shown and "only the exchange" in shown and f"the way to {home}" in shown, shown)
        await bot.place("left", first=True)
        nodes.ctl("halt --key bot --reason drill", next(name for name in ALL if name != home))
        await bot.notice("order", lambda each: (each["order"]["id"], each["order"]["status"]) == ("left", "cancelled"))
        reasons = {params["order"]["reason"] for method, params in bot.notices
                   if method == "early_order" and params["order"]["id"] == "left"}
        expect(reasons - {None} == {"halted"}, f"the early reasons of a halt are {reasons}")


async def a_stop_follows_a_fill_that_the_log_lacks(binaries):
    """The stop is sent first, so that the log surely lacks the fill."""
    with trading_nodes(binaries, changes=DIRECT) as nodes:
        url, secret = nodes.url(home_of(nodes)), nodes.key("bot")
        guard, taker = [await Socket.open(url, "bot", secret, lease_ms=30_000, early=True) for _ in range(2)]
        await taker.place("warm")
        stop = asyncio.ensure_future(guard.place("stop", None, "position", "sell", trigger_price=30_000,
                                                 protective=True))
        await asyncio.sleep(0.1)
        await taker.place("entry", None, type="market")
        expect((await stop)["amount"] == "10", f"the stop is {stop}")


async def a_fill_is_told_early_at_another_node(binaries):
    with trading_nodes(binaries, changes=DIRECT) as nodes:
        away = next(name for name in ALL if name != home_of(nodes))
        bot = await Socket.open(nodes.url(away), "bot", nodes.key("bot"), lease_ms=30_000, early=True)
        await bot.call("orders.subscribe")
        # The home has to hear of the lease first, and between near nodes the log may be the quicker one.
        for number in itertools.count():
            name = f"taken-{number}"
            await bot.place(name, None, type="market", first=True)
            numbered = await bot.notice("fill", lambda each: each["order"]["id"] == name)
            if early := [params["fill"] for method, params in bot.notices if method == "early_fill"]:
                break
            expect(number < 10, "no fill is told early")
        expect([each["trade_id"] for each in early] == [numbered["fill"]["trade_id"]], f"early were {early}")


async def a_deribit_bot_is_told_of_each_state_and_fill_once(binaries):
    trades = "user.trades.any.any.raw"
    with trading_nodes(binaries, changes=DIRECT) as nodes:
        bot = await shadow_client.Socket.open(nodes, "bot", nodes.key("bot", "--lease 30s"), at=home_of(nodes))
        await bot.subscribe(shadow_client.ORDERS, trades)

        async def place_and_cancel(_):
            await bot.call("private/cancel", order_id=(await bot.buy(label="mine"))["order_id"])
        await warm_up(nodes, place_and_cancel)
        expect(audit(nodes.market, "order_placed")[-1]["label"].endswith(".mine"), "the exchange has the bot's label")
        name = (await bot.buy())["order_id"]
        listed = await bot.call("private/get_open_orders")
        expect([each["order_id"] for each in listed] == [name], f"it is listed at once: {listed}")
        await bot.call("private/edit", order_id=name, amount=10, price=50_001)
        await bot.call("private/cancel", order_id=name)
        taken = await bot.call("private/buy", instrument_name=BTC, amount=10, type="market")
        expect(len(taken["trades"]) == 1, f"the response has the trade: {taken}")
        await bot.call("private/cancel_all")  # it is answered when the log has all of that
        await bot.call("public/test")
        told = [(each["order_state"], each["price"]) for each in bot.notices[shadow_client.ORDERS]
                if each["order_id"] == name]
        expect(told == [("open", 50_000), ("open", 50_001), ("cancelled", 50_001)], f"it was told {told}")
        expect(bot.notices[trades] == [taken["trades"]], f"the trades are {bot.notices[trades]}")
        await bot.call("private/buy", instrument_name=BTC, amount=10, type="market")
        closed = await bot.call("private/close_position", instrument_name=BTC, type="market")
        expect(closed["order"]["filled_amount"] == 20, f"the early fill is left open: {closed}")
        await bot.refused(10010, "private/close_position", instrument_name=BTC, type="market")


async def order_after_sweep(client, name):
    for _ in range(100):
        try:
            if not (order := await client.order(name)).in_doubt:  # the sweep finds its trade before its amount
                return order
        except cafnode.Refused as why:
            expect(why.reason == "order_in_doubt", f"the order is denied: {why}")
        await asyncio.sleep(0.2)
    expect(False, "the sweep does not end")


async def the_home_is_lost_with_orders_that_the_log_lacks(binaries):
    with nodes_behind_shim(binaries) as (nodes, shim):
        async with client_of(nodes, nodes.key("bot", f"--max-position {POSITION_MAX}"), timeout=30) as client:
            events = []
            reader = asyncio.create_task(collect(client, events))
            await warm_up_client(nodes, client)
            await asyncio.sleep(2)  # for the account's credits
            home, before = client.node, len(audit(nodes.market, "order_placed"))
            shim.order(f"net_cut {home}", "struck")
            answers = await asyncio.gather(client.place(BTC, "buy", 10, 48_000, id="unlogged", new=True),
                                           client.place(BTC, "buy", 10, type="market", id="taken", new=True),
                                           client.edit("old", price=49_001))
            expect([each.status for each in answers] == ["open", "filled", "open"], f"without the log: {answers}")
            nodes.kill(home)  # the cut stays, or the shim would deliver the records that it holds
            await eventually("the unlogged order is over", lambda: "unlogged" not in client.orders)
            expect(any(each.id == "unlogged" and each.in_doubt for each in events if isinstance(each, cafnode.Order)),
                   f"it was shown as certain until its end: {events}")
            expect((await order_after_sweep(client, "taken")).status == "filled", "its ID finds what has traded")
            expect(nodes.ctl("order show taken@bot", client.node)["filled"] == "10", "also for an operator")
            lost = await client.place(BTC, "buy", 10, 48_000, id="unlogged")
            expect(lost.status == "cancelled", f"its ID does not revive it: {lost}")
            await eventually("only the older order rests", lambda: len(nodes.book()) == 1)
            expect([(each.id, each.amount) for each in await client.fills()] == [("taken", 10)],
                   "the log has the fill, for its key")
            expect([each.id for each in events if isinstance(each, cafnode.Fill)] == ["taken"], f"told: {events}")
            expect(client.positions[BTC] == 10, f"the position is {client.positions}")
            placed = [each.get("price") for each in audit(nodes.market, "order_placed")[before:]]
            expect(len(placed) == 3 and placed[-1] == "49001", f"two orders, and a restoration as edited: {placed}")
            reader.cancel()


async def warm_socket(nodes, name, key, secret):
    bot = await Socket.open(nodes.url(name), key, secret, lease_ms=30_000, early=True)

    async def place_and_cancel(order):
        await bot.place(order, first=True)
        await bot.call("order.cancel", id=order)
    await warm_up(nodes, place_and_cancel)
    await asyncio.sleep(2)  # for the account's credits
    return bot


async def a_retry_at_three_nodes_is_one_order(binaries):
    with trading_nodes(binaries, changes=DIRECT) as nodes:
        home, secret = home_of(nodes), nodes.key("bot")
        bots = [await warm_socket(nodes, home, "bot", secret)]
        bots += [await Socket.open(nodes.url(name), "bot", secret, lease_ms=30_000, early=True)
                 for name in ALL if name != home]

        async def place_and_repeat(bot, price, is_first):
            """A try that finds another one under way has no outcome yet."""
            order = {"id": f"x{price}", "instrument": BTC, "side": "buy", "amount": 10, "price": price}
            for turn in range(50):
                if result := (await bot.ask("order.place", {**order, "first": is_first and turn == 0})).get("result"):
                    return result["order"]
                await asyncio.sleep(0.1)
            return expect(False, f"{order} has no outcome")
        for price, first in enumerate(bots, 40_000):
            told = await asyncio.gather(*(place_and_repeat(bot, price, bot is first) for bot in bots))
            placed = [each for each in audit(nodes.market, "order_placed") if each["price"] == str(price)]
            expect(len({each["order_id"] for each in told}) == 1 and len(placed) == 1, f"told {told}, placed {placed}")


async def a_sweep_does_not_tell_forgotten_fills_again(binaries):
    fast = ("    connections:", "    rate: {matching: {per_second: 5000, burst: 5000},"
                                " other: {credits: 5000000, per_second: 1000000}}\n    connections:")
    with trading_nodes(binaries, changes=[*DIRECT, fast, ("count: 4", "count: 8")]) as nodes:
        nodes.tell_exchange("/settings", credits=False, matching_per_second=10_000, matching_burst=10_000)
        home = home_of(nodes)
        other = next(name for name in ALL if name != home)

        def buy(by, **more):
            order = {"connection": "quotes-1", "side": "buy", "amount": "10", "instrument": BTC, **more}
            return nodes.call(by, "POST", "/api/v1/orders", order)[0] == 200

        def times_told():
            return nodes.ask(other, "fills")[1].count("bought 10")
        for _ in range(1_300):  # more than a connection remembers, and all end with it
            buy(home, price="20000", after_loss="leave")
        await warm_socket(nodes, home, "bot", nodes.key("bot"))
        expect(buy(home, type="market"), "one trades")
        await eventually("the fill is told", times_told)
        nodes.kill(home)
        await eventually("the new home has swept", lambda: buy(other, price="20000"), 60)
        expect(times_told() == 1, "the fill is told once")


async def a_client_that_lies_about_first_harms_only_its_own_orders(binaries):
    with nodes_behind_shim(binaries) as (nodes, shim):
        home, secret = home_of(nodes), nodes.key("liar", f"--max-position {POSITION_MAX}")
        other = next(name for name in ALL if name != home)
        honest = await Socket.open(nodes.url(other), "honest", nodes.key("honest"), lease_ms=30_000)
        await honest.place("x", 45_000)
        liar = await warm_socket(nodes, home, "liar", secret)
        shim.order(f"net_cut {home}", "struck")
        await liar.place("x", 46_000, 40, first=True)
        nodes.kill(home)
        await eventually("the pool has another home", lambda: home_of(nodes, other) not in (home, None, ""))
        liar = await Socket.open(nodes.url(other), "liar", secret, lease_ms=30_000, early=True)
        await liar.place("x", 46_000, 40, first=True)
        await liar.refused("limit_position", "order.place", id="more", instrument=BTC, side="buy", amount=70,
                           price=46_000, first=True)

        def resting():
            book = nodes.book()
            prices = {each["order_id"]: each["price"] for each in audit(nodes.market, "order_placed")}
            return collections.Counter(prices.get(each["order_id"]) for each in book)
        await eventually("the other key's order rests again, and the ID has one order at most",
                         lambda: resting()["45000"] == 1 and resting()["46000"] <= 1)


async def a_filled_order_is_repeated_without_a_wait(binaries):
    with trading_nodes(binaries, changes=DIRECT) as nodes:
        secret = nodes.key("bot")
        async with client_of(nodes, secret) as client:
            await warm_up_client(nodes, client)
            await client.place(BTC, "buy", 10, type="market", id="taken")
            async with asyncio.timeout(CATCH_UP_SECONDS - 0.1):
                again = await client.place(BTC, "buy", 10, type="market", id="taken")
            expect(again.status == "filled" and client.positions[BTC] == 10, f"{again}, and {client.positions}")
        async with client_of(nodes, secret) as restarted, asyncio.timeout(CATCH_UP_SECONDS - 0.1):
            again = await restarted.place(BTC, "buy", 10, type="market", id="taken")
            expect(again.status == "filled" and restarted.positions[BTC] == 10, f"{again}, after a restart")


async def a_client_that_has_gone_to_the_home_leaves_no_order_behind(binaries):
    with trading_nodes(binaries, changes=DIRECT) as nodes:
        home = home_of(nodes)
        urls = [nodes.url(name) for name in sorted(ALL, key=lambda name: name == home)]
        async with cafnode.Client(urls, "bot", nodes.key("bot"), lease=30) as client:
            await warm_up_client(nodes, client)
            expect(nodes.book(), "an order rests")
        await eventually("no order rests", lambda: not nodes.book(), 10)


async def a_client_that_closes_at_a_dead_node_leaves_no_order_behind(binaries):
    with trading_nodes(binaries, changes=DIRECT) as nodes:
        secret = nodes.key("bot", "--lease 120s")
        away = next(name for name in ALL if name != home_of(nodes))
        other = await Socket.open(nodes.url(home_of(nodes)), "bot", secret, lease_ms=120_000)
        await other.place("of-another-session", 48_000)
        urls = [nodes.url(name) for name in sorted(ALL, key=lambda name: name != away)]
        async with cafnode.Client(urls, "bot", secret, lease=120, early=False) as client:
            await client.place(BTC, "buy", 10, 49_000)
            expect(len(nodes.book()) == 2, "both orders rest")
            nodes.kill(client.node)
        await eventually("one order is left", lambda: len(nodes.book()) == 1, 20)
        left = (await other.call("order.get", id="of-another-session"))["order"]
        expect(left["status"] == "open" and not left["cancelling"], f"the other session has {left}")


async def a_home_that_thaws_cancels_nothing(binaries):
    with trading_nodes(binaries, changes=DIRECT) as nodes:
        async with cafnode.Client([nodes.url(name) for name in ALL], "bot", nodes.key("bot"), lease=5) as client:
            reader = asyncio.create_task(collect(client, []))  # which renews the lease
            await warm_up_client(nodes, client)
            home = client.node
            nodes.processes[home].send_signal(signal.SIGSTOP)
            await asyncio.sleep(6)  # the lease runs out there
            expect(client.node != home and "old" in client.orders, f"at {client.node} it has {client.orders}")
            nodes.processes[home].send_signal(signal.SIGCONT)
            await asyncio.to_thread(nodes.wait_until_ready, home)
            await eventually("the order rests", lambda: len(nodes.book()) == 1 and "old" in client.orders)
            await client.edit("old", price=49_002)
            reader.cancel()


@contextlib.asynccontextmanager
async def tapped(url, requests):
    """Gives another address of a node, and adds what is sent there to `requests`."""
    async def copy(source, target, into):
        with contextlib.suppress(websockets.ConnectionClosed):
            async for text in source:
                into.append(json.loads(text))
                await target.send(text)
        await target.close()

    async def relay(client, *_):
        async with websockets.connect(url) as node:
            await asyncio.gather(copy(client, node, requests), copy(node, client, []))
    async with websockets.serve(relay, "127.0.0.1", 0) as server:
        yield f"127.0.0.1:{next(iter(server.sockets)).getsockname()[1]}"


async def a_client_that_follows_its_home_repeats_no_new_order(binaries):
    """Its orders wait for the rate budget, so one is under way whenever the client moves."""
    with trading_nodes(binaries, changes=DIRECT) as nodes:
        async with contextlib.AsyncExitStack() as stack:
            requests = []
            urls = [await stack.enter_async_context(tapped(nodes.url(name), requests)) for name in ALL]
            client = await stack.enter_async_context(cafnode.Client(urls, "bot", nodes.key("bot"), lease=30))
            await warm_up_client(nodes, client)
            other = next(name for name in ALL if name != client.node)

            async def take_for_ever():
                while True:
                    with contextlib.suppress(cafnode.Refused):
                        await client.place(BTC, "buy", 10, 30_000, tif="ioc")
            requests.clear()
            taker = asyncio.create_task(take_for_ever())
            await asyncio.to_thread(nodes.ctl, f"conn move quotes-1 {other}")
            await eventually("the client is at the new home", lambda: client.node == other)
            moved = len(requests)
            await eventually("it places there", lambda: "order.place" in [each["method"] for each in requests[moved:]])
            taker.cancel()
            firsts = {each["params"]["first"] for each in requests if each["method"] == "order.place"}
            expect(firsts == {True}, "an order was repeated")


async def a_halt_recalls_the_home(binaries):
    with nodes_behind_shim(binaries) as (nodes, shim):
        home = home_of(nodes)
        other = next(name for name in ALL if name != home)
        if nodes.master() != other:
            nodes.ctl(f"master transfer {other}", other)
        bot = await warm_socket(nodes, home, "bot", nodes.key("bot"))

        async def place_for_ever():
            with contextlib.suppress(websockets.ConnectionClosed):
                for number in itertools.count():
                    await bot.ask("order.place", {"id": f"late-{number}", "first": True, "instrument": BTC,
                                                  "side": "buy", "amount": 10, "price": 47_000, "timeout_ms": 200})
                    await asyncio.sleep(0.3)
        before = len(audit(nodes.market, "order_placed"))
        shim.order(f"net_cut {home}", "struck")
        placer = asyncio.create_task(place_for_ever())
        await asyncio.to_thread(nodes.ctl, "halt --pool quotes --reason drill", other)
        at_return = len(audit(nodes.market, "order_placed"))
        expect(at_return > before, "the home has placed orders while it could not read the halt")
        await placer
        shim.order("heal", "healed")
        await eventually("no order rests", lambda: not nodes.book())
        expect(len(audit(nodes.market, "order_placed")) == at_return, "nothing is placed after the halt has returned")


async def exits_wait_for_the_rate_where_other_orders_are_refused(binaries):
    slow = ("    connections:\n", "    rate: {matching: {per_second: 2, burst: 20}}\n    connections:\n")
    with trading_nodes(binaries, changes=[*DIRECT, slow]) as nodes:
        async with client_of(nodes, nodes.key("bot"), timeout=20) as client:
            await eventually("the client is at the home", lambda: client.node == home_of(nodes))

            async def refusals(count, side, **more):
                answers = await asyncio.gather(*(client.place(BTC, side, 10, type="market", **more)
                                                 for _ in range(count)), return_exceptions=True)
                expect(all(each.id for each in answers), f"an order or an error has no ID: {answers}")
                return {each.reason for each in answers if isinstance(each, cafnode.Error)}
            for number in itertools.count():
                if "over_budget" in await refusals(25, "buy") and client.positions[BTC] >= 50:
                    break
                expect(number < 10, f"the floods do not spend the budget, and have bought {client.positions}")
            refused = await refusals(5, "sell", reduce_only=True)  # for twice as long as the gate lets an order wait
            expect(not refused, f"exits were refused as {refused}")


async def quote(client):
    """Replaces its bid for ever, and trades now and then."""
    for number in itertools.count():
        with contextlib.suppress(cafnode.Error):
            for each in list(client.orders):
                await client.cancel(each)
            order = await client.place(BTC, "buy", 10, 30_000 + number)
            await client.edit(order.id, amount=20)
            if number % 3 == 0:
                await client.place(BTC, "buy" if client.positions[BTC] < POSITION_MAX // 2 else "sell", 10,
                                   type="market")
        await asyncio.sleep(1)


async def a_quoter_outlives_its_homes(binaries):
    """The runner talks to Tokyo, which has no connection and so is never struck."""
    changes = [*DIRECT, ("[tokyo, singapore, frankfurt]", "[singapore, frankfurt]")]
    with trading_nodes(binaries, changes=changes) as nodes:
        async with client_of(nodes, nodes.key("bot", f"--max-position {POSITION_MAX}")) as client:
            events = []
            reader, quoter = asyncio.create_task(collect(client, events)), asyncio.create_task(quote(client))
            runner = await asyncio.create_subprocess_exec(
                binaries / "caf-chaos", "run", ROOT / "conf/chaos/pool-lose-the-home.yaml",
                "--addr", nodes.plan.folder / f"{TOKYO}.sock", "--exchange", nodes.market.control,
                stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
            output = asyncio.create_task(runner.communicate())
            while not (await asyncio.wait([output], timeout=2))[0]:
                for name, process in list(nodes.processes.items()):
                    if process.poll() == -signal.SIGKILL:  # as a service manager would
                        nodes.start(name, changes=changes)
            expect(runner.returncode == 0, f"the script fails: {output.result()[0].decode()}")
            quoter.cancel()
            await client.cancel_all()
            await eventually("no order rests", lambda: not nodes.book())
            placed = audit(nodes.market, "order_placed")
            ahead = [each for each in placed if each["label"].startswith("d")]
            expect(len(ahead) >= 10, f"{len(ahead)} of {len(placed)} orders went ahead of the log")
            labels = collections.Counter(each["label"] for each in placed)
            expect(max(labels.values()) == 1, f"an attempt was sent twice: {labels.most_common(1)}")
            traded = sorted(each["trade_id"] for each in audit(nodes.market, "order_filled"))
            await eventually(f"each of the trades {json.dumps(traded)} is told once", lambda: traded == sorted(
                each.trade_id for each in list(events) if isinstance(each, cafnode.Fill)))
            expect(traded, "it has traded")
            reader.cancel()


if __name__ == "__main__":
    check_async("direct_pool", [early_events_come_before_the_numbered_ones, a_fill_is_told_early_at_another_node,
                                a_deribit_bot_is_told_of_each_state_and_fill_once,
                                the_home_is_lost_with_orders_that_the_log_lacks, a_halt_recalls_the_home,
                                a_quoter_outlives_its_homes, a_retry_at_three_nodes_is_one_order,
                                a_client_that_lies_about_first_harms_only_its_own_orders,
                                a_filled_order_is_repeated_without_a_wait, a_sweep_does_not_tell_forgotten_fills_again,
                                a_client_that_has_gone_to_the_home_leaves_no_order_behind,
                                a_client_that_closes_at_a_dead_node_leaves_no_order_behind,
                                a_home_that_thaws_cancels_nothing, a_stop_follows_a_fill_that_the_log_lacks,
                                exits_wait_for_the_rate_where_other_orders_are_refused,
                                a_client_that_follows_its_home_repeats_no_new_order])
