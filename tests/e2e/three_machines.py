#!/usr/bin/env python3
"""Follows "A three-node cluster" of docs/guides/deploy.md, line by line, in three network namespaces; then a firewall
closes UDP, and then the way between two of them. Ends with 77 where namespaces or nftables cannot be had.

    three_machines.py FOLDER_OF_PROGRAMS
"""
import json

import manual_hosts
from real_processes import expect, wait_for

CAFCTL = "sudo cafctl"


def wait(host, other, state, by=None):
    def is_so():
        nodes = json.loads(host.run(f"{CAFCTL} node ls -o json", check=False) or '{"nodes": []}')["nodes"]
        row = next((each for each in nodes if each["name"] == other.name), {})
        return row.get("state") == state and row.get("link", {}).get("heartbeats_by") == by
    wait_for(f"{host.name} sees {other.name} {state}, by {by}", is_so)


def drop(host, what):
    host.run(f"sudo nft 'add table ip t; add chain ip t c {{type filter hook input priority 0;}}; "
             f"add rule ip t c {what} drop'")


def story(site):
    ((_, init),), deploy, look = manual_hosts.blocks_of("A three-node cluster")
    site.expect_printed(site.run(init), deploy)
    first, second, third = site.hosts
    for each in site.hosts:
        site.follow(deploy, each)
    for one, other in ((first, second), (second, third), (third, first)):
        wait(one, other, "up", "udp")
    site.follow(look)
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


if __name__ == "__main__":
    manual_hosts.main(story)
