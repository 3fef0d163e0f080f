"""Conformance: an exchange that denies a listen key, or an order that it has."""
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
