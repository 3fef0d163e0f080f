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


def move_price(rig, price):
    rig.market.tell("POST", "/market", action="price", instrument=rig.venue.instrument, price=str(price),
                    liquidity=str(100 * rig.venue.lot))


def net_of(rig, scope):
    """Of the only key or pool that has a position."""
    nets = [each["profit"]["net"] for each in rig.insist("GET", "/accounts")[1][scope] if each["positions"]]
    return nets[0] if len(nets) == 1 else None


async def rename(binaries, venue, is_cluster):
    with with_a_person(binaries, venue, is_cluster) as (rig, _):
        move_price(rig, 60_000)
        rig.start_all()
        socket = await rig.strategy("maker", "")
        await place(socket, venue, "long", None, 3)
        wait_for_rows(rig, maker=3, orders=3)
        rig.ctl(f"limit set --pool orders --max-position {3 * venue.lot}")
        rig.ctl("halt --pool orders --reason renaming")
        before = wait_for("the profit is known", lambda: net_of(rig, "pools"))
        for name in rig.names:
            rig.kill(name)
        rig.exchange["connections"][0]["name"] = "renamed"
        for name in rig.names:
            rig.start(name)
        wait_for_rows(rig, maker=3, renamed=3)
        wait_for("the profit has moved too", lambda: net_of(rig, "pools") == net_of(rig, "keys") == before)
        wait_for("an event tells of the move", lambda: any(rig.events("positions_moved", name) for name in rig.names))
        rig.refused("halted", "early", connection="renamed")
        rig.ctl("resume --pool renamed")
        rig.refused("limit_position", "more", connection="renamed")
        rig.ctl("flatten --key maker --reason renamed")
        wait_for_rows(rig)
        sold = [fill for fill in rig.market.log("order_filled") if fill["side"] == "sell"]
        expect(sum(Decimal(fill["fill_amount"]) for fill in sold) == 3 * venue.lot, f"the flatten has sold {sold}")


@scenario(needs=lambda venue: venue.has_positions)
async def a_renamed_connection_keeps_its_positions(binaries, venue):
    await rename(binaries, venue, False)


@scenario(needs=lambda venue: venue.has_positions)
async def a_renamed_pool_keeps_its_positions(binaries, venue):
    await rename(binaries, venue, True)


@scenario(needs=lambda venue: venue.has_positions)
def a_position_stays_with_its_account_when_the_name_goes_to_another(binaries, venue):
    with Simulator(binaries, venue, {}) as market, Rig(binaries, venue, market, False) as rig:
        move_price(rig, 60_000)
        rig.start_all()
        rig.place("long", None, 3)
        wait_for_rows(rig, orders=3)
        rig.place("later")  # An order leaves only when the journal has all before it, and so the fill.
        rig.cancel("later")
        secret = {"from": "env", "name": "CONFORMANCE_OTHER_SECRET"}
        login = {**rig.exchange["auth"], "client_id": "sim-key-1", "client_secret": secret}
        rig.exchange["connections"] = [{"name": "orders", "account": "other", "auth": login}, {"name": "old"}]
        for _ in range(2):
            rig.kill()
            rig.start_all()
            wait_for_rows(rig, old=3)


@scenario(needs=lambda venue: venue.has_positions)
def the_wallet_shows_what_no_fill_tells(binaries, venue):
    def comparison():
        return next(iter(rig.insist("GET", "/accounts")[1]["accounts"][0]["wallet"]), {})

    with with_a_person(binaries, venue) as (rig, by_hand):
        move_price(rig, 60_000)
        rig.start_all()
        rig.place("long", None, 3)
        wait_for_rows(rig, orders=3)
        wait_for("the wallet is read", comparison)
        move_price(rig, 59_000)
        wait_for("both show the loss", lambda: Decimal((seen := comparison())["counted"]) < 0 and not seen["differs"])
        by_hand(20)
        by_hand(-20)
        wait_for("the fees of others are a difference", lambda: comparison()["differs"])
        expect("look for other trades" in rig.ctl("account show"), "cafctl hides the difference")


async def rename_with_a_stop(binaries, venue, is_cluster):
    with with_a_person(binaries, venue, is_cluster) as (rig, _):
        move_price(rig, 60_000)
        rig.start_all()
        socket = await rig.strategy("maker", "")
        await place(socket, venue, "long", None, 3)
        wait_for_rows(rig, maker=3, orders=3)
        await socket.call("order.place", instrument=venue.instrument, side="sell", amount=str(venue.lot),
                          trigger_price="59000", protective=True)
        rig.ctl(f"limit set --pool orders --max-position {3 * venue.lot}")
        for name in rig.names:
            rig.kill(name)
        rig.exchange["connections"][0]["name"] = "renamed"
        for name in rig.names:
            rig.start(name)
        wait_for_rows(rig, maker=3, renamed=3)
        rig.refused("limit_position", "more", connection="renamed")
        move_price(rig, 58_900)
        if is_cluster:  # only an owner writes a ledger, and that one has none
            wait_for_rows(rig, maker=3, renamed=3, outside=-1)
            wait_for("the key is told", lambda: rig.events("position_uncertain"))
        else:
            wait_for_rows(rig, maker=2, renamed=2)


@scenario(needs=lambda venue: venue.has_positions)
async def a_stop_of_a_renamed_connection_counts_when_it_fires(binaries, venue):
    await rename_with_a_stop(binaries, venue, False)


@scenario(needs=lambda venue: venue.has_positions)
async def a_stop_of_a_renamed_pool_counts_when_it_fires(binaries, venue):
    await rename_with_a_stop(binaries, venue, True)
