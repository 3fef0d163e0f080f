#!/usr/bin/env python3
"""The rules that both clients follow, without a real node: addresses, rounding, the inbox, and repetitions.

It tests the Python client, or with CAFNODE_CPP_CLIENT, the folder of client-driver, the C++ client.
"""
import asyncio
import contextlib
import json
import random
import ssl
import unittest
from decimal import Decimal
from unittest import mock

import websockets

import cpp_adapter

import cafnode
from cafnode import connection, inbox, records

IS_CPP = cpp_adapter.FOLDER is not None
Client, Instrument, new_inbox, url_of = (
    (cpp_adapter.Client, cpp_adapter.Instrument, cpp_adapter.Inbox, cpp_adapter.url_of) if IS_CPP else
    (cafnode.Client, cafnode.Instrument, inbox.Inbox, connection.url_of))
TOPIC = {"exchange": "deribit", "instrument": "X", "at_ms": 1}
STOP = {"trigger_price": "5", "trigger": "stop_loss", "trigger_by": "mark", "protective": True, "fired": False}


def order(name, status="open"):
    return {"id": name, "order_id": name, "key": "k", "pool": "p", "instrument": "X", "side": "buy", "type": "limit",
            "tif": "good_til_cancelled", "post_only": False, "reduce_only": False, "label": None, "amount": "10",
            "price": "0.1", "filled": "0", "average_price": None, "status": status, "in_doubt": False,
            "cancelling": False, "reason": None, "text": None, "created_ms": 1, "updated_ms": 1, "added_later": 1}


def drained(box):
    return list(iter(box.take, None))


class Inputs(unittest.TestCase):
    def test_addresses(self):
        for typed, url in (("localhost", "ws://localhost:7610/v1"), (" 127.0.0.1:1", "ws://127.0.0.1:1/v1"),
                           ("[::1]:2", "ws://[::1]:2/v1"), ("a.example", "wss://a.example:7610/v1"),
                           ("127.example", "wss://127.example:7610/v1"), ("HTTP://a:3/x/", "ws://a:3/x"),
                           ("https://a.example/", "wss://a.example/v1"), ("ws://a:3/v1", "ws://a:3/v1")):
            self.assertEqual(url_of(typed), url)
        for wrong in ("", "ftp://a", "a:port", "a:70000", "[::1", "ws://a/ws/api/v2"):
            self.assertRaises(ValueError, url_of, wrong)

    def test_prices_are_rounded_away_from_the_market(self):
        option = Instrument("X", "option", "BTC", "open", False, Decimal("0.0001"),
                            [{"above": "0.005", "tick": "0.0005"}], None, None, None)
        rounded = [option.round_price(price, side) for price in (0.00123, "0.0062", -0.00123)
                   for side in ("BUY", "sell")]
        self.assertEqual(rounded, list(map(Decimal, "0.0012 0.0013 0.006 0.0065 -0.0013 -0.0012".split())))

    def test_the_least_amount_meets_each_minimum(self):
        for is_inverse, least, step, value, unit, wanted in (
                (False, "0.001", "0.001", "100", None, "0.004"), (False, "1", "1", "1000", "0.01", "4"),
                (True, "10", None, None, None, "10"), (True, "1", "1", "250", "100", "3"),
                (False, None, None, None, None, "0")):
            least, step, value, unit = (each and Decimal(each) for each in (least, step, value, unit))
            rules = Instrument("X", "future", "BTC", "open", is_inverse, None, [], least, step, None, value, unit)
            self.assertEqual(rules.least_amount(30_000), Decimal(wanted))


class EarlyEvents(unittest.TestCase):
    def setUp(self):
        self.box = new_inbox()

    def tell(self, method, epoch, record, **changes):
        self.box.notify(method, {"seq": 1, "epoch": epoch, "record": record, "order": order("a") | changes})

    def test_a_new_trigger_and_a_firing_are_events_and_a_stop_stays_fired(self):
        self.tell("order", 1, 1, **STOP)
        self.tell("early_order", 1, 2, **STOP | {"trigger_price": "6"})
        self.tell("early_order", 1, 3, **STOP | {"trigger_price": "6", "fired": True})
        self.tell("order", 2, 1, **STOP, in_doubt=True)
        self.assertEqual([(each.trigger_price, each.fired) for each in drained(self.box)],
                         [(5, False), (6, False), (6, True), (6, True)])

    def test_the_numbered_stream_repeats_nothing_and_never_steps_back(self):
        self.tell("early_order", 1, 2)
        self.tell("early_order", 1, 4, price="0.2")
        self.tell("order", 1, 1, status="pending")
        self.tell("order", 1, 2)
        self.tell("order", 2, 0, in_doubt=True)
        self.tell("early_order", 2, 3, price="0.2", status="cancelled")
        self.tell("order", 2, 2, price="0.2")
        self.assertEqual([(each.status, str(each.price), each.in_doubt) for each in drained(self.box)],
                         [("open", "0.1", False), ("open", "0.2", False), ("open", "0.2", True),
                          ("cancelled", "0.2", False)])
        self.assertEqual(self.box.orders, {})

    def test_a_new_owner_does_not_take_back_what_the_old_one_has_heard(self):
        self.tell("early_order", 1, 9, price="0.2", updated_ms=20)
        self.tell("order", 2, 0, updated_ms=10, in_doubt=True)
        self.tell("order", 2, 1, updated_ms=10)
        self.tell("order", 2, 2, price="0.2", updated_ms=20)
        self.tell("order", 2, 3, price="0.3", updated_ms=30)
        self.assertEqual([str(each.price) for each in drained(self.box)], ["0.2", "0.2", "0.2", "0.3"])

    def test_an_order_that_only_a_lost_node_has_told_of_is_in_doubt_until_the_log_has_it(self):
        self.tell("early_order", 1, 4)
        self.box.doubt_unlogged()
        self.tell("order", 1, 2)
        self.box.doubt_unlogged()
        self.assertEqual([each.in_doubt for each in drained(self.box)], [False, True, False])

    def test_a_fill_counts_once(self):
        fill = {"trade_id": "t", "id": "a", "order_id": "a", "key": "k", "pool": "p", "instrument": "X", "side": "buy",
                "price": "0.1", "amount": "4", "fee": "0", "fee_currency": "BTC", "maker": True, "at_ms": 1}
        shared = {"epoch": 1, "record": 1, "order": order("a") | {"filled": "4"}}
        self.box.notify("early_fill", shared | {"fill": fill | {"position_change": "4"}})
        self.assertEqual(self.box.positions["X"], 4)
        self.box.notify("fill", shared | {"seq": 1, "fill": fill | {"position": "4"}})
        self.assertEqual(self.box.positions["X"], 4)
        self.assertEqual([each.position for each in drained(self.box) if isinstance(each, cafnode.Fill)], [4])

    def test_a_found_order_keeps_its_id(self):
        self.tell("early_order", 1, 2)
        self.tell("order", 2, 1, id="unnamed::x", status="cancelled", reason="lost")
        self.assertEqual([(each.id, each.reason) for each in drained(self.box)], [("a", None), ("a", "lost")])


class Inbox(unittest.TestCase):
    def test_unread_order_events_become_a_snapshot(self):
        with mock.patch.object(inbox, "ORDER_EVENTS_MAX", 2):
            box = new_inbox()
            for number, name in enumerate("abcd"):
                box.notify("order", {"seq": number, "order": order(name)})
        snapshot, last = drained(box)
        self.assertEqual(([each.id for each in snapshot.orders], last.id), (["a", "b", "c"], "d"))

    def test_unread_trades_are_counted(self):
        box, trade = new_inbox(), {"side": "buy", "price": "1", "amount": "1", "number": 1, "at_ms": 1}
        for _ in range(3):
            box.notify("trades", TOPIC | {"trades": [trade] * 400, "missed": 1})
        (trades,) = drained(box)
        self.assertEqual((len(trades.trades), trades.missed, trades.at_ms), (1000, 203, 1))

    def test_a_book_is_merged_and_comes_after_orders(self):
        box = new_inbox()
        box.notify("book", TOPIC | {"snapshot": True, "bids": [["9", "1"], ["8", "1"]], "asks": [["11", "1"]]})
        box.notify("book", TOPIC | {"snapshot": False, "bids": [["9", "0"], ["10", "2"]], "asks": []})
        box.notify("order", {"seq": 1, "order": order("a")})
        first, book = drained(box)
        self.assertEqual((first.price, book.bids, book.asks), (Decimal("0.1"), ((10, 2), (8, 1)), ((11, 1),)))

    def test_a_response_waits_for_its_fills(self):
        box, filled = new_inbox(), order("a", "filled") | {"filled": "10"}
        fill = {"trade_id": "t", "id": "a", "order_id": "a", "key": "k", "instrument": "X", "side": "buy", "price": "1",
                "amount": "10", "fee": "0", "fee_currency": "BTC", "maker": False, "position": "10", "at_ms": 1}
        with box.watching("a") as watch:
            reached = []
            for event in ({"order": order("b", "filled")}, {"order": order("a")}, {"order": filled, "fill": fill}):
                box.notify("fill" if "fill" in event else "order", event | {"seq": 1})
                reached.append(watch.has_reached(records.read(cafnode.Order, filled)))
        self.assertEqual((reached, box.positions["X"]), ([False, False, True], 10))

    def test_the_end_of_a_lease_is_told_once(self):
        box = new_inbox()
        box.note_lease(1)
        box.note_lease(2)
        box.notify("lease_ended", {"lease": 1})
        box.notify("lease_ended", {"lease": 2})
        box.note_lease(3)
        self.assertEqual(drained(box), [cafnode.LeaseEnded()] * 2)

    def test_a_halt_and_an_outage_are_events_only_when_they_change(self):
        box = new_inbox()
        free = {"pool": "p", "mode": "none", "scope": None, "reason": None, "at_ms": None}
        halted = free | {"mode": "halted", "scope": "all", "at_ms": 1}
        well = {"pool": "p", "state": "healthy", "can_trade": True, "healthy": 1, "total": 1}
        down = well | {"state": "down", "can_trade": False, "healthy": 0}
        for halt, state in ((free, well), (halted, down), (halted, down)):
            box.notify("halt", halt)
            box.notify("connection", state)
        self.assertEqual((drained(box), list(box.halts)), ([cafnode.Halt(**halted), cafnode.PoolState(**down)], ["p"]))
        box.notify("halt", free)
        box.notify("of_a_later_version", {})
        self.assertEqual((drained(box), box.halts), ([cafnode.Halt(**free)], {}))
        self.assertIsNone(box.halts.get("p"))

    def test_a_position_is_kept_by_pool_and_its_event_comes_once(self):
        box = new_inbox()
        rows = [{"key": "k", "pool": pool, "instrument": "X", "size": size} for pool, size in (("a", "5"), ("b", "-2"))]
        box.begin_stream({"stream": "1", "seq": 0, "resumed": False, "orders": [], "positions": rows})
        for _ in range(2):
            box.notify("position", rows[0] | {"size": "0", "certain": True, "reduce_only": False, "scope": "key",
                                              "cause": "liquidation", "change": "-5", "at_ms": 1})
        snapshot, change = drained(box)
        self.assertEqual((snapshot.positions, change.cause, change.change), ({"X": 3}, "liquidation", -5))
        self.assertEqual((box.positions["X"], box.position_in("a", "X"), box.position_in("b", "X")), (-2, 0, -2))

    def test_orders_without_a_key_or_an_id_are_kept_apart(self):
        box = new_inbox()
        box.sees_all_keys = True
        for name in "ab":
            box.notify("order", {"seq": 1, "order": order(name) | {"id": "", "key": ""}})
        self.assertEqual(list(box.orders), ["a", "b"])


def random_message(draw):
    """Few names and values, so that messages meet, also in ways that no node would send."""
    name, pool, status = draw("abc"), draw("pq"), draw(["pending", *["open"] * 12, "filled", "cancelled"])
    params = draw([{}, *[{"epoch": draw([1, 2, 3]), "record": draw(range(5))}] * 5]) | {"seq": 1}
    params["order"] = order(name, status) | {
        "id": draw([name] * 5 + ["unnamed::" + name]), "price": draw("123"), "amount": draw(["10", "10", "20", "0"]),
        "filled": draw("0012"), "average_price": draw([None, "1", "2"]), "label": draw([None, "x"]),
        "in_doubt": draw([False, False, True]), "cancelling": draw([False] * 9 + [True]), "updated_ms": draw(range(4))}
    fill = {"trade_id": draw("tuvw"), "id": name, "order_id": name, "key": "k", "pool": pool, "instrument": "X",
            "side": "buy", "price": "1", "amount": "1", "fee": "0", "fee_currency": "BTC", "maker": True, "at_ms": 1}
    position = {"key": "k", "pool": pool, "instrument": "X", "size": draw("0123")}
    return draw([
        *[("notify", "order", params), ("notify", "early_order", params)] * 4, ("take_response", params),
        ("notify", "fill", params | {"fill": fill | {"position": draw("0123")}}),
        ("notify", "early_fill", params | {"fill": fill | {"position_change": "1"}}),
        ("notify", "position", position | {"certain": True, "reduce_only": False, "scope": "key", "cause": "set",
                                           "change": None, "at_ms": draw([1, 2])}),
        ("notify", "book", TOPIC | {"snapshot": draw([False, False, True]), "bids": [[draw("123"), draw("012")]],
                                    "asks": [[draw("456"), draw("012")]]}),
        ("end_if_unlogged", name), ("doubt_unlogged",),
        ("begin_stream", {"stream": "1", "seq": 1, "resumed": draw([True, False]), "positions": [position],
                          "orders": [order(name)]})])


@unittest.skipUnless(IS_CPP, "it compares the C++ client with the Python client")
class BothInboxes(unittest.TestCase):
    def test_random_messages_give_the_same_events_and_state(self):
        def state(box):
            return sorted(map(repr, drained(box))), box.orders, dict(box.positions)
        for seed in range(150):
            draw, boxes, told = random.Random(seed).choice, (inbox.Inbox(), new_inbox()), []
            for _ in range(25):
                told.append(random_message(draw))
                for box in boxes:
                    getattr(box, told[-1][0])(*told[-1][1:])
                self.assertEqual(*map(state, boxes), f"seed {seed}, after {told}")


class Candles(unittest.TestCase):
    def test_unread_candles_are_merged_by_period_and_bounded(self):
        box = new_inbox()
        for period, starts, price in (("1m", [1, 2], "1"), ("5m", range(400), "2"), ("1m", [2, 3], "3")):
            prices = dict.fromkeys(("open", "high", "low", "close", "volume"), price)
            box.notify("candles", TOPIC | {"period": period, "candles": [prices | {"start_ms": at} for at in starts]})
        minutes, longer = drained(box)
        self.assertEqual([(each.start_ms, each.close) for each in minutes.candles], [(1, 1), (2, 3), (3, 3)])
        self.assertEqual([each.start_ms for each in longer.candles], list(range(100, 400)))


class ScriptedNode:
    """Takes logins, and keeps the other requests for the test to answer."""

    def __init__(self):
        self.requests = asyncio.Queue()

    async def serve(self, socket, *_):
        welcome = {"node": "n", "may_trade": True, "ready": True, "lease_ms": 60_000, "lease": 1, "pools": []}
        results = {"login": welcome | {"early": True}, "status.subscribe": {}, "logout": {},
                   "orders.subscribe": {"stream": "1", "seq": 0, "resumed": True}, "lease.renew": {"lease": 1}}
        self.socket = socket
        with contextlib.suppress(websockets.ConnectionClosed):
            async for text in socket:
                request = json.loads(text)
                if request["method"] in results:
                    await self.answer(request, results[request["method"]])
                else:
                    self.requests.put_nowait(request)

    async def next(self):
        return await asyncio.wait_for(self.requests.get(), 20)

    async def answer(self, request, result):
        await self.socket.send(json.dumps({"id": request["id"], "result": result}))

    async def refuse(self, request, code, reason, text=""):
        error = {"code": code, "message": text, "data": {"reason": reason}}
        await self.socket.send(json.dumps({"id": request["id"], "error": error}))


class Repetitions(unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self):
        asyncio.get_running_loop().set_debug(False)
        self.node = ScriptedNode()
        server = await self.enterAsyncContext(websockets.serve(self.node.serve, "127.0.0.1", 0))
        self.url = f"127.0.0.1:{next(iter(server.sockets)).getsockname()[1]}"

    async def connect(self, timeout=20):
        return await self.enterAsyncContext(Client(self.url, "k", "s", timeout=timeout))

    async def placed(self, request):
        await self.node.answer(request, {"order": order(request["params"]["id"]), "epoch": 1, "record": 1})

    @unittest.skipIf(IS_CPP, "only Python cancels tasks")
    async def test_a_task_that_closes_its_connection_can_be_cancelled(self):
        link = await connection.Connection.open(connection.url_of(self.url), None, lambda *_: None)
        await link.call("logout", {})
        self.node.socket.transport.pause_reading()
        self.addCleanup(self.node.socket.transport.abort)
        with self.assertRaises(TimeoutError):
            async with asyncio.timeout(connection.CLOSE_SECONDS / 2):
                await link.close()
        await link.wait_closed()

    async def test_a_new_order_says_first_only_once(self):
        client = await self.connect()
        placing = asyncio.create_task(client.place("X", "buy", 10, 1))
        first = await self.node.next()
        await self.node.socket.close()
        await self.placed(second := await self.node.next())
        again = asyncio.create_task(client.place("X", "buy", 10, 1, id=(await placing).id, new=True))
        await self.placed(third := await self.node.next())
        self.assertEqual([(each["params"]["id"], each["params"]["first"]) for each in (first, second, third)],
                         [((await again).id, is_first) for is_first in (True, False, False)])

    async def test_every_option_of_an_order_is_sent(self):
        options = {"id": "a", "post_only": True, "reduce_only": True, "label": 'é"', "after_loss": "leave", "pool": "q",
                   "tif": "fok"}
        placing = asyncio.create_task((await self.connect()).place("X", "sell", "1e-18", "2.50", **options))
        await self.placed(request := await self.node.next())
        await placing
        self.assertEqual(request["params"], options | {"instrument": "X", "side": "sell", "price": "2.5",
                                                       "amount": "0.000000000000000001", "timeout_ms": mock.ANY})

    async def test_after_a_lost_response_only_a_conclusive_answer_ends_the_doubt(self):
        client = await self.connect(timeout=3)
        for code, reason, text, kind, said in (
                (1, "over_budget", "this request has sent nothing", cafnode.Unknown, "had no outcome.*not sent again$"),
                (2, "order_in_doubt", "this order was placed before: nothing", cafnode.Unknown, "has no outcome yet"),
                (1, "no_funds", "", cafnode.Refused, "^no_funds")):
            async def refuse_all():
                await self.node.next()
                await self.node.socket.close()
                while True:
                    await self.node.refuse(await self.node.next(), code, reason, text)
            refusals = asyncio.create_task(refuse_all())
            with self.assertRaisesRegex(kind, said) as raised:
                await client.place("X", "buy", 1, 1, id=reason)
            refusals.cancel()
            self.assertEqual(raised.exception.id, reason)

    async def test_a_repetition_does_not_undo_a_later_request(self):
        client = await self.connect()
        for earlier, later, result in (
                (client.edit("a", price=1), client.edit("a", price=2), {"order": order("a"), "epoch": 1, "record": 1}),
                (client.place("X", "buy", 1, 1, id="b"), client.cancel("b"), {"order": None}),
                (client.place("X", "buy", 1, 1), client.cancel_all("X"), {"matched": 0, "left": 0, "durable": True})):
            earlier = asyncio.create_task(earlier)
            unanswered = await self.node.next()
            later = asyncio.create_task(later)
            await self.node.answer(await self.node.next(), result)
            await later
            await self.node.refuse(unanswered, 2, "no_answer")
            with self.assertRaisesRegex(cafnode.Unknown, "^superseded"):
                await earlier
            self.assertTrue(self.node.requests.empty())

    async def test_an_edit_carries_the_change_of_the_edit_that_it_supersedes(self):
        client = await self.connect()
        edits, requests = [], []
        for name, change in (("a", {"amount": 5, "price": 1}), ("a", {"price": 2}), ("b", {"price": 3})):
            edits.append(asyncio.create_task(client.edit(name, **change)))
            requests.append(await self.node.next())
        self.assertEqual([(each["params"].get("amount"), each["params"]["price"]) for each in requests],
                         [("5", "1"), ("5", "2"), (None, "3")])
        for each in requests:
            await self.node.answer(each, {"order": order(each["params"]["id"]), "epoch": 1, "record": 1})
        await asyncio.gather(*edits)

    async def test_only_a_cancel_all_that_names_it_ends_the_tries_of_a_protective_stop(self):
        client = await self.connect()
        placing = asyncio.create_task(client.place("X", "sell", 1, trigger_price=5, protective=True))
        for is_named in (False, True):
            unanswered = await self.node.next()
            cancelling = asyncio.create_task(client.cancel_all(protective=is_named))
            await self.node.answer(request := await self.node.next(), {"matched": 0, "left": 0, "durable": True})
            await cancelling
            self.assertEqual("protective" in request["params"], is_named)
            await self.node.refuse(unanswered, 2, "no_answer")
        with self.assertRaisesRegex(cafnode.Unknown, "^superseded"):
            await placing

    @unittest.skipIf(IS_CPP, "only the Python client gives this hint")
    async def test_a_ca_for_an_address_without_tls_is_named_if_the_handshake_fails(self):
        async with await asyncio.start_server(lambda _, writer: writer.close(), "127.0.0.1", 0) as server:
            address = f"127.0.0.1:{server.sockets[0].getsockname()[1]}"
            with self.assertRaisesRegex(cafnode.LoginFailed, "begin it with wss://"):
                await self.enterAsyncContext(Client(address, "k", "s", ca_file=ssl.get_default_verify_paths().cafile))

    @unittest.skipIf(IS_CPP, "new_exits does not compile without both prices")
    async def test_a_pair_of_exits_needs_both_prices(self):
        client = await self.connect()
        with self.assertRaisesRegex(cafnode.Refused, "needs both"):
            await client.place_exits("X", "sell", 1, stop_loss=None, take_profit=9)

    async def test_a_stop_loss_stays_if_its_take_profit_is_refused(self):
        client = await self.connect()
        with self.assertRaisesRegex(cafnode.Refused, "nothing was sent"):
            await client.place_exits("X", "buy", 1, stop_loss=5, take_profit=9)
        placing = asyncio.create_task(client.place_exits("X", "sell", 1, stop_loss=5, take_profit=9, id="a"))
        await self.placed(await self.node.next())
        await self.node.refuse(second := await self.node.next(), 1, "trigger_passed")
        with self.assertRaises(cafnode.Refused) as raised:
            await placing
        self.assertEqual([second["params"][each] for each in ("pair_with", "pool", "trigger", "trigger_price")],
                         ["a-sl", "p", "take_profit", "9"])
        self.assertEqual((raised.exception.id, list(client.orders)), ("a-tp", ["a-sl"]))

    async def test_the_account_and_each_period_are_subscribed_again_at_the_next_node(self):
        client = await self.connect()
        subscribing = asyncio.gather(client.subscribe_account("BTC"),
                                     *(client.subscribe("candles", "X", period=each) for each in ("1m", "5m")))

        async def served():
            await self.node.answer(request := await self.node.next(), TOPIC | request["params"])
            return request["params"]
        first = [await served() for _ in range(3)]
        await subscribing
        await self.node.socket.close()
        self.assertCountEqual([await served() for _ in range(3)], first)

    async def test_a_request_over_the_limit_is_not_sent(self):
        client = await self.connect()
        with self.assertRaisesRegex((ValueError, cafnode.Refused), "a node takes 65536"):
            await client.place("X", "buy", 1, 1, label="x" * 70_000)
        await client.renew()
        self.assertTrue(self.node.requests.empty())

    async def test_an_order_event_that_cannot_be_read_ends_the_client(self):
        client = await self.connect()
        with contextlib.nullcontext() if IS_CPP else self.assertLogs("cafnode"):
            await self.node.socket.send(json.dumps({"method": "order", "params": {"seq": 1, "order": {"id": "a"}}}))
            with self.assertRaisesRegex(cafnode.Error, "^other"):
                await anext(client.events())


class NodeOfTwo:
    """Keeps the names of all requests, and takes every order. A frozen one reads nothing."""

    def __init__(self, name):
        self.name, self.methods, self.sockets, self.refuses_standby = name, [], [], False
        self.gateways, self.knows_key = [], True

    async def serve(self, socket, *_):
        self.sockets.append(socket)
        with contextlib.suppress(websockets.ConnectionClosed):
            async for text in socket:
                request = json.loads(text)
                method, params = request["method"], request["params"]
                self.methods.append("standby" if params.get("standby") else method)
                results = {"login": {"node": self.name, "may_trade": True, "ready": True, "early": True, "pools": [],
                                     "lease_ms": 60_000, "lease": None if params.get("standby") else 1,
                                     "gateways": self.gateways},
                           "orders.subscribe": {"stream": "1", "seq": 0, "resumed": True}, "lease.renew": {"lease": 1},
                           "order.place": {"order": order(params.get("id")), "epoch": 1, "record": 1}}
                refusal = {"code": 1, "message": "too many requests", "data": {"reason": "too_many_requests"}}
                is_refused = self.refuses_standby and params.get("standby")
                answer = {"error": refusal} if is_refused else {"result": results.get(method, {})}
                if not self.knows_key:
                    answer = {"error": {"code": 3, "message": "no such key", "data": {"reason": "wrong_credentials"}}}
                await socket.send(json.dumps({"id": request["id"], **answer}))

    async def hears(self, method):
        async with asyncio.timeout(20):
            while method not in self.methods:
                await asyncio.sleep(0.01)


class SecondLogin(unittest.IsolatedAsyncioTestCase):
    async def connect(self, refuses_standby=False):
        asyncio.get_running_loop().set_debug(False)
        self.first, self.second = nodes = NodeOfTwo("first"), NodeOfTwo("second")
        self.second.refuses_standby = refuses_standby
        servers = [await self.enterAsyncContext(websockets.serve(each.serve, "127.0.0.1", 0, close_timeout=0.1))
                   for each in nodes]
        urls = [f"127.0.0.1:{next(iter(each.sockets)).getsockname()[1]}" for each in servers]
        client = await self.enterAsyncContext(Client(urls, "k", "s", timeout=20))
        await self.second.hears("standby")
        await (await self.second.sockets[0].ping() if not refuses_standby else self.second.sockets[0].wait_closed())
        await client.place("X", "buy", 10, 1)
        return client

    async def test_a_frozen_node_is_left_without_a_new_login_and_is_told_of_the_move(self):
        client = await self.connect()
        self.first.sockets[0].transport.pause_reading()
        await client.place("X", "buy", 10, 1)
        self.assertIn("order.place", self.second.methods)
        self.assertNotIn("login", self.second.methods)
        await self.first.hears("lease.moved")

    async def test_a_node_that_takes_no_second_login_still_takes_over(self):
        client = await self.connect(refuses_standby=True)
        await self.first.sockets[0].close()
        await client.place("X", "buy", 10, 1)
        self.assertLess(self.second.methods.index("login"), self.second.methods.index("order.place"))


class ToldAddresses(unittest.IsolatedAsyncioTestCase):
    async def serve(self, name):
        asyncio.get_running_loop().set_debug(False)
        node = NodeOfTwo(name)
        node.server = await self.enterAsyncContext(websockets.serve(node.serve, "127.0.0.1", 0, close_timeout=0.1))
        node.port = next(iter(node.server.sockets)).getsockname()[1]
        node.url = f"ws://127.0.0.1:{node.port}/v1"
        return node

    async def test_a_stranger_at_a_told_address_does_not_end_the_client(self):
        own, stranger = await self.serve("own"), await self.serve("stranger")
        own.gateways, stranger.knows_key = [{"node": "other", "url": stranger.url}], False
        client = await self.enterAsyncContext(Client(own.url, "k", "s"))
        own.server.server.close()
        await own.sockets[0].close()
        await stranger.hears("login")
        await self.enterAsyncContext(websockets.serve(own.serve, "127.0.0.1", own.port, close_timeout=0.1))
        await client.place("X", "buy", 10, 1)

    async def test_no_login_is_sent_without_tls_beyond_loopback(self):
        own, exposed, other = [await self.serve(name) for name in ("own", "exposed", "other")]
        own.gateways = [{"node": "exposed", "url": f"ws://0.0.0.0:{exposed.port}/v1"}, {"node": "x", "url": "no url"},
                        {"node": "other", "url": other.url}]
        await self.enterAsyncContext(Client(own.url, "k", "s"))
        await other.hears("standby")
        self.assertEqual(exposed.sockets, [])

    async def test_a_node_is_dialed_only_where_the_user_says(self):
        own, tunnel, direct, last = [await self.serve(name) for name in ("own", "second", "second", "last")]
        own.gateways = [{"node": "second", "url": direct.url}, {"node": "last", "url": last.url}]
        await self.enterAsyncContext(Client([own.url, tunnel.url], "k", "s"))
        await last.hears("standby")
        self.assertEqual((tunnel.methods, direct.methods), (["standby"], []))


if __name__ == "__main__":
    unittest.main()
