#!/usr/bin/env python3
"""Cancels and edits on three real nodes, also while one is lost and while there is no master."""
import json
import os
import signal

from master import end, ends_with, says
from pools import healthy, pooled
from real_cluster import ALL, FRANKFURT, SINGAPORE, TOKYO
from real_processes import check, exchange, expect, wait_for

OWN = """      - name: own
        account: other
        auth: {client_id: sim-key-1, client_secret: {from: env, name: OTHER_SECRET}}
"""
os.environ["OTHER_SECRET"] = "sim-secret-1"


def call(one, by, method, target, body=None):
    status, text = one.call(by, method, "/api/v1/" + target, body)
    return status, json.loads(text)


def logged(one, kind):
    lines = (json.loads(line) for line in one.market.audit.read_text().splitlines() if line.endswith("}"))
    return [line for line in lines if line["kind"] == kind and not line.get("label", "").startswith("cafmark")]


def place_on_each(one):
    for number in range(1, 5):
        one.place(TOKYO, f"q{number}", f"quotes-{number}")


def filters_and_refusals(binaries, _):
    with exchange(binaries) as market, pooled(binaries, market) as one:
        one.write("pool.yaml")
        one.write("own.yaml", ("    connections:\n", "    connections:\n" + OWN))
        one.buy_alone(FRANKFURT, "own.yaml")
        for name in ALL:
            one.start(name, "own.yaml" if name == FRANKFURT else "pool.yaml")
        for name in ALL:
            says(one, name, "pool ls", "healthy")
        place_on_each(one)
        one.place(FRANKFURT, "mine", "own", more="--price 61000 --reduce-only", side="sell")
        for by, target in ((TOKYO, "quotes"), (FRANKFURT, "own")):
            order = {"connection": target, "instrument": "BTC-PERPETUAL", "side": "buy", "amount": "10"}
            status, said = call(one, by, "POST", "orders", {**order, "price": "50000.01"})
            expect((status, said["error"]["details"]["reason"], said["error"]["details"]["sent"])
                   == (422, "off_tick", "no"), f"{target} says {said}")
        ends_with(one, TOKYO, "order cancel --all --pool quotes --side sell", 0, "no live order matches")
        ends_with(one, TOKYO, "order cancel --all --instrument ETH_USDC-PERPETUAL", 0, "no live order matches")
        for typo in ("BTC-PERPETAUL", "BTC-PERP", "BTCPERP", "BTC"):
            ends_with(one, TOKYO, f"order cancel --all --instrument {typo}", 7, "there are orders on BTC-PERPETUAL")
        ends_with(one, TOKYO, "order cancel --all --connection nobody", 5)
        ends_with(one, TOKYO, "order cancel --all --pool nobody", 5)
        ends_with(one, TOKYO, "order cancel --side buy", 2)
        ends_with(one, TOKYO, "order cancel", 2)
        expect(len(one.book()) == 5, "nothing was cancelled so far")
        ends_with(one, SINGAPORE, "order cancel --all --connection quotes-2", 0, "1 order cancelled")
        ends_with(one, TOKYO, "order cancel q2", 0)
        expect(len(one.book()) == 4, "one connection has no order")
        ends_with(one, TOKYO, "order cancel --all", 0, "4 orders cancelled")
        expect(not one.book(), "also the order of another node's own connection is gone")


def during_a_takeover(binaries, _):
    with healthy(binaries) as one:
        place_on_each(one)
        lost = one.where(TOKYO)["quotes-1"]
        other = next(name for name in ALL if name != lost)
        placed = len(logged(one, "order_placed"))
        end(one, lost)
        status, said = call(one, other, "PATCH", "orders?timeout_ms=20000", {"id": "q1", "price": "49000"})
        expect(status == 200, f"the edit is answered {said}")
        again = wait_for("the exchange has logged it", lambda: [
            each["price"] for each in logged(one, "order_placed")[placed:] if each["label"].startswith("quotes-1.")])
        expect(again == ["49000"], f"the new owner has placed it at {again}")
        expect(not logged(one, "order_edited"), "and has not edited it to what it is")
        says(one, other, "order show q1", "edited to 10 at 49000")
        one.start(lost)
        says(one, lost, "pool show quotes", "4 healthy")
        lost = one.where(other)["quotes-2"]
        other = next(name for name in ALL if name != lost)
        wait_for("all four rest", lambda: len(one.book()) == 4)
        placed = len(logged(one, "order_placed"))
        end(one, lost)
        ends_with(one, other, "order cancel --all --pool quotes --timeout 20s", 0, "4 orders cancelled")
        says(one, other, "pool show quotes", "4 healthy")
        expect(not one.book() and len(logged(one, "order_placed")) == placed, "nothing was placed again")


def without_a_master(binaries, _):
    with healthy(binaries) as one:
        place_on_each(one)
        for name in (SINGAPORE, FRANKFURT):
            one.signal(name, signal.SIGSTOP)
        says(one, TOKYO, "pool ls", "unknown")
        ends_with(one, TOKYO, "order cancel --all --timeout 2s", 7, "does not reach a master")
        wait_for("the node has cancelled all, also what the others hold", lambda: not one.book())
        for name in (SINGAPORE, FRANKFURT):
            one.signal(name, signal.SIGCONT)
        wait_for("the log takes the cancel", lambda: one.ask(TOKYO, "order", "cancel", "--all")[0] == 0)
        expect(not one.book(), "an order has come back")


if __name__ == "__main__":
    check("quoting", [filters_and_refusals, during_a_takeover, without_a_master])
