"""An asyncio client for the strategy API of caf-node. See docs/guides/strategies.md."""
from .client import Client
from .errors import Error, KeyLost, LoginFailed, Refused, Unknown
from .history import DayProfit, Gap, HistoryPage, PastChange, PastFill, PastOrder
from .records import (Account, Balance, Book, Budget, Candle, Candles, Event, ExchangeAccount, ExchangePosition, Exits,
                      Exposure, Fill, Halt, Holder, Holding, Instrument, LeaseEnded, LossLimit, Order, PoolState,
                      PositionChanged, Profit, Side, Snapshot, Stale, Stats, Ticker, Trade, Trades)

__all__ = ["Account", "Balance", "Book", "Budget", "Candle", "Candles", "Client", "DayProfit", "Error", "Event",
           "ExchangeAccount", "ExchangePosition", "Exits", "Exposure", "Fill", "Gap", "Halt", "HistoryPage", "Holder",
           "Holding", "Instrument", "KeyLost", "LeaseEnded", "LoginFailed", "LossLimit", "Order", "PastChange",
           "PastFill", "PastOrder", "PoolState", "PositionChanged", "Profit", "Refused", "Side", "Snapshot", "Stale",
           "Stats", "Ticker", "Trade", "Trades", "Unknown"]
