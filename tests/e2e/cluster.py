#!/usr/bin/env python3
"""Three nodes on loopback find each other; then one is killed, one stands still, one leaves, and one is an impostor.

Python's standard library only.
"""
import http.client
import re
import signal
import subprocess
import tempfile
import time

from real_cluster import ALL, FRANKFURT, SINGAPORE, TOKYO, free_ports, ground
from real_processes import check, expect, wait_for


def everybody_is_up(one):
    one.wait(ALL, {name: "up" for name in ALL})


def looks_from_anywhere(one):
    code, said = one.ask(TOKYO, "--node", FRANKFURT, "conn", "ls")
    expect(code == 0 and "prices" in said, f"another node's connections: {said}")
    code, said = one.ask(TOKYO, "--node", FRANKFURT, "conn", "close", "prices")
    expect(code != 0 and "cannot be passed on to another node" in said, f"another node was changed from here: {said}")
    wait_for("six views of three links", lambda: one.ask(TOKYO, "link", "ls")[1].count("alive") == 6)


def says(one, words, *parts):
    wait_for(f"`cafctl {words}` says {parts}", lambda: all(part in one.ask(TOKYO, *words.split())[1] for part in parts))


def everything_in_one_list(one):
    says(one, "status", "3 of 3 nodes up, 3 of their 3 connections live")
    says(one, "conn ls -o json", '"missing":[]', *ALL)
    says(one, "event tail -n 100 --kind phase_changed", *(f"{name}  phase_changed" for name in ALL))
    says(one, "sup tree frankfurt-1/frankfurt/deribit", "heartbeat_manager")
    says(one, "link matrix", "FROM", *ALL)
    says(one, "node show singapore-1", "1 total, 1 live, 0 failed", "clock error", "suspect after", "to frankfurt-1")
    says(one, "node show tokyo-1", "this host can keep", "false alarms")
    for act, state in (("drain", "draining"), ("undrain", "up")):
        expect(one.ask(TOKYO, "node", act, SINGAPORE)[0] == 0, f"{act} of another node")
        one.wait(ALL, {SINGAPORE: state})


def a_long_answer(one):
    """More than one message between nodes may have."""
    def events(*words):
        return one.ask(*words, "event", "tail", "--since", "0", "-n", "10000", "-o", "json")[1]
    while len(own := events(FRANKFURT)) < 150_000:
        for _ in range(10):
            one.ask(FRANKFURT, "sup", "restart", "frankfurt/deribit/prices/heartbeat_manager")
    expect(events(TOKYO, "--node", FRANKFURT).startswith(own), "it was not put together as it was cut")


def a_renewal(one):
    ended = one.log(TOKYO).count("a link has ended")
    one.plan.cafctl("tls", "renew", f"{TOKYO}.pem")
    one.ask(SINGAPORE, "sup", "kill", "cluster/agent")  # its next link meets the new certificate
    wait_for("that link ends", lambda: one.log(TOKYO).count("a link has ended") > ended)
    everybody_is_up(one)
    expect(f'"member":"{TOKYO}","why"' not in one.log(FRANKFURT), "a renewal has cost a link")


def what_must_not_be_taken(one):
    address = re.search(r'"control":"([^"]+)"', one.log(TOKYO))[1].removeprefix("http://")
    stranger = http.client.HTTPConnection(address)
    stranger.request("GET", "/readyz", headers={"Authorization": "Bearer guessed", "X-Caf-Relay": SINGAPORE})
    expect(stranger.getresponse().status == 401, "a stranger has looked at another node")
    changed = one.plan.folder / "changed.yaml"
    changed.write_text((one.plan.folder / "watcher.yaml").read_text() + "cluster: {advertise: nonsense}\n")
    code, said = one.ask(TOKYO, "config", "apply", changed)
    expect(code != 0 and "is not HOST:PORT" in said, f"a change was taken with which no node starts: {said}")
    metrics = one.call(TOKYO, "GET", "/metrics")[1]
    expect('caf_node_member_cpu_usage_ratio{member="tokyo-1"}' in metrics, "no health in the metrics")


def a_frozen_node(one):
    one.signal(FRANKFURT, signal.SIGSTOP)
    one.wait((TOKYO, SINGAPORE), {FRANKFURT: "suspect"})
    says(one, "conn ls", "the connections of frankfurt-1 are missing: it is suspect")
    one.signal(FRANKFURT, signal.SIGCONT)
    everybody_is_up(one)


def a_killed_node(one):
    one.signal(SINGAPORE, signal.SIGKILL)
    one.processes.pop(SINGAPORE).wait()
    one.wait((TOKYO, FRANKFURT), {SINGAPORE: "unreachable"})
    one.wait((TOKYO, FRANKFURT), {SINGAPORE: "down"})
    one.start(SINGAPORE)
    everybody_is_up(one)


def a_stolen_name(one):
    """Another process with the same certificate is refused while the owner lives."""
    command = one.command(FRANKFURT, control_socket=one.plan.folder / "thief.sock", cluster_port=free_ports(1)[0],
                          state=one.plan.folder / "thief")
    process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    try:
        wait_for("the thief hears that its name is taken",
                 lambda: "another process is frankfurt-1" in one.ask("thief", "node", "ls")[1])
        expect(one.row(TOKYO, FRANKFURT)["incarnation"] == one.row(FRANKFURT, FRANKFURT)["incarnation"],
               "the owner of the name was let go")
    finally:
        process.terminate()
        process.wait(20)


def refused(one, words, *more, **changes):
    command = one.command(TOKYO, control_socket="off", state=tempfile.mkdtemp(dir=one.plan.folder), **changes)
    done = subprocess.run([*command, *more], capture_output=True, text=True)
    expect(done.returncode == 78 and words in done.stderr, done.stderr)


def a_wrong_name(one):
    """The certificate says who a node is, whatever its command line does."""
    refused(one, "is the certificate of tokyo-1", name="osaka-1")


def a_farewell(one):
    one.signal(SINGAPORE, signal.SIGTERM)
    expect(one.processes.pop(SINGAPORE).wait(20) == 0, "a node of a cluster did not end well")
    one.wait((TOKYO, FRANKFURT), {SINGAPORE: "left"})
    code, said = one.ask(TOKYO, "node", "forget", FRANKFURT)
    expect(code != 0 and "it may live" in said, f"a living node was forgotten: {said}")
    expect(one.ask(TOKYO, "node", "forget", SINGAPORE)[0] == 0, "one that has left is not forgotten")
    wait_for("all have forgotten it", lambda: SINGAPORE not in one.states(FRANKFURT))


def whole_cluster(binaries, market):
    with ground(binaries, market) as one:
        for name in ALL:
            one.start(name)
        for step in (everybody_is_up, looks_from_anywhere, everything_in_one_list, a_long_answer, a_renewal,
                     what_must_not_be_taken, a_frozen_node, a_killed_node, a_stolen_name, a_wrong_name, a_farewell):
            step(one)


def two_builds(binaries, market):
    """One node is of a version that says more, and sends what the others do not know."""
    with ground(binaries, market) as one:
        for name in ALL:
            one.start(name, program=binaries.parent / "tests/caf-node-later" if name == SINGAPORE else None)
        everybody_is_up(one)
        everything_in_one_list(one)
        wait_for("what is not known is counted", lambda: one.nodes(TOKYO)["unknown_parcels"] > 0)


def across_the_end_of_a_certificate(binaries, market):
    """The others' clocks jump to just before it; it was renewed in time, and no link ends."""
    with ground(binaries, market) as one:
        one.plan.cafctl("tls", "renew", f"{SINGAPORE}.pem", "--days", "1")
        ends = time.monotonic() + 10
        for name in ALL:
            one.start(name, "--allow-chaos")
        everybody_is_up(one)
        one.plan.cafctl("tls", "renew", f"{SINGAPORE}.pem")
        late = max(0, int(time.monotonic() + 7 - ends))
        for name in (TOKYO, FRANKFURT):  # one has dialed it, and it has dialed the other
            jump = {"run": "test", "type": "step_clock", "params": {"by": f"{86_390 - late}s"}, "lease_ms": 60_000}
            expect(one.post(name, "/api/v1/chaos/faults", jump) < 300, "the clock was not set")
        wait_for("the old one has ended", lambda: time.monotonic() > ends + late + 1)
        expect("a link has ended" not in one.log(SINGAPORE), "a link has ended with a certificate that was renewed")


def without_certificates(binaries, market):
    with ground(binaries, market) as one:
        refused(one, "it needs a certificate", cluster_identity=None)
        refused(one, "loopback only", "--insecure-dev", cluster_identity=None, cluster_address="0.0.0.0")
        refused(one, "leave one of them out", "--insecure-dev")
        one.start(FRANKFURT)
        for name in (TOKYO, SINGAPORE):
            one.start(name, "--insecure-dev", cluster_identity=None)
        one.wait([TOKYO], {SINGAPORE: "up"})
        for words in ("status", "node ls", "node show singapore-1", "link ls", "link matrix"):
            says(one, words, "INSECURE")
        wait_for("one with a certificate turns them away", lambda: "was not let in" in one.log(FRANKFURT))
        expect(list(one.states(FRANKFURT)) == [FRANKFURT], "a node without a certificate was let in")


def behind_the_shim(binaries, market):
    port, front = free_ports(2)
    places = [f"{name}=127.0.0.{11 + place}:{port}" for place, name in enumerate(ALL)]
    command = [binaries / "caf-chaos", "shim", "--distances", "continents", "--front", str(front), *places]
    shim = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, bufsize=1)

    def order(line, answer):
        print(line, file=shim.stdin)
        expect(shim.stdout.readline().startswith(answer), line)
    try:
        with ground(binaries, market) as one:
            for name in ALL:
                one.start(name, *shim.stdout.readline().split()[1:], cluster_port=None, seed=None)
            everybody_is_up(one)
            wait_for("Frankfurt is far", lambda: 230_000 <= (one.row(TOKYO, FRANKFURT)["round_trip_us"] or 0) < 260_000)
            for wrong in ("net_cut", "kill_node all", "net_cut osaka", "net_loss all percent=0", "net_cut all for=x"):
                order(wrong, "refused")
            order(f"net_cut {FRANKFURT}>{TOKYO}", "struck")
            one.wait([TOKYO], {FRANKFURT: "unreachable", SINGAPORE: "up"})
            order("heal", "healed")
            everybody_is_up(one)
    finally:
        shim.kill()


if __name__ == "__main__":
    check("cluster", [whole_cluster, two_builds, across_the_end_of_a_certificate, without_certificates,
                      behind_the_shim])
