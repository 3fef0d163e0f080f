"""Real proxies on loopback (microsocks, tinyproxy, stunnel before tinyproxy), and real nodes that use them.

Each proxy dials from an address of its own, so the simulator can tell them apart, and from the node's own 127.0.0.1.
"""
import contextlib
import http.client
import json
import os
import pathlib
import shutil
import socket
import subprocess
import sys
import tempfile
import threading

import real_processes
from real_cluster import ALL, TOKYO, free_ports, ground
from real_processes import expect, node, wait_for

real_processes.PATIENCE_SECONDS = 40
USERNAME = "trader"
PASSWORDS = {"socks5": "s0cks@:%40pass", "http": "http-pass", "https": "https-pass"}  # tinyproxy takes no @:%
OWN_ADDRESS = "127.0.0.1"
SOCKETS_MAX, REQUESTS_MAX = 6, 20  # a fifth of an address's 32 and 100
JITTER_REQUESTS = 2  # requests that left in time may arrive closer together
TICKER = "ticker.BTC-PERPETUAL.100ms"
PRICES = {"channels": [TICKER], "auth": {"method": "none"}}
SKIPPED = 77
os.environ.update({f"PROXY_PASSWORD_{kind.upper()}": password for kind, password in PASSWORDS.items()},
                  CAF_DERIBIT_CLIENT_ID="sim-key", CAF_DERIBIT_CLIENT_SECRET="sim-secret",
                  CAF_NODE_CLUSTER_LEASE="400ms")  # other tests run beside this one


def skip_without_proxies():
    missing = [name for name in ("microsocks", "tinyproxy", "stunnel4") if not shutil.which(name)]
    if missing:
        print(f"skipped: {', '.join(missing)} not installed; run scripts/setup.sh --test")
        sys.exit(SKIPPED)


def listens(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


class Exchange(real_processes.exchange):
    """A simulator of its own, with TLS if asked."""

    def __init__(self, binaries, tls=False):
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="egress-exchange-"))
        self.audit = self.folder / "audit.jsonl"
        self.port, control_port = free_ports(2)
        self.control = f"127.0.0.1:{control_port}"
        self.process = subprocess.Popen(
            [binaries / "exchange-sim", "--port", str(self.port), "--control-port", str(control_port), "--audit",
             self.audit, *(["--tls", "--state-dir", self.folder] if tls else [])], stdout=subprocess.PIPE, text=True)
        self.url = {"host": "127.0.0.1", "port": self.port, "tls": tls}
        for line in self.process.stdout:
            if line.startswith("ca file"):
                self.url["ca_file"] = line.split()[-1]
            if line.startswith("account"):
                break
        threading.Thread(target=self.process.stdout.read, daemon=True).start()

    def tell(self, method, path, **body):
        status, answer = node.answer_of(http.client.HTTPConnection(self.control, timeout=10), method, path, body)
        expect(status == 200, f"the simulator answered {path} with {status}: {answer}")
        return answer

    def log(self, kind):
        """Without the lines of markers."""
        lines = [line for line in self.audit.read_text().split("\n")[:-1] if '"cafmark' not in line]
        return [entry for entry in map(json.loads, lines) if entry["kind"] == kind]

    def addresses(self):
        return {each["address"]: each for each in self.ask("/addresses")}

    def book(self):
        """The IDs of the open orders."""
        return sorted(each["order_id"] for each in self.ask("/orders"))

    def expect_limits_kept(self):
        """No address has passed its fifth, none is the node's own, and no proxy's password has arrived."""
        peaks = self.log("address_peak")
        expect(peaks, "the simulator's log has no address")
        for peak in peaks:
            expect(peak["address"] != OWN_ADDRESS, f"a node has dialed directly: {peak}")
            expect(peak["connections"] <= SOCKETS_MAX and peak["requests"] <= REQUESTS_MAX + JITTER_REQUESTS,
                   f"an address has passed its share: {peak}")
        expect_no_password(self.audit.read_text(), "the simulator's log")


def expect_no_password(text, where):
    expect(not any(password in text for password in PASSWORDS.values()), f"a proxy's password is in {where}")


class Proxy:
    """A proxy that wants a login and dials from 127.0.0.`number`. It keeps its port when it is started again."""

    def __init__(self, kind, number, exchange_port, folder):
        self.kind, self.id, self.address = kind, f"{kind}-{number}", f"127.0.0.{number}"
        self.exchange_port, self.folder = exchange_port, folder / self.id
        self.port, self.inner_port = free_ports(2)
        self.processes = []
        self.folder.mkdir()

    def entry(self, **more):
        """For `egress.proxies`."""
        trust = {"ca_file": str(self.folder / "proxy.crt")} if self.kind == "https" else {}
        return {"id": self.id, "type": self.kind, "host": "127.0.0.1", "port": self.port, "address": self.address,
                "username": USERNAME, "password": {"from": "env", "name": f"PROXY_PASSWORD_{self.kind.upper()}"},
                **trust, **more}

    def start(self):
        if self.kind == "socks5":
            self.run(self.port, "microsocks", "-i", "127.0.0.1", "-p", str(self.port), "-b", self.address,
                     "-u", USERNAME, "-P", PASSWORDS[self.kind])
        elif self.kind == "http":
            self.run_tinyproxy(self.port)
        else:
            self.run_tinyproxy(self.inner_port)
            self.run_stunnel()

    def run_tinyproxy(self, port):
        config = self.folder / "tinyproxy.conf"
        config.write_text(f"Listen 127.0.0.1\nPort {port}\nBind {self.address}\nConnectPort {self.exchange_port}\n"
                          f"BasicAuth {USERNAME} {PASSWORDS[self.kind]}\nMaxClients 100\nTimeout 600\nLogLevel Error\n")
        self.run(port, "tinyproxy", "-d", "-c", config)

    def run_stunnel(self):
        certificate, key, config = (self.folder / name for name in ("proxy.crt", "proxy.key", "stunnel.conf"))
        if not certificate.exists():
            subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                            "-subj", "/CN=proxy", "-addext", "subjectAltName=IP:127.0.0.1", "-days", "1",
                            "-keyout", key, "-out", certificate], check=True, capture_output=True)
        config.write_text(f"foreground = yes\nsyslog = no\ndebug = err\n[proxy]\naccept = 127.0.0.1:{self.port}\n"
                          f"connect = 127.0.0.1:{self.inner_port}\ncert = {certificate}\nkey = {key}\n")
        self.run(self.port, "stunnel4", config)

    def run(self, port, *command):
        with open(self.folder / "log", "ab") as log:
            self.processes.append(subprocess.Popen(command, stdout=log, stderr=log))
        wait_for(f"{command[0]} listens", lambda: listens(port) or self.processes[-1].poll() is not None)
        expect(self.processes[-1].poll() is None, f"{command[0]} has ended: {(self.folder / 'log').read_text()}")

    def kill(self):
        while self.processes:
            process = self.processes.pop()
            process.kill()
            process.wait()


class Rig(ground):
    """Proxies, and one node or three. `config` is what each node's file will hold."""

    def __init__(self, binaries, market, is_cluster):
        super().__init__(binaries, market)
        self.is_cluster, self.folder, self.proxies = is_cluster, self.plan.folder, {}
        self.names = ALL if is_cluster else (TOKYO,)
        self.egress = {"check_every": "1s", "cool_down": "1s", "proxies": []}
        self.connections = [{"name": "orders"}, {"name": "prices", **PRICES}]
        auth = {key: {"from": "env", "name": f"CAF_DERIBIT_{key.upper()}"} for key in ("client_id", "client_secret")}
        self.exchange = {"name": "deribit", "venue": "deribit", "url": market.url, "auth": auth,
                         "connect": {"backoff": {"cap": "1s"}}, "connections": self.connections}
        self.config = {"apiVersion": "caf-node/v1", "kind": "Node", "egress": self.egress, "exchanges": [self.exchange]}

    def add_proxy(self, kind):
        """Starts one; the node does not know of it yet."""
        proxy = Proxy(kind, 11 + len(self.proxies), self.market.port, self.folder)
        self.proxies[proxy.id] = proxy
        proxy.start()
        return proxy

    def write(self, name, content):
        """Replaces a private file in one step; what is no text is written as JSON."""
        fresh = self.folder / f"{name}.new"
        fresh.write_text(content if isinstance(content, str) else json.dumps(content, indent=1))
        fresh.chmod(0o600)
        return str(fresh.replace(self.folder / name))

    def start(self, name=TOKYO):
        alone = dict.fromkeys(() if self.is_cluster else ("cluster_port", "cluster_identity", "seed"))
        super().start(name, config=self.write(f"{name}.yaml", self.config), cluster_preferred=None, **alone)
        process = self.processes[name]
        wait_for(f"{name} answers", lambda: process.poll() is not None or self.ask(name, "conn", "ls")[0] == 0)
        expect(process.poll() is None, f"{name} has ended")

    def kill(self, name=TOKYO):
        process = self.processes.pop(name)
        process.kill()
        process.wait()

    def get(self, path, by=TOKYO):
        status, text = self.call(by, "GET", f"/api/v1{path}")
        expect(status == 200, f"{path} was answered with {status}: {text}")
        return json.loads(text)

    def ctl(self, line, code=0, by=TOKYO):
        """What cafctl says, on one line."""
        ended, said = self.ask(by, *line.split())
        expect(ended == code, f"cafctl {line} ended with {ended}: {said}")
        return " ".join(said.split())

    def routes(self, by=TOKYO):
        return {each["id"]: each for each in self.get("/egress", by)["proxies"]}

    def connection(self, name, by=TOKYO):
        return next(each for each in self.get("/connections", by)["connections"] if each["name"] == name)

    def proxy_of(self, name, by=TOKYO):
        """The proxy of a connection; none while it has none, or two."""
        addresses = [route["address"] for route in self.routes(by).values() if name in route["connections"]]
        found = [each for each in self.proxies.values() if each.address in addresses]
        return found[0] if len(found) == 1 else None

    def wait_for_state(self, state, *proxies, by=TOKYO):
        wait_for(f"{[each.id for each in proxies]} are {state}",
                 lambda: all(self.routes(by).get(each.id, {}).get("state") == state for each in proxies))

    def wait_until_live(self, by=TOKYO):
        wait_for("all is live",
                 lambda: {each["phase"] for each in self.get("/connections", by)["connections"]} == {"live"})

    def events(self, kind, by=TOKYO):
        return [each for each in self.get("/events?limit=10000", by)["events"] if each["kind"] == kind]

    def place(self, name, target="orders", by=TOKYO):
        """A connection may not be live yet; the ID makes it safe to ask again."""
        line = f"order place --id {name} {target} buy 10 BTC-PERPETUAL --price 50000"
        wait_for(line, lambda: self.ask(by, *line.split())[0] == 0)

    def __exit__(self, problem, *more):
        try:
            running = [name for name, process in self.processes.items() if process.poll() is None]
            if problem:
                print(*(self.ask(name, what, "ls")[1] for name in running for what in ("egress", "conn")), sep="\n")
            logs = "".join(path.read_text() for path in self.folder.glob("*.log"))
        finally:
            try:
                super().__exit__(problem, *more)
            finally:
                for proxy in self.proxies.values():
                    proxy.kill()
        expect_no_password(logs, "a node's log")


@contextlib.contextmanager
def proxied(binaries, *kinds, tls=False, is_cluster=False):
    """A rig whose configuration has a proxy of each of `kinds`; no node runs yet. In the end, the limits were kept."""
    with Exchange(binaries, tls) as market:
        with Rig(binaries, market, is_cluster) as rig:
            rig.egress["proxies"] += [rig.add_proxy(kind).entry() for kind in kinds]
            yield rig
        market.expect_limits_kept()
