#!/usr/bin/env python3
"""Follows "A three-node cluster" of docs/deploy.md, line by line, in three network namespaces; then a firewall
closes UDP, and then the way between two of them. Ends with 77 where namespaces or nftables cannot be had.

    three_machines.py FOLDER_OF_PROGRAMS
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
from real_processes import expect, wait_for

MACHINES = {"tokyo-1": "10.0.0.7", "tokyo-2": "10.0.0.8", "singapore-1": "10.0.0.9"}
ALONE = ["unshare", "--net", "--pid", "--fork", "--kill-child", "--mount-proc"]  # nothing of it outlives this


def shell(text, folder=None):
    return subprocess.run(["bash", "-ec", text], cwd=folder, check=True, stdout=subprocess.PIPE, text=True).stdout


def blocks_of_page():
    """The commands of each block."""
    part = (ROOT / "docs/deploy.md").read_text().split("## A three-node cluster")[1].split("\n## ")[0]
    return ["\n".join(re.findall(r"^\$ (.*)", block.replace("\\\n", ""), re.M)) for block in part.split("```")[1::2]]


class machine:
    """A network namespace on the bridge, with a /run of its own."""

    def __init__(self, name, folder):
        self.name, self.folder = name, folder / name
        self.folder.mkdir(mode=0o700)
        own = "mount -t tmpfs -o mode=755 none /run; echo; exec sleep 600"
        holder = subprocess.Popen(["unshare", "--net", "--mount", "sh", "-ec", own], stdout=subprocess.PIPE)
        holder.stdout.readline()
        self.enter = ["nsenter", "--net", "--mount", f"--wd={self.folder}", "--target", str(holder.pid), "bash", "-ec"]
        shell(f"ip link add name {name} up master wire type veth peer name eth0 netns {holder.pid}")
        self.run(f"ip link set lo up; ip link set eth0 up; ip address add {MACHINES[name]}/24 dev eth0")

    def own(self, text):
        """What the page says for tokyo-1."""
        return (text.replace("tokyo-1", self.name).replace("10.0.0.7 ", MACHINES[self.name] + " ")
                .replace("--region tokyo", f"--region {self.name[:-2]}").replace("/var/lib", str(self.folder)))

    def run(self, text, check=True):
        return subprocess.run([*self.enter, text], check=check, stdout=subprocess.PIPE, text=True).stdout

    def row(self, other):
        nodes = json.loads(self.run("cafctl node ls -o json", check=False) or '{"nodes": []}')["nodes"]
        return next((each for each in nodes if each["name"] == other.name), {})

    def wait(self, other, state, by=None):
        def is_so():
            row = self.row(other)
            return row.get("state") == state and row.get("link", {}).get("heartbeats_by") == by
        wait_for(f"{self.name} sees {other.name} {state}, by {by}", is_so)

    def drop(self, what):
        self.run(f"nft 'add table ip t; add chain ip t c {{type filter hook input priority 0;}}; "
                 f"add rule ip t c {what} drop'")


def follow(folder):
    authority, install, start, look = blocks_of_page()
    shell("ip link add wire up type bridge")
    shell(authority, folder)
    first, second, third = machines = [machine(name, folder) for name in MACHINES]
    for each in machines:
        for file in ("ca.crt", f"{each.name}.pem"):
            shutil.copy(folder / "authority" / file, each.folder)
        each.run(each.own(install))
        subprocess.Popen([*each.enter, each.own(start)])
    for one, other in ((first, second), (second, third), (third, first)):
        one.wait(other, "up", "udp")
    print(first.run(look))
    first.drop("meta l4proto udp")
    first.wait(third, "up", "tcp")
    expect("let UDP through" in first.run("cafctl node ls"), "nobody is told that UDP is closed")
    first.drop(f"ip saddr {MACHINES[third.name]}")
    first.wait(third, "unreachable")
    second.wait(third, "up", "udp")
    print(first.run(look))
    first.run("nft delete table ip t")
    first.wait(third, "up", "udp")


def main():
    if os.getpid() != 1 or sys.argv[2:] != ["inside"]:
        probe = "ip link add one type bridge && ip link add two type veth && nft add table ip t"
        if subprocess.run([*ALONE, "sh", "-c", probe], check=False).returncode != 0:
            return 77
        return subprocess.run([*ALONE, sys.executable, *sys.argv[:2], "inside"], check=False).returncode
    os.environ["PATH"] = f"{pathlib.Path(sys.argv[1]).resolve()}:{os.environ['PATH']}"
    os.environ["XDG_RUNTIME_DIR"] = "/run"
    with tempfile.TemporaryDirectory() as folder:
        follow(pathlib.Path(folder))
    return 0


if __name__ == "__main__":
    sys.exit(main())
