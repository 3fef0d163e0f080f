#!/usr/bin/env python3
"""Each linter fails on a bad new file, passes a good one, and does not look at an exempt one."""
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

LINT = pathlib.Path(__file__).resolve().with_name("lint.py")
UNTYPED = "def f(a):\n    return a\n"
SETTINGS = {"build/compile_commands.json": "[]",
            "web/tsconfig.json": '{"compilerOptions": {"strict": true, "noEmit": true}, "files": ["b.ts"]}'}
# tool, file, good text, bad text, what the finding says
SAMPLES = [
    ("clang-tidy", "a/b.cpp", "int* f() { return nullptr; }\n", "int* f() { return 0; }\n", "modernize-use-nullptr"),
    ("clang-tidy", "a/b.hpp", "struct good {};\n", "struct Bad {};\n", "readability-identifier-naming"),
    ("clang-tidy", "tests/b.cpp", "int f(int a) { return a; }\n", "int f(int a) { return a - a; }\n", "redundant"),
    ("flake8", "tests/b.py", "A = 1\n", "import os\n", "F401"),
    ("mypy", "a/b.py", "def f(a: int) -> int:\n    return a\n", UNTYPED, "no-untyped-def"),
    ("shellcheck", "a/b.sh", '#!/bin/sh\necho "$1"\n', "#!/bin/sh\necho $1\n", "SC2086"),
    ("eslint", "web/b.ts", "export const a = 1;\n", "document.body.innerHTML = '';\n", "no-restricted-syntax"),
    ("tsc", "web/b.ts", "export const a = 1;\n", "export function f(a) { return a; }\n", "implicitly has an 'any'"),
]


def lint(tool, files, cache=None):
    with tempfile.TemporaryDirectory() as folder:
        for name, content in {**SETTINGS, **files}.items():
            path = pathlib.Path(folder, name)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(content, encoding="utf-8")
        return subprocess.run([sys.executable, LINT, "--only", tool, "--root", folder, "--build", f"{folder}/build"],
                              capture_output=True, text=True, check=False,
                              env={**os.environ, "XDG_CACHE_HOME": cache or f"{folder}/build"})


class LintTest(unittest.TestCase):
    def test_a_bad_new_file_fails(self):
        for tool, name, _, bad, finding in SAMPLES:
            with self.subTest(tool=tool, file=name):
                done = lint(tool, {name: bad})
                self.assertEqual(1, done.returncode, done.stderr)
                self.assertIn(finding, done.stdout)

    def test_a_good_new_file_passes_beside_a_bad_exempt_one(self):
        for tool, name, good, bad, _ in SAMPLES:
            with self.subTest(tool=tool, file=name):
                old = name.replace("/b.", "/old.")
                done = lint(tool, {name: good, old: bad, "scripts/checks/exempt.txt": old})
                self.assertEqual((0, f"{tool}: clean\n"), (done.returncode, done.stdout), done.stderr)

    def test_a_clean_file_is_checked_again_only_after_a_change_of_what_it_reads(self):
        files = {"a/b.cpp": '#include "a/c.hpp"\nresult f() { return 0; }\n', "a/c.hpp": "using result = int;\n"}
        with tempfile.TemporaryDirectory() as cache:
            marks = []
            for _ in range(2):
                self.assertEqual(0, lint("clang-tidy", files, cache).returncode)
                marks.append({mark: mark.stat().st_mtime_ns for mark in pathlib.Path(cache).glob("*/lint/*")})
            self.assertEqual((2, marks[0]), (len(marks[1]), marks[1]))
            for _ in range(2):
                done = lint("clang-tidy", {**files, "a/c.hpp": "using result = int*;\n"}, cache)
                self.assertIn("modernize-use-nullptr", done.stdout)

    def test_files_that_cannot_share_a_unit_are_checked_apart(self):
        self.assertEqual(0, lint("clang-tidy", {"a/b.cpp": "int count;\n", "c/d.cpp": "long count;\n"}).returncode)
        self.assertEqual(1, lint("clang-tidy", {"a/b.cpp": "int count;\n", "c/d.cpp": "no_type other;\n"}).returncode)

    def test_tests_need_no_annotations(self):
        self.assertEqual(0, lint("mypy", {"tests/b.py": UNTYPED}).returncode)


if __name__ == "__main__":
    unittest.main()
