#!/usr/bin/env python3
"""Halts and leases on three real nodes, of which two are dead or one is frozen."""
import json
import signal
import time

from gateway_rig import Socket, check_async, eventually, trading_nodes
from real_cluster import ALL
from real_processes import expect


def halts_at(nodes, name):
    status = json.loads(nodes.call(name, "GET", "/api/v1/status")[1])
    return [(each["scope"], each["local"]) for each in status["halts"]]


def post(nodes, name, what, timeout_ms):
    status, text = nodes.call(name, "POST", f"/api/v1/{what}?timeout_ms={timeout_ms}", {"all": True})[:2]
    return status, json.loads(text)


async def one_node_left(nodes, lease_ms):
    """Three orders of a strategy rest, and its node is the only one that runs."""
    last = nodes.ctl("pool show quotes")["connections"][0]["node"]
    bot = await Socket.open(nodes.url(last), "bot", nodes.key("bot"), lease_ms=lease_ms)
    for number in range(3):
        await bot.place(f"o{number}", 50_000 + number)
    dead = [each for each in ALL if each != last]
    for name in dead:
        nodes.kill(name)
    return last, dead


async def a_halt_acts_without_a_master_and_outlives_a_restart(binaries):
    with trading_nodes(binaries) as nodes:
        last, dead = await one_node_left(nodes, 30_000)
        status, said = post(nodes, last, "halt", 1000)
        expect(status == 504 and "other nodes may still trade" in said["error"]["message"], f"not acknowledged: {said}")
        await eventually("the halt cancels", lambda: not nodes.book())
        expect(post(nodes, last, "resume", 1000)[0] == 409, "no resume overtakes it")
        nodes.kill(last)
        nodes.start(last)
        await eventually("it answers", lambda: nodes.ask(last, "status")[0] != 3)
        expect(halts_at(nodes, last) == [("all", True)], "the restarted node still has it")
        for name in dead:
            nodes.start(name)
        nodes.wait_until_ready()
        await eventually("the log has it", lambda: all(halts_at(nodes, name) == [("all", False)] for name in ALL))
        nodes.ctl("resume --all", dead[0])
        await eventually("it is lifted everywhere", lambda: not any(halts_at(nodes, name) for name in ALL))


async def a_lease_ends_without_a_master(binaries):
    with trading_nodes(binaries) as nodes:
        last, dead = await one_node_left(nodes, 5000)
        await eventually("its orders are cancelled", lambda: not nodes.book())
        for name in dead:
            nodes.start(name)
        nodes.wait_until_ready()
        await eventually("the log has its end", lambda: not nodes.ctl("key ls", last)["keys"][0]["sessions"])
        await eventually("its orders are over", lambda: not nodes.ctl("order ls", last)["orders"])
        expect(not nodes.book(), "and nothing places them again")


async def a_halt_waits_for_a_silent_node(binaries):
    with trading_nodes(binaries) as nodes:
        master = nodes.master()
        silent = next(each for each in ALL if each != master)
        nodes.signal(silent, signal.SIGSTOP)
        try:
            status, said = post(nodes, master, "halt", 800)
            expect(status == 504 and silent in said["error"]["message"], f"its node lease still runs: {said}")
            expect(post(nodes, master, "halt", 10_000)[0] == 200, "it is acknowledged once that has ended")
        finally:
            nodes.signal(silent, signal.SIGCONT)
        await eventually("the silent node reads it", lambda: halts_at(nodes, silent) == [("all", False)])


async def a_node_that_is_cut_off_answers_a_halt_soon(binaries):
    with trading_nodes(binaries) as nodes:
        last, _ = await one_node_left(nodes, 30_000)
        began = time.monotonic()
        code, said = nodes.ask(last, "--timeout", "60s", "halt", "--all", "--reason", "two\nlines")
        expect(code == 7 and "other nodes may still trade" in said, f"it ends with {code}: {said}")
        expect(time.monotonic() - began < 30, "it has waited for a master that the other nodes may have")


async def a_member_that_is_down_is_named_after_a_restart(binaries):
    with trading_nodes(binaries) as nodes:
        for name in ALL:
            nodes.kill(name)
        for name in ALL[:2]:
            nodes.start(name)
        nodes.wait_until_ready(*ALL[:2])
        code, said = nodes.ask(ALL[0], "order", "cancel", "--all")
        expect(code == 7 and f"{ALL[2]} cannot be reached" in said, f"it ends with {code}: {said}")


if __name__ == "__main__":
    check_async("halts", [a_halt_acts_without_a_master_and_outlives_a_restart, a_lease_ends_without_a_master,
                          a_halt_waits_for_a_silent_node, a_node_that_is_cut_off_answers_a_halt_soon,
                          a_member_that_is_down_is_named_after_a_restart])
