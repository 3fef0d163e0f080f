"""Profit and loss, margin, leverage and flatten."""
from ..common import IGNORED_TIMEOUT, TIMEOUT
from ..model import BOOLEAN, DECIMAL, INTEGER, TEXT, Area, Field, ListOf, Object, OrNull, Route, optional
from .strategies import EFFECT, HALT_SCOPE, LOSS_LIMIT

FIGURE = OrNull(DECIMAL)

PROFIT = Object(
    "profit", "[Profit and loss](../guides/losses.md) in one currency. A figure is null if it cannot be known.",
    Field("realised", FIGURE, "of what was closed, by average cost"),
    Field("open", FIGURE, "of what is held, at the mark price"),
    Field("fees", FIGURE, "paid; a rebate is negative"),
    Field("funding", FIGURE, "received; a payment is negative"),
    Field("net", FIGURE, "`realised` + `open` - `fees` + `funding`"),
    Field("day", FIGURE, "what `net` has gained since 00:00 UTC"))

HOLDING = Object(
    "holding", "The position of a key or a pool in one instrument.",
    Field("key", OrNull(TEXT), "null for the whole pool"),
    Field("pool", TEXT),
    Field("exchange", TEXT),
    Field("account", TEXT),
    Field("instrument", TEXT),
    Field("size", DECIMAL, "short is negative; 0 once it is closed"),
    Field("unit", OrNull(TEXT), "of `size`: a coin, or `contracts`; null until the instrument list is read"),
    Field("coin", OrNull(TEXT), "the base coin"),
    Field("coins", FIGURE, "`size` in the base coin; null for options and combinations"),
    Field("value", FIGURE, "`coins` at the mark price, in the currency of the sums"),
    Field("entry_price", FIGURE),
    Field("mark_price", FIGURE),
    Field("liquidation_price", FIGURE, "of the account's position, as the exchange states it"),
    Field("liquidation_permille", OrNull(INTEGER), "how far that price is from the mark price"),
    Field("protected", DECIMAL, "how much of the position has a protective stop-loss at the exchange"),
    Field("protected_percent", INTEGER, "the same as a share, rounded down"),
    Field("certain", BOOLEAN, "false while the position is [uncertain](../guides/risk.md#positions)"),
    Field("cost_known", BOOLEAN, "false if a part of the position came without a fill"),
    Field("exact", BOOLEAN, "false if a change without a fill was valued at the next known price"),
    Field("currency", OrNull(TEXT), "of `profit`"),
    Field("profit", PROFIT))

HOLDER = Object(
    "holder", "A key or a pool, with its positions.",
    Field("name", TEXT),
    Field("positions", ListOf(HOLDING)),
    Field("profit", PROFIT, "in the currency of the sums"),
    Field("loss_limit", OrNull(LOSS_LIMIT)),
    Field("loss", FIGURE, "of the day, in the currency of the limit; a gain is negative. Null without a limit"),
    Field("loss_percent", OrNull(INTEGER), "`loss` as a share of the limit; at least 100 once that is reached"))

BALANCE = Object(
    "account_balance", "What an account holds of one currency, as the exchange states it.",
    Field("currency", TEXT),
    Field("balance", DECIMAL),
    Field("equity", DECIMAL),
    Field("available", DECIMAL),
    Field("initial_margin", FIGURE, "in use by positions and orders"),
    Field("maintenance_margin", FIGURE, "liquidation begins when the equity falls below it"),
    Field("margin_permille", OrNull(INTEGER), "`maintenance_margin` as a share of `equity`"))

EXCHANGE_POSITION = Object(
    "exchange_position", "A position of a whole account, as the exchange states it.",
    Field("instrument", TEXT),
    Field("size", DECIMAL, "short is negative"),
    Field("entry_price", FIGURE),
    Field("mark_price", FIGURE),
    Field("liquidation_price", FIGURE),
    Field("leverage", FIGURE),
    Field("open_profit", FIGURE, "in the currency in which the instrument settles"))

OUTSIDE_POSITION = Object(
    "outside_position", "What an account holds of one instrument [outside its pools](../guides/risk.md#positions).",
    Field("instrument", TEXT),
    Field("size", DECIMAL, "short is negative"))

WALLET = Object(
    "wallet_comparison", "The profit of an account's pools, [beside the change of its equity]"
    "(../guides/losses.md#compared-with-the-wallet).",
    Field("currency", TEXT),
    Field("since_ms", INTEGER, "Unix time of this node's first reading of the day"),
    Field("equity_change", DECIMAL, "since then, by the exchange"),
    Field("counted", DECIMAL, "the profit of the pools since then"),
    Field("differs", BOOLEAN, "the two differ by more than 0.01 % of the open positions' value"))

ACCOUNT = Object(
    "exchange_account", "An account at an exchange.",
    Field("name", TEXT, "with its exchange, as in `deribit/main`"),
    Field("pools", ListOf(TEXT)),
    Field("profit", PROFIT, "of those pools, in the currency of the sums"),
    Field("read_ms", OrNull(INTEGER), "Unix time at which the exchange stated the rest; null if it has not yet"),
    Field("trouble", OrNull(TEXT), "why the latest reading has failed"),
    Field("total", OrNull(BALANCE), "the whole account in USD, where its currencies are margined together"),
    Field("balances", ListOf(BALANCE)),
    Field("positions", ListOf(EXCHANGE_POSITION)),
    Field("outside", ListOf(OUTSIDE_POSITION), "with the sizes of its pools, these add up to the account's"),
    Field("wallet", ListOf(WALLET), "empty in the view of one key"))

EXPOSURE = Object(
    "coin_exposure", "The net position in one coin over all exchanges, without options and combinations.",
    Field("coin", TEXT),
    Field("size", FIGURE, "in that coin"),
    Field("certain", BOOLEAN, "false while one of its positions is uncertain"),
    Field("value", FIGURE, "in the currency of the sums"))

ACCOUNTS = Object(
    "accounts", "Positions, profit and margin.",
    Field("currency", TEXT, "of the sums"),
    Field("day_start_ms", INTEGER, "Unix time at which the day began"),
    Field("profit", PROFIT, "the sum of all"),
    Field("keys", ListOf(HOLDER)),
    Field("pools", ListOf(HOLDER)),
    Field("accounts", ListOf(ACCOUNT)),
    Field("exposure", ListOf(EXPOSURE)),
    Field("missing", ListOf(TEXT), "the prices, rates and costs for lack of which figures are null or old"),
    Field("loading", BOOLEAN, "the node has only just asked an exchange for something: ask again in a moment"))

EXCHANGE_EXPOSURE = Object(
    "exchange_exposure", "The part of a coin's exposure that is at one exchange.",
    Field("coin", TEXT),
    Field("exchange", TEXT),
    Field("size", FIGURE, "in that coin"))

ACCOUNT_OVERVIEW = Object(
    "account_overview", "The accounts, as an operator sees them.",
    Field("exposure_value", FIGURE, "the sum of the values in `exposure`, each without its sign"),
    Field("exposure_by_exchange", ListOf(EXCHANGE_EXPOSURE)),
    Field("warnings", ListOf(TEXT), "what does not add up, such as stops that exceed their position"),
    base=ACCOUNTS)

FLATTEN_REQUEST = Object(
    "flatten_request", "What to flatten.",
    *HALT_SCOPE,
    optional("slippage_percent", DECIMAL, "how far from the mark price it may trade: at most 50, by default 1"),
    optional("reason", TEXT, "it is cut after 200 bytes"),
    optional("account", BOOLEAN, "also close what the accounts hold outside their pools; not with `key`"),
    optional("option_slippage_percent", DECIMAL,
             "the same for options: at most 100; by default the scope's limit, else 10 or `slippage_percent`"))

POSITION_LEFT = Object(
    "position_left", "What a flatten has not closed.",
    Field("pool", TEXT),
    Field("instrument", TEXT),
    Field("size", DECIMAL, "short is negative; 0 if only an order is left"),
    Field("why", TEXT))

FLATTEN_RESULT = Object(
    "flatten_result", "How a flatten has ended.",
    Field("scope", TEXT),
    Field("flat", BOOLEAN, "no position and no order is left"),
    Field("running", BOOLEAN, "the request's time is up, and the flatten goes on"),
    Field("slippage_percent", DECIMAL),
    Field("left", ListOf(POSITION_LEFT)),
    Field("warnings", ListOf(TEXT), "positions that a flatten does not close, such as earlier holdings"),
    optional("standing", BOOLEAN, "the nodes go on closing what is left, until a resume"),
    EFFECT)

LEVERAGE = Object(
    "leverage", "The leverage of an instrument, for the whole account of a pool.",
    Field("pool", TEXT, "on a single node, a connection"),
    Field("instrument", TEXT),
    Field("leverage", DECIMAL))

AREA = Area("Accounts", (
    Route("GET /api/v1/accounts", "read", "get_accounts",
          "Shows the positions, profit and margin of keys, pools and accounts.", {200: ACCOUNT_OVERVIEW},
          query=(optional("currency", TEXT, "of the sums; by default the quote currency of the positions"),
                 optional("key", TEXT, "only this key: `pools` is empty, and the sums are the key's"),
                 optional("pool", TEXT, "only this pool")),
          notes="It is answered from memory. The status is 503 `behind` while this node's copy of the pools is not "
                "current."),
    Route("POST /api/v1/flatten", "trade", "post_flatten",
          "Halts a key, a pool or all, cancels their orders and closes their positions.", {200: FLATTEN_RESULT},
          query=(TIMEOUT,), body=FLATTEN_REQUEST,
          notes="Give exactly one of `key`, `pool` and `all`. The status is 200 also if something is left: read "
                "`flat`. Without a master the status is 409 or 504, and only this node has halted and closes. See "
                "[Flatten](../guides/losses.md#flatten)."),
    Route("POST /api/v1/leverage", "trade", "get_from_gateway", "Sets the leverage of an instrument.",
          {200: LEVERAGE}, query=(IGNORED_TIMEOUT,), body=LEVERAGE,
          notes="The status is 409 if the exchange refuses it or has no such setting, and 501 if the gateway is "
                "turned off."),
))
