#!/usr/bin/env python3
"""Orders that a node without a ledger left at the exchange, labelled CONNECTION.BIRTH.SEQUENCE, are foreign."""
import contextlib
import pathlib
import tempfile

from programs import Node, cluster_flags, config_text, exchange, expect, request, wait_for
from real_processes import check

HEAD = "alpha.1k00000aa."  # born in 2025
KEEPS_ORDERS = "cancel_on_disconnect: false"


def place(market, label):
    """Over HTTP, so that no connection's end takes the order. Gives the exchange's id."""
    where = f"127.0.0.1:{market.port}"
    login = "grant_type=client_credentials&client_id=sim-key&client_secret=sim-secret"
    token = request(where, "GET", f"/api/v2/public/auth?{login}")[1]["result"]["access_token"]
    target = f"/api/v2/private/buy?instrument_name=BTC-PERPETUAL&amount=30&price=20000&label={label}"
    answer = request(where, "GET", target, headers={"Authorization": f"Bearer {token}"})[1]
    return answer["result"]["order"]["order_id"]


def resting(market):
    return {each["order_id"] for each in market.ask("/orders")}


def succeeds(node, *words):
    done = node.ctl(*words)
    expect(done.returncode == 0, f"cafctl {' '.join(words)} ended with {done.returncode}: {done.stderr}")


def reconciled(node):
    fields = node.get("events?kind=reconciled")["events"][-1]["fields"]
    return fields["adopted"], fields["foreign"]


@contextlib.contextmanager
def account(binaries):
    with exchange(binaries) as market, tempfile.TemporaryDirectory(prefix="legacy-") as folder:
        yield market, pathlib.Path(folder)


def not_adopted_by_a_connection(binaries, _):
    with account(binaries) as (market, home):
        (home / "node.yaml").write_text(config_text(market.port, more=KEEPS_ORDERS))
        order_id = place(market, HEAD + "1")
        with Node(binaries, home, "tokyo-1") as node:
            node.wait_until_live()
            expect(reconciled(node) == (0, 1), f"adopted and foreign are {reconciled(node)}")
            succeeds(node, "order", "cancel", "--all")
            expect(resting(market) == {order_id}, f"{resting(market)} rest")


def not_adopted_by_a_pool(binaries, _):
    with account(binaries) as (market, folder), contextlib.ExitStack() as stack:
        place(market, "alpha-1.1k00000aa.1")
        nodes = []
        for name, flags in cluster_flags(binaries, folder).items():
            text = config_text(market.port, "[{name: alpha, count: 2, pool: {}}]", KEEPS_ORDERS)
            (folder / name / "node.yaml").write_text(text)
            nodes.append(stack.enter_context(Node(binaries, folder / name, name, *flags)))
        for node in nodes:
            node.wait_until_up()
        events = wait_for("alpha-1 is reconciled", lambda: [
            event["fields"] for node in nodes for event in node.get("events?kind=reconciled")["events"]
            if event["subject"].endswith("/alpha-1")])
        expect((events[0]["adopted"], events[0]["foreign"]) == (0, 1), events)


if __name__ == "__main__":
    check("legacy_orders", [not_adopted_by_a_connection, not_adopted_by_a_pool])
