"""Measures the processes from outside: /proc, their folders and their metrics."""
import asyncio
import contextlib
import pathlib
import time

from .cluster import Cluster, NoAnswer, Process
from .flow import Flow
from .plan import Broken
from .record import Life, Record, series_by_metric
from .strategies import Strategies

SAMPLES = 300  # of a run that keeps its time
SAMPLE_SECONDS_MIN = 0.5
TRADING_THREAD = "io.0"
LONGEST_STEP = "caf_node_trading_longest_step_seconds "
EDIT_ROUNDS = 3
EDITS_PER_ROUND = 300
REST_SECONDS = 1  # each option ticks once in that time


def thread_seconds(pid: int | None, name: str) -> float:
    """Processor time."""
    for task in pathlib.Path(f"/proc/{pid}/task").iterdir():
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):  # another thread may end meanwhile
            if (task / "comm").read_text().strip() == name:
                return int((task / "schedstat").read_text().split()[0]) / 1e9
    raise Broken(f"/proc/{pid}/task has no schedstat of a thread {name}")


def read_process(pid: int) -> dict[str, float]:
    """Memory is the heap and the stacks, resident or swapped out. Pages of files come and go with the host's load."""
    folder = pathlib.Path(f"/proc/{pid}")
    rows = (line.split() for line in (folder / "status").read_text().splitlines())
    status = {row[0]: int(row[1]) for row in rows if row[0] in ("RssAnon:", "VmSwap:", "Threads:")}
    return {"memory": (status["RssAnon:"] + status["VmSwap:"]) * 1024 / 1e6, "threads": status["Threads:"],
            "descriptors": len(list((folder / "fd").iterdir()))}


class Probes:
    def __init__(self, cluster: Cluster, strategies: Strategies, flow: Flow, record: Record) -> None:
        self._cluster, self._strategies, self._flow, self._record = cluster, strategies, flow, record
        self._lives: dict[tuple[str, int | None], Life] = {}

    async def run(self) -> None:
        """Samples by the run's progress, so that a stall adds no points."""
        sampled_day = -1.0
        while True:
            for each in self._cluster.processes:
                each.require_alive()
            if self._flow.day - sampled_day >= self._record.plan.days / SAMPLES:
                sampled_day = self._flow.day
                for each in self._cluster.processes:
                    with contextlib.suppress(NoAnswer, OSError, KeyError):  # it is killed or frozen just now
                        await self._sample(each)
            await asyncio.sleep(SAMPLE_SECONDS_MIN)

    async def measure_edits(self) -> None:
        """At the lasting node, which must be the home, while the flow is paused. Its load at rest is taken off."""
        home = self._cluster.lasting
        rounds = []
        for _ in range(EDIT_ROUNDS):
            began, used = time.monotonic(), thread_seconds(home.pid, TRADING_THREAD)
            count = 0
            for _ in range(-(-EDITS_PER_ROUND // len(self._strategies.quotes))):
                count += await self._strategies.edit(self._strategies.draw(EDITS_PER_ROUND))
            rounds.append((count, thread_seconds(home.pid, TRADING_THREAD) - used, time.monotonic() - began))
        life, loads = self._life_of(home), []
        for _ in range(EDIT_ROUNDS):
            began, used = time.monotonic(), thread_seconds(home.pid, TRADING_THREAD)
            await asyncio.sleep(REST_SECONDS)
            loads.append((thread_seconds(home.pid, TRADING_THREAD) - used) / (time.monotonic() - began))
            life.note("idle", self._flow.day, 100 * loads[-1])
        for count, used, seconds in rounds:
            if count >= EDITS_PER_ROUND / 2:
                life.note("edit", self._flow.day, 1e6 * (used - min(loads) * seconds) / count)

    def _life_of(self, process: Process) -> Life:
        if (process.name, process.pid) not in self._lives:
            is_first = all(name != process.name for name, _ in self._lives)
            self._record.lives.append(Life(process.name, 0 if is_first else self._flow.day))
            self._lives[process.name, process.pid] = self._record.lives[-1]
        return self._lives[process.name, process.pid]

    async def _sample(self, process: Process) -> None:
        if process.pid is None:
            return
        life, day = self._life_of(process), self._flow.day
        for measure, value in read_process(process.pid).items():
            life.note(measure, day, value)
        if not life.is_node:
            return
        metrics = await process.get("/metrics")
        series = series_by_metric(metrics)
        life.note("series", day, sum(series.values()))
        if process is self._cluster.lasting:
            self._record.series["warm" if day <= self._record.plan.warm_up_days else "last"] = series
        for line in metrics.splitlines():
            if line.startswith(LONGEST_STEP):
                life.note("longest_step", day, 1e3 * float(line.split()[1]))
        files = (self._cluster.folder / process.name).rglob("*")
        life.note("disk", day, sum(each.stat().st_size for each in files) / 1e6)
