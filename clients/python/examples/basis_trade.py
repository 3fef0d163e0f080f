"""Holds one coin short where its funding is higher, and long where it is lower. An example, not a way to earn.

    basis_trade.py bybit:usdt:BTCPERP okx:swaps:BTC-USD-SWAP 0.01

Each leg gets a pair of exits, and the stop-loss of one leg lies where the take-profit of the other does. So a large
move closes both legs, even if this program is dead. While it runs, it closes a leg whose other leg is gone. A second
run takes over the legs of the first, with their sizes and exits. It takes both exchanges to pay funding at the same
interval.
"""
import argparse
import asyncio
import contextlib
import re
import sys
from dataclasses import dataclass
from decimal import Decimal

from cafnode import Account, Client, Error, Fill, Instrument, Order, PositionChanged, Refused, Side, Ticker, Unknown

USUAL_FUNDING_MS = 8 * 3_600_000
MARK_SECONDS = 15
SETTLE_SECONDS = 60


@dataclass
class Leg:
    client: Client
    pool: str
    rules: Instrument
    funding_rate: Decimal  # for eight hours
    mark: Decimal

    @property
    def held(self) -> Decimal:
        return self.client.position(self.rules.name, self.pool)

    @property
    def closing_side(self) -> Side:
        return "sell" if self.held > 0 else "buy"

    @property
    def exits(self) -> list[Order]:
        return [each for each in self.client.orders.values() if each.protective and not each.cancelling
                and (each.pool, each.instrument) == (self.pool, self.rules.name)]

    def amount_of(self, coins: Decimal) -> Decimal:
        """An exchange counts coins, contracts or dollars."""
        exact = coins * (self.mark if self.rules.inverse else 1) / (self.rules.unit_size or 1)
        step = self.rules.amount_step or exact
        amount = round(exact / step) * step
        if amount < self.rules.least_amount(self.mark) or abs(amount - exact) > exact / 20:
            raise Refused("bad_amount", f"{self.rules.name} takes no order of about {coins} {self.rules.base_currency}")
        return amount

    async def protect(self, distance: Decimal) -> None:
        """The nodes keep the exits as large as the position."""
        side, old = self.closing_side, self.exits
        if [each.side for each in old] == [side] * 2:
            return
        away = (self.mark * distance).copy_sign(self.held)
        await self.client.place_exits(self.rules.name, side, "position", pool=self.pool,
                                      stop_loss=self.rules.round_price(self.mark - away, side),
                                      take_profit=self.rules.round_price(self.mark + away, side))
        await self.cancel(old)

    async def close(self) -> None:
        """The exits go last, and stay if the position does."""
        try:
            if self.held:
                await self.client.place(self.rules.name, self.closing_side, abs(self.held), type="market",
                                        reduce_only=True, pool=self.pool)
        except Error as why:  # its own exit may have been quicker
            print(f"{self.pool}: {why}", flush=True)
        if not self.held:
            await self.cancel(self.exits)

    async def cancel(self, orders: list[Order]) -> None:
        for each in orders:
            with contextlib.suppress(Refused):  # it has ended meanwhile
                await self.client.cancel(each.id)


async def read_leg(client: Client, exchange: str, pool: str, name: str) -> Leg:
    if client.exchanges.get(pool) != exchange:
        known = ", ".join(f"{at}:{each}" for each, at in client.exchanges.items())
        raise Refused("bad_request", f"the key has no pool {pool} at {exchange}; it has {known}")
    rules, stats = await client.instrument(name, exchange), await client.stats(name, exchange)
    if stats.funding_rate is None:
        raise Refused("bad_request", f"{name} has no funding: name a perpetual")
    rate = stats.funding_rate * USUAL_FUNDING_MS / (stats.funding_interval_ms or USUAL_FUNDING_MS)
    await client.subscribe("ticker", name, exchange=exchange)
    with contextlib.suppress(TimeoutError):
        async with asyncio.timeout(MARK_SECONDS):
            async for event in client.events():
                if isinstance(event, Ticker) and event.mark:
                    await client.unsubscribe("ticker", name)
                    return Leg(client, pool, rules, rate, event.mark)
    raise Refused("stale_mark", f"{exchange} sends no mark price of {name}")


async def settle(client: Client, order_id: str) -> None:
    """An order without an answer may still trade. Once it is over, the position is known."""
    for _ in range(SETTLE_SECONDS):
        with contextlib.suppress(Error):
            with contextlib.suppress(Refused):  # it is filled
                if await client.cancel(order_id) is None:
                    return
            if order_id not in client.orders and not (await client.order(order_id)).is_open:
                return
        await asyncio.sleep(1)


async def enter(client: Client, long: Leg, short: Leg, coins: Decimal, distance: Decimal) -> None:
    orders: list[tuple[Leg, Side, Decimal]] = [(long, "buy", long.amount_of(coins)),
                                               (short, "sell", short.amount_of(coins))]
    try:
        for leg, side, amount in orders:
            entry = await client.place(leg.rules.name, side, amount, type="market", pool=leg.pool)
            async with asyncio.timeout(MARK_SECONDS):  # some exchanges answer before they tell the fills
                while abs(leg.held) < amount:
                    await anext(client.events())
            leg.mark = (await client.order(entry.id)).average_price or leg.mark  # the market may have moved since
            await leg.protect(distance)
    except (Error, TimeoutError) as why:
        if isinstance(why, Unknown) and why.id:
            await settle(client, why.id)
        await asyncio.gather(long.close(), short.close())
        raise Error("other", f"a leg has failed, so the other was to be closed; check the positions: {why!r}") from why


async def main(options: argparse.Namespace) -> None:
    if options.stop >= 100:
        raise ValueError("--stop has to be below 100")
    async with Client.from_environment() as client:
        legs = [await read_leg(client, *each) for each in options.leg]
        long, short = sorted(legs, key=lambda leg: leg.funding_rate)
        if long.rules.base_currency != short.rules.base_currency or long.pool == short.pool:
            raise Refused("bad_request", "the legs have to be in one coin, and in two pools")
        if long.held * short.held > 0:
            raise Refused("bad_request", "the key holds both legs on one side, which is no hedge: close them first")
        if not long.held and not short.held:
            await enter(client, long, short, options.coins, options.stop / 100)
        for leg in legs:
            if leg.held:
                await leg.protect(options.stop / 100)
                print(f"{leg.pool} holds {leg.held} {leg.rules.name}; funding rate {leg.funding_rate:f}", flush=True)
        await client.subscribe_account()
        async for event in client.events():
            if isinstance(event, Account) and event.profit.net is not None:
                print(f"profit {event.profit.net:.4f} {event.currency}", flush=True)
            if isinstance(event, PositionChanged) and not event.certain and any(
                    (leg.pool, leg.rules.name) == (event.pool, event.instrument) for leg in legs):
                await asyncio.gather(long.close(), short.close())
                raise Error("other", f"a {event.cause} in {event.pool} has ended the trade: check both positions, "
                            "and correct them with `cafctl position set`")
            if isinstance(event, (Account, Fill)) and not (long.held and short.held):
                await asyncio.gather(long.close(), short.close())
                if not long.held and not short.held:
                    break
        print("both legs are closed", flush=True)


def leg_name(text: str) -> list[str]:
    if not re.fullmatch(r"[^:]+:[^:]+:[^:]+", text):
        raise argparse.ArgumentTypeError(f"{text} is not EXCHANGE:POOL:INSTRUMENT")
    return text.split(":")


def positive(text: str) -> Decimal:
    if not re.fullmatch(r"\d*\.?\d+", text) or not Decimal(text):
        raise argparse.ArgumentTypeError(f"{text} is not a number above 0")
    return Decimal(text)


parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
parser.add_argument("leg", nargs=2, type=leg_name, help="EXCHANGE:POOL:INSTRUMENT")
parser.add_argument("coins", type=positive, help="the size of each leg, in the base coin")
parser.add_argument("--stop", type=positive, default="2", help="percent from the mark to the exits; by default 2")
try:
    asyncio.run(main(parser.parse_args()))
except (Error, ValueError) as fault:
    sys.exit(str(fault))
except KeyboardInterrupt:
    pass
