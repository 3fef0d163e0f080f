#!/usr/bin/env python3
"""Makes the stored cluster of local_pool.py, with programs that still have `pool.durability: local`."""
import argparse
import contextlib
import itertools
import json
import pathlib
import tempfile

from local_pool import (ARCHIVE, EXCHANGE_PORT, HOST, OWN_SETTING, UNLOGGED, place_words, placed_orders,
                        start_nodes, stored_exchange)
from make_stored import insist, pack, write_config
from programs import NODES, Node, config_text, expect, wait_for

FAR_BID = ("buy", "10", "BTC-PERPETUAL", "--price", "40000")


def ids_of_last_connection(node: Node, count: int) -> list[str]:
    """A hash of its ID selects an order's connection. The first connection refuses the others' IDs by name."""
    found: list[str] = []
    for number in itertools.count():
        order_id = f"bid-{number}"
        done = node.ctl("order", "place", "--id", order_id, "quotes-1", *FAR_BID)
        if "belongs to quotes-3" in done.stderr:
            found.append(order_id)
        if len(found) == count:
            break
    return found


def write_cluster(binaries: pathlib.Path, folder: pathlib.Path) -> None:
    for name in NODES:
        write_config(folder / name / "node.yaml", "Node", exchanges=[])
    text = config_text(EXCHANGE_PORT, "[{name: quotes, count: 3, pool: {durability: local}}]")
    (folder / "cluster.yaml").write_text(text.replace("127.0.0.1", HOST).replace("kind: Node", "kind: Cluster"))
    with stored_exchange(binaries, folder), contextlib.ExitStack() as stack:
        nodes = start_nodes(binaries, folder, stack)
        wait_for("all nodes vote",
                 lambda: [seat["suffrage"] for seat in nodes[0].get("master")["seats"]] == ["voter"] * len(NODES))
        insist(nodes[0], "config", "apply", str(folder / "cluster.yaml"), "--cluster")
        wait_for("the pool is healthy", lambda: "healthy" in nodes[0].ctl("pool", "ls").stdout)
        first, *ids = ids_of_last_connection(nodes[0], 1 + len(UNLOGGED))
        insist(nodes[0], "order", "place", "--id", first, "quotes", *FAR_BID)
        insist(nodes[0], "order", "cancel", "--all")
        insist(nodes[0], "backup", "save", str(folder / "saved.backup"))
        insist(nodes[0], "config", "set", OWN_SETTING)
        shown = json.loads(insist(nodes[0], "pool", "show", "quotes", "-o", "json"))
        owner_name = next(row["node"] for row in shown["connections"] if row["name"] == "quotes-3")
        owner = nodes[NODES.index(owner_name)]
        for node in nodes:
            if node is not owner:
                node.process.kill()
        before = len(placed_orders(folder))
        for order_id, kind in zip(ids, UNLOGGED):
            owner.ctl(*place_words(order_id, kind), "--timeout", "300ms")
        sent = placed_orders(folder)[before:]
        expect(len(sent) == len(UNLOGGED), f"ahead of the log, the owner has sent {sent}")
    unlogged = {kind: {"id": order_id, "label": order["label"]} for kind, order_id, order in zip(UNLOGGED, ids, sent)}
    (folder / "unlogged.json").write_text(json.dumps({"owner": owner_name, "orders": unlogged}))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bin", required=True, type=pathlib.Path, help="the folder of the programs")
    with tempfile.TemporaryDirectory(prefix="local-pool-") as work:
        folder = pathlib.Path(work) / "cluster"
        write_cluster(parser.parse_args().bin.resolve(), folder)
        pack(folder, ARCHIVE)


if __name__ == "__main__":
    main()
