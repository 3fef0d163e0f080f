"""The record of failovers, on three real nodes whose clocks differ, and the alerts that name their cause."""
import json
import os
import struct
import time
import urllib.request
from unittest import mock

from cluster_config import Cluster
from real_cluster import ALL
from real_processes import check, exchange, expect, wait_for
from soak_run import clock

POOL = "{name: quotes, count: 3, pool: {lost_after: 1s, rebalance: false}}"


class SkewedCluster(Cluster):
    def __init__(self, binaries, market):
        super().__init__(binaries, market)
        self.with_clock = clock.environment_with_clock(self.folder)

    def start(self, name, *more, **changes):
        offset = self.folder / f"{name}.clock"
        offset.write_bytes(struct.pack("q", 20 * (ALL.index(name) - 1)))
        with mock.patch.dict(os.environ, {**self.with_clock, clock.VARIABLE: str(offset)}):
            super().start(name, *more, **changes)

    def tell_exchange(self, method, path, body=None):
        url = f"http://{self.market.control}{path}"
        urllib.request.urlopen(urllib.request.Request(url, json.dumps(body or {}).encode(), method=method)).close()

    def failovers(self, by):
        return json.loads(self.ask(by, "failover", "ls", "-o", "json")[1])["failovers"]

    def finished(self, by, count):
        def look():
            records = self.failovers(by)
            return len(records) >= count and all(each["state"] == "done" for each in records) and records
        return wait_for(f"{count} failovers are over", look)

    def is_healthy(self, by):
        return self.ask(by, "pool", "ls")[0] == 0


def with_pool(part):
    def run(binaries, _):
        with exchange(binaries) as market, SkewedCluster(binaries, market) as nodes:
            nodes.begin(*ALL)
            hook = json.dumps(f'echo "$CAF_NODE_ALERT" >> {nodes.folder}/alerts')
            nodes.config("apply", nodes.document(f"alerts: {{command: {hook}}}", POOL))
            nodes.place_orders()
            part(nodes)
    run.__name__ = part.__name__
    return run


def alerts(nodes, kind):
    file = nodes.folder / "alerts"
    told = map(json.loads, file.read_text().splitlines() if file.exists() else ())
    return [each["cause"] for each in told if each["kind"] == kind]


@with_pool
def a_lost_master_is_recorded_once(nodes):
    lost = nodes.master()
    survivor, other = (name for name in ALL if name != lost)
    expect(nodes.failovers(survivor) == [], "a start is no failover")
    nodes.tell_exchange("POST", "/faults", {"type": "delay", "params": {"ms": 100}})
    began = time.monotonic()
    nodes.kill(lost)
    wait_for("its connection has moved", lambda: any(len(each["lanes"]) > 1 for each in nodes.failovers(survivor)))
    wait_for("it is known to be gone", lambda: "no node could" in nodes.failovers(survivor)[0]["why"])
    (record,) = nodes.finished(survivor, 1)
    expect(record["what"] == f"{lost} was lost" and record["took_us"] < (time.monotonic() - began + 1) * 1e6, record)
    steps = {step["name"]: step["to_us"] - step["from_us"] for lane in record["lanes"] for step in lane["steps"]}
    expect({"win the vote", "declare it lost", "log in and reconcile"} <= set(steps), steps)
    expect(steps["restore 1 order"] > 50_000, f"the order is back before the exchange has answered: {steps}")
    expect(f"{lost} was lost" in nodes.ask(other, "failover", "ls")[1], "the text lacks it")
    expect(any(lost in cause for cause in alerts(nodes, "pool_degraded")), alerts(nodes, "pool_degraded"))
    nodes.begin(lost)
    wait_for("the restarted node has the same record", lambda: nodes.failovers(lost) == [record])


@with_pool
def a_killed_agent_blames_its_own_node(nodes):
    # The agent has to stay away for longer than the master's lease, or nothing fails over.
    nodes.config("set", "supervisors.cluster.backoff={first: 1s, jitter_percent: 0}")
    master = nodes.master()
    witness = next(name for name in ALL if name != master)
    nodes.ask(master, "sup", "kill", "cluster/agent")
    nodes.finished(witness, 1)
    time.sleep(8)  # Another node would have written its own view by now.
    expect([each["node"] for each in nodes.failovers(master)] == [master], nodes.failovers(master))


@with_pool
def two_of_three_are_lost(nodes):
    *lost, survivor = ALL
    for name in lost:
        nodes.kill(name)
    wait_for("the survivor misses both", lambda: {each["node"] for each in nodes.failovers(survivor)} == set(lost))
    nodes.begin(*lost)
    wait_for("the pool is whole", lambda: nodes.is_healthy(survivor))
    time.sleep(8)  # The survivor leaves the first word to the master.
    records = nodes.finished(lost[0], 2)
    moved = [lane["connection"] for each in records for lane in each["lanes"] if lane["connection"]]
    expect(sorted(each["node"] for each in records if each["node"] in lost) == sorted(lost), records)
    expect(len(moved) == len(set(moved)), records)


@with_pool
def all_are_lost(nodes):
    for name in ALL:
        nodes.kill(name)
    *back, gone = ALL
    nodes.begin(*back, known=2)
    wait_for("the pool is whole", lambda: nodes.is_healthy(back[0]))
    records = nodes.finished(back[0], 3)
    expect(f"{gone} was lost" in [each["what"] for each in records], records)
    expect(all("leave out the outage" in each["why"] for each in records), records)


@with_pool
def a_move_announces_the_move_for_the_balance(nodes):
    nodes.config("set", "connections.quotes.pool.rebalance=true")

    def places():
        pool = json.loads(nodes.ask(ALL[0], "pool", "show", "quotes", "-o", "json")[1])
        return {each["name"]: each["node"] for each in pool["connections"]}

    crowded = places()["quotes-2"]
    answer = nodes.ask(ALL[0], "conn", "move", "quotes-1", crowded)[1]
    expect("the pool will move quotes-2" in answer, answer)
    wait_for("it does", lambda: places()["quotes-2"] not in (crowded, None))


@with_pool
def a_revoked_key_is_named_with_its_remedy(nodes):
    nodes.tell_exchange("DELETE", "/keys/sim-key")
    (cause,) = wait_for("the hook hears why", lambda: alerts(nodes, "exchange_lost"))
    expect("13004" in cause and "`cafctl pool rotate quotes`" in cause, cause)
    for name in ALL:
        wait_for(f"{name} advises the same", lambda name=name: "pool rotate quotes" in nodes.ask(name, "status")[1])


if __name__ == "__main__":
    check("failover_record", [a_lost_master_is_recorded_once, a_killed_agent_blames_its_own_node,
                              two_of_three_are_lost, all_are_lost, a_move_announces_the_move_for_the_balance,
                              a_revoked_key_is_named_with_its_remedy])
