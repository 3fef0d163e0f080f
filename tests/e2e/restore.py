#!/usr/bin/env python3
"""What strategies and operators meet after a state was restored from a backup, or put back from a copy."""
import http.client
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile
from unittest import mock

from gateway_rig import BTC, Socket, check_async, eventually, signed, trading_nodes
from master import ends_with, says
from real_cluster import TOKYO
from real_processes import expect, node, wait_for

BUY = {"instrument": BTC, "side": "buy", "price": 50_000}


async def refusal(socket, name, amount):
    """Why the order is refused, once the connection would take one."""
    while True:
        answer = await socket.ask("order.place", BUY | {"id": name, "amount": amount})
        expect("error" in answer, f"the order was taken: {answer}")
        if (reason := answer["error"]["data"]["reason"]) not in ("over_budget", "not_live"):
            return reason


async def restore_halted(binaries, is_alone):
    with trading_nodes(binaries, is_alone) as nodes:
        folder = nodes.plan.folder
        secrets = {name: nodes.key(name, "--max-position 40") for name in ("long", "short", "leaked", "broken")}

        async def login(name):
            return await Socket.open(nodes.url(), name, secrets[name], session="one", lease_ms=30_000)
        nodes.ctl(f"backup save {folder}/saved")
        for name, side, amount in ("long", "buy", 30), ("short", "sell", 10):
            await (await login(name)).place("a", None, amount, side, type="market")
        await eventually("both have traded", lambda: nodes.ask(TOKYO, "fills")[1].count(BTC) >= 2)
        lose_state(nodes)
        restore = f"backup restore {folder}/saved --state {folder / TOKYO}"
        if not is_alone:
            (folder / "single.yaml").write_text("apiVersion: caf-node/v1\nkind: Node\nexchanges: []\n")
            ends_with(nodes, TOKYO, f"{restore} --config {folder}/single.yaml", 6, "is of a single node")
            expect(not (folder / TOKYO).exists(), "nothing was written")
        ends_with(nodes, TOKYO, restore, 0, "resume --all")
        for name in nodes.names:
            nodes.start(name)
        nodes.wait_until_ready()
        for name in nodes.names:
            says(nodes, name, "status", "restored from a backup")
        long = await login("long")
        expect(await refusal(long, "b", 10) == "halted", "nothing trades before the resume")
        nodes.ctl("key revoke leaked")
        nodes.ctl("halt --key broken")
        nodes.ctl("resume --all")
        expect(await refusal(await login("broken"), "f", 10) == "halted", "a halt from before the resume holds")
        answer = await (await Socket.open(nodes.url())).ask("login", signed("leaked", secrets["leaked"]))
        expect("error" in answer, f"a key that was revoked before the resume logs in: {answer}")
        expect(await refusal(long, "c", 20) == "limit_position", "the key's fill since the backup counts")
        await long.place("d")  # the other key's does not
        await (await login("short")).place("e", amount=50)
        if not is_alone:
            nodes.kill(TOKYO)
            nodes.is_alone = True
            nodes.start(TOKYO)
            log = folder / f"{TOKYO}.log"
            await eventually("a single node warns", lambda: "holds a cluster's log" in log.read_text())


async def one_node_is_restored_halted(binaries):
    await restore_halted(binaries, True)


async def a_cluster_is_restored_halted(binaries):
    await restore_halted(binaries, False)


async def only_the_latest_state_restores(binaries):
    with (tempfile.TemporaryDirectory() as runtime, mock.patch.dict(os.environ, XDG_RUNTIME_DIR=runtime),
          trading_nodes(binaries, True) as nodes):
        state, copy = (nodes.plan.folder / (TOKYO + end) for end in ("", ".copy"))

        def place(name):
            line = f"order place --id {name} quotes buy 10 {BTC} --price 50000"
            wait_for("it is placed", lambda: nodes.ask(TOKYO, *line.split())[0] == 0)

        def crash():
            nodes.kill(TOKYO)
            wait_for("cancel-on-disconnect", lambda: not nodes.book())

        def stays_lost(name, why):
            nodes.start(TOKYO)
            says(nodes, TOKYO, f"order show {name}", why)
            expect(not nodes.book(), "it was placed again")
        place("a")
        crash()
        nodes.start(TOKYO)
        wait_for("an ordinary crash restores it", nodes.book)
        crash()
        shutil.copytree(state, copy)
        nodes.tell_exchange("/faults", type="refuse_upgrade")  # so it has no trace of the cancel
        nodes.start(TOKYO)
        says(nodes, TOKYO, "order show a", BTC)
        status, said = nodes.call(TOKYO, "DELETE", "/api/v1/orders?id=a&timeout_ms=1000")
        expect(status in (200, 202), f"the cancel is not acknowledged: {said}")
        crash()
        node.answer_of(http.client.HTTPConnection(nodes.market.control, timeout=5), "DELETE", "/faults", None)
        shutil.rmtree(state)
        copy.rename(state)
        stays_lost("a", "a copy of the state")
        alarms = nodes.call(TOKYO, "GET", "/api/v1/events?kind=order_alarm")[1]
        expect("behind its counter" in alarms, f"no alarm tells of the copy: {alarms}")
        ends_with(nodes, TOKYO, "status", 0, "revoked keys, limits, halts, cancels")
        says(nodes, TOKYO, f"order place quotes buy 10 {BTC} --price 50000", "halted (the state was put back")
        nodes.ctl("resume --all")
        nodes.ctl("alarm ack")
        expect("put back" not in nodes.ask(TOKYO, "status")[1], "the status still has the alarm")
        place("b")
        crash()
        shutil.rmtree(f"{runtime}/caf-node")  # as a reboot does
        stays_lost("b", "no counter confirmed")
        crash()
        done = subprocess.run([binaries / "caf-node", "--config", nodes.plan.folder / f"{TOKYO}.yaml", "--state", state,
                               "--counter", state / "in"], capture_output=True, text=True, timeout=30)
        expect(done.returncode == 78 and "inside the state folder" in done.stderr, done.stderr)


async def only_the_latest_log_restores(binaries):
    with (tempfile.TemporaryDirectory() as runtime, mock.patch.dict(os.environ, XDG_RUNTIME_DIR=runtime),
          trading_nodes(binaries) as nodes):
        folder = nodes.plan.folder

        def place(name):
            line = f"order place --id {name} quotes-1 buy 10 {BTC} --price 50000"
            wait_for("it is placed", lambda: nodes.ask(TOKYO, *line.split())[0] == 0)

        def crash():
            for name in nodes.names:
                nodes.processes[name].send_signal(signal.SIGSTOP)  # so that none takes over
            for name in nodes.names:
                nodes.kill(name)
            wait_for("cancel-on-disconnect", lambda: not nodes.book())

        def start():
            for name in nodes.names:
                nodes.start(name)

        def stays_lost(name, why):
            start()
            says(nodes, TOKYO, f"order show {name}", why)
            expect(not nodes.book(), "it was placed again")
        place("a")
        crash()
        start()
        wait_for("a crash of all nodes restores it", nodes.book)

        nodes.wait_until_ready()
        owner = next(row["node"] for row in nodes.ctl("pool show quotes")["connections"] if row["name"] == "quotes-1")
        for name in set(nodes.names) - {owner}:
            nodes.kill(name)
            shutil.rmtree(next(pathlib.Path(runtime).glob(f"caf-node/counters/{name}-*")))  # as a reboot does
            nodes.start(name)
            nodes.wait_until_ready()
        before = nodes.book()
        nodes.kill(owner)
        wait_for("a rebooted node that has seen the owner run restores it", lambda: nodes.book() not in ([], before))
        nodes.start(owner)
        nodes.wait_until_ready()

        crash()
        for name in nodes.names:
            shutil.copytree(folder / name, folder / f"{name}.copy")
        nodes.tell_exchange("/faults", type="refuse_upgrade")  # so it has no trace of the cancel
        start()
        says(nodes, TOKYO, "order show a", BTC)
        wait_for("the cancel is acknowledged",
                 lambda: nodes.call(TOKYO, "DELETE", "/api/v1/orders?id=a&timeout_ms=1000")[0] in (200, 202))
        crash()
        node.answer_of(http.client.HTTPConnection(nodes.market.control, timeout=5), "DELETE", "/faults", None)
        for name in nodes.names:
            shutil.rmtree(folder / name)
            (folder / f"{name}.copy").rename(folder / name)
        stays_lost("a", "is not placed again")
        says(nodes, TOKYO, "status", "put back from a copy")
        nodes.wait_until_ready()
        nodes.ctl("resume --all")

        place("b")
        crash()
        shutil.rmtree(f"{runtime}/caf-node")  # all are rebooted, perhaps from snapshots of their disks
        stays_lost("b", "no counter confirmed")


def lose_state(nodes):
    for name in nodes.names:
        nodes.kill(name)
        shutil.rmtree(nodes.plan.folder / name)


async def flatten_of_a_backup(binaries, is_alone):
    with trading_nodes(binaries, is_alone) as nodes:
        folder, secret = nodes.plan.folder, nodes.key("maker", "--lease off")

        def offer(**book):
            nodes.tell_exchange("/market", action="price", instrument=BTC, price="60000", **book)

        def held():
            return sum(float(book["size"]) for book in nodes.market.ask("/books") if book["instrument"] == BTC)

        def alerts():
            return "".join(nodes.call(name, "GET", "/api/v1/events?kind=state_unconfirmed")[1] for name in nodes.names)
        offer(liquidity="100000")
        maker = await Socket.open(nodes.url(), "maker", secret)
        await maker.place("first", None, 30, "buy", type="market")
        await eventually("it holds", lambda: held() == 30)
        offer(gap=True)
        nodes.ask(TOKYO, "flatten", "--key", "maker", "--timeout", "1s")
        says(nodes, TOKYO, "status", "the flatten of key maker")
        nodes.ctl("config set restart.intensity=17" + ("" if is_alone else " --cluster"))
        nodes.ctl(f"backup save {folder}/saved")
        offer(liquidity="100000")
        await eventually("it is flat", lambda: held() == 0)
        await eventually("the flatten ends", lambda: "flatten of" not in nodes.ask(TOKYO, "status")[1])
        nodes.ctl("resume --key maker")
        await maker.place("second", None, 20, "buy", type="market")
        await eventually("it holds again", lambda: held() == 20)
        lose_state(nodes)
        nodes.ctl(f"backup restore {folder}/saved --state {folder / TOKYO}")
        nodes.start(TOKYO)
        says(nodes, TOKYO, "config show", "intensity: 17")
        expect(len(nodes.ctl("config history")["versions"]) == 1, "the node began with another configuration")
        for name in nodes.names[1:]:
            nodes.start(name)
        nodes.wait_until_ready()
        await eventually("both alerts", lambda: "--key maker" in alerts() and "resume --all" in alerts())
        nodes.ctl("resume --all")
        says(nodes, TOKYO, "fills", "bought 20")
        ends_with(nodes, TOKYO, "status", 1, "`cafctl flatten --key maker` confirms it")
        expect(held() == 20, "the flatten of the backup has sold")
        ends_with(nodes, TOKYO, "flatten --key maker --timeout 30s", 0)
        expect(held() == 0 and "confirms it" not in nodes.ask(TOKYO, "status")[1], "the confirmed flatten is not done")


async def a_restored_node_suspends_its_flatten(binaries):
    await flatten_of_a_backup(binaries, True)


async def a_restored_cluster_suspends_its_flatten(binaries):
    await flatten_of_a_backup(binaries, False)


if __name__ == "__main__":
    check_async("restore", [one_node_is_restored_halted, a_cluster_is_restored_halted, only_the_latest_state_restores,
                            only_the_latest_log_restores, a_restored_node_suspends_its_flatten,
                            a_restored_cluster_suspends_its_flatten])
