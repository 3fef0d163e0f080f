"""What published Deribit clients send in ordinary use."""
import json

from gateway_rig import BTC
from real_processes import expect
from shadow_client import Socket

CHANGES = "user.changes.any.any.raw"
ETH = {"instrument_name": "ETH-PERPETUAL", "amount": 10, "price": 2000}


async def every_form_of_cancel_takes_what_it_names(nodes):
    bot = await Socket.open(nodes, "bot", nodes.key("bot"))
    other = await Socket.open(nodes, "other", nodes.key("other"))
    await other.buy()
    await bot.call("private/buy", **ETH)
    mine = await bot.buy()
    edited = (await bot.call("private/edit", order_id=mine["order_id"], price=50_001))["order"]
    expect((edited["amount"], edited["price"]) == (mine["amount"], 50_001), f"an edit without an amount: {edited}")
    for params in ({"currency": "BTC", "kind": "option"}, {"currency": "any", "type": "trigger_all"}):
        expect(await bot.call("private/cancel_all_by_kind_or_type", **params) == 0, f"{params} names no order")
    await bot.call("private/cancel", order_id=mine["order_id"], instrument_name=BTC)
    for method, params in (("kind_or_type", {"currency": "BTC", "freeze_quotes": True}),
                           ("kind_or_type", {"currency": ["btc", "USDC"], "kind": "future", "type": "limit"}),
                           ("currency_pair", {"currency_pair": "btc_usd"}),
                           ("instrument", {"instrument_name": BTC, "include_combos": True})):
        await bot.buy()
        count = await bot.call(f"private/cancel_all_by_{method}", **params)
        expect(count == 1 and len(nodes.book()) == 2, f"{method} {params} cancels {count}, and leaves {nodes.book()}")
    report, = await bot.call("private/cancel_all", detailed=True)
    expect(report["currency"] == "ETH" and report["result"][0]["order_state"] == "cancelled", f"detailed: {report}")
    expect(len(nodes.book()) == 1, "the other key's order is gone")


async def a_key_follows_and_closes_its_own_position(nodes):
    bot = await Socket.open(nodes, "bot", nodes.key("bot"))
    other = await Socket.open(nodes, "other", nodes.key("other"))
    expect(await bot.subscribe(CHANGES) == [CHANGES], "the channel is left out")
    await other.call("private/buy", instrument_name=BTC, amount=50, type="market")
    await bot.refused(10010, "private/close_position", instrument_name=BTC, type="market")
    await bot.call("private/buy", instrument_name=BTC, amount=10, type="market")
    closed = (await bot.call("private/close_position", instrument_name=BTC, type="market"))["order"]
    expect((closed["direction"], closed["filled_amount"], closed["reduce_only"]) == ("sell", 10, True), f"{closed}")
    sizes = []
    while len(sizes) < 2:
        change = await bot.notice(CHANGES)
        bot.notices[CHANGES].remove(change)
        expect(change["orders"] and len(change["trades"]) == len(change["positions"]), f"{change}")
        sizes += [each["size"] for each in change["positions"]]
    expect(sizes == [10, 0], f"the positions were {sizes}")
    expect((await bot.call("private/get_position", instrument_name=BTC))["size"] == 50, "the other key's is closed")


async def a_cancel_that_an_operators_stop_outlasts_is_answered(nodes):
    bot = await Socket.open(nodes, "bot", nodes.key("bot"))
    await bot.call("private/buy", instrument_name=BTC, amount=10, type="market")
    nodes.ctl(f"order place quotes sell 10 {BTC} --trigger-price 30000 --protective --key bot")
    nodes.ctl("halt --key bot")
    for method, params in (("", {}), ("_by_instrument", {"instrument_name": BTC}),
                           ("_by_currency", {"currency": "BTC"}),
                           ("_by_currency", {"currency": "BTC", "type": "trigger_all"})):
        await bot.refused(10019, f"private/cancel_all{method}", **params)
    expect(await bot.call("private/cancel_all_by_currency", currency="BTC", type="limit") == 0, "it has no other order")
    expect(await bot.call("private/cancel_by_label", label="unused") == 0, "no order has that label")
    await bot.refused(10019, "private/close_position", instrument_name=BTC, type="market")
    expect(len(nodes.book()) == 1, "the operator's stop is gone")


async def a_plain_post_only_order_rests_inside_the_spread(nodes):
    # A market that moves can cross the order again while it waits for its credit, and the node tries only three times.
    nodes.tell_exchange("/market", action="price", instrument=BTC, price="60000", liquidity="1000")
    bot = await Socket.open(nodes, "bot", nodes.key("bot"))
    expect((await bot.buy(post_only=True))["price"] == 50_000, "an order that does not cross is moved")
    await bot.call("private/cancel_all")
    for method, factor in (("private/buy", 1.005), ("private/sell", 0.995)):
        price = int((await bot.call("public/ticker", instrument_name=BTC))["mark_price"] * factor)
        terms = {"instrument_name": BTC, "amount": 10, "price": price, "post_only": True}
        await bot.refused(11054, method, **terms, reject_post_only=True)
        placed, again = [(await bot.call(method, **terms, clientOrderId=str(factor)))["order"] for _ in range(2)]
        expect(placed["price"] < price if factor > 1 else placed["price"] > price, f"{price} became {placed}")
        expect(again["order_id"] == placed["order_id"], f"a repetition made another order: {again}")
        await bot.call("private/cancel_all")


async def at_once(bot, *requests):
    """Sends them without waiting, and gives their responses in that order."""
    for number, (method, params) in enumerate(requests):
        await bot.wire.send(json.dumps({"jsonrpc": "2.0", "id": f"n{number}", "method": method, "params": params}))
    answers = []
    while len(answers) < len(requests):
        answers += [json.loads(answer)] if (answer := await bot.receive()) else []
    return sorted(answers, key=lambda each: each["id"])


async def closing_twice_does_not_turn_a_position(nodes):
    bot = await Socket.open(nodes, "bot", nodes.key("bot"))
    other = await Socket.open(nodes, "other", nodes.key("other"))
    for each, amount in ((other, 50), (bot, 10)):
        await each.call("private/buy", instrument_name=BTC, amount=amount, type="market")
    await bot.call("private/close_position", instrument_name=BTC, type="limit", price=70_000)
    answers = await at_once(bot, *[("private/close_position", {"instrument_name": BTC, "type": "market"})] * 2)
    expect("result" in answers[0] and "error" in answers[1] and not nodes.book(), f"{answers} {nodes.book()}")
    expect((await bot.call("private/get_position", instrument_name=BTC))["size"] == 50, "the other key's is closed")


async def a_cancel_takes_the_order_that_was_sent_before_it(nodes):
    bot = await Socket.open(nodes, "bot", nodes.key("bot"))
    await bot.buy()
    price = int((await bot.call("public/ticker", instrument_name=BTC))["mark_price"] * 1.005)
    crossing = {"instrument_name": BTC, "amount": 10, "price": price, "post_only": True}
    answers = await at_once(bot, ("private/buy", crossing), ("private/cancel_all", {}))
    expect(not nodes.book(), f"an order rests after {answers}")
    for cancel in (("private/cancel_by_label", {"label": "z"}),
                   ("private/cancel_all_by_currency", {"currency": "BTC"})):
        answers = await at_once(bot, ("private/buy", crossing | {"price": 50_000, "label": "z"}), cancel)
        expect(answers[1].get("result") == 1 and not nodes.book(), f"the cancel has overtaken its order: {answers}")


PARTS = [closing_twice_does_not_turn_a_position, a_cancel_takes_the_order_that_was_sent_before_it,
         every_form_of_cancel_takes_what_it_names, a_key_follows_and_closes_its_own_position,
         a_cancel_that_an_operators_stop_outlasts_is_answered, a_plain_post_only_order_rests_inside_the_spread]
