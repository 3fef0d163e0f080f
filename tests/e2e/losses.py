#!/usr/bin/env python3
"""Profit and loss against the simulator's own books, the loss limit, and flatten."""
import asyncio
import concurrent.futures
import contextlib
import itertools
import json
import re
import shutil
from decimal import Decimal
from pathlib import Path
from typing import Any

from conformance_rig import Rig, Simulator, prepared, trading
from conformance_venues import VENUES
from gateway_rig import Socket
from real_cluster import ALL, FRANKFURT, SINGAPORE, TOKYO
from real_processes import check, expect, failed, wait_for

BYBIT = VENUES["bybit-linear"]
BLIND_BID = "order place orders buy 0.001 BTCUSDT --price 50000"
ROUNDING = Decimal("0.0000001")  # the simulator rounds each fill to eight places


def move(rig: Rig, price: int, has_bids: bool = True) -> None:
    prefix = "spot/" if rig.venue == VENUES["bybit-spot"] else ""
    rig.market.tell("POST", "/market", action="price", instrument=prefix + rig.venue.instrument, price=str(price),
                    **({"liquidity": str(1000 * rig.venue.lot)} if has_bids else {"gap": True}))


def lots_held(rig: Rig) -> Decimal:
    return Decimal(sum(Decimal(each["size"]) for each in rig.market.ask("/books")) / rig.venue.lot)


def holding(rig: Rig, name: str = "orders", by: str = TOKYO) -> Any:
    shown = json.loads(rig.call(by, "GET", "/api/v1/accounts")[1])
    return next((row for each in shown.get("keys", []) + shown.get("pools", []) if each["name"] == name
                 for row in each["positions"]), {})


def buy_with_stop(rig: Rig, key: str, lots: int, flags: str = "--lease off", takes_bids: bool = False) -> None:
    """A strategy of that key buys, protects its position, leaves a bid, and goes silent."""
    async def trade() -> None:
        socket = await Socket.open(f"ws://127.0.0.1:{rig.gateways[rig.by]}/v1", key, rig.key(key, flags))
        terms = {"instrument": rig.venue.instrument, "amount": str(lots * rig.venue.lot)}
        await socket.call("order.place", id="entry", side="buy", price="60100", **terms)
        await socket.call("order.place", id="stop", side="sell", trigger_price="40000", protective=True, **terms)
        await socket.call("order.place", id="bid", side="buy", price="50000", **terms)
        if takes_bids:
            move(rig, 60_000, has_bids=False)
        await socket.wire.close()
    asyncio.run(trade())


def stops_at(rig: Rig) -> int:
    return sum("trigger_price" in each for each in rig.market.ask("/orders"))


def refusal(rig: Rig, line: str) -> str:
    code, said = rig.ask(rig.by, *line.split())
    expect(code != 0, f"{line} has passed: {said}")
    return " ".join(said.split())


def expect_logged_as_error(rig: Rig, kind: str) -> None:
    wait_for(f"{kind} is an error", lambda: f'"level":"error","msg":"{kind}"' in rig.log(TOKYO))


def expect_books_agree(rig: Rig, by: str = TOKYO) -> None:
    def agrees() -> bool:
        seen[:] = ours, theirs = holding(rig, by=by), rig.market.ask("/books")[0]
        if not ours or ours["profit"]["net"] is None:
            return False
        names = ("size", "realized_profit", "open_profit", "fees", "base_fees", "funding", "mark_price")
        size, realised, unrealised, fees, base_fees, funding, mark = (Decimal(theirs[each]) for each in names)
        if not rig.venue.has_positions:  # a node values spot at the last trade, which is a few ticks away
            apart = Decimal(ours["mark_price"]) - mark
            if abs(apart) >= 20:  # the trade after the market's move is still on its way
                return False
            mark, unrealised = mark + apart, unrealised + apart * size
        wanted = {"net": realised + unrealised - fees - base_fees * mark + funding, "funding": funding}
        if not base_fees:  # which the simulator leaves in the position
            wanted |= {"realised": realised, "open": unrealised, "fees": fees}
        return (Decimal(ours["size"]) == size - base_fees and ours["currency"] == theirs["currency"]
                and abs(Decimal(ours["entry_price"] or 0) - Decimal(theirs["entry_price"])) < Decimal("0.01")
                and all(abs(Decimal(ours["profit"][name]) - value) <= ROUNDING for name, value in wanted.items()))
    seen: list[Any] = []
    wait_for(("node and simulator agree", seen), agrees)


def compare_profit(binaries: Path, row: str) -> None:
    with trading(binaries, VENUES[row]) as (rig, market):
        turn = [(59_300, -20)] if rig.venue.has_positions else []
        for price, lots in [(60_000, 7), (61_700, 11), (62_100, -5), *turn]:
            move(rig, price)
            rig.place(f"at-{price}", price + (50 if lots > 0 else -50), abs(lots), side="buy" if lots > 0 else "sell")
            rig.wait_for_order(f"at-{price}", "filled", abs(lots))
        move(rig, 58_900)
        if rig.venue.has_positions and row != "okx-futures":
            market.fault("funding")
            expect(Decimal(market.ask("/books")[0]["funding"]), "no funding was paid")
        expect_books_agree(rig)
        rig.kill()
        rig.start_all()
        expect_books_agree(rig)
        said = rig.ctl("account show")
        expect("?" not in said and "could not be read" not in said and "inexact" not in said, f"{row}: {said}")
        rig.ctl("flatten --all --slippage 50")  # beyond the price band of each exchange
        if rig.venue.has_positions:
            expect(lots_held(rig) == 0, f"{row} is not flat")
        else:  # a fee in the coin leaves a rest
            expect(0 <= Decimal(holding(rig)["size"]) < rig.venue.lot / 10, f"{row} has {holding(rig)}")
            sold = sum(Decimal(each["fill_amount"]) for each in market.log("order_filled") if each["side"] == "sell")
            expect(sold > 17 * rig.venue.lot, f"{row} has sold {sold}")


def compare_profits(binaries: Path, *rows: str) -> None:
    with concurrent.futures.ThreadPoolExecutor(3) as threads:
        list(threads.map(lambda row: compare_profit(binaries, row), rows))


def profit_agrees_for_linear_inverse_and_spot(binaries: Path, _: object) -> None:
    compare_profits(binaries, "bybit-linear", "deribit", "bybit-spot")


def profit_agrees_on_the_other_markets(binaries: Path, _: object) -> None:
    compare_profits(binaries, "bybit-inverse", "okx-swap", "okx-futures", "okx-spot", "binance")


def an_operator_has_stops_and_leverage(binaries: Path, _: object) -> None:
    with trading(binaries, BYBIT) as (rig, market):
        move(rig, 60_000)
        market.tell("POST", "/market", action="balance", account="sim-key", currency="USDT", amount="200")
        rig.place("entry", 60_100, 10)
        rig.ctl("order place orders sell 0.004 BTCUSDT --protective --market", 2)
        placed = rig.ctl("order place orders sell 0.004 BTCUSDT --id sl --trigger-price 55000 --protective")
        expect("untriggered, protective" in placed, f"the answer does not show the stop as protective: {placed}")
        rig.ctl("order edit sl --trigger-price 56000")
        wait_for("it is listed", lambda: "stop 56000" in rig.ctl("order ls"))
        expect("has not fired; protective" in rig.ctl("order show sl"), "the stop is not shown")
        expect(",56000,stop_loss,mark," in rig.ctl("order export --csv"), "the stop is not exported")
        rig.ctl("account leverage BTCUSDT 7x --pool orders")
        rig.ctl("account leverage BTCUSDT 7 --pool nowhere", 5)
        book = market.ask("/books")[0]
        shown = wait_for("the liquidation price", lambda: holding(rig)["liquidation_price"])
        expect(Decimal(book["leverage"]) == 7 and abs(Decimal(shown) - Decimal(book["liquidation_price"])) < 1, book)
        wait_for("the leverage is shown", lambda: "leverage: 7x for BTCUSDT" in rig.ctl("account show"))
        rig.ctl("halt --all")
        expect("1 protective stop stays" in rig.ctl("order cancel --all"), "cancel-all does not tell of the stop")
        expect(stops_at(rig) == 1 and holding(rig)["protected"] == "0.004", "the stop is gone")
        rig.ctl("order cancel --all --protective")
        expect(stops_at(rig) == 0 and holding(rig)["protected"] == "0", "the stop is left")


def an_operator_is_told_of_a_stop_that_does_not_protect(binaries: Path, _: object) -> None:
    with trading(binaries, VENUES["deribit"]) as (rig, _market):
        move(rig, 60_000)
        said = rig.ctl("order place orders buy 100 BTC-PERPETUAL --market")
        expect(re.search(r" 100 +market ", said), f"the edge of the price band is shown as its price: {said}")
        stop = "order place orders sell 100 BTC-PERPETUAL --protective --trigger-price"
        expect("--trigger take_profit" in refusal(rig, f"{stop} 61000"), "a passed trigger is not explained")
        expect("may not trade" in rig.ctl(f"{stop} 58000 --price 59000 --id a"), "swapped prices pass silently")
        expect("warning" not in rig.ctl("order edit a --price 57000"), "a sound stop is warned of")
        expect("cancel --all" in refusal(rig, "order cancel all"), "the option is not named")
        expect("warning" not in rig.ctl(f"{stop} 58000 --id b") + rig.ctl("order cancel b"), "a needless warning")
        expect("guards nothing" in rig.ctl(f"{stop} 58000 --id b"), "an ended stop passes for a new one")
        expect("guards nothing" in json.loads(rig.ctl(f"{stop} 58000 --id b -o json"))["warning"], "none in JSON")


def a_loss_limit_restricts_or_flattens(binaries: Path, _: object) -> None:
    with trading(binaries, BYBIT) as (rig, market):
        move(rig, 60_000)
        buy_with_stop(rig, "bold", 10, "--lease off --max-loss 15 --loss-currency usdt --flatten-on-loss 1")
        buy_with_stop(rig, "other", 20)
        expect("loss_currency" in rig.ask(TOKYO, *"limit set --pool orders --max-loss 70".split())[1], "no currency")
        rig.ctl("limit set --pool orders --max-loss 70 --loss-currency USTD", 5)
        rig.ctl("limit set --pool orders --max-loss 70 --loss-currency USDT")
        move(rig, 58_000)
        wait_for("the key is flat", lambda: rig.events("flatten_done"))
        expect(lots_held(rig) == 20 and len(market.ask("/orders")) == 2, "not just the other key's are left")
        move(rig, 57_000)
        wait_for("the bid is cancelled", lambda: len(market.ask("/orders")) == 1)
        reached = [each["subject"] for each in rig.events("loss_limit_reached")]
        expect(reached == ["key:bold", "pool:orders"], f"these have reached their limits: {reached}")
        rig.refused("halted", "more")
        rig.place("less", 56_900, side="sell", reduce_only=True)
        expect("is not resumed" in refusal(rig, "resume --pool orders"), "it is resumed beyond its limit")
        rig.ctl("limit set --pool orders --max-loss 90 --loss-currency USDT")
        rig.ctl("resume --pool orders")
        move(rig, 56_000)
        wait_for("the limit acts again", lambda: len(rig.events("loss_limit_reached")) == 3)


def a_flatten_says_what_is_left(binaries: Path, _: object) -> None:
    with trading(binaries, BYBIT) as (rig, market):
        move(rig, 60_000)
        buy_with_stop(rig, "maker", 10)
        for slippage in ("0", "-1", "51", "much"):
            expect(rig.request("POST", "/flatten", {"all": True, "slippage_percent": slippage})[0] == 400, slippage)
        rig.ctl("flatten --key nobody", 5)
        move(rig, 60_000, has_bids=False)
        said = rig.ctl("flatten --key maker --slippage 0.00001%", 1)
        expect("0.01 BTCUSDT in orders" in said and "59999.9 or better" in said, said)
        expect(lots_held(rig) == 10 and stops_at(rig) == 1 and rig.events("flatten_failed"), "the rest has no stop")
        expect("the flatten of key maker has failed: 0.01" in refusal(rig, "status"), "the status hides it")
        expect_logged_as_error(rig, "flatten_failed")
        move(rig, 60_000)
        rig.ctl("flatten --key maker")
        expect(rig.get("/status")["state"] == "ok", "it is degraded although it is flat")
        expect(lots_held(rig) == 0 and not market.ask("/orders"), "something is left")


def a_flatten_needs_market_data(binaries: Path, _: object) -> None:
    with prepared(binaries, BYBIT) as (rig, _market):
        rig.config["gateway"] = {"enabled": False}
        super(Rig, rig).start()
        rig.wait_until_ready()
        rig.place("entry", None, 2)
        rig.ctl("limit set --pool orders --max-loss 1000 --loss-currency USDT")
        expect("no fresh mark price" in rig.ctl("flatten --all", 1), "the answer does not name the cause")
        expect("not known: a mark price of BTCUSDT" in rig.ctl("account show"), "a profit was guessed")
        wait_for("the blind limit is told", lambda: rig.events("loss_unknown"))
        expect("pool orders lacks a mark price" in refusal(rig, "status"), "the status hides it")
        expect_logged_as_error(rig, "loss_unknown")
        expect("its loss is not known" in rig.ctl("resume --pool orders"), "a resume does not warn")
        rig.ctl("resume --all")
        expect("loss limit lacks a mark price" in refusal(rig, BLIND_BID), "the position may grow")
        rig.ctl("limit set --pool orders --max-loss off")
        wait_for("all is well", lambda: rig.get("/status")["state"] == "ok")
        rig.expect_placed(1)


def troubles(rig: Rig) -> str:
    return " ".join(rig.ask(TOKYO, "status")[1].split())


def lose_without_prices(binaries: Path, is_cluster: bool) -> None:
    with trading(binaries, BYBIT, is_cluster=is_cluster) as (rig, market):
        def has_loss() -> bool:
            day = holding(rig)["profit"]["day"]
            return day is not None and -41 < Decimal(day) < -39
        move(rig, 60_000)
        rig.ctl("limit set --pool orders --max-loss 100 --loss-currency USDT")
        rig.place("entry", 60_100, 10)
        rig.wait_for_order("entry", "filled", 10)
        move(rig, 56_000)
        wait_for("the loss shows", has_loss)
        rig.place("resting")
        market.fault("mute_channel", params={"channel": "all"})
        for _ in range(3):  # a price has to grow old, and then to stay so for 15 s
            with contextlib.suppress(failed):
                wait_for("the old price is told", lambda: rig.events("loss_unknown"))
        expect("lacks a fresh mark price of BTCUSDT" in refusal(rig, "status"), "the status hides it")
        market.wait_for_book()  # the limit could not see what that bid would lose
        if not is_cluster:  # there it is for the node of the connection to say, which may be a moment behind
            expect("reduce-only in BTCUSDT" in refusal(rig, BLIND_BID), "the position may grow")
        for name in ALL if is_cluster else [TOKYO]:
            rig.kill(name)
        rig.start_all()
        expect(has_loss() and holding(rig)["mark_price"] is None, f"the last price is gone: {holding(rig)}")
        rig.ctl("limit set --pool orders --max-loss 30 --loss-currency USDT")
        wait_for("the limit goes by the last price", lambda: "any instrument" in troubles(rig))
        expect(not rig.events("loss_limit_reached"), "it is reached although the price may have come back")
        rig.place("less", 55_900, side="sell")
        market.heal()
        for _ in range(3):  # a muted channel is subscribed again after a pause
            with contextlib.suppress(failed):
                wait_for("a fresh price confirms it", lambda: rig.events("loss_limit_reached"))
        expect(rig.events("loss_limit_reached"), "the limit is not reached")


def a_loss_limit_outlives_its_prices_and_its_nodes(binaries: Path, _: object) -> None:
    with concurrent.futures.ThreadPoolExecutor(2) as threads:
        list(threads.map(lambda is_cluster: lose_without_prices(binaries, is_cluster), (False, True)))


def a_restarted_node_flattens_a_key_that_had_a_lease(binaries: Path, _: object) -> None:
    with trading(binaries, BYBIT) as (rig, market):
        move(rig, 60_000)
        buy_with_stop(rig, "maker", 10, "--flatten-on-lease-end 1")
        rig.kill()
        expect(lots_held(rig) == 10, "it was flattened while it had its lease")
        rig.start_all()
        wait_for("it is flat, and may trade again", lambda: rig.events("resumed"))
        expect(lots_held(rig) == 0 and not market.ask("/orders"), "something is left")


def a_cluster_flattens_once_and_keeps_it_for_a_majority(binaries: Path, _: object) -> None:
    with trading(binaries, BYBIT, is_cluster=True) as (rig, market):
        move(rig, 60_000)
        buy_with_stop(rig, "maker", 10)
        buy_with_stop(rig, "other", 50)
        market.fault("funding")
        move(rig, 59_000)
        with concurrent.futures.ThreadPoolExecutor(6) as threads:
            list(threads.map(lambda name: expect_books_agree(rig, name), ALL))
            market.fault("delay", params={"ms": 100})
            list(threads.map(lambda name: rig.ctl("flatten --key maker", by=name), ALL * 2))
        market.heal()
        expect(lots_held(rig) == 50 and stops_at(rig) == 1, f"the other key has {lots_held(rig)} lots")
        for name in ALL:
            expect_books_agree(rig, name)
        rig.kill(SINGAPORE)
        rig.kill(FRANKFURT)
        wait_for("its lease is over", lambda: rig.request("GET", "/pools/orders")[1].get("state") != "healthy")
        code, said = rig.ask(TOKYO, "flatten", "--all")
        expect(code != 0 and "has halted" in said and "stands" in said, said)
        expect(stops_at(rig) == 1, "it has cancelled the stop without a majority")
        rig.start(SINGAPORE)
        rig.start(FRANKFURT)
        rig.wait_until_ready()
        wait_for("the log takes the flatten", lambda: rig.events("flatten_done")[-1]["subject"] == "all")
        expect(lots_held(rig) == 0 and not market.ask("/orders"), "something is left")
        expect(holding(rig, "maker", FRANKFURT) == holding(rig, "maker"), "a restart has changed the profit")


def a_flatten_outlives_its_node(binaries: Path, _: object) -> None:
    with trading(binaries, BYBIT, is_cluster=True) as (rig, market):
        move(rig, 60_000)
        buy_with_stop(rig, "other", 50)
        buy_with_stop(rig, "maker", 10, "--lease 3s --flatten-on-lease-end 0.1", takes_bids=True)
        wait_for("it tries to close", lambda: any(each["side"] == "sell" for each in market.log("order_placed")))
        rig.kill()
        rig.by = SINGAPORE
        expect(lots_held(rig) == 60, "it was closed before its node died")
        prices = itertools.count(60_000)

        def is_done_as_market_rises() -> bool:
            move(rig, next(prices))
            return bool(rig.events("flatten_done", rig.by))
        wait_for("another node has closed it", is_done_as_market_rises)
        expect(lots_held(rig) == 50 and len(market.ask("/orders")) == 2, "not just the other key's are left")
        expect_books_agree(rig, FRANKFURT)


def a_position_that_was_set_has_no_cost(binaries: Path, _: object) -> None:
    with trading(binaries, BYBIT) as (rig, _market):
        move(rig, 60_000)
        rig.ctl("position set BTCUSDT 0.01 --pool orders --reason inherited")
        expect("not known: the cost of BTCUSDT" in rig.ctl("account show"), "a cost was guessed")
        rig.place("more", 60_100)
        rig.wait_for_order("more", "filled", 1)
        move(rig, 59_000)
        wait_for("the day has the loss", lambda: Decimal(holding(rig)["profit"]["day"]) < -11)
        before = holding(rig)
        rig.kill()
        rig.start_all()
        wait_for("a restart keeps it", lambda: holding(rig)["profit"] == before["profit"])
        said = rig.ctl("flatten --all", 1)
        expect(lots_held(rig) == 0 and "0.01 BTCUSDT in orders" in said, f"more than the account held: {said}")


def a_direct_pool_is_flattened_at_its_loss_limit(binaries: Path, _: object) -> None:
    with prepared(binaries, VENUES["deribit"], is_cluster=True) as (rig, market):
        rig.exchange["connections"][0]["pool"]["durability"] = "direct"
        rig.start_all()
        move(rig, 60_000)
        buy_with_stop(rig, "maker", 100)
        buy_with_stop(rig, "other", 50)
        rig.ctl("limit set --pool orders --max-loss 40 --loss-currency USD --flatten-on-loss 1")
        rig.ctl("limit set --pool orders --max-loss 50 --loss-currency USD")  # it still flattens
        move(rig, 57_000)
        wait_for("the pool is flat", lambda: rig.events("flatten_done"))
        expect(lots_held(rig) == 0 and not market.ask("/orders"), "something is left")
        expect(holding(rig, "maker")["size"] == holding(rig, "other")["size"] == "0", "a key still counts a position")
        expect(len(rig.events("loss_limit_reached")) == 1, "each node has acted by itself")


def liquidate(binaries: Path, row: str, is_cluster: bool) -> None:
    with trading(binaries, VENUES[row], is_cluster=is_cluster) as (rig, market):
        def agrees() -> bool:
            book = market.ask("/books")[0]
            lost = Decimal(book["realized_profit"]) - Decimal(book["fees"])
            days = [holding(rig, name)["profit"]["day"] for name in ("maker", "orders")]
            return all(each and abs(Decimal(each) - lost) <= ROUNDING for each in days)
        move(rig, 60_000)
        buy_with_stop(rig, "maker", 10)
        rig.ctl("order cancel bid@maker")
        move(rig, 50_000)
        market.fault("liquidate")
        move(rig, 60_000)
        expect_logged_as_error(rig, "position_uncertain")
        wait_for(f"{row} has the loss", agrees)
        expect(re.search(r"exposure: .*uncertain", rig.ctl("account show")), "the exposure looks certain")
        currency = "USD" if row == "deribit" else "USDT"
        rig.ctl(f"limit set --key maker --max-loss 5 --loss-currency {currency}")
        wait_for("the limit sees it", lambda: rig.events("loss_limit_reached"))
        rig.ctl(f"position set {rig.venue.instrument} 0 --key maker --reason liquidated")
        rig.kill()
        rig.start(TOKYO)
        rig.wait_until_ready()
        wait_for(f"{row} keeps the loss", agrees)


def a_liquidation_counts_at_its_price(binaries: Path, _: object) -> None:
    for row in ("deribit", "bybit-linear", "okx-swap", "binance"):
        liquidate(binaries, row, is_cluster=row == "binance")


def a_liquidation_before_the_first_start_is_not_told(binaries: Path, _: object) -> None:
    with Simulator(binaries, BYBIT, {}) as market, Rig(binaries, BYBIT, market, False) as rig:
        rig.start_all()
        move(rig, 60_000)
        rig.place("liquidated", 60_100, 3)
        market.fault("liquidate")
        rig.place("held", 60_100, 5)
        rig.kill()
        for each in rig.plan.folder.glob(f"{TOKYO}*"):
            if each.is_dir():
                shutil.rmtree(each)
        rig.start_all()
        rig.ctl("resume --all")  # A node that has lost its state starts halted.
        expect("held 0.005 BTCUSDT" in rig.ctl("account show"), "the older holding is hidden")
        buy_with_stop(rig, "maker", 10)
        rig.kill()
        market.fault("liquidate")  # the search that finds this one lists both
        rig.start_all()
        for _ in range(3):  # it takes about half a minute
            with contextlib.suppress(failed):
                wait_for("the new one is told", lambda: "by -0.015" in rig.log(TOKYO))
        expect("by -0.015" in rig.log(TOKYO), "the new one is not told")
        expect("by -0.003" not in rig.log(TOKYO), "the old one is told too")


def close_for_key(binaries: Path, is_cluster: bool) -> None:
    with trading(binaries, BYBIT, is_cluster=is_cluster) as (rig, _market):
        move(rig, 60_000)
        buy_with_stop(rig, "maker", 10, "--lease 1s")
        buy_with_stop(rig, "other", 20)
        sell = "order place orders sell 0.004 BTCUSDT"
        stop = f"{sell} --trigger-price 55000 --protective"
        expect("reduce-only" in refusal(rig, f"{sell} --market --key maker"), "it could open a position")
        expect("no key has" in refusal(rig, f"{stop} --key nobody"), "the key is not checked")
        expect("holds 0.01 " in refusal(rig, f"{stop.replace('0.004', '0.011')} --key maker"), "it is too large")
        rig.ctl("halt --key maker")
        expect("halt --reduce-only" in refusal(rig, f"{stop} --key maker"), "no way out is named")
        rig.ctl("halt --key maker --reduce-only")
        rig.ctl(f"{stop} --key maker")
        move(rig, 54_000)
        wait_for("the stop has closed for its key", lambda: holding(rig, "maker")["size"] == "0.006")
        for _ in range(2):
            rig.ctl(f"{sell} --market --reduce-only --key maker --id once")
            wait_for("it has closed once", lambda: holding(rig, "maker")["size"] == "0.002")
        rest = "order place orders sell 0.002 BTCUSDT --market --reduce-only"
        expect("--key" in refusal(rig, rest), "an exit without a key passes among several holders")
        rig.ctl(f"{rest} --key maker")
        wait_for("it has traded", lambda: holding(rig)["size"] == "0.02")
        wait_for("its stop cannot take the other key's position", lambda: stops_at(rig) == 1)
        expect("`cafctl resume --key maker`" in rig.ctl("flatten --key maker"), "the way on is not named")
        expect(lots_held(rig) == 20 and stops_at(rig) == 1, "the other key has lost its position or its stop")


def an_operator_closes_for_a_key(binaries: Path, _: object) -> None:
    close_for_key(binaries, False)
    close_for_key(binaries, True)


def an_automatic_flatten_follows_the_market(binaries: Path, _: object) -> None:
    with trading(binaries, BYBIT) as (rig, market):
        move(rig, 60_000)
        buy_with_stop(rig, "maker", 10, "--lease 1s --flatten-on-lease-end 0.1", takes_bids=True)
        wait_for("it tries to close", lambda: "59940" in rig.ctl("order export --csv").partition("flatten-")[2])
        expect("the flatten of key maker is running" in refusal(rig, "status"), "the status hides it")
        prices = itertools.count(50_000)

        def is_done_as_market_rises() -> bool:
            move(rig, next(prices))
            return bool(rig.events("flatten_done"))
        wait_for("it has closed far below its first mark price", is_done_as_market_rises)
        expect(lots_held(rig) == 0 and not market.ask("/orders"), "something is left")


def spare_the_next_key(binaries: Path, is_cluster: bool) -> None:
    with trading(binaries, BYBIT, is_cluster=is_cluster) as (rig, market):
        move(rig, 60_000)
        buy_with_stop(rig, "early", 10)
        market.fault("liquidate")
        wait_for("the status names it", lambda: "uncertain    key early: 0 " in rig.ask(TOKYO, "status")[1])
        buy_with_stop(rig, "late", 10)
        said = refusal(rig, "order place orders sell 0.001 BTCUSDT --market --reduce-only --key early")
        expect("holds 0 " in said, said)
        expect("holds 0.01 " in refusal(rig, "order edit stop@late --amount 0.02"), "the stop may grow")
        expect("stop-losses" not in rig.ctl("account show --key late"), "a stop that fits is named")
        rig.ctl("order place orders sell 0.004 BTCUSDT --market --reduce-only --key late")
        wait_for("the stop is too large", lambda: "stop-losses sell 0.01: the rest" in rig.ctl("account show"))
        expect("guard no position" in rig.ctl("account show"), "the stop that is left is not named")
        rig.ctl("flatten --all")
        expect(lots_held(rig) == 0 and holding(rig, "late")["size"] == "0", "the fills are another key's")
        expect(stops_at(rig) == 0, "a stop is left")
        expect("its sign" in rig.ctl("position set BTCUSDT 1 --key late --reason slip"), "a slip has no warning")
        expect("the keys of orders count 1 " in rig.ctl("account show"), "the slip does not show")


def a_liquidated_key_takes_nothing_from_the_next(binaries: Path, _: object) -> None:
    spare_the_next_key(binaries, False)
    spare_the_next_key(binaries, True)


def keep_uncounted_stop(binaries: Path, row: str) -> None:
    venue = VENUES[row]
    with trading(binaries, venue, is_cluster=row == "okx-swap") as (rig, _market):
        move(rig, 60_000)
        rig.place("entry", 60_100, 10)
        rig.wait_for_order("entry", "filled", 10)
        rig.ctl(f"order place orders sell {10 * venue.lot} {venue.instrument} --trigger-price 50000 --protective")
        setting = f"position set {venue.instrument} %s --pool orders --reason slip"
        wait_for("it is set", lambda: rig.ask(TOKYO, *(setting % 0).split())[0] == 0)
        said = refusal(rig, "flatten --all")
        expect("beyond what these nodes count" in said and stops_at(rig) == 1, f"{row}: {said}")
        rig.ctl(setting % (10 * venue.lot))
        rig.ctl("flatten --all")
        expect(lots_held(rig) == 0 and stops_at(rig) == 0, f"{row} is not flat")


def a_flatten_asks_the_exchange_before_it_cancels_a_stop(binaries: Path, _: object) -> None:
    for row in ("deribit", "bybit-linear", "okx-swap", "binance"):
        keep_uncounted_stop(binaries, row)


def the_history_of_a_stop_has_its_triggers(binaries: Path, _: object) -> None:
    with trading(binaries, VENUES["binance"]) as (rig, _market):
        move(rig, 60_000)
        buy_with_stop(rig, "maker", 10)
        for price in (41_000, 42_000):
            rig.ctl(f"order edit stop@maker --trigger-price {price}")
        said = " ".join(rig.ctl("order show stop@maker").split())
        steps = ("trigger 40000", "to place it with new terms", "trigger 41000, by cancel and place", "placed again",
                 "trigger 42000, by cancel and place", "placed again")
        expect(re.search(".*".join(steps), said) and "lost" not in said, said)


if __name__ == "__main__":
    check("losses", [profit_agrees_for_linear_inverse_and_spot, an_operator_has_stops_and_leverage,
                     a_loss_limit_restricts_or_flattens, profit_agrees_on_the_other_markets,
                     a_flatten_says_what_is_left, a_flatten_needs_market_data,
                     a_restarted_node_flattens_a_key_that_had_a_lease,
                     a_cluster_flattens_once_and_keeps_it_for_a_majority,
                     a_flatten_outlives_its_node, a_position_that_was_set_has_no_cost,
                     a_direct_pool_is_flattened_at_its_loss_limit, a_liquidation_counts_at_its_price,
                     a_liquidation_before_the_first_start_is_not_told, an_operator_closes_for_a_key,
                     the_history_of_a_stop_has_its_triggers, an_automatic_flatten_follows_the_market,
                     a_liquidated_key_takes_nothing_from_the_next, an_operator_is_told_of_a_stop_that_does_not_protect,
                     a_flatten_asks_the_exchange_before_it_cancels_a_stop,
                     a_loss_limit_outlives_its_prices_and_its_nodes], at_once=2)
