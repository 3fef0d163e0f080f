"""clang-tidy on batches of files, with a cache of the files that were clean."""
import hashlib
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile

from batches import headers_of, sort_into_batches, text_of

CONFIG = pathlib.Path(__file__).resolve().parents[1] / ".clang-tidy"
CLANG_TIDY = "clang-tidy-22"
BATCH_LINES_MAX = 8000  # most of a unit's time goes to the libraries' headers, so units are large
TEST_AREAS = ("tests/apps/", "tests/control/", "tests/runtime/")  # within each, no two fixtures share a name


def compile_flags(build: pathlib.Path) -> list[str]:
    """Every macro and include folder that the build gives to any source."""
    database = build / "compile_commands.json"
    if not database.exists():
        sys.exit(f"lint: {database} is missing; run `cmake --preset release` first")
    commands = (shlex.split(entry["command"]) for entry in json.loads(database.read_text(encoding="utf-8")))
    return sorted({word for command in commands for word in command if word.startswith(("-D", "-I"))})


class ClangTidy:
    """Checks a file again when it, a header of the tree that it reads, the checks or clang-tidy have changed."""

    def __init__(self, root: pathlib.Path, build: pathlib.Path, files: list[str]) -> None:
        """Findings count in `files` alone."""
        self.root, self.files, self.flags = root, set(files), compile_flags(build)
        self.cache = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache", "caf-node/lint")
        self.cache.mkdir(parents=True, exist_ok=True)
        self.settings = subprocess.check_output([CLANG_TIDY, "--version"]) + CONFIG.read_bytes()

    def clean_mark(self, path: str) -> pathlib.Path:
        digest = hashlib.sha256(self.settings)
        for part in [path, *headers_of(str(self.root), path)]:
            name = part.removeprefix(f"{self.root}/")
            digest.update(f"{name}\0{name in self.files}\0{text_of(part)}\0".encode())
        return self.cache / digest.hexdigest()

    def unchecked(self, names: list[str]) -> list[str]:
        return [name for name in names if not self.clean_mark(str(self.root / name)).exists()]

    def batches(self, files: list[str]) -> list[list[str]]:
        """Tests are batched by area or folder: their fixtures share names, as do the checker and the reports.

        A fuzzer is alone, a header with its kind.
        """
        groups: dict[str, list[str]] = {}
        for name in files:
            folder = os.path.dirname(name) if name.startswith(("tests/", "chaos/judge/")) else ""
            folder = next((area for area in TEST_AREAS if name.startswith(area)), folder)
            if not folder and re.search(r'#include "chaos/judge/\w*rules', (self.root / name).read_text("utf-8")):
                folder = "chaos/judge"
            groups.setdefault(name if name.endswith("_fuzz.cpp") else folder, []).append(name)
        batches = []
        for group in groups.values():
            names = [str(self.root / name) for name in group]
            sources = [name for name in names if name.endswith(".cpp")]
            found = sort_into_batches(str(self.root), sources, BATCH_LINES_MAX) or [[]]
            for header in (name for name in names if name.endswith(".hpp")):
                next((batch for batch in found if header[:-3] + "cpp" in batch), found[0]).insert(0, header)
            for batch in found:
                # One unit has room for one main.
                others = [name for name in batch if "\nint main(" in pathlib.Path(name).read_text("utf-8")][1:]
                batches += [[name for name in batch if name not in others], *([name] for name in others)]
        return batches

    def passes(self, batch: list[str]) -> bool:
        marks = [self.clean_mark(path) for path in batch]  # before the run, in which a file may be edited
        pattern = "/(" + "|".join(map(re.escape, sorted(self.files))) + ")$"
        with tempfile.NamedTemporaryFile("w", suffix=".cpp", encoding="utf-8") as unit:
            unit.writelines(f'#include "{path}"\n' for path in batch)
            unit.flush()
            done = subprocess.run(
                [CLANG_TIDY, "--quiet", f"--config-file={CONFIG}", f"--header-filter={pattern}", unit.name, "--",
                 "-std=c++23", "-w", f"-I{self.root}", *self.flags],
                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        if done.returncode == 0:
            for mark in marks:
                mark.touch()
            return True
        if len(batch) > 1 and "clang-diagnostic-error" in done.stdout:  # names of two files may clash
            half = len(batch) // 2
            return all([self.passes(batch[:half]), self.passes(batch[half:])])
        print(done.stdout, end="", flush=True)
        return False
