#!/usr/bin/env python3
"""Sorts the sources of each target into batches, each of which is compiled as one unit.

    batches.py ROOT TARGETS WRAPPERS [LINES]

TARGETS is a file with a line for each target: "name;folder;<precompiled.hpp>;a.cpp;b.cpp". All targets are sorted in
one run, so that each header is read once. The output is CMake code: a call of cafnode_batch(target number sources...)
for each batch.

With fewer LINES, the same batches are cut into pieces. So a small machine joins no sources that others keep apart.

Two sources share a batch only if neither has a private name (one in an unnamed namespace) that the other, or a header
that the other includes, uses for something else. Most such names are renamed by a macro instead: the batch then has a
wrapper of the source, which is written to the folder WRAPPERS and announced by a call of cafnode_wrap.
The wrapper of a test puts it into a namespace of its own, which also confines its using-directives.
"""
import functools
import math
import os
import re
import sys
import zlib
from dataclasses import dataclass

BATCH_LINES_MAX = 15_000  # larger batches save little more, and each edit compiles its whole batch again
TYPE = re.compile(r"(?:template.*>\s*)?(?:struct|class|enum class|enum)\s+(\w+)")
ALIAS = re.compile(r"(?:using|namespace)\s+(\w+)\s*=")
OTHER = re.compile(r"[\w\[:<][^(={;]*?[\s*&>](\w+)\s*(?:\(|=|\{|;|\[)")
FURTHER = re.compile(r", (\w+)(?: = |\{)")  # constexpr int a = 1, b = 2;
INCLUDE = re.compile(r'^#include "([^"]+)"', re.M)
NAMESPACE = re.compile(r"^namespace ([\w:]+) \{", re.M)
DIRECTIVE = re.compile(r"^#.*", re.M)
NOT_CODE = re.compile(r'//.*|"(?:[^"\\\n]|\\.)*"')
WORD = re.compile(r"\w+")
QUALIFIED = re.compile(r"(?:\.|->|::)(\w+)")
CALLED = re.compile(r"(?<![\w.>:])(\w+)\(")
USING_NAMESPACE = re.compile(r"^using namespace (?!std::)", re.M)
UNQUALIFIED = re.compile(r"(?<![\w.>:])\w+")
GLOBAL_ONLY = re.compile(r"^(CAF_|CAFNODE_|TYPE_TO_STRING|template ?<>|extern )", re.M)
ANY_AREA = ""
OVERLOADED = {"fields", "word_of"}  # each type has its own, so they may meet

Names = dict[str, str]  # a name, and what it stands for: the same alias twice is no clash
Meanings = dict[str, set[tuple[str, str]]]  # the same for several files, each meaning with its area


@functools.cache
def text_of(path: str) -> str:
    with open(path, encoding="utf-8") as file:
        return file.read()


@functools.cache
def names_in(path: str) -> Names:
    """What a header declares, or what a source has in its unnamed namespaces."""
    is_header = path.endswith(".hpp")
    names, inside, nested = {}, is_header, ""
    for line in text_of(path).splitlines():
        if nested:
            nested = "" if line == f"}} // namespace {nested}" else nested
            continue
        if inside and not is_header and (found := NAMESPACE.match(line)):
            nested = found[1]
            names[nested] = f"{path}: {line}"
            continue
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


@functools.cache
def namespaces_in(path: str) -> frozenset[str]:
    return frozenset(NAMESPACE.findall(text_of(path)))


@functools.cache
def namespace_names_in(path: str) -> Names:
    return {f"{part}::": "namespace" for namespace in namespaces_in(path) for part in namespace.split("::")}


@functools.cache
def included_by(root: str, path: str) -> frozenset[str]:
    included = (os.path.join(root, name) for name in INCLUDE.findall(text_of(path)))
    return frozenset(filter(os.path.exists, included))


def headers_of(root: str, source: str) -> list[str]:
    """The project's headers that a source includes, directly or not, sorted by folder."""
    found: set[str] = set()
    waiting = [source]
    while waiting:
        new = included_by(root, waiting.pop()) - found
        found |= new
        waiting += new
    return sorted(found, key=lambda path: path.split("/"))


@functools.cache
def area_of(path: str) -> str:
    """What all namespaces of a file begin with. Names meet only if the area of one lies in that of the other."""
    if USING_NAMESPACE.search(text_of(path)):
        return ANY_AREA
    return os.path.commonprefix([f"{name}::" for name in namespaces_in(path) if name.startswith("cafnode")])


def meanings_of(names: Names, area: str) -> Meanings:
    return {name: {(area, what)} for name, what in names.items() if name not in OVERLOADED}


def merge(into: Meanings, more: Meanings) -> None:
    for name, meanings in more.items():
        into.setdefault(name, set()).update(meanings)


def contested(ours: Meanings, theirs: Meanings) -> set[str]:
    return {name for name in ours.keys() & theirs.keys() for area, what in ours[name]
            for their_area, other in theirs[name]
            if what != other and (area.startswith(their_area) or their_area.startswith(area))}


@dataclass
class Source:
    path: str
    lines: int
    private: Meanings
    declared: Meanings  # by its headers
    words: frozenset[str]
    has_unlisted_names: bool  # as `using enum` brings them
    is_enclosed: bool = False

    def disturbs(self, other: "Source") -> bool:
        """Whether one of its private names could change or lose its meaning, or the other's, in one unit."""
        return self.has_unlisted_names or bool(contested(self.private, other.private)) or any(
            name.removesuffix("::") in other.words or not other.declared[name] <= self.declared.get(name, set())
            for name in contested(self.private, other.declared))


def read_sources(root: str, paths: list[str], precompiled: list[str]) -> list[Source]:
    folders = {os.path.dirname(path) for path in paths}
    namespaces = {namespace for path in paths for namespace in namespaces_in(path)}
    common = {header for first in precompiled for header in [first, *headers_of(root, first)]}
    private = {name for path in paths for name in names_in(path)}

    @functools.cache
    def declared_in(header: str) -> Meanings:
        """A namespace can be hidden from anywhere, and other names only from near by."""
        names = meanings_of(namespace_names_in(header), ANY_AREA)
        if os.path.dirname(header) in folders or namespaces & namespaces_in(header):
            merge(names, meanings_of(names_in(header), area_of(header)))
        return {name: names[name] for name in private.intersection(names)}

    sources = []
    for path in paths:
        declared: Meanings = {}
        for header in common.union(headers_of(root, path)):
            merge(declared, declared_in(header))
        own = meanings_of(names_in(path), area_of(path))
        text, words = text_of(path), words_in(path, UNQUALIFIED)
        sources.append(Source(path, text.count("\n"), own, declared, words, "\nusing enum " in text))
    return sources


@functools.cache
def words_in(path: str, pattern: re.Pattern[str]) -> frozenset[str]:
    return frozenset(pattern.findall(NOT_CODE.sub("", text_of(path))))


def can_rename(root: str, source: str, name: str) -> bool:
    """Whether the word can mean nothing in the source but its private name: no member, overload or namespace."""
    if name in words_in(source, QUALIFIED):
        return False
    for header in headers_of(root, source):
        is_near = os.path.dirname(header) == os.path.dirname(source)
        if (name in words_in(header, WORD if is_near else CALLED) or name in names_in(header)
                or f"{name}::" in namespace_names_in(header)):
            return False
    return True


def can_enclose(source: str) -> bool:
    """Whether it is a test that declares nothing for other files, and so may stand in a namespace of its own."""
    return source.endswith("_test.cpp") and not namespaces_in(source) and not GLOBAL_ONLY.search(text_of(source))


def wrap(root: str, source: Source, contested_names: set[str], folder: str) -> bool:
    """Replaces the source by a wrapper that hides or renames its private names. False if it can do neither."""
    directives = DIRECTIVE.findall(text_of(source.path))
    if not all(line.startswith("#include") for line in directives):
        return False
    # The same in each checkout, and whatever sources are added: the compiler cache depends on it.
    tag = f"{zlib.crc32(os.path.relpath(source.path, root).encode()):08x}"
    if can_enclose(source.path):
        before, after = [f"namespace test_{tag} {{"], ["}"]
        source.private, source.has_unlisted_names, source.is_enclosed = {}, False, True
    elif names := [name for name in sorted({name.removesuffix("::") for name in contested_names})
                   if can_rename(root, source.path, name)]:
        before, after = [f"#define {name} {name}_in_{tag}" for name in names], [f"#undef {name}" for name in names]
        source.private = {name: what for name, what in source.private.items() if name.removesuffix("::") not in names}
    else:
        return False
    # Its headers come first, where neither the macros nor the namespace reach them.
    lines = [*directives, *before, f'#include "{source.path}"', *after]
    source.path = os.path.join(folder, f"{tag}_{os.path.basename(source.path)}")
    write_if_changed(source.path, "".join(f"{line}\n" for line in lines))
    return True


def write_if_changed(path: str, text: str) -> None:
    if not os.path.exists(path) or text_of(path) != text:
        os.makedirs(os.path.dirname(path), exist_ok=True)
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)


def sort_into_batches(root: str, sources: list[str], lines_max: int) -> list[list[str]]:
    return [[source.path for source in batch] for batch in join(read_sources(root, sources, []), lines_max)]


def lines_of(batch: list[Source]) -> int:
    return sum(source.lines for source in batch)


def join(sources: list[Source], lines_max: int) -> list[list[Source]]:
    batches: list[list[Source]] = []
    for source in sources:
        for batch in batches:
            if lines_of(batch) + source.lines <= lines_max and not any(
                    source.disturbs(other) or other.disturbs(source) for other in batch):
                batch.append(source)
                break
        else:
            batches.append([source])
    return batches


def cut(batch: list[Source], lines_max: int) -> list[list[str]]:
    """The sources of a batch, in pieces of about the same size."""
    total = max(lines_of(batch), 1)
    count = math.ceil(total / lines_max)
    pieces: dict[int, list[str]] = {}
    for place, source in enumerate(batch):
        pieces.setdefault(lines_of(batch[:place]) * count // total, []).append(source.path)
    return list(pieces.values())


def main(root: str, targets: str, wrappers: str, lines_max: str = str(BATCH_LINES_MAX)) -> None:
    for line in text_of(targets).splitlines():
        target, folder, *names = line.split(";")
        paths = [os.path.join(folder, name) for name in names if name.endswith(".cpp")]
        precompiled = [os.path.join(root, name[1:-1]) for name in names if name.startswith("<")]
        sources = read_sources(root, paths, list(filter(os.path.isfile, precompiled)))
        meanings: Meanings = {}
        for source in sources:
            merge(meanings, source.private)
            merge(meanings, source.declared)
        for path, source in zip(paths, sources):
            if wrap(root, source, contested(source.private, meanings), os.path.join(wrappers, target)):
                place = "PREPEND" if source.is_enclosed else "APPEND"  # at the front no private name is in sight
                print(f"cafnode_wrap({target} [[{path}]] [[{source.path}]] {place})")
        pieces = [piece for batch in join(sources, BATCH_LINES_MAX) for piece in cut(batch, int(lines_max))]
        for number, piece in enumerate(pieces):
            print(f"cafnode_batch({target} {number}", *(f"[[{path}]]" for path in piece), ")")


if __name__ == "__main__":
    main(*sys.argv[1:])
