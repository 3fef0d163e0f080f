"""The programs that the launcher runs, their ports and logs, and the lines that it prints."""
import ctypes
import functools
import http.client
import json
import os
import pathlib
import signal
import socket
import subprocess
import sys
from collections.abc import Sequence
from typing import Any

import demo_paths

STOP_SECONDS = 20
LOG_TAIL_LINES = 15
PR_SET_PDEATHSIG = 1


def say(text: str = "") -> None:
    print(text, flush=True)


def complain(text: object) -> None:
    print(f"demo: {text}", file=sys.stderr, flush=True)


def is_free(port: int, address: str = "127.0.0.1") -> bool:
    """For UDP too, which a node's heartbeats need."""
    with socket.socket() as tcp, socket.socket(type=socket.SOCK_DGRAM) as udp:
        tcp.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            tcp.bind((address, port))
            udp.bind((address, port))
        except OSError:
            return False
        return True


def ask_node(path: str | pathlib.Path, method: str, route: str, body: dict[str, Any] | None = None,
             seconds: float = 2) -> dict[str, Any] | None:
    """The response at a node's control socket, which may be an error; none if there was no response."""
    connection = http.client.HTTPConnection("localhost")
    try:
        connection.sock = socket.socket(socket.AF_UNIX)
        connection.sock.settimeout(seconds)
        connection.sock.connect(str(path))
        connection.request(method, f"/api/v1/{route}", None if body is None else json.dumps(body),
                           {"Content-Type": "application/json"})
        return json.load(connection.getresponse())
    except (OSError, ValueError, http.client.HTTPException):
        return None
    finally:
        connection.close()


def prepare_child(own_session: bool) -> None:
    """What a child needs before it becomes its program: our signals as usual, and an end when we are gone."""
    signal.pthread_sigmask(signal.SIG_SETMASK, [])
    if own_session:
        os.setsid()  # Ctrl-C reaches us only; we stop the parts in order
    ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, signal.SIGTERM)


class Part:
    """One program that runs beside us."""

    def __init__(self, name: str, command: Sequence[str | pathlib.Path], log: pathlib.Path | None = None,
                 environment: dict[str, str] | None = None) -> None:
        self.name = name
        self.log = log
        self.is_asked = False
        self.back_at: float | None = None  # of a node that was killed
        self.again = lambda: Part(name, command, log, environment)
        output = open(log, "ab") if log else None
        self.process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output, stderr=output,
                                        env={**os.environ, **(environment or {})},
                                        preexec_fn=functools.partial(prepare_child, own_session=log is not None))
        if output:
            output.close()

    def ended(self) -> bool:
        return self.process.poll() is not None

    def ask_to_stop(self) -> None:
        """Once: a node that is asked twice does not wait for anything."""
        if not self.ended() and not self.is_asked:
            self.process.terminate()
        self.is_asked = True

    def stop(self) -> bool:
        """Asks it to end, and ends it if it does not. Whether it ended by itself."""
        self.ask_to_stop()
        try:
            self.process.wait(STOP_SECONDS)
            return True
        except subprocess.TimeoutExpired:
            complain(f"{self.name} did not stop within {STOP_SECONDS} s and was killed")
            self.process.kill()
            self.process.wait()
            return False

    def tell_end(self) -> None:
        complain(f"{self.name} ended with {self.process.returncode}")
        if self.log:
            lines = self.log.read_text(errors="replace").splitlines()[-LOG_TAIL_LINES:]
            print("\n".join(f"    {line}" for line in lines), file=sys.stderr)
            complain(f"the whole log: {demo_paths.shown(self.log)}")
