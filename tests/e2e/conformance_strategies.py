"""Conformance: the strategy API, its market data and its limits."""
import asyncio
import json
import os
import re
import subprocess
import sys
import time
from decimal import Decimal

from conformance_rig import FAR, Rig, Simulator, exchange_entry, prepared, scenario, trading
from conformance_venues import PAIRS, VENUES
from gateway_rig import Socket, eventually
from real_cluster import ROOT, TOKYO
from real_processes import PATIENCE_SECONDS, expect, wait_for

import cafnode

MARK_HOLDS_SECONDS = {"okx": 11}  # the last good mark price counts for so long; 5 s elsewhere


async def place(socket, venue, name, price=FAR, lots=1, **more):
    terms = {"price": str(price)} if price else {"type": "market"}
    return await socket.call("order.place", id=name, instrument=venue.instrument, side="buy",
                             amount=str(lots * venue.lot), **terms, **more)


def request_of(method, params):
    return json.dumps({"jsonrpc": "2.0", "id": 1, "method": method, "params": params})


def apply_to(book, message):
    for side in ("bids", "asks"):
        if message["snapshot"]:
            book[side].clear()
        book[side].update({Decimal(price): Decimal(amount) for price, amount in message[side]})
        book[side] = {price: amount for price, amount in book[side].items() if amount}


@scenario(is_basic=True)
async def market_data_comes_and_a_gap_is_mended(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        socket = await rig.strategy("reader")
        for channel in ("ticker", "book", "trades"):
            await socket.call("market.subscribe", channel=channel, instrument=venue.instrument)
        ticker = await socket.notice("ticker", lambda each: each["bid"] and each["ask"] and each["mark"])
        expect(FAR < Decimal(ticker["bid"]) < Decimal(ticker["ask"]), f"the ticker is wrong: {ticker}")
        book = {"bids": {}, "asks": {}}
        for number in range(10):
            message = await socket.notice("book")
            expect(message["snapshot"] == (number == 0), "a book is a snapshot, and then changes")
            apply_to(book, message)
            expect(max(book["bids"]) < min(book["asks"]), "the book is crossed")
        market.fault("gap", count=1)
        await socket.notice("stale", lambda each: each["channel"] == "book")
        apply_to(book, await socket.notice("book", lambda each: each["snapshot"]))
        expect(max(book["bids"]) < min(book["asks"]), "the mended book is crossed")
        await place(socket, venue, "taker", price=None)
        price = Decimal((await eventually("it trades", lambda: market.log("order_filled")))[0]["fill_price"])
        await socket.notice("trades", lambda each: any(Decimal(one["price"]) == price for one in each["trades"]))
        await socket.refused("unknown_instrument", "market.subscribe", channel="book", instrument="NOSUCH")
        await socket.wire.close()


@scenario(needs=lambda venue: venue.simulator == "bybit")
async def the_last_event_has_the_terms_of_an_edit_that_trades_at_once(binaries, venue):
    """The band stops each edit short of its price. About half of the fills come before their order's report."""
    with trading(binaries, venue, edit_band_percent=101) as (rig, market):
        market.tell("POST", "/market", action="price", instrument=venue.instrument, price="60000",
                    liquidity=str(100 * venue.lot))
        socket = await rig.strategy("maker")
        await socket.call("orders.subscribe")
        for number in range(10):
            await place(socket, venue, f"a{number}")
            await asyncio.sleep(0.01)  # the edit has a later time than the order
            answer = await socket.call("order.edit", id=f"a{number}", price=61_000, amount=str(2 * venue.lot))
            last = await socket.notice("fill", lambda each: each["order"]["id"] == f"a{number}"
                                       and each["order"]["status"] == "filled")
            terms = Decimal(market.log("order_filled")[-1]["price"]), 2 * venue.lot
            for shown in (answer["order"], last["order"]):
                expect((Decimal(shown["price"]), Decimal(shown["amount"])) == terms, f"not {terms}: {shown}")
        await socket.wire.close()


@scenario(is_basic=True)
async def a_strategy_trades_and_reads_its_account(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        socket = await rig.strategy("maker")
        await socket.call("orders.subscribe")
        rules = (await socket.call("instruments", name=venue.instrument))["instruments"][0]
        expect(venue.lot % Decimal(rules["amount_step"]) == 0 and Decimal(rules["tick"]) > 0, f"wrong rules: {rules}")
        expect((await place(socket, venue, "a", lots=2))["order"]["status"] == "open", "the answer shows it open")
        edited = (await socket.call("order.edit", id="a", price=FAR + 1))["order"]
        expect(Decimal(edited["price"]) == FAR + 1, f"the answer lacks the edit: {edited}")
        market.fill(FAR + 1, venue.lot)
        fill = (await socket.notice("fill"))["fill"]
        expect(fill["maker"] and Decimal(fill["position"]) == venue.lot, f"the fill is wrong: {fill}")
        held = {each["instrument"]: Decimal(each["size"])
                for each in (await socket.call("account.positions"))["positions"]}
        expect(held == ({venue.instrument: venue.lot} if venue.has_positions else {}), f"the account holds {held}")
        balances = (await socket.call("account.balances"))["balances"]
        expect(any(Decimal(each["balance"]) > 0 for each in balances), f"no funds in {balances}")
        await socket.call("logout")
        market.wait_for_book()


@scenario(is_basic=True)
async def limits_count_with_the_mark_price(binaries, venue):
    with trading(binaries, venue) as (rig, _):
        socket = await rig.strategy("bound", f"--pool orders --collar 2 --max-position {3 * venue.lot}")
        near = int(Decimal(rig.ticker()["mark"]) * Decimal("0.99"))
        await place(socket, venue, "near", near, lots=2)
        order = {"instrument": venue.instrument, "side": "buy"}
        await socket.refused("limit_collar", "order.place", **order, amount=str(venue.lot), price=FAR)
        await socket.refused("limit_position", "order.place", **order, amount=str(2 * venue.lot), price=near)
        is_inverse = (await socket.call("instruments", name=venue.instrument))["instruments"][0]["inverse"]
        value = venue.lot * venue.contract * (1 if is_inverse else near)
        valued = await rig.strategy("valued", f"--pool orders --max-value {value * Decimal('1.5'):f}")
        await place(valued, venue, "small", near)
        await valued.refused("limit_value", "order.place", **order, amount=str(2 * venue.lot), price=near)
        rig.expect_placed(2)


@scenario(is_basic=True)
def the_example_strategy_quotes(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        environment = {**os.environ, "PYTHONPATH": str(ROOT / "clients/python"), "CAF_KEY": "maker",
                       "CAF_SECRET": rig.key("maker"), "CAF_GATEWAY": f"127.0.0.1:{rig.gateways[TOKYO]}"}
        command = [sys.executable, "-B", ROOT / "clients/python/examples/market_maker.py", venue.instrument]
        nothing = subprocess.run([*command, "0"], env=environment, capture_output=True, text=True, timeout=60)
        expect("above 0" in nothing.stderr, f"an amount of 0 is not refused: {nothing.stderr}")
        with subprocess.Popen(command, env=environment) as maker:
            try:
                wait_for("it quotes both sides",
                         lambda: {each["side"] for each in market.log("order_placed")} == {"buy", "sell"})
                wait_for("it follows the market", lambda: market.log("order_edited"))
                expect(maker.poll() is None, "it has ended")
            finally:
                maker.kill()
        market.wait_for_book()  # its lease ends


@scenario()
async def a_node_that_stops_leaves_no_order_of_a_lease(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        socket = await rig.strategy("maker")
        for number in range(3):
            await place(socket, venue, f"bid-{number}", FAR + number, 1)
        rig.processes[TOKYO].terminate()
        expect(rig.processes[TOKYO].wait(timeout=30) == 0, "the node has not stopped in order")
        market.wait_for_book()
        rig.start_all()


@scenario(needs=lambda venue: venue.bans_addresses)
async def strategies_do_not_knock_at_a_ban(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        socket = await rig.strategy("reader")
        await socket.call("account.balances")
        await socket.call("instruments", name=venue.instrument)
        market.fault("ban")
        expect("error" in await socket.ask("account.balances", {}), "a banned address reads")
        await eventually("the ban is known", lambda: rig.events("egress_banned"))
        knocks = len(market.log("request_while_banned"))
        await socket.call("market.subscribe", channel="book", instrument=venue.instrument)
        expect("ban" in (await socket.notice("stale"))["text"], "the reader is not told why")
        expect("ban" in (await socket.ask("account.positions", {}))["error"]["message"], "nor is the next read")
        expect(0 < knocks == len(market.log("request_while_banned")), "the node has knocked again")


@scenario(needs=lambda venue: venue.simulator != "deribit")
async def deribits_api_serves_no_other_venue(binaries, venue):
    with trading(binaries, venue) as (rig, _):
        socket = await Socket.open(f"ws://127.0.0.1:{rig.gateways[TOKYO]}/ws/api/v2")
        login = {"grant_type": "client_credentials", "client_id": "bot", "client_secret": rig.key("bot")}
        expect("result" in await socket.exchange(request_of("public/auth", login)), "the login fails")
        order = {"instrument_name": venue.instrument, "amount": float(venue.lot), "price": FAR}
        for method, params in (("private/buy", order), ("private/get_positions", {}), ("public/get_instruments", {}),
                               ("public/subscribe", {"channels": [f"ticker.{venue.instrument}.100ms"]})):
            answer = await socket.exchange(request_of(method, params))
            expect("native API" in str(answer.get("error")), f"{method} is answered with {answer}")
        rig.expect_placed(0)


def is_liquidated(venue):
    return bool(venue.liquidation)


@scenario(is_basic=True, needs=is_liquidated)
async def a_liquidation_is_told_and_restricts_until_the_position_is_set(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        socket = await rig.strategy("maker", f"--max-position {2 * venue.lot}")
        await socket.call("orders.subscribe")
        await place(socket, venue, "long", None, 2)
        await socket.notice("fill", lambda each: Decimal(each["fill"]["position"]) == 2 * venue.lot)
        market.fault("liquidate")
        told = await socket.notice("position")
        expect((told["cause"], told["certain"], told["reduce_only"]) == ("liquidation", False, True)
               and (Decimal(told["change"]), told["size"]) == (-2 * venue.lot, "0"), f"the strategy is told {told}")
        held = (await socket.call("positions"))["positions"]
        expect(held == [], f"the list still has it: {held}")
        short = {"instrument": venue.instrument, "side": "sell", "amount": str(4 * venue.lot), "type": "market"}
        await socket.refused("halted", "order.place", **short)
        expect("cafctl position set" in rig.ask(TOKYO, "status")[1], "the status does not say what to do")
        setting = f"position set {venue.instrument} 0 --key maker --reason liquidated --by ann"
        expect(rig.ask(TOKYO, *setting.split(), "--was", "1234")[0] != 0, "it is set although it was another")
        rig.ctl(setting)
        told = await socket.notice("position")
        expect((told["cause"], told["size"], told["reduce_only"]) == ("set", "0", False), f"then it is told {told}")
        logged = json.dumps(rig.events("position_set"))
        expect("by ann" in logged and "liquidated" in logged, f"the log says {logged}")
        rig.processes[TOKYO].terminate()
        rig.processes[TOKYO].wait(timeout=30)
        rig.start_all()
        usage = rig.get("/strategies")["keys"][0]["usage"]
        expect([(each["position"], each["certain"]) for each in usage] == [("0", True)], f"a restart has {usage}")


async def liquidate_during_outage(binaries, venue, liquidation_day, restart_day):
    """The days count from the key's only fill."""
    with trading(binaries, venue, is_cluster=True) as (rig, market):
        def go_to_day(day):
            market.heal()
            market.fault("clock_offset", params={"ms": day * 24 * 3_600_000})
        socket = await rig.strategy("maker", f"--max-position {2 * venue.lot}")
        await socket.call("orders.subscribe")
        await place(socket, venue, "long", None, 2)
        await socket.notice("fill")
        for name in rig.names:
            rig.kill(name)
        go_to_day(liquidation_day)
        market.fault("liquidate")
        go_to_day(restart_day)
        rig.start_all()
        await eventually("the liquidation is found", lambda: "liquidation" in str(rig.events("position_uncertain")),
                         seconds=60)  # each week takes a question, and those are seconds apart


@scenario(needs=is_liquidated)
async def a_liquidation_is_found_after_the_cluster_was_down_for_weeks(binaries, venue):
    await liquidate_during_outage(binaries, venue, 1, 20)


@scenario(needs=lambda venue: venue.entry.get("bybit") == {"category": "linear"})
async def a_recent_liquidation_is_found_first(binaries, venue):
    await liquidate_during_outage(binaries, venue, 219, 220)


@scenario(needs=lambda venue: is_liquidated(venue) and venue.page)  # those list the newest trades first
async def a_liquidation_is_found_behind_more_trades_than_a_list_has(binaries, venue):
    with trading(binaries, venue, is_cluster=True) as (rig, market):
        socket = await rig.strategy("maker", f"--max-position {2 * venue.lot}")
        await socket.call("orders.subscribe")
        await place(socket, venue, "long", None, 2)
        await socket.notice("fill")
        market.tell("POST", "/market", action="balance", account="sim-key", currency="USDT", amount="100000000")
        rig.place("large", lots=6_000)
        for _ in range(104):
            market.tell("POST", "/market", action="fill_partly", count=50, amount=str(venue.lot))
        rig.wait_for_order("large", "open", 5_200)
        for name in rig.names:
            rig.kill(name)
        market.fault("liquidate")
        rig.start_all()
        await eventually("the liquidation is found", lambda: "liquidation" in str(rig.events("position_uncertain")),
                         seconds=90)  # the exchange allows ten pages a second


@scenario(needs=lambda venue: is_liquidated(venue) and venue.simulator != "deribit")  # its settlement is no trade
async def a_settlement_reaches_the_strategy_and_the_operator(binaries, venue):
    with prepared(binaries, venue) as (rig, market):
        heard = market.folder / "alerts"
        rig.config["alerts"] = {"command": f'echo "$CAF_NODE_ALERT" >> {heard}'}
        rig.start_all()

        def shown():
            metric = re.search(r"^caf_node_positions_restricted (\S+)", rig.call(TOKYO, "GET", "/metrics")[1], re.M)
            return rig.get("/status")["state"], rig.ask(TOKYO, "status")[0], float(metric[1])
        socket = await rig.strategy("maker", f"--max-position {2 * venue.lot}")
        await socket.call("orders.subscribe")
        await place(socket, venue, "long", None, 2)
        await socket.notice("fill", lambda each: Decimal(each["fill"]["position"]) == 2 * venue.lot)
        await eventually("they agree", lambda: any(each["agree"] for each in rig.get("/positions")["positions"]))
        expect(re.search(r"s ago  \d{4}-", rig.ask(TOKYO, "position", "ls")[1]), "no age is shown")
        market.fault("liquidate", params={"how": "settlement"})
        told = await socket.notice("position")
        expect("outdated by a settlement" in rig.ask(TOKYO, "position", "ls")[1], "the old agreement is shown")
        expect((told["cause"], Decimal(told["change"])) == ("settlement", -2 * venue.lot), f"it is told {told}")
        expect(shown() == ("degraded", 1, 1), f"state, exit code and metric are {shown()}")
        await eventually("the hook has run", lambda: heard.exists() and '"position_uncertain"' in heard.read_text())
        rig.ctl(f"position set {venue.instrument} 0 --key maker --reason settled")
        expect(shown() == ("ok", 0, 0), f"once it is set, they are {shown()}")


@scenario(needs=lambda venue: venue.has_positions)
async def a_difference_on_an_exclusive_account_reaches_the_strategy(binaries, venue):
    with Simulator(binaries, venue, {}) as market, Rig(binaries, venue, market, False) as rig:
        rig.exchange["orders"] = {**rig.exchange.get("orders", {}), "exclusive_account": True}
        rig.start_all()
        secret = rig.key("maker", f"--max-position {3 * venue.lot}")
        socket = await Socket.open(f"ws://127.0.0.1:{rig.gateways[TOKYO]}/v1", "maker", secret)
        await socket.call("orders.subscribe")
        await place(socket, venue, "long", None, 3)
        await socket.notice("fill", lambda each: Decimal(each["fill"]["position"]) == 3 * venue.lot)
        await eventually("they agree", lambda: any(each["agree"] for each in rig.get("/positions")["positions"]))
        rig.kill()  # so that only a comparison can find the trade
        with Rig(binaries, venue, market, False) as other:
            other.exchange["connections"] = [{"name": "other"}]
            other.start_all()
            other.place("sale", None, side="sell", connection="other")
            other.wait_for_order("sale", "filled", 1)
        rig.start_all()
        socket = await Socket.open(f"ws://127.0.0.1:{rig.gateways[TOKYO]}/v1", "maker", secret)
        await socket.call("orders.subscribe")
        told = await socket.notice("position")
        expect((told["cause"], told["reduce_only"], Decimal(told["change"])) == ("difference", True, -venue.lot),
               f"the strategy is told {told}")


async def follow_corrections(binaries, venue, is_cluster, how, steps):
    """`steps` are the positions that are set to 0 in turn, each with the lots that a read-only key counts then."""
    with trading(binaries, venue, is_cluster) as (rig, market):
        secret = rig.key("copy", "--read-only")
        socket = await rig.strategy("maker", f"--max-position {9 * venue.lot}")
        rig.place("before", None, 2)
        await place(socket, venue, "long", None)
        await place(socket, venue, "bid")

        def cancelled():
            counts = {each["subject"]: each["fields"]["orders_cancelled"] for each in rig.events("position_uncertain")}
            return len(counts) > 1 and counts

        def is_set(scope):
            return rig.ask(TOKYO, *f"position set {venue.instrument} 0 {scope} --reason liquidated".split())[0] == 0
        async with cafnode.Client(f"127.0.0.1:{rig.gateways[TOKYO]}", "copy", secret) as copy:
            async def holds(lots):
                size = lots * venue.lot
                await eventually(f"the reader counts {size}", lambda: copy.positions.get(venue.instrument) == size)
                rows = [each for listed in (await copy.call("positions")).values() for each in listed]
                expect(sum(Decimal(each["size"]) for each in rows) == size, f"the rows are not {size} in all: {rows}")
            await holds(3)
            market.fault("liquidate", params={"how": how})
            counts = await eventually("the liquidation is told", cancelled)
            expect(counts == {"key:maker": 1, "pool:orders": 0}, f"the one cancel counts as {counts}")
            for scope, lots in steps:
                await eventually("it is set", lambda: is_set(scope))
                await holds(lots)
            expect(await copy.call("positions") == {"positions": []}, "a position is left")
            rig.place("after", None, 4)
            await holds(4)


@scenario(needs=is_liquidated)
async def a_read_only_key_follows_corrections(binaries, venue):
    await follow_corrections(binaries, venue, False, "full", [("--key maker --pool orders", 0), ("--pool orders", 0)])


@scenario(needs=lambda venue: is_liquidated(venue) and venue.simulator != "deribit")
async def a_read_only_key_follows_corrections_after_a_settlement(binaries, venue):
    steps = [("--key maker --pool orders", 2), ("--pool orders", 0)]
    await follow_corrections(binaries, venue, False, "settlement", steps)


@scenario(needs=is_liquidated)
async def a_read_only_key_follows_corrections_in_a_pool(binaries, venue):
    await follow_corrections(binaries, venue, True, "full", [("--pool orders", 0), ("--key maker --pool orders", 0)])


@scenario(is_basic=True, needs=lambda venue: not venue.has_positions)
async def a_fee_in_the_base_coin_lowers_the_position(binaries, venue):
    with trading(binaries, venue, spot_fee_in_base=True) as (rig, market):
        socket = await rig.strategy("maker")
        await socket.call("orders.subscribe")

        async def coins():
            balances = (await socket.call("account.balances"))["balances"]
            return next(Decimal(each["balance"]) for each in balances if each["currency"] == "BTC")
        before = await coins()
        await place(socket, venue, "bid", lots=10)
        await eventually("the bid rests", market.resting)
        market.fill(FAR, 10 * venue.lot)
        fill = (await socket.notice("fill"))["fill"]
        left = 10 * venue.lot - Decimal(fill["fee"])
        expect(fill["fee_currency"] == "BTC" and Decimal(fill["position"]) == left < 10 * venue.lot, f"a fill: {fill}")
        deadline = time.monotonic() + PATIENCE_SECONDS  # the node keeps an answer for a moment
        while (gained := await coins() - before) != left:
            expect(time.monotonic() < deadline, f"the account has gained {gained}, and the position is {left}")
            await asyncio.sleep(0.1)


async def refused_as(socket, venue, reason, unnoticed_seconds=0):
    """Places small orders until one is refused for that reason. None may pass after `unnoticed_seconds`."""
    began = time.monotonic()
    deadline = began + PATIENCE_SECONDS
    while True:
        is_late = time.monotonic() - began >= unnoticed_seconds
        order = {"id": f"o{next(socket.ids)}", "instrument": venue.instrument, "side": "buy", "amount": str(venue.lot),
                 "price": str(FAR)}
        answer = await socket.ask("order.place", order)
        if answer.get("error", {}).get("data", {}).get("reason") == reason:
            return
        expect("error" in answer or not is_late, f"an order has passed that should be refused as {reason}: {answer}")
        expect(time.monotonic() < deadline, f"no order is refused as {reason}; the last answer is {answer}")
        await asyncio.sleep(0.5)


@scenario(needs=lambda venue: venue.has_positions)  # spot has no mark price
async def a_bad_mark_price_passes_no_order(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        socket = await rig.strategy("maker", "--collar 50")
        for how in ("zero", "future", "frozen"):
            await place(socket, venue, f"before-{how}")
            market.fault("bad_mark", params={"how": how})
            await refused_as(socket, venue, "stale_mark", MARK_HOLDS_SECONDS.get(venue.simulator, 5) + 1)
            market.heal()


@scenario(needs=lambda venue: venue.simulator != "okx")  # there a connection needs the list to become live
async def a_list_that_never_comes_passes_no_order_under_a_value_limit(binaries, venue):
    with prepared(binaries, venue) as (rig, market):
        market.fault("late_instruments", params={"ms": 3_600_000})
        rig.start_all()
        await refused_as(await rig.strategy("maker", "--max-value 1000000"), venue, "no_instrument_data")
        rig.expect_placed(0)
        rig.place("without-a-limit")


def partner_of(venue):
    return next((VENUES[first] for first, second in PAIRS if VENUES[second] == venue), None)


@scenario(needs=partner_of)
def a_running_cluster_gets_a_pool_at_another_exchange(binaries, venue):
    other = partner_of(venue)
    with Simulator(binaries, venue, {}) as second, prepared(binaries, other, is_cluster=True) as (rig, _):
        rig.start_all()
        pool = {"name": "others", "count": 2, "pool": {"lost_after": "2s"}}
        rig.config["exchanges"].append(exchange_entry("second", venue, second, [pool]))
        shared = {key: rig.config[key] for key in ("apiVersion", "kind", "exchanges")}
        rig.ctl(f"config apply {rig.write('both.yaml', shared)} --cluster")
        wait_for("the new pool is healthy", lambda: rig.request("GET", "/pools/others")[1].get("state") == "healthy")


@scenario(is_basic=True, needs=partner_of)
async def two_exchanges_in_one_node_stay_apart(binaries, venue):
    other = partner_of(venue)
    with Simulator(binaries, other, {}) as second, prepared(binaries, venue) as (rig, first):
        rig.config["exchanges"].append(exchange_entry("second", other, second, [{"name": "others"}]))
        rig.more_markets.append(second)
        rig.start_all()
        sides = (("first", "orders", venue, first, 1), ("second", "others", other, second, 2))
        for name, pool, row, market, lots in sides:
            socket = await rig.strategy(name, f"--pool {pool}")
            await socket.call("market.subscribe", channel="ticker", instrument=row.instrument)
            expect((await socket.notice("ticker"))["exchange"] == name, "the ticker is the other exchange's")
            await place(socket, row, "a", FAR + lots, lots)
            market.wait_for_book((FAR + lots, lots * row.lot))
            market.fill(FAR + lots, lots * row.lot)
            await eventually("the fill is known", lambda: len(rig.get("/fills")["fills"]) == lots)
            held = (await socket.call("positions"))["positions"]
            expect([Decimal(each["size"]) for each in held] == [lots * row.lot], f"{name} holds {held}")
        both = await rig.strategy("both", "--pool orders --pool others")
        status, found = rig.request("GET", f"/market/ticker?instrument={other.instrument}")
        expect("name the exchange" in str(found) if venue.instrument == other.instrument else status == 200,
               f"the ticker of a symbol without its exchange is {found}")
        if venue.instrument != other.instrument:
            refusal = await both.refused("unknown_instrument", "order.place", instrument=other.instrument, side="buy",
                                         amount=str(other.lot), price=FAR)
            expect("the instrument is in others" in refusal["message"], f"the right pool is named: {refusal}")
            refusal = await both.refused("unknown_instrument", "market.subscribe", channel="ticker",
                                         instrument=other.instrument)
            expect("the exchange second lists it" in refusal["message"], f"and the right exchange: {refusal}")
        await place(both, other, "b", pool="others")
        if venue.instrument == other.instrument and venue.lot == other.lot:
            expect((await place(both, other, "b"))["order"]["pool"] == "others", "a repeat finds the order's pool")
        await both.refused("id_taken", "order.place", id="b", pool="orders", instrument=venue.instrument, side="buy",
                           amount=str(venue.lot), price=FAR)
        second.wait_for_book((FAR, other.lot))
        rig.expect_placed(1)
