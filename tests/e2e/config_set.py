"""`cafctl config set` on three real nodes: live supervisors, refusals, rivals and the way back."""
import concurrent.futures
import json
import subprocess
from typing import Any

from cluster_config import Cluster, with_cluster
from real_cluster import ALL, FRANKFURT, SINGAPORE, TOKYO
from real_processes import check, expect, wait_for

GATE = "cluster/pools/sessions/quotes-2/order_gate"


def tree_of(nodes: Cluster, name: str) -> dict[str, Any]:
    return {row["path"]: row for row in json.loads(nodes.call(name, "GET", "/api/v1/tree")[1])["rows"]}


def in_force(nodes: Cluster, field: str, part: str = "") -> list[Any]:
    """The distinct values of a field among the supervisors of all nodes whose path contains `part`."""
    values = [row.get(field) for name in ALL for path, row in tree_of(nodes, name).items()
              if row["type"] == "supervisor" and part in path]
    return [value for place, value in enumerate(values) if value not in values[:place]]


def start_times(nodes: Cluster) -> list[tuple[str, str]]:
    return [(path, row["since"]) for name in ALL for path, row in tree_of(nodes, name).items()]


def check_config(nodes: Cluster, rules: dict[str, Any]) -> tuple[int, str]:
    """What `--check-config` says of Tokyo's configuration with these supervisors."""
    file = nodes.folder / "checked.yaml"
    file.write_text(f"{nodes.runs(TOKYO)}\nsupervisors: {json.dumps(rules)}\n")
    done = subprocess.run([nodes.plan.binaries / "caf-node", "--check-config", "--config", file, "--region", "tokyo"],
                          capture_output=True, text=True, check=False)
    return done.returncode, done.stderr


def expect_offline_check_to_match_tree(nodes: Cluster) -> None:
    live = [path for path, row in tree_of(nodes, TOKYO).items() if row["type"] == "supervisor"]
    code, said = check_config(nodes, dict.fromkeys([*live, "egres"], {"intensity": 9}))
    expect(code == 0 and said.count("matches no") == 1 and "did you mean 'egress'" in said, said)
    for strategy in ("one_for_one", "one_for_all"):
        code, said = check_config(nodes, dict.fromkeys(live, {"strategy": strategy}))
        expect(code == 78, said)
        for path in live:
            key = f"supervisors.{path}.strategy"
            planned = nodes.ask(TOKYO, "config", "set", "--plan", f"{key}={strategy}")[1]
            expect((key in said) == ("is not safe" in planned), f"the node says {planned}, and the check {said}")


def every_supervisor_takes_a_push(nodes: Cluster) -> None:
    nodes.config("apply", nodes.document(connections="{name: quotes, count: 3, pool: {lost_after: 1s, rebalance: "
                                                     "false}}, {name: prices, auth: {method: none}}"))
    book, started = nodes.place_orders(), start_times(nodes)
    expect_offline_check_to_match_tree(nodes)
    said = nodes.config("set", "restart.intensity=8")
    expect("restart.intensity: 5 -> 8" in said and "interrupts no connection" in said, said)
    expect(in_force(nodes, "restarts_allowed", "/prices") == [8], "a node's own connections do not have it")
    wait_for("the pool's connections have it", lambda: in_force(nodes, "restarts_allowed", "/quotes-") == [8])
    nodes.config("set", "supervisors.all.period=90s", "supervisors.all.backoff={first: 7ms, cap: 2s}",
                 "supervisors.quotes-2.strategy=one_for_all")
    expect(in_force(nodes, "window_ms") == [90_000], "a supervisor has another period")
    expect(in_force(nodes, "backoff") == [{"first_ms": 7, "cap_ms": 2000, "jitter_percent": 50}], "another back-off")
    expect(in_force(nodes, "strategy", "/quotes-2") == ["one_for_all"], "the strategy is not in force")
    expect("7ms..2s" in nodes.ask(TOKYO, "sup", "tree")[1], "the tree does not show the back-off")

    for setting, code, cause in (("restart.intensty=1", 78, "did you mean 'restart.intensity'"),
                                 ("restart.period=1", 78, "unit"),
                                 ("supervisors.qoutes-2.intensity=1", 1, "did you mean 'quotes-2'"),
                                 ("supervisors.order_gate.intensity=1", 1, "matches no supervisor"),
                                 ("nodes.tokio-1.log.level=warn", 1, "did you mean 'tokyo-1'"),
                                 ("supervisors.all.intensity=0", 1, "ends the node"),
                                 ("supervisors.all.backoff.first=2s", 1, "after a single crash"),
                                 ("restart.strategy=one_for_one", 1, "depend on the earlier"),
                                 ("supervisors.exchanges.strategy=one_for_all", 1, "close the sockets")):
        for flags in (["--plan"], []):
            said = nodes.config("set", setting, *flags, code=code)
            expect(cause in said, said)
    nodes.config("set", "--plan", "restart.intensity=1")
    expect(nodes.wait_synced() == 3, "a refusal or a plan made a version")
    expect(start_times(nodes) == started and nodes.book() == book, "a push restarted an actor, or lost an order")

    holder = next(name for name in ALL if GATE in tree_of(nodes, name))
    other = next(name for name in ALL if name != holder)
    for words, code, text in (("show quotes-2/order_gate", 0, f"on {holder}:\n{GATE}"),
                              ("restart quotes-2/order_gate", 0, f"on {holder}"),
                              ("kill quotes-2/order_gat", 5, "did you mean 'quotes-2/order_gate'"),
                              ("kill cluster/*", 6, "name one of them"),
                              ("kill clust*", 2, "--yes"),
                              (f"show {holder}:prices", 0, holder[:-2] + "/deribit/prices"),
                              (f"kill {holder[:-2]}/deribit", 5, f"{holder}:"),
                              ("kill quotes-2", 0, f"killed: cluster/pools/sessions/quotes-2 on {holder}")):
        ended, said = nodes.ask(other, "sup", *words.split())
        expect(ended == code and text in said, f"sup {words} ended with {ended}: {said}")
    nodes.kill(FRANKFURT)
    nodes.config("set", "supervisors.egress.intensity=21")  # the absent node is known to have the section
    nodes.begin(FRANKFURT)
    wait_for("the pool is whole", lambda: nodes.ask(TOKYO, "pool", "ls")[0] == 0)
    wait_for("restarted supervisors and nodes have the settings", lambda: in_force(nodes, "window_ms") == [90_000])


def rival_pushes_all_count_and_can_be_undone(nodes: Cluster) -> None:
    before = in_force(nodes, "restarts_allowed")
    settings = ("supervisors.all.intensity=33", "supervisors.all.period=44s", "drain_timeout=5s")
    with concurrent.futures.ThreadPoolExecutor() as threads:
        list(threads.map(lambda name, setting: nodes.config("set", setting, by=name), ALL, settings))
    expect(in_force(nodes, "restarts_allowed") == [33] and in_force(nodes, "window_ms") == [44_000]
           and "drain_timeout: 5s" in nodes.runs(TOKYO) and nodes.wait_synced() == 3, nodes.config("show"))

    code, said = nodes.ask(SINGAPORE, "config", "set", "supervisors.clustr.intensity=2")
    expect(code == 1 and "did you mean 'cluster'" in said, said)
    code, said = nodes.ask(SINGAPORE, "config", "set", "supervisors.cluster.intensity=2")
    expect(code == 0 and "only this node was changed" in said, said)
    expect(nodes.standings(SINGAPORE)[SINGAPORE][0] == "differs", "it counts as synced right after a local change")
    expect([name for name in ALL if tree_of(nodes, name)["cluster"]["restarts_allowed"] == 2] == [SINGAPORE], "where")
    wait_for("the status warns", lambda: f"{SINGAPORE} differs" in nodes.ask(TOKYO, "status")[1])
    said = nodes.config("set", "drain_timeout=6s", code=1)
    expect("supervisors.cluster.intensity would change too" in said, said)

    nodes.config("rollback", 0)
    undo = nodes.config("set", "log.level=warn").rpartition("cafctl ")[2].splitlines()[0].split()
    nodes.config("set", "drain_timeout=7s")
    code, said = nodes.ask(TOKYO, *undo)
    expect(code != 0 and "(set drain_timeout)" in said, f"{undo} has taken a later change with it: {said}")
    expect("log.level= has no value, which removes" in nodes.config("set", "log.level="), "a removal is silent")
    expect("drain_timeout: 7s -> 9s" in nodes.config("rollback", 0), "a rollback does not show its difference")
    expect(in_force(nodes, "restarts_allowed") == before and "drain_timeout: 9s" in nodes.runs(TOKYO), "not undone")

    file = nodes.folder / f"{TOKYO}.yaml"
    file.write_text(file.read_text().replace("9s", "8s"))
    said = nodes.ask(TOKYO, "config", "status")[1]
    expect("9s -> 8s" in said, f"a cached text hides an edit of the node's file: {said}")


if __name__ == "__main__":
    check("config_set", [with_cluster(every_supervisor_takes_a_push),
                         with_cluster(rival_pushes_all_count_and_can_be_undone)])
