"""One WebSocket to one node: requests with their responses, and notifications."""
import asyncio
import contextlib
import inspect
import itertools
import json
import re
import ssl
import struct
import time
import urllib.parse
from socket import SO_LINGER, SOL_SOCKET
from typing import Any, Callable

import websockets
from websockets.exceptions import ConnectionClosed, WebSocketException

from .errors import Disconnected, error_from
from .patience import patience

OPEN_SECONDS = 2.0
PING_SECONDS = 0.5
PONG_SECONDS = 1.0  # a frozen node is left well within the usual lease of 5 s
TRIP_PINGS = 3
CLOSE_SECONDS = 0.1
MESSAGE_BYTES_MAX = 64 << 20  # a list of instruments has megabytes
REQUEST_BYTES_MAX = 64 << 10  # a node closes the socket on a longer one
USUAL_PORT = 7610

Fields = dict[str, Any]
connect: Any = getattr(websockets, "connect")  # its module differs between versions
TAKES_PROXY = "proxy" in inspect.signature(connect).parameters  # from version 15 on, and then the environment's


def is_loopback(host: str | None) -> bool:
    return host in ("localhost", "::1") or bool(re.fullmatch(r"127\.[\d.]+", host or ""))


def url_of(node: str) -> str:
    """The address of the strategy API, from HOST, HOST:PORT or a URL. Without a scheme, TLS is used off loopback."""
    parts = urllib.parse.urlsplit(node.strip() if "://" in node else "//" + node.strip())
    if not parts.hostname or parts.scheme not in ("", "ws", "wss", "http", "https"):
        raise ValueError(f"{node!r} is no address of a node, such as wss://tokyo-1.example.com:7610")
    if "/api/v2" in parts.path:
        raise ValueError(f"{node!r} is Deribit's API; this client needs the native one, which ends in /v1")
    scheme = parts.scheme.replace("http", "ws") or ("ws" if is_loopback(parts.hostname) else "wss")
    place = parts.netloc if parts.port or parts.scheme else f"{parts.netloc}:{USUAL_PORT}"
    return f"{scheme}://{place}{parts.path.rstrip('/') or '/v1'}"


class Connection:
    def __init__(self, socket: Any, notify: Callable[[str, Fields], None]) -> None:
        self._socket, self._notify = socket, notify
        self._ids = itertools.count(1)
        self._waiting: dict[int, tuple[asyncio.Future[Fields], Callable[[Fields], None] | None]] = {}
        self._messages = 0  # received
        self._pongs = 0
        self.round_trip = PONG_SECONDS  # of the last ping
        self._least_round_trip = PONG_SECONDS
        self._is_ping_due = asyncio.Event()
        self._is_silent = False
        self._pinger = asyncio.create_task(self._ping())
        self._reader = asyncio.create_task(self._read())

    @classmethod
    async def open(cls, url: str, tls: ssl.SSLContext | None, notify: Callable[[str, Fields], None]) -> "Connection":
        options: Fields = {"ssl": tls} if tls and url.startswith("wss:") else {}
        route: Fields = {"proxy": None} if TAKES_PROXY and is_loopback(urllib.parse.urlsplit(url).hostname) else {}
        try:
            # The library's timeouts also run while a handler blocks the loop. Its queue is emptied at each turn.
            async with patience(OPEN_SECONDS):
                socket = await connect(url, compression=None, open_timeout=None, ping_interval=None, max_queue=None,
                                       close_timeout=CLOSE_SECONDS, max_size=MESSAGE_BYTES_MAX, **options, **route)
        except (OSError, EOFError, WebSocketException) as why:
            may_need_tls = tls and not options and not isinstance(why, (ConnectionRefusedError, TimeoutError))
            hint = " (a CA is given, but this address has no TLS: begin it with wss://)" if may_need_tls else ""
            raise Disconnected((str(why) or "no answer") + hint) from why
        return cls(socket, notify)

    @property
    def is_open(self) -> bool:
        return not self._reader.done()

    @property
    def signs_of_life(self) -> int:
        return self._messages + self._pongs

    @property
    def least_round_trip(self) -> float | None:
        """None until there are enough pings that a busy moment cannot have delayed them all."""
        return self._least_round_trip if self._pongs >= TRIP_PINGS else None

    def ping_soon(self) -> None:
        self._is_ping_due.set()

    def abandon(self) -> None:
        """For a node that is silent."""
        self._is_silent = True
        with contextlib.suppress(OSError, AttributeError):  # a request that is not delivered yet must never arrive
            self._socket.transport.get_extra_info("socket").setsockopt(SOL_SOCKET, SO_LINGER, struct.pack("ii", 1, 0))
        self._socket.transport.abort()

    @property
    def close_reason(self) -> str:
        if self._is_silent:
            return "the node has not answered a ping"
        return str(self._socket.close_reason or "the connection was lost")

    async def call(self, method: str, params: Fields, first: Callable[[Fields], None] | None = None) -> Fields:
        """The result. `first` gets it before any notification that follows it is handled."""
        number, response = next(self._ids), asyncio.get_running_loop().create_future()
        text = json.dumps({"jsonrpc": "2.0", "id": number, "method": method, "params": params})
        if len(text) > REQUEST_BYTES_MAX:
            raise ValueError(f"the request {method} has {len(text)} bytes, and a node takes {REQUEST_BYTES_MAX}")
        if not self.is_open:
            raise Disconnected(self.close_reason)
        self._waiting[number] = response, first
        try:
            await self._socket.send(text)
            result: Fields = await response
            return result
        except ConnectionClosed as why:
            raise Disconnected(self.close_reason) from why
        finally:
            del self._waiting[number]
            if response.done() and not response.cancelled():
                response.exception()  # or asyncio reports that nobody has seen it

    async def wait_closed(self, seconds: float | None = None) -> None:
        if (await asyncio.wait([self._reader], timeout=seconds))[0]:
            self._reader.result()

    async def close(self) -> None:
        await asyncio.shield(self._socket.close())  # the library would swallow a cancellation of this task
        await self.wait_closed()

    async def _ping(self) -> None:
        while not self._is_silent:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(PING_SECONDS):
                    await self._is_ping_due.wait()
            asked_at, messages = time.monotonic(), self._messages
            try:
                async with patience(PONG_SECONDS):
                    await (await self._socket.ping())
                self.round_trip, self._pongs = time.monotonic() - asked_at, self._pongs + 1
                self._least_round_trip = min(self._least_round_trip, self.round_trip)
                self._is_ping_due.clear()
            except ConnectionClosed:
                return
            except TimeoutError:  # after a busy time the pong may still lie behind messages that are being read
                was_busy = time.monotonic() - asked_at > 2 * PONG_SECONDS
                self._is_silent = not (was_busy and self._messages != messages)
        self.abandon()

    async def _read(self) -> None:
        try:
            async for text in self._socket:
                self._messages += 1
                self._take(json.loads(text))
        except ConnectionClosed:
            pass
        finally:
            self._pinger.cancel()
            for response, _ in self._waiting.values():
                if not response.done():
                    response.set_exception(Disconnected(self.close_reason))

    def _take(self, message: Fields) -> None:
        if "method" in message:
            self._notify(message["method"], message["params"])
            return
        response, first = self._waiting.get(message["id"], (None, None))
        if response is None or response.done():
            return
        if "error" in message:
            response.set_exception(error_from(message["error"]))
            return
        if first:
            first(message["result"])
        response.set_result(message["result"])
