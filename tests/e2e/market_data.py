#!/usr/bin/env python3
"""Market data through the gateway: subscriptions, books, gaps, staleness, slow readers, and the relay between nodes.

Each part has its own simulator and nodes. They run side by side, since one waits out the linger of a subscription.
"""
import asyncio
import contextlib
import http.client
import itertools
import json
import operator
import socket
import ssl
import subprocess
import tempfile
import time
from decimal import Decimal

import websockets
import websockets.frames

from gateway_rig import BTC, DOCUMENT, Nodes, Socket, check_async, eventually, signed, trading_nodes
from master import ends_with, says, settled
from real_cluster import FRANKFURT, SINGAPORE, TOKYO
from real_processes import PATIENCE_SECONDS, exchange, expect, node

LINGER_SECONDS = 30
NOT_FOUND = 5  # how cafctl ends
BOOK = f"book.{BTC}.100ms"
has_trades = operator.itemgetter("trades")


class Book:
    def __init__(self):
        self.sides, self.change = {"bids": {}, "asks": {}}, None

    def apply(self, message, change, is_snapshot):
        """Takes the gateway's levels and the exchange's alike: both end with a price and an amount."""
        expect(is_snapshot or self.change is not None, "a change came before the snapshot")
        expect(is_snapshot or change > self.change, f"the change {change} follows {self.change}")
        for side, before in self.sides.items():
            levels = {} if is_snapshot else before
            levels = levels | {Decimal(price): Decimal(amount) for *_, price, amount in message[side]}
            self.sides = self.sides | {side: {price: amount for price, amount in levels.items() if amount}}
        self.change = change


class Trader:
    """A client of the simulator itself, which remembers the book as it was after each change."""

    def __init__(self, wire):
        self.wire, self.ids, self.book, self.books = wire, itertools.count(1), Book(), {}

    @classmethod
    async def open(cls, nodes, channel=BOOK):
        trader = cls(await websockets.connect(f"ws://127.0.0.1:{nodes.market.port}/ws/api/v2", max_size=None,
                                              max_queue=None, close_timeout=0.1))
        await trader.call("public/auth", grant_type="client_credentials", client_id="sim-key-1",
                          client_secret="sim-secret-1")
        await trader.call("public/subscribe", channels=[channel])
        return trader

    async def receive(self):
        message = json.loads(await asyncio.wait_for(self.wire.recv(), PATIENCE_SECONDS), parse_float=Decimal)
        if data := message.get("params", {}).get("data"):
            self.book.apply(data, data["change_id"], data["type"] == "snapshot")
            self.books[self.book.change] = self.book.sides
        return message

    async def call(self, method, **params):
        await self.wire.send(json.dumps({"jsonrpc": "2.0", "id": next(self.ids), "method": method, "params": params}))
        while "id" not in (response := await self.receive()):
            pass
        expect("result" in response, f"the simulator refuses {method}: {response}")

    async def book_at(self, change):
        while self.book.change is None or self.book.change < change:
            await self.receive()
        expect(change in self.books, f"the simulator has sent no change {change}")
        return self.books[change]


async def reader_of(nodes, secret, *channels, at=TOKYO, **rules):
    reader = await Socket.open(nodes.url(at), "reader", secret)
    for channel in channels:
        await reader.call("market.subscribe", channel=channel, instrument=BTC, **rules)
    return reader


async def narrow_reader(nodes, secret, tls=None):
    """One whose kernel takes little for it."""
    narrow = socket.socket()
    narrow.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 32_768)
    narrow.connect(("127.0.0.1", nodes.ports[TOKYO]))
    url = nodes.url().replace("ws:", "wss:" if tls else "ws:")
    secure = {"ssl": tls, "server_hostname": "127.0.0.1"} if tls else {}
    reader = Socket(await websockets.connect(url, sock=narrow, max_size=None, max_queue=None, **secure))
    await reader.call("login", **signed("reader", secret))
    return reader


async def follow(reader, book):
    message = await reader.notice("book")
    book.apply(message, message["change"], message["snapshot"])
    return message


async def has_the_true_book(reader, trader):
    """Its next message of the book is a snapshot, and the changes that follow keep it equal to the simulator's."""
    book = Book()
    expect((await follow(reader, book))["snapshot"], "the book begins with a snapshot")
    for _ in range(5):
        expect(not (await follow(reader, book))["snapshot"], "and goes on with changes")
        expect(all(book.sides.values()) and book.sides == await trader.book_at(book.change), "the books are equal")


async def until_stale(reader, *channels):
    """Forgets all that came on these channels before their `stale`, and gives the texts."""
    texts = {}
    while texts.keys() != set(channels):
        if not reader.notices:
            await reader.receive()
        method, params = reader.notices.pop(0)
        if method == "stale":
            expect(params["reason"] == "not_live", f"it is stale as {params}")
            texts[params["channel"]] = params["text"]
        else:
            expect(method not in texts, f"{method} is fresh again before the others are stale")
    return " ".join(texts.values())


def audited(nodes, kind, channel=""):
    lines = [json.loads(line) for line in nodes.market.audit.read_text().split("\n")[:-1]]
    return [each for each in lines if each["kind"] == kind and (not channel or channel in each["channels"])]


async def readers_share_one_subscription_that_lingers(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        secret = nodes.key("reader")
        readers = [await reader_of(nodes, secret, "book") for _ in range(4)]
        for each in readers:
            await each.notice("book")
        await readers[0].place("a")
        placed = await eventually("the order is logged", lambda: audited(nodes, "order_placed"))
        subscribed = audited(nodes, "subscribed", BOOK)
        expect(len(subscribed) == 1, f"four readers cause one subscription: {subscribed}")
        expect(subscribed[0]["connection"] not in [each["connection"] for each in
                                                   placed + audited(nodes, "authenticated")], "where no order can go")
        await readers[0].call("market.unsubscribe", channel="book", instrument=BTC)
        for each in readers[1:]:
            await each.wire.close()
        late = await reader_of(nodes, secret, "book")
        expect((await late.notice("book"))["snapshot"], "a later reader is served from the node's book")
        left = time.monotonic()
        late.wire.transport.abort()
        await eventually("the subscription ends", lambda: audited(nodes, "unsubscribed", BOOK), 2 * LINGER_SECONDS)
        expect(time.monotonic() - left > LINGER_SECONDS - 1, "not before it has lingered")
        expect(audited(nodes, "subscribed", BOOK) == subscribed, "and it was the only one")
        expect((await (await reader_of(nodes, secret, "book")).notice("book"))["snapshot"], "it can begin anew")


async def a_book_is_true_after_a_gap(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        trader = await Trader.open(nodes)
        reader = await reader_of(nodes, nodes.key("reader", "--read-only"), "book")
        await has_the_true_book(reader, trader)
        source = audited(nodes, "subscribed", BOOK)[-1]["connection"]
        for _ in range(2):  # the second repair has to wait for its turn
            nodes.tell_exchange("/faults", type="gap", target=source, count=2)
            expect("gap" in await until_stale(reader, "book"), "the reader hears of the gap")
            await has_the_true_book(reader, trader)
        expect(audited(nodes, "subscribed", BOOK)[-1]["connection"] == source, "it is repaired on the same connection")


async def a_dead_book_is_stale_and_wrong_names_cost_their_sender(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        trader = await Trader.open(nodes)
        reader = await reader_of(nodes, nodes.key("reader", "--read-only"), "book")
        await has_the_true_book(reader, trader)
        source = audited(nodes, "subscribed", BOOK)[-1]["connection"]
        careless = await Socket.open(nodes.url(), "careless", nodes.key("careless", "--read-only"))
        await careless.call("instruments", name=BTC)
        for number in range(1000):
            await careless.refused("unknown_instrument", "market.subscribe", channel="book", instrument=f"NO{number}")
        for word, fault in (("has not followed", {"type": "mute_channel",
                                                  "params": {"channel": "book", "until": "subscribe"}}),
                            ("crossed", {"type": "cross_book", "count": 1})):
            nodes.tell_exchange("/faults", target=source, **fault)
            expect(word in await until_stale(reader, "book"), f"the reader hears that the book {word}")
            await has_the_true_book(reader, trader)
        expect("NO1" not in nodes.market.audit.read_text(), "the exchange is asked for no wrong name")
        message = await reader.notice("book")
        expect(message["at_ms"] <= message["received_ms"] <= time.time() * 1000, f"its time of receipt: {message}")


async def stale_data_is_marked_and_then_fresh(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        trader, secret = await Trader.open(nodes), nodes.key("reader", "--read-only")
        reader = await reader_of(nodes, secret, "book", "ticker")
        quiet = await Socket.open(nodes.url(), "reader", secret)
        listed = (await quiet.call("instruments"))["instruments"]
        spread = next(each["name"] for each in listed if "-FS-" in each["name"])  # nobody trades it
        await quiet.call("market.subscribe", channel="trades", instrument=spread)
        await has_the_true_book(reader, trader)
        await eventually("all is subscribed", lambda: audited(nodes, "subscribed", f"trades.{spread}.100ms"))
        refusal = nodes.tell_exchange("/faults", type="refuse_upgrade")
        nodes.tell_exchange("/faults", type="mute", target=audited(nodes, "subscribed", BOOK)[-1]["connection"])
        await until_stale(reader, "book", "ticker")  # these may accuse each other before the connection is given up
        expect("silent" in await until_stale(quiet, "trades"), "a silent exchange is noticed")
        late = await reader_of(nodes, secret, "book")
        await until_stale(late, "book")
        expect(nodes.ctl("gateway")["markets"][0]["stale"] == 3, "the operator sees it")
        fresh_ms = time.time() * 1000 - 1000
        node.answer_of(http.client.HTTPConnection(nodes.market.control), "DELETE", f"/faults/{refusal['id']}", None)
        await has_the_true_book(reader, trader)
        await has_the_true_book(late, trader)
        expect((await reader.notice("ticker"))["at_ms"] > fresh_ms, "the ticker is fresh")
        expect((await quiet.notice("trades"))["trades"] == [], "a channel without trades says that it is live again")
        expect(nodes.ctl("gateway")["markets"][0]["stale"] == 0, "nothing is stale")


async def depth_and_interval_thin_a_book(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        trader, secret = await Trader.open(nodes), nodes.key("reader", "--read-only")
        top = await reader_of(nodes, secret, "book", depth=3)
        shown = [await top.notice("book") for _ in range(5)]
        for before, message in zip(shown, shown[1:]):
            true = await trader.book_at(message["change"])
            for side, is_falling in (("bids", True), ("asks", False)):
                expect([tuple(map(Decimal, each)) for each in message[side]]
                       == sorted(true[side].items(), reverse=is_falling)[:3], f"the best three {side} are {message}")
            expect(message["snapshot"] and (message["bids"], message["asks"]) != (before["bids"], before["asks"]),
                   "each is a snapshot, and differs from the last")
        began, book = time.monotonic(), Book()
        seldom = await reader_of(nodes, secret, "book", "ticker", interval_ms=500)
        first = await follow(seldom, book)
        for _ in range(3):
            await follow(seldom, book)
            expect(book.sides == await trader.book_at(book.change), "merged changes keep the book true")
        took = time.monotonic() - began
        expect(took >= 1.5 and len(seldom.notices) <= 1 + took / 0.5, f"each channel keeps the interval, in {took} s")
        expect(sum(first["change"] < each <= book.change for each in trader.books) > 3, "changes were merged")
        await top.refused("bad_request", "market.subscribe", channel="ticker", instrument=BTC, depth=1)
        await top.refused("bad_request", "market.subscribe", channel="trades", instrument=BTC, interval_ms=1)


async def fill_socket(nodes, reader, instrument):
    """Asks for 80 documents, and reads none. The node has queued them all by the time that it subscribes.

    To have sent the requests proves nothing: TCP may hold them back for 40 ms, until the first is acknowledged.
    """
    batch = json.dumps([{"jsonrpc": "2.0", "id": each, "method": "rpc.discover"} for each in range(8)])
    reader.wire.transport.pause_reading()
    for _ in range(10):
        await reader.wire.send(batch)
    await reader.wire.send(json.dumps({"jsonrpc": "2.0", "method": "market.subscribe",
                                       "params": {"channel": "ticker", "instrument": instrument}}))
    await eventually("the node subscribes", lambda: any(
        name.startswith(f"ticker.{instrument}.") for each in audited(nodes, "subscribed") for name in each["channels"]))


async def a_slow_reader_gets_merged_changes_and_a_count(binaries):
    with trading_nodes(binaries, is_alone=True, gateway="raw_market_data: true") as nodes:
        nodes.tell_exchange("/settings", credits=False)
        trader, secret = await Trader.open(nodes, f"book.{BTC}.raw"), nodes.key("reader", "--read-only")
        slow = await narrow_reader(nodes, secret)
        for channel in ("book", "trades"):
            await slow.call("market.subscribe", channel=channel, instrument=BTC)
        quick = await reader_of(nodes, secret, "trades")
        await quick.notice("trades", has_trades)
        number = (await slow.notice("trades", has_trades))["trades"][-1]["number"]
        await fill_socket(nodes, slow, BTC)
        for side in ("buy", "sell") * 200:
            await trader.call(f"private/{side}", instrument_name=BTC, amount=10, type="market")
        for _ in range(400):
            last = await quick.notice("trades", has_trades)
            expect(last["missed"] == 0, "the quick reader misses nothing")
        slow.wire.transport.resume_reading()
        missed = 0
        while number < last["trades"][-1]["number"]:
            message = await slow.notice("trades", has_trades)
            expect(message["trades"][0]["number"] == number + 1 + message["missed"], f"after {number}: {message}")
            number, missed = message["trades"][-1]["number"], missed + message["missed"]
        expect(missed, "the slow reader has missed no trade")
        book, busy_until, messages = Book(), trader.book.change, 0
        first = await follow(slow, book)
        while book.change < busy_until:
            messages += 1
            expect(not (await follow(slow, book))["snapshot"], "it gets one snapshot")
        expect(book.sides == await trader.book_at(book.change), "its book is true")
        changes = sum(first["change"] < each <= book.change for each in trader.books)
        expect(changes - messages > 300, f"{changes} changes came merged into {messages}")


async def control_frames_pass_a_backlog(nodes, tls=None):
    reader = await narrow_reader(nodes, nodes.key("reader", "--read-only"), tls)
    await fill_socket(nodes, reader, BTC)
    pong = await reader.wire.ping()
    reader.wire.transport.resume_reading()
    documents = []
    while len(documents) < 80:
        documents += [each["result"] for each in await reader.receive() or []]
    expect(documents == [DOCUMENT] * 80, "messages that were written in parts are whole")
    await asyncio.wait([pong], timeout=PATIENCE_SECONDS)
    expect(pong.done() and not pong.exception(), "the ping among them is answered")
    await fill_socket(nodes, reader, "ETH-PERPETUAL")
    if hasattr(reader.wire, "write_close_frame"):
        await reader.wire.write_close_frame(websockets.frames.Close(1000, ""))
    else:  # from websockets 14 on
        reader.wire.protocol.send_close(1000)
        reader.wire.send_data()
    reader.wire.transport.resume_reading()
    expect((await reader.closed())[0] == 1000, "and so is a close frame")


async def a_full_socket_keeps_messages_whole(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        await control_frames_pass_a_backlog(nodes)
    with tempfile.TemporaryDirectory() as folder:
        certificate, key = f"{folder}/gateway.crt", f"{folder}/gateway.key"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=localhost", "-addext",
                        "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", certificate], check=True,
                       capture_output=True)
        section = f"tls: {{certificate: {certificate}, key: {key}}}"
        with trading_nodes(binaries, is_alone=True, gateway=section) as nodes:
            await control_frames_pass_a_backlog(nodes, ssl.create_default_context(cafile=certificate))


async def operators_see_markets_and_unknown_names_are_told(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        trader = await Trader.open(nodes)
        expect(nodes.ctl("gateway")["markets"] == [], "nothing is subscribed unasked")
        ticker = nodes.ctl(f"market ticker {BTC}")
        expect(Decimal(ticker["bid"]) < Decimal(ticker["ask"]) and ticker["relayed_by"] is None, f"a ticker: {ticker}")
        reader = await reader_of(nodes, nodes.key("reader", "--read-only"), "book")
        await reader.notice("book", lambda each: not each["snapshot"])
        book = nodes.ctl(f"market book {BTC} --depth 2")
        expect([tuple(map(Decimal, each)) for each in book["asks"]]
               == sorted((await trader.book_at(book["change"]))["asks"].items())[:2], f"the best two asks: {book}")
        says(nodes, TOKYO, f"market ticker {BTC}", BTC, "bid", "mark")
        says(nodes, TOKYO, f"market book {BTC}", "BID", "ASK")
        says(nodes, TOKYO, "gateway", nodes.url(), "1 of 128", "deribit", "live")
        expect(nodes.ctl("gateway")["markets"][0]["channels"] == 2, "the ticker lingers beside the book")
        await reader.call("instruments", name=BTC)
        await reader.refused("unknown_instrument", "market.subscribe", channel="book", instrument="NO-SUCH")
        await reader.refused("not_found", "market.subscribe", channel="book", instrument=BTC, exchange="other")
        ends_with(nodes, TOKYO, "market book NO-SUCH", NOT_FOUND, "NO-SUCH")


@contextlib.asynccontextmanager
async def forwarded(listener, to_port, hidden=()):
    """Passes connections on from a bound socket to a port of loopback. Names in `hidden` arrive in reverse."""
    async def pump(source, target):
        with contextlib.closing(target), contextlib.suppress(ConnectionError):
            while some := await source.read(65_536):
                for name in list(hidden):
                    while any(some.endswith(name[:end]) for end in range(2, len(name))):
                        some += await source.readexactly(1)
                    some = some.replace(name, name[::-1])
                target.write(some)

    async def serve(client_in, client_out):
        server_in, server_out = await asyncio.open_connection("127.0.0.1", to_port)
        with contextlib.suppress(asyncio.CancelledError):
            await asyncio.gather(pump(client_in, server_out), pump(server_in, client_out))
    # From Python 3.12 on, `async with` would wait for the connections, which the nodes keep open.
    with contextlib.closing(await asyncio.start_server(serve, sock=listener.dup())):
        yield


async def asking_for_a_new_listing_reads_the_list_again(binaries):
    name, hidden = "ETH-PERPETUAL", [b"ETH-PERPETUAL"]
    with exchange(binaries) as market, Nodes(binaries, market, is_alone=True) as nodes, socket.socket() as relay:
        relay.bind(("127.0.0.1", 0))
        async with forwarded(relay, market.port, hidden):
            await asyncio.to_thread(nodes.start, TOKYO, relay.getsockname()[1])
            await asyncio.to_thread(nodes.wait_until_ready)
            reader = await reader_of(nodes, await asyncio.to_thread(nodes.key, "reader", "--read-only"))
            await reader.call("instruments", name=BTC)
            hidden.clear()
            await reader.refused("unknown_instrument", "instruments", name=name)
            deadline = time.monotonic() + PATIENCE_SECONDS
            while "error" in (answer := await reader.ask("instruments", {"name": name})):
                expect(time.monotonic() < deadline, f"the new listing stays unknown: {answer}")
                await asyncio.sleep(0.5)
            await reader.call("market.subscribe", channel="book", instrument=name)
            await reader.notice("book")


async def a_node_that_is_cut_off_gets_data_relayed(binaries):
    with exchange(binaries) as market, Nodes(binaries, market, is_alone=False) as nodes, socket.socket() as dead_end:
        dead_end.bind(("127.0.0.1", 0))  # it refuses whoever dials, until it listens
        nodes.start(TOKYO, exchange_port=dead_end.getsockname()[1])
        for name in (SINGAPORE, FRANKFURT):
            nodes.start(name)
        settled(nodes)
        trader, secret = await Trader.open(nodes), nodes.key("reader", "--read-only")
        reader = await reader_of(nodes, secret, "book")
        expect("does not reach" in await until_stale(reader, "book"), "it says what is wrong")
        for channel in ("ticker", "trades"):
            await reader.call("market.subscribe", channel=channel, instrument=BTC)
        curious = await reader_of(nodes, secret)  # this node has no list of instruments, so each source is asked
        await curious.call("market.subscribe", channel="ticker", instrument="NO-SUCH")

        async def served_by():
            await curious.notice("stale", lambda each: each["reason"] == "unknown_instrument")
            await has_the_true_book(reader, trader)
            await reader.notice("ticker")
            await reader.notice("trades", has_trades)
            reader.notices.clear()
            return nodes.ctl(f"market ticker {BTC}")["relayed_by"]
        first = await served_by()
        says(nodes, TOKYO, "gateway", f"relayed by {first}")
        expect(len(audited(nodes, "subscribed", BOOK)) == 2, "one node has subscribed, beside the test's own client")
        nodes.kill(first)
        expect(first in await until_stale(reader, "book", "ticker", "trades"), "the reader hears of the relay's end")
        expect({first, await served_by()} == {SINGAPORE, FRANKFURT}, "the third node relays")
        nodes.ctl("sup kill services/gateway/connections/deribit.relay")
        expect("has ended" in await until_stale(reader, "book", "ticker", "trades"), "the reader hears of the kill")
        expect(await served_by() is not None, "the restarted actor finds a relay")
        async with forwarded(dead_end, market.port):
            expect("again" in await until_stale(reader, "book", "ticker", "trades"), "it reaches the exchange itself")
            expect(await served_by() is None, "and needs no relay")


async def a_silent_mark_is_confirmed_in_time_for_a_relayed_node(binaries):
    """The test is the node that is relayed to."""
    with trading_nodes(binaries, is_alone=True) as nodes:
        token = json.loads(nodes.call(TOKYO, "GET", "/api/v1/gateway/relay")[1])["token"]
        relayed = await websockets.connect(nodes.url(), max_queue=None, close_timeout=0.1)

        async def ask(method, **params):
            """Gives the times of the tickers that come before the response."""
            await relayed.send(json.dumps({"jsonrpc": "2.0", "id": 1, "method": method,
                                           "params": {"exchange": "deribit", **params}}))
            times = []
            while "id" not in (message := json.loads(await asyncio.wait_for(relayed.recv(), PATIENCE_SECONDS))):
                times += [message["params"]["at_ms"]] if message["method"] == "ticker" else []
            expect("result" in message, f"{method} is answered with {message}")
            return times

        async def ticker_after(at_ms):
            while not (later := [each for each in await ask("relay.ping", marks=[BTC]) if each > at_ms]):
                expect(time.time() * 1000 < at_ms + PATIENCE_SECONDS * 1000, "no ticker comes")
                await asyncio.sleep(0.2)
            return later[0]
        await ask("relay.login", token=token)
        await ask("relay.subscribe", channel="ticker", instrument=BTC)
        await ticker_after(time.time() * 1000)
        nodes.tell_exchange("/faults", type="mute_channel", params={"channel": "ticker", "until": "subscribe"})
        muted_ms = time.time() * 1000
        silent_ms = await ticker_after(muted_ms + 100) - muted_ms
        expect(1000 < silent_ms < 5000, f"the mark price, which holds for 5 s, was silent for {silent_ms} ms")


if __name__ == "__main__":
    check_async("market_data", [
        readers_share_one_subscription_that_lingers, a_node_that_is_cut_off_gets_data_relayed,
        stale_data_is_marked_and_then_fresh, a_book_is_true_after_a_gap, depth_and_interval_thin_a_book,
        a_slow_reader_gets_merged_changes_and_a_count, a_full_socket_keeps_messages_whole,
        operators_see_markets_and_unknown_names_are_told, a_dead_book_is_stale_and_wrong_names_cost_their_sender,
        a_silent_mark_is_confirmed_in_time_for_a_relayed_node, asking_for_a_new_listing_reads_the_list_again],
        at_once=3)
