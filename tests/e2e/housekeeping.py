#!/usr/bin/env python3
"""Retention, a wrong clock and a disk that fills, with real nodes."""
import contextlib
import json
import os
import signal
import sqlite3
import subprocess
import sys
import time

from gateway_rig import Nodes, check_async, eventually, trading_nodes
from history import DAY_MS, has_fills, history_file, log_in
from master import ends_with, says
from real_cluster import ALL, TOKYO
from real_processes import exchange, expect

SHORT = "history.keep_days=3"
OWN_MOUNTS = ["unshare", "--map-root-user", "--mount"]


def fill_count(nodes, name=TOKYO):
    with contextlib.closing(sqlite3.connect(history_file(nodes, name))) as file:
        return file.execute("select count(*) from fills").fetchone()[0]


async def make_old_fill(nodes, days):
    await (await log_in(nodes, "maker")).place("a", None, type="market")
    for name in nodes.names:
        await has_fills(nodes, 1, name)
        with contextlib.closing(sqlite3.connect(history_file(nodes, name), isolation_level=None, timeout=10)) as file:
            file.execute("update fills set at_ms = at_ms - ?1, place = printf('%019d.o1', at_ms - ?1)",
                         (days * DAY_MS,))


def keeping(days):
    return {"changes": [("kind: Node", f"kind: Node\nhistory: {{keep_days: {days}}}")]}


def has_event(nodes, kind, part, name=TOKYO):
    events = json.loads(nodes.call(name, "GET", "/api/v1/events?limit=1000")[1])["events"]
    return any(each["kind"] == kind and part in json.dumps(each) for each in events)


async def no_row_expires_by_default(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        await make_old_fill(nodes, 4000)
        plan = nodes.ctl("config set history.keep_days=3660 --plan")
        expect(plan["deletion"]["rows"] == 1, f"the row was at stake without the key too: {plan}")
        expect("keep_days" not in nodes.ask(TOKYO, "config", "show")[1], "the node does not run with the default")


async def no_way_to_a_shorter_retention_deletes_unforced(binaries):
    with trading_nodes(binaries, is_alone=True, **keeping(3)) as nodes:
        ends_with(nodes, TOKYO, "config set history.keep_days=", 0, "removes the key")
        await make_old_fill(nodes, 400)
        plan = nodes.ctl(f"config set {SHORT} --plan")
        expect(plan["deletion"]["rows"] == 1, f"the plan counts the rows: {plan}")
        ends_with(nodes, TOKYO, f"config set {SHORT} --plan", 0, "would delete 1 row")
        file = nodes.plan.folder / f"{TOKYO}.yaml"
        for change in (f"config set {SHORT}", "config rollback 1", f"config apply {file}"):
            ends_with(nodes, TOKYO, change, 1, "would delete 1 row")
        file.write_text(file.read_text().replace("keep_days: 3", "keep_days: 4"))
        nodes.signal(TOKYO, signal.SIGHUP)
        await eventually("the reload is refused", lambda: has_event(nodes, "config_refused", "keep_days=4"))

        nodes.kill(TOKYO)
        nodes.start(TOKYO, **keeping(5))
        says(nodes, TOKYO, "status", "degraded", "keep_days=5 would delete 1 row")
        expect(has_event(nodes, "retention_held", "1 row"), "a start with an edited file raises an alert")
        nodes.ctl("config set log.level=debug --force")
        ends_with(nodes, TOKYO, "config set history.keep_days=5", 1, "would delete 1 row")
        expect(fill_count(nodes) == 1, "nothing was forced, so the fill is kept")
        nodes.ctl("config set history.keep_days=5 --force")
        await eventually("the fill is deleted", lambda: fill_count(nodes) == 0)


async def a_rollout_that_deletes_needs_force(binaries):
    with trading_nodes(binaries) as nodes:
        await make_old_fill(nodes, 5)
        file = nodes.plan.folder / "cluster.yaml"
        file.write_text("apiVersion: caf-node/v1\nkind: Cluster\nhistory: {keep_days: 3}\n")
        ends_with(nodes, TOKYO, f"config apply {file} --cluster", 1, "would delete 1 row")
        expect([fill_count(nodes, name) for name in ALL] == [1, 1, 1], "a refused rollout deletes nothing")
        nodes.ctl(f"config apply {file} --cluster --force")
        await eventually("all nodes delete the fill", lambda: not any(fill_count(nodes, name) for name in ALL))


async def clocks_that_are_a_day_ahead_turn_no_day(binaries):
    with trading_nodes(binaries, **keeping(1)) as nodes:
        def day_start_ms(name):
            return json.loads(nodes.call(name, "GET", "/api/v1/accounts")[1])["day_start_ms"]
        await make_old_fill(nodes, 0)
        for name in ALL:
            ahead = {"run": "test", "type": "step_clock", "params": {"by": "24h"}, "lease_ms": 60_000}
            for _ in range(3):
                expect(nodes.post(name, "/api/v1/chaos/faults", ahead) < 300, "the clock was not set")
        for name in ALL:
            says(nodes, name, "status", f"the clock of {name} is 3 days ahead")
            expect(has_event(nodes, "clock_wrong", "3 days ahead", name), "an event tells of the clock")
            expect(day_start_ms(name) <= time.time() * 1000, f"the day of {name} has turned")
            expect(fill_count(nodes, name) == 1, f"{name} has deleted today's fill")


async def the_history_leaves_a_filling_disk_to_orders(binaries):
    def mount(*words):
        subprocess.run(["mount", *words, state], check=True)

    def metrics():
        return nodes.call(TOKYO, "GET", "/metrics")[1]
    with exchange(binaries) as market, contextlib.ExitStack() as stack:
        nodes = stack.enter_context(Nodes(binaries, market, True))
        state = nodes.plan.folder / TOKYO
        state.mkdir()
        mount("-t", "tmpfs", "-o", "size=2g,mode=700", "tmpfs")
        stack.callback(subprocess.run, ["umount", "--lazy", state], check=True)
        nodes.start(TOKYO)
        nodes.wait_until_ready()
        maker = await log_in(nodes, "maker")
        await eventually("the disk has room", lambda: "disk_filling 0" in metrics())

        mount("-o", "remount,size=900m")
        says(nodes, TOKYO, "status", "degraded", "is filling")
        expect("disk_filling 1" in metrics() and has_event(nodes, "disk_filling", "MiB"), "all tell of the disk")
        await maker.place("a", None, type="market")
        await has_fills(nodes, 1)

        mount("-o", "remount,size=400m")
        await maker.place("b", None, type="market")
        says(nodes, TOKYO, "status", "the history cannot be written")
        await maker.place("c", None, type="market")
        expect(fill_count(nodes) == 1, "the history has stopped, and orders go on")

        mount("-o", "remount,size=2g")
        await has_fills(nodes, 3)
        await eventually("the alert ends", lambda: has_event(nodes, "alert_cleared", "disk_filling"))


if __name__ == "__main__":
    parts = [no_row_expires_by_default,
             no_way_to_a_shorter_retention_deletes_unforced, a_rollout_that_deletes_needs_force,
             clocks_that_are_a_day_ahead_turn_no_day]
    if "HAS_OWN_MOUNTS" in os.environ:
        parts.append(the_history_leaves_a_filling_disk_to_orders)
    elif subprocess.run([*OWN_MOUNTS, "true"], capture_output=True).returncode == 0:
        os.execvpe("unshare", [*OWN_MOUNTS, sys.executable, *sys.argv], {**os.environ, "HAS_OWN_MOUNTS": "1"})
    else:
        print("the_history_leaves_a_filling_disk_to_orders: not run, since this user gets no mount namespace")
    check_async("housekeeping", parts)
