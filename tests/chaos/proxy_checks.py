#!/usr/bin/env python3
"""Each check of a stage with proxies fails a real node that is told to break its rule, and only that check does.

    proxy_checks.py PATH_OF_CAF_CHAOS
"""
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

CHAOS = sys.argv.pop(1)
SCRIPT = """apiVersion: caf-node/v1
kind: Chaos
name: breaks-a-rule
stage: {{proxies: 2, connections: 8}}
steps:
  - fault: {{type: push_config, change: {change}}}
    expect: [{{event: config_applied, within: 30s}}]
  - fault: {{type: kill_proxy, target: active}}
    expect: [{{connection: all, is: live, within: 30s}}]
"""


class ProxyChecks(unittest.TestCase):
    def failed_checks(self, script):
        with tempfile.TemporaryDirectory() as name:
            folder = pathlib.Path(name)
            (folder / "script.yaml").write_text(script)
            done = subprocess.run([CHAOS, "run", folder / "script.yaml", "--journal", folder / "run.json"], text=True,
                                  capture_output=True, timeout=110, env={**os.environ, "TMPDIR": name})
            self.assertEqual(done.returncode, 9, done.stdout + done.stderr)
            checks = json.loads((folder / "run.json").read_text())["checks"]
        return {each["id"]: each["found"] for each in checks if each["result"] != "passed"}

    def test_a_direct_dial_fails_never_direct(self):
        script = SCRIPT.format(change="exchanges.deribit.egress=none").replace("target: active", "for: 1s")
        failed = self.failed_checks(script)
        self.assertEqual(list(failed), ["never-direct"], failed)
        self.assertIn("127.0.0.1 is no proxy", failed["never-direct"])

    def test_a_larger_share_fails_within_share(self):
        failed = self.failed_checks(SCRIPT.format(change="egress.share_percent=100"))
        self.assertEqual(list(failed), ["within-share"], failed)
        self.assertIn("connections at once", failed["within-share"])


if __name__ == "__main__":
    unittest.main()
