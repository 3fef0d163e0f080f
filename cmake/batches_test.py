#!/usr/bin/env python3
"""A private name is renamed only where the rename cannot change what a source means."""
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

BATCHES = pathlib.Path(__file__).with_name("batches.py")


def source(name, value, use="limit", header="part/empty.hpp"):
    return (f'#include "{header}"\nnamespace {{\nconstexpr int limit = {value};\n}} // namespace\n'
            f"int {name}() {{ return {use}; }}\n")


class Batches(unittest.TestCase):
    def sort(self, *lines_max, sources="a.cpp;b.cpp", **files):
        """The sources of each batch."""
        root = self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (root / "part").mkdir()
        for name, text in (files | {"empty_hpp": ""}).items():
            (root / "part" / ".".join(name.rsplit("_", 1))).write_text(text)
        (root / "targets").write_text(f"part;{root}/part;<part/common.hpp>;{sources}\n")
        command = [sys.executable, BATCHES, root, root / "targets", root / "out", *lines_max]
        printed = subprocess.check_output(command, text=True)
        return [re.findall(r"\[\[(.*?)]]", line) for line in printed.splitlines() if line.startswith("cafnode_batch")]

    def run_unit(self, batch, result):
        unit = "".join(f'#include "{path}"\n' for path in batch) + f"int main() {{ return {result}; }}\n"
        subprocess.run(["c++", "-x", "c++", "-", f"-I{self.root}", "-o", self.root / "run"], input=unit, text=True,
                       check=True)
        return subprocess.call([self.root / "run"])

    def test_each_source_of_a_batch_keeps_its_own_value(self):
        batch, = self.sort(a_cpp=source("a", 1), b_cpp=source("b", 2))
        self.assertEqual(self.run_unit(batch, "10 * a() + b()"), 12)

    def test_tests_keep_their_own_using_directives(self):
        def test(namespace):
            return (f'#include "part/base.hpp"\nusing namespace {namespace};\n'
                    f"const int registered = total += limit;\n")

        header = "#pragma once\nint total;\nnamespace one { int limit = 10; }\nnamespace two { int limit = 2; }\n"
        batch, = self.sort(sources="a_test.cpp;b_test.cpp", base_hpp=header, a_test_cpp=test("one"),
                           b_test_cpp=test("two"))
        self.assertEqual(self.run_unit(batch, "total"), 12)

    def test_a_name_that_is_also_a_member_is_not_renamed(self):
        use = "limit + other().limit"
        self.assertEqual(len(self.sort(a_cpp=source("a", 1, use), b_cpp=source("b", 2, use))), 2)

    def test_a_name_that_a_header_of_the_folder_has_is_not_renamed(self):
        header = "part/base.hpp"
        self.assertEqual(len(self.sort(base_hpp="struct base {\n  int limit = 0;\n};\n",
                                       a_cpp=source("a", 1, header=header), b_cpp=source("b", 2, header=header))), 2)

    def test_a_source_with_conditions_is_not_wrapped(self):
        guard = "#ifdef X\n#endif\n"
        self.assertEqual(len(self.sort(a_cpp=guard + source("a", 1), b_cpp=guard + source("b", 2))), 2)

    def test_names_meet_only_in_the_same_or_a_nested_namespace(self):
        def within(namespace):
            return f"namespace cafnode::{namespace} {{\n{source('f', 1, 'limit + other().limit')}}}\n"

        self.assertEqual(len(self.sort(a_cpp=within("pool"), b_cpp=within("pools"))), 1)
        self.assertEqual(len(self.sort(a_cpp=within("pool"), b_cpp=within("pool::plan"))), 2)
        self.assertEqual(len(self.sort(a_cpp=within("pool"), b_cpp="using namespace pool;\n" + within("pools"))), 2)

    def test_a_name_of_a_precompiled_header_is_renamed(self):
        (wrapper, _), = self.sort(common_hpp="constexpr int limit = 3;\n", a_cpp=source("a", 1), b_cpp="\n")
        self.assertIn("#define limit ", pathlib.Path(wrapper).read_text())

    def test_a_private_overload_stays_away_from_sources_that_call_the_public_one(self):
        include = '#include "part/base.hpp"\n'
        files = {"base_hpp": "int size(long);\n", "a_cpp": include + "namespace {\nint size(int);\n} // namespace\n"}
        self.assertEqual(len(self.sort(**files, b_cpp=include + "int b = size(1);\n")), 2)
        self.assertEqual(len(self.sort(**files, b_cpp=include + "int b = 1;\n")), 1)

    def test_fewer_lines_cut_a_batch(self):
        self.assertEqual(len(self.sort("6", a_cpp=source("a", 1), b_cpp=source("b", 2))), 2)


if __name__ == "__main__":
    unittest.main()
