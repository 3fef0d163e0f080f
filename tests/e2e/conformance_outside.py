"""Conformance: what an account holds outside its pools, and what the trades of others do to the keys."""
import contextlib
from decimal import Decimal

from conformance_rig import Rig, Simulator, scenario
from conformance_strategies import place
from gateway_rig import eventually
from real_cluster import TOKYO
from real_processes import expect, wait_for


@contextlib.contextmanager
def with_a_person(binaries, venue, is_cluster=False, **orders):
    """A rig whose nodes do not run yet, and a function that trades so many lots on its account past them."""
    with (Simulator(binaries, venue, {}) as market, Rig(binaries, venue, market, False) as person,
          Rig(binaries, venue, market, is_cluster) as rig):
        person.exchange["connections"] = [{"name": "person"}]
        person.start_all()
        rig.exchange["orders"] = {**rig.exchange.get("orders", {}), **orders}
        names = (f"hand-{number}" for number in range(100))

        def by_hand(lots):
            name = next(names)
            person.place(name, None, abs(lots), side="buy" if lots > 0 else "sell", connection="person")
            person.wait_for_order(name, "filled", abs(lots))
        yield rig, by_hand


def rows_of(rig):
    """The lots of each key, of the pool and of outside."""
    shown = rig.insist("GET", "/accounts")[1]
    rows = {each["name"]: row["size"] for each in shown["keys"] + shown["pools"] for row in each["positions"]}
    rows.update({"outside": row["size"] for account in shown["accounts"] for row in account["outside"]})
    return {name: Decimal(size) / rig.venue.lot for name, size in rows.items() if Decimal(size)}


def wait_for_rows(rig, **rows):
    seen = []

    def agree():
        seen[:] = [rows_of(rig)]
        return seen == [rows]
    wait_for(("the rows are", rows, "and not", seen), agree)


async def long_strategy(rig, lots):
    socket = await rig.strategy("maker", f"--pool orders --max-position {lots * rig.venue.lot}")
    await socket.call("orders.subscribe")
    await place(socket, rig.venue, "long", None, lots)
    await socket.notice("fill", lambda each: Decimal(each["fill"]["position"]) == lots * rig.venue.lot)
    return socket


async def close_by_hand(binaries, venue, is_cluster):
    with with_a_person(binaries, venue, is_cluster) as (rig, by_hand):
        rig.start_all()
        socket = await long_strategy(rig, 3)
        by_hand(-3)
        told = await socket.notice("position")
        expect((told["cause"], told["certain"], told["reduce_only"], Decimal(told["size"]))
               == ("difference", False, False, 3 * venue.lot), f"the strategy is told {told}")
        wait_for_rows(rig, maker=3, orders=3, outside=-3)
        expect("orders.shared_account" in str(rig.events("position_uncertain")), "no event names the remedy")
        expect("uncertain    key maker" in rig.ask(TOKYO, "status")[1], "the status does not name the position")
        offer = {"instrument": venue.instrument, "side": "sell", "price": "70000"}
        await socket.refused("limit_position", "order.place", **offer, amount=str(4 * venue.lot))
        await socket.call("order.place", **offer, id="fits", amount=str(3 * venue.lot))
        await socket.call("order.cancel", id="fits")
        for scope in ("--key maker", ""):
            setting = f"position set {venue.instrument} 0 --pool orders {scope} --price 60000 --reason closed".split()
            await eventually("it is set", lambda words=setting: rig.ask(TOKYO, *words)[0] == 0)
        told = await socket.notice("position", lambda each: each["cause"] == "set")
        expect((told["certain"], told["size"]) == (True, "0"), f"then it is told {told}")
        wait_for_rows(rig)
        held = rig.get("/accounts")["keys"][0]["positions"]
        expect(all(row["exact"] for row in held), f"a price was given, and the profit is inexact: {held}")


@scenario(needs=lambda venue: venue.has_positions)
async def a_close_by_hand_is_told_and_limits_hold_for_both_sizes(binaries, venue):
    await close_by_hand(binaries, venue, False)


@scenario(needs=lambda venue: venue.has_positions)
async def a_close_by_hand_is_told_in_a_pool(binaries, venue):
    await close_by_hand(binaries, venue, True)


@scenario(needs=lambda venue: venue.has_positions)
async def a_trade_by_others_comes_out_of_the_keys_of_an_exclusive_account(binaries, venue):
    with with_a_person(binaries, venue, exclusive_account=True) as (rig, by_hand):
        rig.start_all()
        socket = await long_strategy(rig, 3)
        by_hand(-1)
        told = await socket.notice("position")
        expect((told["cause"], told["reduce_only"], Decimal(told["change"]), Decimal(told["size"]))
               == ("difference", True, -venue.lot, 2 * venue.lot), f"the strategy is told {told}")
        wait_for_rows(rig, maker=2, orders=2)


@scenario(needs=lambda venue: venue.has_positions)
async def trades_on_a_shared_account_stay_outside(binaries, venue):
    with with_a_person(binaries, venue, shared_account=True, exclusive_account=False) as (rig, by_hand):
        if venue.simulator == "binance":
            rig.exchange["cancel_on_disconnect"] = False
        rig.start_all()
        await long_strategy(rig, 3)
        by_hand(-5)
        wait_for_rows(rig, maker=3, orders=3, outside=-5)
        expect(not rig.events("position_uncertain"), "a position is uncertain")
        rig.kill()
        rig.start_all()
        wait_for_rows(rig, maker=3, orders=3, outside=-5)


@scenario(needs=lambda venue: venue.has_positions)
def an_operator_closes_an_earlier_holding(binaries, venue):
    with with_a_person(binaries, venue) as (rig, by_hand):
        by_hand(5)
        rig.start_all()
        wait_for_rows(rig, outside=5)
        rig.place("close", None, 3, side="sell", reduce_only=True)
        wait_for_rows(rig, outside=2)
        expect("outside its pools" in rig.ctl("account show"), "cafctl hides the rest")
        rig.place("short", None, 1, side="sell")
        wait_for_rows(rig, orders=-1, outside=2)
