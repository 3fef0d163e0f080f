"""Three hosts in network namespaces, on which the commands of docs/guides/deploy.md are typed.

There is no sshd, sudo or systemd here: `scp` copies into the host's home folder, `sudo` runs as root, and `systemctl`
starts the unit's command as its user. All else runs as it is written, as the user `trader`.
"""
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

from real_cluster import ROOT
from real_processes import expect, failed, wait_for

ADDRESSES = {"tokyo-1": "10.0.0.7", "singapore-1": "10.0.0.8", "frankfurt-1": "10.0.0.9"}
OPERATOR = "10.0.0.2"
USERS = {"root": 0, "trader": 4001, "caf-node": 4002}
ALONE = ["unshare", "--net", "--pid", "--fork", "--kill-child", "--mount-proc"]  # nothing of it outlives this
# The machine that tests is busier than one that trades.
ENVIRONMENT = {"PATH": "/usr/local/bin:/usr/bin:/bin:/usr/sbin:/sbin", "CAF_NODE_CLUSTER_LEASE": "400ms"}


def blocks_of(section):
    """The blocks of a section of the page, each a list of (whether it is typed on a host, command)."""
    part = (ROOT / "docs/guides/deploy.md").read_text().split(f"\n## {section}\n")[1].split("\n## ")[0]
    return [[(bool(host), command) for host, command in re.findall(r"^(tokyo-1)?\$ (.*)", block, re.M)]
            for block in part.replace("\\\n", "").split("```")[1::2]]


def run(words, check=True, **more):
    done = subprocess.run(words, env=ENVIRONMENT, text=True, capture_output=True, timeout=120, check=False, **more)
    expect(not check or done.returncode == 0, f"{words[-1]} ended with {done.returncode}:\n{done.stdout}{done.stderr}")
    return done


class Host:
    """A network namespace on the bridge, with its own users, /etc, /home, /run, /tmp and /var/lib."""

    def __init__(self, name, folder):
        self.name, self.address, self.root = name, ADDRESSES[name], folder / name
        self.home = self.root / "home/trader"
        self.node = None
        for path in ("dev/shm", "etc/caf-node", "home/trader", "run/caf-node", "var/lib/caf-node", "tmp"):
            (self.root / path).mkdir(parents=True)
        for path, user in (("home/trader", "trader"), ("run/caf-node", "caf-node"), ("var/lib/caf-node", "caf-node")):
            os.chown(self.root / path, USERS[user], USERS[user])
        for path in ("dev/shm", "tmp"):
            (self.root / path).chmod(0o1777)
        (self.root / "etc/passwd").write_text("".join(f"{user}:x:{id}:{id}::/:/bin/sh\n" for user, id in USERS.items()))
        (self.root / "etc/group").write_text("".join(f"{user}:x:{id}:\n" for user, id in USERS.items()))
        shutil.copy("/etc/ld.so.cache", self.root / "etc")
        own = ("for each in dev/shm etc home run var/lib tmp; do mount -nc --bind $each /$each; done; "
               "echo; exec sleep 900")
        holder = subprocess.Popen(["unshare", "--net", "--mount", "sh", "-ec", own], cwd=self.root,
                                  stdout=subprocess.PIPE)
        holder.stdout.readline()
        self.enter = ["nsenter", "--net", "--mount", "--target", str(holder.pid)]
        run(["sh", "-c", f"ip link add name {name} up master wire type veth peer name eth0 netns {holder.pid}"])
        self.run(f"sudo ip link set lo up; ip link set eth0 up; ip address add {self.address}/24 dev eth0")

    def words(self, line, user="trader"):
        number = USERS["root" if line.startswith("sudo ") else user]
        return [*self.enter, "setpriv", f"--reuid={number}", f"--regid={number}", "--clear-groups", "bash", "-ec",
                "cd /home/trader; " + line.removeprefix("sudo ")]

    def run(self, line, check=True):
        return run(self.words(line), check).stdout

    def start(self, line, user="trader"):
        with open(self.root / "node.log", "ab") as log:
            self.node = subprocess.Popen(self.words(f"exec {line}", user), env=ENVIRONMENT, stdout=log, stderr=log)
        sockets = ("run/caf-node/control/*.sock", "tmp/caf-node-*/*.sock")
        wait_for(f"{self.name} listens", lambda: any(any(self.root.glob(each)) for each in sockets))
        expect(os.stat(f"/proc/{self.node.pid}").st_uid == USERS[user] != 0, "the node runs as root")

    def follow(self, line):
        if line == "sudo systemctl enable --now caf-node":
            unit = re.search(r"^ExecStart=(.*)", (ROOT / "packaging/caf-node.service.in").read_text(), re.M)[1]
            unit = unit.replace("@bin_dir@", "/usr/local/bin").replace("@config_dir@", "/etc/caf-node")
            self.start(f"env STATE_DIRECTORY=/var/lib/caf-node RUNTIME_DIRECTORY=/run/caf-node {unit}", "caf-node")
        elif line.startswith("caf-node "):
            self.start(line)
        else:
            print(self.run(line), end="", flush=True)

    def receive(self, path):
        run(["cp", "-r", path, self.home])
        run(["chown", "-R", f"{USERS['trader']}:{USERS['trader']}", self.home / path.name])


class Site:
    """The hosts, and the operator's machine, which has the bridge."""

    def __init__(self, folder):
        self.folder = folder / "operator"
        self.folder.mkdir(mode=0o700)
        self.sourced = []
        self.run(f"ip link set lo up; ip link add wire up type bridge; ip address add {OPERATOR}/24 dev wire")
        self.hosts = [Host(name, folder) for name in ADDRESSES]

    def run(self, line, check=True):
        return run(["bash", "-ec", "\n".join([*self.sourced, line])], check, cwd=self.folder).stdout

    def json(self, line):
        """What cafctl says; nothing if it fails."""
        return json.loads(self.run(f"cafctl {line} -o json", check=False) or "{}")

    def follow(self, block, host=None):
        """Types a block, with `host` where the page has tokyo-1."""
        host = host or self.hosts[0]
        for is_on_host, line in block:
            if not line.startswith("cafctl cluster init"):
                line = line.replace("tokyo-1", host.name).replace(ADDRESSES["tokyo-1"], host.address)
            print(f"{host.name if is_on_host else ''}$ {line}", flush=True)
            if is_on_host:
                host.follow(line)
            elif copy := re.fullmatch(rf"scp (?:-r )?(.+) {host.address}:", line):
                for name in copy[1].split():
                    host.receive(self.folder / name)
            elif line.startswith(". "):
                self.sourced.append(line)
            else:
                print(self.run(line), end="", flush=True)

    def expect_printed(self, printed, block):
        """The page must show the commands that `cluster init` prints."""
        expect("".join(f"{line}\n" for _, line in block) in printed, f"the page differs from:\n{printed}")

    def wait_for_cluster(self):
        wait_for("all are up", lambda: [each["state"] for each in self.json("node ls").get("nodes", [])] == ["up"] * 3)
        wait_for("there is a master", lambda: "MASTER" in self.run("cafctl node ls"))


def main(story):
    """Runs `story` with a Site, in namespaces of its own. Ends with 77 where it cannot create them."""
    if os.getpid() != 1 or sys.argv[2:] != ["inside"]:
        probe = "ip link add one type bridge; ip link add two type veth; nft add table ip t; setpriv --reuid=4001 true"
        if subprocess.run([*ALONE, "sh", "-ec", probe], check=False).returncode != 0:
            print("skipped: it needs iproute2, nftables and the right to make namespaces")
            sys.exit(77)
        sys.exit(subprocess.run([*ALONE, sys.executable, *sys.argv[:2], "inside"], check=False).returncode)
    os.umask(0o022)
    run(["mount", "--bind", pathlib.Path(sys.argv[1]).resolve(), "/usr/local/bin"])
    with tempfile.TemporaryDirectory(prefix="deploy-") as folder:
        site = Site(pathlib.Path(folder))
        try:
            story(site)
        except failed as why:
            for log in pathlib.Path(folder).glob("*/node.log"):
                print(f"--- {log.parent.name}\n{log.read_text()[-6000:]}")
            sys.exit(f"failed: {why}")
        finally:
            for node in filter(None, (host.node for host in site.hosts)):
                node.kill()
                node.wait()
