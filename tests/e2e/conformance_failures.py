"""Conformance: whatever is lost, each order is placed once and each fill is told once."""
import shutil
from decimal import Decimal

from conformance_rig import FAR, prepared, scenario, trading
from real_cluster import ALL
from real_processes import expect, wait_for


def expect_recovered(rig, before, *orders):
    """The orders rest again: the same ones as `before`, unless the exchange cancels those of a lost connection."""
    market = rig.market
    if rig.venue.ends_with_connection:
        wait_for("the old orders are gone", lambda: not set(before) & set(market.book()))
    market.wait_for_book(*orders)
    expect(rig.venue.ends_with_connection or set(market.book()) <= set(before), "an order was placed again")


@scenario()
def a_lost_answer_makes_one_order(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        for name, price, faults in (("a", FAR, ["drop_acks"]), ("b", FAR + 1, ["drop_acks", "lose_events"])):
            for fault in faults:
                market.fault(fault, count=1)
            expect(rig.try_place(name, price)[0] in (200, 202), "an order that may rest is called refused")
            rig.wait_for_order(name, "open")
        expect(len(market.log("reply_dropped")) == 2, "the fault has not struck")
        market.wait_for_book((FAR, venue.lot), (FAR + 1, venue.lot))
        rig.expect_placed(2)


@scenario()
def an_order_that_never_arrived_is_placed_once(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        rig.place("before", FAR - 1)
        market.fault("freeze")
        expect(rig.try_place("a")[0] == 202, "an order without an answer is not in doubt")
        market.fault("close", params={"how": "rst"})
        market.heal()
        rig.wait_for_order("a", "open")
        market.wait_for_book((FAR - 1, venue.lot), (FAR, venue.lot))
        rig.expect_placed(2 + venue.ends_with_connection)


@scenario(needs=lambda venue: venue.late_edit_failure)
def an_edit_that_fails_after_it_was_taken_changes_nothing(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        rig.place("a")
        market.fault(**venue.late_edit_failure, count=1)
        status, answer = rig.insist("PATCH", "/orders", {"id": "a", "price": str(FAR + 1)})
        expect(status != 200, f"the edit is called done: {answer}")
        expect(Decimal(rig.wait_for_order("a", "open")["price"]) == FAR, "the node shows the new price")
        market.wait_for_book((FAR, venue.lot))
        rig.edit("a", price=FAR + 2)
        market.wait_for_book((FAR + 2, venue.lot))


@scenario(needs=lambda venue: venue.unknown_answer)
def an_unknown_outcome_makes_one_order(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        market.fault(**venue.unknown_answer, count=2)
        for name, price, state, filled in (("rests", FAR, "open", 0), ("fills", None, "filled", 1)):
            expect(rig.try_place(name, price)[0] in (200, 202), "an order that was carried out is called refused")
            rig.wait_for_order(name, state, filled)
        wait_for("the fault is used up", lambda: not market.ask("/faults"))
        rig.expect_placed(2)


@scenario()
def lost_and_doubled_news_make_each_fill_once(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        rig.place("a", lots=3)
        for filled, fault in enumerate(("duplicate_events", "lose_events"), 1):
            market.fault(fault)
            market.fill(FAR, venue.lot)
            rig.wait_for_order("a", "open", filled)
            market.heal()
        market.wait_for_book((FAR, venue.lot))


@scenario(is_basic=True)
def orders_outlive_a_dropped_connection(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        rig.place("a", lots=3)
        rig.place("bound", FAR - 1, after_loss="cancel")
        before = market.book()
        market.fault("mute")
        market.fill(FAR, venue.lot)
        market.fault("close", params={"how": "rst"})
        market.heal()
        expect_recovered(rig, before, (FAR, 2 * venue.lot))
        rig.wait_for_order("a", "open", 1)
        rig.wait_for_order("bound", "cancelled")
        rig.expect_placed(2 + venue.ends_with_connection)


@scenario(is_basic=True)
def orders_outlive_a_killed_node(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        rig.place("a", lots=3)
        rig.place("whole", FAR + 1)
        before = market.book()
        market.fault("mute")
        market.fill(FAR, venue.lot)
        market.fill(FAR + 1, venue.lot)
        rig.kill()
        market.heal()
        rig.start_all()
        expect_recovered(rig, before, (FAR, 2 * venue.lot))
        rig.wait_for_order("whole", "filled", 1)
        rig.wait_for_order("a", "open", 1)
        rig.edit("a", price=FAR - 1)
        market.wait_for_book((FAR - 1, 2 * venue.lot))
        rig.expect_placed(2 + venue.ends_with_connection)


@scenario(needs=lambda venue: venue.page)
def more_orders_than_a_page_holds_are_all_adopted(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        prices = range(FAR, FAR + venue.page + 10)
        for price in prices:
            rig.place(f"o{price}", price)
        before = market.book()
        rig.kill()
        rig.start_all()
        for price in prices:
            rig.wait_for_order(f"o{price}", "open")
        expect_recovered(rig, before, *((price, venue.lot) for price in prices))
        rig.request("DELETE", "/orders?all=true")
        market.wait_for_book()


@scenario(is_basic=True, needs=lambda venue: venue.cheap_lot)
def a_remainder_too_small_is_dropped(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        instrument, rest = venue.cheap_lot
        rig.place("a", instrument=instrument, amount=str(venue.lot + rest))
        market.fill(FAR, venue.lot)
        rig.wait_for_order("a", "open", 1)
        market.tell("POST", "/market", action="cancel", order_id=market.book()[0], reason="cancel_on_disconnect")
        wait_for("the node gives it up", lambda: rig.events("order_dropped"))
        rig.wait_for_order("a", "cancelled", 1)
        expect(not market.log("order_rejected"), "the exchange was asked for it")
        rig.expect_placed(1)


@scenario(needs=lambda venue: venue.dead_man_switch)
def a_dead_man_switch_must_be_confirmed(binaries, venue):
    with prepared(binaries, venue) as (rig, _):
        rig.exchange["cancel_on_disconnect"] = True
        rig.start()
        wait_for("the connection is refused", lambda: rig.events("refused"))
        expect(rig.request("POST", "/orders", rig.order_body("a"))[0] >= 400, "it trades without the switch")
        rig.expect_placed(0)


@scenario(needs=lambda venue: venue.dead_man_switch)
def what_a_dead_man_switch_cancels_is_restored(binaries, venue):
    with prepared(binaries, venue, **venue.dead_man_switch) as (rig, market):
        rig.exchange["cancel_on_disconnect"] = True
        rig.start_all()
        rig.place("a", lots=2)
        market.fill(FAR, venue.lot)
        rig.kill()
        market.wait_for_book()
        rig.start_all()
        market.wait_for_book((FAR, venue.lot))
        rig.wait_for_order("a", "open", 1)
        rig.expect_placed(2)


@scenario()
def a_pool_outlives_a_node(binaries, venue):
    with trading(binaries, venue, is_cluster=True) as (rig, market):
        rig.place("a", lots=3, connection="orders-1")
        rig.place("bound", FAR - 1, connection="orders-1", after_loss="cancel")
        market.fill(FAR, venue.lot)
        before, victim = market.book(), rig.get("/pools/orders")["connections"][0]["node"]
        rig.by = next(name for name in ALL if name != victim)
        rig.kill(victim)
        expect_recovered(rig, before, (FAR, 2 * venue.lot))
        rig.wait_for_order("bound", "cancelled")
        rig.wait_for_order("a", "open", 1)
        rig.wait_until_ready()
        rig.edit("a", price=FAR + 1)
        market.wait_for_book((FAR + 1, 2 * venue.lot))
        market.fill(FAR + 1, 2 * venue.lot)
        rig.wait_for_order("a", "filled", 3)
        rig.expect_placed(2 + venue.ends_with_connection)


@scenario(needs=lambda _: shutil.which("microsocks"))
def all_goes_through_the_proxy(binaries, venue):
    with prepared(binaries, venue) as (rig, market):
        proxy = rig.add_proxy("socks5")
        rig.config["egress"] = {"share_percent": 100, "proxies": [proxy.entry()]}
        rig.start_all()
        rig.place("a", lots=2)
        before = market.book()
        market.fault("close", params={"how": "rst"})
        wait_for("the loss is seen", lambda: rig.events("link_closed"))
        expect_recovered(rig, before, (FAR, 2 * venue.lot))
        rig.edit("a", price=FAR + 1)
        expect(Decimal(rig.ticker()["mark"]) > 0, "no prices come")
        expect(rig.balances(), "the account cannot be read")
        expect(list(market.addresses()) == [proxy.address], f"the exchange has seen {list(market.addresses())}")
