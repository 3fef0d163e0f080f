#!/usr/bin/env python3
"""The way out on three real nodes: reducing orders pass, and the time until an order is gone is stated and watched."""
import http.client

from gateway_rig import BTC, Socket, check_async, eventually, trading_nodes
from real_cluster import ALL, TOKYO
from real_processes import expect, node

SELL = {"instrument": BTC, "side": "sell", "amount": 10, "type": "market"}


def metric(nodes, name, series):
    lines = nodes.call(name, "GET", "/metrics")[1].splitlines()
    return next(float(each.split()[-1]) for each in lines if each.startswith(series + '{pool="quotes"}'))


async def a_close_passes_the_limits_that_refuse_other_orders(binaries):
    with trading_nodes(binaries) as nodes:
        closer = await Socket.open(nodes.url(), "closer", nodes.key("closer"), lease_ms=30_000)
        await closer.place("long", None, 100, type="market")
        nodes.ctl("limit set --key closer --max-position 5 --max-rate 1")
        await closer.refused("limit_position", "order.place", **{**SELL, "amount": 200})
        for _ in range(3):
            closed = await closer.call("order.place", **SELL, reduce_only=True)
            expect(closed["order"]["status"] == "filled", f"it trades: {closed}")
        other = await Socket.open(nodes.url(), "other", nodes.key("other"), lease_ms=30_000)
        await other.refused("not_reducing", "order.place", **SELL, reduce_only=True)
        nodes.ctl("halt --all")
        await closer.refused("halted", "order.place", **SELL, reduce_only=True)


async def an_operators_exit_names_its_holder(binaries):
    with trading_nodes(binaries) as nodes:
        def place_stop(name):
            line = f"order place quotes sell 100 {BTC} --trigger-price 50000 --protective --id {name}"
            return nodes.ask(TOKYO, *line.split())

        async def buy_for(key):
            strategy = await Socket.open(nodes.url(), key, nodes.key(key), lease_ms=30_000)
            await strategy.call("orders.subscribe")
            await strategy.place("long", None, 100, type="market")
            await strategy.notice("fill")
        await buy_for("first")
        code, said = place_stop("stop")
        expect(code == 0 and "stop@first" in nodes.ask(TOKYO, "order", "ls")[1], f"it is the only holder's: {said}")
        nodes.ctl("order cancel stop")
        await buy_for("second")
        code, said = place_stop("other")
        expect(code != 0 and "`--key first` or `--key second`" in said, f"among several it needs a key: {said}")


async def a_cancel_is_timed_and_a_late_one_fails_the_status(binaries):
    with trading_nodes(binaries) as nodes:
        bot = await Socket.open(nodes.url(), "bot", nodes.key("bot"), lease_ms=30_000)
        idle_ms = nodes.ctl("pool show quotes")["cancel_bound_ms"]
        for name in ("quick", "late"):
            await bot.place(name)
        expect(nodes.ctl("pool show quotes")["cancel_bound_ms"] > idle_ms, "the bound grows with the open orders")
        expect("an unwanted order is gone within" in nodes.ask(TOKYO, "pool", "show", "quotes")[1], "it is stated")
        await bot.call("order.cancel", id="quick")
        await eventually("each node has timed it",
                         lambda: all(metric(nodes, name, "caf_node_pool_cancel_seconds_count") == 1 for name in ALL))
        fault = nodes.tell_exchange("/faults", type="freeze")
        nodes.ctl("halt --all")
        await eventually("it is overdue", lambda: metric(nodes, TOKYO, "caf_node_pool_cancels_overdue") == 1, 40)
        expect(len(nodes.book()) == 1, "and it does rest")
        code, said = nodes.ask(TOKYO, "status")
        expect(code != 0 and "cancels are overdue" in said, f"the status fails: {said}")
        expect("cancel_overdue" in nodes.call(TOKYO, "GET", "/api/v1/events?kind=cancel_overdue")[1], "it is an event")
        node.answer_of(http.client.HTTPConnection(nodes.market.control, timeout=5), "DELETE", f"/faults/{fault['id']}",
                       None)
        await eventually("it is over", lambda: metric(nodes, TOKYO, "caf_node_pool_cancels_overdue") == 0, 60)
        expect(not nodes.book(), "and the order is gone")


if __name__ == "__main__":
    check_async("exits", [a_close_passes_the_limits_that_refuse_other_orders, an_operators_exit_names_its_holder,
                          a_cancel_is_timed_and_a_late_one_fails_the_status])
