#!/usr/bin/env python3
"""A pool's standing flatten after a reboot of all nodes, which may have started from snapshots of their disks."""
import asyncio
import contextlib
import os
import re
import shutil
import signal
import tempfile
import threading
from unittest import mock

from conformance_rig import prepared
from conformance_setups import held
from conformance_venues import VENUES
from gateway_rig import Socket, check_async
from master import says
from real_processes import expect, wait_for
from step_relay import Relay

VENUE = VENUES["bybit-linear"]
SEARCH = "/v5/order/history|/v5/execution/list"
AMOUNT = 3 * VENUE.lot
TEMPTED_SECONDS = 5  # No event tells of an order that is held back. A flatten that is not held sells well within this.


def offer(market, **book):
    market.tell("POST", "/market", action="price", instrument=VENUE.instrument, price="60000", **book)


def sells(market):
    return [each for each in market.log("order_placed") if each["side"] == "sell"]


def connections(rig):
    return rig.request("GET", "/pools/orders")[1].get("connections", [])


def owners_once_all_search(rig):
    rows = connections(rig)
    return all("lists of its orders" in row["trouble"] for row in rows) and {row["name"]: row["node"] for row in rows}


async def buy(rig, secret, name):
    maker = await Socket.open(f"ws://127.0.0.1:{rig.gateways[rig.by]}/v1", "maker", secret)
    await maker.call("order.place", id=name, instrument=VENUE.instrument, side="buy", amount=str(AMOUNT), type="market")
    wait_for("the key holds a position", lambda: held(rig.market) == AMOUNT)


def power_off(rig, runtime):
    for process in rig.processes.values():
        process.send_signal(signal.SIGSTOP)  # No node may take over from one that is killed before it.
    for name in rig.names:
        rig.kill(name)
    shutil.rmtree(f"{runtime}/caf-node")  # The counters do not outlive a reboot.


@contextlib.contextmanager
def started_with_slow_searches(rig):
    """Gives an event for each node. Its searches wait until that is set, as they would on a busy account."""
    may_search = {name: threading.Event() for name in rig.names}
    with contextlib.ExitStack() as stack:
        for name, event in may_search.items():
            def judge(request, event=event):
                if re.search(SEARCH, request):
                    event.wait()
            relay = stack.enter_context(Relay(rig.market.port))
            relay.judge, rig.exchange["url"] = judge, relay.url
            rig.start(name)
        yield may_search


async def a_flatten_goes_on_unless_it_is_of_a_copy(binaries):
    with (tempfile.TemporaryDirectory() as runtime, mock.patch.dict(os.environ, XDG_RUNTIME_DIR=runtime),
          prepared(binaries, VENUE, is_cluster=True) as (rig, market)):
        # On a slow machine too, each node must be back in time to get one connection.
        rig.exchange["connections"][0]["pool"]["lost_after"] = "10s"
        offer(market, liquidity="100000")
        rig.start_all()
        secret = rig.key("maker", "--pool orders --lease off")
        await buy(rig, secret, "first")
        offer(market, gap=True)
        rig.ctl("flatten --key maker --timeout 1s", 1)
        wait_for("the flatten has tried to sell", lambda: sells(market))
        power_off(rig, runtime)
        for name in rig.names:
            shutil.copytree(rig.folder / name, rig.folder / f"{name}.copy")

        offer(market, liquidity="100000")
        rig.start_all()
        wait_for("the flatten goes on after a plain reboot", lambda: held(market) == 0)
        wait_for("the flatten ends", lambda: rig.events("flatten_done"))
        rig.ctl("resume --key maker")
        await buy(rig, secret, "second")
        # Only a connection that has sent an order since the copy can find a label that the copy lacks.
        since = wait_for("the fills are known", lambda: len(fills := rig.get("/fills")["fills"]) > 2 and fills[1:])
        witnesses = {each["connection"] for each in since}
        power_off(rig, runtime)
        for name in rig.names:
            shutil.rmtree(rig.folder / name)
            (rig.folder / f"{name}.copy").rename(rig.folder / name)

        before, rig.allowed_alarms = sells(market), ("order_alarm",)
        with started_with_slow_searches(rig) as may_search:
            owners = wait_for("all connections search", lambda: owners_once_all_search(rig))
            for name in set(rig.names) - {owners[each] for each in witnesses}:
                may_search[name].set()
            wait_for("a connection is live", lambda: any(row["state"] == "live" for row in connections(rig)))
            for event in may_search.values():
                event.clear()  # The pool moves a connection that is late, and its search must wait there too.
            await asyncio.sleep(TEMPTED_SECONDS)
            expect(sells(market) == before, "the flatten of the copy has sold before the last search has ended")
            for event in may_search.values():
                event.set()
            says(rig, rig.by, "status", "flatten --key maker` confirms it", "all trading: the log was put back")
            rig.wait_until_ready()
            expect(sells(market) == before and held(market) == AMOUNT, "the flatten of the copy has sold")


if __name__ == "__main__":
    check_async("flatten_after_reboot", [a_flatten_goes_on_unless_it_is_of_a_copy])
