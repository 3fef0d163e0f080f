"""Conformance: an exchange that denies a listen key, or an order that it has."""
import dataclasses
import http.client
import json

from conformance_rig import FAR, prepared, scenario, trading
from real_cluster import TOKYO
from real_processes import expect, wait_for


def listen_key_of(market):
    """As any client of the account gets it."""
    link = http.client.HTTPConnection("127.0.0.1", market.port, timeout=10)
    link.request("POST", "/fapi/v1/listenKey", headers={"X-MBX-APIKEY": "sim-key"})
    return json.load(link.getresponse())["listenKey"]


def all_shown_by(rig):
    """What the node tells, and all that it has written."""
    told = [rig.ctl("conn show orders -o json"), rig.call(TOKYO, "GET", "/api/v1/events")[1]]
    return "".join(told + [path.read_text(errors="replace") for path in rig.folder.rglob("*") if path.is_file()])


@scenario(needs=lambda venue: venue.has_listen_key)
def a_listen_key_is_shown_nowhere(binaries, venue):
    with prepared(binaries, venue, refuses_unknown_listen_key=True, listen_key_life_ms=0) as (rig, market):
        rig.start()
        wait_for("the dial with the key is refused", lambda: "refused the WebSocket upgrade" in rig.log(TOKYO))
        market.tell("POST", "/settings", listen_key_life_ms=3_600_000)
        rig.wait_until_ready()
        rig.place("a")
        key = listen_key_of(market)
        market.fault("expire_tokens")
        wait_for("the expiry is told", lambda: "the listen key has expired" in rig.log(TOKYO))
        rig.place("b", FAR + 1)
        shown = all_shown_by(rig)
        expect("/private/ws" in shown and "listenKey=" not in shown, "the refused dial is not told, or with its key")
        expect(key[:8] not in shown and listen_key_of(market)[:8] not in shown, "a piece of a key is shown")


@scenario(needs=lambda venue: venue.has_listen_key)
def an_order_that_queries_deny_for_too_long_rests_once(binaries, venue):
    """The report is ccxt/ccxt#6615."""
    with trading(binaries, venue) as (rig, market):
        rig.allowed_alarms = ("order_alarm",)
        market.fault("query_lag", params={"ms": 60_000})
        for fault in ("drop_acks", "lose_events"):
            market.fault(fault, count=1)
        expect(rig.try_place("a")[0] == 202, "an order without an answer is not in doubt")
        wait_for("the lag raises an alarm", lambda: rig.events("order_alarm"))
        market.heal()
        rig.wait_for_order("a", "open")
        market.wait_for_book((FAR, venue.lot))


@scenario()
def an_order_that_traded_unseen_stays_in_doubt_while_queries_lag(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        price = rig.crossing_price()
        rig.place("first")
        market.fault("query_lag", params={"ms": 60_000})
        silences = [market.fault(fault) for fault in ("drop_acks", "lose_events")]
        expect(rig.try_place("a", price)[0] == 202, "an order without an answer is not in doubt")
        for each in silences:
            market.tell("DELETE", f"/faults/{each['id']}")
        wait_for("a second marker follows the first", lambda: len(market.log("order_placed", of_markers=True)) > 1)
        rig.expect_placed(2)
        market.heal()
        rig.wait_for_order("a", "filled", 1)
        rig.expect_placed(2)
        expect(not market.log("order_filled", of_markers=True), "a marker has traded")


def lose_an_order(rig, market):
    rig.place("first", FAR - 1)
    market.fault("unknown_outcome", count=1, params={"execute": False})
    market.fault("drop_acks", count=1)
    expect(rig.try_place("a")[0] == 202, "an order without an answer is not in doubt")


@scenario(needs=lambda venue: not venue.ends_with_connection)
def no_marker_is_sent_under_a_halt(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        lose_an_order(rig, market)
        rig.ctl("halt --all --keep-orders --reduce-only", by=rig.by)
        wait_for("the wait is told", lambda: "no marker can be placed" in rig.log(TOKYO))
        expect(not market.log("order_requested", of_markers=True), "a marker was sent")
        rig.ctl("resume --all", by=rig.by)
        rig.wait_for_order("a", "open")
        rig.expect_placed(2)


@scenario(needs=lambda venue: not venue.ends_with_connection)
def without_markers_a_later_order_ends_a_doubt(binaries, venue):
    entry = {**venue.entry, "orders": {**venue.entry["orders"], "markers": False}}
    with trading(binaries, dataclasses.replace(venue, entry=entry)) as (rig, market):
        rig.allowed_alarms = ("order_alarm",)
        lose_an_order(rig, market)
        wait_for("an alarm tells of the doubt", lambda: rig.events("order_alarm"))
        rig.cancel("first")
        rig.wait_for_order("a", "open")
        expect(not market.log("order_requested", of_markers=True), "a marker was sent")


@scenario(needs=lambda venue: venue.simulator == "okx" and venue.has_positions)
def the_first_order_waits_for_the_positions(binaries, venue):
    with prepared(binaries, venue) as (rig, market):
        market.fault("http_error", params={"path": "/api/v5/account/positions"})
        rig.start()
        rig.wait_until_ready()
        status, answer = rig.request("POST", "/orders", rig.order_body("a"))
        expect(status >= 400 and "positions" in str(answer), f"the order has not waited: {status} {answer}")
        market.heal()
        rig.place("b")
        rig.expect_placed(1)
