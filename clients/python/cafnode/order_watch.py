"""Waits until the stream has told all that a response says about an order."""
import asyncio
import contextlib
from decimal import Decimal

from .records import Fill, Order

CATCH_UP_SECONDS = 2.0  # the stream follows a response by one commit of the log


class OrderWatch:
    def __init__(self, name: str, known: Order | None, filled: Decimal) -> None:
        """`filled` is what the fills that were shown of it add up to."""
        self._name, self._latest, self._filled = name, known, filled
        self._changed = asyncio.Event()

    def take(self, order: Order, fill: Fill | None) -> None:
        if order.id == self._name:
            self._latest = order
            self._filled += fill.amount if fill else 0
            self._changed.set()

    def has_reached(self, response: Order) -> bool:
        latest = self._latest
        if latest is None or self._filled < response.filled:
            return False
        return not latest.is_open or (
            (latest.price, latest.amount) == (response.price, response.amount)
            and (latest.fired or latest.trigger_price == response.trigger_price)
            and response.status in ("pending", latest.status) and latest.cancelling >= response.cancelling)

    def misses_end(self, response: Order, began_ms: int) -> bool:
        """Whether the order was over before the client came, so that no event will tell of it."""
        return self._latest is None and not response.is_open and 0 < response.updated_ms < began_ms

    async def wait_for(self, response: Order, only_fills: bool = False) -> None:
        """Gives up after a while, since the stream may lag."""
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(CATCH_UP_SECONDS):
                while self._filled < response.filled if only_fills else not self.has_reached(response):
                    self._changed.clear()
                    await self._changed.wait()
