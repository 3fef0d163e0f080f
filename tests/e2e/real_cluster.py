"""A cluster of real processes on loopback, for the checks of one. Python's standard library only."""
import http.client
import json
import os
import pathlib
import random
import signal
import socket
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "scripts"))
import regions  # noqa: E402
from real_processes import expect, wait_for  # noqa: E402

ALL = TOKYO, SINGAPORE, FRANKFURT = "tokyo-1", "singapore-1", "frankfurt-1"
CLAIMS = []


def free_ports(count):
    """Ports that TCP and UDP have free, below those that the system gives to whoever dials.

    A port is bound only later, so it is claimed until this process ends, by the name of an abstract socket. Neither a
    later call nor a test that runs beside this one can then be given it.
    """
    ports = []
    while len(ports) < count:
        port, claim = random.randrange(10_000, 17_000), socket.socket(socket.AF_UNIX)
        try:
            claim.bind(f"\0caf-node-test-port-{port}")
            for kind in (socket.SOCK_STREAM, socket.SOCK_DGRAM):
                with socket.socket(type=kind) as probe:
                    probe.bind(("127.0.0.1", port))
        except OSError:
            claim.close()
            continue
        CLAIMS.append(claim)
        ports.append(port)
    return ports


def released_node(version=""):
    """The caf-node in CAFNODE_RELEASE_BIN, if that is set and the program has this version."""
    if not os.environ.get("CAFNODE_RELEASE_BIN"):
        return None
    program = pathlib.Path(os.environ["CAFNODE_RELEASE_BIN"]).resolve() / "caf-node"
    said = subprocess.run([program, "--version"], capture_output=True, text=True, check=True).stdout
    return program if version in said else None


class ground:
    """A cluster of real processes; each may be started and ended by name."""

    def __init__(self, binaries, market):
        self.own = tempfile.TemporaryDirectory(prefix="cluster-")
        self.plan = regions.cluster_plan(binaries, self.own.name, free_ports(3))
        self.plan.make_certificates()
        self.market = market
        self.processes = {}

    def member(self, name):
        return next(each for each in self.plan.members if each.name == name)

    def command(self, name, /, **changes):
        """`changes` are flags with other values, or with None to leave them out."""
        words = self.plan.watcher_command(self.member(name), self.market.port)
        flags = dict(zip(words[1::2], words[2::2]))
        flags.update({"--" + key.replace("_", "-"): value for key, value in changes.items()})
        return [words[0], *(str(word) for pair in flags.items() if pair[1] is not None for word in pair)]

    def start(self, name, *more, program=None, **changes):
        (self.plan.folder / name).mkdir(mode=0o700, exist_ok=True)
        with open(self.plan.folder / f"{name}.log", "ab") as log:
            command = [*self.command(name, **changes), *more]
            self.processes[name] = subprocess.Popen(command, executable=program, stdout=log, stderr=log)

    def log(self, name):
        return (self.plan.folder / f"{name}.log").read_text()

    def ask(self, name, *words):
        """What cafctl says to a node, and how it ends."""
        done = subprocess.run([self.plan.binaries / "cafctl", "--addr", self.plan.folder / f"{name}.sock", *words],
                              capture_output=True, text=True)
        return done.returncode, done.stdout + done.stderr

    def post(self, name, target, body):
        return self.call(name, "POST", target, body)[0]

    def call(self, name, method, target, body=None):
        """The status of the answer, and its text."""
        connection = http.client.HTTPConnection("localhost")
        connection.sock = socket.socket(socket.AF_UNIX)
        connection.sock.connect(str(self.plan.folder / f"{name}.sock"))
        connection.request(method, target, None if body is None else json.dumps(body),
                           {"Content-Type": "application/json"})
        answer = connection.getresponse()
        return answer.status, answer.read().decode()

    def nodes(self, name):
        code, said = self.ask(name, "node", "ls", "-o", "json")
        return json.loads(said) if code == 0 else {"nodes": []}

    def row(self, by, name):
        return next(each for each in self.nodes(by)["nodes"] if each["name"] == name)

    def states(self, name):
        """How a node sees all of them."""
        return {each["name"]: each["state"] for each in self.nodes(name)["nodes"]}

    def wait(self, by, wanted):
        """Until each of `by` sees the nodes so."""
        for name in by:
            wait_for(f"{name} sees {wanted}; now {self.states(name)}",
                     lambda name=name: wanted.items() <= self.states(name).items())

    def signal(self, name, number):
        os.kill(self.processes[name].pid, number)

    def __enter__(self):
        return self

    def __exit__(self, problem, *_):
        for each in self.processes.values():
            each.send_signal(signal.SIGCONT)
            each.terminate()
        with self.own:
            codes = {name: each.wait(20) for name, each in self.processes.items()}
            if problem or any(codes.values()):
                print(*(self.log(name)[-5000:] for name in codes), sep="\n")
            expect(not any(codes.values()), f"the nodes ended with {codes}")
