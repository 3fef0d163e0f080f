#!/usr/bin/env python3
"""What an operator sees and does, with cafctl and on the page, on real nodes behind real proxies."""
import json
import os
import shutil
import subprocess
import sys

from egress_rig import SKIPPED, Exchange, Rig, expect_no_password, proxied, skip_without_proxies
from real_cluster import ALL, ROOT, TOKYO
from real_processes import check, expect, wait_for

MOVE_NOTE = "connections may change their proxy"


def expect_said(rig, line, words, code=0, by=TOKYO):
    said = rig.ctl(line, code, by)
    expect(words in said, f"cafctl {line} did not say '{words}': {said}")
    expect_no_password(said, f"cafctl {line}")


def start_all(rig):
    for name in rig.names:
        rig.start(name)
    for name in rig.names:
        rig.wait_for_state("ready", *rig.proxies.values(), by=name)
        rig.wait_until_live(name)


def commands_say_what_happened(binaries, _):
    with proxied(binaries, "socks5", "http") as rig:
        start_all(rig)
        expect_said(rig, "status", "proxies 2 of 2 ready")
        expect_said(rig, "egress ls", "group default for deribit: 2 of 2 ready")
        expect_said(rig, "egress show sock5-11", "did you mean socks5-11?", 5)
        expect_said(rig, "egress check", "socks5-11 deribit passed")
        first = rig.proxy_of("prices")
        expect_said(rig, "egress rotate", f"prices moved from {first.id} to")
        first = rig.proxy_of("orders")
        other = next(each for each in rig.proxies.values() if each is not first)
        expect_said(rig, f"egress drain {first.id}", f"orders moved from {first.id} to {other.id}")
        expect_said(rig, "conn show orders", f"proxy {other.id}")
        expect_said(rig, f"egress drain {other.id}", "--force", 6)
        expect_said(rig, f"egress drain {first.id} --undo", "no longer drained")
        rig.egress["rotate_every"] = "5m"
        for command in ("plan", "apply"):
            expect_said(rig, f"config {command} {rig.write('next.yaml', rig.config)}", MOVE_NOTE)
        first.kill()
        results = {each["id"]: each["result"] for each in json.loads(rig.ctl("egress check -o json", 1))["checks"]}
        expect(results == {first.id: "failed", other.id: "passed"}, f"the checks gave {results}")
        wait_for("the status counts it", lambda: "1 failing" in rig.ask(TOKYO, "status")[1])
        expect_said(rig, "status", "1 failing: cafctl egress ls")
        other.kill()
        wait_for("the status says so", lambda: "proxy group default cannot serve" in rig.ask(TOKYO, "status")[1])


def a_drain_is_followed_on_every_node(binaries, _):
    with proxied(binaries, "socks5", "http", is_cluster=True) as rig:
        del rig.connections[0]
        start_all(rig)
        far = ALL[-1]
        expect_said(rig, f"--node {far} egress check", "passed")
        first = rig.proxy_of("prices", far)
        expect_said(rig, f"egress drain {first.id} --wait 40s", f"prices on {far} moved from {first.id}")
        expect(not any(rig.routes(name)[first.id]["active"] for name in ALL), "a node still uses the drained proxy")
        rig.egress["rotate_every"] = "5m"
        for command in ("plan", "apply"):
            expect_said(rig, f"config {command} {rig.write('next.yaml', rig.config)} --cluster", MOVE_NOTE)


def the_page_shows_another_nodes_proxies(binaries, _):
    if not shutil.which(os.environ.get("CHROMIUM", "chromium")):
        print("skipped: there is no chromium; scripts/setup.sh --test installs it")
        sys.exit(SKIPPED)
    with Exchange(binaries) as market, Rig(binaries, market, is_cluster=True) as rig:
        rig.egress["proxies"] += [rig.add_proxy(kind).entry() for kind in ("socks5", "http", "socks5")]
        far = ALL[-1]
        rig.start(far)
        del rig.config["egress"]
        del rig.connections[0]
        for name in ALL[:-1]:
            rig.start(name)
        rig.wait_for_state("ready", *rig.proxies.values(), by=far)
        rig.proxies["socks5-13"].kill()
        link = rig.ctl("ui --print --read-only").split()[0]
        ended = subprocess.run([os.environ.get("NODE", "node"), "test/proxies.mjs", link, TOKYO, far], cwd=ROOT / "web",
                               check=False)
        expect(ended.returncode == 0, "the page's test has failed")


if __name__ == "__main__":
    skip_without_proxies()
    check("egress_operator",
          [commands_say_what_happened, a_drain_is_followed_on_every_node, the_page_shows_another_nodes_proxies])
