#!/usr/bin/env python3
"""The parts of the Python client that need no node: addresses, numbers, and the bounds of its inbox."""
import asyncio
import pathlib
import sys
import unittest
from decimal import Decimal
from unittest import mock

sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "clients/python"))
import cafnode  # noqa: E402
from cafnode import client, connection, inbox, records  # noqa: E402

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
        self.assertEqual((len(trades.trades), trades.missed), (1000, 203))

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


if __name__ == "__main__":
    unittest.main()
