"""Conformance: logins, orders and the rules that refuse them."""
from concurrent.futures import ThreadPoolExecutor
from decimal import Decimal

from conformance_rig import FAR, prepared, reason_of, scenario, trading
from real_processes import expect, wait_for

CANCEL_RESERVE = 480  # of Binance's credits at the default rate; orders cannot use them


@scenario(is_basic=True)
def an_order_is_placed_edited_filled_and_cancelled(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        lot = venue.lot
        expect(rig.place("a", lots=4)["state"] == "open", "the answer shows the order open")
        rig.place("a", lots=4)
        market.wait_for_book((FAR, 4 * lot))
        rig.edit("a", price=FAR + 1)
        market.wait_for_book((FAR + 1, 4 * lot))
        market.fill(FAR + 1, lot)
        rig.wait_for_order("a", "open", 1)
        rig.edit("a", amount=3 * lot)  # the new total includes the fill
        market.wait_for_book((FAR + 1, 2 * lot))
        rig.cancel("a")
        rig.wait_for_order("a", "cancelled", 1)
        rig.cancel("a")
        for number in range(3):
            rig.place(f"b{number}", FAR - number)
        status, answer = rig.request("DELETE", "/orders?all=true")
        expect(status == 200 and answer["matched"] == 3 and not market.book(), f"cancel all left orders: {answer}")
        rig.expect_placed(4)


@scenario(is_basic=True)
def a_wrong_key_is_told_and_not_tried_again_at_once(binaries, venue):
    with prepared(binaries, venue) as (rig, market):
        rig.exchange["auth"]["client_secret"]["name"] = "CONFORMANCE_WRONG_SECRET"
        rig.start()
        refusal = wait_for("the refusal is an event", lambda: rig.events("refused"))[0]
        expect(refusal["cause"] and refusal["fields"]["retry_in_ms"] >= 10_000, f"the key does not rest: {refusal}")
        answer = rig.request("POST", "/orders", rig.order_body("a"))[1]
        expect(reason_of(answer) == "not_live", f"an order is not refused: {answer}")
        logins = market.log("authenticated")
        if venue.has_listen_key:  # it takes no secret, so its stream may open before the refusal comes
            logins = [each for each in logins if "client_id" in each or not each["ok"]]
        tries = (0,) if venue.has_listen_key else (1, 2)  # with a listen key no socket logs in
        expect(len(logins) in tries and not any(each["ok"] for each in logins), f"one try a socket, not {logins}")
        expect("not-the-secret" not in rig.log("tokyo-1"), "the secret is in the log")


@scenario(is_basic=True)
def market_and_ioc_orders_never_rest(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        rig.place("buy", price=None, lots=2)
        rig.wait_for_order("buy", "filled", 2)
        wait_for("it has an average price", lambda: rig.get("/orders/buy")["average_price"] != "0")
        rig.place("sell", price=None, side="sell")
        rig.wait_for_order("sell", "filled", 1)
        rig.place("near", rig.crossing_price(), tif="immediate_or_cancel")
        rig.wait_for_order("near", "filled", 1)
        rig.place("far", tif="immediate_or_cancel")
        rig.wait_for_order("far", "cancelled")
        expect(not market.book(), "an order rests")
        rig.expect_placed(4)


@scenario(is_basic=True)
def a_crossing_post_only_is_refused(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        rig.refused("would_cross", "a", rig.crossing_price(), post_only=True)
        expect(not market.book() and not market.log("order_filled"), "it rests, or has traded")
        rig.place("b", post_only=True)
        market.wait_for_book((FAR, venue.lot))
        rig.expect_placed(1 if venue.refuses_crossing_post_only else 2)


@scenario(is_basic=True)
def instrument_rules_refuse_before_sending(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        listed = f"/instruments/{venue.instrument}?exchange=first"
        wait_for("the instruments are read", lambda: rig.request("GET", listed)[0] == 200)
        refusals = [rig.refused("off_tick", "tick", f"{FAR}.00001"),
                    rig.refused("bad_amount", "lot", amount=str(venue.off_lot or venue.lot + Decimal("0.00000001"))),
                    rig.refused("unknown_instrument", "name", instrument="NOSUCH")]
        rig.refused("bad_amount", "huge", amount="1e17")
        if venue.cheap_lot:
            instrument, amount = venue.cheap_lot
            refusals.append(rig.refused("bad_amount", "value", instrument=instrument, amount=str(amount)))
        if venue.has_day_orders:
            rig.place("day", tif="good_til_day")
        else:
            refusals.append(rig.refused("bad_request", "day", tif="good_til_day"))
        expect(all(each["details"]["sent"] == "no" for each in refusals) and not market.log("order_rejected"),
               f"the exchange was asked: {refusals}")
        rig.expect_placed(int(venue.has_day_orders))


@scenario()
def a_burst_stays_within_the_rate_limit_and_every_cancel_is_taken(binaries, venue):
    with trading(binaries, venue) as (rig, market), ThreadPoolExecutor(60) as threads:
        rig.place("first")

        def credits():
            return rig.request("GET", "/connections")[1]["connections"][0]["orders"]["matching_left"]
        if venue.has_budget_for_60:  # a new node has no credits, and the first order has taken the first one
            wait_for("the node has saved credits for the burst", lambda: credits() >= CANCEL_RESERVE + 60)
        answers = list(threads.map(lambda number: rig.request("POST", "/orders", rig.order_body(f"o{number}")),
                                   range(60)))
        taken = [f"o{number}" for number, (status, _) in enumerate(answers) if status in (200, 202)]
        reasons = {reason_of(answer) for status, answer in answers if status not in (200, 202)}
        expect(taken and bool(reasons) != venue.has_budget_for_60 and reasons <= {"over_budget", "too_many_requests"},
               f"{taken} and {reasons}")
        while len(taken) < 30:
            taken.append(f"more{len(taken)}")
            rig.place(taken[-1])
        list(threads.map(rig.cancel, ["first", *taken]))
        market.wait_for_book()
        rig.expect_placed(1 + len(taken))
        expect(not (over := market.log("too_many_requests")), f"the exchange's limit was passed: {over}")


@scenario(is_basic=True, needs=lambda venue: venue.has_positions)
def positions_match_and_funding_is_no_fill(binaries, venue):
    with trading(binaries, venue, **venue.funding) as (rig, market):
        rig.place("long", price=None, lots=3)
        rig.place("less", price=None, side="sell")
        rig.wait_for_order("less", "filled", 1)
        if venue.funding:
            wait_for("funding is paid twice", lambda: len(market.log("funding_paid")) >= 2)
        market.fault("close", params={"how": "rst"})  # positions are compared after a reconnect

        def agrees():
            rows[:] = rig.get("/positions")["positions"]
            return [(each["instrument"], Decimal(each["exchange"] or 0)) for each in rows] == [
                (venue.instrument, 2 * venue.lot)]
        rows = []
        wait_for(("the position is read", rows), agrees)
        expect(not rig.events("others_traded"), "funding was taken for a trade")


@scenario(needs=lambda venue: venue.liquidation)
def a_liquidation_is_a_warning_and_explains_the_position(binaries, venue):
    with trading(binaries, venue) as (rig, market):
        rig.place("long", price=None, lots=3)
        rig.wait_for_order("long", "filled", 3)
        order = wait_for("its average price is known", lambda: [
            each for each in rig.get("/orders?all=1")["orders"] if Decimal(each["average_price"]) > 0])[0]
        # Deribit gives a market order the price of its band.
        expect(Decimal(order["price"]) == 0 or venue.simulator == "deribit", f"a market order has a price: {order}")
        wait_for("the position is compared", lambda: rig.get("/positions")["positions"][0]["agree"])
        market.fault(**venue.liquidation)
        wait_for("the liquidation is named", lambda: "liquidation" in str(rig.events("upkeep_failed")))
        market.fault("close", params={"how": "rst"})  # positions are compared after a reconnect
        wait_for("it explains the position", lambda: rig.events("others_traded"))
        row = rig.get("/positions")["positions"][0]
        expect((Decimal(row["exchange"]), Decimal(row["beside"])) == (0, -3 * venue.lot), str(row))


@scenario(needs=lambda venue: venue.hedge_mode)
def hedge_mode_is_refused(binaries, venue):
    with prepared(binaries, venue) as (rig, market):
        market.fault(**venue.hedge_mode)
        rig.allowed_alarms = ("order_alarm",)
        rig.start()
        wait_for("the connection has come to a verdict",
                 lambda: rig.events("refused") or rig.connection("orders")["phase"] == "live")
        status, answer = rig.request("POST", "/orders", rig.order_body("a"))
        expect(status >= 400, f"an order is taken: {answer}")
        expect("hedge" in f"{answer} {rig.events('refused')}".lower(), f"nothing names the mode: {answer}")
        rig.expect_placed(0)
