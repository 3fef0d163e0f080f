#!/usr/bin/env python3
"""`cafctl topology` and spinning threads on real nodes, of which two are far from the exchange."""
import contextlib
import os
import socket
import subprocess
import threading
import time

from master import ends_with, says
from pools import pooled
from real_cluster import ALL, FRANKFURT, SINGAPORE, TOKYO
from real_processes import check, exchange, expect, wait_for

DELAY = 0.02


def pass_on(source, target):
    with contextlib.suppress(OSError):
        while data := source.recv(65536):
            time.sleep(DELAY)
            target.sendall(data)
    with contextlib.suppress(OSError):
        target.shutdown(socket.SHUT_RDWR)


def far_port(port):
    """A port from which `port` is reached with DELAY each way."""
    listener = socket.create_server(("127.0.0.1", 0))

    def serve():
        with contextlib.suppress(OSError):
            while True:
                ends = listener.accept()[0], socket.create_connection(("127.0.0.1", port))
                for pair in (ends, ends[::-1]):
                    threading.Thread(target=pass_on, args=pair, daemon=True).start()

    threading.Thread(target=serve, daemon=True).start()
    return listener.getsockname()[1]


def plan_and_apply(binaries, _):
    with exchange(binaries) as market, pooled(binaries, market) as one:
        rules = ("balance: regions", "lost_after: 1s\n          rebalance: false\n          predict: off\n"
                 "          balance: none")
        one.write("near.yaml", rules)
        one.write("far.yaml", rules, (str(market.port), str(far_port(market.port))))
        for name in ALL:
            one.start(name, "near.yaml" if name == FRANKFURT else "far.yaml")
        says(one, TOKYO, "pool ls", "healthy")
        says(one, TOKYO, "pool show quotes", "predict   off")
        for name in one.where(TOKYO):
            wait_for(f"{name} moves", lambda name=name: one.ask(TOKYO, "conn", "move", name, TOKYO)[0] == 0)
        one.place(TOKYO, "rests", "quotes-1")
        one.place(TOKYO, "bound", "quotes-2", more="--price 50000 --after-loss cancel")
        book = one.book()
        says(one, SINGAPORE, "topology plan", "would fall", f"move quotes-1 from {TOKYO} to {FRANKFURT}", "4 -> 1",
             "Note: quotes-2 stays", "no longer under cancel-on-disconnect")
        ends_with(one, SINGAPORE, f"--node {TOKYO} topology apply", 2, "--node")
        expect(set(one.where(TOKYO).values()) == {TOKYO}, "a plan moves nothing")
        ends_with(one, SINGAPORE, "topology apply", 0)
        wanted = {"quotes-1": FRANKFURT, "quotes-2": TOKYO, "quotes-3": FRANKFURT, "quotes-4": FRANKFURT}
        expect(one.where(SINGAPORE) == wanted, "all have moved but the one whose order would be cancelled")
        expect(one.book() == book, "the orders keep their places")
        expect(all(each["action"] != "move" for each in one.json(SINGAPORE, "topology plan")["steps"]), "it is done")
        one.processes[SINGAPORE].terminate()
        wait_for("no plan without a voter", lambda: "is not heard" in one.ask(TOKYO, "topology", "apply")[1])


def spinning_leaves_a_core(binaries, _):
    with exchange(binaries) as market, pooled(binaries, market) as one:
        one.write("spin.yaml", ("kind: Node", "kind: Node\nnode: {io_wait: spin}"))
        core = min(os.sched_getaffinity(0))
        done = subprocess.run(one.command(TOKYO, config=one.plan.folder / "spin.yaml"), capture_output=True, text=True,
                              timeout=20, preexec_fn=lambda: os.sched_setaffinity(0, {core}))
        expect(done.returncode == 78 and "leaves one free" in done.stderr, f"one core is too few: {done.stderr}")
        done = subprocess.run([*done.args, "--check-config"], capture_output=True, text=True, timeout=20,
                              preexec_fn=lambda: os.sched_setaffinity(0, {core}))
        expect("leaves one free" in done.stderr, f"the check warns of it: {done.stderr}")


if __name__ == "__main__":
    check("topology", [plan_and_apply, spinning_leaves_a_core])
