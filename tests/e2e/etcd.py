#!/usr/bin/env python3
"""The log on three real etcd members: its contract, what an operator does and gets wrong, and the pools' chaos."""
import concurrent.futures
import http.client
import itertools
import json
import os
import pathlib
import shutil
import signal
import ssl
import subprocess
import tempfile
import time

import real_processes
from etcd_rig import MEMBERS, Etcd, need_etcd, nodes_on
from master import end, ends_with, says
from real_cluster import ALL, FRANKFURT, ROOT, SINGAPORE, TOKYO
from real_processes import check, expect, node, wait_for

real_processes.PATIENCE_SECONDS = 60

SCRIPTS = ("pool-smoke", "pool-lose-a-node", "pool-lose-the-master", "pool-lose-a-region", "pool-lose-a-connection",
           "pool-lose-an-actor", "pool-moves")


def contract(_binaries, _):
    with Etcd() as etcd:
        ports = " ".join(map(str, etcd.plan.client_ports))
        done = subprocess.run([os.environ["CAFNODE_LOG_TESTS"], "--source-file=*/cluster/log/*",
                               "--test-case-exclude=*embedded*"],
                              env={**os.environ, "CAFNODE_TEST_ETCD_PORTS": ports})
        expect(done.returncode == 0, "the log's tests pass on real members")
        expect(etcd.control("get", "--prefix", "--keys-only", "/test-"), "they have used them")


def doctor(cluster, *more, **variables):
    environment = {**os.environ, "CAF_NODE_CLUSTER_IDENTITY": str(cluster.plan.folder / f"{TOKYO}.pem"), **variables}
    return subprocess.run([cluster.plan.binaries / "cafctl", "doctor", "--config", cluster.plan.folder / "pool.yaml",
                           *more], capture_output=True, text=True, env=environment).stdout


def operator(binaries, _):
    with Etcd() as etcd, nodes_on(binaries, etcd) as cluster:
        cluster.start_all()
        cluster.place(TOKYO, "a")
        says(cluster, TOKYO, "status", "etcd at http://127.0.0.1", "below /caf-node/here/", "takeover")
        says(cluster, SINGAPORE, "log status", "on etcd", "a write takes", FRANKFURT)
        expect('"backend":"etcd"' in cluster.call(TOKYO, "GET", "/api/v1/master")[1], "the API names the backend")
        expect(doctor(cluster).count("a takeover costs") == 3, f"the doctor asks each member: {doctor(cluster)}")
        expect(not (cluster.plan.folder / TOKYO / "log").exists(), "a node keeps no log")
        ends_with(cluster, TOKYO, f"master transfer {SINGAPORE}", 0, SINGAPORE)
        says(cluster, TOKYO, "master explain", "whose claim etcd commits")
        expect("do not vote" in cluster.ask(TOKYO, "node", "demote", FRANKFURT)[1], "there are no voters to change")
        end(cluster, SINGAPORE)
        cluster.place(TOKYO, "b")
        wait_for("each order rests once", lambda: len(cluster.book()) == 2)
        says(cluster, TOKYO, "node ls", "member")
        says(cluster, TOKYO, "pool show quotes", "most nodes would be lost")
        says(cluster, TOKYO, "topology plan", "The master stays", "member", f"{SINGAPORE} is not heard, and is left")
        cluster.kill_all()
        cluster.use(etcd, ", prefix: /elsewhere")
        cluster.refuses_to_start(TOKYO, "is below /caf-node/here/")
        advice = doctor(cluster, "--state", cluster.plan.folder / TOKYO)
        expect("is below /caf-node/here/" in advice, "the doctor knows that the node would not start")
        expect("has run on it before" not in advice, "the doctor takes a mistyped prefix for a deleted log")
        cluster.use(etcd)
        for name in ALL:
            shutil.rmtree(cluster.plan.folder / name)
        cluster.start_all()
        says(cluster, FRANKFURT, "order show b", "50000")
        ends_with(cluster, TOKYO, f"master transfer {SINGAPORE}", 0)
        end(cluster, TOKYO)
        end(cluster, SINGAPORE)
        wait_for("the last node is master", lambda: cluster.ask(FRANKFURT, "log", "put", "user/alone", "yes")[0] == 0)
        cluster.kill_all()
        etcd.control("del", "--prefix", "/caf-node/here/")
        expect("has run on it before" in doctor(cluster, "--state", cluster.plan.folder / TOKYO),
               "the doctor warns of a log that was deleted")


def rests_without_master(cluster, words):
    """Resting orders stay, nothing new is taken, and a cancel leaves."""
    before = cluster.book()
    says(cluster, TOKYO, "status", "no master is known", words)
    for name in ALL:
        says(cluster, name, "status", "no master is known")
    code, said = cluster.ask(TOKYO, *"order place --id refused quotes buy 10 BTC-PERPETUAL --price 40000".split())
    expect(code != 0 and cluster.book() == before, f"no order is taken, and none is lost: {said}")
    expect("No master has confirmed" in said, f"the error names the cause: {said}")
    cluster.ask(cluster.owner, "order", "cancel", "a")
    wait_for("the cancel leaves", lambda: len(cluster.book()) == len(before) - 1)


def trade(cluster):
    cluster.start_all()
    cluster.place(TOKYO, "a", "quotes-1")
    cluster.place(TOKYO, "b", "quotes-2")
    cluster.owner = cluster.where(TOKYO)["quotes-1"]


def outage(binaries, _):
    with Etcd() as etcd, nodes_on(binaries, etcd) as cluster:
        trade(cluster)
        etcd.kill(*MEMBERS)
        rests_without_master(cluster, "etcd does not answer")
        kept = cluster.book()
        time.sleep(float(os.environ.get("CAFNODE_OUTAGE_SECONDS", "120")))  # the length of the fault
        expect(cluster.book() == kept, "the order has rested all the time")
        for number in MEMBERS:
            etcd.start(number)
        cluster.place(SINGAPORE, "c")
        says(cluster, FRANKFURT, "order show a", "cancelled")
        expect(len(cluster.book()) == 2 and set(kept) < set(cluster.book()), "it has kept its place")


def quota(binaries, _):
    with Etcd("--quota-backend-bytes=4000000") as etcd, nodes_on(binaries, etcd) as cluster:
        trade(cluster)
        wait_for("etcd is full", lambda: "space exceeded" in etcd.try_control("put", "/other", "x" * 120_000).stderr)
        rests_without_master(cluster, "alarm disarm")
        expect("alarm disarm" in doctor(cluster), f"the doctor finds the quota used up: {doctor(cluster)}")
        etcd.compact()
        etcd.control("defrag")
        etcd.control("alarm", "disarm")
        cluster.place(SINGAPORE, "c")
        expect(len(cluster.book()) == 2, cluster.book())


def restore_of_etcd(binaries, _):
    with Etcd() as etcd, nodes_on(binaries, etcd) as cluster:
        trade(cluster)
        etcd.control("snapshot", "save", etcd.folder / "snapshot", members=[0])
        before = cluster.json(TOKYO, "log put user/after yes")
        says(cluster, SINGAPORE, f"log watch --after {before['revision'] - 1}", "user/after")
        etcd.restore(etcd.folder / "snapshot")
        rests_without_master(cluster, "etcd has lost a part of the log")
        said = doctor(cluster, CAF_NODE_CONTROL_SOCKET=str(cluster.plan.folder / f"{TOKYO}.sock"))
        expect("trouble with its log" in said, f"the doctor asks the running node: {said}")
        ends_with(cluster, SINGAPORE, "log recover", 2, "writes its copy")
        ends_with(cluster, SINGAPORE, "log recover --accept-loss", 0, "is recovered")
        wait_for("the alarm", lambda: "orders_given_up" in cluster.log(SINGAPORE))
        says(cluster, FRANKFURT, "log get user/after", "yes")
        wait_for("the pool's orders are given up", lambda: not cluster.book())
        ends_with(cluster, TOKYO, "resume --all", 0)
        cluster.place(TOKYO, "c")


def restore_with_login(binaries, _):
    """A restored etcd never answers a token from before."""
    with Etcd() as etcd:
        for line in ("user add root:root", "user grant-role root root", "auth enable"):
            etcd.control(*line.split())
        etcd.client_flags.append("--user=root:root")
        os.environ["ETCD_LOGIN"] = "root"
        with nodes_on(binaries, etcd, ", username: root, password: {from: env, name: ETCD_LOGIN}") as cluster:
            trade(cluster)
            etcd.control("snapshot", "save", etcd.folder / "snapshot", members=[0])
            ends_with(cluster, TOKYO, "log put user/after yes", 0)
            etcd.restore(etcd.folder / "snapshot")
            says(cluster, TOKYO, "status", "etcd has lost a part of the log")


def change_of_backend(binaries, _):
    with Etcd() as etcd, nodes_on(binaries, None) as cluster:
        folder = cluster.plan.folder
        trade(cluster)
        for number, backend, refusal in ((1, etcd, "holds an embedded log"), (2, None, "this node's log is on etcd")):
            ends_with(cluster, TOKYO, f"log put user/{number} kept", 0)
            ends_with(cluster, SINGAPORE, f"backup save {folder}/{number}.backup", 0)
            cluster.kill_all()
            cluster.use(backend)
            cluster.refuses_to_start(TOKYO, refusal)
            if not backend:
                expect(refusal in doctor(cluster, "--state", folder / TOKYO), "the doctor tells it beforehand")
            for name in ALL:
                shutil.rmtree(folder / name)
            target = f"--state {folder / TOKYO} --name {TOKYO}"
            ends_with(cluster, TOKYO, f"backup restore {folder}/{number}.backup {target}", 0)
            cluster.start_all()
            says(cluster, FRANKFURT, "log status", "etcd at" if backend else "embedded")
            says(cluster, FRANKFURT, "log watch", *(f"user/{each + 1}" for each in range(number)))
            says(cluster, FRANKFURT, "order show a", "50000")
            wait_for("the alarm", lambda: any("orders_given_up" in cluster.ask(name, "status")[1] for name in ALL))
            ends_with(cluster, FRANKFURT, "resume --all", 0)
            cluster.place(FRANKFURT, f"new-{number}")
            expect((folder / TOKYO / "log").exists() != bool(backend), "only an embedded log stays in the folder")


def stored_formats(binaries, _):
    """Each file has the keys of a cluster with a value, a halted key, a filled order and a cancelled one; in base64."""
    for stored in sorted((ROOT / "tests/e2e").glob("etcd-format-*.json")):
        with Etcd() as etcd, nodes_on(binaries, etcd) as cluster:
            for each in json.loads(stored.read_text()):
                node.answer_of(http.client.HTTPConnection("127.0.0.1", etcd.plan.client_ports[0]), "POST",
                               "/v3/kv/put", each)
            for name in ALL:
                cluster.start(name)
            says(cluster, TOKYO, "log get user/note", "kept")
            says(cluster, SINGAPORE, "key ls", "maker", "halted")
            says(cluster, FRANKFURT, "order show a", "50000", "cancelled")
            says(cluster, FRANKFURT, "fills", "bought 10", "taker")
            ends_with(cluster, TOKYO, "log put user/later yes", 0)
            level = cluster.json(TOKYO, "master show")["level"]
    expect(stored.with_name(f"etcd-format-{level}.json").exists(), f"no file has the format {level}")


def cancel_at_a_node_without_the_log(binaries, _):
    with Etcd() as etcd, nodes_on(binaries, etcd) as cluster:
        trade(cluster)
        # The exchange cancels the orders of a killed node, so that node must hold neither of the two.
        asked = next(name for name in ALL if name not in (cluster.owner, cluster.where(TOKYO)["quotes-2"]))
        other = cluster.json(TOKYO, "order show b")["order_id"]
        etcd.kill(*MEMBERS)
        end(cluster, asked)
        cluster.start(asked)
        cluster.wait([asked], {cluster.owner: "up"})
        says(cluster, cluster.owner, "pool ls", "unknown")  # from now on it answers without waiting for the log
        ends_with(cluster, asked, "order cancel --all --connection quotes-1", 7, "not final")
        wait_for("the cancel has left all the same", lambda: cluster.book() == [other])


def make_certificates(folder):
    def openssl(name, subject, *more):
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                        "-keyout", f"{name}.key", "-out", f"{name}.crt", "-subj", subject, *more],
                       cwd=folder, check=True, capture_output=True)
    openssl("ca", "/O=test CA")
    openssl("other-ca", "/O=another CA")
    for name in ("member", "client"):
        openssl(name, f"/O={name}", "-CA", "ca.crt", "-CAkey", "ca.key", "-addext", "subjectAltName=IP:127.0.0.1",
                "-addext", "basicConstraints=CA:FALSE")


def await_takeover(cluster, etcd):
    """etcd's election can outlast the master's lease. An order that meets the lease's end is refused for good."""
    etcd.await_health()
    wait_for("a master commits", lambda: cluster.ask(TOKYO, "log", "put", "user/back", "yes")[0] == 0)
    for name in ALL:
        says(cluster, name, "pool show quotes", "is healthy")


def tls_and_login(binaries, _):
    with tempfile.TemporaryDirectory() as own:
        at = pathlib.Path(own)
        make_certificates(at)
        tls = ssl.create_default_context(cafile=at / "ca.crt")
        tls.load_cert_chain(at / "client.crt", at / "client.key")
        tls.verify_flags &= ~ssl.VERIFY_X509_STRICT  # Python 3.13 would want a key usage in the throw-away CA
        with Etcd(f"--cert-file={at}/member.crt", f"--key-file={at}/member.key", f"--trusted-ca-file={at}/ca.crt",
                  "--client-cert-auth", tls=tls,
                  client_flags=(f"--cacert={at}/ca.crt", f"--cert={at}/client.crt", f"--key={at}/client.key")) as etcd:
            for line in ("user add root:root", "user grant-role root root", "user add node:pass-7f3a", "role add node",
                         "role grant-permission --prefix node readwrite /caf-node/here/", "user grant-role node node",
                         "auth enable"):
                etcd.control(*line.split())
            os.environ.update(RIGHT="pass-7f3a", WRONG="pass-0000")
            good = (f", username: node, password: {{from: env, name: RIGHT}}, "
                    f"tls: {{ca_file: {at}/ca.crt, certificate: {at}/client.crt, key: {at}/client.key}}")
            with nodes_on(binaries, etcd) as cluster:
                wrong_settings(cluster, etcd, good)
                cluster.use(etcd, good.replace("/ca.crt", "/renewed.crt"))
                shutil.copy(at / "other-ca.crt", at / "renewed.crt")
                for name in ALL:
                    cluster.start(name)
                says(cluster, TOKYO, "status", "no master is known", "certificate")
                shutil.copy(at / "ca.crt", at / "renewed.crt")  # without a restart
                says(cluster, TOKYO, "pool ls", "healthy")
                cluster.place(TOKYO, "a")
                for number in MEMBERS:  # a member forgets its tokens
                    etcd.kill(number)
                    etcd.start(number)
                    await_takeover(cluster, etcd)
                    cluster.place(TOKYO, f"after-{number}")
                expect("etcd refuses" not in cluster.log(SINGAPORE), "a forgotten token is reported as a refusal")
                end(cluster, FRANKFURT)
                cluster.use(etcd, good.replace("RIGHT", "WRONG"))
                cluster.start(FRANKFURT)
                says(cluster, TOKYO, "status", f"etcd refuses {FRANKFURT}")
                expect(all("pass-" not in cluster.log(name) for name in ALL), "no password is logged")


def write_value(cluster, name, key, value="x"):
    return cluster.call(name, "POST", f"/api/v1/log/value?key=user/{key}&timeout_ms=10000", {"value": value})[0] == 200


def master_view(cluster, name):
    return json.loads(cluster.call(name, "GET", "/api/v1/master", None)[1])


def logins_change(binaries, _):
    with tempfile.TemporaryDirectory() as own:
        at = pathlib.Path(own)
        (at / "jwt.key").write_text("a key for this test")
        with Etcd(f"--auth-token=jwt,priv-key={at}/jwt.key,sign-method=HS256,ttl=10m", "--bcrypt-cost=4") as etcd:
            for line in ("user add root:root", "user grant-role root root", "user add node:first", "role add node",
                         "role grant-permission --prefix node readwrite /caf-node/", "user grant-role node node"):
                etcd.control(*line.split())
            (password := at / "password").touch(0o600)
            password.write_text("first")
            with nodes_on(binaries, etcd, f", username: node, password: {{from: file, path: {password}}}") as cluster:
                cluster.start_all()
                for number, line in enumerate(("auth enable", "role add one", "role add two", "user passwd node",
                                               "role add three", "auth disable")):
                    password.write_text("first" if number < 2 else "second")
                    more = ["--interactive=false"] if "passwd" in line else []
                    subprocess.run(["etcdctl", f"--endpoints={etcd.plan.urls[0]}", "--user=root:root", *line.split(),
                                    *more], input=b"second\n", check=True, capture_output=True, env=etcd.environment)
                    expect(all(write_value(cluster, name, "a") for name in ALL), f"a write fails after {line}")
                    cluster.place(SINGAPORE, f"after-{number}")
                expect(all("etcd refuses" not in cluster.log(name) for name in ALL), "a node says that it is refused")


def a_node_far_behind(binaries, _):
    with Etcd() as etcd, nodes_on(binaries, etcd) as cluster:
        cluster.start_all()
        master, behind, _ = sorted(ALL, key=lambda name: master_view(cluster, name)["role"] != "MASTER")
        cluster.signal(behind, signal.SIGSTOP)
        for number in MEMBERS:  # so that its watch ends, and has to be resumed
            etcd.kill(number)
            etcd.start(number)
            etcd.await_health()
        for number in range(1100):
            wait_for("a write", lambda number=number: write_value(cluster, master, number % 16, f"{number:08}" * 4000))
        goal = master_view(cluster, master)["log"]["commit"]
        cluster.signal(behind, signal.SIGCONT)
        wait_for("it catches up", lambda: master_view(cluster, behind)["log"]["commit"] >= goal)


def short_transactions(binaries, _):
    with Etcd("--max-txn-ops=8") as etcd, nodes_on(binaries, etcd) as cluster:
        expect("--max-txn-ops" in doctor(cluster), doctor(cluster))
        cluster.start_all()
        with concurrent.futures.ThreadPoolExecutor(30) as pool:
            list(pool.map(lambda key: wait_for("a write", lambda: write_value(cluster, TOKYO, key)), range(600)))
        expect(any("--max-txn-ops" in str(master_view(cluster, name)) for name in ALL), "no node names the cause")
        cluster.place(TOKYO, "a")


def wrong_settings(cluster, etcd, good):
    for old, new, words in (("RIGHT", "WRONG", "invalid user ID or password"),
                            ("/ca.crt", "/other-ca.crt", "certificate"),
                            (", username", ", prefix: /not/ours, username", "permission denied")):
        cluster.use(etcd, good.replace(old, new))
        (cluster.plan.folder / TOKYO / "log-on-etcd").unlink(missing_ok=True)
        cluster.start(TOKYO)
        says(cluster, TOKYO, "status", "no master is known", words)
        expect(words in doctor(cluster), doctor(cluster))
        cluster.kill_all()
    expect("invalid user ID or password" in cluster.log(TOKYO), "the node's log has a refusal, too")
    (cluster.plan.folder / TOKYO / "log-on-etcd").unlink()
    for more, endpoints, words in ((good.replace("RIGHT", "UNSET"), None, "UNSET"),
                                   (good, "http://127.0.0.1:1", "https://"),
                                   ("", "'127.0.0.1:2379/v3'", "more than a host"), (", username: node", None, "both")):
        cluster.use(etcd, more, endpoints)
        cluster.refuses_to_start(TOKYO, words)
    cluster.use(etcd, "", cluster.market.control)
    cluster.start(TOKYO)
    says(cluster, TOKYO, "status", "etcd does not answer", "no JSON gateway")
    cluster.kill_all()


def strike(etcd, kind, number):
    etcd.kill(number) if kind == "kill" else etcd.processes[number].send_signal(signal.SIGSTOP)
    time.sleep(0.8)  # the length of the fault
    etcd.start(number) if kind == "kill" else etcd.processes[number].send_signal(signal.SIGCONT)
    etcd.await_health()
    etcd.compact()


def disturb(etcd, faults, runner):
    """Any member while the script waits, and a follower with its faults: a script aims at a master that is there."""
    struck, striking = 0, None
    with concurrent.futures.ThreadPoolExecutor(1) as worker:
        for line in runner.stdout:
            print(line, end="")
            is_waiting = "waits for" in line
            if (is_waiting or " fault " in line) and (striking is None or striking.done() and not striking.result()):
                kind, offset = next(faults) if is_waiting else ("kill", 1)
                number = (wait_for("etcd has a leader", etcd.leader)[0] + offset) % len(MEMBERS)
                striking = worker.submit(strike, etcd, kind, number)
                struck += 1
    return struck if striking and not striking.result() else 0


def fitted(script, folder):
    """The script's file and its lease. Beside five nodes on two cores, the default of 250 ms is too short.

    A master steps back whenever etcd takes half a lease to answer. A script that aims at the master must find one, so
    it gets the longest lease. Its master stays dead for longer, since the takeover must still come before its return.
    """
    path = ROOT / "conf/chaos" / f"{script}.yaml"
    text = path.read_text()
    if "target: master" not in text:
        return path, "500ms"
    for old, new in (("master, for: 2s", "master, for: 5s"), ("takeover, within: 1900ms", "takeover, within: 4900ms")):
        expect(old in text, f"{script} has no '{old}'")
        text = text.replace(old, new)
    (folder / path.name).write_text(text)
    return folder / path.name, "1s"


def chaos_scripts(binaries, _):
    faults = itertools.cycle((("kill", 0), ("freeze", 0), ("freeze", 1), ("kill", 2), ("freeze", 2)))
    with Etcd("--heartbeat-interval=30", "--election-timeout=300") as etcd, tempfile.TemporaryDirectory() as folder:
        for script in os.environ.get("CAFNODE_ETCD_SCRIPTS", "").split() or SCRIPTS:
            path, lease = fitted(script, pathlib.Path(folder))
            environment = {**os.environ, **etcd.plan.node_environment(), "CAF_NODE_CLUSTER_ETCD_PREFIX": f"/{script}",
                           "CAF_NODE_CLUSTER_ETCD_LEASE": lease}
            with subprocess.Popen([binaries / "caf-chaos", "run", path, "--no-color"],
                                  env=environment, stdout=subprocess.PIPE, text=True) as runner:
                struck = disturb(etcd, faults, runner)
            print(f"{script}: ended with {runner.returncode} beside {struck} faults of etcd", flush=True)
            expect(runner.returncode == 0 and struck > 0, f"{script} passes")
            expect(etcd.control("get", "--keys-only", f"/{script}/head"), "its log was on etcd")


if __name__ == "__main__":
    need_etcd()
    check("etcd", [contract, operator, outage, quota, restore_of_etcd, restore_with_login, change_of_backend,
                   stored_formats, cancel_at_a_node_without_the_log, tls_and_login, logins_change, a_node_far_behind,
                   short_transactions, chaos_scripts])
