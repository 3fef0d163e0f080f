#!/usr/bin/env python3
"""Three real nodes whose pool trades on Deribit and hedges on another exchange. The exchanges' logs are the judges."""
import contextlib
import json
import re
import time
import urllib.request
from decimal import Decimal

from conformance_rig import FAR, Rig, Simulator, exchange_entry, prepared
from conformance_venues import VENUES
from master import ends_with, says
from real_cluster import ALL, TOKYO
from real_processes import check, expect, wait_for

# The nodes dial from one address here, which a cluster's never do.
SETTINGS = {"okx-swap": {"address_dials_max": 0}}


@contextlib.contextmanager
def hedged(binaries, row="bybit-linear", source="deribit", source_settings=None, **settings):
    """The nodes do not run yet. `settings` are of the second exchange."""
    settings.update(SETTINGS.get(row, {}))
    first, second = VENUES[source], VENUES[row]
    with (Simulator(binaries, first, source_settings or {}) as market, Simulator(binaries, second, settings) as other,
          Rig(binaries, first, market, True) as rig):
        rig.rules = rig.exchange["connections"][0]["pool"]
        rig.rules["hedges"] = [{"instrument": first.instrument, "to_pool": "hedger", "to_instrument": second.instrument,
                                "size": f"amount / price / {second.contract}"}]
        rig.config["exchanges"].append(exchange_entry("second", second, other, [
            {"name": "hedger", "account": "main", "count": 1, "pool": {"lost_after": "2s", "rebalance": False}}]))
        yield rig, market, other


def start_trading(rig):
    """A bid of 10,000 USD rests at 50,000, so 50 USD of it are 0.001 BTC."""
    rig.start_all()
    says(rig, TOKYO, "pool show hedger", "1 healthy")
    wait_for("the log has the rule", lambda: balances(rig))
    rig.place("bid", lots=1000)


def balances(rig):
    return rig.get("/pools/orders", rig.by)["hedges"]


def wait_for_balance(rig, **wanted):
    def agrees():
        seen[:] = balances(rig)
        return seen and wanted.items() <= seen[-1].items()
    seen = []
    wait_for((wanted, seen), agrees)


def fill(market, amount):
    """Also if the bid is being placed again."""
    wait_for("the bid rests", lambda: len(market.resting()) == 1)
    market.fill(FAR, amount)


def expect_sold(other, *amounts):
    placed = [(each["side"], Decimal(str(each["amount"]))) for each in other.log("order_placed")]
    expect(placed == [("sell", Decimal(each)) for each in amounts], f"the second exchange took {placed}")


def push(rig):
    rig.ctl(f"config apply --cluster {rig.write('all.yaml', {**rig.config, 'gateway': {}})}")


def once_through_a_takeover(binaries, row, contracts_per_coin):
    def amount(coins):
        return f"{(Decimal(coins) * contracts_per_coin).normalize():f}"

    with hedged(binaries, row) as (rig, market, other):
        start_trading(rig)
        fill(market, 500)
        wait_for_balance(rig, hedged=amount("-0.01"), owed="0", open="0", fills=1)
        executor = rig.get("/pools/hedger")["connections"][0]["node"]
        rig.by = next(name for name in ALL if name != executor)
        other.fault("delay", params={"ms": 5000})  # the order is carried out, and its node does not hear of that
        fill(market, 1000)
        wait_for("the second hedge is at the exchange", lambda: len(other.log("order_placed")) == 2)
        expect(balances(rig)[0]["open"] == amount("-0.02"), f"its outcome is known: {balances(rig)}")
        rig.kill(executor)
        other.heal()
        fill(market, 1500)
        wait_for_balance(rig, hedged=amount("-0.06"), owed="0", open="0", fills=3, waits_for="")
        expect_sold(other, amount("0.01"), amount("0.02"), amount("0.03"))
        rig.start(executor)
        says(rig, executor, "pool show orders", "HEDGED IN", f"hedger {VENUES[row].instrument}", amount("-0.06"))


def a_killed_executor_hedges_once(binaries, _):
    once_through_a_takeover(binaries, "bybit-linear", 1)


def also_in_contracts_at_okx(binaries, _):
    once_through_a_takeover(binaries, "okx-swap", 100)


def also_at_binance(binaries, _):
    once_through_a_takeover(binaries, "binance", 1)


def nothing_owed_is_lost(binaries, _):
    with hedged(binaries) as (rig, market, other):
        start_trading(rig)
        fill(market, 30)
        wait_for_balance(rig, owed="-0.0006", orders=0, waits_for="")
        fill(market, 30)
        wait_for_balance(rig, owed="-0.0002", hedged="-0.001")
        metric = r'caf_node_pool_hedge_amount\{.*to="hedger/BTCUSDT",state="owed"\} (.*)'
        shown = re.findall(metric, rig.call(TOKYO, "GET", "/metrics")[1])
        expect([float(each) for each in shown] == [-0.0002], f"the metrics have a remainder of {shown}")

        rig.ctl("halt --pool hedger --reason test")
        fill(market, 100)
        says(rig, TOKYO, "status", "waits to sell 0.0022 BTCUSDT in hedger: pool hedger is halted")
        expect(len(rig.events("cover_failed")) == 1, "the alarm is raised once")
        other.fault("reject_next", count=2, params={"code": 110007})
        rig.ctl("resume --pool hedger")
        wait_for_balance(rig, owed="-0.0002", hedged="-0.003", orders=4, stuck=False)

        rig.rules["hedges"][0]["size"] = "amount * 2 / price"
        push(rig)
        wait_for("the new rule has the remainder", lambda: [each["owed"] for each in balances(rig)] == ["-0.0002"])
        fill(market, 20)
        wait_for_balance(rig, size="amount * 2 / price", owed="0", hedged="-0.001")

        rig.ctl("halt --pool hedger")
        fill(market, 100)
        wait_for_balance(rig, owed="-0.004")
        del rig.rules["hedges"]
        push(rig)
        wait_for_balance(rig, owed="-0.004", removed=True)
        rig.ctl("resume --pool hedger")
        wait_for("the removed rule has finished", lambda: not balances(rig))
        expect_sold(other, "0.001", "0.002", "0.001", "0.004")


def a_wrong_size_is_never_placed(binaries, _):
    with hedged(binaries) as (rig, market, other):
        rig.rules["hedges"][0]["size"] = "amount"
        start_trading(rig)
        fill(market, 100)
        says(rig, TOKYO, "status", "waits to sell 100 BTCUSDT in hedger", "`size` needs `/ price`")
        rig.rules["hedges"][0]["size"] = "amount / price"
        push(rig)
        fill(market, 50)
        wait_for_balance(rig, hedged="-0.001")
        rule = rig.rules["hedges"][0]
        for slip, words in (({"size": "amount"}, "needs `/ price`"), ({"to_instrument": "BTCUSTD"}, "does not list")):
            rig.rules["hedges"][0] = {**rule, **slip}
            wrong = rig.write("wrong.yaml", {**rig.config, "gateway": {}})
            code, said = rig.ask(TOKYO, "config", "apply", "--cluster", wrong)
            expect(code != 0 and words in " ".join(said.split()), f"a push of a wrong rule is refused: {said}")
        deadline = time.monotonic() + 150  # a removed rule has a minute
        while len(balances(rig)) > 1 and time.monotonic() < deadline:
            time.sleep(1)
        says(rig, TOKYO, "status", "By the new size `amount / price`", "left to you to sell 0.002 BTCUSDT in hedger")
        expect_sold(other, "0.001")


def an_option_is_compared_with_its_inverse_hedge(binaries, _):
    with prepared(binaries, VENUES["deribit"], is_cluster=True) as (rig, market):
        listing = f"http://127.0.0.1:{market.port}/api/v2/public/get_instruments?currency=BTC&kind=option"
        with urllib.request.urlopen(listing) as answer:
            option = json.load(answer)["result"][0]["instrument_name"]
        rig.exchange["connections"][0]["pool"]["hedges"] = [
            {"instrument": option, "to_pool": "orders", "to_instrument": "BTC-PERPETUAL", "size": "amount * 1200000"}]
        rig.start_all()
        market.tell("POST", "/market", action="price", instrument="BTC-PERPETUAL", price="60000", liquidity="1000000")
        rig.insist("POST", "/orders", {"id": "call", "connection": "orders", "instrument": option, "side": "buy",
                                       "amount": "0.1", "price": "0.0005"})
        time.sleep(3)  # nothing shows when a node has the mark price, for which this hedge does not wait
        market.tell("POST", "/market", action="fill", order_id=market.ask("/orders")[0]["order_id"], amount="0.1")
        says(rig, TOKYO, "status", "`size` is wrong")
        expect(len(market.log("order_placed")) == 1, "a hedge of twenty times the coin was placed")


def a_hedge_is_cut_to_the_exchange_and_waits_at_a_limit(binaries, _):
    with hedged(binaries, market_lots_max=4) as (rig, market, other):
        start_trading(rig)
        rig.ctl("limit set --pool hedger --max-position 0.007 --collar 2")
        fill(market, 500)
        wait_for_balance(rig, hedged="-0.007", owed="-0.003", open="0")
        says(rig, TOKYO, "status", "waits to sell 0.003 BTCUSDT in hedger", "pool hedger allows 0.007")
        rig.ctl("limit set --pool hedger --max-position 1")
        wait_for_balance(rig, hedged="-0.01", owed="0", stuck=False)
        expect_sold(other, "0.004", "0.003", "0.003")


def a_spot_fill_is_hedged_after_its_fee(binaries, _):
    with hedged(binaries, "binance", "bybit-spot", {"spot_fee_in_base": True}) as (rig, market, other):
        rig.rules["hedges"][0]["size"] = "amount"
        start_trading(rig)
        fill(market, 1)
        wait_for_balance(rig, hedged="-0.999", owed="0", open="0", fills=1)
        expect_sold(other, "0.999")


def a_limit_needs_the_name_at_its_own_exchange(binaries, _):
    with hedged(binaries) as (rig, _market, _other):
        start_trading(rig)
        limit = "--instrument BTCUSDT --max-position 1"
        owner = rig.get("/pools/orders")["connections"][0]["node"]
        ends_with(rig, owner, f"limit set --pool hedger {limit}", 0)
        ends_with(rig, owner, "key create maker --pool orders", 0)
        for scope in ("--pool orders", "--key maker"):
            ends_with(rig, owner, f"limit set {scope} {limit}", 5, "no exchange lists BTCUSDT for orders")


if __name__ == "__main__":
    check("hedges", [a_killed_executor_hedges_once, also_in_contracts_at_okx, also_at_binance, nothing_owed_is_lost,
                     a_wrong_size_is_never_placed, a_hedge_is_cut_to_the_exchange_and_waits_at_a_limit,
                     a_spot_fill_is_hedged_after_its_fee,
                     an_option_is_compared_with_its_inverse_hedge,
                     a_limit_needs_the_name_at_its_own_exchange])
