#!/usr/bin/env python3
"""An account is the one that the exchange names, whatever the configuration calls it."""
from pathlib import Path
from typing import Any

from conformance_rig import FAR, Rig, Simulator, exchange_entry, prepared
from conformance_venues import VENUES
from real_processes import check, expect, wait_for

POOL = {"count": 2, "pool": {"lost_after": "2s", "durability": "quorum"}}


def with_key(rig: Rig, name: str, client_id: Any, **more: Any) -> dict[str, Any]:
    """The simulator's second account has the key sim-key-1, and all others here are of the first."""
    secret = "CONFORMANCE_OTHER_SECRET" if client_id == "sim-key-1" else "CONFORMANCE_SECRET"
    auth = {**rig.exchange["auth"], "client_id": client_id, "client_secret": {"from": "env", "name": secret}}
    return {"name": name, "auth": auth, **more}


def accounts_of(rig: Rig) -> list[str]:
    return [row["account"] for pool in rig.get("/accounts")["pools"] for row in pool["positions"]]


def two_sub_accounts_stay_apart(binaries: Path, _: object) -> None:
    for row in ("deribit", "bybit-linear", "okx-swap", "binance"):
        with prepared(binaries, VENUES[row], accounts=1) as (rig, market):
            rig.exchange["connections"].append(with_key(rig, "second", "sim-key-1"))
            rig.start_all()
            rig.place("long", price=None, lots=6)
            rig.place("short", price=None, lots=3, connection="second", side="sell")
            wait_for(f"{row} has two accounts", lambda rig=rig: len(set(accounts_of(rig))) == 2)
            names = accounts_of(rig)
            rig.kill()
            rig.start_all()
            expect(accounts_of(rig) == names, f"{row}: a restart has renamed {names}")
            rig.ctl("flatten --all")
            expect(all(float(book["size"]) == 0 for book in market.ask("/books")), f"{row}: a position is left")


def two_names_are_one_account(binaries: Path, _: object) -> None:
    with prepared(binaries, VENUES["deribit"]) as (rig, market):
        market.tell("POST", "/keys", account="sim-key", client_id="second-key", client_secret="sim-secret")
        rig.exchange["connections"].append(with_key(rig, "second", "second-key", account="desk"))
        rig.start_all()
        rig.place("a", price=None)
        rig.place("b", price=None, connection="second")
        wait_for("both are of one account", lambda: len(found := accounts_of(rig)) == 2 == 2 * len(set(found)))


def swap_the_key(binaries: Path, row: str, refusal: str, fault: Any = None) -> None:
    """Both accounts are long, so an exit that goes to the wrong one would trade there."""
    with prepared(binaries, VENUES[row], accounts=1) as (rig, market):
        market.tell("POST", "/keys", account="sim-key-1", client_id="swapped", client_secret="sim-secret")
        rig.exchange["auth"]["client_id"] = {"from": "file", "path": rig.write("id", "sim-key")}
        rig.exchange["connections"].append(with_key(rig, "second", "sim-key-1", account="desk"))
        rig.start_all()
        rig.place("a", price=None)
        rig.place("b", price=None, connection="second")
        wait_for("both have a position", lambda: len(accounts_of(rig)) == 2)
        rig.kill()
        rig.write("id", "swapped")
        if fault:
            market.fault(fault[0], params=fault[1])
        rig.start()
        wait_for("the orders are held", lambda: refusal in str(rig.events("refused")) + str(rig.connection("orders")))
        for name, terms in (("entry", {}), ("exit", {"price": None, "side": "sell", "reduce_only": True})):
            expect(rig.request("POST", "/orders", rig.order_body(name, **terms))[0] >= 400, f"the {name} is taken")
        rig.kill()
        market.heal()
        rig.write("id", "sim-key")
        rig.start_all()
        rig.expect_placed(2)


def a_swapped_key_gets_no_order(binaries: Path, _: object) -> None:
    swap_the_key(binaries, "deribit", "positions in first/main")


def nor_does_one_that_may_not_read_its_id(binaries: Path, _: object) -> None:
    swap_the_key(binaries, "deribit", "may not read",
                 ("reject_next", {"method": "private/get_account_summaries", "code": 13021, "message": "forbidden"}))


def nor_does_one_whose_id_is_late(binaries: Path, _: object) -> None:
    swap_the_key(binaries, "bybit-linear", "which account", ("http_error", {"path": "/v5/user/query-api"}))


def move_the_connection(binaries: Path, price: int | None) -> None:
    venue = VENUES["deribit"]
    with prepared(binaries, venue, accounts=1) as (rig, _), Simulator(binaries, venue, {}) as other:
        # Beside a second key, a connection is live only once it knows its account.
        rig.exchange["connections"].append(with_key(rig, "second", "sim-key-1", account="desk"))
        rig.start_all()
        rig.place("a", price=price)
        wait_for("it has an order or a position", lambda: price or accounts_of(rig))
        rig.kill()
        rig.config["exchanges"] = [exchange_entry("other", rig.venue, other, [{"name": "orders"}])]
        rig.start()
        wait_for("the login is refused", lambda: "positions in first/main" in str(rig.events("refused")))
        expect(rig.request("POST", "/orders", rig.order_body("b"))[0] >= 400, "the order is taken")
        expect(not other.log("order_placed"), "an order has gone to the other exchange")
        rig.kill()
        rig.config["exchanges"] = [rig.exchange]
        rig.start_all()


def a_connection_with_a_stake_stays_at_its_exchange(binaries: Path, _: object) -> None:
    for price in (None, FAR):
        move_the_connection(binaries, price)


def push(rig: Rig) -> None:
    for node in rig.names:
        rig.config["gateway"] = {"port": rig.gateways[node]}
        rig.ctl(f"config apply {rig.write('next.yaml', rig.config)} --force", by=node)


def await_refusal(rig: Rig, pool: str, remedy: str) -> None:
    def is_refused() -> bool:
        status, answer = rig.try_place("probe", connection=pool, tif="immediate_or_cancel")
        return status >= 400 and remedy in str(answer)
    wait_for("the order is refused with its remedy", is_refused)


def pools_of_two_accounts_need_two_names(binaries: Path, _: object) -> None:
    with prepared(binaries, VENUES["deribit"], is_cluster=True, accounts=1) as (rig, _):
        rig.exchange["connections"].append(with_key(rig, "second", "sim-key-1", **POOL))
        rig.start_all()
        await_refusal(rig, "second", "another `account`")
        rig.expect_placed(0)
        rig.exchange["connections"][1]["account"] = "desk"
        push(rig)
        for pool in ("orders", "second"):
            wait_for(f"{pool} trades", lambda pool=pool: rig.try_place(pool, connection=pool)[0] == 200)


def a_new_name_hides_no_position(binaries: Path, _: object) -> None:
    with prepared(binaries, VENUES["deribit"], is_cluster=True) as (rig, _):
        rig.start_all()
        rig.place("a", price=None)
        wait_for("it has a position", lambda: accounts_of(rig))
        rig.exchange["connections"] = [{"name": "second", "account": "desk", **POOL}]
        push(rig)
        await_refusal(rig, "second", "give it one name")
        rig.expect_placed(1)


if __name__ == "__main__":
    check("account_identity", [two_sub_accounts_stay_apart, two_names_are_one_account, a_swapped_key_gets_no_order,
                               nor_does_one_that_may_not_read_its_id, nor_does_one_whose_id_is_late,
                               a_connection_with_a_stake_stays_at_its_exchange,
                               pools_of_two_accounts_need_two_names, a_new_name_hides_no_position])
