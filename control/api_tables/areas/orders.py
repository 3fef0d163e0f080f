"""Orders, their fills, and the positions of accounts."""
from ..common import AFTER, LIMIT, NEXT, TIMEOUT
from ..model import (BOOLEAN, DECIMAL, INTEGER, TEXT, Area, Either, Field, ListOf, Object, OrNull, Route, Words,
                     optional)

SIDE = Words("buy", "sell")
ORDER_TYPE = Words("limit", "market")
TIME_IN_FORCE = Words("good_til_cancelled", "good_til_day", "fill_or_kill", "immediate_or_cancel")
AFTER_LOSS = Words("restore", "leave", "cancel")
ORDER_STATE = Words("open", "untriggered", "triggered", "filled", "cancelled", "rejected", "unknown")
REASON = Words(
    "filled", "cancelled", "superseded", "not_found", "id_taken", "bad_request", "over_budget", "too_many_requests",
    "too_many_orders", "not_live", "not_master", "config_changing", "expired", "not_durable", "order_in_doubt",
    "no_answer", "off_tick", "bad_amount", "unknown_instrument", "instrument_closed", "would_cross",
    "price_out_of_range", "no_funds", "not_reducing", "not_permitted", "halted", "lease_ended", "stale_mark",
    "no_instrument_data", "limit_amount", "limit_value", "limit_collar", "limit_position", "limit_rate",
    "trigger_passed", "fired", "exchange_refused", "other")

USERS_ID = Field("id", TEXT, "the user's ID of the order, or `ID@KEY` for a strategy's order; empty if none was given")
LABEL = Field("label", TEXT, "the node's name for the attempt at the exchange")
ORDER_ID = Field("order_id", TEXT, "the exchange's ID of the attempt; empty until the exchange has named it")
TRIGGER = (
    optional("trigger_price", DECIMAL, "the price at which a [stop](../guides/stops.md) fires; only stops have it"),
    optional("trigger", Words("stop_loss", "take_profit"), "of a stop; `stop_loss` by default"),
    optional("trigger_by", Words("mark", "last"), "the price that a stop watches; `mark` by default"))
PROTECTIVE = optional("protective", BOOLEAN, "of a stop: it is reduce-only, and outlives leases, halts and cancel-all")
PAIR_WITH = optional("pair_with", TEXT, "the ID of the other exit of a pair: if one is filled, the other is cancelled")
TERMS = (Field("instrument", TEXT), Field("side", SIDE), Field("type", ORDER_TYPE), *TRIGGER)
CANCEL_REASON = Field(
    "cancel_reason", TEXT,
    "why the attempt was cancelled, such as `user_request`, `cancel_on_disconnect` or a word of the exchange; "
    "otherwise empty")
UPDATED = Field("updated_ms", INTEGER, "Unix time of the attempt's last change at the exchange; 0 if unknown")

ORDER_REPORT = Object(
    "order_report", "What the node knows of an order at the exchange. An unknown value is empty or 0.",
    LABEL, ORDER_ID, *TERMS,
    Field("state", ORDER_STATE, "what the exchange said last"),
    Field("price", DECIMAL, "0 if there is none"),
    Field("amount", DECIMAL, "the total, including fills"),
    Field("filled", DECIMAL),
    Field("average_price", OrNull(DECIMAL),
          "0 without fills; null until the price of its fills is known. In an attempt, 0 if the exchange has not said"),
    CANCEL_REASON,
    Field("created_ms", INTEGER, "Unix time at which the exchange took the order; 0 if unknown"),
    UPDATED)

PENDING_EDIT = Object(
    "pending_edit", "An edit that is under way.",
    Field("amount", DECIMAL, "the new amount of the attempt"),
    Field("price", DECIMAL, "the new price"),
    Field("valid_until_ms", INTEGER, "Unix time at which the request expires"))

ATTEMPT = Object(
    "attempt", "One placement of an order at the exchange. An order gets another attempt when it is placed again.",
    Field("standing", Words("asked", "open", "in_doubt", "over"), "`asked` means that the answer has not come yet"),
    Field("ended_by", Words("none", "told", "refused", "unsent", "absent", "forgotten"),
          "`told`: reported by the exchange; `absent`: proven never placed; `forgotten`: no longer known there"),
    Field("in_doubt", BOOLEAN, "`standing` is `in_doubt`"),
    Field("over", BOOLEAN, "`standing` is `over`"),
    Field("second", BOOLEAN, "it is a duplicate under another attempt's label, which is cancelled"),
    Field("refusal", TEXT, "why the attempt was refused; otherwise empty"),
    Field("lacks_fills", BOOLEAN, "some of its fills have not arrived yet"),
    Field("planned_ms", OrNull(INTEGER), "Unix time at which the node planned the attempt; null if unknown"),
    Field("valid_until_ms", OrNull(INTEGER), "Unix time at which the request expires; null if it does not expire"),
    Field("edit", OrNull(PENDING_EDIT), "null if no edit is under way"),
    base=ORDER_REPORT)

FILL = Object(
    "fill", "A trade of an order.",
    Field("trade_id", TEXT, "the exchange's ID of the trade; two fills share it if an account trades with itself"),
    Field("order_id", TEXT, "the exchange's ID of the attempt"),
    Field("price", DECIMAL),
    Field("amount", DECIMAL),
    Field("fee", DECIMAL, "in `fee_currency`"),
    Field("fee_currency", TEXT),
    Field("maker", BOOLEAN, "the order was resting in the book"),
    Field("at_ms", INTEGER, "Unix time of the trade"))

ORDER = Object(
    "order",
    "An order as its user sees it, however often it had to be placed. `label`, `order_id`, `cancel_reason` and "
    "`updated_ms` belong to its latest attempt.",
    Field("connection", TEXT, "the connection that has the order; the pool, for the whole of a distributed order"),
    USERS_ID,
    Field("number", INTEGER, "the order's number within its connection"),
    LABEL, ORDER_ID, *TERMS,
    Field("state", ORDER_STATE, "the last known state; see also `in_doubt` and `lost`"),
    Field("state_text", TEXT, "for people: the state, or what is under way with the order"),
    Field("price", DECIMAL, "the price that is wanted now"),
    Field("amount", DECIMAL, "the total that is wanted now, including fills"),
    Field("filled", DECIMAL, "over all attempts"),
    Field("average_price", OrNull(DECIMAL),
          "over all attempts, weighted by amount; 0 without fills. With one attempt it is the exchange's own average "
          "(harmonic on inverse contracts). Null until the price of its fills is known"),
    CANCEL_REASON,
    Field("created_ms", INTEGER, "Unix time at which the exchange took the first attempt; 0 if unknown"),
    UPDATED,
    Field("remainder", DECIMAL, "`amount` less `filled`"),
    Field("tif", TIME_IN_FORCE, "the time in force"),
    Field("post_only", BOOLEAN),
    Field("reduce_only", BOOLEAN),
    PROTECTIVE, optional("fired", BOOLEAN, "of a stop: it has become an order"), PAIR_WITH,
    Field("after_loss", AFTER_LOSS, "what happens [after a loss](../concepts/orders.md#after-a-loss)"),
    Field("wanted", BOOLEAN, "false once the order is to be cancelled, even before the exchange has confirmed that"),
    Field("in_doubt", BOOLEAN, "the node is finding out what has become of the order"),
    Field("lost", BOOLEAN, "the order will be placed again. **It is not over**, whatever its `state`"),
    Field("waits_for", OrNull(Words("answer", "evidence", "place_again", "cancel", "edit", "fills")),
          "`evidence` is a reconciliation, and `fills` means that some are missing; null if nothing is pending"),
    Field("refusal", TEXT, "why a lost order could not be placed again, which has made it `cancelled`; else empty"),
    Field("note", TEXT, "why the order is not placed again, or what a person should look at; may be empty"),
    Field("placed_ms", INTEGER, "Unix time at which the node took the order"),
    optional("key", TEXT, "the key of the strategy that placed the order; absent for other orders"),
    optional("strategy_label", TEXT, "the strategy's own label, which the exchange never sees; present with `key`"),
    Field("deserted", BOOLEAN, "its connection was removed, so an edit returns 409. So does a cancel, unless the "
          "account has another connection"))

ORDER_WITH_ATTEMPTS = Object(
    "order_with_attempts", "An order with its attempts and fills.",
    Field("asked", Object("first_terms", "What an order was placed with, before any edit.",
                          Field("amount", DECIMAL), Field("price", DECIMAL),
                          optional("trigger_price", DECIMAL, "of a stop"))),
    Field("attempts", ListOf(ATTEMPT), "oldest first"),
    Field("fills", ListOf(FILL), "in the order in which they became known"),
    base=ORDER)

ORDER_EDIT = Object(
    "order_edit", "New terms that an order has got.",
    Field("at_ms", INTEGER, "Unix time by the exchange's clock; 0 if the order was lost then, or cancelled for it"),
    Field("attempts", INTEGER, "how many attempts the order had by then"),
    optional("trigger_price", DECIMAL, "of a stop that had not fired"),
    Field("amount", DECIMAL, "the total, including fills"),
    Field("price", DECIMAL))

ORDER_CONNECTION = Object(
    "order_connection", "The phase of a connection that has orders. Unless it is `live`, their states may be old.",
    Field("name", TEXT),
    Field("phase", Words("idle", "dialing", "authenticating", "subscribing", "reconciling", "live", "draining",
                         "closed", "cut_off", "removed"),
          "`cut_off`: this node is cut off from the log that has the orders; `removed`: no longer configured"),
    optional("in_phase_ms", INTEGER, "the time in this phase; absent for a removed connection"))

STORY_LINE = Object(
    "story_line", "Something that has happened to an order.",
    Field("at_ms", OrNull(INTEGER), "Unix time; null if unknown"),
    Field("step", Words("sent", "taken", "changed", "filled", "ended")),
    Field("text", TEXT, "for a person"))

ORDER_DETAIL = Object(
    "order_detail", "All that the node knows of an order.",
    Field("edit_count", INTEGER, "the number of all its edits, as far as `edits` remembers the order"),
    Field("edits", ListOf(ORDER_EDIT),
          "the last five edits, oldest first. They are held in memory, for "
          "[recent orders](limits.md#what-is-remembered)"),
    Field("cancelled_as_absent", ListOf(TEXT),
          "the exchange's IDs of recent attempts that the node cancelled by label, or to replace them; their "
          "`cancel_reason` is `cancel_on_disconnect`"),
    Field("connection_now", ORDER_CONNECTION),
    Field("story", ListOf(STORY_LINE), "its attempts, edits and fills, oldest first"),
    Field("waiting", OrNull(TEXT), "`waits_for` in words, as in `for its cancel`"),
    base=ORDER_WITH_ATTEMPTS)

ORDER_PAGE = Object(
    "order_page", "A page of orders.",
    Field("orders", ListOf(Either(ORDER, ORDER_WITH_ATTEMPTS)), "the longer form comes with the parameter `attempts`"),
    Field("connections", ListOf(ORDER_CONNECTION),
          "the connections of these orders, the connection that was asked for, and all that are `cut_off`"),
    NEXT)

ORDER_OUTCOME = Object(
    "order_outcome", "What has become of a request to place, edit or cancel an order.",
    Field("outcome", Words("done", "in_doubt"), "`done` comes with 200, and `in_doubt` with 202"),
    Field("code", INTEGER, "the exchange's error code; 0 if there is none"),
    Field("text", TEXT, "an explanation for a person; may be empty"),
    USERS_ID,
    Field("connection", TEXT, "the connection that was used; for a distributed order several, between commas"),
    Field("reason", OrNull(REASON),
          "[why](control-api.md#why-a-request-was-refused) the outcome is in doubt; null if it is `done`, or if no "
          "reason is known. Treat an unknown reason as `other`"),
    Field("sent", Words("no", "maybe", "yes"), "whether this request reached the exchange"),
    optional("why_there", TEXT, "why a pool chose that connection"),
    optional("warning", TEXT, "of a stop that may not protect, or of a reduce-only order without a key that may close "
             "a key's position"),
    Field("order", ORDER_REPORT))

CANCEL_ALL_REPORT = Object(
    "cancel_all_report", "How far the cancel of many orders has got.",
    Field("complete", BOOLEAN, "nothing is left, all is durable, and there are no warnings"),
    Field("matched", INTEGER, "the orders that were open or due to be restored"),
    Field("left", INTEGER, "the orders that may still be open; their cancels stay in force"),
    Field("protective_left", INTEGER,
          "the matching protective stops that stay, in pools and on the connections of the node that was asked"),
    Field("durable", BOOLEAN, "every cancel is on disk or in the log. If false, repeat the request"),
    Field("left_orders", ListOf(Object(
        "order_left", "An order that may still be open.",
        Field("connection", TEXT), Field("id", TEXT, "the order's ID, or its label if it has none"))),
        "up to 20 of the orders that are left"),
    Field("warnings", ListOf(Object("cancel_warning", "Why a cancel may have missed orders.", Field("message", TEXT))),
          "an unreachable or stopped node, no master, a connection that was never live or is removed, or a mistyped "
          "instrument"))

NUMBERED_FILL = Object(
    "numbered_fill", "A fill in the node's record of fills.",
    Field("number", INTEGER, "rises with each fill, and may jump after a restart"),
    Field("connection", TEXT),
    USERS_ID, LABEL,
    Field("instrument", TEXT),
    Field("side", SIDE),
    base=FILL)

FILL_PAGE = Object(
    "fill_page", "A page of fills.",
    Field("fills", ListOf(NUMBERED_FILL), "oldest first"),
    Field("first", INTEGER, "the number of the oldest fill that the node keeps; `last` plus 1 if it keeps none"),
    Field("last", INTEGER, "the number of the latest fill"),
    optional("own_last", INTEGER,
             "the number of the latest fill of the node's own connections, or 0; present if the page lists the pools"),
    Field("numbered_since_ms", OrNull(INTEGER), "always null, since the numbers outlive a restart"),
    Field("missed", BOOLEAN, "some fills behind `after` are gone, or the node has never given that number"),
    Field("next", OrNull(TEXT), "the `after` of the next page; null on the last page, and without `after`"))

POSITION = Object(
    "position", "Our fills compared with the exchange's position, for one account and instrument.",
    Field("account", TEXT),
    Field("instrument", TEXT),
    Field("ours", DECIMAL, "the sum of our fills, in the unit of orders; short is negative"),
    Field("beside", OrNull(DECIMAL),
          "what the account held before our first order, plus what others have traded; null if unknown"),
    Field("exchange", OrNull(DECIMAL), "the exchange's position at the last comparison; null if unknown"),
    Field("agree", OrNull(BOOLEAN), "our fills and `beside` explained `exchange`; null if unknown"),
    Field("agree_since_ms", OrNull(INTEGER), "Unix time since which they agree; null if they do not"),
    Field("compared_ms", OrNull(INTEGER),
          "Unix time of the last comparison, by the exchange's clock; null if unknown"),
    Field("compared_ago_ms", OrNull(INTEGER), "the age of `exchange`; null if unknown"),
    Field("outdated_by", OrNull(Words("liquidation", "deleveraging", "settlement")),
          "what has changed the position since the last comparison; null if nothing is known"))

PLACE_REQUEST = Object(
    "place_order_request", "A new order.",
    Field("connection", TEXT, "a connection of this node, a pool, or a pool connection on any node"),
    optional("id", Either(TEXT, INTEGER),
             "a case-sensitive [idempotency key](../concepts/orders.md#order-ids) of letters, digits and `-_.:` (in a "
             "pool at most 60, without `::`), or an integer below 2^53. It may not have exactly five dots, like a "
             "label. It is unique across a node's own connections, or within a pool"),
    Field("instrument", TEXT),
    Field("side", SIDE),
    optional("type", ORDER_TYPE, "`limit` by default; `market` for a stop without a price"),
    Field("amount", DECIMAL, "above zero, in the instrument's unit"),
    optional("price", DECIMAL,
             "required for a limit order, and rejected for a market order; may be zero or negative for combos"),
    optional("tif", TIME_IN_FORCE, "the time in force, by default `good_til_cancelled`; a market order ignores it"),
    optional("post_only", BOOLEAN, "a market order rejects `true`"),
    optional("reduce_only", BOOLEAN, "`protective` and `pair_with` imply it"),
    *TRIGGER, PROTECTIVE, PAIR_WITH,
    optional("key", TEXT, "the strategy key [whose position](../guides/losses.md#closing-for-a-key) this reduce-only "
             "order closes; its ID becomes `ID@KEY`"),
    optional("after_loss", AFTER_LOSS,
             "what happens [after a loss](../concepts/orders.md#after-a-loss); `restore` by default for resting "
             "orders"))

ANY_NAME = "the user's ID, a label or the exchange's ID"
WHICH_CONNECTION = optional("connection", TEXT, "the order's connection or pool; needed only if two connections match")

EDIT_REQUEST = Object(
    "edit_order_request", "New terms for an order.",
    optional("id", Either(TEXT, INTEGER), f"{ANY_NAME}; required unless `label` is given"),
    optional("label", Either(TEXT, INTEGER), "another name for the field `id`; do not give both"),
    WHICH_CONNECTION,
    optional("amount", DECIMAL, "the new total, including fills"),
    optional("price", DECIMAL, "the new price"),
    optional("trigger_price", DECIMAL, "the new trigger of a stop that has not fired"))

ONLY_POOL = optional("pool", TEXT, "only the orders of this pool")
ONLY_CONNECTION = optional("connection", TEXT, "only the orders of this connection or pool")
ONLY_INSTRUMENT = optional("instrument", TEXT, "only the orders in this instrument")
ONLY_SIDE = optional("side", SIDE, "only the orders of this side")
ONLY_KEY = optional("key", TEXT, "only the orders of this strategy key; 404 if there is no such key")
WITH_PROTECTIVE = optional("protective", BOOLEAN, "protective stops too, which are otherwise left alone")

OUTCOMES = {200: ORDER_OUTCOME, 202: ORDER_OUTCOME}
AS_FOR_PLACING = "The statuses are those of [POST /orders](#post-orders)."

REFUSAL_DETAILS = Object(
    "refusal_details", "The `details` of the error that refuses an order request.",
    Field("reason", TEXT),
    Field("sent", Words("no", "maybe", "yes")),
    Field("exchange_code", OrNull(INTEGER)),
    optional("order", Object("refused_order", "The order that a refusal is about.", USERS_ID, base=ORDER_REPORT)))

AREA = Area("Orders", (
    Route("GET /api/v1/orders", "read", "get_orders", "Lists the orders.", {200: ORDER_PAGE},
          query=(ONLY_CONNECTION,
                 optional("state", TEXT,
                          "a comma-separated list of `open`, `untriggered`, `triggered`, `filled`, `cancelled`, "
                          "`rejected`, `unknown`, `in_doubt`, `lost` and `live` (not finished)"),
                 ONLY_INSTRUMENT, ONLY_SIDE, ONLY_KEY,
                 optional("attempts", BOOLEAN, "adds each order's attempts and fills"),
                 optional("all", BOOLEAN, "lists every remembered order, whatever `latest` says"),
                 optional("own", BOOLEAN, "leaves out the pools"),
                 optional("latest", INTEGER, "the finished orders of each connection: 1 to 1,000, by default 1,000"),
                 LIMIT, AFTER),
          notes="The list shows the last known state, so it works while connections are down. Orders in doubt come "
                "first on each page, and finished orders last. An order that finishes during paging may appear twice. "
                "An `after` from before the node's restart gets 409 `stale`. The status is 503 `behind` while this "
                "node's copy of the pools is not current."),
    Route("GET /api/v1/orders/{name}", "read", "get_order", "Shows an order with its attempts, fills and edits.",
          {200: ORDER_DETAIL},
          query=(WHICH_CONNECTION,
                 optional("any_key", BOOLEAN, "if no order has that name, look for `NAME@KEY` with each key")),
          notes=f"NAME is {ANY_NAME}. Your own ID wins if a text is both. A name that matches two orders gets 409 "
                "`ambiguous`. An order that is still queued for the rate limit gets 409 `waiting`."),
    Route("POST /api/v1/orders", "trade", "post_orders", "Places an order.", OUTCOMES,
          query=(TIMEOUT,), body=PLACE_REQUEST,
          notes="[Orders](../concepts/orders.md) explains the semantics. Repeating a request with its `id` returns the "
                "order's state, and reusing the ID with different terms is rejected. 200 means that the request was "
                "carried out. 202 means that it may have been, and that the node is finding out. 422 `order_refused` "
                "means that it was not, and [says why](control-api.md#why-a-request-was-refused). After 404, 409 or "
                "503 nothing was sent. After 504 the outcome is unknown: repeat the request with the same `id`."),
    Route("PATCH /api/v1/orders", "trade", "patch_orders", "Edits an order.", OUTCOMES,
          query=(TIMEOUT,), body=EDIT_REQUEST,
          notes=f"Give at least one of `price`, `amount` and `trigger_price`. {AS_FOR_PLACING}"),
    Route("DELETE /api/v1/orders", "stop", "delete_orders", "Cancels an order, or all orders that match.",
          {200: (ORDER_OUTCOME, CANCEL_ALL_REPORT), 202: (ORDER_OUTCOME, CANCEL_ALL_REPORT)},
          query=(optional("connection", TEXT,
                          "a connection or pool. With `id` it is needed only if two connections match; with `all` "
                          "only its orders are cancelled"),
                 optional("id", TEXT, ANY_NAME),
                 optional("all", BOOLEAN, "[cancels all](../concepts/orders.md#cancel-all) orders that match"),
                 ONLY_POOL, ONLY_INSTRUMENT, ONLY_SIDE, ONLY_KEY, WITH_PROTECTIVE, TIMEOUT),
          notes="Give either `id` or `all`. `pool`, `instrument`, `side` and `key` are filters for `all`. An `id` that "
                "names no order of the given `key` gets 400.\n\n"
                f"With `id` the response is an `order_outcome`. {AS_FOR_PLACING} Cancelling a cancelled order also "
                "succeeds. After 202 the cancel stays in force until it succeeds.\n\n"
                "With `all` the request covers the whole cluster, and the response is a `cancel_all_report`. The "
                "status is 200 once the report is `complete`. It is 202 if orders are left shortly before "
                "`timeout_ms`, if a cancel is not durable, or if there are `warnings`. An unknown pool or connection "
                "gets 404."),
    Route("GET /api/v1/cancels", "read", "get_cancels",
          "Waits for the matching orders that are being cancelled, without cancelling anything.",
          {200: CANCEL_ALL_REPORT, 202: CANCEL_ALL_REPORT},
          query=(ONLY_POOL, ONLY_CONNECTION, ONLY_INSTRUMENT, ONLY_SIDE, ONLY_KEY, WITH_PROTECTIVE, TIMEOUT),
          notes="The request covers the whole cluster. The statuses are those of [DELETE /orders](#delete-orders) "
                "with `all`."),
    Route("GET /api/v1/fills", "read", "get_fills", "Lists the fills.", {200: FILL_PAGE},
          query=(LIMIT,
                 optional("after", INTEGER, "only the fills with a higher `number`; without it, the latest fills"),
                 optional("own", BOOLEAN,
                          "in a cluster with pools, lists the fills of the node's own connections instead; they have "
                          "numbers of their own")),
          notes="Pass the last `number` as `after` to get each fill once. After a power loss a fill may reappear "
                "under a new number, with the same `trade_id` and `order_id`. The status is 503 `unavailable` while "
                "this node's copy of the pools is not current. Fills that the node no longer has in memory come from "
                "its [history](../guides/history.md); 503 `busy` means that too many queries wait for that."),
    Route("GET /api/v1/positions", "read", "get_positions", "Lists the positions of the accounts.",
          {200: Object("position_list", "The positions of the accounts.", Field("positions", ListOf(POSITION)))},
          notes="These are the rows of `cafctl position ls`. The exchange is not asked: its numbers are from the last "
                "[comparison](../concepts/orders.md#positions)."),
), also_writes=(REFUSAL_DETAILS,))
