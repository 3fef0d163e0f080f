#!/usr/bin/env python3
"""Cancels and flattens that lack their usual way: the connection is down or renamed, or the node restarts."""
import concurrent.futures
import signal
from decimal import Decimal

from conformance_rig import FAR, prepared, trading
from conformance_venues import VENUES
from gateway_rig import BTC, trading_nodes
from losses import BYBIT, buy_with_stop, holding, lots_held, move
from real_cluster import ALL, FRANKFURT, SINGAPORE, TOKYO
from real_processes import check, expect, wait_for

SHOW_STOP = ("order", "show", "stop", "-o", "json")


def cancel_for_a_connection_that_is_down(binaries, row):
    with prepared(binaries, VENUES[row]) as (rig, market):
        rig.exchange["connections"] = [{"name": "orders"}, {"name": "other"}]
        rig.exchange["cancel_on_disconnect"] = False
        rig.start_all()
        for number, name in enumerate(("single", "halted")):
            rig.place(name, FAR + number)
        market.fault("refuse_upgrade")
        rig.ctl("conn close orders")
        wait_for("it is down", lambda: rig.connection("orders")["phase"] != "live")
        rig.cancel("single")
        market.wait_for_book((FAR + 1, rig.venue.lot))
        rig.ctl("halt --all")
        market.wait_for_book()
        expect(rig.connection("orders")["phase"] != "live", "it has logged in after all")
        market.heal()
        for name in ("single", "halted"):
            rig.wait_for_order(name, "cancelled")


def another_connection_cancels_for_one_that_is_down(binaries, _):
    cancel_for_a_connection_that_is_down(binaries, "bybit-linear")


def another_connection_cancels_on_the_other_exchanges(binaries, _):
    for row in ("deribit", "okx-swap", "binance"):
        cancel_for_a_connection_that_is_down(binaries, row)


def cancel_under_a_new_name(binaries, row, is_cluster):
    with prepared(binaries, VENUES[row], is_cluster) as (rig, market):
        rig.exchange["cancel_on_disconnect"] = False
        rig.start_all()
        rig.place("single", FAR)
        rig.place("other", FAR + 1)
        rig.place("stop", None, side="sell", trigger_price="40000")
        for name in rig.names:
            rig.kill(name)
        rig.exchange["connections"][0]["name"] = "renamed"
        for name in rig.names:
            rig.start(name)
        wait_for("the new name is live", lambda: " live " in rig.ctl("conn ls"))
        wait_for("the cancel is taken", lambda: rig.request("DELETE", "/orders?id=single")[0] in (200, 202))
        wait_for("that order is gone", lambda: len(market.ask("/orders")) == 2)
        rig.ask(TOKYO, "--timeout", "2s", "order", "cancel", "--all")
        market.wait_for_book()
        if not is_cluster:
            rig.wait_for_order("single", "cancelled")
            rig.wait_for_order("other", "cancelled")


def the_orders_of_a_former_name_can_be_cancelled(binaries, _):
    cancel_under_a_new_name(binaries, "bybit-linear", False)


def a_former_name_on_the_other_exchanges_and_in_a_cluster(binaries, _):
    for row in ("deribit", "okx-swap", "binance"):
        cancel_under_a_new_name(binaries, row, False)
    cancel_under_a_new_name(binaries, "bybit-linear", True)


def restart_alone(rig):
    rig.kill()
    rig.start(TOKYO)
    rig.start(SINGAPORE)
    rig.start(FRANKFURT)
    rig.wait_until_ready()


def a_cancel_without_a_master_outlives_its_node(binaries, _):
    with trading(binaries, BYBIT, is_cluster=True) as (rig, market):
        rig.place("unwanted", FAR)
        rig.place("wanted", FAR + 1)
        for name in ALL:
            rig.kill(name)
        rig.start(TOKYO)  # it has no session, and has not read the log
        status, said = rig.request("DELETE", "/orders?id=unwanted&timeout_ms=1000")
        expect(status == 504, f"the cancel was answered with {status}: {said}")
        wait_for("it is on disk", lambda: is_in_journal(rig, b"unlogged cancels"))
        restart_alone(rig)
        market.wait_for_book((FAR + 1, rig.venue.lot))
        rig.wait_for_order("unwanted", "cancelled")


def a_stops_cancel_is_stored_before_it_leaves_without_the_log(binaries, _):
    with trading_nodes(binaries) as nodes:
        nodes.ctl(f"order place quotes buy 10 {BTC} --market")
        nodes.ctl(f"order place quotes-1 sell 10 {BTC} --trigger-price 50000 --protective --id stop")
        owner = next(row["node"] for row in nodes.ctl("pool show quotes")["connections"] if row["name"] == "quotes-1")
        for name in set(ALL) - {owner}:
            nodes.kill(name)
        with concurrent.futures.ThreadPoolExecutor() as threads:
            threads.submit(nodes.ask, owner, "order", "cancel", "stop")
            wait_for("the exchange has the cancel", lambda: not nodes.book())
            nodes.kill(owner)
        for name in (owner, *set(ALL) - {owner}):
            nodes.start(name)
        wait_for("the log has the cancel", lambda: '"wanted":false' in nodes.ask(owner, *SHOW_STOP)[1])
        wait_for("the stop is over", lambda: nodes.ctl("order show stop", owner)["state"] == "cancelled")


def is_in_journal(rig, note):
    return any(note in each.read_bytes() for each in rig.folder.rglob("*") if each.is_file())


def a_flatten_without_a_master_outlives_its_node(binaries, _):
    with trading(binaries, BYBIT, is_cluster=True) as (rig, _market):
        move(rig, 60_000)
        buy_with_stop(rig, "maker", 10)
        buy_with_stop(rig, "other", 50)
        rig.kill(SINGAPORE)
        rig.kill(FRANKFURT)
        code, said = rig.ask(TOKYO, "flatten", "--key", "maker")
        expect(code != 0 and "stands" in said and lots_held(rig) == 60, said)
        restart_alone(rig)
        wait_for("the key is flat", lambda: rig.events("flatten_done"))
        expect(lots_held(rig) == 50, f"the account holds {lots_held(rig)} lots")


def a_resume_ends_a_flatten_that_the_log_never_had(binaries, _):
    with trading(binaries, BYBIT, is_cluster=True) as (rig, _market):
        move(rig, 60_000)
        buy_with_stop(rig, "maker", 10)
        rig.kill(SINGAPORE)
        rig.kill(FRANKFURT)
        expect("stands" in rig.ask(TOKYO, "flatten", "--key", "maker")[1], "the node has not kept the flatten")
        rig.kill(TOKYO)
        rig.start(SINGAPORE)
        rig.start(FRANKFURT)
        wait_for("the key is resumed", lambda: rig.ask(SINGAPORE, "resume", "--key", "maker")[0] == 0)
        rig.start(TOKYO)
        wait_for("the flatten is given up", lambda: "has resumed" in str(rig.events("flatten_failed")))
        expect(lots_held(rig) == 10 and not rig.events("flatten_started"), f"{lots_held(rig)} lots are left")


def a_single_node_flattens_before_it_stops(binaries, _):
    with trading(binaries, BYBIT) as (rig, market):
        move(rig, 60_000)
        buy_with_stop(rig, "maker", 10, "--flatten-on-lease-end 1")
        process = rig.processes.pop(TOKYO)
        process.send_signal(signal.SIGTERM)
        expect(process.wait(30) == 0, "it has not stopped cleanly")
        expect(lots_held(rig) == 0 and not market.ask("/orders"), f"{lots_held(rig)} lots are left, or an order")
        rig.start_all()
        expect(Decimal(holding(rig, "maker")["size"]) == 0 and not rig.get("/status")["halts"], "the key cannot trade")


def a_halt_names_a_node_that_it_has_not_reached(binaries, _):
    with trading(binaries, BYBIT, is_cluster=True) as (rig, _market):
        expect("warning" not in rig.ctl("halt --all"), "it warns although all nodes have the halt")
        rig.kill(FRANKFURT)
        wait_for("the halt warns", lambda: f"{FRANKFURT} is not reached" in rig.ask(TOKYO, "halt", "--all")[1])


if __name__ == "__main__":
    check("unreached_orders", [
        another_connection_cancels_for_one_that_is_down, the_orders_of_a_former_name_can_be_cancelled,
        a_single_node_flattens_before_it_stops, another_connection_cancels_on_the_other_exchanges,
        a_former_name_on_the_other_exchanges_and_in_a_cluster, a_cancel_without_a_master_outlives_its_node,
        a_flatten_without_a_master_outlives_its_node, a_resume_ends_a_flatten_that_the_log_never_had,
        a_halt_names_a_node_that_it_has_not_reached, a_stops_cancel_is_stored_before_it_leaves_without_the_log],
        at_once=2)
