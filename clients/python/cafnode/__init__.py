"""An asyncio client for the strategy API of caf-node. See docs/guides/strategies.md."""
from .client import Client
from .errors import Error, LoginFailed, Refused, Unknown
from .records import (Balance, Book, Budget, Event, Fill, Halt, Instrument, LeaseEnded, Order, PoolState,
                      PositionChanged, Side, Snapshot, Stale, Ticker, Trade, Trades)

__all__ = ["Balance", "Book", "Budget", "Client", "Error", "Event", "Fill", "Halt", "Instrument", "LeaseEnded",
           "LoginFailed", "Order", "PoolState", "PositionChanged", "Refused", "Side", "Snapshot", "Stale", "Ticker",
           "Trade", "Trades", "Unknown"]
