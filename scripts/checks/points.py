#!/usr/bin/env python3
"""Named points and mutants (runtime/base/points.hpp) stand where they cost a release nothing, and are in the tables.

They stand in sources, never in headers; a source that has some is listed under POINTS of its module, and no other is.
Each name stands in one place. Each mutant is in the table of the search, with its file.

    points.py --binaries SHIPPED EQUIPPED    the names are in the program EQUIPPED, and none is in SHIPPED
"""
import collections
import pathlib
import posixpath
import re
import sys

import tree

MACROS = "runtime/base/points.hpp"
TABLES = ("chaos/search/mutants.hpp", "chaos/members/member_mutants.hpp", "chaos/group/group_mutants.hpp",
          "chaos/search/pool_mutants.hpp", "chaos/market/market_mutants.hpp",
          "tests/chaos/venue_reports_test.cpp", "tests/chaos/bybit_reports_test.cpp",
          "tests/chaos/late_arrivals_test.cpp", "tests/chaos/pool_run_test.cpp")
USE = re.compile(r'CAFNODE_(MAYBE|MUTANT)\(\s*"?([\w.]+)"?\s*\)')
ENTRY = re.compile(r'mutant\{\s*"(\w+)",\s*"([\w./]+)"')
LIST = re.compile(r"\bPOINTS\s((?:\s*[\w/.]+\.cpp)+)")


def uses(root):
    """(kind, name) -> the places where it stands."""
    found = collections.defaultdict(list)
    for path in tree.cpp_files(root):
        if path.parts[0] == "tests" or path.as_posix() == MACROS:
            continue
        text = tree.read(root, path)
        for hit in USE.finditer(text):
            found[hit[1], hit[2]].append((path.as_posix(), text.count("\n", 0, hit.start()) + 1))
    return found


def listed_sources(root):
    """The sources that some module lists under POINTS."""
    return {posixpath.normpath(path.parent / name)
            for path in tree.files(root) if path.name == "CMakeLists.txt" and path.parts[0] != "tests"
            for group in LIST.findall(tree.read(root, path)) for name in group.split()}


def place_faults(root, found):
    sources = {path for places in found.values() for path, _ in places}
    listed = listed_sources(root)
    for path in sorted(sources):
        if path.endswith(".hpp"):
            yield f"{path}:1: points and mutants stand in sources only: a header would differ from program to program"
        elif path not in listed:
            yield f"{path}:1: has points or mutants and is not listed under POINTS of its module"
    for path in sorted(listed - sources):
        yield f"{path}:1: is listed under POINTS and has none: it need not be compiled twice"
    for (_, name), places in found.items():
        for path, line in places[1:]:
            yield f"{path}:{line}: {name} stands in {places[0][0]} already: a name is one place"


def table_faults(root, found):
    table = dict(entry for one in TABLES for entry in ENTRY.findall(tree.read(root, one)))
    mutants = {name: places[0] for (kind, name), places in found.items() if kind == "MUTANT"}
    for name, (path, line) in mutants.items():
        if table.get(name) != path:
            yield f"{path}:{line}: mutant {name} is in no table of mutants with this file"
    for name in table:
        if name not in mutants:
            yield f"{TABLES[0]}:1: mutant {name} stands nowhere in the product"


def faults_in(root):
    found = uses(root)
    return [*place_faults(root, found), *table_faults(root, found)]


def binary_faults(root, shipped, equipped):
    shipped_bytes, equipped_bytes = (pathlib.Path(one).read_bytes() for one in (shipped, equipped))
    for _, name in uses(root):
        # Not as the end of a longer name: a function may be called may_be_sent_again.
        if shipped_bytes.count(name.encode()) > shipped_bytes.count(b"_" + name.encode()):
            yield f"{shipped}: {name} is in it: it was linked with points"
        if name.encode() not in equipped_bytes:
            yield f"{equipped}: {name} is not in it: it was linked without points, or this check finds nothing"


if __name__ == "__main__":
    if sys.argv[1:2] == ["--binaries"]:
        sys.exit(tree.report(list(binary_faults(tree.ROOT, *sys.argv[2:])), "points in binaries"))
    sys.exit(tree.report(faults_in(tree.root_from(sys.argv[1:])), "points"))
