#!/usr/bin/env python3
"""Backups of real nodes that trade, their restore, and state folders that are put back by hand."""
import contextlib
import http.client
import itertools
import json
import os
import re
import shutil
import signal
import subprocess
import threading

import real_processes
from master import end, ends_with, says
from pools import healthy, pooled
from real_cluster import ALL, FRANKFURT, ROOT, SINGAPORE, TOKYO
from real_processes import check, exchange, expect, wait_for

real_processes.PATIENCE_SECONDS = 60

FIXTURE = ROOT / "tests" / "runtime" / "store" / "backup-1"
TOKEN = "0123456789abcdef" * 2
CONFIG = """apiVersion: caf-node/v1
kind: Node
gateway: {{enabled: false}}
control: {{tokens: {{operate: {folder}/token}}}}
exchanges:
  - name: deribit
    venue: deribit
    url: {{host: 127.0.0.1, port: {port}, tls: false}}
    auth:
      client_id: {{from: env, name: CAF_DERIBIT_CLIENT_ID}}
      client_secret: {{from: env, name: CAF_DERIBIT_CLIENT_SECRET}}
    connections: [{{name: alpha}}]
"""


class single(pooled):
    """One node of no cluster, with the connection alpha."""

    def start(self, name=TOKYO):
        folder = self.plan.folder
        (folder / name).mkdir(mode=0o700, exist_ok=True)
        (folder / "token").touch(mode=0o600)
        (folder / "token").write_text(TOKEN)
        (folder / "single.yaml").write_text(CONFIG.format(port=self.market.port, folder=folder))
        with open(folder / f"{name}.log", "ab") as log:
            self.processes[name] = subprocess.Popen(
                [self.plan.binaries / "caf-node", "--config", folder / "single.yaml", "--name", name, "--control-port",
                 "0", "--control-socket", folder / f"{name}.sock", "--state", folder / name], stdout=log, stderr=log)
        wait_for("alpha is live", lambda: '"phase":"live"' in self.ask(name, "conn", "ls", "-o", "json")[1])


def fill(one, order_id, amount=10):
    connection = http.client.HTTPConnection(one.market.control)
    connection.request("POST", "/market", json.dumps({"action": "fill", "order_id": order_id, "amount": amount}),
                       {"Content-Type": "application/json"})
    expect(connection.getresponse().status == 200, "the exchange fills the order")


def resting(one, order):
    """The exchange's IDs of the attempts of this order that rest."""
    start = order["order"]["label"].rsplit(".", 3)[0] + "."
    return [each["order_id"] for each in one.market.ask("/orders") if each["label"].startswith(start)]


def placed(one):
    """Without the markers, which a connection sends after a restore."""
    return sum('"order_placed"' in line and '"cafmark' not in line for line in one.market.audit.read_text().split("\n"))


def kill_all(one):
    for name in list(one.processes):
        end(one, name)


def empty(one, names):
    for name in names:
        shutil.rmtree(one.plan.folder / name)


def has_bought(one, by, amount):
    def bought():
        fills = json.loads(one.call(by, "GET", "/api/v1/fills?after=0")[1])["fills"]
        return sum(float(each["amount"]) for each in fills)
    wait_for(f"the fills add up to {amount}", lambda: bought() == amount)


@contextlib.contextmanager
def order_flow(one, by, target):
    """Places and cancels orders meanwhile. Gives the IDs that were acknowledged so far."""
    done, acknowledged = threading.Event(), []

    def trade():
        for number in itertools.takewhile(lambda _: not done.is_set(), itertools.count()):
            line = f"order place --id flow-{number} {target} buy 10 BTC-PERPETUAL --price 40000"
            if one.ask(by, *line.split())[0] == 0:
                acknowledged.append(f"flow-{number}")
            one.ask(by, "order", "cancel", f"flow-{number}")
    thread = threading.Thread(target=trade)
    thread.start()
    try:
        wait_for("orders flow", lambda: len(acknowledged) >= 3)
        yield acknowledged
    finally:
        done.set()
        thread.join()


def lose_and_fill(one, lose, order):
    """The order is lost, placed again and filled."""
    first = resting(one, order)
    lose()
    fill(one, wait_for("it is placed again", lambda: set(resting(one, order)) - set(first)).pop())


def resume(one, by):
    """Confirms a state from the past."""
    says(one, by, "status", "halted")
    says(one, by, "resume --all", "resumed")


def goes_on_safely(one, by, target, before):
    """It is halted, nothing was placed since `before`, and a new order has a new label."""
    resume(one, by)
    new = one.place(by, "new", target)
    wait_for("the exchange has logged it", lambda: new["order"]["label"] in one.market.audit.read_text())
    expect(placed(one) == before + 1, "only the new order was placed")
    expect(not one.market.ask("/labels_used_twice"), "no label is used twice")
    return new


def one_node(binaries, _):
    with exchange(binaries) as market, single(binaries, market) as one:
        folder = one.plan.folder
        one.start()
        ends_with(one, TOKYO, f"key create maker --pool alpha --secret-file {folder}/secret", 0)
        filled = one.place(TOKYO, "filled", "alpha")
        one.place(TOKYO, "lost", "alpha")
        with order_flow(one, TOKYO, "alpha") as acknowledged:
            last = acknowledged[-1]
            said = one.ask(TOKYO, "backup", "save", folder / "saved")
        expect(said[0] == 0 and (folder / "secret").read_text().strip() not in said[1], f"no secret is shown: {said}")
        expect((folder / "saved").stat().st_mode & 0o777 == 0o600, "only its owner reads it")
        expect(one.json(TOKYO, f"backup inspect {folder}/saved")["orders_live"] >= 2, "it has the orders")
        kill_all(one)
        shutil.copytree(folder / TOKYO, folder / "copy")
        lose_and_fill(one, one.start, filled)
        one.place(TOKYO, "later", "alpha", more="--market")
        for way in ("by hand", "from the backup"):
            kill_all(one)
            wait_for("cancel-on-disconnect", lambda: not one.book())
            before = placed(one)
            empty(one, [TOKYO])
            if way == "by hand":
                os.rename(folder / "copy", folder / TOKYO)
            else:
                ends_with(one, TOKYO, f"backup restore {folder}/saved --state {folder / TOKYO}", 0, "Start tokyo-1")
            one.start()
            has_bought(one, TOKYO, 20)
            says(one, TOKYO, "order show lost", "may have been cancelled since")
            says(one, TOKYO, "order show filled", "filled")
            ends_with(one, TOKYO, f"order show {last}", 0)
            says(one, TOKYO, "key ls", "maker")
            expect("put back from a copy" in one.log(TOKYO), "the copy was noticed")
            new = goes_on_safely(one, TOKYO, "alpha", before)
        lose_and_fill(one, lambda: (kill_all(one), one.start()), new)


def bad_input(binaries, market):
    with single(binaries, market) as one:
        folder, whole = one.plan.folder, FIXTURE.read_bytes()
        middle = len(whole) // 2
        for content, words in ((b"", "cut short"), (whole[:middle], "cut short"), (whole[:-1], "cut short"),
                               (whole[:middle] + bytes([whole[middle] ^ 1]) + whole[middle + 1:], "damaged"),
                               (whole + b"\n", "damaged"), (whole[:16] + b"\3" + whole[17:], "backup format 3"),
                               (b"apiVersion: caf-node/v1\n", "not a backup")):
            (folder / "bad").write_bytes(content)
            ends_with(one, TOKYO, f"backup inspect {folder}/bad", 1, words)
            ends_with(one, TOKYO, f"backup restore {folder}/bad --state {folder}/new", 1, words)
        restore = f"backup restore {FIXTURE} --state {folder}/new"
        ends_with(one, TOKYO, f"backup restore {folder}/none --state {folder}/new", 1, "No such file")
        ends_with(one, TOKYO, f"{restore} --cluster other", 6, "not of the cluster other")
        ends_with(one, TOKYO, f"{restore} --name osaka-1", 6, "was no node of")
        ends_with(one, TOKYO, f"{restore} --name {SINGAPORE} --orders-only", 6, "holds no orders")
        (folder / "other").mkdir(mode=0o700)
        ends_with(one, TOKYO, f"tls ca create other --folder {folder}/other", 0)
        ends_with(one, TOKYO, f"tls cert create tokyo {TOKYO} --ca-key-file {folder}/other/ca.key "
                              f"--out-file {folder}/other/node.pem", 0)
        (folder / "other.yaml").write_text(
            CONFIG.format(port=1, folder=folder) + f"cluster: {{identity: {folder}/other/node.pem}}\n")
        ends_with(one, TOKYO, f"{restore} --config {folder}/other.yaml", 6, "not of the cluster other")
        expect(not (folder / "new").exists(), "nothing was written")

        ends_with(one, TOKYO, f"backup save {folder}/saved", 3)
        one.start()
        for more in ("", " --orders-only"):
            ends_with(one, TOKYO, f"backup restore {FIXTURE} --state {folder / TOKYO}{more}", 6, "is not empty")
        ends_with(one, TOKYO, f"backup save {folder}/none/saved", 1, "No such file")
        ends_with(one, TOKYO, f"backup save {folder}", 2, "not a regular file")
        ends_with(one, TOKYO, f"backup save {folder}/saved --node {SINGAPORE}", 4, "unix socket")
        ends_with(one, TOKYO, f"backup save {folder}/bad", 6, "--force")
        ends_with(one, TOKYO, f"backup save {folder}/bad --force", 0, "single node")
        expect(not [*folder.glob("saved*"), *folder.glob("bad.*")], "no unfinished file is left")
        first, second = (json.loads(one.call(TOKYO, "POST", "/api/v1/backup")[1])["id"] for _ in range(2))
        expect(one.post(TOKYO, f"/api/v1/backup/read?id={first}&offset=0", {}) == 409, "one backup is held at a time")
        expect(one.post(TOKYO, f"/api/v1/backup/read?id={second}&offset=7", {}) == 400, "it is read in order")
        address = re.search(r'"control":"([^"]+)"', one.log(TOKYO))[1]
        for target in ("/api/v1/backup", f"/api/v1/backup/read?id={second}&offset=0"):
            connection = http.client.HTTPConnection(address)
            connection.request("POST", target, headers={"Authorization": f"Bearer {TOKEN}", "X-Caf-Node": "1"})
            answer = connection.getresponse()
            expect(answer.status == 403 and b"no token is enough" in answer.read(), "it is not given over TCP")


def all_vote(one, by):
    says(one, by, "status", "3 voting")
    for name in ALL:
        says(one, name, "pool ls", "healthy")


def fixture_starts(binaries, market):
    with pooled(binaries, market) as one:
        one.write("pool.yaml")
        ends_with(one, TOKYO, f"backup restore {FIXTURE} --state {one.plan.folder / TOKYO}", 0)
        one.start(TOKYO)
        says(one, TOKYO, "log get user/greeting", "hello")
        says(one, TOKYO, "order show pooled", "BTC-PERPETUAL")
        says(one, TOKYO, "order show own", "BTC-PERPETUAL")


def cluster_under_flow(binaries, _):
    with healthy(binaries) as one:
        folder = one.plan.folder
        ends_with(one, TOKYO, f"key create maker --pool quotes --secret-file {folder}/secret", 0)
        rests = one.place(TOKYO, "rests", "quotes-1")
        ends_with(one, TOKYO, "conn move quotes-1 --timeout 30s", 0)  # so the order outlives its session
        filled = one.place(TOKYO, "filled", "quotes-2")
        one.place(TOKYO, "lost", "quotes-2")
        with order_flow(one, TOKYO, "quotes") as acknowledged:
            ends_with(one, TOKYO, "log put user/before yes", 0)
            last = acknowledged[-1]
            saved = one.json(SINGAPORE, f"backup save {folder}/saved")
        expect(saved["is_current"] and saved["node"] == SINGAPORE, saved)
        expect(saved["pools"]["orders_live"] >= 3, f"it lacks the pool's orders: {saved}")
        ends_with(one, TOKYO, f"backup inspect {folder}/saved", 0, "live orders; 1 keys, 0 halts")
        lose_and_fill(one, lambda: ends_with(one, TOKYO, "conn close quotes-2", 0), filled)
        one.place(TOKYO, "later", "quotes-2", more="--market")
        one.place(TOKYO, "elsewhere", "quotes-4", more="--market")
        newest = one.json(TOKYO, "log put user/after yes")
        kill_all(one)
        kept = resting(one, rests)
        wait_for("cancel-on-disconnect", lambda: one.book() == kept)
        before = placed(one)

        empty(one, [TOKYO, SINGAPORE])  # the third node returns with its old log
        ends_with(one, TOKYO, f"backup restore {folder}/saved --state {folder / TOKYO} --name {TOKYO}", 0, "Next")
        for name in (FRANKFURT, SINGAPORE, TOKYO):
            one.start(name)
        all_vote(one, TOKYO)
        says(one, FRANKFURT, "log get user/before", "yes")
        ends_with(one, FRANKFURT, "log get user/after", 5)
        now = one.json(FRANKFURT, "log put user/now yes")
        expect(now["epoch"] > newest["epoch"] and now["revision"] > newest["revision"], f"{now} is after {newest}")
        says(one, FRANKFURT, "key ls", "maker")
        ends_with(one, FRANKFURT, f"order show {last}", 0)
        has_bought(one, FRANKFURT, 30)
        says(one, FRANKFURT, "order show lost", "may have been cancelled since")
        expect(kept and one.book() == kept, "the order that rests was adopted")
        new = goes_on_safely(one, FRANKFURT, "quotes-2", before)
        ends_with(one, FRANKFURT, "order cancel rests", 0)
        lose_and_fill(one, lambda: ends_with(one, TOKYO, "conn close quotes-2", 0), new)


def old_majority_returns(binaries, _):
    """The pool is only in the cluster's configuration, which changes after the backup."""
    with exchange(binaries) as market, pooled(binaries, market) as one:
        folder = one.plan.folder
        (folder / "pool.yaml").write_text("apiVersion: caf-node/v1\nkind: Node\nexchanges: []\n")
        for name in ALL:
            one.start(name)
        says(one, TOKYO, "status", "3 voting")

        def apply(count):
            one.write("all.yaml", ("balance: regions", "lost_after: 1s\n          balance: regions"),
                      ("count: 4", f"count: {count}"))
            wait_for("the configuration is applied", lambda: one.ask(
                TOKYO, "config", "apply", folder / "all.yaml", "--cluster", "--timeout", "60s")[0] == 0)
            says(one, TOKYO, "pool show quotes", f"{count} healthy")
        apply(2)
        rests = one.place(TOKYO, "rests", "quotes-1")
        ends_with(one, TOKYO, "conn move quotes-1 --timeout 30s", 0)
        saved = one.json(TOKYO, f"backup save {folder}/saved")
        expect(saved["log_values_of"]["config"] > 0, "it has the configuration")
        apply(3)
        ends_with(one, TOKYO, "log put user/after yes", 0)
        kill_all(one)
        kept = resting(one, rests)
        empty(one, [TOKYO])
        ends_with(one, TOKYO, f"backup restore {folder}/saved --state {folder / TOKYO}", 0)
        for name in (SINGAPORE, FRANKFURT):
            one.start(name)
        says(one, SINGAPORE, "log get user/after", "yes")
        one.start(TOKYO)
        says(one, TOKYO, "log put user/now yes", "revision")
        for name in (SINGAPORE, FRANKFURT):
            wait_for("the old log no longer answers", lambda: one.ask(name, "log", "get", "user/after")[0] != 0)
        ends_with(one, TOKYO, "log get user/after", 5)
        for name in (SINGAPORE, FRANKFURT):
            end(one, name)
        empty(one, [SINGAPORE])
        for name in (SINGAPORE, FRANKFURT):
            one.start(name)
        all_vote(one, TOKYO)
        says(one, FRANKFURT, "pool show quotes", "2 healthy")
        expect(kept and one.book() == kept, "the order that rests was adopted")
        ends_with(one, FRANKFURT, "order cancel rests", 0)


def cluster_put_back(binaries, _):
    with healthy(binaries, ("cover: none", "cover: each_fill")) as one:
        folder = one.plan.folder
        filled = one.place(TOKYO, "filled", "quotes-2")
        one.place(TOKYO, "cancelled", "quotes-2")
        kill_all(one)
        for name in ALL:
            shutil.copytree(folder / name, folder / f"{name}.copy")
        lose_and_fill(one, lambda: [one.start(name) for name in ALL], filled)
        says(one, TOKYO, "fills", "cover::")
        ends_with(one, TOKYO, "order cancel cancelled", 0)
        kill_all(one)
        wait_for("cancel-on-disconnect", lambda: not one.book())
        before = placed(one)
        empty(one, ALL)
        for name in ALL:
            os.rename(folder / f"{name}.copy", folder / name)
            one.start(name)
        all_vote(one, TOKYO)
        says(one, TOKYO, "fills", "filled")
        wait_for("every node tells of it", lambda: all("put back from a copy" in one.log(name) for name in ALL))
        goes_on_safely(one, TOKYO, "quotes-2", before)


def largest_log(binaries, _):
    with healthy(binaries) as one:
        folder, text = one.plan.folder, "x" * 32_000
        for count in range(3000):
            said = one.call(TOKYO, "POST", f"/api/v1/log/value?key=user/{count}", {"value": text})[1]
            if "as many values as it may" in said:
                break
        saved = one.json(SINGAPORE, f"backup save {folder}/saved")
        expect((folder / "saved").stat().st_size > 60 << 20, f"the values fill their room: {saved}")
        for name in ALL:
            end(one, name, signal.SIGTERM)
        empty(one, ALL)
        ends_with(one, TOKYO, f"backup restore {folder}/saved --state {folder / SINGAPORE}", 0)
        for name in ALL:
            one.start(name)
        all_vote(one, TOKYO)
        again = one.json(FRANKFURT, f"backup save {folder}/again")
        expect(again["log_values_of"]["user"] == saved["log_values_of"]["user"], f"{again} has the values of {saved}")


if __name__ == "__main__":
    check("backup", [one_node, bad_input, fixture_starts, cluster_under_flow, old_majority_returns, cluster_put_back,
                     largest_log])
