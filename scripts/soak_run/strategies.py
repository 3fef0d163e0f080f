"""The strategies: each key keeps a bid and an offer in its share of the chain, through the Python client."""
import asyncio
import collections
import contextlib
import itertools
import random
import time
from dataclasses import dataclass
from decimal import Decimal
from typing import Awaitable, Callable, Iterable, Mapping

import cafnode
from cafnode.session import INCONCLUSIVE

from .cluster import POOL, Cluster
from .record import Record, count_in

AMOUNT = 900
TICK = Decimal("0.0005")  # valid at any price
DISTANCE = Decimal("0.2")  # of a quote from the mark
LEASE_SECONDS = 30
REQUESTS_AT_ONCE = 20
LOGGED_SECONDS = 5  # a direct pool may cancel a younger order when its home is lost
LIMITS = {"max_amount": "1000", "max_value": "1000000000", "collar_percent": "90", "max_position": "100000",
          "max_rate": 10_000, "max_loss": "1000000", "loss_currency": "BTC"}
SIDES: tuple[cafnode.Side, ...] = ("buy", "sell")


@dataclass(eq=False)
class Quote:
    """One side of one option. Its order changes when it is replaced."""

    client: cafnode.Client
    instrument: str
    side: cafnode.Side
    price: Decimal
    id: str | None = None  # None: it has no order, and needs one
    is_placed: bool = False  # false with an `id`: the outcome is not known
    is_cancelled: bool = False
    is_busy: bool = False
    placed_at: float = 0


class Strategies:
    def __init__(self, cluster: Cluster, record: Record) -> None:
        self._cluster, self._record = cluster, record
        self.clients: list[cafnode.Client] = []
        self.quotes: list[Quote] = []
        self.lost = 0  # orders that the log must have had, and that the nodes have ended
        self._ids = itertools.count()
        self._random = random.Random(0)
        self._room = asyncio.Semaphore(REQUESTS_AT_ONCE)
        self.fault_at = float("inf")  # of the fault under way
        self.last_refusal = ""

    async def log_in(self, stack: contextlib.AsyncExitStack, tasks: asyncio.TaskGroup) -> None:
        for number in range(self._record.plan.keys):
            name = f"maker-{number + 1}"
            key = await self._cluster.lasting.post("/api/v1/keys", name=name, pools=[POOL], **LIMITS)
            client = await stack.enter_async_context(
                cafnode.Client(self._cluster.gateways, name, key["secret"], lease=LEASE_SECONDS))
            self.clients.append(client)
            stack.callback(tasks.create_task(self._read_events(client)).cancel)

    def instruments(self) -> set[str]:
        return {each.instrument for each in self.quotes}

    def follow_chain(self, marks: Mapping[str, str]) -> None:
        """Drops the quotes of expired options, and adds those of new options. `mend` places them."""
        self.quotes = [each for each in self.quotes if each.instrument in marks]
        quoted = self.instruments()
        for place, (name, mark) in enumerate(marks.items()):
            client = self.clients[place * len(self.clients) // len(marks)]
            for side, sign in zip(SIDES, (-1, 1)) if name not in quoted else ():
                price = round(Decimal(mark) * (1 + sign * DISTANCE) / TICK) * TICK
                self.quotes.append(Quote(client, name, side, price))

    async def mend(self) -> None:
        """One try for each quote that has no order, or whose last request had no outcome."""
        for each in self.quotes:
            self._note_loss(each)
        await self._for_each(self._mend, [each for each in self.quotes if not each.is_placed or each.is_cancelled])

    def draw(self, count: int) -> list[Quote]:
        """So many resting quotes, or all."""
        drawn = self._random.sample(self.quotes, min(count, len(self.quotes)))
        return [each for each in drawn if each.is_placed and not each.is_cancelled]

    async def edit(self, quotes: Iterable[Quote]) -> int:
        """Moves each by a tick, away from the mark or back. Gives how many edits have succeeded."""
        return await self._for_each(self._edit, quotes)

    async def replace(self, quotes: Iterable[Quote]) -> int:
        return await self._for_each(self._replace, quotes)

    def positions(self) -> dict[str, Decimal]:
        """The sum over the keys, as their clients have it."""
        sums: dict[str, Decimal] = collections.defaultdict(Decimal)
        for client in self.clients:
            for name, size in client.positions.items():
                sums[name] += size
        return {name: size for name, size in sums.items() if size}

    def _note_loss(self, quote: Quote) -> None:
        if quote.is_placed and not quote.is_cancelled and quote.id not in quote.client.orders:
            self.lost += quote.placed_at < min(self.fault_at, time.monotonic()) - LOGGED_SECONDS
            quote.is_cancelled = True  # a client that has changed nodes may only have lost sight of it

    async def _read_events(self, client: cafnode.Client) -> None:
        async for event in client.events():
            if isinstance(event, cafnode.Order) and not event.is_open:
                count_in(self._record.endings, f"{event.status}: {event.reason}")

    async def _for_each(self, request: Callable[[Quote], Awaitable[bool]], quotes: Iterable[Quote]) -> int:
        """A quote has one request at a time; a busy quote is left out."""
        left, done = iter(quotes), 0

        async def work() -> None:
            nonlocal done
            for quote in left:
                if quote.is_busy:
                    continue
                quote.is_busy = True
                try:
                    async with self._room:
                        is_done = await request(quote)
                    done += is_done
                except (cafnode.Refused, cafnode.Unknown) as why:
                    count_in(self._record.refusals, f"{request.__name__.strip('_')}: {why.reason}")
                    self.last_refusal = str(why)
                finally:
                    quote.is_busy = False
        await asyncio.gather(*(work() for _ in range(REQUESTS_AT_ONCE)))
        return done

    async def _edit(self, quote: Quote) -> bool:
        if (order := quote.client.orders.get(quote.id or "")) is None:
            return False
        away = -TICK if quote.side == "buy" else TICK
        await quote.client.edit(order.id, price=quote.price + away if order.price == quote.price else quote.price)
        return True

    async def _replace(self, quote: Quote) -> bool:
        self._note_loss(quote)
        quote.is_cancelled = quote.id is not None
        return await self._mend(quote)

    async def _mend(self, quote: Quote) -> bool:
        """The next order is placed only when the last is over, so two at the exchange are a fault of the nodes."""
        if quote.is_cancelled and quote.id:
            if (order := await quote.client.cancel(quote.id)) and order.is_open:
                return False
            quote.id, quote.is_placed, quote.is_cancelled = None, False, False
        is_new = quote.id is None
        quote.id, quote.placed_at = quote.id or f"q{next(self._ids)}", time.monotonic()
        try:
            await quote.client.place(quote.instrument, quote.side, AMOUNT, quote.price, id=quote.id, new=is_new)
        except cafnode.Refused as why:
            if is_new or why.reason not in INCONCLUSIVE:
                quote.id = None
            raise
        quote.is_placed = True
        return True
