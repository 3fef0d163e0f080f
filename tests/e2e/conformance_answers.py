"""Answers are read for what they are: refusals, unknown codes, changed edits, an order's limits and a mute stream."""
import asyncio
import time
from decimal import Decimal

from conformance_accounts import at
from conformance_rig import FAR, Rig, Simulator, prepared, reason_of, scenario, trading
from real_processes import expect, wait_for
from shadow_client import Socket

RARE_REFUSALS = {"deribit": (13918,), "bybit": (110089, 170210), "okx": (54030, 54092), "binance": (-4105, -4411)}
TOMORROWS_CODE = {"deribit": 14_999, "bybit": 119_999, "okx": 54_999, "binance": -4999}


def patch(rig, name, **terms):
    return rig.insist("PATCH", "/orders", {"id": name, **{key: str(value) for key, value in terms.items()}})


@scenario()
def a_documented_refusal_leaves_no_doubt(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        for code in RARE_REFUSALS[venue.simulator]:
            market.fault("reject_next", count=1, params={"code": code})
            status, answer = rig.try_place(f"o{abs(code)}")
            expect(status == 422 and str(code) in answer["error"]["message"], f"{code}: {status} {answer}")
        expect(not rig.events("order_in_doubt"), "an order was in doubt")


@scenario()
def an_unknown_code_blocks_no_other_request(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        rig.place("a")
        market.fault("reject_next", count=2, params={"code": TOMORROWS_CODE[venue.simulator]})
        expect(rig.try_place("b", FAR + 5)[1].get("outcome") == "in_doubt", "an unknown code is taken for a refusal")
        status, answer = patch(rig, "a", price=FAR + 1)
        expect(status == 422 and reason_of(answer) == "exchange_refused", f"the edit is {status} {answer}")
        rig.edit("a", price=FAR + 2)
        rig.place("c", FAR + 3)
        expect(not market.log("order_placed", of_markers=True), "they have waited for the proof")
        rig.wait_for_order("b", "rejected")
        market.wait_for_book((FAR + 2, venue.lot), (FAR + 3, venue.lot))


@scenario(needs=at("bybit"))
def an_edit_that_stops_at_the_band_is_answered(binaries, venue):
    with trading(binaries, venue, edit_band_percent=90) as (rig, market):
        rig.place("a")
        status, answer = patch(rig, "a", price=58_000)
        expect(status == 200 and FAR < Decimal(answer["order"]["price"]) < 58_000, f"the edit is {status} {answer}")
        market.wait_for_book((Decimal(answer["order"]["price"]), venue.lot))
        rig.edit("a", price=FAR)
        expect(not rig.events("order_in_doubt"), "the order was in doubt")


@scenario(needs=at("okx"))
def an_edit_that_is_cut_to_the_position_is_answered(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        rig.place("long", None, lots=5)
        rig.place("exit", 70_000, lots=2, side="sell", reduce_only=True)
        for _ in range(2):  # the second changes nothing
            status, answer = patch(rig, "exit", amount=8 * venue.lot)
            expect(status == 200 and Decimal(answer["order"]["amount"]) == 5 * venue.lot, f"{status} {answer}")
        rig.edit("exit", price=70_001)
        market.wait_for_book((70_001, 5 * venue.lot))


@scenario(needs=at("okx"))
def an_edit_that_a_fill_overtakes_ends_its_order_and_is_done(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        rig.place("a", lots=5)
        rig.edit("a", amount=6 * venue.lot)  # only then is it sure that the node may send edits
        market.fault("delay", params={"ms": 1000})  # so that the edit is sent before the fill is known
        market.fill(FAR, 3 * venue.lot)
        status, answer = patch(rig, "a", amount=2 * venue.lot)
        expect(status == 200 and answer["order"]["state"] == "filled", f"the edit is {status} {answer}")
        expect(Decimal(answer["order"]["amount"]) == 3 * venue.lot, f"the order is {answer}")


@scenario(needs=at("binance"))
def an_order_that_takes_no_more_edits_is_replaced(binaries, venue):
    for is_cluster in (False, True):
        with trading(binaries, venue, is_cluster, edits_max=2) as (rig, market):
            rig.place("a", lots=3)
            market.fill(FAR, venue.lot)
            rig.wait_for_order("a", "open", 1)
            for step in range(1, 8):
                rig.edit("a", price=FAR + step)
                market.wait_for_book((FAR + step, 2 * venue.lot))
            rig.expect_placed(3)
            rig.edit("a", price=FAR + 8)
            market.fault("reject_next", count=1, params={"code": -1008, "method": "order.cancel"})
            answer = patch(rig, "a", price=FAR + 9)
            expect("place a new one" in str(answer), f"after a refused cancel: {answer}")
            rig.place("b", FAR - 9, after_loss="leave")
            answers = [patch(rig, "b", price=FAR - step) for step in (1, 2, 3)]
            expect("place a new one" in answers[2][1]["error"]["message"], f"without restore: {answers}")


@scenario(needs=at("bybit", "okx", "binance"))
def an_order_above_the_largest_size_is_refused_with_that_size(binaries, venue):
    with trading(binaries, venue, market_lots_max=100) as (rig, market):
        def names_it():
            answer = rig.try_place(f"o{time.monotonic_ns()}", None, lots=101)[1]
            return reason_of(answer) == "bad_amount" and "the largest market order" in answer["error"]["message"]
        wait_for("the node knows the largest size", names_it)
        expect(not market.log("order_placed"), "it was placed")
        if venue.has_positions:
            for name in ("first", "second"):
                rig.place(name, None, lots=60)
                rig.wait_for_order(name, "filled", 60)
            rig.refused("bad_amount", "exit", None, lots=120, side="sell", reduce_only=True)


@scenario(needs=at("binance"))
def an_order_that_the_timer_took_and_the_exchange_forgot_is_restored(binaries, venue):
    with prepared(binaries, venue, unfilled_history_ms=8_000) as (rig, market):
        rig.exchange.update(venue.cancel_timer)
        rig.start_all()
        rig.place("a")
        aged = time.monotonic() + 50  # the node gives a younger order a minute to show up
        while time.monotonic() < aged:
            expect(market.resting(), "the order has left the book")
            time.sleep(1)
        rig.kill()
        market.wait_for_book()
        rig.start_all()
        market.wait_for_book((FAR, venue.lot))
        rig.expect_placed(2)


@scenario(needs=at("binance"))
def the_stream_is_dialed_with_its_events(binaries, venue):
    with trading(binaries, venue, needs_events=True) as (rig, market):
        rig.place("a")
        market.fill(FAR, venue.lot)
        rig.wait_for_order("a", "filled", 1)
        sources = {each["source"] if "source" in each else each["fields"]["source"]
                   for each in rig.events("order_changed")}
        expect("query" not in sources and "stream" in sources, f"the order was known by {sources}")


@scenario()
def a_mute_stream_is_an_alarm_within_seconds(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        market.fault("lose_events")
        began = time.monotonic()
        rig.try_place("a")
        wait_for("it is noticed", lambda: rig.events("private_stream_silent"))
        expect(time.monotonic() - began < 8, "it was noticed late")
        wait_for("the status has the alarm", lambda: rig.get("/status").get("alarm"))
        market.fill(FAR, venue.lot)
        rig.wait_for_order("a", "filled", 1)


async def offer_spread(market, amount):
    """Another account offers that much of a spread. Gives the spread's name, and the socket that keeps the order."""
    other = await Socket.to(f"ws://127.0.0.1:{market.port}/ws/api/v2")
    await other.call("public/auth", grant_type="client_credentials", client_id="sim-key-1",
                     client_secret="sim-secret-1")
    name = (await other.call("public/get_instruments", currency="BTC", kind="future_combo"))[0]["instrument_name"]
    await other.call("private/sell", instrument_name=name, amount=amount, price=100)
    return name, other


@scenario(needs=at("deribit"))
async def a_combination_has_the_fees_of_its_legs_however_its_fill_comes(binaries, venue):
    def fees():
        return [Decimal(each["fee"]) for each in rig.get("/fills")["fills"]]

    # Not `prepared`, which would take the other account's fills for the node's.
    with Simulator(binaries, venue, {}) as market, Rig(binaries, venue, market, False) as rig:
        rig.start_all()
        spread, other = await offer_spread(market, 3000)
        for number, faults in enumerate(((), ("delay_events",), ("drop_acks", "lose_events"))):
            for each in faults:
                market.fault(each)
            placing = asyncio.create_task(asyncio.to_thread(rig.try_place, f"a{number}", 100, 100, instrument=spread))
            await asyncio.to_thread(wait_for, "it trades", lambda: len(market.log("order_filled")) > 2 * number)
            market.heal()
            if "drop_acks" in faults:
                market.tell("POST", "/kill", target="all")
            await placing
            wait_for("the fill is known", lambda: len(fees()) > number)
            expect(0 < fees()[0] and abs(fees()[-1] - fees()[0]) < fees()[0] / 10, f"with {faults}: {fees()}")
        await other.wire.close()
