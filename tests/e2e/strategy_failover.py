#!/usr/bin/env python3
"""Strategies on three real nodes that fail: keys, leases, limits, the stream, the Python client and its example."""
import asyncio
import contextlib
import json
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from decimal import Decimal

from websockets.exceptions import ConnectionClosed

import shadow_client
from direct_pool import DIRECT
from gateway_rig import BTC, Socket, check_async, eventually, trading_nodes
from master import says
from real_cluster import ALL, ROOT, TOKYO
from real_processes import PATIENCE_SECONDS, expect

import cafnode

BUY = {"instrument": BTC, "side": "buy", "amount": 10, "price": 50_000}
CLIENT = ROOT / "clients/python"


def others(*names):
    return [each for each in ALL if each not in names]


async def two_nodes_share_the_last_room(binaries):
    with trading_nodes(binaries) as nodes:
        secret = nodes.key("bot", "--max-position 40")
        sockets = [await Socket.open(nodes.url(name), "bot", secret, session=name, lease_ms=30_000) for name in ALL]
        for number, each in enumerate(sockets):
            await each.place(f"first-{number}")
        won = 0
        for round in range(20):
            outcomes = await asyncio.gather(*(each.ask("order.place", BUY | {"id": f"last-{round}-{number}"})
                                              for number, each in enumerate(sockets)))
            placed = [each["result"]["order"]["id"] for each in outcomes if "result" in each]
            expect(len(placed) <= 1 and len(nodes.book()) == 3 + len(placed), f"one has the room: {outcomes}")
            for name in placed:
                await sockets[0].call("order.cancel", id=name)
            reasons = {each["error"]["data"]["reason"] for each in outcomes if "error" in each}
            won += bool(placed) and "limit_position" in reasons
            if won == 3:
                break
        expect(won, "the limit, not the rate budget, has decided a race")
        await sockets[0].place("last")  # another node may not have heard of the cancel yet
        await sockets[2].refused("limit_position", "order.place", **BUY)


async def a_stream_resumes_at_another_node(binaries):
    with trading_nodes(binaries) as nodes:
        secret, lost = nodes.key("bot"), nodes.master()
        witness_at, next_at = others(lost)
        witness = await Socket.open(nodes.url(witness_at), "bot", secret, lease_ms=30_000)
        reader = await Socket.open(nodes.url(lost), "bot", secret, session="reader", lease_ms=30_000)
        start = await reader.call("orders.subscribe")
        await witness.call("orders.subscribe")
        for number in range(4):
            await witness.place(f"o{number}", 50_000 + number, 20)
        while not any(each["order"]["id"] == "o3" for _, each in reader.notices):
            await reader.receive()
        nodes.kill(lost)

        def is_mended():
            rows = nodes.ctl("pool show quotes", next_at)["connections"]
            return all(each["node"] != lost and each["state"] == "live" for each in rows) and len(nodes.book()) == 4
        await eventually("all orders rest again", is_mended)
        nodes.tell_exchange("/market", action="fill", order_id=nodes.book()[0]["order_id"], amount=10)
        await witness.place("last")
        later = await Socket.open(nodes.url(next_at), "bot", secret, session="reader", lease_ms=30_000)
        resumed = await later.call("orders.subscribe", stream=start["stream"], after=reader.notices[-1][1]["seq"])
        expect(resumed["resumed"], f"it resumes: {resumed}")
        await witness.call("order.cancel", id="last")
        for each in (witness, later):
            while not each.notices or each.notices[-1][1]["order"]["status"] != "cancelled":
                await each.receive()
        joined = reader.notices + later.notices
        expect(joined == witness.notices, f"two nodes tell what one tells:\n{joined}\n{witness.notices}")
        expect([each["seq"] - start["seq"] for _, each in joined] == list(range(1, len(joined) + 1)), "no gap")
        expect([kind for kind, _ in joined].count("fill") == 1 and joined[-1][1]["order"]["id"] == "last",
               "the fill is there, and no cancel that was made good")


async def a_lease_ends_with_its_node(binaries):
    with trading_nodes(binaries) as nodes:
        secret, lost = nodes.key("bot"), nodes.master()
        bot = await Socket.open(nodes.url(lost), "bot", secret, lease_ms=3000)
        for number in range(4):
            await bot.place(f"o{number}", pool="quotes")
        nodes.kill(lost)
        rest = others(lost)[0]
        await eventually("the lease ends", lambda: not nodes.ctl("key ls", rest)["keys"][0]["sessions"])
        await eventually("its orders are over", lambda: not nodes.ctl("order ls", rest)["orders"] and not nodes.book())
        nodes.start(lost)
        nodes.wait_until_ready()
        expect(not nodes.book(), "and nothing places them again")


async def a_halt_outlives_the_cluster(binaries):
    with trading_nodes(binaries) as nodes:
        secret = nodes.key("bot")
        await (await Socket.open(nodes.url(), "bot", secret)).place("a")
        nodes.ctl("halt --pool quotes --reason testing", ALL[1])
        await eventually("the halt cancels", lambda: not nodes.book())
        for name in ALL:
            nodes.kill(name)
        for name in ALL:
            nodes.start(name)
        nodes.wait_until_ready()
        for name in ALL:
            await (await Socket.open(nodes.url(name), "bot", secret)).refused("halted", "order.place", **BUY)
        nodes.ctl("resume --pool quotes", ALL[2])
        await eventually("every node has read that", lambda: not any(
            json.loads(nodes.call(name, "GET", "/api/v1/strategies")[1])["halts"] for name in ALL))
        says(nodes, TOKYO, "key ls", "bot")
        await (await Socket.open(nodes.url(ALL[2]), "bot", secret)).place("b")


async def next_event(events, kind, matches=lambda _: True):
    async with asyncio.timeout(PATIENCE_SECONDS):
        async for event in events:
            if isinstance(event, kind) and matches(event):
                return event


async def the_client_cancels_all_truly_and_spares_the_exit(binaries):
    with trading_nodes(binaries) as nodes:
        async with cafnode.Client([nodes.url()], "bot", nodes.key("bot"), lease=30, timeout=3) as client:
            spared = 0
            for round in range(30):  # the lowest tier has no credit for some
                amount = 10 * (round + 1)
                _, placed = await asyncio.gather(client.cancel_all(), client.place(BTC, "buy", amount, 50_000),
                                                 return_exceptions=True)
                if isinstance(placed, cafnode.Refused) and placed.reason == "over_budget":
                    continue
                expect(isinstance(placed, cafnode.Order), f"the order has met {placed!r}")
                await eventually("it alone rests", lambda: [each["amount"] for each in nodes.book()] == [amount])
                spared += 1
                if spared == 4:
                    break
            expect(spared == 4, f"only {spared} orders were placed")
            nodes.tell_exchange("/faults", type="reject_next", count=1000)
            try:
                expect(False, f"a cancel that has left an order gives {await client.cancel_all()}")
            except cafnode.Unknown as why:
                expect("1 of 1 orders may still live" in str(why), str(why))


async def the_client_leaves_a_frozen_node(binaries):
    with trading_nodes(binaries) as nodes:
        secret, urls = nodes.key("bot"), [nodes.url(name) for name in ALL]
        async with cafnode.Client(urls, "bot", secret, lease=10, timeout=20) as client:
            events = client.events()
            await client.subscribe("book", BTC)
            await (await Socket.open(nodes.url(), "bot", secret, session="early")).place("x", tif="ioc")
            await client.place(BTC, "buy", 10, 50_000, id="before")
            nodes.signal(TOKYO, signal.SIGSTOP)
            during = await client.place(BTC, "buy", Decimal("2E+1"), 50_000.5, id="during")
            expect(client.node != TOKYO and during.price == Decimal("50000.5"), f"placed at {client.node}: {during}")
            nodes.signal(TOKYO, signal.SIGCONT)
            book = await next_event(events, cafnode.Book)
            expect(book.bids[1][0] < book.bids[0][0] < book.asks[0][0] < book.asks[1][0], "the book goes on")
            await eventually("each rests once", lambda: sorted(each["amount"] for each in nodes.book()) == [10, 20])
            expect({*client.orders} == {"before", "during"} and not nodes.market.ask("/labels_used_twice"), "once")
        await eventually("the lease ends when the node that was left has counted down, too", lambda: not nodes.book())


async def the_client_is_current_and_cancels_without_a_majority(binaries):
    with trading_nodes(binaries) as nodes:
        secret, kept = nodes.key("bot"), others(nodes.master())[0]
        urls = [nodes.url(name) for name in (kept, *others(kept))]
        async with cafnode.Client(urls, "bot", secret, lease=30) as client:
            await (await Socket.open(nodes.url(), "bot", secret, session="early")).place("x", tif="ioc")
            await client.place(BTC, "buy", 10, type="market")
            expect(client.positions[BTC] == 10 and not client.orders, "the position has the fill of the response")
            await client.place(BTC, "buy", 10, 50_000, id="a")
            await client.edit("a", price=50_001)
            expect((client.orders["a"].price, client.orders["a"].status) == (50_001, "open"), "and the order its price")
            connection = client.orders["a"].order_id.split(".")[0]
            rows = nodes.ctl("pool show quotes")["connections"]
            if next(each["node"] for each in rows if each["name"] == connection) != kept:
                await asyncio.to_thread(nodes.ctl, f"conn move {connection} {kept} --timeout 15s")
            for name in others(kept):
                nodes.kill(name)
            await eventually("it has lost the master", lambda: 'caf_node_master_known 0' in nodes.call(
                kept, "GET", "/metrics")[1])
            refusal = (await asyncio.gather(client.cancel("a"), return_exceptions=True))[0]
            expect(not nodes.book(), f"the node that holds the order cancels it: {refusal}")


async def the_client_renews_only_for_a_live_loop(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        secret = nodes.key("bot")
        wrong = await asyncio.gather(cafnode.Client(nodes.url(), "bot", "x").__aenter__(), return_exceptions=True)
        expect(isinstance(wrong[0], cafnode.LoginFailed), f"a wrong secret fails at once: {wrong}")
        async with cafnode.Client(f"localhost:{nodes.ports[TOKYO]}", "bot", secret, lease=2) as client:
            events = client.events()
            await client.subscribe("ticker", BTC)
            await client.place(BTC, "buy", 10, 50_000)
            until = time.monotonic() + 3
            await next_event(events, cafnode.Ticker, lambda _: time.monotonic() > until)
            expect(len(nodes.book()) == 1, "reading events keeps the lease")
            await eventually("a loop that hangs loses it", lambda: not nodes.book())
            await next_event(events, cafnode.LeaseEnded)
            await client.renew()
            await client.place(BTC, "sell", 10, type="market")
            expect((await next_event(events, cafnode.Fill)).position == client.positions[BTC] == -10, "it trades again")
            nodes.ctl("key revoke bot")
            ended = await asyncio.gather(next_event(events, type(None)), return_exceptions=True)
            expect(isinstance(ended[0], cafnode.LoginFailed), f"a revoked key ends the loop: {ended}")


async def the_client_reads_the_account_and_the_market(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        async with cafnode.Client(nodes.url(), "bot", nodes.key("bot"), lease=30) as client:
            events = client.events()
            await client.subscribe("book", BTC.lower(), depth=2)
            expect(len((await next_event(events, cafnode.Book)).bids) == 2, "the book has its depth")
            await client.unsubscribe("book", BTC.lower())
            await client.subscribe("trades", BTC)
            await next_event(events, cafnode.Trades, lambda each: each.trades)
            rules = await client.instrument(BTC)
            expect(rules in await client.instruments("future") and rules.least_amount(50_000) == 10, f"it is {rules}")
            unlisted = (await asyncio.gather(client.instrument("NO-SUCH"), return_exceptions=True))[0]
            expect(unlisted.reason == "unknown_instrument", f"an unknown name gives {unlisted!r}")
            taken = await client.place(BTC, "sell", 20, type="market", label="mine")
            expect((await client.order(taken.id)).label == "mine", "an order is found by the ID that it was given")
            expect([(each.id, each.position) for each in await client.fills()][-1] == (taken.id, -20), "its fill")
            expect((await client.account_positions())[BTC] == client.position(BTC, "quotes") == -20, "its position")
            expect("BTC" in [each.currency for each in await client.balances()], "the account has a balance")
            expect((await client.call("market.unsubscribe", channel="book", instrument=BTC)) ==
                   {"was_subscribed": False}, "the book was unsubscribed")


@contextlib.contextmanager
def installed_client():
    """The folder that pip has installed the client into; its source where there is no pip to do it offline."""
    with tempfile.TemporaryDirectory() as folder:
        if subprocess.run([sys.executable, "-c", "import setuptools, wheel, pip"], capture_output=True).returncode:
            yield CLIENT
            return
        source, target = shutil.copytree(CLIENT, pathlib.Path(folder, "source")), pathlib.Path(folder, "installed")
        subprocess.run([sys.executable, "-m", "pip", "install", "--quiet", "--no-index", "--no-deps",
                        "--no-build-isolation", "--target", target, source], check=True)
        expect((target / "cafnode/py.typed").exists(), "it is installed with its types")
        yield target


async def the_example_quotes_through_the_loss_of_a_region(binaries):
    with installed_client() as path:
        await quote_through_the_loss_of_a_region(binaries, [sys.executable, "-B", CLIENT / "examples/market_maker.py"],
                                                 PYTHONPATH=str(path))


async def quote_through_the_loss_of_a_region(binaries, command, **environment):
    with trading_nodes(binaries) as nodes:
        environment |= {"CAF_KEY": "maker", "CAF_SECRET": nodes.key("maker", "--collar 2"),
                        "CAF_GATEWAY": ",".join(nodes.url(name) for name in ALL)}
        maker = subprocess.Popen(command, env=os.environ | environment)

        def quotes():
            """The prices of its bid and ask, by the exchange's audit log."""
            resting = {each["order_id"] for each in nodes.book()}
            records = map(json.loads, nodes.market.audit.read_text().split("\n")[:-1])
            prices = {each["order_id"]: each["price"] for each in records
                      if each.get("order_id") in resting and "price" in each}
            return len(resting) == len(prices) == 2 and {*prices.values()}
        try:
            await eventually("it quotes", quotes)
            nodes.kill(TOKYO)
            for _ in range(3):
                last = await eventually("it quotes again", quotes)
                await eventually("its quotes follow the market", lambda: quotes() not in (False, last))
            expect(maker.poll() is None and not nodes.market.ask("/labels_used_twice"), "nothing was sent twice")
        finally:
            maker.kill()
            maker.wait()
        killed_at = time.monotonic()
        await eventually("killing it clears the book", lambda: not nodes.book())
        print(f"the book was clear {time.monotonic() - killed_at:.1f} s after the kill; the lease is 5 s")


async def no_request_overtakes_an_order(binaries):
    with trading_nodes(binaries) as nodes:
        secret = nodes.key("bot")
        for name in ALL:
            async with cafnode.Client(nodes.url(name), "bot", secret, lease=30, timeout=20) as client:
                placed, _ = await asyncio.gather(client.place(**BUY, id=f"gone-{name}"), client.cancel_all(),
                                                 return_exceptions=True)
                expect(not nodes.book(), f"an order rests behind cancel_all: {placed}")
                await asyncio.gather(client.place(**BUY, id=f"moved-{name}"),
                                     client.edit(f"moved-{name}", price=49_000))
                expect(client.orders[f"moved-{name}"].price == 49_000, f"after the edit: {client.orders}")
                await client.cancel_all()


async def a_thawed_node_drops_what_its_client_has_given_up(binaries):
    for frozen in ALL[:2]:  # at least one of them does not own the order
        with trading_nodes(binaries) as nodes:
            secret = nodes.key("bot")
            old = await Socket.open(nodes.url(frozen), "bot", secret, lease_ms=30_000)
            await old.place("a")
            nodes.signal(frozen, signal.SIGSTOP)
            os.waitid(os.P_PID, nodes.processes[frozen].pid, os.WSTOPPED)  # its threads stop a moment later
            for method, params in (("edit", {"id": "a", "price": 49_000}), ("place", BUY)):
                await old.wire.send(json.dumps({"id": method, "method": f"order.{method}", "params": params}))
            await asyncio.sleep(1.5)  # the length of the freeze
            nodes.signal(frozen, signal.SIGCONT)
            try:
                for _ in range(2):
                    while (answer := await old.receive()) is None:
                        pass
                    expect("error" in answer and answer["error"]["data"]["reason"] == "expired", f"{answer}")
            except ConnectionClosed as closed:  # a slow node finds itself out of touch before it reads them
                expect("lost touch with the cluster" in str(closed), f"the socket was closed: {closed}")
            await asyncio.sleep(1)  # for requests that must not come
            done = shadow_client.audit(nodes.market, "order_placed", "order_edited")
            expect(len(done) == 1, f"the exchange has taken more than the first order: {done}")


async def a_thawed_node_spares_newer_orders_from_an_old_cancel_all(binaries):
    for way in ("waiting", "left", "bot"):
        with trading_nodes(binaries) as nodes:
            secret, frozen = nodes.key("bot"), others(nodes.master())[0]
            other = others(frozen)[0]
            connections = nodes.ctl("pool show quotes")["connections"]
            for name in (each["name"] for each in connections if each["node"] == frozen):
                await asyncio.to_thread(nodes.ctl, f"conn move {name} {other} --timeout 15s")
            new = await Socket.open(nodes.url(other), "bot", secret, lease_ms=30_000)
            old = await (shadow_client.Socket.open(nodes, "bot", secret, at=frozen) if way == "bot"
                         else Socket.open(nodes.url(frozen), "bot", secret, lease_ms=30_000))
            await new.place("older", amount=10)
            await asyncio.sleep(0.5)  # the other node reads of it
            if way != "bot":  # answered in the last moment
                await old.place("last", amount=10)
            nodes.signal(frozen, signal.SIGSTOP)
            os.waitid(os.P_PID, nodes.processes[frozen].pid, os.WSTOPPED)
            method = "private/cancel_all" if way == "bot" else "order.cancel_all"
            await old.wire.send(json.dumps({"id": 99, "method": method, "params": {}}))
            if way == "left":
                old.wire.transport.close()
            await new.place("newer", amount=20)
            await asyncio.sleep(0.4 if way == "left" else 1.1)  # the length of the freeze
            nodes.signal(frozen, signal.SIGCONT)
            await eventually("the older order goes", lambda: all(each["amount"] != 10 for each in nodes.book()))
            await asyncio.sleep(1)  # for a cancel that must not come
            expect([each["amount"] for each in nodes.book()] == [20], f"{way}: the newer order is gone")
            if way != "left":
                answer = json.loads(await old.wire.recv())
                expect("repeat the request" in str(answer.get("error")), f"{way}: the answer is {answer}")


async def an_edit_does_not_hurry_its_order_into_a_cancel_all(binaries):
    with trading_nodes(binaries, changes=DIRECT) as nodes:
        secret = nodes.key("bot")
        for name in ALL:
            bot = await Socket.open(nodes.url(name), "bot", secret, lease_ms=30_000, early=True)
            await bot.place(f"first-{name}")
            requests = (("cancel_all", {}), ("place", BUY | {"id": name}), ("edit", {"id": name, "price": 49_000}))
            for method, params in requests:
                await bot.wire.send(json.dumps({"id": method, "method": f"order.{method}", "params": params}))
            answered = []
            while len(answered) < len(requests):
                answered += [answer["id"]] if (answer := await bot.receive()) else []
            expect(answered[0] == "cancel_all" and len(nodes.book()) == 1, f"at {name}: {answered} {nodes.book()}")


if __name__ == "__main__":
    check_async("strategy_failover", [
        two_nodes_share_the_last_room, a_stream_resumes_at_another_node, a_lease_ends_with_its_node,
        a_halt_outlives_the_cluster, the_client_cancels_all_truly_and_spares_the_exit,
        the_client_leaves_a_frozen_node, the_client_renews_only_for_a_live_loop,
        the_client_reads_the_account_and_the_market, the_client_is_current_and_cancels_without_a_majority,
        no_request_overtakes_an_order, a_thawed_node_drops_what_its_client_has_given_up,
        a_thawed_node_spares_newer_orders_from_an_old_cancel_all,
        an_edit_does_not_hurry_its_order_into_a_cancel_all, the_example_quotes_through_the_loss_of_a_region])
