"""The nodes of the demo: their addresses behind the shim, configurations, state folders and command lines."""
import importlib.util
import os
import pathlib
import shutil
import subprocess
import sys
from decimal import Decimal
from typing import NamedTuple, Sequence

import demo_config
import demo_paths
import regions


class Maker(NamedTuple):
    """One run of the example strategy."""

    key: str
    pool: str
    connection: str  # in place of the pool, on a single node
    instrument: str
    amount: Decimal


MAKERS = {"market maker": Maker("maker", "quotes", "alpha", "BTC-PERPETUAL", Decimal(10)),
          "usdt maker": Maker("usdt-maker", "usdt", "usdt", "BTCUSDT", Decimal("0.001")),
          "swaps maker": Maker("swaps-maker", "swaps", "swaps", "BTC-USDT-SWAP", Decimal("0.1")),
          "perps maker": Maker("perps-maker", "perps", "perps", "ETHUSDT", Decimal("0.01"))}
# Near enough for the simulated market to reach the quotes several times a minute.
MAKER_OPTIONS = ("--spread", "0.014", "--stop", "1")
CLIENT_ENVIRONMENT = {"PYTHONPATH": str(demo_paths.CLIENT), "PYTHONDONTWRITEBYTECODE": "1"}


def client_python() -> str:
    """Debian installs websockets for its own Python, which may not be the one that runs this."""
    system = "/usr/bin/python3"
    return system if importlib.util.find_spec("websockets") is None and os.path.exists(system) else sys.executable


def maker_command(*arguments: str) -> list[str]:
    return [client_python(), str(demo_paths.CLIENT / "examples/market_maker.py"), *arguments]


def runner_command(binaries: pathlib.Path, key: str, secret: pathlib.Path, gateway_port: int,
                   command: list[str]) -> list[str]:
    return [str(binaries / "cafctl"), "program", "serve", key, "--secret-file", str(secret), "--gateway",
            f"127.0.0.1:{gateway_port}", "--", *command]


def own_connections(number: int) -> demo_config.OwnConnections:
    return demo_config.TRADER if number == 0 else demo_config.WATCHER


class DemoCluster:
    """The first node has an account of its own, the others watch the market, and all share a pool at each exchange."""

    def __init__(self, binaries: pathlib.Path, folder: pathlib.Path, gateway_ports: list[int],
                 ports: tuple[int, int]) -> None:
        """Each node listens at the first of `ports`, on an address of its own, and the shim at the second."""
        self.binaries, self.folder = binaries, folder
        self.gateway_ports, count = gateway_ports, len(gateway_ports)
        self.link_port, self.front_port = ports
        self.plan = regions.cluster_plan(binaries, folder / "cluster", [self.link_port] * count)
        self.names: list[str] = [each.name for each in self.plan.members]
        self.has_pool = count > 1
        self.token = self.plan.folder / "demo.token"

    def prepare(self) -> None:
        """The simulator starts empty, so the nodes do too. Their state lasts through the restarts of one run."""
        self.plan.make_certificates()
        shutil.rmtree(self.folder / "state", ignore_errors=True)
        for name in self.names:
            (self.folder / "state" / name).mkdir(mode=0o700, parents=True)
        # With a configured token, a page's login outlives the node that serves it.
        demo_paths.write_token(self.token)

    def shim_arguments(self, exchange_ports: Sequence[int]) -> list[str]:
        return [",".join(map(str, exchange_ports)), str(self.link_port), str(self.front_port),
                *(each.region for each in self.plan.members)]

    def socket_of(self, number: int) -> pathlib.Path:
        """Of all nodes but the first, whose socket is where cafctl looks by itself."""
        return self.plan.folder / f"{self.names[number]}.sock"

    def publish_names(self, socket: str) -> None:
        """Lets `--addr NAME` find the other nodes. If two demos run, the names stay with the first."""
        first_socket = pathlib.Path(socket)
        link = first_socket.with_name("demo")
        if first_socket.stem == self.names[0] and (link.is_symlink() or not link.exists()):
            link.unlink(missing_ok=True)
            link.symlink_to(self.plan.folder.resolve())

    def config_text(self, number: int, exchange_ports: Sequence[int]) -> str:
        token = "'" + str(self.token).replace("'", "''") + "'"
        return (demo_config.document("Node", exchange_ports, own_connections(number), self.has_pool) +
                f"gateway: {{port: {self.gateway_ports[number]}}}\n"
                f"control:\n  tokens: {{operate: {token}, trade: {token}}}\n")

    def write_cluster_file(self, exchange_ports: Sequence[Sequence[int]]) -> pathlib.Path:
        """`exchange_ports` has a row for each node."""
        common = demo_config.document("Cluster", exchange_ports[0], demo_config.OwnConnections())
        nodes = {name: (exchange_ports[number], own_connections(number)) for number, name in enumerate(self.names)}
        file = self.plan.folder / "cluster.yaml"
        file.write_text(common + demo_config.node_sections(nodes), encoding="utf-8")
        return file

    def cluster_flags(self, number: int) -> list[str]:
        addresses: Sequence[str] = [f"127.0.0.{each + 2}" for each in range(len(self.names))]
        flags: list[str] = self.plan.flags_of(self.plan.members[number])
        flags[flags.index("--seed") + 1] = ",".join(
            f"{address}:{self.front_port}" for address in addresses if address != addresses[number])
        return [*flags, "--cluster-address", addresses[number],
                "--cluster-advertise", f"{addresses[number]}:{self.front_port}"]

    def node_command(self, number: int, exchange_ports: Sequence[int], control_port: int) -> list[str]:
        """Also writes the node's configuration."""
        name = self.names[number]
        config = self.plan.folder / f"{name}.yaml"
        config.write_text(self.config_text(number, exchange_ports), encoding="utf-8")
        command = [str(self.binaries / "caf-node"), "--config", str(config), "--control-port", str(control_port),
                   "--state", str(self.folder / "state" / name), "--allow-chaos"]
        if number > 0:
            command += ["--control-socket", str(self.socket_of(number))]
        if self.has_pool:
            return command + self.cluster_flags(number)
        return [*command, "--name", name, "--region", self.plan.members[number].region]

    def secret_of(self, maker: Maker) -> pathlib.Path:
        return self.folder / "state" / f"{maker.key}.secret"

    def create_maker_key(self, maker: Maker, socket: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [self.binaries / "cafctl", "--addr", socket, "key", "create", maker.key, "--secret-file",
             self.secret_of(maker), "--pool", maker.pool if self.has_pool else maker.connection, "--restore-within",
             "5s", "--max-amount", str(10 * maker.amount), "--max-position", str(20 * maker.amount), "--collar", "2",
             "--max-rate", "10", "--exclusive"], capture_output=True, text=True, check=False)
