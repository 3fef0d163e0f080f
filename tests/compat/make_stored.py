#!/usr/bin/env python3
"""Makes a release's folder for stored.py: a node and a cluster trade at four simulators, are killed, and are packed.

Every key and secret in it is a throw-away.
"""
import argparse
import contextlib
import json
import pathlib
import sys
import tarfile
import tempfile

from programs import NODES, Node, cluster_flags, expect, failed, free_ports, request, run, start, wait_for
from stored import STORED_HOST, STORED_PORTS, compare, shown_by

from conformance_venues import BINANCE, BYBIT, DERIBIT, OKX  # programs has put its folder on the path

VENUES = (DERIBIT, BYBIT, OKX, BINANCE)
EXCHANGE_PORTS, CLUSTER_PORTS = STORED_PORTS[:len(VENUES)], STORED_PORTS[len(VENUES):]
HEDGE = {"instrument": "BTC-PERPETUAL", "to_pool": "bybit", "to_instrument": "BTCUSDT", "size": "amount / price"}
KEEP_DAYS = 3660  # the most, so that the stored history does not expire
SHOWN = ("orders", "attempts and fills", "fills", "keys", "limits of pools", "halts", "config history",
         "history of fills", "history of orders", "logins")


def start_simulators(binaries, stack):
    """Gives the address of each control API, by venue."""
    controls = {}
    for venue, port, control in zip(VENUES, EXCHANGE_PORTS, free_ports(len(VENUES))):
        process = stack.enter_context(start(binaries / "exchange-sim", "--venue", venue.simulator, "--address",
                                            STORED_HOST, "--port", port, "--control-port", control))
        stack.callback(process.kill)
        controls[venue.simulator] = f"127.0.0.1:{control}"
    return controls


def exchange_entries(is_cluster):
    entries = []
    for venue, port in zip(VENUES, EXCHANGE_PORTS):
        auth = {"client_id": "sim-key", "client_secret": {"from": "env", "name": "SIM_SECRET"}}
        if venue is OKX:
            auth["passphrase"] = {"from": "env", "name": "SIM_PASSPHRASE"}
        connection = {"name": venue.simulator}
        if is_cluster:
            connection.update(count=2, pool={"durability": "direct", "hedges": [HEDGE]} if venue is DERIBIT else {})
        entries.append({"name": venue.simulator, "venue": venue.simulator, "auth": auth, "connections": [connection],
                        "url": {"host": STORED_HOST, "port": port, "tls": False}})
    return entries


def write_config(path, kind, **sections):
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    config = {"apiVersion": "caf-node/v1", "kind": kind, "history": {"keep_days": KEEP_DAYS}, **sections}
    path.write_text(json.dumps(config, indent=1))
    path.chmod(0o600)
    return path


def insist(node, *words):
    """Repeats a command while the node is not ready for it, and gives its output."""
    refusal = []

    def succeeds():
        done = node.ctl("--timeout", "20s", *words)
        refusal[:] = [done.stderr]
        return done.returncode == 0 and done
    return wait_for((words, refusal), succeeds).stdout


def trade(node, venue, control):
    name = venue.simulator

    def place(order, side, lots, *terms):
        order = f"{name}-{order}"
        insist(node, "order", "place", "--id", order, name, side, lots * venue.lot, venue.instrument, *terms)
        return order

    def show(order):
        return json.loads(insist(node, "order", "show", order, "-o", "json"))

    place("bought", "buy", 9, "--market")
    wait_for("the purchase is filled", lambda: show(f"{name}-bought")["state"] == "filled")
    place("sold", "sell", 3, "--market", "--reduce-only")
    place("stop", "sell", 3, "--trigger-price", 40_000, "--protective")
    insist(node, "order", "edit", place("edited", "buy", 3, "--price", 49_000), "--price", 49_100)
    insist(node, "order", "cancel", place("cancelled", "buy", 3, "--price", 48_000))
    partial = place("partial", "buy", 6, "--price", 47_000)
    order_id = show(partial)["order_id"] + (f"@{venue.instrument}" if venue is BINANCE else "")
    request(control, "POST", "/market", {"action": "fill", "order_id": order_id, "amount": str(3 * venue.lot)})
    wait_for("a part is filled", lambda: show(partial)["filled"] != "0")


def set_rules(node):
    """Gives the secret of each key."""
    keys = {"maker": "--pool deribit --max-position 500 --max-leverage 5",
            "taker": "--pool okx --pool binance --max-loss 250 --loss-currency USDT --flatten-on-loss 2",
            "reader": "--read-only"}
    secrets = {name: json.loads(insist(node, "key", "create", name, *flags.split(), "-o", "json"))["secret"]
               for name, flags in keys.items()}
    # Its secret is not kept: a login would end its lease, and so halt it.
    insist(node, *"key create guarded --pool bybit --flatten-on-lease-end 1".split())
    insist(node, *"limit set --pool okx --max-position 100 --collar 30".split())
    insist(node, *"position set ETH-PERPETUAL 20 --key maker --pool deribit --price 3000 --reason earlier".split())
    insist(node, *"halt --pool binance --keep-orders --reason maintenance".split())
    return secrets


def record(nodes, controls, folder, expected):
    """Trades, and adds to `expected` what all the nodes show just before they are killed."""
    kind, node = folder.name, nodes[0]
    scope = ["--cluster"] if kind == "cluster" else []
    insist(node, "config", "set", "supervisors.egress.period=2m", "--why", "Größe – 東京", *scope)
    for venue in VENUES:
        trade(node, venue, controls[venue.simulator])
    secrets = expected["secrets"][kind] = set_rules(node)
    versions = json.loads(insist(node, "config", "history", *scope, "-o", "json"))["versions"]
    wanted = {**dict.fromkeys(SHOWN), "config show": [str(version["version"]) for version in versions]}
    if kind == "cluster":
        insist(node, "log", "put", "user/note", "Größe – 東京")
        wanted.update({"values": ["user/note"], "hedges": None, "durability": None})

    def settled():
        before = shown_by(node, wanted, secrets)
        insist(node, "backup", "save", "--force", folder / "saved.backup")
        return len(before["history of fills"]) == len(before["fills"]) and not any(
            any(compare(before, shown_by(other, wanted, secrets))) for other in nodes) and before
    expected[kind] = wait_for("the nodes show the same before and after the backup", settled)
    inspected = insist(node, "backup", "inspect", folder / "saved.backup", "-o", "json")
    expected["backup inspect"][kind] = {name: value for name, value in json.loads(inspected).items() if name != "file"}
    for running in nodes:
        running.process.kill()


def start_nodes(binaries, folder, stack):
    if folder.name == "node":
        write_config(folder / "node.yaml", "Node", exchanges=exchange_entries(False))
        nodes = [stack.enter_context(Node(binaries, folder, "stored-1"))]
    else:
        folder.mkdir(mode=0o700)
        cluster_flags(binaries, folder)
        seeds = ",".join(f"{STORED_HOST}:{port}" for port in CLUSTER_PORTS)
        nodes = []
        for name, port in zip(NODES, CLUSTER_PORTS):
            write_config(folder / name / "node.yaml", "Node", exchanges=[])
            nodes.append(stack.enter_context(Node(binaries, folder / name, name, "--cluster-identity", "node.pem",
                                                  "--cluster-address", STORED_HOST, "--cluster-port", port,
                                                  "--seed", seeds)))
        pushed = write_config(nodes[0].home / "pushed.yaml", "Cluster", exchanges=exchange_entries(True))
        wait_for("the nodes have met", lambda: nodes[0].ctl("node", "ls").stdout.count(" up ") == len(NODES))
        insist(nodes[0], "config", "apply", pushed.name, "--cluster", "--why", "four pools")
    for node in nodes:
        node.wait_until_live()
    return nodes


def pack(folder, path):
    def without_owner_or_keys(member):
        if member.name.endswith((".pem", ".crt", ".key", "node.out")):
            return None
        member.uid, member.gid, member.uname, member.gname = 0, 0, "", ""
        return member
    with tarfile.open(path, "w:xz") as archive:
        archive.add(folder, folder.name, filter=without_owner_or_keys)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bin", required=True, type=pathlib.Path, help="the folder of the programs")
    parser.add_argument("release", type=pathlib.Path, help="the folder to make")
    arguments = parser.parse_args()
    binaries = arguments.bin.resolve()
    expected = {"made_with": run(binaries / "caf-node", "--version").stdout.strip(), "secrets": {},
                "backup inspect": {}}
    try:
        expect(not arguments.release.exists(), f"{arguments.release} exists, and a release's folder never changes")
        with tempfile.TemporaryDirectory(prefix="stored-") as work:
            folders = [pathlib.Path(work) / kind for kind in ("node", "cluster")]
            for folder in folders:
                with contextlib.ExitStack() as stack:
                    controls = start_simulators(binaries, stack)
                    record(start_nodes(binaries, folder, stack), controls, folder, expected)
            arguments.release.mkdir(parents=True)
            for folder in folders:
                pack(folder, arguments.release / f"{folder.name}.tar.xz")
    except failed as why:
        sys.exit(f"make_stored: {why}")
    (arguments.release / "expected.json").write_text(json.dumps(expected, indent=1, ensure_ascii=False) + "\n",
                                                     encoding="utf-8")


if __name__ == "__main__":
    main()
