"""Real processes for checks of chaos: an exchange-sim, nodes against it, and what is asked of them.

Python's standard library only.
"""
import argparse
import concurrent.futures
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
import time

# No program of a test gets the real home folder for its default state folder.
DEFAULT_STATES = tempfile.TemporaryDirectory(prefix="states-")
os.environ["XDG_STATE_HOME"] = DEFAULT_STATES.name

PATIENCE_SECONDS = 20
CONFIG = """apiVersion: caf-node/v1
kind: Node
node: {{name: chaos, region: tokyo}}
control: {{address: 127.0.0.1, port: 0, socket: "{folder}/own/control.sock"}}
log: {{level: info, format: json, file: "{folder}/node.log"}}
drain_timeout: 3s
exchanges:
  - name: deribit
    venue: deribit
    url: {{host: 127.0.0.1, port: {port}, path: /ws/api/v2, tls: false}}
    auth: {{method: client_credentials, client_id: sim-key, client_secret: {{from: env, name: CHAOS_SECRET}}}}
    orders:
      in_flight_max: 8
    connections:
      - {{name: a}}
      - {{name: b}}
"""


class failed(Exception):
    pass


def expect(holds, what):
    if not holds:
        raise failed(what)


def wait_for(what, look):
    """Looks again until there is something, and gives it.

    A look often starts a program. A long wait looks less often, or it would take a third of a core from the nodes.
    """
    began = time.monotonic()
    while (waited := time.monotonic() - began) < PATIENCE_SECONDS:
        if found := look():
            return found
        time.sleep(min(max(0.02, waited / 10), 0.1))
    raise failed(f"never came true: {what}")


def log_in(control_socket):
    """The header with which a browser asks over TCP, once it has opened the link of `cafctl ui`."""
    def post(route, body):
        connection = http.client.HTTPConnection("localhost")
        connection.sock = socket.socket(socket.AF_UNIX)
        connection.sock.settimeout(PATIENCE_SECONDS)
        connection.sock.connect(str(control_socket))
        return node.answer_of(connection, "POST", f"/api/v1/ui/{route}", body)[1]
    return {"Authorization": "Bearer " + post("session", {"code": post("links", {"read_only": True})["code"]})["token"]}


class exchange:
    """An exchange-sim on free ports, which logs to a file of its own."""

    def __init__(self, binaries, *flags):
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="chaos-exchange-"))
        self.audit = self.folder / "audit.jsonl"
        self.process = subprocess.Popen([binaries / "exchange-sim", "--port", "0", "--control-port", "0", "--audit",
                                         self.audit, *flags], stdout=subprocess.PIPE, text=True)
        said = iter(self.process.stdout)
        self.port = int(next(line for line in said if line.startswith("websocket")).split(":")[2].split("/")[0])
        self.control = next(line for line in said if line.startswith("control")).split("//")[1].strip(" /\n")
        threading.Thread(target=self.process.stdout.read, daemon=True).start()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.terminate()
        self.process.wait()
        shutil.rmtree(self.folder)

    def ask(self, path):
        return node.answer_of(http.client.HTTPConnection(self.control, timeout=PATIENCE_SECONDS), "GET", path, None)[1]


class node:
    def __init__(self, binaries, port, *flags):
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="chaos-node-"))
        (self.folder / "own").mkdir(mode=0o700)
        config = self.folder / "node.yaml"
        config.write_text(CONFIG.format(folder=self.folder, port=port))
        self.process = subprocess.Popen([binaries / "caf-node", "--config", config, *flags],
                                        env={**os.environ, "CHAOS_SECRET": "sim-secret",
                                             "XDG_STATE_HOME": str(self.folder)})

    def __enter__(self):
        wait_for("the node is up", lambda: "the node is up" in self.log())
        self.wait_until_live()
        return self

    def __exit__(self, *_):
        if self.process.poll() is None:
            self.process.kill()
            self.process.wait()
        shutil.rmtree(self.folder)

    def log(self):
        path = self.folder / "node.log"
        return path.read_text() if path.exists() else ""

    def ask(self, method, target, body=None):
        """Status and content, over the unix socket."""
        connection = http.client.HTTPConnection("localhost", timeout=PATIENCE_SECONDS)
        connection.sock = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
        connection.sock.settimeout(PATIENCE_SECONDS)
        connection.sock.connect(str(self.socket))
        return self.answer_of(connection, method, target, body)

    def ask_over_tcp(self, method, target, body=None):
        up = next(json.loads(line) for line in self.log().splitlines() if "the node is up" in line)
        return self.answer_of(http.client.HTTPConnection(up["control"], timeout=5), method, target, body)

    @staticmethod
    def answer_of(connection, method, target, body):
        try:
            connection.request(method, target, json.dumps(body or {}), {"Content-Type": "application/json"})
            answer = connection.getresponse()
            content = answer.read()
            is_json = answer.headers["Content-Type"].startswith("application/json")
            return answer.status, json.loads(content) if is_json else content.decode()
        finally:
            connection.close()

    def begin(self, kind, target="", run="test", **more):
        wish = {"run": run, "type": kind, **({"target": target} if target else {}), **more}
        status, begun = self.ask("POST", "/api/v1/chaos/faults", wish)
        expect(status == 200, f"{kind} was answered with {status}: {begun}")
        return begun

    def wait_until_live(self):
        wait_for("all is live", lambda: self.ask("GET", "/api/v1/status")[1]["state"] == "ok")

    def refused(self, status, wish, words):
        got, answer = self.ask("POST", "/api/v1/chaos/faults", wish)
        text = json.dumps(answer)
        expect(got == status and words in text, f"{wish} was answered with {got}, not {status} and '{words}': {text}")

    def faults(self):
        return self.ask("GET", "/api/v1/chaos")[1]["faults"]

    def row(self, path):
        return self.ask("GET", f"/api/v1/tree/show?path={path}")[1]["row"]

    def kinds(self):
        return [(each["kind"], each["fields"].get("type")) for each in
                self.ask("GET", "/api/v1/events?limit=10000")[1]["events"]]

    def is_stopped(self):
        return pathlib.Path(f"/proc/{self.process.pid}/stat").read_text().rsplit(")", 1)[1].split()[0] == "T"

    def stop(self):
        if self.process.poll() is None:
            self.process.terminate()
        return self.process.wait(PATIENCE_SECONDS)

    @property
    def socket(self):
        return self.folder / "own" / "control.sock"


def check(name, parts, at_once=1):
    """Runs each part with the folder of the programs and an exchange. For the end of a script."""
    names = [part.__name__ for part in parts]
    parser = argparse.ArgumentParser(description=f"{name}: {', '.join(names)}")
    parser.add_argument("--bin", required=True, help="the folder of the programs")
    parser.add_argument("--only", nargs="+", choices=names, default=names, metavar="PART", help="these parts")
    parser.add_argument("--skip", nargs="+", choices=names, default=[], metavar="PART", help="not these parts")
    arguments = parser.parse_args()
    binaries = pathlib.Path(arguments.bin).resolve()
    chosen = [part for part in parts if part.__name__ in arguments.only and part.__name__ not in arguments.skip]

    def run(part):
        try:
            part(binaries, market)
        except failed as why:
            sys.exit(f"{name}: {part.__name__}: {why}")
        print(f"{part.__name__}: ok", flush=True)
    with exchange(binaries) as market, concurrent.futures.ThreadPoolExecutor(at_once) as threads:
        list((threads.map if at_once > 1 else map)(run, chosen))
