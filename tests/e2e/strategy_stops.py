#!/usr/bin/env python3
"""Stops, exits, the account and market figures as a strategy has them: both APIs, the clients and the examples."""
import asyncio
import contextlib
import os
import subprocess
import sys
from decimal import Decimal

import shadow_client
from conformance_rig import Simulator, exchange_entry, prepared, trading
from conformance_venues import VENUES
from direct_pool import DIRECT, home_of
from gateway_rig import BTC, Socket, check_async, eventually, trading_nodes
from real_cluster import ALL, ROOT, TOKYO
from real_processes import expect
from strategy_failover import next_event

import cafnode

STOP = {"instrument": BTC, "side": "sell", "amount": 10, "trigger_price": 59_000}


def stops_at(market):
    return sorted(Decimal(str(each["trigger_price"])) for each in market.ask("/orders") if "trigger_price" in each)


def held_at(market):
    return sum(Decimal(each["size"]) for each in market.ask("/books"))


def move(market, venue, price, **more):
    market.tell("POST", "/market", action="price", instrument=venue.instrument, price=str(price), **more)


def url_of(rig):
    return f"ws://127.0.0.1:{rig.gateways[TOKYO]}/v1"


async def reason_of(call):
    return getattr((await asyncio.gather(call, return_exceptions=True))[0], "reason", None)


@contextlib.contextmanager
def example(rig, secret, name, *words):
    environment = os.environ | {"PYTHONPATH": str(ROOT / "clients/python"), "CAF_KEY": "bot", "CAF_SECRET": secret,
                                "CAF_GATEWAY": url_of(rig)}
    with subprocess.Popen([sys.executable, "-B", ROOT / "clients/python/examples" / name, *words], env=environment,
                          stdout=subprocess.PIPE, text=True) as program:
        try:
            yield program
        finally:
            program.kill()


async def a_protective_stop_needs_no_lease(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        bot = await Socket.open(nodes.url(), "bot", nodes.key("bot"), lease_ms=1500)
        await bot.call("orders.subscribe")
        expect("fired" not in await bot.place("long", None, type="market"), "a plain order has a stop's fields")
        await bot.call("order.place", **STOP, id="leased", price=58_900, trigger_by="last")
        for wrong in ({"trigger_price": 0}, {"trigger": "trailing"}, {"trigger_by": "index"}, {"type": "limit"},
                      {"protective": True, "reduce_only": False}, {"protective": True, "after_loss": "leave"},
                      {"protective": True, "trigger_price": None}, {"pair_with": "a@other"}):
            await bot.refused("bad_request", "order.place", **STOP | wrong)
        await bot.notice("order", lambda each: each["order"]["reason"] == "lease_ended")
        await bot.refused("lease_ended", "order.place", **STOP)
        await bot.refused("trigger_passed", "order.place", **STOP, protective=True, trigger="take_profit")
        await bot.refused("bad_request", "order.place", **STOP, protective=True, pair_with="leased")
        stop = (await bot.call("order.place", **STOP, id="kept", protective=True))["order"]
        expect([stop[each] for each in ("status", "type", "trigger", "trigger_by", "reduce_only", "fired")]
               == ["open", "market", "stop_loss", "mark", True, False], f"the stop is {stop}")
        edited = (await bot.call("order.edit", id="kept", trigger_price=59_100))["order"]
        expect(edited["trigger_price"] == "59100", f"the response lacks the edit: {edited}")
        expect((await bot.call("order.cancel_all"))["matched"] == 0 and stops_at(nodes.market) == [59_100], "it stays")
        expect((await bot.call("order.cancel_all", protective=True))["matched"] == 1 and not nodes.book(), "it goes")


async def hand_exits_over(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        secret, terms = rig.key("bot"), (venue.instrument, "sell", venue.lot)
        async with cafnode.Client(url_of(rig), "bot", secret, lease=30) as client:
            await client.place(venue.instrument, "buy", venue.lot, type="market")
            await next_event(client.events(), cafnode.Fill)
            expect(client.position(venue.instrument.lower(), "orders") == venue.lot, "lower case finds no position")
            pair, again = [await client.place_exits(*terms, stop_loss=59_000, take_profit=61_000, id="a")
                           for _ in range(2)]
            expect(pair.take_profit.order_id == again.take_profit.order_id, "one ID has made two pairs")
            expect(pair.take_profit.pair_with == "a-sl" and pair.stop_loss.protective, f"the pair is {pair}")
            await client.edit("a-sl", trigger_price=59_200)
            expect(client.orders["a-sl"].trigger_price == 59_200, f"the edit is not shown: {client.orders}")
            expect(await client.cancel_all() == 0, "a plain cancel-all takes the exits")
            await client.place(*terms, trigger_price=58_000)
        await eventually("only the exits outlive the client", lambda: stops_at(market) == [59_200, 61_000])
        async with cafnode.Client(url_of(rig), "bot", secret, lease=30) as client:
            events = client.events()
            move(market, venue, 59_100)
            fill = await next_event(events, cafnode.Fill, lambda each: each.position == 0)
            expect((fill.id, fill.pool, fill.exchange) == ("a-sl", "orders", "first"), f"the fill is {fill}")
            other = await next_event(events, cafnode.Order, lambda each: each.id == "a-tp" and not each.is_open)
            expect(other.reason == "partner_filled" and not other.fired, f"the other exit is {other}")
            stop = await client.order("a-sl")
            expect(stop.fired and stop.order_id == pair.stop_loss.order_id and not stops_at(market), f"it is {stop}")
            again = client.place_exits(*terms, stop_loss=59_000, take_profit=61_000, id="a")
            expect(await reason_of(again) == "id_taken", "exits that have ended pass for new ones")
            await client.place_exits(*terms, stop_loss=58_000, take_profit=61_000, id="b")
            await client.cancel("b-tp")
            again = client.place_exits(*terms, stop_loss=58_000, take_profit=61_000, id="b")
            expect(await reason_of(again) == "id_taken", "half of a pair passes for a whole one")


async def exits_outlive_their_client(binaries):
    await hand_exits_over(binaries, VENUES["deribit"])


async def the_client_has_exits_at_every_venue(binaries):
    for name in ("bybit-linear", "okx-swap", "binance"):
        await hand_exits_over(binaries, VENUES[name])


async def exits_outlive_a_client_that_closes_at_a_dead_node(binaries):
    for changes in ((), DIRECT):
        with trading_nodes(binaries, changes=changes) as nodes:
            secret, last = nodes.key("bot", "--lease 120s"), home_of(nodes) if changes else nodes.master()
            names = sorted(ALL, key=lambda name: name == last)
            await (await Socket.open(nodes.url(), "bot", secret)).place("long", None, type="market")
            async with cafnode.Client(list(map(nodes.url, names)), "bot", secret, lease=120,
                                      early=bool(changes)) as client:
                await client.place_exits(BTC, "sell", 10, stop_loss=59_000, take_profit=61_000, id="a")
                await client.place(BTC, "buy", 10, 49_000)
                nodes.kill(client.node)
            await eventually("only the exits rest", lambda: len(nodes.book()) == len(stops_at(nodes.market)) == 2)
            nodes.tell_exchange("/market", action="price", instrument=BTC, price="61100")
            await eventually("one exit ends the other", lambda: not nodes.book() and held_at(nodes.market) == 0)


async def the_client_reads_profit_margin_and_funding(binaries):
    venue = VENUES["bybit-linear"]
    with trading(binaries, venue) as (rig, market):
        move(market, venue, 60_000, funding_rate="0.0003")
        async with cafnode.Client(url_of(rig), "bot", rig.key("bot", "--may-set-leverage"), lease=30) as client:
            events, name = client.events(), venue.instrument
            await client.set_leverage(name, 7)
            await client.place(name, "buy", venue.lot, type="market")
            await client.subscribe_account("usdt")
            move(market, venue, 60_500)
            await next_event(events, cafnode.Account, lambda each: 60_500 in [one.mark_price for one in each.positions])
            account, (books,) = await client.account(), market.ask(f"/books?instrument={name}")
            (held,) = account.positions
            expect((held.size, held.unit, held.currency, account.currency) == (venue.lot, "BTC", "USDT", "USDT")
                   and [held.entry_price, held.profit.open, account.profit.fees, 7]
                   == [Decimal(str(books[each])) for each in ("entry_price", "open_profit", "fees", "leverage")],
                   f"the node has {account}, and the exchange {books}")
            expect(account.accounts[0].total.initial_margin > 0, f"no margin is used: {account.accounts}")
            expect((await client.stats(name)).funding_rate == Decimal("0.0003"), "the funding rate is wrong")
            expect((await client.stats(name)).funding_interval_ms == 8 * 3_600_000, "the funding interval is wrong")
            await client.subscribe("stats", name)
            expect((await next_event(events, cafnode.Stats)).next_funding_ms, "the funding has no time")
            await client.subscribe("candles", name, period="5m")
            pushed = (await next_event(events, cafnode.Candles)).candles[-1]
            expect(pushed.start_ms in [each.start_ms for each in await client.candles(name, "5m", count=2)], "candles")
            await client.unsubscribe("candles", name)
            expect(await reason_of(client.candles(name, "7m")) == "bad_request", "any period is taken")
            expect(await reason_of(client.stats("NOSUCH")) == "unknown_instrument", "any instrument is taken")
        other = await rig.strategy("other")
        await other.refused("not_permitted", "account.set_leverage", instrument=name, leverage=2)
        expect("'bot'" not in str(await other.call("account.summary")), "a key sees another's profit")
        seen = await (await rig.strategy("copy", "--read-only")).call("account.summary")
        expect("bot" in [each["name"] for each in seen["keys"]] and seen["pools"], f"a read-only key sees {seen}")
        allowed = await rig.strategy("allowed", "--may-set-leverage")
        await allowed.call("account.set_leverage", instrument=name, leverage=2)


async def the_client_reads_an_option(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        async with cafnode.Client(nodes.url(), "bot", nodes.key("bot"), lease=30) as client:
            put = next(each for each in await client.instruments("option") if each.name.endswith("-P"))
            expect((put.option_kind, put.base_currency) == ("put", "BTC") and f"-{put.strike}-" in put.name, f"{put}")
            stats = await client.stats(put.name)
            expect(stats.mark_iv > 0 > stats.delta and stats.funding_rate is None, f"the put has {stats}")
            rules = await client.instrument(BTC)
            expect((rules.quote_currency, rules.settlement_currency, rules.contract_size, rules.strike)
                   == ("USD", "BTC", 10, None), f"the perpetual is {rules}")


async def a_deribit_bot_has_stops(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        secret = nodes.key("bot")
        bot = await shadow_client.Socket.open(nodes, "bot", secret)
        await bot.subscribe(shadow_client.ORDERS)
        terms = {"instrument_name": BTC, "amount": 10, "trigger": "mark_price", "reduce_only": True}

        async def sell(kind, at, by=bot, **more):
            return (await by.call("private/sell", **terms, type=kind, trigger_price=at, **more))["order"]
        await bot.buy(type="market")
        await bot.buy()
        stop = await sell("stop_market", 59_000)
        expect([stop[each] for each in ("order_state", "price", "triggered", "protective")]
               == ["untriggered", "market_price", False, True], f"the stop is {stop}")
        await sell("take_limit", 61_000, price=61_000)
        for code, wrong in ((10034, {"trigger_price": 70_000}), (10033, {"trigger": "index_price"}),
                            (-32602, {"trigger": None}), (-32602, {"type": "stop_limit"})):
            await bot.refused(code, "private/sell", **terms | {"type": "stop_market", "trigger_price": 1} | wrong)
        for kind, wanted in (("all", "limit stop_market take_limit"), ("limit", "limit"), ("stop_all", "stop_market"),
                             ("trigger_all", "stop_market take_limit"), ("take_market", ""), ("trailing_all", "")):
            listed = await bot.call("private/get_open_orders_by_instrument", instrument_name=BTC, type=kind)
            expect(sorted(each["order_type"] for each in listed) == wanted.split(), f"{kind} lists {listed}")
        await sell("stop_market", 58_000, protective=False)
        for kind in ("limit", "take"):
            expect(await bot.call("private/cancel_all_by_currency", currency="BTC", type=kind) == 1, f"type {kind}")
        await bot.call("private/close_position", instrument_name=BTC, type="limit", price=60_900)
        await bot.call("private/edit", order_id=stop["order_id"], **terms, price="market_price", trigger_price=59_200)
        brief = await shadow_client.Socket.open(nodes, "bot", secret)
        await brief.call("private/enable_cancel_on_disconnect")
        await sell("stop_market", 57_000, brief)
        await sell("stop_market", 56_000, brief, protective=True)
        await brief.wire.close()
        await eventually("only protective stops are left", lambda: stops_at(nodes.market) == [56_000, 59_200])
        expect(await bot.call("private/cancel_all") == 3 and not nodes.book(), "cancel_all leaves a stop")
        stop = await sell("stop_market", 59_000)
        nodes.tell_exchange("/market", action="price", instrument=BTC, price="58900")
        ended = await bot.notice(shadow_client.ORDERS,
                                 lambda each: (each["order_id"], each["order_state"]) == (stop["order_id"], "filled"))
        expect(ended["triggered"] and ended["filled_amount"] == 10, f"the fired stop is {ended}")


async def the_basis_trade_never_keeps_one_leg(binaries):
    long, short = VENUES["bybit-linear"], VENUES["okx-swap"]
    with Simulator(binaries, short, {}) as second, prepared(binaries, long) as (rig, first):
        rig.config["exchanges"].append(exchange_entry("second", short, second, [{"name": "others"}]))
        rig.more_markets.append(second)
        rig.start_all()
        command = (rig, rig.key("bot", "--pool orders --pool others"), "basis_trade.py",
                   f"second:others:{short.instrument}", f"first:orders:{long.instrument}", "0.002")

        def move_both(price):
            move(first, long, price, funding_rate="0.0001")
            move(second, short, price, funding_rate="0.0005")

        def state():
            return [(held_at(each), len(stops_at(each))) for each in (first, second)]

        async def holding(program):
            expect("holds" in await asyncio.to_thread(program.stdout.readline), "it has not entered")
            expect(state() == [(Decimal("0.002"), 2), (Decimal("-0.2"), 2)], f"the exchanges have {state()}")
        move_both(60_000)
        with example(*command[:3], command[4], f"first:others:{long.instrument}", "0.002") as program:
            await eventually("a wrong pool ends it", lambda: program.poll() == 1)
        expect(not first.log("order_placed"), "it has traded before it refused a pool of another exchange")
        for _ in range(2):  # the second run takes over
            with example(*command) as program:
                await holding(program)
        async with cafnode.Client(url_of(rig), "bot", command[1], lease=30) as client:
            await client.place(long.instrument, "buy", long.lot, 50_000, pool="orders")
            counts = [await client.cancel_all(pool=each) for each in ("others", "orders")]
            expect(counts == [0, 1], f"a cancel-all does not keep to its pool: {counts}")
        expect(len(first.log("stop_placed")) == 2, "the second run has placed exits of its own")
        move_both(58_700)
        await eventually("both legs close without the program", lambda: state() == [(0, 0)] * 2)
        with example(*command) as program:
            await holding(program)
            move(first, long, 57_400)
            await eventually("it ends", lambda: program.poll() is not None)
            expect(program.returncode == 0, "it has failed")
        await eventually("it has closed the other leg", lambda: state() == [(0, 0)] * 2)
        rig.ctl("halt --pool others --reason drill")
        with example(*command) as program:
            await eventually("it fails without its second leg", lambda: program.poll() == 1)
        await eventually("it has closed the first leg", lambda: state() == [(0, 0)] * 2)
        rig.ctl("resume --pool others")
        move_both(60_000)
        fills = len(second.log("order_filled"))
        second.fault("hold_orders", for_ms=6_000, params={"ms": 12_000})
        with example(*command) as program:
            expect(await asyncio.to_thread(program.wait, 60) == 1, "a leg without an answer does not end it")
        await eventually("the late leg has traded", lambda: len(second.log("order_filled")) > fills)
        await eventually("it has closed the late leg too", lambda: state() == [(0, 0)] * 2)
        with example(*command) as program:
            await holding(program)
            first.fault("liquidate")
            await eventually("a liquidation closes the other leg", lambda: state()[1] == (0, 0))


async def the_maker_trades_and_keeps_its_stop(binaries):
    venue = VENUES["binance"]
    with trading(binaries, venue) as (rig, market):
        move(market, venue, 60_000)

        def stops():
            return [Decimal(str(each["amount"])) for each in market.ask("/orders")
                    if Decimal(str(each.get("trigger_price", 70_000))) != 70_000]
        async with cafnode.Client(url_of(rig), "bot", secret := rig.key("bot"), lease=30) as other:
            await other.place(venue.instrument, "sell", "0.002", trigger_price=70_000, trigger="take_profit",
                              protective=True)
        with example(rig, secret, "market_maker.py", venue.instrument, "0.002", "--stop", "1"):
            for price, held in ((59_950, "0.002"), (59_900, "0.004")):
                await eventually("it quotes", lambda: len(market.ask("/orders")) - len(stops_at(market)) == 2)
                move(market, venue, price)
                await eventually("its stop has its size", lambda: stops() == [held_at(market)] == [Decimal(held)])
        await eventually("both exits outlive it", lambda: len(market.ask("/orders")) == len(stops_at(market)) == 2)


OF_CLIENTS = [exits_outlive_their_client, the_client_has_exits_at_every_venue, the_client_reads_an_option,
              exits_outlive_a_client_that_closes_at_a_dead_node, the_client_reads_profit_margin_and_funding]

if __name__ == "__main__":
    check_async("strategy_stops", [a_protective_stop_needs_no_lease, a_deribit_bot_has_stops, *OF_CLIENTS,
                                   the_basis_trade_never_keeps_one_leg, the_maker_trades_and_keeps_its_stop])
