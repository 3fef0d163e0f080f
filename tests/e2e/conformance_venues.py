"""What the conformance suite knows of each venue. A new venue, or a new market of one, is a row here."""
from dataclasses import dataclass, field, replace
from decimal import Decimal


@dataclass(frozen=True)
class Venue:
    """`lot` is an amount that the instrument takes at any price of the suite, and so are its multiples."""

    simulator: str  # its name for exchange-sim --venue
    entry: dict  # of the node's exchange entry, beside name, url and auth
    instrument: str
    lot: Decimal
    is_complete: bool = True  # False: only the basic scenarios run, as another row has the rest
    ends_with_connection: bool = False  # the exchange cancels the orders of a lost connection
    has_day_orders: bool = False
    has_positions: bool = True
    refuses_crossing_post_only: bool = False  # False: it takes the order, and cancels it
    page: int = 0  # open orders in one answer; 0: all
    cheap_lot: tuple = ()  # an instrument and an amount that passes its lot rules, and is worth too little
    unknown_answer: dict = field(default_factory=dict)  # the fault that answers "unknown" to an order
    late_edit_failure: dict = field(default_factory=dict)  # the fault that fails an edit after "taken"
    funding: dict = field(default_factory=dict)  # settings with which funding is paid about every second
    hedge_mode: dict = field(default_factory=dict)  # the fault that gives the account two positions an instrument
    bans_addresses: bool = False
    liquidation: dict = field(default_factory=dict)  # the fault that closes every position
    dead_man_switch: dict = field(default_factory=dict)  # settings that grant the account one, with a short time


DERIBIT = Venue("deribit", {"venue": "deribit"}, "BTC-PERPETUAL", Decimal(10), ends_with_connection=True,
                has_day_orders=True, refuses_crossing_post_only=True)
BYBIT = Venue("bybit", {"venue": "bybit", "orders": {"query_lag": "2s"}}, "BTCUSDT", Decimal("0.001"), page=50,
              unknown_answer={"type": "unknown_outcome"}, late_edit_failure={"type": "fail_edits"},
              funding={"funding_every_ms": 1000}, hedge_mode={"type": "hedge_mode"},
              dead_man_switch={"dcp_accounts": "all", "dcp_window_ms": 3000}, bans_addresses=True,
              liquidation={"type": "liquidate"})


def bybit(category, **more):
    return replace(BYBIT, entry={**BYBIT.entry, "bybit": {"category": category}}, **more)


VENUES = {
    "deribit": DERIBIT,
    "bybit-linear": bybit("linear"),
    "bybit-inverse": bybit("inverse", instrument="BTCUSD", lot=Decimal(10), is_complete=False,
                           cheap_lot=("BTCUSD", Decimal(2))),
    "bybit-spot": bybit("spot", has_positions=False, hedge_mode={}, liquidation={}, is_complete=False,
                        cheap_lot=("BTCUSDT", Decimal("0.00001"))),
}
# Pairs of rows that one node serves at once. The second pair has the same symbols in two markets.
PAIRS = [("deribit", "bybit-linear"), ("bybit-linear", "bybit-spot")]
