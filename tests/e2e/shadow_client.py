"""Bare clients of Deribit's API, over a socket and over HTTP, for checks of the gateway."""
import asyncio
import hashlib
import hmac
import http.client
import itertools
import json
import time
import urllib.parse

import websockets

from gateway_rig import BTC
from real_cluster import TOKYO
from real_processes import PATIENCE_SECONDS, expect, failed

BOOK = f"book.{BTC}.raw"
ORDERS = "user.orders.any.any.raw"
BUY = {"instrument_name": BTC, "amount": 10, "price": 50_000}


def audit(market, *kinds):
    """Those lines of the simulator's audit log, without those of markers. It is asked, since its file lags behind."""
    pages = [market.ask("/audit?after=0")]
    while pages[-1]["next"] < pages[-1]["end"]:
        pages.append(market.ask(f"/audit?after={pages[-1]['next']}"))
    expect(pages[0]["first"] == 0, "the simulator has dropped the start of its audit log")
    lines = [line for line in "".join(each["text"] for each in pages).splitlines() if '"cafmark' not in line]
    return [each for each in map(json.loads, lines) if each["kind"] in kinds]


def parsed(text):
    """All that a node says passes through here."""
    expect("sim-secret" not in text, f"the exchange's secret is in {text[:300]}")
    return json.loads(text)


def now_ms():
    return time.time_ns() // 1_000_000


def sign(secret, *lines):
    return hmac.new(secret.encode(), "\n".join(map(str, lines)).encode(), hashlib.sha256).hexdigest()


def signed_login(key, secret, at_ms=None):
    at_ms = at_ms or now_ms()
    return {"grant_type": "client_signature", "client_id": key, "timestamp": at_ms, "nonce": "n", "data": "",
            "signature": sign(secret, at_ms, "n", "")}


class Caller:
    """What both kinds of client do with their `ask`."""

    async def call(self, method, **params):
        """The result. A new node has no credits yet, and a new mark price takes a moment: it asks again."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        while "error" in (response := await self.ask(method, params)):
            is_early = response["error"]["code"] in (10028, 10040)
            expect(is_early and time.monotonic() < deadline, f"{method} {params} failed: {response['error']}")
            await asyncio.sleep(0.1)
        return response["result"]

    async def refused(self, code, method, **params):
        response = await self.ask(method, params)
        expect(response.get("error", {}).get("code") == code, f"{method} {params} does not give {code}: {response}")
        return response["error"]

    async def buy(self, **more):
        return (await self.call("private/buy", **BUY | more))["order"]


class Http(Caller):
    """Signs each request with `key` and `secret`, or sends `authorization` as it is."""

    def __init__(self, nodes, key=None, secret=None, authorization=None, at=TOKYO, age_ms=0):
        self.port, self.key, self.secret = nodes.ports[at], key, secret
        self.authorization, self.age_ms = authorization, age_ms

    def header(self, verb, target, body=""):
        at_ms = now_ms() - self.age_ms
        signature = sign(self.secret, at_ms, "n", verb, target, body, "")
        return f"deri-hmac-sha256 id={self.key},ts={at_ms},sig={signature},nonce=n"

    def send(self, verb, target, body=""):
        """The text of the response."""
        authorization = self.header(verb, target, body) if self.key else self.authorization
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE_SECONDS)
        try:
            connection.request(verb, target, body or None, {"Authorization": authorization} if authorization else {})
            response = connection.getresponse()
            text = response.read().decode()
        finally:
            connection.close()
        expect(response.status == (400 if "error" in parsed(text) else 200), f"status {response.status} for {text}")
        return text

    async def ask(self, method, params):
        return parsed(await asyncio.to_thread(self.send, "GET", f"/api/v2/{method}?{urllib.parse.urlencode(params)}"))


class Socket(Caller):
    """One request at a time. `notices` has the data of each channel."""

    def __init__(self, wire):
        self.wire, self.ids, self.notices, self.login = wire, itertools.count(1), {}, None

    @classmethod
    async def open(cls, nodes, key=None, secret=None, at=TOKYO, **login):
        socket = await cls.to(nodes.url(at, "/ws/api/v2"))
        if key:
            socket.login = await socket.call("public/auth", **signed_login(key, secret), **login)
        return socket

    @classmethod
    async def at_exchange(cls, nodes):
        return await cls.to(f"ws://127.0.0.1:{nodes.market.port}/ws/api/v2")

    @classmethod
    async def to(cls, url):
        return cls(await websockets.connect(url, max_size=None, max_queue=None, close_timeout=0.1))

    async def receive(self):
        """The text of the next response; none for a notification, which must be of a channel that was asked for."""
        try:
            text = await asyncio.wait_for(self.wire.recv(), PATIENCE_SECONDS)
        except TimeoutError:
            raise failed("the node sends nothing") from None
        if "method" not in (message := parsed(text)):
            return text
        expect(message["params"].get("channel") in self.notices, f"nobody has asked for {text}")
        self.notices[message["params"]["channel"]].append(message["params"]["data"])
        return None

    async def exchange(self, text):
        await self.wire.send(text)
        while (response := await self.receive()) is None:
            pass
        return response

    async def ask(self, method, params):
        request = {"jsonrpc": "2.0", "id": next(self.ids), "method": method, "params": params}
        response = json.loads(await self.exchange(json.dumps(request)))
        expect(response["id"] == request["id"], f"{response} is the response to another request")
        return response

    async def subscribe(self, *channels):
        """A channel's first data may only follow the response."""
        taken = await self.call(f"{'private' if self.login else 'public'}/subscribe", channels=channels)
        for each in taken:
            self.notices.setdefault(each, [])
        return taken

    async def notice(self, channel, matches=lambda _: True):
        """The first such data of the channel; waits for it if need be."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        while (found := next(filter(matches, self.notices[channel]), None)) is None:
            expect(time.monotonic() < deadline, f"no such {channel} came; the last were {self.notices[channel][-3:]}")
            await self.receive()
        return found

    async def closed(self):
        """Reads to the end, and gives the code."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        try:
            while time.monotonic() < deadline:
                await self.receive()
        except websockets.ConnectionClosed:
            return self.wire.close_code
        raise failed("the node does not close the socket")
