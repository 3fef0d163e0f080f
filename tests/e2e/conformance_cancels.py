"""A cancel finds a way: without its order's owner, without a majority, and without a reconciled connection."""
import concurrent.futures

from conformance_rig import FAR, scenario, trading
from real_processes import expect, wait_for


def lets_orders_rest(venue):
    """While no node has their connection."""
    return venue.simulator in ("bybit", "binance")


def order_on_each_connection(rig):
    """Each order has its connection's name. Gives the owners, by that name."""
    owners = {each["name"]: each["node"] for each in rig.get("/pools/orders")["connections"]}
    for number, name in enumerate(owners):
        rig.place(name, FAR - number, connection=name)
    return owners


def leave_alone(rig, last, orders):
    """Kills the other nodes, once its copy of the log has these orders."""
    rig.by = last
    for name in orders:
        rig.wait_for_order(name, "open")
    gone = [name for name in rig.names if name != last]
    for name in gone:
        rig.kill(name)
    return gone


@scenario(needs=lets_orders_rest)
def the_last_node_cancels_orders_of_dead_nodes(binaries, venue):
    with trading(binaries, venue, is_cluster=True) as (rig, market):
        owners = order_on_each_connection(rig)
        last = owners["orders-1"]
        gone = leave_alone(rig, last, owners)
        foreign = next(name for name, node in owners.items() if node != last)
        status, answer = rig.request("DELETE", f"/orders?id={foreign}&timeout_ms=2000")
        expect(status == 504 and "has kept the cancel" in str(answer), f"the answer is {status}: {answer}")
        wait_for("that order alone is gone", lambda: len(market.resting()) == 2)
        rig.request("DELETE", "/orders?all=true&timeout_ms=1000")
        market.wait_for_book()
        for name in gone:
            rig.start(name)
        rig.wait_until_ready()
        for name in owners:
            rig.wait_for_order(name, "cancelled")
        rig.expect_placed(3)


@scenario(needs=lambda venue: venue.simulator == "deribit")
def a_cancel_without_a_majority_keeps_a_lost_order_away(binaries, venue):
    with trading(binaries, venue, is_cluster=True) as (rig, market):
        owners = order_on_each_connection(rig)
        last = owners["orders-1"]
        gone = leave_alone(rig, last, owners)
        lost = [name for name, node in owners.items() if node != last]
        expect(rig.request("DELETE", f"/orders?id={lost[0]}&timeout_ms=1000")[0] == 504, "its outcome is known")
        for name in gone:
            rig.start(name)
        rig.wait_until_ready()
        rig.wait_for_order(lost[0], "cancelled")
        # The log shows the other order as open until a new owner has found it lost.
        wait_for("the other order is placed again", lambda: len(market.log("order_placed")) > 3)
        rig.wait_for_order(lost[1], "open")
        rig.expect_placed(4)


@scenario()
def the_same_cancel_from_three_nodes_ends_the_order_once(binaries, venue):
    with trading(binaries, venue, is_cluster=True) as (rig, market):
        rig.place("a")
        with concurrent.futures.ThreadPoolExecutor() as threads:
            answers = list(threads.map(lambda name: rig.call(name, "DELETE", "/api/v1/orders?id=a"), rig.names))
        expect(all(status in (200, 202) for status, _ in answers), f"the answers are {answers}")
        rig.wait_for_order("a", "cancelled")
        expect(len(market.log("order_cancelled")) == 1 and not market.resting(), "it has not ended once")


@scenario(needs=lambda venue: venue.hedge_mode)
def a_connection_that_meets_hedge_mode_still_cancels(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        rig.place("a")
        market.fault(**venue.hedge_mode)
        rig.ctl("conn close orders")
        expect("only cancels" in str(wait_for("it is refused", lambda: rig.events("refused"))), "it does not stay")
        expect(rig.request("POST", "/orders", rig.order_body("b"))[0] >= 400, "an order is taken")
        expect(len(market.resting()) == 1, "the order has not outlasted its socket")
        rig.cancel("a")
        market.wait_for_book()
        rig.expect_placed(1)
