"""Which files the linters and the cap on classes apply to: all that exempt.txt does not list."""
import pathlib

import tree

EXEMPT = "scripts/checks/exempt.txt"


def new_files(root: pathlib.Path, *suffixes: str) -> list[pathlib.Path]:
    """The files of those kinds that are not exempt, relative to `root`."""
    listing = root / EXEMPT
    exempt = set(listing.read_text(encoding="utf-8").splitlines()) if listing.exists() else set()
    return [path for path in tree.files(root) if path.suffix in suffixes and path.as_posix() not in exempt]
