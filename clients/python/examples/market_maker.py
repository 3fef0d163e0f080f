"""Quotes on both sides of the mark, and leans against its position. An example, not a way to earn.

    market_maker.py [INSTRUMENT [AMOUNT]]    at the exchange of the key's first pool; by default BTC-PERPETUAL, and the
                                             least amount that the instrument takes
"""
import asyncio
import re
import sys
from decimal import Decimal

from cafnode import Client, Error, Fill, Instrument, Side, Stale, Ticker

if not re.fullmatch(r"(\w\S*( (\d+\.?\d*|\.\d+)([eE]-?\d+)?)?)?", " ".join(sys.argv[1:])):
    sys.exit("usage: market_maker.py [INSTRUMENT [AMOUNT]], as in: market_maker.py BTCUSDT 0.002")
NAME = sys.argv[1].upper() if sys.argv[1:] else "BTC-PERPETUAL"
AMOUNT = Decimal(sys.argv[2]) if sys.argv[2:] else None
if AMOUNT == 0:
    sys.exit("AMOUNT must be above 0; leave it out for the least that the instrument takes")
SPREAD, LEAN = Decimal("0.0004"), Decimal("0.00004")
SIDES: dict[Side, int] = {"buy": -1, "sell": 1}


async def quote(client: Client, instrument: Instrument, side: Side, mark: Decimal) -> None:
    amount = AMOUNT or instrument.least_amount(mark * Decimal("0.98"))  # still enough after a fall
    price = instrument.round_price(mark * (1 + SIDES[side] * SPREAD - LEAN * client.positions[NAME] / amount), side)
    orders = [each for each in client.orders.values() if each.side == side and not each.cancelling]
    if not orders:
        await client.place(NAME, side, amount, price, post_only=True)
    elif len(orders) > 1:  # as after a place that had no outcome
        await client.cancel(orders[-1].id)
    elif orders[0].price != price:
        await client.edit(orders[0].id, price=price)


async def main() -> None:
    async with Client.from_environment() as client:
        instrument = await client.instrument(NAME)
        await client.subscribe("ticker", NAME, interval_ms=1000)
        async for event in client.events():
            try:
                if isinstance(event, Ticker) and (mark := event.mark or event.last):  # spot has no mark
                    await asyncio.gather(*(quote(client, instrument, side, mark) for side in SIDES))
                elif isinstance(event, Stale):
                    await client.cancel_all()
                elif isinstance(event, Fill):
                    print(f"{event.side} {event.amount} at {event.price}; position {event.position}", flush=True)
            except Error as why:
                print(why, flush=True)


try:
    asyncio.run(main())
except Error as fault:
    sys.exit(str(fault))
except KeyboardInterrupt:
    pass
