"""Conformance: a cancel, an exit and a protective stop need a login, and no other step of a set-up."""
import contextlib
import itertools
import json
import re
from decimal import Decimal

from conformance_rig import FAR, Rig, prepared, reason_of, scenario
from conformance_stops import START, TRIGGER, move, stop, wait_for_stops
from real_processes import expect, wait_for
from step_relay import Relay

# The steps between the dial and `live`: what their requests have in them, and what the status says is missing. None:
# the connection goes live without that step.
STEPS = {
    "deribit": {"cancel-on-disconnect": ("_cancel_on_disconnect", "cancel-on-disconnect"),
                "subscriptions": (r"user\.orders", "subscriptions"),
                "heartbeats": ("public/set_heartbeat", "heartbeats"),
                "open orders": ("private/get_open_orders", "lists of its orders"),
                "instruments": ("public/get_instruments", None),
                "positions": ("private/get_positions", None)},
    "bybit": {"clock": ("/v5/market/time", "time"),
              "subscription": (r"execution\.", "subscription"),
              "open orders": ("/v5/order/realtime", "lists of its orders"),
              "instruments": ("/v5/market/instruments-info", None),
              "positions": ("/v5/position/list", None)},
    "okx": {"instruments": ("/public/instruments", "instrument list"),
            "clock": ("/public/time", "time"),
            "settings": ("/account/config", "settings"),
            "subscription": ('"channel":"orders"', "subscription"),
            "open orders": ("/trade/orders-pending", "lists of its orders"),
            "timer": ("/trade/cancel-all-after", None),
            "positions": ("/account/positions", None)},
    "binance": {"listen key": ("/listenKey", "listen key"),
                "stream": ("/private/ws", "stream"),
                "clock": ("/fapi/v1/time", "time"),
                "settings": ("/accountConfig", "settings"),
                "open orders": ("/openOrders", "lists of its orders"),
                "countdown": ("/countdownCancelAll", None),
                "instruments": ("/exchangeInfo", None),
                "positions": ("/positionRisk", None)},
}
NO_OPENING = {"deribit": 10072, "bybit": 110023, "okx": 51139, "binance": -4400}
TRY_LATER = {"deribit": 10040, "bybit": 10016, "okx": 63999, "binance": -1008}


def refusal(venue, frame, code):
    """As the venue's socket would answer."""
    request = json.loads(frame)
    return json.dumps({
        "deribit": {"jsonrpc": "2.0", "id": request.get("id"), "error": {"code": code, "message": "no"}},
        "bybit": ({"op": request.get("op"), "success": False, "ret_msg": "no"} if "reqId" not in request else
                  {"op": request["op"], "reqId": request["reqId"], "retCode": code, "retMsg": "no"}),
        "okx": {"id": request.get("id"), "code": str(code), "msg": "no",
                **({"event": "error"} if request.get("op") == "subscribe" else {"op": request.get("op"), "data": []})},
        "binance": {"id": request.get("id"), "status": 400, "error": {"code": code, "msg": "no"}},
    }[venue.simulator])


def break_step(relay, venue, pattern, hangs):
    def judge(request):
        if not re.search(pattern, request):
            return None
        return "" if hangs else refusal(venue, request, TRY_LATER[venue.simulator]) if request[0] == "{" else "503"
    relay.judge = judge


@contextlib.contextmanager
def relayed(binaries, venue, is_cluster=False, entry=None, clock_lead_ms=0):
    """A rig behind a relay, which is long by three lots. The exchange's clock leads the host's by `clock_lead_ms`."""
    with prepared(binaries, venue, is_cluster) as (rig, market), Relay(market.port) as relay:
        rig.exchange.update({"url": relay.url, "cancel_on_disconnect": False, **(entry or {})})
        if clock_lead_ms:
            market.fault("clock_offset", params={"ms": clock_lead_ms})
            if venue.simulator == "deribit":
                rig.exchange["auth"]["method"] = "client_signature"
        move(rig, START)
        rig.start_all()
        rig.place("entry", None, lots=3)
        rig.wait_for_order("entry", "filled", 3)
        yield rig, market, relay


def held(market):
    return sum(Decimal(each["size"]) for each in market.ask("/books?account=sim-key"))


def troubles(rig):
    return rig.ask(rig.by, "status")[1] + (rig.ask(rig.by, "pool", "show", "orders")[1] if rig.is_cluster else "")


def gets_out(binaries, venue, step, hangs, restarts, is_cluster=False):
    pattern, missing = STEPS[venue.simulator][step]
    print(f"  {step} {'hangs' if hangs else 'fails'} after a {'restart' if restarts else 'cut'}", flush=True)
    timer = {**venue.cancel_timer, "cancel_after": "120s"} if step in ("timer", "countdown") else {}
    with relayed(binaries, venue, is_cluster, timer) as (rig, market, relay):
        rig.place("a")
        rig.place("b", FAR - 1)
        break_step(relay, venue, pattern, hangs)
        if restarts:
            for name in rig.names:
                rig.kill(name)
            for name in rig.names:
                rig.start(name)
        else:
            market.tell("POST", "/kill")
        # At OKX, a recent answer about the settings serves the next connection.
        if missing and (restarts or (venue.simulator, step) != ("okx", "settings")):
            wait_for(("the status tells of", missing),
                     lambda: re.search("only cancels and exits.*" + missing, troubles(rig)))
            status, answer = rig.request("POST", "/orders?timeout_ms=500", rig.order_body("risky"))
            expect(status >= 400 and reason_of(answer) in ("not_live", "not_master"), f"an order got {answer}")

        rig.insist("DELETE", "/orders?id=a")
        market.wait_for_book((FAR - 1, venue.lot))
        rig.insist("DELETE", "/orders?all=true&timeout_ms=1000")
        market.wait_for_book()
        names = (f"exit-{number}" for number in itertools.count())  # a refusal may use up an ID
        wait_for("the exit is taken", lambda: rig.request("POST", "/orders", rig.order_body(
            next(names), None, side="sell", reduce_only=True))[0] < 400)
        wait_for("the exit has traded", lambda: held(market) == 2 * venue.lot)
        stop(rig, "stop", lots=2)
        wait_for_stops(market, TRIGGER)
        if step == "heartbeats":  # the socket of the mark price needs them too, and a flatten needs that price
            relay.judge = lambda request: None
        flatten = rig.request("POST", "/flatten?timeout_ms=1000", {"all": True, "reason": "a test"})
        wait_for(("the flatten has closed the position", flatten), lambda: held(market) == 0)

        relay.judge = lambda request: None
        rig.wait_until_ready()
        sold = sum(Decimal(each["fill_amount"]) for each in market.log("order_filled") if each["side"] == "sell")
        expect(sold == 3 * venue.lot and len(market.log("stop_placed")) == 1, "an order was doubled")


def has_steps(venue):
    return venue.has_positions and venue.is_complete


@scenario(needs=has_steps)
def a_flatten_without_the_lists_needs_the_counted_position(binaries, venue):
    with relayed(binaries, venue) as (rig, market, relay):
        rig.expect_agreement = lambda *_: None  # The person's fill is not the node's.
        stop(rig, "stop", lots=3)
        wait_for_stops(market, TRIGGER)
        rig.kill(rig.by)
        move(rig, TRIGGER - 100)
        wait_for("the stop has closed the position", lambda: held(market) == 0)
        with Rig(binaries, venue, market, False) as person:
            person.exchange["connections"] = [{"name": "person"}]
            person.start_all()
            person.place("hand", None, connection="person")
            person.wait_for_order("hand", "filled", 1)
        break_step(relay, venue, STEPS[venue.simulator]["open orders"][0], hangs=False)
        rig.start(rig.by)
        wait_for("it sends exits", lambda: "only cancels and exits" in troubles(rig))
        flatten = rig.request("POST", "/flatten?timeout_ms=3000", {"all": True, "reason": "a test"})
        expect("has not confirmed the position" in json.dumps(flatten), f"the flatten does not wait: {flatten}")
        relay.judge = lambda request: None
        rig.wait_until_ready()
        expect(held(market) == venue.lot, "the flatten has sold a person's holding")


@scenario(needs=has_steps)
def a_cancel_needs_neither_the_hosts_clock_nor_a_request_for_the_time(binaries, venue):
    for clock_lead_ms, restarts in (45_000, False), (600_000, True), (-600_000, True):
        with relayed(binaries, venue, clock_lead_ms=clock_lead_ms) as (rig, market, relay):
            rig.place("a")
            if "clock" in STEPS[venue.simulator]:  # Deribit has no such request, but its login is signed too.
                break_step(relay, venue, STEPS[venue.simulator]["clock"][0], hangs=False)
            if restarts:
                rig.kill(rig.by)
                rig.start(rig.by)
            else:
                market.tell("POST", "/kill")
            rig.insist("DELETE", "/orders?id=a")
            market.wait_for_book()
            relay.judge = lambda request: None
            rig.wait_until_ready()


@scenario(needs=has_steps)
def exits_need_no_first_step(binaries, venue):
    gets_out(binaries, venue, next(iter(STEPS[venue.simulator])), hangs=False, restarts=True)


@scenario(needs=has_steps)
def exits_need_no_step(binaries, venue):
    """Each step meets one of its faults after a cut, and the other after a restart."""
    for (number, step), hangs in itertools.product(enumerate(STEPS[venue.simulator]), (False, True)):
        gets_out(binaries, venue, step, hangs, restarts=hangs == (number % 2 == 0))


@scenario(needs=has_steps)
def exits_of_a_pool_need_no_step(binaries, venue):
    for restarts, step in enumerate(itertools.islice(STEPS[venue.simulator], 2)):
        gets_out(binaries, venue, step, hangs=not restarts, restarts=bool(restarts), is_cluster=True)


@scenario(needs=has_steps)
def a_lost_exit_is_placed_again_where_nothing_may_be_opened(binaries, venue):
    with relayed(binaries, venue, entry={"orders": {"query_lag": "1s", "valid_for": "1s", "answer_deadline": "1s"}}
                 ) as (rig, market, relay):
        lost, refused = [], []

        def judge(request):
            if "cafmark" in request and not re.search('(?i)reduce_?only":"?true', request):
                refused.append(request)
                return refusal(venue, request, NO_OPENING[venue.simulator])
            if re.search('(?i)reduce_?only":"?true', request) and not lost:
                lost.append(request)
                return ""
            return None
        relay.judge = judge
        rig.try_place("exit", START + 500, side="sell", reduce_only=True)
        market.wait_for_book((START + 500, venue.lot))
        expect(lost and refused, "no order was lost, or no marker refused")
        rig.expect_placed(2)
