"""Three hosts in network namespaces, on which the commands of docs/guides/deploy.md are typed.

There is no sshd, sudo, apt or systemd here. `scp` copies into the host's home folder, `ssh` runs a command there, and
`sudo` runs it as root. `apt-get` only keeps the package, and stand_ins/systemctl.py starts a unit's command. All else
runs as it is written, as the user `trader`.
"""
import collections
import contextlib
import http.client
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile

import real_processes
from real_cluster import ROOT
from real_processes import expect, failed, wait_for

ADDRESSES = {"tokyo-1": "10.0.0.7", "singapore-1": "10.0.0.8", "frankfurt-1": "10.0.0.9"}
OPERATOR, EXCHANGE, TESTNET = "10.0.0.2", "10.0.0.3", "test.deribit.com"
KEY = {"client ID: ": "sim-key", "client secret: ": "sim-secret"}
SHARE = pathlib.Path("/usr/local/share/caf-node")
APT_GET = '#!/bin/sh\nfor last; do :; done\n[ "$1" != install ] || cp "$last" /var/lib/installed.deb\n'
USERS = {"root": 0, "trader": 4001, "caf-node": 4002, "dynamic": 4003}
ALONE = ["unshare", "--net", "--pid", "--fork", "--kill-child", "--mount-proc"]  # nothing of it outlives this
# The machine that tests is busier than one that trades.
ENVIRONMENT = {"PATH": "/usr/local/sbin:/usr/local/bin:/usr/bin:/bin:/usr/sbin:/sbin",
               "CAF_NODE_CLUSTER_LEASE": "400ms", "SSL_CERT_FILE": str(SHARE / "exchange.crt")}


def blocks_of(section):
    """The blocks of a section of the page, each a list of (whether it is typed on a host, command)."""
    part = (ROOT / "docs/guides/deploy.md").read_text().split(f"\n## {section}\n")[1].split("\n## ")[0]
    return [[(bool(host), command) for host, command in re.findall(r"^(tokyo-1)?\$ (.*)", block, re.M)]
            for block in part.replace("\\\n", "").replace("/usr/share/caf-node", str(SHARE)).split("```")[1::2]]


def run(words, check=True, **more):
    done = subprocess.run(words, env=ENVIRONMENT, text=True, capture_output=True, timeout=120, check=False, **more)
    expect(not check or done.returncode == 0, f"{words[-1]} ended with {done.returncode}:\n{done.stdout}{done.stderr}")
    return done


class Host:
    """A network namespace on the bridge, with its own users, /etc, /home, /run, /tmp and /var/lib."""

    def __init__(self, name, folder):
        self.name, self.address, self.root = name, ADDRESSES[name], folder / name
        self.home = self.root / "home/trader"
        for path in ("dev/shm", "etc/caf-node", "home/trader", "run", "var/lib", "tmp"):
            (self.root / path).mkdir(parents=True)
        os.chown(self.home, USERS["trader"], USERS["trader"])
        for path in ("dev/shm", "tmp"):
            (self.root / path).chmod(0o1777)
        (self.root / "etc/passwd").write_text("".join(f"{user}:x:{id}:{id}::/:/bin/sh\n" for user, id in USERS.items()))
        (self.root / "etc/group").write_text("".join(f"{user}:x:{id}:\n" for user, id in USERS.items()))
        (self.root / "etc/hosts").write_text(f"{EXCHANGE} {TESTNET}\n")
        shutil.copy("/etc/ld.so.cache", self.root / "etc")
        own = ("for each in dev/shm etc home run var/lib tmp; do mount -nc --bind $each /$each; done; "
               "echo; exec sleep 900")
        holder = subprocess.Popen(["unshare", "--net", "--mount", "sh", "-ec", own], cwd=self.root,
                                  stdout=subprocess.PIPE)
        holder.stdout.readline()
        self.network = os.readlink(f"/proc/{holder.pid}/ns/net")
        self.enter = ["nsenter", "--net", "--mount", "--target", str(holder.pid)]
        run(["sh", "-c", f"ip link add name {name} up master wire type veth peer name eth0 netns {holder.pid}"])
        self.run(f"sudo ip link set lo up; ip link set eth0 up; ip address add {self.address}/24 dev eth0")

    def words(self, line):
        number = USERS["root" if line.startswith("sudo ") else "trader"]
        return [*self.enter, "setpriv", f"--reuid={number}", f"--regid={number}", "--clear-groups", "bash", "-ec",
                "cd /home/trader; " + line.removeprefix("sudo ")]

    def run(self, line, check=True):
        return run(self.words(line), check).stdout

    def processes(self):
        """The command of each, by its id."""
        found = {}
        for each in pathlib.Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                if os.readlink(each / "ns/net") == self.network:
                    found[int(each.name)] = (each / "comm").read_text().strip()
        return found

    def node(self):
        (pid,) = (pid for pid, command in self.processes().items() if command == "caf-node")
        expect(os.stat(f"/proc/{pid}").st_uid != 0, "the node runs as root")
        return pid

    def switch_off(self):
        run(["ip", "link", "set", self.name, "down"])
        for pid in self.processes():
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)

    def receive(self, path):
        run(["cp", "-r", path, self.home])
        run(["chown", "-R", f"{USERS['trader']}:{USERS['trader']}", self.home / path.name])


class Exchange:
    """The simulator, with TLS. The hosts know it by the name of the testnet, and trust its authority."""

    def __init__(self, site):
        site.run(f"ip address add {EXCHANGE}/24 dev wire; cafctl cluster init market exchange,x,{TESTNET}")
        self.audit = site.folder / "audit.jsonl"
        run(["install", "-m", "0644", site.folder / "market/operator/ca.crt", ENVIRONMENT["SSL_CERT_FILE"]])
        certificate = site.folder / "market/hosts/exchange/control.pem"
        self.process = subprocess.Popen(
            ["exchange-sim", "--address", EXCHANGE, "--port", "443", "--tls", "--cert", certificate, "--key",
             certificate, "--audit", self.audit], env=ENVIRONMENT, stdout=subprocess.DEVNULL)

    def ask(self, path, body=None):
        connection = http.client.HTTPConnection("127.0.0.1:9444", timeout=20)
        status, answer = real_processes.node.answer_of(connection, "POST" if body else "GET", path, body)
        expect(status < 300, f"the simulator answered {path} with {answer}")
        return answer

    def book(self):
        """The open orders by amount, which is different for each order of the test."""
        orders = self.ask("/orders")
        book = {int(float(each["amount"])): each["order_id"] for each in orders}
        expect(len(book) == len(orders), f"an order rests twice: {orders}")
        return book

    def placements(self):
        """How often each order was placed. No two placements of one may ever have been open together."""
        placed, resting = collections.Counter(), {}
        for line in map(json.loads, self.audit.read_text().rpartition("\n")[0].splitlines()):
            if line.get("label", "").startswith(("check", "cafmark")):  # of `exchange check`, and markers
                continue
            if line["kind"] == "order_placed":
                amount = int(float(line["amount"]))
                expect(amount not in resting.values(), f"an order was doubled: {line}")
                placed[amount] += 1
                resting[line["order_id"]] = amount
            elif line["kind"] == "order_cancelled":  # a filled one stays: it must never come again
                resting.pop(line["order_id"], None)
        return placed


class Site:
    """The hosts, and the operator's machine, which has the bridge."""

    def __init__(self, folder):
        self.folder = folder / "operator"
        self.folder.mkdir(mode=0o700)
        self.sourced = []
        self.run(f"ip link set lo up; ip link add wire up type bridge; ip address add {OPERATOR}/24 dev wire")
        self.hosts = [Host(name, folder) for name in ADDRESSES]
        self.exchange = Exchange(self)

    def run(self, line, check=True):
        return run(["bash", "-ec", "\n".join([*self.sourced, line])], check, cwd=self.folder).stdout

    def json(self, line):
        """What cafctl says; nothing if it fails."""
        return json.loads(self.run(f"cafctl {line} -o json", check=False) or "{}")

    def follow(self, block, host=None):
        """Types a block, with `host` where the page has tokyo-1. Returns what the last command printed."""
        by_address, said = {each.address: each for each in self.hosts}, ""
        for is_on_host, line in block:
            if host:
                line = line.replace(ADDRESSES["tokyo-1"], host.address)
            here = host or self.hosts[0]
            print(f"{here.name if is_on_host else ''}$ {line}", flush=True)
            if is_on_host:
                said = here.run(line)
            elif remote := re.fullmatch(r"ssh -t (\S+) (.+)", line):
                said = by_address[remote[1]].run(remote[2])
            elif copy := re.fullmatch(r"scp (.+) (\S+):", line):
                for name in copy[1].split():
                    by_address[copy[2]].receive(self.folder / name)
                continue
            elif line.startswith((". ", "export ")):
                self.sourced.append(line)
                continue
            else:
                said = self.run(line)
            print(said, end="", flush=True)
            expect("sim-secret" not in said, "the exchange's secret is printed")
        return said

    def init(self, line):
        """Types the exchange's key when the command asks for it. Returns the printed commands that deploy the hosts."""
        keyboard, terminal = os.openpty()
        with subprocess.Popen(["bash", "-ec", line], cwd=self.folder, env=ENVIRONMENT, text=True, stdin=terminal,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as process:
            said = ""
            while letter := process.stdout.read(1):
                said += letter
                if typed := KEY.get(said.rpartition("\n")[2]):
                    os.write(keyboard, f"{typed}\n".encode())
        print(f"$ {line}\n{said}", flush=True)
        expect(process.returncode == 0 and "sim-secret" not in said, "it has failed, or printed the secret")
        return [(False, each) for each in re.findall(r"^(?:scp|ssh) .*", said, re.M)]

    def wait_for_cluster(self):
        wait_for("all are up", lambda: [each["state"] for each in self.json("node ls").get("nodes", [])] == ["up"] * 3)
        wait_for("there is a master", lambda: "MASTER" in self.run("cafctl node ls"))


def install_programs(binaries):
    """Below /usr/local, as this test's mount namespace alone sees it."""
    run(["sh", "-ec", "mount -t tmpfs none /usr/local/sbin; mount -t tmpfs -o mode=755 none /usr/local/share"])
    run(["mount", "--bind", binaries, "/usr/local/bin"])
    shutil.copytree(ROOT / "clients/python", SHARE / "python")
    shutil.copytree(ROOT / "packaging", SHARE / "units")
    run(["install", ROOT / "tests/e2e/stand_ins/systemctl.py", "/usr/local/sbin/systemctl"])
    run(["install", "/dev/stdin", "/usr/local/sbin/apt-get"], input=APT_GET)


def main(story):
    """Runs `story` with a Site, in namespaces of its own. Ends with 77 where it cannot create them."""
    if os.getpid() != 1 or sys.argv[2:] != ["inside"]:
        probe = "ip link add one type bridge; ip link add two type veth; nft add table ip t; setpriv --reuid=4001 true"
        if subprocess.run([*ALONE, "sh", "-ec", probe], check=False).returncode != 0:
            print("skipped: it needs iproute2, nftables and the right to make namespaces")
            sys.exit(77)
        sys.exit(subprocess.run([*ALONE, sys.executable, *sys.argv[:2], "inside"], check=False).returncode)
    os.umask(0o022)
    install_programs(pathlib.Path(sys.argv[1]).resolve())
    with tempfile.TemporaryDirectory(prefix="deploy-") as folder:
        site = Site(pathlib.Path(folder))
        try:
            story(site)
        except failed as why:
            for log in pathlib.Path(folder).glob("*/**/*.log"):
                print(f"--- {log}\n{log.read_text()[-6000:]}")
            sys.exit(f"failed: {why}")
        finally:
            for host in site.hosts:
                host.switch_off()
            wait_for("nothing runs", lambda: not any(host.processes() for host in site.hosts))
