#!/usr/bin/env python3
"""Pools on three real nodes, as their users and operators meet them. Losses under load: conf/chaos/pool-*.yaml."""
import contextlib
import http.server
import json
import os
import signal
import subprocess
import threading

import yaml
from master import end, ends_with, says
from real_cluster import ALL, FRANKFURT, ROOT, SINGAPORE, TOKYO, ground
from real_processes import check, exchange, expect, wait_for

os.environ.update(CAF_DERIBIT_CLIENT_ID="sim-key", CAF_DERIBIT_CLIENT_SECRET="sim-secret")


class pooled(ground):
    def write(self, file, *changes):
        text = (ROOT / "conf" / "pool.yaml").read_text().replace("9443", str(self.market.port))
        for old, new in changes:
            expect(old in text, f"conf/pool.yaml has no {old}")
            text = text.replace(old, new)
        (self.plan.folder / file).write_text(text)

    def start(self, name, file="pool.yaml"):
        super().start(name, "--allow-chaos", config=self.plan.folder / file, cluster_preferred=None)

    def buy_alone(self, name, file):
        """Before the cluster, the node's connection `own` buys 10."""
        text = (self.plan.folder / file).read_text()
        config = yaml.safe_load(text)
        for entry in config["exchanges"]:
            entry["connections"] = [each for each in entry["connections"] if "pool" not in each]
        config["exchanges"] = [entry for entry in config["exchanges"] if entry["connections"]]
        (self.plan.folder / "alone.yaml").write_text(json.dumps(config))
        ground.start(self, name, config=self.plan.folder / "alone.yaml", cluster_preferred=None, cluster_identity=None,
                     cluster_port=None, seed=None)
        self.place(name, "entry", "own", more="--market")
        end(self, name, signal.SIGTERM)

    def json(self, name, line):
        code, said = self.ask(name, *line.split(), "-o", "json")
        expect(code == 0, f"{line} ended with {code}: {said}")
        return json.loads(said)

    def where(self, by):
        return {each["name"]: each["node"] for each in self.json(by, "pool show quotes")["connections"]}

    def book(self):
        """The ids of the open orders at the exchange."""
        return sorted(each["order_id"] for each in self.market.ask("/orders"))

    def place(self, by, name, target="quotes", amount=10, more="--price 50000", side="buy"):
        """A new cluster has no credits yet; the id makes it safe to ask again."""
        line = f"order place --id {name} {target} {side} {amount} BTC-PERPETUAL {more} -o json"

        def is_placed():
            said[:] = self.ask(by, *line.split())
            return said[0] == 0
        said = []
        wait_for((line, said), is_placed)
        return json.loads(said[1])


@contextlib.contextmanager
def healthy(binaries, *changes):
    with exchange(binaries) as market, pooled(binaries, market) as one:
        one.write("pool.yaml", ("balance: regions", "lost_after: 1s\n          balance: regions"), *changes)
        for name in ALL:
            one.start(name)
        for name in ALL:
            says(one, name, "pool ls", "healthy")
        yield one


def any_node_answers(binaries, _):
    with healthy(binaries) as one:
        says(one, TOKYO, "pool show quotes", "4 healthy", "region ", "LIVE AGAIN", "predict   advise")
        says(one, TOKYO, "pool explain", "FITNESS", FRANKFURT)
        says(one, TOKYO, f"node show {SINGAPORE} --fitness", "cpu_usage", "memory_usage", "network_latency")
        expect("first responder" in one.place(TOKYO, "a")["why_there"], "it is said why")
        one.place(SINGAPORE, "a")
        ends_with(one, FRANKFURT, "order place --id a quotes buy 20 BTC-PERPETUAL --price 50000", 1)
        expect(len(one.book()) == 1, "one id is one order")
        ends_with(one, FRANKFURT, "order edit a --price 50001", 0)
        one.place(SINGAPORE, "taker", more="--market")
        for name in ALL:
            says(one, name, "order show a", "50001")
            says(one, name, "fills", "bought 10", "taker")
            says(one, name, "position ls", "deribit/main")
            says(one, name, "conn show quotes-1", "live")
            ends_with(one, name, "order reconcile quotes-1", 0)
        ends_with(one, SINGAPORE, "order cancel a", 0)
        ends_with(one, TOKYO, "order cancel late", 5)
        says(one, SINGAPORE, "order place --id late quotes buy 10 BTC-PERPETUAL --price 50000", "was cancelled")
        expect(not one.book(), "nothing rests")
        expect('pool="quotes",state="healthy"} 4' in one.call(TOKYO, "GET", "/metrics")[1], "metrics have the pool")
        one.write("more.yaml", ("count: 4", "count: 5"))
        says(one, TOKYO, f"config apply {one.plan.folder / 'more.yaml'}", "the cluster follows when most nodes have it")
        one.place(TOKYO, "last")
        for name in ALL:
            one.signal(name, signal.SIGTERM)
        wait_for("a cluster that is stopped leaves no order behind", lambda: not one.book())
        for each in one.processes.values():
            each.wait()


def moves_keep_the_queue(binaries, _):
    with healthy(binaries, ("first_responder ", "distribute ")) as one:
        expect(one.place(TOKYO, "big", amount=90)["connection"].count(",") == 3, "four connections have a part")
        says(one, FRANKFURT, "order show big", "big::4")
        before = one.book()
        one.place(TOKYO, "bound", "quotes-1", more="--price 49000 --after-loss cancel")
        ends_with(one, TOKYO, "conn move quotes-1", 6)
        ends_with(one, TOKYO, f"node drain {one.where(TOKYO)['quotes-1']}", 6)
        expect(one.post(TOKYO, f"/api/v1/nodes/{one.where(TOKYO)['quotes-1']}/drain", {}) == 409, "nor by the API")
        ends_with(one, TOKYO, "node roll --with {node}", 6, "--force")
        expect("queue/" not in one.ask(TOKYO, "log", "watch")[1], "who watches values is spared the pools' talk")
        ends_with(one, TOKYO, "order cancel bound", 0)
        ends_with(one, TOKYO, "conn move quotes-1 --timeout 15s", 0)
        says(one, TOKYO, "pool show quotes", "under no cancel-on-disconnect: 1 of quotes-1")
        roll = subprocess.Popen([binaries / "cafctl", "--addr", one.plan.folder / f"{TOKYO}.sock", "node", "roll",
                                 "--with", "echo {node}"], stdout=subprocess.PIPE, text=True)
        for name in (line.strip() for line in roll.stdout if line.strip() in ALL):
            expect(name not in one.where(TOKYO).values(), "it is empty")
            end(one, name, signal.SIGTERM)
            one.place(next(other for other in ALL if other != name), f"without-{name}")
            one.start(name)
        expect(roll.wait() == 0 and len(one.book()) == 7 and set(before) < set(one.book()), "no order was lost")
        says(one, SINGAPORE, "order cancel big", "cancelled")
        wait_for("all parts are gone", lambda: len(one.book()) == 3)


def a_roll_gives_own_orders_back(binaries, other):
    entry = f"""  - name: other
    venue: deribit
    url: {{host: 127.0.0.1, port: {other.port}, tls: false}}
    auth: {{client_id: sim-key, client_secret: {{from: env, name: CAF_DERIBIT_CLIENT_SECRET}}}}
    connections: [{{name: own}}]
"""
    with exchange(binaries) as market, pooled(binaries, market) as one:
        one.write("pool.yaml", ("exchanges:\n", "exchanges:\n" + entry))
        one.buy_alone(TOKYO, "pool.yaml")
        for name in ALL:
            one.start(name)
        for name in ALL:
            says(one, name, "pool ls", "healthy")
        wait_for("Tokyo is master", lambda: one.ask(TOKYO, "master", "transfer", TOKYO) and
                 one.json(TOKYO, "master show")["master"] == TOKYO)
        one.place(TOKYO, "mine", "own", more="--price 61000 --reduce-only", side="sell")
        ends_with(one, TOKYO, "order place own buy 10 BTC-PERPETUAL --price 50000", 1, "only closes what it holds")
        roll = subprocess.Popen([binaries / "cafctl", "--addr", one.plan.folder / f"{TOKYO}.sock", "node", "roll",
                                 "--with", "echo {node}"], stdout=subprocess.PIPE, text=True)
        for name in (line.strip() for line in roll.stdout if line.strip() in ALL):
            end(one, name, signal.SIGTERM)
            one.start(name)
        expect(roll.wait() == 0, "the roll ends well")
        wait_for("the own order rests again", lambda: len(other.ask("/orders")) == 1)
        tries = []

        def has_begun():  # a roll is refused while connections still move back from the last one
            tries.append(one.ask(TOKYO, "node", "roll", "--with", "exec sleep 60 # {node}", "--step-timeout", "8s"))
            return "nothing was restarted" not in tries[-1][1]

        wait_for("a second roll begins", has_begun)
        code, said = tries[-1]
        expect(code == 6 and ": running `exec sleep" in said and "has not ended in time" in said, f"it hangs: {said}")


def alerts_and_bad_input(binaries, _):
    heard = []

    class hook(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            heard.append(json.loads(self.rfile.read(int(self.headers["Content-Length"])))["kind"])
            self.send_response_only(204)
            self.end_headers()

    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), hook)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    sinks = f"""alerts: {{webhook: "http://127.0.0.1:{server.server_port}/x", command: 'echo ran $CAF_NODE_ALERT'}}"""
    with healthy(binaries, ("kind: Node", f"kind: Node\n{sinks}"), ("frankfurt]", "frankfurt, lima]")) as one:
        says(one, TOKYO, "pool show quotes", "no node runs in its region lima")
        one.place(TOKYO, "a", "quotes-1")
        lost = one.where(TOKYO)["quotes-1"]
        first, second = (name for name in ALL if name != lost)
        before = one.book()
        end(one, lost)
        wait_for("the order is placed again", lambda: one.book() not in ([], before))
        wait_for("the webhook hears of both", lambda: heard[-2:] == ["pool_degraded", "pool_recovered"])
        expect('ran {"' in one.log(first) + one.log(second), "and so does the command")
        end(one, second)
        says(one, first, "pool ls", "unknown")
        says(one, first, "order place --id b quotes buy 10 BTC-PERPETUAL --price 50000 --timeout 1s", "sent nothing")
        end(one, first)
        one.write("other.yaml", ("count: 4", "count: 6"))
        one.start(lost, "other.yaml")
        wait_for("it is not ready alone", lambda: "not caught up" in one.ask(lost, "fills")[1])
        expect(one.call(lost, "GET", "/readyz")[0] == 503, "and says so")
        one.start(first)
        one.start(second)
        says(one, lost, "pool show quotes", f"{lost} has another version", "4 connections, 4 healthy")
        wait_for("the order outlives the loss of all nodes", lambda: len(one.book()) == 1)


def cover_is_for_losses(binaries, _):
    with healthy(binaries, ("cover: none", "cover: on_loss")) as one:
        one.place(TOKYO, "long", "quotes-1", more="--market")
        says(one, TOKYO, "fills", "bought 10")
        for name in ALL:
            one.signal(name, signal.SIGSTOP)
        for name in ALL:
            end(one, name)
        for name in ALL:
            one.start(name)
        says(one, TOKYO, "pool show quotes", "is healthy", "(0 held)")
        ends_with(one, TOKYO, "order show cover::1.1", 5)
        lost = one.where(TOKYO)["quotes-1"]
        other = next(name for name in ALL if name != lost)
        before = one.log(other).count("cover_held")
        end(one, lost)
        wait_for("a loss is covered", lambda: one.log(other).count("cover_held") > before)
        says(one, other, "pool show quotes", "is healthy", "(0 held)")
        expect(not one.book(), "and no cover stays")


if __name__ == "__main__":
    check("pools", [any_node_answers, moves_keep_the_queue, a_roll_gives_own_orders_back, alerts_and_bad_input,
                    cover_is_for_losses])
