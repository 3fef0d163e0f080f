#!/usr/bin/env python3
"""Pools on three real nodes, with troubles that are no clean loss and take a while to show."""
import http.client
import itertools
import json
import os
import pathlib
import signal
import subprocess

import real_processes
from master import end, ends_with, says
from pools import healthy
from real_cluster import ALL, TOKYO
from real_processes import check, expect, node, wait_for

real_processes.PATIENCE_SECONDS = 60
GLOBAL = ("durability: quorum", "durability: global")
FAST = ("    connections:", "    rate: {matching: {per_second: 5000, burst: 5000}}\n    connections:")


def freeze(one, name, path):
    fault = {"run": "test", "type": "freeze_actor", "target": f"cluster/pools/{path}", "lease_ms": 120_000}
    expect(one.call(name, "POST", "/api/v1/chaos/faults", fault)[0] < 300, f"{path} is frozen")


def lift_limits(one):
    limits = {"credits": False, "matching_per_second": 10_000, "matching_burst": 10_000}
    node.answer_of(http.client.HTTPConnection(one.market.control), "POST", "/settings", limits)


def trouble(one, kind, **more):
    node.answer_of(http.client.HTTPConnection(one.market.control), "POST", "/faults", {"type": kind, **more})


def buy(one, by, **more):
    order = {"connection": "quotes-1", "side": "buy", "amount": "10", "instrument": "BTC-PERPETUAL", **more}
    return one.call(by, "POST", "/api/v1/orders", order)


def stuck_keeper_of_the_master(binaries, _):
    with healthy(binaries) as one:
        master = one.json(TOKYO, "pool show quotes")["coordinator"]
        connection, lost = next(each for each in one.where(TOKYO).items() if each[1] != master)
        one.place(TOKYO, "a", connection)
        before = one.book()
        freeze(one, master, "keeper")
        end(one, lost)
        wait_for("the order is placed again", lambda: one.book() not in ([], before))
        says(one, master, "pool ls", "healthy")
        ends_with(one, master, "chaos heal", 0)
        one.place(master, "b")
        says(one, master, "conn ls", "quotes-probe")


def orders_pass_a_stuck_controller(binaries, _):
    with healthy(binaries) as one:
        one.place(TOKYO, "a", "quotes-1")
        owners, book = one.where(TOKYO), one.book()
        for name in ALL:
            freeze(one, name, "placement/controller")
        one.place(TOKYO, "b", "quotes-1")
        says(one, TOKYO, "order cancel b", "cancelled")
        for name in ALL:
            ends_with(one, name, "chaos heal", 0)
            kill = {"run": "test", "type": "kill_actor", "target": "cluster/pools/placement/controller"}
            expect(one.call(name, "POST", "/api/v1/chaos/faults", kill)[0] < 300, "the controller is killed")
        other = next(name for name in ALL if name != owners["quotes-2"])
        wait_for("the next controller moves a connection",
                 lambda: one.ask(TOKYO, "conn", "move", "quotes-2", other)[0] == 0)
        expect(one.where(TOKYO)["quotes-1"] == owners["quotes-1"] and one.book() == book, "the order has not moved")


def stuck_gate(binaries, _):
    with healthy(binaries) as one:
        one.place(TOKYO, "a", "quotes-1")
        owner = one.where(TOKYO)["quotes-1"]
        freeze(one, owner, "sessions/quotes-1/order_gate")
        one.ask(TOKYO, *"order cancel a --timeout 1s".split())
        wait_for("it looks as slow as it is",
                 lambda: one.json(TOKYO, "pool show quotes")["connections"][0]["order_latency_us"] > 3_000_000)
        expect(one.place(TOKYO, "b")["connection"] != "quotes-1", "another one executes")
        wait_for("it is replaced", lambda: one.where(TOKYO)["quotes-1"] not in ("", owner))
        says(one, TOKYO, "order cancel a", "cancelled")


def waits_for_credits_are_no_latency(binaries: pathlib.Path, _: object) -> None:
    with healthy(binaries) as one:
        rows = []
        for number in range(16):  # twice what its node can save up
            one.place(TOKYO, f"a{number}", "quotes-1")
            rows.append(one.json(TOKYO, "pool show quotes")["connections"][0])
        latency, wait = (max(row[key] for row in rows) for key in ("order_latency_us", "queue_wait_us"))
        expect(0 < latency < wait / 2, f"the latency of {latency} us leaves out the wait of {wait} us")


def roll_in_vain(one, change):
    """It has to stop after its first node; gives that."""
    one.write("wrong.yaml", ("balance: regions", "lost_after: 1s\n          balance: regions"), change)
    one.place(TOKYO, "a")
    roll = subprocess.Popen([one.plan.binaries / "cafctl", "--addr", one.plan.folder / f"{TOKYO}.sock", "node", "roll",
                             "--with", "echo {node}"], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    first = next(line.strip() for line in roll.stdout if line.strip() in ALL)
    end(one, first, signal.SIGTERM)
    one.start(first, "wrong.yaml")
    said = roll.stdout.read()
    expect(roll.wait() == 6 and f"{first} does not work since" in said, f"the roll stops: {said}")
    expect(len(one.book()) == 1, "the order rests")
    return first


def roll_of_a_wrong_secret(binaries, _):
    os.environ["WRONG"] = "wrong"
    with healthy(binaries) as one:
        first = roll_in_vain(one, ("CAF_DERIBIT_CLIENT_SECRET", "WRONG"))
        says(one, TOKYO, "pool show quotes", "is healthy", f"{first} is the last resort")


def files_that_do_not_fit(binaries, _):
    with healthy(binaries) as one:
        first = roll_in_vain(one, ("[tokyo, singapore, frankfurt]", "[lima]"))
        text = (one.plan.folder / "pool.yaml").read_text()
        (one.plan.folder / "own.yaml").write_text(text[:text.index("        count: 4")])
        end(one, first, signal.SIGTERM)
        one.start(first, "own.yaml")
        says(one, first, "pool ls", "healthy")
        ends_with(one, first, "order place quotes buy 10 BTC-PERPETUAL --price 50000", 6, "and a pool of the cluster")


def recovered_log(binaries, _):
    with healthy(binaries) as one:
        owner = one.where(TOKYO)["quotes-1"]
        behind, third = (name for name in ALL if name != owner)
        one.place(behind, "a", "quotes-1")
        before = one.book()
        end(one, behind)
        says(one, owner, "pool show quotes", "no node runs", "is healthy")
        ends_with(one, owner, "conn close quotes-1", 0)
        wait_for("it is placed again", lambda: one.book() not in ([], before))
        says(one, owner, "order cancel a", "cancelled")
        end(one, owner)
        end(one, third)
        one.start(behind)
        says(one, behind, "log recover", "orders of pools are given up")
        ends_with(one, behind, "log recover --accept-loss", 0)
        says(one, behind, "pool show quotes", "is healthy", "orders_given_up")
        says(one, behind, "order show a", "given up", "cancelled")
        says(one, behind, "status", "the log was recovered")
        ends_with(one, behind, "resume --all", 0)
        one.place(behind, "b", "quotes-1")
        expect(len(one.book()) == 1, "what was cancelled in the lost entries does not come back")


def more_than_a_list_holds(binaries, _):
    with healthy(binaries, FAST, ("    venue: deribit", "    venue: deribit\n    limits: {frame_max: 128KiB}")) as one:
        lift_limits(one)
        full = next(n for n in itertools.count() if "frame_max" in buy(one, TOKYO, price="20000")[1] or n > 400)
        expect(full <= 400, "there is an end")
        expect(buy(one, TOKYO, type="market")[0] == 200, "but not for what does not rest")
        ends_with(one, TOKYO, "conn move quotes-1 --timeout 15s", 0)
        wait_for("all are adopted", lambda: one.json(TOKYO, "pool show quotes")["connections"][0]["adopted"] == 204)


def names_and_clocks_that_mislead(binaries, _):
    with healthy(binaries, FAST, ("cover: none", "cover: each_fill")) as one:
        lift_limits(one)
        one.place(TOKYO, "a", "quotes-1", amount=100)
        following = str(int(one.book()[0]) + 1)
        ends_with(one, TOKYO, f"order cancel {following}", 5)
        one.place(TOKYO, "b", "quotes-1")
        expect(following in one.book(), "the exchange has given the id that was cancelled in vain")
        says(one, TOKYO, f"order cancel {following}", "cancelled")
        trouble(one, "clock_offset", params={"ms": -8_000})
        one.ask(TOKYO, *"order edit a --amount 10".split())
        says(one, TOKYO, "order show a", "BTC-PERPETUAL 10 at", " open")
        expect(buy(one, TOKYO, instrument="BTC_USDC", amount="0.01", type="market")[0] == 200, "a spot order trades")
        says(one, TOKYO, "pool show quotes", "cover_failed")


def rest_an_order_in_the_last_region(one):
    here = next(name for name, owner in one.where(TOKYO).items() if owner == TOKYO)
    one.place(TOKYO, "a", here)
    ends_with(one, TOKYO, f"master transfer {TOKYO}", 0)
    for name in ALL[1:]:
        ends_with(one, TOKYO, f"node demote {name}", 0)
    for name in ALL[1:]:
        end(one, name)
    expect(len(one.book()) == 1, "the order rests")
    return here


def halt_with_one_region_left(binaries, _):
    """No second region can confirm a write, so the halt's own commit has to be enough for its cancels."""
    with healthy(binaries, GLOBAL) as one:
        rest_an_order_in_the_last_region(one)
        ends_with(one, TOKYO, "halt --all", 0)
        wait_for("the halt cancels it", lambda: not one.book())


def halt_outlasts_its_gate(binaries, _):
    orders_stay = ("    connections:", "    cancel_on_disconnect: false\n    connections:")
    with healthy(binaries, GLOBAL, orders_stay) as one:
        gate = f"sessions/{rest_an_order_in_the_last_region(one)}/order_gate"
        freeze(one, TOKYO, gate)
        one.ask(TOKYO, *"halt --all --timeout 1s".split())
        wait_for("the halt is in force", lambda: json.loads(one.call(TOKYO, "GET", "/api/v1/status")[1])["halts"])
        expect(len(one.book()) == 1, "the frozen gate has cancelled nothing")
        kill = {"run": "test", "type": "kill_actor", "target": f"cluster/pools/{gate}"}
        expect(one.call(TOKYO, "POST", "/api/v1/chaos/faults", kill)[0] < 300, "the gate is killed")
        wait_for("the next gate cancels it", lambda: not one.book())


def move_names_its_obstacle(binaries, _):
    with healthy(binaries) as one:
        other = next(name for name in ALL if name != one.where(TOKYO)["quotes-1"])
        node.answer_of(http.client.HTTPConnection(one.market.control), "POST", "/settings",
                       {"connections_per_ip_max": 1})
        ends_with(one, TOKYO, f"conn move quotes-1 {other} --timeout 5s", 7, "429")


if __name__ == "__main__":
    check("pools_in_trouble", [stuck_keeper_of_the_master, stuck_gate, roll_of_a_wrong_secret, recovered_log,
                               files_that_do_not_fit, more_than_a_list_holds, names_and_clocks_that_mislead,
                               waits_for_credits_are_no_latency, halt_with_one_region_left, halt_outlasts_its_gate,
                               move_names_its_obstacle, orders_pass_a_stuck_controller])
