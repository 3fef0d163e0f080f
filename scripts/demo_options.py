"""The command line of `caf-node demo`, and its unattended runs."""
import argparse
import os
import pathlib
import signal
import subprocess
import sys
from typing import Any

import demo_paths

SMOKE_SCRIPTS = ("smoke", "lose-a-node", "lose-the-master", "pool-smoke")
TIMED_SCRIPTS = {"soak": "random faults on one node", "orders": "kill a node again and again under orders",
                 "pool-soak": "random faults on a pool"}
# What would point the demo's programs at a real node, its state or its service manager.
FOREIGN_VARIABLES = ("CAF_", "NODE_REGION", "NODE_ADDRESS", "HEARTBEAT_", "STATE_DIRECTORY", "RUNTIME_DIRECTORY",
                     "NOTIFY_SOCKET", "WATCHDOG_", "ETCD_")


def minutes(text: str) -> str:
    if not float(text) > 0:
        raise ValueError(text)
    return text


def node_count(text: str) -> int:
    if not text.isdecimal() or not 1 <= int(text) <= 15:
        raise argparse.ArgumentTypeError(f"{text!r} is not a number from 1 to 15")
    return int(text)


def read_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="caf-node demo", description="Runs a cluster against simulators of four exchanges on this machine, "
        "with order flow, an example strategy and the map, until Ctrl-C.")
    parser.add_argument("--bin", required=True, type=pathlib.Path, help=argparse.SUPPRESS)
    parser.add_argument("--libexec", type=pathlib.Path, help=argparse.SUPPRESS)
    parser.add_argument("--trial", help=argparse.SUPPRESS)  # a region, which caf-node has checked
    parser.add_argument("--trial-venue", default="", help=argparse.SUPPRESS)  # empty: that of the running trial
    parser.add_argument("--dir", type=pathlib.Path, metavar="FOLDER",
                        help="The folder for state and logs; by default caf-node-demo-UID in the temporary folder")
    parser.add_argument("--seed", type=int, default=1, metavar="N", help="The random seed of the simulated markets")
    parser.add_argument("--etcd", action="store_true", help="Keep the cluster's log in an etcd that the demo starts")
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--nodes", type=node_count, metavar="N",
                      help="The number of nodes, 1 to 15, spread over three regions; by default 3")
    mode.add_argument("--smoke", action="store_true",
                      help="Unattended: inject faults, and exit with 0 if the nodes recover from all")
    mode.add_argument("--bad-day", action="store_true",
                      help="Unattended: stop orders fail in an outage; exit with 0 if all positions close in time")
    for name, what in TIMED_SCRIPTS.items():
        mode.add_argument(f"--{name}", dest=name, type=minutes, metavar="MINUTES", help=f"Unattended: {what}")
    words = sys.argv[1:]
    own = words.index("--maker") if "--maker" in words else len(words)  # what follows is for `caf-node maker`
    arguments = parser.parse_args(words[:own])
    arguments.maker = words[own + 1:] if own < len(words) else None
    if arguments.etcd and chaos_runs(arguments):
        parser.error("--etcd is for the interactive demo")
    arguments.nodes = arguments.nodes or 3
    return arguments


def drop_foreign_variables() -> None:
    for name in [each for each in os.environ if each.startswith(FOREIGN_VARIABLES)]:
        del os.environ[name]


def chaos_runs(arguments: argparse.Namespace) -> list[list[str]]:
    """The arguments of each `caf-chaos run` that was asked for; none for the interactive demo."""
    if arguments.smoke:
        return [[str(demo_paths.CHAOS / f"{name}.yaml")] for name in SMOKE_SCRIPTS]
    return [[str(demo_paths.CHAOS / f"{name}.yaml"), "--for", f"{length}m"]
            for name in TIMED_SCRIPTS if (length := getattr(arguments, name))]


def play(program: pathlib.Path, runs: list[list[str]]) -> int:
    """The exit code of the first run that fails. A signal is passed on, so that the runner ends its processes."""
    caught: list[int] = []
    for words in runs:
        with subprocess.Popen([str(program), "run", *words]) as runner:
            def forward(number: int, _frame: Any) -> None:
                caught.append(number)
                runner.send_signal(number)
            for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
                signal.signal(number, forward)
        if runner.returncode != 0:
            return runner.returncode if runner.returncode > 0 else 128 - runner.returncode
        if caught:
            return 128 + caught[0]
    return 0
