#!/usr/bin/env python3
"""`pool.spares` on real nodes: a takeover goes on with a socket that has logged in already."""
from master import end, ends_with, says
from pools import healthy
from real_cluster import ALL, TOKYO
from real_processes import check, expect, wait_for

SPARES = ("balance: regions", "spares: 1\n          rebalance: false\n          balance: regions")


def live_spares(one, node):
    rows = one.json(node, f"--node {node} conn ls")["connections"]
    return [each["name"] for each in rows if "-spare-" in each["name"] and each["phase"] == "live"]


def a_takeover_takes_a_spare(binaries, _):
    with healthy(binaries, ("count: 4", "count: 3"), SPARES) as one:
        one.place(TOKYO, "a", "quotes-1")
        lost = one.where(TOKYO)["quotes-1"]
        others = [name for name in ALL if name != lost]
        wait_for("a likely new owner has a spare", lambda: any(live_spares(one, name) for name in others))
        target = next(name for name in others if live_spares(one, name))
        ends_with(one, target, "order place quotes-spare-1 buy 10 BTC-PERPETUAL --price 50000", 6)
        before = one.book()
        ends_with(one, target, f"conn move quotes-1 {target}", 0)
        says(one, target, "event tail -n 500", "takes the socket of quotes-spare-1")
        expect(one.book() == before, "the order keeps its place")

        one.place(target, "b", "quotes-1")
        placed = set(one.book()) - set(before)
        survivors = [name for name in ALL if name != target]
        wait_for("a survivor has a spare", lambda: any(live_spares(one, name) for name in survivors))
        end(one, target)
        wait_for("what was placed on the spare's socket ends with it, and is placed again once",
                 lambda: len(book := one.book()) == 2 and not placed & set(book))


def a_push_ends_the_spares(binaries, _):
    with healthy(binaries, SPARES) as one:
        holder = wait_for("a node has a spare", lambda: next((name for name in ALL if live_spares(one, name)), None))
        one.place(holder, "a")
        before = one.book()
        one.write("none.yaml", ("balance: regions", "lost_after: 1s\n          balance: regions"))
        ends_with(one, holder, f"config apply {one.plan.folder / 'none.yaml'}", 0)
        wait_for("it is gone", lambda: "-spare-" not in one.ask(holder, "--node", holder, "conn", "ls")[1])
        expect(one.book() == before, "its end cancels nothing")


if __name__ == "__main__":
    check("spares", [a_takeover_takes_a_spare, a_push_ends_the_spares])
