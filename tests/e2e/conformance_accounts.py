"""Accounts and sites as they come: their modes, their hosts and their symbols."""
import asyncio
import contextlib
import dataclasses
import time
from decimal import Decimal

from conformance_rig import FAR, Rig, Simulator, exchange_entry, prepared, scenario, trading
from conformance_venues import VENUES
from real_cluster import FRANKFURT, TOKYO
from real_processes import expect, failed, wait_for


def at(*simulators):
    return lambda venue: venue.simulator in simulators


def is_okx_spot(venue):
    return venue.entry.get("okx", {}).get("market") == "spot"


def set_orders(rig, **keys):
    rig.exchange["orders"] = {**rig.exchange.get("orders", {}), **keys}


def trade_a_round(rig, market):
    """Several orders are placed, and then edited, filled and cancelled."""
    lot = rig.venue.lot
    for number in range(3):
        rig.place(f"o{number}", FAR + number, lots=2)
    rig.edit("o0", price=FAR - 1)
    market.fill(FAR - 1, lot)
    rig.wait_for_order("o0", "open", 1)
    rig.cancel("o0")
    market.wait_for_book((FAR + 1, 2 * lot), (FAR + 2, 2 * lot))
    rig.ctl("order cancel --all")
    market.wait_for_book()


@scenario(is_basic=True, needs=at("bybit"))
def orders_go_by_rest_where_the_socket_is_missing(binaries, venue):
    with trading(binaries, venue, has_trade_socket=False) as (rig, market):
        trade_a_round(rig, market)
        expect("orders.by_rest" in str(rig.events("upkeep_failed")), "nothing says that orders go by REST")


@scenario(is_basic=True, needs=at("okx"))
def orders_by_rest_need_no_instrument_code(binaries, venue):
    with prepared(binaries, venue, listed_code_offset=1000) as (rig, market):
        set_orders(rig, by_rest=True)
        rig.start_all()
        trade_a_round(rig, market)
        market.fault("reject_next", count=1, params={"code": 51008})
        rig.refused("no_funds", "dear")


@scenario(needs=at("bybit", "okx"))
def an_order_by_rest_that_got_no_answer_is_found(binaries, venue):
    with prepared(binaries, venue) as (rig, market):
        set_orders(rig, by_rest=True)
        rig.start_all()
        market.fault("drop_acks", count=1)
        rig.try_place("a")
        rig.wait_for_order("a", "open")
        rig.expect_placed(1)


@scenario(is_basic=True, needs=is_okx_spot)
def spot_is_traded_at_every_account_level(binaries, venue):
    for level in (1, 2, 3, 4):
        with trading(binaries, venue, account_level=level) as (rig, market):
            rig.place("a")
            market.wait_for_book((FAR, venue.lot))


@scenario(is_basic=True, needs=is_okx_spot)
def auto_borrow_needs_consent(binaries, venue):
    with prepared(binaries, venue, account_level=3, auto_borrow=True) as (rig, _):
        rig.start()
        wait_for("the login is refused", lambda: "okx.trade_mode: cross" in str(rig.events("refused")))
    with prepared(binaries, venue, account_level=3, auto_borrow=True) as (rig, _):
        rig.exchange["okx"] = {"market": "spot", "trade_mode": "cross"}
        rig.start_all()
        rig.place("a")
        expect("borrows" in str(rig.events("upkeep_failed")), "nothing warns of the borrowing")
        rig.expect_placed(1)


@scenario(needs=at("bybit"))
def a_pre_market_contract_is_listed(binaries, venue):
    with trading(binaries, venue, pre_market=venue.instrument) as (rig, market):
        async def is_listed():
            return venue.instrument in str(await (await rig.strategy(f"k{time.monotonic_ns()}")).call("instruments"))
        wait_for("the list is read", lambda: rig.try_place(f"x{time.monotonic_ns()}", instrument="NONE")[1]
                 ["error"]["message"].startswith("the exchange lists no"))
        expect(asyncio.run(is_listed()), "strategies do not see it")
        trade_a_round(rig, market)


@scenario(needs=at("bybit", "okx", "binance"))
def an_account_does_not_trade_with_itself(binaries, venue):
    def is_taker_prevented():
        return "self_trade" in str(rig.request("GET", "/orders/taker")[1])
    for rule, maker in (("usual", "cancelled"), ("cancel_taker", "open"), ("cancel_both", "cancelled")):
        with prepared(binaries, venue) as (rig, _):
            set_orders(rig, self_trade=rule)
            rig.start_all()
            rig.place("maker", 59_700)
            rig.try_place("taker", 59_700, side="sell", lots=10_000)  # through all other bids
            if rule != "usual":
                wait_for("the taker is cancelled", is_taker_prevented)
            rig.wait_for_order("maker", maker)
            expect(is_taker_prevented() == (rule != "usual"), f"the taker with {rule}")


@scenario(needs=at("binance"))
def a_symbol_in_chinese_is_traded(binaries, venue):
    name = "测试USDT"
    with trading(binaries, dataclasses.replace(venue, instrument=name, lot=Decimal(1)),
                 lists_chinese_symbol=True) as (rig, market):
        rig.place("a", 2000, lots=2)
        rig.edit("a", price=2001)
        rig.kill()
        market.fill(2001, 1)
        rig.start_all()
        rig.wait_for_order("a", "open", 1)
        rig.ctl(f"limit set --pool orders --instrument {name} --max-amount 2")
        rig.refused("limit_amount", "b", 2000, lots=3)
        for pasted in (name + "\u200b", "BTC\u2011USDT", "BTCUSDT\u00a0"):
            expect(rig.try_place("c", instrument=pasted)[0] == 400, f"{pasted!r} is taken for a name")
        rig.ctl(f"order cancel --all --instrument {name}")
        market.wait_for_book()


def expect_start_refused(rig, words):
    rig.kill()
    with contextlib.suppress(failed):
        rig.start()
    process = rig.processes[rig.by]
    expect(process.poll() not in (None, 0) and words in rig.log(rig.by), "the node has started in another category")


@scenario(needs=lambda venue: venue.entry.get("bybit") == {"category": "linear"})
def a_position_is_not_taken_to_another_category(binaries, venue):
    def push(category, code):
        rig.exchange["bybit"] = {"category": category}
        return rig.ctl(f"config apply {rig.write('pushed.yaml', rig.config)} --force", code)

    with trading(binaries, venue) as (rig, _):
        rig.place("long", None)
        rig.wait_for_order("long", "filled", 1)
        expect("has a position in bybit linear" in push("spot", 1), "the push does not say why it is refused")
        rig.exchange["connections"] = [{"name": "renamed"}]
        expect_start_refused(rig, "has a position in bybit linear")
        rig.exchange.update(connections=[{"name": "orders"}], bybit={"category": "linear"})
        rig.start_all()
        rig.place("close", None, side="sell")
        rig.wait_for_order("close", "filled", 1)
        push("spot", 0)


@scenario(needs=lambda venue: venue.entry.get("okx", {}).get("market") == "swap")
def a_position_in_another_margin_mode_is_not_flat(binaries, venue):
    isolated = {"market": "swap", "trade_mode": "isolated"}
    with trading(binaries, venue) as (rig, market):
        rig.place("long", None)
        rig.wait_for_order("long", "filled", 1)
        rig.exchange["okx"] = isolated
        said = rig.ctl(f"config apply {rig.write('pushed.yaml', rig.config)}", 1)
        expect("isolated margin" in " ".join(said.split()), "the push does not say why it is refused")
        rig.kill()
        with Rig(binaries, venue, market, False) as other:
            other.exchange["okx"] = isolated
            other.start_all()
            said = other.ctl("flatten --all --account", 1)
            expect("another margin mode" in " ".join(said.split()), said)
        rig.exchange["okx"] = venue.entry["okx"]
        rig.start_all()


NO_POOL = [{"name": "public", "auth": {"method": "none"}}]


def push_exchange(rig, code, **changes):
    rig.exchange.update(changes)
    return " ".join(rig.ctl(f"config apply {rig.write('pushed.yaml', rig.config)} --cluster", code).split())


@scenario(needs=lambda venue: venue.entry.get("bybit") == {"category": "linear"})
def a_removed_pool_does_not_return_in_another_category(binaries, venue):
    with trading(binaries, venue, is_cluster=True) as (rig, _):
        pool = rig.exchange["connections"][0]
        rig.place("long", None)
        rig.wait_for_order("long", "filled", 1)
        push_exchange(rig, 0, connections=NO_POOL)
        for name in "orders", "renamed":
            said = push_exchange(rig, 1, bybit={"category": "spot"}, connections=[{**pool, "name": name}])
            expect("the removed pool orders has a position in bybit linear" in said, said)
        push_exchange(rig, 0, bybit={"category": "linear"}, connections=[pool])
        rig.wait_until_ready()


@scenario(needs=lambda venue: venue.entry.get("bybit") == {"category": "linear"})
def a_position_that_was_only_set_keeps_its_category(binaries, venue):
    with trading(binaries, venue, is_cluster=True) as (rig, _):
        pool = rig.exchange["connections"][0]
        setting = f"position set {venue.instrument} 1 --pool orders --price 60000 --reason earlier".split()
        wait_for("the position is set", lambda: rig.ask(TOKYO, *setting)[0] == 0)
        push_exchange(rig, 0, connections=NO_POOL)
        said = push_exchange(rig, 1, bybit={"category": "spot"}, connections=[pool])
        expect("the removed pool orders has a position in bybit linear" in said, said)


@scenario(needs=lambda venue: venue.simulator == "binance")
def a_removed_pool_does_not_return_at_another_venue(binaries, venue):
    bybit = VENUES["bybit-linear"]
    with trading(binaries, venue, is_cluster=True) as (rig, _), Simulator(binaries, bybit, {}) as other:
        pool = rig.exchange["connections"][0]
        rig.place("long", None)
        rig.wait_for_order("long", "filled", 1)
        push_exchange(rig, 0, connections=NO_POOL)
        rig.exchange.clear()
        said = push_exchange(rig, 1, **exchange_entry("first", bybit, other, [pool]))
        expect("the removed pool orders has a position in binance" in said, said)


@scenario(needs=lambda venue: venue.entry.get("bybit") == {"category": "linear"})
def a_node_that_was_away_follows_a_pool_to_another_category(binaries, venue):
    with trading(binaries, venue, is_cluster=True) as (rig, _):
        pool = rig.exchange["connections"][0]
        rig.kill(FRANKFURT)
        wait_for("the node is missed", lambda: "1 not up" in rig.ask(TOKYO, "status")[1])
        push_exchange(rig, 0, bybit={"category": "spot"})
        rig.place("coins", None)
        rig.wait_for_order("coins", "filled", 1)
        rig.exchange["bybit"] = {"category": "linear"}  # its own file is as it was
        rig.start(FRANKFURT)
        wait_for("it is ready", lambda: rig.call(FRANKFURT, "GET", "/readyz")[0] == 200)
        push_exchange(rig, 0, bybit={"category": "spot"}, connections=[{**pool, "count": 2}])


@scenario(needs=lambda venue: venue.entry.get("bybit") == {"category": "linear"})
def a_pool_does_not_start_in_another_category(binaries, venue):
    with trading(binaries, venue, is_cluster=True) as (rig, _):
        rig.exchange["bybit"] = {"category": "spot"}
        expect_start_refused(rig, "may have a position in bybit linear")
        rig.exchange["bybit"] = {"category": "linear"}
        rig.start()
        rig.wait_until_ready()
