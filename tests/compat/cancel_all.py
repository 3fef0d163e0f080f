#!/usr/bin/env python3
"""A cancel-all that names protective stops reaches a node of the release in CAFNODE_RELEASE_BIN, which knows none."""
import pathlib
import sys

import programs  # noqa: F401 (it puts the folder of the next ones on the path)
from gateway_rig import BTC, Nodes, check_async
from real_cluster import ALL, FRANKFURT, released_node
from real_processes import exchange, expect
from shadow_client import Socket

SKIPPED = 77


async def an_older_node_cancels_too(binaries: pathlib.Path) -> None:
    with exchange(binaries) as market, Nodes(binaries, market, is_alone=False) as nodes:
        for name in ALL:
            nodes.start(name, program=released_node() if name == FRANKFURT else None)
        nodes.wait_until_ready()
        secret = nodes.key("bot")
        bots = [await Socket.open(nodes, "bot", secret, at=name) for name in ALL]
        for canceller in bots:
            for each in bots * 2:
                await each.buy()
            expect(await canceller.call("private/cancel_all") == 6 and not nodes.book(), f"{nodes.book()} are left")
        for each in nodes.ctl("pool show quotes")["connections"]:
            nodes.ctl(f"order place {each['name']} buy 10 {BTC} --price 50000")
        report = nodes.ctl("order cancel --all --protective")
        expect(not report["warnings"] and not nodes.book(), f"a node was not asked: {report}")


if __name__ == "__main__":
    if not released_node():
        print("skipped: CAFNODE_RELEASE_BIN does not name the programs of the last release")
        sys.exit(SKIPPED)
    check_async("cancel_all", [an_older_node_cancels_too])
