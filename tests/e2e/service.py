#!/usr/bin/env python3
"""A real node under a service manager: what it sends to NOTIFY_SOCKET, and its port for health probes."""
import contextlib
import http.client
import os
import pathlib
import select
import signal
import socket
import tempfile
import time
from unittest import mock

from real_cluster import free_ports
from real_processes import CONFIG, PATIENCE_SECONDS, check, expect, failed, node, wait_for

WATCHDOG_SECONDS = 0.4


class Manager:
    """The other end of NOTIFY_SOCKET."""

    def __init__(self, address):
        self.socket = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
        self.socket.bind(address.replace("@", "\0", 1))
        self.heard = []

    def next(self, seconds):
        if not select.select([self.socket], [], [], max(seconds, 0))[0]:
            return None
        self.heard.append(dict(line.split("=", 1) for line in self.socket.recv(4096).decode().splitlines()))
        return self.heard[-1]

    def hears(self, name, value="1", within=PATIENCE_SECONDS):
        deadline = time.monotonic() + within
        while message := self.next(deadline - time.monotonic()):
            if message.get(name) == value:
                return message
        return None

    def wait(self, name, value="1"):
        if message := self.hears(name, value):
            return message
        raise failed(f"no {name}={value} after {self.heard[-5:]}")


@contextlib.contextmanager
def managed(binaries, market, address=None, **variables):
    with tempfile.TemporaryDirectory(prefix="service-") as folder:
        address = address or str(pathlib.Path(folder, "notify"))
        manager = Manager(address)
        with mock.patch.dict(os.environ, NOTIFY_SOCKET=address, WATCHDOG_USEC=str(int(WATCHDOG_SECONDS * 1e6)),
                             **variables):
            started = node(binaries, market.port, "--allow-chaos")
        with contextlib.closing(manager.socket), started:
            yield manager, started


def tells_ready_reloading_and_stopping(binaries, market):
    with managed(binaries, market) as (manager, running):
        expect(manager.next(PATIENCE_SECONDS) == {"READY": "1"}, f"it began with {manager.heard}")
        manager.wait("STATUS", "ok")
        before = time.monotonic_ns() // 1000
        running.process.send_signal(signal.SIGHUP)
        stamp = int(manager.wait("RELOADING")["MONOTONIC_USEC"])
        expect(before <= stamp <= time.monotonic_ns() // 1000, f"{stamp} is not the monotonic clock, {before}")
        manager.wait("READY")
        running.process.terminate()
        stopping = manager.wait("STOPPING")
        expect(int(stopping["EXTEND_TIMEOUT_USEC"]) > 5e6, f"{stopping} does not cover drain_timeout and 2 s")
        expect(running.process.wait(PATIENCE_SECONDS) == 0, "it did not end cleanly")


def watchdog_stops_while_the_root_supervisor_hangs(binaries, market):
    with managed(binaries, market, f"@caf-node-test-{os.getpid()}") as (manager, running):
        manager.wait("WATCHDOG")
        running.begin("freeze_actor", "tokyo", for_ms=60_000, lease_ms=60_000)
        while manager.next(0):
            pass
        manager.hears("WATCHDOG", within=WATCHDOG_SECONDS)  # a probe that had passed it already
        expect(not manager.hears("WATCHDOG", within=3 * WATCHDOG_SECONDS), "the watchdog was fed past a frozen root")
        expect(running.ask("GET", "/livez")[0] == 200, "the control thread hangs too")
        expect(running.ask("DELETE", "/api/v1/chaos/faults?run=test")[0] == 200, "the fault could not be ended")
        manager.wait("WATCHDOG")


def watchdog_of_another_process_is_not_fed(binaries, market):
    with managed(binaries, market, WATCHDOG_PID=str(os.getpid())) as (manager, _):
        manager.wait("STATUS", "ok")
        manager.hears("WATCHDOG", within=2 * WATCHDOG_SECONDS)
        expect(not any("WATCHDOG" in each for each in manager.heard), f"it sent {manager.heard}")


def runs_although_the_manager_is_gone(binaries, market):
    for address in ("/nonexistent/notify", "relative"):
        with mock.patch.dict(os.environ, NOTIFY_SOCKET=address):
            started = node(binaries, market.port)
        with started:
            expect(started.stop() == 0 and "service manager" in started.log(), f"{address}: {started.log()}")


def probe(port, path, method="GET", **headers):
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE_SECONDS)) as connection:
        connection.request(method, path, headers={"Host": "pod-7.example:8080", **headers})
        answer = connection.getresponse()
        return answer.status, answer.read().decode()


def health_port_tells_only_the_verdict(binaries, market):
    port, = free_ports(1)
    with node(binaries, market.port, "--health-port", str(port), "--allow-chaos") as running:
        for path in ("/livez", "/readyz", "/readyz?verbose"):
            expect(probe(port, path) == (200, '{"status":"ok"}'), f"{path}: {probe(port, path)}")
        expect(probe(port, "/readyz", "HEAD") == (200, ""), "HEAD is not answered")
        expect(probe(port, "/livez", **{"X-Caf-Relay": "other"})[0] == 200, "a header reached the control API")
        for path in ("/", "/metrics", "/api/v1/status", "/healthz/role"):
            expect(probe(port, path)[0] == 404, f"{path} is served")
        expect(probe(port, "/livez", "POST")[0] == 405, "POST is taken")
        with contextlib.ExitStack() as idle:
            for _ in range(30):
                idle.enter_context(socket.create_connection(("127.0.0.1", port)))
            expect(probe(port, "/livez")[0] == 200, "idle clients keep a probe out")

        second = node(binaries, market.port, "--health-port", str(port))
        try:
            expect(second.process.wait(PATIENCE_SECONDS) == 75, "a taken port is not a temporary failure")
        finally:
            second.__exit__()
        expect(running.stop() == 0, "it did not end cleanly")


def health_port_says_when_the_node_is_not_ready(binaries, market):
    """Alone in a cluster of three, it cannot catch up with the log."""
    port, own, absent = free_ports(3)
    pool = "      - {name: quotes, account: pooled, count: 1, pool: {durability: quorum},\n" \
           "         auth: {client_id: sim-key-1, client_secret: {from: env, name: CHAOS_SECRET}}}\n"
    with mock.patch("real_processes.CONFIG", CONFIG + pool.replace("{", "{{").replace("}", "}}")):
        lonely = node(binaries, market.port, "--health-port", str(port), "--insecure-dev", "--cluster-port", str(own),
                      "--seed", f"127.0.0.1:{absent}")
    try:
        wait_for("the node is up", lambda: "the node is up" in lonely.log())
        expect(probe(port, "/readyz") == (503, '{"status":"not_ready"}'), f"it said {probe(port, '/readyz')}")
        expect(probe(port, "/livez")[0] == 200, "it is not live")
    finally:
        lonely.__exit__()


if __name__ == "__main__":
    check("service", [tells_ready_reloading_and_stopping, watchdog_stops_while_the_root_supervisor_hangs,
                      watchdog_of_another_process_is_not_fed, runs_although_the_manager_is_gone,
                      health_port_tells_only_the_verdict, health_port_says_when_the_node_is_not_ready])
