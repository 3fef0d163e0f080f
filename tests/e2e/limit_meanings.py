#!/usr/bin/env python3
"""A key keeps its pools, and its position limit has one unit and holds for the whole account."""
from pathlib import Path

from conformance_rig import FAR, Rig, trading
from conformance_venues import VENUES
from gateway_rig import check_async
from real_processes import expect, wait_for

DERIBIT, OKX = VENUES["deribit"], VENUES["okx-swap"]


def use_connections(rig: Rig, *names: str) -> None:
    rig.exchange["connections"] = [{"name": name} for name in names]
    rig.ctl(f"config apply {rig.write('next.yaml', rig.config)} --force")


def pools_of(rig: Rig, key: str) -> list[str]:
    return next(each["pools"] for each in rig.get("/strategies")["keys"] if each["name"] == key)


async def a_key_keeps_its_pools_and_has_one_limit_for_them(binaries: Path) -> None:
    with trading(binaries, DERIBIT) as (rig, _):
        use_connections(rig, "orders", "second")
        bot = await rig.strategy("bot", "--max-position 100")
        bid = {"instrument": DERIBIT.instrument, "side": "buy", "price": str(FAR)}
        await bot.refused("limit_position", "order.place", id="large", amount="110", **bid)
        expect("100 USD" in rig.ctl("key show bot"), "the limit has not got the unit of its first order")
        await bot.call("order.place", id="first", amount="60", pool="orders", **bid)
        await bot.refused("limit_position", "order.place", id="second", amount="50", pool="second", **bid)
        said = await bot.refused("limit_position", "order.place", id="coins", amount="0.01",
                                 **{**bid, "instrument": "BTC_USDC-PERPETUAL"})
        expect("--instrument BTC_USDC-PERPETUAL --max-position" in said["message"], f"it names no remedy: {said}")
        await bot.call("order.cancel", id="first")

        use_connections(rig, "added", "orders", "second")
        expect(pools_of(rig, "bot") == ["orders", "second"], "a push has changed the key's pools")
        use_connections(rig, "added", "orders")
        wait_for("the key follows a pool that has gone", lambda: "second" not in pools_of(rig, "bot"))


async def a_stated_unit_counts_the_size_of_contracts(binaries: Path) -> None:
    with trading(binaries, OKX, is_cluster=True) as (rig, _):
        rig.place("first")
        rig.cancel("first")
        wait_for("this node has the list too", lambda: rig.get("/instruments?limit=1")["exchanges"][0]["complete"])
        code, said = rig.ask(rig.by, "key", "create", "typo", "--max-position", "1BTX")
        expect(code != 0 and "BTX is not the unit" in said, f"a mistyped unit has passed: {said}")
        bot = await rig.strategy("bot", "--max-position 0.05btc")
        bid = {"instrument": OKX.instrument, "side": "buy", "price": str(FAR)}
        await bot.call("order.place", id="within", amount="5", **bid)
        await bot.refused("limit_position", "order.place", id="beyond", amount="0.1", **bid)
        expect("100%" in rig.ctl("key show bot", by=rig.by), "the usage is not in contracts")


if __name__ == "__main__":
    check_async("limit_meanings", [a_key_keeps_its_pools_and_has_one_limit_for_them,
                                   a_stated_unit_counts_the_size_of_contracts], at_once=2)
