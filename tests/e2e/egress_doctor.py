#!/usr/bin/env python3
"""`cafctl doctor` reaches an exchange through its proxies, and never directly: the rig reads the simulator's log."""
import json
import os
import subprocess
from unittest import mock

from egress_rig import expect_no_password, proxied, skip_without_proxies
from real_cluster import TOKYO
from real_processes import check, expect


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


if __name__ == "__main__":
    skip_without_proxies()
    check("egress_doctor", [each_proxy_is_tried_and_a_failure_names_it, the_running_nodes_file_of_proxies_is_used])
