#!/usr/bin/env python3
"""Real nodes whose address the simulated Bybit bans: directly, behind a proxy, and in a cluster."""
import contextlib

from conformance_rig import Rig, Simulator
from conformance_venues import VENUES
from egress_rig import OWN_ADDRESS, PRICES, skip_without_proxies
from real_cluster import ALL, TOKYO
from real_processes import check, expect, wait_for

BYBIT = VENUES["bybit-linear"]
WATCHED_MS = 3000  # three times the longest back-off of these nodes


@contextlib.contextmanager
def nodes(binaries, is_cluster=False):
    with Simulator(binaries, BYBIT, {}) as market, Rig(binaries, BYBIT, market, is_cluster) as rig:
        if not is_cluster:
            rig.exchange["connections"].append({**PRICES, "name": "prices", "channels": ["tickers.BTCUSDT"]})
        yield rig


def ban_at(rig, by=TOKYO):
    return wait_for(f"{by} knows of the ban", lambda: rig.get("/egress", by)["bans"])[0]


def knocks(rig):
    return len(rig.market.log("request_while_banned"))


def let_time_pass(rig, by=TOKYO):
    left = ban_at(rig, by)["left_ms"]
    wait_for("the ban has gone on", lambda: abs(left - ban_at(rig, by)["left_ms"]) > WATCHED_MS)


def ban_and_restart(rig, address):
    """The poll of open orders meets the ban."""
    rig.start_all()
    rig.place("cancelled")
    rig.place("kept", 49_000)
    rig.market.fault("ban", params={"address": address})
    expect(ban_at(rig)["left_ms"] > 590_000, "the ban is shorter than ten minutes")
    rig.cancel("cancelled")
    rig.market.wait_for_book((49_000, BYBIT.lot))
    for line in ("status", "egress ls"):
        said = " ".join(rig.ask(TOKYO, *line.split())[1].split())
        expect("with status 403 until" in said and "does not serve that place" in said, f"{line} says: {said}")
    expect(len(wait_for("the alert", lambda: rig.events("egress_banned"))) == 1, "there are several alerts")
    let_time_pass(rig)
    expect(rig.connection("orders")["phase"] == "live", "the ban has cost the open sockets")
    before = knocks(rig)
    rig.kill()
    rig.start()
    wait_for("the connection says why", lambda: "status 403 until" in rig.ctl("conn show orders"))
    let_time_pass(rig)
    expect(knocks(rig) == before, "the restarted node has knocked")
    return before


def lift(rig):
    rig.market.heal()
    expect("lifted" in rig.ctl("egress lift first"), "it is not lifted")
    rig.wait_until_ready()


def a_direct_ban_outlasts_a_restart(binaries, _):
    with nodes(binaries) as rig:
        before = ban_and_restart(rig, OWN_ADDRESS)
        expect("no ban to lift" in rig.ctl("egress lift other", 5), "a wrong name lifts something")
        rig.ctl("egress lift")
        expect(ban_at(rig)["left_ms"] > 600_000, "a ban that is met again is not longer")
        let_time_pass(rig)
        expect(knocks(rig) == before + 1, f"{knocks(rig) - before} have tried first")
        lift(rig)
        rig.wait_for_order("kept", "open")
        wait_for("the all-clear", lambda: rig.events("egress_recovered"))


def a_banned_proxy_is_waited_for(binaries, _):
    skip_without_proxies()
    with nodes(binaries) as rig:
        proxy, spare = rig.add_proxy("socks5"), rig.add_proxy("http")
        rig.config["egress"] = {"proxies": [proxy.entry(), spare.entry(role="backup")], "rotate_every": "0s"}
        ban_and_restart(rig, proxy.address)
        expect(not rig.routes()[spare.id]["connections"], "a connection has taken another address")
        lift(rig)
        rig.wait_for_order("kept", "open")
        expect(rig.proxy_of("orders") is proxy, "it has not returned to its proxy")
        expect(OWN_ADDRESS not in rig.market.addresses(), "a socket or a request went round the proxies")


def nodes_of_one_address_share_its_ban(binaries, _):
    with nodes(binaries, is_cluster=True) as rig:
        rig.start_all()
        rig.place("kept")
        late = ALL[-1]
        rig.kill(late)
        rig.wait_until_ready()
        rig.market.fault("ban", params={"address": OWN_ADDRESS})
        for name in ALL[:-1]:
            ban_at(rig, name)
        let_time_pass(rig)
        before = knocks(rig)
        rig.start(late)
        let_time_pass(rig, late)
        expect(knocks(rig) == before, "a node has knocked")
        lift(rig)
        for name in ALL:
            wait_for(f"the lift has reached {name}", lambda: not rig.get("/egress", name)["bans"])
        rig.wait_for_order("kept", "open")


def a_pool_does_not_walk_round_a_ban(binaries, _):
    with nodes(binaries, is_cluster=True) as rig:
        for number, name in enumerate(ALL, 1):
            rig.config["node"] = {"outgoing_address": f"192.0.2.{number}"}
            rig.start(name)
        rig.wait_until_ready()
        rig.market.fault("ban", count=1)
        banned = wait_for("a node is banned", lambda: [name for name in ALL if rig.get("/egress", name)["bans"]])[0]
        rig.by = next(name for name in ALL if name != banned)

        def places():
            return {each["name"]: each["node"] for each in rig.get("/pools/orders", rig.by)["connections"]}
        before = places()
        own = next(name for name, node in before.items() if node == banned)
        rig.ctl(f"conn close {own}", by=banned)
        for _ in range(4):  # longer than a pool waits for a connection to start
            let_time_pass(rig, banned)
        expect(places() == before, f"{own} has left {banned}: {places()}")
        expect("status 403 until" in rig.ctl(f"conn show {own}", by=banned), "it does not say why")
        rig.kill(banned)
        wait_for("its connection has moved", lambda: places()[own] not in (banned, "", None))
        rig.wait_until_ready()


if __name__ == "__main__":
    check("address_bans", [a_direct_ban_outlasts_a_restart, a_banned_proxy_is_waited_for,
                           nodes_of_one_address_share_its_ban, a_pool_does_not_walk_round_a_ban])
