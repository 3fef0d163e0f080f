#!/usr/bin/env python3
"""build.sh, test.sh and checks/targets.py on a tiny CMake project."""
import contextlib
import os
import pathlib
import pty
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[1]
PROJECT = """cmake_minimum_required(VERSION 4.4)
project(tiny C)
enable_testing()
foreach(name page programs cafctl exchange-sim caf-chaos demo-shim)
  add_custom_target(${name})
endforeach()
foreach(name caf-node first_tests e2e_tests)
  add_executable(${name} main.c)
endforeach()
add_test(NAME first COMMAND first_tests)
add_test(NAME fails COMMAND sh -c "! cat ../failure")
add_test(NAME lacks COMMAND sh -c "echo skipped: there is no tool && exit 77")
add_test(NAME waits COMMAND sh -c "test ! -p ../gate || cat ../gate")
add_test(NAME heavy COMMAND e2e_tests)
set_tests_properties(first fails lacks waits PROPERTIES LABELS unit SKIP_RETURN_CODE 77)
set_tests_properties(waits PROPERTIES DEPENDS "first;fails;lacks")
include(core.cmake)
"""


class StepsTest(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for folder in ("scripts", "build"):
            (self.root / folder).mkdir()
        for script in ROOT.glob("scripts/*.sh"):
            shutil.copy(script, self.root / "scripts")
        for name in ("CMakePresets.json", "tests/core.cmake"):
            shutil.copy(ROOT / name, self.root)
        self.write("scripts/setup.sh", "#!/bin/sh\n")  # a test installs no packages
        self.write("CMakeLists.txt", PROJECT)
        self.write("main.c", "int main(void) { return 0; }\n")

    def write(self, name, text):
        (self.root / name).write_text(text)

    def shell(self, command, code=0):
        done = subprocess.run(["bash", "-c", command], cwd=self.root, text=True, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, check=False)
        self.assertEqual(code, done.returncode, done.stdout)
        return done.stdout

    def interrupt(self, script, progress):
        """Types Ctrl-C at a terminal, once a step waits at the gate and the terminal has shown `progress`."""
        gate = self.root / "build/gate"
        os.mkfifo(gate)
        child, terminal = pty.fork()
        if child == 0:
            signal.signal(signal.SIGINT, signal.SIG_DFL)
            os.execv(self.root / script, [self.root / script])
        shown = b""
        while progress not in shown:
            shown += os.read(terminal, 4096)
        with gate.open("w"), contextlib.suppress(OSError):
            os.write(terminal, b"\x03")
            while more := os.read(terminal, 4096):
                shown += more
        self.assertEqual(130, os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]), shown)
        os.close(terminal)
        gate.unlink()
        self.assertIn(b"Run the same command", shown)
        self.assertEqual(1, shown.split(progress)[0].count(b"\n"), shown)

    def test_only_an_interrupted_run_on_the_same_inputs_is_resumed(self):
        self.write("build/failure", "the whole error\n")
        self.interrupt("scripts/test.sh", b"\rtesting ")
        self.assertRegex(self.shell("scripts/test.sh", 8), "(?s)run again: 1\n.*the whole error.*failed out of 3")
        (self.root / "build/failure").unlink()
        said = self.shell("scripts/test.sh")
        self.assertIn("skipped lacks: there is no tool\n100% tests passed out of 4", said)
        self.assertNotIn("\x1b", said)
        self.assertFalse((self.root / "build/release/e2e_tests").exists())
        self.interrupt("scripts/test.sh", b"\rtesting ")
        self.write("data.txt", "new")
        self.assertIn("out of 4", self.shell("scripts/test.sh"))

    def test_a_build_goes_on_estimates_what_is_left_and_shows_errors(self):
        self.write("CMakeLists.txt", PROJECT + "execute_process(COMMAND cat ${CMAKE_SOURCE_DIR}/build/gate)\n")
        self.interrupt("scripts/build.sh", b"\rconfiguring ")
        self.assertRegex(self.shell("scripts/build.sh caf-node"), "^This takes about")
        self.assertNotIn("This takes", self.shell("scripts/build.sh caf-node"))
        left = "source scripts/estimate.sh; COLD_SECONDS=([caf-node]=1 [all]=300); compile_seconds_left all"
        self.assertEqual("200\n", self.shell(left))
        self.write("main.c", "#error the whole error\n")
        self.assertIn("the whole error", self.shell("scripts/build.sh caf-node", 1))

    def test_ci_runs_all_quick_tests_and_fails_with_its_linters(self):
        self.write("CMakeLists.txt", PROJECT + "foreach(name net reader bybit okx binance)\n"
                   "add_custom_target(${name}_tests)\nendforeach()\nadd_test(net_tests true)\n")
        self.write("scripts/lint.py", "raise SystemExit('a finding')\n")
        self.assertRegex(self.shell("scripts/test.sh --ci", 1),
                         "(?s)a finding.*100% tests passed out of 1.*100% tests passed out of 6.*\nFAILED: linters\n$")

    def test_help_and_bad_input_build_nothing(self):
        for command, code in (("build.sh --help", 0), ("build.sh caf-node -j4", 2), ("run.sh --help", 0),
                              ("run.sh --nodes abc", 2), ("run.sh --nodes 0", 2), ("soak.sh --bogus", 2)):
            self.assertRegex(self.shell(f"scripts/{command}", code), "usage: |is not a number")
        self.assertEqual([], list((self.root / "build").iterdir()))

    def test_help_explains_each_script(self):
        shutil.copy(ROOT / "scripts/setup.sh", self.root / "scripts")
        for name in ("build", "install", "package", "run", "setup", "soak", "test"):
            self.assertRegex(self.shell(f"scripts/{name}.sh --help", 0), rf"(?m)^  scripts/{name}.sh .*  \w")
        self.assertEqual([], list((self.root / "build").iterdir()))

    def test_a_quota_limits_the_cores(self):
        for quota, wanted in (("50000", 500), ("max", 1000 * int(self.shell("nproc")))):
            self.write("cpu.max", f"{quota} 100000\n")
            self.assertEqual(wanted, int(self.shell("source scripts/estimate.sh; CGROUPS=. usable_millicores")))

    def test_a_target_that_has_drifted_is_found(self):
        check = f"cmake --preset release >log 2>&1; {sys.executable} '{ROOT}/scripts/checks/targets.py' build/release"
        self.shell(check)
        self.write("CMakeLists.txt", PROJECT + "set_property(TEST heavy PROPERTY LABELS e2e core)\n"
                   "set_property(TEST first PROPERTY LABELS e2e)\ninstall(TARGETS caf-node)\n")
        self.assertRegex(self.shell(check, 1), "(?s)caf-node is installed.*builds first_tests.*heavy needs e2e_tests")


if __name__ == "__main__":
    unittest.main()
