#!/usr/bin/env python3
"""What caf-chaos makes of a command line, a script or an output that is wrong: it says so, and does not end with 0.

Python's standard library only.
"""
import argparse
import os
import pathlib
import subprocess
import sys
import tempfile

GOOD = "apiVersion: caf-node/v1\nkind: Chaos\nname: good\nsteps: [{wait: 100ms}]\n"


def wrong(program, arguments, code, words, output=subprocess.PIPE):
    """Why a command did not end as it has to; None: it did."""
    ended = subprocess.run([program, *arguments], stdout=output, stderr=subprocess.PIPE, text=True, timeout=60,
                           check=False)
    if ended.returncode != code:
        return f"{arguments} ended with {ended.returncode}, not {code}: {ended.stderr}"
    said = (ended.stdout or "") + ended.stderr
    return None if words in said else f"{arguments} did not say '{words}': {said}"


def all_wrong(program, folder):
    good, pipe, report = folder / "good.yaml", folder / "pipe", folder / "report"
    good.write_text(GOOD)
    (folder / "empty.yaml").write_text("")
    os.mkfifo(pipe)
    simulated = ["run", good, "--world", "simulation"]
    yield wrong(program, ["--help"], 0, "Subcommands:\n  run ")
    yield wrong(program, simulated, 0, "Passed")
    yield wrong(program, ["validate", pipe], 2, "not a plain file")
    yield wrong(program, ["report", pipe], 1, "no plain file")
    yield wrong(program, ["validate", folder / "empty.yaml"], 2, "conf/chaos/kill-one-actor.yaml")
    yield wrong(program, [*simulated, "--seed", "-1"], 2, "a seed is a whole number")
    yield wrong(program, ["sim", "--replay", "-1"], 2, "a seed is a whole number")
    yield wrong(program, ["sim", "--replay", "0", "--operations", "1"], 0, "seed 0: fingerprint")
    yield wrong(program, ["consensus", "--first", "09", "--seeds", "010"], 0, "10 runs")
    yield wrong(program, ["swim", "--seeds", "1"], 2, "there is no command 'swim'")
    yield wrong(program, [*simulated, "--journal", report, "--html", report], 2, "named for two reports")
    yield wrong(program, ["run", good, "--programs", folder], 1, "there is no program")
    for simulation in ("sim", "members", "consensus", "pools"):
        yield wrong(program, [simulation, "--mutant", "typo"], 2, "there is no mutant typo")
        yield wrong(program, ["mutants", "--list"], 0, f"\n| {simulation} | `")
    for command in (["sim"], ["pools"], simulated):
        yield wrong(program, [*command, "--venue", "typo"], 2, "there is no venue 'typo'; there are: deribit, bybit")
    lacking = folder / "lacking.yaml"
    lacking.write_text(
        "{apiVersion: caf-node/v1, kind: Chaos, name: f, steps: [{fault: {type: exchange_forget_orders}}]}")
    yield wrong(program, ["validate", lacking], 2, "the venue deribit has no fault exchange_forget_orders")
    yield wrong(program, ["validate", lacking, "--venue", "Bybit"], 0, "good")
    yield wrong(program, ["mutants", "--simulation", "typo"], 2, "consensus")
    yield wrong(program, ["mutants", "--only", "term_from_log"], 0, "1 of 1 mistakes caught")
    yield wrong(program, ["consensus", "--replay", "1", "--mutant", "term_from_log"], 1, "shrunk to")
    with open("/dev/full", "w", encoding="ascii") as full:
        yield wrong(program, simulated, 1, "standard output", full)
        yield wrong(program, ["sim", "--replay", "1", "--operations", "1"], 1, "standard output", full)
        yield wrong(program, ["mutants", "--list"], 1, "standard output", full)
        yield wrong(program, ["tables"], 1, "standard output", full)


def main():
    arguments = argparse.ArgumentParser(description=__doc__)
    arguments.add_argument("--program", required=True, type=pathlib.Path)
    program = arguments.parse_args().program
    with tempfile.TemporaryDirectory() as folder:
        found = [one for one in all_wrong(program, pathlib.Path(folder)) if one]
    print("\n".join(found) or "ok")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
