#!/usr/bin/env python3
"""Stops and flatten on a bad day, on real processes."""
import asyncio
from concurrent.futures import ThreadPoolExecutor
from decimal import Decimal
from pathlib import Path

from conformance_outside import wait_for_rows, with_a_person
from conformance_rig import Rig, Simulator, trading
from conformance_venues import VENUES
from losses import BYBIT, buy_with_stop, expect_books_agree, holding, lots_held, move, refusal, stops_at, troubles
from real_cluster import ALL
from real_processes import check, expect, wait_for


def stop_amounts(rig: Rig) -> list[Decimal]:
    return sorted(Decimal(str(each["amount"])) / rig.venue.lot for each in rig.market.ask("/orders")
                  if "trigger_price" in each)


def sell_for(rig: Rig, key: str, lots: int) -> None:
    rig.ctl(f"order place orders sell {lots * rig.venue.lot} {rig.venue.instrument} --market --reduce-only --key {key}")


def shrink_stop(binaries: Path, row: str, is_cluster: bool) -> None:
    with trading(binaries, VENUES[row], is_cluster=is_cluster) as (rig, _market):
        move(rig, 60_000)
        buy_with_stop(rig, "swing", 10)
        buy_with_stop(rig, "other", 20)
        rig.ctl("halt --all --reduce-only")
        sell_for(rig, "swing", 8)
        rig.ctl("halt --all")
        wait_for(f"{row}: the stop has shrunk", lambda: stop_amounts(rig) == [2, 20])
        rig.ctl("halt --all --reduce-only")
        sell_for(rig, "swing", 2)
        wait_for(f"{row}: the stop is gone", lambda: stop_amounts(rig) == [20])
        expect(not rig.events("protection_missing"), "that is an alert")


def a_stop_shrinks_with_its_position_also_under_a_halt(binaries: Path, _: object) -> None:
    shrink_stop(binaries, "bybit-linear", False)


def a_stop_shrinks_on_the_other_exchanges(binaries: Path, _: object) -> None:
    for row in ("deribit", "okx-swap", "binance"):
        shrink_stop(binaries, row, row == "binance")


def follow_position(binaries: Path, row: str, is_cluster: bool) -> None:
    async def trade() -> None:
        socket = await rig.strategy("maker", f"--lease off --max-position {50 * lot}")
        name = {"instrument": rig.venue.instrument}
        stop = {**name, "id": "stop", "side": "sell", "amount": "position", "trigger_price": "50000",
                "protective": True}
        await socket.refused("not_reducing", "order.place", **stop)
        await socket.call("order.place", **name, side="buy", amount=str(lot), type="market")
        wait_for("the key holds it", lambda: Decimal(holding(rig, "maker").get("size", 0)) == lot)
        await socket.call("order.place", **stop)
        await socket.call("order.place", **name, side="buy", amount=str(49 * lot), price="59000")
        rig.ctl("halt --key maker --keep-orders")
        market.fill(59_000, 49 * lot)
        wait_for(f"{row}: the stop has grown under the halt", lambda: stop_amounts(rig) == [50])
        rig.ctl("resume --key maker")
        await socket.call("order.place", **stop)
        await socket.call("order.place", **{**stop, "id": "profit", "trigger_price": "70000"}, trigger="take_profit",
                          pair_with="stop")
        await socket.call("order.place", **name, id="offer", side="sell", amount=str(50 * lot), price="61000")
        await socket.refused("limit_position", "order.place", **name, side="sell", amount=str(lot), price="61000")
        await socket.call("order.cancel", id="offer")
        sell_for(rig, "maker", 50)
        wait_for(f"{row}: the exits end with the position", lambda: not stop_amounts(rig))
    with trading(binaries, VENUES[row], is_cluster=is_cluster) as (rig, market):
        lot = rig.venue.lot
        move(rig, 60_000)
        asyncio.run(trade())


def a_stop_follows_its_position(binaries: Path, _: object) -> None:
    follow_position(binaries, "bybit-linear", False)


def a_stop_follows_on_the_other_exchanges(binaries: Path, _: object) -> None:
    for row in ("deribit", "okx-swap", "binance"):
        follow_position(binaries, row, row != "binance")


def a_stop_closes_its_key_against_an_opposite_one(binaries: Path, _: object) -> None:
    async def sell_short() -> None:
        socket = await rig.strategy("short", "--lease off")
        await socket.call("order.place", instrument="BTCUSDT", side="sell", amount="0.03", type="market")
    with trading(binaries, BYBIT) as (rig, _market):
        move(rig, 60_000)
        buy_with_stop(rig, "long", 10)
        rig.ctl("order cancel bid@long")
        asyncio.run(sell_short())
        wait_for("the account is short", lambda: lots_held(rig) == -20)
        move(rig, 39_000)
        wait_for("the rest is closed", lambda: rig.events("stop_completed"))
        expect(lots_held(rig) == -30 and holding(rig, "long")["size"] == "0", f"{lots_held(rig)} lots are held")
        expect(len(rig.events("stop_continued")) == 1 and not rig.events("halted"), "it is not just that")


def a_stop_that_a_person_cancels_is_an_alert(binaries: Path, _: object) -> None:
    with trading(binaries, BYBIT) as (rig, market):
        rig.allowed_alarms = ("order_alarm",)
        move(rig, 60_000)
        buy_with_stop(rig, "maker", 10)
        rig.ctl("order cancel bid@maker")
        stop = market.ask("/orders")[0]
        market.tell("POST", "/market", action="cancel", order_id=str(stop["order_id"]), instrument="BTCUSDT",
                    reason="user_request")
        wait_for("the status names it",
                 lambda: "has lost its stop stop@maker, which was cancelled at the exchange" in troubles(rig))
        move(rig, 39_000)
        rig.ctl("order place orders sell 0.01 BTCUSDT --trigger-price 30000 --protective --key maker")
        wait_for("the alert is over", lambda: rig.events("protection_restored"))
        expect(len(rig.events("protection_missing")) == 1 and lots_held(rig) == 10, "the node has fought the cancel")


def close_account(binaries: Path, is_cluster: bool) -> None:
    with with_a_person(binaries, BYBIT, is_cluster) as (rig, by_hand):
        move(rig, 60_000)
        by_hand(50)
        rig.start_all()
        buy_with_stop(rig, "maker", 10)
        expect("--account" in refusal(rig, "flatten --all") and lots_held(rig) == 50, "the holding is not named")
        expect("account" in refusal(rig, "flatten --key maker --account"), "a key closes an account")
        rig.ctl("flatten --all --account")
        expect(lots_held(rig) == 0 and stops_at(rig) == 0, "something is left")
        wait_for_rows(rig)
        wait_for("the history has each sale", lambda: 60 * rig.venue.lot == sum(
            Decimal(fill["amount"]) for fill in rig.insist("GET", "/history/fills")[1]["fills"]
            if fill["side"] == "sell"))


def an_earlier_holding_is_closed_only_when_asked(binaries: Path, _: object) -> None:
    close_account(binaries, False)


def a_cluster_closes_an_earlier_holding(binaries: Path, _: object) -> None:
    close_account(binaries, True)


def a_node_without_a_majority_closes_the_account(binaries: Path, _: object) -> None:
    with Simulator(binaries, BYBIT, {}) as market, Rig(binaries, BYBIT, market, True) as rig:
        rig.start_all()
        move(rig, 60_000)
        buy_with_stop(rig, "maker", 10)
        rig.by = rig.get("/pools/orders")["connections"][0]["node"]
        others = [name for name in ALL if name != rig.by]
        for name in others:
            rig.kill(name)
        refusal(rig, "flatten --all")
        wait_for("the account is flat", lambda: lots_held(rig) == 0)
        for name in others:
            rig.start(name)
        wait_for("the log has it", lambda: rig.events("flatten_done", rig.by))
        expect(holding(rig, "maker", rig.by)["size"] == "0" and stops_at(rig) == 0, "the key still counts it")
        expect_books_agree(rig, rig.by)
        fills = [each["label"].startswith("cafflat") for each in market.log("order_filled")]
        expect(len(rig.get("/fills", rig.by)["fills"]) == len(fills) and any(fills), f"the fills are {fills}")
        for name in ALL:
            wait_for(f"the history of {name} has them all",
                     lambda: len(rig.get("/history/fills", name)["fills"]) == len(fills))


def a_moved_stop_needs_no_majority_once_the_old_one_is_gone(binaries: Path, _: object) -> None:
    with trading(binaries, VENUES["binance"], is_cluster=True) as (rig, market):
        move(rig, 60_000)
        buy_with_stop(rig, "maker", 10)
        connection = rig.get("/orders/stop@maker")["connection"]
        owner = next(each["node"] for each in rig.get("/pools/orders")["connections"] if each["name"] == connection)
        market.fault("delay", params={"ms": 1000})
        with ThreadPoolExecutor() as threads:
            threads.submit(rig.ask, owner, "order", "edit", "stop@maker", "--trigger-price", "45000")
            wait_for("the old stop is gone", lambda: market.log("stop_cancelled"))
            for name in set(ALL) - {owner}:
                rig.kill(name)
            market.heal()
            wait_for("the new stop rests", lambda: stops_at(rig) == 1)
        rig.kill(owner)
        for name in ALL:
            rig.start(name)
        wait_for("the log has it", lambda: "45000" in rig.ask(rig.by, "order", "ls")[1])
        expect(len(market.log("stop_placed")) == 2 and stops_at(rig) == 1, "it was placed again")


def a_halted_key_takes_no_protection_away(binaries: Path, _: object) -> None:
    async def misbehave() -> None:
        socket = await rig.strategy("bot", "--lease off --max-leverage 10x")
        await socket.call("order.place", instrument="BTCUSDT", side="buy", amount="0.01", type="market")
        await socket.call("account.set_leverage", instrument="BTCUSDT", leverage=5)
        await socket.refused("not_permitted", "account.set_leverage", instrument="BTCUSDT", leverage=11)
        wait_for("the key holds it", lambda: holding(rig, "bot").get("size") == "0.01")
        rig.ctl("order place orders sell 0.01 BTCUSDT --trigger-price 50000 --protective --key bot --id guard")
        rig.ctl("halt --key bot --reduce-only")
        await socket.refused("halted", "account.set_leverage", instrument="BTCUSDT", leverage=10)
        await socket.refused("halted", "order.cancel", id="guard")
        await socket.refused("halted", "order.edit", id="guard", trigger_price="1000")
        await socket.refused("halted", "order.cancel_all", protective=True)
        expect(stops_at(rig) == 1, "the stop is gone")
        rig.ctl("resume --key bot")
        await socket.call("order.cancel", id="guard")
    with trading(binaries, BYBIT) as (rig, _market):
        move(rig, 60_000)
        asyncio.run(misbehave())
        expect([each["subject"] for each in rig.events("leverage_set")] == ["key:bot"], "not one change is on record")


if __name__ == "__main__":
    check("protection", [a_stop_shrinks_with_its_position_also_under_a_halt, a_stop_shrinks_on_the_other_exchanges,
                         a_stop_follows_its_position, a_stop_follows_on_the_other_exchanges,
                         a_stop_closes_its_key_against_an_opposite_one, a_stop_that_a_person_cancels_is_an_alert,
                         an_earlier_holding_is_closed_only_when_asked, a_cluster_closes_an_earlier_holding,
                         a_node_without_a_majority_closes_the_account, a_halted_key_takes_no_protection_away,
                         a_moved_stop_needs_no_majority_once_the_old_one_is_gone], at_once=2)
