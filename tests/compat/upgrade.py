#!/usr/bin/env python3
"""Upgrades three nodes from the programs in CAFNODE_RELEASE_BIN to this build, while a strategy trades."""
import contextlib
import http.server
import json
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path

from later_journal import raise_level
from programs import run
from upgrade_rig import Cluster, Roll, old_cluster
from upgrade_trading import trading

import etcd_rig  # upgrade_rig has put its folder on the path
from master import known, says, settled
from real_cluster import ALL, FRANKFURT, SINGAPORE, TOKYO, released_node
from real_processes import check, expect, wait_for

SKIPPED, STOPPED, BAD_STATE = 77, 6, 78
PAUSE_MS_MAX = 5_000
LONG_OUTAGE = "--lease off --restore-within 10m"  # flags of a key whose quotes outlive any outage of a test


def expect_roll(roll: Roll, code: int, restarted: tuple[str, ...], *parts: str) -> None:
    expect(roll.code == code and roll.restarted == sorted(restarted) and all(part in roll.said for part in parts),
           f"wanted {code}, {restarted} and {parts} of {roll}")


def check_pause(roll: Roll) -> None:
    paused, command = map(int, re.findall(r"paused for (\d+) ms.* took (\d+) ms", roll.said)[0])
    print(f"trading paused for {paused} ms, of which the restart command took {command} ms")
    expect(paused - command <= PAUSE_MS_MAX, "the pause is too long")


def refusals_of(cluster: Cluster, name: str) -> list[str]:
    return [line for line in cluster.log(name).splitlines() if "a node of another level is refused" in line]


def under_order_flow(binaries: Path, _: object) -> None:
    """The key has the defaults. Afterwards the same command rolls the nodes in turn."""
    with old_cluster(binaries) as cluster, trading(cluster) as strategy:
        roll = cluster.roll()
        expect_roll(roll, 0, ALL, "trading will pause", "The backup is before-upgrade-")
        check_pause(roll)
        strategy.await_trading()
        print(f"the strategy waited for {strategy.longest_wait * 1000:.0f} ms")
        backup, = cluster.folder.glob("before-upgrade-*.backup")
        subprocess.run([released_node().with_name("cafctl"), "backup", "restore", backup, "--state",
                        cluster.folder / "way-back"], check=True, stdout=subprocess.DEVNULL)
        expect_roll(cluster.roll(), 0, ALL, "is drained, restarted and back")


def with_a_direct_pool(binaries: Path, _: object) -> None:
    with old_cluster(binaries, [("durability: quorum", "durability: direct")]) as cluster, trading(cluster):
        roll = cluster.roll("--backup", "named.backup")
        expect_roll(roll, 0, ALL, "The backup is named.backup")
        check_pause(roll)


def log_on(etcd: etcd_rig.Etcd) -> list[tuple[str, str]]:
    urls = json.dumps(etcd.plan.urls)
    return [("exchanges:", f"cluster: {{log: etcd, etcd: {{endpoints: {urls}, lease: 1s}}}}\nexchanges:")]


def on_etcd(binaries: Path, _: object) -> None:
    with etcd_rig.Etcd() as etcd, old_cluster(binaries, log_on(etcd)) as cluster, trading(cluster):
        roll = cluster.roll()
        expect_roll(roll, 0, ALL)
        check_pause(roll)


def upgrade_without(cluster: Cluster, absent: str) -> None:
    cluster.kill(absent)
    cluster.wait([TOKYO], {absent: "down"})
    roll = cluster.roll("--no-backup", restart=lambda name: name != absent and cluster.upgrade(name))
    expect_roll(roll, STOPPED, ALL, f"{absent} is not heard", "trading paused for", f"not back: {absent}")


def an_old_node_returns(binaries: Path, _: object) -> None:
    with old_cluster(binaries) as cluster, trading(cluster, LONG_OUTAGE) as strategy:
        upgrade_without(cluster, FRANKFURT)
        earlier = len(refusals_of(cluster, TOKYO))  # It may have met a node that had not stopped yet.
        cluster.start_old(FRANKFURT)
        for name in (TOKYO, SINGAPORE):
            says(cluster, name, "node ls", f"{FRANKFURT} runs caf-node 0.4.0", "install this release there")
        says(cluster, FRANKFURT, "node ls", "bring the older one up to date")
        wait_for("the nodes dial again and again", lambda: cluster.log(FRANKFURT).count("cannot talk to was") > 6)
        refusals = refusals_of(cluster, TOKYO)[earlier:]
        expect(1 <= len(refusals) <= 2, f"the log has no line for the refusal, or one for each dial: {refusals}")
        strategy.await_trading()
        expect_roll(cluster.roll(), 0, (FRANKFURT,), "were trading already")


def an_old_node_returns_to_etcd(binaries: Path, _: object) -> None:
    """It reaches the log without a link, and must not lead even when it is alone."""
    def stored() -> object:
        return json.loads(etcd.control("get", "--prefix", "/", "-w", "json"))["kvs"]
    with (etcd_rig.Etcd() as etcd, old_cluster(binaries, log_on(etcd)) as cluster,
          trading(cluster, LONG_OUTAGE) as strategy):
        upgrade_without(cluster, FRANKFURT)
        strategy.await_trading()
        cluster.start_old(FRANKFURT)
        says(cluster, FRANKFURT, "master show", "written by a later version")
        strategy.await_trading()
        for name in (TOKYO, SINGAPORE):
            cluster.stop(name)
        before = stored()
        time.sleep(5)  # A node that is not fenced claims the log after 3 s.
        expect(stored() == before, "the old node has written to etcd")
        for name in (TOKYO, SINGAPORE):
            cluster.start_new(name)
        says(cluster, TOKYO, "node ls", f"{FRANKFURT} runs")
        cluster.wait([TOKYO], {SINGAPORE: "up"})
        expect_roll(cluster.roll(), 0, (FRANKFURT,))


def a_node_was_down(binaries: Path, _: object) -> None:
    """It returns upgraded, with a log that ends before the conversion, and then leads."""
    with old_cluster(binaries) as cluster, trading(cluster, LONG_OUTAGE) as strategy:
        upgrade_without(cluster, FRANKFURT)
        strategy.await_trading()
        expect_roll(cluster.roll(), STOPPED, (), f"{FRANKFURT} is not heard")
        cluster.start_new(FRANKFURT)
        settled(cluster)
        wait_for("it leads", lambda: cluster.ask(TOKYO, "master", "transfer", FRANKFURT)[0] == 0)


def interrupted_halfway(binaries: Path, _: object) -> None:
    """One node is upgraded, one is old, and one has not come up, so there is no master. Either may be asked."""
    def restart(name: str) -> bool:
        if name == SINGAPORE:
            cluster.stop(name)
        return name == TOKYO and cluster.upgrade(name)
    for asked, left in ((TOKYO, (SINGAPORE, FRANKFURT)), (FRANKFURT, ALL)):
        with old_cluster(binaries) as cluster, trading(cluster, LONG_OUTAGE):
            expect_roll(cluster.roll("--no-backup", "--step-timeout", "3s", restart=restart), STOPPED, ALL,
                        "the upgrade is not finished", "there is no master", f"{FRANKFURT} runs")
            expect_roll(cluster.roll(by=asked), 0, left, "trading paused for")


def begun_by_the_old_cafctl(binaries: Path, _: object) -> None:
    """That cafctl rolls in turn, and stops at the first node, while the other two trade."""
    with old_cluster(binaries) as cluster, trading(cluster, LONG_OUTAGE) as strategy:
        master = settled(cluster)
        roll = cluster.roll("--step-timeout", "8s", by=master, cafctl=released_node().with_name("cafctl"))
        expect(roll.code == STOPPED and len(roll.restarted) == 1, f"the old cafctl has gone on: {roll}")
        strategy.await_trading()
        expect_roll(cluster.roll(by=roll.restarted[0]), STOPPED, (), "most nodes still run the old release")
        expect_roll(cluster.roll("--force", by=roll.restarted[0]), 0, tuple(set(ALL) - set(roll.restarted)))


def with_settings_that_would_do_harm(binaries: Path, _: object) -> None:
    for setting, said in (("durability: local", "does not start"), ("cover: on_loss", "close its positions")):
        with old_cluster(binaries, [("cover: none" if "cover" in setting else "durability: quorum", setting)]) as old:
            expect_roll(old.roll("--no-backup"), STOPPED, (), setting, said)


def without_the_new_programs(binaries: Path, _: object) -> None:
    def restart(name: str) -> bool:
        cluster.stop(name)
        cluster.start_old(name)
        return True
    with old_cluster(binaries) as cluster, trading(cluster, LONG_OUTAGE):
        (cluster.folder / "taken").touch()
        expect_roll(cluster.roll("--backup", "taken"), STOPPED, (), "nothing was restarted: taken exists")
        expect_roll(cluster.roll("--no-backup", restart=restart), STOPPED, ALL, "install this release")
        cluster.wait_until_ready()
        began = time.monotonic()
        expect_roll(cluster.roll("--no-backup", restart=lambda _: False), STOPPED, ALL, "check the command of --with")
        expect(time.monotonic() - began < 30, "it waits although every command has failed")
        expect_roll(cluster.roll("--no-backup"), 0, ALL)
        expect_roll(cluster.roll("--backup", "same-level"), 0, ALL)
        expect((cluster.folder / "same-level").exists(), "a roll within one level saves no backup")


def at_a_terminal(binaries: Path, _: object) -> None:
    """The command `false` restarts nothing. The master has a connection of its own, and gets its role back."""
    def answer(typed: bytes) -> str:
        keyboard, terminal = os.openpty()
        os.write(keyboard, typed)
        subprocess.run([binaries / "cafctl", "--addr", cluster.folder / f"{TOKYO}.sock", "node", "roll", "--with",
                        "false {node}", "--step-timeout", "200ms"], cwd=cluster.folder, stdin=terminal,
                       stdout=terminal, stderr=terminal)
        os.close(terminal)
        said = b""
        with open(keyboard, "rb", buffering=0) as screen, contextlib.suppress(OSError):  # EIO is a terminal's end.
            while part := screen.read(4096):
                said += part
        return said.decode()
    own = "{name: own, account: own, auth: {client_id: sim-key-1, client_secret: {from: env, name: OWN_SECRET}}}"
    os.environ["OWN_SECRET"] = "sim-secret-1"
    with old_cluster(binaries, [("    connections:\n", f"    connections:\n      - {own}\n")]) as cluster:
        expect("nothing was restarted" in answer(b"\n"), "the default is to go on")
        expect("`false tokyo-1` failed" in answer(b"y\nn\n"), "the failed command is not named")
        expect(not list(cluster.folder.glob("*.backup")), "a backup was saved against the answer")
        expect("The backup is" in answer(b"y\n\n"), "the default is to go without a backup")
        master = settled(cluster)
        expect_roll(cluster.roll("--no-backup"), 0, ALL)
        says(cluster, master, "master show -o json", f'"master":"{master}"')


def with_too_old_a_cafctl(binaries: Path, _: object) -> None:
    """A server of this test stands for a node of a later level."""
    class LaterNode(http.server.BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response(200)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_: object) -> None:
            pass
    body = json.dumps({"level": 1_000, "seats": [{"node": TOKYO}], "nodes": []}).encode()
    with http.server.HTTPServer(("127.0.0.1", 0), LaterNode) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        done = run(binaries / "cafctl", "--addr", f"127.0.0.1:{server.server_port}", "node", "roll", "--with",
                   "echo {node}")
        server.shutdown()
    expect(done.returncode == STOPPED and "later level than this cafctl" in done.stderr and not done.stdout, done)


def masters_are_killed(binaries: Path, _: object) -> None:
    """Each round converts the same stored log. A kill follows an election by a random time."""
    def leader() -> str | None:
        with contextlib.suppress(OSError):
            for name in ALL:
                if json.loads(cluster.call(name, "GET", "/api/v1/master")[1]).get("role") == "MASTER":
                    return str(name)
        return None
    seed = random.randrange(2 ** 32)
    print(f"the seed of the kills is {seed}")
    chance = random.Random(seed)
    for delay_max in (0.005, 0.05, 0.5):
        with old_cluster(binaries) as cluster, trading(cluster, LONG_OUTAGE):
            for name in ALL:
                cluster.kill(name)
            for name in ALL:
                cluster.start_new(name)
            for _ in range(4):
                deadline = time.monotonic() + 20
                while not (master := leader()):  # Without a pause, since the conversion takes milliseconds.
                    expect(time.monotonic() < deadline, "there is no master")
                time.sleep(chance.uniform(0, delay_max))
                cluster.kill(master)
                cluster.start_new(master)


def on_full_disks(binaries: Path, _: object) -> None:
    """All disks are full when the new programs start. A node may end meanwhile; it is started again."""
    def mount_states(cluster: Cluster) -> None:
        for name in ALL:
            disks[name] = disk = Path(mounts.enter_context(tempfile.TemporaryDirectory()))
            subprocess.run(["mount", "-t", "tmpfs", "-o", "size=2g,mode=700", "tmpfs", disk], check=True)
            mounts.callback(subprocess.run, ["umount", "--lazy", disk], check=True)
            (cluster.folder / name).symlink_to(disk)

    def resize(name: str, size: object) -> None:
        subprocess.run(["mount", "-o", f"remount,size={size}", disks[name]], check=True)

    def restart_full(name: str) -> bool:
        cluster.stop(name)
        for path in disks[name].glob("*/*"):  # Journals lose their reserved room, as on a copy-on-write disk.
            subprocess.run(["fallocate", "--dig-holes", path], check=True)
        resize(name, shutil.disk_usage(disks[name]).used)
        cluster.start_new(name)
        return True
    with tempfile.TemporaryDirectory() as probe:
        if subprocess.run(["mount", "-t", "tmpfs", "tmpfs", probe], capture_output=True).returncode != 0:
            print("on_full_disks: skipped, this user may not mount")
            return
        subprocess.run(["umount", probe], check=True)
    disks: dict[str, Path] = {}
    with (contextlib.ExitStack() as mounts, old_cluster(binaries, prepare=mount_states) as cluster,
          trading(cluster, LONG_OUTAGE)):
        roll = cluster.roll("--no-backup", "--step-timeout", "4s", restart=restart_full)
        expect_roll(roll, STOPPED, ALL, "the upgrade is not finished")
        for name in ALL:
            expect("No space left" in cluster.log(name), f"{name} has not met the full disk")
            resize(name, "2g")
            if cluster.processes[name].poll() is not None:
                cluster.start_new(name)


def data_of_a_later_release(binaries: Path, _: object) -> None:
    """Without the file `level`, as after a restore, the journal refuses; by then the node has written beside it."""
    def contents(folder: Path) -> dict[Path, bytes]:
        return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file() and path.name != "lock"}

    def expect_refusal(*untouched: Path) -> None:
        before = list(map(contents, untouched))
        cluster.start_new(FRANKFURT)
        code = cluster.processes.pop(FRANKFURT).wait(20)
        expect(code == BAD_STATE and "later version" in cluster.log(FRANKFURT).splitlines()[-1], f"it ends with {code}")
        expect(list(map(contents, untouched)) == before, f"the node has changed files in {untouched}")
    with old_cluster(binaries) as cluster:
        expect_roll(cluster.roll("--no-backup"), 0, ALL)
        level = known(cluster, FRANKFURT)["level"]
        cluster.stop(FRANKFURT)
        state = cluster.folder / FRANKFURT
        expect(int((state / "level").read_text()) == level, "the folder does not name its level")
        (state / "level").write_text(f"{level + 1}\n")
        raise_level(state / "orders", level)
        expect_refusal(state)
        (state / "level").unlink()
        expect_refusal(state / "orders", state / "log", state / "history")


if __name__ == "__main__":
    if not released_node("0.4.0"):
        print("skipped: CAFNODE_RELEASE_BIN does not name the programs of 0.4.0")
        sys.exit(SKIPPED)
    etcd_parts = [on_etcd, an_old_node_returns_to_etcd] if etcd_rig.PROGRAM and shutil.which("etcdctl") else []
    if not etcd_parts:
        print("the parts on etcd are skipped: there is no etcd or etcdctl")
    check("upgrade", [under_order_flow, with_a_direct_pool, an_old_node_returns, a_node_was_down, *etcd_parts,
                      interrupted_halfway, begun_by_the_old_cafctl, without_the_new_programs, at_a_terminal,
                      with_settings_that_would_do_harm, with_too_old_a_cafctl, masters_are_killed,
                      on_full_disks, data_of_a_later_release])
