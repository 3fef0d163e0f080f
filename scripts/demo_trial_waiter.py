"""Lets the processes beside the local trial sleep until something happens to its nodes."""
import contextlib
import os
import re
import select
import socket
import time
from collections.abc import Mapping, Sequence

from demo_trial_folder import Member

STEP_SECONDS = 0.2
SETTLING_SECONDS = 6  # what an event begins may end without one, as the start of a pool does
SLEEP_SECONDS_MAX = 10  # for what is tried again after a back-off
REQUEST = b"GET /api/v1/events?follow=true&limit=1 HTTP/1.1\r\nHost: localhost\r\n\r\n"
NEWS = re.compile(rb'"kind":"(?!order_|fill_)')


class Waiter:
    """Follows the events of the first of the nodes that it is given."""

    def __init__(self) -> None:
        self.events: socket.socket | None = None
        self.stir()

    def stir(self) -> None:
        """The next waits are short."""
        self.settled_at = time.monotonic() + SETTLING_SECONDS

    def wait(self, nodes: Sequence[Member], pids: Sequence[int] = (), watched: Mapping[int, int] | None = None) -> None:
        """Also ends when a node or one of `pids` ends, or a descriptor of `watched` has the events that it maps to."""
        if time.monotonic() < self.settled_at or not self._follow(nodes):
            self._poll(watched or {}, STEP_SECONDS)
            return
        assert self.events
        with contextlib.ExitStack() as opened:
            ends = {}
            for pid in (*pids, *(node.pid for node in nodes)):
                try:
                    ends[descriptor := os.pidfd_open(pid)] = select.POLLIN
                except ProcessLookupError:
                    return self.stir()
                opened.callback(os.close, descriptor)
            deadline = time.monotonic() + SLEEP_SECONDS_MAX
            stream = self.events.fileno()
            while (ready := self._poll({**ends, **(watched or {}), stream: select.POLLIN},
                                       deadline - time.monotonic())) == {stream}:
                if self._has_news():
                    return self.stir()
            if ready & ends.keys():
                self.stir()

    @staticmethod
    def _poll(watched: Mapping[int, int], seconds: float) -> set[int]:
        poll = select.poll()
        for descriptor, events in watched.items():
            poll.register(descriptor, events)
        return {descriptor for descriptor, _ in poll.poll(max(seconds, 0) * 1000)}

    def _follow(self, nodes: Sequence[Member]) -> bool:
        if self.events is None and nodes:
            self.events = socket.socket(socket.AF_UNIX)
            try:
                self.events.connect(nodes[0].socket)
                self.events.sendall(REQUEST)
            except OSError:
                self._close()
        return self.events is not None

    def _has_news(self) -> bool:
        received = b""
        with contextlib.suppress(OSError):
            received = self.events.recv(1 << 20) if self.events else b""
        if not received:
            self._close()
        return not received or bool(NEWS.search(received))

    def _close(self) -> None:
        if self.events:
            self.events.close()
        self.events = None
