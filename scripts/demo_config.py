"""The simulated exchanges of the demo and the local trial, and the configurations that lead to them.

A node's own file and the cluster's file say the same, so the cluster's first version interrupts no connection.
"""
import pathlib
import subprocess
import textwrap
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

import demo_parts
import regions

ENVIRONMENT = {"CAF_DERIBIT_CLIENT_ID": "sim-key", "CAF_DERIBIT_CLIENT_SECRET": "sim-secret", **regions.POOL_SECRET,
               "CAF_OKX_PASSPHRASE": "sim-passphrase"}
HEAD = "apiVersion: caf-node/v1\nkind: {kind}\nexchanges:\n"
DERIBIT = """  - name: deribit
    venue: deribit
    url: {{host: 127.0.0.1, port: {port}, path: /ws/api/v2, tls: false}}
    auth: {auth}
    rate: {{matching: {{per_second: {per_second}, burst: {burst}}}}}
    connections:
"""
DERIBIT_SECTION = """  - name: deribit
    url: {{port: {port}}}
    auth: {auth}
    connections:
"""
ENTRY = """  - name: {venue}
    venue: {venue}
    url: {{host: 127.0.0.1, port: {port}, tls: false}}
    auth: {{client_id: sim-key-1, client_secret: {{from: env, name: CAF_POOL_SECRET}}{auth}}}
    connections:
      - {{name: {pool}, account: pooled{rules}}}
"""
TRIAL_ENTRY = """  - name: {venue}
    venue: {venue}
    url: {{host: 127.0.0.1, port: {port}, tls: false}}
    auth: {{method: none}}
    connections:
      - name: quotes
        account: pooled
        auth: {{client_id: sim-key-1, client_secret: {{from: env, name: CAF_POOL_SECRET}}{auth}}}
        count: 4
        pool: {{durability: direct}}
      - {{name: prices, channels: [{ticker}]}}
"""
POOL_RULES = ", count: 3, pool: {durability: direct}"


class Exchange(NamedTuple):
    """One simulator, and the pool at it."""

    title: str
    site: str  # as the shim calls it
    pool: str
    instrument: str
    ticker: str  # the channel of that instrument
    auth: str = ""  # beside the key and its secret
    settings: tuple[str, ...] = ()  # of the simulator

    @property
    def venue(self) -> str:
        return self.title.lower()

    def command(self, binaries: pathlib.Path, port: int, control_port: int) -> list[str]:
        return [str(binaries / "exchange-sim"), "--venue", self.venue, "--port", str(port), "--control-port",
                str(control_port), *self.settings]


# The demo's own programs would use up Deribit's lowest tier, and a user's first strategy would wait for credits.
DERIBIT_PER_SECOND, DERIBIT_BURST = 20, 50
DERIBIT_TIER = ("--set", f"matching_per_second={DERIBIT_PER_SECOND}", "--set", f"matching_burst={DERIBIT_BURST}")
# All nodes dial from one address here, so OKX's limit on that is off.
EXCHANGES = (Exchange("Deribit", "exchange", "quotes", "BTC-PERPETUAL", "ticker.BTC-PERPETUAL.100ms", "", DERIBIT_TIER),
             Exchange("Bybit", "singapore", "usdt", "BTCUSDT", "tickers.BTCUSDT"),
             Exchange("OKX", "hong-kong", "swaps", "BTC-USDT-SWAP", "tickers.BTC-USDT-SWAP",
                      ", passphrase: {from: env, name: CAF_OKX_PASSPHRASE}", ("--set", "address_dials_max=0")),
             Exchange("Binance", "tokyo", "perps", "BTCUSDT", "btcusdt@ticker"))
BY_VENUE = {each.venue: each for each in EXCHANGES}


class OwnConnections(NamedTuple):
    """What a node has at Deribit beside the pool."""

    entries: str = ""
    auth: str = "{method: none}"


WATCHER = OwnConnections("      - {name: prices, channels: [ticker.BTC-PERPETUAL.100ms]}\n")
TRADER = OwnConnections(
    "".join(f"      - name: {name}\n        channels: [ticker.{each}.100ms, book.{each}.100ms, trades.{each}.100ms]\n"
            for name, each in zip(("alpha", "bravo", "charlie", "delta"), 2 * ("BTC-PERPETUAL", "ETH-PERPETUAL"))),
    "{method: client_credentials, client_id: {from: env, name: CAF_DERIBIT_CLIENT_ID}, "
    "client_secret: {from: env, name: CAF_DERIBIT_CLIENT_SECRET}}")


def document(kind: str, ports: Sequence[int], own: OwnConnections, has_pools: bool = True) -> str:
    """With as many of EXCHANGES as there are `ports`."""
    text = HEAD.format(kind=kind)
    text += DERIBIT.format(port=ports[0], auth=own.auth, per_second=DERIBIT_PER_SECOND, burst=DERIBIT_BURST)
    text += (regions.POOL if has_pools else "") + own.entries
    for each, port in zip(EXCHANGES[1:], ports[1:]):
        text += ENTRY.format(venue=each.venue, port=port, auth=each.auth, pool=each.pool,
                             rules=POOL_RULES if has_pools else "")
    return text


def trial_document(kind: str, exchange: Exchange, port: int) -> str:
    if exchange is EXCHANGES[0]:
        return document(kind, [port], WATCHER)
    return HEAD.format(kind=kind) + TRIAL_ENTRY.format(venue=exchange.venue, port=port, auth=exchange.auth,
                                                       ticker=exchange.ticker)


def node_sections(nodes: Mapping[str, tuple[Sequence[int], OwnConnections]]) -> str:
    """For a cluster's file. Each node dials its own ports, which are as far from the exchanges as its region."""
    text = "nodes:\n"
    for name, (ports, own) in nodes.items():
        entries = DERIBIT_SECTION.format(port=ports[0], auth=own.auth) + own.entries
        for each, port in zip(EXCHANGES[1:], ports[1:]):
            entries += f"  - {{name: {each.venue}, url: {{port: {port}}}}}\n"
        text += f"  {name}:\n    exchanges:\n{textwrap.indent(entries, '    ')}"
    return text


def is_unconfigured(config: Mapping[str, Any]) -> bool:
    """By the response of `cluster/config`: it has no version, or its first push was undone."""
    return config.get("version") == 0 or (config.get("source") == "undo" and not config.get("hash"))


def publish(binaries: pathlib.Path, socket: str | pathlib.Path, file: pathlib.Path) -> str:
    """Makes `file` the cluster's configuration, unless somebody has pushed first. Gives the reason if that fails."""
    config = demo_parts.ask_node(socket, "GET", "cluster/config") or {}
    if "version" in config and not is_unconfigured(config):
        return ""
    done = subprocess.run([binaries / "cafctl", "--addr", socket, "--timeout", "10s", "config", "apply", file,
                           "--cluster", "--healthy-within", "0", "--why", "the first start"],
                          stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False,
                          preexec_fn=lambda: demo_parts.prepare_child(own_session=False))
    return "" if done.returncode == 0 else done.stderr.strip() or f"cafctl ended with {done.returncode}"
