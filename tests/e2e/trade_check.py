#!/usr/bin/env python3
"""`cafctl exchange check --trade` against the simulator of each venue."""
import itertools
import signal
import subprocess
from pathlib import Path

from conformance_venues import VENUES
from exchange_check import Trial, with_result
from real_processes import check, expect, wait_for


def start(trial: Trial) -> subprocess.Popen:
    return trial.start("--trade", "--record", trial.folder / "frames.jsonl")


def is_flat(trial: Trial) -> bool:
    return all(float(book["size"]) == 0 for book in trial.ask("/books"))


def trade_at(binaries: Path, row: str) -> None:
    with Trial(binaries, row) as trial:
        prices = itertools.cycle(("60100", "59900"))

        def has_fired() -> bool:
            if any("trigger_price" in order for order in trial.ask("/orders")) and not is_flat(trial):
                trial.tell("POST", "/market", action="price", instrument=VENUES[row].instrument, price=next(prices),
                           liquidity=str(1000 * VENUES[row].lot))
            return len(trial.log("order_filled")) > 1 or process.poll() is not None
        process = start(trial)
        wait_for("a stop fires", has_fired)
        found, errors = trial.finish(process, 0)
        traded = {name for name in found if name.startswith("trade_")}
        expect(len(traded) == 6 and traded <= with_result(found, "held"), f"{row}: {found}")
        expect(is_flat(trial) and "TRADED" not in errors, f"{row}: a position is left, or {errors}")
        expect(trial.secret not in (trial.folder / "frames.jsonl").read_text(), f"{row}: the secret is recorded")


def its_figures_agree_at_deribit(binaries: Path, _: object) -> None:
    trade_at(binaries, "deribit")


def its_figures_agree_at_the_others(binaries: Path, _: object) -> None:
    for row in ("bybit-linear", "okx-swap", "binance"):
        trade_at(binaries, row)


def an_interruption_leaves_no_position(binaries: Path, _: object) -> None:
    with Trial(binaries, "deribit") as trial:
        process = start(trial)
        wait_for("it has bought", lambda: trial.log("order_filled"))
        process.send_signal(signal.SIGINT)
        trial.finish(process, 130)
        expect(is_flat(trial), "a position is left")


def a_lost_connection_leaves_no_position(binaries: Path, _: object) -> None:
    with Trial(binaries, "deribit") as trial:
        process = start(trial)
        wait_for("it has bought", lambda: trial.log("order_filled"))
        trial.fault("query_lag", params={"ms": 1500})  # the list of positions still says that there is none
        trial.fault("close", params={"how": "rst"})
        process.communicate(timeout=120)
        expect(is_flat(trial), "a position is left")


def it_trades_only_at_a_testnet(binaries: Path, _: object) -> None:
    with Trial(binaries, "deribit") as trial:
        trial.entry["url"] = {"host": "exchange.invalid", "port": 443, "tls": True}
        process = trial.start("--trade", "--live")
        said = "".join(process.communicate(timeout=60))
        expect("only at a testnet" in said, f"it is not refused: {said}")


if __name__ == "__main__":
    check("trade_check", [its_figures_agree_at_deribit, its_figures_agree_at_the_others,
                          an_interruption_leaves_no_position, a_lost_connection_leaves_no_position,
                          it_trades_only_at_a_testnet])
