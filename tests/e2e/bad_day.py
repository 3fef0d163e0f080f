#!/usr/bin/env python3
"""The alerts that take a minute, and the demo's drill of a bad day."""
import os
import subprocess
import tempfile
from pathlib import Path

import real_processes
from conformance_rig import trading
from losses import BYBIT, move, troubles
from real_cluster import ALL
from real_processes import check, expect, wait_for

real_processes.PATIENCE_SECONDS = 90


def little_margin_and_a_lost_exchange_are_alerts(binaries: Path, _: object) -> None:
    with trading(binaries, BYBIT) as (rig, market):
        move(rig, 60_000)
        rig.ctl("order place orders buy 1 BTCUSDT --market")
        balance = {"action": "balance", "account": "sim-key", "currency": "USDT"}
        for currency in ("BTC", "ETH", "USDC"):
            market.tell("POST", "/market", **{**balance, "currency": currency}, amount="0")
        market.tell("POST", "/market", **balance, amount="500")
        wait_for("the status names it", lambda: "little margin" in troubles(rig))
        market.tell("POST", "/market", **balance, amount="500000")
        wait_for("it is over", lambda: rig.events("alert_cleared"))
        market.fault("refuse_upgrade")
        market.fault("close")
        wait_for("the exchange is lost", lambda: rig.events("exchange_lost"))
        market.heal()
        wait_for("it is back", lambda: len(rig.events("alert_cleared")) == 2)
        expect(len(rig.events("margin_low")) == len(rig.events("exchange_lost")) == 1, "an alert came twice")


def a_node_that_stays_down_is_an_alert(binaries: Path, _: object) -> None:
    def told(kind: str) -> list[str]:
        return [each["subject"] for name in ALL[:2] for each in rig.events(kind, name)]
    with trading(binaries, BYBIT, is_cluster=True) as (rig, _market):
        rig.kill(ALL[2])
        wait_for("the master tells of it", lambda: told("node_lost"))
        rig.start(ALL[2])
        wait_for("it is over", lambda: told("alert_cleared"))
        expect(told("node_lost") == told("alert_cleared") == [ALL[2]], "it was not told once")


def the_drill_of_the_bad_day_passes(binaries: Path, _: object) -> None:
    with tempfile.TemporaryDirectory() as folder:
        done = subprocess.run([binaries / "caf-node", "demo", "--bad-day", "--dir", f"{folder}/demo"], text=True,
                              capture_output=True, env={**os.environ, "XDG_RUNTIME_DIR": folder}, check=False)
    expect(done.returncode == 0 and "all positions are closed" in done.stdout, done.stdout + done.stderr)


if __name__ == "__main__":
    check("bad_day", [little_margin_and_a_lost_exchange_are_alerts, a_node_that_stays_down_is_an_alert,
                      the_drill_of_the_bad_day_passes], at_once=2)
