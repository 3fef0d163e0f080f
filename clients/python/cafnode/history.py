"""The rows of a node's history. A text that a row does not have is empty."""
from dataclasses import dataclass
from decimal import Decimal
from typing import Generic, Literal, TypeVar

from .records import Side

Row = TypeVar("Row")


@dataclass(frozen=True)
class PastFill:
    at_ms: int
    key: str
    pool: str
    instrument: str
    side: Side
    amount: Decimal
    price: Decimal
    fee: Decimal
    fee_currency: str
    maker: bool
    id: str
    label: str
    order_id: str
    exchange_order_id: str
    trade_id: str


@dataclass(frozen=True)
class PastOrder:
    at_ms: int  # of its last change
    placed_ms: int
    key: str
    pool: str
    instrument: str
    side: Side
    type: str
    amount: Decimal
    price: Decimal | None
    trigger_price: Decimal | None
    filled: Decimal
    average_price: Decimal | None
    status: Literal["filled", "cancelled", "rejected"]
    reason: str
    id: str
    label: str
    order_id: str
    exchange_order_id: str


@dataclass(frozen=True)
class PastChange:
    """A change of a position. An empty key stands for what the pool holds beside its keys."""

    at_ms: int
    key: str
    pool: str
    instrument: str
    cause: Literal["fill", "fee", "liquidation", "deleveraging", "expiry", "outside", "set", "moved", "carried"]
    change: Decimal  # negative for a sale
    price: Decimal | None
    reference: str


@dataclass(frozen=True)
class DayProfit:
    """An empty key, pool or instrument stands for the sum over all."""

    at_ms: int  # 00:00 UTC
    key: str
    pool: str
    instrument: str
    profit: Decimal | None  # None: a price was not known
    currency: str
    as_of_ms: int


@dataclass(frozen=True)
class Gap:
    """Rows from `from_ms` until before `to_ms` may be missing."""

    from_ms: int
    to_ms: int
    reason: Literal["missed", "expired", "pending"]


@dataclass(frozen=True)
class HistoryPage(Generic[Row]):
    """The oldest row first. While `next` is not None, pass it as `after`: a page may be short although more follow."""

    rows: tuple[Row, ...]
    gaps: tuple[Gap, ...]
    next: str | None
    begins_ms: int = 0  # when the oldest connection was first set up
