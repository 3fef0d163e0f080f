#!/usr/bin/env python3
"""The native API on a single node: every method against its description, keys, limits, leases, bad input and TLS."""
import asyncio
import contextlib
import json
import os
import re
import ssl
import subprocess
import sys
import time

import websockets

from gateway_rig import BTC, DOCUMENT, METHODS, Nodes, Socket, check_async, eventually, signed, trading_nodes
from master import ends_with, says
from real_cluster import ROOT, TOKYO
from real_processes import exchange, expect, failed

import cafnode

BUY = {"instrument": BTC, "side": "buy", "amount": 10, "price": 50_000}


async def every_method_is_as_described(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        bot = await Socket.open(nodes.url(), "bot", nodes.key("bot"), lease_ms=30_000)
        expect(await bot.call("rpc.discover") == DOCUMENT, "the node serves the document")
        expect((await bot.call("orders.subscribe"))["orders"] == [], "the snapshot is empty")
        first = await bot.place("a", "50000.5", label="<mine>")
        expect((await bot.place("a", "50000.5", label="<mine>"))["order_id"] == first["order_id"], "one ID, one order")
        await bot.refused("id_taken", "order.place", **BUY, id="a")
        expect((await bot.call("order.edit", id="a", price=50_001, amount=30))["order"]["price"] == "50001", "edited")
        nodes.tell_exchange("/market", action="fill", order_id=nodes.book()[0]["order_id"], amount=10)
        fill = (await bot.notice("fill"))["fill"]
        expect((fill["id"], fill["price"], fill["position"]) == ("a", "50001", "10"), f"the fill is {fill}")
        expect((await bot.call("fills"))["fills"] == [fill], "it is listed")
        expect((await bot.call("order.get", id="a"))["order"]["label"] == "<mine>", "the label is kept")
        taken = await bot.place("b", None, 20, "sell", type="market")
        expect(taken["status"] == "filled" and taken["average_price"], f"a market order fills: {taken}")
        await bot.notice("fill", lambda each: each["fill"]["position"] == "-10")
        expect([each["size"] for each in (await bot.call("positions"))["positions"]] == ["-10"], "the key is short")
        expect([each["size"] for each in (await bot.call("account.positions"))["positions"] if each["size"] != "0"]
               == ["-10"], "and so is the account")
        expect("BTC" in {each["currency"] for each in (await bot.call("account.balances"))["balances"]}, "balances")
        expect((await bot.call("instruments", name=BTC))["instruments"][0]["tick"] == "0.5", "instruments")
        expect((await bot.call("instruments", kind="future"))["instruments"], "a kind selects")
        expect("future" in (await bot.refused("bad_request", "instruments", kind="perp"))["message"], "the kinds")
        expect((await bot.call("order.cancel", id="a"))["order"]["status"] == "cancelled", "cancelled")
        batch = await bot.exchange(json.dumps([
            {"jsonrpc": "2.0", "id": each, "method": "order.place", "params": {**BUY, "price": price}}
            for each, price in enumerate((49_000, "49000.1", 49_001))]))
        expect([each["id"] for each in batch] == [0, 1, 2] and batch[1]["error"]["data"]["reason"] == "off_tick"
               and len(nodes.book()) == 2, f"each request of a batch has its own outcome: {batch}")
        expect((await bot.call("order.cancel_all"))["matched"] == 2 and not nodes.book(), "all are cancelled")
        await eventually("the position is set", lambda: nodes.ask(
            TOKYO, "position", "set", BTC, "-30", "--key", "bot", "--reason", "a test")[0] == 0)
        expect((await bot.notice("position"))["size"] == "-30", "the strategy is told")
        expect((await bot.call("market.stats", instrument=BTC))["funding_rate"], "a perpetual has funding")
        expect((await bot.call("market.candles", instrument=BTC, count=1))["candles"], "and a candle")
        expect((await bot.call("account.summary"))["keys"][0]["positions"][0]["size"] == "-30", "the summary")
        await bot.call("account.subscribe")
        await bot.notice("account")
        for channel in ("ticker", "book", "trades", "stats", "candles"):
            await bot.call("market.subscribe", channel=channel, instrument=BTC)
            await bot.notice(channel)
        expect((await bot.call("market.unsubscribe", channel="book", instrument=BTC))["was_subscribed"], "it was")
        await bot.call("status.subscribe", budget=True)
        expect((await bot.notice("halt"))["mode"] == "none" and (await bot.notice("budget"))["complete"], "the status")
        nodes.tell_exchange("/kill", target="all")
        await bot.notice("stale")
        await bot.call("lease.moved")
        expect(not (await bot.call("lease.renew"))["is_new"], "a move does not end the lease")
        await bot.call("logout")
        silent = await Socket.open(nodes.url(), "silent", nodes.key("silent"), lease_ms=500)
        await silent.notice("lease_ended")
        missing = {*METHODS, *DOCUMENT["x-notifications"]} - Socket.seen
        missing -= {"early_order", "early_fill"}  # they need a pool: see direct_pool.py
        missing -= {"state.save", "state.load", "lease_granted"}  # see exclusive_keys.py
        missing -= {"program.offer", "program.exited", "program_start", "program_stop"}  # see programs.py
        missing -= {"gateways"}  # it needs a cluster: see strategy_ways.py
        missing -= {"account.set_leverage"}  # Deribit has no leverage: see strategy_stops.py
        missing -= {"history.fills", "history.orders", "history.changes", "history.days"}  # see history.py
        expect(not missing, f"described, and not tested: {missing}")


async def keys_keep_strategies_apart(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        secrets = {name: nodes.key(name, flags) for name, flags in (("a", ""), ("b", ""), ("audit", "--read-only"))}
        a, b, audit = [await Socket.open(nodes.url(), *each, lease_ms=30_000) for each in secrets.items()]
        await audit.call("orders.subscribe")
        await a.place("mine")
        for method, more in (("order.edit", {"price": 1}), ("order.get", {}), ("order.cancel", {})):
            await b.refused("not_found", method, id="mine", **more)
        await b.refused("bad_request", "order.cancel", id="mine@a")
        expect((await b.call("order.cancel_all"))["matched"] == 0 and len(nodes.book()) == 1, "it stays")
        expect((await b.call("orders.subscribe"))["orders"] == [], "and is not shown to the other")
        expect([len(nodes.ctl(f"order ls --key {each}")["orders"]) for each in "ab"] == [1, 0], "listed by key")
        await audit.notice("order", lambda each: each["order"]["key"] == "a")
        await audit.refused("not_permitted", "order.place", **BUY)
        await a.refused("not_permitted", "order.place", **BUY, pool="other")
        shown = "".join(nodes.ask(TOKYO, *line.split())[1] for line in ("key ls -o json", "event ls", "config show"))
        expect(not any(each in shown + nodes.log(TOKYO) for each in (*secrets.values(), "sim-secret")), "no secret")
        nodes.ctl("key revoke a")
        expect((await a.closed())[0] == 4001, "a revoked key's socket is closed")
        await eventually("its order is cancelled", lambda: not nodes.book())
        stranger = await Socket.open(nodes.url())
        await stranger.refused("not_logged_in", "order.place", **BUY)
        await stranger.refused("wrong_credentials", "login", **signed("a", secrets["a"]))
        await stranger.refused("wrong_credentials", "login", **signed("b", secrets["a"]))
        old = await stranger.refused("wrong_credentials", "login", **signed("b", secrets["b"], 1_000_000_000_000))
        expect("clock" in old["message"], f"an old signature is told apart: {old}")


async def limits_stop_orders_and_edits(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        secret = nodes.key("bot", "--max-amount 100 --max-position 150 --collar 20")
        bot = await Socket.open(nodes.url(), "bot", secret, lease_ms=30_000)
        await bot.place("a", amount=100)
        await bot.refused("limit_amount", "order.place", **BUY | {"amount": 10_000_000})
        await bot.refused("limit_amount", "order.edit", id="a", amount=110)
        await bot.refused("limit_position", "order.place", **BUY | {"amount": 60})
        await bot.refused("limit_collar", "order.place", **BUY | {"price": 40_000})
        await bot.refused("limit_collar", "order.edit", id="a", price=40_000)
        for limit in ("amount", "position", "rate"):
            ends_with(nodes, TOKYO, f"limit set --key bot --max-{limit} 0", 1, "write off")
        ends_with(nodes, TOKYO, "key create slip --lease 5000", 2, "unit")
        await bot.refused("unknown_instrument", "order.cancel_all", instrument="BTC-PERP")
        ends_with(nodes, TOKYO, "limit set --key bot --collar off --max-rate off", 0, "150")
        name = (await bot.call("order.edit", id="a", price=40_000))["order"]["order_id"]
        ends_with(nodes, TOKYO, f"order show {name}", 0, "a@bot")
        ends_with(nodes, TOKYO, f"order cancel {(await bot.place('b'))['order_id']}", 0)
        says(nodes, TOKYO, "event tail --kind limits_changed", "collar off")
        nodes.ctl("limit set --pool quotes --max-value 40")
        await bot.refused("limit_value", "order.place", **BUY | {"amount": 50})
        nodes.key("other")
        for query, wanted in (("", ["bot", "other", "quotes"]), ("key=BOT", ["bot"]), ("pool=quotes", ["quotes"]),
                              ("key=other&pool=quotes", ["other", "quotes"]), ("key=none", []), ("uncertain=true", [])):
            listed = json.loads(nodes.call(TOKYO, "GET", f"/api/v1/strategies?{query}")[1])
            expect([each["name"] for each in listed["keys"] + listed["pools"]] == wanted, f"?{query} lists {listed}")
        for key, open_orders in (("bot", 1), ("other", 0)):
            expect(nodes.ctl(f"key show {key}")["open_orders"] == open_orders, f"{key} counts its own orders")
        shown = nodes.ask(TOKYO, *"limit set --key other --max-rate 7".split())[1]
        expect(re.search(r"key other .* 7", shown) and "key bot" not in shown, f"limit set shows its own key: {shown}")
        ends_with(nodes, TOKYO, f"order place quotes buy 50 {BTC} --price 50000", 1, "allows 40")
        nodes.ctl("limit set --key bot --max-rate 1")
        outcomes = [await bot.ask("order.edit", {"id": "a", "amount": 40, "price": 50_001 + each}) for each in range(4)]
        expect("limit_rate" in [each.get("error", {}).get("data", {}).get("reason") for each in outcomes], "the rate")
        await bot.call("order.cancel", id="a")
        expect(not nodes.book(), "a cancel passes")


async def a_halt_outlives_a_restart(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        secret = nodes.key("bot")
        bot = await Socket.open(nodes.url(), "bot", secret, lease_ms=30_000)
        await bot.place("long", None, 20, type="market")
        await bot.place("resting")
        fills = (await bot.call("fills"))["fills"]
        nodes.ctl("halt --key bot --reason testing")
        await eventually("the halt cancels", lambda: not nodes.book())
        nodes.kill(TOKYO)
        nodes.start(TOKYO)
        nodes.wait_until_ready()
        bot = await Socket.open(nodes.url(), "bot", secret, lease_ms=30_000)
        expect("testing" in (await bot.refused("halted", "order.place", **BUY))["message"], "it says why")
        expect(fills and (await bot.call("fills"))["fills"] == fills, "the fills are still there")
        says(nodes, TOKYO, "status", "testing")
        metrics = nodes.call(TOKYO, "GET", "/metrics")[1].splitlines()
        expect({"caf_node_halts 1", "caf_node_strategy_leases 1"} <= {*metrics}, "and so do the metrics")
        nodes.ctl("halt --key bot --reduce-only")
        await bot.refused("halted", "order.place", **BUY)
        await bot.place("less", None, 10, "sell", type="market", reduce_only=True)
        expect((await bot.call("positions"))["positions"][0]["size"] == "10", "the position has outlived it, too")
        nodes.ctl("resume --key bot")
        await bot.place("again")
        nodes.ctl("halt --all --keep-orders")
        ends_with(nodes, TOKYO, f"order place quotes buy 10 {BTC} --price 50000", 1, "halt")
        expect(len(nodes.book()) == 1, "it rests")
        await bot.call("order.cancel", id="again")


async def a_hung_strategy_loses_its_orders(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        secret = nodes.key("bot")
        bot = await Socket.open(nodes.url(), "bot", secret, lease_ms=2000)
        began = time.monotonic()
        await bot.place("a")
        await eventually("the order is cancelled, though the socket answers pings", lambda: not nodes.book())
        expect(time.monotonic() - began >= 2, "not before the lease is over")
        await bot.refused("lease_ended", "order.place", **BUY)
        expect((await bot.call("lease.renew"))["is_new"], "a renewal starts a new lease")
        expect((await bot.call("order.get", id="a"))["order"]["status"] == "cancelled", "and brings nothing back")
        tied = await Socket.open(nodes.url(), "bot", secret, session="b", lease_ms=30_000, cancel_on_disconnect=True)
        await tied.place("b")
        tied.wire.transport.abort()
        await eventually("a closed socket cancels, long before its lease ends", lambda: not nodes.book(), 10)
        async with cafnode.Client(nodes.url(), "bot", secret, lease=30) as client:
            await client.place(BTC, "buy", 10, 50_000)
        await eventually("and so does a logout", lambda: not nodes.book(), 10)


async def waiting_for_the_exchange_is_no_hang(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        async with cafnode.Client(nodes.url(), "bot", nodes.key("bot"), lease=2) as client:
            await client.place(BTC, "buy", 10, 50_000)
            nodes.tell_exchange("/faults", type="delay", params={"ms": 2800}, for_ms=1000)
            began = time.monotonic()
            await client.place(BTC, "buy", 10, 50_001)
            expect(time.monotonic() - began > 2, "the answer has taken longer than the lease")
            await client.place(BTC, "buy", 10, 50_002)
            expect(len(nodes.book()) == 3, "the lease has held")


async def bad_input_costs_its_sender_alone(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        secret = nodes.key("bot")
        good = await Socket.open(nodes.url(), "good", nodes.key("good", "--lease off"))
        await good.place("a")
        idle = await Socket.open(nodes.url())

        async def bad():
            return await Socket.open(nodes.url(), "bot", secret)
        for text, code in (("{", -32700), ("[" * 5000, -32700), ("[]", -32600), ("7", -32600),
                           ('{"jsonrpc":"2.0","id":1,"method":"order.cancel_all","param":{"side":"sell"}}', -32600),
                           *(('{"id":1,"method":"order.cancel_all",%s}' % stray, -32600) for stray in
                             ('"prms":{"side":"sell"}', '"args":["sell"]', '"side":"sell"')),
                           ('{"jsonrpc":"2.0","id":1,"method":"withdraw"}', -32601)):
            expect((await (await bad()).exchange(text))["error"]["code"] == code, f"{text[:20]} is answered {code}")
        for wrong in ({"amount": "ten"}, {"price": 1e-19}, {"side": "up"}, {"stop": 1}, {"amount": -10}):
            error = await (await bad()).refused("bad_request", "order.place", **BUY | wrong)
            expect(next(iter(wrong)) in error["message"], f"the field is named: {error}")
        large = await bad()
        await large.wire.send(" " * 100_000)
        expect((await large.closed())[0] in (1006, 1009), "a frame that is too large closes")
        for frames in (["{"] * 1000, ['{"jsonrpc":"2.0","id":1,"method":"positions"}'] * 20_000):
            flood = await bad()
            try:
                for each in frames:
                    await flood.wire.send(each)
            except websockets.ConnectionClosed:
                pass
            code, reason = await flood.closed()
            expect(code == 1008 and "too many" in reason, f"a flood of {frames[0]} is closed with {code} {reason}")
            await good.call("order.edit", id="a", price=50_000 - len(frames))
        greedy = await bad()
        for each in range(10_000):
            await greedy.wire.send(json.dumps({"jsonrpc": "2.0", "id": each, "method": "market.subscribe",
                                               "params": {"channel": "book", "instrument": f"X-{each}"}}))
        responses = []
        while len(responses) < 10_000:
            responses += filter(None, [await greedy.receive()])
        reasons = [each["error"]["data"]["reason"] for each in responses if "error" in each]
        expect(len(reasons) >= 9_500 and {*reasons} <= {"too_many_requests", "unknown_instrument"}, f"{set(reasons)}")
        await good.call("market.subscribe", channel="ticker", instrument=BTC)
        await good.notice("ticker")
        expect(await idle.closed() == (1008, "no login within 10 s"), "a socket without a login is closed")
        expect(len(nodes.book()) == 1, "the other's order rests")


async def off_loopback_needs_tls(binaries):
    with exchange(binaries) as market, Nodes(binaries, market, is_alone=True) as nodes:
        nodes.start(TOKYO, gateway="address: 0.0.0.0")
        expect(nodes.processes.pop(TOKYO).wait(20) != 0 and "gateway.tls" in nodes.log(TOKYO), "it does not start")
        certificate, key = (nodes.plan.folder / name for name in ("gateway.crt", "gateway.key"))
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=localhost", "-addext",
                        "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", certificate], check=True,
                       capture_output=True)
        nodes.start(TOKYO, gateway=f"tls: {{certificate: {certificate}, key: {key}}}")
        nodes.wait_until_ready()
        secret, url = nodes.key("bot"), nodes.url().replace("ws:", "wss:")
        await (await Socket.open(url, "bot", secret, ssl.create_default_context(cafile=certificate))).place("a")
        async with cafnode.Client(url, "bot", secret, ca_file=str(certificate)) as client:
            expect("a" in client.orders, "the client speaks TLS")
        refusal = (await asyncio.gather(cafnode.Client(url, "bot", secret).__aenter__(), return_exceptions=True))[0]
        expect(isinstance(refusal, cafnode.LoginFailed) and "certificate" in str(refusal), f"and verifies: {refusal}")


async def the_manuals_strategy_runs(binaries):
    program = (ROOT / "docs/start/first-strategy.md").read_text().split("```python\n")[1].split("```")[0]
    expect(len(program.splitlines()) <= 30, "it has 30 lines at most")
    with trading_nodes(binaries, is_alone=True) as nodes:
        environment = {"PYTHONPATH": str(ROOT / "clients/python"), "CAF_KEY": "first",
                       "CAF_SECRET": nodes.key("first", "--max-position 100"), "CAF_GATEWAY": nodes.url()}
        built = os.environ.get("CAFNODE_FIRST_STRATEGY")  # the same program from the guide to the C++ client
        command = [built] if built else [sys.executable, "-B", "-c", program]
        with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE) as first:
            def has_ended():
                for each in nodes.book():
                    with contextlib.suppress(failed):  # the market has filled it first
                        nodes.tell_exchange("/market", action="fill", order_id=each["order_id"], amount=10)
                return first.poll() is not None
            try:
                await eventually("it ends with its fill", has_ended)
            finally:
                first.kill()
            expect(first.returncode == 0 and b"bought 10 at" in first.stdout.read(), "it has bought")


async def every_login_gets_positions_by_pool(binaries):
    two_pools = [("[{name: quotes}]", "[{name: left}, {name: right}]")]
    with trading_nodes(binaries, is_alone=True, changes=two_pools) as nodes:
        secret = nodes.key("hedger", "--pool left --pool right")
        trader = await Socket.open(nodes.url(), "hedger", secret, session="trader")
        await trader.call("orders.subscribe")
        for pool, side, amount in (("left", "buy", 30), ("right", "sell", 10)):
            await trader.place(pool, None, amount, side, pool=pool, type="market")
            await trader.notice("fill")
        for stated in ({}, {"api_version": 2}, {"api_version": 9}):
            socket = await Socket.open(nodes.url())
            login = {"key": "hedger", "session": "reader", "cancel_on_disconnect": False} | signed("hedger", secret)
            welcome = await socket.call("login", **login, **stated)
            sizes = {row["pool"]: row["size"] for row in (await socket.call("orders.subscribe"))["positions"]}
            expect((welcome["api_version"], sizes) == (2, {"left": "30", "right": "-10"}),
                   f"a login with {stated} got {welcome} and {sizes}")
            await socket.call("status.subscribe")
        socket = await Socket.open(nodes.url())
        error = await socket.refused("bad_request", "login", **signed("hedger", secret), api_version=1)
        expect("api_version 1 is no longer served: state 2" in error["message"], f"it gives no remedy: {error}")


if __name__ == "__main__":
    check_async("strategy_api", [every_method_is_as_described, keys_keep_strategies_apart, limits_stop_orders_and_edits,
                                 a_halt_outlives_a_restart, a_hung_strategy_loses_its_orders,
                                 waiting_for_the_exchange_is_no_hang, bad_input_costs_its_sender_alone,
                                 off_loopback_needs_tls, the_manuals_strategy_runs, every_login_gets_positions_by_pool])
