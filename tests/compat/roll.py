#!/usr/bin/env python3
"""Rolls three nodes from the programs in CAFNODE_RELEASE_BIN to this build while orders flow and stops rest.

Each order has a price of its own, so the exchange's log can be read without the nodes' labels.
"""
import collections
import concurrent.futures
import contextlib
import http.client
import itertools
import json
import signal
import subprocess
import sys
import threading
from decimal import Decimal

from programs import request

import real_processes  # programs has put its folder on the path
from master import end, says
from pools import pooled
from real_cluster import ALL, TOKYO, ground, released_node
from real_processes import check, exchange, expect, wait_for

real_processes.PATIENCE_SECONDS = 60
SKIPPED = 77
FIRST_PRICE, AMOUNT = 30_000, 30
MARK, HELD, TRIGGERS = 60_000, 1_000, (59_000, 58_000)
INSTRUMENT = "BTC-PERPETUAL"


def number_of(order):
    return int(Decimal(order["price"])) - FIRST_PRICE


def audit_log(cluster):
    """Without the lines of markers."""
    lines = cluster.market.audit.read_text().splitlines()
    return [json.loads(line) for line in lines if line.endswith("}") and '"cafmark' not in line]


def is_of_flow(line):
    return line.get("label") and line.get("side") == "buy" and Decimal(line["amount"]) <= AMOUNT


def resting_orders(cluster):
    """The last line of each order that the exchange's log shows as open."""
    last = {line["order_id"]: line for line in audit_log(cluster) if "state" in line and is_of_flow(line)}
    return [line for line in last.values() if line["state"] == "open"]


class OrderFlow:
    """Places, edits and cancels through each node in turn, and has the exchange fill a part of some orders."""

    def __init__(self, cluster):
        self.cluster = cluster
        self.prices = {}  # of the orders that are to rest, as last acknowledged
        self.placed = 0
        self.answers = collections.Counter()
        self.turns = itertools.cycle(ALL)
        self.stop = threading.Event()

    def insist(self, method, target, body=None):
        """A request is safe to repeat at any node, since it names the order's id."""
        def is_acknowledged():
            name = next(self.turns)
            try:
                said[:] = self.cluster.call(name, method, "/api/v1/" + target, body)
            except (OSError, http.client.HTTPException):  # it is being replaced
                return False
            self.answers[name] += said[0] == 200
            return said[0] == 200
        said = []
        wait_for((method, target, body, said), is_acknowledged)

    def fill(self, number):
        """The order may be between two owners; the exchange's log says whether it traded."""
        for order in resting_orders(self.cluster):
            if number_of(order) == number:
                request(self.cluster.market.control, "POST", "/market",
                        {"action": "fill", "order_id": order["order_id"], "amount": 10})

    def run(self):
        while not self.stop.is_set():
            number, price = self.placed, str(FIRST_PRICE + self.placed)
            self.insist("POST", "orders", {"id": f"o{number}", "connection": f"quotes-{number % 4 + 1}", "side": "buy",
                                           "instrument": INSTRUMENT, "amount": str(AMOUNT), "price": price})
            self.prices[number] = Decimal(price)
            self.placed += 1
            # Orders of some turns ago, so that one version changes what the other has placed.
            if number % 3 == 0:
                self.fill(number - 1)
            if (edited := number - 3) in self.prices:
                self.insist("PATCH", "orders", {"id": f"o{edited}", "price": f"{FIRST_PRICE + edited}.5"})
                self.prices[edited] += Decimal("0.5")
            if (cancelled := number - 6) in self.prices and cancelled % 5 != 0:
                self.insist("DELETE", f"orders?id=o{cancelled}")
                del self.prices[cancelled]

    @contextlib.contextmanager
    def running(self):
        with concurrent.futures.ThreadPoolExecutor(1) as worker:
            self.outcome = worker.submit(self.run)
            try:
                yield
            finally:
                self.stop.set()
            self.outcome.result()

    def await_trading(self):
        """Until each connection has taken two more orders, and each node that runs has acknowledged a request."""
        placed, answers = self.placed, self.answers.copy()

        def has_traded():
            if self.outcome.done():
                self.outcome.result()
            return self.placed >= placed + 8 and all(self.answers[name] > answers[name]
                                                     for name in self.cluster.processes)
        wait_for("orders flow through each node", has_traded)


def published(cluster, name):
    fills = json.loads(cluster.call(name, "GET", "/api/v1/fills?after=0&limit=1000")[1])["fills"]
    return sorted(each["trade_id"] for each in fills)


def check_against_exchange(cluster, flow):
    """Gives how often an order was placed again."""
    wanted = sorted(flow.prices.values())
    wait_for("exactly the wanted orders rest, at their last prices",
             lambda: sorted(Decimal(each["price"]) for each in resting_orders(cluster)) == wanted)
    resting, filled, placements, trades = set(), collections.Counter(), collections.Counter(), []
    for line in audit_log(cluster):
        if line["kind"] == "order_filled" and line["label"]:
            trades.append(line["trade_id"])
        if not is_of_flow(line):
            continue
        if line["kind"] == "order_placed":
            number = number_of(line)
            expect(number not in resting, f"o{number} rested twice: {line}")
            expect(filled[number] + Decimal(line["amount"]) == AMOUNT, f"o{number} has the wrong remainder: {line}")
            resting.add(number)
            placements[number] += 1
        elif line["kind"] == "order_cancelled":
            resting.remove(number_of(line))
        elif line["kind"] == "order_filled":
            filled[number_of(line)] += Decimal(line["fill_amount"])
    expect(sorted(placements) == list(range(flow.placed)), f"of {flow.placed} orders the exchange saw {placements}")
    expect(trades and not cluster.market.ask("/labels_used_twice"), "some orders traded, and no label was used twice")
    for name in ALL:
        wait_for(f"{name} publishes each fill once", lambda: published(cluster, name) == sorted(trades))
    again = placements.total() - flow.placed
    print(f"{flow.placed} orders, {len(trades)} fills, {len(wanted)} rest, {again} placed again")
    return again


def move_price(cluster, price):
    request(cluster.market.control, "POST", "/market",
            {"action": "price", "instrument": INSTRUMENT, "price": str(price), "liquidity": "100000"})


def open_position(flow):
    """The release buys, and guards half of that by each of two stops."""
    order = {"instrument": INSTRUMENT, "type": "market"}
    flow.insist("POST", "orders", {**order, "id": "entry", "connection": "quotes", "side": "buy", "amount": str(HELD)})
    for number, trigger in enumerate(TRIGGERS, 1):
        flow.insist("POST", "orders", {**order, "id": f"stop-{number}", "connection": f"quotes-{number}",
                                       "side": "sell", "amount": str(HELD // 2), "trigger_price": str(trigger),
                                       "protective": True})


def await_position(cluster):
    """Until each node counts what the exchange's log adds up to, and nothing outside the pool."""
    def agrees(name):
        fills = [line for line in audit_log(cluster) if line["kind"] == "order_filled" and line["label"]]
        size = sum(Decimal(fill["fill_amount"]) * (1 if fill["side"] == "buy" else -1) for fill in fills)
        seen[:] = [size, shown := json.loads(cluster.call(name, "GET", "/api/v1/accounts")[1])]
        rows = [(Decimal(row["size"]), row["exact"]) for pool in shown["pools"] for row in pool["positions"]]
        return rows == [(size, True)] and not any(account["outside"] for account in shown["accounts"])
    seen = []
    for name in ALL:
        wait_for((name, "has the exchange's position", seen), lambda node=name: agrees(node))


def check_position(cluster):
    """The release's stops have rested all the time, and each fires once."""
    def count(kind):
        return sum(line["kind"] == kind for line in audit_log(cluster))
    await_position(cluster)
    move_price(cluster, min(TRIGGERS) - 100)
    for number in range(1, len(TRIGGERS) + 1):
        says(cluster, TOKYO, f"order show stop-{number}", "filled")
    wait_for("the stops have fired", lambda: count("stop_fired") == len(TRIGGERS))
    await_position(cluster)
    expect(count("stop_placed") == len(TRIGGERS), "a stop was placed again")


def await_health(cluster):
    for name in cluster.processes:
        says(cluster, name, "pool show quotes", "4 healthy")


@contextlib.contextmanager
def released_cluster(binaries):
    with exchange(binaries) as market, pooled(binaries, market) as cluster:
        move_price(cluster, MARK)
        cluster.write("pool.yaml", ("balance: regions", "lost_after: 1s\n          balance: regions"))
        for name in ALL:
            ground.start(cluster, name, program=released_node(), config=cluster.plan.folder / "pool.yaml",
                         cluster_preferred=None)
        await_health(cluster)
        flow = OrderFlow(cluster)
        open_position(flow)
        yield cluster, flow
        check_position(cluster)


def a_roll_keeps_every_order(binaries, _):
    """By `cafctl node roll`, which drains each node first."""
    with released_cluster(binaries) as (cluster, flow):
        with flow.running():
            flow.await_trading()
            with subprocess.Popen([binaries / "cafctl", "--addr", cluster.plan.folder / f"{TOKYO}.sock", "node", "roll",
                                   "--with", "echo {node}"], stdout=subprocess.PIPE, text=True) as roll:
                rolled = []
                try:
                    for name in (line.strip() for line in roll.stdout if line.strip() in ALL):
                        expect(end(cluster, name, signal.SIGTERM) == 0, f"the release stops cleanly on {name}")
                        flow.await_trading()
                        cluster.start(name)
                        rolled.append(name)
                except BaseException:
                    roll.kill()
                    raise
            expect(roll.returncode == 0 and sorted(rolled) == sorted(ALL), f"the roll has replaced {rolled}")
            await_health(cluster)
            flow.await_trading()
        expect(check_against_exchange(cluster, flow) == 0, "no order has lost its place in the queue")


def killed_nodes_return_upgraded(binaries, _):
    """Each version takes over the other's orders. The last kill reads back what only upgraded nodes have written."""
    with released_cluster(binaries) as (cluster, flow):
        with flow.running():
            flow.await_trading()
            for name in (ALL[0], ALL[0], ALL[1], ALL[2], ALL[0]):
                if name not in cluster.where(name).values():
                    wait_for(f"{name} takes a connection",
                             lambda: cluster.ask(name, "conn", "move", "quotes-1", name)[0] == 0)
                end(cluster, name)
                flow.await_trading()
                cluster.start(name)
                cluster.wait(ALL, dict.fromkeys(ALL, "up"))
                await_health(cluster)
                flow.await_trading()
        expect(check_against_exchange(cluster, flow) > 0, "the kills have taken orders")


if __name__ == "__main__":
    if not released_node():
        print("skipped: CAFNODE_RELEASE_BIN is not set")
        sys.exit(SKIPPED)
    check("roll", [a_roll_keeps_every_order, killed_nodes_return_upgraded])
