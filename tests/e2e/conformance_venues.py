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
    auth: dict = field(default_factory=dict)  # beside the key and its secret
    contract: Decimal = Decimal(1)  # what an amount of 1 is: base coin, or USD of an inverse contract
    off_lot: Decimal = None  # an amount that it does not take; None: a lot and the least that can be written
    cancel_timer: dict = field(default_factory=dict)  # of the exchange entry: a timer of TIMER_S
    timer_path: str = ""  # of the REST request that sets it
    announces_end: dict = field(default_factory=dict)  # the fault that says that a socket will be closed
    short_lived: tuple = ()  # a part of the entry, and settings, with which sockets end after some seconds
    has_listen_key: bool = False
    takes_ed25519: bool = False
    too_fine: str = ""  # an instrument whose tick has more than 18 places
    cheap_coin: tuple = ()  # an instrument with a tick of over eight places, and an amount worth about 300,000 USDT
    has_budget_for_60: bool = False  # orders at once
    warns_of_rate: dict = field(default_factory=dict)  # the fault that answers 429, and bans who goes on
    region_block: dict = field(default_factory=dict)  # the fault that answers 451 to an upgrade


REGION_BLOCK = {"type": "refuse_upgrade", "params": {"status": 451}}
TIMER_S = 10
TIMER = {"cancel_on_disconnect": True, "cancel_after": f"{TIMER_S}s"}
DERIBIT = Venue("deribit", {"venue": "deribit"}, "BTC-PERPETUAL", Decimal(10), ends_with_connection=True,
                has_day_orders=True, refuses_crossing_post_only=True, liquidation={"type": "liquidate"})
BYBIT = Venue("bybit", {"venue": "bybit", "orders": {"query_lag": "2s"}}, "BTCUSDT", Decimal("0.001"), page=50,
              unknown_answer={"type": "unknown_outcome"}, late_edit_failure={"type": "fail_edits"},
              funding={"funding_every_ms": 1000}, hedge_mode={"type": "hedge_mode"},
              dead_man_switch={"dcp_accounts": "all", "dcp_window_ms": 3000}, bans_addresses=True,
              liquidation={"type": "liquidate"})
OKX = Venue("okx", {"venue": "okx", "orders": {"query_lag": "2s"}}, "BTC-USDT-SWAP", Decimal("0.1"), page=100,
            unknown_answer={"type": "unknown_outcome"}, late_edit_failure={"type": "fail_edits"},
            funding={"funding_every_ms": 1000}, hedge_mode={"type": "hedge_mode"}, liquidation={"type": "liquidate"},
            auth={"passphrase": {"from": "env", "name": "CONFORMANCE_PASSPHRASE"}}, contract=Decimal("0.01"),
            cancel_timer=TIMER, timer_path="/api/v5/trade/cancel-all-after", too_fine="BABYDOGE-USDT-SWAP",
            announces_end={"type": "announce_close", "params": {"ms": 20_000}},
            region_block=REGION_BLOCK)
BINANCE = Venue("binance", {"venue": "binance", "orders": {"query_lag": "2s"}}, "BTCUSDT", Decimal("0.001"),
                refuses_crossing_post_only=True, unknown_answer={"type": "unknown_outcome"},
                late_edit_failure={"type": "fail_edits"}, funding={"funding_every_ms": 1000},
                hedge_mode={"type": "hedge_mode"}, liquidation={"type": "liquidate"}, bans_addresses=True,
                cancel_timer={**TIMER, "orders": {"query_lag": "2s", "exclusive_account": True}},
                timer_path="/fapi/v1/countdownCancelAll", has_listen_key=True, takes_ed25519=True,
                short_lived=({"binance": {"renew_after": "10s"}}, {"socket_life_ms": 20_000}),
                has_budget_for_60=True,
                warns_of_rate={"type": "rate_limit", "count": 1, "params": {"code": -1003, "retry_after_s": 8}},
                region_block=REGION_BLOCK)


def bybit(category, **more):
    return replace(BYBIT, entry={**BYBIT.entry, "bybit": {"category": category}}, **more)


def okx(market, **more):
    return replace(OKX, entry={**OKX.entry, "okx": {"market": market}}, **more)


VENUES = {
    "deribit": DERIBIT,
    "bybit-linear": bybit("linear"),
    "bybit-inverse": bybit("inverse", instrument="BTCUSD", lot=Decimal(10), is_complete=False,
                           cheap_lot=("BTCUSD", Decimal(2))),
    "bybit-spot": bybit("spot", has_positions=False, hedge_mode={}, liquidation={}, is_complete=False,
                        cheap_lot=("BTCUSDT", Decimal("0.00001")), cheap_coin=("PEPEUSDT", Decimal(50_000_000_000))),
    "okx-swap": okx("swap", cheap_coin=("PEPE-USDT-SWAP", Decimal(5_000))),
    "okx-futures": okx("futures", instrument="BTC-USD-301227", lot=Decimal(1), contract=Decimal(100),
                       funding={}, is_complete=False),
    "okx-spot": okx("spot", instrument="BTC-USDT", lot=Decimal("0.001"), contract=Decimal(1), has_positions=False,
                    off_lot=Decimal("0.000001"), hedge_mode={}, liquidation={}, is_complete=False),
    "binance": BINANCE,
}
# Pairs of rows that one node serves at once. In the second and the last, both have the same symbol.
PAIRS = [("deribit", "bybit-linear"), ("bybit-linear", "bybit-spot"), ("deribit", "okx-swap"),
         ("bybit-linear", "binance")]
