"""`caf-node maker`: offers a strategy at each node of the local trial, as `cafctl program serve` would on each host."""
import argparse
import os
import pathlib
import select
import selectors
import signal
import subprocess
import sys
import time

import demo_cluster
import demo_options
import demo_parts
import demo_paths
from demo_trial_folder import Member, TrialError, TrialFolder, try_lock
from demo_trial_waiter import Waiter

KEY = "maker"
LINE_BYTES_MAX = 65_536


def read_command(words: list[str]) -> list[str]:
    parser = argparse.ArgumentParser(
        prog="caf-node maker", description=f"Runs a strategy as the program `{KEY}` of the local trial, with a copy at "
        "each node, until Ctrl-C.")
    parser.add_argument("command", nargs="*", metavar="COMMAND",
                        help="Your own strategy, after `--`; by default the example market maker")
    return parser.parse_args(words).command


def await_key(folder: TrialFolder, waiter: Waiter) -> pathlib.Path:
    """Gives the file of the key's secret, which lasts as long as the trial."""
    secret, said = folder.run / f"{KEY}.secret", ""
    while True:
        if not (members := folder.running()):
            raise TrialError("the trial has ended")
        pools = (demo_parts.ask_node(members[0].socket, "GET", "pools") or {}).get("pools")
        if pools:
            break
        if not said:
            demo_parts.say(said := "waiting for the trial's pool, which needs three nodes")
        waiter.wait(members)
    keys = (demo_parts.ask_node(members[0].socket, "GET", "strategies") or {}).get("keys", [])
    made_ms = next((key["created_ms"] for key in keys if key["name"] == KEY and not key.get("revoked")), None)
    if made_ms is None:
        secret.unlink(missing_ok=True)
        made = subprocess.run([folder.binaries / "cafctl", "--addr", members[0].socket, "key", "create", KEY,
                               "--exclusive", "--secret-file", secret], capture_output=True, text=True, check=False)
        if made.returncode != 0:
            raise TrialError(made.stderr.strip().removeprefix("cafctl: "))
    elif not secret.exists() or secret.stat().st_mtime + 1 < made_ms / 1000:
        raise TrialError(f"this command has not made the trial's key {KEY}; run `cafctl key revoke {KEY}` first")
    return secret


class Runners:
    """One for each node that has run. Their lines are printed with the name of that node."""

    def __init__(self, folder: TrialFolder, secret: pathlib.Path, command: list[str]) -> None:
        self.folder, self.secret, self.command = folder, secret, command
        self.processes: dict[tuple[str, int], subprocess.Popen[bytes]] = {}  # by node and port
        self.outputs = selectors.EpollSelector()

    def start(self, member: Member) -> None:
        if (member.name, member.gateway_port) in self.processes:
            return
        paths = [str(demo_paths.CLIENT), *filter(None, [os.environ.get("PYTHONPATH")])]
        process = self.processes[member.name, member.gateway_port] = subprocess.Popen(
            demo_cluster.runner_command(self.folder.binaries, KEY, self.secret, member.gateway_port, self.command),
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
            env={**os.environ, **demo_cluster.CLIENT_ENVIRONMENT, "PYTHONPATH": os.pathsep.join(paths)},
            preexec_fn=lambda: demo_parts.prepare_child(own_session=True))
        if process.stdout:
            self.outputs.register(process.stdout, selectors.EVENT_READ, (member.name, bytearray()))

    def pids(self) -> list[int]:
        return [process.pid for process in self.processes.values() if process.poll() is None]

    def print_output(self, seconds: float | None) -> None:
        for ready, _ in self.outputs.select(seconds):
            node, unprinted = ready.data
            if not (more := os.read(ready.fd, LINE_BYTES_MAX)):
                self.outputs.unregister(ready.fileobj)
            *lines, rest = (unprinted + more).split(b"\n")
            unprinted[:] = rest[-LINE_BYTES_MAX:]
            for line in lines:
                text = line.decode(errors="replace").removeprefix(f"cafctl: program {KEY}: ")
                demo_parts.say(f"{time.strftime('%H:%M:%S')} {node:<12} {text}")

    def failure(self) -> int:
        return next((code for process in self.processes.values() if (code := process.poll() or 0) > 0), 0)

    def stop(self) -> None:
        for process in self.processes.values():
            process.terminate()
        while self.outputs.get_map():
            self.print_output(None)


def serve(binaries: pathlib.Path, words: list[str]) -> int:
    command, folder, waiter = read_command(words), TrialFolder(binaries), Waiter()
    demo_options.drop_foreign_variables()
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.default_int_handler)
    runners = None
    try:
        if not folder.running():
            raise TrialError("no local trial runs; start it with `caf-node --region tokyo`")
        if not try_lock(os.open(folder.run / f"{KEY}.runners", os.O_RDONLY | os.O_CREAT, 0o600)):
            raise TrialError("`caf-node maker` runs already; stop that one first")
        command = command or demo_cluster.maker_command(folder.exchange().instrument, *demo_cluster.MAKER_OPTIONS)
        runners = Runners(folder, await_key(folder, waiter), command)
        cafctl = demo_paths.typed(binaries / "cafctl")
        demo_parts.say(f"look        {cafctl} program ls;  {cafctl} order ls\n"
                       f"break       {cafctl} sup kill programs/{KEY} --node HOLDER, or kill -9 that node\n"
                       "stop        Ctrl-C\n")
        while (members := folder.running()) and not runners.failure():
            for member in members:
                runners.start(member)
            waiter.wait(members, runners.pids(), {runners.outputs.fileno(): select.POLLIN})
            runners.print_output(0)
        return runners.failure()
    except KeyboardInterrupt:
        return 0
    except (TrialError, OSError) as error:
        print(f"caf-node: {error}", file=sys.stderr)
        return os.EX_TEMPFAIL
    finally:
        signal.signal(signal.SIGINT, signal.SIG_DFL)
        if runners:
            runners.stop()
