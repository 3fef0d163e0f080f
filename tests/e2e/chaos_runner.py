#!/usr/bin/env python3
"""What becomes of a run, and of all that it has touched, when something is wrong with it: no permission, somebody
else's node, Ctrl-C, a runner that is killed, a terminal that is gone.

Python's standard library only.
"""
import json
import os
import pathlib
import re
import signal
import subprocess
import tempfile
import time

from real_processes import check, expect, node, wait_for

HEAD = "apiVersion: caf-node/v1\nkind: Chaos\nname: {name}\n"
WAIT = HEAD + "steps: [{{id: waits, wait: 5m}}]\n"
STEP = HEAD + """steps:
  - id: struck
    fault: {{%s}}
  - wait: 5m
timeout: 15m
"""
FREEZE = STEP % "type: freeze_actor, target: a/heartbeat_manager"
EXIT = {"passed": 0, "failed": 1, "usage": 2, "unreachable": 3, "not_allowed": 4, "conflict": 6, "not_started": 11,
        "interrupted": 130}


class runs:
    """Runs of caf-chaos, with their scripts, journals and temporary files in a folder of their own."""

    def __init__(self, binaries):
        self.program = binaries / "caf-chaos"

    def __enter__(self):
        self.whole = tempfile.TemporaryDirectory()
        self.folder = pathlib.Path(self.whole.name)
        self.temporary = self.folder / "tmp"
        self.temporary.mkdir()
        return self

    def __exit__(self, *_):
        self.whole.cleanup()

    def start(self, name, text, *flags, **how):
        script = self.folder / f"{name}.yaml"
        script.write_text(text.format(name=name))
        how = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, **how}
        how["env"] = {**os.environ, "TMPDIR": str(self.temporary), **how.pop("env", {})}
        return subprocess.Popen([self.program, "run", script, "--no-color", "--journal", self.journal(name), *flags],
                                text=True, **how)

    def journal(self, name):
        return self.folder / f"{name}.json"

    def told(self, name):
        return json.loads(self.journal(name).read_text())

    def ends(self, running, how, words=""):
        out, err = (each or "" for each in running.communicate(timeout=90))
        expect(running.returncode == EXIT[how], f"ended with {running.returncode}, not {EXIT[how]}: {out}{err}")
        expect(words in err + out, f"'{words}' is not in: {out}{err}")

    def left(self):
        return [each.name for each in self.temporary.iterdir()]


def is_there(process):
    return pathlib.Path(f"/proc/{process}/exe").exists()


def state_of(process):
    return pathlib.Path(f"/proc/{process}/stat").read_text().rsplit(")", 1)[1].split()[0]


def children_of(running):
    path = pathlib.Path(f"/proc/{running.pid}/task/{running.pid}/children")
    return path.read_text().split() if path.exists() else []


def two_children_of(running):
    """An exchange and a node."""
    return wait_for("two processes run", lambda: len(found := children_of(running)) == 2 and found)


def has_begun(line, running):
    """Reads what the run prints until `line` is in it."""
    expect(any(line in each for each in running.stdout), f"'{line}' was never printed")


def bad_scripts(binaries, _):
    with runs(binaries) as run:
        run.ends(run.start("bad", HEAD + "steps: [{{wiat: 1s}}]\n"), "usage", "did you mean 'wait'?")
        expect(not run.journal("bad").exists(), "a script that cannot be run left a journal")
        never = HEAD + ("steady_state: {{within: 2s, checks: [{{count: connections_away, at_least: 4}}]}}\n"
                        "steps: [{{wait: 1s}}]\n")
        run.ends(run.start("never", never), "not_started", "nothing was done")
        run.ends(run.start("unset", WAIT, "--node", "", "--exchange", "127.0.0.1:1"), "usage", "empty")
        run.ends(run.start("lost", WAIT, env={"TMPDIR": "/nowhere"}), "failed", "TMPDIR")
        deep = run.temporary / ("d" * 100)
        deep.mkdir()
        run.ends(run.start("deep", WAIT, env={"TMPDIR": str(deep)}), "failed", "too long for the path of a socket")
        expect(not list(deep.iterdir()), "a run that could not begin left a folder")


def killed_runner(binaries, _):
    """Its processes end with it, also one that stands still, and the next run takes away what it left."""
    with runs(binaries) as run:
        killed = run.start("killed", STEP % "type: freeze_node, for: 5m")
        has_begun("fault freeze_node", killed)
        started = two_children_of(killed)
        expect("T" in map(state_of, started), "no process stands still")
        killed.kill()
        killed.communicate()
        wait_for(f"the processes {started} have ended", lambda: not any(map(is_there, started)))
        left = run.left()
        expect(len(left) == 1, f"the killed run left {left}")
        # Without standard input, and with a reader that goes at once.
        read, write = os.pipe()
        os.close(read)
        after = run.start("after", HEAD + "steps: [{{wait: 1s}}]\n", stdout=write, preexec_fn=lambda: os.close(0))
        os.close(write)
        run.ends(after, "failed", "Broken pipe")
        expect(run.told("after")["verdict"] == "passed", "a run without a reader was not played to its end")
        expect(left[0] not in run.left(), "the next run did not take away what the killed one left")


def asked_to_end(binaries, _):
    """Whoever asks: all is healed at once, the reports are written, nothing is left."""
    with runs(binaries) as run:
        for name, signals in (("int", [signal.SIGINT]), ("hup", [signal.SIGHUP]), ("term", [signal.SIGTERM]),
                              ("twice", [signal.SIGINT, signal.SIGINT])):
            asked = run.start(name, STEP % "type: freeze_node, for: 5m")
            has_begun("fault freeze_node", asked)
            started, began = two_children_of(asked), time.monotonic()
            for each in signals:
                asked.send_signal(each)
                time.sleep(0.3)
            run.ends(asked, "interrupted", "healed freeze_node")
            expect(time.monotonic() - began < 30, f"{name}: a frozen node held up the end")
            told = run.told(name)
            expect(told["verdict"] == "aborted" and told["faults"][0]["to_us"] >= 0, f"{name} tells otherwise: {told}")
            expect(not any(map(is_there, started)) and not run.left(), f"{name} left {started} or {run.left()}")


def others_node(binaries, market):
    with runs(binaries) as run:
        with node(binaries, market.port) as closed:
            flags = ["--node", closed.socket, "--exchange", market.control]
            run.ends(run.start("closed", FREEZE, *flags), "not_allowed", "--allow-chaos")
        with node(binaries, market.port, "--allow-chaos") as one:
            flags = ["--node", one.socket, "--exchange", market.control]
            run.ends(run.start("lost", FREEZE.replace("a/h", "x/h"), *flags), "usage", "did you mean")
            first = run.start("first", FREEZE, *flags)
            wait_for("the first run has begun its fault", one.faults)
            run.ends(run.start("second", FREEZE, *flags), "conflict", "first")
            first.send_signal(signal.SIGINT)
            run.ends(first, "interrupted")
            expect(not one.faults(), "Ctrl-C left a fault behind")

            both = FREEZE.replace("  - wait", "  - fault: {{type: exchange_refuse_auth}}\n  - wait")
            killed = run.start("killed", both, *flags)
            wait_for("node and exchange have a fault", lambda: one.faults() and market.ask("/faults"))
            killed.kill()
            killed.communicate()
            wait_for("the faults of a dead runner heal by themselves",
                     lambda: not one.faults() and not market.ask("/faults"))


def nothing_stays(binaries, market):
    """On a node that goes on: neither a changed configuration nor an order; and the next run is not blamed for this."""
    trades = HEAD + """workload: {{rate: 5/s, mix: {{place: 1}}}}
steps:
  - fault: {{type: push_config, change: exchanges.deribit.orders.in_flight_max=9}}
  - wait: 3s
"""
    with runs(binaries) as run, node(binaries, market.port, "--allow-chaos", "--state", run.folder / "state") as one:
        before = one.ask("GET", "/api/v1/config/version")[1]["text"]
        flags = ["--node", one.socket.name, "--exchange", market.control, "--audit", market.audit]
        for name in ("first", "second"):
            run.ends(run.start(name, trades, *flags, cwd=one.socket.parent), "passed")
            told = run.told(name)
            expect(any(each["kind"] == "config_applied" for each in told["events"]), f"nothing was changed: {told}")
            expect(one.ask("GET", "/api/v1/config/version")[1]["text"] == before, "the configuration stays changed")
            expect(not market.ask("/orders"), f"orders stay: {market.ask('/orders')}")


def a_push_ends_with_its_runner(binaries, market):
    """The node takes it back, and leaves what an operator has set meanwhile."""
    pushes = HEAD + """steps:
  - fault: {{type: push_config, change: restart.intensity=0}}
  - wait: 5m
"""
    with runs(binaries) as run, node(binaries, market.port, "--allow-chaos", "--state", run.folder / "state") as one:
        def text():
            return one.ask("GET", "/api/v1/config/version")[1]["text"]
        runner = run.start("killed", pushes, "--node", one.socket.name, "--exchange", market.control,
                           cwd=one.socket.parent)
        wait_for("the push runs", lambda: "intensity: 0" in text())
        wait_for("an operator sets another key", lambda: subprocess.run(
            [binaries / "cafctl", "--addr", one.socket, "config", "set", "drain_timeout=41s"],
            capture_output=True, check=False).returncode == 0)
        runner.kill()
        runner.communicate()
        wait_for("the node takes the push back", lambda: "intensity: 0" not in text())
        expect("drain_timeout: 41s" in text(), "the operator's key went with it")


def a_push_ends_with_its_node(binaries, market):
    """Also after more changes than the history keeps, and while the node is asked."""
    with tempfile.TemporaryDirectory() as state:
        def set_key(one, *words):
            subprocess.run([binaries / "cafctl", "--addr", one.socket, "config", "set", *words],
                           capture_output=True, check=True)
        with node(binaries, market.port, "--state", state) as one:
            set_key(one, "restart.intensity=0", "-m", "chaos run 0123456789ab")
            for seconds in range(11, 66):
                set_key(one, f"drain_timeout={seconds}s")
            one.process.kill()
            one.process.wait()
            one.process = subprocess.Popen(one.process.args, env={**os.environ, "CHAOS_SECRET": "sim-secret"})
            wait_for("the node is back", lambda: subprocess.run(
                [binaries / "cafctl", "--addr", one.socket, "config", "status"], capture_output=True).returncode == 0)
            wait_for("the node takes the push back",
                     lambda: "intensity: 0" not in one.ask("GET", "/api/v1/config/version")[1]["text"])
            expect("drain_timeout: 65s" in one.ask("GET", "/api/v1/config/version")[1]["text"], "it took more back")


def a_short_fault_leaves_a_long_one(binaries, market):
    with node(binaries, market.port, "--allow-chaos") as one:
        def inject(kind, **params):
            status, said = one.ask("POST", "/api/v1/chaos/faults", {"run": "r", "type": kind, "params": params})
            expect(status == 200, said)
            return f"/api/v1/chaos/faults?id={said['id']}"

        def can_write():
            limits = pathlib.Path(f"/proc/{one.process.pid}/limits").read_text()
            return not re.search(r"Max file size +0 ", limits)
        first, second = inject("disk_full"), inject("disk_full")
        one.ask("DELETE", first)
        expect(not can_write(), "the first has healed the second")
        one.ask("DELETE", second)
        expect(can_write(), "the disk stays full")


def right_link(binaries, market):
    """Of two connections that look alike the one that is meant is cut, and what it had is placed again and goes."""
    cut = HEAD + """workload: {{rate: 10/s, mix: {{place: 1}}}}
steps:
  - wait: 4s
  - fault: {{type: cut_link, target: b}}
    expect:
      - {{event: link_closed, of: b, within: 2s}}
      - {{event: link_closed, of: a, never_within: 2s}}
      - {{event: order_again, of: b, within: 5s}}
"""
    with runs(binaries) as run, node(binaries, market.port, "--allow-chaos", "--state", run.folder / "state") as one:
        flags = ["--node", one.socket, "--exchange", market.control, "--audit", market.audit]
        run.ends(run.start("cut", cut, *flags), "passed")
        expect(not market.ask("/orders"), f"orders stay: {market.ask('/orders')}")


def a_role_that_nobody_has_is_waited_for(binaries, _):
    """Between continents an election takes most of a second, and the second fault comes within it."""
    script = HEAD + """stage: {{nodes: 3, distances: continents}}
steps:
  - wait: 2s
  - fault: {{type: kill_node, target: master, for: 5s}}
  - fault: {{type: freeze_node, target: master, for: 100ms}}
"""
    with runs(binaries) as run:
        run.ends(run.start("role", script), "passed", "freeze_node node-")


def launched_pool_needs_no_first_node(binaries, _):
    """Faults reach the other nodes while the first is dead, and a fault can follow the end of another at once."""
    script = HEAD + """stage: {{nodes: 3, distances: metro, pool: {{durability: quorum}}}}
workload: {{rate: 2/s}}
steps:
  - fault: {{type: freeze_node, target: node-2, for: 200ms}}
    expect: [{{event: node_down, never_within: 200ms}}]
  - fault: {{type: drain_node, target: node-2, for: 500ms}}
  - fault: {{type: drain_node, target: node-2, for: 500ms}}
  - {{at: 6s, fault: {{type: kill_node, target: node-1, for: 12s}}, expect: [{{event: node_up, within: 40s}}]}}
  - {{at: 15s, fault: {{type: kill_actor, target: controller}}, expect: [{{event: child_ended, within: 2s}}]}}
"""
    with runs(binaries) as run:
        run.ends(run.start("first", script), "passed")
        hits = [each["hits"] for each in run.told("first")["faults"]]
        expect(hits == [["node-2"]] * 3 + [["node-1"], ["cluster/pools/placement/controller"]], f"struck: {hits}")


if __name__ == "__main__":
    check("chaos_runner", (bad_scripts, killed_runner, asked_to_end, others_node, nothing_stays, right_link,
                           a_push_ends_with_its_runner, a_push_ends_with_its_node, a_short_fault_leaves_a_long_one,
                           a_role_that_nobody_has_is_waited_for, launched_pool_needs_no_first_node))
