#!/usr/bin/env python3
"""Where a node keeps its state and its counter when nobody tells it, and what outlives its process."""
import contextlib
import json
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile

from real_processes import PATIENCE_SECONDS, check, expect, wait_for

CONFIG = """apiVersion: caf-node/v1
kind: Node
node: {{name: desk, io_threads: 1}}
control: {{port: 0, socket: "{folder}/node.sock"}}
exchanges:
  - name: deribit
    venue: deribit
    url: {{host: 127.0.0.1, port: {port}, tls: false}}
    auth: {{client_id: sim-key, client_secret: {{from: env, name: SIM_SECRET}}}}
    connections: [{{name: alpha}}]
"""
BID = "order place --id bid alpha buy 10 BTC-PERPETUAL --price 1000"
NOBODY = 65534
UNCONFIRMED, PUT_BACK = "no counter confirms", "it is behind its counter"


class User:
    """Has a home folder and a runtime folder, and starts a node with no flag for either."""

    def __init__(self, binaries, market):
        self.binaries, self.process = binaries, None
        self.temporary = tempfile.TemporaryDirectory(prefix="state-")
        self.folder = pathlib.Path(self.temporary.name)
        self.home, self.runtime, self.log = self.folder / "home", self.folder / "run", self.folder / "log"
        self.home.mkdir()
        self.runtime.mkdir(0o700)
        self.state = self.home / ".local/state/caf-node/desk"
        self.variables = {name: os.environ[name] for name in ("PATH", "LD_LIBRARY_PATH") if name in os.environ}
        self.variables.update(HOME=str(self.home), XDG_RUNTIME_DIR=str(self.runtime), SIM_SECRET="sim-secret")
        (self.folder / "node.yaml").write_text(CONFIG.format(folder=self.folder, port=market.port))

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.kill()
        self.temporary.cleanup()

    def environment(self, changes):
        return {name: str(value) for name, value in {**self.variables, **changes}.items() if value is not None}

    def run(self, program, *words, **changes):
        done = subprocess.run([self.binaries.resolve() / program, *words], env=self.environment(changes), text=True,
                              cwd=self.folder, capture_output=True, timeout=PATIENCE_SECONDS)
        return done.returncode, done.stdout + done.stderr

    def ask(self, line):
        return self.run("cafctl", "--addr", self.folder / "node.sock", *line.split())

    def do(self, line):
        wait_for(f"`{line}` succeeds", lambda: self.ask(line)[0] == 0)

    def status(self):
        return json.loads(self.ask("status -o json")[1])

    def start(self, *flags, **changes):
        """Kills the node that runs. Gives the log of the new node's start."""
        self.kill()
        with self.log.open("w") as log:
            self.process = subprocess.Popen([self.binaries.resolve() / "caf-node", "--config", "node.yaml", *flags],
                                            cwd=self.folder, env=self.environment(changes), stdout=log, stderr=log)
        wait_for("the node is up", lambda: "the node is up" in self.log.read_text() or self.process.poll() is not None)
        expect(self.process.poll() is None, self.log.read_text())
        return self.log.read_text()

    def stop(self):
        self.process.terminate()
        expect(self.process.wait(PATIENCE_SECONDS) == 0, self.log.read_text())

    def kill(self):
        if self.process:
            self.process.kill()
            self.process.wait()

    def counters(self):
        return list(self.folder.rglob("counter"))

    def is_refused(self, code, words, *flags, **changes):
        ended, said = self.run("caf-node", "--config", "node.yaml", *flags, **changes)
        expect(ended == code and words in said, f"it ends with {ended}: {said}")


def a_halt_and_an_id_outlive_a_restart(binaries, market):
    with User(binaries, market) as user:
        for flag in ("--check-config", "--print-config"):
            expect(user.run("caf-node", "--config", "node.yaml", flag)[0] == 0, f"{flag} fails")
        expect(not list(user.home.iterdir()), "a command that only prints has made a folder")
        user.start()
        expect((user.home / ".local").stat().st_mode & 0o777 == 0o700, "others can enter the new folders")
        user.do(BID)
        user.do("halt --all --reason incident")
        user.is_refused(75, f"{user.state}/orders is in use by process {user.process.pid}", "--control-socket", "off")
        user.start()
        expect(user.status()["halts"], "the halt is gone")
        expect("another order" in user.ask(BID.replace("1000", "2000"))[1], "the ID is free again")
        user.do("backup save saved")
        user.stop()
        shutil.rmtree(user.home / ".local")
        code, said = user.run("cafctl", "backup", "restore", "saved")
        expect(code == 0 and (user.state / "orders").is_dir(), said)
        user.start(XDG_STATE_HOME=user.folder / "other")
        expect((user.folder / "other/caf-node/desk/orders").is_dir(), "XDG_STATE_HOME is ignored")


def a_node_that_has_lost_its_state_starts_halted(binaries, market):
    with User(binaries, market) as user:
        user.start()
        user.do(BID)
        user.stop()
        shutil.rmtree(user.state)
        user.start()
        expect("lost its earlier state" in json.dumps(user.status()["halts"]), "it trades without its limits")
        user.do("resume --all")
        user.start()
        expect(not user.status()["halts"], "the halt has come back")


def a_push_that_cannot_be_stored_is_refused(binaries, market):
    with User(binaries, market) as user:
        (user.state / "config.db").mkdir(parents=True)
        user.start()
        (user.folder / "next.yaml").write_text((user.folder / "node.yaml").read_text() + "drain_timeout: 7s\n")
        code, said = user.ask("config apply next.yaml")
        expect(code != 0 and "a restart would undo this" in " ".join(said.split()), said)
        (user.folder / "next.yaml").replace(user.folder / "node.yaml")
        user.process.send_signal(signal.SIGHUP)
        wait_for("the file is taken", lambda: "drain_timeout: 7s" in user.ask("config show")[1])


def a_node_without_a_home_does_not_start(binaries, market):
    with User(binaries, market) as user:
        user.is_refused(78, "$HOME names no folder: name a folder with --state", HOME=None, XDG_STATE_HOME="relative")
        user.is_refused(78, "/gone is not there", HOME=user.folder / "gone")
        (user.home / ".local").touch()  # root can write to a read-only folder, but not below a file
        user.is_refused(78, f"the state cannot be kept in {user.state}: cannot make the folder")
        for home, cause in (None, "$HOME names no folder"), (user.home, f"{user.home}/.local is no folder"):
            user.is_refused(0, cause, "--check-config", HOME=home)
        user.is_refused(0, f"{user.folder}/gone is no folder", "--check-config", "--state", "gone/state")
        with contextlib.suppress(OSError):  # only root can
            os.chown(user.home, NOBODY, NOBODY)
        if user.home.stat().st_uid != os.geteuid():
            user.is_refused(78, "belongs to another user")


def a_copy_of_the_disk_is_noticed_and_its_alarm_stays(binaries, market):
    with User(binaries, market) as user:
        user.start()
        user.do(BID)
        user.kill()
        shutil.copytree(user.home, user.folder / "copy")
        user.start()
        user.do("order cancel bid")
        user.kill()
        shutil.rmtree(user.home)
        (user.folder / "copy").rename(user.home)
        expect(PUT_BACK in user.start(), "the copy is not noticed")
        wait_for("the alarm", lambda: "rollback" in user.status())
        raised = user.status()["rollback"]["last"]
        user.do("limit set --pool alpha --max-rate 9")  # its answer waits for the disk, so the alarm is there too
        expect(PUT_BACK not in user.start(), "the copy is noticed twice")
        shown = user.status()["rollback"]["last"]
        expect((shown["at"], shown["cause"]) == (raised["at"], raised["cause"]), f"{raised} has become {shown}")
        wait_for("the lost order is given up", lambda: "bid" not in user.ask("order ls")[1])
        user.do("alarm ack")
        user.stop()
        user.start()
        expect("rollback" not in user.status(), "an alarm that was acknowledged is back")


def a_state_has_one_counter_wherever_it_was_left(binaries, market):
    with User(binaries, market) as user:
        def is_confirmed(folder, *flags, **changes):
            said = user.start(*flags, **changes)
            expect(UNCONFIRMED not in said and PUT_BACK not in said, said)
            expect([folder in each.parents for each in user.counters()] == [True], f"{user.counters()}, not {folder}")
        beside, service = user.state.with_name("desk-counter"), user.folder / "service"
        user.start("--counter", beside)  # where 0.4.0 has it
        user.do(BID)
        is_confirmed(user.runtime)
        service.mkdir(0o700)
        is_confirmed(service, RUNTIME_DIRECTORY=service)
        user.kill()
        shutil.rmtree(service)  # a reboot
        said = user.start()
        expect(UNCONFIRMED in said and PUT_BACK not in said and not user.status()["halts"], said)


def no_counter_is_taken_from_a_folder_of_others(binaries, market):
    with User(binaries, market) as user:
        (user.folder / "planted").mkdir(0o700)
        (user.runtime / "caf-node").symlink_to(user.folder / "planted")
        expect("caf-node is not a private folder" in user.start() and not user.counters(), "a link was followed")


def counters_of_states_that_are_gone_do_not_pile_up(binaries, market):
    with User(binaries, market) as user:
        counters = user.runtime / "caf-node/counters"
        for number in range(65):
            (counters / str(number)).mkdir(0o700, parents=True)
            (counters / f"{number}/state").write_text(f"{user.home}/{'gone/' * (number != 0)}state")
        user.start()
        expect(sorted(each.name[:4] for each in counters.iterdir()) == ["0", "desk"], str(list(counters.iterdir())))


if __name__ == "__main__":
    check("state_folder", [a_halt_and_an_id_outlive_a_restart, a_node_without_a_home_does_not_start,
                           a_push_that_cannot_be_stored_is_refused, a_copy_of_the_disk_is_noticed_and_its_alarm_stays,
                           a_state_has_one_counter_wherever_it_was_left, no_counter_is_taken_from_a_folder_of_others,
                           counters_of_states_that_are_gone_do_not_pile_up,
                           a_node_that_has_lost_its_state_starts_halted])
