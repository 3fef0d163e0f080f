#!/usr/bin/python3
"""Gives a build of caf-node a day's work in small, so that it writes the profile by which it is optimised.

    train_node.py CAF_NODE FOLDER_OF_PROGRAMS

Strategies read market data, quote and trade at simulators of all four exchanges: first through a single node, then
through both kinds of pool in a cluster, which loses a node halfway. It shares no code with the benchmarks.
"""
import asyncio
import contextlib
import json
import logging
import pathlib
import random
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from decimal import Decimal
from typing import Any

import demo_config
import demo_parts
import regions
from soak_run.cluster import CREDITS, RATE, free_ports

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "clients/python"))
import cafnode  # noqa: E402

PHASE_SECONDS = 10
PATIENCE_SECONDS = 60
ROUNDS_MIN = 10  # of each strategy in each phase; with fewer, the profile would take the path of an order for cold
DURABILITIES = ("direct", "quorum")


class Untrained(Exception):
    """The node has not done the work."""


def wait_for(what: str, is_so: Callable[[], Any]) -> Any:
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not (found := is_so()):
        if time.monotonic() > deadline:
            raise Untrained(f"waited {PATIENCE_SECONDS} s until {what}")
        time.sleep(0.2)
    return found


def exchange_entry(exchange: demo_config.Exchange, port: int, is_clustered: bool) -> dict[str, Any]:
    def connection(number: int, durability: str) -> dict[str, Any]:
        auth = {"client_id": f"sim-key-{number}", "client_secret": {"from": "env", "name": f"SECRET_{number}"}}
        if exchange.venue == "okx":
            auth["passphrase"] = {"from": "env", "name": "CAF_OKX_PASSPHRASE"}
        return {"name": f"{exchange.venue}-{durability}", "account": durability, "auth": auth,
                **({"pool": {"durability": durability}} if is_clustered else {})}
    return {"name": exchange.venue, "venue": exchange.venue, "auth": {"method": "none"},
            "url": {"host": "127.0.0.1", "port": port, "tls": False},
            "rate": {"matching": {"per_second": RATE}, "other": {"credits": CREDITS, "per_second": CREDITS}},
            "connections": [connection(*each) for each in enumerate(DURABILITIES, 1)]}


async def trade(client: cafnode.Client, name: str) -> int:
    """Gives the number of rounds. In each, a quote is placed, edited and cancelled, and some also trade."""
    instrument, chance, marks = await client.instrument(name), random.Random(1), asyncio.Queue[Decimal](1)

    async def read_events() -> None:
        async for event in client.events():
            if isinstance(event, cafnode.Ticker) and event.mark and marks.empty():
                marks.put_nowait(event.mark)
    await client.subscribe("ticker", name)
    await client.subscribe("book", name)
    await client.subscribe("trades", name)
    reader = asyncio.create_task(read_events())
    mark, rounds, deadline = await marks.get(), 0, time.monotonic() + PHASE_SECONDS
    amount = instrument.least_amount(mark * Decimal("0.9"))
    while time.monotonic() < deadline:
        side: cafnode.Side = "buy" if chance.random() < 0.5 else "sell"
        away = Decimal("-0.01") if side == "buy" else Decimal("0.01")
        with contextlib.suppress(cafnode.Refused):  # as during a takeover
            order = await client.place(name, side, amount, instrument.round_price(mark * (1 + away), side),
                                       post_only=chance.random() < 0.5)
            await client.edit(order.id, price=instrument.round_price(mark * (1 + 2 * away), side))
            await client.cancel(order.id)
            if chance.random() < 0.3:
                await client.place(name, side, amount, type="market")
            rounds += 1
    reader.cancel()
    return rounds


class Training:
    """The processes of one run."""

    def __init__(self, node: pathlib.Path, binaries: pathlib.Path, folder: pathlib.Path) -> None:
        self.node, self.binaries, self.folder, self.ports = node, binaries, folder, free_ports()

    @contextlib.contextmanager
    def running(self, name: str, command: list[str | pathlib.Path]) -> Iterator[demo_parts.Part]:
        """A node writes its profile only if it is asked to stop."""
        environment = {**demo_config.ENVIRONMENT, "SECRET_1": "sim-secret-1", "SECRET_2": "sim-secret-2"}
        part = demo_parts.Part(name, command, self.folder / f"{name}.log", environment)
        try:
            yield part
        finally:
            if not part.stop() or part.process.returncode > 0:
                part.tell_end()
                raise Untrained(f"{name} has not ended well")

    def start_exchanges(self, parts: contextlib.ExitStack, is_clustered: bool) -> list[dict[str, Any]]:
        entries = []
        for exchange in demo_config.EXCHANGES:
            port = next(self.ports)
            parts.enter_context(self.running(exchange.venue, [*exchange.command(self.binaries, port, 0), "--set",
                                                              "credits=false", "--set", "accounts=2"]))
            entries.append(exchange_entry(exchange, port, is_clustered))
        return entries

    def node_command(self, name: str, exchanges: list[dict[str, Any]], gateway: int) -> list[str | pathlib.Path]:
        config = self.folder / f"{name}.yaml"
        config.write_text(json.dumps({"apiVersion": "caf-node/v1", "kind": "Node", "exchanges": exchanges,
                                      "gateway": {"port": gateway}}))
        return [self.node, "--config", config, "--state", self.folder / name, "--control-port", "0",
                "--control-socket", self.folder / f"{name}.sock"]

    def create_key(self, node: str, pool: str) -> str:
        key = {"name": pool, "pools": [pool], "max_amount": "1000", "max_position": "100000"}
        socket = self.folder / f"{node}.sock"
        return wait_for(f"{pool} has a key",
                        lambda: (demo_parts.ask_node(socket, "POST", "keys", key) or {}).get("secret"))

    def run(self, names: list[str], flags: list[list[str]]) -> None:
        gateways = [next(self.ports) for _ in names]
        with contextlib.ExitStack() as parts:
            exchanges = self.start_exchanges(parts, len(names) > 1)
            nodes = [parts.enter_context(self.running(name, [*self.node_command(name, exchanges, gateway), *more]))
                     for name, gateway, more in zip(names, gateways, flags)]
            wait_for("the nodes are ready", lambda: all(
                (demo_parts.ask_node(self.folder / f"{name}.sock", "GET", "status") or {}).get("state") == "ok"
                for name in names))
            pools = {f"{exchange.venue}-{durability}": exchange.instrument
                     for exchange in demo_config.EXCHANGES for durability in DURABILITIES}
            secrets = {pool: self.create_key(names[0], pool) for pool in pools}

            async def strategy(pool: str) -> None:
                async with cafnode.Client([f"127.0.0.1:{port}" for port in gateways], pool, secrets[pool]) as client:
                    if (rounds := await trade(client, pools[pool])) < ROUNDS_MIN:
                        raise Untrained(f"the strategy of {pool} has made only {rounds} rounds")

            async def phase() -> None:
                await asyncio.wait_for(asyncio.gather(*map(strategy, pools)), PHASE_SECONDS + PATIENCE_SECONDS)
            asyncio.run(phase())
            if len(nodes) > 1:
                nodes[-1].process.kill()
            asyncio.run(phase())


def main(node: str, binaries: str) -> str | None:
    logging.getLogger("cafnode").setLevel(logging.ERROR)  # the clients would warn of the node that is killed
    with tempfile.TemporaryDirectory(prefix="train-") as folder:
        training = Training(pathlib.Path(node).resolve(), pathlib.Path(binaries).resolve(), pathlib.Path(folder))
        cluster = regions.cluster_plan(binaries, folder, [next(training.ports) for _ in regions.REGIONS])
        cluster.make_certificates()
        try:
            training.run(["single"], [[]])
            training.run([each.name for each in cluster.members], [cluster.flags_of(each) for each in cluster.members])
        except (Untrained, cafnode.Error, TimeoutError) as why:
            return f"train_node: {why or 'a strategy hangs'}"
    return None


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if len(sys.argv) == 3 else __doc__)
