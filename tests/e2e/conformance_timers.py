"""Conformance: a timer at the exchange that cancels our orders unless it is set again."""
import contextlib
import time

from conformance_rig import FAR, prepared, scenario
from conformance_venues import TIMER_S
from real_cluster import ALL
from real_processes import expect, wait_for


def has_timer(venue):
    return venue.cancel_timer


@contextlib.contextmanager
def under_timer(binaries, venue, is_cluster=False):
    with prepared(binaries, venue, is_cluster) as (rig, market):
        rig.exchange.update(venue.cancel_timer)
        rig.start_all()
        yield rig, market


def outlast_timer(market):
    """Until the timer that runs now would have fired, and has been set again since."""
    over = time.monotonic() + TIMER_S
    wait_for("its time is over", lambda: time.monotonic() > over)
    count = len(market.log("cancel_timer_set"))
    wait_for("it is set again", lambda: len(market.log("cancel_timer_set")) > count)


@scenario(needs=has_timer)
def what_a_timer_cancels_after_a_kill_is_restored(binaries, venue):
    with under_timer(binaries, venue) as (rig, market):
        rig.place("a", lots=2)
        expect(market.log("cancel_timer_set"), "an order has left before the timer was set")
        market.fill(FAR, venue.lot)
        rig.kill()
        market.wait_for_book()
        rig.start_all()
        market.wait_for_book((FAR, venue.lot))
        rig.wait_for_order("a", "open", 1)
        rig.expect_placed(2)


@scenario(needs=has_timer)
def a_timer_that_fires_while_connected_is_a_loss(binaries, venue):
    with under_timer(binaries, venue) as (rig, market):
        rig.place("a")
        market.fault("http_error", params={"status": 502, "path": venue.timer_path})
        wait_for("the failed renewal is told", lambda: rig.events("upkeep_failed"))
        market.wait_for_book()
        expect(len(market.log("order_placed")) == 1, "an order has left without a timer")
        market.heal()
        market.wait_for_book((FAR, venue.lot))
        rig.wait_for_order("a", "open")
        rig.expect_placed(2)


@scenario(needs=has_timer)
def a_pool_whose_timer_cannot_be_set_is_not_healthy(binaries, venue):
    with under_timer(binaries, venue, is_cluster=True) as (rig, market):
        def connections():
            return {each["name"]: each for each in rig.get("/pools/orders")["connections"]}
        rig.place("a")
        epochs = {name: each["epoch"] for name, each in connections().items()}
        market.fault("http_error", params={"status": 502, "path": venue.timer_path})
        wait_for("a connection is blocked", lambda: any(each["state"] == "blocked" for each in connections().values()))
        expect(rig.get("/pools/orders")["state"] == "degraded", "the pool is not degraded")
        market.heal()
        rig.wait_until_ready()
        expect({name: each["epoch"] for name, each in connections().items()} == epochs, "a connection was moved")


@scenario(needs=has_timer)
def what_a_person_cancels_under_a_timer_stays_cancelled(binaries, venue):
    with under_timer(binaries, venue) as (rig, market):
        rig.allowed_alarms = ("order_alarm",)
        rig.place("a")
        rig.kill()
        market.tell("POST", "/market", action="cancel", order_id=market.book()[0], reason="user_request")
        rig.start_all()
        rig.wait_for_order("a", "cancelled")
        rig.place("b", FAR - 1)
        market.wait_for_book((FAR - 1, venue.lot))
        rig.expect_placed(2)


@scenario(needs=has_timer)
def a_new_owner_carries_the_timer_on(binaries, venue):
    with under_timer(binaries, venue, is_cluster=True) as (rig, market):
        rig.place("a", connection="orders-1")
        before, victim = market.book(), rig.get("/pools/orders")["connections"][0]["node"]
        rig.by = next(name for name in ALL if name != victim)
        rig.kill(victim)
        outlast_timer(market)
        expect(market.book() == before, "the adopted order has not outlived the old owner's timer")
        rig.wait_for_order("a", "open")
        rig.expect_placed(1)
