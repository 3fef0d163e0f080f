#!/usr/bin/env python3
"""`caf-node --region` with no file and no variable, and cafctl with no address."""
import contextlib
import json
import os
import pathlib
import re
import signal
import socket
import subprocess
import sys
import tempfile
import time

from real_processes import PATIENCE_SECONDS, check, expect, failed, wait_for

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "scripts"))
from demo_trial_folder import can_hold_trial  # noqa: E402
from demo_trial_monitor import Backoff  # noqa: E402

REGIONS = ("tokyo", "singapore", "frankfurt")
HEALTHY = "pool quotes is healthy"
NOBODY = 65534


class Terminal:
    def __init__(self, process, file):
        self.process, self.file = process, file

    def output(self):
        return self.file.read_text()

    def says(self, pattern):
        try:
            return wait_for(pattern, lambda: re.search(pattern, self.output(), re.S))
        except failed:
            raise failed(f"'{pattern}' is not in:\n{self.output()}") from None

    def simulator(self):
        return int(self.says(r".*the simulator \(pid (\d+)\)")[1])

    def stop(self, how=signal.SIGINT):
        """As a terminal does: the signal goes to the whole group."""
        if self.process.poll() is None:
            os.killpg(self.process.pid, how)
        return self.process.wait(PATIENCE_SECONDS)


class Trial:
    """One user's terminals."""

    def __init__(self, binaries, user=None):
        self.binaries, self.user, self.terminals = binaries, user, []
        self.temporary = tempfile.TemporaryDirectory(prefix="trial-")
        self.folder = pathlib.Path(self.temporary.name)
        self.state = self.folder / "caf-node/trial/run"
        self.environment = {"XDG_RUNTIME_DIR": str(self.folder), "XDG_STATE_HOME": str(self.folder / "states")}
        self.environment.update({name: os.environ[name] for name in ("LD_LIBRARY_PATH",) if name in os.environ})
        if user:
            os.chown(self.folder, user, user)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        for each in self.terminals:
            each.stop(signal.SIGKILL)
        with self.temporary:
            wait_for("nothing of the trial runs", lambda: not self.processes())

    def processes(self):
        """All that the terminals have started stay in their folder."""
        found = []
        for each in pathlib.Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                if (each / "cwd").readlink() == self.folder.resolve():
                    found.append(int(each.name))
        return found

    def run(self, command, output=None, **variables):
        file = self.folder / f"terminal-{len(self.terminals)}"
        with file.open("w") as opened:
            process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output or opened, stderr=opened,
                                       cwd=self.folder, env={**self.environment, **variables}, user=self.user,
                                       start_new_session=True)
        self.terminals.append(Terminal(process, file))
        return self.terminals[-1]

    def start(self, region, *flags, **more):
        return self.run([self.binaries / "caf-node", "--region", region, *flags], **more)

    def start_cluster(self, regions=REGIONS):
        """All at the same instant."""
        nodes = [self.start(each) for each in regions]
        for each in nodes:
            each.says(HEALTHY)
        return nodes

    def cafctl(self, *words, code=0):
        done = self.run([self.binaries / "cafctl", *words])
        ended = done.process.wait(PATIENCE_SECONDS)
        expect(code in (None, ended), f"cafctl {words} ended with {ended}: {done.output()}")
        return done.output()

    def nodes(self):
        listed = json.loads(self.cafctl("node", "ls", "-o", "json", code=None))
        return {each["name"]: each for each in listed.get("nodes", [])}

    def port_of_simulator(self):
        return json.loads((self.state / "simulator.json").read_text())[0]


def occupy(port):
    with contextlib.suppress(OSError):
        return socket.create_server(("127.0.0.1", port))
    return None


def three_commands_are_a_cluster(binaries, _):
    with Trial(binaries) as trial:
        said = trial.cafctl("--addr", trial.folder / "none.sock", "sup", "kill", "order_gate", code=2)
        expect("cannot tell whether" in said and "none.sock" in said, said)
        first = trial.start("singapore")
        first.says(r"local trial.*real hosts.*the map is at http://127.*2 more nodes.*tokyo\n.*frankfurt\n")
        second = trial.start("Tokyo")
        second.says(r"waiting for 1 more node.*--region frankfurt\n")
        began = time.monotonic()
        third = trial.start("frankfurt")
        third.says(HEALTHY)
        print(f"the pool is healthy {time.monotonic() - began:.1f} s after the third command")
        expect(time.monotonic() - began < 5, "that is too late")
        expect(f"pid {third.process.pid}" in trial.cafctl("status", code=None), "the process is not the node")
        expect(trial.cafctl("config", "status", "--cluster").count("synced") == 3, "it has no cluster configuration")
        for typed in ("tokyo", "tokio-1"):
            said = trial.cafctl("--node", typed, "sup", "tree", code=5)
            expect("did you mean 'tokyo-1'" in said, said)
        expect("a single node" in trial.cafctl("log", "recover", code=2), "cafctl chose a node to recover")
        expect("local trial" in trial.cafctl("order", "cancel", "--all"), "a cancel does not say where it goes")
        trial.cafctl("log", "put", "user/mark", "1")

        simulator, port = first.simulator(), int(trial.nodes()["singapore-1"]["address"].split(":")[1])
        first.stop(signal.SIGKILL)
        with wait_for("its port is taken", lambda: occupy(port)):
            first = trial.start("singapore")
            first.says(rf"^singapore-1 .*{HEALTHY}")
        expect(first.simulator() == simulator and simulator in trial.processes(), "the simulator ended with a node")
        expect(trial.cafctl("--addr", "singapore-1", "log", "get", "user/mark").strip() == "1", "the log is another")

        third.process.send_signal(signal.SIGSTOP)
        expect(trial.nodes()["singapore-1"]["self"], "cafctl did not pass over a frozen node")
        third.process.send_signal(signal.SIGCONT)
        expect([each.stop() for each in (first, second, third)] == [0, 0, 0], "Ctrl-C did not end the nodes well")
        wait_for("the simulator ends with the last node", lambda: not trial.processes())
        expect(not trial.state.exists() and not list(trial.folder.glob("caf-node/*.sock*")), "something is left")


def a_trial_that_was_killed_starts_empty(binaries, _):
    with Trial(binaries) as trial:
        trial.start_cluster()
        for with_monitors in (False, True):
            trial.cafctl("log", "put", "user/mark", "1")
            for pid in trial.processes() if with_monitors else []:
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGKILL)
            for each in trial.terminals:
                each.stop(signal.SIGKILL)
            trial.start_cluster()
            trial.cafctl("log", "get", "user/mark", code=5)


def a_region_twice_and_a_fourth_node(binaries, _):
    with Trial(binaries) as trial:
        nodes = trial.start_cluster(("tokyo", "tokyo", "x" * 32))
        expect(sum("already has tokyo-1" in each.output() for each in nodes) == 1, "the second in Tokyo is not told")
        trial.start("eu-west-2").says(HEALTHY)
        expect(set(trial.nodes()) == {"tokyo-1", "tokyo-2", "x" * 30 + "-1", "eu-west-2-1"}, f"{set(trial.nodes())}")
        file = trial.state / "members.json"
        members = json.loads(file.read_text())
        members += [{**members[0], "name": f"stopped-{number}"} for number in range(11)]
        (trial.state / "full").write_text(json.dumps(members))
        (trial.state / "full").replace(file)
        trial.start("osaka").says("it has 15 nodes")


def the_simulator_comes_back(binaries, _):
    with Trial(binaries) as trial:
        node, *_ = trial.start_cluster()
        simulator = node.simulator()
        monitor = int(re.search(r"PPid:\s+(\d+)", pathlib.Path(f"/proc/{simulator}/status").read_text())[1])
        os.kill(monitor, signal.SIGSTOP)
        os.kill(simulator, signal.SIGKILL)
        with wait_for("its port is taken", lambda: occupy(trial.port_of_simulator())):
            os.kill(monitor, signal.SIGCONT)
            node.says("waiting for the simulator, which cannot start: .*in use")
        node.says(f"was started again.*{HEALTHY}")
        os.kill(monitor, signal.SIGKILL)
        wait_for("another node's monitor takes it over",
                 lambda: any(each.output().count("was started again") == 2 for each in trial.terminals))


def retries_slow_down(*_):
    backoff = Backoff()
    tries = [second for second in range(100) if backoff.allows(1000 + second)]
    expect(tries[1] == 1 and tries[-1] - tries[-2] == 10, f"it tries at {tries}")
    expect(backoff.allows(2000) and backoff.allows(2001), "it stays slow after a quiet time")


def a_closed_terminal_stops_its_node(binaries, _):
    with Trial(binaries) as trial:
        window, output = os.openpty()
        node = trial.start("tokyo", output=output)
        os.close(output)
        with open(window, encoding="utf-8") as lines:
            next(each for each in lines if "waiting for" in each)
        expect(node.process.wait(PATIENCE_SECONDS) == 0, f"it did not stop well: {node.output()}")


def two_users_have_two_trials(binaries, _):
    """Only root can be another user, and only where that user can reach the programs. Else the folders differ."""
    is_open = all(each.stat().st_mode & 1 for each in (*binaries.parents, *pathlib.Path(__file__).resolve().parents))
    with Trial(binaries) as mine, Trial(binaries, NOBODY if os.geteuid() == 0 and is_open else None) as theirs:
        mine.start("tokyo").simulator()
        theirs.start_cluster()
        expect(set(mine.nodes()) == {"tokyo-1"} and len(theirs.nodes()) == 3, "the trials are mixed")
        expect(mine.state.parent.stat().st_mode & 0o077 == 0, "others can enter the trial's folder")
        host, port = (mine.folder / "caf-node/trial.tokyo-1.sock.exchange").read_text().split()[0].split(":")
        login = "/api/v2/public/auth?grant_type=client_credentials&client_id=sim-key-1&client_secret=sim-secret-1"
        control_port = mine.terminals[0].says(r"the map is at http://[\d.]+:(\d+)")[1]
        for where, target, refusal in ((port, "/status", b" 401 "), (control_port, "/api/v1/orders", b" 401 "),
                                       (mine.port_of_simulator(), login, b"invalid_credentials")):
            with socket.create_connection((host, int(where))) as stranger:
                stranger.sendall(f"GET {target} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n".encode())
                expect(refusal in stranger.makefile("rb").read(), f"a stranger may ask for {target}")


def other_calls_are_no_trial(binaries, market):
    with Trial(binaries) as trial:
        def refused(words, *arguments, **variables):
            node = trial.start(*arguments, **variables)
            expect(node.process.wait(PATIENCE_SECONDS) == 78 and not trial.state.exists(), node.output())
            node.says(words)
        for flags in (["--state", "state"], ["--name", "a"], ["--insecure-dev"]):
            refused(f"=sim-key .* without {flags[0]}", "tokyo", *flags)
        for name in ("CAF_DERIBIT_CLIENT_ID", "CAF_NODE_CONFIG", "CAF_NODE_CONFG", "NOTIFY_SOCKET"):
            refused(rf"without \${name}", "tokyo", **{name: ""})
        example = (pathlib.Path(__file__).resolve().parents[2] / "conf/node.yaml").read_text()
        (trial.folder / "node.yaml").write_text(example.replace("9443", str(market.port)))
        refused("CAF_DERIBIT_CLIENT_ID is not set", "tokyo", "--config", "node.yaml")
        for region in ("../tokyo", "st.gallen", "cluster", "egress"):
            refused("region", region)
        (trial.folder / "caf-node").mkdir(mode=0o700, exist_ok=True)
        trial.state.parent.symlink_to(trial.folder)
        refused("not a private folder", "tokyo")
        trial.state.parent.unlink()

        flags = ("--config", "node.yaml", "--name", "tokyo-1", "--control-port")
        key = {"CAF_DERIBIT_CLIENT_ID": "sim-key", "CAF_DERIBIT_CLIENT_SECRET": "sim-secret"}
        trial.start("tokyo", *flags, str(market.port), "--state", "first", **key).says("in use; --control-port")
        trial.start("tokyo", *flags, "0", "--state", "second", "--insecure-dev", "--cluster-port", str(market.port),
                    **key).says("in use; --cluster-port")
        trial.start("tokyo").says("waiting for 2 more")
        real = trial.start("tokyo", *flags, "0", **key)
        real.says("the node is up")
        for address in ("tokyo-1", trial.folder / "caf-node/tokyo-1.sock"):
            said = trial.cafctl("--addr", address, "status", code=None)
            expect(f"pid {real.process.pid}" in said, f"the trial has taken {address}: {said}")
        trial.start("singapore").says("export CAF_ADDR=.*waiting for 1 more")
        expect("one cluster" in trial.cafctl("node", "ls", code=2), "cafctl chose between a trial and another node")


def each_venue_has_a_trial(binaries, _):
    for venue in ("bybit", "okx", "binance"):
        with Trial(binaries) as trial:
            trial.start("New York", "--venue", venue).says(f"new-york-1 .* --venue {venue} --addr")
            other = trial.start("tokyo", "--venue", "deribit")
            expect(other.process.wait(PATIENCE_SECONDS) == 78 and "leave --venue out" in other.output(), other.output())
            trial.start_cluster(("tokyo", "eu_central"))
            expect(set(trial.nodes()) == {"new-york-1", "tokyo-1", "eu-central-1"}, f"it has {trial.nodes()}")
            trial.run([binaries / "caf-node", "maker"], PATH=os.environ["PATH"]).says("a copy has started")
            wait_for(f"the maker quotes at {venue}", lambda: trial.cafctl("order", "ls").count(" open") >= 2)
            wait_for("prices arrive", lambda: re.search(r"prices +\S+ +live", trial.cafctl("conn", "ls")))
            script = trial.folder / "orders.yaml"
            script.write_text("{apiVersion: caf-node/v1, kind: Chaos, name: orders, workload: {rate: 2/s}, "
                              "steps: [{wait: 2s}]}")
            trial.run([binaries / "caf-chaos", "run", script, "--venue", venue, "--addr"]).says("Passed")


def pushed_settings_go_on_to_hosts(binaries, _):
    init = ("cluster", "init", "desk", "--from-trial", "a,tokyo,10.0.0.7", "b,paris,10.0.0.8")
    with Trial(binaries) as trial:
        expect("no local trial" in trial.cafctl(*init, code=3), "a missing trial is not named")
        trial.start("tokyo", "--venue", "okx").says("waiting for 2 more")
        trial.start_cluster(REGIONS[1:])
        trial.cafctl("config", "set", "--cluster", "restart.intensity=10", "supervisors.cluster/pools.period=2m",
                     "pool.durability=quorum", "connections.prices.channels=[trades.BTC-USDT-SWAP]")
        said = trial.cafctl(*init)
        expect(re.search(r"Left out.*: exchanges.okx.connections.prices\n", said) and "direct" not in said, said)
        text = (trial.folder / "desk/cluster.yaml").read_text()
        for wanted in ("intensity: 10", "period: 2m", "durability: quorum", "count: 2", "/etc/caf-node/okx.secret"):
            expect(wanted in text, f"{wanted} is not in:\n{text}")
        expect(not re.search(r"127\.0|sim-key|prices|POOL_SECRET", text), f"the simulator is still in:\n{text}")
        trial.cafctl("config", "validate", "desk/cluster.yaml")


def an_unfit_runtime_folder_is_passed_over(*_):
    with tempfile.TemporaryDirectory(prefix="trial-") as name:
        folder = pathlib.Path(name)
        (long := folder / ("x" * 80)).mkdir(mode=0o700)
        expect(can_hold_trial(folder) and not can_hold_trial(long), "the length of a socket's path is misjudged")
        folder.chmod(0o777)
        expect(not can_hold_trial(folder), "a folder that is open to all is taken")


if __name__ == "__main__":
    check("local_trial", [three_commands_are_a_cluster, a_trial_that_was_killed_starts_empty,
                          a_region_twice_and_a_fourth_node, the_simulator_comes_back, retries_slow_down,
                          a_closed_terminal_stops_its_node, two_users_have_two_trials, other_calls_are_no_trial,
                          an_unfit_runtime_folder_is_passed_over, each_venue_has_a_trial,
                          pushed_settings_go_on_to_hosts])
