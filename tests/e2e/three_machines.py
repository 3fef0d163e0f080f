#!/usr/bin/env python3
"""Follows docs/guides/deploy.md, line by line, in three network namespaces. On the way, a firewall closes UDP and then
the way between two hosts. At the end, the strategy's host is switched off. Ends with 77 where namespaces or nftables
cannot be had.

    three_machines.py FOLDER_OF_PROGRAMS
"""
import json

import manual_hosts
import testnet_guide
from manual_hosts import blocks_of
from real_processes import expect, wait_for

CAFCTL = "sudo cafctl"
COMMANDS_MAX = 12  # up to the first order
PACKAGE = """mkdir -p -m 0755 empty empty/DEBIAN build/package
printf '%s\\n' Package:caf-node Version:1 Architecture:all Maintainer:none Description:none > empty/DEBIAN/control
dpkg-deb --build empty build/package"""


def wait(host, other, state, by=None):
    def is_so():
        nodes = json.loads(host.run(f"{CAFCTL} node ls -o json", check=False) or '{"nodes": []}')["nodes"]
        row = next((each for each in nodes if each["name"] == other.name), {})
        return row.get("state") == state and row.get("link", {}).get("heartbeats_by") == by
    wait_for(f"{host.name} sees {other.name} {state}, by {by}", is_so)


def drop(host, what):
    host.run(f"sudo nft 'add table ip t; add chain ip t c {{type filter hook input priority 0;}}; "
             f"add rule ip t c {what} drop'")


def deploy(site):
    (install,), (((_, init),), archives) = blocks_of("Install"), blocks_of("A three-node cluster")
    order, strategy = blocks_of("A first order and a strategy")
    expect(len([*install, init, *archives, *order]) <= COMMANDS_MAX, "the first order takes too many commands")
    site.run(PACKAGE)  # The programs are installed already, so an empty package stands for the first section.
    expect(site.init(init) == archives, "the page differs from what `cluster init` prints")
    site.follow(archives + order)
    expect(site.exchange.book().keys() == {10}, "the first order does not rest")
    site.follow(strategy)
    expect(not site.exchange.book(), "the first order was not cancelled")
    site.run(f"PYTHONPATH={manual_hosts.SHARE}/python python3 -B -c '{testnet_guide.LOGS_IN}'")
    site.follow(blocks_of("Check a host")[0])
    (package,) = site.folder.glob("build/package/*.deb")
    for host in site.hosts:
        expect((host.root / "var/lib/installed.deb").read_bytes() == package.read_bytes(), "another package came")
        expect(not [*host.home.iterdir(), *(host.root / "tmp").iterdir()], "a copy of the secrets is left")
        modes = {each.name: each.stat().st_mode & 0o777 for each in (host.root / "etc/caf-node").iterdir()}
        expect(modes.pop("ca.crt") == 0o644 and set(modes.values()) == {0o640}, f"the modes are {modes}")


def run_archives_again(site):
    """Neither the right archive nor a wrong one changes a running cluster."""
    first = site.hosts[0]
    site.run("cafctl config set --cluster restart.intensity=9")
    site.follow(blocks_of("A three-node cluster")[1][:2])
    expect(site.json("config status --cluster")["version"] == 2, "the first push was repeated")
    site.run(f"cafctl cluster init other tokyo-1,tokyo,{first.address}")
    for archive, refusal in (("desk/archives/singapore-1.run", "does not have the address"),
                             ("other/archives/tokyo-1.run", "another node's identity")):
        first.receive(site.folder / archive)
        said = first.run(f"sudo sh {archive.rpartition('/')[2]} 2>&1 || echo refused")
        expect(refusal in said and said.endswith("refused\n"), said)


def close_firewalls(site):
    first, second, third = site.hosts
    for one, other in ((first, second), (second, third), (third, first)):
        wait(one, other, "up", "udp")
    expect("checking as caf-node" in first.run(f"{CAFCTL} doctor"), "the doctor sees what root may read")
    drop(first, "meta l4proto udp")
    wait(first, third, "up", "tcp")
    expect("open the port for UDP" in first.run(f"{CAFCTL} node ls"), "nobody is told that UDP is closed")
    expect("heartbeats go by TCP" in first.run(f"{CAFCTL} doctor"), "nor by the doctor")
    drop(first, f"ip saddr {third.address}")
    wait(first, third, "unreachable")
    wait(second, third, "up", "udp")
    said = first.run(f"{CAFCTL} doctor --timeout 2s", check=False)
    expect(f"{third.address}:7700 is not reached" in said, f"the doctor misses the firewall:\n{said}")
    first.run("sudo nft delete table ip t")
    wait(first, third, "up", "udp")


def lose_the_strategys_host(site):
    def nodes_in(state):
        rows = (line.split() for line in site.run("cafctl program ls", check=False).splitlines())
        return [row[1] for row in rows if row[2:3] == [state]]

    def quotes():
        return {each["order_id"] for each in site.exchange.ask("/orders")}

    once, on_each_host = blocks_of("A strategy that survives its host")
    site.follow(once)
    for host in site.hosts:
        site.follow(on_each_host, host)
    wait_for("two copies wait, and one quotes", lambda: len(nodes_in("waiting")) == len(quotes()) == 2)
    (holder,), before = wait_for("a copy holds the key", lambda: nodes_in("holding")), quotes()
    next(host for host in site.hosts if host.name == holder).switch_off()
    wait_for("another copy holds the key", lambda: nodes_in("holding") not in ([], [holder]))
    wait_for("it quotes anew", lambda: len(now := quotes()) == 2 and not now & before)


def story(site):
    deploy(site)
    run_archives_again(site)
    close_firewalls(site)
    lose_the_strategys_host(site)


if __name__ == "__main__":
    manual_hosts.main(story)
