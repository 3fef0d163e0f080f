#!/usr/bin/env python3
"""Writes the generated parts of docs/reference, and the page's types, from the programs and the sources.

    reference_pages.py [--check] FOLDER_OF_PROGRAMS

With --check it changes nothing, prints how each page differs, and ends with 1 if one does.
"""
import argparse
import difflib
import itertools
import json
import os
import pathlib
import re
import subprocess
import sys
from typing import Any, Callable, Iterable, Iterator

ROOT = pathlib.Path(__file__).resolve().parents[1]
sys.path[:0] = [str(ROOT / "packaging"), str(ROOT / "scripts/checks"), str(ROOT / "control")]
import man_pages  # noqa: E402
import tree  # noqa: E402
from api_tables.output import markdown, typescript  # noqa: E402

MARKS = {".md": "<!-- The rest of this page is written by scripts/reference_pages.py. -->\n",
         ".ts": "// The rest of this file is written by scripts/reference_pages.py.\n"}
REFERENCE = ROOT / "docs/reference"
METRIC = re.compile(r'metric_spec \w+\{\s*metric_kind::(\w+),\s*"(\w+)",\s*((?:"[^"]*"\s*)+),\s*\{([^}]*)\}')
# A value in limits.md, and after it the file and the name of the constant that it shows.
LIMIT = re.compile(r"[\d,.]+(?: (?:ms|s|min|h|KiB|MiB))?<!-- (\S+) (\w+) -->")
TIME_UNITS = {"milliseconds": "ms", "seconds": "s", "minutes": "min", "hours": "h"}


class SourceChanged(Exception):
    """A program or a source no longer has the form that this script reads."""


def output_of(programs: pathlib.Path, *words: str) -> str:
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("CAF_", "COLUMNS"))}
    return subprocess.run(words, executable=programs / words[0], env=environment, check=True,
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, encoding="utf-8").stdout


def table(titles: Iterable[str], rows: Iterable[Iterable[str]]) -> str:
    lines = ["| " + " | ".join(cell.replace("|", r"\|") for cell in row) + " |" for row in (titles, *rows)]
    return "\n".join([lines[0], "|" + "---|" * len(list(titles)), *lines[1:]])


def code(names: Iterable[str]) -> str:
    return ", ".join(f"`{name}`" for name in names)


def option_rows(entries: list[list[str]]) -> Iterator[tuple[str, str]]:
    """The help heads a group of options with four lines, of which the second says how many to give."""
    remaining = iter(entries)
    for term, text in remaining:
        if term.startswith("[Option Group"):
            (how_many, _), _, _ = itertools.islice(remaining, 3)
            yield f"*{how_many} these:*", ""
        else:
            yield f"`{term}`", text


def command_blocks(programs: pathlib.Path, words: tuple[str, ...], common: list[list[str]]) -> Iterator[str]:
    """A command and all below it, without the options that every command has."""
    parsed = man_pages.parse_help(output_of(programs, *words, "--help"))
    sections = dict(parsed.sections)
    below = sections.pop("COMMANDS", [])
    entries = [entry for section in sections.values() for entry in section if entry not in common]
    yield f"{'#' * max(len(words), 2)} {' '.join(words)}"
    if len(words) > 1:
        yield from (each for each in parsed.paragraphs if not each.startswith("`cafctl --help` lists"))
    if not below:
        yield f"```\n{parsed.usage}\n```"
    if entries:
        yield table(("argument or option", "meaning"), option_rows(entries))
    for term, _ in below:
        yield from command_blocks(programs, (*words, term.split(",")[0]), common + entries)


def command_page(programs: pathlib.Path) -> Iterator[str]:
    return command_blocks(programs, ("cafctl",), [])


def fault_row(programs: pathlib.Path, name: str) -> tuple[str, ...]:
    effect, _, duration, worlds, *params = map(str.strip, output_of(programs, "caf-chaos", "faults", name).splitlines())
    return (f"`{name}`", effect.removeprefix(f"{name}: "), "lasts" if duration.startswith("lasts") else duration,
            worlds.removeprefix("runs "), "<br>".join(re.sub(r"^(\w+) +", r"`\1`: ", each) for each in params))


def fault_page(programs: pathlib.Path) -> Iterator[str]:
    for group in output_of(programs, "caf-chaos", "faults").strip().split("\n\n"):
        head, *faults = group.splitlines()
        title, target = head.split("; target: ")
        yield from (f"## {title.capitalize()}", f"Target: {target}.")
        yield table(("fault", "effect", "duration", "runs", "parameters"),
                    (fault_row(programs, each.split()[0]) for each in faults))


def metric_page(_: pathlib.Path) -> Iterator[str]:
    source = tree.read(ROOT, "runtime/observe/metric_names.hpp")
    found = METRIC.findall(source)
    if len(found) != source.count("inline const metric_spec "):
        raise SourceChanged("a metric in metric_names.hpp is declared in a form that this script does not read")
    yield table(("metric", "type", "labels", "help"), sorted(
        (f"`{name}`", kind, code(re.findall(r"\w+", labels)), "".join(re.findall(r'"([^"]*)"', text)))
        for kind, name, text, labels in found))


def type_of(schema: dict[str, Any], schemas: dict[str, Any]) -> str:
    if "$ref" in schema:
        return type_of(schemas[schema["$ref"].rpartition("/")[2]], schemas)
    if "anyOf" in schema:
        return " or ".join(type_of(each, schemas) for each in schema["anyOf"])
    if "enum" in schema:
        return code(schema["enum"])
    return schema["type"] if isinstance(schema["type"], str) else " or ".join(schema["type"])


def method_page(_: pathlib.Path) -> Iterator[str]:
    document = json.loads(tree.read(ROOT, "gateway/native/openrpc.json"))
    schemas = document["components"]["schemas"]
    for method in document["methods"]:
        yield from (f"## {method['name']}", method["summary"])
        if method["params"]:
            yield table(("parameter", "type", "required", "meaning"), (
                (f"`{each['name']}`", type_of(each["schema"], schemas), "yes" if each.get("required") else "",
                 each.get("summary", "")) for each in method["params"]))
        result = method["result"]["schema"]
        result = schemas[result["$ref"].rpartition("/")[2]] if "$ref" in result else result
        if result.get("properties"):
            yield f"The result has {code(result['properties'])}."
    for title, objects in (("Notifications", document["x-notifications"]), ("Objects", schemas)):
        yield f"## {title}"
        yield table(("name", "fields"),
                    ((f"`{name}`", code(each["properties"])) for name, each in objects.items() if "properties" in each))


def shown_value(declaration: str, name: str) -> str:
    """A constant's value, as the manual writes it."""
    before, value = declaration.replace("'", "").split(name, 1)
    if size := re.fullmatch(r" = std::\w+\{(\d+)\} << ([12])0U", value):
        return f"{size[1]} {'KiB' if size[2] == '1' else 'MiB'}"
    plain = re.fullmatch(r"(?: = )?(?:std::chrono::\w+)?\{?(\d+)(s?)\}?", value)
    if not plain:
        raise SourceChanged(f"the value of {name} is not a plain number: {declaration.strip()}")
    number, clock = int(plain[1]), re.search(r"chrono::(\w+)", before + value)
    unit = TIME_UNITS[clock[1]] if clock else plain[2]
    if unit == "ms" and number >= 1000:
        return f"{number / 1000:g} s"
    return f"{number:,} {unit}".strip()


def with_current_limits(page: str) -> str:
    sources = [path for path in tree.cpp_files(ROOT) if path.parts[0] not in ("tests", "chaos", "sim", "bench")]

    def current(limit: re.Match[str]) -> str:
        file, name = limit.groups()
        pattern = rf"^ *(?:inline |static |constexpr )*[\w:]+ {name}(?: = [^;]+|\{{[^;]+\}})(?=;)"
        found = [each for path in sources if path.name == file
                 for each in re.findall(pattern, tree.read(ROOT, path), re.M)]
        if len(found) != 1:
            raise SourceChanged(f"limits.md shows {name} of {file}, which is defined there {len(found)} times")
        return f"{shown_value(found[0], name)}<!-- {file} {name} -->"
    return LIMIT.sub(current, page)


GENERATED: dict[pathlib.Path, Callable[[pathlib.Path], Iterator[str]]] = {
    REFERENCE / "cafctl-commands.md": command_page,
    REFERENCE / "faults.md": fault_page,
    REFERENCE / "metrics.md": metric_page,
    REFERENCE / "strategy-methods.md": method_page,
    REFERENCE / "control-routes.md": lambda _: markdown.route_page(),
    REFERENCE / markdown.OBJECT_PAGE: lambda _: markdown.object_page(),
    REFERENCE / "events.md": lambda _: markdown.event_page(),
    ROOT / "web/src/api/types.ts": lambda _: typescript.interfaces()}


def current_text(path: pathlib.Path, page: str, programs: pathlib.Path) -> str:
    if path not in GENERATED:
        return with_current_limits(page)
    mark = MARKS[path.suffix]
    return page.partition(mark)[0] + "\n\n".join([mark.rstrip(), *GENERATED[path](programs)]) + "\n"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--check", action="store_true")
    parser.add_argument("programs", type=pathlib.Path)
    given = parser.parse_args()
    stale = []
    for path in (*GENERATED, REFERENCE / "limits.md"):
        name, page = path.name, path.read_text(encoding="utf-8")
        try:
            wanted = current_text(path, page, given.programs.resolve())
        except (SourceChanged, OSError, subprocess.CalledProcessError) as why:
            sys.exit(f"reference_pages: {name}: {why}")
        if wanted != page and given.check:
            stale.append(name)
            sys.stdout.writelines(difflib.unified_diff(page.splitlines(True), wanted.splitlines(True), name, "now"))
        elif wanted != page:
            path.write_text(wanted, encoding="utf-8")
    if stale:
        print(f"out of date: {', '.join(stale)}. Run: scripts/reference_pages.py {given.programs}")
    return int(bool(stale))


if __name__ == "__main__":
    sys.exit(main())
