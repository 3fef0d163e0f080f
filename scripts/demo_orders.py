#!/usr/bin/env python3
"""The order flow of the demo: twelve resting quotes that are edited in turn, and small trades on all exchanges.

    demo_orders.py SOCKET... --connections NAME...

It asks whichever node answers, and runs until it is stopped. Half a minute after a cancel it quotes again.
"""
import argparse
import itertools
import signal
import sys
import time
from typing import Any, Optional

from demo_parts import ask_node

QUOTES = 12
STEP_SECONDS = 1.5
PAUSE_AFTER_CANCEL_SECONDS = 30
ORDER = {"instrument": "BTC-PERPETUAL", "amount": "10"}
# Not in the makers' instruments: their stops are reduce-only, which goes by the whole account's position.
TRADE = {"instrument": "ETH_USDC-PERPETUAL", "amount": "0.01"}
OTHER_ORDERS = ({"connection": "usdt", "instrument": "ETHUSDT", "amount": "0.01"},
                {"connection": "swaps", "instrument": "ETH-USDT-SWAP", "amount": "0.1"},
                {"connection": "perps", "instrument": "BTCUSDT", "amount": "0.001"})


def is_over(answer: dict[str, Any]) -> bool:
    return answer.get("error", {}).get("details", {}).get("reason") in ("cancelled", "filled", "not_found")


class OrderFlow:
    def __init__(self, sockets: list[str], connections: list[str]) -> None:
        self.sockets, self.connections = sockets, connections
        self.numbers = itertools.count(1)
        self.quotes: list[str] = []

    def send(self, method: str, body: dict[str, Any]) -> Optional[dict[str, Any]]:
        """The response; none if no node gave one. Repeating is safe: an order has an ID, and an edit a price."""
        for path in self.sockets:
            if (answer := ask_node(path, method, "orders", body, seconds=10)) is not None:
                return answer
        return None

    def connection_for(self, number: int) -> str:
        return self.connections[number % len(self.connections)]

    def place_quotes(self) -> None:
        """Far below the market, so that they rest. One that is refused is tried again under a new ID."""
        while len(self.quotes) < QUOTES:
            name = f"demo-{next(self.numbers)}"
            quote = {**ORDER, "id": name, "connection": self.connection_for(len(self.quotes)), "side": "buy",
                     "price": str(50_000 - 10 * len(self.quotes))}
            answer = self.send("POST", quote)
            if answer and answer.get("error", {}).get("details", {}).get("sent", "maybe") != "no":
                self.quotes.append(name)
            else:
                time.sleep(STEP_SECONDS)

    def edit_quote(self, step: int) -> None:
        name = self.quotes[step % QUOTES]
        answer = self.send("PATCH", {"id": name, "price": str(50_000 - 10 * (step % 23))}) or {}
        if is_over(answer):
            time.sleep(PAUSE_AFTER_CANCEL_SECONDS)
            self.quotes = [each for each in self.quotes
                           if not is_over(self.send("PATCH", {"id": each, "price": "50000"}) or {})]

    def trade(self, step: int) -> None:
        terms = {"side": "buy" if step % 10 < (4 if step % 20 < 10 else 2) else "sell", "type": "market"}
        self.send("POST", {**TRADE, **terms, "id": f"trade-{step + 1}", "connection": self.connection_for(step)})
        for order in OTHER_ORDERS:
            self.send("POST", {**order, **terms, "id": f"{order['connection']}-trade-{step + 1}"})

    def run(self) -> None:
        for step in itertools.count():
            self.place_quotes()
            time.sleep(STEP_SECONDS)
            if step % 10 < 6:  # positions are compared only while an instrument rests
                self.trade(step)
            time.sleep(STEP_SECONDS)
            self.edit_quote(step)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("sockets", nargs="+")
    parser.add_argument("--connections", nargs="+", required=True)
    arguments = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    OrderFlow(arguments.sockets, arguments.connections).run()


if __name__ == "__main__":
    main()
