#!/usr/bin/env python3
"""Pools of three real nodes are changed under order flow. The simulator says which sockets and orders have stayed."""
import asyncio
import contextlib
import http.client
import itertools
import os
import re
import shutil
import threading

import real_processes
from gateway_rig import Socket, eventually, trading_nodes
from master import end, ends_with, says
from pool_keys import keyed
from pools import healthy, pooled
from real_cluster import ALL, FRANKFURT, SINGAPORE, TOKYO
from real_processes import check, exchange, expect, node, wait_for

real_processes.PATIENCE_SECONDS = 60
os.environ.update(SECOND_ID="second", SECOND_SECRET="second-secret", OTHER_ID="sim-key-1", OTHER_SECRET="sim-secret-1")

ENTRIES = "    connections:\n"
HEDGES = (ENTRIES, ENTRIES + "      - {name: hedges, count: 3, pool: {}}\n")
SLOW_HEARTBEAT = (ENTRIES, "    heartbeat: {interval: 20s}\n" + ENTRIES)
TICKER = "ticker.ETH-PERPETUAL.100ms"


def key_from(prefix):
    return ("CAF_DERIBIT_CLIENT_ID", prefix + "_ID"), ("CAF_DERIBIT_CLIENT_SECRET", prefix + "_SECRET")


def tell_simulator(one, method, path, **body):
    status, answer = node.answer_of(http.client.HTTPConnection(one.market.control, timeout=5), method, path, body)
    expect(status == 200, f"the simulator answered {path} with {status}: {answer}")
    return answer


def sessions(one):
    """The sockets that carry orders, by their IDs."""
    return {each["id"]: each for each in one.market.ask("/connections")
            if any(channel.startswith("user.orders") for channel in each["channels"])}


def keys_in_use(one):
    return [each["client_id"] for each in sessions(one).values()]


def changed(one, *changes):
    """The path of the running file with these changes."""
    text = (one.plan.folder / "pool.yaml").read_text()
    for old, new in changes:
        expect(old in text, f"the configuration has no {old}")
        text = text.replace(old, new)
    (one.plan.folder / "next.yaml").write_text(text)
    return one.plan.folder / "next.yaml"


def apply(one, *changes, names=ALL, flags=""):
    for name in names:
        ends_with(one, name, f"config apply {changed(one, *changes)} --timeout 90s {flags}", 0)


def refused(one, name, line, reason):
    code, said = one.ask(name, *line.split(), "--timeout", "90s")
    expect(code != 0 and reason in " ".join(said.split()), f"`{line}` at {name} ends with {code}: {said}")


@contextlib.contextmanager
def order_flow(one):
    """An order rests on each connection, and others come and go. Afterwards exactly the resting ones are left."""
    for name in one.where(TOKYO):
        one.place(TOKYO, f"rests-on-{name}", name)
    resting, stop, outcomes = one.book(), threading.Event(), []

    def trade():
        for number, name in zip(itertools.count(), itertools.cycle(ALL)):
            try:
                one.place(name, f"flow-{number}", more="--price 40000 --timeout 20s")
                outcomes.append(one.ask(name, "order", "cancel", f"flow-{number}", "--timeout", "30s"))
            except real_processes.failed as why:
                outcomes.append((1, str(why)))
            if stop.wait(0.2):
                return
    thread = threading.Thread(target=trade)
    thread.start()
    try:
        yield
    finally:
        stop.set()
        thread.join()
    failures = [said for code, said in outcomes if code != 0 and "the cancel holds" not in said]
    expect(outcomes and not failures, f"every order of the flow is placed and cancelled: {failures}")
    wait_for(f"the orders {resting} have kept their places", lambda: one.book() == resting)
    expect(not one.market.ask("/labels_used_twice"), "no order was placed twice")


def live_keys_keep_sockets(binaries, _):
    with healthy(binaries, ("balance: regions", "rebalance: false\n          balance: regions")) as one:
        with order_flow(one):
            before = sessions(one).keys()
            changes = (("count: 4", f"count: 5\n        channels: [{TICKER}]"), ("first_responder ", "distribute "),
                       (ENTRIES, "    rate: {use_percent: 70}\n    restart: {intensity: 9}\n" + ENTRIES))
            plan = one.json(TOKYO, f"config plan {changed(one, *changes)}")
            expect([(each["name"], each["effect"]) for each in plan["pools"]] == [("quotes", "change")], f"{plan}")
            expect(not plan["after_restart"], "nothing waits for a restart")
            apply(one, *changes, names=[FRANKFURT])
            says(one, TOKYO, "pool show quotes", f"{FRANKFURT} has another version", "4 connections, 4 healthy")
            apply(one, *changes, names=[SINGAPORE, TOKYO])
            says(one, TOKYO, "pool show quotes", "5 connections, 5 healthy", "distribute")
            wait_for("all have the channel", lambda: all(TICKER in each["channels"] for each in sessions(one).values()))
            for name in ALL:
                ends_with(one, name, "config rollback 1 --timeout 90s", 0)
            wait_for("the first sockets are left, and no other", lambda: sessions(one).keys() == before)
            says(one, TOKYO, "pool show quotes", "4 connections, 4 healthy", "first_responder")


def a_pool_becomes_direct_and_goes_back(binaries, _):
    with healthy(binaries) as one, order_flow(one):
        for changes in ([("durability: quorum", "durability: direct")], []):
            apply(one, *changes)
            wait_for(f"the pool has {'a' if changes else 'no'} home",
                     lambda is_direct=bool(changes): bool(one.json(TOKYO, "pool show quotes").get("home")) == is_direct)


def renewed_connections_keep_their_orders(binaries, _):
    with healthy(binaries) as one, order_flow(one):
        before, places = sessions(one).keys(), one.where(TOKYO)
        one.place(TOKYO, "bound", more="--price 49000 --after-loss cancel")
        refused(one, TOKYO, f"config apply {changed(one, SLOW_HEARTBEAT)}", "after_loss: cancel")
        ends_with(one, TOKYO, "order cancel bound", 0)
        apply(one, SLOW_HEARTBEAT, names=[TOKYO])
        expect(len(before - sessions(one).keys()) == list(places.values()).count(TOKYO), "only its own were renewed")
        apply(one, SLOW_HEARTBEAT)
        expect([each["heartbeat"]["interval_s"] for each in sessions(one).values()] == [20] * 4, "all have it")
        expect(one.where(TOKYO) == places, "and none has moved")
        before = sessions(one).keys()
        apply(one, SLOW_HEARTBEAT, ("durability: quorum", "durability: global"))
        wait_for("all have a new epoch", lambda: len(now := sessions(one).keys()) == 4 and not now & before)
        one.place(TOKYO, "global")
        ends_with(one, TOKYO, "order cancel global --timeout 30s", 0)
        refused(one, TOKYO, f"config apply {changed(one, ('durability: quorum', 'durability: local'))}", "`direct`")


def quotas_follow_the_limits_of_most_nodes(binaries, _):
    def saved_up():
        name = next(name for name, owner in one.where(TOKYO).items() if owner == TOKYO)
        ends_with(one, TOKYO, f"order reconcile {name}", 0)
        return int(re.search(r'"matching_left": ?(\d+)', one.call(TOKYO, "GET", f"/api/v1/connections/{name}")[1])[1])
    with healthy(binaries) as one:
        before = sessions(one).keys()
        higher = (ENTRIES, "    rate: {matching: {burst: 2000, per_second: 2000}}\n" + ENTRIES)
        apply(one, higher, names=[TOKYO])
        says(one, TOKYO, "pool show quotes", f"{TOKYO} has another version")
        expect(saved_up() <= 16, "one node's limits do not count")
        apply(one, higher, names=[SINGAPORE])
        wait_for("those of two do", lambda: saved_up() > 100)
        expect(sessions(one).keys() == before, "no socket was touched")


def regions_move_only_who_has_to(binaries, _):
    with healthy(binaries) as one, order_flow(one):
        before, places = sessions(one).keys(), list(one.where(TOKYO).values())
        apply(one, (", frankfurt]", "]"))
        wait_for("the region is left", lambda: FRANKFURT not in one.where(TOKYO).values())
        says(one, TOKYO, "pool show quotes", "4 healthy")
        expect(len(before - sessions(one).keys()) == places.count(FRANKFURT), "the others keep their sockets")


def a_change_that_fails_is_undone(binaries, _):
    with healthy(binaries) as one, order_flow(one):
        before = sessions(one).keys()
        refused(one, TOKYO, f"config apply {changed(one, (str(one.market.port), '1'))}", "could not be tried")
        expect(sessions(one).keys() == before, "an address that does not answer touches nothing")
        tell_simulator(one, "POST", "/settings", hb_interval_min_s=20)
        shorter = (ENTRIES, "    heartbeat: {interval: 15s}\n" + ENTRIES)
        refused(one, TOKYO, f"config apply {changed(one, shorter)} --healthy-within 3s", "not live within")
        tell_simulator(one, "POST", "/settings", hb_interval_min_s=10)
        says(one, TOKYO, "pool show quotes", "4 healthy")
        wait_for("all are as they were",
                 lambda: [each["heartbeat"]["interval_s"] for each in sessions(one).values()] == [10] * 4)
        expect(len(before - sessions(one).keys()) == 1, "it has cost one socket")


def pools_come_and_go(binaries, _):
    with exchange(binaries) as market, pooled(binaries, market) as one:
        one.write("pool.yaml", ("balance: regions", "lost_after: 1s\n          balance: regions"))
        (one.plan.folder / "none.yaml").write_text("apiVersion: caf-node/v1\nkind: Node\nexchanges: []\n")
        for name in ALL:
            one.start(name, "none.yaml")
        for name in ALL:
            wait_for("it is ready", lambda: one.ask(name, "status")[0] == 0)
        apply(one)
        says(one, TOKYO, "pool show quotes", "4 healthy")
        with order_flow(one):
            apply(one, HEDGES)
            says(one, TOKYO, "pool show hedges", "3 healthy")
            one.place(TOKYO, "hedge", "hedges")
            refused(one, TOKYO, f"config apply {changed(one)}", "1 live order")
            apply(one, flags="--force")
            says(one, TOKYO, "status", "it was removed with live orders, 1 now")
            refused(one, TOKYO, "order place hedges buy 10 BTC-PERPETUAL --price 50000", "taken out")
            code, said = one.ask(SINGAPORE, "order", "cancel", "hedge")
            expect(code == 0 or "the cancel holds" in said, f"its connection may still be moving: {said}")
            wait_for("it is gone", lambda: all("hedges" not in each["label"] for each in one.market.ask("/orders")))
            wait_for("its last connection ends", lambda: len(sessions(one)) == 4)


def a_pool_takes_over_from_own_connections(binaries, _):
    with healthy(binaries) as one:
        text = (one.plan.folder / "pool.yaml").read_text()
        apply(one, (text[text.index("        pool:"):], ""), ("count: 4", "count: 2"))
        wait_for("each node has two of its own", lambda: len(sessions(one)) == 6)
        says(one, TOKYO, "pool ls", "there is no pool")
        apply(one)
        says(one, TOKYO, "pool show quotes", "4 healthy")
        one.place(TOKYO, "a", "quotes-1")
        expect(len(sessions(one)) == 4, "only the pool is left")


def a_push_changes_the_key(binaries, _):
    with healthy(binaries) as one, order_flow(one):
        tell_simulator(one, "POST", "/keys", account="sim-key", client_id="second", client_secret="second-secret")
        before = sessions(one).keys()
        for name in ALL:
            refused(one, name, f"config apply {changed(one, *key_from('OTHER'))} --force", "is of account")
        refused(one, TOKYO, f"config apply {changed(one, key_from('OTHER')[1])} --force", "invalid_credentials")
        expect(sessions(one).keys() == before, "no session was touched")
        apply(one, *key_from("SECOND"))
        expect(keys_in_use(one) == ["second"] * 4, "all use the new key")
        expect(tell_simulator(one, "DELETE", "/keys/sim-key")["closed"] == 0, "and none the old one")
        one.place(TOKYO, "after")
        ends_with(one, TOKYO, "order cancel after", 0)


def rotate_reads_the_files(binaries, _):
    with keyed(binaries) as (one, put_key):
        with order_flow(one):
            before = sessions(one).keys()
            put_key("-1")
            refused(one, SINGAPORE, "pool rotate quotes", f"{FRANKFURT}: the new key is of account")
            put_key("-next")
            refused(one, SINGAPORE, "pool rotate quotes", "invalid_credentials")
            expect(sessions(one).keys() == before, "no session was touched")
            tell_simulator(one, "POST", "/keys", account="sim-key", client_id="sim-key-next",
                           client_secret="sim-secret-next")
            ends_with(one, SINGAPORE, "pool rotate quotes", 0, f"{TOKYO}: key accepted")
            expect(keys_in_use(one) == ["sim-key-next"] * 4, "all use the new key")
            tell_simulator(one, "DELETE", "/keys/sim-key")
        before = one.book()
        end(one, FRANKFURT)
        one.start(FRANKFURT)
        says(one, FRANKFURT, "pool show quotes", "is healthy")
        expect("has another" not in one.ask(FRANKFURT, "pool", "show")[1], "a node that restarts has the pool's key")
        wait_for("no order is lost", lambda: len(one.book()) == len(before))
        ends_with(one, TOKYO, "pool rotate nothing", 5)


def rotate_follows_a_revoked_key(binaries, _):
    with keyed(binaries) as (one, put_key):
        one.place(TOKYO, "a")
        lost = one.book()
        tell_simulator(one, "DELETE", "/keys/sim-key")
        says(one, TOKYO, "pool show quotes", "invalid_credentials")
        tell_simulator(one, "POST", "/keys", account="sim-key", client_id="sim-key-next",
                       client_secret="sim-secret-next")
        put_key("-next")
        ends_with(one, TOKYO, "pool rotate", 0)
        wait_for("the order is placed again, once", lambda: len(one.book()) == 1 and one.book() != lost)


def strategies_follow_a_change(binaries, _):
    async def trade(one):
        bot = await Socket.open(one.url(), "maker", one.key("maker"))
        await bot.call("account.balances")
        tell_simulator(one, "POST", "/keys", account="sim-key", client_id="second", client_secret="second-secret")
        for name in ALL:
            shutil.copy(one.plan.folder / f"{name}.yaml", one.plan.folder / "pool.yaml")
            await asyncio.to_thread(apply, one, HEDGES, *key_from("SECOND"), names=[name])
        await eventually("no socket has the old key",
                         lambda: all(each["client_id"] != "sim-key" for each in one.market.ask("/connections")), 20)
        await bot.refused("not_permitted", "order.cancel", id="any", pool="hedges")  # a key keeps its pools
        await (await Socket.open(one.url(), "later", one.key("later"))).place("in-the-new-pool", pool="hedges")
        expect(one.book()[0]["label"].startswith("hedges-"), "a strategy trades in the new pool")
    with trading_nodes(binaries) as one:
        asyncio.run(trade(one))


if __name__ == "__main__":
    check("pool_changes", [
        live_keys_keep_sockets, renewed_connections_keep_their_orders, quotas_follow_the_limits_of_most_nodes,
        regions_move_only_who_has_to, a_change_that_fails_is_undone, pools_come_and_go,
        a_pool_takes_over_from_own_connections, a_push_changes_the_key,
        rotate_reads_the_files, rotate_follows_a_revoked_key, strategies_follow_a_change,
        a_pool_becomes_direct_and_goes_back])
