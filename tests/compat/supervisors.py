#!/usr/bin/env python3
"""The section `supervisors` is refused while a node of 0.3.0, from CAFNODE_RELEASE_BIN, is a member: up or away."""
import sys

import programs  # noqa: F401 (it puts the folder of the next ones on the path)
from cluster_config import Cluster, with_cluster
from real_cluster import ALL, FRANKFURT, released_node
from real_processes import check, expect, wait_for

SKIPPED = 77
SETTING = "supervisors.all.intensity=20"


def start_release(nodes: Cluster) -> None:
    nodes.start(FRANKFURT, program=released_node(), config=nodes.folder / f"{FRANKFURT}.yaml", cluster_preferred=None)
    nodes.wait(ALL, dict.fromkeys(ALL, "up"))
    wait_for("the release is ready", lambda: nodes.is_ready(FRANKFURT))
    nodes.wait_synced()


def an_older_member_holds_the_section_back(nodes: Cluster) -> None:
    nodes.config("set", "drain_timeout=5s")
    nodes.kill(FRANKFURT)  # what it knew before the downgrade must not count
    start_release(nodes)
    said = nodes.config("set", SETTING, code=1)
    expect("upgrade it first" in said, said)
    nodes.kill(FRANKFURT)
    said = nodes.config("set", SETTING, code=1)
    expect(f"{FRANKFURT}: it is away" in said, said)
    nodes.config("set", "drain_timeout=6s")
    start_release(nodes)
    nodes.kill(FRANKFURT)
    nodes.config("set", SETTING, "--force")


if __name__ == "__main__":
    if not released_node("0.3.0"):
        print("skipped: CAFNODE_RELEASE_BIN does not name the programs of 0.3.0")
        sys.exit(SKIPPED)
    check("supervisors", [with_cluster(an_older_member_holds_the_section_back)])
