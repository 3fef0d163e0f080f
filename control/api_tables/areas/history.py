"""The history: fills, finished orders, changes of positions and each day's profit."""
from ..common import AFTER, LIMIT
from ..model import BOOLEAN, DECIMAL, INTEGER, TEXT, Area, Field, ListOf, Media, Object, OrNull, Route, Words, optional

SOURCE = Field("source", Words("own", "pools"), "`own`: of this node's own connections; `pools`: of the cluster")
KEY = Field("key", TEXT, "the strategy key; may be empty")
POOL = Field("pool", TEXT, "the pool, or the node's own connection")
ORDER_ID = Field("order_id", TEXT, "the node's ID of the order, as strategies see it")
USERS_ID = Field("id", TEXT, "the user's ID of the order, without its key; may be empty")
LABEL = Field("label", TEXT, "the strategy's own text; may be empty")

GAP = Object(
    "history_gap", "A span of time of which rows may be missing.",
    Field("from_ms", INTEGER, "Unix time; 0 if the history has nothing before the gap"),
    Field("to_ms", INTEGER, "Unix time of the first moment after the gap"),
    SOURCE,
    Field("reason", Words("missed", "expired", "pending"),
          "see [Gaps](../guides/history.md#gaps)"))

FILL = Object(
    "history_fill", "A fill in the history.",
    Field("at_ms", INTEGER, "Unix time of the trade"),
    SOURCE,
    Field("number", INTEGER, "as in `GET /fills`; 0 if no ledger has its order, or if another fill has got that "
          "number after a restore"),
    KEY,
    Field("pool", TEXT, "the pool, or the node's own connection; empty if no ledger has its order"),
    Field("connection", TEXT, "empty if `pool` is"),
    Field("instrument", TEXT),
    Field("side", Words("buy", "sell")),
    Field("amount", DECIMAL),
    Field("price", DECIMAL),
    Field("fee", DECIMAL, "in `fee_currency`"),
    Field("fee_currency", TEXT),
    Field("maker", BOOLEAN, "the order was resting in the book"),
    USERS_ID, LABEL, ORDER_ID,
    Field("exchange_label", TEXT, "the order's label at the exchange"),
    Field("exchange_order_id", TEXT, "the exchange's ID of the order"),
    Field("trade_id", TEXT, "the exchange's ID of the trade"))

ORDER = Object(
    "history_order", "A finished order in the history.",
    Field("at_ms", INTEGER, "Unix time of its last change"),
    SOURCE,
    Field("placed_ms", INTEGER, "Unix time at which the node took it"),
    KEY, POOL,
    Field("connection", TEXT),
    Field("instrument", TEXT),
    Field("side", Words("buy", "sell")),
    Field("type", Words("limit", "market")),
    Field("amount", DECIMAL, "after its last edit"),
    Field("price", OrNull(DECIMAL), "after its last edit; null for a market order"),
    Field("trigger_price", OrNull(DECIMAL), "of a stop"),
    Field("filled", DECIMAL),
    Field("average_price", OrNull(DECIMAL), "null without fills"),
    Field("status", Words("filled", "cancelled", "rejected")),
    Field("reason", TEXT, "why it was cancelled or rejected, as strategies see it; may be empty"),
    USERS_ID, LABEL, ORDER_ID,
    Field("exchange_order_id", TEXT, "the exchange's ID of its latest attempt; may be empty"))

CHANGE = Object(
    "history_change", "A change of a position. The rows of a key add up to its position, and so do those of a pool.",
    Field("at_ms", INTEGER, "Unix time"),
    SOURCE,
    Field("key", TEXT, "empty: what the pool holds beside its keys"),
    POOL,
    Field("instrument", TEXT),
    Field("cause", Words("fill", "fee", "liquidation", "deleveraging", "expiry", "outside", "set", "moved", "carried"),
          "see [Changes of positions](../guides/history.md#changes-of-positions)"),
    Field("change", DECIMAL, "negative for a sale"),
    Field("price", OrNull(DECIMAL), "null if it has none"),
    Field("reference", TEXT, "the exchange's trade, or the two pools of a move; may be empty"),
    Field("id", TEXT, "the same on every node; empty for a fill"))

DAY = Object(
    "history_day", "The profit of one day in UTC.",
    Field("at_ms", INTEGER, "Unix time of the day's start"),
    SOURCE,
    Field("key", TEXT, "empty: the sum over all keys, and orders without a key"),
    Field("pool", TEXT, "empty: the sum over all pools"),
    Field("instrument", TEXT, "empty: the sum over all instruments"),
    Field("profit", OrNull(DECIMAL), "realised and open, after fees and funding; null if a price was not known"),
    Field("currency", TEXT),
    Field("as_of_ms", INTEGER, "Unix time of the valuation"))

SPAN = (optional("from_ms", INTEGER, "only the rows with this `at_ms` or a later one"),
        optional("to_ms", INTEGER, "only the rows with an earlier `at_ms`"))
FILTER = (*SPAN,
          optional("key", TEXT, "only the rows of this strategy key, which may have been removed"),
          optional("pool", TEXT, "only the rows of this pool"),
          optional("instrument", TEXT, "only the rows of this instrument"),
          LIMIT, AFTER)
NOTES = ("A page may be short or empty although more follow. The status is 503 `unavailable` if the node has no state "
         "folder or cannot read its file, and 503 `busy` if too many queries wait.")


def list_route(name: str, row: Object, summary: str, notes: str) -> Route:
    page = Object(
        f"{row.name}_page", f"A page of the history's {name}.",
        Field(name, ListOf(row), "oldest first"),
        Field("gaps", ListOf(GAP), "of the whole span that was asked for; empty if the list is complete"),
        Field("begins_ms", INTEGER, "Unix time at which the oldest connection was first set up; 0 if there is none"),
        Field("next", OrNull(TEXT), "the `after` of the next page; null on the last page"))
    return Route(f"GET /api/v1/history/{name}", "read", f"get_history_{name}", summary, {200: page}, query=FILTER,
                 notes=notes)


AREA = Area("History", (
    list_route("fills", FILL, "Lists the fills in the [history](../guides/history.md).", NOTES),
    list_route("orders", ORDER, "Lists the finished orders in the history.",
               "Pages and errors are those of [GET /history/fills](#get-historyfills)."),
    list_route("changes", CHANGE, "Lists every change of a position.",
               "Pages and errors are those of [GET /history/fills](#get-historyfills)."),
    list_route("days", DAY, "Lists each day's profit.",
               "Without `instrument`, the rows are sums: of each key, of each pool, and of all. Pages and errors are "
               "those of [GET /history/fills](#get-historyfills)."),
    Route("GET /api/v1/history/copy", "read", "get_history_copy",
          "Returns the pools' rows for another node, which fills a gap with them.",
          {200: Media("application/octet-stream", "a page in the history's own format")},
          query=(Field("kind", Words("fills", "orders", "days", "changes")), *SPAN,
                 optional("first_number", INTEGER, "the fills from this number on, instead of a span of time"),
                 optional("last_number", INTEGER, "with `first_number`: the last fill that is wanted"),
                 AFTER)),
))
