"""The parts of shadow_api.py on heartbeats, market data and reads. Each takes a new node."""
import asyncio
import contextlib
import json
import signal
import time

import websockets

from gateway_rig import BTC, eventually
from real_cluster import TOKYO
from real_processes import expect
from shadow_client import BOOK, Socket, audit


async def heartbeats_are_asked_for(nodes):
    answering, deaf = await Socket.open(nodes), await Socket.open(nodes)
    for each in (answering, deaf):
        await each.call("public/set_heartbeat", interval=10)
    for _ in range(2):
        expect(json.loads(await answering.wire.recv())["params"] == {"type": "test_request"}, "it is asked")
        await answering.call("public/test")
    await asyncio.wait_for(deaf.wire.wait_closed(), 5)
    expect(deaf.wire.close_code == 4000, f"who does not answer is closed with {deaf.wire.close_code}")
    nodes.signal(TOKYO, signal.SIGTERM)
    expect(await answering.closed() == 1012, "a node that stops sends its bots away")


async def reads_stay_within_the_budget(nodes):
    secret = nodes.key("greedy")
    bot, greedy = await Socket.open(nodes, "greedy", secret), await Socket.open(nodes, "greedy", secret)
    await bot.call("private/get_positions")
    for each in range(300):  # no two are equal, so none is joined
        await greedy.wire.send(json.dumps({"id": each, "method": "private/get_account_summary",
                                           "params": {"currency": "BTC", "turn": each}}))
    await bot.call("private/cancel", order_id=(await bot.buy())["order_id"])
    codes = [json.loads(await greedy.receive()).get("error", {}).get("code") for _ in range(300)]
    expect(set(codes) == {None, 10028} and codes.count(None) < 100, f"{codes.count(None)} passed; codes {set(codes)}")
    expect(await greedy.call("public/test") and not audit(nodes.market, "too_many_requests"), "no socket is lost")


def books_of(frames):
    """The book after each frame, by its time and its ID: a snapshot and the next change can have one time.
    Only the first is a snapshot, and each of the others follows on."""
    books, book = {}, {"bids": {}, "asks": {}}
    for before, frame in zip([None, *frames], frames):
        wanted = ("change", before["change_id"]) if before else ("snapshot", None)
        expect((frame["type"], frame.get("prev_change_id")) == wanted, f"{frame} does not follow {before}")
        for side, levels in book.items():
            for action, price, amount in frame[side]:
                expect((action == "new") == (price not in levels), f"{action} of {price} in {frame}")
                levels.pop(price) if action == "delete" else levels.update({price: amount})
        books[frame["timestamp"], frame["change_id"]] = {side: dict(levels) for side, levels in book.items()}
    return books


async def a_book_has_one_snapshot(nodes):
    bot = await Socket.open(nodes)
    await bot.subscribe(BOOK)
    await bot.notice(BOOK, lambda each: each["type"] == "change")
    await bot.subscribe(BOOK)
    for path, fault in (("/kill", {"target": "all"}), ("/faults", {"type": "gap", "count": 1})):
        def subscriptions():
            return sum(f"book.{BTC}.100ms" in each["channels"] for each in audit(nodes.market, "subscribed"))
        before = subscriptions()
        nodes.tell_exchange(path, **fault)
        await eventually("the node subscribes again", lambda: subscriptions() > before)
    direct = await Socket.at_exchange(nodes)
    await direct.subscribe(channel := f"book.{BTC}.100ms")
    for turn in range(50):  # each snapshot has a time of its own, and changes may be merged
        await direct.receive()
        await bot.notice(BOOK, lambda each: each["timestamp"] >= direct.notices[channel][turn]["timestamp"])
        ours, theirs = books_of(bot.notices[BOOK]), books_of(direct.notices[channel])
        if shared := ours.keys() & theirs.keys():
            break
    expect(shared and all(ours[each] == theirs[each] for each in shared), "it is the exchange's book")
    nodes.tell_exchange("/faults", type="refuse_upgrade")
    began = time.monotonic()
    nodes.tell_exchange("/kill", target="all")
    expect(await bot.closed() == 1013 and time.monotonic() - began >= 2, "without a source it is closed after 2 s")
    expect([*books_of(bot.notices[BOOK]).values()][-1] == {"bids": {}, "asks": {}}, "with an empty book")


async def floods_cost_their_sender_alone(nodes):
    bot = await Socket.open(nodes, "bot", nodes.key("bot"))
    order = await bot.buy()
    books = [json.dumps({"id": each, "method": "public/subscribe", "params": {"channels": [f"book.X-{each}.raw"]}})
             for each in range(10_000)]
    for code, frames in ((1009, [" " * 100_000]), (1008, ["{"] * 1000), (1008, ['{"method":"public/test"}'] * 10_000),
                         (1008, books)):
        flood = await Socket.open(nodes)
        with contextlib.suppress(websockets.ConnectionClosed):
            for each in frames:
                await flood.wire.send(each)
        ended = await flood.closed()
        expect(ended == code or (code, ended) == (1009, 1006), f"a flood of {frames[0][:40]} is closed with {ended}")
    # More made-up channels than a node reads, on sockets that stay.
    hoarders = [await Socket.open(nodes) for _ in range(9)]
    for number, each in enumerate(hoarders):
        await each.subscribe(*(f"deribit_price_index.x{number}_{at}" for at in range(600)))
    collector, taken = await Socket.open(nodes, "collector", nodes.key("collector")), []
    for first in range(0, 12_500, 500):
        taken += await collector.subscribe(*(f"user.orders.X-{first + at}.raw" for at in range(500)))
        await asyncio.sleep(0.6)  # within the socket's rate
    expect(len(taken) == 12_000, f"one socket has {len(taken)} subscriptions")
    deadline = time.monotonic() + 10
    while not await bot.subscribe(BOOK):
        expect(time.monotonic() < deadline, "channels that do not exist keep out one that does")
        await asyncio.sleep(0.05)
    await bot.notice(BOOK)
    await bot.call("private/cancel", order_id=order["order_id"])


PARTS = [heartbeats_are_asked_for, reads_stay_within_the_budget, a_book_has_one_snapshot,
         floods_cost_their_sender_alone]
