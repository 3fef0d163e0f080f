#!/usr/bin/env python3
"""Input as people type it, on the real programs: variables, flags, and orders in a pool of three nodes."""
import os
import pathlib
import subprocess
import tempfile
from unittest import mock

from master import ends_with, says
from pools import healthy
from real_cluster import ALL, FRANKFURT, SINGAPORE, TOKYO
from real_processes import check, expect, wait_for

UUID = "550E8400-E29B-41D4-A716-446655440000"


def run(binaries, program, *words, **variables):
    done = subprocess.run([binaries / program, *words], env={"PATH": os.environ["PATH"], **variables}, text=True,
                          capture_output=True, timeout=20)
    return done.returncode, done.stdout + done.stderr


def variables_and_flags(binaries, _):
    with tempfile.TemporaryDirectory() as folder:
        file = pathlib.Path(folder) / "東京.yaml"
        file.write_text("apiVersion: caf-node/v1\nkind: Node\ndrain_timeout: 1m30s\nexchanges: []\n")
        code, said = run(binaries, "caf-node", "--print-config", "--log-level", "WARN", CAF_NODE_CONFIG=str(file),
                         NODE_REGION="TOKYO", CAF_NODE_REGOIN="x")
    for part in ("drain_timeout: 90s", "region: tokyo", "level: warn", "did you mean CAF_NODE_REGION?"):
        expect(code == 0 and part in said, f"no '{part}' in: {said}")
    code, said = run(binaries, "caf-node", "--check-config", HEARTBEAT_INTERVAL_MS="50", HEARTBEAT_TIMEOUT_MS="100")
    expect(code == 78 and "at least three times" in said, said)
    code, said = run(binaries, "exchange-sim", "--port", "0", "--no-control", "--cert", "a.pem", "--key", "a.key")
    expect(code == 78 and "add --tls" in said, said)


def orders_in_a_pool(binaries, _):
    with mock.patch.dict(os.environ, HEARTBEAT_INTERVAL_MS="50", HEARTBEAT_TIMEOUT_MS="900"), healthy(binaries) as one:
        limits = [each["link"]["detection_us"] for each in one.json(TOKYO, "node ls")["nodes"] if not each["self"]]
        expect(len(limits) == 2 and min(limits) >= 900_000, f"the failure detector waits for {limits} us")
        for name in ("HEDGE-7", "hedge-7", "1001", UUID):
            labels = {one.place(by, name)["order"]["label"] for by in ALL}
            expect(len(labels) == 1, f"{name} was placed as {labels}")
        expect(len(one.book()) == 4, "each ID is one order")
        ends_with(one, SINGAPORE, "order place --id 1001 QUOTES BUY 10. btc-perpetual --price 50_000", 0, "before")
        ends_with(one, SINGAPORE, "order place quotes buy 1,000 BTC-PERPETUAL --price 50000", 1, "has a comma")
        ends_with(one, FRANKFURT, "order cancel HEDGE-7 --timeout 4.5S", 0)
        says(one, FRANKFURT, "order ls --state OPEN --side BUY", "hedge-7")
        wait_for("the cancel has reached the log", lambda: len(one.json(TOKYO, "order ls")["orders"]) == 3)
        ends_with(one, TOKYO, "order cancel --all --instrument btc-perpetual --timeout 20s", 0, "3 orders cancelled")


if __name__ == "__main__":
    check("input_forms", [variables_and_flags, orders_in_a_pool])
