"""The faults and the morning's expiry, and the wait for the quotes after them."""
import asyncio
import collections
import contextlib
import itertools
import time
from typing import AsyncIterator

from . import clock
from .cluster import PATIENCE_SECONDS, Cluster, Process, require, trouble_after
from .flow import Flow
from .plan import EXPIRY_FAULT
from .record import Record, Recovery
from .strategies import LOGGED_SECONDS, Strategies

FROZEN_SECONDS = 8  # beyond the node lease, and beyond `lost_after` on a busy host
KILL_BEFORE_EXPIRY_SECONDS = 0.1  # the takeover has begun, and no quote is restored yet
LEAD_SECONDS = 2  # of trading before an expiry


class Faults:
    def __init__(self, cluster: Cluster, strategies: Strategies, flow: Flow, record: Record) -> None:
        self._cluster, self._strategies, self._flow, self._record = cluster, strategies, flow, record
        self._victims = itertools.cycle(cluster.nodes[1:])
        self._counted_lost = 0

    async def strike(self, kind: str) -> None:
        faults = {"kill_home": self._kill_home, "kill_master": self._kill_master, "freeze_home": self._freeze_home,
                  "drop_connections": self._drop_connections}
        await faults[kind]()

    async def expiry(self, wall: clock.WallClock, loses_home: bool) -> None:
        """Skips to 08:00, and quotes the new options."""
        victim = await self._move_home_to_victim() if loses_home else None
        at = clock.next_time_of_day(clock.EXPIRY_SECONDS)
        async with self._flow.paused():
            wall.jump_to(at - LEAD_SECONDS)
        await self._flow.release_reserve()
        old = self._strategies.instruments()
        await clock.sleep_until(at - LEAD_SECONDS / 2)
        self._flow.replaces = False  # to a replacement, an expired quote would look lost
        await clock.sleep_until(at - KILL_BEFORE_EXPIRY_SECONDS)
        async with self._timed(EXPIRY_FAULT if victim else "expiry", victim, self._record.expiries):
            if victim:
                victim.kill()
            await clock.sleep_until(at)

            async def follow() -> str:
                marks = await self._cluster.marks()
                if len(marks) != len(old) or marks.keys() == old:
                    return "the chain is not renewed"
                self._strategies.follow_chain(marks)
                return ""
            await require("the exchange lists new options", follow)
        if victim:
            self._record.faults.append(self._record.expiries[-1])
            await self._restart(victim)

    async def missing_quotes(self, lost_home: Process | None = None) -> str:
        """Lets the strategies mend what they can. Empty if each option has two orders, and the nodes know so."""
        await self._strategies.mend()
        witness = next(each for each in self._cluster.nodes if each.is_running)
        pool, wanted = await self._cluster.pool(witness), len(self._strategies.quotes)
        if lost_home and not lost_home.is_running and pool["home"] == lost_home.name:
            return f"{lost_home.name} is still the home"
        if pool["open"] != wanted or pool["in_doubt"]:
            return (f"of {wanted} quotes, {pool['open']} are open and {pool['in_doubt']} in doubt; {pool['troubles']}; "
                    f"the last refusal was {self._strategies.last_refusal or 'none'}")
        counts = collections.Counter(each["instrument_name"] for each in await self._cluster.exchange.get("/orders"))
        if wrong := {name for name in self._strategies.instruments() if counts[name] != 2}:
            return f"{len(wrong)} options have not two orders at the exchange, such as {min(wrong)}"
        if not await self._strategies.edit(self._strategies.draw(1)):
            return f"an edit fails: {self._strategies.last_refusal}"
        return ""

    async def come_home(self) -> None:
        await self._cluster.assign(home=self._cluster.lasting, master=self._cluster.lasting)
        await self._gather_quotes()

    async def _kill_home(self) -> None:
        victim = await self._move_home_to_victim()
        async with self._timed("kill_home", victim, self._record.faults):
            victim.kill()
        await self._restart(victim)

    async def _kill_master(self) -> None:
        victim = next(self._victims)
        await self._cluster.assign(home=self._cluster.lasting, master=victim)
        async with self._timed("kill_master", victim, self._record.faults):
            victim.kill()

            async def elected() -> str:
                master = (await self._cluster.pool())["coordinator"]
                return "" if master not in ("", victim.name) else "there is none"
            await require("another node is the master", elected)
        await self._restart(victim)

    async def _freeze_home(self) -> None:
        home = self._cluster.lasting
        await self.come_home()
        async with self._timed("freeze_home", home, self._record.faults):
            home.freeze(True)
            asyncio.get_running_loop().call_later(FROZEN_SECONDS, home.freeze, False)
        await self.come_home()

    async def _drop_connections(self) -> None:
        exchange = self._cluster.exchange
        dropped = {each["id"] for each in await exchange.get("/connections")}

        async def cancelled() -> str:
            is_over = dropped.isdisjoint(each["connection"] for each in await exchange.get("/orders"))
            return "" if is_over else "they still rest"
        async with self._timed("drop_connections", None, self._record.faults):
            await exchange.post("/kill", target="all")
            await require("the exchange cancels the orders of the dropped connections", cancelled)
        await self.come_home()

    async def _move_home_to_victim(self) -> Process:
        victim = next(self._victims)
        await self._cluster.assign(home=victim, master=self._cluster.lasting)
        await self._gather_quotes()
        await asyncio.sleep(LOGGED_SECONDS)
        return victim

    async def _restart(self, victim: Process) -> None:
        victim.start()
        await self.come_home()

    async def _gather_quotes(self) -> None:
        """A moved order is not cancelled on a disconnect, and an order at another connection is not edited quickly."""
        exchange = self._cluster.exchange
        sockets = {each["connection"] for each in await exchange.get("/orders")}
        if len(sockets) == 1 and sockets <= {each["id"] for each in await exchange.get("/connections")}:
            return
        async with self._flow.edits.paused(), self._flow.replacements.paused():
            await self._strategies.replace(self._strategies.quotes)
            await require("the quotes are replaced", self.missing_quotes)

    @contextlib.asynccontextmanager
    async def _timed(self, kind: str, lost_home: Process | None, into: list[Recovery]) -> AsyncIterator[None]:
        """Fills and edits go on. No further quote is replaced, so that the book can be seen whole."""
        await self._flow.release_reserve()
        day, began = self._flow.day, time.monotonic()
        self._flow.replaces, self._strategies.fault_at = False, began
        yield
        trouble = await trouble_after(PATIENCE_SECONDS, lambda: self.missing_quotes(lost_home))
        into.append(Recovery(kind, day, lost_home.name if lost_home else "",
                             None if trouble else time.monotonic() - began, self._strategies.lost - self._counted_lost,
                             trouble))
        self._flow.replaces, self._strategies.fault_at, self._counted_lost = True, float("inf"), self._strategies.lost
