#!/usr/bin/env python3
"""A chain of options on real nodes: a takeover reads the currency's lists, and the metrics say what waits."""
import asyncio
import contextlib
import itertools
import json
import signal
import time
import urllib.request

from gateway_rig import Nodes, Socket, check_async, eventually
from real_cluster import ALL
from real_processes import exchange, expect

import cafnode

OPTIONS = 150
KEYS_OF_ONE_CODE = ("k85", "k105")  # in labels
# Only the rate for orders is raised. The credits for queries, which a takeover needs, are Deribit's usual ones.
SIMULATOR = (f"extra_instruments={OPTIONS}", "matching_per_second=1000", "matching_burst=1000",
             "matching_queue_max=1000")
CONFIGURATION = [("durability: quorum ", "durability: direct "),
                 ("    connections:", "    rate: {matching: {per_second: 1000, burst: 1000}}\n    connections:")]


@contextlib.contextmanager
def nodes_with_chain(binaries):
    flags = itertools.chain.from_iterable(("--set", setting) for setting in SIMULATOR)
    with exchange(binaries, *flags) as market, Nodes(binaries, market, False) as nodes:
        for name in ALL:
            nodes.start(name, changes=CONFIGURATION)
        nodes.wait_until_ready()
        yield nodes


def chain_of(market):
    url = f"http://127.0.0.1:{market.port}/api/v2/public/get_instruments?currency=BTC&kind=option"
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url, timeout=5) as response:
        return [row["instrument_name"] for row in json.load(response)["result"]][-OPTIONS:]


def markers_of(market):
    pages = [market.ask("/audit?after=0")]
    while pages[-1]["next"] < pages[-1]["end"]:
        pages.append(market.ask(f"/audit?after={pages[-1]['next']}"))
    lines = "".join(page["text"] for page in pages).splitlines()
    return [line for line in lines if '"cafmark' in line and '"order_placed"' in line]


def metric_of(nodes, name, series):
    lines = nodes.call(name, "GET", "/metrics")[1].splitlines()
    return next(float(line.split()[-1]) for line in lines if line.startswith(series + " "))


async def quote(nodes, bot, instruments):
    for number, instrument in enumerate(instruments):
        await bot.call("order.place", id=f"q{number}", instrument=instrument, side="buy", amount="0.1", price="0.001",
                       first=True)
        if number % 50 == 0:
            await bot.call("lease.renew")
    expect(len(nodes.book()) == len(instruments), f"{len(nodes.book())} quotes rest")


async def a_chain_is_restored_and_swept_by_its_currency(binaries):
    with nodes_with_chain(binaries) as nodes:
        home, secret, chain = nodes.ctl("pool show quotes")["home"], nodes.key("bot"), chain_of(nodes.market)
        survivor = next(name for name in ALL if name != home)
        bot = await Socket.open(nodes.url(home), "bot", secret, lease_ms=30_000, early=True, session="one")
        await quote(nodes, bot, 2 * chain)
        await eventually("the log has the quotes",
                         lambda: len(nodes.ctl("order ls", survivor)["orders"]) == 2 * OPTIONS)
        # A home that a busy host has kept silent for a moment leaves a quote to another node, where it stays.
        at_home = sum(order["connection"] == "quotes-1" for order in nodes.ctl("order ls", survivor)["orders"])
        expect(at_home > OPTIONS, f"the home has only {at_home} quotes")
        quoted, markers = {order["order_id"] for order in nodes.book()}, len(markers_of(nodes.market))

        def has_all_again():
            resting = {order["order_id"] for order in nodes.book()}
            return len(resting) == 2 * OPTIONS and len(resting - quoted) >= at_home

        nodes.kill(home)
        began = time.monotonic()
        async with cafnode.Client([nodes.url(survivor)], "bot", secret, lease=30, session="one", timeout=30) as client:
            # One look-up for each quote would take 37 s.
            await eventually("all quotes rest again", has_all_again, 25)
            # An ID that may have been used waits for the sweep. A marker in each instrument would take minutes.
            await client.place(chain[0], "buy", "0.1", "0.001", id="next")
        expect(time.monotonic() - began < 40, f"the takeover took {time.monotonic() - began:.0f} s")
        expect(1 <= len(markers_of(nodes.market)) - markers <= 6, f"markers: {markers_of(nodes.market)}")
        expect(not nodes.market.ask("/labels_used_twice"), "an attempt was sent twice")


async def a_cancel_all_in_slices_takes_the_matching_quotes_and_no_other(binaries):
    with nodes_with_chain(binaries) as nodes:
        home, chain = nodes.ctl("pool show quotes")["home"], chain_of(nodes.market)
        elsewhere = next(name for name in ALL if name != home)
        secret = nodes.key("bot")
        bot = await Socket.open(nodes.url(home), "bot", secret, lease_ms=30_000, early=True)
        await quote(nodes, bot, 4 * chain)
        other = await Socket.open(nodes.url(home), "other", nodes.key("other"), lease_ms=30_000)
        await other.call("order.place", id="stays", instrument=chain[0], side="buy", amount="0.2", price="0.001")
        canceller = await Socket.open(nodes.url(elsewhere), "bot", secret, lease_ms=30_000)
        result = await canceller.call("order.cancel_all", timeout_ms=20_000)
        expect(result == {"matched": 4 * OPTIONS, "left": 0, "durable": True}, f"the answer is {result}")
        amounts = [float(order["amount"]) for order in nodes.book()]
        expect(amounts == [0.2], f"these amounts rest: {amounts}")


async def the_metrics_say_why_requests_wait(binaries):
    with nodes_with_chain(binaries) as nodes:
        home, chain = nodes.ctl("pool show quotes")["home"], chain_of(nodes.market)
        bot = await Socket.open(nodes.url(home), "bot", nodes.key("bot"), lease_ms=30_000, early=True)

        def count_of(way):
            return metric_of(nodes, home, f'caf_node_direct_requests_total{{exchange="deribit",way="{way}"}}')

        await quote(nodes, bot, chain[:2])
        expect(count_of("key") >= 1 and count_of("ahead") == 0, "a key's first orders are in no block")
        for number in itertools.count(2):
            await bot.call("order.edit", id="q0", amount=str(number))
            if count_of("ahead") >= 1:
                break
            expect(number < 100, "no edit goes ahead")
            await asyncio.sleep(0.1)
        before = count_of("instrument")
        await bot.call("order.place", id="new", instrument=chain[2], side="buy", amount="0.1", price="0.001",
                       first=True)
        expect(count_of("instrument") == before + 1, "the first order in another instrument waits for the log")
        expect(0 < metric_of(nodes, home, "caf_node_trading_longest_step_seconds") < 1, "the longest step")


async def orders_in_a_family_go_ahead_and_are_found_for_their_keys(binaries):
    """No other node has heard of them. Counted twice, each would pass its limit."""
    with nodes_with_chain(binaries) as nodes:
        home, chain = nodes.ctl("pool show quotes")["home"], chain_of(nodes.market)
        others = [name for name in ALL if name != home]
        secrets = {key: nodes.key(key, "--max-position 100") for key in KEYS_OF_ONE_CODE}
        bots = {key: await Socket.open(nodes.url(home), key, secret, lease_ms=30_000, early=True)
                for key, secret in secrets.items()}
        terms = {"instrument": chain[-1], "side": "buy", "price": "0.001"}
        for bot in bots.values():
            await bot.call("order.place", id="base", amount="70", first=True, **terms)
        ahead = 'caf_node_direct_requests_total{exchange="deribit",way="ahead"}'
        for number, instrument in enumerate(chain[:-1]):  # until the first order in an instrument goes ahead
            before = metric_of(nodes, home, ahead)
            await bots[KEYS_OF_ONE_CODE[0]].call("order.place", id=f"q{number}", amount="1", first=True,
                                                 **terms | {"instrument": instrument})
            if metric_of(nodes, home, ahead) > before:
                break
        else:
            expect(False, "no block covers the family")
        for name in others:
            nodes.processes[name].send_signal(signal.SIGSTOP)
        amounts = dict(zip(KEYS_OF_ONE_CODE, (20, 21)))
        for key, bot in bots.items():
            await bot.call("order.place", id="lost", amount=str(amounts[key]), first=True, **terms)
        for order in nodes.book():
            if float(order["amount"]) in amounts.values():
                nodes.tell_exchange("/market", action="fill", order_id=order["order_id"], amount=str(order["amount"]))
        for name in ALL:  # with what waits in their sockets
            nodes.kill(name)
        for name in others:
            nodes.start(name, changes=CONFIGURATION)
        await asyncio.to_thread(nodes.wait_until_ready, *others)
        for key, secret in secrets.items():
            async with cafnode.Client([nodes.url(others[0])], key, secret, lease=30, timeout=30) as client:
                await eventually(f"{key} has its fill", lambda: client.positions.get(chain[-1]) == amounts[key], 30)
            bot = await Socket.open(nodes.url(others[0]), key, secret, lease_ms=30_000)
            repeated = await bot.call("order.place", id="lost", amount=str(amounts[key]), **terms)
            expect(repeated["order"]["status"] == "filled", f"the repetition is answered with {repeated}")
        expect(not nodes.market.ask("/labels_used_twice"), "an attempt was sent twice")


async def doctor_warns_of_a_takeover_that_a_key_would_not_wait_for(binaries):
    with nodes_with_chain(binaries) as nodes:
        home, chain = nodes.ctl("pool show quotes")["home"], chain_of(nodes.market)
        bot = await Socket.open(nodes.url(home), "bot", nodes.key("bot", "--restore-within 1s"), lease_ms=30_000)

        def diagnosis():
            return nodes.ask(home, "doctor", "--config", str(nodes.plan.folder / f"{home}.yaml"))[1]

        expect("gives them up" not in diagnosis(), "a key without orders has nothing to lose")
        await quote(nodes, bot, chain[:20])
        await eventually("doctor warns", lambda: "the key bot gives them up after 1 s" in diagnosis())


if __name__ == "__main__":
    check_async("chain", [a_chain_is_restored_and_swept_by_its_currency, the_metrics_say_why_requests_wait,
                          a_cancel_all_in_slices_takes_the_matching_quotes_and_no_other,
                          orders_in_a_family_go_ahead_and_are_found_for_their_keys,
                          doctor_warns_of_a_takeover_that_a_key_would_not_wait_for])
