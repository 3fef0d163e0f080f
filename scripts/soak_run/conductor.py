"""The course of a soak: its start, its days and its last checks."""
import asyncio
import contextlib
import time
from typing import Callable

from . import clock
from .audit import Audit
from .cluster import PATIENCE_SECONDS, Cluster, require
from .faults import Faults
from .flow import TURN_SECONDS, Flow
from .plan import Broken
from .probes import Probes
from .record import Record
from .strategies import Strategies

EVENING = 0.8  # the share of a day's fills that comes before its measurements
NIGHT = 0.9  # and before its expiry
BEFORE_MIDNIGHT_SECONDS = 3  # the nodes value their positions each second before midnight
AFTER_MIDNIGHT_SECONDS = 1


class Conductor:
    def __init__(self, cluster: Cluster, record: Record, say: Callable[[str], None]) -> None:
        self._cluster, self._record, self._plan, self._say = cluster, record, record.plan, say
        self._wall = clock.WallClock()
        self._wall.jump_to(clock.next_time_of_day(clock.EXPIRY_SECONDS + 3_600))
        self._strategies = Strategies(cluster, record)
        self._flow = Flow(cluster, self._strategies, record)
        self._probes = Probes(cluster, self._strategies, self._flow, record)
        self._faults = Faults(cluster, self._strategies, self._flow, record)
        today_ms = 1_000 * (clock.next_time_of_day(0) - clock.DAY_SECONDS)
        self._audit = Audit(cluster, self._strategies, record, today_ms)

    async def run(self) -> None:
        await self._cluster.start()
        async with asyncio.TaskGroup() as tasks, contextlib.AsyncExitStack() as stack:
            await self._strategies.log_in(stack, tasks)
            self._strategies.follow_chain(await self._cluster.marks())
            await require("the chain is quoted", self._faults.missing_quotes)
            self._say(f"{self._plan.keys} keys have {self._plan.quotes} quotes")
            for each in self._flow.run(), self._probes.run():
                stack.callback(tasks.create_task(each).cancel)
            for day in range(self._plan.days):
                await self._live_day(day)
            async with self._flow.paused():
                self._say("comparing the positions")
                await self._audit.attempts()
                await self._audit.positions(self._strategies.instruments() if self._plan.trial else None)
        self._say("reading the histories")
        await self._audit.fills(self._flow.trade_ids)
        await self._audit.days()
        await self._audit.retention(self._wall)
        for process in self._cluster.processes:
            process.require_alive()

    async def _live_day(self, day: int) -> None:
        kinds = self._plan.faults_of(day)
        for number, kind in enumerate(kinds):
            await self._trade_until(day + EVENING * (number + 0.5) / len(kinds))
            self._flow.reserved_day = day + EVENING * (number + 1) / len(kinds)
            await self._faults.strike(kind)
            self._say(str(self._record.faults[-1]))
        await self._trade_until(day + EVENING)
        await self._faults.come_home()
        async with self._flow.paused():
            await self._take_stock()
            midnight = clock.next_time_of_day(0)
            self._wall.jump_to(midnight - BEFORE_MIDNIGHT_SECONDS)
        self._flow.allow(day + NIGHT)
        await clock.sleep_until(midnight + AFTER_MIDNIGHT_SECONDS)
        self._flow.reserved_day = day + 1
        await self._faults.expiry(self._wall, day == self._plan.expiry_fault_day)
        await self._trade_until(day + 1)
        self._record.days += 1
        self._say(f"day {day + 1} of {self._plan.days}, {self._record.fills:,} fills; {self._record.expiries[-1]}")

    async def _take_stock(self) -> None:
        await require("the book is whole", self._faults.missing_quotes)
        await self._audit.attempts()
        await self._audit.positions(self._strategies.instruments())
        await self._probes.measure_edits()

    async def _trade_until(self, day: float) -> None:
        """A slow run goes on. One that makes no fill, although a fill is due, has failed."""
        self._flow.allow(day)
        wanted = int(self._plan.fills * (day / self._plan.days))
        patience = PATIENCE_SECONDS + self._plan.seconds / self._plan.fills
        made, made_at = self._record.fills, time.monotonic()
        while self._record.fills < wanted:
            if self._record.fills > made:
                made, made_at = self._record.fills, time.monotonic()
            if time.monotonic() - made_at > patience:
                raise Broken(f"no fill for {patience:.0f} s: the log lacks the last fills, or no quote rests")
            await self._strategies.mend()
            await asyncio.sleep(TURN_SECONDS)
