"""One configuration for three real nodes: plan, apply, refusals, undo, and nodes that are away."""
import concurrent.futures
import http.client
import http.server
import json
import shutil
import signal
import subprocess
import threading

from real_cluster import ALL, FRANKFURT, SINGAPORE, TOKYO, free_ports, ground
from real_processes import check, exchange, expect, wait_for

TOKEN = "0123456789abcdef0123456789abcdef"


class Cluster(ground):
    """Hosts whose files have no exchange."""

    def __init__(self, binaries, market):
        super().__init__(binaries, market)
        self.folder = self.plan.folder
        self.ports = dict(zip(ALL, free_ports(3)))
        for name, text in (("token", TOKEN), ("secret", "sim-secret"), ("wrong", "not-the-secret")):
            (self.folder / name).touch(0o600)
            (self.folder / name).write_text(text + "\n")
        for name in ALL:
            (self.folder / f"{name}.yaml").write_text(
                "apiVersion: caf-node/v1\nkind: Node\ncluster: {lease: 400ms}\ndrain_timeout: 9s\nexchanges: []\n"
                f"control: {{tokens: {{operate: {self.folder}/token}}}}\ngateway: {{enabled: false}}\n")

    def begin(self, *names, known=3):
        for name in names:
            self.start(name, config=self.folder / f"{name}.yaml", control_port=self.ports[name], cluster_preferred=None)
        for name in names:
            wait_for(f"{name} knows the cluster",
                     lambda name=name: len(self.status(name).get("nodes", ())) in (known, 3))
        self.wait(names, dict.fromkeys(names, "up"))

    def kill(self, name):
        process = self.processes.pop(name)
        process.kill()
        process.wait()

    def document(self, more="", connections="{name: quotes, count: 3, pool: {lost_after: 1s}}", secret="secret"):
        path = self.folder / f"cluster-{len(list(self.folder.glob('cluster-*')))}.yaml"
        path.write_text(
            "apiVersion: caf-node/v1\nkind: Cluster\nexchanges:\n  - name: deribit\n    venue: deribit\n"
            f"    url: {{host: 127.0.0.1, port: {self.market.port}, tls: false}}\n"
            f"    auth: {{client_id: sim-key, client_secret: {{from: file, path: {self.folder / secret}}}}}\n"
            f"    connections: [{connections}]\n{more}\n")
        return path

    def config(self, *words, by=TOKYO, code=0):
        ended, said = self.ask(by, "config", *map(str, words), "--cluster")
        expect(ended == code, f"config {words} ended with {ended}, not {code}: {said}")
        return said

    def status(self, by=TOKYO):
        said = self.ask(by, "config", "status", "--cluster", "-o", "json")[1]
        return json.loads(said) if said.startswith("{") else {}

    def standings(self, by=TOKYO):
        return {each["node"]: (each["state"], each["version"]) for each in self.status(by).get("nodes", ())}

    def wait_synced(self, by=TOKYO):
        wait_for("all nodes run one version", lambda: self.ask(by, "config", "status", "--cluster")[0] == 0
                 and len(set(self.standings(by).values())) == 1)
        return self.status(by)["version"]

    def runs(self, name):
        return self.ask(name, "config", "show")[1]

    def is_ready(self, name):
        try:
            return self.call(name, "GET", "/readyz")[0] == 200
        except OSError:
            return False

    def master(self):
        return wait_for("a master", lambda: [each["node"] for each in self.status().get("nodes", ())
                                             if each["role"] == "MASTER"])[0]

    def over_tcp(self, document):
        connection = http.client.HTTPConnection("127.0.0.1", self.ports[TOKYO], timeout=60)
        connection.request("POST", "/api/v1/cluster/config/apply?timeout_ms=60000", document.read_text(),
                           {"Authorization": f"Bearer {TOKEN}", "X-Caf-Node": "1"})
        answer = connection.getresponse()
        return answer.status, answer.read().decode()

    def place_orders(self):
        for number in (1, 2, 3):
            words = ("order", "place", "--id", f"rest-{number}", f"quotes-{number}", "buy", "10", "BTC-PERPETUAL")
            wait_for("an order rests", lambda words=words: self.ask(TOKYO, *words, "--price", "1000")[0] == 0)
        return self.book()

    def book(self):
        return sorted(each["order_id"] for each in self.market.ask("/orders"))


def with_cluster(part):
    def run(binaries, _):
        with exchange(binaries) as market, Cluster(binaries, market) as nodes:
            nodes.begin(*ALL)
            part(nodes)
    run.__name__ = part.__name__
    return run


@with_cluster
def one_push_reaches_all_nodes(nodes):
    expect("has no configuration" in nodes.config("status"), "a new cluster has a configuration")
    first = nodes.document("drain_timeout: 7s\ncontrol: {port: 1}\nregions: {Singapore: {log: {level: warn}}}\n"
                           "nodes: {tokyo-1: {drain_timeout: 6s}, tokio-2: {}}")
    expect(nodes.ask(TOKYO, "config", "validate", first)[0] == 0, "the document is not valid")
    plan = nodes.config("plan", first, by=SINGAPORE)
    expect(plan.count(": ACK") == 3 and "control.port has no effect" in plan and "tokio-2 matches no" in plan, plan)
    expect("drain_timeout: 7s" not in nodes.runs(SINGAPORE), "a plan has changed a node")
    expect("version 1 runs on 3 of 3" in nodes.config("apply", first, "-m", "go live", by=SINGAPORE), "not applied")
    texts = {name: nodes.runs(name) for name in ALL}
    expect("drain_timeout: 6s" in texts[TOKYO] and "drain_timeout: 7s" in texts[FRANKFURT], "a section is ignored")
    expect([name for name in ALL if "level: warn" in texts[name]] == [SINGAPORE], "not for its region alone")
    expect(all("lease: 400ms" in text and "port: 1\n" not in text for text in texts.values()), "a host's keys are lost")
    at = {name: json.loads(nodes.ask(name, "config", "status", "-o", "json")[1])["at"] for name in ALL}
    expect(max(at, key=at.get) == nodes.master(), f"the master was not the last: {at}")
    book = nodes.place_orders()
    expect("nothing to do" in nodes.config("apply", first), "the same text made a version")

    nodes.config("apply", nodes.document(), "--index", 1)
    expect("drain_timeout: 9s" in nodes.runs(TOKYO), "a key that the cluster no longer sets is not the file's again")
    expect("nodes.tokyo-1.drain_timeout" in nodes.config("diff", 1, 2), "the diff has no sections")
    expect("plan it again" in nodes.config("apply", first, "--index", 1, code=6), "a stale plan was applied")
    expect("plan it again" in nodes.config("apply", first, "--hash", "0" * 64, code=6), "another text was applied")
    nodes.config("rollback", 1, by=FRANKFURT)
    expect(nodes.config("show") == first.read_text() and "6s" in nodes.runs(TOKYO), "the rollback has another text")
    expect("go live" in nodes.config("history"), "the history has no reason")
    nodes.config("show", 9, code=5)

    local = nodes.folder / "local.yaml"
    local.write_text(nodes.runs(FRANKFURT).replace("drain_timeout: 7s", "drain_timeout: 5s"))
    code, said = nodes.ask(FRANKFURT, "config", "apply", local)
    expect(code == 0 and "only this node was changed" in said, said)
    wait_for("the local change shows", lambda: nodes.standings()[FRANKFURT] == ("differs", 3))
    wait_for("it shows in a metric", lambda: "config_in_sync 0" in nodes.call(FRANKFURT, "GET", "/metrics")[1])
    expect(SINGAPORE in subprocess.check_output(
        [nodes.plan.binaries / "cafctl", "__complete", "--addr", nodes.folder / f"{TOKYO}.sock", "node", "show", ""],
        text=True), "the names of nodes are not completed")
    nodes.config("apply", first)
    expect("7s" in nodes.runs(FRANKFURT) and nodes.wait_synced() == 4, "a push does not replace a local change")
    expect("caf_node_cluster_config_version 4" in nodes.call(TOKYO, "GET", "/metrics")[1], "no metric of the version")
    expect(nodes.book() == book, "orders were lost")


@with_cluster
def refusals_change_nothing(nodes):
    expect(nodes.over_tcp(nodes.document())[0] == 403, "a new exchange came in over TCP")
    nodes.config("apply", nodes.document())
    book = nodes.place_orders()
    said = nodes.config("apply", nodes.document("nodes: {tokyo-1: {drain_timeot: 3s}}"), code=78)
    expect(".yaml:9:19" in said and "drain_timeout" in said, said)
    lacking = nodes.document("nodes: {frankfurt-1: {exchanges: [{name: deribit, connections: [{name: own, account: a, "
                             "auth: {client_id: x, client_secret: {from: env, name: NO_SUCH_SECRET}}}]}]}}")
    plan = nodes.config("plan", lacking, code=1)
    expect(plan.count(": ACK") == 2 and "NACK" in plan and "NO_SUCH_SECRET" in plan, plan)
    expect("NACK from frankfurt-1" in nodes.config("apply", lacking, code=1), "a NACK is not told")
    for verb in ("plan", "apply"):
        said = nodes.config(verb, nodes.document(connections="{name: other, pool: {}}"), code=1)
        expect("NACK" in said and "live orders" in said, said)
    lost = nodes.document(connections="{name: quotes, count: 3, pool: {lost_after: 1s, regions: [tokio]}}")
    said = nodes.config("plan", lost, code=1)
    expect("tokio matches no node" in said and "no node is in a region" in said, said)
    expect("--force --cluster" in nodes.config("plan", lost, "--force"), "a forced plan is refused")
    for more in ("alerts: {command: x}", "nodes: {later-1: {alerts: {command: x}}}", "cluster: {voters: 3}"):
        status, said = nodes.over_tcp(nodes.document(more))
        expect(status == 403 and "unix socket" in said, f"{more} over TCP: {status} {said}")
    expect(nodes.wait_synced() == 1, "a refusal made a version")
    status, said = nodes.over_tcp(nodes.document("gateway: {sockets_max: 99}"))
    expect(status == 200 and said.count('"after_restart":1') == 3, f"a plain key over TCP: {said}")

    rivals = [nodes.document(f"drain_timeout: {seconds}s") for seconds in (3, 4, 5)]
    with concurrent.futures.ThreadPoolExecutor() as threads:
        words = ("config", "apply", "--cluster", "--index", "2")
        ends = list(threads.map(lambda name, file: nodes.ask(name, *words, file)[0], ALL, rivals))
    expect(sorted(ends) == [0, 6, 6] and nodes.wait_synced() == 3, f"three applies at once ended with {ends}")
    expect(all(f"drain_timeout: {3 + ends.index(0)}s" in nodes.runs(name) for name in ALL), "the winner does not run")
    expect(nodes.book() == book, "orders were lost")


def unhealthy(nodes, name):
    """Passes every plan; on that node a connection never logs in."""
    own = "{name: own, account: own, auth: {client_id: x, client_secret: {from: file, path: %s/wrong}}}" % nodes.folder
    exchanges = "[{name: deribit, connections: [%s]}]" % own
    return nodes.document("drain_timeout: 4s\nnodes: {%s: {exchanges: %s}}" % (name, exchanges))


@with_cluster
def a_failed_gate_takes_all_nodes_back(nodes):
    said = nodes.config("apply", unhealthy(nodes, nodes.master()), "--healthy-within", "3s", code=1)
    expect("was undone" in said and nodes.wait_synced() == 2, said)
    expect(all("exchanges: []" in nodes.runs(name) for name in ALL), "a first version is not taken back")
    nodes.config("apply", nodes.document("drain_timeout: 7s"))
    book, master = nodes.place_orders(), nodes.master()
    said = nodes.config("apply", unhealthy(nodes, master), "--healthy-within", "3s", code=1)
    expect(f"version 4 was undone: {master}" in said and f"applying on {master}" in said, said)
    expect(nodes.wait_synced() == 5 and all("drain_timeout: 7s" in nodes.runs(name) for name in ALL), "not back")
    expect("cluster_config_undone" in nodes.ask(TOKYO, "event", "tail", "-n", "500")[1], "no event tells of it")
    expect(nodes.book() == book, "orders were lost")


@with_cluster
def the_master_is_lost_in_the_middle(nodes):
    nodes.config("apply", nodes.document("drain_timeout: 7s"))
    nodes.place_orders()
    master = nodes.master()
    other = next(name for name in ALL if name != master)
    command = [nodes.plan.binaries / "cafctl", "--addr", nodes.folder / f"{other}.sock", "config", "apply", "--cluster"]
    with subprocess.Popen([*command, unhealthy(nodes, master)], stderr=subprocess.PIPE, text=True) as push:
        wait_for("it is the master's turn", lambda: nodes.standings(other).get(master, "?")[0] == "applying")
        nodes.kill(master)
        said = push.communicate(timeout=60)[1]
    expect(push.returncode == 1 and f"{master} was lost" in said, said)
    nodes.begin(master)
    expect(nodes.wait_synced() == 3 and all("drain_timeout: 7s" in nodes.runs(name) for name in ALL), "not back")
    wait_for("every order rests, once", lambda: len(nodes.book()) == 3)


@with_cluster
def nodes_catch_up_before_they_are_ready(nodes):
    nodes.config("apply", nodes.document("drain_timeout: 7s"))
    with concurrent.futures.ThreadPoolExecutor(8) as threads:  # a log that takes many pages to read
        list(threads.map(lambda key: nodes.post(TOKYO, f"/api/v1/log/value?key=user/{key}", {"value": "x"}),
                         range(5_000)))
    for seconds, loses_disk in ((6, False), (5, True)):
        nodes.kill(FRANKFURT)
        wait_for("the pool is whole", lambda: nodes.ask(TOKYO, "pool", "ls")[0] == 0 and nodes.master() != FRANKFURT)
        said = nodes.config("apply", nodes.document(f"drain_timeout: {seconds}s"))
        expect("2 of 3" in said and "frankfurt-1 (away)" in said, said)
        said = nodes.config("apply", nodes.document(connections="{name: other, pool: {}}"), code=1)
        expect("would keep the pool quotes alive" in said, said)
        short = nodes.folder / "short.yaml"
        short.write_text("apiVersion: caf-node/v1\nkind: Cluster\n")
        expect("has no `exchanges`" in nodes.config("apply", short, code=1), "a file that was cut short was applied")
        if loses_disk:
            shutil.rmtree(nodes.folder / FRANKFURT)
        nodes.start(FRANKFURT, config=nodes.folder / f"{FRANKFURT}.yaml", cluster_preferred=None)
        wait_for("it is ready", lambda: nodes.is_ready(FRANKFURT))
        expect(f"drain_timeout: {seconds}s" in nodes.runs(FRANKFURT), "it was ready on an old version")
        wait_for("it votes", lambda: nodes.ask(TOKYO, "log", "status")[1].count("voter") >= 3)

    nodes.kill(FRANKFURT)
    shutil.copy(nodes.folder / "secret", nodes.folder / "renamed")
    wait_for("the pool is whole", lambda: nodes.ask(TOKYO, "pool", "ls")[0] == 0 and nodes.master() != FRANKFURT)
    nodes.config("apply", nodes.document("drain_timeout: 5s", secret="renamed"))
    (nodes.folder / "secret").unlink()
    nodes.start(FRANKFURT, config=nodes.folder / f"{FRANKFURT}.yaml", cluster_preferred=None)
    wait_for("a node whose old secret is gone catches up", lambda: "renamed" in nodes.runs(FRANKFURT))

    file = nodes.folder / f"{TOKYO}.yaml"
    file.write_text(file.read_text() + "log: {level: debug}\n")
    nodes.signal(TOKYO, signal.SIGHUP)
    wait_for("the edited file runs", lambda: "level: debug" in nodes.runs(TOKYO))
    expect("quotes" in nodes.runs(TOKYO) and "drain_timeout: 5s" in nodes.runs(TOKYO), "the cluster's keys are gone")
    for name in ALL:
        nodes.kill(name)
    file.write_text(file.read_text().replace("debug", "warn"))
    nodes.start(TOKYO, config=file, cluster_preferred=None)
    text = wait_for("it runs", lambda: "level: warn" in (said := nodes.runs(TOKYO)) and said)
    expect("quotes" in text and not nodes.is_ready(TOKYO), "alone, a node forgets the cluster's keys, or is ready")


@with_cluster
def alert_hooks_need_no_restart(nodes):
    posted = []

    class Webhook(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            posted.append((self.path, self.rfile.read(int(self.headers["Content-Length"])).decode()))
            self.send_response_only(204)
            self.end_headers()

    def received(name):
        """By the command, and by the webhook."""
        path = nodes.folder / name
        return path.read_text() if path.exists() else "", "".join(text for to, text in posted if to == f"/{name}")

    def raise_alert(name, hooks):
        nodes.config("apply", nodes.document(hooks))
        nodes.wait_synced()
        expect("restart" not in nodes.config("status"), "a hook waits for a restart")
        expect(nodes.ask(TOKYO, "halt", "--all", "--reason", f"for-{name}")[0] == 0, "no halt")
        if hooks:
            wait_for(f"the {name} hooks get it", lambda: all(f"for-{name}" in text for text in received(name)))
        expect(nodes.ask(TOKYO, "resume", "--all")[0] == 0, "no resume")

    def hooks_named(name):
        return (f"alerts: {{command: 'printenv CAF_NODE_ALERT >> {nodes.folder / name}', "
                f"webhook: 'http://127.0.0.1:{server.server_port}/{name}'}}")

    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Webhook)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    raise_alert("early", "")  # as on a restored node, before it has the cluster's configuration
    raise_alert("first", hooks_named("first"))
    wait_for("the first hooks get the earlier alert", lambda: all("for-early" in text for text in received("first")))
    raise_alert("second", hooks_named("second"))
    raise_alert("none", "")
    raise_alert("third", hooks_named("third"))  # alerts keep their order, so the one before would have come by now
    expect("for-second" not in "".join(received("first")), "a replaced hook still runs")
    expect("for-none" not in "".join(received("second") + received("third")), "a removed hook still runs")


if __name__ == "__main__":
    check("cluster_config", [one_push_reaches_all_nodes, refusals_change_nothing, a_failed_gate_takes_all_nodes_back,
                             the_master_is_lost_in_the_middle, nodes_catch_up_before_they_are_ready,
                             alert_hooks_need_no_restart])
