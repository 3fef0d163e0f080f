"""The processes of one size: exchange-sim, and a single node or a cluster of three."""
import json
import pathlib
from typing import Any

import regions
from soak_run.cluster import POOL, RATE, Process, exchange_flags, free_ports, node_configuration
from soak_run.plan import Plan

# A Process is in a session of its own, and would outlive a driver that is killed.
ENDS_WITH_DRIVER = ["setpriv", "--pdeathsig", "KILL"]
FEED = "feed"
PROXY = "spare"


def configuration(exchange_port: int, feeds: int, is_cluster: bool) -> dict[str, Any]:
    """The leases are long and the heartbeats rare, since the nodes of both sizes share one machine."""
    config = node_configuration(Plan(busy_host=is_cluster), exchange_port)
    exchange = config["exchanges"][0]
    exchange["egress"] = "none"
    exchange["rate"]["address"] = {"connections": RATE, "per_second": RATE, "burst": RATE}
    if is_cluster:
        config["cluster"]["heartbeat"] = {"interval": "100ms"}
        exchange["connections"][0]["pool"]["rebalance"] = False
    else:
        exchange["connections"] = [{"name": POOL}]
    exchange["connections"].append({"name": FEED, "count": feeds, "auth": {"method": "none"}})
    exchange["connections"].append({"name": "proxied", "auth": {"method": "none"}, "egress": "spares"})
    config["egress"] = {"proxies": [{"id": name, "type": "direct", "source_address": address, "group": "spares"}
                                    for name, address in ((PROXY, "127.0.0.2"), ("other", "127.0.0.3"))]}
    return config


class Nodes:
    """The first node takes all requests. In a cluster, the last node is the one that is drained or restarted."""

    def __init__(self, programs: pathlib.Path, folder: pathlib.Path, is_cluster: bool, feeds: int, options: int,
                 seed: int) -> None:
        ports = free_ports()
        exchange_port, control_port = next(ports), next(ports)
        self.exchange = Process("exchange-sim", [
            *ENDS_WITH_DRIVER, str(programs / "exchange-sim"), "--port", str(exchange_port), "--control-port",
            str(control_port), "--seed", str(seed), "--set", "connections_per_ip_max=0",
            *exchange_flags(Plan(options=options))], control_port, folder)
        self.config = configuration(exchange_port, feeds, is_cluster)
        members = regions.cluster_plan(programs, folder, [next(ports) for _ in range(3 if is_cluster else 1)])
        members.make_certificates()
        self.gateway_ports = {each.name: next(ports) for each in members.members}
        self.all: list[Process] = []
        for each in members.members:
            state, config, socket = (folder / f"{each.name}{ending}" for ending in ("", ".yaml", ".sock"))
            state.mkdir(mode=0o700)
            config.write_text(json.dumps(self.config | {"gateway": {"port": self.gateway_ports[each.name]}}))
            words = members.flags_of(each) if is_cluster else ["--name", each.name]
            flags = dict(zip(words[::2], words[1::2])) | {
                "--config": config, "--state": state, "--counter": folder / f"{each.name}-counter",
                "--control-port": 0, "--control-socket": socket}
            flags.pop("--cluster-preferred", None)  # that node would undo a timed transfer of mastership
            command = [*ENDS_WITH_DRIVER, str(programs / "caf-node"), "--allow-chaos",
                       *(str(word) for pair in flags.items() for word in pair)]
            self.all.append(Process(each.name, command, socket, folder))
        self.first, self.last = self.all[0], self.all[-1]
        self.socket = folder / f"{self.first.name}.sock"
        self.gateway = f"ws://127.0.0.1:{self.gateway_ports[self.first.name]}/v1"

    def stop(self) -> None:
        for each in (*self.all, self.exchange):
            each.kill()
