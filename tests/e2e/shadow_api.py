#!/usr/bin/env python3
"""Deribit's API at the gateway, as nautilus, ccapi and a desk's own code use it. For ccxt: tests/clients."""
import base64
import json

import shadow_bots
import shadow_data
import shadow_losses
from gateway_rig import BTC, check_async, eventually, trading_nodes
from real_cluster import FRANKFURT, SINGAPORE, TOKYO
from real_processes import expect
from shadow_client import BOOK, BUY, ORDERS, Http, Socket, now_ms, signed_login

TRADES = "user.trades.any.any.raw"
TRADE = "trade_id trade_seq instrument_name direction price amount timestamp tick_direction index_price mark_price"
# nautilus drops a whole message that lacks one of these.
REQUIRED = {
    "login": "access_token refresh_token expires_in scope token_type",
    "instrument": "instrument_name instrument_id kind base_currency quote_currency contract_size tick_size "
                  "min_trade_amount maker_commission taker_commission is_active creation_timestamp",
    "order": "order_id instrument_name direction order_type order_state amount time_in_force creation_timestamp "
             "last_update_timestamp",
    "public trade": TRADE,
    "own trade": TRADE + " order_id order_type state fee fee_currency liquidity",
    "ticker": "instrument_name timestamp state mark_price index_price open_interest",
    "book": "instrument_name timestamp change_id bids asks",
    "portfolio": "currency equity balance available_funds margin_balance initial_margin maintenance_margin",
    "position": "instrument_name kind direction size average_price mark_price initial_margin maintenance_margin "
                "floating_profit_loss realized_profit_loss total_profit_loss",
}


def require(kind, *records):
    expect(records, f"there is no {kind} to look at")
    for record in records:
        missing = [name for name in REQUIRED[kind].split() if record.get(name) is None]
        expect(not missing, f"a {kind} lacks {missing}: {record}")
        zero = [name for name in record if (name.endswith("timestamp") or name in ("index_price", "trade_seq"))
                and not record[name]]
        expect(not zero, f"a {kind} has no value for {zero}: {record}")


async def records_have_what_nautilus_requires(nodes):
    bot = await Socket.open(nodes, "nautilus", nodes.key("nautilus"), scope="session:exec")
    require("login", bot.login)
    expect("session:exec" in bot.login["scope"], f"the scope is granted: {bot.login['scope']}")
    expect(await bot.call("public/set_heartbeat", interval=10) == "ok" and await bot.call("public/test"), "heartbeats")
    public = {f"ticker.{BTC}.raw": "ticker", BOOK: "book", f"book.{BTC}.none.10.100ms": "book"}
    channels = [*public, f"trades.{BTC}.raw", f"quote.{BTC}", f"perpetual.{BTC}.raw", "instrument.state.any.any",
                ORDERS, TRADES, "user.portfolio.any"]
    expect(await bot.subscribe(*channels, "no.such.channel", "book.NONE.raw") == channels, "unknown ones are left out")
    for channel, kind in public.items():
        require(kind, await bot.notice(channel))
    expect((await bot.notice(f"quote.{BTC}"))["best_bid_price"] > 0, "quotes are passed on")
    require("instrument", *await bot.call("public/get_instruments", currency="any", kind="future"),
            await bot.call("public/get_instrument", instrument_name=BTC))
    require("portfolio", *(await bot.call("private/get_account_summaries"))["summaries"])
    placed = await bot.buy(amount=30, label="O-1", post_only=True, reject_post_only=True)
    mine = {"order_id": placed["order_id"]}
    edited = await bot.call("private/edit", **mine, amount=40, price=50_001, post_only=True, reject_post_only=True)
    nodes.tell_exchange("/market", action="fill", order_id=nodes.book()[0]["order_id"], amount=10)
    require("own trade", *await bot.notice(TRADES))
    require("order", placed, edited["order"], await bot.call("private/get_order_state", **mine),
            *await bot.call("private/get_open_orders"), await bot.call("private/cancel", **mine))
    taken = await bot.call("private/sell", instrument_name=BTC, amount=20, type="market")
    require("order", taken["order"])
    expect(taken["order"]["price"] > 0, f"a market order has a price: {taken}")
    require("own trade", *taken["trades"])
    require("order", *await bot.call("private/get_order_history_by_currency", currency="BTC"))
    require("own trade", *(await bot.call("private/get_user_trades_by_currency_and_time", currency="BTC",
                                          start_timestamp=0, end_timestamp=now_ms() + 1000))["trades"])
    require("position", *await bot.call("private/get_positions", currency="BTC"))
    require("public trade", *await bot.notice(f"trades.{BTC}.raw"))
    require("portfolio", await bot.notice("user.portfolio.any"))
    await bot.notice(ORDERS, lambda each: each["order_state"] == "filled")
    require("order", *bot.notices[ORDERS])
    story = [(each["order_state"], each["amount"], each["filled_amount"]) for each in bot.notices[ORDERS]]
    expect(story == [("open", 30, 0), ("open", 40, 0), ("open", 40, 10), ("cancelled", 40, 10), ("filled", 20, 20)],
           f"the stream tells each change once: {story}")
    expect(await bot.call("private/unsubscribe", channels=[BOOK]) == [BOOK], "it unsubscribes")
    del bot.notices[BOOK]
    bot.notices[f"ticker.{BTC}.raw"].clear()
    await bot.notice(f"ticker.{BTC}.raw")  # a book that still came would be unasked


async def ccapi_is_understood(nodes):
    secret = nodes.key("ccapi")
    web, socket = Http(nodes, "ccapi", secret), await Socket.open(nodes)
    text = web.send("POST", "/api/v2", '{"jsonrpc":"2.0","id":9223372036854775807123,"method":"/private/buy","params":'
                                       '{"instrument_name":"BTC-PERPETUAL","amount":"10","price":"50000.5"}}')
    expect('"id":9223372036854775807123,' in text and json.loads(text)["result"]["order"]["price"] == 50_000.5, text)
    for given in ("1700000000000000001", '"a string"'):
        text = await socket.exchange(f'{{"id":{given},"method":"/public/test"}}')
        expect(f'"id":{given},"result"' in text, f"the ID comes back as it went: {text}")
    login = signed_login("ccapi", secret)
    await socket.call("public/auth", **login | {"timestamp": str(login["timestamp"])})
    fields = web.header("GET", target := "/api/v2/private/cancel_all").split(" ")[1].split(",")
    turned = Http(nodes, authorization="deri-hmac-sha256 " + ", ".join(reversed(fields)))
    expect([json.loads(turned.send("GET", target))["result"] for _ in range(2)] == [1, 0], "any order; a nonce twice")
    expect(json.loads(turned.send("GET", target + "?kind=spot"))["error"]["code"] == 13004, "but no other request")


async def what_is_not_listed_is_refused(nodes):
    secret = nodes.key("bold")
    bot, web = await Socket.open(nodes, "bold", secret), Http(nodes, "bold", secret)
    order = {"order_id": (await bot.buy())["order_id"], "amount": 20, "price": 50_001}
    before = nodes.book()
    for client in (bot, web):
        for code, names in ((13021, "withdraw submit_transfer_to_user create_api_key create_subaccount move_positions "
                                    "add_to_address_book change_margin_model execute_block_trade"),
                            (10033, "mass_quote cancel_quotes set_mmp_config"), (-32601, "nothing")):
            for name in names.split():
                await client.refused(code, f"private/{name}", currency="BTC", amount=1)
        await client.refused(13021, "public/exchange_token", subject_id=1)
        await client.refused(13021, "private/get_positions", subaccount_id=2)
        for more in ({"valid_until": now_ms()}, {"type": "trailing_stop"}, {"trigger_price": 1},
                     {"display_amount": 10}, {"advanced": "usd"}, {"mmp": True}, {"prize": 1},
                     {"linked_order_type": "one_cancels_other"}):
            error = await client.refused(10033, "private/buy", **BUY | more)
            expect(error["data"]["param"] in more, f"the parameter is named: {error}")
        for more in ({"post_only": True}, {"reduce_only": True}, {"valid_until": now_ms()}, {"trigger_offset": 1}):
            await client.refused(10033, "private/edit", **order | more)
        for more in ({"amount": "ten"}, {"amount": -10}, {"time_in_force": "soon"}, {"label": "x" * 65}):
            await client.refused(-32602, "private/buy", **BUY | more)
        await client.refused(10033, "private/cancel_all", side="sell")
    twice = web.send("GET", f"/api/v2/private/buy?instrument_name={BTC}&amount=10&price=50000&price=50001")
    expect(json.loads(twice)["error"]["code"] == -32602, f"a parameter twice: {twice}")
    await web.refused(10030, "private/subscribe")
    for text in ("{", "[" * 5000, "[]", '{"id":1}', '{"id":1,"method":"private/buy","params":[1]}'):
        expect(json.loads(await bot.exchange(text))["error"]["code"] == 11050, f"{text[:20]} is no request")
    expect(nodes.book() == before, "none of that has reached the book")
    await bot.call("private/cancel_all")


async def parameters_reach_the_exchange(nodes):
    web = Http(nodes, "exact", nodes.key("exact"))
    await web.call("private/buy", instrument_name=BTC, contracts=3, price="5.0002e4", post_only=True,
                   reject_post_only=True, time_in_force="good_til_day")
    exchange = await Socket.at_exchange(nodes)
    await exchange.call("public/auth", **signed_login("sim-key", "sim-secret"))
    (there,) = await exchange.call("private/get_open_orders")
    wanted = {"amount": 30, "price": 50_002, "post_only": True, "time_in_force": "good_til_day"}
    expect(wanted.items() <= there.items(), f"the exchange has {there}")
    for kind in ("immediate_or_cancel", "fill_or_kill"):
        expect((await web.buy(time_in_force=kind))["order_state"] == "cancelled", f"{kind} does not rest")
    crossing = BUY | {"price": 60_500, "post_only": True, "reject_post_only": True}
    expect((await web.refused(11054, "private/buy", **crossing))["message"] == "post_only_reject", "as the exchange")
    expect(await web.call("private/cancel_all_by_currency", currency="ETH") == 0 and nodes.book(), "a filter holds")
    expect(await web.call("private/cancel_all_by_currency", currency="BTC") == 1 and not nodes.book(), "and matches")


async def labels_are_groups_or_ids(nodes):
    bot = await Socket.open(nodes, "groups", nodes.key("groups"))
    label = "grid \"1\" & é"
    orders = [await bot.buy(label=each) for each in (label, label, "other")]
    expect(len({each["order_id"] for each in orders}) == 3 and orders[0]["label"] == label, "equal labels, two orders")
    expect(len(await bot.call("private/get_open_orders_by_label", currency="BTC", label=label)) == 2, "both are found")
    await bot.refused(-32602, "private/edit_by_label", **BUY, label=label)
    edited = await bot.call("private/edit_by_label", **BUY | {"price": 49_000}, label="other")
    expect((edited["order"]["order_id"], edited["order"]["price"]) == (orders[2]["order_id"], 49_000), f"{edited}")
    expect(await bot.call("private/cancel_by_label", label=label) == 2 and len(nodes.book()) == 1, "and cancelled")
    states = await bot.call("private/get_order_state_by_label", currency="BTC", label=label)
    expect([each["order_state"] for each in states] == ["cancelled"] * 2, f"their states are {states}")
    unique = Http(nodes, "unique", nodes.key("unique", "--label-is-id"))
    for client, name in ((unique, {"label": label}), (bot, {"clientOrderId": "c-1"})):
        expect((await client.buy(**name))["order_id"] == (await client.buy(**name))["order_id"], f"{name} is one order")
        await client.refused(11029, "private/buy", **BUY | name | {"amount": 20})
    expect([await each.call("private/cancel_all") for each in (unique, bot)] == [1, 2], "each was placed once")


async def keys_keep_bots_apart(nodes):
    secrets = {name: nodes.key(name, flags) for name, flags in (("a", ""), ("b", ""), ("audit", "--read-only"))}
    a, b, reader = [await Socket.open(nodes, name, secret) for name, secret in secrets.items()]
    for each in (b, reader):
        await each.subscribe(ORDERS)
    order = {"order_id": (await a.buy(label="mine"))["order_id"]}
    await reader.notice(ORDERS, lambda each: each["label"] == "mine")
    for method, more in (("edit", {"amount": 20}), ("cancel", {}), ("get_order_state", {})):
        await b.refused(10004, f"private/{method}", **order, **more)
    expect([await b.call("private/cancel_all"), await b.call("private/cancel_by_label", label="mine"),
            await b.call("private/get_open_orders"), b.notices[ORDERS]] == [0, 0, [], []], "the other sees nothing")
    await reader.refused(13021, "private/cancel", **order)
    await b.refused(13021, "private/buy", **BUY, access_token=a.login["access_token"])
    await b.refused(13021, "public/auth", **signed_login("a", secrets["a"]))
    stranger = await Socket.open(nodes)
    expect(await stranger.subscribe(ORDERS, "user.portfolio.any") == [], "no private channel without a login")
    await stranger.refused(13009, "private/get_positions")
    await stranger.refused(13004, "public/auth", **signed_login("a", secrets["b"]))
    await stranger.refused(13004, "public/auth", **signed_login("a", secrets["a"], now_ms() - 61_000))
    await Http(nodes, "a", secrets["a"], age_ms=61_000).refused(13004, "private/cancel_all")
    expect(len(nodes.book()) == 1, "the order has outlived all that")
    expect("key:a" in nodes.ask(TOKYO, "event", "tail", "--kind", "login_refused")[1], "no event tells of the logins")
    nodes.ctl("key revoke a")
    expect(await a.closed() == 4001, "a revoked key's socket is closed")
    await eventually("its order is cancelled", lambda: not nodes.book())
    await Http(nodes, "a", secrets["a"]).refused(13004, "private/buy", **BUY)
    await Http(nodes, authorization=f"Bearer {a.login['access_token']}").refused(13009, "private/buy", **BUY)
    await stranger.refused(13004, "public/auth", grant_type="refresh_token", refresh_token=a.login["refresh_token"])


async def limits_and_halts_reach_it(nodes):
    secret = nodes.key("small", "--max-amount 100 --max-position 150 --collar 20")
    bot, web = await Socket.open(nodes, "small", secret), Http(nodes, "small", secret)
    await bot.subscribe(ORDERS)
    order = {"order_id": (await bot.buy(amount=100))["order_id"]}
    for client in (bot, web):
        for code, more in ((10021, {"amount": 10_000_000}), (10018, {"amount": 60}), (10011, {"price": 40_000})):
            await client.refused(code, "private/buy", **BUY | more)
        await client.refused(10021, "private/edit", **order, amount=110)
    nodes.ctl("halt --key small --reason testing")
    ended = await bot.notice(ORDERS, lambda each: each["order_state"] == "cancelled")
    expect(ended["cancel_reason"] == "risk_mitigation" and len(bot.notices[ORDERS]) == 2, f"{bot.notices[ORDERS]}")
    expect("testing" in (await web.refused(10019, "private/buy", **BUY))["data"]["reason"], "the halt says why")
    nodes.ctl("resume --key small")
    await web.call("private/cancel", order_id=(await web.buy())["order_id"])


async def logins_are_good_at_every_node(binaries):
    with trading_nodes(binaries) as nodes:
        secret = nodes.key("bot")
        login = await Http(nodes).call("public/auth", grant_type="client_credentials", client_id="bot",
                                       client_secret=secret)
        await eventually("all nodes know the key", lambda: all(
            "bot" in nodes.ask(name, "key", "ls")[1] for name in (SINGAPORE, FRANKFURT)))
        order = await Http(nodes, authorization=f"Bearer {login['access_token']}", at=SINGAPORE).buy()
        socket = await Socket.open(nodes, at=FRANKFURT)
        await socket.refused(13004, "public/auth", grant_type="refresh_token", refresh_token=login["access_token"])
        await socket.refused(13009, "private/get_positions", access_token=login["refresh_token"])
        renewed = await socket.call("public/auth", grant_type="refresh_token", refresh_token=login["refresh_token"])
        require("login", login, renewed)
        await socket.call("private/edit", order_id=order["order_id"], amount=20)
        by_token = await Socket.open(nodes, at=SINGAPORE)
        expect(await by_token.call("private/cancel_all", access_token=renewed["access_token"]) == 1, "a parameter")
        basic = Http(nodes, authorization="Basic " + base64.b64encode(f"bot:{secret}".encode()).decode())
        expect((await basic.call("private/get_account_summary", currency="BTC"))["balance"] == 100, "Basic")
        expect(not any(each in nodes.log(TOKYO) for each in (secret, "sim-secret", login["access_token"])), "the log")


def on_one_node(part):
    async def run(binaries):
        with trading_nodes(binaries, is_alone=True) as nodes:
            await part(nodes)
    run.__name__ = part.__name__
    return run


ALONE = [*shadow_data.PARTS, *shadow_losses.PARTS, records_have_what_nautilus_requires, ccapi_is_understood,
         what_is_not_listed_is_refused, parameters_reach_the_exchange, labels_are_groups_or_ids, keys_keep_bots_apart,
         limits_and_halts_reach_it, *shadow_bots.PARTS]
PARTS = [shadow_losses.bots_change_nodes, logins_are_good_at_every_node, *map(on_one_node, ALONE)]


if __name__ == "__main__":
    check_async("shadow_api", PARTS, at_once=4)  # each has nodes of its own, and mostly waits
