#!/usr/bin/env python3
"""What a node of the release in CAFNODE_RELEASE_BIN cannot read is refused by name, until that node is upgraded."""
import signal
import sys

import programs  # noqa: F401 (it puts the folder of the next ones on the path)
from master import end, ends_with, says
from pools import pooled
from real_cluster import ALL, FRANKFURT, SINGAPORE, TOKYO, ground, released_node
from real_processes import check, exchange, expect, wait_for

SKIPPED = 77
LACKS = f"{FRANKFURT} runs an older version, which knows no numbers with more than 8 places"
FINE_PRICE = "50000.000000001"
WIDE_LIMIT = "limit set --pool quotes --max-amount 100000000000000"
NEARLY_THE_RANGE = 92_233_720_360  # an older node holds this, and not 10 more


def start_release(cluster):
    ground.start(cluster, FRANKFURT, program=released_node(), config=cluster.plan.folder / "pool.yaml",
                 cluster_preferred=None)


def await_health(cluster):
    for name in ALL:
        says(cluster, name, "pool show quotes", "4 healthy")


def wide_numbers_wait_for_the_last_node(binaries, _):
    with exchange(binaries) as market, pooled(binaries, market) as cluster:
        cluster.write("pool.yaml", ("balance: regions", "lost_after: 1s\n          balance: regions"))
        start_release(cluster)
        cluster.start(TOKYO)
        cluster.start(SINGAPORE)
        await_health(cluster)
        cluster.place(FRANKFURT, "first")
        own = next(name for name, node in cluster.where(TOKYO).items() if node != FRANKFURT)
        large = f"order place {own} buy {NEARLY_THE_RANGE} BTC-PERPETUAL --price 100"
        for line in (f"order place quotes buy 10 BTC-PERPETUAL --price {FINE_PRICE}",
                     f"order edit first --price {FINE_PRICE}", WIDE_LIMIT, large):
            code, said = cluster.ask(TOKYO, *line.split())
            expect(code != 0 and LACKS in said, f"`{line}` ends with {code}: {said}")
        expect(len(cluster.book()) == 1, "nothing was sent")
        says(cluster, TOKYO, "pool show quotes", f"level 6 of 10; the switch waits for {FRANKFURT}\n")

        expect(end(cluster, FRANKFURT, signal.SIGTERM) == 0, "the release has met nothing that it cannot read")
        cluster.start(FRANKFURT)
        await_health(cluster)
        wait_for("the limit is taken", lambda: cluster.ask(TOKYO, *WIDE_LIMIT.split())[0] == 0)
        says(cluster, TOKYO, large, "max_future_position_size")  # now it is the exchange that refuses
        says(cluster, FRANKFURT, "limit ls", "100000000000000")

        # Too late to go back: its pools stop, and the others go on.
        end(cluster, FRANKFURT, signal.SIGTERM)
        start_release(cluster)
        wait_for("it says why", lambda: "a later version wrote" in cluster.log(FRANKFURT))
        says(cluster, TOKYO, "pool show quotes", "level 10,", f"not reading the pools' log: {FRANKFURT};")
        cluster.place(TOKYO, "second")
        ends_with(cluster, TOKYO, "order cancel --all --pool quotes --timeout 20s", 0, "2 orders cancelled")


def a_direct_pool_waits_for_the_last_node(binaries, _):
    """The release knows no `direct`, so its file says `quorum`."""
    with exchange(binaries) as market, pooled(binaries, market) as cluster:
        patient = ("balance: regions", "lost_after: 1s\n          balance: regions")
        cluster.write("pool.yaml", patient)
        cluster.write("direct.yaml", patient, ("durability: quorum ", "durability: direct "))
        start_release(cluster)
        cluster.start(TOKYO, "direct.yaml")
        cluster.start(SINGAPORE, "direct.yaml")
        await_health(cluster)
        for name in ALL:
            cluster.place(name, f"through-{name}")
        expect(not cluster.json(TOKYO, "pool show quotes").get("home"), "it has no home beside the release")

        expect(end(cluster, FRANKFURT, signal.SIGTERM) == 0, "the release has met nothing that it cannot read")
        cluster.start(FRANKFURT, "direct.yaml")
        wait_for("the pool has a home", lambda: cluster.json(TOKYO, "pool show quotes").get("home"))
        await_health(cluster)
        expect(len(cluster.book()) == len(ALL), f"each order rests once: {cluster.book()}")


if __name__ == "__main__":
    if not released_node("0.2.0"):
        print("skipped: CAFNODE_RELEASE_BIN does not name the programs of c383aa1")
        sys.exit(SKIPPED)
    check("levels", [wide_numbers_wait_for_the_last_node, a_direct_pool_waits_for_the_last_node])
