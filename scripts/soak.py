#!/usr/bin/python3
"""A market maker's month on three real nodes, in half an hour. See docs/guides/soak.md.

Exit codes: 0 all checks have passed, 1 one has failed, 2 the soak could not begin.
"""
import argparse
import asyncio
import dataclasses
import logging
import os
import pathlib
import platform
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import traceback

ROOT = pathlib.Path(__file__).resolve().parents[1]
sys.dont_write_bytecode = True
sys.path.append(str(ROOT / "clients/python"))

from soak_run import clock, report  # noqa: E402
from soak_run.cluster import Cluster, NoAnswer  # noqa: E402
from soak_run.judge import judge  # noqa: E402
from soak_run.plan import TRIAL, Broken, CannotRun, Plan  # noqa: E402
from soak_run.record import Record  # noqa: E402

PROGRAMS = ("caf-node", "cafctl", "exchange-sim")
HELP = {"minutes": "how many minutes the whole run takes, if the machine keeps up; 1440 is 24 hours",
        "days": "how many trading days to simulate, each with a midnight and an expiry",
        "options": "how many options to quote, each with a bid and an offer",
        "keys": "how many strategies trade, each with its own key",
        "fills": "how many fills in the whole run",
        "replacements": "how many quotes are cancelled and placed again in the whole run",
        "edits": "how many edits in the whole run",
        "fault_minutes": "how many minutes lie between two faults"}


def read_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--bin", type=pathlib.Path, default=os.environ.get("CAFNODE_BIN", ROOT / "build/release/bin"),
                        help="the folder of the programs (%(default)s)")
    parser.add_argument("--out", type=pathlib.Path, help="a new or empty folder for the report (a temporary one)")
    for each in dataclasses.fields(Plan):
        if each.name in HELP:
            parser.add_argument("--" + each.name.replace("_", "-"), type=each.type, metavar="N",
                                help=f"{HELP[each.name]} ({each.default})")
    parser.add_argument("--busy-host", action="store_true", default=None,
                        help="wait longer before a node counts as lost, for a machine that is short of cores")
    parser.add_argument("--trial", action="store_true",
                        help="a small run, which checks neither growth over time nor the delivery of expired options")
    return parser.parse_args()


def start_again_with_clock(out: pathlib.Path | None) -> None:
    """The strategies run in this process, and sign their logins with the time."""
    try:
        out = (out or pathlib.Path(tempfile.mkdtemp(prefix="caf-node-soak-"))).resolve()
        if out.exists() and any(out.iterdir()):
            raise CannotRun(f"{out} is not empty: choose another --out")
        (out / "run").mkdir(mode=0o700, parents=True)
    except OSError as why:
        raise CannotRun(f"--out cannot be written: {why}") from why
    os.execve(sys.executable, [sys.executable, *sys.argv, "--out", str(out)], clock.environment_with_clock(out / "run"))


def reason_of(problem: BaseException) -> str:
    if isinstance(problem, BaseExceptionGroup):
        return reason_of(problem.exceptions[0])
    if isinstance(problem, asyncio.CancelledError):
        return "it was interrupted"
    if not isinstance(problem, (Broken, NoAnswer)):
        traceback.print_exception(problem)
    return str(problem) or repr(problem)


async def soak(cluster: Cluster, record: Record) -> None:
    """Whatever ends it, the record can be judged."""
    try:
        from soak_run.conductor import Conductor
    except ModuleNotFoundError as why:
        raise CannotRun(f"{sys.executable} lacks a module; scripts/setup.sh installs it: {why}") from why
    logging.basicConfig(filename=cluster.folder / "strategies.log", format="%(asctime)s %(message)s")
    began = time.monotonic()
    conductor = Conductor(cluster, record, lambda text: print(f"{time.monotonic() - began:6.0f} s  {text}", flush=True))
    running = asyncio.create_task(conductor.run())
    for number in signal.SIGINT, signal.SIGTERM, signal.SIGHUP:
        asyncio.get_running_loop().add_signal_handler(number, running.cancel)
    try:
        await running
    except (Exception, asyncio.CancelledError) as problem:
        record.broken = reason_of(problem)
    finally:
        cluster.stop()
    record.seconds = time.monotonic() - began


def main() -> int:
    arguments = read_arguments()
    given = {each.name: getattr(arguments, each.name) for each in dataclasses.fields(Plan)}
    plan = dataclasses.replace(TRIAL if arguments.trial else Plan(),
                               **{name: value for name, value in given.items() if value is not None})
    plan.check()
    binaries, out = arguments.bin.resolve(), arguments.out
    if missing := [each for each in PROGRAMS if not os.access(binaries / each, os.X_OK)]:
        raise CannotRun(f"{binaries} has no {', '.join(missing)}: run scripts/build.sh, or give --bin")
    if clock.VARIABLE not in os.environ:
        start_again_with_clock(out)
    version = subprocess.run([binaries / "caf-node", "--version"], capture_output=True, text=True).stdout.strip()
    record = Record(plan, version, f"{platform.machine()}, {len(os.sched_getaffinity(0))} cores")
    with tempfile.TemporaryDirectory(prefix="soak-") as sockets:
        cluster = Cluster(plan, binaries, out / "run", pathlib.Path(sockets))
        asyncio.run(soak(cluster, record))
    verdicts = judge(record)
    report.write(out, record, verdicts)
    for each in verdicts:
        print("passed" if each.passed else "FAILED", each.check)
        print(*(f"         {line}" for line in each.details), sep="\n")
    print(f"The report is {out / 'report.html'}")
    if not all(each.passed for each in verdicts):
        print(f"The nodes' logs and states are in {out / 'run'}")
        return 1
    shutil.rmtree(out / "run")
    return 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except CannotRun as why:
        print(f"soak: {why}", file=sys.stderr)
        sys.exit(2)
