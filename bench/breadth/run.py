"""Runs the cases, and writes their times to times.json for caf-bench."""
import argparse
import asyncio
import contextlib
import json
import logging
import pathlib
import random
import sys
import time
from typing import Any, Sequence

from soak_run.cluster import NoAnswer
from soak_run.plan import Broken

from .caller import Caller
from .calls import DISRUPTIONS, QUIET_CALLS, UNTIMED
from .catalogue import all_names, name_of
from .fixture import Fixture
from .growth import measure_growth
from .model import GROWTH, Call, NotMeasured
from .python_order import time_orders

ORDERS_PER_ROUND = 200
BEGAN = time.monotonic()


def progress(what: str) -> None:
    print(f"caf-bench: [{time.monotonic() - BEGAN:3.0f} s] {what}", file=sys.stderr, flush=True)


def require_complete(names: Sequence[str]) -> None:
    timed = {name_of(call.step, names) for call in (*QUIET_CALLS, *DISRUPTIONS)}
    if missing := [name for name in names if name not in timed and name not in UNTIMED]:
        raise NotMeasured(f"bench/breadth/calls.py has neither a call nor a reason for: {', '.join(missing)}")
    if needless := [name for name in UNTIMED if name in timed or name not in names]:
        raise NotMeasured(f"bench/breadth/calls.py has a needless reason for: {', '.join(needless)}")


async def time_calls(case: str, given: argparse.Namespace) -> list[dict[str, Any]]:
    chance, is_cluster = random.Random(given.seed), case == "cluster"
    rows: list[dict[str, Any]] = []

    async def time_all(calls: Sequence[Call]) -> None:
        for number, call in enumerate(calls):
            if number % 50 == 0:
                progress(f"{case}: {number} of {len(calls)} calls")
            name = f"{case}: {name_of(call.step, names) or call.step.text.removeprefix('fixture ')}"
            if given.call in name and (is_cluster or not call.needs_cluster):
                rows.append({"name": name} | await measure_growth(callers, call, given.rounds, chance))

    async with contextlib.AsyncExitStack() as stack:
        progress(f"{case}: filling both sizes")
        fixtures = [await stack.enter_async_context(
            Fixture(given.programs, given.folder / f"{case}-{size}", is_cluster, size, given.seed))
            for size in (1, GROWTH)]
        for each in fixtures:
            await each.launch()
            await each.fill_to_size()
        names = await all_names(fixtures[0])
        require_complete(names)
        async with Caller(fixtures[0]) as small, Caller(fixtures[1]) as large:
            callers = small, large
            await time_all(QUIET_CALLS)
            for each in fixtures:
                await each.require_size()
            await time_all(DISRUPTIONS)
    return rows


async def run_cases(given: argparse.Namespace) -> dict[str, Any]:
    measured: dict[str, Any] = {"calls": [], "untimed": {}}
    for case in dict.fromkeys(given.cases.split(",")):
        if case == "python_order":
            progress(case)
            async with Fixture(given.programs, given.folder / case, False, 1, given.seed) as fixture:
                await fixture.launch()
                measured[case] = await time_orders(fixture, ORDERS_PER_ROUND * given.rounds, random.Random(given.seed))
        else:
            measured["calls"] += await time_calls(case, given)
            measured["untimed"] = UNTIMED
    if given.call and not measured["calls"]:
        raise NotMeasured(f"no call has '{given.call}' in its name")
    return measured


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for name, kind in (("programs", pathlib.Path), ("folder", pathlib.Path), ("cases", str), ("rounds", int),
                       ("seed", int), ("call", str)):
        parser.add_argument(f"--{name}", type=kind, required=True)
    given = parser.parse_args()
    logging.getLogger("cafnode").setLevel(logging.ERROR)  # the clients would warn of each restart that is timed
    try:
        (given.folder / "times.json").write_text(json.dumps(asyncio.run(run_cases(given))))
    except (NotMeasured, NoAnswer, Broken) as why:
        sys.exit(f"caf-bench: not measured: {why}")
