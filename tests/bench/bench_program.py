#!/usr/bin/env python3
"""caf-bench as a user runs it: controls, progress, failures, and what an interrupted run leaves behind.

    bench_program.py PATH_OF_CAF_BENCH
"""
import json
import os
import pathlib
import signal
import subprocess
import sys
import tempfile
import time
import unittest

BENCH = sys.argv.pop(1)
FRAMES = pathlib.Path(__file__).resolve().parents[1] / "frames" / "deribit"


def run(*words):
    return subprocess.run([BENCH, "--json", *words], capture_output=True, text=True, timeout=100)


class BenchProgram(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def wait_until(self, holds):
        deadline = time.monotonic() + 30
        while not holds():
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.01)

    def test_heartbeat_has_controls_a_verdict_and_progress(self):
        done = run("heartbeat", "--rounds", "200", "--loads", "10")
        self.assertEqual(done.returncode, 0, done.stderr)
        report = json.loads(done.stdout)
        cases = {each["case"]: each for each in report["cases"]}
        controls = ["control", "control_loaded", "control_spin"]
        self.assertEqual(list(cases), ["idle", "loaded", "spin", *controls])
        self.assertGreater(cases["control"]["ratio"]["beast"]["p50"], 0)
        self.assertEqual(report["trusted"], all(cases[each]["trusted"] for each in controls))
        self.assertEqual(report["trusted"], not report["notes"])
        self.assertIn("] loaded, control\n", done.stderr)

    def test_egress_gives_its_figures(self):
        done = run("egress", "--rounds", "200", "--kills", "2")
        self.assertEqual(done.returncode, 0, done.stderr)
        cases = {each["case"]: each for each in json.loads(done.stdout)["cases"]}
        self.assertEqual(list(cases), ["heartbeat", "proxy_killed", "choose", "control"])
        self.assertGreater(cases["heartbeat"]["ratio"]["beast"]["p50"], 0)
        self.assertGreater(cases["proxy_killed"]["ours"]["live_p99_ms"], 0)
        self.assertGreaterEqual(cases["proxy_killed"]["ours"]["connections_moved"], 2)
        self.assertEqual(cases["proxy_killed"]["ours"]["orders_lost"], 0)
        self.assertGreater(cases["choose"]["ours"]["p50_us"], 0)

    def test_frames_that_give_no_event_fail_the_run(self):
        frame = json.loads((FRAMES / "book_change_2.json").read_text())  # a change without its snapshot is passed over
        (self.folder / "ticker_perpetual.json").write_text(json.dumps(frame))
        done = run("decode", "--frames", str(self.folder))
        self.assertEqual((done.returncode, done.stdout), (1, ""))
        self.assertIn("the ticker frames could not be decoded", done.stderr)

    def test_an_interrupted_run_leaves_no_folder(self):
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGKILL):
            with self.subTest(number), subprocess.Popen(
                    [BENCH, "orders", "--case", "ledger", "--full", "--folder", self.folder], stderr=subprocess.DEVNULL,
                    start_new_session=True, preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL)) as bench:
                self.wait_until(lambda: any(self.folder.glob("caf-bench-*/orders")))
                os.killpg(bench.pid, number)
                self.assertEqual(bench.wait(30), -number)
                if number == signal.SIGKILL:  # only then is the cleanup not awaited
                    self.wait_until(lambda: not any(self.folder.iterdir()))
                self.assertEqual(list(self.folder.iterdir()), [])


if __name__ == "__main__":
    unittest.main()
