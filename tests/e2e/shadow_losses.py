"""The parts of shadow_api.py in which a response, a connection, a bot or a node is lost."""
import asyncio
import http.client
import time

from gateway_rig import BTC, eventually, trading_nodes
from real_cluster import ALL
from real_processes import PATIENCE_SECONDS, expect, node
from shadow_client import BUY, ORDERS, Http, Socket, audit


def end_faults(nodes, faults):
    for each in faults:
        control = http.client.HTTPConnection(nodes.market.control, timeout=5)
        expect(node.answer_of(control, "DELETE", f"/faults/{each['id']}", None)[0] == 200, f"{each} is ended")


async def a_lost_response_is_one_order(nodes):
    bot = await Socket.open(nodes, "patient", nodes.key("patient"))
    await bot.subscribe(ORDERS)
    nodes.tell_exchange("/faults", type="drop_acks", count=1)
    order = await bot.buy()
    expect(order["order_state"] == "open" and len(nodes.book()) == 1, f"it is answered once it is known: {order}")
    first = nodes.book()[0]["order_id"]
    nodes.tell_exchange("/kill", target="all")
    await eventually("it is placed again", lambda: [each for each in nodes.book() if each["order_id"] != first])
    await bot.call("private/cancel", order_id=order["order_id"])
    await bot.notice(ORDERS, lambda each: each["order_state"] == "cancelled")
    story = [(each["order_id"], each["order_state"]) for each in bot.notices[ORDERS]]
    expect(story == [(order["order_id"], "open"), (order["order_id"], "cancelled")], f"the loss never shows: {story}")


async def a_restored_inverse_order_has_the_harmonic_mean(nodes):
    bot = await Socket.open(nodes, "averaging", nodes.key("averaging"))
    await bot.subscribe(ORDERS)
    order_id = (await bot.buy(amount=30, price=40_000))["order_id"]
    first = nodes.book()[0]["order_id"]
    nodes.tell_exchange("/market", action="fill", order_id=first, amount="10")
    await bot.notice(ORDERS, lambda each: each["filled_amount"] == 10)
    nodes.tell_exchange("/kill", target="all")
    second = await eventually("it is back", lambda: [each for each in nodes.book() if each["order_id"] != first])
    await bot.call("private/edit", order_id=order_id, amount=30, price=10_000)
    nodes.tell_exchange("/market", action="fill", order_id=second[0]["order_id"], amount="10")
    await bot.notice(ORDERS, lambda each: each["filled_amount"] == 20)
    for shown in (bot.notices[ORDERS][-1], await bot.call("private/get_order_state", order_id=order_id),
                  await bot.call("private/cancel", order_id=order_id)):
        expect(shown["average_price"] == 16_000, f"20 USD have bought 0.00125 BTC: {shown}")


async def doubt_is_never_an_error_that_is_final(nodes):
    secret = nodes.key("doubting")
    bot, web = await Socket.open(nodes, "doubting", secret), Http(nodes, "doubting", secret)
    await bot.subscribe(ORDERS)
    await bot.call("private/cancel", order_id=(await bot.buy())["order_id"])
    faults = [nodes.tell_exchange("/faults", type=each) for each in ("refuse_upgrade", "mute")]
    resting, _ = await asyncio.gather(
        bot.ask("private/buy", BUY), web.refused(13028, "private/sell", instrument_name=BTC, amount=10, type="market"))
    order = resting.get("result", {}).get("order", {})
    expect(order.get("order_state") == "open", f"a resting order in doubt is open: {resting}")
    end_faults(nodes, faults)
    nodes.tell_exchange("/kill", target="all")
    await bot.notice(ORDERS, lambda each: each["order_state"] == "filled")
    expect((await bot.call("private/cancel", order_id=order["order_id"]))["order_state"] == "cancelled", "by its ID")
    expect(not nodes.book() and len(audit(nodes.market, "order_filled")) == 1, "the market order has traded once")


async def orders_end_with_their_bot(nodes):
    secret = nodes.key("tied")
    tied, leaving = [await Socket.open(nodes, "tied", secret, scope=f"session:{each}") for each in "ab"]
    for each in (tied, leaving):
        await each.call("private/enable_cancel_on_disconnect")
    expect((await tied.call("private/get_cancel_on_disconnect"))["enabled"], "it is on")
    web = Http(nodes, "tied", secret)
    await tied.buy(label="tied")
    await leaving.buy(label="logged out")
    await web.buy(label="http")
    await leaving.wire.send('{"id":0,"method":"private/logout"}')
    expect(await leaving.closed() == 1000, "a logout closes")
    tied.wire.transport.abort()
    await eventually("a lost socket cancels, long before the key's lease ends", lambda: len(nodes.book()) == 2, 10)

    secrets = {name: nodes.key(name, "--lease 1s") for name in ("socket", "polling", "silent")}
    socket = await Socket.open(nodes, "socket", secrets["socket"])
    polling, silent = (Http(nodes, name, secrets[name]) for name in ("polling", "silent"))
    await socket.buy()
    await polling.buy()
    began = time.monotonic()
    ended = {"order_id": (await silent.buy())["order_id"]}
    while time.monotonic() - began < 3.5 or len(nodes.book()) == 5:  # longer than a socket's lease, too
        expect(time.monotonic() - began < PATIENCE_SECONDS, "the silent bot's order stays")
        expect(len(await polling.call("private/get_open_orders")) == 1, "signed requests keep the lease")
        expect(len(nodes.book()) == 5 or time.monotonic() - began >= 1, "nothing ends before its lease")
        await asyncio.sleep(0.1)
    state = await silent.call("private/get_order_state", **ended)
    expect(state.get("cancel_reason") == "cancel_on_disconnect", f"the silent bot's order has ended: {state}")
    expect(len(await socket.call("private/get_open_orders")) == 1, "a silent socket keeps the lease")
    left = sorted(each["label"] for each in await web.call("private/get_open_orders"))
    expect(left == ["http", "logged out"], f"a logout keeps its orders: {left}")
    await socket.wire.close()
    await web.call("private/cancel_all")
    await eventually("the rest ends with its bots", lambda: not nodes.book(), 10)


async def an_order_that_never_arrives_is_cancelled(nodes):
    secret = nodes.key("unheard")
    bot, late = [await Socket.open(nodes, "unheard", secret) for _ in range(2)]
    await bot.subscribe(ORDERS)
    await bot.call("private/cancel", order_id=(await bot.buy())["order_id"])
    faults = [nodes.tell_exchange("/faults", type=each) for each in ("refuse_upgrade", "freeze")]
    order = (await bot.call("private/sell", **BUY | {"price": 70_000}))["order"]
    await late.subscribe(ORDERS)
    expect(await late.call("private/get_open_orders") == [order], f"it is shown as open: {order}")
    nodes.tell_exchange("/kill", target="all")
    refusal = {"code": 10009, "message": "not_enough_funds", "method": "private/sell"}  # the marker is a buy
    nodes.tell_exchange("/faults", type="reject_next", params=refusal)
    end_faults(nodes, faults)
    for each in (bot, late):
        ended = await each.notice(ORDERS, lambda one: one["order_id"] == order["order_id"])
        expect(ended["order_state"] == "cancelled" and not nodes.book(), f"it has come to nothing: {ended}")


async def bots_change_nodes(binaries):
    with trading_nodes(binaries) as nodes:
        secrets = {name: nodes.key(name) for name in ("moving", "polling", "dead")}
        lost, other = next(name for name in ALL if name != nodes.master()), nodes.master()
        await eventually("the node knows the keys", lambda: "dead" in nodes.ask(lost, "key", "ls")[1])
        orders = {"polling": await Http(nodes, "polling", secrets["polling"], at=lost).buy()}
        sockets = {name: await Socket.open(nodes, name, secrets[name], at=lost) for name in ("moving", "dead")}
        for name, socket in sockets.items():
            await socket.call("private/enable_cancel_on_disconnect")
            orders[name] = await socket.buy()
        nodes.kill(lost)
        moved = await Socket.open(nodes, "moving", secrets["moving"], at=other)
        await moved.call("private/enable_cancel_on_disconnect")
        dead = Http(nodes, "dead", secrets["dead"], at=other)
        deadline = time.monotonic() + 20
        while await dead.call("private/get_open_orders"):
            expect(time.monotonic() < deadline, "the order of a socket that has not come back stays")
            await asyncio.sleep(0.1)
        for name, client in (("moving", moved), ("polling", Http(nodes, "polling", secrets["polling"], at=other))):
            edited = await client.call("private/edit", order_id=orders[name]["order_id"], amount=20)
            expect(edited["order"]["order_state"] == "open", f"the {name} bot has kept its order: {edited}")
        expect([each["amount"] for each in nodes.book()] == [20, 20], f"the book is {nodes.book()}")


PARTS = [doubt_is_never_an_error_that_is_final, an_order_that_never_arrives_is_cancelled, orders_end_with_their_bot,
         a_lost_response_is_one_order, a_restored_inverse_order_has_the_harmonic_mean]
