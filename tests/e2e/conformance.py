#!/usr/bin/env python3
"""Runs a venue through the scenarios that every venue must pass, on real nodes and the simulator."""
import argparse
import asyncio
import pathlib
import sys
import time
import traceback

import conformance_accounts  # noqa: F401
import conformance_answers  # noqa: F401
import conformance_cancels  # noqa: F401
import conformance_denials  # noqa: F401
import conformance_failures  # noqa: F401
import conformance_figures  # noqa: F401
import conformance_lifetimes  # noqa: F401
import conformance_numbers  # noqa: F401
import conformance_orders  # noqa: F401
import conformance_outside  # noqa: F401
import conformance_setups  # noqa: F401
import conformance_stops  # noqa: F401
import conformance_strategies  # noqa: F401
import conformance_timers  # noqa: F401
from conformance_rig import SCENARIOS
from conformance_venues import VENUES


def passes(scenario, binaries, name):
    began = time.monotonic()
    try:
        if asyncio.iscoroutine(started := scenario(binaries, VENUES[name])):
            asyncio.run(started)
    except Exception:
        print(f"{traceback.format_exc()}{name} {scenario.__name__}: FAILED", flush=True)
        return False
    print(f"{name} {scenario.__name__}: ok in {time.monotonic() - began:.1f} s", flush=True)
    return True


def is_chosen(scenario, venue, only):
    return scenario.needs(venue) and (scenario.__name__ in only if only else scenario.is_basic or venue.is_complete)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bin", required=True, type=pathlib.Path, help="the folder of the programs")
    parser.add_argument("--venue", nargs="+", choices=VENUES, default=list(VENUES))
    parser.add_argument("--only", nargs="+", choices=[each.__name__ for each in SCENARIOS], metavar="SCENARIO",
                        help="these, also on a row that has only the basic ones")
    arguments = parser.parse_args()
    results = [passes(each, arguments.bin.resolve(), name) for name in arguments.venue for each in SCENARIOS
               if is_chosen(each, VENUES[name], arguments.only)]
    print(f"{sum(results)} of {len(results)} passed")
    sys.exit(0 if results and all(results) else 1)


if __name__ == "__main__":
    main()
