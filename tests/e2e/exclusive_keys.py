#!/usr/bin/env python3
"""A key that one process holds: the fence, the handover of its orders, and its saved value."""
import asyncio
import contextlib
import time
from decimal import Decimal

from direct_pool import DIRECT, home_of, nodes_behind_shim
from gateway_rig import BTC, Socket, check_async, eventually, trading_nodes
from real_cluster import ALL
from real_processes import expect

import cafnode

BID = {"instrument": BTC, "side": "buy", "amount": 10}


def amounts(nodes):
    return [order["amount"] for order in nodes.book()]


def held(nodes):
    return sum(Decimal(str(position["size"])) for position in nodes.market.ask("/books"))


async def granted(copy):
    return copy.welcome["lease"] or (await copy.notice("lease_granted"))["lease"]


async def expect_fenced(old):
    await old.refused("lease_ended", "order.place", id="late", price=50_002, **BID)
    await old.refused("lease_ended", "order.place", id="stop", instrument=BTC, side="sell", amount="position",
                      trigger_price=40_000, protective=True)
    await old.refused("lease_ended", "order.edit", id="new", price=50_003)
    await old.refused("lease_ended", "order.cancel", id="new")
    await old.refused("lease_ended", "order.cancel_all")
    await old.refused("lease_ended", "state.save", value="old")


async def an_old_copy_is_fenced(binaries, **options):
    with trading_nodes(binaries, **options) as nodes:
        secret = nodes.key("bot", "--exclusive")
        old = await Socket.open(nodes.url(), "bot", secret, session="same", lease_ms=2000)
        first = await granted(old)
        await old.place("old")
        await old.call("state.save", value="first")
        new = await Socket.open(nodes.url(nodes.names[-1]), "bot", secret, session="same", lease_ms=30_000)
        expect(not new.welcome["lease"], "two copies hold the key")
        expect("error" in await new.ask("order.place", {"id": "early", "price": 50_000, **BID}), "a spare has traded")
        expect(await granted(new) > first, "the holders' numbers do not rise")
        await new.place("new", amount=20)
        expect((await new.call("state.load"))["value"] == "first", "the saved value has not come along")
        await old.refused("lease_ended", "lease.renew")
        await expect_fenced(old)
        await eventually("only the new holder's bid rests", lambda: amounts(nodes) == [20])
        await old.call("lease.renew", lease=0)
        await new.call("logout")
        await old.notice("lease_granted", lambda told: told["lease"] > first)
        await old.call("order.edit", id="new", amount=30)
        expect(amounts(nodes) == [30], "the order was not handed over")


async def an_old_copy_is_fenced_alone(binaries):
    await an_old_copy_is_fenced(binaries, is_alone=True)


async def an_old_copy_is_fenced_at_the_home(binaries):
    await an_old_copy_is_fenced(binaries, changes=DIRECT)


async def the_client_waits_and_hands_over(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        secret = nodes.key("bot", "--exclusive")
        async with cafnode.Client(nodes.url(), "bot", secret, lease=1, wait_for_key=False) as second:
            await second.wait_for_key()
            time.sleep(2)  # the strategy hangs for longer than its lease
            with contextlib.suppress(cafnode.KeyLost):
                await second.place(BTC, "buy", 10, 50_009)
            expect(not second.holds_key and not nodes.book(), "a copy has traded after the end of its lease")
            async with cafnode.Client(nodes.url(), "bot", secret, lease=30) as first:
                waiting = asyncio.create_task(second.wait_for_key())
                order = await first.place(BTC, "buy", 10, 50_000)
                await first.save({"edge": Decimal("0.10")})
                await eventually("it waits", lambda: any(
                    session.get("waiting") for session in nodes.ctl("key show bot")["sessions"]))
                expect(not waiting.done(), "two copies hold the key")
            await asyncio.wait_for(waiting, 10)
            expect(await second.load() == {"edge": "0.10"}, "the saved value has not come along")
            await second.edit(order.id, amount=20)
            expect(amounts(nodes) == [20], "the order was not handed over")
        await eventually("the last copy's orders are cancelled", lambda: not nodes.book())


async def a_saved_value_is_bounded_and_lasts(binaries, **options):
    with trading_nodes(binaries, **options) as nodes:
        secret = nodes.key("bot", "--exclusive")
        copy = await Socket.open(nodes.url(), "bot", secret, lease_ms=30_000)
        await granted(copy)
        expect((await copy.call("state.load"))["value"] is None, "a new key has a value")
        largest = "é\"\n" * 4096
        await copy.call("state.save", value=largest, sequence=5)
        await copy.call("state.save", value="late", sequence=4)
        error = await copy.refused("bad_request", "state.save", value=largest + "x")
        expect("16384" in error["message"].replace(",", ""), f"the bound is not named: {error}")
        answers = [await copy.ask("state.save", {"value": largest, "sequence": 5}) for _ in range(40)]
        expect(any("error" in answer for answer in answers), "saves have no rate")
        for name in nodes.names:
            nodes.kill(name)
        for name in nodes.names:
            nodes.start(name)
        nodes.wait_until_ready()
        copy = await Socket.open(nodes.url(), "bot", secret, lease_ms=30_000)
        await granted(copy)
        expect((await copy.call("state.load"))["value"] == largest, "the value has not outlived the nodes")
        nodes.ctl("key clear-saved bot")
        expect((await copy.call("state.load"))["value"] is None, "the value was not cleared")


async def a_saved_value_lasts_alone(binaries):
    await a_saved_value_is_bounded_and_lasts(binaries, is_alone=True)


async def a_flatten_waits_for_a_successor(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        secret = nodes.key("bot", "--exclusive --flatten-on-lease-end 1 --successor-within 3s")
        holder = await Socket.open(nodes.url(), "bot", secret, lease_ms=1000)
        await granted(holder)
        await holder.place("opening", None, type="market")
        await holder.notice("lease_ended")
        successor = await Socket.open(nodes.url(), "bot", secret, lease_ms=4000)
        await granted(successor)
        await successor.notice("lease_ended")
        ended = time.monotonic()
        expect(held(nodes), "the key was flattened although a successor came")
        await eventually("the key is flattened", lambda: not held(nodes))
        expect(time.monotonic() - ended > 2, "the flatten has not waited")


async def a_restarted_copy_need_not_wait_for_the_old_lease(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        secret = nodes.key("bot", "--exclusive")
        crashed = await Socket.open(nodes.url(), "bot", secret, lease_ms=30_000)
        await granted(crashed)
        crashed.wire.transport.abort()
        await eventually("the node has noticed", lambda: not nodes.ctl("gateway")["sockets"])
        await asyncio.wait_for(granted(await Socket.open(nodes.url(), "bot", secret)), 4)


async def a_copy_on_each_side_of_a_partition(binaries):
    with nodes_behind_shim(binaries) as (nodes, shim):
        home = await eventually("the pool has a home", lambda: home_of(nodes))
        secret = nodes.key("bot", "--exclusive")
        old = await Socket.open(nodes.url(home), "bot", secret, lease_ms=30_000)
        await granted(old)
        new = await Socket.open(nodes.url(next(name for name in ALL if name != home)), "bot", secret, lease_ms=30_000)
        await old.place("old")

        async def keep_placing():
            for number in range(1000):
                await old.ask("order.place", {"id": f"old-{number}", "price": 40_000, "timeout_ms": 200, **BID})
                await asyncio.sleep(0.1)
        placing = asyncio.create_task(keep_placing())
        shim.order(f"net_cut {home}", "struck")
        await granted(new)
        await new.place("new", amount=20)
        before = {order["order_id"] for order in nodes.book()}
        await eventually("the old copy's bids are gone", lambda: amounts(nodes) == [20])
        await asyncio.sleep(3)  # longer than a cut-off home goes on sending
        placing.cancel()
        expect({order["order_id"] for order in nodes.book()} <= before, "the old copy has placed after the new one")
        nodes.kill(home)  # the cut stays, or the shim would deliver the records that it holds


if __name__ == "__main__":
    check_async("exclusive_keys", [
        an_old_copy_is_fenced, an_old_copy_is_fenced_alone, an_old_copy_is_fenced_at_the_home,
        the_client_waits_and_hands_over, a_saved_value_is_bounded_and_lasts, a_saved_value_lasts_alone,
        a_flatten_waits_for_a_successor, a_restarted_copy_need_not_wait_for_the_old_lease,
        a_copy_on_each_side_of_a_partition])
