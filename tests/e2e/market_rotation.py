#!/usr/bin/env python3
"""The gateway's market data and reads through real proxies: rotation without a gap, and never a direct dial."""
import asyncio
import concurrent.futures
import contextlib
import itertools
import json
import time
import urllib.error
import urllib.request

from egress_rig import OWN_ADDRESS, Exchange, Rig, proxied, skip_without_proxies
from gateway_rig import BTC, Socket, check_async, eventually
from market_data import BOOK, Book, Trader, until_stale
from master import says
from real_cluster import FRANKFURT, TOKYO, free_ports
from real_processes import PATIENCE_SECONDS, expect

ROTATIONS = 12
LAG_SECONDS = 0.25


async def start(rig):
    """Gives a reader of the book, the ticker and the trades, once each of them is fresh."""
    rig.config["gateway"] = {"port": free_ports(1)[0]}
    rig.connections[:] = [{"name": "orders"}]
    await asyncio.to_thread(rig.start)
    secret = json.loads(await asyncio.to_thread(rig.ctl, "key create reader --read-only -o json"))["secret"]
    await asyncio.to_thread(rig.wait_until_live)
    reader = await Socket.open(f"ws://127.0.0.1:{rig.config['gateway']['port']}/v1", "reader", secret)
    for channel in ("trades", "ticker", "book"):
        await reader.call("market.subscribe", channel=channel, instrument=BTC)
    while not any(method == "book" for method, _ in reader.notices):
        await reader.receive()
    reader.notices[:] = [each for each in reader.notices if each[0] != "stale"]
    return reader


def sources(market):
    """The address of each connection that has subscribed to the book without a login, in their order."""
    subscribed = market.log("subscribed")  # first, since the log grows meanwhile
    addresses = {each["connection"]: each["peer"].rsplit(":", 1)[0] for each in market.log("opened")}
    keyed = {each["connection"] for each in market.log("authenticated")}
    return [addresses[each["connection"]] for each in subscribed
            if BOOK in each["channels"] and each["connection"] not in keyed]


def read_trades(rig, count):
    """Over Deribit's API. Another count is another question, so no cache answers it."""
    url = f"http://127.0.0.1:{rig.config['gateway']['port']}/api/v2/public/get_last_trades_by_instrument"
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(
                f"{url}?instrument_name={BTC}&count={count}", timeout=PATIENCE_SECONDS) as response:
            return json.load(response)
    except urllib.error.HTTPError as refusal:
        return json.load(refusal)


def refusals_in(answers):
    return [str(each["error"]) for each in answers if "result" not in each]


@contextlib.asynccontextmanager
async def lagging(to_port):
    """A port that leads to another. Once notifications flow, all that comes back is late, in its order."""
    async def carry(source, target):
        queue, lag = asyncio.Queue(), 0

        async def deliver():
            while item := await queue.get():
                await asyncio.sleep(item[0] - time.monotonic())
                if not target.is_closing():
                    target.write(item[1])
        delivery = asyncio.create_task(deliver())
        with contextlib.closing(target), contextlib.suppress(ConnectionError):
            while some := await source.read(65_536):
                lag = LAG_SECONDS if b'"subscription"' in some else lag
                queue.put_nowait((time.monotonic() + lag, some))
            queue.put_nowait(None)
            await delivery

    async def serve(client_in, client_out):
        server_in, server_out = await asyncio.open_connection("127.0.0.1", to_port)
        with contextlib.suppress(asyncio.CancelledError):
            await asyncio.gather(carry(client_in, server_out), carry(server_in, client_out))
    with contextlib.closing(await asyncio.start_server(serve, "127.0.0.1", 0)) as server:
        yield server.sockets[0].getsockname()[1]


async def keep_trading(trader):
    for side in itertools.cycle(("buy", "sell")):
        await trader.call(f"private/{side}", instrument_name=BTC, amount=10, type="market")
        if asyncio.current_task().cancelling():  # Python 3.11's wait_for drops a cancel that comes with the answer
            return
        await asyncio.sleep(0.03)


async def keep_reading(rig, answers):
    for count in itertools.count(1):
        answers.append(await asyncio.to_thread(read_trades, rig, count))
        await asyncio.sleep(0.12)  # the gateway passes on 10 reads a second


async def expect_no_gap(notices, trader):
    expect(not [each for each in notices if each[0] == "stale"], "nothing is stale")
    numbers = [trade["number"] for method, params in notices if method == "trades" for trade in params["trades"]]
    jumps = [pair for pair in itertools.pairwise(numbers) if pair[1] != pair[0] + 1]
    expect(len(numbers) > 5 * ROTATIONS and not jumps, f"each of {len(numbers)} trades comes once: {jumps}")
    times = [params["at_ms"] for method, params in notices if method == "ticker"]
    expect(len(times) > ROTATIONS and times == sorted(times), "the ticker never goes back")
    book, changes = Book(), [params for method, params in notices if method == "book"]
    expect([each["snapshot"] for each in changes].count(True) == 1, "the book has one snapshot")
    for each in changes:
        book.apply(each, each["change"], each["snapshot"])
        expect(book.sides == await trader.book_at(book.change), f"the books are equal at {book.change}")
    print(f"  {len(numbers)} trades, {len(times)} tickers, {len(changes)} books")


async def rotation_leaves_no_gap(binaries):
    with Exchange(binaries) as market, Rig(binaries, market, is_cluster=False) as rig:
        market.tell("POST", "/settings", credits=False)
        quick, slow = rig.add_proxy("socks5"), rig.add_proxy("http")
        async with lagging(slow.port) as port:
            rig.egress.update(rotate_every="1s", cool_down="200ms", proxies=[quick.entry(), slow.entry(port=port)])
            rig.exchange["rate"] = {"address": {"per_second": 500, "burst": 500}}
            trader, answers = await Trader.open(rig), []
            reader = await start(rig)
            work = [asyncio.create_task(each) for each in (keep_trading(trader), keep_reading(rig, answers))]
            await eventually("a dozen rotations", lambda: len(sources(market)) > ROTATIONS + 1, 120)
            await reader.call("instruments")  # its response is behind all that was sent
            for each in work:
                expect(not each.done(), f"the load has stopped: {each}")
                each.cancel()
            await asyncio.wait(work)
            await expect_no_gap(reader.notices, trader)
        moves = set(itertools.pairwise(sources(market)))
        expect(moves == {(quick.address, slow.address), (slow.address, quick.address)}, f"it moves both ways: {moves}")
        expect(len(answers) > ROTATIONS and not refusals_in(answers), f"each read is answered: {refusals_in(answers)}")
        direct = [each for each in market.log("opened") if each["peer"].startswith(f"{OWN_ADDRESS}:")]
        expect(len(direct) == 1, f"only the test's own client dials directly: {direct}")


async def without_a_proxy_it_waits_and_says_so(binaries):
    with proxied(binaries, "socks5") as rig:
        reader, (proxy,) = await start(rig), rig.proxies.values()
        with concurrent.futures.ThreadPoolExecutor(60) as threads:
            answers = list(threads.map(lambda count: read_trades(rig, count), range(1, 61)))
        refusals = refusals_in(answers)
        expect(len(refusals) < len(answers), "reads within the budget are answered")
        expect(any(f"budget of the proxy {proxy.id}" in each for each in refusals), f"others say why: {set(refusals)}")
        await reader.call("instruments")
        expect(not [each for each in reader.notices if each[0] == "stale"], "reads do not starve market data")
        proxy.kill()
        await until_stale(reader, "book", "ticker", "trades")
        await eventually("it names the cause", lambda: f"proxy {proxy.id}" in rig.ctl("gateway"))
        proxy.start()
        expect((await reader.notice("book"))["snapshot"], "it is fresh again")


async def it_follows_its_group_without_a_gap(binaries):
    with Exchange(binaries) as market, Rig(binaries, market, is_cluster=False) as rig:
        first, second = rig.add_proxy("socks5"), rig.add_proxy("http")
        rig.egress["proxies"] += [first.entry(group="one"), second.entry(group="two")]
        rig.exchange.update(egress="none", rate={"address": {"per_second": 100}})
        reader = await start(rig)
        for group, address in (("one", first.address), ("two", second.address), ("none", OWN_ADDRESS)):
            rig.exchange["egress"] = group
            *_, old = await eventually("the exchange's log has the subscription", lambda: [
                each["connection"] for each in market.log("subscribed") if BOOK in each["channels"]])
            await asyncio.to_thread(rig.ctl, f"config apply {rig.write('next.yaml', rig.config)}")
            await eventually("the old connection ends",
                             lambda: old in [each["connection"] for each in market.log("closed")])
            await eventually(f"it uses {group}", lambda: sources(market)[-1] == address)
        await reader.call("instruments")
        expect(not [each for each in reader.notices if each[0] == "stale"], "nothing is stale")


async def a_pool_avoids_a_node_without_a_proxy(binaries):
    """The group is the entry's, so the probe and the account's reads have to take it from there."""
    with proxied(binaries, is_cluster=True) as rig:
        rig.connections[:] = [{"name": "quotes", "count": 2, "pool": {"balance": "nodes"}, "egress": "lines"}]
        proxies, ports = {name: rig.add_proxy("socks5") for name in rig.names}, dict(zip(rig.names, free_ports(3)))
        proxies[FRANKFURT].kill()
        for name, proxy in proxies.items():
            rig.egress["proxies"] = [proxy.entry(group="lines")]
            rig.config["gateway"] = {"port": ports[name]}
            rig.start(name)
        says(rig, TOKYO, "pool ls", "healthy")
        says(rig, TOKYO, "pool explain quotes", f"{FRANKFURT} has no proxy that is ready")
        nodes = json.loads(rig.ctl("pool explain quotes -o json"))["nodes"]
        latencies = [each["factors"][0]["measured"] for each in nodes if each["connections"]]
        expect(max(latencies) < 200_000, f"a probe's wait for the budget, 250 ms or more, is no latency: {latencies}")
        secret = json.loads(rig.ctl("key create reader --read-only -o json"))["secret"]
        reader = await Socket.open(f"ws://127.0.0.1:{ports[TOKYO]}/v1", "reader", secret)
        await reader.call("account.balances")
        expect(rig.proxy_of("gateway/deribit/account/main") is proxies[TOKYO], "the account is read through the proxy")
        proxies[FRANKFURT].start()
        await eventually("it is eligible", lambda: f"{FRANKFURT} has no" not in rig.ctl("pool explain quotes"))


if __name__ == "__main__":
    skip_without_proxies()
    check_async("market_rotation", [rotation_leaves_no_gap, without_a_proxy_it_waits_and_says_so,
                                    it_follows_its_group_without_a_gap, a_pool_avoids_a_node_without_a_proxy])
