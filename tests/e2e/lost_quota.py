#!/usr/bin/env python3
"""The rate quota of a lost home passes on at once, and a firewall that fakes its death does not overdraw the account.

It runs in a network namespace of its own, and ends with 77 where it cannot have one.
"""
import asyncio
import contextlib
import itertools
import os
import subprocess
import sys
import time

from direct_pool import DIRECT, home_of
from gateway_rig import Nodes, Socket, check_async, eventually
from real_cluster import ALL
from real_processes import exchange, expect
from shadow_client import audit

ADDRESSES = {name: f"127.0.0.{11 + place}" for place, name in enumerate(ALL)}
LINK_PORT = 7700
NODE_LEASE_SECONDS = 3
NOTICED_WITHIN_SECONDS = 0.5
# At this rate the credits that the account has saved are too few to hide two nodes that both spend a home's quota.
RATE = 100
FAST = [*DIRECT,
        ("    connections:", f"    rate: {{matching: {{per_second: {RATE}, burst: {RATE}}}}}\n    connections:")]


@contextlib.contextmanager
def nodes_with_addresses(binaries):
    with exchange(binaries) as market, Nodes(binaries, market, False) as nodes:
        nodes.tell_exchange("/settings", matching_per_second=RATE, matching_burst=RATE)
        for name, address in ADDRESSES.items():
            seeds = ",".join(f"{other}:{LINK_PORT}" for other in ADDRESSES.values() if other != address)
            nodes.start(name, changes=FAST,
                        shim_flags=["--cluster-address", address, "--cluster-port", str(LINK_PORT), "--seed", seeds])
        nodes.wait_until_ready()
        yield nodes


def order_share(nodes, name, by):
    rows = nodes.ctl("pool show quotes", by)["nodes"]
    return next(row["order_share_permille"] for row in rows if row["name"] == name)


async def edit_without_pause(nodes, key, at, answered):
    """Notes the time of each edit that the exchange has made."""
    socket = await Socket.open(nodes.url(at), key, nodes.key(key), lease_ms=30_000, early=True)
    await socket.place("quote")
    for price in itertools.cycle(range(40_000, 41_000)):
        if "result" in await socket.ask("order.edit", {"id": "quote", "price": price, "timeout_ms": 300}):
            answered.append(time.monotonic())
        else:
            await asyncio.sleep(0.01)


async def lose_busy_home(nodes, strike):
    """Gives the time of the fault, and those of the edits at the lost home."""
    home = home_of(nodes)
    other = next(name for name in ALL if name != home)
    at_home, elsewhere = [], []
    editors = [asyncio.create_task(edit_without_pause(nodes, "near", home, at_home)),
               asyncio.create_task(edit_without_pause(nodes, "far", other, elsewhere))]
    await eventually("the home has most of the rate", lambda: at_home and order_share(nodes, home, other) > 700)
    strike(home)
    struck = time.monotonic()
    await eventually("its quota has passed on", lambda: order_share(nodes, home, other) <= 200)
    expect(time.monotonic() - struck < NODE_LEASE_SECONDS - 1, "the quota has waited for the node lease")
    await eventually("the other strategy has edited beyond that lease",
                     lambda: elsewhere and elsewhere[-1] > struck + NODE_LEASE_SECONDS + 1)
    for editor in editors:
        editor.cancel()
    await asyncio.gather(*editors, return_exceptions=True)
    expect(not audit(nodes.market, "too_many_requests"), "the account's limit was passed")
    return struck, at_home


async def a_dead_home_passes_its_quota_on(binaries):
    with nodes_with_addresses(binaries) as nodes:
        await lose_busy_home(nodes, nodes.kill)


async def a_home_behind_a_rejecting_firewall_gives_its_quota_up(binaries):
    def reject(name):
        rules = f"ip daddr {ADDRESSES[name]} meta l4proto tcp reject with tcp reset; ip daddr {ADDRESSES[name]} drop"
        subprocess.run(["nft", f"table ip wall {{ chain in {{ type filter hook input priority 0; {rules}; }}; }}"],
                       check=True)
    with nodes_with_addresses(binaries) as nodes:
        try:
            struck, at_home = await lose_busy_home(nodes, reject)
        finally:
            subprocess.run(["nft", "delete", "table", "ip", "wall"], check=False)
        # A node that is alone keeps its floor and the headroom, which come to a third of the account's rate.
        late = [at for at in at_home if at > struck + NOTICED_WITHIN_SECONDS]
        expect(len(late) > 5, "the home has stopped too soon to show its pace")
        pace = (len(late) - 1) / (late[-1] - late[0])
        print(f"the home has gone on with {pace:.0f} edits a second")
        expect(pace < RATE / 2, "the home has kept its quota")


if __name__ == "__main__":
    if "CAFNODE_OWN_NETWORK" not in os.environ:
        if subprocess.run(["unshare", "--net", "nft", "list", "ruleset"], check=False).returncode != 0:
            print("skipped: it needs nftables and the right to make namespaces")
            sys.exit(77)
        os.execvpe("unshare", ["unshare", "--net", "sh", "-ec", 'ip link set lo up; exec "$@"', "sh", sys.executable,
                               *sys.argv], os.environ | {"CAFNODE_OWN_NETWORK": "1"})
    check_async("lost_quota", [a_dead_home_passes_its_quota_on, a_home_behind_a_rejecting_firewall_gives_its_quota_up])
