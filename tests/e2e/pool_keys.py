#!/usr/bin/env python3
"""A pool on three real nodes whose key is replaced in its files."""
import contextlib
import os
import pathlib
import tempfile
from typing import Callable, Iterator

import real_processes
from master import ends_with, says
from pools import healthy, pooled
from real_cluster import TOKYO
from real_processes import check, expect, wait_for

real_processes.PATIENCE_SECONDS = 60


@contextlib.contextmanager
def keyed(binaries: pathlib.Path) -> Iterator[tuple[pooled, Callable[[str], None]]]:
    """Gives the cluster, and a function that puts the key with this suffix into the files."""
    with tempfile.TemporaryDirectory() as folder:
        def put_key(suffix: str) -> None:
            for name in ("secret", "key"):
                descriptor, fresh = tempfile.mkstemp(dir=folder)
                with os.fdopen(descriptor, "w") as file:
                    file.write(f"sim-{name}{suffix}\n")
                os.rename(fresh, f"{folder}/{name}")
        put_key("")
        with healthy(binaries, ("env, name: CAF_DERIBIT_CLIENT_ID", f"file, path: {folder}/key"),
                     ("env, name: CAF_DERIBIT_CLIENT_SECRET", f"file, path: {folder}/secret")) as one:
            yield one, put_key


def logins(one: pooled) -> list[str]:
    return [each["account"] for each in one.market.ask("/connections") if each["account"]]


def other_id_is_refused_while_an_order_lives(binaries: pathlib.Path, _: object) -> None:
    with keyed(binaries) as (one, put_key):
        one.place(TOKYO, "a", "quotes-1")
        ends_with(one, TOKYO, "conn move quotes-1 --timeout 20s", 0)  # so the order outlives its session
        before, owner = one.book(), one.where(TOKYO)["quotes-1"]
        put_key("-1")
        ends_with(one, TOKYO, "conn close quotes-1", 0)

        def next_owner_refuses() -> bool:
            row = one.json(TOKYO, "pool show quotes")["connections"][0]
            expect("sim-key-1" not in logins(one), "no node logs in with the other id")
            return row["node"] != owner and "client id is not that of its pool" in row["trouble"]
        wait_for("the next owner refuses it too", next_owner_refuses)
        expect(one.book() == before, "the order rests")
        put_key("")
        says(one, TOKYO, "pool show quotes", "is healthy")
        says(one, TOKYO, "order cancel a", "cancelled")
        expect(not one.book(), "the cancel has reached the order")


def other_id_is_taken_when_no_order_lives(binaries: pathlib.Path, _: object) -> None:
    with keyed(binaries) as (one, put_key):
        put_key("-1")
        ends_with(one, TOKYO, "conn close quotes-1", 0)
        wait_for("all connections have the new id", lambda: logins(one) == ["sim-key-1"] * 4)
        one.place(TOKYO, "a")
        expect([each["account"] for each in one.market.ask("/orders")] == ["sim-key-1"], "orders go to its account")
        wait_for("all nodes offer it", lambda: "gets none of its" not in one.ask(TOKYO, "pool", "show")[1])


def slow_takeover_is_warned_of(binaries: pathlib.Path, _: object) -> None:
    with healthy(binaries, ("    connections:", "    orders: {restore_within: 5s}\n    connections:")) as one:
        says(one, TOKYO, "pool show quotes", "orders.restore_within gives them up after 5 s")


if __name__ == "__main__":
    check("pool_keys", [other_id_is_refused_while_an_order_lives, other_id_is_taken_when_no_order_lives,
                        slow_takeover_is_warned_of])
