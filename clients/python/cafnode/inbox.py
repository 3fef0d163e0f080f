"""Turns notifications into events, and keeps the state that they add up to."""
import asyncio
import collections
import contextlib
import dataclasses
from decimal import Decimal
from typing import Any, Iterable, Iterator

from .merger import REMEMBERED, Merger, Version, substance
from .order_watch import OrderWatch
from .records import (Account, Book, Budget, Candles, Event, Fill, Halt, LeaseEnded, Order, PoolState, PositionChanged,
                      Snapshot, Stale, Stats, Ticker, Trade, Trades, read)

ORDER_EVENTS_MAX = 100_000  # unread; beyond it a snapshot takes their place
TRADES_MAX = 1_000  # unread, of one instrument
CANDLES_MAX = 300  # likewise

Fields = dict[str, Any]
Topic = tuple[str, str, str, str | None]  # channel, exchange, instrument, and the period of candles


def version_in(fields: Fields) -> Version | None:
    return (fields["epoch"], fields["record"]) if "epoch" in fields else None


class Levels:
    """A book that changes are applied to. It is sorted only when the strategy takes it."""

    def __init__(self) -> None:
        self.at_ms = 0
        self.received_ms: int | None = None
        self.sides: dict[str, dict[Decimal, Decimal]] = {"bids": {}, "asks": {}}

    def apply(self, change: Fields) -> None:
        self.at_ms, self.received_ms = change["at_ms"], change.get("received_ms")
        for name, levels in self.sides.items():
            if change["snapshot"]:
                levels.clear()
            for price, amount in change[name]:
                if Decimal(amount):
                    levels[Decimal(price)] = Decimal(amount)
                else:
                    levels.pop(Decimal(price), None)

    def as_book(self, topic: Topic) -> Book:
        return Book(topic[1], topic[2], self.at_ms, tuple(sorted(self.sides["bids"].items(), reverse=True)),
                    tuple(sorted(self.sides["asks"].items())), self.received_ms)


class Inbox:
    """Orders and fills come first and in order. Of market data only the newest is kept, so nothing is acted on late."""

    def __init__(self) -> None:
        self.orders: dict[str, Order] = {}
        self.positions: dict[str, Decimal] = collections.defaultdict(Decimal)
        self.halts: dict[str, Halt] = {}
        self.pool_states: dict[str, PoolState] = {}
        self.budgets: dict[str, Budget] = {}
        self.homes: dict[str, str | None] = {}  # the node of each direct pool
        self.resume: Fields = {}  # the parameters with which orders.subscribe continues
        self.arrived = asyncio.Event()
        self.sees_all_keys = False
        self.unknown_topics: set[Topic] = set()  # a node has said that the exchange lacks them
        self._doubted: set[Topic] = set()  # the next node has not yet gone on with them
        self._watches: set[OrderWatch] = set()
        # By ID: the latest state of an order, and the sum of its fills that were shown.
        self._recent: collections.OrderedDict[str, tuple[Order | None, Decimal]] = collections.OrderedDict()
        self._merger = Merger()
        # Early fills that the numbered stream has not had: by key, pool and instrument, what each adds to the position.
        self._unlogged: dict[tuple[str, str, str], dict[tuple[str, str], Decimal]] = {}
        self._lease: int | None = None
        self._position_rows: dict[tuple[str, str], dict[str, Decimal]] = {}  # by key and instrument, then pool
        self._position_news: dict[tuple[object, ...], tuple[object, ...]] = {}  # the last of each position
        self._own: collections.deque[Event] = collections.deque()
        self._market: dict[Topic, Event | Levels] = {}
        self._books: dict[Topic, Levels] = collections.defaultdict(Levels)

    def take(self) -> Event | None:
        if self._own:
            return self._own.popleft()
        if not self._market:
            self.arrived.clear()
            return None
        topic = next(iter(self._market))
        event = self._market.pop(topic)
        return event.as_book(topic) if isinstance(event, Levels) else event

    def begin_stream(self, result: Fields) -> None:
        self.resume = {"stream": result["stream"], "after": result["seq"]}
        if result["resumed"]:
            return
        self.orders.clear()
        self.positions.clear()
        self._position_rows.clear()
        self._unlogged.clear()
        self._merger.forget_open()
        for each in result["orders"]:
            self._note_order(self._merger.take(read(Order, each), None, False))
        for each in result["positions"] + result.get("keyless_positions", []):
            self._note_position(each["key"], each["pool"], each["instrument"], Decimal(each["size"]))
        self._add(self._snapshot())

    def notify(self, method: str, params: Fields) -> None:
        if method in ("order", "fill"):
            self.resume["after"] = params["seq"]
            self._take_own(params, False)
        elif method in ("early_order", "early_fill"):
            self._take_own(params, True)
        elif method == "lease_ended":
            self.note_lease(None if params["lease"] == self._lease else self._lease)
        elif method == "halt":
            self._take_halt(read(Halt, params))
        elif method == "connection":
            self._take_pool_state(read(PoolState, params))
        elif method == "budget":
            budget = read(Budget, params)
            self.budgets[budget.pool] = self._market["budget", budget.pool, "", None] = budget
            self.arrived.set()
        elif method == "account":
            self._market["account", "", "", None] = read(Account, params)
            self.arrived.set()
        elif method == "position":
            self._take_position(read(PositionChanged, params))
        elif method == "stale":
            self.mark_stale(read(Stale, params))
        elif method in ("ticker", "book", "trades", "stats", "candles"):
            self._take_market((method, params["exchange"], params["instrument"], params.get("period")), params)

    def start_over(self) -> None:
        """A snapshot takes the place of the orders and fills that are unread."""
        self._own = collections.deque([self._snapshot(), *self.halts.values(), *self.pool_states.values()])

    def take_response(self, result: Fields) -> None:
        """One that has a version."""
        self._take_own(result, True)

    def doubt_unlogged(self) -> None:
        """The node that has told of these may be lost, and with it all that the cluster knew of them."""
        for order in list(self.orders.values()):
            if doubted := self._merger.doubt_if_unlogged(order.order_id):
                self._note_order(doubted)
                self._add(doubted)

    def end_if_unlogged(self, name: str) -> None:
        """No node knows this order. If only a lost home has told of it, nothing else will tell of its end."""
        order = self.orders.get(name)
        if order and self._merger.is_ahead(order.order_id):
            self._show(dataclasses.replace(order, status="cancelled", in_doubt=False, cancelling=False, reason="lost",
                                           text="its node was lost before the log had it"), None, False, None)

    @contextlib.contextmanager
    def watching(self, name: str) -> Iterator[OrderWatch]:
        known = self.orders.get(name)
        watch = OrderWatch(name, *((known, known.filled) if known else self._recent.get(name, (None, Decimal()))))
        self._watches.add(watch)
        try:
            yield watch
        finally:
            self._watches.remove(watch)

    def pools(self) -> set[str]:
        """Those that a node has told of."""
        return {pool for sizes in self._position_rows.values() for pool in sizes} | self.pool_states.keys()

    def position_in(self, pool: str, instrument: str) -> Decimal:
        return sum((sizes[pool] for (_, name), sizes in self._position_rows.items()
                    if name.upper() == instrument.upper() and pool in sizes), Decimal(0))

    def note_lease(self, lease: int | None) -> None:
        """Another number than before means that the last lease has ended, also if no node could say so."""
        if self._lease not in (None, lease):
            self._add(LeaseEnded())
        self._lease = lease

    def doubt_markets(self, topics: Iterable[Topic]) -> None:
        """At a change of nodes. Only trades have a gap for sure: each other channel begins with its whole state."""
        for topic in topics:
            if topic[0] == "trades":
                self._mark_changing(topic)
            else:
                self._doubted.add(topic)

    def give_up_doubted_markets(self) -> None:
        for topic in sorted(self._doubted, key=str):
            self._mark_changing(topic)

    def _mark_changing(self, topic: Topic) -> None:
        self.mark_stale(Stale(*topic[:3], "not_live", "the client is changing nodes", topic[3]))

    def mark_stale(self, stale: Stale) -> None:
        topic = stale.channel, stale.exchange, stale.instrument, stale.period
        self._doubted.discard(topic)
        self._market[topic] = stale
        if stale.reason == "unknown_instrument":
            self.unknown_topics.add(topic)
        self.arrived.set()

    def forget(self, topic: Topic) -> None:
        self._market.pop(topic, None)
        self._books.pop(topic, None)
        self._doubted.discard(topic)
        self.unknown_topics.discard(topic)

    def named(self, fill: Fill) -> Fill:
        """A node lacks the ID of an order that it has only found at the exchange."""
        order = self._merger.shown(fill.order_id)
        return dataclasses.replace(fill, id=order.id) if order else fill

    def _take_own(self, params: Fields, is_early: bool) -> None:
        fill = self._take_fill(params["fill"], is_early) if "fill" in params else None
        self._show(read(Order, params["order"]), version_in(params), is_early, fill)

    def _take_fill(self, fields: Fields, is_early: bool) -> Fill | None:
        """None: it has been shown already."""
        fill = read(Fill, {"position": 0} | fields)
        trade, holding = (fill.order_id, fill.trade_id), (fill.key, fill.pool, fill.instrument)
        is_new = self._merger.is_new_fill(*trade)
        unlogged = self._unlogged.setdefault(holding, {})
        logged = fill.position
        if is_early:
            logged = self._position_rows.get((fill.key, fill.instrument), {}).get(fill.pool, 0) - sum(
                unlogged.values(), Decimal(0))
        if is_early and is_new:
            unlogged[trade] = Decimal(fields["position_change"])
        elif not is_early:
            unlogged.pop(trade, None)
        position = self._note_position(*holding, logged)
        return dataclasses.replace(fill, position=position) if is_new else None

    def _show(self, news: Order, version: Version | None, is_early: bool, fill: Fill | None) -> None:
        before = self._merger.shown(news.order_id)
        order = self._merger.take(news, version, is_early)
        if before and before.id != order.id:
            self.orders.pop(self._name_of(before), None)
        if order.is_open or (before and before.is_open):
            self._note_order(order)
        _, filled = self._recent.pop(order.id, (None, before.filled if before else Decimal()))
        self._recent[order.id] = order, filled + (fill.amount if fill else 0)
        if len(self._recent) > REMEMBERED:
            self._recent.popitem(last=False)
        for watch in self._watches:
            watch.take(order, fill)
        if fill:
            self._add(dataclasses.replace(fill, id=order.id))
        if fill or before is None or substance(before) != substance(order):
            self._add(order)

    def _take_halt(self, halt: Halt) -> None:
        """Each node tells the whole state at first. Only a change is an event."""
        before = self.halts.pop(halt.pool, None)
        if halt.mode != "none":
            self.halts[halt.pool] = halt
        if before != self.halts.get(halt.pool):
            self._add(halt)

    def _take_pool_state(self, state: PoolState) -> None:
        self.homes[state.pool] = state.home
        before, self.pool_states[state.pool] = self.pool_states.get(state.pool), state
        if state != before and (before or state.state != "healthy"):
            self._add(state)

    def _take_position(self, change: PositionChanged) -> None:
        """Each node repeats the last one, with the size of now."""
        change = dataclasses.replace(
            change, size=self._note_position(change.key, change.pool, change.instrument, change.size))
        which = change.scope, change.key, change.pool, change.instrument
        news = change.cause, change.at_ms, change.certain, change.reduce_only
        if self._position_news.get(which) != news:
            self._position_news[which] = news
            self._add(change)

    def _take_market(self, topic: Topic, params: Fields) -> None:
        self.unknown_topics.discard(topic)
        self._doubted.discard(topic)
        if topic[0] == "ticker":
            self._market[topic] = read(Ticker, params)
        elif topic[0] == "book":
            self._books[topic].apply(params)
            self._market[topic] = self._books[topic]
        elif topic[0] == "stats":
            self._market[topic] = read(Stats, params)
        elif topic[0] == "candles":
            unread, news = self._market.get(topic), read(Candles, params)
            earlier = unread.candles if isinstance(unread, Candles) else ()
            by_start = {each.start_ms: each for each in earlier + news.candles}
            candles = tuple(by_start[start] for start in sorted(by_start)[-CANDLES_MAX:])
            self._market[topic] = dataclasses.replace(news, candles=candles)
        else:
            unread = self._market.get(topic)
            trades, missed = (unread.trades, unread.missed) if isinstance(unread, Trades) else ((), 0)
            trades += tuple(read(Trade, each) for each in params["trades"])
            missed += params["missed"] + max(0, len(trades) - TRADES_MAX)
            self._market[topic] = Trades(topic[1], topic[2], trades[-TRADES_MAX:], missed, params.get("received_ms"),
                                         params["at_ms"])
        self.arrived.set()

    def _name_of(self, order: Order) -> str:
        return order.order_id if not order.key else f"{order.id}@{order.key}" if self.sees_all_keys else order.id

    def _note_order(self, order: Order) -> None:
        name = self._name_of(order)
        if order.is_open:
            self.orders[name] = order
        else:
            self.orders.pop(name, None)

    def _note_position(self, key: str, pool: str, instrument: str, size: Decimal) -> Decimal:
        """Adds the early fills to the log's `size`."""
        size += sum(self._unlogged.get((key, pool, instrument), {}).values())
        sizes = self._position_rows.setdefault((key, instrument), {})
        self.positions[instrument] += size - sizes.get(pool, 0)
        sizes[pool] = size
        return size

    def _snapshot(self) -> Snapshot:
        return Snapshot(tuple(self.orders.values()), dict(self.positions))

    def _add(self, event: Event) -> None:
        self._own.append(event)
        if len(self._own) > ORDER_EVENTS_MAX:
            self.start_over()
        self.arrived.set()
