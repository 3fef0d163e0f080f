#!/usr/bin/env python3
"""Holds what `caf-bench counts` prints to the figures in docs/internals/benchmarks.md.

    counts_test.py CAF_BENCH [--other-build]    with another compiler or other flags, only the plausibility is checked
"""
import json
import pathlib
import re
import subprocess
import sys

SLACK = 1.1
TIMED_BY_HOST = "whole_order"  # on a slow host, each round also has a step of the history's timer
FIGURES = "instructions", "allocations"
PAGE = pathlib.Path(__file__).resolve().parents[2] / "docs/internals/benchmarks.md"
SKIPPED = 77


def stated():
    section = PAGE.read_text().split("\n## counts")[1].split("\n## ")[0]
    rows = [re.split(r" *\| *", line)[1:-1] for line in section.splitlines() if line.startswith("| `")]
    return {row[0].strip("`"): {name: int(cell.replace(",", "")) for name, cell in zip(FIGURES, row[2:]) if cell}
            for row in rows}


def main(program, *flags):
    if not pathlib.Path(program).with_name("libcaf-bench-spans.so").exists():
        print("skipped: valgrind was not installed when the build was configured")
        return SKIPPED
    printed = json.loads(subprocess.run([program, "counts", "--json"], check=True, stdout=subprocess.PIPE).stdout)
    counted = {each["case"]: each["ours"] for each in printed["cases"]}
    print(counted)
    faults = [] if counted.keys() == stated().keys() else [f"the manual has the cases {list(stated())}"]
    if not 1_000 < counted["place"]["instructions"] + counted["answer"]["instructions"] < \
            counted["whole_order"]["instructions"]:
        faults.append("an order and its answer are not a part of the whole")
    for name, figures in {} if flags else stated().items():
        for figure, value in figures.items():
            if name != TIMED_BY_HOST and counted[name][figure] > value * SLACK:
                faults.append(f"{name}: {figure} is {counted[name][figure]:.0f}, and the manual says {value}")
    return "\n".join(faults) or 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
