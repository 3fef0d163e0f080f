#!/usr/bin/env python3
"""A live strategy never counts as dead, and its orders take no detour: leases in waits, and changes of nodes."""
import asyncio
import contextlib
import functools
import json
import socket
import socketserver
import threading
import time

from direct_pool import DIRECT, collect, home_of
from gateway_rig import BTC, Nodes, Socket, check_async, eventually, trading_nodes
from real_cluster import ALL, TOKYO
from real_processes import exchange, expect

import cafnode


class Way(socketserver.ThreadingTCPServer):
    """Passes bytes to a port after a delay. While it refuses dials, the sockets that it has go on."""

    daemon_threads = True

    def __init__(self, target, delay):
        super().__init__(("127.0.0.1", 0), None)
        self.target, self.delay, self.refuses, self.port = target, delay, False, self.server_address[1]
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def verify_request(self, *_):
        return not self.refuses

    def finish_request(self, request, _):
        with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", self.target)) as far:
            threading.Thread(target=self.pass_on, args=(request, far, self.delay), daemon=True).start()
            self.pass_on(far, request, 0)

    @staticmethod
    def pass_on(source, sink, delay):
        with contextlib.suppress(OSError):
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while data := source.recv(1 << 16):
                time.sleep(delay)
                sink.sendall(data)
        with contextlib.suppress(OSError):
            sink.shutdown(socket.SHUT_RDWR)


def sockets_at(nodes, name):
    return json.loads(nodes.call(name, "GET", "/api/v1/gateway")[1])["sockets"]


def kinds_of(events):
    return {type(event) for event in events}


async def one_address_is_enough(binaries):
    with trading_nodes(binaries) as nodes:
        first = next(name for name in ALL if name != nodes.master())
        async with cafnode.Client(nodes.url(first), "bot", nodes.key("bot"), lease=10) as client:
            reader = asyncio.create_task(collect(client, events := []))
            await client.subscribe("ticker", BTC)
            await client.place(BTC, "buy", 10, 50_000, id="before")
            await eventually("it has a second login", lambda: cafnode.Ticker in kinds_of(events) and any(
                sockets_at(nodes, name) for name in ALL if name != first))
            events.clear()
            nodes.kill(first)
            await client.place(BTC, "buy", 20, 50_000, id="after")
            since_ms = 1000 * time.time() + 2500  # the client's patience with a channel is over by then
            await eventually("the ticker goes on", lambda: any(
                isinstance(event, cafnode.Ticker) and event.received_ms > since_ms for event in events))
            expect(not kinds_of(events) & {cafnode.Stale, cafnode.LeaseEnded}, f"it was told of an outage: {events}")
            await eventually("both orders rest", lambda: len(nodes.book()) == 2)
            reader.cancel()


async def a_node_that_comes_later_is_learned(binaries):
    with trading_nodes(binaries) as nodes:
        secret, (first, second, late) = nodes.key("bot"), ALL
        nodes.kill(late)
        await eventually("it is lost", lambda: nodes.states(first)[late] == "down")
        async with cafnode.Client(nodes.url(first), "bot", secret, lease=30) as client:
            reader = await Socket.open(nodes.url(first), "bot", secret, session="reader")
            await reader.call("status.subscribe")
            await asyncio.to_thread(nodes.start, late)
            await reader.notice("gateways", lambda told: {"node": late, "url": nodes.url(late)} in told["gateways"])
            await asyncio.to_thread(nodes.wait_until_ready)
            nodes.kill(second)
            await eventually("the second login is at the new node", lambda: sockets_at(nodes, late))
            expect(client.node == first, f"it has moved to {client.node} for nothing")


async def the_client_leaves_a_far_node(binaries):
    with trading_nodes(binaries) as nodes, Way(nodes.ports[TOKYO], 0.15) as far:
        async with cafnode.Client(f"127.0.0.1:{far.port}", "bot", nodes.key("bot"), lease=30) as client:
            reader = asyncio.create_task(collect(client, events := []))
            await client.place(BTC, "buy", 10, 50_000)
            await eventually("it is at a near node", lambda: client.node != TOKYO)
            await client.renew()
            expect(len(nodes.book()) == 1 and cafnode.LeaseEnded not in kinds_of(events), f"the move has cost {events}")
            reader.cancel()
        await eventually("its logout reaches both nodes", lambda: not nodes.book(), 10)


async def every_wait_keeps_the_lease(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        async with cafnode.Client(nodes.url(), "bot", nodes.key("bot"), lease=1) as client:
            for side, price in (("buy", 50_000), ("buy", 50_001), ("sell", 70_000)):
                await client.place(BTC, side, 10, price, id=str(price))
            await client.renew()
            nodes.tell_exchange("/faults", type="delay", params={"ms": 1500})
            for wait in (functools.partial(client.cancel, "50000"), functools.partial(client.cancel_all, side="buy"),
                         client.balances):
                began = time.monotonic()
                await wait()
                expect(time.monotonic() - began > 1, f"{wait} has not outlasted the lease")
            expect(len(nodes.book()) == 1, "the order that nobody has cancelled is gone")


async def a_home_returns_after_a_failed_dial(binaries):
    with contextlib.ExitStack() as stack:
        market = stack.enter_context(exchange(binaries))
        ways = {name: stack.enter_context(Way(market.port, 0 if name == TOKYO else 0.06)) for name in ALL}
        nodes = stack.enter_context(Nodes(binaries, market, False))
        for name in ALL:
            nodes.start(name, ways[name].port, changes=DIRECT)
        nodes.wait_until_ready()
        await eventually("the home is at the near node", lambda: home_of(nodes) == TOKYO)
        ways[TOKYO].refuses = True
        nodes.tell_exchange("/kill", target="sim-key")  # the probe has no login, and notices nothing
        await eventually("the home moves", lambda: home_of(nodes) not in (TOKYO, None))
        ways[TOKYO].refuses = False
        await eventually("the home returns", lambda: home_of(nodes) == TOKYO, 45)


if __name__ == "__main__":
    check_async("strategy_ways", [one_address_is_enough, a_node_that_comes_later_is_learned,
                                  the_client_leaves_a_far_node, every_wait_keeps_the_lease,
                                  a_home_returns_after_a_failed_dial])
