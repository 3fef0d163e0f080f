#!/usr/bin/env python3
"""The parts of the Python client that need no node: addresses, numbers, its inbox, and its pings."""
import asyncio
import pathlib
import sys
import threading
import time
import unittest
from decimal import Decimal
from unittest import mock

import websockets

sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "clients/python"))
import cafnode  # noqa: E402
from cafnode import client, connection, errors, inbox, records  # noqa: E402

TOPIC = {"exchange": "deribit", "instrument": "X", "at_ms": 1}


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
                           ("https://a.example/", "wss://a.example/v1"), ("ws://a:3/v1", "ws://a:3/v1")):
            self.assertEqual(connection.url_of(typed), url)
        for wrong in ("", "ftp://a", "a:port", "ws://a/ws/api/v2"):
            self.assertRaises(ValueError, connection.url_of, wrong)

    def test_numbers_keep_their_digits(self):
        self.assertEqual([client.digits_of(each) for each in (0.1, Decimal("1E+3"), "1e-8", 10, Decimal("2.50"))],
                         ["0.1", "1000", "0.00000001", "10", "2.5"])
        self.assertRaises(ValueError, client.digits_of, "ten")

    def test_a_huge_exponent_is_not_written_out(self):
        for each in ("1e100000", "-1e-100000", "1e9999999"):
            self.assertRaisesRegex(ValueError, "does not fit", client.digits_of, Decimal(each))

    def test_a_request_over_the_limit_is_not_sent(self):
        async def call():
            await connection.Connection(socket, print).call("order.place", {"label": "x" * 70_000})
        socket = mock.MagicMock(send=mock.AsyncMock())
        self.assertRaisesRegex(ValueError, "a node takes 65536", asyncio.run, call())
        socket.send.assert_not_called()

    def test_prices_are_rounded_away_from_the_market(self):
        option = cafnode.Instrument("X", "option", "BTC", "open", False, Decimal("0.0001"),
                                    [{"above": "0.005", "tick": "0.0005"}], None, None, None)
        rounded = [option.round_price(price, side) for price in (0.00123, "0.0062") for side in ("BUY", "sell")]
        self.assertEqual(rounded, [Decimal(each) for each in ("0.0012", "0.0013", "0.006", "0.0065")])


class EarlyEvents(unittest.TestCase):
    def setUp(self):
        self.box = inbox.Inbox()

    def tell(self, method, epoch, record, **changes):
        self.box.notify(method, {"seq": 1, "epoch": epoch, "record": record, "order": order("a") | changes})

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
        box = inbox.Inbox()
        with mock.patch.object(inbox, "ORDER_EVENTS_MAX", 2):
            for number, name in enumerate("abcd"):
                box.notify("order", {"seq": number, "order": order(name)})
        snapshot, last = drained(box)
        self.assertEqual(([each.id for each in snapshot.orders], last.id), (["a", "b", "c"], "d"))

    def test_unread_trades_are_counted(self):
        box, trade = inbox.Inbox(), {"side": "buy", "price": "1", "amount": "1", "number": 1, "at_ms": 1}
        for _ in range(3):
            box.notify("trades", TOPIC | {"trades": [trade] * 400, "missed": 1})
        (trades,) = drained(box)
        self.assertEqual((len(trades.trades), trades.missed, trades.at_ms), (1000, 203, 1))

    def test_a_book_is_merged_and_comes_after_orders(self):
        box = inbox.Inbox()
        box.notify("book", TOPIC | {"snapshot": True, "bids": [["9", "1"], ["8", "1"]], "asks": [["11", "1"]]})
        box.notify("book", TOPIC | {"snapshot": False, "bids": [["9", "0"], ["10", "2"]], "asks": []})
        box.notify("order", {"seq": 1, "order": order("a")})
        first, book = drained(box)
        self.assertEqual((first.price, book.bids, book.asks), (Decimal("0.1"), ((10, 2), (8, 1)), ((11, 1),)))

    def test_a_response_waits_for_its_fills(self):
        box, filled = inbox.Inbox(), order("a", "filled") | {"filled": "10"}
        fill = {"trade_id": "t", "id": "a", "order_id": "a", "key": "k", "instrument": "X", "side": "buy", "price": "1",
                "amount": "10", "fee": "0", "fee_currency": "BTC", "maker": False, "position": "10", "at_ms": 1}
        with box.watching("a") as watch:
            reached = []
            for event in ({"order": order("b", "filled")}, {"order": order("a")}, {"order": filled, "fill": fill}):
                box.notify("fill" if "fill" in event else "order", event | {"seq": 1})
                reached.append(watch.has_reached(records.read(cafnode.Order, filled)))
        self.assertEqual((reached, box.positions["X"]), ([False, False, True], 10))

    def test_the_end_of_a_lease_is_told_once(self):
        box = inbox.Inbox()
        box.note_lease(1)
        box.note_lease(2)
        box.notify("lease_ended", {"lease": 1})
        box.notify("lease_ended", {"lease": 2})
        box.note_lease(3)
        self.assertEqual(drained(box), [cafnode.LeaseEnded()] * 2)

    def test_a_halt_and_an_outage_are_events_only_when_they_change(self):
        box = inbox.Inbox()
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
        box = inbox.Inbox()
        rows = [{"key": "k", "pool": pool, "instrument": "X", "size": size} for pool, size in (("a", "5"), ("b", "-2"))]
        box.begin_stream({"stream": "1", "seq": 0, "resumed": False, "orders": [], "positions": rows})
        for _ in range(2):
            box.notify("position", rows[0] | {"size": "0", "certain": True, "reduce_only": False, "scope": "key",
                                              "cause": "liquidation", "change": "-5", "at_ms": 1})
        snapshot, change = drained(box)
        self.assertEqual((snapshot.positions, change.cause, change.change), ({"X": 3}, "liquidation", -5))
        self.assertEqual((box.positions["X"], box.position_in("a", "X"), box.position_in("b", "X")), (-2, 0, -2))

    def test_orders_without_a_key_or_an_id_are_kept_apart(self):
        box = inbox.Inbox()
        box.sees_all_keys = True
        for name in "ab":
            box.notify("order", {"seq": 1, "order": order(name) | {"id": "", "key": ""}})
        self.assertEqual(list(box.orders), ["a", "b"])


class Repetitions(unittest.IsolatedAsyncioTestCase):
    async def test_a_first_placement_is_not_said_to_be_unsent(self):
        answers = [errors.Disconnected("lost")]

        async def call(*_):
            raise answers.pop() if answers else cafnode.Unknown(
                "order_in_doubt", "this order was placed before: nothing was sent now")
        strategy, link = cafnode.Client("localhost", "k", "s", timeout=0.2), mock.AsyncMock(call=call)
        with mock.patch.object(strategy._session, "_connected", mock.AsyncMock(return_value=link)):
            with self.assertRaisesRegex(cafnode.Unknown, "^order_in_doubt: the order a has no outcome yet"):
                await strategy.place("X", "buy", 1, 1, id="a")


class Pings(unittest.IsolatedAsyncioTestCase):
    """The node has a thread of its own. It reads nothing, so answers no ping, while `self.runs` is clear."""

    async def asyncSetUp(self):
        asyncio.get_running_loop().set_debug(False)  # or it reports the busy handler
        self.enterContext(mock.patch.multiple(connection, PING_SECONDS=0.01, PONG_SECONDS=0.6))
        self.runs, self.is_frozen = threading.Event(), threading.Event()
        loop = asyncio.new_event_loop()

        async def freeze(socket, *_):
            await socket.recv()
            self.is_frozen.set()
            self.runs.wait()
            await socket.wait_closed()

        async def serve():
            return await websockets.serve(freeze, "127.0.0.1", 0)

        async def stop():
            server.close()
            await server.wait_closed()
        threading.Thread(target=loop.run_forever, daemon=True).start()
        server = asyncio.run_coroutine_threadsafe(serve(), loop).result()
        self.addCleanup(lambda: asyncio.run_coroutine_threadsafe(stop(), loop).result())
        self.addCleanup(self.runs.set)
        port = next(iter(server.sockets)).getsockname()[1]
        self.link = await connection.Connection.open(f"ws://127.0.0.1:{port}", None, print)
        await self.link._socket.send("freeze")
        await asyncio.to_thread(self.is_frozen.wait)

    async def test_a_silent_node_is_left(self):
        await self.link.wait_closed(5)
        self.assertEqual((self.link.is_open, self.link.close_reason), (False, "the node has not answered a ping"))

    async def test_a_busy_handler_is_not_taken_for_a_silent_node(self):
        await self.link.wait_closed(0.03)  # a ping is under way
        time.sleep(0.7)
        await self.link.wait_closed(0.01)
        self.runs.set()
        await self.link.wait_closed(0.7)
        self.assertTrue(self.link.is_open)
        await self.link.close()


if __name__ == "__main__":
    unittest.main()
