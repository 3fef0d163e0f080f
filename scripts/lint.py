#!/usr/bin/env python3
"""Runs the linters on new code, tests too, and the type checker on new source. Exits with 1 on any finding.

New is every file that scripts/checks/exempt.txt does not list. clang-tidy needs a configured build for its flags.
"""
import argparse
import concurrent.futures
import functools
import os
import pathlib
import shutil
import subprocess
import sys
from typing import Callable, Iterator

PROJECT = pathlib.Path(__file__).resolve().parents[1]
sys.path[:0] = [str(PROJECT / "scripts/checks"), str(PROJECT / "cmake")]

from lint_cpp import CLANG_TIDY, ClangTidy  # noqa: E402
from new_files import new_files  # noqa: E402

Check = Callable[[], bool]


class Linters:
    """The checks of one tree, or of the `chosen` files in it."""

    def __init__(self, root: pathlib.Path, build: pathlib.Path, chosen: list[pathlib.Path]) -> None:
        self.root, self.build, self.chosen = root, build, {path.resolve() for path in chosen}

    def new(self, *suffixes: str) -> list[str]:
        return [path.as_posix() for path in new_files(self.root, *suffixes)
                if not self.chosen or self.root / path in self.chosen]

    def command(self, *words: str) -> Check:
        return functools.partial(passes, list(words), self.root)

    def flake8(self) -> Iterator[Check]:
        if files := self.new(".py"):
            yield self.command("flake8", "--config", str(PROJECT / "setup.cfg"), *files)

    def mypy(self) -> Iterator[Check]:
        """All sources together, since it finds a module only among the files that it is given."""
        names = (path.as_posix() for path in new_files(self.root, ".py"))
        sources = [name for name in names if not name.startswith("tests/") and not name.endswith("_test.py")]
        if sources and self.new(".py"):
            yield self.command("mypy", "--config-file", str(PROJECT / "setup.cfg"), "--cache-dir", os.devnull, *sources)

    def shellcheck(self) -> Iterator[Check]:
        if files := self.new(".sh"):
            yield self.command("shellcheck", *files)

    def eslint(self) -> Iterator[Check]:
        if files := self.new(".ts", ".tsx", ".mjs"):
            yield self.command("eslint", "--config", str(PROJECT / "web/eslint.config.mjs"), *files)

    def tsc(self) -> Iterator[Check]:
        """tsconfig.json lists the sources, and leaves the tests out."""
        if self.new(".ts", ".tsx"):
            yield self.command("tsc", "--project", "web")

    def clang_tidy(self) -> Iterator[Check]:
        tidy = ClangTidy(self.root, self.build, [path.as_posix() for path in new_files(self.root, ".cpp", ".hpp")])
        for batch in tidy.batches(tidy.unchecked(self.new(".cpp", ".hpp"))):
            yield functools.partial(tidy.passes, batch)


TOOLS: dict[str, Callable[[Linters], Iterator[Check]]] = {
    "clang-tidy": Linters.clang_tidy, "flake8": Linters.flake8, "mypy": Linters.mypy, "shellcheck": Linters.shellcheck,
    "eslint": Linters.eslint, "tsc": Linters.tsc}


def passes(command: list[str], root: pathlib.Path) -> bool:
    done = subprocess.run(command, cwd=root, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    if done.returncode != 0:
        print(done.stdout, end="", flush=True)
    return done.returncode == 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", action="append", choices=TOOLS, help="run this tool alone; may be repeated")
    parser.add_argument("--root", type=pathlib.Path, default=PROJECT, help="the tree to check")
    parser.add_argument("--build", type=pathlib.Path, default=PROJECT / "build/release", help="a configured build")
    parser.add_argument("files", nargs="*", type=pathlib.Path, help="check these files alone")
    options = parser.parse_args()
    if absent := [str(path) for path in options.files if not path.is_file()]:
        parser.error(f"no such file: {', '.join(absent)}")
    tools = options.only or list(TOOLS)
    os.environ["PATH"] = f"{PROJECT / 'web/node_modules/.bin'}{os.pathsep}{os.environ['PATH']}"
    if missing := [tool for tool in tools if shutil.which(CLANG_TIDY if tool == "clang-tidy" else tool) is None]:
        sys.exit(f"lint: {', '.join(missing)} not found; scripts/setup.sh --full and the build install them")
    root = options.root.resolve()
    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as workers:
        linters = Linters(root, options.build, options.files)
        runs = {tool: [workers.submit(check) for check in TOOLS[tool](linters)] for tool in tools}
        clean = {tool: all([run.result() for run in of_tool]) for tool, of_tool in runs.items()}
    for tool, is_clean in clean.items():
        print(f"{tool}: {'clean' if is_clean else 'FAILED'}")
    return 0 if all(clean.values()) else 1


if __name__ == "__main__":
    sys.exit(main())
