#!/usr/bin/env python3
"""Kills each actor of the tree `services` on real nodes, in the middle of its work."""
import asyncio
import concurrent.futures
from decimal import Decimal
from pathlib import Path
from typing import Any

from conformance_rig import EARLY, FAR, Rig, trading
from conformance_venues import VENUES
from gateway_rig import check_async, eventually
from losses import lots_held, move
from real_cluster import SINGAPORE
from real_processes import PATIENCE_SECONDS, expect, wait_for

import cafnode

DERIBIT, BYBIT = VENUES["deribit"], VENUES["bybit-linear"]
CONNECTIONS = "gateway/connections"


def services(rig: Rig) -> dict[str, Any]:
    """The rows below the root, by their paths from there."""
    return {row["path"].removeprefix("services/"): row for row in rig.get("/tree?path=services")["rows"]
            if row["path"] != "services"}


def kill(rig: Rig, path: str) -> None:
    """Kills an actor, and waits for its next incarnation."""
    def incarnation() -> int:
        row = services(rig).get(path)
        return row["incarnation"] if row and row["state"] == "running" else 0
    before = wait_for(f"{path} runs", incarnation)
    status, answer = rig.request("POST", "/tree/kill", {"path": f"services/{path}"})
    expect(status == 202, f"the kill of {path} was answered with {status}: {answer}")
    wait_for(f"{path} runs again", lambda: incarnation() > before)


def sockets_at_exchange(rig: Rig) -> set[int]:
    return {each["id"] for each in rig.market.ask("/connections")}


async def place_until_sure(client: cafnode.Client, price: int) -> None:
    async with asyncio.timeout(PATIENCE_SECONDS):
        while True:
            try:
                await client.place(BYBIT.instrument, "buy", BYBIT.lot, price, id=f"at-{price}")
                return
            except cafnode.Error as error:
                expect(isinstance(error, cafnode.Unknown) or error.reason in EARLY, f"the order failed: {error}")
                await asyncio.sleep(0.05)


async def kill_each_under_orders(binaries: Path, is_cluster: bool) -> None:
    with trading(binaries, BYBIT, is_cluster) as (rig, market):
        paths = sorted((each for each in services(rig) if not each.startswith(f"{CONNECTIONS}/")), reverse=True)
        expect(len(paths) == 10, f"the tree has {paths}")
        prices = range(FAR, FAR + 2 * len(paths))
        async with cafnode.Client(f"127.0.0.1:{rig.gateways[rig.by]}", "bot", rig.key("bot"), lease=10,
                                  cancel_on_disconnect=True) as client:
            market.fault("delay", params={"ms": 200})  # so that the kill comes before the answers
            for path, price in zip(paths, prices[::2]):
                by_strategy = asyncio.create_task(place_until_sure(client, price))
                by_operator = asyncio.create_task(asyncio.to_thread(rig.try_place, f"at-{price + 1}", price + 1))
                await eventually("both are sent", lambda: len(market.ask("/orders")) == price + 2 - FAR)
                await asyncio.to_thread(kill, rig, path)
                status, answer = await by_operator
                expect(status in (200, 504), f"a kill of {path} has denied an order that was sent: {status} {answer}")
                await by_strategy
            market.wait_for_book(*((price, BYBIT.lot) for price in prices))
            rig.expect_placed(len(prices))
            await eventually("the strategy knows its orders", lambda: len(client.orders) == len(paths))


async def no_kill_harms_an_order(binaries: Path) -> None:
    await kill_each_under_orders(binaries, is_cluster=False)


async def no_kill_harms_an_order_of_a_pool(binaries: Path) -> None:
    await kill_each_under_orders(binaries, is_cluster=True)


async def a_killed_connection_is_dialled_again(binaries: Path) -> None:
    with trading(binaries, DERIBIT) as (rig, market):
        reader = await rig.strategy("reader", "--read-only")
        await reader.call("market.subscribe", channel="book", instrument=DERIBIT.instrument)
        await reader.notice("book")

        async def expect_stale_then_snapshot() -> None:
            await reader.notice("stale")
            reader.notices.clear()
            await reader.notice("book", lambda book: book["snapshot"] and book["bids"])

        for path in (f"{CONNECTIONS}/first.market_data", CONNECTIONS):
            before = sockets_at_exchange(rig)
            kill(rig, path)
            await expect_stale_then_snapshot()
            expect(before - sockets_at_exchange(rig), f"a kill of {path} has closed no socket")

        await reader.call("account.balances")
        account = next(each for each in services(rig) if ".account." in each)
        market.fault("mute")
        asked = asyncio.create_task(reader.ask("account.positions", {}))
        await asyncio.to_thread(kill, rig, account)
        market.heal()
        await asyncio.wait_for(asked, 5)  # an answer or an error, long before the read's deadline
        await reader.call("account.positions")

        market.tell("POST", "/kill", target="all")
        await expect_stale_then_snapshot()
        expect(services(rig)[f"{CONNECTIONS}/first.market_data"]["restarts"] == 0, "an outage counts as a restart")

        kill(rig, "gateway/server")
        expect((await reader.closed())[0] == 1012, "the strategy is not asked to connect again")
        wait_for("the unwanted actor is gone", lambda: f"{CONNECTIONS}/first.market_data" not in services(rig))


async def a_cancel_all_outlives_its_dispatcher(binaries: Path) -> None:
    with trading(binaries, DERIBIT) as (rig, market), concurrent.futures.ThreadPoolExecutor() as threads:
        rig.place("old")
        market.fault("delay", params={"ms": 1000})
        cancel_all = threads.submit(rig.ctl, "order cancel --all")
        market.wait_for_book()
        kill(rig, "trading/order_dispatcher")
        expect("1 order" in cancel_all.result(), f"it has lost its count: {cancel_all.result()}")


async def a_cancel_all_waits_for_another_nodes_dispatcher(binaries: Path) -> None:
    with trading(binaries, BYBIT, is_cluster=True) as (rig, _):
        rig.ctl("config set supervisors.services/trading.backoff.first=1m --force")
        rig.request("POST", "/tree/kill", {"path": "services/trading/order_dispatcher"})
        said = rig.ctl("order cancel --all", by=SINGAPORE)
        expect(rig.by not in said, f"it has missed a node: {said}")


async def a_flatten_does_not_wait_out_a_back_off(binaries: Path) -> None:
    with trading(binaries, BYBIT) as (rig, _):
        move(rig, 60_000)
        rig.place("entry", 60_100, 10)
        wait_for("it holds a position", lambda: lots_held(rig) != 0)
        rig.ctl("config set supervisors.all.backoff.first=1m supervisors.all.backoff.jitter_percent=0 --force")
        kill(rig, "trading")
        kill(rig, "trading/order_dispatcher")
        before = services(rig)["trading/position_guard"]
        rig.request("POST", "/tree/kill", {"path": before["path"]})
        wait_for("the guard has ended", lambda: any(services(rig)["trading/position_guard"][key] != before[key]
                                                    for key in ("state", "incarnation")))
        rig.ask(rig.by, "flatten", "--all")
        wait_for("it is flat", lambda: lots_held(rig) == 0)


async def a_crash_loop_degrades_the_node_and_does_not_end_it(binaries: Path) -> None:
    with trading(binaries, DERIBIT) as (rig, _):
        rig.ctl("config set supervisors.services.intensity=0")
        rig.request("POST", "/tree/kill", {"path": "services/config_keeper"})
        wait_for("the status names it", lambda: "services/config_keeper is down" in str(rig.get("/status")))
        rig.ctl("config status")  # it waits for the next incarnation
        rig.place("after")


async def a_loss_limit_and_a_flatten_outlive_their_guard(binaries: Path) -> None:
    with trading(binaries, BYBIT) as (rig, market), concurrent.futures.ThreadPoolExecutor() as threads:
        def closing_prices() -> list[Decimal]:
            return [Decimal(each["price"]) for each in market.log("order_placed") if each["side"] == "sell"]
        move(rig, 60_000)
        rig.place("entry", 60_100, 10)
        rig.ctl("limit set --pool orders --max-loss 15 --loss-currency USDT")
        kill(rig, "trading/position_guard")
        move(rig, 58_000, has_bids=False)
        wait_for("the limit acts", lambda: rig.events("loss_limit_reached"))

        flatten = threads.submit(rig.ask, rig.by, "flatten", "--all", "--slippage", "0.1")
        wait_for("it tries to close", closing_prices)
        move(rig, 57_000, has_bids=False)
        wait_for("the node has the lower mark", lambda: Decimal(rig.ticker()["mark"]) == 57_000)
        kill(rig, "trading/position_guard")
        expect("goes on" in flatten.result()[1], f"the operator hears: {flatten.result()}")
        tries = len(closing_prices())
        wait_for("it tries again", lambda: len(closing_prices()) > tries)
        move(rig, 58_100)
        wait_for("it is flat", lambda: rig.events("flatten_done") and lots_held(rig) == 0)
        expect(set(closing_prices()) == {57_942}, f"the restart has moved the worst price: {closing_prices()}")


async def a_half_applied_push_is_undone(binaries: Path) -> None:
    with trading(binaries, DERIBIT) as (rig, market), concurrent.futures.ThreadPoolExecutor() as threads:
        def names() -> set[str]:
            return {each["name"] for each in rig.get("/connections")["connections"]}

        def apply_with(connection: str) -> str:
            rig.exchange["connections"].append({"name": connection})
            return f"config apply {rig.write('next.yaml', rig.config)}"
        rig.ctl(apply_with("second"))
        market.fault("ignore_upgrade")
        line = apply_with("third")
        push = threads.submit(rig.ask, rig.by, *line.split())
        wait_for("the push waits for its connection", lambda: "third" in names())
        kill(rig, "config_keeper")
        expect("taken back" in push.result()[1], f"the operator hears: {push.result()}")
        wait_for("only that push is undone", lambda: rig.events("config_undone") and names() == {"orders", "second"})
        market.heal()
        rig.ctl(line)
        rig.place("after", connection="third")


if __name__ == "__main__":
    check_async("service_kills", [no_kill_harms_an_order, a_killed_connection_is_dialled_again,
                                  a_cancel_all_outlives_its_dispatcher, a_loss_limit_and_a_flatten_outlive_their_guard,
                                  a_half_applied_push_is_undone, no_kill_harms_an_order_of_a_pool,
                                  a_crash_loop_degrades_the_node_and_does_not_end_it,
                                  a_flatten_does_not_wait_out_a_back_off,
                                  a_cancel_all_waits_for_another_nodes_dispatcher], at_once=2)
