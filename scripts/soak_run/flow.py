"""The steady load: fills, edits and replaced quotes, spread evenly over the run."""
import array
import asyncio
import bisect
import contextlib
import time
from typing import AsyncIterator, Awaitable, Callable

from .cluster import Cluster, NoAnswer
from .record import Record
from .strategies import Strategies

FILL_AMOUNT = "0.1"
TURN_SECONDS = 0.1
LEAD_IN_TURNS = 5
CATCH_UP = 2  # after a pause, the load is so many times its mean
UNLOGGED_FILLS_MAX = 2_000


class Stream:
    """One kind of load. It stays behind both the run's clock and the day that the flow is allowed."""

    def __init__(self, flow: "Flow", total: int, work: Callable[[int], Awaitable[int]]) -> None:
        self._flow, self._total, self._work = flow, total, work
        self._turn = asyncio.Lock()
        self.done = 0

    async def run(self) -> None:
        per_turn = self._total * TURN_SECONDS / self._flow.seconds
        while True:
            began = time.monotonic()
            async with self._turn:
                count = min(int(self._total * self._flow.share_due()) - self.done, int(CATCH_UP * per_turn) + 1)
                if count > 0:
                    self.done += await self._work(count)
            await asyncio.sleep(began + TURN_SECONDS - time.monotonic())

    def paused(self) -> contextlib.AbstractAsyncContextManager[None]:
        """Begins when the requests under way are over."""
        return self._turn


class Flow:
    def __init__(self, cluster: Cluster, strategies: Strategies, record: Record) -> None:
        self._cluster, self._strategies, self._record, plan = cluster, strategies, record, record.plan
        self.seconds = plan.seconds
        self.trade_ids = array.array("q")  # rising
        self.fills = Stream(self, plan.fills, self._fill)
        self.edits = Stream(self, plan.edits, self._edit)
        self.replacements = Stream(self, plan.replacements, self._replace)
        self.streams = self.fills, self.edits, self.replacements
        self.replaces = True
        self.reserved_day = 0.0  # the load up to it is held back for the next fault
        self._began, self._allowed_day, self._logged = 0.0, 0.0, 0

    @property
    def day(self) -> float:
        """The run's progress, by its fills."""
        return self._record.plan.days * self.fills.done / self._record.plan.fills

    async def run(self) -> None:
        self._began = time.monotonic()
        await asyncio.gather(*(each.run() for each in self.streams))

    def share_due(self) -> float:
        return min((time.monotonic() - self._began) / self.seconds, self._allowed_day / self._record.plan.days)

    def allow(self, day: float) -> None:
        self._allowed_day = max(self._allowed_day, day)

    async def release_reserve(self) -> None:
        """So that a fault meets requests and fills under way, however long it took to prepare."""
        if self.reserved_day > self._allowed_day:
            self.allow(self.reserved_day)
            await asyncio.sleep(LEAD_IN_TURNS * TURN_SECONDS)

    @contextlib.asynccontextmanager
    async def paused(self) -> AsyncIterator[None]:
        async with self.edits.paused(), self.replacements.paused(), self.fills.paused():
            yield

    async def _fill(self, count: int) -> int:
        """A slow machine makes the run longer: the exchange does not run away from the log."""
        if len(self.trade_ids) - self._logged >= UNLOGGED_FILLS_MAX / 2:
            await self._read_logged()
        count = min(count, self._logged + UNLOGGED_FILLS_MAX - len(self.trade_ids))
        if count <= 0:
            return 0
        made = await self._cluster.exchange.post("/market", action="fill_partly", count=count, amount=FILL_AMOUNT)
        self.trade_ids.extend(map(int, made["trade_ids"]))
        self._record.fills = len(self.trade_ids)
        return len(made["trade_ids"])

    async def _read_logged(self) -> None:
        with contextlib.suppress(NoAnswer):
            for each in (await self._cluster.lasting.get("/api/v1/fills?limit=1"))["fills"]:
                self._logged = max(self._logged, bisect.bisect_right(self.trade_ids, int(each["trade_id"])))

    async def _edit(self, count: int) -> int:
        done = await self._strategies.edit(self._strategies.draw(count))
        self._record.edits += done
        return done

    async def _replace(self, count: int) -> int:
        done = await self._strategies.replace(self._strategies.draw(count)) if self.replaces else 0
        self._record.replacements += done
        return done
