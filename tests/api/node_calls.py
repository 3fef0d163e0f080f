"""Calls the routes of a node that is in no cluster."""
from programs import config_text, expect, request, wait_for
from survey_nodes import CONNECTIONS, READS_OF_NODE, exercise_node

# A proxy of the type `direct` is only a source address, so it needs no other program.
PROXIES = """egress:
  proxies:
    - {id: line-1, type: direct, source_address: 127.0.0.11}
    - {id: line-2, type: direct, source_address: 127.0.0.12}
"""
RUN_REPORT = {"id": "0123456789ab", "run": "test", "script": "test.yaml", "who": "anna", "via": "tokyo-1",
              "state": "passed", "sequence": 1, "why": "all is well", "steps_total": 1, "steps_done": 1,
              "steps": ["wait"], "step_states": ["done"], "faults": ["freeze_actor"]}


def single_config(market):
    return config_text(market.port, CONNECTIONS)


def proxied_config(bybit):
    return config_text(bybit.port).replace("deribit", "bybit") + PROXIES


def call_single(client, market):
    client.node.wait_until_live()
    exercise_node(client, market)
    for target in READS_OF_NODE:
        client.insist("GET", target)
    client.insist("POST", "positions", {"key": "maker", "instrument": "ETH-PERPETUAL", "size": "-3", "was": "0",
                                        "reason": "test", "by": "anna"})
    client.change("POST", "limits", {"key": "maker", "max_loss": "1000", "loss_currency": "USD"})
    wait_for("the account is read", lambda: client.change("GET", "accounts")["accounts"][0]["read_ms"])
    client.change("POST", "flatten?timeout_ms=300", {"key": "maker"})
    client.change("POST", "resume", {"key": "maker"})
    client.insist("POST", "keys/maker/clear-saved")
    client.insist("GET", "programs")
    for kind in "fills", "orders", "changes", "days":
        wait_for(f"the history has {kind}", lambda: client.insist("GET", f"history/{kind}?from_ms=0")[kind])
    client.insist("GET", "history/copy?kind=fills&first_number=1")
    client.change("POST", "chaos/runs", RUN_REPORT)
    link = client.change("POST", "ui/links", {"read_only": True, "valid_ms": 600_000})
    client.change("POST", "ui/session", {"code": link["code"]})
    client.change("POST", f"backup/read?id={client.insist('POST', 'backup')['id']}&offset=0")
    client.node.follow_events()
    client.node.open_stream()
    status, _ = client.ask("POST", "config/plan", single_config(market) + "no_such_key: 1\n")
    expect(status == 422, f"a bad configuration was answered with {status}")


def call_proxied(client, bybit):
    """Only a ban of a whole address can be lifted, and Deribit has no such bans."""
    client.node.wait_until_live()
    pool = client.node.get("connections")["connections"][0]["name"]
    client.insist("POST", "leverage", {"pool": pool, "instrument": "BTCUSDT", "leverage": "3"})
    client.change("GET", "egress/{line-1}")
    client.change("POST", "egress/check", {"target": "line-1"})
    client.change("POST", "egress/rotate", {})
    client.change("POST", "egress/drain", {"target": "line-2", "force": True})
    client.change("POST", "egress/drain", {"target": "line-2", "undo": True})
    request(bybit.control, "POST", "/faults", {"type": "ban"})
    client.change("POST", "egress/check", {})
    wait_for("the ban is met", lambda: client.node.get("egress")["bans"])
    client.change("POST", "egress/lift", {"target": "bybit"})
