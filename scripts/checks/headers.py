#!/usr/bin/env python3
"""Compiles each header alone, so that none leans on what its includers happened to include before it.

    headers.py [--bare] [COMPILER]

The libraries' headers are compiled once, and are there for all that use any of that library: a missing include of
ours is found, one of the standard library only with --bare, which takes four times as long.
"""
import concurrent.futures
import functools
import os
import pathlib
import re
import subprocess
import sys
import tempfile

import tree

FLAGS = ["-std=c++23", "-DFMT_SHARED"]
LIBRARIES = ("caf", "boost")  # that take seconds to read
OWN = re.compile(r'^#include "([^"]+)"', re.MULTILINE)
FOREIGN = re.compile(r"^#include <([^>]+)>", re.MULTILINE)


def headers_to_compile(texts):
    """What another header includes before anything else of ours is compiled alone as a part of that one."""
    firsts = {own[0] for own in map(OWN.findall, texts.values()) if own}
    return [name for name in texts if name not in firsts]


def preludes_of(texts):
    """Gives what is compiled ahead for a header: the standard library, and of the others those that it comes to."""
    foreign = sorted({each for text in texts.values() for each in FOREIGN.findall(text)})

    @functools.cache
    def libraries(name):
        text = texts.get(name, "")
        own = {each.split("/")[0] for each in FOREIGN.findall(text)}.intersection(LIBRARIES)
        return frozenset(own.union(*map(libraries, OWN.findall(text))))

    return lambda name: "".join(f"#include <{each}>\n" for each in foreign
                                if "." not in each or each.split("/")[0] in libraries(name))


def faults_in(root, compiler="c++", is_bare=False):
    texts = {path.as_posix(): tree.read(root, path) for path in tree.cpp_files(root)
             if path.suffix == ".hpp" and path.parts[0] != "tests"}
    prelude_of = (lambda name: "") if is_bare else preludes_of(texts)
    wanted = {name: prelude_of(name) for name in headers_to_compile(texts)}
    with tempfile.TemporaryDirectory() as folder, concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        places = {text: pathlib.Path(folder, f"{number}.hpp") for number, text in enumerate(set(wanted.values()))}

        def compile_ahead(text):
            places[text].write_text(text, encoding="utf-8")
            subprocess.run([compiler, *FLAGS, "-x", "c++-header", places[text]], check=True)

        def fault_of(name):
            done = subprocess.run([compiler, *FLAGS, "-I", root, "-include", places[wanted[name]], "-fsyntax-only",
                                   "-x", "c++", "-"], input=f'#include "{name}"\n', capture_output=True, text=True)
            return done.returncode != 0 and f"{name}:1: does not compile alone\n{done.stderr[:2000]}"

        list(pool.map(compile_ahead, places))
        return [fault for fault in pool.map(fault_of, wanted) if fault]


if __name__ == "__main__":
    compilers = [word for word in sys.argv[1:] if word != "--bare"]
    sys.exit(tree.report(faults_in(tree.ROOT, *compilers, is_bare="--bare" in sys.argv), "headers"))
