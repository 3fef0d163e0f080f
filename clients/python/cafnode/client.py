"""What a strategy calls."""
import asyncio
import collections
import contextlib
import json
import os
import pathlib
import secrets
import ssl
import time
from decimal import MAX_PREC, Context, Decimal, InvalidOperation
from typing import Any, AsyncIterator, Callable, Iterator, Literal, Mapping, Sequence

from .connection import Fields
from .errors import Error, Refused, Unknown
from .history import DayProfit, Gap, HistoryPage, PastChange, PastFill, PastOrder, Row
from .order_watch import OrderWatch
from .records import (Account, Balance, Budget, Candle, Event, Exits, Fill, Halt, Instrument, Number, Order, PoolState,
                      Side, Stats, read)
from .session import Session

Channel = Literal["ticker", "book", "trades", "stats", "candles"]
EXPONENT_MAX = 100  # beyond it a number is not written out; up to it the node judges
EXACT = Context(prec=MAX_PREC)  # The default context would round at 28 digits, and a node takes 36.
RENEWALS_PER_LEASE = 5
IDLE_RENEWAL_SECONDS = 1.0  # without a lease, a renewal still finds out that the node is cut off
SLOW_HANDLER_SECONDS = 0.5  # after a longer one, what the inbox holds may be outdated by what is still unread
CATCH_UP_SECONDS = 0.5  # the longest wait for that
NEW_IDS_KEPT = 100_000


def digits_of(number: Number | None) -> str | None:
    if number is None:
        return None
    try:
        value = Decimal(str(number))
        if value and abs(value.adjusted()) > EXPONENT_MAX:
            raise ValueError(f"{value:.3e} does not fit: a number has at most 18 places, and is below 10^18")
        return format(value.normalize(EXACT), "f")
    except InvalidOperation:
        raise ValueError(f"{number!r} is not a number") from None


def decimal_text(value: object) -> str:
    if not isinstance(value, Decimal):
        raise TypeError(f"a {type(value).__name__} cannot be saved: use what json.dumps takes, and Decimal")
    return str(value)


def given(**params: Any) -> Fields:
    return {name: value for name, value in params.items() if value is not None}


def require_open(one: Order) -> None:
    """A node answers a known ID with its order, which protects nothing once it is over."""
    if not one.is_open or one.cancelling:
        raise Refused("id_taken", f"the exit {one.id} is {'being cancelled' if one.is_open else one.status}, and "
                      "protects nothing: new exits need a new id")


class Client:
    """A strategy's connection to a cluster. Use it in `async with`; leaving the block cancels its orders, but for
    protective stops.

    One of `nodes` must answer at the start. It tells of the others, and the client moves on when its node fails.
    `lease` is how many seconds the strategy may be silent before its orders are cancelled. `timeout` bounds each
    request with its repetitions. `ca_file` is needed where the nodes' certificate is not from an authority that the
    system trusts.

    The client goes to the home of its key's first pool, and takes what the exchange says before the cluster's log has
    it. With `early=False` it does neither, and all that it is told is in the log. Without a home it goes to the
    quickest node.

    With an exclusive key, `async with` waits until this copy holds it, unless `wait_for_key` is false. Leaving the
    block without an exception then hands the orders to a copy that waits. `copy` names the process to its runner.
    """

    def __init__(self, nodes: str | Sequence[str], key: str, secret: str, *, lease: float | None = None,
                 timeout: float = 8.0, ca_file: str | None = None, session: str | None = None,
                 cancel_on_disconnect: bool = False, early: bool = True, wait_for_key: bool = True,
                 copy: str | None = None) -> None:
        addresses = nodes.replace(",", " ").split() if isinstance(nodes, str) else nodes
        if not addresses:
            raise ValueError("give the address of at least one node")
        if not 0 < timeout <= 60:
            raise ValueError("timeout is in seconds, above 0 and at most 60")
        login = given(key=key, session=session or secrets.token_hex(6), cancel_on_disconnect=cancel_on_disconnect,
                      lease_ms=None if lease is None else round(lease * 1000), early=early or None,
                      copy=copy or secrets.token_hex(6))
        tls = ssl.create_default_context(cafile=ca_file) if ca_file else None
        self._session = Session(addresses, secret.strip(), login, tls)
        self._began_ms = time.time_ns() // 1_000_000
        self._timeout = timeout
        self._waits_for_key = wait_for_key
        self._renewals: set[asyncio.Task[None]] = set()  # under way; each ends by its timeout
        self._renewed_at = 0.0
        self._waits = 0  # requests of the strategy that are under way
        self._wait_timer: asyncio.TimerHandle | None = None
        self._requests: dict[object, tuple[str, Fields]] = {}  # placements and edits that may still be repeated
        self._new_ids: collections.OrderedDict[str, None] = collections.OrderedDict()  # that were sent as `first`

    @classmethod
    def from_environment(cls, **options: Any) -> "Client":
        """From CAF_GATEWAY (addresses), CAF_KEY, CAF_SECRET_FILE or CAF_SECRET, and CAF_GATEWAY_CA if it is set."""
        path, key = os.environ.get("CAF_SECRET_FILE"), os.environ.get("CAF_KEY")
        secret = pathlib.Path(path).read_text(encoding="utf-8-sig") if path else os.environ.get("CAF_SECRET")
        if not key or not secret:
            raise ValueError("set CAF_KEY, and CAF_SECRET_FILE or CAF_SECRET; `cafctl key create` makes a key")
        options.setdefault("ca_file", os.environ.get("CAF_GATEWAY_CA"))
        options.setdefault("copy", os.environ.get("CAF_COPY"))
        return cls(os.environ.get("CAF_GATEWAY", "127.0.0.1"), key, secret, **options)

    async def __aenter__(self) -> "Client":
        await self._session.start()
        try:
            if self._waits_for_key:
                await self.wait_for_key()
        except BaseException:
            await self.__aexit__(None, None)
            raise
        return self

    async def __aexit__(self, _: object, why: BaseException | None, *__: object) -> None:
        for each in self._renewals:
            each.cancel()
        has_failed = isinstance(why, Exception) or (isinstance(why, SystemExit) and bool(why.code))
        await self._session.stop(hands_over=not has_failed)

    async def wait_for_key(self) -> None:
        """Returns once this copy holds its exclusive key; at once for any other key. After KeyLost it waits again.

        events() then begins with a Snapshot, since the fills until then were the last holder's.
        """
        hold = self._session.hold
        if hold.is_held:
            return
        hold.wait_again()
        self._renewed_at = float("-inf")
        with self._waiting():
            while not hold.is_held:
                if self._session.failure:
                    raise self._session.failure
                hold.wait_again()
                self._renew_if_due()
                hold.changed.clear()
                await hold.changed.wait()
        self._session.inbox.start_over()

    async def save(self, state: Any) -> None:
        """Keeps what json.dumps takes for whoever has the key next. A Decimal comes back as a string."""
        await self.call("state.save", value=json.dumps(state, default=decimal_text, separators=(",", ":")),
                        sequence=time.monotonic_ns(), timeout_ms=0)

    async def load(self, default: Any = None) -> Any:
        """What the key has saved last; `default` if nothing."""
        text = (await self.call("state.load"))["value"]
        return default if text is None else json.loads(text)

    @property
    def holds_key(self) -> bool:
        """False while a copy waits for its exclusive key, and after it has lost it."""
        return self._session.hold.is_held

    @property
    def node(self) -> str:
        """The name of the node that was last logged in at."""
        return str(self._session.welcome["node"])

    @property
    def orders(self) -> Mapping[str, Order]:
        """The key's open orders by ID, of all its sessions. They include what place, edit and cancel have returned."""
        return self._session.inbox.orders

    @property
    def positions(self) -> Mapping[str, Decimal]:
        """The key's positions by instrument, summed over its pools; 0 for one that it has not traded."""
        return self._session.inbox.positions

    def position(self, instrument: str, pool: str) -> Decimal:
        """The key's position in one pool. Raises ValueError if that is no pool of the key."""
        inbox = self._session.inbox
        known = {each["name"] for each in self._session.welcome.get("pools", [])} | inbox.pools()
        if pool not in known:
            raise ValueError(f"the key has no pool {pool!r}; it has {', '.join(sorted(known)) or 'none'}")
        return inbox.position_in(pool, instrument)

    @property
    def exchanges(self) -> Mapping[str, str]:
        """The exchange of each pool of the key, as of the last login."""
        return {each["name"]: each["exchange"] for each in self._session.welcome.get("pools", [])}

    @property
    def halts(self) -> Mapping[str, Halt]:
        """By pool, for the pools in which the key is halted or reduce-only."""
        return self._session.inbox.halts

    @property
    def pool_states(self) -> Mapping[str, PoolState]:
        """By pool, as a node has last told them."""
        return self._session.inbox.pool_states

    @property
    def budgets(self) -> Mapping[str, Budget]:
        """By pool; empty before subscribe_budget()."""
        return self._session.inbox.budgets

    async def events(self) -> AsyncIterator[Event]:
        """Own orders and fills, each once and in order, and the newest market data.

        Asking for the next event renews the lease, and so does waiting for any request. Nothing does in the
        background, so that a strategy that hangs loses its orders. With an exclusive key it then raises KeyLost.
        """
        inbox = self._session.inbox
        while True:
            pause = self._renew_if_due()
            await asyncio.sleep(0)  # sends the renewal, and lets the socket be read, before a handler takes the loop
            if self._session.failure:
                raise self._session.failure
            self._session.hold.raise_if_lost()
            if (event := inbox.take()) is not None:
                given_at = time.monotonic()
                yield event
                if time.monotonic() - given_at > SLOW_HANDLER_SECONDS:
                    await self._catch_up()
                continue
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(pause / 2):
                    await inbox.arrived.wait()

    async def renew(self) -> None:
        """For a strategy that does not read events(): call it from its main loop, several times in a lease."""
        try:
            await self._session.call("lease.renew", {}, self._timeout)
        finally:
            self._session.hold.raise_if_lost()

    async def place(self, instrument: str, side: Side, amount: Number, price: Number | None = None, *,
                    id: str | None = None, type: str | None = None, tif: str | None = None, post_only: bool = False,
                    reduce_only: bool = False, label: str | None = None, after_loss: str | None = None,
                    pool: str | None = None, new: bool = False, trigger_price: Number | None = None,
                    trigger: str | None = None, trigger_by: str | None = None, protective: bool = False,
                    pair_with: str | None = None) -> Order:
        """A limit order, or with type="market" and no price a market order. The same `id` again is the same order.

        `new=True` vouches that no client has ever sent this `id`. Such an order, like one without an `id`, does not
        wait while a direct pool looks for the orders of a lost home.

        With `trigger_price` it is a stop, and without a price a market stop. A `protective` stop is reduce-only, and
        outlives the lease, this client, a halt and cancel_all(). With the amount "position", the nodes keep it as
        large as the position, and cancel it when that is closed.
        """
        name = id or secrets.token_hex(8)
        first = False if name in self._new_ids else True if new or not id else None
        if first:
            self._new_ids[name] = None
        if len(self._new_ids) > NEW_IDS_KEPT:
            self._new_ids.popitem(last=False)
        return await self._change("order.place", given(
            id=name, first=first, instrument=instrument, side=side,
            amount="position" if amount == "position" else digits_of(amount),
            price=digits_of(price), type=type, tif=tif, post_only=post_only, reduce_only=reduce_only or None,
            label=label, after_loss=after_loss, pool=pool, trigger_price=digits_of(trigger_price), trigger=trigger,
            trigger_by=trigger_by, protective=protective or None, pair_with=pair_with))

    async def place_exits(self, instrument: str, side: Side, amount: Number, *, stop_loss: Number, take_profit: Number,
                          id: str | None = None, trigger_by: str | None = None, label: str | None = None,
                          pool: str | None = None) -> Exits:
        """Two protective market stops at these trigger prices. `side` is theirs: "sell" closes a long position.

        Their IDs are `id` with "-sl" and "-tp", so the same `id` again is the same pair. The stop-loss is placed
        first, and stays if the take-profit fails. Raises Refused with the reason "id_taken" if either has ended.
        """
        if None in (stop_loss, take_profit):
            raise Refused("bad_request", "a pair of exits needs both stop_loss and take_profit: nothing was sent")
        gain = Decimal(digits_of(take_profit) or 0) - Decimal(digits_of(stop_loss) or 0)
        if not gain.is_finite() or (gain if side.lower() == "sell" else -gain) <= 0:
            raise Refused("bad_request", "exits that sell have the stop-loss below the take-profit, and exits that buy "
                          "have it above: nothing was sent")
        name = id or secrets.token_hex(8)
        both: Fields = {"new": not id, "trigger_by": trigger_by, "label": label, "protective": True}
        stop = await self.place(instrument, side, amount, id=f"{name}-sl", trigger_price=stop_loss, pool=pool, **both)
        require_open(stop)
        try:
            take = await self.place(instrument, side, amount, id=f"{name}-tp", trigger_price=take_profit,
                                    pool=stop.pool, trigger="take_profit", pair_with=stop.id, **both)
            require_open(take)
        except (Refused, Unknown) as problem:
            problem.text = f"the stop-loss {stop.id} stays, but the take-profit has failed: {problem.text}"
            problem.args = (f"{problem.reason}: {problem.text}",)
            raise
        return Exits(stop, take)

    async def edit(self, id: str, *, price: Number | None = None, amount: Number | None = None,
                   trigger_price: Number | None = None) -> Order:
        """`amount` includes what is filled."""
        params = given(id=id, price=digits_of(price), amount=digits_of(amount), trigger_price=digits_of(trigger_price),
                       pool=self._pool_of(id))
        for method, open_params in self._requests.values():  # it is not repeated, so this one carries its change
            if method == "order.edit" and open_params["id"] == id:
                params = open_params | params
        self._supersede(lambda method, earlier: method == "order.edit" and earlier["id"] == id)
        return await self._change("order.edit", params)

    async def cancel(self, id: str) -> Order | None:
        """For good. If the order says `cancelling`, the node keeps trying."""
        self._supersede(lambda _, earlier: earlier["id"] == id)
        with self._waiting(), self._watching(id) as watch:
            result = await self.call("order.cancel", id=id, pool=self._pool_of(id), timeout_ms=0)
            order = read(Order, result["order"]) if result["order"] else None
            if order and id in self.orders and self._session.welcome["ready"]:
                await self._show(result, order, watch)
            return order

    async def cancel_all(self, instrument: str | None = None, side: Side | None = None, *,
                         protective: bool = False, pool: str | None = None) -> int:
        """The key's orders, of all its sessions. Gives how many there were; raises Unknown if one may still live.

        Protective stops are cancelled only with `protective=True`.
        """
        wanted = given(instrument=instrument, side=side, pool=pool)
        stops = {each.id for each in self.orders.values() if each.protective}
        stops |= {params["id"] for _, params in self._requests.values() if "protective" in params}
        self._supersede(lambda _, each: wanted.items() <= ({"pool": pool} | each).items()
                        and (protective or each["id"] not in stops))
        result = await self.call("order.cancel_all", **wanted, protective=protective or None, timeout_ms=0)
        if result["left"]:
            raise Unknown("no_answer", f"{result['left']} of {result['matched']} orders may still live; the node goes "
                          "on cancelling them", "maybe")
        if not result["durable"]:
            raise Unknown("not_durable", "the orders are gone, but the cancel is not written down, so a takeover could "
                          "restore them; cancel again", "yes")
        return int(result["matched"])

    async def order(self, id: str) -> Order:
        """A read-only key gives ID@KEY or the order_id."""
        return read(Order, (await self.call("order.get", id=id))["order"])

    async def fills(self) -> list[Fill]:
        """The key's last 1,000."""
        return [self._session.inbox.named(read(Fill, each)) for each in (await self.call("fills"))["fills"]]

    async def history_fills(self, *, from_ms: int | None = None, to_ms: int | None = None, key: str | None = None,
                            instrument: str | None = None, limit: int | None = None,
                            after: str | None = None) -> HistoryPage[PastFill]:
        """One page of the key's fills. A read-only key gets those of its pools, and may name a `key`."""
        return await self._history("fills", PastFill, from_ms=from_ms, to_ms=to_ms, key=key, instrument=instrument,
                                   limit=limit, after=after)

    async def history_orders(self, *, from_ms: int | None = None, to_ms: int | None = None, key: str | None = None,
                             instrument: str | None = None, limit: int | None = None,
                             after: str | None = None) -> HistoryPage[PastOrder]:
        """The same for finished orders."""
        return await self._history("orders", PastOrder, from_ms=from_ms, to_ms=to_ms, key=key, instrument=instrument,
                                   limit=limit, after=after)

    async def history_changes(self, *, from_ms: int | None = None, to_ms: int | None = None, key: str | None = None,
                              instrument: str | None = None, limit: int | None = None,
                              after: str | None = None) -> HistoryPage[PastChange]:
        """The same for every change of a position, fills included. The rows add up to the position."""
        return await self._history("changes", PastChange, from_ms=from_ms, to_ms=to_ms, key=key, instrument=instrument,
                                   limit=limit, after=after)

    async def history_days(self, *, from_ms: int | None = None, to_ms: int | None = None, key: str | None = None,
                           instrument: str | None = None, limit: int | None = None,
                           after: str | None = None) -> HistoryPage[DayProfit]:
        """The same for each day's profit: the sums, or the rows of one `instrument`."""
        return await self._history("days", DayProfit, from_ms=from_ms, to_ms=to_ms, key=key, instrument=instrument,
                                   limit=limit, after=after)

    async def _history(self, name: str, kind: type[Row], **params: Any) -> HistoryPage[Row]:
        page = await self.call(f"history.{name}", **params)
        return HistoryPage(tuple(read(kind, row) for row in page[name]), tuple(read(Gap, gap) for gap in page["gaps"]),
                           page["next"], page["begins_ms"])

    async def instruments(self, kind: str | None = None, exchange: str | None = None) -> list[Instrument]:
        listed = await self.call("instruments", kind=kind, exchange=exchange)
        return [read(Instrument, each) for each in listed["instruments"]]

    async def instrument(self, name: str, exchange: str | None = None) -> Instrument:
        listed = (await self.call("instruments", name=name, exchange=exchange))["instruments"]
        if not listed:
            raise Refused("unknown_instrument", f"the exchange does not list {name}")
        return read(Instrument, listed[0])

    async def balances(self, pool: str | None = None) -> list[Balance]:
        """Of the pool's whole account."""
        return [read(Balance, each) for each in (await self.call("account.balances", pool=pool))["balances"]]

    async def account_positions(self, pool: str | None = None) -> dict[str, Decimal]:
        """Of the pool's whole account, as the exchange has them."""
        listed = await self.call("account.positions", pool=pool)
        return {each["instrument"]: Decimal(each["size"]) for each in listed["positions"]}

    async def account(self, currency: str | None = None) -> Account:
        """The key's positions with their profit, and the margin of its pools' accounts. Sums are in `currency`."""
        return read(Account, await self.call("account.summary", currency=currency))

    async def set_leverage(self, instrument: str, leverage: Number, pool: str | None = None) -> None:
        """For the pool's whole account. The key needs the right to it."""
        await self.call("account.set_leverage", instrument=instrument, leverage=digits_of(leverage), pool=pool)

    async def stats(self, instrument: str, exchange: str | None = None) -> Stats:
        """Funding and open interest; of an option, its volatility and greeks."""
        return read(Stats, await self.call("market.stats", instrument=instrument, exchange=exchange))

    async def candles(self, instrument: str, period: str = "1m", *, count: int | None = None,
                      until_ms: int | None = None, exchange: str | None = None) -> list[Candle]:
        """The oldest first. The last may still change."""
        listed = await self.call("market.candles", instrument=instrument, period=period, count=count, until_ms=until_ms,
                                 exchange=exchange)
        return [read(Candle, each) for each in listed["candles"]]

    async def subscribe(self, channel: Channel, instrument: str, *, exchange: str | None = None,
                        depth: int | None = None, interval_ms: int | None = None, period: str | None = None) -> None:
        params = given(channel=channel, instrument=instrument, exchange=exchange, depth=depth, interval_ms=interval_ms,
                       period=period)
        result = await self.call("market.subscribe", **params)
        self._session.markets[channel, result["exchange"], result["instrument"], result.get("period")] = params

    async def subscribe_budget(self) -> None:
        """From now on events() has the newest Budget of each pool."""
        await self.call("status.subscribe", budget=True)
        self._session.wants_budget = True

    async def subscribe_account(self, currency: str | None = None) -> None:
        """From now on events() has the newest Account."""
        await self.call("account.subscribe", currency=currency)
        self._session.account = given(currency=currency)

    async def unsubscribe(self, channel: Channel, instrument: str, *, exchange: str | None = None,
                          period: str | None = None) -> None:
        topics = [each for each in self._session.markets if each[0] == channel and exchange in (None, each[1])
                  and each[2].upper() == instrument.upper() and period in (None, each[3])]
        for topic in topics:
            del self._session.markets[topic]
            await self.call("market.unsubscribe", channel=channel, exchange=topic[1], instrument=topic[2],
                            period=topic[3])
            self._session.inbox.forget(topic)

    async def call(self, method: str, **params: Any) -> Fields:
        """Any method of the API, repeated at the next node if this one fails."""
        with self._waiting():
            return await self._session.call(method, given(**params), self._timeout)

    async def _change(self, method: str, params: Fields) -> Order:
        request = object()
        self._requests[request] = method, params
        try:
            with self._waiting(), self._watching(params["id"]) as watch:
                result = await self._session.call(method, params | {"timeout_ms": 0}, self._timeout,
                                                  lambda: request in self._requests)
                if result["order"] is None:
                    raise Unknown("other", f"the request for {params['id']} was carried out, but this node has not "
                                  "yet read the order from the log", "yes")
                order = read(Order, result["order"])
                if params.get("first") or not watch.misses_end(order, self._began_ms):
                    await self._show(result, order, watch)
                return order
        except Error as why:
            if why is not self._session.failure:  # all requests share that one
                why.id = params["id"]
            raise
        finally:
            self._requests.pop(request, None)

    def _pool_of(self, id: str) -> str | None:
        """Another node than the home may not have read yet in which pool the order is."""
        return self.orders[id].pool if id in self.orders else None

    @contextlib.contextmanager
    def _watching(self, id: str) -> Iterator[OrderWatch]:
        with self._session.inbox.watching(id) as watch:
            try:
                yield watch
            except Refused as why:
                if why.reason == "not_found":
                    self._session.inbox.end_if_unlogged(id)
                raise

    async def _show(self, result: Fields, order: Order, watch: OrderWatch) -> None:
        """Has `orders` and `positions` include the response. One without a version is left to the stream."""
        await watch.wait_for(order, only_fills="epoch" in result)
        if "epoch" in result:
            self._session.inbox.take_response(result)

    def _supersede(self, matches: Callable[[str, Fields], bool]) -> None:
        """A repetition must not undo a later request."""
        self._requests = {key: each for key, each in self._requests.items() if not matches(*each)}

    def _renewal_pause(self) -> float:
        return float(self._session.welcome.get("lease_ms", 0) / 1000 / RENEWALS_PER_LEASE or IDLE_RENEWAL_SECONDS)

    def _renew_if_due(self) -> float:
        """Gives the time between two renewals."""
        pause = self._renewal_pause()
        if time.monotonic() - self._renewed_at >= pause:  # a busy handler may have kept the last response unread
            self._renewed_at = time.monotonic()
            renewal = asyncio.create_task(self._renew_quietly(2 * pause))
            self._renewals.add(renewal)
            renewal.add_done_callback(self._renewals.discard)
        return pause

    async def _catch_up(self) -> None:
        """The response to a renewal comes behind all that the node has sent meanwhile."""
        self._renewed_at = float("-inf")
        earlier = set(self._renewals)
        self._renew_if_due()
        await asyncio.wait(self._renewals - earlier, timeout=CATCH_UP_SECONDS)

    @contextlib.contextmanager
    def _waiting(self) -> Iterator[None]:
        """A node or an exchange may take longer than the lease to answer. The request's timeout bounds this."""
        self._waits += 1
        if self._wait_timer is None:
            self._look_at_waits_soon()
        try:
            yield
        finally:
            self._waits -= 1

    def _look_at_waits_soon(self) -> None:
        self._wait_timer = asyncio.get_running_loop().call_later(self._renewal_pause() / 4, self._renew_if_waiting)

    def _renew_if_waiting(self) -> None:
        self._wait_timer = None
        if self._waits and not self._session.failure:
            self._renew_if_due()
            self._look_at_waits_soon()

    async def _renew_quietly(self, seconds: float) -> None:
        with contextlib.suppress(Error):  # LeaseEnded tells the strategy if it has mattered
            await self._session.call("lease.renew", {}, seconds)
