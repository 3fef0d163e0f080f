#!/usr/bin/env python3
"""Runs tests of strategies with the last release's own Python client, which it takes from the history."""
import pathlib
import shutil
import sys
import tempfile

from programs import HERE, expect, run

RELEASE = "0456a635"
SKIPPED = 77


def check_client(archive: pathlib.Path) -> None:
    sys.path.insert(0, str(archive))
    import gateway_rig
    import service_kills
    import strategy_status
    import strategy_stops
    expect(str(sys.modules["cafnode"].__file__).startswith(str(archive)), "the client is not the release's")
    gateway_rig.check_async("released_client", [
        strategy_status.a_strategy_is_told_of_its_budget_a_halt_and_an_outage,
        strategy_stops.exits_outlive_their_client, strategy_stops.the_client_reads_profit_margin_and_funding,
        service_kills.no_kill_harms_an_order])


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="client-") as folder:
        file = pathlib.Path(folder) / "client.zip"
        if not shutil.which("git") or run("git", "archive", "-o", file, f"{RELEASE}:clients/python",
                                          folder=HERE.parents[1]).returncode != 0:
            print(f"skipped: this checkout does not have the commit {RELEASE}")
            sys.exit(SKIPPED)
        check_client(file)
