#!/usr/bin/env python3
"""A new class has at most 30 methods, and one source file defines them. A new source continues no older class.

No two headers define a type of one name: the linker would silently mix their code.
"""
import collections
import pathlib
import re
import sys
from typing import Iterator

import sizes
import tree
from new_files import new_files

METHODS_MAX = 30
CLASS_HEAD = re.compile(
    r"(?<!enum )\b(?:class|struct)\s+(?:\[\[\w+\]\]\s*)?((?:\w+::)*\w+)(?:\s+final)?\s*(?::[^;{()]*)?\{")
NOT_A_METHOD = re.compile(r"=\s*(?:default|delete)\s*$|^\s*(?:\w+:\s+)?(?:using|friend|static_assert)\b")
NAMESPACE = re.compile(r"^namespace ([\w:]+) \{", re.M)
DEFINITION = re.compile(r"^(?!namespace|using)(?:[\w\[][^(){};=\n]*[ &*>])?(\w+)::~?\w+\(", re.M)
TYPE_OR_NAMESPACE = re.compile(r"^namespace ([\w:]+) \{$|^(?:struct|class|enum class) (\w+)(?: [^;\n]*)? \{", re.M)


def members(code: str, start: int) -> Iterator[str]:
    """The declarations of the class whose body begins at `start`, without their own bodies."""
    depth, parentheses, text = 0, 0, ""
    for char in code[start:]:
        parentheses += {"(": 1, ")": -1}.get(char, 0)
        if char == "}" and depth == 0:
            return
        depth += {"{": 1, "}": -1}.get(char, 0)
        if depth == 0 and parentheses == 0 and char in ";}":
            yield text
            text = ""
        elif depth == 0:
            text += char


def is_method(member: str) -> bool:
    while (shorter := re.sub(r"<[^<>]*>", "", member)) != member:  # std::function<void()> is a field's type
        member = shorter
    before, bracket, _ = member.partition("(")
    is_field = "=" in before and "operator" not in before
    is_initializer = before.lstrip().startswith(",")
    return bool(bracket) and not (is_field or is_initializer or NOT_A_METHOD.search(member))


def size_faults(path: pathlib.Path, code: str) -> Iterator[str]:
    for head in CLASS_HEAD.finditer(code):
        methods = sum(map(is_method, members(code, head.end())))
        if methods > METHODS_MAX:
            line = code.count("\n", 0, head.start()) + 1
            yield (f"{path}:{line}: {head[1]} has {methods} methods; the limit is {METHODS_MAX}: "
                   "split it into classes that own their state")


def spread_faults(code_of: dict[pathlib.Path, str], new: list[pathlib.Path]) -> Iterator[str]:
    homes = collections.defaultdict(list)
    classes = {head[1].split("::")[-1] for path, code in code_of.items() if path.suffix == ".hpp"
               for head in CLASS_HEAD.finditer(code)}
    for path, code in code_of.items():
        if path.suffix == ".cpp":
            local = {head[1].split("::")[-1] for head in CLASS_HEAD.finditer(code)}
            for name in set(DEFINITION.findall(code)) & classes - local:
                homes[tuple(NAMESPACE.findall(code)[:1]), name].append(path)
    for (_, name), paths in sorted(homes.items()):
        for path in paths:
            if len(paths) > 1 and path in new:
                other = next(one for one in paths if one != path)
                yield f"{path}:1: {name} has methods here and in {other}: a class stands in one source file"


def twin_faults(code_of: dict[pathlib.Path, str]) -> Iterator[str]:
    homes: dict[str, pathlib.Path] = {}
    for path, code in sorted(code_of.items()):
        if path.suffix != ".hpp" or path.parts[0] == "tests":  # each folder of tests is a program of its own
            continue
        namespace = ""
        for opened, name in TYPE_OR_NAMESPACE.findall(code):
            namespace = opened or namespace
            if name and (first := homes.setdefault(f"{namespace}::{name}", path)) != path:
                yield f"{path}:1: {namespace}::{name} is defined in {first} too: rename one"


def faults_in(root: pathlib.Path) -> list[str]:
    code_of = {path: sizes.bare(tree.read(root, path)) for path in tree.cpp_files(root)}
    new = new_files(root, ".cpp", ".hpp")
    return [*(fault for path in new for fault in size_faults(path, code_of[path])), *spread_faults(code_of, new),
            *twin_faults(code_of)]


if __name__ == "__main__":
    sys.exit(tree.report(faults_in(tree.root_from(sys.argv[1:])), "classes"))
