#!/usr/bin/env python3
"""Asks a real caf-node for faults, each of which must strike, be seen, and heal, whoever is left to heal it.

Python's standard library only.
"""
import datetime
import json
import signal
import time

from real_processes import PATIENCE_SECONDS, check, expect, node, wait_for

CLIENT = "tokyo/deribit/a/exchange_client"


def seconds_of(text):
    """Unix time of an RFC 3339 timestamp."""
    return datetime.datetime.fromisoformat(text.replace("Z", "+00:00")).timestamp()


def closed_node(binaries, market):
    """Without --allow-chaos there is none."""
    with node(binaries, market.port) as one:
        one.refused(403, {"run": "test", "type": "kill_actor", "target": CLIENT}, "--allow-chaos")
        expect(one.ask("GET", "/api/v1/chaos")[0] == 403, "a closed node shows faults")
        expect("caf_node_chaos_allowed 0" in one.ask("GET", "/metrics")[1], "metrics of a closed node")
        expect(one.stop() == 0, "the closed node did not end well")


def bad_input(one):
    one.refused(400, {"run": "test", "type": "eat_actor", "target": CLIENT}, "knows no fault")
    one.refused(404, {"run": "test", "type": "kill_actor", "target": "tokyo/deribit/a/exchange_clint"}, CLIENT)
    one.refused(400, {"run": "test", "type": "freeze_node"}, "cannot be told to continue")
    status, answer = one.ask_over_tcp("POST", "/api/v1/chaos/faults", {"run": "test", "type": "kill_node"})
    expect(status == 401 and "operate" in json.dumps(answer), f"anybody may kill the node: {status} {answer}")


def actors(one):
    one.begin("kill_actor", CLIENT)
    wait_for("the client is back", lambda: one.row(CLIENT)["incarnation"] == 2)
    one.wait_until_live()
    one.begin("freeze_actor", CLIENT, lease_ms=500)
    expect(one.row(CLIENT)["fault"] == "freeze_actor", "the tree does not mark what is frozen")
    one.refused(409, {"run": "other", "type": "kill_actor", "target": CLIENT}, "'test' holds this node")
    # Nobody renews the lease: the runner is dead.
    wait_for("a fault whose runner died is healed", lambda: not one.faults())
    expect(("fault_ended", "freeze_actor") in one.kinds(), "the end of a fault is no event")
    one.wait_until_live()


def whole_node(one):
    hour = one.begin("step_clock", params={"by": "60m"})
    began = one.begin("disk_full")
    expect(3600 <= seconds_of(began["at"]) - seconds_of(hour["at"]) < 3660, "the clock was not stepped by an hour")
    size = len(one.log())
    one.begin("kill_actor", CLIENT)
    wait_for("the log cannot be written", lambda: ("log_failing", None) in one.kinds())
    expect(len(one.log()) == size, "a full disk was written to")
    expect(one.ask("DELETE", "/api/v1/chaos/faults")[1]["healed"] == 2, "two faults were under way")
    one.wait_until_live()
    one.begin("kill_actor", CLIENT)
    wait_for("the log goes on", lambda: len(one.log()) > size)
    asked = time.monotonic()
    one.begin("disk_slow", params={"delay": "400ms"})
    wait_for("a slow disk takes its line", lambda: '"type":"disk_slow"' in one.log())
    expect(time.monotonic() - asked >= 0.4, "a slow disk is as fast as ever")
    one.ask("DELETE", "/api/v1/chaos/faults")
    one.begin("freeze_node", for_ms=1000, lease_ms=300)
    wait_for("the process stands still", one.is_stopped)
    wait_for("the process goes on", lambda: not one.is_stopped())
    wait_for("the freeze is over", lambda: not one.faults())
    one.wait_until_live()


def open_node(binaries, market):
    with node(binaries, market.port, "--allow-chaos") as one:
        expect("chaos is allowed" in one.log(), "the log does not warn")
        expect("caf_node_chaos_allowed 1" in one.ask("GET", "/metrics")[1], "metrics of an open node")
        bad_input(one)
        actors(one)
        whole_node(one)
        # What is frozen for an hour must not hold up the end.
        one.begin("freeze_actor", "tokyo/**", for_ms=3_600_000, lease_ms=600_000)
        expect(one.stop() == 0, "a node with frozen actors did not end well")


def killed_node(binaries, market):
    with node(binaries, market.port, "--allow-chaos") as one:
        one.begin("kill_node")
        expect(one.process.wait(PATIENCE_SECONDS) == -signal.SIGKILL, "kill_node did not kill")


if __name__ == "__main__":
    check("chaos_node", (closed_node, open_node, killed_node))
