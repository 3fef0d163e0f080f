#!/usr/bin/env python3
"""Every read needs a right for as long as it lasts, and no answer tells a hook."""
import asyncio
import contextlib
import http.client
import http.server
import json
import re
import signal
import subprocess
import threading

import shadow_client
from cluster_config import Cluster
from gateway_rig import Socket, trading_nodes
from real_cluster import ALL, FRANKFURT, SINGAPORE, TOKYO, free_ports, ground
from real_processes import PATIENCE_SECONDS, check, expect, wait_for
from stream_socket import StreamSocket

TOKENS = {name: f"the-token-for-{name}" for name in ("read", "operate", "metrics")}
HEAD = "apiVersion: caf-node/v1\nkind: Node\nexchanges: []\ngateway: {enabled: false}\n"
SECRET = "hush"


class Lone(ground):
    """One node, with a file for each of TOKENS beside its configuration."""

    def __init__(self, binaries, market, keys):
        super().__init__(binaries, market)
        self.file = self.plan.folder / "node.yaml"
        self.address = f"127.0.0.1:{free_ports(1)[0]}"
        for name, token in TOKENS.items():
            self.write(f"{name}.token", token)
        self.configure(keys)

    def write(self, name, text):
        (self.plan.folder / name).touch(0o600)
        (self.plan.folder / name).write_text(text)

    def configure(self, keys):
        self.file.write_text(HEAD + keys.replace("FOLDER", str(self.plan.folder)) + "\n")

    def run(self, *flags):
        if running := self.processes.pop(TOKYO, None):
            running.terminate()
            running.wait(PATIENCE_SECONDS)
        self.start(TOKYO, *flags, config=self.file, control_port=self.address.split(":")[1],
                   **dict.fromkeys(("cluster_port", "cluster_identity", "seed", "cluster_preferred")))
        wait_for("the node answers", lambda: self.ask(TOKYO, "config", "status")[0] == 0)

    def ctl(self, *words, code=0):
        ended, said = self.ask(TOKYO, *map(str, words))
        expect(ended == code and SECRET not in said, f"{words[:2]} ended with {ended}: {said}")
        return said

    def get(self, target, token=None):
        """The response, still unread."""
        connection = http.client.HTTPConnection(self.address, timeout=PATIENCE_SECONDS)
        connection.request("GET", target, headers={"Authorization": f"Bearer {token}"} if token else {})
        return connection.getresponse()


@contextlib.contextmanager
def webhook():
    """Its URL, and the paths that have been posted to."""
    paths = []

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            paths.append(self.path)
            self.rfile.read(int(self.headers["Content-Length"]))
            self.send_response(204)
            self.end_headers()

        def log_message(self, *_):
            pass
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}", paths
        server.shutdown()


def raise_alert(nodes, what, has_come):
    expect(nodes.ask(TOKYO, "halt", "--all")[0] == 0 and nodes.ask(TOKYO, "resume", "--all")[0] == 0, "no halt")
    wait_for(what, has_come)


def a_stranger_learns_only_the_health(binaries, market):
    with Lone(binaries, market, "") as lone:
        lone.run()
        for target, token, status in (("/livez", None, 200), ("/readyz", None, 200), ("/healthz/role", None, 200),
                                      ("/api/v1/orders", None, 401), ("/metrics", None, 401),
                                      ("/metrics", TOKENS["metrics"], 200), ("/api/v1/orders", TOKENS["metrics"], 403)):
            expect(lone.get(target, token).status == status, f"{target} with {token} is not answered with {status}")
        expect(StreamSocket(lone.address).status == 401, "a stranger follows the dashboard")
        said = subprocess.run([binaries / "cafctl", "--addr", lone.address, "status"], capture_output=True, text=True)
        expect(said.returncode == 4 and "--token-file" in said.stderr, f"cafctl names no remedy: {said}")
        lone.run("--no-private")
        expect(lone.get("/api/v1/orders").status == 200, "--no-private does not open the port")


def reads_end_with_their_token(binaries, market):
    with Lone(binaries, market, "control: {tokens: {read: FOLDER/read.token, operate: FOLDER/operate.token}}") as lone:
        def follow(token):
            stream = StreamSocket(lone.address, Authorization=f"Bearer {token}")
            events = lone.get("/api/v1/events?follow", token)
            expect((stream.status, events.status) == (101, 200), "a token does not read")
            return stream, events

        def expect_end(streams, token, why):
            expect(streams[0].until(why, lambda message: "closed" in message) == {"closed": 1008}, why)
            streams[1].read()  # it times out unless the node ends the stream
            expect(lone.get("/api/v1/status", token).status == 401, f"{why}, and it still reads")

        lone.run()
        reader, operator = follow(TOKENS["read"]), follow(TOKENS["operate"])
        lone.write("read.token", replaced := "another-token-for-read")
        lone.signal(TOKYO, signal.SIGHUP)
        expect_end(reader, TOKENS["read"], "its token is replaced")
        lone.ctl("halt", "--all")
        expect(any(b'"halted"' in line for line in operator[1]), "the stream of another token has ended too")

        reader = follow(replaced)
        lone.ctl("config", "set", "control.tokens.read=")
        expect_end(reader, replaced, "its token is no longer configured")
        (lone.plan.folder / "operate.token").unlink()
        lone.signal(TOKYO, signal.SIGHUP)
        expect_end(operator, TOKENS["operate"], "its token's file is deleted")


def a_nodes_hooks_are_hidden_and_kept(binaries, market):
    with webhook() as (url, paths), Lone(binaries, market, "") as lone:
        def expect_hooks(path):
            paths.clear()
            ran.unlink(missing_ok=True)
            raise_alert(lone, f"the command and {path} get the alert", lambda: path in paths and ran.exists())

        ran, shown = lone.plan.folder / f"{SECRET}.ran", lone.plan.folder / "shown.yaml"
        lone.configure(f"alerts:\n  webhook: {url}/{SECRET}-1 # the chat\n  command: touch {ran}")
        lone.run()
        shown.write_text(lone.ctl("config", "show"))
        expect("# the chat" in shown.read_text() and "unchanged" in lone.ctl("config", "apply", shown, "-o", "json"),
               "what is shown is not what runs")
        lone.ctl("config", "set", f"alerts.webhook={url}/{SECRET}-2")
        lone.ctl("config", "set", "log.level=debug")
        expect_hooks(f"/{SECRET}-2")
        expect("alerts.webhook" in lone.ctl("config", "diff", 1, 2), "the difference is not told")
        lone.ctl("config", "rollback", 1)
        expect_hooks(f"/{SECRET}-1")
        lone.file.write_text(lone.ctl("config", "show", 3) + "drain_timeout: 9s\n")
        lone.run()
        expect_hooks(f"/{SECRET}-2")
        expect(not json.loads(lone.ctl("config", "status", "-o", "json"))["drift"], "the saved file counts as changed")

        shown.write_text(re.sub(r"<hidden \w+>", "<hidden 00000000>", shown.read_text()))
        expect("no stored version" in lone.ask(TOKYO, "config", "apply", shown)[1], "a placeholder became a hook")
        lone.write("url", f"{url}/{SECRET}-3")
        lone.write("command", f"touch {ran}")
        lone.ctl("config", "set", *(f"alerts.{key}={{from: file, path: {lone.plan.folder / file}}}"
                                    for key, file in (("webhook", "url"), ("command", "command"))))
        expect_hooks(f"/{SECRET}-3")
        lone.ctl("config", "history")
        lone.ctl("event", "tail", "-n", 1000)
        expect(SECRET not in lone.log(TOKYO), "the log tells a hook")


def a_clusters_hooks_are_hidden_and_kept(binaries, market):
    with webhook() as (url, paths), Cluster(binaries, market) as nodes:
        nodes.begin(*ALL)
        document = nodes.document(f"alerts: {{webhook: '{url}/{SECRET}'}}")
        said = [nodes.config("plan", document), nodes.config("apply", document)]
        nodes.wait_synced()
        document.write_text(nodes.config("show", by=SINGAPORE))
        expect("unchanged" in nodes.config("apply", document, "-o", "json"), "what is shown is not what runs")
        document.write_text(document.read_text() + "log: {level: debug}\n")
        status, answer = nodes.over_tcp(document)
        expect(status == 200, f"an operator's token cannot push the hooks back unchanged: {answer}")
        nodes.wait_synced()
        raise_alert(nodes, "the webhook gets the alert", lambda: f"/{SECRET}" in paths)
        said += [answer, document.read_text(), nodes.config("history"), *map(nodes.runs, ALL), *map(nodes.log, ALL)]
        expect(not (told := [each for each in said if SECRET in each]), f"this tells the webhook: {told}")


def a_revoked_key_reads_at_no_node(binaries, _):
    async def revoke(nodes):
        for name, flags in (("trader", ""), ("watcher", "--read-only")):
            secret = nodes.key(name, flags)
            for each in (SINGAPORE, FRANKFURT):
                wait_for(f"{each} knows the key", lambda each=each: name in nodes.ask(each, "key", "ls")[1])
            sockets = [await Socket.open(nodes.url(SINGAPORE), name, secret),
                       await shadow_client.Socket.open(nodes, name, secret, at=FRANKFURT)]
            nodes.ctl(f"key revoke {name}")
            for each in sockets:
                await asyncio.wait_for(each.wire.wait_closed(), PATIENCE_SECONDS)
                expect(each.wire.close_code == 4001, f"a socket of {name} ended with {each.wire.close_code}")
    with trading_nodes(binaries) as nodes:
        asyncio.run(revoke(nodes))


if __name__ == "__main__":
    check("rights", [a_stranger_learns_only_the_health, reads_end_with_their_token, a_nodes_hooks_are_hidden_and_kept,
                     a_clusters_hooks_are_hidden_and_kept, a_revoked_key_reads_at_no_node])
