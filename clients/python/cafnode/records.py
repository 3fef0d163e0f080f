"""The records that a node sends. Prices and amounts are Decimal, times are Unix milliseconds."""
import dataclasses
from dataclasses import dataclass
from decimal import ROUND_CEILING, ROUND_FLOOR, Decimal
from typing import Any, Literal, TypeVar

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

    @property
    def is_open(self) -> bool:
        """Whether it can still fill."""
        return self.status in ("pending", "open")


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
    pool: str | None = None  # None from a node of an older version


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
class Stale:
    """The channel's last data no longer holds. Its next message is fresh."""

    channel: str
    exchange: str
    instrument: str
    reason: str
    text: str


@dataclass(frozen=True)
class Balance:
    currency: str
    balance: Decimal
    equity: Decimal
    available: Decimal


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
         | Stale)


def read(kind: type[Record], fields: dict[str, Any]) -> Record:
    """A record from its JSON. Fields that a later version adds are left out."""
    values = {}
    described: Any = kind
    for field in dataclasses.fields(described):
        value = fields[field.name] if field.default is dataclasses.MISSING else fields.get(field.name)
        is_decimal = value is not None and field.type in (Decimal, Decimal | None)
        values[field.name] = Decimal(value) if is_decimal else value
    return kind(**values)
