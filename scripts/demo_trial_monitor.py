"""The process beside each node of the local trial. It reports to the node's terminal, and keeps the simulator up."""
import contextlib
import os
import select
import signal
import time
from typing import Any

import demo_config
import demo_parts
import demo_paths
import regions
from demo_trial_folder import Member, TrialFolder, replace_text, try_lock
from demo_trial_waiter import STEP_SECONDS, Waiter

VOTERS = 3
RETRY_SECONDS_MAX = 10
EXPLAIN_AFTER_SECONDS = 5  # an election is no news
LINK_VALID_MS = 24 * 3600 * 1000
EVENTS = "kind=restart_completed,intensity_exceeded&limit=100"


def write_line(text: str) -> None:
    """A closed output stops neither the node nor the simulator."""
    with contextlib.suppress(OSError):
        os.write(1, f"{text}\n".encode(errors="replace"))


class Backoff:
    """The pause between tries doubles, and is short again after a quiet time."""

    def __init__(self) -> None:
        self.pause, self.due = STEP_SECONDS, 0.0

    def allows(self, now: float) -> bool:
        if now < self.due:
            return False
        self.pause = STEP_SECONDS if now - self.due > RETRY_SECONDS_MAX else min(2 * self.pause, RETRY_SECONDS_MAX)
        self.due = now + self.pause
        return True


class Simulator:
    """It is a child of the monitor that holds its lock, and ends with that monitor. Another monitor then takes over."""

    def __init__(self, folder: TrialFolder) -> None:
        self.folder = folder
        self.lock = os.open(folder.simulator_lock, os.O_RDONLY)
        self.part: demo_parts.Part | None = None
        self.backoff = Backoff()
        self.is_announced = False

    def keep_running(self) -> None:
        if self.part and not self.part.ended():
            self._announce(self.part)
        elif try_lock(self.lock) and self.backoff.allows(time.monotonic()):
            if self.part and not self.is_announced:
                cause = self._log(self.part).strip().rpartition("\n")[2]
                replace_text(self.folder.simulator_status, f"waiting for the simulator, which cannot start: {cause}")
            command = self.folder.exchange().command(self.folder.binaries, *self.folder.simulator_ports())
            command += ["--control-token-file", str(self.folder.simulator_token), "--private"]
            self.part = demo_parts.Part("exchange-sim", command, demo_paths.fresh_log(self.folder.path, "exchange-sim"))
            self.is_announced = False

    def pids(self) -> list[int]:
        return [self.part.process.pid] if self.part and not self.part.ended() else []

    def close(self) -> None:
        if self.part:
            self.part.stop()
        os.close(self.lock)

    @staticmethod
    def _log(part: demo_parts.Part) -> str:
        return part.log.read_text(errors="replace") if part.log else ""

    def _announce(self, part: demo_parts.Part) -> None:
        if not self.is_announced and "\ncontrol " in self._log(part):
            status = self.folder.simulator_status
            how = "was started again, with no orders and no positions" if status.exists() else "runs"
            replace_text(status, f"the simulator (pid {part.process.pid}) {how}")
            self.is_announced = True


class Reporter:
    """Prints a line for each change that the node sees."""

    def __init__(self, folder: TrialFolder, member: Member) -> None:
        self.folder, self.member = folder, member
        self.program = demo_paths.typed(folder.binaries / "caf-node")
        self.printed: dict[str, str] = {}  # by topic
        self.last_event = 0
        self.explain_at = time.monotonic() + EXPLAIN_AFTER_SECONDS
        self.publishing = Backoff()

    def step(self) -> None:
        nodes = self._get("nodes").get("nodes", [])
        if not nodes or any(each["self"] and each["state"] == "left" for each in nodes):
            return
        if "map" not in self.printed:
            link = demo_parts.ask_node(self.member.socket, "POST", "ui/links", {"valid_ms": LINK_VALID_MS}) or {}
            self._report("map", f"the map is at {link['url']}" if "url" in link else "")
        with contextlib.suppress(FileNotFoundError):
            self._report("simulator", self.folder.simulator_status.read_text(encoding="utf-8"))
        for each in nodes:
            topic = f"node {each['name']}"
            if not each["self"] and (topic in self.printed or each["state"] == "up"):  # it is unreachable until linked
                state = "has left" if each["state"] == "left" else f"is {each['state']}"
                self._report(topic, f"{each['name']} {state}")
        master = self._get("master")
        if master.get("master"):
            self.explain_at = time.monotonic() + EXPLAIN_AFTER_SECONDS
            self._report("master", f"{master['master']} is master")
            self._report_cluster(is_master=master["role"] == "MASTER")
        elif "why_not" in master:
            self._report("master", self._awaited(master))
        for event in self._get(f"events?{EVENTS}&since={self.last_event}").get("events", []):
            self.last_event = event["seq"]
            self._print(f"{event['subject']}: {event['cause']}")

    def _awaited(self, master: dict[str, Any]) -> str:
        members, running = self.folder.members(), self.folder.running()
        wanted = [each.region for each in members if each not in running]
        if not master["log"]["id"] and (missing := VOTERS - len(running)) > 0:
            self.explain_at = time.monotonic() + EXPLAIN_AFTER_SECONDS
            wanted += [each for each in regions.REGIONS if all(each != other.region for other in members)]
            what = "1 more node; in another terminal" if missing == 1 else f"{missing} more nodes; in other terminals"
            return f"waiting for {what}, run{self._commands(wanted[:missing])}"
        if time.monotonic() < self.explain_at:
            return ""
        self.explain_at = time.monotonic() + EXPLAIN_AFTER_SECONDS
        if wanted:
            return f"waiting for stopped nodes, to elect a master; run{self._commands(wanted)}"
        return f"waiting for a master: {master['why_not']}"

    def _commands(self, wanted: list[str]) -> str:
        return "".join(f"\n              {self.program} --region {region}" for region in wanted)

    def _report_cluster(self, is_master: bool) -> None:
        config = self._get("cluster/config")
        if demo_config.is_unconfigured(config):
            if is_master and self.publishing.allows(time.monotonic()):
                why_not = demo_config.publish(self.folder.binaries, self.member.socket, self.folder.cluster_file)
                self._report("config", why_not and f"waiting for the cluster's first configuration: {why_not}")
        elif config.get("state") in ("committed", "stable"):
            self._report("config", f"the cluster runs version {config['version']} of its configuration")
        if "config" in self.printed:  # whoever reads "healthy" may push at once
            for pool in self._get("pools").get("pools", []):
                self._report(f"pool {pool['name']}", f"pool {pool['name']} is {pool['state']}")

    def _get(self, route: str) -> dict[str, Any]:
        return demo_parts.ask_node(self.member.socket, "GET", route) or {}

    def _report(self, topic: str, text: str) -> None:
        if text and self.printed.get(topic) != text:
            self.printed[topic] = text
            self._print(text)

    def _print(self, text: str) -> None:
        if self.member in self.folder.running():  # or the terminal is the shell's again
            plain = "".join(each if each.isprintable() or each == "\n" else "?" for each in text)
            write_line(f"{time.strftime('%H:%M:%S')}    {plain}")


def release_terminal() -> None:
    """Whoever reads the node's output waits for its end."""
    nowhere = os.open(os.devnull, os.O_RDWR)
    for descriptor in range(3):
        os.dup2(nowhere, descriptor)
    os.close(nowhere)


def run(folder: TrialFolder, member: Member) -> None:
    reporter, waiter, has_terminal = Reporter(folder, member), Waiter(), os.isatty(1)
    with contextlib.closing(Simulator(folder)) as simulator:
        while member in folder.running():
            if has_terminal and not os.isatty(1):  # its window was closed, and to a node SIGHUP only means "reload"
                has_terminal = False
                os.kill(member.pid, signal.SIGTERM)
            simulator.keep_running()
            reporter.step()
            waiter.wait([member], simulator.pids(), {1: select.POLLHUP} if has_terminal else {})
        release_terminal()
        while simulator.part and (others := folder.running()):
            simulator.keep_running()
            waiter.wait(others, simulator.pids())
    folder.tidy()
