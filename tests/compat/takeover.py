#!/usr/bin/env python3
"""A direct pool loses its home while nodes of the release in CAFNODE_RELEASE_BIN and of this build work together."""
import pathlib
import sys
import time

import programs  # noqa: F401 (it puts the folder of the next ones on the path)
from direct_pool import DIRECT, client_of, home_of, warm_up_client
from gateway_rig import BTC, Nodes, check_async, eventually
from real_cluster import ALL, TOKYO, released_node
from real_processes import exchange, expect
from shadow_client import audit

import cafnode

SKIPPED = 77
HELD = 100


async def send_exit(client: cafnode.Client) -> None:
    """With an older node the exit may wait for the sweep, so it is repeated under its ID."""
    deadline = time.monotonic() + 60
    while True:
        try:
            await client.place(BTC, "sell", HELD, type="market", reduce_only=True, id="exit")
            return
        except (cafnode.Refused, cafnode.Unknown) as why:
            expect(time.monotonic() < deadline, f"the exit never arrives: {why}")


async def lose_home(binaries: pathlib.Path, older: set[str]) -> None:
    with exchange(binaries) as market, Nodes(binaries, market, is_alone=False) as nodes:
        for name in ALL:
            nodes.start(name, changes=DIRECT, program=released_node() if name in older else None)
        nodes.wait_until_ready()
        if home_of(nodes) != TOKYO:
            nodes.ctl(f"conn move quotes-1 {TOKYO}")
        await eventually("Tokyo is the home", lambda: home_of(nodes) == TOKYO)
        nodes.wait_until_ready()
        async with client_of(nodes, nodes.key("bot", "--max-position 1000"), timeout=30) as client:
            await warm_up_client(nodes, client)
            await client.place(BTC, "buy", HELD, type="market", id="entry", new=True)
            nodes.kill(TOKYO)
            await client.cancel("old")
            await send_exit(client)
            await eventually("the strategy is told that it is flat", lambda: not client.positions.get(BTC), 60)
            await client.place(BTC, "buy", 10, 48_000, id="after")
            expect(len(nodes.book()) == 1, f"only the new order should rest: {nodes.book()}")
        sold = sum(int(fill["amount"]) for fill in audit(market, "order_filled") if fill["side"] == "sell")
        expect(sold == HELD, f"{sold} were sold for a position of {HELD}")
        expect(not market.ask("/labels_used_twice"), "an attempt was sent twice")


async def an_older_home_is_lost(binaries: pathlib.Path) -> None:
    await lose_home(binaries, {TOKYO})


async def an_older_node_survives_the_home(binaries: pathlib.Path) -> None:
    await lose_home(binaries, {ALL[1]})


async def only_older_nodes_survive_the_home(binaries: pathlib.Path) -> None:
    await lose_home(binaries, set(ALL) - {TOKYO})


if __name__ == "__main__":
    if not released_node():
        print("skipped: CAFNODE_RELEASE_BIN does not name the programs of the last release")
        sys.exit(SKIPPED)
    check_async("takeover", [an_older_home_is_lost, an_older_node_survives_the_home, only_older_nodes_survive_the_home])
