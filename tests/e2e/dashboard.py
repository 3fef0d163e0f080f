#!/usr/bin/env python3
"""The dashboard's routes and stream on real nodes: the whole cluster from one node, and bad input beside trading."""
import http.client
import json
import pathlib
import re
import resource
import signal
import socket
import ssl
import subprocess
import tempfile

from real_cluster import ALL, FRANKFURT, SINGAPORE, TOKYO, ground
from real_processes import check, expect, log_in, node, wait_for
from stream_socket import StreamSocket


def address_in(log):
    return re.findall(r'"control":"([^"]+)"', log)[-1]


def ask(address, method, target, body=None, **headers):
    connection = http.client.HTTPConnection(address, timeout=10)
    connection.request(method, target, body and json.dumps(body), {"X-Caf-Node": "1", **headers})
    answer = connection.getresponse()
    return answer.status, json.load(answer)


def follows_another_node(one, stream):
    path = "frankfurt/deribit/prices/heartbeat_manager"
    stream.send({"type": "subscribe", "id": "tree", "view": "tree", "node": FRANKFURT})
    stream.until("the other node's tree", lambda _: path in stream.tables.get("tree", {}))
    expect(one.ask(SINGAPORE, "--node", FRANKFURT, "sup", "kill", path)[0] == 0, "its actor was not killed")
    stream.until("the restart", lambda _: stream.tables["tree"][path]["restarts"] == 1)
    code, said = one.ask(SINGAPORE, "node", "kill", FRANKFURT)
    expect(code == 4 and "--allow-chaos" in said, f"a node without chaos was to be killed: {said}")


def the_whole_cluster(binaries, market):
    with ground(binaries, market) as one:
        for name in ALL:
            one.start(name, *["--allow-chaos"] * (name == TOKYO))
        one.wait(ALL, {name: "up" for name in ALL})
        address, login = address_in(one.log(SINGAPORE)), log_in(one.plan.folder / f"{SINGAPORE}.sock")
        wait_for("a master",
                 lambda: ask(address, "GET", "/api/v1/dashboard", **login)[1]["cluster"]["master"] == TOKYO)
        snapshot = ask(address, "GET", "/api/v1/dashboard", **login)[1]
        for each in snapshot["nodes"]:
            expect(each["location"]["name"] == each["region"] and each["orders"]["sent"] == 0, f"a node: {each}")
        expect([len(each["links"]) for each in snapshot["exchanges"]] == [3], f"exchanges: {snapshot['exchanges']}")

        stream = StreamSocket(address, **login)
        expect(stream.receive()["scopes"] == ["read"], "a read-only login may do more than read")
        follows_another_node(one, stream)
        stream.send({"type": "subscribe", "id": "tree", "view": "tree", "node": TOKYO})
        stream.until("another view under the same ID", lambda _: "tokyo" in stream.tables["tree"])
        expect(one.ask(SINGAPORE, "node", "kill", TOKYO)[0] == 0, "the master was not killed")
        expect(one.processes.pop(TOKYO).wait(10) == -signal.SIGKILL, "it did not end as in a crash")
        stream.until("a new master", lambda _: stream.tables["dashboard"]["cluster"]["master"] not in (TOKYO, None))
        stream.until("the dead node's view is emptied", lambda _: set(stream.tables["tree"]) == {"#", "#at"})
        stream.until("its figures are unknown", lambda _: not stream.tables["dashboard"][f"nodes/{TOKYO}"]["health"])
        one.start(TOKYO)
        one.wait(ALL, {name: "up" for name in ALL})
        one.signal(FRANKFURT, signal.SIGTERM)
        one.wait([SINGAPORE], {FRANKFURT: "left"})
        code, said = one.ask(SINGAPORE, "order", "cancel", "--all")
        expect(code == 7 and f"{FRANKFURT} has stopped" in said, f"a stopped node's orders count as cancelled: {said}")
        one.processes[FRANKFURT].wait(20)


def places_an_order(one):
    order = {"connection": "a", "instrument": "BTC-PERPETUAL", "side": "buy", "amount": "10", "price": "20000"}
    expect(one.ask("POST", "/api/v1/orders", order)[0] == 200, "trading does not go on")


def bad_frames(address, login):
    for payload, opcode, code in ((b"{no json", 1, 1007), (b"[" * 9000, 1, 1007), (b"[]", 1, 1007), (b"\xff", 1, 1007),
                                  (b" " * 17_000, 1, 1009), (b"{}", 2, 1003)):
        stream = StreamSocket(address, **login)
        stream.send(payload, opcode)
        closed = stream.until("it is closed", lambda message: "closed" in message)["closed"]
        expect(closed == code, f"{payload[:10]} closed it with {closed}")
        stream.close()
    stream = StreamSocket(address, **login)
    for wrong in ({}, {"type": "subscribe", "id": "a", "view": "nothing"}, {"type": "unsubscribe", "id": "#ticks"},
                  {"type": "subscribe", "id": "a", "view": "tree", "query": {"limit": 10**6}}):
        stream.send(wrong)
        stream.until(f"{wrong} is refused", lambda message: message["type"] == "error")
    stream.close()


def a_thousand_sockets(one, address, login):
    resource.setrlimit(resource.RLIMIT_NOFILE, [resource.getrlimit(resource.RLIMIT_NOFILE)[1]] * 2)
    streams = [StreamSocket(address, **login) for _ in range(1000)]
    statuses = [each.status for each in streams]
    expect(60 <= statuses.count(101) <= 64 and set(statuses) == {101, 503}, f"{statuses.count(101)} were upgraded")
    places_an_order(one)
    expect(ask(address, "GET", "/api/v1/status", **login)[1]["state"] == "ok", "the node is not well")
    for each in streams:
        each.close()
    wait_for("there is room again", lambda: StreamSocket(address, **login).status == 101)


def lists_the_latest_finished(one):
    places_an_order(one)
    expect(one.ask("DELETE", "/api/v1/orders?all=true")[0] == 200, "the orders were not cancelled")
    for query, count in (("latest=1", 1), ("latest=5", 2), ("state=lost", 0)):
        wait_for(f"{query} gives {count}", lambda: len(one.ask("GET", f"/api/v1/orders?{query}")[1]["orders"]) == count)


def bad_input(binaries, market):
    with node(binaries, market.port) as one:
        address, login = address_in(one.log()), log_in(one.socket)
        bad_frames(address, login)
        expect(StreamSocket(address, Origin=f"http://{address}", **login).status == 101, "its own page was refused")
        expect(StreamSocket(address, Origin="http://other.test", **login).status == 403,
               "another site's page was served")
        expect(StreamSocket(address, Origin="http://other.test", Host="other.test", **login).status == 403,
               "a foreign Host")
        code = one.ask("POST", "/api/v1/ui/links", {"valid_ms": 0})[1]["code"]
        expect(ask(address, "POST", "/api/v1/ui/session", {"code": code})[0] == 410, "an expired link logged in")
        a_thousand_sockets(one, address, login)
        counts = ask(address, "GET", "/api/v1/dashboard", **login)[1]["nodes"][0]["orders"]
        expect((counts["sent"], counts["open"]) == (1, 1), f"a single node's orders: {counts}")
        lists_the_latest_finished(one)
        held = StreamSocket(address, **login)
        expect(held.status == 101 and one.stop() == 0, "an open stream kept the node from stopping")


def over_tls(binaries, _):
    with tempfile.TemporaryDirectory() as name, socket.create_server(("127.0.0.1", 0)) as probe:
        folder, port = pathlib.Path(name), probe.getsockname()[1]
        probe.close()
        subprocess.run("openssl req -x509 -newkey ed25519 -nodes -keyout key -out crt -subj /CN=localhost".split(),
                       cwd=folder, check=True, capture_output=True)
        (folder / "token").touch(0o600)
        (folder / "token").write_text(token := "a-token,with;separators")
        (folder / "node.yaml").write_text(f"""{{apiVersion: caf-node/v1, kind: Node, exchanges: [],
            node: {{location: [-33.87, 151.21]}}, control: {{port: {port}, socket: {folder}/sock,
            tls: {{certificate: {folder}/crt, key: {folder}/key}}, tokens: {{trade: {folder}/token}}}}}}""")
        with subprocess.Popen([binaries / "caf-node", "--config", folder / "node.yaml", "--state", folder / "state"],
                              stderr=subprocess.DEVNULL) as process:
            try:
                command = [binaries / "cafctl", "--addr", folder / "sock", "ui", "--print"]
                link = wait_for("a link", lambda: subprocess.run(command, capture_output=True, text=True).stdout)
                expect(link.startswith(f"https://127.0.0.1:{port}/#login="), f"the link is {link}")
                address, tls = f"127.0.0.1:{port}", ssl.create_default_context(cafile=folder / "crt")
                expect(StreamSocket(address, tls, Sec_WebSocket_Protocol="bearer.00").status == 401, "a wrong token")
                stream = StreamSocket(address, tls, Sec_WebSocket_Protocol=f"bearer.{token.encode().hex()}")
                expect(stream.receive()["scopes"] == ["read", "trade"], "the token's scopes")
                rows = stream.until("a snapshot", lambda message: "rows" in message)["rows"]
                expect(rows[f"nodes/{rows['cluster']['node']}"]["location"]["latitude"] == -33.87, f"its place: {rows}")
                (folder / "token").write_text("another-token-of-trade")
                process.send_signal(signal.SIGHUP)
                closed = stream.until("its token is replaced", lambda message: "closed" in message)
                expect(closed == {"closed": 1008}, f"it ended with {closed}")
            finally:
                process.terminate()


if __name__ == "__main__":
    check("dashboard", [the_whole_cluster, bad_input, over_tls])
