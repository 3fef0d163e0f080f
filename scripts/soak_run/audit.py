"""Holds what the nodes say against what the exchange has done."""
import array
import collections
import datetime
from decimal import Decimal
from typing import Any, AsyncIterator, Awaitable, Callable, Container, Iterable

from .clock import DAY_SECONDS, WallClock
from .cluster import PATIENCE_SECONDS, Cluster, Process, trouble_after
from .judge import compare_fills, compare_positions, examples
from .plan import KEEP_DAYS
from .record import Comparison, Record
from .strategies import Strategies

DAY_MS = 1_000 * DAY_SECONDS
PAGE_ROWS = 10_000
MARKER_LABEL = "cafmark"
LAG_SECONDS = 30
DELIVERY_SECONDS = 200  # a node drops an expired position when it compares positions, once a minute


async def history(node: Process, kind: str, query: str = "", limit: int = PAGE_ROWS) -> AsyncIterator[Any]:
    after = ""
    while True:
        page = await node.get(f"/api/v1/history/{kind}?limit={limit}{query}{after}")
        for row in page[kind]:
            yield row
        if page["next"] is None:
            return
        after = f"&after={page['next']}"


def date_of(unix_ms: int) -> str:
    return datetime.datetime.fromtimestamp(unix_ms / 1e3, datetime.timezone.utc).date().isoformat()


class Audit:
    def __init__(self, cluster: Cluster, strategies: Strategies, record: Record, first_day_ms: int) -> None:
        self._cluster, self._strategies, self._record, self._first_day_ms = cluster, strategies, record, first_day_ms

    async def positions(self, listed: Container[str] | None = None) -> None:
        """While nothing trades. With `listed`, expired options are left out: a node reads deliveries only later."""
        async def compare() -> list[Comparison]:
            books = await self._cluster.exchange.get("/books")
            theirs = {each["instrument"]: Decimal(each["size"]) for each in books}
            views = {"the strategies": self._strategies.positions()}
            for node in self._cluster.nodes:
                rows = (await node.get("/api/v1/positions"))["positions"]
                views[node.name] = {each["instrument"]: Decimal(each["ours"]) for each in rows}

            def held(sizes: dict[str, Decimal]) -> dict[str, Decimal]:
                return {name: size for name, size in sizes.items() if size and (listed is None or name in listed)}
            return [compare_positions(f"day {self._record.days}, {who}", held(theirs), held(ours))
                    for who, ours in views.items()]
        await self._until_equal("positions", compare, DELIVERY_SECONDS if listed is None else LAG_SECONDS)

    async def attempts(self) -> None:
        """Each attempt has its own label. A second attempt beside a live one shows as a third order in an option."""
        labels = await self._cluster.exchange.get("/labels_used_twice")
        book = await self._cluster.exchange.get("/orders")
        quotes = [each for each in book if not each["label"].startswith(MARKER_LABEL)]
        counts = collections.Counter(each["instrument_name"] for each in quotes)
        self._record.compared("attempts", Comparison(f"day {self._record.days}", len(book), examples([
            *(f"the label {each['label']} was used {each['uses']} times" for each in labels),
            *(f"{name} has {count} orders" for name, count in counts.items() if count > 2)])))

    async def fills(self, made: Iterable[int]) -> None:
        for node in self._cluster.nodes:
            async def gaps(node: Process = node) -> str:
                page = await node.get(f"/api/v1/history/fills?limit=1&from_ms={self._first_day_ms}")
                return "; ".join(examples([f"it has the gap {each}" for each in page["gaps"]]))

            async def compare(node: Process = node) -> list[Comparison]:
                listed = array.array("q", [int(row["trade_id"]) async for row in history(node, "fills")])
                return [compare_fills(node.name, made, listed)]
            if trouble := await trouble_after(PATIENCE_SECONDS, gaps):
                self._record.compared("history", Comparison(node.name, 0, [trouble]))
            await self._until_equal("history", compare, LAG_SECONDS)

    async def days(self) -> None:
        starts = [self._first_day_ms + day * DAY_MS for day in range(self._record.days)]
        for node in self._cluster.nodes:
            valued = {row["at_ms"] async for row in history(node, "days")
                      if not row["key"] and not row["pool"] and row["profit"] is not None}
            self._record.compared("days", Comparison(node.name, len(starts), examples(
                [f"{date_of(each)} has no profit" for each in starts if each not in valued])))

    async def retention(self, clock: WallClock) -> None:
        """Jumps to the first date on which the first day is too old. Nothing may trade afterwards."""
        async def oldest(node: Process, query: str = "") -> object:
            async for row in history(node, "fills", query, 1):
                return row["trade_id"]
            return None
        second_day_ms = self._first_day_ms + DAY_MS
        wanted = {node: await oldest(node, f"&from_ms={second_day_ms}") for node in self._cluster.nodes}
        clock.jump_to(second_day_ms / 1_000 + KEEP_DAYS * DAY_SECONDS + 1)

        async def compare() -> list[Comparison]:
            found = {node: await oldest(node) for node in wanted}
            return [Comparison(node.name, 1, [] if found[node] == first else
                               [f"its oldest fill is {found[node]}, and should be {first}"])
                    for node, first in wanted.items()]
        await self._until_equal("retention", compare, PATIENCE_SECONDS)

    async def _until_equal(self, check: str, compare: Callable[[], Awaitable[list[Comparison]]], seconds: int) -> None:
        """The nodes may be behind for so long. The last comparison counts."""
        last: list[Comparison] = []

        async def look() -> str:
            last.clear()
            last.extend(await compare())
            return "they differ" if any(each.differences for each in last) else ""
        trouble = await trouble_after(seconds, look)
        for each in last or [Comparison(f"day {self._record.days}", 0, [trouble])]:
            self._record.compared(check, each)
