"""Quotes on both sides of the mark, and leans against its position. An example, not a way to earn.

It trades at the exchange of the key's first pool, as in: market_maker.py BTCUSDT 0.002 --stop 1
"""
import argparse
import asyncio
import contextlib
import re
import signal
import sys
from decimal import Decimal

from cafnode import Client, Error, Fill, Instrument, KeyLost, Refused, Side, Stale, Ticker


def positive(text: str) -> Decimal:
    if not re.fullmatch(r"(\d+\.?\d*|\.\d+)([eE]-?\d\d?)?", text) or not Decimal(text):
        raise argparse.ArgumentTypeError(f"{text} is not a number above 0")
    return Decimal(text)


parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("instrument", nargs="?", type=str.upper, default="BTC-PERPETUAL", help="by default %(default)s")
parser.add_argument("amount", nargs="?", type=positive, help="by default the least that the instrument takes")
parser.add_argument("--spread", type=positive, default="0.04", help="percent from the mark; by default %(default)s")
parser.add_argument("--stop", type=positive, help="keep a protective stop for the position, so many percent away")
OPTIONS = parser.parse_args()
NAME, AMOUNT = OPTIONS.instrument, OPTIONS.amount
SPREAD, LEAN = OPTIONS.spread / 100, OPTIONS.spread / 1000
SIDES: dict[Side, int] = {"buy": -1, "sell": 1}
STOP_LABEL = "maker-stop"  # other exits of the key, such as an operator's, are left alone


async def quote(client: Client, instrument: Instrument, side: Side, mark: Decimal) -> None:
    amount = AMOUNT or instrument.least_amount(mark * Decimal("0.98"))  # still enough after a fall
    price = instrument.round_price(mark * (1 + SIDES[side] * SPREAD - LEAN * client.positions[NAME] / amount), side)
    orders = [each for each in client.orders.values()
              if each.side == side and not (each.cancelling or each.trigger or each.reduce_only)]
    if not orders:
        await client.place(NAME, side, amount, price, post_only=True)
    elif len(orders) > 1:  # as after a place that had no outcome
        await client.cancel(orders[-1].id)
    elif orders[0].price != price:
        try:
            await client.edit(orders[0].id, price=price)
        except Refused as why:
            if why.reason != "order_in_doubt":
                raise
            await client.cancel(orders[0].id)  # or it would rest at its old price until the doubt is over


async def protect(client: Client, instrument: Instrument, mark: Decimal) -> None:
    """The nodes keep the stop as large as the position, and cancel it when that is closed. It outlives this program."""
    held = client.positions[NAME]
    side: Side = "sell" if held > 0 else "buy"
    if held and not any((each.instrument, each.label, each.side, each.cancelling) == (NAME, STOP_LABEL, side, False)
                        for each in client.orders.values()):
        trigger = instrument.round_price(mark * (1 - SIDES[side] * OPTIONS.stop / 100), side)
        await client.place(NAME, side, "position", trigger_price=trigger, protective=True, label=STOP_LABEL)


async def trade(client: Client, instrument: Instrument) -> None:
    async for event in client.events():
        try:
            if isinstance(event, Ticker) and (mark := event.mark or event.last):  # spot has no mark
                steps = [protect(client, instrument, mark)] if OPTIONS.stop else []
                steps += [quote(client, instrument, side, mark) for side in SIDES]
                for why_not in await asyncio.gather(*steps, return_exceptions=True):
                    if why_not:
                        raise why_not  # only now, or the next tick could repeat a step that is still under way
            elif isinstance(event, Stale):
                await client.cancel_all()
            elif isinstance(event, Fill):
                print(f"{event.side} {event.amount} at {event.price}; position {event.position}", flush=True)
        except Error as why:
            print(why, flush=True)


async def main() -> None:
    if task := asyncio.current_task():  # a clean exit hands the quotes to a copy that waits
        asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, task.cancel)
    async with Client.from_environment(wait_for_key=False) as client:
        instrument = await client.instrument(NAME)
        await client.subscribe("ticker", NAME, interval_ms=1000)  # so a copy that waits has a price at once
        while True:
            await client.wait_for_key()
            with contextlib.suppress(KeyLost):
                await trade(client, instrument)


try:
    asyncio.run(main())
except Error as fault:
    sys.exit(str(fault))
except (KeyboardInterrupt, asyncio.CancelledError):
    pass
