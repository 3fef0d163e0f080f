#!/usr/bin/env python3
"""What only the Python client has: its numbers, and pings on a loop that a handler blocks."""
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
from cafnode import client, connection  # noqa: E402


class Inputs(unittest.TestCase):
    def test_numbers_keep_their_digits(self):
        self.assertEqual([client.digits_of(each) for each in (0.1, Decimal("1E+3"), "1e-8", 10, Decimal("2.50"))],
                         ["0.1", "1000", "0.00000001", "10", "2.5"])
        self.assertRaises(ValueError, client.digits_of, "ten")

    def test_a_huge_exponent_is_not_written_out(self):
        for each in ("1e100000", "-1e-100000", "1e9999999"):
            self.assertRaisesRegex(ValueError, "does not fit", client.digits_of, Decimal(each))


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
