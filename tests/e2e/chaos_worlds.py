#!/usr/bin/env python3
"""Plays scripts in the simulation and on real processes: both have to come to the same verdict, check by check.

Python's standard library only.
"""
import argparse
import json
import pathlib
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent
SCRIPTS = ["kill-one-actor", "crash-each-actor", "exchange-maintenance", "kill-under-load", "bad-network"]
RUN_SECONDS = 240
# Passes nowhere: what both worlds have to find alike is not only what is well.
HOPELESS = """apiVersion: caf-node/v1
kind: Chaos
name: hopeless
steps:
  - fault: {type: cut_link, target: c0}
    expect:
      - {id: back, connection: c0, is: live, within: 10s}
      - {id: never-cut, event: link_closed, of: c0, never_within: 2s}
"""


def play(program, script, world, folder):
    """The exit code, and the result of each check."""
    journal = folder / f"{script.stem}-{world}.json"
    done = subprocess.run([program, "run", script, "--world", world, "--journal", journal, "--no-color"],
                          capture_output=True, text=True, timeout=RUN_SECONDS, check=False)
    if not journal.exists():
        raise SystemExit(f"{script.stem} in {world} ended with {done.returncode}: {done.stderr}")
    run = json.loads(journal.read_text())
    results = {(each["phase"], each["step"], each["id"]): each["result"] for each in run["checks"]}
    return done.returncode, results, done.stdout


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bin", required=True, help="the folder of the programs")
    program = pathlib.Path(parser.parse_args().bin).resolve() / "caf-chaos"
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        hopeless = folder / "hopeless.yaml"
        hopeless.write_text(HOPELESS)
        scripts = [(ROOT / "conf" / "chaos" / f"{each}.yaml", 0) for each in SCRIPTS] + [(hopeless, 9)]
        for script, wanted in scripts:
            simulated, real = (play(program, script, world, folder) for world in ("simulation", "processes"))
            print(f"{script.stem}: {simulated[0]} in the simulation, {real[0]} on real processes", flush=True)
            if simulated[:2] != real[:2] or real[0] != wanted:
                raise SystemExit(f"{script.stem} differs:\n{simulated[2]}\n{real[2]}")


if __name__ == "__main__":
    sys.exit(main())
