#!/usr/bin/env python3
"""Freezes the actors of real nodes: each is found and replaced, and no halt waits for it."""
import contextlib
import json
import signal
import time

from conformance_rig import Rig, Simulator
from losses import BYBIT, lots_held, move, troubles
from real_cluster import ALL, TOKYO
from real_processes import check, expect, wait_for

GUARD, DISPATCHER = "services/trading/position_guard", "services/trading/order_dispatcher"
FOUND_WITHIN_SECONDS = 8


class ChaosRig(Rig):
    def command(self, name, /, **changes):
        return [*super().command(name, **changes), "--allow-chaos"]

    def freeze(self, path, by=TOKYO):
        fault = {"run": "test", "type": "freeze_actor", "target": path, "lease_ms": 120_000}
        status, answer = self.call(by, "POST", "/api/v1/chaos/faults", fault)
        expect(status == 200, f"{path} was not frozen: {answer}")

    def thaw(self, by=TOKYO):
        self.ctl("chaos heal", by=by)

    def rows(self, by=TOKYO):
        return {row["path"]: row for row in self.get("/tree", by)["rows"]}

    def stalled(self, by=TOKYO):
        return {each["subject"] for each in self.events("child_stalled", by)}

    def halts(self, by=TOKYO):
        return len(self.get("/status", by)["halts"])

    def alerts(self):
        lines = self.heard.read_text().splitlines() if self.heard.exists() else []
        return {each["subject"] for each in map(json.loads, lines) if each["kind"] == "child_stalled"}


@contextlib.contextmanager
def chaotic(binaries, is_cluster=False):
    with Simulator(binaries, BYBIT, {}) as market, ChaosRig(binaries, BYBIT, market, is_cluster) as rig:
        rig.heard = market.folder / "alerts"
        rig.config["alerts"] = {"command": f'echo "$CAF_NODE_ALERT" >> {rig.heard}'}
        rig.start_all()
        move(rig, 60_000)
        yield rig


def every_actor_of_a_node_has_a_bound(binaries, _):
    """Each node of the three takes some levels of its own tree, and one level is frozen at a time."""
    def depth(path):
        return path.count("/")

    def running_at(by, level):
        return {path for path, row in rig.rows(by).items() if depth(path) == level and row["state"] == "running"}

    def found(by, paths):
        told = {json.loads(line).get("actor") for line in rig.log(by).splitlines() if '"msg":"child_stalled"' in line}
        return paths <= told
    with chaotic(binaries, is_cluster=True) as rig:
        rig.ticker()
        levels = sorted({depth(path) for path in rig.rows()}, reverse=True)
        expect(len(levels) >= 5, f"the tree has only {list(rig.rows())}")
        for first in range(0, len(levels), len(ALL)):
            frozen = {by: running_at(by, level) for by, level in zip(ALL, levels[first:])}
            for by, paths in frozen.items():
                for path in paths:
                    rig.freeze(path, by)
            for by, paths in frozen.items():
                wait_for(f"{by} finds that {paths} stand still", lambda: found(by, paths))
                expect(rig.get("/status", by)["state"] == "degraded", f"{by} is well")
            for by in frozen:
                rig.thaw(by)
            rig.wait_until_ready()


def a_frozen_guard_is_replaced_and_its_limit_acts(binaries, _):
    with chaotic(binaries) as rig:
        rig.place("entry", 60_100, 10)
        rig.ctl("limit set --pool orders --max-loss 15 --loss-currency USDT --flatten-on-loss 1")
        rig.freeze(GUARD)
        move(rig, 58_000)
        wait_for("the guard's word expires", lambda: "does not check the loss limits" in troubles(rig))
        status, answer = rig.request("POST", "/orders?timeout_ms=500", rig.order_body("more"))
        expect(status >= 400 and "position guard" in json.dumps(answer), f"risk was added: {status} {answer}")
        wait_for("the node is not ready", lambda: f"{GUARD} stands still" in rig.call(TOKYO, "GET", "/readyz")[1])
        wait_for("the alert goes out", lambda: rig.alerts() == {GUARD})
        wait_for("the successor closes the position", lambda: rig.events("flatten_done") and lots_held(rig) == 0)
        expect("the old actor is still stuck" in troubles(rig), f"status says {troubles(rig)}")
        rig.thaw()
        wait_for("the old guard has ended", lambda: "stuck" not in troubles(rig))
        rig.expect_placed(2)


def halt_past(rig, frozen):
    """Nothing here takes as long as a replacement."""
    rig.place("entry", 60_100, 10)
    rig.place("bid")
    rig.freeze(frozen)
    rig.ctl("order cancel --all")
    expect(not rig.market.ask("/orders"), f"the cancel has waited for {frozen}")
    status, answer = rig.request("POST", "/flatten?timeout_ms=1000", {"all": True})
    expect(status == 200 and answer["running"], f"the flatten was answered with {status}: {answer}")
    expect(all(rig.halts(by) for by in rig.names), f"the flatten's halt has waited for {frozen}")
    rig.ctl("halt --pool orders")
    expect(rig.rows()[frozen]["incarnation"] == 1, f"{frozen} was replaced first")
    wait_for("the position is closed all the same", lambda: lots_held(rig) == 0)
    rig.thaw()


def a_flatten_halts_past_a_frozen_guard(binaries, _):
    with chaotic(binaries) as rig:
        halt_past(rig, GUARD)


def a_cluster_halts_past_a_frozen_dispatcher(binaries, _):
    with chaotic(binaries, is_cluster=True) as rig:
        halt_past(rig, DISPATCHER)


def a_frozen_keeper_of_the_configuration_hands_over_its_version(binaries, _):
    with chaotic(binaries) as rig:
        rig.config["drain_timeout"] = "7s"
        rig.ctl(f"config apply {rig.write('next.yaml', rig.config)}")
        rig.freeze("services/config_keeper")
        wait_for("it is replaced", lambda: rig.rows()["services/config_keeper"]["incarnation"] == 2)
        expect("7s" in rig.ctl("config show"), "its successor runs the first version")
        rig.thaw()


def a_paused_host_is_no_stall(binaries, _):
    with chaotic(binaries) as rig:
        rig.ctl("limit set --pool orders --max-loss 15 --loss-currency USDT")
        rig.signal(TOKYO, signal.SIGSTOP)
        time.sleep(2 * FOUND_WITHIN_SECONDS)  # the pause itself
        rig.signal(TOKYO, signal.SIGCONT)
        rig.place("after")
        time.sleep(FOUND_WITHIN_SECONDS)  # so that every supervisor has looked again
        expect(not rig.stalled() and not rig.alerts(), f"{rig.stalled() | rig.alerts()} have stalled")


if __name__ == "__main__":
    check("stalls", [every_actor_of_a_node_has_a_bound, a_paused_host_is_no_stall,
                     a_frozen_guard_is_replaced_and_its_limit_acts, a_flatten_halts_past_a_frozen_guard,
                     a_cluster_halts_past_a_frozen_dispatcher,
                     a_frozen_keeper_of_the_configuration_hands_over_its_version], at_once=3)
