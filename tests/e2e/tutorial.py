#!/usr/bin/env python3
"""Runs the commands of docs/start/tutorial.md on the real programs, and compares what they print with the page.

    tutorial.py FOLDER_OF_PROGRAMS
"""
import contextlib
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile

from real_cluster import ROOT
from real_processes import PATIENCE_SECONDS, expect, failed, wait_for

PAGE = ROOT / "docs/start/tutorial.md"
ELIDED = "..."
TRY_AGAIN = "nothing was sent; try again"
DEMO_ORDERS = 12
BARE_COMMAND = re.compile(r"(cafctl|caf-\w+|exchange-sim|cmake|export|python3|sudo|systemctl) |CAF_\w+=")
CHANGES_SOMETHING = re.compile(r"kill |cafctl (halt|resume) |cafctl \w+ (move|place|edit|cancel)\b")
# What differs from run to run, and what stands for it on both sides of a comparison.
VARYING = [
    (r"\d{4}-\d\d-\d\d [\d:.]+", "TIME"),
    (r"(quotes-\d)\.\w+\.\w+\.\w+\.(\w+)\.\w+", r"\1.ATTEMPT-\2"),
    (r"\b1\d{6}\b", "EXCHANGE-ID"),
    (r"\b[\d.]+ms\b|\([\d.]+ ms\)", "DURATION"),
    (r"\b(HEDGE|STANDBY)\b", "FOLLOWER"),
    (r"^(quotes-\d) [a-z]+-1\b", r"\1 NODE"),
]


def blocks_of(page, language=""):
    return [text for named, text in re.findall(r"^```(\w*)\n(.*?)^```", page, flags=re.M | re.S) if named == language]


def steps_of(page):
    """Each command of the page, with the lines shown below it. A block without prompts shows no output."""
    steps = []
    for block in blocks_of(page.replace("\\\n", "")):
        if BARE_COMMAND.match(block):
            steps += [(command, []) for command in block.splitlines()]
        for step in re.split(r"^\$ ", block, flags=re.M)[1:]:
            command, *shown = step.splitlines()
            steps.append((command, shown))
    return steps


def normalized(lines):
    for line in filter(None, (" ".join(each.split()) for each in lines)):
        for pattern, instead in VARYING:
            line = re.sub(pattern, instead, line)
        yield line


def matches(shown, printed):
    """`...` stands for any lines where it is alone, and for any text within a line. Nothing shown: anything goes."""
    pattern = "".join(r"(?:.*\n)*" if line == ELIDED else ".*".join(map(re.escape, line.split(ELIDED))) + r"\n"
                      for line in normalized(shown or [ELIDED]))
    return re.fullmatch(pattern, "".join(f"{line}\n" for line in normalized(printed.splitlines()))) is not None


class terminal:
    """The reader's second terminal: it remembers what was exported."""

    def __init__(self, folder, environment):
        self.folder, self.environment = folder, environment
        self.exports = []
        self.printed = ""
        self.seconds_max = PATIENCE_SECONDS  # for one command

    def shows(self, command, shown):
        done = subprocess.run(["bash", "-ec", "\n".join([*self.exports, command])], cwd=self.folder, text=True,
                              env=self.environment, stdin=subprocess.DEVNULL, capture_output=True,
                              timeout=self.seconds_max, check=False)
        self.printed = f"{done.stdout}{done.stderr}(exit code {done.returncode})"
        return done.returncode == 0 and matches(shown, done.stdout)

    def follow(self, command, shown, once=False):
        """A command that only looks is repeated until it agrees, since a reader is slower than this test."""
        try:
            if once or CHANGES_SOMETHING.match(command):
                verdict = wait_for("the rate budget allows it", lambda: (
                    "agrees" if self.shows(command, shown) else "" if TRY_AGAIN in self.printed else "differs"))
                expect(verdict == "agrees", "it differs")
            else:
                wait_for("it agrees", lambda: self.shows(command, shown))
        except failed:
            raise failed("\n".join([f"$ {command}", "the page shows:", *shown, "it printed:", self.printed])) from None
        if command.startswith("export "):
            self.exports.append(command)
        print(f"ok: {command}", flush=True)


def checkout_in(folder, binaries):
    """A built checkout with its own var/, and an environment in which cafctl reaches only its nodes."""
    for part in ("scripts", "conf", "clients"):
        shutil.copytree(ROOT / part, folder / part)
    (folder / "build/release").mkdir(parents=True)
    (folder / "build/release/bin").symlink_to(binaries)
    inherited = {name: os.environ[name] for name in ("PATH", "LD_LIBRARY_PATH") if name in os.environ}
    return {**inherited, "CAFNODE_BIN": str(binaries), "XDG_RUNTIME_DIR": str(folder)}


@contextlib.contextmanager
def running_demo(folder, environment, is_checkout):
    """Starts the demo as the tutorial says, and gives the second terminal."""
    page = PAGE.read_text(encoding="utf-8")
    (start, _), export, *_ = steps_of(page)
    if not is_checkout:
        start = re.search(r"With the package, run `(.*?)`", page)[1]
    reader = terminal(folder, {**environment, "CAF_ADDR": str(folder / "caf-node/tokyo-1.sock")})
    with subprocess.Popen(["bash", "-c", f"exec {start}"], cwd=folder, env=environment) as launcher:
        try:
            if is_checkout:
                reader.follow(*export)
            reader.follow("cafctl order ls | grep -c 'demo-.* open'", [str(DEMO_ORDERS)])
            yield reader
        finally:
            launcher.send_signal(signal.SIGINT)
    expect(launcher.returncode == 0, f"{start} ended with {launcher.returncode} after Ctrl-C")


def check_cluster_config(reader):
    """The demo has a cluster configuration, in which one changed number touches nothing else."""
    reader.follow("cafctl config status --cluster | grep -c synced", ["3"])
    reader.follow("cafctl config show --cluster | sed 's/burst: 50/burst: 49/' > changed.yaml", [])
    reader.follow("cafctl config plan changed.yaml --cluster", [], once=True)
    expect("rate.matching.burst" in reader.printed and not re.search(r"-/\+|url|warning", reader.printed),
           f"the plan for one number is:\n{reader.printed}")


def follow_page(folder, environment, is_checkout):
    _, _, *steps = steps_of(PAGE.read_text(encoding="utf-8"))
    expect(any(command.startswith("kill -9") for command, _ in steps), "the page kills no node")
    with running_demo(folder, environment, is_checkout) as reader:
        reader.follow("cafctl --addr frankfurt-1 status", ["frankfurt-1 region frankfurt ...", ELIDED])
        check_cluster_config(reader)
        for step in steps:
            reader.follow(*step)


def main():
    with tempfile.TemporaryDirectory(prefix="tutorial-") as folder:
        try:
            environment = checkout_in(pathlib.Path(folder), pathlib.Path(sys.argv[1]).resolve())
            follow_page(pathlib.Path(folder), environment, True)
        except failed as why:
            sys.exit(f"tutorial: {why}")


if __name__ == "__main__":
    main()
