#!/usr/bin/env python3
"""Makes every kind of check fail in one world, and kills every actor there. Python's standard library only.

Each check first has to pass while nothing is wrong, so that neither result can be a constant. The kinds are asked of
caf-chaos, so a new kind fails this test until it has a case.
"""
import argparse
import contextlib
import dataclasses
import json
import os
import pathlib
import re
import subprocess
import tempfile
from typing import Any, Optional

from real_processes import expect
from remote_rig import HEAD, running_cluster

Map = dict[str, Any]
PASSED, CHECK_FAILED, NOT_STARTED = 0, 9, 11
POOL = {"nodes": 3, "distances": "metro", "pool": {}}
LOW_LIMITS = {"matching_per_second": 1, "matching_burst": 1}


@dataclasses.dataclass
class World:
    program: pathlib.Path
    folder: pathlib.Path
    name: str
    stage: Map
    connection: str
    nodes: list[str]
    cluster: Optional[running_cluster] = None

    def call(self, verb: str, text: str, *flags: str) -> "subprocess.Popen[str]":
        (self.folder / "case.yaml").write_text(f"{HEAD}name: case\n{text}\n")
        return subprocess.Popen([self.program, verb, "case.yaml", *flags], cwd=self.folder, text=True,
                                env={**os.environ, "TMPDIR": str(self.folder)},  # a failed run keeps its files
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    def text_of(self, **keys: Any) -> str:
        return "\n".join(f"{key}: {json.dumps(value)}" for key, value in {"stage": self.stage, **keys}.items())

    def play(self, code: int, **keys: Any) -> Any:
        """Returns the journal."""
        text = self.text_of(**keys)
        runner = (self.cluster.chaos("run", "case", text) if self.cluster
                  else self.call("run", text, "--world", self.name, "--journal", "case.json"))
        said = runner.communicate(timeout=400)[0]
        print(said, flush=True)
        expect(runner.returncode == code, f"ended with {runner.returncode}, not {code}")
        return json.loads((self.folder / "case.json").read_text())


def results(journal: Any, **fields: str) -> set[str]:
    return {check["result"] for check in journal["checks"] if fields.items() <= check.items()}


def cases(world: World) -> list[tuple[list[Map], list[Map]]]:
    """Faults, and the checks that hold until those faults strike."""
    name = world.connection
    actor = f"{name}/exchange_client"
    of_actors: list[Map] = [
        {"actor": actor}, {"actor": "all", "is": "running"}, {"connection": name},
        {"event": "child_ended", "of": name, "at_most": 0}, {"event": "phase_changed", "of": name, "at_most": 0},
        {"count": "actors_away", "at_most": 0}, {"count": "connections_away", "at_most": 0},
        {"count": "connections_live", "at_least": 3 if world.cluster else 4}]
    of_nodes: list[Map] = [{"count": "nodes", "at_least": len(world.nodes)}]
    if len(world.nodes) > 1:
        of_nodes += [{"node": world.nodes[-1], "seen_by": world.nodes[0]},
                     {"event": "node_changed", "of": world.nodes[-1], "at_most": 0}]
    return [([{"type": "kill_actor", "target": actor}], of_actors),
            ([{"type": "kill_actor", "target": "position_guard"}],
             [{"actor": "position_guard"}, {"event": "child_ended", "of": "services", "at_most": 0}]),
            ([{"type": "freeze_node", "target": world.nodes[-1], "for": "3s"}], of_nodes)]


def script_checks_fail(world: World) -> list[Map]:
    """Returns the checks that have failed."""
    holding = [check for _, checks in cases(world) for check in checks]
    gate = f"{world.connection}/order_gate"
    doubt = {"count": "orders_in_doubt", "at_most": 0}
    idle = {"count": "orders_open", "at_most": 0}
    forbidden = [{"actor": gate, "is": "waiting"}, {"event": "restart_scheduled", "of": gate}]
    invariants = [*holding, {"count": "actors_away", "rises_at_most": 0}]
    if world.name != "simulation":
        invariants.append({"metric": "caf_node_supervisor_restarts_total", "rises_at_most": 0})
    calm = [*({**check, "throughout": "1s"} for check in [*holding, doubt, idle]),
            *({**check, "never_within": "1s"} for check in forbidden), {"actor": gate, "within": "1s"}]
    world.play(PASSED, invariants=invariants, steps=[{"expect": calm}])

    steps: list[Map] = [{"parallel": [{"type": "fail_starts", "target": gate, "starts": 2},
                                      {"type": "kill_actor", "target": gate}],
                         "expect": [*({**check, "never_within": "5s"} for check in forbidden),
                                    {"actor": gate, "within": "300ms"},
                                    {"event": "restart_completed", "of": gate, "within": "300ms"}]},
                        {"wait": "2s"}]
    steps += [{"parallel": faults, "expect": [{**check, "throughout": "10s"} for check in checks]}
              for faults, checks in cases(world)]
    if len(world.nodes) > 1:
        steps.append({"expect": [{"node": "all", "is": "MASTER", "within": "100ms"}]})
    journal = world.play(CHECK_FAILED, invariants=invariants, steps=steps)
    expect(results(journal, phase="steps") == {"failed"}, "a check has not failed under its fault")

    journal = world.play(CHECK_FAILED, guard=[doubt], workload={"rate": "4/s"},
                         steps=[{"fault": {"type": "exchange_mute", "for": "20s"}}])
    expect(journal["verdict"] == "aborted" and results(journal, id="guard-1") == {"failed"}, "the guard has held")
    journal = world.play(CHECK_FAILED, workload={"rate": "4/s"}, steps=[{"expect": [{**idle, "throughout": "5s"}]}])
    expect(results(journal, phase="steps") == {"failed"}, "no order was seen to be open")
    return [*invariants, doubt, idle, *(check for step in steps for check in step.get("expect", []))]


def every_kind_has_a_case(world: World, failed: list[Map]) -> None:
    # The reader lists its keys where it finds no map.
    said = world.call("validate", "invariants: [x]\nsteps: [{expect: [x]}]").communicate()[0]
    keys = {key for line in re.findall(r"it may have: (.*)", said) for key in line.split(", ")}
    schema = json.loads(subprocess.check_output([world.program, "schema"]))["definitions"]["check"]["properties"]
    expect(keys == set(schema), f"the reader and the schema differ in {keys ^ set(schema)}")
    refused = {*(["metric"] if world.name == "simulation" else []), *([] if world.stage else ["node", "seen_by"])}
    covered = {word for check in failed for word in (*check, check.get("count"))}
    missing = {*keys, *schema["count"]["enum"]} - covered - refused - {"id"}
    expect(not missing, f"no case makes these fail: {missing}")


def built_in_checks_fail(world: World) -> None:
    journal = world.play(NOT_STARTED, steps=[{"wait": "1s"}],
                         steady_state={"within": "1s", "checks": [{"actor": "position_guard", "is": "stopped"}]})
    expect(results(journal, phase="steady_before") == {"failed"}, "a wrong steady state was reached")

    journal = world.play(CHECK_FAILED, each_actor={"target": "heartbeat_manager", "within": "1ms"})
    expect(results(journal, id="recovers") == {"failed"}, "an actor was back before its back-off had ended")

    journal = world.play(CHECK_FAILED, workload={"operations": [{"at": "0s", "amount": 0}]},
                         steps=[{"wait": "1s"}, {"fault": {"type": "others_cancel", "target": world.connection}}])
    expect(results(journal, id="workload") == {"failed"}, "a workload without any order has passed")
    expect(results(journal, id="strikes") == {"broken"}, "a fault without a target has passed")


def healing_fails(world: World) -> None:
    # Nobody would restart a node of the running cluster. There the guard ends the steps while the node is frozen.
    fault = {"type": "freeze_node", "for": "10s"} if world.cluster else {"type": "kill_node"}
    journal = world.play(CHECK_FAILED, heal={"within": "1ms"}, guard=[{"count": "nodes", "at_least": len(world.nodes)}],
                         steps=[{"fault": {**fault, "target": world.nodes[-1]}}])
    expect(results(journal, id="all-healed") == {"failed"}, "a node was back within a millisecond")


def order_rules_fail(world: World) -> None:
    """The exchange has a lower rate limit than the nodes know."""
    stage = world.stage if world.cluster else {**world.stage, "exchange": LOW_LIMITS}
    journal = world.play(CHECK_FAILED, stage=stage, steps=[{"wait": "4s"}], workload={"operations": 4 * [{"at": "0s"}]})
    rule = "I11_account_overdrawn" if world.stage else "too_many_requests"
    expect(results(journal, id=rule) == {"failed"}, "the checker has not read the exchange's refusals")


def every_actor_comes_back(world: World) -> None:
    journal = world.play(PASSED, workload={"rate": "3/s"}, each_actor={"within": "30s"},
                         invariants=[{"event": "intensity_exceeded", "at_most": 0}])
    rows = {row["kind"].rpartition("/")[2]: row for row in journal["recoveries"] if row["actor"]}
    expect({"order_gate", "position_guard", "config_keeper"} <= set(rows), f"only these were killed: {list(rows)}")
    expect(rows["exchange_client"]["orders"]["placed_again"] > 0, "a closed socket has harmed no order")
    expect(rows["config_keeper"]["orders"]["placed_again"] == 0, "the configuration's keeper has harmed orders")
    expect(world.name == "simulation" or "INSTANCE.market_data" in rows, "no market-data connection was killed")
    if not world.cluster:
        steps = [{"fault": {"type": "kill_actor", "target": row["actor"]}}
                 for row in journal["recoveries"] if row["actor"]]
        said = world.call("validate", world.text_of(steps=steps)).communicate()[0]
        expect("good, runs" in said, f"planned_services() lacks actors of the real tree: {said}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bin", required=True, type=pathlib.Path, help="the folder of the programs")
    parser.add_argument("world", choices=["simulation", "processes", "cluster"])
    parser.add_argument("stage", choices=["node", "pool"])
    given = parser.parse_args()
    program = given.bin.resolve() / "caf-chaos"
    with contextlib.ExitStack() as stack:
        folder = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory()))
        if given.world == "cluster":
            cluster = stack.enter_context(running_cluster(program.parent))
            world = World(program, cluster.folder, given.world, POOL, "flow-1", list(cluster.ports), cluster)
        elif given.stage == "pool":
            world = World(program, folder, given.world, POOL, "quotes-1", ["node-1", "node-2", "node-3"])
        else:
            world = World(program, folder, given.world, {}, "c1", ["node-1"])
        every_kind_has_a_case(world, script_checks_fail(world))
        built_in_checks_fail(world)
        every_actor_comes_back(world)
        healing_fails(world)
        if world.cluster:  # an account keeps the limits that it began with
            stack.close()
            world.cluster = stack.enter_context(running_cluster(program.parent, LOW_LIMITS))
            world.folder = world.cluster.folder
        order_rules_fail(world)


if __name__ == "__main__":
    main()
