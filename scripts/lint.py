#!/usr/bin/env python3
"""Runs the linters on new code, tests too, and the type checker on new source. Exits with 1 on any finding.

New is every file that scripts/checks/exempt.txt does not list. clang-tidy needs a configured build for its flags.
"""
import argparse
import concurrent.futures
import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from typing import Callable, Iterator

PROJECT = pathlib.Path(__file__).resolve().parents[1]
sys.path[:0] = [str(PROJECT / "scripts/checks"), str(PROJECT / "cmake")]

from batches import sort_into_batches  # noqa: E402
from new_files import new_files  # noqa: E402

TIDY_BATCH_LINES_MAX = 8000  # most of a unit's time goes to the libraries' headers, so units are large
TEST_AREAS = ("tests/apps/", "tests/control/", "tests/runtime/")  # within each, no two fixtures share a name
Command = list[str]


class Linters:
    """The commands that check one tree."""

    def __init__(self, root: pathlib.Path, build: pathlib.Path, scratch: pathlib.Path) -> None:
        self.root, self.build, self.scratch = root, build, scratch

    def new(self, *suffixes: str) -> list[str]:
        return [path.as_posix() for path in new_files(self.root, *suffixes)]

    def flake8(self) -> Iterator[Command]:
        if files := self.new(".py"):
            yield ["flake8", "--config", str(PROJECT / "setup.cfg"), *files]

    def mypy(self) -> Iterator[Command]:
        sources = [name for name in self.new(".py") if not name.startswith("tests/") and not name.endswith("_test.py")]
        if sources:
            yield ["mypy", "--config-file", str(PROJECT / "setup.cfg"), "--cache-dir", os.devnull, *sources]

    def shellcheck(self) -> Iterator[Command]:
        if files := self.new(".sh"):
            yield ["shellcheck", *files]

    def eslint(self) -> Iterator[Command]:
        if files := self.new(".ts", ".tsx", ".mjs"):
            yield ["eslint", "--config", str(PROJECT / "web/eslint.config.mjs"), *files]

    def tsc(self) -> Iterator[Command]:
        """tsconfig.json lists the sources, and leaves the tests out."""
        if self.new(".ts", ".tsx"):
            yield ["tsc", "--project", "web"]

    def clang_tidy(self) -> Iterator[Command]:
        files = self.new(".cpp", ".hpp")
        pattern = "/(" + "|".join(map(re.escape, files)) + ")$"
        for number, batch in enumerate(self.tidy_batches(files)):
            unit = self.scratch / f"batch_{number}.cpp"
            unit.write_text("".join(f'#include "{path}"\n' for path in batch), encoding="utf-8")
            yield ["clang-tidy", "--quiet", f"--config-file={PROJECT / '.clang-tidy'}", f"--header-filter={pattern}",
                   str(unit), "--", "-std=c++20", "-w", f"-I{self.root}", *self.compile_flags()]

    def tidy_batches(self, files: list[str]) -> list[list[str]]:
        """Tests are batched by area or folder: their fixtures share names, as do the checker and the reports.

        A fuzzer is alone, a header with its kind.
        """
        groups: dict[str, list[str]] = {}
        for name in files:
            folder = os.path.dirname(name) if name.startswith(("tests/", "chaos/judge/")) else ""
            folder = next((area for area in TEST_AREAS if name.startswith(area)), folder)
            if not folder and re.search(r'#include "chaos/judge/\w*rules', (self.root / name).read_text("utf-8")):
                folder = "chaos/judge"
            groups.setdefault(name if name.endswith("_fuzz.cpp") else folder, []).append(name)
        batches = []
        for group in groups.values():
            names = [str(self.root / name) for name in group]
            sources = [name for name in names if name.endswith(".cpp")]
            found = sort_into_batches(str(self.root), sources, TIDY_BATCH_LINES_MAX) or [[]]
            found[0][:0] = [name for name in names if name.endswith(".hpp") and name[:-3] + "cpp" not in sources]
            for batch in found:
                # One unit has room for one main.
                others = [name for name in batch if "\nint main(" in pathlib.Path(name).read_text("utf-8")][1:]
                batches += [[name for name in batch if name not in others], *([name] for name in others)]
        return batches

    def compile_flags(self) -> list[str]:
        """Every macro and include folder that the build gives to any source."""
        database = self.build / "compile_commands.json"
        if not database.exists():
            sys.exit(f"lint: {database} is missing; run `cmake --preset release` first")
        commands = (shlex.split(entry["command"]) for entry in json.loads(database.read_text(encoding="utf-8")))
        return sorted({word for command in commands for word in command if word.startswith(("-D", "-I"))})


TOOLS: dict[str, Callable[[Linters], Iterator[Command]]] = {
    "clang-tidy": Linters.clang_tidy, "flake8": Linters.flake8, "mypy": Linters.mypy, "shellcheck": Linters.shellcheck,
    "eslint": Linters.eslint, "tsc": Linters.tsc}


def passes(command: Command, root: pathlib.Path) -> bool:
    done = subprocess.run(command, cwd=root, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    if done.returncode != 0:
        print(done.stdout, end="", flush=True)
    return done.returncode == 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", action="append", choices=TOOLS, help="run this tool alone; may be repeated")
    parser.add_argument("--root", type=pathlib.Path, default=PROJECT, help="the tree to check")
    parser.add_argument("--build", type=pathlib.Path, default=PROJECT / "build/release", help="a configured build")
    options = parser.parse_args()
    tools = options.only or list(TOOLS)
    os.environ["PATH"] = f"{PROJECT / 'web/node_modules/.bin'}{os.pathsep}{os.environ['PATH']}"
    if missing := [tool for tool in tools if shutil.which(tool) is None]:
        sys.exit(f"lint: {', '.join(missing)} not found; scripts/setup.sh --full and the build install them")
    root = options.root.resolve()
    with tempfile.TemporaryDirectory() as scratch, concurrent.futures.ThreadPoolExecutor(
            len(os.sched_getaffinity(0))) as workers:
        linters = Linters(root, options.build, pathlib.Path(scratch))
        runs = {tool: [workers.submit(passes, command, root) for command in TOOLS[tool](linters)] for tool in tools}
        clean = {tool: all([run.result() for run in of_tool]) for tool, of_tool in runs.items()}
    for tool, is_clean in clean.items():
        print(f"{tool}: {'clean' if is_clean else 'FAILED'}")
    return 0 if all(clean.values()) else 1


if __name__ == "__main__":
    sys.exit(main())
