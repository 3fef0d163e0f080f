#!/usr/bin/env python3
"""`core_tests` builds what a plain test.sh runs, and no other test. `programs` builds all that gets installed.

    targets.py BUILD      a configured build; nothing needs to be compiled
"""
import pathlib
import re
import subprocess
import sys
from typing import Iterator


def ask_ninja(build: pathlib.Path, *question: str) -> str:
    return subprocess.check_output(["ninja", "-C", str(build), "-t", *question], text=True)


def built_by(build: pathlib.Path, target: str) -> set[str]:
    return set(re.findall(r'label="([^"]+)"', ask_ninja(build, "graph", target)))


def generated(folder: pathlib.Path, name: str) -> str:
    """The files of that name in the build's own folders. Tests leave other builds below it."""
    text = (folder / name).read_text("utf-8") if (folder / name).exists() else ""
    children = re.findall(r'(?:subdirs\("([^"]+)"|include\("([^"]+)/cmake_install\.cmake")', text)
    return text + "".join(generated(folder / "".join(child), name) for child in children)


def core_tests(build: pathlib.Path) -> Iterator[tuple[str, str]]:
    """Names, each with its command, its properties and the text of its Python script."""
    for entry in generated(build, "CTestTestfile.cmake").split("\nadd_test(")[1:]:
        if re.search(r' LABELS "([^"]*;)?(unit|core)[;"]', entry) and not re.search(r' LABELS "[^"]*\bfull\b', entry):
            scripts = (pathlib.Path(path).read_text("utf-8") for path in re.findall(r'"(/[^"]+\.py)"', entry))
            yield entry.split()[0].strip('"'), entry + "".join(scripts)


def faults(build: pathlib.Path) -> Iterator[str]:
    rules = ask_ninja(build, "targets", "all")
    programs = set(re.findall(r"^(.+): \w+_EXECUTABLE_LINKER", rules, re.M))
    built, used = built_by(build, "core_tests"), set()
    for name, text in core_tests(build):
        words = set(re.findall(r'(?<=[/"])[\w-]+(?=")', text))
        needed = {path for path in programs if path.rpartition("/")[2] in words}
        used |= needed
        yield from (f"the test {name} needs {path}, which core_tests does not build" for path in needed - built)
    for path in (programs & built) - used:
        if path.endswith("_tests"):
            yield f"core_tests builds {path}, which has neither the label unit nor core"
    installed = generated(build, "cmake_install.cmake")
    for path in set(re.findall(r"^(.+): \w+_LINKER", rules, re.M)) - built_by(build, "programs"):
        if f'"{build / path}"' in installed:
            yield f"{path} is installed, but the target programs does not build it"


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    found = sorted(faults(pathlib.Path(sys.argv[1]).absolute()))
    print("\n".join(found) or "targets: clean")
    sys.exit(1 if found else 0)
