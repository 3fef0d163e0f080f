#!/usr/bin/env python3
"""A strategy as a child in the tree: real runners, with the shipped makers and with programs that misbehave."""
import asyncio
import contextlib
import json
import os
import pathlib
import signal
import subprocess
import sys

import tutorial
from direct_pool import DIRECT, home_of
from gateway_rig import Socket, check_async, eventually, trading_nodes
from local_trial import Trial
from real_cluster import ALL, ROOT, TOKYO
from real_processes import expect, wait_for

MAKER = [sys.executable, str(ROOT / "clients/python/examples/market_maker.py"), "--spread", "1", "BTC-PERPETUAL"]
AMOUNTS = dict(zip(ALL, (10, 20, 30)))  # tell on the book whose quotes rest


def family(pid):
    children = pathlib.Path(f"/proc/{pid}/task/{pid}/children").read_text().split()
    return [pid, *(member for child in children for member in family(int(child)))]


def is_alive(pid):
    with contextlib.suppress(OSError):
        return pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0] != "Z"
    return False


class Hosts:
    """The runners of the key `maker`."""

    def __init__(self, nodes):
        self.nodes, self.runners, self.secret = nodes, {}, nodes.plan.folder / "maker.secret"
        nodes.ctl(f"key create maker --exclusive --secret-file {self.secret}")

    def serve(self, name, *command):
        with open(self.nodes.plan.folder / f"{name}.runner", "ab") as log:
            self.runners[name] = subprocess.Popen(
                [self.nodes.plan.binaries / "cafctl", "--addr", self.nodes.plan.folder / f"{name}.sock", "program",
                 "serve", "maker", "--secret-file", self.secret, "--", *(command or [*MAKER, str(AMOUNTS[name])])],
                stdout=log, stderr=log,
                env={**os.environ, "PYTHONPATH": str(ROOT / "clients/python"), "PYTHONDONTWRITEBYTECODE": "1"})

    def shown(self, by=TOKYO):
        return next(iter(self.nodes.ctl("program ls", by)["programs"]), {"hosts": [], "failure": None})

    def in_state(self, state, by=TOKYO):
        return [host["node"] for host in self.shown(by)["hosts"] if host["state"] == state]

    def quoter(self):
        """The host whose two quotes are all that rests."""
        amounts = [order["amount"] for order in self.nodes.book()]
        return next((name for name, amount in AMOUNTS.items() if amounts == [amount] * 2), None)

    async def serve_everywhere(self, first):
        self.serve(first)
        await eventually("the first copy quotes", lambda: self.quoter() == first)
        for name in set(ALL) - {first}:
            self.serve(name)
        await eventually("two copies wait", lambda: len(self.in_state("waiting")) == 2)

    def signal_all(self, name, number):
        for pid in family(self.runners[name].pid):
            os.kill(pid, number)

    def __enter__(self):
        return self

    def __exit__(self, problem, *_):
        for name, runner in self.runners.items():
            if runner.poll() is None:
                with contextlib.suppress(OSError):
                    self.signal_all(name, signal.SIGKILL)
            runner.wait()
            if problem:
                print(name, (self.nodes.plan.folder / f"{name}.runner").read_text(errors="replace")[-2000:])


async def the_program_follows_the_home(binaries, frozen_seconds=0):
    with trading_nodes(binaries, changes=DIRECT) as nodes, Hosts(nodes) as hosts:
        home = await eventually("the pool has a home", lambda: home_of(nodes))
        other = next(name for name in ALL if name != home)
        await hosts.serve_everywhere(home)
        expect("programs/maker" in json.dumps(nodes.ctl("sup tree", home)), "it is not in the tree")
        expect("3 versions" in nodes.ask(other, "program", "ls")[1], "the hosts' versions are not told apart")
        nodes.signal(home, signal.SIGSTOP)
        hosts.signal_all(home, signal.SIGSTOP)
        await eventually("another host quotes", lambda: hosts.quoter() not in (None, home))
        await asyncio.sleep(frozen_seconds)
        hosts.signal_all(home, signal.SIGCONT)
        nodes.signal(home, signal.SIGCONT)
        await eventually("the thawed copy waits", lambda: home in hosts.in_state("waiting", other))
        expect(AMOUNTS[home] not in [order["amount"] for order in nodes.book()], "the thawed copy has quoted")
        holder, = hosts.in_state("holding", other)
        nodes.ctl(f"node drain {holder}", other)
        await eventually("a drain moves the program", lambda: hosts.in_state("holding", other) not in ([], [holder]))
        await eventually("the reason is told", lambda: "drained" in nodes.ask(other, "program", "logs", "maker")[1])
        expect(not hosts.shown(other)["failure"], "a move has counted as a failure")


async def a_copy_thaws_after_a_minute(binaries):
    await the_program_follows_the_home(binaries, 60)


async def a_deploy_leaves_the_quotes_and_a_kill_replaces_them(binaries):
    with trading_nodes(binaries) as nodes, Hosts(nodes) as hosts:
        await hosts.serve_everywhere(TOKYO)
        quotes = {order["order_id"] for order in nodes.book()}
        hosts.runners[TOKYO].terminate()
        expect(hosts.runners[TOKYO].wait(10) == 0, "the runner has not ended cleanly")
        holder, = await eventually("another copy holds", lambda: set(hosts.in_state("holding")) - {TOKYO})
        expect({order["order_id"] for order in nodes.book()} == quotes, "the quotes were not handed over")
        nodes.ctl("sup kill programs/maker/process", holder)
        await eventually("new quotes rest", lambda: hosts.quoter() not in (None, TOKYO))
        await eventually("the killed copy is back", lambda: len(hosts.in_state("waiting")) == 1)
        expect("SIGKILL" in nodes.ask(TOKYO, "program", "logs", "maker")[1], "another node does not show the exit")
        holder, = hosts.in_state("holding")
        members = family(hosts.runners[holder].pid)
        hosts.runners[holder].kill()
        await eventually("a runner's copy ends with it", lambda: not any(map(is_alive, members)))
        await eventually("the last host quotes", lambda: hosts.quoter() not in (None, TOKYO, holder))


async def the_program_outlives_its_node(binaries):
    with trading_nodes(binaries) as nodes, Hosts(nodes) as hosts:
        hosts.secret.write_bytes(b"\xef\xbb\xbf" + hosts.secret.read_bytes().strip() + b"\r\n")
        hosts.serve(TOKYO)
        await eventually("it quotes", hosts.quoter)
        members = family(hosts.runners[TOKYO].pid)
        nodes.processes.pop(TOKYO).terminate()
        await eventually("its node is gone", lambda: hosts.in_state("holding", ALL[1]) and nodes.states(
            ALL[1])[TOKYO] != "up")
        await eventually("it quotes through another node", hosts.quoter)
        await eventually("its node has stopped", lambda: not (nodes.plan.folder / f"{TOKYO}.sock").exists())
        nodes.start(TOKYO)
        await eventually("it is in the tree again", lambda: "programs/maker" in nodes.ask(
            TOKYO, "sup", "tree", "-o", "json")[1])
        expect(family(hosts.runners[TOKYO].pid) == members, "a restart of the node has restarted the program")


async def one_budget_halts_a_program_that_crashes_everywhere(binaries):
    with trading_nodes(binaries) as nodes, Hosts(nodes) as hosts:
        broken = nodes.plan.folder / "broken"
        script = f'if [ -e {broken} ]; then echo "no model, $(cat "$CAF_SECRET_FILE")"; exit 3; fi; exec "$@"'
        (model := nodes.plan.folder / "model").touch()
        for name in ALL:
            hosts.serve(name, "sh", "-c", script, model, *MAKER)
        await eventually("all run", lambda: len(hosts.in_state("waiting")) == 2 and hosts.in_state("holding"))
        nodes.ctl("config set --cluster supervisors.programs/maker.intensity=4")
        broken.touch()
        for name in ALL:
            nodes.ctl("sup kill programs/maker/process", name)
        failure = await eventually("it is given up", lambda: hosts.shown()["failure"])
        expect("5 times" in failure, f"the budget is not the pushed one: {failure}")
        for name in ALL:
            logs = nodes.ask(name, "program", "logs", "maker")[1]
            expect("no model" in logs and hosts.secret.read_text().strip() not in logs, f"{name} shows {logs}")
            code, said = nodes.ask(name, "status")
            expect(code != 0 and "maker" in said, f"the status of {name} is {code}: {said}")
        broken.unlink()
        versions = {host["version"] for host in hosts.shown()["hosts"]}
        model.write_text("mended")
        for name in ALL:
            nodes.ctl("sup restart programs/maker", name)
        await eventually("the new version shows", lambda: not versions & {
            host["version"] for host in hosts.shown()["hosts"]})
        await eventually("a copy holds the key", lambda: hosts.in_state("holding"), 60)
        expect("halted" in nodes.ask(TOKYO, "key", "ls")[1] and not nodes.book(), "a restart has lifted the halt")
        nodes.ctl("resume --key maker")
        await eventually("it quotes", lambda: len(nodes.book()) == 2 and nodes.ask(TOKYO, "status")[0] == 0)


async def an_unruly_program_is_ended_whole(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes, Hosts(nodes) as hosts:
        hosts.serve(TOKYO, "sh", "-c", 'trap "" TERM; setsid sleep 1000 & head -c 30000000 /dev/urandom; echo; '
                    "echo flooded; sleep 1000")
        log = nodes.plan.folder / f"{TOKYO}.runner"
        await eventually("it has written all", lambda: b"flooded" in log.read_bytes()[-200:])
        expect(nodes.ask(TOKYO, "status")[0] != 0, "the status is ok while nobody holds the key")
        members = family(hosts.runners[TOKYO].pid)
        hosts.runners[TOKYO].terminate()
        await eventually("all of it has ended", lambda: not any(map(is_alive, members)))
        ended = await eventually("its exit is known", lambda: hosts.shown()["hosts"][0]["last_exit"])
        expect(ended["how"] == "SIGKILL" and ended["output"].endswith("flooded\n"), f"it has ended so: {ended}")
        expect(len(ended["output"].encode()) <= 4096, "its output has no bound")


async def a_runner_speaks_the_described_api(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        shared = await Socket.open(nodes.url(), "shared", nodes.key("shared"), standby=True)
        expect("error" in await shared.ask("program.offer", {"version": "1"}), "a shared key has a program")
        secret = nodes.key("bot", "--exclusive")
        runner, rival = [await Socket.open(nodes.url(), "bot", secret, standby=True) for _ in range(2)]
        await runner.call("program.offer", version="1")
        await rival.refused("id_taken", "program.offer", version="1")
        first = (await runner.notice("program_start"))["copy"]
        nodes.ctl("sup kill programs/bot/process")
        expect((await runner.notice("program_stop"))["copy"] == first, "another copy is to stop")
        await runner.call("program.exited", copy=first, how="SIGKILL")
        expect((await runner.notice("program_start"))["copy"] != first, "two copies have one name")


def follow_guide(binaries):
    page = (ROOT / "docs/guides/programs.md").read_text(encoding="utf-8")
    (offer, _), *steps = tutorial.steps_of(page)
    with Trial(binaries) as trial:
        trial.environment.update(PATH=f"{binaries}:/usr/bin:/bin", LANG="C.UTF-8")
        (trial.folder / "mine.py").write_text(tutorial.blocks_of(page, "python")[0])
        nodes = {f"{node.process.args[-1]}-1": node for node in trial.start_cluster()}
        maker = trial.run(["bash", "-c", f"exec {offer}"])
        holder = maker.says(r"(\S+) +holder number 1")[1]
        reader = tutorial.terminal(trial.folder, trial.environment)
        reader.follow("cafctl program ls | grep -c waiting", ["2"])
        for command, shown in steps:
            reader.follow(command.replace("HOLDER", holder), shown)
        holder = maker.says(r"(\S+) +holder number 2")[1]
        nodes[holder].process.kill()
        reader.follow("cafctl node ls | grep -c ' up '", ["2"])
        reader.follow("cafctl order ls --key maker | grep -cw open", ["1"])
        expect(maker.stop() == 0, f"Ctrl-C has not ended it well: {maker.output()}")
        wait_for("its bid is cancelled", lambda: "@maker" not in trial.cafctl("order", "ls", "--key", "maker"))
        trial.cafctl("key", "revoke", "maker")
        trial.run(["bash", "-c", f"exec {offer}"]).says("holder number")


async def the_guide_is_followed(binaries):
    await asyncio.to_thread(follow_guide, binaries)


if __name__ == "__main__":
    check_async("programs", [
        the_program_follows_the_home, a_copy_thaws_after_a_minute, a_deploy_leaves_the_quotes_and_a_kill_replaces_them,
        the_program_outlives_its_node, one_budget_halts_a_program_that_crashes_everywhere,
        an_unruly_program_is_ended_whole, a_runner_speaks_the_described_api, the_guide_is_followed])
