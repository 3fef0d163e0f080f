#!/usr/bin/env python3
"""What an exchange books by itself counts in the profit, or makes it unknown."""
import concurrent.futures
import contextlib
from decimal import Decimal
from pathlib import Path

from conformance_rig import Rig, trading
from conformance_venues import VENUES
from losses import ROUNDING, buy_with_stop, holding, lots_held, move
from real_processes import check, expect, failed, wait_for

ROWS = ("deribit", "bybit-linear", "okx-swap", "binance")


def go_long(rig: Rig) -> None:
    move(rig, 60_000)
    buy_with_stop(rig, "maker", 10)
    rig.ctl("order cancel bid@maker")


def close_out_in_steps(binaries: Path, row: str, how: str) -> None:
    with trading(binaries, VENUES[row]) as (rig, market):
        def agrees() -> bool:
            book = market.ask("/books")[0]
            day = holding(rig, "maker")["profit"]["day"]
            lost = Decimal(book["realized_profit"]) - Decimal(book["fees"])
            return bool(day) and abs(Decimal(day) - lost) <= ROUNDING
        go_long(rig)
        for price, percent, left in ((55_000, 40, 6), (50_000, 100, 0)):
            move(rig, price)
            market.fault("liquidate", params={"percent": percent, "how": how})
            expect(lots_held(rig) == left, f"{row}: the simulator has not closed {percent} %")
        move(rig, 60_000)
        wait_for(f"{row} has the loss of both steps", agrees)
        if how:
            market.fault("close")  # a connection compares the positions when it is back
            wait_for("the transfers explain the position", lambda: rig.events("others_traded"))


def a_liquidation_in_steps_counts_at_its_prices(binaries: Path, _: object) -> None:
    for row in ROWS:
        close_out_in_steps(binaries, row, "")


def a_transfer_at_deribit_counts_like_a_trade(binaries: Path, _: object) -> None:
    close_out_in_steps(binaries, "deribit", "lsp")


def a_split_makes_the_profit_unknown(binaries: Path, _: object) -> None:
    with trading(binaries, VENUES["bybit-linear"]) as (rig, market):
        rig.allowed_alarms = ("position_differs",)
        go_long(rig)
        market.fault("liquidate", params={"how": "split"})
        wait_for("the alert has the word", lambda: "ForwardSplit" in str(rig.events("position_uncertain")))
        expect(lots_held(rig) == 20 and holding(rig, "maker")["profit"]["day"] is None, "the profit has a figure")


def no_limit_sells_on_a_split_that_is_heard_late(binaries: Path, _: object) -> None:
    with trading(binaries, VENUES["bybit-linear"]) as (rig, market):
        rig.allowed_alarms = ("position_differs",)
        go_long(rig)
        rig.ctl("order cancel stop@maker")
        rig.ctl("limit set --key maker --max-loss 50 --loss-currency USDT --flatten-on-loss 1")
        market.fault("lose_events", for_ms=3000)
        market.fault("liquidate", params={"how": "split"})
        move(rig, 30_000)
        wait_for("the word is found", lambda: "ForwardSplit" in str(rig.events("position_uncertain")))
        expect(lots_held(rig) == 20, "the limit has sold")


def book_an_unknown_word(binaries: Path, row: str) -> None:
    with trading(binaries, VENUES[row]) as (rig, market):
        def is_told() -> bool:
            holding(rig, "maker")  # an account that somebody watches is read each minute
            return "777" in str(rig.events("position_uncertain"))
        go_long(rig)
        market.fault("book", params={"word": "777", "amount": "-0.0001"})
        with contextlib.suppress(failed):  # one wait is shorter than that minute
            wait_for("the first half", is_told)
        wait_for(f"{row} tells the word", is_told)
        expect(holding(rig, "maker")["profit"]["day"] is None, f"{row}: the profit has a figure")
        rig.refused("halted", "more")


def an_unknown_booking_is_no_zero(binaries: Path, _: object) -> None:
    with concurrent.futures.ThreadPoolExecutor() as threads:
        list(threads.map(lambda row: book_an_unknown_word(binaries, row), ROWS))


if __name__ == "__main__":
    check("bookings", [a_liquidation_in_steps_counts_at_its_prices, a_transfer_at_deribit_counts_like_a_trade,
                       a_split_makes_the_profit_unknown, an_unknown_booking_is_no_zero,
                       no_limit_sells_on_a_split_that_is_heard_late])
