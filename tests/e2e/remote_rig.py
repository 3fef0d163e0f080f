"""Three running nodes with a pool, and a simulator, each behind TLS and tokens. Python's standard library only."""
import http.client
import json
import os
import pathlib
import secrets
import ssl
import subprocess
import tempfile

from real_cluster import ALL, SINGAPORE, TOKYO, free_ports, regions
from real_processes import expect, wait_for

CONFIG = """apiVersion: caf-node/v1
kind: Node
cluster: {{lease: 400ms}}
control:
  tls: {{certificate: "{folder}/tls/sim-server.pem", key: "{folder}/tls/sim-server.key"}}
  tokens: {{read: "{folder}/read", operate: "{folder}/operate", trade: "{folder}/trade"}}
exchanges:
  - name: deribit
    venue: deribit
    url: {{host: localhost, port: {port}, tls: true, ca_file: "{folder}/tls/sim-ca.pem"}}
    auth: {{client_id: sim-key, client_secret: {{from: env, name: CHAOS_SECRET}}}}
    connections:
      - {{name: flow, count: 3, pool: {{lost_after: 1s}}}}
"""
HEAD = "apiVersion: caf-node/v1\nkind: Chaos\n"
# Another host's steady clock has nothing to do with ours.
OTHER_CLOCK = ["unshare", "--time", "--monotonic", "86400"]


class running_cluster:
    def __init__(self, binaries, exchange_settings=None):
        self.binaries = binaries
        self.simulator_flags = [f"--set={name}={value}" for name, value in (exchange_settings or {}).items()]
        self.own = tempfile.TemporaryDirectory(prefix="remote-")
        self.folder = pathlib.Path(self.own.name)
        self.exchange_port, self.exchange_control, *ports = free_ports(8)
        self.ports = dict(zip(ALL, ports))
        self.plan = regions.cluster_plan(binaries, self.folder, ports[3:])
        self.ca = self.folder / "tls" / "sim-ca.pem"
        self.processes = {}
        self.runners = []
        self.env = {"PATH": os.environ["PATH"], "XDG_RUNTIME_DIR": str(self.folder), "CHAOS_SECRET": "sim-secret"}
        self.has_other_clock = subprocess.run([*OTHER_CLOCK, "true"], capture_output=True).returncode == 0

    def __enter__(self):
        try:
            self.set_up()
        except BaseException:
            self.__exit__(True)
            raise
        return self

    def set_up(self):
        self.plan.make_certificates()
        for name in ("read", "operate", "trade", "exchange", "wrong"):
            (self.folder / name).touch(mode=0o600)
            (self.folder / name).write_text(secrets.token_hex(16) + "\n")
        self.spawn("simulator", self.binaries / "exchange-sim", "--port", self.exchange_port, "--tls", "--state-dir",
                   "tls", "--control-port", self.exchange_control, "--control-tls", "--control-token-file", "exchange",
                   *self.simulator_flags)
        wait_for("the simulator answers", lambda: self.exchange("/status"))
        (self.folder / "node.yaml").write_text(CONFIG.format(folder=self.folder, port=self.exchange_port))
        for name in ALL:
            self.start(name)
        self.wait_until_healthy()

    def __exit__(self, problem, *_):
        for each in [*self.runners, *self.processes.values()]:
            each.kill()
            each.wait()
        if problem:
            print(*((self.folder / f"{name}.log").read_text()[-3000:] for name in self.processes), sep="\n")
            print(*(each.stdout.read()[-3000:] for each in self.runners if not each.stdout.closed), sep="\n")
        self.own.cleanup()

    def spawn(self, name, *command):
        with open(self.folder / f"{name}.log", "ab") as log:
            self.processes[name] = subprocess.Popen([str(word) for word in command], stdout=log, stderr=log,
                                                    cwd=self.folder, env=self.env)

    def start(self, name, allows_chaos=True):
        member = next(each for each in self.plan.members if each.name == name)
        self.spawn(name, *(OTHER_CLOCK if name == SINGAPORE and self.has_other_clock else []),
                   self.binaries / "caf-node", "--config", "node.yaml", *self.plan.flags_of(member), "--control-port",
                   self.ports[name], "--state", self.folder / f"state-{name}", *["--allow-chaos"] * allows_chaos)

    def restart(self, name, allows_chaos):
        self.processes[name].terminate()
        self.processes[name].wait(30)
        self.start(name, allows_chaos)
        self.wait_until_healthy()

    def wait_until_healthy(self):
        def is_healthy(name):
            return ((self.get(name, "pools/flow") or {}).get("state") == "healthy"
                    and list(self.states(name).values()) == ["up"] * 3)
        wait_for("the pool is healthy", lambda: all(map(is_healthy, ALL)))

    def call(self, port, token, method, target, body=None, headers=None):
        """Status and JSON; 0 if nobody answers."""
        shown = {"Authorization": "Bearer " + (self.folder / token).read_text().strip()} if token else {}
        try:
            link = http.client.HTTPSConnection("localhost", port, timeout=10,
                                               context=ssl.create_default_context(cafile=self.ca))
            link.request(method, target, body and json.dumps(body), {"X-Caf-Node": "1", **shown, **(headers or {})})
            answer = link.getresponse()
            return answer.status, json.loads(answer.read())
        except (OSError, http.client.HTTPException):
            return 0, None

    def get(self, name, path):
        status, body = self.call(self.ports[name], "read", "GET", "/api/v1/" + path)
        return body if status == 200 else None

    def exchange(self, path):
        return self.call(self.exchange_control, "exchange", "GET", path)[1]

    def states(self, by):
        return {each["name"]: each["state"] for each in (self.get(by, "nodes") or {"nodes": []})["nodes"]}

    def injected(self):
        """How many faults the nodes have begun since they started."""
        return sum(len(self.get(name, "events?kind=fault_began")["events"]) for name in ALL)

    def place(self, name, price):
        order = {"id": name, "connection": "flow", "side": "buy", "amount": "10", "instrument": "BTC-PERPETUAL",
                 "price": price}
        wait_for(f"{name} is placed",
                 lambda: self.call(self.ports[TOKYO], "trade", "POST", "/api/v1/orders", order)[0] == 200)

    def chaos(self, verb, name, text, env=None, **changes):
        """Starts caf-chaos. `changes` are flags with other values, or with None to leave them out."""
        (self.folder / f"{name}.yaml").write_text(f"{HEAD}name: {name}\n{text}\n")
        flags = {"addr": f"https://localhost:{self.ports[TOKYO]}", "token_file": "operate", "ca_file": self.ca}
        if verb == "run":
            flags.update(trade_token_file="trade", exchange=f"https://localhost:{self.exchange_control}",
                         exchange_token_file="exchange", exchange_ca_file=self.ca, journal=f"{name}.json")
        words = [f"--{key.replace('_', '-')}={value}" for key, value in {**flags, **changes}.items() if value]
        self.runners.append(subprocess.Popen(
            [self.binaries / "caf-chaos", verb, f"{name}.yaml", *words], cwd=self.folder, text=True,
            env={**self.env, **(env or {})}, stdout=subprocess.PIPE, stderr=subprocess.STDOUT))
        return self.runners[-1]

    def journal(self, name):
        return json.loads((self.folder / f"{name}.json").read_text())


def ends(runner, code, *words):
    said = runner.communicate(timeout=240)[0]
    expect(runner.returncode == code, f"ended with {runner.returncode}, not {code}: {said}")
    for each in words:
        expect(each in said, f"'{each}' is not in: {said}")
    return said
