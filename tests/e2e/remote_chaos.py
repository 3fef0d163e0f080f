#!/usr/bin/env python3
"""caf-chaos against a cluster that runs already, through one node, over TLS and with tokens."""
import argparse
import itertools
import pathlib
import shutil
import signal
import socket
import subprocess
import sys

from real_cluster import ALL, FRANKFURT, SINGAPORE, TOKYO, free_ports
from real_processes import expect, failed, wait_for
from remote_rig import ends, running_cluster

PASSED, USAGE, UNREACHABLE, NOT_ALLOWED, HELD, CHECK_FAILED, INTERRUPTED = 0, 2, 3, 4, 6, 9, 130


def step(fault):
    return f"steps: [{{fault: {{{fault}}}}}]"


def book(cluster):
    """By what of its label stays when an order that a fault took is placed again."""
    return sorted(each["label"].split(".")[:3] for each in cluster.exchange("/orders"))


def run_at(cluster, node, script):
    return next((each for each in cluster.get(node, "chaos/runs")["runs"] if each["script"] == script), {})


def times_of_faults(cluster, script, node):
    return [each["at_us"] for each in cluster.journal(script)["events"]
            if each["node"] == node and each["kind"] in ("fault_began", "fault_ended")]


def is_listening(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def refusals(cluster):
    """Each ends with its reason, before anything is injected."""
    freeze = step("type: freeze_node, target: master, for: 1s")
    for code, words, changes in (
            (NOT_ALLOWED, "token", {"token_file": "wrong"}),
            (NOT_ALLOWED, "scope operate", {"token_file": "read"}),
            (NOT_ALLOWED, "token", {"token_file": None}),
            (UNREACHABLE, "certificate", {"ca_file": None}),
            (UNREACHABLE, "certificate", {"exchange_ca_file": None}),
            (NOT_ALLOWED, "--exchange-token-file", {"exchange_token_file": "wrong"}),
            (NOT_ALLOWED, "--exchange-token-file", {"exchange_token_file": None}),
            (UNREACHABLE, "no node of this user is called osaka-1", {"addr": "osaka-1"}),
            (USAGE, "no pool 'quotes'", {"pool": "quotes"})):
        ends(cluster.chaos("run", "refused", freeze, **changes), code, words)
    ends(cluster.chaos("run", "refused", "workload: {rate: 1/s}\n" + freeze, trade_token_file=None), NOT_ALLOWED,
         "scope trade")
    for fault, words in (("type: freeze_node, target: singapur-1, for: 1s", "singapore-1"),
                         ("type: cut_link, target: flow-4", "nothing here is called 'flow-4'"),
                         ("type: kill_actor, target: 'osaka:keeper'", "nothing here is called"),
                         ("type: stop_node, target: master", "does not restart"),
                         ("type: net_delay, for: 1s", "needs a proxy"),
                         ("type: kill_node", "would kill all 3 nodes"),
                         ("type: others_fill, target: flow-1", "there is no workload"),
                         ("type: net_cut, target: tokyo-1>frankfurt-1, for: 1s", "both directions")):
        for verb in ("validate", "run"):
            ends(cluster.chaos(verb, "refused", step(fault)), USAGE, words)
    ends(cluster.chaos("validate", "good", step("type: kill_node, target: frankfurt"), addr=FRANKFURT), PASSED,
         "good, runs on the cluster of frankfurt-1", "service manager")
    port, control = free_ports(2)
    cluster.spawn("idle", cluster.binaries / "exchange-sim", "--port", port, "--tls", "--state-dir", "idle",
                  "--control-port", control, "--control-tls", "--control-token-file", "exchange")
    wait_for("another simulator listens", lambda: is_listening(control))
    before = book(cluster)
    for text in ("workload: {rate: 4/s}\n" + freeze, step("type: exchange_mute, for: 1s")):
        ends(cluster.chaos("run", "refused", text, exchange=f"https://localhost:{control}",
                           exchange_ca_file="idle/sim-ca.pem"), UNREACHABLE, "no connection of this cluster")
    expect(book(cluster) == before, "a refused run has placed an order")
    expect(cluster.injected() == 0, "a refused run has injected a fault")
    expect(all(cluster.get(name, "chaos")["held_by"] is None for name in ALL), "a refused run still holds a node")

    open_wide = subprocess.run([cluster.binaries / "exchange-sim", "--port=0", "--control-address=0.0.0.0"],
                               capture_output=True, text=True, timeout=20)
    expect(open_wide.returncode == 78 and "--control-token-file" in open_wide.stderr, f"no token: {open_wide}")

    prefix = cluster.folder / "usr"
    shutil.copytree(pathlib.Path(__file__).parents[2] / "conf" / "chaos", prefix / "share" / "caf-node" / "chaos")
    (prefix / "bin").mkdir()
    installed = shutil.copy(cluster.binaries / "caf-chaos", prefix / "bin")
    said = subprocess.run([installed, "validate", "smoke", "smoek"], cwd="/", capture_output=True, text=True).stdout
    expect("smoke.yaml: good" in said and "did you mean 'smoke'" in said, f"shipped scripts by name: {said}")


def workload(cluster):
    """It passes beside other orders, even one at its own first price, and leaves exactly those."""
    cluster.place("u0", "59000")
    cluster.place("theirs", "50000")
    before = book(cluster)
    text = """workload: {rate: 4/s}
steps:
  - wait: 2s
  - id: gate
    fault: {type: kill_actor, target: flow-2/order_gate}
    expect: [{event: reconciled, of: flow-2, within: 10s}]
  - id: keeper
    fault: {type: slow_actor, target: "singapore:keeper", delay: 1ms, for: 1s}"""
    by_environment = {"CAF_ADDR": f"https://localhost:{cluster.ports[TOKYO]}", "CAF_TOKEN_FILE": "operate",
                      "CAF_CA_FILE": str(cluster.ca)}
    ends(cluster.chaos("run", "calm", text, by_environment, addr=None, token_file=None, ca_file=None), PASSED)
    orders = next(each for each in cluster.journal("calm")["checks"] if each["id"] == "orders")
    expect(orders["result"] == "passed" and ": 0 orders" not in orders["wants"], f"no order was checked: {orders}")
    expect("on 3 nodes" in orders["wants"], f"not all nodes were checked: {orders}")
    began, ended = times_of_faults(cluster, "calm", SINGAPORE)[-2:]
    struck = cluster.journal("calm")["faults"][-1]["from_us"]
    expect(abs(began - struck) < 500_000 < ended - began, f"the other clock is read wrongly: {began}, not {struck}")
    expect(book(cluster) == before, f"the book was {before}, and is {book(cluster)}")
    expect(cluster.get(TOKYO, "orders/u0")["edit_count"] == 0, "another's order was edited")
    expect(not cluster.get(TOKYO, "fills")["fills"], "the workload has left a position")
    for name in ALL:
        run = run_at(cluster, name, "calm")
        expect(run["state"] == "passed" and run["steps_done"] == 3 and "@" in run["who"], f"{name} shows {run}")


def closed_node(cluster):
    """A node without --allow-chaos refuses for itself, and only runs that may reach it are refused."""
    cluster.restart(FRANKFURT, allows_chaos=False)
    before = cluster.injected()
    freeze = step("type: freeze_node, target: master, for: 1s")
    ends(cluster.chaos("run", "closed", freeze), NOT_ALLOWED, "not allowed on frankfurt-1,")
    ends(cluster.chaos("validate", "closed", freeze), PASSED, "frankfurt-1 does not allow chaos")
    fault = {"run": "by-hand", "type": "kill_node"}
    for token, code in (("operate", "chaos_not_allowed"), ("read", "forbidden")):
        _, said = cluster.call(cluster.ports[TOKYO], token, "POST", "/api/v1/chaos/faults", fault,
                               {"X-Caf-Relay": FRANKFURT if token == "operate" else SINGAPORE})
        expect(said["error"]["code"] == code, f"a relayed fault with the token {token}: {said}")
    expect(cluster.injected() == before, "a refused run has injected a fault")
    ends(cluster.chaos("run", "elsewhere", step("type: lose_names, target: singapore-1, for: 200ms")), PASSED)
    cluster.restart(FRANKFURT, allows_chaos=True)


def faults(cluster):
    """By role, by region and by a pool connection's name, under orders. An expectation can fail, too."""
    before = book(cluster)
    ends(cluster.chaos("run", "faults", """workload: {rate: 2/s}
steps:
  - wait: 2s
  - parallel: [{type: cut_link, target: flow-1}, {type: cut_link, target: flow-3}]
    expect:
      - {event: link_closed, of: flow-1, within: 5s}
      - {event: link_closed, of: flow-3, within: 5s}
      - {event: link_closed, of: flow-2, never_within: 1s}
      - {connection: all, is: live, within: 30s}
  - fault: {type: freeze_node, target: master, for: 3s}
    expect: [{event: takeover, within: 3s}, {node: all, is: up, within: 30s}]
  - expect: [{connection: all, is: live, within: 30s}]
  - fault: {type: freeze_node, target: singapore, for: 3s}
    expect: [{event: node_changed, of: singapore-1, within: 3s}, {node: all, is: up, within: 30s}]"""), PASSED)
    expect(book(cluster) == before, f"the book was {before}, and is {book(cluster)}")
    wrong = """steps:
  - fault: {type: kill_actor, target: "singapore-1:keeper"}
    expect: [{event: child_ended, of: "singapore-1:keeper", never_within: 2s}]"""
    ends(cluster.chaos("run", "wrong", wrong), CHECK_FAILED, "it came after")
    run = run_at(cluster, TOKYO, "wrong")
    expect(run["state"] == "failed" and run["steps"][0]["state"] == "failed", f"a failed run is shown as {run}")


def partitions(cluster):
    """Also of the node that the runner talks to, and for longer than a lease."""
    ends(cluster.chaos("run", "apart", """workload: {rate: 1/s}
steps:
  - fault: {type: net_cut, target: singapore-1, for: 3s}
    expect: [{event: node_changed, of: singapore-1, within: 3s}, {node: all, is: up, within: 30s}]
  - expect: [{connection: all, is: live, within: 30s}]
  - fault: {type: net_cut, target: tokyo, for: 13s}
    expect: [{node: tokyo-1, is: STANDBY, within: 5s}]"""), PASSED)
    began, ended = times_of_faults(cluster, "apart", FRANKFURT)[-2:]
    expect(ended - began > 12_900_000, f"the far side was cut off for {ended - began} us")


def killed_node(cluster):
    """The test is the service manager, also of the node that the runner talks to."""
    runner = cluster.chaos("run", "kill", """workload: {rate: 2/s}
steps:
  - wait: 2s
  - fault: {type: kill_node, target: singapore-1}
    expect: [{event: node_down, within: 1s}, {event: node_up, within: 30s}]
  - expect: [{node: all, is: up, within: 5s}]
  - fault: {type: kill_node, target: tokyo-1}
    expect: [{event: node_up, of: tokyo-1, within: 30s}, {event: node_changed, of: tokyo-1, within: 5s}]""")
    for name in (SINGAPORE, TOKYO):
        expect(cluster.processes[name].wait(90) == -9, f"{name} was not killed")
        wait_for(f"{name} is seen down", lambda: cluster.states(FRANKFURT)[name] == "down")
        cluster.start(name)
    ends(runner, PASSED, "service manager", "the workload goes through tokyo-1", "of the workload got no answer")
    journal = cluster.journal("kill")
    ups = [each["at_us"] for each in journal["events"] if each["kind"] == "node_up"]
    expect([each["to_us"] for each in journal["faults"]] == ups, f"up at {ups}, but the faults: {journal['faults']}")


def others_fills(cluster):
    """The verdict counts no fill of another user."""
    runner = cluster.chaos("run", "beside", "workload: {rate: 2/s}\nsteps: [{wait: 3s}]")
    wait_for("the run has begun", lambda: run_at(cluster, TOKYO, "beside"))
    cluster.place("taker", "60300")
    wait_for("the other user has traded", lambda: cluster.get(TOKYO, "fills")["fills"])
    ends(runner, PASSED, " 0 fills")


def stopped(cluster):
    """`cafctl chaos heal` at a node without a fault ends the run everywhere. What outlasts a run is named."""
    runner = cluster.chaos("run", "stopped", """steps:
  - fault: {type: slow_actor, target: "frankfurt-1:keeper", delay: 1ms}
  - fault: {type: drain_node, target: singapore-1}
  - wait: 5m""")
    wait_for("two faults are shown", lambda: len(run_at(cluster, TOKYO, "stopped").get("faults", [])) == 2)
    cluster.call(cluster.ports[TOKYO], "operate", "DELETE", "/api/v1/chaos/faults")
    ends(runner, INTERRUPTED, "an operator ended it")
    expect(not cluster.get(FRANKFURT, "chaos")["faults"], "another node keeps its fault")
    cluster.wait_until_healthy()

    runner = cluster.chaos("run", "stalled", "steps: [{wait: 5m}]")
    wait_for("the run has begun", lambda: run_at(cluster, TOKYO, "stalled"))
    runner.send_signal(signal.SIGSTOP)
    wait_for("the run is abandoned", lambda: run_at(cluster, TOKYO, "stalled")["state"] == "abandoned")
    runner.send_signal(signal.SIGCONT)
    ends(runner, INTERRUPTED, "abandoned the run")

    runner = cluster.chaos("run", "cut", step("type: net_cut, target: frankfurt, for: 5s"))
    said = list(itertools.takewhile(lambda line: "fault net_cut" not in line, runner.stdout))
    expect(runner.poll() is None, f"no cut began: {said}")
    runner.terminate()
    ends(runner, INTERRUPTED, "a second signal skips", "interrupted; net_cut was not healed")
    cluster.wait_until_healthy()


def killed_runner(cluster):
    """Its faults, its drain and its orders go without it, and its run is shown as abandoned."""
    before = book(cluster)
    runner = cluster.chaos("run", "killed", """workload: {rate: 4/s, mix: {place: 1}}
steps:
  - wait: 2s
  - fault: {type: slow_actor, target: "frankfurt-1:keeper", delay: 1ms}
  - fault: {type: exchange_delay, ms: 5}
  - fault: {type: drain_node, target: singapore-1}
  - wait: 5m""")
    wait_for("the run has begun", lambda: run_at(cluster, FRANKFURT, "killed").get("steps_done", 0) > 0)
    wait_for("three faults are shown", lambda: len(run_at(cluster, FRANKFURT, "killed")["faults"]) == 3)
    expect(book(cluster) != before and cluster.states(TOKYO)[SINGAPORE] == "draining", "there is nothing to undo")
    ends(cluster.chaos("run", "second", "steps: [{wait: 1s}]"), HELD, "killed-")
    runner.kill()
    wait_for("the run is abandoned", lambda: all(run_at(cluster, n, "killed")["state"] == "abandoned" for n in ALL))
    expect(not any(cluster.get(name, "chaos")["faults"] for name in ALL), "a node still has a fault")
    wait_for("the simulator has no fault", lambda: cluster.exchange("/faults") == [])
    cluster.wait_until_healthy()
    wait_for("only the orders of others are left", lambda: book(cluster) == before)


def main():
    parts = {each.__name__: each for each in (refusals, workload, closed_node, faults, partitions, killed_node,
                                              killed_runner, stopped, others_fills)}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bin", required=True, type=pathlib.Path, help="the folder of the programs")
    parser.add_argument("parts", nargs="*", help=f"of {', '.join(parts)}; default: all")
    arguments = parser.parse_args()
    try:
        with running_cluster(arguments.bin.resolve()) as cluster:
            for name in arguments.parts or parts:
                parts[name](cluster)
                print(f"{name}: ok", flush=True)
    except failed as why:
        sys.exit(f"remote_chaos: {why}")


if __name__ == "__main__":
    main()
