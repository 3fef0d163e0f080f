"""Writes the C++ of the routes, the OpenAPI document, the responses and the request bodies, for the build."""
import argparse
import pathlib

from .output import cpp, cpp_structs

parser = argparse.ArgumentParser(prog="python3 -m api_tables", description=__doc__)
parser.add_argument("version")
parser.add_argument("folder", type=pathlib.Path)
given = parser.parse_args()
given.folder.mkdir(parents=True, exist_ok=True)
for name, text in {"routes.cpp": cpp.source(given.version), **cpp_structs.files()}.items():
    file = given.folder / name
    if not file.exists() or file.read_text(encoding="utf-8") != text:  # what has not changed is not compiled again
        file.write_text(text, encoding="utf-8")
