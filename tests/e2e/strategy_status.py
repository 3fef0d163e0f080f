#!/usr/bin/env python3
"""What strategies and read-only keys are told on real nodes, and the gateway's memory beside readers that hang."""
import asyncio
import http.client
import json
import pathlib
import resource
import select
import socket
import struct
import threading
import time
import unittest

from gateway_rig import BTC, Nodes, Socket, check_async, eventually, signed, trading_nodes
from real_cluster import TOKYO
from real_processes import exchange, expect, node

import cafnode

HUNG_READERS = 1_000
FLOODERS = 100  # together they saturate a node, and none exceeds its own rate
MEMORY_MB_MAX = 256


async def next_event(events, kind, matches=lambda _: True):
    async with asyncio.timeout(30):
        async for event in events:
            if isinstance(event, kind) and matches(event):
                return event


async def a_strategy_is_told_of_its_budget_a_halt_and_an_outage(binaries):
    with trading_nodes(binaries) as nodes:
        async with cafnode.Client(nodes.url(), "bot", nodes.key("bot"), lease=30) as client:
            events = client.events()
            await client.subscribe_budget()
            full = await next_event(events, cafnode.Budget, lambda each: each.complete and each.edits_left >= 2)
            expect(full.orders_left >= 3 * full.edits_left, f"the quotas of three nodes add up: {full}")
            nodes.ctl("halt --pool quotes --reduce-only --reason drill")
            halt = await next_event(events, cafnode.Halt)
            expect((halt.mode, halt.scope, halt.reason) == ("reduce_only", "pool:quotes", "drill"), f"it is {halt}")
            nodes.ctl("resume --pool quotes")
            expect((await next_event(events, cafnode.Halt)).mode == "none" and not client.halts, "it is lifted")
            expect(client.position(BTC, "quotes") == 0, "it has not traded")
            with unittest.TestCase().assertRaisesRegex(ValueError, "no pool 'qoutes'; it has quotes"):
                client.position(BTC, "qoutes")
            nodes.tell_exchange("/faults", type="maintenance")
            await next_event(events, cafnode.PoolState, lambda each: not each.can_trade)
            node.answer_of(http.client.HTTPConnection(nodes.market.control, timeout=5), "DELETE", "/faults", None)
            await next_event(events, cafnode.PoolState, lambda each: each.state == "healthy")
            nodes.tell_exchange("/faults", type="refuse_upgrade", target="all")
            nodes.tell_exchange("/kill", target="all")
            await next_event(events, cafnode.PoolState, lambda each: each.state == "down" and not each.can_trade)
            await eventually("no budget is left", lambda: client.budgets["quotes"].orders_left == 0)


async def a_read_only_key_sees_all_of_its_pool_and_no_other(binaries):
    with trading_nodes(binaries, is_alone=True, changes=[("{name: quotes}", "{name: quotes}, {name: other}")]) as nodes:
        bot = await Socket.open(nodes.url(), "bot", nodes.key("bot"), lease_ms=30_000)
        await bot.place("far", None, type="market", pool="other")
        await bot.place("near", None, type="market", pool="quotes")
        nodes.ctl(f"order place --id before quotes buy 20 {BTC} --market")
        copy = await Socket.open(nodes.url(), "copy", nodes.key("copy", "--read-only --pool quotes"))
        first = await copy.call("orders.subscribe")
        resting = await bot.place("resting", pool="other")
        nodes.ctl(f"order place --id after quotes buy 30 {BTC} --market")
        fill = await copy.notice("fill", lambda each: each["fill"]["id"] == "after")
        told = sorted([fill, *(params for _, params in copy.notices)], key=lambda each: each["seq"])
        expect([each["seq"] - first["seq"] for each in told] == list(range(1, len(told) + 1)), f"no gaps: {told}")
        expect({each["order"]["pool"] for each in told} == {"quotes"}, f"only its pool: {told}")
        positions = {name: [(each["key"], each["pool"], each["size"]) for each in rows]
                     for name, rows in (await copy.call("positions")).items()}
        expect(positions == {"positions": [("bot", "quotes", "10")], "keyless_positions": [("", "quotes", "50")]},
               f"the positions are {positions}")
        expect("far" not in {each["id"] for each in (await copy.call("fills"))["fills"]}, "nor fills of the other")
        for name in ("near@bot", "after", fill["fill"]["order_id"]):
            expect((await copy.call("order.get", id=name))["order"]["status"] == "filled", f"it gets the order {name}")
        await copy.refused("not_found", "order.get", id="resting@bot")
        await copy.refused("not_found", "order.get", id=resting["order_id"])
        await copy.refused("not_permitted", "order.get", id="resting@bot", pool="other")
        for method, more in (("order.get", {}), ("order.edit", {"price": 1}), ("order.cancel", {})):
            refusal = await bot.refused("not_found", method, id="resting", pool="quotes", **more)
            expect("the order is in other" in refusal["message"], f"the right pool is named: {refusal}")


async def a_read_only_key_gets_an_order_at_any_connection_of_a_cluster(binaries):
    with trading_nodes(binaries) as nodes:
        copy = await Socket.open(nodes.url(), "copy", nodes.key("copy", "--read-only"))
        bot = await Socket.open(nodes.url(), "bot", nodes.key("bot"), lease_ms=30_000)
        for each in "abc":
            order = await bot.place(each)
            for name in (f"{each}@bot", order["order_id"]):
                expect((await copy.call("order.get", id=name))["order"]["id"] == each, f"it gets the order {name}")
        expect("ID@KEY" in (await copy.refused("not_found", "order.get", id="a"))["message"], "it is told how to ask")


async def channels_that_do_not_exist_give_up_their_places(binaries):
    with exchange(binaries) as market, Nodes(binaries, market, is_alone=True) as nodes:
        nodes.tell_exchange("/faults", type="late_instruments", params={"ms": 3_600_000})  # so the exchange is asked
        nodes.start(TOKYO)
        nodes.wait_until_ready()
        async with cafnode.Client(nodes.url(), "bot", nodes.key("bot"), lease=30) as client:
            events = client.events()
            names = {f"NO-SUCH-{each}" for each in range(498)}  # orders and status take two
            for name in names:
                await client.subscribe("ticker", name)
            while names:
                stale = await next_event(events, cafnode.Stale, lambda each: each.reason == "unknown_instrument")
                names.discard(stale.instrument)
            for channel in ("book", "trades", "ticker"):
                await client.subscribe(channel, BTC)
            await next_event(events, cafnode.Ticker)
            nodes.processes[TOKYO].terminate()
            await next_event(events, cafnode.Stale, lambda each: each.instrument == BTC)
            await asyncio.to_thread(nodes.processes[TOKYO].wait, 30)
            await asyncio.to_thread(nodes.start, TOKYO)
            await next_event(events, cafnode.Ticker)  # the client subscribes to the real ones first


async def a_blocked_handler_hears_of_its_lease_first(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        async with cafnode.Client(nodes.url(), "bot", nodes.key("bot"), lease=1) as client:
            events = client.events()
            await next_event(events, cafnode.Snapshot)
            await client.subscribe("ticker", BTC)
            await asyncio.sleep(0.3)  # a ticker waits in the inbox
            getattr(client, "block", time.sleep)(2)  # the C++ client has a process of its own
            first, ticker = await anext(events), await next_event(events, cafnode.Ticker)
            expect(first == cafnode.LeaseEnded(), f"the first event is {first}")
            expect(time.time() * 1000 - ticker.received_ms < 1500, f"the ticker is from before the block: {ticker}")


def frame_of(method, number=1, /, **params):
    text = json.dumps({"jsonrpc": "2.0", "id": number, "method": method, "params": params}).encode()
    size = bytes([0x80 | len(text)]) if len(text) < 126 else struct.pack("!BH", 0x80 | 126, len(text))
    return b"\x81" + size + bytes(4) + text


def hung_reader(port, secret):
    """Logs in, subscribes to everything, and reads no more."""
    wire = socket.socket()
    wire.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
    wire.settimeout(10)
    wire.connect(("127.0.0.1", port))
    wire.sendall(b"GET /v1 HTTP/1.1\r\nHost: 127.0.0.1\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                 b"Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n")
    expect(b" 101 " in wire.recv(4096), "a reader is let in")
    wire.sendall(frame_of("login", **signed("hung", secret)) + frame_of("orders.subscribe")
                 + frame_of("status.subscribe", budget=True)
                 + b"".join(frame_of("market.subscribe", channel=each, instrument=BTC)
                            for each in ("ticker", "book", "trades")))
    return wire


async def hung_readers_cost_only_themselves(binaries):
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    with trading_nodes(binaries, is_alone=True, gateway=f"sockets_max: {HUNG_READERS + 10}") as nodes:
        good = await Socket.open(nodes.url(), "good", nodes.key("good"), lease_ms=30_000)
        await good.call("market.subscribe", channel="ticker", instrument=BTC)
        await good.place("a")
        secret = nodes.key("hung", "--read-only")
        hung = []
        while len(hung) < HUNG_READERS:  # on a busy machine, this takes longer than a lease or a ping's answer may
            hung += [hung_reader(nodes.ports[TOKYO], secret) for _ in range(20)]
            await good.call("lease.renew")
        slowest = 0.0
        for turn in range(4):  # each asks for about 2.5 MB in all
            for each in hung:
                try:
                    each.sendall(frame_of("rpc.discover") * 25)
                except OSError:  # it is dropped
                    pass
            asked_at = time.monotonic()
            await good.call("order.edit", id="a", price=50_001 + turn)
            slowest = max(slowest, time.monotonic() - asked_at)
            await good.call("rpc.discover")
            await asyncio.sleep(1)
        good.notices.clear()
        await good.notice("ticker")
        process = pathlib.Path(f"/proc/{nodes.processes[TOKYO].pid}")
        status = (process / "status").read_text()
        peak_mb, dropped = int(status.split("VmHWM:")[1].split()[0]) // 1024, nodes.ctl("gateway")["unread_dropped"]
        print(f"at most {peak_mb} MB; {dropped} readers dropped; the slowest edit took {slowest * 1000:.0f} ms")
        expect(dropped > 0, "the bound was reached")
        if "libasan" not in (process / "maps").read_text():  # the sanitizer holds on to freed memory
            expect(peak_mb < MEMORY_MB_MAX, "the bound has held")


def metric_sum(nodes, name, metric):
    lines = nodes.call(name, "GET", "/metrics")[1].splitlines()
    return sum(float(each.split()[-1]) for each in lines if each.startswith(f"caf_node_{metric}"))


def flood(wires, is_over):
    """Keeps each socket full of requests that get no response. Gives how often one took no more."""
    frames, times_full = frame_of("order.get", None, id="none@good") * 200, 0
    unsent = dict.fromkeys(wires, b"")
    while not is_over.is_set():
        ready = select.select([], wires, [], 0.1)[1]
        times_full += len(wires) - len(ready)
        for each in ready:
            unsent[each] = unsent[each] or frames
            unsent[each] = unsent[each][each.send(unsent[each]):]
    return times_full


async def a_flood_of_requests_costs_no_heartbeat_and_no_connection(binaries):
    with trading_nodes(binaries) as nodes:
        flooded = nodes.master()
        good = await Socket.open(nodes.url(flooded), "good", nodes.key("good"), lease_ms=30_000)
        await good.place("a")
        secret = nodes.key("hung", "--read-only")
        wires = [hung_reader(nodes.ports[flooded], secret) for _ in range(FLOODERS)]
        for each in wires:
            each.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 65536)
        answers = metric_sum(nodes, flooded, "heartbeat_answers_total")
        await good.call("orders.subscribe")
        is_over, slowest, began = threading.Event(), 0.0, time.monotonic()
        flooding = asyncio.create_task(asyncio.to_thread(flood, wires, is_over))
        try:
            while time.monotonic() < began + 12:  # four node leases
                nodes.tell_exchange("/faults", type="test_request_storm", target="all", count=1)
                asked_at = time.monotonic()
                await good.call("order.edit", id="a", price=50_001 + int(asked_at - began))
                slowest = max(slowest, time.monotonic() - asked_at)
                await asyncio.sleep(1)
        finally:
            is_over.set()
        expect(await flooding > FLOODERS, "the node could not read all that was sent")
        worst_ms = max(each["worst_answer_us"] for each in nodes.market.ask("/heartbeats")) // 1000
        print(f"the slowest edit took {slowest * 1000:.0f} ms, and the slowest heartbeat {worst_ms} ms")
        expect(metric_sum(nodes, flooded, "heartbeat_answers_total") > answers, "heartbeats were answered meanwhile")
        expect(worst_ms < 2_000, "the exchange got each heartbeat in time")
        doubts = [each for method, each in good.notices if method == "order" and each["order"]["in_doubt"]]
        expect(not doubts, f"the order was never in doubt: {doubts}")


if __name__ == "__main__":
    check_async("strategy_status", [a_strategy_is_told_of_its_budget_a_halt_and_an_outage,
                                    a_read_only_key_sees_all_of_its_pool_and_no_other,
                                    a_read_only_key_gets_an_order_at_any_connection_of_a_cluster,
                                    channels_that_do_not_exist_give_up_their_places,
                                    a_blocked_handler_hears_of_its_lease_first,
                                    a_flood_of_requests_costs_no_heartbeat_and_no_connection,
                                    hung_readers_cost_only_themselves])
