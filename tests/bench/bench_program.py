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

    def gateway_cases(self, names, *words):
        done = run("gateway", "--case", names, "--rounds", "100", *words)
        self.assertEqual(done.returncode, 0, done.stderr)
        return {each["case"]: each for each in json.loads(done.stdout)["cases"]}

    def test_each_order_case_is_compared_with_its_peer(self):
        peers = {"place_tls_rested": "relay", "tick_to_trade": "relay", "direct_place": "own",
                 "pool_place_200": "floor", "pool_fill_tls": "owner"}
        cases = self.gateway_cases(",".join(peers))
        self.assertEqual([each["of"] for each in cases.values() if "of" in each], list(peers))
        for name, peer in peers.items():
            with self.subTest(name):
                ours, theirs = cases[name]["ours"], cases[name]["peers"][peer]
                self.assertAlmostEqual(cases[name]["ratio"][peer]["p50"], ours["p50_us"] / theirs["p50_us"], delta=0.01)
                self.assertAlmostEqual(ours["overhead_us"], ours["p50_us"] - theirs["p50_us"], delta=0.01)
        self.assertLess(cases["direct_place"]["ours"]["p50_us"], cases["direct_place"]["ours"]["logged_us"] / 2)

    def test_a_pool_is_measured_at_each_node(self):
        cases = self.gateway_cases("pool_place,pool_place_apart_rested")
        for name in ["pool_place", *(f"pool_place_at_{role}_rested" for role in ("owner", "master", "third"))]:
            self.assertGreater(cases[name]["ratio"]["floor"]["p50"], 0)
            self.assertLessEqual({"wake_ups", "processor_us"}, set(cases[name]["ours"]))

    def test_edits_run_beside_the_programs_of_another_folder(self):
        done = run("gateway", "--case", "pool_edits", "--other-programs", self.folder)
        self.assertEqual((done.returncode, done.stdout), (1, ""))
        self.assertIn("there is no caf-node in", done.stderr)
        other, starts = self.folder / "caf-node", self.folder / "starts"
        ours = pathlib.Path(BENCH).resolve().with_name("caf-node")
        other.write_text(f'#!/bin/sh\necho started >> "{starts}"\nexec "{ours}" "$@"\n')
        other.chmod(0o700)
        edits = self.gateway_cases("pool_edits", "--other-programs", self.folder)["pool_edits"]
        self.assertGreater(edits["ratio"]["other"]["per_second"], 0)
        self.assertGreater(edits["ours"]["wake_ups"], 0)
        self.assertEqual(len(starts.read_text().split()), 6)  # three nodes each for the peer and the control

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
