#!/usr/bin/env python3
"""Starts today's nodes on the state folders that earlier releases wrote, and compares what they show.

stored/RELEASE holds node.tar.xz, cluster.tar.xz, and expected.json: what that release itself showed of them.
"""
import argparse
import contextlib
import json
import pathlib
import socket
import sys
import tarfile
import tempfile

from programs import HERE, Node, cluster_flags, expect, failed, wait_for

# The stored configurations name this exchange, and the stored nodes remember each other there.
STORED_HOST, STORED_PORTS = "127.77.0.1", (19443, 17700, 17701, 17702)
FINISHED = {"filled", "cancelled", "rejected"}
# No exchange answers here, so a live order is in doubt.
NEEDS_EXCHANGE = {"state", "in_doubt", "waits_for", "note", "updated_ms", "standing"}


def expected_of(release):
    """9592b07 showed the average price and the creation time of an order's last attempt, not of the whole order."""
    expected = json.loads((release / "expected.json").read_text(encoding="utf-8"))
    if release.name == "9592b07":
        for part in (expected["node"], expected["cluster"]):
            first = part["order export"]["restored-1"]["attempts"][0]
            part["order ls --all"]["restored-1"].update(average_price="20000", created_ms=first["created_ms"])
    return expected


def shown_by(node, expected):
    """What the node shows, under the names of `expected`."""
    def text(*words, codes=(0,)):
        done = node.ctl("--timeout", "2s", *words)
        expect(done.returncode in codes, f"cafctl {' '.join(words)}: {done.stderr}")
        return done.stdout

    def lines(*words):
        return [json.loads(line) for line in text(*words, "-o", "json").splitlines()]

    readers = {
        "order ls --all": lambda: {each["id"]: each for each in lines("order", "ls", "--all")[0]["orders"]},
        "order export": lambda: {each["id"]: each for each in lines("order", "export")},
        "fills": lambda: lines("fills", "--after", "0"),
        "config history": lambda: lines("config", "history")[0],
        "config show": lambda: {number: text("config", "show", number) for number in expected["config show"]},
        "log get": lambda: {key: text("log", "get", key, codes=(0, 5)) for key in expected["log get"]},
    }
    return {name: readers[name]() for name in expected}


def differences(stored, shown, path, ignored=()):
    """A field that was added since is none."""
    if isinstance(stored, dict) and isinstance(shown, dict):
        for key in sorted(stored.keys() - ignored):
            yield from differences(stored[key], shown.get(key, "(missing)"), f"{path}/{key}", ignored)
    elif isinstance(stored, list) and isinstance(shown, list) and len(stored) == len(shown):
        for index, pair in enumerate(zip(stored, shown)):
            yield from differences(*pair, f"{path}/{index}", ignored)
    elif stored != shown:
        yield f"{path}: {shown!r:.80} instead of {stored!r:.80}"


def compare(expected, shown):
    orders = expected["order ls --all"]
    for name, stored in expected.items():
        if not name.startswith("order"):
            yield from differences(stored, shown[name], name)
            continue
        yield from (f"{name}/{order}: was never stored" for order in shown[name].keys() - orders.keys())
        for order, terms in orders.items():
            is_live, now = terms["state"] not in FINISHED, shown[name].get(order, {})
            yield from differences(stored[order], now, f"{name}/{order}", NEEDS_EXCHANGE if is_live else ())
            if is_live and now.get("state") in FINISHED:
                yield f"{name}/{order}: was live, and is {now['state']}"


def check(node, expected):
    """Waits, since the nodes of a cluster show nothing before they have a master."""
    found = []

    def shows_all():
        try:
            found[:] = compare(expected, shown_by(node, expected))
        except failed as refusal:
            found[:] = [str(refusal)]
        return not found
    node.wait_until_up()
    with contextlib.suppress(failed):
        wait_for("all is shown", shows_all)
    expect(not found, "\n  ".join([f"{node.name} has {len(found)} differences:", *found[:20]]))
    print(f"{node.name}: {len(expected['order ls --all'])} orders and {len(expected['fills'])} fills as stored")


def open_release(binaries, release):
    expected = expected_of(release)
    with contextlib.ExitStack() as stack:
        work = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="stored-")))
        for port in STORED_PORTS:  # bound and not listening: every dial is refused
            held = stack.enter_context(socket.socket())
            held.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            held.bind((STORED_HOST, port))
        for name in ("node", "cluster"):
            with tarfile.open(release / f"{name}.tar.xz") as archive:
                for member in archive:
                    if member.isdir():
                        (work / member.name).mkdir(mode=member.mode)
                    else:
                        (work / member.name).touch(mode=member.mode)
                        (work / member.name).write_bytes(archive.extractfile(member).read())
        single = stack.enter_context(Node(binaries, work / "node", "stored-1"))
        members = [stack.enter_context(Node(binaries, work / "cluster" / name, name, *flags))
                   for name, flags in cluster_flags(binaries, work / "cluster").items()]
        check(single, expected["node"])
        for member in members:
            check(member, expected["cluster"])


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bin", required=True, type=pathlib.Path, help="the folder of the programs")
    parser.add_argument("--stored", default=HERE / "stored", type=pathlib.Path, help="the folder of the releases")
    arguments = parser.parse_args()
    try:
        releases = sorted(arguments.stored.iterdir())
        expect(releases, f"{arguments.stored} is empty")
        for release in releases:
            open_release(arguments.bin.resolve(), release)
    except failed as why:
        sys.exit(f"stored: {why}")


if __name__ == "__main__":
    main()
