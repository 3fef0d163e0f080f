"""Three nodes that begin on the programs in CAFNODE_RELEASE_BIN, and `cafctl node roll` to upgrade them."""
import concurrent.futures
import contextlib
import os
import signal
import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, NamedTuple

import programs  # noqa: F401 (it puts the folder of the next ones on the path)
from gateway_rig import Nodes
from master import end
from real_cluster import ALL, TOKYO, released_node
from real_processes import exchange, expect

Restart = Callable[[str], bool]  # stands for the command that restarts a node; False: the command fails


class Roll(NamedTuple):
    code: int
    said: str
    restarted: list[str]


class Cluster(Nodes):
    def __init__(self, binaries: Path, market: Any, changes: list[tuple[str, str]]) -> None:
        super().__init__(binaries, market, False)
        self.changes = changes
        self.folder: Path = self.plan.folder

    def start_old(self, name: str) -> None:
        self.start(name, changes=self.changes, program=released_node())

    def start_new(self, name: str) -> None:
        self.start(name, changes=self.changes)

    def stop(self, name: str) -> None:
        if name in self.processes:
            expect(end(self, name, signal.SIGTERM) == 0, f"{name} has not stopped cleanly")

    def upgrade(self, name: str) -> bool:
        self.stop(name)
        self.start_new(name)
        return True

    def roll(self, *flags: str, by: str = TOKYO, restart: Restart | None = None, cafctl: Path | None = None) -> Roll:
        """The restart command says the node's name, and waits in a pipe until this process has done the work."""
        def serve(name: str) -> None:
            has_worked = False
            try:
                has_worked = (restart or self.upgrade)(name)
            finally:
                (self.folder / f"{name}.pipe").write_text("0\n" if has_worked else "1\n")
        for name in ALL:
            with contextlib.suppress(FileExistsError):
                os.mkfifo(self.folder / f"{name}.pipe")
        words: list[Any] = [cafctl or self.plan.binaries / "cafctl", "--addr", self.folder / f"{by}.sock", "node",
                            "roll", "--with", "echo {node}; exit $(cat {node}.pipe)", *flags]
        said, restarts = "", {}
        with (open(self.folder / "roll.err", "w+") as errors, concurrent.futures.ThreadPoolExecutor() as workers,
              subprocess.Popen(words, cwd=self.folder, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                               stderr=errors, text=True) as roll):
            for line in roll.stdout or ():
                if line.strip() in ALL:
                    restarts[line.strip()] = workers.submit(serve, line.strip())
                else:
                    said += line
        for outcome in restarts.values():
            outcome.result()
        return Roll(roll.returncode, (self.folder / "roll.err").read_text() + said, sorted(restarts))


@contextlib.contextmanager
def old_cluster(binaries: Path, changes: list[tuple[str, str]] | None = None,
                prepare: Callable[[Cluster], object] = lambda _: None,
                rate: int = 200, settings: tuple[str, ...] = ()) -> Iterator[Cluster]:
    """`changes` are pairs of old and new text of conf/pool.yaml. `prepare` runs before any node starts.

    The account may send `rate` orders a second. `settings` are those of the simulator.
    """
    settings += (f"matching_per_second={rate}", f"matching_burst={rate}")
    limit = ("    connections:", f"    rate: {{matching: {{per_second: {rate}, burst: {rate}}}}}\n    connections:")
    with (exchange(binaries, *(word for setting in settings for word in ("--set", setting))) as market,
          Cluster(binaries, market, [limit, *(changes or [])]) as cluster):
        prepare(cluster)
        for name in ALL:
            cluster.start_old(name)
        cluster.wait_until_ready()
        yield cluster
