"""The records that a node sends. Prices and amounts are Decimal, times are Unix milliseconds."""
import dataclasses
import functools
import types
from dataclasses import dataclass
from decimal import ROUND_CEILING, ROUND_FLOOR, Decimal
from typing import Any, Callable, Literal, TypeVar, get_args, get_origin

Side = Literal["buy", "sell"]
Number = Decimal | int | float | str
Level = tuple[Decimal, Decimal]  # price and amount
Record = TypeVar("Record")


@dataclass(frozen=True)
class Order:
    """One order for its whole life, however often it is placed again after a failure."""

    id: str
    order_id: str
    key: str
    pool: str
    instrument: str
    side: Side
    type: str
    tif: str
    post_only: bool
    reduce_only: bool
    label: str | None
    amount: Decimal
    price: Decimal | None
    filled: Decimal
    average_price: Decimal | None
    status: Literal["pending", "open", "filled", "cancelled", "rejected"]
    in_doubt: bool
    cancelling: bool
    reason: str | None
    text: str | None
    created_ms: int
    updated_ms: int
    trigger_price: Decimal | None = None  # None: it is no stop
    trigger: str | None = None  # stop_loss or take_profit
    trigger_by: str | None = None  # mark or last
    protective: bool = False
    fired: bool = False
    pair_with: str | None = None  # the ID of the other exit

    @property
    def is_open(self) -> bool:
        """Whether it can still fill."""
        return self.status in ("pending", "open")


@dataclass(frozen=True)
class Exits:
    """When one of the two is filled, the other is cancelled."""

    stop_loss: Order
    take_profit: Order


@dataclass(frozen=True)
class Fill:
    """`position` is the key's in the pool and instrument after this fill."""

    trade_id: str
    id: str
    order_id: str
    key: str
    instrument: str
    side: Side
    price: Decimal
    amount: Decimal
    fee: Decimal
    fee_currency: str
    maker: bool
    position: Decimal
    at_ms: int
    pool: str = ""
    exchange: str | None = None


@dataclass(frozen=True)
class Snapshot:
    """The open orders and the positions. The first event; a later one replaces events that are no longer kept."""

    orders: tuple[Order, ...]
    positions: dict[str, Decimal]


@dataclass(frozen=True)
class LeaseEnded:
    """The strategy was silent for too long, and its orders are cancelled. The next renewal starts a new lease."""


@dataclass(frozen=True)
class Halt:
    """The strictest halt that the key's orders meet in a pool. The mode "none" says that it is lifted."""

    pool: str
    mode: Literal["none", "reduce_only", "halted"]
    scope: str | None
    reason: str | None
    at_ms: int | None


@dataclass(frozen=True)
class PoolState:
    """`healthy` of the pool's `total` connections can send orders."""

    pool: str
    state: str
    can_trade: bool
    healthy: int
    total: int
    home: str | None = None  # the node that sends a direct pool's orders


@dataclass(frozen=True)
class Budget:
    """How many requests could be sent at once. The account's other strategies spend from it too."""

    pool: str
    orders_left: int
    edits_left: int
    rate_left: int | None  # by the rate limits of the key and the pool
    complete: bool  # False: a node's quota is unknown, and left out


@dataclass(frozen=True)
class PositionChanged:
    """A position has changed, or come into doubt, by something else than a fill. `size` is the key's as now counted."""

    key: str
    pool: str
    instrument: str
    size: Decimal
    certain: bool
    reduce_only: bool
    scope: Literal["key", "pool"]  # whose position it is about
    cause: str
    change: Decimal | None
    at_ms: int


@dataclass(frozen=True)
class Ticker:
    exchange: str
    instrument: str
    at_ms: int
    bid: Decimal | None
    bid_amount: Decimal | None
    ask: Decimal | None
    ask_amount: Decimal | None
    last: Decimal | None
    mark: Decimal | None
    index: Decimal | None
    received_ms: int | None = None  # at the node
    mark_at_ms: int | None = None


@dataclass(frozen=True)
class Book:
    """The whole book, the best levels first."""

    exchange: str
    instrument: str
    at_ms: int
    bids: tuple[Level, ...]
    asks: tuple[Level, ...]
    received_ms: int | None = None  # at the node


@dataclass(frozen=True)
class Trade:
    side: Side
    price: Decimal
    amount: Decimal
    number: int
    at_ms: int


@dataclass(frozen=True)
class Trades:
    """`missed` counts the trades that were left out before these, because the reader was slow."""

    exchange: str
    instrument: str
    trades: tuple[Trade, ...]
    missed: int
    received_ms: int | None = None  # of the latest, at the node
    at_ms: int | None = None  # of the latest, at the exchange


@dataclass(frozen=True)
class Stats:
    """What an exchange says of an instrument beyond its prices. None: it has no such figure."""

    exchange: str
    instrument: str
    funding_rate: Decimal | None  # a fraction for each funding interval; if it is positive, longs pay
    next_funding_ms: int | None
    open_interest: Decimal | None  # in the unit of an order's amount
    mark_iv: Decimal | None  # of an option, in percent
    bid_iv: Decimal | None
    ask_iv: Decimal | None
    underlying_price: Decimal | None
    delta: Decimal | None
    gamma: Decimal | None
    vega: Decimal | None
    theta: Decimal | None
    rho: Decimal | None
    received_ms: int | None = None  # of an event, at the node
    funding_interval_ms: int | None = None  # the time that `funding_rate` is for


@dataclass(frozen=True)
class Candle:
    start_ms: int
    open: Decimal
    high: Decimal
    low: Decimal
    close: Decimal
    volume: Decimal  # in the base currency


@dataclass(frozen=True)
class Candles:
    """The candles that have changed, the oldest first. A candle is final once a later one has come."""

    exchange: str
    instrument: str
    period: str
    candles: tuple[Candle, ...]
    received_ms: int | None = None  # at the node


@dataclass(frozen=True)
class Stale:
    """The channel's last data no longer holds. Its next message is fresh."""

    channel: str
    exchange: str
    instrument: str
    reason: str
    text: str
    period: str | None = None  # of candles


@dataclass(frozen=True)
class Balance:
    currency: str
    balance: Decimal
    equity: Decimal
    available: Decimal
    initial_margin: Decimal | None = None  # in use by positions and orders
    maintenance_margin: Decimal | None = None  # liquidation begins when the equity falls below it


@dataclass(frozen=True)
class Profit:
    """In one currency. None: the figure cannot be known."""

    realised: Decimal | None  # of what was closed, by average cost
    open: Decimal | None  # of what is held, at the mark price
    fees: Decimal | None  # paid
    funding: Decimal | None  # received
    net: Decimal | None  # realised + open - fees + funding
    day: Decimal | None  # what `net` has gained since 00:00 UTC


@dataclass(frozen=True)
class Holding:
    """The position of a key or a pool in one instrument."""

    key: str | None
    pool: str
    exchange: str
    account: str
    instrument: str
    size: Decimal  # short is negative; 0 once it is closed
    unit: str | None  # of `size`: a coin, or "contracts"
    coin: str | None  # the base coin
    coins: Decimal | None  # `size` in the base coin
    value: Decimal | None  # in the currency of the sums
    entry_price: Decimal | None
    mark_price: Decimal | None
    liquidation_price: Decimal | None  # of the whole account's position
    protected: Decimal  # how much of it has a protective stop-loss at the exchange
    certain: bool
    cost_known: bool
    exact: bool
    currency: str | None  # of `profit`
    profit: Profit


@dataclass(frozen=True)
class LossLimit:
    """The most that may be lost in a day of UTC."""

    max_loss: Decimal
    currency: str
    flatten_percent: Decimal | None
    reached: bool


@dataclass(frozen=True)
class Holder:
    """A key or a pool."""

    name: str
    positions: tuple[Holding, ...]
    profit: Profit  # in the currency of the sums
    loss_limit: LossLimit | None
    loss: Decimal | None  # of the day, in the currency of the limit


@dataclass(frozen=True)
class ExchangePosition:
    """Of a whole account, as the exchange states it."""

    instrument: str
    size: Decimal
    entry_price: Decimal | None
    mark_price: Decimal | None
    liquidation_price: Decimal | None
    leverage: Decimal | None
    open_profit: Decimal | None  # in the settlement currency


@dataclass(frozen=True)
class ExchangeAccount:
    """An account at an exchange, which other keys may share."""

    name: str
    pools: tuple[str, ...]
    profit: Profit  # in the currency of the sums
    read_ms: int | None  # when the exchange stated the rest
    trouble: str | None  # why the latest reading has failed
    total: Balance | None  # where its currencies are margined together
    balances: tuple[Balance, ...]
    positions: tuple[ExchangePosition, ...]


@dataclass(frozen=True)
class Exposure:
    """The net position in one coin over all exchanges."""

    coin: str
    size: Decimal | None
    value: Decimal | None  # in the currency of the sums
    certain: bool = True  # False: a position in it is uncertain


@dataclass(frozen=True)
class Account:
    """Positions, profit and margin: of the key, or of all that a read-only key sees."""

    currency: str  # of the sums
    day_start_ms: int
    profit: Profit
    keys: tuple[Holder, ...]
    pools: tuple[Holder, ...]  # only for a read-only key
    accounts: tuple[ExchangeAccount, ...]
    exposure: tuple[Exposure, ...]
    missing: tuple[str, ...]  # the prices and costs that unknown figures lack
    loading: bool  # the node has only just asked an exchange for something

    @property
    def positions(self) -> tuple[Holding, ...]:
        """Of all its keys."""
        return tuple(each for key in self.keys for each in key.positions)


@dataclass(frozen=True)
class Instrument:
    name: str
    kind: str
    currency: str
    state: str
    inverse: bool
    tick: Decimal | None
    tick_steps: list[dict[str, str]]
    amount_min: Decimal | None
    amount_step: Decimal | None
    expires_ms: int | None
    value_min: Decimal | None = None  # of an order, in the quote currency
    unit_size: Decimal | None = None  # where amounts count contracts: the base coin in one; inverse: the quote currency
    base_currency: str | None = None
    quote_currency: str | None = None
    settlement_currency: str | None = None  # of its profit, margin and funding; None for a spot pair
    contract_size: Decimal | None = None  # one contract, in the base currency; inverse: in the quote currency
    strike: Decimal | None = None
    option_kind: str | None = None  # call or put

    def round_price(self, price: Number, side: Side) -> Decimal:
        """To a valid price, away from the market: down for a buy, up for a sell."""
        price, rounding = Decimal(str(price)), {"buy": ROUND_FLOOR, "sell": ROUND_CEILING}[side.lower()]
        steps = [Decimal(each["tick"]) for each in self.tick_steps if price > Decimal(each["above"])]
        tick = max(steps, default=self.tick)
        if not tick:
            return price
        return (price / tick).to_integral_value(rounding) * tick

    def least_amount(self, price: Number) -> Decimal:
        """The smallest order that is taken at this price."""
        unit_value = (self.unit_size or Decimal(1)) * (1 if self.inverse else Decimal(str(price)))
        amount = max(self.amount_min or Decimal(0), (self.value_min or 0) / unit_value)
        step = self.amount_step or self.amount_min
        return max((amount / step).to_integral_value(ROUND_CEILING), Decimal(1)) * step if step else amount


Event = (Order | Fill | Snapshot | LeaseEnded | Halt | PoolState | Budget | PositionChanged | Ticker | Book | Trades
         | Stale | Stats | Candles | Account)


def reader_of(kind: Any) -> Callable[[Any], Any] | None:
    """What makes a field of this type from its JSON. None: it is taken as it is."""
    if isinstance(kind, types.UnionType):
        return reader_of(get_args(kind)[0])
    if get_origin(kind) is tuple:
        each = reader_of(get_args(kind)[0])
        return lambda values: tuple(map(each, values) if each else values)
    if kind is Decimal:
        return Decimal
    return functools.partial(read, kind) if hasattr(kind, "__dataclass_fields__") else None


@functools.cache
def layout_of(kind: Any) -> list[tuple[str, Any, Callable[[Any], Any] | None]]:
    return [(each.name, each.default, reader_of(each.type)) for each in dataclasses.fields(kind)]


def read(kind: type[Record], fields: dict[str, Any]) -> Record:
    """A record from its JSON. Fields that a later version adds are left out."""
    values = []
    described: Any = kind
    for name, default, reader in layout_of(described):
        value = fields[name] if default is dataclasses.MISSING else fields.get(name, default)
        values.append(reader(value) if reader and value is not None else value)
    return kind(*values)
