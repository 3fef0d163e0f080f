#!/usr/bin/env python3
"""`pool.spares` on real nodes: a takeover goes on with a socket that has logged in already."""
import http.client

from master import end, ends_with, says
from pools import healthy
from real_cluster import ALL, TOKYO
from real_processes import check, expect, node, wait_for

SPARES = ("balance: regions", "spares: 1\n          balance: regions")
NO_REBALANCE = ("balance: regions", "rebalance: false\n          balance: regions")


def live_spares(one, name):
    rows = one.json(name, f"--node {name} conn ls")["connections"]
    return [each["name"] for each in rows if "-spare-" in each["name"] and each["phase"] == "live"]


def a_takeover_takes_a_spare(binaries, _):
    with healthy(binaries, ("count: 4", "count: 3"), SPARES, NO_REBALANCE) as one:
        one.place(TOKYO, "a", "quotes-1")
        lost = one.where(TOKYO)["quotes-1"]
        others = [name for name in ALL if name != lost]
        wait_for("a likely new owner has a spare", lambda: any(live_spares(one, name) for name in others))
        target = next(name for name in others if live_spares(one, name))
        says(one, target, "pool show quotes", "spares    1 live on this node, of 1 at most")
        ends_with(one, target, "order place quotes-spare-1 buy 10 BTC-PERPETUAL --price 50000", 1, "name its pool")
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


def with_one_spare(one):
    """Gives a spare to a node that has one connection, and names that node."""
    owners = list(one.where(TOKYO).values())
    holder = min(ALL, key=owners.count)
    one.write("spares.yaml", ("balance: regions", "lost_after: 1s\n          spares: 1\n          balance: regions"),
              NO_REBALANCE)
    ends_with(one, holder, f"config apply {one.plan.folder / 'spares.yaml'}", 0)
    wait_for("it has a spare", lambda: live_spares(one, holder))
    return holder


def a_dead_spare_is_given_up(binaries, _):
    with healthy(binaries, NO_REBALANCE) as one:
        sockets = {each["id"] for each in one.market.ask("/connections")}
        holder = with_one_spare(one)
        for number in {each["id"] for each in one.market.ask("/connections")} - sockets:
            node.answer_of(http.client.HTTPConnection(one.market.control), "POST", "/faults",
                           {"type": "mute", "target": number})
        moved = next(name for name, owner in one.where(holder).items() if owner != holder)
        ends_with(one, holder, f"conn move {moved} {holder} --timeout 15s", 0)
        says(one, holder, "event tail -n 500", "takes the socket of quotes-spare-1", "nothing came for 1000 ms")


def a_push_ends_the_spares(binaries, _):
    with healthy(binaries, NO_REBALANCE) as one:
        holder = with_one_spare(one)
        one.place(holder, "a")
        before = one.book()
        ends_with(one, holder, f"config apply {one.plan.folder / 'pool.yaml'}", 0)
        wait_for("it is gone", lambda: "-spare-" not in one.ask(holder, "conn", "ls")[1])
        expect(one.book() == before, "its end cancels nothing")


def a_spare_makes_room_for_a_connection(binaries, _):
    with healthy(binaries, NO_REBALANCE) as one:
        holder = with_one_spare(one)
        own = next(name for name, owner in one.where(holder).items() if owner == holder)
        node.answer_of(http.client.HTTPConnection(one.market.control), "POST", "/settings",
                       {"connections_per_ip_max": len(one.market.ask("/connections")) - 1})
        ends_with(one, holder, f"conn close {own}", 0)
        wait_for("the spare is closed", lambda: not live_spares(one, holder))
        says(one, holder, "pool show quotes", "4 healthy")
        expect(one.where(holder)[own] == holder, "the connection is back in its place")


if __name__ == "__main__":
    check("spares", [a_takeover_takes_a_spare, a_dead_spare_is_given_up, a_push_ends_the_spares,
                     a_spare_makes_room_for_a_connection])
