"""Conformance: stats, candles, margin, funding and leverage agree with the exchange's own books."""
import asyncio
from decimal import Decimal

from conformance_rig import scenario
from conformance_stops import START, holding, move
from real_processes import expect, wait_for


def is_perpetual(venue):
    return venue.has_positions and not venue.instrument[-1].isdigit()


@scenario(is_basic=True, needs=lambda venue: venue.has_positions)
async def stats_and_candles_follow_the_market(binaries, venue):
    with holding(binaries, venue) as (rig, market):
        socket, name = await rig.strategy("reader"), {"instrument": venue.instrument}
        await socket.refused("unknown_instrument", "market.stats", instrument="NOTHING")
        await socket.call("market.subscribe", channel="stats", **name)
        await socket.call("market.subscribe", channel="candles", period="1m", **name)
        stats = await socket.notice("stats")
        expect(Decimal(stats["open_interest"]) > 0 and (stats["funding_rate"] is not None) == is_perpetual(venue),
               f"the stats are wrong: {stats}")
        await socket.notice("candles")
        market.tell("POST", "/market", action="price", price=str(2 * START), funding_rate="-0.0003", **name)
        await socket.notice("candles", lambda each: Decimal(each["candles"][-1]["close"]) > 1.9 * START)
        if is_perpetual(venue):
            await socket.notice("stats", lambda each: each["funding_rate"] == "-0.0003")
        for period in ("5m", "1h", "1d"):
            candles = (await socket.call("market.candles", period=period, count=3, **name))["candles"]
            expect(len(candles) <= 3 and Decimal(candles[-1]["close"]) > 1.9 * START, f"{period}: {candles}")


@scenario(is_basic=True, needs=is_perpetual)
async def margin_and_funding_are_the_exchanges(binaries, venue):
    with holding(binaries, venue) as (rig, market):
        socket = await rig.strategy("desk", "--pool orders --may-set-leverage")
        wanted = {"instrument": venue.instrument, "leverage": "7"}
        if venue.simulator == "deribit":
            await socket.refused("bad_request", "account.set_leverage", **wanted)
        else:
            for _ in range(2):
                await socket.call("account.set_leverage", **wanted)
        move(rig, START + 300)
        market.fault("funding")
        books = next(each for each in market.ask(f"/books?instrument={venue.instrument}") if Decimal(each["funding"]))
        expect(venue.simulator == "deribit" or Decimal(books["leverage"]) == 7, f"the leverage is not set: {books}")
        names = ("mark_price", "open_profit", "leverage", "initial_margin", "maintenance_margin", "funding")
        ours = {}

        def agrees():
            view = rig.get("/accounts")
            for account in view["accounts"]:
                for row in account["positions"] + account["balances"]:
                    if row.get("instrument") == venue.instrument or row.get("currency") == books["currency"]:
                        ours.update(row, funding=view["pools"][0]["positions"][0]["profit"]["funding"])
            return all(ours.get(name) and Decimal(ours[name]) == Decimal(books[name]) for name in names)
        await asyncio.to_thread(wait_for, ("the account's figures are the exchange's", ours, books), agrees)
        listed = (await socket.call("instruments"))["instruments"]
        rules = next(each for each in listed if each["name"] == venue.instrument)
        expect(rules["base_currency"] == "BTC" and rules["quote_currency"].startswith("USD")
               and rules["settlement_currency"] == books["currency"], f"its coins are wrong: {rules}")
