"""The names of all that a user can call, from the programs and the clients themselves."""
import inspect
import pathlib
import re
import subprocess
from typing import Iterator, Sequence

import cafnode
from man_pages import parse_help

from .bare_session import BareSession
from .fixture import Fixture
from .model import Step

PACKAGE = pathlib.Path(__file__).resolve().parent


def commands_below(programs: pathlib.Path, *words: str) -> Iterator[str]:
    text = subprocess.run([programs / "cafctl", *words, "--help"], check=True, capture_output=True, text=True).stdout
    below = parse_help(text).sections.get("COMMANDS", [])
    if not below:
        yield " ".join(("cafctl", *words))
    for term, _ in below:
        yield from commands_below(programs, *words, term.split(",")[0])


def python_calls() -> Iterator[str]:
    for name, member in vars(cafnode.Client).items():
        is_public = name.endswith("__") or not name.startswith("_")
        if is_public and (inspect.iscoroutinefunction(member) or inspect.isasyncgenfunction(member)):
            yield f"python {name}"


def cpp_calls() -> set[str]:
    installed = PACKAGE.parent / "client.hpp"
    header = installed if installed.exists() else PACKAGE.parents[1] / "clients/cpp/client.hpp"
    return {f"cpp {name}" for name in re.findall(r"\btask<.*>\s+(\w+)\(", header.read_text())}


async def all_names(fixture: Fixture) -> list[str]:
    """A node serves the documents that are generated from its tables of routes and methods."""
    paths = (await fixture.nodes.first.get("/api/v1/openapi.json"))["paths"]
    session = await BareSession.open(fixture.nodes.gateway)
    await session.log_in("visitor", fixture.secrets["visitor"])
    methods = (await session.call("rpc.discover"))["methods"]
    await session.close()
    return [*(f"{method.upper()} {path}" for path, of_path in paths.items() for method in of_path),
            *(f"gateway {each['name']}" for each in methods), *commands_below(fixture.programs), *python_calls(),
            *cpp_calls()]


def name_of(step: Step, names: Sequence[str]) -> str | None:
    """The name of what the step calls, without its arguments."""
    for name in sorted(names, key=lambda each: "{" in each):  # a fixed path wins over a path with a variable
        if re.match(re.sub(r"\\\{\w+\\\}", "[^/?]+", re.escape(name)) + r"($|[ ?])", step.text):
            return name
    return None
