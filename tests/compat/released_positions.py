#!/usr/bin/env python3
"""A key trades one instrument in two pools. Each release's own Python client must read its position right."""
import contextlib
import importlib
import pathlib
import shutil
import sys
import tempfile

from programs import HERE, expect, run

from gateway_rig import BTC, Socket, check_async, eventually, signed, trading_nodes  # programs has set the path

RELEASES = {"0.2.0": "c383aa1", "0.3.0": "0456a635"}
SKIPPED = 77
TRADES = (("left", "buy", 30), ("right", "sell", 10), ("left", "buy", 20))
NET_AFTER, POOL_AFTER = [30, 20, 40], [30, -10, 50]
TWO_POOLS = [("[{name: quotes}]", "[{name: left}, {name: right}]")]


def client_of(source):
    """The class Client of the package in that archive or folder."""
    for name in [name for name in sys.modules if name.partition(".")[0] == "cafnode"]:
        del sys.modules[name]
    sys.path.insert(0, str(source))
    try:
        package = importlib.import_module("cafnode")
    finally:
        del sys.path[0]
    expect(package.__file__.startswith(str(source)), f"{package.__file__} is not of {source}")
    return package.Client


@contextlib.asynccontextmanager
async def node_with_two_pools(binaries):
    with trading_nodes(binaries, is_alone=True, changes=TWO_POOLS) as nodes:
        socket = await Socket.open(nodes.url(), "first", nodes.key("first"))
        for pool in ("left", "right"):  # a new node refuses orders at first
            await socket.place(pool, pool=pool)
        yield nodes


async def trade(nodes, key, secret, trades=TRADES):
    socket = await Socket.open(nodes.url(), key, secret, session="trader")
    await socket.call("orders.subscribe")
    for pool, side, amount in trades:
        await socket.place(f"{pool}-{amount}", None, amount, side, pool=pool, type="market")
        await socket.notice("fill")


async def each_client_reads_the_position(binaries):
    clients = [("0.2.0", {}, NET_AFTER), ("0.3.0", {}, POOL_AFTER), ("0.3.0", {"early": False}, POOL_AFTER),
               ("today", {}, POOL_AFTER), ("today", {"early": False}, POOL_AFTER)]
    async with node_with_two_pools(binaries) as nodes:
        for number, (release, options, after_fills) in enumerate(clients):
            key, client_class, who = f"hedger{number}", client_of(SOURCES[release]), f"{release} with {options}"
            secret = nodes.key(key, "--pool left --pool right")
            async with client_class([nodes.url()], key, secret, **options) as client:
                await trade(nodes, key, secret)
                await eventually(f"{who} counts 40", lambda: client.positions[BTC] == 40)
                fills = [fill.position for fill in await client.fills()]
                expect(fills == after_fills, f"{who} lists the positions {fills}")
            async with client_class([nodes.url()], key, secret, **options) as client:
                expect(client.positions[BTC] == 40, f"{who} has {client.positions} after a new login")
                if release != "0.2.0":
                    sizes = [client.position(BTC, pool) for pool in ("left", "right")]
                    expect(sizes == [50, -10], f"{who} has {sizes} in the pools")


async def an_old_reader_sees_only_the_orders_of_keys(binaries):
    async with node_with_two_pools(binaries) as nodes:
        client_class, reader = client_of(SOURCES["0.2.0"]), nodes.key("reader", "--read-only")
        async with client_class([nodes.url()], "reader", reader) as client:
            nodes.ctl(f"order place left buy 70 {BTC} --market")
            await eventually("the operator's order is filled", lambda: "70" in str(nodes.ctl("position ls")))
            await trade(nodes, "hedger", nodes.key("hedger"))
            await eventually("the reader counts the key's 40", lambda: client.positions[BTC] == 40)
            expect([fill.position for fill in await client.fills()] == NET_AFTER, "it lists other fills")


async def a_stated_version_holds_through_a_resumption(binaries):
    async with node_with_two_pools(binaries) as nodes:
        secret = nodes.key("hedger")
        starts = {}
        for version in (1, 2):
            socket = await Socket.open(nodes.url(), "hedger", secret, api_version=version)
            snapshot = await socket.call("orders.subscribe")
            starts[version] = {"stream": snapshot["stream"], "after": snapshot["seq"]}
        await trade(nodes, "hedger", secret)
        for stated, version, positions in ((1, 1, NET_AFTER), (2, 2, POOL_AFTER), (9, 2, POOL_AFTER)):
            socket = await Socket.open(nodes.url(), "hedger", secret, api_version=stated)
            expect(socket.welcome["api_version"] == version, f"version {stated} got {socket.welcome}")
            expect((await socket.call("orders.subscribe", **starts[version]))["resumed"], "it was not resumed")
            missed = [int((await socket.notice("fill"))["fill"]["position"]) for _ in TRADES]
            expect(missed == positions, f"version {stated} got the positions {missed}")
            other = await socket.call("orders.subscribe", **starts[3 - version])
            expect(not other["resumed"], "the other version's stream was resumed")
        socket = await Socket.open(nodes.url())
        await socket.refused("bad_request", "login", **signed("hedger", secret), api_version=1, early=True)


async def a_client_that_was_taken_for_an_old_one_is_sent_away(binaries):
    async with node_with_two_pools(binaries) as nodes:
        socket = await Socket.open(nodes.url())
        login = {"key": "hedger", "session": "slow", "cancel_on_disconnect": False}
        await socket.call("login", **login | signed("hedger", nodes.key("hedger")))
        await socket.call("orders.subscribe")
        await socket.wire.send('{"jsonrpc": "2.0", "id": 9, "method": "status.subscribe"}')
        code, reason = await socket.closed()
        expect(code == 1013 and "api_version 1" in reason, f"it was closed with {code} {reason}")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="clients-") as folder:
        SOURCES = {"today": HERE.parents[1] / "clients/python"}
        for name, commit in RELEASES.items():
            SOURCES[name] = pathlib.Path(folder, f"{name}.zip")
            if not shutil.which("git") or run("git", "archive", "-o", SOURCES[name], f"{commit}:clients/python",
                                              folder=HERE.parents[1]).returncode != 0:
                print(f"skipped: this checkout does not have the commit {commit}")
                sys.exit(SKIPPED)
        check_async("released_positions", [
            each_client_reads_the_position, an_old_reader_sees_only_the_orders_of_keys,
            a_stated_version_holds_through_a_resumption, a_client_that_was_taken_for_an_old_one_is_sent_away])
