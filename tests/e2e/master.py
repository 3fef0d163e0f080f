#!/usr/bin/env python3
"""The master and its log on real processes: what an operator sees and does, and the state folders that go wrong.

Python's standard library only.
"""
import json
import os
import shutil
import signal
import subprocess
import threading

from real_cluster import ALL, FRANKFURT, SINGAPORE, TOKYO, ground
from real_processes import check, expect, wait_for

os.environ["CAF_NODE_CLUSTER_LEASE"] = "300ms"  # other tests run beside this one


def known(one, by):
    said = one.ask(by, "master", "show", "-o", "json")[1]
    return json.loads(said) if '"seats"' in said else {"master": None, "seats": [], "why_not": said}


def settled(one, names=ALL):
    """Waits until these vote, and agree on a master and its hedge. Gives its name."""
    def agreed():
        views = [known(one, each) for each in names]
        seats = [[seat for seat in view["seats"] if seat["suffrage"] == "voter" and seat["heard"]] for view in views]
        is_whole = all(len(each) == len(names) and any(seat["role"] == "HEDGE" for seat in each) for each in seats)
        return is_whole and len({view["master"] for view in views}) == 1 and views[0]["master"]
    return wait_for(f"{names} have a master", agreed)


def says(one, by, words, *parts):
    def has_all():
        said[:] = one.ask(by, *words.split())
        return all(part in said[1] for part in parts)
    said = []
    wait_for((by, words, parts, said), has_all)


def ends_with(one, by, words, wanted, part=""):
    code, said = one.ask(by, *words.split())
    expect(code == wanted and part in said, f"`cafctl {words}` at {by} ends with {code}: {said}")


def start_all(one):
    for name in ALL:
        one.start(name, cluster_preferred=None)
    return settled(one)


def end(one, name, how=signal.SIGKILL):
    one.signal(name, how)
    return one.processes.pop(name).wait()


def what_an_operator_does(binaries, market):
    with ground(binaries, market) as one:
        start_all(one)
        ends_with(one, TOKYO, f"master transfer {SINGAPORE}", 0, f"{SINGAPORE} is master")
        says(one, TOKYO, "node ls", "MASTER", "HEDGE", "STANDBY", "EPOCH")
        says(one, TOKYO, "status", f"{SINGAPORE} in epoch", "in use: 3 voting", "no region has three nodes")
        says(one, TOKYO, "master explain", "an operator had", "granted", "suspected", "barrier", "acting")
        says(one, TOKYO, "log status", "a synced write takes", "LAG")
        says(one, TOKYO, "event tail -n 50 --kind role_changed -o json", "voted_ms", "acting_ms")
        expect([one.call(each, "GET", "/healthz/role")[0] for each in ALL] == [503, 200, 503], "/healthz/role")
        expect('caf_node_role{role="MASTER"} 1' in one.call(SINGAPORE, "GET", "/metrics")[1], "the role is a metric")
        ends_with(one, TOKYO, f"node demote {SINGAPORE}", 6, "transfer")
        ends_with(one, TOKYO, f"node demote {FRANKFURT}", 0)
        ends_with(one, TOKYO, f"master transfer {FRANKFURT}", 6, "learner")
        ends_with(one, FRANKFURT, f"node promote {FRANKFURT}", 0)
        ends_with(one, TOKYO, "log recover --accept-loss", 6, "most voters are there")
        ends_with(one, TOKYO, f"node drain {SINGAPORE}", 0)
        wait_for("a master that is drained hands over", lambda: settled(one) != SINGAPORE)
        expect(end(one, settled(one), signal.SIGTERM) == 0, "a master stops")
        says(one, SINGAPORE, "master explain", "handed over")
        ends_with(one, settled(one, one.processes), "sup kill cluster/log", 0)
        says(one, SINGAPORE, "log put user/a 1", "revision")


def the_status_warns_of_a_dead_voter(binaries, market):
    with ground(binaries, market) as one:
        start_all(one)
        says(one, TOKYO, "status", "3 of 3 nodes up", "survives the loss of any region")
        end(one, SINGAPORE)
        says(one, TOKYO, "status", "1 not up", "a lost region may stop trading")


def values_and_who_watches(binaries, market):
    with ground(binaries, market) as one:
        start_all(one)
        first = json.loads(one.ask(TOKYO, "log", "put", "user/a", "one", "-o", "json")[1])
        ends_with(one, SINGAPORE, "log get user/a", 0, "one")
        ends_with(one, TOKYO, "log put user/a two --if-revision 0", 6, "another revision")
        ends_with(one, TOKYO, "log put config/index mine", 1, "user/")
        ends_with(one, TOKYO, "log put user/a \udcff", 2, "not UTF-8")
        expect(one.call(TOKYO, "DELETE", "/api/v1/log/value?key=user/a", {"if_revision": 1})[0] == 400,
               "a condition in the wrong place is not passed over")
        watcher = subprocess.Popen([binaries / "cafctl", "--addr", one.plan.folder / f"{SINGAPORE}.sock",
                                    "log", "watch", "-f", "--after", str(first["revision"])],
                                   stdout=subprocess.PIPE, text=True)
        ends_with(one, TOKYO, "master transfer", 0)
        settled(one)
        ends_with(one, TOKYO, f"log put user/a stale --epoch {first['epoch']}", 6, "epoch")
        ends_with(one, TOKYO, "log rm user/a", 0)
        expect("user/a  (removed)" in watcher.stdout.readline(), "the watcher resumes, and sees the next change")
        watcher.kill()
        ends_with(one, TOKYO, "log get user/a", 5)


def nothing_acknowledged_is_lost(binaries, market):
    """Enough is written for snapshots on the disks and between nodes, while masters are killed."""
    with ground(binaries, market) as one:
        start_all(one)
        acknowledged, is_over = [], threading.Event()

        def write():
            large = {"value": "." * 30_000}
            for number in range(1_500):
                if is_over.wait(0.003):
                    return
                try:
                    if one.post(ALL[number % 3], f"/api/v1/log/value?key=user/{number}", large) == 200:
                        acknowledged.append(f"user/{number}")
                except OSError:
                    pass  # that node is dead now, and nothing was acknowledged
        writer = threading.Thread(target=write, daemon=True)
        writer.start()
        for count in (50, 250):
            wait_for("some are written", lambda: len(acknowledged) > count)
            end(one, master := settled(one))
            shutil.rmtree(one.plan.folder / master / "log")
            one.start(master, cluster_preferred=None)
            settled(one)
        is_over.set()
        writer.join()
        for name in ALL:
            end(one, name)
        start_all(one)
        for name in ALL:
            expect(set(acknowledged) <= set(one.ask(name, "log", "watch")[1].split()), f"{name} has lost values")


def folders_that_are_wrong(binaries, market):
    with ground(binaries, market) as one:
        def refused(state, part, *more, **changes):
            command = [*one.command(TOKYO, state=one.plan.folder / state, **changes), *more]
            done = subprocess.run(command, capture_output=True, text=True, timeout=20)
            expect(done.returncode in (75, 78) and part in done.stderr, f"{part}: {done.returncode} {done.stderr}")
        start_all(one)
        ends_with(one, TOKYO, "log put user/a precious", 0)
        says(one, TOKYO, "log watch", "precious")
        end(one, TOKYO, signal.SIGTERM)
        refused(SINGAPORE, "is in use by process")
        end(one, SINGAPORE, signal.SIGTERM)
        (one.plan.folder / "copy").mkdir(mode=0o700)
        shutil.copytree(one.plan.folder / SINGAPORE / "log", one.plan.folder / "copy" / "log")
        refused("copy", f"is the log of {SINGAPORE}")
        refused(TOKYO, "in the cluster here", "--insecure-dev", cluster_identity=None)
        for each in (one.plan.folder / TOKYO / "log").iterdir():
            each.write_bytes(each.read_bytes().replace(b"precious", b"previous"))
        one.start(TOKYO)
        says(one, FRANKFURT, "master show", f"{TOKYO} (has lost its log)", "log recover")
        expect("log.damaged-1" in one.log(TOKYO), "the damaged log is kept")
        one.start(SINGAPORE)
        settled(one)
        says(one, TOKYO, "log watch", "precious")


def a_majority_lost_for_ever(binaries, market):
    with ground(binaries, market) as one:
        start_all(one)
        ends_with(one, TOKYO, "log put user/a precious", 0)
        says(one, TOKYO, "log watch", "precious")
        end(one, SINGAPORE)
        end(one, FRANKFURT)
        says(one, TOKYO, "log recover --accept-loss", "less than 10 s")
        says(one, TOKYO, "log recover", "nothing was done", "is lost", SINGAPORE)
        ends_with(one, TOKYO, "master show", 1, "log recover")
        ends_with(one, TOKYO, "log recover --accept-loss", 0)
        says(one, TOKYO, "log get user/a", "precious")
        says(one, TOKYO, "log watch --after 1000", "are no longer known")
        says(one, TOKYO, "status", "has only 1 of them")
        one.start(SINGAPORE)
        expect(settled(one, (TOKYO, SINGAPORE)) == TOKYO, "who comes back all the same follows")


def formed_twice(binaries, market):
    with ground(binaries, market) as one:
        for name in (TOKYO, SINGAPORE):
            one.start(name, seed=None, cluster_voters=1)
            says(one, name, "master show", f"{name} in epoch")
        end(one, SINGAPORE, signal.SIGTERM)
        one.start(SINGAPORE, cluster_voters=1)
        says(one, SINGAPORE, "master show", "none: the cluster was formed twice")
        says(one, TOKYO, "master show", f"{TOKYO} in epoch", "formed twice")
        for name in (TOKYO, SINGAPORE):
            says(one, name, "event tail --kind cluster_alarm", "split", "formed twice")
        end(one, SINGAPORE, signal.SIGTERM)
        shutil.rmtree(one.plan.folder / SINGAPORE / "log")
        one.start(SINGAPORE, cluster_voters=1)
        says(one, SINGAPORE, "master show", f"{TOKYO} in epoch")
        end(one, TOKYO)  # a seed that has lost all waits to be found, and founds no third
        shutil.rmtree(one.plan.folder / TOKYO)
        one.start(TOKYO, seed=None, cluster_voters=1)
        says(one, TOKYO, "master show", f"give it that of {SINGAPORE}")


if __name__ == "__main__":
    check("master", [what_an_operator_does, the_status_warns_of_a_dead_voter, values_and_who_watches,
                     nothing_acknowledged_is_lost, folders_that_are_wrong, a_majority_lost_for_ever, formed_twice])
