#!/usr/bin/env python3
"""Real nodes measure their latency to all four exchanges, also where they have no connection."""
import asyncio
import contextlib
import re

from conformance_rig import Rig, Simulator
from conformance_venues import VENUES
from egress_rig import OWN_ADDRESS
from real_cluster import ALL, TOKYO
from real_processes import check, expect, wait_for

# The nodes dial from one address here, which a cluster's never do.
MEASURED = {"bybit-linear": {}, "okx-swap": {"address_dials_max": 0}, "binance": {}}
NAMES = {"first", "bybit", "okx", "binance"}


@contextlib.contextmanager
def measuring(binaries, is_cluster):
    """Orders go to Deribit. The entries of the others have neither connections nor a login."""
    with contextlib.ExitStack() as stack:
        market = stack.enter_context(Simulator(binaries, VENUES["deribit"], {}))
        others = {VENUES[row].simulator: stack.enter_context(Simulator(binaries, VENUES[row], settings))
                  for row, settings in MEASURED.items()}
        rig = stack.enter_context(Rig(binaries, VENUES["deribit"], market, is_cluster))
        rig.config["exchanges"] += [{"name": name, "venue": name, "url": each.url, "heartbeat": {"interval": "3s"},
                                     "connect": {"backoff": {"cap": "1s"}}} for name, each in others.items()]
        rig.start_all()
        yield rig, others


def measured_by(rig):
    return {node["name"]: {each["name"] for each in node["health"]["exchanges"] if each["round_trip_us"]}
            for node in rig.get("/nodes")["nodes"]}


def on_the_map(rig):
    return {(link["node"], each["name"]) for each in rig.get("/dashboard")["exchanges"] for link in each["links"]
            if link["round_trip_us"] and each["location"]}


def each_node_measures_each_exchange(binaries, _):
    with measuring(binaries, is_cluster=True) as (rig, others):
        pairs = {(node, name) for node in ALL for name in NAMES}
        wait_for("all have measured all", lambda: measured_by(rig) == dict.fromkeys(ALL, NAMES))
        wait_for("the map has them", lambda: on_the_map(rig) == pairs)
        table = rig.ctl("link matrix").partition("EXCHANGE")[2]
        expect(table.split()[:4] == sorted(NAMES) and "?" not in table, f"link matrix says: {table}")
        metric = r'caf_node_member_exchange_latency_seconds\{(?=.*member="([^"]+)")(?=.*exchange="([^"]+)")'
        expect(set(re.findall(metric, rig.call(TOKYO, "GET", "/metrics")[1])) == pairs, "the metrics lack some")
        expect(not any(each.log("authenticated") for each in others.values()), "a probe has logged in")


def a_banned_address_measures_nothing(binaries, _):
    with measuring(binaries, is_cluster=False) as (rig, others):
        wait_for("it has measured all", lambda: measured_by(rig) == {TOKYO: NAMES})
        others["binance"].fault("ban", params={"address": OWN_ADDRESS, "retry_after_s": 120})
        others["binance"].tell("POST", "/kill")
        left = wait_for("it knows of the ban", lambda: rig.get("/egress")["bans"])[0]["left_ms"]
        wait_for("a second has passed", lambda: left - rig.get("/egress")["bans"][0]["left_ms"] > 1000)
        knocks = len(others["binance"].log("request_while_banned"))
        wait_for("the ban has gone on", lambda: left - rig.get("/egress")["bans"][0]["left_ms"] > 5000)
        expect(len(others["binance"].log("request_while_banned")) == knocks, "the probe has knocked")
        expect(measured_by(rig) == {TOKYO: NAMES - {"binance"}}, "an old latency is shown as the present one")
        rig.place("elsewhere")


def the_gateway_renews_its_sockets_without_a_gap(binaries, _):
    async def follow(rig):
        socket = await rig.strategy("reader")
        for channel in ("ticker", "book"):
            await socket.call("market.subscribe", channel=channel, instrument="BTCUSDT")
        await socket.notice("book")
        first = await socket.notice("ticker")
        socket.notices.clear()
        await socket.notice("ticker", lambda each: each["at_ms"] > first["at_ms"] + 15_000)
        expect(not (stale := [each for each in socket.notices if each[0] == "stale"]), f"there was a gap: {stale}")
        await socket.wire.close()

    venue = VENUES["binance"]
    with Simulator(binaries, venue, {"socket_life_ms": 12_000}) as market, Rig(binaries, venue, market, False) as rig:
        rig.exchange["binance"] = {"renew_after": "6s"}
        rig.start_all()
        asyncio.run(follow(rig))


if __name__ == "__main__":
    check("four_exchanges", [each_node_measures_each_exchange, a_banned_address_measures_nothing,
                             the_gateway_renews_its_sockets_without_a_gap])
