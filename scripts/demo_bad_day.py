"""`caf-node demo --bad-day`: stops fail on four exchanges, all orders are refused, and a node dies."""
import json
import pathlib
import time
import urllib.request
from collections.abc import Callable, Mapping, Sequence
from decimal import Decimal
from typing import Any, NamedTuple

from demo_config import Exchange
from demo_parts import ask_node, complain, say

OUTAGE_SECONDS = 70
FLAT_WITHIN_SECONDS = 3
SETUP_SECONDS = 30
DIRECT = urllib.request.build_opener(urllib.request.ProxyHandler({}))


class Position(NamedTuple):
    instrument: str
    amount: str
    trouble: str  # a flag of the simulator's action `price`
    story: str


POSITIONS = {"deribit": Position("BTC-PERPETUAL", "1000", "gap", "its order rests at the price band"),
             "bybit": Position("BTCUSDT", "0.02", "fails_stops", "it is refused without a reason"),
             "okx": Position("BTC-USDT-SWAP", "2", "gap", "its order finds no bid"),
             "binance": Position("BTCUSDT", "0.02", "gap", "it is refused at the price band")}


class DrillFailed(Exception):
    pass


class BadDay:
    def __init__(self, sockets: Sequence[str | pathlib.Path], control_ports: Mapping[Exchange, int],
                 wait: Callable[[float], None]) -> None:
        self.sockets, self.control_ports, self.wait = sockets, control_ports, wait

    def ask_simulator(self, exchange: Exchange, path: str, body: dict[str, Any] | None = None,
                      method: str | None = None) -> Any:
        request = urllib.request.Request(f"http://127.0.0.1:{self.control_ports[exchange]}{path}",
                                         None if body is None else json.dumps(body).encode(), method=method)
        with DIRECT.open(request, timeout=5) as response:
            return json.load(response)

    def set_prices(self, price: int, has_trouble: bool = False) -> None:
        for exchange in self.control_ports:
            position = POSITIONS[exchange.venue]
            self.ask_simulator(exchange, "/market", {
                "action": "price", "instrument": position.instrument, "price": price, position.trouble: has_trouble,
                "liquidity": str(100 * Decimal(position.amount))})

    def open_sizes(self) -> dict[str, Decimal]:
        sizes = {exchange.title: Decimal(sum(Decimal(row["size"]) for row in self.ask_simulator(exchange, "/books")))
                 for exchange in self.control_ports}
        return {title: size for title, size in sizes.items() if size}

    def wait_until(self, what: str, seconds: float, holds: Callable[[], object]) -> None:
        deadline = time.monotonic() + seconds
        while not holds():
            if time.monotonic() > deadline:
                raise DrillFailed(f"not within {seconds} s: {what}")
            self.wait(0.05)

    def place(self, exchange: Exchange, name: str, terms: dict[str, Any]) -> None:
        position = POSITIONS[exchange.venue]
        order = {"id": f"{exchange.pool}-{name}", "connection": exchange.pool, "instrument": position.instrument,
                 "amount": position.amount, **terms}
        self.wait_until(f"{exchange.title} takes the {name}", SETUP_SECONDS, lambda: "error" not in (
            ask_node(self.sockets[-1], "POST", "orders", order, seconds=10) or {"error": "no response"}))

    def open_positions(self) -> None:
        self.set_prices(60_000)
        for exchange in self.control_ports:
            self.place(exchange, "entry", {"side": "buy", "type": "market"})
            self.place(exchange, "stop", {"side": "sell", "trigger_price": "59000", "protective": True})
        if len(self.open_sizes()) != len(self.control_ports):
            raise DrillFailed("an entry has not traded")
        say("each pool has bought at 60,000, with a protective stop at 59,000")

    def play(self, kill_node: Callable[[], None]) -> None:
        self.open_positions()
        for exchange in self.control_ports:
            self.ask_simulator(exchange, "/faults", {"type": "reject_next", "count": 1_000_000})
        self.set_prices(57_000, has_trouble=True)
        say(f"the market falls to 57,000, and the exchanges refuse all orders for {OUTAGE_SECONDS} s")
        for exchange in self.control_ports:
            say(f"  the stop at {exchange.title} fires, and {POSITIONS[exchange.venue].story}")
        began = time.monotonic()
        self.wait_until("the outage is half over", OUTAGE_SECONDS, lambda: time.monotonic() > began + 30)
        kill_node()
        self.set_prices(55_000)
        say("the first node is killed, and the market falls to 55,000")
        self.wait_until("the outage is over", OUTAGE_SECONDS, lambda: time.monotonic() > began + OUTAGE_SECONDS)
        if len(self.open_sizes()) != len(self.control_ports):
            raise DrillFailed("a position was closed during the outage, so the drill has shown nothing there")
        for exchange in self.control_ports:
            self.ask_simulator(exchange, "/faults", method="DELETE")
        began = time.monotonic()
        self.wait_until("all positions are closed", FLAT_WITHIN_SECONDS, lambda: not self.open_sizes())
        say(f"orders are taken again, and all positions are closed {time.monotonic() - began:.1f} s later")

    def run(self, kill_node: Callable[[], None]) -> int:
        """The exit code."""
        try:
            self.play(kill_node)
        except DrillFailed as failure:
            complain(f"{failure}; still open: {', '.join(self.open_sizes()) or 'nothing'}")
            return 1
        return 0
