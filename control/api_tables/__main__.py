"""Writes the C++ of the routes, the OpenAPI document, the requests, the responses and the events, for the build."""
import argparse
import pathlib

from .output import cpp, cpp_events, cpp_structs

parser = argparse.ArgumentParser(prog="python3 -m api_tables", description=__doc__)
parser.add_argument("version")
parser.add_argument("folder", type=pathlib.Path)
given = parser.parse_args()
layers = {"control": {"routes.cpp": cpp.source(given.version), **cpp_structs.files()},
          "runtime/observe": cpp_events.files()}  # lower layers publish events too
for layer, files in layers.items():
    for name, text in files.items():
        file = given.folder / layer / "generated" / name
        file.parent.mkdir(parents=True, exist_ok=True)
        if not file.exists() or file.read_text(encoding="utf-8") != text:  # what has not changed is not compiled again
            file.write_text(text, encoding="utf-8")
