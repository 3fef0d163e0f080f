#!/usr/bin/env python3
"""The examples of the heartbeat library as one group: its master is killed, and then the next one stands still.

    heartbeat_api.py STANDBY LIBRARY_FOLDER c|python
"""
import os
import pathlib
import signal
import subprocess
import sys
import tempfile

from real_cluster import ROOT, free_ports
from real_processes import expect, wait_for


class group:
    def __init__(self, folder, in_c, libraries, language):
        self.folder = folder
        in_python = [sys.executable, ROOT / "docs/examples/heartbeat/standby.py"]
        self.programs = {"a": [in_c], "b": in_python if language == "python" else [in_c], "c": [in_c]}
        self.addresses = {name: f"127.0.0.1:{port}" for name, port in zip("abc", free_ports(3))}
        self.environment = {**os.environ, "LD_LIBRARY_PATH": libraries}
        self.running = {}

    def start(self, name):
        words = [word for each in sorted("abc", key=name.__ne__) for word in (each, self.addresses[each])]
        with open(self.folder / name, "w") as out:
            self.running[name] = subprocess.Popen([*self.programs[name], self.folder / "secret", *words],
                                                  stdin=subprocess.PIPE, stdout=out, stderr=out, env=self.environment)

    def said(self, name):
        return (self.folder / name).read_text()

    def wait(self, name, line):
        wait_for(f"{name} says '{line}'", lambda: line in self.said(name))


def play(three):
    (three.folder / "secret").write_bytes(b"short")
    three.start("b")
    three.wait("b", "a secret has 16 to 4096 bytes")
    (three.folder / "secret").write_bytes(os.urandom(32))
    for name in "abc":
        three.start(name)
        three.wait(name, "master")
    three.wait("a", "taking over in term 1")
    three.wait("b", "term 1: master online")
    tasks = pathlib.Path(f"/proc/{three.running['a'].pid}/task").glob("*/status")
    expect(sum("SigBlk:\t0000" in each.read_text() for each in tasks) == 1, "the library's threads take signals")
    three.running["a"].kill()
    three.wait("b", "taking over in term 2")
    three.start("a")
    three.wait("a", "term 2: master online")
    three.running["b"].send_signal(signal.SIGSTOP)
    three.wait("a", "taking over in term 3")
    three.running["b"].send_signal(signal.SIGCONT)
    expect("taking over" not in three.said("c"), "two took it for their turn")
    for name, each in three.running.items():
        each.stdin.close()
        expect(each.wait(20) == 0, three.said(name))


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as own:
        everybody = group(pathlib.Path(own), *sys.argv[1:])
        try:
            play(everybody)
        finally:
            for left in everybody.running.values():
                left.kill()
