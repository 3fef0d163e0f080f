#!/usr/bin/env python3
"""A cluster that 0.4.0 has left with `pool.durability: local` runs as `quorum`, and doubles no order.

The stored cluster was killed just after it had sent two orders that its log lacks. make_local_pool.py has made it.
"""
import contextlib
import json
import pathlib
import socket
import tempfile
from collections.abc import Iterator

from programs import HERE, NODES, Node, cluster_flags, exchange, expect, free_ports, request, start, wait_for
from stored import restore_backup, unpack

from real_processes import check  # programs has put its folder on the path

ARCHIVE = HERE / "local_pool.tar.xz"
HOST, EXCHANGE_PORT, CLUSTER_PORTS = "127.77.0.2", 19443, (17700, 17701, 17702)  # as the stored cluster knows them
OWN_SETTING = "log.level=debug"  # pushed to the first node alone
UNLOGGED = {"resting": ("30", "--price", "49000"), "traded": ("70", "--market")}


def place_words(order_id: str, kind: str) -> tuple[str, ...]:
    amount, *terms = UNLOGGED[kind]
    return ("order", "place", "--id", order_id, "quotes", "buy", amount, "BTC-PERPETUAL", *terms)


@contextlib.contextmanager
def stored_exchange(binaries: pathlib.Path, folder: pathlib.Path) -> Iterator[str]:
    """Gives the address of its control API."""
    port, = free_ports(1)
    with start(binaries / "exchange-sim", "--address", HOST, "--port", EXCHANGE_PORT, "--control-port", port,
               "--audit", folder.parent / "audit.jsonl") as process:
        try:
            wait_for("the exchange listens", is_exchange_listening)
            yield f"127.0.0.1:{port}"
        finally:
            process.kill()


def is_exchange_listening() -> bool:
    with socket.socket() as probe:
        return probe.connect_ex((HOST, EXCHANGE_PORT)) == 0


def placed_orders(folder: pathlib.Path) -> list[dict[str, object]]:
    events = map(json.loads, (folder.parent / "audit.jsonl").read_text().splitlines())
    return [event for event in events if "order_placed" in event.values()]


def start_nodes(binaries: pathlib.Path, folder: pathlib.Path, stack: contextlib.ExitStack,
                without: str = "") -> list[Node]:
    cluster_flags(binaries, folder)
    seeds = ",".join(f"{HOST}:{port}" for port in CLUSTER_PORTS)
    nodes = [stack.enter_context(Node(binaries, folder / name, name, "--cluster-identity", "node.pem",
                                      "--cluster-address", HOST, "--cluster-port", port, "--seed", seeds))
             for name, port in zip(NODES, CLUSTER_PORTS) if name != without]
    for node in nodes:
        node.wait_until_up()
    return nodes


@contextlib.contextmanager
def stored_cluster() -> Iterator[pathlib.Path]:
    with tempfile.TemporaryDirectory(prefix="local-pool-") as work:
        unpack(ARCHIVE, pathlib.Path(work))
        yield pathlib.Path(work) / "cluster"


def send_as_lost_owner(kind: str, label: str) -> None:
    where = f"{HOST}:{EXCHANGE_PORT}"
    login = "grant_type=client_credentials&client_id=sim-key&client_secret=sim-secret"
    token = request(where, "GET", f"/api/v2/public/auth?{login}")[1]["result"]["access_token"]
    terms = "amount=30&price=49000" if kind == "resting" else "amount=70&type=market"
    answer = request(where, "GET", f"/api/v2/private/buy?instrument_name=BTC-PERPETUAL&{terms}&label={label}",
                     headers={"Authorization": f"Bearer {token}"})[1]
    expect("result" in answer, answer)


def expect_quorum(node: Node) -> None:
    wait_for(f"the pool of {node.name} is `quorum`",
             lambda: [pool["durability"] for pool in node.get("pools").get("pools", [])] == ["quorum"])
    for scope in ((), ("--cluster",)):
        wait_for(f"the configuration of {node.name} has `quorum`",
                 lambda: "durability: quorum" in node.ctl("config", "show", *scope).stdout)
    expect("cannot" not in node.log(), f"{node.name} has refused what it had stored")


def unlogged_orders_are_ended_and_not_doubled(binaries: pathlib.Path, _: exchange) -> None:
    with stored_cluster() as folder, stored_exchange(binaries, folder) as control, contextlib.ExitStack() as stack:
        lost = json.loads((folder / "unlogged.json").read_text())
        unlogged = lost["orders"]
        for kind, order in unlogged.items():
            send_as_lost_owner(kind, order["label"])
        nodes = start_nodes(binaries, folder, stack, without=lost["owner"])  # its own log may have the records
        traded = place_words(unlogged["traded"]["id"], "traded")
        wait_for("a repeat finds its order", lambda: nodes[0].ctl("--timeout", "20s", *traded).returncode == 0)
        wait_for("the resting order is cancelled",
                 lambda: unlogged["resting"]["label"] not in str(request(control, "GET", "/orders")[1]))
        found = {order["label"]: order["id"] for order in nodes[0].get("orders")["orders"]}
        expect(found[unlogged["resting"]["label"]].startswith("unnamed::"), f"the log had all of {found}")
        nodes[1].ctl(*place_words(unlogged["resting"]["id"], "resting"))
        for amount in (30, 70):
            copies = [order for order in placed_orders(folder) if float(str(order["amount"])) == amount]
            expect(len(copies) == 1, f"the exchange has got {copies}")
        expect([fill["amount"] for fill in nodes[0].get("fills")["fills"]] == ["70"], nodes[0].get("fills"))
        for node in nodes:
            expect_quorum(node)


def a_push_to_one_node_outlives_the_upgrade(binaries: pathlib.Path, _: exchange) -> None:
    with stored_cluster() as folder, stored_exchange(binaries, folder), contextlib.ExitStack() as stack:
        nodes = start_nodes(binaries, folder, stack)
        for node in nodes:
            expect_quorum(node)
        has_setting = ["level: debug" in node.ctl("config", "show").stdout for node in nodes]
        expect(has_setting == [True, False, False], f"which nodes have {OWN_SETTING}: {has_setting}")
        for words in (("set", OWN_SETTING), ("rollback", "1")):
            done = nodes[0].ctl("--timeout", "30s", "config", *words, "--cluster")
            expect(done.returncode == 0, f"cafctl config {words[0]}: {done.stderr}")


def a_backup_is_restored_as_quorum(binaries: pathlib.Path, _: exchange) -> None:
    with stored_cluster() as folder, stored_exchange(binaries, folder), contextlib.ExitStack() as stack:
        restore_backup(binaries, folder / "saved.backup", [folder / name for name in NODES], {})
        nodes = start_nodes(binaries, folder, stack)
        for node in nodes:
            expect_quorum(node)
        wait_for("the pool takes an order", lambda: nodes[0].ctl(*place_words("new", "resting")).returncode == 0)


if __name__ == "__main__":
    check("local_pool", [unlogged_orders_are_ended_and_not_doubled, a_push_to_one_node_outlives_the_upgrade,
                         a_backup_is_restored_as_quorum])
