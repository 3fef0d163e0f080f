#!/usr/bin/env python3
"""Health and alarms on real nodes: a full gateway, a lost majority, a refused configuration, an operator's slips."""
import asyncio
import http.client
import json

from cluster_config import Cluster
from gateway_rig import BTC, Nodes, Socket, check_async, eventually, signed, trading_nodes
from master import ends_with, says
from real_cluster import ALL, FRANKFURT, SINGAPORE, TOKYO
from real_processes import exchange, expect, node, wait_for


def verdicts(nodes):
    """What /readyz says on the gateway's port and on the control port, and the metric."""
    gateway = http.client.HTTPConnection("127.0.0.1", nodes.ports[TOKYO], timeout=5)
    gateway.request("GET", "/readyz")
    is_ready_in_metrics = "\ncaf_node_ready 1" in nodes.call(TOKYO, "GET", "/metrics")[1]
    return {gateway.getresponse().status == 200, nodes.call(TOKYO, "GET", "/readyz")[0] == 200, is_ready_in_metrics}


async def a_full_gateway_is_not_ready(binaries):
    with trading_nodes(binaries, is_alone=True, gateway="sockets_max: 6") as nodes:
        secret = nodes.key("bot")
        sockets = [await Socket.open(nodes.url(), "bot", secret) for _ in range(5)]
        expect(verdicts(nodes) == {True}, "it is not ready although it has room")
        sockets.append(await Socket.open(nodes.url(), "bot", secret))
        await eventually("it is not ready", lambda: verdicts(nodes) == {False})
        ends_with(nodes, TOKYO, "status", 1, "gateway.sockets_max")
        await sockets.pop().wire.close()
        await eventually("it is ready again", lambda: verdicts(nodes) == {True})


async def a_node_without_a_lease_is_not_ready_and_a_recovery_is_acknowledged(binaries):
    with trading_nodes(binaries) as nodes:
        await eventually("it is ready", lambda: verdicts(nodes) == {True})
        for name in (SINGAPORE, FRANKFURT):
            nodes.kill(name)
        await eventually("it is not ready", lambda: verdicts(nodes) == {False})
        expect(nodes.call(TOKYO, "GET", "/readyz?only=stage")[0] == 200, "a rolling update would wait for it")
        await eventually("its log is recovered", lambda: nodes.ask(TOKYO, "log", "recover", "--accept-loss")[0] == 0)
        says(nodes, TOKYO, "status", "orders_given_up")
        ends_with(nodes, TOKYO, f"--node {TOKYO} alarm ack --why compared", 0, "orders_given_up")
        expect("orders_given_up" not in nodes.ask(TOKYO, "status")[1], "the status still has the alarm")
        event = json.loads(nodes.call(TOKYO, "GET", "/api/v1/events?kind=alarm_acknowledged")[1])["events"][0]
        expect(event["fields"]["why"] == "compared" and event["fields"]["who"], f"the record is {event}")


async def an_acknowledgement_reaches_every_node(binaries):
    with trading_nodes(binaries) as nodes:
        code, said = nodes.ask(TOKYO, "alarm", "ack")
        expect(code == 0 and all(f"{name}: " in said for name in ALL), f"it ended with {code}: {said}")
        nodes.kill(FRANKFURT)
        says(nodes, TOKYO, "alarm ack", f"{FRANKFURT}: not asked", f"{SINGAPORE}: ")


async def an_order_alarm_reaches_the_alert_hook(binaries):
    with exchange(binaries) as market, Nodes(binaries, market, is_alone=True) as nodes:
        heard = nodes.plan.folder / "alerts"
        hook = f"alerts: {{command: 'echo \"$CAF_NODE_ALERT\" >> {heard}'}}\nexchanges:"
        nodes.start(TOKYO, changes=[("\nexchanges:", "\n" + hook)])
        nodes.wait_until_ready()
        nodes.ctl("order place quotes buy 10 BTC-PERPETUAL --price 30000")
        nodes.tell_exchange("/faults", type="reject_next", params={"code": 10009, "message": "not_enough_funds"})
        nodes.tell_exchange("/kill", target="all")
        await eventually("the hook has run", lambda: heard.exists() and heard.read_text().endswith("\n"))
        alert = json.loads(heard.read_text().splitlines()[0])
        expect(alert["kind"] == "order_alarm" and alert["fields"]["told_by"] == TOKYO, f"the alert is {alert}")


async def a_failing_alert_hook_shows_in_the_status(binaries):
    with exchange(binaries) as market, Nodes(binaries, market, is_alone=True) as nodes:
        nodes.start(TOKYO, changes=[("\nexchanges:", "\nalerts: {command: 'exit 3'}\nexchanges:")])
        nodes.wait_until_ready()
        nodes.ctl("order place quotes buy 10 BTC-PERPETUAL --price 30000")
        nodes.tell_exchange("/faults", type="reject_next", params={"code": 10009, "message": "not_enough_funds"})
        nodes.tell_exchange("/kill", target="all")
        says(nodes, TOKYO, "status", "alerts do not reach alerts.command: it ended with 3")


async def a_pool_is_not_healthy_during_maintenance(binaries):
    with trading_nodes(binaries) as nodes:
        nodes.ctl("order place quotes buy 10 BTC-PERPETUAL --price 30000")  # so that it asks for its open orders
        nodes.tell_exchange("/faults", type="maintenance")
        says(nodes, TOKYO, "pool show quotes", "degraded", "system_maintenance")
        node.answer_of(http.client.HTTPConnection(nodes.market.control, timeout=5), "DELETE", "/faults", None)
        says(nodes, TOKYO, "pool show quotes", "is healthy")


async def slips_are_named(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        def ends(line, code, words):
            ends_with(nodes, TOKYO, line, code, words)
        bot = await Socket.open(nodes.url(), "bot", nodes.key("bot", "--max-position 100"), lease_ms=30_000)
        await bot.place("a", None, 20, type="market")
        ends("order show a", 5, "did you mean a@bot?")
        says(nodes, TOKYO, "limit ls", f"pool quotes  {BTC}")
        ends(f"limit set --key bot --instrument {BTC} --max-rate 5", 0, "for all instruments together")
        ends(f"key create audit --read-only --instrument {BTC} --max-rate 5", 0, "for all instruments together")
        expect(nodes.ctl("limit set --key bot --max-rate 5")["warnings"] == [], "a plain limit has a warning")
        ends("limit set --key audit --max-amount 10", 0, "is read-only")
        setting = f"position set {BTC} %s --key %s --reason slip"
        ends(setting % (10, "audit"), 1, "is read-only")
        nodes.ctl("key revoke audit")
        ends(setting % (10, "audit"), 1, "is revoked")
        ends(setting % ("-.05", "bot"), 0, "-0.05 is no multiple of 10")
        ends(setting % (5000, "bot"), 0, "beyond the position limit of 100")
        expect(nodes.ctl(setting % (20, "bot"))["warnings"] == [], "a plain size has a warning")
        ends(f"position set {BTC} -10 --key bot", 2, "--reason")
        for _ in range(2):
            await (await Socket.open(nodes.url())).refused("wrong_credentials", "login", **signed("bot", "wrong"))
        events = json.loads(nodes.call(TOKYO, "GET", "/api/v1/events?kind=login_refused")[1])["events"]
        expect([(each["subject"], each["cause"]) for each in events] == [("key:bot", "the secret is wrong")], events)


def refuse_configuration(binaries):
    with exchange(binaries) as market, Cluster(binaries, market) as nodes:
        nodes.begin(*ALL)
        nodes.config("apply", nodes.document())
        nodes.kill(FRANKFURT)
        lacking = nodes.folder / "only-in-frankfurt"
        own = "{name: own, account: own, auth: {client_id: other, client_secret: {from: file, path: %s}}}" % lacking
        document = nodes.document("nodes: {%s: {exchanges: [{name: deribit, connections: [%s]}]}}" % (FRANKFURT, own))
        says(nodes, TOKYO, f"config apply --cluster {document}", "2 of 3")
        nodes.start(FRANKFURT, config=nodes.folder / f"{FRANKFURT}.yaml", cluster_preferred=None)
        says(nodes, FRANKFURT, "status", "refuses version")
        status = json.loads(nodes.call(FRANKFURT, "GET", "/api/v1/status")[1])
        expect(status["state"] == "degraded" and lacking.name in status["config_refused"], str(status))
        ends_with(nodes, FRANKFURT, f"doctor --config {nodes.folder / FRANKFURT}.yaml", 1, lacking.name)
        lacking.touch(0o600)
        lacking.write_text("sim-secret\n")
        wait_for("it takes the version", lambda: "refuses version" not in nodes.ask(FRANKFURT, "status")[1])


async def a_node_that_refuses_the_configuration_says_why(binaries):
    await asyncio.to_thread(refuse_configuration, binaries)


if __name__ == "__main__":
    check_async("signals", [a_full_gateway_is_not_ready, an_acknowledgement_reaches_every_node,
                            a_node_without_a_lease_is_not_ready_and_a_recovery_is_acknowledged,
                            a_node_that_refuses_the_configuration_says_why, an_order_alarm_reaches_the_alert_hook,
                            a_failing_alert_hook_shows_in_the_status, a_pool_is_not_healthy_during_maintenance,
                            slips_are_named])
