"""The C++ client behind the Python client's interface, so that both pass one set of scenarios.

Each call goes to client-driver, whose folder is in CAFNODE_CPP_CLIENT. Nothing here decides what a client decides.
"""
import asyncio
import atexit
import collections
import concurrent.futures
import contextlib
import dataclasses
import functools
import itertools
import json
import os
import pathlib
import subprocess
import sys
import threading
import types
from decimal import Decimal

sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "clients/python"))
import cafnode  # noqa: E402
from cafnode import inbox, records  # noqa: E402
from cafnode.client import digits_of  # noqa: E402

FOLDER = os.environ.get("CAFNODE_CPP_CLIENT")
ERRORS = cafnode.Refused, cafnode.Unknown, cafnode.LoginFailed
TIFS = {None: None, "gtc": 0, "day": 1, "fok": 2, "ioc": 3}
POLICIES = {None: None, "restore": 0, "leave": 1, "cancel": 2}


class Driver:
    def __init__(self):
        self.process = subprocess.Popen([pathlib.Path(FOLDER, "client-driver")], stdin=subprocess.PIPE,
                                        stdout=subprocess.PIPE, text=True)
        self.numbers, self.waiting, self.lock = itertools.count(), {}, threading.Lock()
        self.reader = threading.Thread(target=self.read, daemon=True)
        self.reader.start()

    def read(self):
        for reply in map(json.loads, self.process.stdout):
            future = self.waiting.pop(reply["number"])
            if "result" in reply:
                future.set_result(reply["result"])
                continue
            kind, reason, text, sent, name = reply["error"]
            why = ERRORS[kind](reason, text, sent)
            why.id = name or None
            future.set_exception(why)
        for future in list(self.waiting.values()):
            future.set_exception(RuntimeError(f"client-driver has ended with {self.process.wait()}"))

    def send(self, call, **arguments):
        future = concurrent.futures.Future()
        future.set_running_or_notify_cancel()
        with self.lock:
            self.waiting[number := next(self.numbers)] = future
            print(json.dumps({"call": call, "number": number, **arguments}, default=digits_of), file=self.process.stdin,
                  flush=True)
        return future

    def now(self, call, **arguments):
        try:
            return self.send(call, **arguments).result(30)
        except cafnode.Refused as why:
            raise ValueError(why.text) from None

    def end(self):
        """Its loop has to run out by itself, and a sanitizer's finding is in its exit code."""
        self.process.stdin.close()
        try:
            code = self.process.wait(20)
        finally:
            self.process.kill()
        self.reader.join()
        self.process.stdout.close()
        if code != 0:
            raise RuntimeError(f"client-driver has ended with {code}")


@functools.cache
def shared_driver():
    """For what needs no connection."""
    driver = Driver()
    atexit.register(driver.end)
    return driver


def with_nones(value):
    """The C++ client has an empty text where the Python client has None."""
    if isinstance(value, tuple):
        return tuple(map(with_nones, value))
    if not dataclasses.is_dataclass(value):
        return value
    optional = {each.name for each in dataclasses.fields(value) if each.type == str | None}
    return type(value)(**{name: (each or None) if name in optional else with_nones(each)
                          for name, each in vars(value).items()})


def record(kind, fields):
    return None if fields is None else with_nones(records.read(kind, fields))


def by_name(kind, rows):
    return {name: record(kind, each) for name, each in rows.items()}


def sizes_of(rows):
    return collections.defaultdict(Decimal, {name: Decimal(size) for name, size in rows.items()})


def event_of(told):
    if told is None:
        return None
    kind, fields = getattr(cafnode, told["kind"]), told["fields"]
    if kind is cafnode.Snapshot:
        orders = tuple(record(cafnode.Order, each) for each in fields["orders"])
        return kind(orders, dict(sizes_of(fields["positions"])))
    return record(kind, fields)


def url_of(address):
    return shared_driver().now("now.url", address=address)


class Instrument(cafnode.Instrument):
    def round_price(self, price, side):
        return Decimal(shared_driver().now("now.round_price", rules=dataclasses.asdict(self), price=digits_of(price),
                                           side=side.lower()))

    def least_amount(self, price):
        return Decimal(shared_driver().now("now.least_amount", rules=dataclasses.asdict(self), price=digits_of(price)))


class State:
    orders = property(lambda self: by_name(cafnode.Order, self.state()["orders"]))
    positions = property(lambda self: sizes_of(self.state()["positions"]))
    halts = property(lambda self: by_name(cafnode.Halt, self.state()["halts"]))


class Inbox(State):
    """There is one at a time."""

    def __init__(self):
        self.ask("make", own_max=inbox.ORDER_EVENTS_MAX)

    def ask(self, call, **arguments):
        return shared_driver().now("inbox." + call, **arguments)

    def state(self):
        return self.ask("state")

    sees_all_keys = property(fset=lambda self, _: self.ask("see_all_keys"))

    def notify(self, method, params):
        self.ask("notify", method=method, params=params)

    def begin_stream(self, result):
        self.ask("begin_stream", result=result)

    def take_response(self, result):
        self.ask("take_response", result=result)

    def doubt_unlogged(self):
        self.ask("doubt_unlogged")

    def end_if_unlogged(self, name):
        self.ask("end_if_unlogged", id=name)

    def note_lease(self, lease):
        self.ask("note_lease", lease=lease)

    def take(self):
        return event_of(self.ask("take"))

    def position_in(self, pool, instrument):
        return Decimal(self.ask("position", pool=pool, instrument=instrument))

    def watching(self, name):
        return contextlib.nullcontext(types.SimpleNamespace(
            has_reached=lambda order: self.ask("has_reached", id=name, order=dataclasses.asdict(order))))


class Client(State):
    def __init__(self, nodes, key, secret, *, lease=None, timeout=8, early=True, **more):
        self.options = {"nodes": [nodes] if isinstance(nodes, str) else nodes, "key": key, "secret": secret,
                        "lease_ms": lease and round(lease * 1000), "timeout_ms": round(timeout * 1000), "early": early,
                        **more}

    async def __aenter__(self):
        self.driver = Driver()
        try:
            await self.ask("connect", **self.options)
        except BaseException:
            self.driver.end()
            raise
        return self

    async def __aexit__(self, *_):
        await self.ask("close")
        await asyncio.to_thread(self.driver.end)

    async def ask(self, call, **arguments):
        return await asyncio.wrap_future(self.driver.send(call, **arguments))

    def state(self):
        return self.driver.now("now.state")

    node = property(lambda self: self.state()["node"])
    pool_states = property(lambda self: by_name(cafnode.PoolState, self.state()["pool_states"]))
    budgets = property(lambda self: by_name(cafnode.Budget, self.state()["budgets"]))

    def position(self, instrument, pool):
        return Decimal(self.driver.now("now.position", instrument=instrument, pool=pool))

    def block(self, seconds):
        self.driver.now("now.block", ms=round(seconds * 1000))

    async def events(self):
        for turn in itertools.count():  # by both of its calls
            if told := await (self.ask("next_event") if turn % 2 else self.ask("next_event_within", ms=300)):
                yield event_of(told)

    async def renew(self):
        await self.ask("renew")

    async def place(self, instrument, side, amount, price=None, tif=None, after_loss=None, trigger_price=None, **more):
        return record(cafnode.Order, await self.ask(
            "place", instrument=instrument, side=side, amount=digits_of(amount), price=digits_of(price), tif=TIFS[tif],
            after_loss=POLICIES[after_loss], trigger_price=digits_of(trigger_price), **more))

    async def place_exits(self, instrument, side, amount, *, stop_loss, take_profit, **more):
        return record(cafnode.Exits, await self.ask(
            "place_exits", instrument=instrument, side=side, amount=digits_of(amount), stop_loss=digits_of(stop_loss),
            take_profit=digits_of(take_profit), **more))

    async def edit(self, id, *, price=None, amount=None, trigger_price=None):
        return record(cafnode.Order, await self.ask("edit", id=id, price=digits_of(price), amount=digits_of(amount),
                                                    trigger_price=digits_of(trigger_price)))

    async def cancel(self, id):
        return record(cafnode.Order, await self.ask("cancel", id=id))

    async def cancel_all(self, instrument=None, side=None, protective=False):
        return await self.ask("cancel_all", instrument=instrument, side=side, protective=protective)

    async def order(self, id):
        return record(cafnode.Order, await self.ask("order", id=id))

    async def fills(self):
        return [record(cafnode.Fill, each) for each in await self.ask("fills")]

    async def instruments(self, kind=None, exchange=None):
        return [record(Instrument, each) for each in await self.ask("instruments", kind=kind, exchange=exchange)]

    async def instrument(self, name, exchange=None):
        return record(Instrument, await self.ask("instrument", name=name, exchange=exchange))

    async def balances(self, pool=None):
        return [record(cafnode.Balance, each) for each in await self.ask("balances", pool=pool)]

    async def account_positions(self, pool=None):
        return sizes_of(await self.ask("account_positions", pool=pool))

    async def subscribe(self, channel, instrument, **more):
        await self.ask("subscribe", channel=channel, instrument=instrument, **more)

    async def account(self, currency=None):
        return record(cafnode.Account, await self.ask("account", currency=currency))

    async def subscribe_account(self, currency=None):
        await self.ask("subscribe_account", currency=currency)

    async def set_leverage(self, instrument, leverage, pool=None):
        await self.ask("set_leverage", instrument=instrument, leverage=digits_of(leverage), pool=pool)

    async def stats(self, instrument, exchange=None):
        return record(cafnode.Stats, await self.ask("stats", instrument=instrument, exchange=exchange))

    async def candles(self, instrument, period="1m", **more):
        listed = await self.ask("candles", instrument=instrument, period=period, **more)
        return [record(cafnode.Candle, each) for each in listed]

    async def subscribe_budget(self):
        await self.ask("subscribe_budget")

    async def unsubscribe(self, channel, instrument, **more):
        await self.ask("unsubscribe", channel=channel, instrument=instrument, **more)

    async def call(self, method, **params):
        return await self.ask("call", method=method, params=params)
