#!/usr/bin/env python3
"""Measures the pause of an upgrade from CAFNODE_RELEASE_BIN, with a desk as large as that of `caf-bench scale`."""
import asyncio
import itertools
import json
import re
import sys
import time
from decimal import Decimal
from pathlib import Path
from typing import Any

from upgrade_rig import Cluster, old_cluster
from upgrade_trading import audit_log

from gateway_rig import Socket  # upgrade_rig has put its folder on the path
from programs import request
from real_cluster import released_node
from real_processes import check, expect, wait_for

OPTIONS, KEYS, RATE = 1_000, 40, 100_000
EDIT_ROUNDS = 2  # They leave thousands of entries behind the last checkpoint.
PAUSE_MS_MAX = 15_000
LIMITS = ("--max-amount 100 --max-value 100 --collar 50 --max-position 1000 --max-rate 100000 --max-loss 1000 "
          "--loss-currency BTC --lease off")
SETTINGS = (f"extra_instruments={OPTIONS}", "chain_tick_ms=1000")
CHANGES = [("durability: quorum", "durability: direct"), ("count: 4", "count: 3")]


def fund_account(cluster: Cluster) -> None:
    cluster.tell_exchange("/market", action="balance", account="sim-key", currency="BTC", amount=100_000)


def price_of(option: dict[str, Any], side: str, ticks_up: int) -> Decimal:
    """A fifth away from the mark."""
    wanted = round(option["mark_price"] * 10_000) * (4 if side == "buy" else 6) // 5
    tick = 1 if wanted < 45 else 5
    return Decimal((wanted // tick + ticks_up) * tick) / 10_000


async def quote(socket: Socket, options: list[dict[str, Any]], turn: int) -> None:
    """Turn 0 places both sides of each option, and later turns edit them. The first orders wait for mark prices."""
    for option, side in itertools.product(options, ("buy", "sell")):
        name = option["instrument_name"]
        params: dict[str, Any] = {"id": f"{side}-{name}", "price": str(price_of(option, side, turn % 2))}
        if turn == 0:
            params |= {"instrument": name, "side": side, "amount": 2 if side == "buy" else 1}
        text = json.dumps({"jsonrpc": "2.0", "id": 1, "method": "order.edit" if turn else "order.place",
                           "params": params})
        deadline = time.monotonic() + 20
        while "error" in (response := await socket.exchange(text)):
            expect(time.monotonic() < deadline, f"{text} keeps failing: {response}")
            await asyncio.sleep(0.1)


def fill_each_quote(cluster: Cluster) -> None:
    for order in cluster.book():
        cluster.tell_exchange("/market", action="fill", order_id=order["order_id"], amount=float(order["amount"]) / 10)


def resting(cluster: Cluster) -> list[tuple[str, str]]:
    last = {line["order_id"]: line for line in audit_log(cluster) if "state" in line and line.get("label")}
    return sorted((line["instrument"], line["price"]) for line in last.values() if line["state"] == "open")


async def build_desk(cluster: Cluster) -> None:
    chain = request(f"127.0.0.1:{cluster.market.port}", "GET",
                    "/api/v2/public/get_book_summary_by_currency?currency=BTC&kind=option")[1]["result"][-OPTIONS:]
    secrets = {key: cluster.key(key, LIMITS) for key in (f"maker-{number}" for number in range(KEYS))}
    sockets = [await Socket.open(cluster.url(), key, secret, api_version=2) for key, secret in secrets.items()]
    for turn in range(1 + EDIT_ROUNDS):
        await asyncio.gather(*(quote(socket, chain[number::KEYS], turn) for number, socket in enumerate(sockets)))
        if turn == 0:
            await asyncio.to_thread(fill_each_quote, cluster)
    await asyncio.gather(*(socket.wire.close() for socket in sockets))


def a_large_desk(binaries: Path, _: object) -> None:
    with old_cluster(binaries, CHANGES, fund_account, RATE, SETTINGS) as cluster:
        asyncio.run(build_desk(cluster))
        wanted = resting(cluster)
        expect(len(wanted) == 2 * OPTIONS, f"only {len(wanted)} quotes rest")
        began = time.monotonic()
        roll = cluster.roll("--no-backup")
        expect(roll.code == 0, roll.said)
        paused, command = map(int, re.findall(r"paused for (\d+) ms.* took (\d+) ms", roll.said)[0])
        print(f"trading paused for {paused} ms, of which the restart command took {command} ms")
        wait_for("the quotes rest again", lambda: len(cluster.book()) >= len(wanted))
        print(f"all {len(wanted)} quotes rested again after {(time.monotonic() - began) * 1000:.0f} ms")
        expect(resting(cluster) == wanted, "other quotes rest than before")
        expect(paused - command <= PAUSE_MS_MAX, "the pause is too long")


if __name__ == "__main__":
    if not released_node():
        sys.exit("CAFNODE_RELEASE_BIN does not name the programs of the last release")
    check("upgrade_pause", [a_large_desk])
