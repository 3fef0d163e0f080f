"""Writes the C++ source of the routes and the OpenAPI document, for the build."""
import argparse
import pathlib

from .output import cpp

parser = argparse.ArgumentParser(prog="python3 -m api_tables", description=__doc__)
parser.add_argument("version")
parser.add_argument("file", type=pathlib.Path)
given = parser.parse_args()
given.file.write_text(cpp.source(given.version), encoding="utf-8")
