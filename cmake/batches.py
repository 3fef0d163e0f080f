#!/usr/bin/env python3
"""Sorts the sources of a target into batches, each of which is compiled as one unit. Prints a batch a line.

    batches.py ROOT FOLDER a.cpp b.cpp ...

Two sources share a batch only if neither has a private name (one in an unnamed namespace) that the other, or a header
that the other includes, uses for something else.
"""
import functools
import pathlib
import re
import sys
from dataclasses import dataclass, field

BATCH_LINES_MAX = 3500  # larger batches save little more, and each edit compiles its whole batch again
TYPE = re.compile(r"(?:template.*>\s*)?(?:struct|class|enum class|enum)\s+(\w+)")
ALIAS = re.compile(r"(?:using|namespace)\s+(\w+)\s*=")
OTHER = re.compile(r"[\w\[:<][^(={;]*?[\s*&>](\w+)\s*(?:\(|=|\{|;|\[)")
FURTHER = re.compile(r", (\w+)(?: = |\{)")  # constexpr int a = 1, b = 2;
INCLUDE = re.compile(r'^#include "([^"]+)"', re.M)
NAMESPACE = re.compile(r"^namespace ([\w:]+) \{", re.M)

Names = dict[str, str]  # a name, and what it stands for: the same alias twice is no clash


@functools.cache
def text_of(path: pathlib.Path) -> str:
    return path.read_text(encoding="utf-8")


@functools.cache
def names_in(path: pathlib.Path) -> Names:
    """What a header declares, or what a source has in its unnamed namespaces."""
    is_header = path.suffix == ".hpp"
    names, inside = {}, is_header
    for line in text_of(path).splitlines():
        if line == "namespace {":
            inside = True
        elif line == "} // namespace":
            inside = is_header
        if not line or line[0] in " /}#" or (not inside and not line.startswith("namespace ")):
            continue
        if alias := ALIAS.match(line):
            names[alias[1]] = line
        elif inside and (found := TYPE.match(line)):
            names |= dict.fromkeys([found[1], f"{found[1]}::"], f"{path}: {line}")  # a type hides a namespace, too
        elif inside and (found := OTHER.match(line)):
            more = FURTHER.findall(line) if line.startswith("constexpr ") else []
            names |= dict.fromkeys([found[1], *more], f"{path}: {line}")
    return names


def headers_of(root: pathlib.Path, source: pathlib.Path) -> set[pathlib.Path]:
    """The project's headers that a source includes, directly or not."""
    found: set[pathlib.Path] = set()
    waiting = [source]
    while waiting:
        included = {root / name for name in INCLUDE.findall(text_of(waiting.pop()))}
        new = {path for path in included - found if path.exists()}
        found |= new
        waiting += new
    return found


def clash(ours: Names, theirs: Names) -> bool:
    return any(theirs.get(name, what) != what for name, what in ours.items())


@dataclass
class Batch:
    sources: list[str] = field(default_factory=list)
    lines: int = 0
    private: Names = field(default_factory=dict)
    declared: Names = field(default_factory=dict)

    def fits(self, other: "Batch", lines_max: int) -> bool:
        return self.lines + other.lines <= lines_max and not (
            clash(other.private, self.private) or clash(other.private, self.declared)
            or clash(self.private, other.declared))

    def take(self, other: "Batch") -> None:
        self.sources += other.sources
        self.lines += other.lines
        self.private |= other.private
        self.declared |= other.declared


def batch_of(root: pathlib.Path, folder: pathlib.Path, name: str) -> Batch:
    source = folder / name
    namespaces = set(NAMESPACE.findall(text_of(source)))
    declared: Names = {}
    for header in sorted(headers_of(root, source)):
        opened = set(NAMESPACE.findall(text_of(header)))
        declared |= {f"{part}::": "namespace" for namespace in opened for part in namespace.split("::")}
        if header.parent == source.parent or namespaces & opened:
            declared |= names_in(header)
    return Batch([name], text_of(source).count("\n"), dict(names_in(source)), declared)


def sort_into_batches(root: pathlib.Path, folder: pathlib.Path, sources: list[str], lines_max: int) -> list[list[str]]:
    batches: list[Batch] = []
    for name in sources:
        single = batch_of(root, folder, name)
        home = next((batch for batch in batches if batch.fits(single, lines_max)), None)
        if home is None:
            batches.append(single)
        else:
            home.take(single)
    return [batch.sources for batch in batches]


if __name__ == "__main__":
    for names in sort_into_batches(pathlib.Path(sys.argv[1]), pathlib.Path(sys.argv[2]), sys.argv[3:], BATCH_LINES_MAX):
        print(" ".join(names))
