"""What an operator does in an emergency, on a cluster that `cafctl cluster init` has made."""
import contextlib
import http.client
import json
import os
import pathlib
import random
import re
import shutil
import signal
import subprocess
import tempfile

from keyboard import Keyboard
from real_cluster import ALL, FRANKFURT, ROOT, SINGAPORE, TOKYO
from real_processes import check, exchange, expect, wait_for

HEAD = "apiVersion: caf-node/v1\nkind: Cluster\nexchanges:\n"
ENTRY = """  - name: {venue}
    venue: {venue}
    url: {{host: 127.0.0.1, port: {port}, tls: false}}
    heartbeat: {{interval: {heartbeat}}}
    auth: {{client_id: sim-key, client_secret: {{from: file, path: {folder}/secret}}{passphrase}}}
    connections: [{{name: {pool}, count: {count}, pool: {{lost_after: 1s}}}}]
"""
POOLS = {"deribit": "quotes", "bybit": "usdt", "binance": "perps", "okx": "swaps"}
ORDERS = {"deribit": "10 BTC-PERPETUAL", "bybit": "0.001 BTCUSDT"}
TRADE = "--token-file desk/operator/trade.token"


class Site(contextlib.ExitStack):
    """Three hosts, a pool at each of the venues, and the operator's shell."""

    def __init__(self, binaries, *venues):
        super().__init__()
        self.binaries, self.venues = binaries, venues
        self.nodes, self.markets = {}, {}

    def __enter__(self):
        with contextlib.ExitStack() as on_failure:
            on_failure.push(self)
            self.folder = pathlib.Path(self.enter_context(tempfile.TemporaryDirectory(prefix="stop-")))
            self.environment = {"PATH": f"{self.binaries}:{os.environ['PATH']}", "XDG_RUNTIME_DIR": str(self.folder),
                                "CAF_NODE_CLUSTER_LEASE": "400ms"}
            for venue in self.venues:
                self.markets[venue] = self.enter_context(exchange(self.binaries, "--venue", venue))
            self.callback(lambda: self.kill(*self.nodes))
            self.set_up()
            on_failure.pop_all()
        return self

    def set_up(self):
        network = f"127.{random.randrange(1, 255)}.{random.randrange(255)}"  # so that the usual ports are free
        hosts = " ".join(f"{name},{name[:-2]},{network}.{number}" for number, name in enumerate(ALL, 1))
        self.run(f"umask 077; echo sim-secret > secret; echo sim-passphrase > passphrase; "
                 f"cafctl cluster init desk {hosts} --install-dir '{self.folder}/desk/hosts/{{node}}'")
        self.start(*ALL)
        wait_for("three vote", lambda: self.operator("log status", None).count(" voter ") == 3)
        if self.venues:
            self.run(f"cafctl --addr {TOKYO} config apply {self.document()} --cluster")
        for venue in self.venues:
            self.wait_healthy(venue)

    def document(self, **changes):
        """`changes` has other values for the entry of a venue."""
        passphrase = f", passphrase: {{from: file, path: {self.folder}/passphrase}}"
        entries = (ENTRY.format(venue=venue, port=market.port, folder=self.folder, pool=POOLS[venue],
                                passphrase=passphrase if venue == "okx" else "",
                                **{"count": 3, "heartbeat": "10s", **changes.get(venue, {})})
                   for venue, market in self.markets.items())
        (self.folder / "next.yaml").write_text(HEAD + "".join(entries))
        return "next.yaml"

    def start(self, *names):
        for name in names:
            self.nodes[name] = subprocess.Popen(
                ["caf-node", "--config", f"desk/hosts/{name}/node.yaml", "--state", f"state-{name}", "--allow-chaos"],
                cwd=self.folder, env=self.environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def kill(self, *names):
        for name in names:
            self.nodes[name].kill()
            self.nodes[name].wait()

    def run(self, line, code=0):
        done = subprocess.run(["bash", "-ec", line], cwd=self.folder, env=self.environment, text=True, timeout=120,
                              stdin=subprocess.DEVNULL, capture_output=True)
        expect(code in (None, done.returncode), f"`{line}` ended with {done.returncode}: {done.stdout}{done.stderr}")
        return done.stdout + done.stderr

    def operator(self, words, code=0):
        return self.run(f". desk/operator/env; cafctl {words}", code)

    def wait_healthy(self, venue):
        wait_for(f"the pool at {venue} is healthy",
                 lambda: "is healthy" in self.operator(f"pool show {POOLS[venue]}", None))

    def place_on_each_connection(self, venue):
        for number in 1, 2, 3:
            self.operator(f"order place --id {venue}-{number} {POOLS[venue]}-{number} buy {ORDERS[venue]} "
                          f"--price 40000 {TRADE}")
        expect(len(self.book(venue)) == 3, "the orders do not rest")

    def book(self, venue):
        return self.markets[venue].ask("/orders")

    def halts(self):
        status = json.loads(self.operator("status -o json", None))
        return [(each["mode"], each["keep_orders"]) for each in status["halts"]]


def runbook_commands():
    """Those in the first block of the runbook's first section."""
    section = (ROOT / "docs/guides/operations.md").read_text().split("\n## ")[1]
    expect(section.startswith("Stop everything\n"), "the runbook begins with something else")
    return re.findall(r"^\$ (.*)", section.split("```")[1], re.MULTILINE)


def follow_the_runbook(binaries, loss):
    with Site(binaries, "bybit") as site:  # there orders outlive their connections
        site.place_on_each_connection("bybit")
        site.nodes[TOKYO].send_signal(loss)
        said = site.run("\n".join(f'{each}\necho "status $?"' for each in ("set +e", *runbook_commands())))
        # The cancel cannot vouch for connections that the lost node may have had outside the pools, and says so.
        expect(re.findall(r"status (\d+)", said) == ["0", "0", "0", "7", "0"], f"the commands ended so: {said}")
        expect("connections of its own" in said and "may still live" not in said, f"the cancel says: {said}")
        expect("passing over" in said, f"the first host was not tried: {said}")
        expect(not site.book("bybit"), f"orders rest after: {said}")
        expect("halted" in site.operator(f"order place usdt buy {ORDERS['bybit']} --price 40000 {TRADE}", None),
               "an order is not refused for the halt")
        expect(not site.book("bybit"), "an order has passed the halt")


def the_runbook_stops_all_with_the_first_host_dead(binaries, _):
    follow_the_runbook(binaries, signal.SIGKILL)


def the_runbook_stops_all_with_the_first_host_frozen(binaries, _):
    follow_the_runbook(binaries, signal.SIGSTOP)


def the_first_halt_of_a_cluster_without_pools_waits_for_no_dead_host(binaries, _):
    with Site(binaries) as site:
        site.kill(TOKYO)
        wait_for("it is down", lambda: '"state":"down"' in site.operator("node ls -o json", None))
        site.operator("halt --all")
        expect("halted" in site.run(f"cafctl --addr {FRANKFURT} status", None), "the third node has not read it")


def either_token_stops_and_gains_nothing_else(binaries, _):
    with Site(binaries, "deribit") as site:
        site.place_on_each_connection("deribit")
        site.operator("order cancel deribit-1")
        site.operator(f"order place quotes buy {ORDERS['deribit']} --price 40000", 4)
        site.operator("order edit deribit-2 --price 41000", 4)
        site.operator("halt --all --token-file desk/operator/read.token", 4)
        site.operator("order cancel --all --token-file desk/operator/read.token", 4)
        site.operator(f"halt --all {TRADE}")
        for widening in "resume --all", "halt --all --reduce-only", "halt --all --keep-orders":
            site.operator(f"{widening} {TRADE}", 4)
        expect(site.halts() == [("halted", False)], f"the halt is now {site.halts()}")
        site.operator("halt --all --reduce-only")


def a_rollback_of_one_node_asks_at_a_terminal(binaries, _):
    with Site(binaries, "deribit") as site:
        site.run(f"cafctl --addr {TOKYO} config apply {site.document(deribit={'count': 2})} --cluster")

        def version():
            return json.loads(site.run(f"cafctl --addr {TOKYO} config status -o json", None))["version"]

        def terminal(*words):
            return Keyboard(["cafctl", "--addr", TOKYO, "config", "rollback", *map(str, words)], env=site.environment)
        before = version()
        for keys, code in ("\n", 1), ("no\n", 1), ("Y\n", 0):
            expect(version() == before, "it was rolled back without a yes")
            with terminal(before - 1) as user:
                user.answer(f"Roll back {TOKYO} alone? [y/N] ", keys)
                expect("cluster version 1" in user.finish(code), "it does not say which version that is")
        for words in (before, "--yes"), (2, "--cluster"):
            with terminal(*words) as user:
                expect("[y/N]" not in user.finish(0), f"{words} asks")
        site.run(f"cafctl --addr {TOKYO} config rollback {before - 1}")


def a_lost_exchange_holds_up_no_other(binaries, _):
    """Neither on a new disk, nor in a push, nor in a restore. It is silent: that costs more time than a refusal."""
    with Site(binaries, "deribit", "bybit") as site:
        for venue in site.venues:
            site.place_on_each_connection(venue)
        site.run(f"cafctl --addr {TOKYO} backup save saved.backup")
        site.markets["deribit"].process.send_signal(signal.SIGSTOP)
        site.callback(site.markets["deribit"].process.send_signal, signal.SIGCONT)

        site.kill(FRANKFURT)
        shutil.rmtree(site.folder / f"state-{FRANKFURT}")
        site.start(FRANKFURT)
        wait_for("the new disk has the configuration",
                 lambda: "usdt" in site.run(f"cafctl --addr {FRANKFURT} config show", None))
        site.wait_healthy("bybit")
        site.run(f"cafctl --addr {SINGAPORE} config apply {site.document(bybit={'count': 4})} --cluster")

        site.kill(*ALL)
        for name in ALL:
            shutil.rmtree(site.folder / f"state-{name}")
        site.run(f"cafctl backup restore saved.backup --state state-{TOKYO}")
        site.start(*ALL)
        site.wait_healthy("bybit")
        expect(site.book("bybit"), "no order has outlived the cluster")
        site.operator("order cancel --all --pool usdt")
        expect(not site.book("bybit"), "orders rest after their cancel")


def a_push_outlives_the_loss_of_an_exchange_that_it_leaves_alone(binaries, _):
    with Site(binaries, "deribit", "bybit") as site:
        site.markets["bybit"].process.send_signal(signal.SIGSTOP)  # the first stage waits for its new logins
        site.callback(site.markets["bybit"].process.send_signal, signal.SIGCONT)
        document = site.document(bybit={"heartbeat": "15s"})
        with subprocess.Popen(["cafctl", "--addr", TOKYO, "config", "apply", document, "--cluster"], cwd=site.folder,
                              env=site.environment, text=True, stderr=subprocess.PIPE) as push:
            wait_for("it rolls", lambda: "applying" in site.operator("config status --cluster", None))
            site.markets["deribit"].process.kill()
            wait_for("that is noticed", lambda: "is healthy" not in site.operator("pool show quotes", None))
            site.markets["bybit"].process.send_signal(signal.SIGCONT)
            said = push.communicate(timeout=120)[1]
        expect(push.returncode == 0, f"the push failed: {said}")


def a_chaos_run_and_a_reconcile_spare_other_budgets(binaries, _):
    with Site(binaries, *POOLS) as site:
        def weight():
            """What Binance has counted in this minute. A list of open orders costs 40."""
            with contextlib.closing(http.client.HTTPConnection("127.0.0.1", site.markets["binance"].port)) as link:
                link.request("GET", "/fapi/v1/time")
                return int(link.getresponse().headers["x-mbx-used-weight-1m"])

        def chaos(venue, more="", code=0):
            simulator = site.markets[venue].control
            return site.run(f"caf-chaos run one.yaml --addr {TOKYO} --exchange {simulator} {more}", code)
        (site.folder / "one.yaml").write_text("apiVersion: caf-node/v1\nkind: Chaos\nname: one\n"
                                              "workload: {rate: 2/s}\nsteps: [{wait: 2s}]\n")
        before = weight()
        chaos("deribit")
        expect("chaos-" in site.operator("order ls --all quotes"), "the workload went elsewhere")
        expect(weight() - before < 4 * 40, f"the run has cost Binance a weight of {weight() - before}")
        expect("--venue binance" in chaos("deribit", "--pool perps", 2), "a pool of another venue is taken")
        expect("no connection" in chaos("deribit", "--venue okx", 3), "another venue's simulator is taken")
        for venue in "binance", "bybit", "okx":
            chaos(venue, f"--venue {venue}")
        before = weight()
        site.run(f"for each in $(seq 60); do cafctl --addr {TOKYO} order reconcile perps-3; done")
        expect(weight() - before < 14 * 40, f"60 reconciles have cost a weight of {weight() - before}")


if __name__ == "__main__":
    check("emergencies", [the_runbook_stops_all_with_the_first_host_dead,
                          the_runbook_stops_all_with_the_first_host_frozen, either_token_stops_and_gains_nothing_else,
                          the_first_halt_of_a_cluster_without_pools_waits_for_no_dead_host,
                          a_rollback_of_one_node_asks_at_a_terminal, a_lost_exchange_holds_up_no_other,
                          a_push_outlives_the_loss_of_an_exchange_that_it_leaves_alone,
                          a_chaos_run_and_a_reconcile_spare_other_budgets])
