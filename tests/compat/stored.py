#!/usr/bin/env python3
"""Starts today's nodes on the state folders and backups that earlier releases wrote, and compares what they show.

stored/RELEASE holds node.tar.xz, cluster.tar.xz, and expected.json: what that release itself showed of them.
"""
import argparse
import asyncio
import contextlib
import copy
import json
import pathlib
import shutil
import socket
import sys
import tarfile
import tempfile

from programs import HERE, NODES, Node, cluster_flags, expect, failed, run, wait_for

from gateway_rig import Socket, signed  # programs has put its folder on the path

# The stored configurations name these exchanges, and the stored nodes remember each other there.
STORED_HOST, STORED_PORTS = "127.77.0.1", (19443, 19444, 19445, 19446, 17700, 17701, 17702)
FINISHED = {"filled", "cancelled", "rejected"}
# No exchange answers here, so a live order is in doubt.
NEEDS_EXCHANGE = {"state", "in_doubt", "waits_for", "note", "updated_ms", "standing"}
# What a node holds in memory only, or what tells of the present.
NOT_STORED = {"orders": {"edits", "edit_count"}, "keys": {"sessions"}, "hedges": {"waits_for", "stuck"}}
NAMES_OF_9592B07 = {"order ls --all": "orders", "order export": "attempts and fills", "log get": "values",
                    "config history": "own config history"}


def expected_of(release):
    expected = json.loads((release / "expected.json").read_text(encoding="utf-8"))
    for kind in ("node", "cluster"):
        part = expected[kind] = {NAMES_OF_9592B07.get(name, name) if release.name == "9592b07" else name: value
                                 for name, value in expected[kind].items()}
        part.pop("bans", None)  # its record is read, but a ban ends ten minutes after it was written
        if release.name == "9592b07":  # it showed the average price and the creation time of an order's last attempt
            first = part["attempts and fills"]["restored-1"]["attempts"][0]
            part["orders"]["restored-1"].update(average_price="20000", created_ms=first["created_ms"])
    return expected


def after_a_restore(expected, kind):
    """What a backup gives back: no history of a node's own file, and no order or debt of a pool that hedges."""
    expected = copy.deepcopy(expected)
    expected.pop("journal alarms", None)  # the counter is ahead of a backup
    if kind == "node":
        del expected["config history"], expected["config show"]
    for pool, rules in expected.get("hedges", {}).items():
        for rule in rules:
            rule["owed"] = "0"
        for name, order in expected["orders"].items():
            is_cancelled = order["state"] not in FINISHED and not order.get("protective")
            if rules and order["connection"].startswith(pool) and is_cancelled:
                order["wanted"] = False
                if "wanted" in (exported := expected["attempts and fills"][name]):  # since 0.4.0
                    exported["wanted"] = False
    return expected


async def positions_of(url, key, secret):
    client = await Socket.open(url + "/v1")
    try:
        is_in = "result" in await client.ask("login", signed(key, secret))
        return await client.call("positions") if is_in else "refused"
    finally:
        await client.wire.close()


def shown_by(node, expected, secrets):
    """What the node shows, under the names of `expected`."""
    def text(*words, codes=(0,)):
        done = node.ctl("--timeout", "2s", *words)
        expect(done.returncode in codes, f"cafctl {' '.join(words)}: {done.stderr}")
        return done.stdout

    def lines(*words):
        return [json.loads(line) for line in text(*words, "-o", "json").splitlines()]

    def by(field, rows):
        return {str(each[field]): each for each in rows}

    def history(rows):
        """It ends with 1 for the gap in which no node ran."""
        listed = text("history", rows, "--from", "2020-01-01", "-o", "json", codes=(0, 1))
        return [json.loads(line) for line in listed.splitlines()]

    scope = ["--cluster"] if node.name in NODES else []
    readers = {
        "orders": lambda: by("id", lines("order", "ls", "--all")[0]["orders"]),
        "attempts and fills": lambda: by("id", lines("order", "export")),
        "fills": lambda: lines("fills", "--after", "0"),
        "history of fills": lambda: history("fills"),
        "history of orders": lambda: history("orders"),
        "own config history": lambda: lines("config", "history")[0],
        "config history": lambda: by("version", lines("config", "history", *scope)[0]["versions"]),
        "config show": lambda: {number: text("config", "show", number, *scope) for number in expected["config show"]},
        "values": lambda: {key: text("log", "get", key, codes=(0, 5)) for key in expected["values"]},
        "keys": lambda: by("name", lines("key", "ls")[0]["keys"]),
        "limits of pools": lambda: by("name", lines("key", "ls")[0]["pools"]),
        "halts": lambda: lines("key", "ls")[0]["halts"],
        "hedges": lambda: {each["name"]: each["hedges"] for each in lines("pool", "ls")[0]["pools"]},
        "durability": lambda: {each["name"]: each["durability"] for each in lines("pool", "ls")[0]["pools"]},
        "journal alarms": lambda: len(lines("event", "tail", "--kind", "journal_alarm")),
        "logins": lambda: {key: asyncio.run(positions_of(lines("gateway")[0]["url"], key, secret))
                           for key, secret in secrets.items()},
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
    orders = expected.get("orders", {})
    for name, stored in expected.items():
        ignored = NOT_STORED.get(name, set())
        if name not in ("orders", "attempts and fills"):
            yield from differences(stored, shown[name], name, ignored)
            continue
        yield from (f"{name}/{order}: was never stored" for order in shown[name].keys() - orders.keys())
        for order, terms in orders.items():
            is_live, now = terms["state"] not in FINISHED, shown[name].get(order, {})
            is_direct = expected.get("durability", {}).get(terms["connection"].rpartition("-")[0]) == "direct"
            unknown = NEEDS_EXCHANGE | {"edit"} if is_direct else NEEDS_EXCHANGE  # its lost home may have edited it
            yield from differences(stored[order], now, f"{name}/{order}", ignored | unknown if is_live else ignored)
            if is_live and now.get("state") in FINISHED:
                yield f"{name}/{order}: was live, and is {now['state']}"


def check(node, expected, secrets, source):
    """Waits, since the nodes of a cluster show nothing before they have a master."""
    found = []

    def shows_all():
        try:
            found[:] = compare(expected, shown_by(node, expected, secrets))
        except failed as refusal:
            found[:] = [str(refusal)]
        return not found
    node.wait_until_up()
    with contextlib.suppress(failed):
        wait_for("all is shown", shows_all)
    expect(not found, "\n  ".join([f"{source}: {node.name} has {len(found)} differences:", *found[:20]]))


def unpack(path, work):
    with tarfile.open(path) as archive:
        for member in archive:
            if member.isdir():
                (work / member.name).mkdir(mode=member.mode)
            else:
                (work / member.name).touch(mode=member.mode)
                (work / member.name).write_bytes(archive.extractfile(member).read())


def restore_backup(binaries, backup, homes, inspected):
    """Empties all state folders, and restores the backup in the first."""
    for home in homes:
        shutil.rmtree(home / "state")
    for words in (["restore", backup, "--state", homes[0] / "state", "--no-halted"],
                  ["inspect", backup, "-o", "json"]):
        done = run(binaries / "cafctl", "backup", *words)
        expect(done.returncode == 0, f"cafctl backup {words[0]}: {done.stderr}")
    found = list(differences(inspected, json.loads(done.stdout), "backup inspect"))
    expect(not found, "\n  ".join(found))


def open_stored(binaries, release, kind, from_backup):
    recorded = expected_of(release)
    with contextlib.ExitStack() as stack:
        work = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="stored-")))
        unpack(release / f"{kind}.tar.xz", work)
        flags = cluster_flags(binaries, work / kind) if kind == "cluster" else {"stored-1": []}
        homes = {name: work / kind / name if kind == "cluster" else work / kind for name in flags}
        if from_backup:
            restore_backup(binaries, work / kind / "saved.backup", [*homes.values()], recorded["backup inspect"][kind])
        nodes = [stack.enter_context(Node(binaries, home, name, *flags[name])) for name, home in homes.items()]
        expected = after_a_restore(recorded[kind], kind) if from_backup else recorded[kind]
        secrets = recorded.get("secrets", {}).get(kind)
        source = f"{release.name}, {'backup' if from_backup else 'folder'}"
        # Logins come last. One takes its key's stored lease over, whose orders are cancelled soon after it has left.
        logins = {"logins": expected.pop("logins")} if "logins" in expected else {}
        for node in nodes:
            check(node, expected, secrets, source)
            print(f"{source}: {node.name} has {len(expected['orders'])} orders and {len(expected['fills'])} fills")
        for node in nodes:
            check(node, logins, secrets, source)


def open_release(binaries, release):
    with contextlib.ExitStack() as stack:
        for port in STORED_PORTS:  # bound and not listening: every dial is refused
            held = stack.enter_context(socket.socket())
            held.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            held.bind((STORED_HOST, port))
        for kind in ("node", "cluster"):
            open_stored(binaries, release, kind, from_backup=False)
        for kind in expected_of(release).get("backup inspect", ()):
            open_stored(binaries, release, kind, from_backup=True)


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
