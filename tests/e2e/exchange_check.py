#!/usr/bin/env python3
"""`cafctl exchange check`, `doctor` and `cluster init` against the simulator of each venue."""
import json
import os
import signal
import subprocess

from conformance_rig import Simulator
from conformance_venues import VENUES
from egress_rig import Proxy, skip_without_proxies
from real_cluster import free_ports
from real_processes import check, expect, wait_for

UNCHECKED = {"deribit": {"duplicate_while_open", "duplicate_after_end", "rate_limit", "dead_man_switch",
                         "amend_includes_fills"},
             "bybit": {"dead_man_switch", "amend_includes_fills"},
             "okx": {"duplicate_while_open", "duplicate_after_end", "rate_limit", "amend_includes_fills"},
             "binance": {"duplicate_while_open", "duplicate_after_end", "amend_includes_fills", "dead_man_switch",
                         "timer_spares_others", "timer_spares_stops"}}
OF_STOPS = {"stop", "stop_after_loss", "timer_spares_stops"}


class Trial(Simulator):
    """A simulator, and a configuration for it."""

    def __init__(self, binaries, row, **settings):
        super().__init__(binaries, VENUES[row], settings)
        self.binaries, self.secret = binaries, "sim-secret"
        self.entry = {**VENUES[row].entry, "name": "x", "url": self.url, "connections": [{"name": "alpha"}],
                      "orders": {"query_lag": "2s"},
                      "auth": {"client_id": "sim-key", "client_secret": {"from": "env", "name": "CHECK_SECRET"},
                               **VENUES[row].auth}}
        self.config = {"apiVersion": "caf-node/v1", "kind": "Node", "control": {"socket": "off"},
                       "exchanges": [self.entry]}

    def start(self, *words, command=("exchange", "check")):
        file = self.folder / "node.yaml"
        file.write_text(json.dumps(self.config))
        return subprocess.Popen([self.binaries / "cafctl", *command, file, *words, "-o", "json"], text=True,
                                stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                                env={**os.environ, "CHECK_SECRET": self.secret})

    def finish(self, process, code):
        """The findings by name, and standard error."""
        out, errors = process.communicate(timeout=120)
        expect(process.returncode == code, f"exit code {process.returncode}, not {code}: {out} {errors}")
        expect(self.secret not in out + errors, "the secret is shown")
        expect(code == 8 or not self.book(), f"an order is left behind: {out}")
        self.report = json.loads(out or '{"findings": []}')
        return {each["check"]: each for each in self.report["findings"]}, errors

    def expect_failed(self, code, *names, words=()):
        found, _ = self.finish(self.start(*words), code)
        expect(with_result(found, "failed") == set(names), f"not exactly {names} have failed: {found}")
        return found


def with_result(found, result):
    return {name for name, each in found.items() if each["result"] == result}


def expect_all_held(binaries, row):
    with Trial(binaries, row) as trial:
        found = trial.expect_failed(0, words=("--instrument", VENUES[row].instrument) if row == "okx-futures" else ())
        unchecked = UNCHECKED[VENUES[row].simulator] | (set() if VENUES[row].has_positions else OF_STOPS & set(found))
        unchecked |= set() if VENUES[row].has_positions else {"reduce_only"}
        expect(with_result(found, "not_checked") == unchecked and "stop" in found, f"{row}: {found}")
        expect(len(trial.log("stop_cancelled")) == len(OF_STOPS & with_result(found, "held")), f"{row}: its stops")
        placed = trial.log("order_placed")
        count = 4 if VENUES[row].simulator == "okx" else 2  # its timer takes two
        expect(len(placed) == count and all(each["post_only"] for each in placed), f"{row}: {placed}")
        expect(len(trial.log("order_placed", of_markers=True)) == 1, f"{row}: not one marker")
        expect(len(trial.log("order_edited")) == 1 and not trial.log("order_filled"), f"{row}: no amend, or a fill")


def all_holds_at_bybit(binaries, _):
    expect_all_held(binaries, "bybit-linear")


def all_holds_at_the_other_markets(binaries, _):
    for row in sorted(VENUES.keys() - {"bybit-linear"}):
        expect_all_held(binaries, row)


def what_bybit_does_otherwise_fails(binaries, _):
    with Trial(binaries, "bybit-linear", label_memory_ms=0, orders_per_second=5, book_u_step_max=1000) as trial:
        trial.fault("query_lag", params={"ms": 3000})
        trial.fault("clock_offset", params={"ms": 4000})
        trial.expect_failed(1, "duplicate_after_end", "rate_limit", "query_lag", "clock", "book_chain")
    with Trial(binaries, "bybit-linear") as trial:
        trial.fault("hedge_mode")
        trial.expect_failed(4, "login", "position_mode")


def what_deribit_does_otherwise_fails(binaries, _):
    with Trial(binaries, "deribit") as trial:
        trial.fault("no_cod")
        trial.fault("lose_events")
        trial.expect_failed(1, "lost_connection", "stream", "stream_lag")


def what_okx_does_otherwise_fails(binaries, _):
    with Trial(binaries, "okx-swap") as trial:
        trial.fault("no_cod")
        trial.expect_failed(1, "dead_man_switch")
        trial.fault("hedge_mode")
        trial.expect_failed(4, "login", "position_mode")
    with Trial(binaries, "okx-futures", passphrase="another") as trial:
        expect("--instrument" in trial.finish(trial.start(), 2)[1], "no word of --instrument")
        found = trial.expect_failed(4, "login", words=("--instrument", VENUES["okx-futures"].instrument))
        expect("passphrase" in found["login"]["message"].lower() and "sim-passphrase" not in str(found), str(found))


def what_binance_does_otherwise_fails(binaries, _):
    with Trial(binaries, "binance", orders_per_minute=600) as trial:
        trial.fault("clock_offset", params={"ms": 4000})
        trial.expect_failed(1, "rate_limit", "clock")
        trial.fault("hedge_mode")
        trial.expect_failed(4, "login", "position_mode")
    with Trial(binaries, "binance") as trial:
        trial.fault("refuse_upgrade", params={"status": 451})
        trial.expect_failed(4, "login")


def binances_countdown_is_seen_to_fire_or_missed(binaries, _):
    with Trial(binaries, "binance") as trial:
        trial.entry.update(VENUES["binance"].cancel_timer)
        found = trial.expect_failed(0)
        expect(found["dead_man_switch"]["result"] == "held" and trial.log("cancelled_on_disconnect"), str(found))
        trial.fault("no_cod")
        trial.expect_failed(1, "dead_man_switch")


def a_timer_that_takes_stops_is_found(binaries, _):
    with Trial(binaries, "binance", countdown_takes_stops=True) as trial:  # at OKX, a stop lacks the timer's tag
        trial.entry.update(VENUES["binance"].cancel_timer)
        trial.expect_failed(1, "timer_spares_stops")


def wait_for_second_stop(trial):
    """It waits for a second, while the check has no connection."""
    wait_for("the connection is to be lost", lambda: any(each["label"].endswith("n3") for each in
                                                         trial.log("order_placed")))
    return next(each for each in trial.ask("/orders") if "trigger_price" in each)


def no_stop_is_left_behind(binaries, _):
    for row in "deribit", "bybit-linear", "okx-swap", "binance":
        for mishap in "interrupted", "fired":
            with Trial(binaries, row) as trial:
                process = trial.start()
                stop = wait_for_second_stop(trial)
                if mishap == "fired":
                    trial.tell("POST", "/market", action="price", instrument=VENUES[row].instrument,
                               mark=str(stop["trigger_price"]))
                    expect(trial.log("stop_fired"), f"{row}: the stop has not fired")
                process.send_signal(signal.SIGINT)
                trial.finish(process, 130)
    with Trial(binaries, "deribit") as trial:
        process = trial.start()
        trial.tell("POST", "/market", action="cancel", order_id=wait_for_second_stop(trial)["order_id"])
        expect(with_result(trial.finish(process, 1)[0], "failed") == {"stop_after_loss"}, str(trial.report))
    with Trial(binaries, "binance") as trial:
        trial.fault("drop_acks", count=1, params={"method": "algoOrder.place"})
        trial.expect_failed(1, "stop")


def the_dead_man_switch_is_confirmed_or_missed(binaries, _):
    for accounts, code, result in ("all", 0, "held"), ("", 1, "failed"):
        with Trial(binaries, "bybit-linear", dcp_accounts=accounts) as trial:
            trial.entry["cancel_on_disconnect"] = True
            found, _ = trial.finish(trial.start(), code)
            expect(found["dead_man_switch"]["result"] == result, str(found))


def no_order_is_left_behind_unsaid(binaries, _):
    with Trial(binaries, "bybit-linear") as trial:
        process = trial.start()
        wait_for("an order rests", trial.book)
        process.send_signal(signal.SIGINT)
        trial.finish(process, 130)
        process = trial.start()
        wait_for("an order rests", trial.book)
        for each in (signal.SIGHUP, signal.SIGTERM):  # as from a terminal that closes
            process.send_signal(each)
        trial.finish(process, 130)
        trial.fault("drop_acks", count=1)
        trial.expect_failed(1, "place")
        process = trial.start()
        wait_for("an order rests", trial.book)
        trial.fault("refuse_upgrade", params={"status": 403})
        trial.tell("POST", "/kill")
        _, errors = trial.finish(process, 8)
        left = [each["order_id"] for each in trial.report["orders_left"]]
        expect(left == trial.book() and "LEFT OPEN" in errors, f"{left} {errors}")
        expect(len(trial.log("upgrade_refused")) <= 2, "it has dialled again during a ban")


def an_order_that_its_cancel_overtakes_is_cancelled_too(binaries, _):
    with Trial(binaries, "bybit-linear", cancel_follows_orders=False) as trial:
        trial.fault("hold_orders", count=1, params={"ms": 3000})
        process = trial.start()
        wait_for("the order is held", lambda: not trial.ask("/faults"))
        process.send_signal(signal.SIGINT)
        trial.finish(process, 130)
        expect(len(trial.log("order_cancelled")) == 1, "the check has not waited for its order")


def it_stops_before_what_is_not_meant(binaries, _):
    with Trial(binaries, "bybit-linear") as trial:
        trial.finish(trial.start("nobody"), 5)
        trial.url["rest"] = "0.0.0.0"  # reaches this machine, and is not known to
        expect("--live" in trial.finish(trial.start(), 4)[1], "no word of --live")
        del trial.url["rest"]
        trial.config["egress"] = {"groups": [{"name": "default", "command": "true"}]}
        trial.finish(trial.start(), 3)
        trial.config["egress"] = {"proxies": [f"socks5://127.0.0.1:{free_ports(1)[0]}"]}
        trial.expect_failed(3, "login")
        expect(not trial.addresses(), "the exchange was dialled")
        del trial.config["egress"]
        found, _ = trial.finish(trial.start("--instrument", "NOTHING"), 1)
        expect(with_result(found, "failed") == {"instruments"}, str(found))
        trial.secret = "not-the-one"
        trial.expect_failed(4, "login")
        expect(not trial.log("order_placed"), "an order was placed")


def everything_goes_through_the_proxy(binaries, _):
    with Trial(binaries, "bybit-linear") as trial:
        proxy = Proxy("socks5", 7, trial.port, trial.folder)
        proxy.start()
        try:
            trial.config["egress"] = {"proxies": [proxy.entry()]}
            trial.expect_failed(0)
        finally:
            proxy.kill()
        expect(list(trial.addresses()) == [proxy.address], f"the exchange saw {trial.addresses()}")


def the_doctor_and_init_know_each_venue(binaries, _):
    for row, written in ("bybit-linear", "category: linear"), ("okx-swap", "okx.passphrase"), ("binance", "demo-"):
        with Trial(binaries, row) as trial:
            trial.url.update(port=free_ports(1)[0], rest=f"127.0.0.1:{trial.port}")
            said = trial.start(command=("doctor", "--config")).communicate(timeout=60)[0]
            expect(f"x at 127.0.0.1:{trial.port} answers without TLS" in said and "this clock is" in said, said)
            expect(("the passphrase of x/alpha" in said) == bool(VENUES[row].auth), said)
            folder, venue = trial.folder / "made", VENUES[row].simulator
            for words in (["cluster", "init", "one", "a,tokyo,127.0.0.1", "--venue", venue, "--folder", folder],
                          ["config", "validate", folder / "cluster.yaml"]):
                subprocess.run([binaries / "cafctl", *words], check=True, stdout=subprocess.DEVNULL)
            expect(written in (folder / "cluster.yaml").read_text(), f"init has written no entry of {venue}")


def a_slow_exchange_gets_settings_that_fit(binaries, _):
    with Trial(binaries, "bybit-linear", orders_per_second=20, has_trade_socket=False) as trial:
        trial.fault("query_lag", params={"ms": 1200})
        trial.expect_failed(0)
        proposed = trial.report["proposed_settings"]
        expect(proposed["rate.matching.per_second"] == "20" and 2 < int(proposed["orders.query_lag"][:-1]) <= 8,
               f"it proposes {proposed}")


def a_mute_stream_is_found(binaries, _):
    with Trial(binaries, "binance") as trial:
        trial.fault("lose_events")
        expect("mute" in trial.expect_failed(1, "stream", "stream_lag")["stream_lag"]["message"], "it is not named")


if __name__ == "__main__":
    skip_without_proxies()
    check("exchange_check", [all_holds_at_bybit, all_holds_at_the_other_markets, what_bybit_does_otherwise_fails,
                             what_deribit_does_otherwise_fails, the_dead_man_switch_is_confirmed_or_missed,
                             no_order_is_left_behind_unsaid, an_order_that_its_cancel_overtakes_is_cancelled_too,
                             it_stops_before_what_is_not_meant, what_okx_does_otherwise_fails,
                             what_binance_does_otherwise_fails, binances_countdown_is_seen_to_fire_or_missed,
                             everything_goes_through_the_proxy, the_doctor_and_init_know_each_venue,
                             a_slow_exchange_gets_settings_that_fit, a_mute_stream_is_found,
                             a_timer_that_takes_stops_is_found, no_stop_is_left_behind])
