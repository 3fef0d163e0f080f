#!/usr/bin/env python3
"""`cafctl doctor` reaches an exchange through its proxies, and never directly: the rig reads the simulator's log."""
import json
import os
import subprocess
from unittest import mock

from egress_rig import expect_no_password, proxied, skip_without_proxies
from real_cluster import TOKYO, free_ports
from real_processes import check, expect, wait_for


def doctor(rig, *wanted, **variables):
    """Each of `wanted` must begin a line of the findings."""
    done = subprocess.run([rig.plan.binaries / "cafctl", "doctor", "--config", rig.write("doctor.yaml", rig.config),
                           "-o", "json"], capture_output=True, text=True, env={**os.environ, **variables}, timeout=60)
    expect_no_password(done.stdout + done.stderr, "what the doctor says")
    lines = [f"{each['result']} {each['check']}: {each['message']}" for each in json.loads(done.stdout)["findings"]]
    for start in wanted:
        expect(any(line.startswith(start) for line in lines), f"no finding begins with {start!r}: {lines}")


def reached(rig, proxy):
    return f"ok exchange: deribit at 127.0.0.1:{rig.market.port} through {proxy.id} answers"


def each_proxy_is_tried_and_a_failure_names_it(binaries, _):
    with proxied(binaries, "socks5", "http", "https", tls=True) as rig:
        socks, http, https = rig.proxies.values()
        rig.config["control"] = {"socket": "off"}
        doctor(rig, reached(rig, socks), reached(rig, http), reached(rig, https), "ok clock: this clock is")
        http.kill()
        doctor(rig, f"fail exchange: deribit through {socks.id}:", f"fail exchange: deribit through {http.id}:",
               reached(rig, https), PROXY_PASSWORD_SOCKS5="wrong")
        rig.egress["proxies"] = [https.entry(id=f"same-{number}") for number in range(6)]
        doctor(rig, "ok egress: deribit: 4 of the 6 proxies")
        rig.egress["proxies"] = [https.entry(regions=["elsewhere"])]
        doctor(rig, "fail egress: deribit was not dialed: the group default has no proxy for this node")
        rig.config["egress"] = {"groups": [{"name": "default", "command": "true"}]}
        doctor(rig, "warn egress: deribit was not dialed: the group default comes from a command")
        rig.config["egress"] = {"file": str(rig.folder / "missing.json")}
        doctor(rig, f"fail egress: {rig.folder}/missing.json: cannot be opened")


def the_running_nodes_file_of_proxies_is_used(binaries, _):
    with proxied(binaries) as rig:
        proxy = rig.add_proxy("socks5")
        with mock.patch.dict(os.environ, PROXY_CONFIG_FILE=rig.write("proxies.json", [proxy.entry()])):
            rig.start()
        rig.config["control"] = {"socket": str(rig.folder / f"{TOKYO}.sock")}
        doctor(rig, reached(rig, proxy))


def a_banned_address_is_not_dialed_and_failing_proxies_are_named(binaries, _):
    with proxied(binaries, "socks5", "http") as rig:
        banned, good = rig.proxies.values()
        broken = [f"broken-{number}" for number in range(5)]
        port = free_ports(1)[0]
        rig.egress["proxies"] += [good.entry(id=name, port=port, address="127.0.0.99") for name in broken]
        del rig.connections[1]
        rig.start()
        rig.config["control"] = {"socket": str(rig.folder / f"{TOKYO}.sock")}
        rig.wait_for_state("ready", banned, good)
        rig.wait_until_live()
        wait_for("the broken ones fail", lambda: all(rig.routes()[name]["failures"] for name in broken))
        rig.market.tell("POST", "/faults", type="refuse_upgrade", count=1,
                        params={"status": 429, "address": banned.address, "retry_after_s": 120})
        rig.wait_for_state("banned", banned)
        dials = rig.market.addresses()[banned.address]["total_connections"]
        doctor(rig, f"warn egress: deribit: the address {banned.address} of {banned.id} is banned", reached(rig, good),
               "warn status: ",
               *(f"warn egress: deribit: {name} fails on the running node" for name in broken))
        expect(rig.market.addresses()[banned.address]["total_connections"] == dials, "the banned address was used")


if __name__ == "__main__":
    skip_without_proxies()
    check("egress_doctor", [each_proxy_is_tried_and_a_failure_names_it, the_running_nodes_file_of_proxies_is_used,
                            a_banned_address_is_not_dialed_and_failing_proxies_are_named])
