#!/usr/bin/env python3
"""The history as operators and strategies read it, with real nodes."""
import collections
import contextlib
import csv
import io
import json
import pathlib
import shutil
import sqlite3
from decimal import Decimal
from typing import Any

from gateway_rig import BTC, Nodes, Socket, check_async, eventually, trading_nodes
from master import ends_with
from real_cluster import ALL, TOKYO
from real_processes import expect

from cafnode import Client

ETH = "ETH-PERPETUAL"
DAY_MS = 86_400_000
FORMULA = '=HYPERLINK("x"),1'


def listed(nodes: Nodes, line: str, by: str = TOKYO) -> list[dict[str, Any]]:
    """Empty while the list has a gap."""
    code, said = nodes.ask(by, "history", *line.split(), "-o", "json")
    return [json.loads(row) for row in said.splitlines()] if code == 0 else []


def history_file(nodes: Nodes, name: str = TOKYO) -> pathlib.Path:
    return pathlib.Path(nodes.plan.folder, name, "history/history.sqlite")


def saved_text(nodes: Nodes) -> str:
    return str(nodes.ask(TOKYO, "backup", "save", str(nodes.plan.folder / "saved"), "--force")[1])


async def log_in(nodes: Nodes, key: str, flags: str = "") -> Socket:
    socket: Socket = await Socket.open(nodes.url(), key, nodes.key(key, flags), lease_ms=30_000)
    return socket


async def has_fills(nodes: Nodes, count: int, by: str = TOKYO) -> None:
    await eventually(f"{by} lists {count} fills", lambda: len(listed(nodes, "fills --from yesterday", by)) == count)


async def rows_add_up(nodes: Nodes, causes: set[str]) -> None:
    """At each node, to the position of each key and each pool, and by rows of just these causes."""
    def adds_up(by: str) -> bool:
        rows = listed(nodes, "changes --from yesterday", by)
        sums: dict[tuple[str, str, str], Decimal] = collections.defaultdict(Decimal)
        for row in rows:
            for holder in {row["key"], ""}:
                sums[holder, row["pool"], row["instrument"]] += Decimal(row["change"])
        shown = json.loads(nodes.call(by, "GET", "/api/v1/accounts")[1])
        held = {(scope["name"] if kind == "keys" else "", row["pool"], row["instrument"]): Decimal(row["size"])
                for kind in ("keys", "pools") for scope in shown.get(kind, []) for row in scope["positions"]}
        return {row["cause"] for row in rows} == causes and all(
            sums[holder] == held.get(holder, 0) for holder in {*sums, *held})
    for name in nodes.names:
        await eventually(f"the rows of {causes} add up at {name}", lambda: adds_up(name))


async def each_reader_gets_its_rows(binaries: pathlib.Path) -> None:
    with trading_nodes(binaries, is_alone=True) as nodes:
        maker, other = await log_in(nodes, "maker"), await log_in(nodes, "other")
        await maker.place("a", None, type="market", label=FORMULA)
        await maker.call("order.place", id="b", instrument=ETH, side="buy", amount=1, type="market")
        await other.place("a", None, side="sell", type="market")
        await maker.place("c")
        await maker.call("order.cancel", id="c")
        await has_fills(nodes, 3)
        await eventually("all orders are finished", lambda: len(listed(nodes, "orders --from yesterday")) == 4)
        filtered = listed(nodes, f"fills --key MAKER --instrument {ETH.lower()}")
        expect([row["id"] for row in filtered] == ["b"], f"by key and instrument: {filtered}")
        expect(nodes.ask(TOKYO, "history", "fills", "--to", "2020-02-29") == (0, "no fills\n"), "an empty span")
        ends_with(nodes, TOKYO, "history fills --from 2021-02-29", 2, "is no day or time")
        rows = list(csv.DictReader(io.StringIO(nodes.ask(TOKYO, "history", "fills", "--csv")[1])))
        expect(rows[0]["label"] == "'" + FORMULA and rows[0]["amount"] == "10", f"a label stays text: {rows}")
        expect(rows[0]["time"].endswith("Z"), f"a time names its zone: {rows}")
        expect("the history begins at" in nodes.ask(TOKYO, "history", "fills")[1], "a new node's day is a part")

        first = await maker.call("history.fills", limit=1)
        second = await maker.call("history.fills", after=first["next"])
        expect([(row["key"], row["id"]) for row in first["fills"] + second["fills"]] == [("maker", "a"), ("maker", "b")]
               and second["next"] is None, f"a key pages through its own fills: {first} {second}")
        ends = {row["id"]: (row["status"], row["reason"]) for row in (await maker.call("history.orders"))["orders"]}
        expect(ends == {"a": ("filled", ""), "b": ("filled", ""), "c": ("cancelled", "user_request")}, f"{ends}")
        await maker.refused("not_permitted", "history.fills", key="other")
        await maker.refused("bad_request", "history.fills", after="1")

        await eventually("the day is valued", lambda: listed(nodes, "days --key other"), 40)
        days = (await other.call("history.days"))["days"]
        expect({row["key"] for row in days} == {"other"}, f"a key reads only its own profit: {days}")
        within_day = (await other.call("history.days", from_ms=days[0]["at_ms"] + 1))["days"]
        expect(len(within_day) == len(days), f"a time within a day stands for that day: {within_day}")
        async with Client(nodes.url(), "copy", nodes.key("copy", "--read-only")) as copy:
            fills = (await copy.history_fills(key="other")).rows
            expect([(fill.side, fill.amount) for fill in fills] == [("sell", Decimal(10))], f"{fills}")
            expect(len((await copy.history_orders()).rows) == 4, "a read-only key reads all orders")
            changes = (await copy.history_changes(key="other")).rows
            expect([(row.cause, row.change) for row in changes] == [("fill", Decimal(-10))], f"{changes}")
            expect((await copy.history_days(instrument=BTC)).rows[0].currency == "BTC", "an instrument's profit")


async def a_bad_file_stops_no_order(binaries: pathlib.Path) -> None:
    with trading_nodes(binaries, is_alone=True) as nodes:
        maker = await log_in(nodes, "maker")
        await maker.place("a", None, type="market")
        await has_fills(nodes, 1)
        with contextlib.closing(sqlite3.connect(history_file(nodes))) as holder:
            holder.execute("begin immediate")
            await maker.place("b", None, type="market")
            await eventually("the lock is reported",
                             lambda: "history_failing 1" in nodes.call(TOKYO, "GET", "/metrics")[1])
            ends_with(nodes, TOKYO, "history fills", 1, "cannot write its history")
            expect("the history cannot be written" in nodes.ask(TOKYO, "status")[1], "the status warns of it")
            expect("the history has stopped" in saved_text(nodes), "and so does a backup")
        await has_fills(nodes, 2)
        expect("the history has stopped" not in saved_text(nodes), "but only while that lasts")

        history_file(nodes).with_suffix(".sqlite-shm").write_bytes(b"")  # the node has it mapped
        await maker.place("b2", None, type="market")
        await has_fills(nodes, 3)
        shutil.rmtree(history_file(nodes).parent)
        await eventually("a removed file is made anew", history_file(nodes).exists)
        await has_fills(nodes, 3)

        nodes.kill(TOKYO)
        shutil.rmtree(history_file(nodes).parent)
        history_file(nodes).parent.mkdir()
        history_file(nodes).write_bytes(b"no database" * 1000)
        nodes.start(TOKYO)
        nodes.wait_until_ready()
        await (await log_in(nodes, "later")).place("c", None, type="market")
        await has_fills(nodes, 4)
        expect("history.damaged" in nodes.log(TOKYO), "the log says where the damaged file is")

        versions = next((nodes.plan.folder / TOKYO).rglob("config.db"))  # the node's other SQLite file
        pathlib.Path(shutil.copy(versions, nodes.plan.folder)).replace(versions)
        code, said = nodes.ask(TOKYO, "config", "set", "history.keep_days=400")
        expect(code != 0 and "replaced" in said, f"a version was written to a file that has gone: {said}")


async def the_retention_changes_while_the_node_runs(binaries: pathlib.Path) -> None:
    with trading_nodes(binaries, is_alone=True) as nodes:
        await (await log_in(nodes, "maker")).place("a", None, type="market")
        await has_fills(nodes, 1)
        with contextlib.closing(sqlite3.connect(history_file(nodes), isolation_level=None)) as file:
            file.execute("update fills set at_ms = at_ms - ?1, place = printf('%019d.o1', at_ms - ?1)", (5 * DAY_MS,))
        expect(len(listed(nodes, "fills --from 2020-01-01")) == 1, "a fill of five days ago is kept")
        nodes.ctl("config set history.keep_days=3 --force")
        await eventually("the list says what has expired",
                         lambda: "older than" in nodes.ask(TOKYO, "history", "fills", "--from", "2020-01-01")[1])


async def gaps_are_filled_and_backups_have_the_rows(binaries: pathlib.Path) -> None:
    with trading_nodes(binaries) as nodes:
        maker, away, folder = await log_in(nodes, "maker"), ALL[1], nodes.plan.folder
        for name in "abc":
            await maker.place(name, None, type="market")
        for name in ALL:
            await has_fills(nodes, 3, name)
        fills = listed(nodes, "fills --from yesterday")
        nodes.kill(away)
        # As if the log had dropped the first two fills before this node read them.
        with contextlib.closing(sqlite3.connect(history_file(nodes, away), isolation_level=None)) as file:
            deleted = file.execute("delete from fills where number < ?", (fills[2]["number"],)).rowcount
            expect(deleted == 2, f"{deleted} fills were deleted")
            file.execute("update spans set from_ms = ? where kind = 0", (fills[2]["at_ms"] + 1,))
            file.execute("update sums set size = '10'")
        nodes.start(away)
        await eventually("the gap is filled", lambda: listed(nodes, "fills --from yesterday", away) == fills)
        await rows_add_up(nodes, {"fill"})

        expect(nodes.ctl(f"backup save {folder}/small --no-history")["format"] == 1, "it has a history")
        saved = nodes.ctl(f"backup save {folder}/saved")["history"]
        expect(saved["fills"] == 3 and saved["is_whole"], f"the backup has the history: {saved}")
        ends_with(nodes, TOKYO, f"backup restore {folder}/saved --state {folder}/restored", 0, "with the history")
        with contextlib.closing(sqlite3.connect(history_file(nodes, "restored"))) as file:
            restored = [trade for trade, in file.execute("select trade_id from fills order by number")]
        expect(restored == [fill["trade_id"] for fill in fills], f"the restored file has the fills: {restored}")


async def follow_positions(binaries: pathlib.Path, is_alone: bool) -> None:
    with trading_nodes(binaries, is_alone) as nodes:
        folder, last = nodes.plan.folder, nodes.names[-1]
        maker = await log_in(nodes, "maker")
        await maker.place("a", None, 30, type="market")
        await (await log_in(nodes, "other")).place("a", None, type="market")
        await rows_add_up(nodes, {"fill"})
        nodes.tell_exchange("/faults", type="liquidate")
        await rows_add_up(nodes, {"fill", "liquidation"})
        nodes.ctl(f"position set {BTC} 20 --key maker --reason test")
        await rows_add_up(nodes, {"fill", "liquidation", "set"})
        nodes.ctl(f"backup save {folder}/saved")

        changes = listed(nodes, "changes --from yesterday")
        nodes.kill(last)
        shutil.rmtree(history_file(nodes, last).parent)
        nodes.start(last)
        await eventually("a new file has the same rows",
                         lambda: listed(nodes, "changes --from yesterday", last) == changes)

        for name in nodes.names:
            nodes.kill(name)
            shutil.rmtree(folder / name)
        ends_with(nodes, TOKYO, f"backup restore {folder}/saved --state {folder / TOKYO} --halted", 0, "history")
        for name in nodes.names:
            nodes.start(name)
        for name in nodes.names:
            await eventually(f"{name} has a gap since the backup",
                             lambda: "may be missing from" in (said := nodes.ask(name, "history", "orders")[1])
                             and "not recorded" in said)


async def the_rows_add_up_on_one_node(binaries: pathlib.Path) -> None:
    await follow_positions(binaries, True)


async def the_rows_add_up_in_a_cluster(binaries: pathlib.Path) -> None:
    await follow_positions(binaries, False)


async def a_node_that_has_lost_its_state_says_so(binaries: pathlib.Path) -> None:
    with trading_nodes(binaries, is_alone=True) as nodes:
        await (await log_in(nodes, "maker")).place("a", None, type="market")
        await has_fills(nodes, 1)
        nodes.kill(TOKYO)
        shutil.rmtree(nodes.plan.folder / TOKYO)
        nodes.start(TOKYO)
        nodes.wait_until_ready()
        ends_with(nodes, TOKYO, "history fills", 1, "has not recorded them")


if __name__ == "__main__":
    check_async("history", (each_reader_gets_its_rows, a_bad_file_stops_no_order,
                            the_retention_changes_while_the_node_runs, gaps_are_filled_and_backups_have_the_rows,
                            the_rows_add_up_on_one_node, the_rows_add_up_in_a_cluster,
                            a_node_that_has_lost_its_state_says_so))
