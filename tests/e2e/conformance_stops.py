"""Conformance: stops rest at the exchange, outlive their node, and fire once."""
import contextlib
import dataclasses
import shutil
from decimal import Decimal

from conformance_rig import FAR, prepared, reason_of, scenario
from real_cluster import ALL
from real_processes import expect, wait_for

START, TRIGGER, BELOW = 60_000, 59_500, 59_400
stop_scenario = scenario(is_basic=True, needs=lambda venue: venue.has_positions)
replacing_scenario = scenario(needs=lambda venue: venue.simulator == "binance")


def move(rig, price):
    rig.market.tell("POST", "/market", action="price", instrument=rig.venue.instrument, price=str(price),
                    liquidity=str(100 * rig.venue.lot))


def stop(rig, name, trigger_price=TRIGGER, price=None, **more):
    return rig.place(name, price, side="sell", trigger_price=str(trigger_price), protective=True, **more)


def wait_for_stops(market, *triggers):
    def agrees():
        seen[:] = sorted(Decimal(str(each["trigger_price"])) for each in market.ask("/orders")
                         if "trigger_price" in each)
        return seen == sorted(triggers)
    seen = []
    wait_for(("the exchange has stops at", triggers, "and not", seen), agrees)


def expect_closed_by(rig, name):
    expect(rig.wait_for_order(name, "filled", 1)["fired"], "the stop is not shown as fired")
    expect(len(fired := rig.market.log("stop_fired")) == 1, f"not one stop has fired: {fired}")
    fills, traded = rig.market.log("order_filled"), {}
    for each in fills:  # an order trades in parts if the market's best order is smaller
        order = each["side"], each["order_id"]
        traded[order] = traded.get(order, 0) + Decimal(each["fill_amount"])
    lot = rig.venue.lot
    expect([(side, amount) for (side, _), amount in traded.items()] == [("buy", lot), ("sell", lot)],
           f"the fills are not one entry and one exit of a lot each: {fills}")


def wait_for_alarm(rig, words):
    rig.allowed_alarms = ("order_alarm",)
    wait_for(("an alarm says", words), lambda: words in str(rig.events("order_alarm", rig.by)))


@contextlib.contextmanager
def holding(binaries, venue, is_cluster=False, entry=None, **settings):
    """A rig that is long by one lot, at a mark price that stays until it is moved."""
    with prepared(binaries, venue, is_cluster, **settings) as (rig, market):
        rig.exchange.update(entry or {})
        move(rig, START)
        rig.start_all()
        rig.place("entry", None)
        rig.wait_for_order("entry", "filled", 1)
        yield rig, market


@stop_scenario
def a_stop_is_edited_and_fires_once(binaries, venue):
    with holding(binaries, venue) as (rig, market):
        rig.refused("trigger_passed", "wrong", None, side="sell", trigger_price=str(START + 500))
        stop(rig, "loss", TRIGGER - 500)
        stop(rig, "profit", START + 500, START + 490, trigger="take_profit", trigger_by="last")
        rig.edit("loss", trigger_price=TRIGGER)
        rig.edit("profit", trigger_price=START + 600, price=START + 590)
        wait_for_stops(market, TRIGGER, START + 600)
        rig.cancel("profit")
        expect(not rig.wait_for_order("profit", "cancelled")["fired"], "a cancelled stop is shown as fired")
        wait_for_stops(market, TRIGGER)
        move(rig, BELOW)
        expect_closed_by(rig, "loss")


@stop_scenario
def an_edit_to_the_wrong_side_leaves_the_stop(binaries, venue):
    with holding(binaries, venue) as (rig, market):
        stop(rig, "loss")
        answer = rig.insist("PATCH", "/orders", {"id": "loss", "trigger_price": str(START + 500)})[1]
        expect(reason_of(answer) == "trigger_passed", f"the edit is not refused for its trigger: {answer}")
        wait_for_stops(market, TRIGGER)
        move(rig, BELOW)
        expect_closed_by(rig, "loss")


@stop_scenario
def a_fired_limit_stop_goes_on_as_an_order(binaries, venue):
    with holding(binaries, venue) as (rig, market):
        stop(rig, "loss", price=TRIGGER)
        rig.kill()
        move(rig, BELOW)
        rig.start_all()
        wait_for("it has fired", lambda: rig.wait_for_order("loss", "open")["fired"])
        wait_for_alarm(rig, "a protective stop has fired")
        rig.edit("loss", price=TRIGGER - 10)
        market.fill(TRIGGER - 10, venue.lot)
        expect_closed_by(rig, "loss")


@stop_scenario
def a_stop_outlives_cancel_on_disconnect(binaries, venue):
    """Bybit's switch takes stops too, so there the stop has to come back."""
    entry = {"cancel_on_disconnect": True, **venue.cancel_timer}
    with holding(binaries, venue, entry=entry, **venue.dead_man_switch) as (rig, market):
        stop(rig, "loss", TRIGGER - 500)
        rig.edit("loss", trigger_price=TRIGGER)
        rig.place("quote", FAR, after_loss="leave")
        placed = len(market.log("stop_placed"))
        rig.kill()
        wait_for("the quote is cancelled", lambda: market.log("order_cancelled"))
        wait_for_stops(market, *([] if venue.dead_man_switch else [TRIGGER]))
        rig.start_all()
        rig.wait_for_order("loss", "untriggered")
        expect(len(market.log("stop_placed")) == placed + bool(venue.dead_man_switch), "the stop is not adopted")
        move(rig, BELOW)
        expect_closed_by(rig, "loss")


@stop_scenario
def a_stop_fires_while_its_node_is_down(binaries, venue):
    with holding(binaries, venue) as (rig, market):
        stop(rig, "loss")
        stop(rig, "late", TRIGGER - 200)
        stop(rig, "far", FAR)
        rig.kill()
        move(rig, BELOW)
        move(rig, BELOW - 200)
        rig.start_all()
        expect_closed_by(rig, "loss")
        late = rig.wait_for_order("late", "cancelled")
        if venue.simulator == "binance":  # only its stream says why a stop has failed, and the node does not guess
            wait_for_alarm(rig, "has ended unasked (REJECTED)")
        else:
            expect(late["cancel_reason"] == "reduce_only", f"a stop without a position has ended otherwise: {late}")
        rig.cancel("far")
        rig.wait_for_order("far", "cancelled")
        expect(len(market.log("stop_placed")) == 3, "a stop was placed again")


@stop_scenario
def a_stop_fires_during_a_takeover(binaries, venue):
    with holding(binaries, venue, is_cluster=True) as (rig, _):
        stop(rig, "loss", connection="orders-1")
        victim = rig.get("/pools/orders")["connections"][0]["node"]
        rig.by = next(name for name in ALL if name != victim)
        rig.kill(victim)
        move(rig, BELOW)
        expect_closed_by(rig, "loss")
        return rig.market.log("order_filled")


@scenario(is_basic=True, needs=lambda venue: venue.entry.get("bybit") == {"category": "inverse"})
def a_stop_that_trades_in_parts_during_a_takeover_counts_each_once(binaries, venue):
    fills = a_stop_fires_during_a_takeover(binaries, dataclasses.replace(venue, lot=Decimal(600)))  # makers quote 500
    expect(sum(each["side"] == "sell" for each in fills) > 1, f"the stop has traded in one part: {fills}")


@stop_scenario
def a_lost_answer_makes_one_stop(binaries, venue):
    with holding(binaries, venue) as (rig, market):
        market.fault("drop_acks", count=1)
        market.fault("lose_events", count=1)
        status, answer = rig.try_place("loss", None, side="sell", trigger_price=str(TRIGGER))
        expect(status in (200, 202) and market.log("reply_dropped"), f"the answer was not lost: {answer}")
        rig.wait_for_order("loss", "untriggered")
        expect(len(market.log("stop_placed")) == 1, "the stop was placed again")


@stop_scenario
def a_mass_cancel_leaves_a_protective_stop(binaries, venue):
    entry = {"orders": {**venue.entry.get("orders", {}), "exclusive_account": True}}
    with holding(binaries, venue, entry=entry) as (rig, market):
        stop(rig, "loss")
        rig.place("ordinary", None, side="sell", trigger_price=str(FAR))
        for number in range(3):
            rig.place(f"quote-{number}", FAR - number)
        rig.ctl("order cancel --all")
        wait_for("one order is left", lambda: len(market.ask("/orders")) == 1)
        wait_for_stops(market, TRIGGER)
        expect(len(market.log("stop_cancelled")) == 1, "the protective stop was away")


@stop_scenario
def a_stop_from_after_a_copy_of_the_state_is_adopted(binaries, venue):
    with holding(binaries, venue) as (rig, market):
        state, copy = rig.plan.folder / rig.by, rig.plan.folder / "copy"
        rig.kill()
        shutil.copytree(state, copy)
        rig.start_all()
        label = stop(rig, "loss")["label"]
        rig.kill()
        shutil.rmtree(state)
        copy.rename(state)
        rig.start_all()
        wait_for_alarm(rig, "put back from a copy")
        rig.wait_for_order(label, "untriggered")
        move(rig, BELOW)
        expect_closed_by(rig, label)


@replacing_scenario
def a_stop_comes_back_after_refusals(binaries, venue):
    with holding(binaries, venue) as (rig, market):
        stop(rig, "loss")
        market.fault("reject_next", count=3, params={"method": "algoOrder.place", "code": -2019})
        status, answer = rig.insist("PATCH", "/orders", {"id": "loss", "trigger_price": str(FAR)})
        expect(status >= 400 and "old terms" in str(answer), f"the edit is not refused: {answer}")
        wait_for_alarm(rig, "keeps trying")
        wait_for_stops(market, TRIGGER)


@replacing_scenario
def an_unanswered_cancel_of_an_edit_raises_no_alarm(binaries, venue):
    with holding(binaries, venue) as (rig, market):
        stop(rig, "loss")
        market.fault("unknown_outcome", count=1)
        market.fault("lose_events", count=1)
        # A look-up that lags still shows the stop. The edit is refused then, and the old stop comes back.
        status, answer = rig.insist("PATCH", "/orders", {"id": "loss", "trigger_price": str(FAR)})
        expect(status == 200 or "keeps its old terms" in str(answer), f"the edit has no outcome: {answer}")
        wait_for("the stop is placed again", lambda: len(market.log("stop_placed")) == 2)
        wait_for_stops(market, FAR if status == 200 else TRIGGER)
