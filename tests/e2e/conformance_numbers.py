"""Conformance: a cheap coin, whose prices have over eight places and whose amounts go to hundreds of billions."""
from decimal import Decimal

from conformance_rig import prepared, scenario, trading
from gateway_rig import eventually
from real_processes import expect, wait_for


async def buy_twice_and_restart(binaries, venue, is_cluster):
    name, amount = venue.cheap_coin
    with trading(binaries, venue, is_cluster) as (rig, market):
        listed = f"/api/v1/instruments/{name}?exchange=first"  # a contract has no value until its size is known
        wait_for("all know the instrument", lambda: all(rig.call(by, "GET", listed)[0] == 200 for by in rig.names))
        socket = await rig.strategy("buyer", f"--pool orders --max-position {2 * amount} --max-value 400000")
        await socket.call("orders.subscribe")
        await socket.call("market.subscribe", channel="book", instrument=name)
        tick = Decimal((await socket.call("instruments", name=name))["instruments"][0]["tick"])
        bid = Decimal((await socket.notice("book", lambda each: each["bids"]))["bids"][0][0])
        price = bid * Decimal("0.99") // (10 * tick) * (10 * tick) + tick  # its last place is not zero
        expect(price.normalize().as_tuple().exponent < -8, f"the price {price} is not fine")

        order = {"instrument": name, "side": "buy", "price": f"{price:f}"}
        await socket.refused("limit_value", "order.place", **order, amount=str(2 * amount))
        for turn in (1, 2):
            await socket.call("order.place", **order, id=f"buy-{turn}", amount=str(amount))
            await eventually("it rests", market.resting)
            market.fill(price, amount)
            fill = (await socket.notice("fill"))["fill"]
            told = Decimal(fill["price"]), Decimal(fill["amount"]), Decimal(fill["position"])
            expect(told == (price, amount, turn * amount), f"the fill is wrong: {fill}")
        await socket.refused("limit_position", "order.place", **order, amount=str(amount))
        await socket.call("logout")

        rig.expect_agreement(market)
        for node in rig.names:
            rig.kill(node)
        rig.start_all()
        bought = rig.get("/orders/buy-2@buyer")
        expect((Decimal(bought["average_price"]), Decimal(bought["filled"])) == (price, amount), f"it is now {bought}")
        rig.place("usual")


@scenario(is_basic=True, needs=lambda venue: venue.cheap_coin)
async def a_cheap_coin_trades_exactly(binaries, venue):
    await buy_twice_and_restart(binaries, venue, is_cluster=False)


@scenario(is_basic=True, needs=lambda venue: venue.cheap_coin)
async def a_cheap_coin_trades_exactly_in_a_pool(binaries, venue):
    await buy_twice_and_restart(binaries, venue, is_cluster=True)


@scenario(is_basic=True, needs=lambda venue: venue.cheap_coin and venue.cheap_lot)
def each_part_of_a_split_order_has_the_minimum_value(binaries, venue):
    name, price = venue.cheap_coin[0], Decimal("0.000004")
    with prepared(binaries, venue, is_cluster=True) as (rig, market):
        rig.exchange["connections"][0]["pool"]["strategy"] = "distribute"
        rig.start_all()
        listed = f"/instruments/{name}"
        wait_for("the instrument is known", lambda: rig.request("GET", listed)[0] == 200)
        least = Decimal(rig.get(listed)["value_min"]) / price
        rig.place("two", price, instrument=name, amount=str(int(2 * least)))
        market.wait_for_book((price, least), (price, least))
        rig.place("one", price, instrument=name, amount=str(int(2 * least - 1)))
        market.wait_for_book((price, least), (price, least), (price, 2 * least - 1))


@scenario(needs=lambda venue: venue.too_fine)
async def data_of_an_instrument_that_is_too_fine_is_refused_by_name(binaries, venue):
    with trading(binaries, venue) as (rig, _):
        socket = await rig.strategy("reader")
        await socket.call("instruments", name=venue.instrument)
        error = await socket.refused("unknown_instrument", "market.subscribe", channel="book",
                                     instrument=venue.too_fine)
        expect("18 decimal places" in error["message"], f"the cause is not named: {error}")
        await socket.wire.close()
