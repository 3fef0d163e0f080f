#!/usr/bin/env python3
"""Measures the pause of an upgrade from CAFNODE_RELEASE_BIN, with a desk as large as that of `caf-bench scale`."""
import asyncio
import contextlib
import re
import sys
import time
from decimal import Decimal
from pathlib import Path
from typing import Any

from upgrade_rig import Cluster, old_cluster
from upgrade_trading import insist

from programs import request  # upgrade_rig has put the folder of the next ones on the path
from real_cluster import ALL, released_node
from real_processes import check, expect

import cafnode

OPTIONS, KEYS, RATE = 1_000, 40, 100_000
EDIT_ROUNDS = 2  # They leave thousands of entries behind the last checkpoint.
PAUSE_MS_MAX = 15_000
LIMITS = ("--max-amount 100 --max-value 100 --collar 50 --max-position 1000 --max-rate 100000 --max-loss 1000 "
          "--loss-currency BTC")
SETTINGS = (f"extra_instruments={OPTIONS}", "chain_tick_ms=1000")
CHANGES = [("durability: quorum", "durability: direct"), ("count: 4", "count: 3")]


def fund_account(cluster: Cluster) -> None:
    cluster.tell_exchange("/market", action="balance", account="sim-key", currency="BTC", amount=100_000)


def price_of(option: dict[str, Any], side: str, ticks_up: int) -> Decimal:
    """A fifth away from the mark."""
    wanted = round(option["mark_price"] * 10_000) * (4 if side == "buy" else 6) // 5
    tick = 1 if wanted < 45 else 5
    return Decimal((wanted // tick + ticks_up) * tick) / 10_000


async def quote(client: cafnode.Client, options: list[dict[str, Any]], turn: int) -> None:
    """Turn 0 places both sides of each option, and later turns edit them."""
    async def send(option: dict[str, Any], side: Any) -> None:
        name, price = option["instrument_name"], price_of(option, side, turn % 2)
        await (client.edit(f"{side}-{name}", price=price) if turn
               else client.place(name, side, 2 if side == "buy" else 1, price, id=f"{side}-{name}"))
    for option in options:
        for side in ("buy", "sell"):
            await insist(lambda: send(option, side))


async def read_events(client: cafnode.Client) -> None:
    async for _ in client.events():
        pass


def fill_each_quote(cluster: Cluster) -> None:
    for order in cluster.book():
        cluster.tell_exchange("/market", action="fill", order_id=order["order_id"], amount=float(order["amount"]) / 10)


async def measure(cluster: Cluster) -> None:
    chain = request(f"127.0.0.1:{cluster.market.port}", "GET",
                    "/api/v2/public/get_book_summary_by_currency?currency=BTC&kind=option")[1]["result"][-OPTIONS:]
    secrets = [cluster.key(f"maker-{number}", LIMITS) for number in range(KEYS)]
    async with contextlib.AsyncExitStack() as stack:
        clients = [await stack.enter_async_context(cafnode.Client([cluster.url(name) for name in ALL],
                                                                  f"maker-{number}", secret, lease=30))
                   for number, secret in enumerate(secrets)]
        for client in clients:
            stack.callback(asyncio.create_task(read_events(client)).cancel)
        for turn in range(1 + EDIT_ROUNDS):
            await asyncio.gather(*(quote(client, chain[number::KEYS], turn) for number, client in enumerate(clients)))
            if turn == 0:
                await asyncio.to_thread(fill_each_quote, cluster)
        wanted = sorted((order["instrument_name"], order["price"]) for order in cluster.book())
        expect(len(wanted) == 2 * OPTIONS, f"only {len(wanted)} quotes rest")
        began = time.monotonic()
        roll = await asyncio.to_thread(cluster.roll, "--no-backup")
        expect(roll.code == 0, roll.said)
        paused, command = map(int, re.findall(r"paused for (\d+) ms.* took (\d+) ms", roll.said)[0])
        print(f"trading paused for {paused} ms, of which the restart command took {command} ms")
        while sorted((order["instrument_name"], order["price"]) for order in cluster.book()) != wanted:
            expect(time.monotonic() < began + 60, f"{len(cluster.book())} of {len(wanted)} quotes rest again")
            await asyncio.sleep(0.25)
        print(f"all {len(wanted)} quotes rested again after {(time.monotonic() - began) * 1000:.0f} ms")
        expect(paused - command <= PAUSE_MS_MAX, "the pause is too long")


def a_large_desk(binaries: Path, _: object) -> None:
    with old_cluster(binaries, CHANGES, fund_account, RATE, SETTINGS) as cluster:
        asyncio.run(measure(cluster))


if __name__ == "__main__":
    if not released_node():
        sys.exit("CAFNODE_RELEASE_BIN does not name the programs of the last release")
    check("upgrade_pause", [a_large_desk])
