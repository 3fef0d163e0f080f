"""What trades through an upgrade, and the checks of that against the exchange's log.

Each order has a price of its own, so the log can be read without the nodes' labels.
"""
import asyncio
import collections
import concurrent.futures
import contextlib
import json
import threading
import time
from collections.abc import Awaitable, Callable, Iterator
from decimal import Decimal
from typing import Any

from upgrade_rig import Cluster

from gateway_rig import BTC  # upgrade_rig has put its folder on the path
from master import says
from programs import request
from real_cluster import ALL, TOKYO
from real_processes import PATIENCE_SECONDS, expect, wait_for

import cafnode

Line = dict[str, Any]
ETH = "ETH-PERPETUAL"
FIRST_PRICE, AMOUNT = 30_000, 30
MARK, HELD, TRIGGER = 60_000, 1_000, 59_000
ETH_MARK, TO_FLATTEN = 3_000, 500


def number_of(line: Line) -> int:
    return int(Decimal(line["price"])) - FIRST_PRICE


def audit_log(cluster: Cluster) -> list[Line]:
    """Without the lines of markers."""
    lines = cluster.market.audit.read_text().splitlines()
    return [json.loads(line) for line in lines if line.endswith("}") and '"cafmark' not in line]


def is_quote(line: Line) -> bool:
    return bool(line.get("label")) and line.get("side") == "buy" and Decimal(line["amount"]) <= AMOUNT


def resting_quotes(cluster: Cluster) -> list[Line]:
    last = {line["order_id"]: line for line in audit_log(cluster) if "state" in line and is_quote(line)}
    return [line for line in last.values() if line["state"] == "open"]


def fills_in(cluster: Cluster, instrument: str) -> list[Line]:
    return [line for line in audit_log(cluster)
            if line["kind"] == "order_filled" and line["label"] and line["instrument"] == instrument]


def position_in(cluster: Cluster, instrument: str) -> Decimal:
    return sum((Decimal(fill["fill_amount"]) * (1 if fill["side"] == "buy" else -1)
                for fill in fills_in(cluster, instrument)), Decimal(0))


def set_price(cluster: Cluster, instrument: str, price: int, **more: Any) -> None:
    cluster.tell_exchange("/market", action="price", instrument=instrument, price=str(price), **more)


async def insist(attempt: Callable[[], Awaitable[object]]) -> None:
    """A request is safe to repeat, since it names the order's ID."""
    deadline = time.monotonic() + 3 * PATIENCE_SECONDS
    while True:
        try:
            await attempt()
            return
        except cafnode.Error as why:
            expect(time.monotonic() < deadline, f"a request of the strategy keeps failing: {why}")
            await asyncio.sleep(0.02)


class Strategy:
    """Holds a position with a protective stop. It places, edits and cancels quotes, of which some fill in part."""

    def __init__(self, cluster: Cluster, key_flags: str) -> None:
        self.cluster = cluster
        self.client = cafnode.Client([cluster.url(name) for name in ALL], "maker", cluster.key("maker", key_flags))
        self.prices: dict[int, Decimal] = {}  # of the quotes that are to rest, as last acknowledged
        self.placed = 0
        self.longest_wait = 0.0  # in seconds, between two acknowledged orders
        self.trade_ids: list[str] = []
        self.is_quoting, self.is_idle, self.is_over = True, threading.Event(), threading.Event()
        self.outcome: concurrent.futures.Future[None] = concurrent.futures.Future()

    async def run(self) -> None:
        async with self.client as client:
            reader = asyncio.create_task(self.read_events())
            await insist(lambda: client.place(BTC, "buy", HELD, id="entry", type="market"))
            await insist(lambda: client.place(BTC, "sell", HELD, id="stop", type="market", trigger_price=TRIGGER,
                                              protective=True))
            while self.is_quoting:
                began = time.monotonic()
                await self.quote(self.placed)
                self.longest_wait = max(self.longest_wait, time.monotonic() - began)
                await asyncio.sleep(0.05)
            self.is_idle.set()
            await asyncio.to_thread(self.is_over.wait)
            reader.cancel()

    async def read_events(self) -> None:
        async for event in self.client.events():
            if isinstance(event, cafnode.Fill):
                self.trade_ids.append(event.trade_id)

    async def quote(self, number: int) -> None:
        await insist(lambda: self.client.place(BTC, "buy", AMOUNT, FIRST_PRICE + number, id=f"o{number}"))
        self.prices[number] = Decimal(FIRST_PRICE + number)
        self.placed += 1
        if number % 3 == 0:
            await asyncio.to_thread(self.fill, number - 1)
        # These are orders of some turns ago, so that one release changes what the other has placed.
        if (edited := number - 3) in self.prices:
            await insist(lambda: self.client.edit(f"o{edited}", price=f"{FIRST_PRICE + edited}.5"))
            self.prices[edited] += Decimal("0.5")
        if (cancelled := number - 6) in self.prices and cancelled % 5 != 0:
            await insist(lambda: self.client.cancel(f"o{cancelled}"))
            del self.prices[cancelled]

    def fill(self, number: int) -> None:
        """The order may be between two owners; the exchange's log says whether it traded."""
        for order in resting_quotes(self.cluster):
            if number_of(order) == number:
                request(self.cluster.market.control, "POST", "/market",
                        {"action": "fill", "order_id": order["order_id"], "amount": 10})

    def await_trading(self) -> None:
        def has_traded() -> bool:
            if self.outcome.done():
                self.outcome.result()
            return self.placed >= goal
        goal = self.placed + 12
        wait_for("the strategy trades", has_traded)


def begin_flatten(cluster: Cluster) -> None:
    """Another key buys, and its flatten finds no bid within the slippage."""
    async def buy(secret: str) -> None:
        async with cafnode.Client(cluster.url(), "closer", secret) as client:
            await insist(lambda: client.place(ETH, "buy", TO_FLATTEN, id="entry", type="market"))
    set_price(cluster, ETH, ETH_MARK, liquidity="100000")
    asyncio.run(buy(cluster.key("closer")))
    wait_for("the key has its position", lambda: position_in(cluster, ETH) == TO_FLATTEN)
    set_price(cluster, ETH, ETH_MARK, gap=True)
    code, said = cluster.ask(TOKYO, "flatten", "--key", "closer", "--slippage", "0.1", "-o", "json")
    expect(code == 1 and json.loads(said)["standing"], f"the flatten does not stand: {said}")


def check_flatten(cluster: Cluster) -> None:
    expect(position_in(cluster, ETH) == TO_FLATTEN, "the flatten has traded too early to show anything")
    set_price(cluster, ETH, ETH_MARK, liquidity="100000")
    wait_for("the flatten closes the position", lambda: position_in(cluster, ETH) == 0)
    says(cluster, TOKYO, "key ls", "closer", "halted")


def check_quotes(cluster: Cluster, strategy: Strategy) -> None:
    def rest_as_wanted() -> bool:
        resting = collections.Counter(Decimal(line["price"]) for line in resting_quotes(cluster))
        difference[:] = [wanted - resting, resting - wanted]
        return resting == wanted
    wanted = collections.Counter(strategy.prices.values())
    difference: list[object] = []
    wait_for(("the wanted quotes rest; missing and surplus:", difference), rest_as_wanted)
    resting: set[int] = set()
    filled: dict[int, Decimal] = collections.defaultdict(Decimal)
    placements: collections.Counter[int] = collections.Counter()
    for line in filter(is_quote, audit_log(cluster)):
        number = number_of(line)
        if line["kind"] == "order_placed":
            expect(number not in resting, f"o{number} rested twice: {line}")
            expect(filled[number] + Decimal(line["amount"]) == AMOUNT, f"o{number} has the wrong remainder: {line}")
            resting.add(number)
            placements[number] += 1
        elif line["kind"] == "order_cancelled":
            resting.remove(number)
        elif line["kind"] == "order_filled":
            filled[number] += Decimal(line["fill_amount"])
    expect(sorted(placements) == list(range(strategy.placed)), f"the exchange saw other orders: {placements}")
    expect(any(filled.values()), "no quote has traded")
    expect(not cluster.market.ask("/labels_used_twice"), "a label was used twice")
    print(f"{strategy.placed} orders, {len(wanted)} rest, {placements.total() - strategy.placed} placed again")


def check_stop(cluster: Cluster) -> None:
    def count(kind: str) -> int:
        return sum(line["kind"] == kind for line in audit_log(cluster))
    set_price(cluster, BTC, TRIGGER - 100, liquidity="100000")
    says(cluster, TOKYO, "order show stop@maker", "filled")
    expect(count("stop_placed") == count("stop_fired") == 1, "the stop has not rested throughout, or fired twice")


def check_fills(cluster: Cluster, strategy: Strategy) -> None:
    """The strategy and each node have each of the exchange's fills once, and count the same position."""
    def agrees(name: str) -> bool:
        def get(path: str) -> Any:
            return json.loads(cluster.call(name, "GET", "/api/v1/" + path)[1])
        seen[:] = [get("accounts"), get("fills?after=0&limit=1000")]
        rows = [(Decimal(row["size"]), row["exact"]) for pool in seen[0].get("pools", [])
                for row in pool["positions"] if Decimal(row["size"])]
        return rows == [(position, True)] and sorted(fill["trade_id"] for fill in seen[1]["fills"]) == all_trades
    seen: list[Any] = []
    position = position_in(cluster, BTC)
    own_trades = sorted(fill["trade_id"] for fill in fills_in(cluster, BTC))
    all_trades = sorted(own_trades + [fill["trade_id"] for fill in fills_in(cluster, ETH)])
    wait_for("the strategy has each fill once", lambda: sorted(strategy.trade_ids) == own_trades)
    expect(strategy.client.positions[BTC] == position and position_in(cluster, ETH) == 0, "a position differs")
    for name in ALL:
        wait_for((name, "has the exchange's fills and position", position, seen), lambda node=name: agrees(node))


@contextlib.contextmanager
def trading(cluster: Cluster, key_flags: str = "") -> Iterator[Strategy]:
    """Trades during the block, which must leave all nodes upgraded. Then it checks that nothing is lost or doubled."""
    set_price(cluster, BTC, MARK, liquidity="100000")
    begin_flatten(cluster)
    strategy = Strategy(cluster, key_flags)
    with concurrent.futures.ThreadPoolExecutor(1) as worker:
        strategy.outcome = worker.submit(asyncio.run, strategy.run())
        try:
            strategy.await_trading()
            yield strategy
            cluster.wait_until_ready()
            strategy.await_trading()
            strategy.is_quoting = False
            wait_for("the strategy rests", strategy.is_idle.is_set)
            check_quotes(cluster, strategy)
            check_flatten(cluster)
            check_stop(cluster)
            check_fills(cluster, strategy)
        finally:
            strategy.is_quoting = False
            strategy.is_over.set()
        strategy.outcome.result()
