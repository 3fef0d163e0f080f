#!/usr/bin/env python3
"""Every case of every command of caf-bench runs for one round, and gives figures.

    every_case.py PATH_OF_CAF_BENCH [COMMAND[/CASE] ...]

The commands and cases come from the program's help. Run it in the root of the checkout, where the peers' sources are.
"""
import json
import pathlib
import re
import subprocess
import sys
import time
from typing import Iterator

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "packaging"))
from man_pages import parse_help  # noqa: E402

# These options say how often a case repeats its work. Each gets the least value that the program takes.
REPETITIONS = ("--rounds", "--repeat", "--blocks", "--changes", "--kills", "--lives", "--weeks", "--asks", "--idle")
CASE_SECONDS_MAX = 300


def help_terms(bench: str, section: str, *words: str) -> list[str]:
    text = subprocess.run([bench, *words, "--help"], check=True, capture_output=True, text=True).stdout
    return [term for term, _ in parse_help(text).sections[section]]


def runs_of(bench: str, command: str) -> Iterator[tuple[str, list[str]]]:
    """The name and the arguments of each case. A command without `--case` is one case."""
    options = {term.split()[0]: term for term in help_terms(bench, "OPTIONS", command)}
    words = [command]
    for name in filter(options.__contains__, REPETITIONS):
        least = re.search(r" in \[(\d+) - ", options[name])
        words += [name, least[1] if least else "1"]
    if "--case" not in options:
        yield command, words
    elif cases := re.search(r"\{(.+)\}", options["--case"]):
        yield from ((f"{command}/{case}", [*words, "--case", case]) for case in cases[1].split(","))
    else:
        sys.exit(f"the help of {command} does not list its cases: give --case a CLI::IsMember")


def trouble_of(bench: str, words: list[str]) -> str:
    try:
        done = subprocess.run([bench, "--json", *words], capture_output=True, text=True, timeout=CASE_SECONDS_MAX)
    except subprocess.TimeoutExpired:
        return f"it has not ended within {CASE_SECONDS_MAX} s"
    if done.returncode != 0:
        return f"exit code {done.returncode}\n{done.stderr}"
    report = json.loads(done.stdout)
    # A case that needs a program which is not installed says so in a note.
    return "" if any(case["ours"] for case in report["cases"]) or report["notes"] else "it gives no figure"


def main() -> int:
    bench, *chosen = sys.argv[1:]
    runs = {name: words for command in help_terms(bench, "COMMANDS") for name, words in runs_of(bench, command)
            if not chosen or name in chosen or command in chosen}
    if unknown := set(chosen) - {*runs, *(words[0] for words in runs.values())}:
        sys.exit(f"caf-bench has no {', '.join(sorted(unknown))}")
    failed = []
    for name, words in runs.items():
        began = time.monotonic()
        if trouble := trouble_of(bench, words):
            failed.append(name)
        print(f"{time.monotonic() - began:4.0f} s  caf-bench {' '.join(words)}: {trouble or 'ok'}", flush=True)
    print(f"{len(runs)} cases, of which {len(failed)} have failed", *failed)
    return int(bool(failed) or not runs)


if __name__ == "__main__":
    sys.exit(main())
