"""The strategies' keys, their limits, halts and positions, and the gateway."""
from ..common import TIMEOUT
from ..model import (BOOLEAN, DECIMAL, INTEGER, TEXT, Area, Either, Field, ListOf, Object, OrNull, Route, Words,
                     optional)

POSITION_SCOPE = Field("scope", TEXT, "whose position it is: `key:NAME` or `pool:NAME`")

EFFECT = Field("text", TEXT, "what has happened, for a person")

HALT_FLATTEN = Object(
    "halt_flatten", "The latest [flatten](../guides/losses.md#flatten) under a halt.",
    Field("standing", BOOLEAN, "the nodes go on closing, until a resume"),
    Field("text", TEXT, "how far it has got, for a person"))

HALT = Object(
    "halt", "A [halt](../guides/risk.md#halts) that is in force.",
    Field("scope", TEXT, "`all`, `pool:NAME` or `key:NAME`"),
    Field("mode", Words("halted", "reduce_only"), "with `reduce_only`, reduce-only orders still pass"),
    Field("keep_orders", BOOLEAN, "resting orders stay"),
    Field("reason", TEXT, "empty if none was given"),
    Field("at_ms", INTEGER, "Unix time of the halt"),
    Field("local", BOOLEAN,
          "the halt [acts only on this node](../guides/risk.md#a-halt-without-a-master), since the log does not have "
          "it yet"),
    optional("flatten", HALT_FLATTEN, "absent if the scope was only halted"))

RESTRICTION = Object(
    "restriction",
    "An instrument that is reduce-only for a key or pool, because its position is "
    "[uncertain](../guides/risk.md#after-a-liquidation) and has a limit.",
    POSITION_SCOPE,
    Field("pool", TEXT),
    Field("instrument", TEXT),
    Field("cause", Words("liquidation", "deleveraging", "settlement", "difference"),
          "what has changed the account's position; `difference` means that no trade explains the change"),
    Field("change", DECIMAL, "by how much the account's position has changed"),
    Field("at_ms", INTEGER, "Unix time of the change"),
    Field("word", OrNull(TEXT), "the exchange's word for a booking that the nodes cannot count"))

HALTS_AND_RESTRICTIONS = (
    Field("halts", ListOf(HALT), "all halts in force"),
    Field("restrictions", ListOf(RESTRICTION), "all restrictions of instruments to reduce-only"))

LIMIT_MEANINGS = {
    "max_amount": "the largest amount of an order",
    "max_value": "the largest value of an order, in the quote currency",
    "collar_percent": "the largest distance of a price from the mark price",
    "max_position": "the largest position in an account, if all orders of one side filled"}
MEASURES = ("amount", "value", "position")

LIMITS = Object(
    "limits",
    "The [limits](../guides/risk.md#limits) of a key or pool for an instrument. A limit is null if this row does not "
    "set it. In an instrument's row, 0 lifts the limit that holds for the other instruments.",
    Field("instrument", OrNull(TEXT), "null in the row that holds for each instrument"),
    *(Field(name, OrNull(DECIMAL), meaning) for name, meaning in LIMIT_MEANINGS.items()),
    *(optional(f"{name}_unit", TEXT, f"the [unit](../guides/risk.md#units) of `max_{name}`, if it has one")
      for name in MEASURES))

USAGE = Object(
    "usage", "The [position](../guides/risk.md#positions) and open orders of a key or pool in one pool and instrument.",
    Field("instrument", TEXT),
    Field("pool", TEXT),
    Field("position", DECIMAL, "short is negative"),
    Field("buying", DECIMAL, "the open amount of the buy orders"),
    Field("selling", DECIMAL, "the open amount of the sell orders"),
    Field("at_worst", DECIMAL,
          "the largest size that the position reaches if all orders of one side fill; a key's is that in the whole "
          "account"),
    Field("max_position", OrNull(DECIMAL), "the limit that holds here, as an amount; null if there is none"),
    Field("used_percent", OrNull(INTEGER), "`at_worst` as a share of `max_position`; null without a limit"),
    Field("certain", BOOLEAN, "false while the position is [uncertain](../guides/risk.md#after-a-liquidation)"))

FLATTEN_ON_LOSS = "beyond the loss limit, positions are closed within so many percent of the mark price"
FLATTEN_ON_LEASE_END = "when the key's last lease ends, positions are closed within so many percent of the mark price"

LOSS_LIMIT = Object(
    "loss_limit", "The [most that a key or pool may lose in a day](../guides/losses.md#a-loss-limit).",
    Field("max_loss", DECIMAL),
    Field("currency", TEXT),
    Field("flatten_percent", OrNull(DECIMAL), f"{FLATTEN_ON_LOSS}; null if it only becomes reduce-only"),
    Field("reached", BOOLEAN, "the limit has halted the key or pool"))

LIMITED = Object(
    "limited", "A pool or a key, with its limits and their usage.",
    Field("name", TEXT),
    Field("max_rate", OrNull(INTEGER), "the most orders and edits per second; null if there is no limit"),
    Field("limits", ListOf(LIMITS)),
    Field("loss_limit", OrNull(LOSS_LIMIT)),
    Field("usage", ListOf(USAGE)),
    Field("halt", OrNull(HALT), "the halt of exactly this key or pool; null if there is none"),
    optional("option_slippage_percent", DECIMAL, "how far from the mark price its flattens may trade options"))

STRATEGY_SESSION = Object(
    "strategy_session", "A session of a strategy that holds a [lease](../guides/risk.md#leases).",
    Field("name", TEXT),
    Field("lease", INTEGER, "the number of the lease"),
    Field("timeout_ms", INTEGER, "how long the lease lasts without a renewal"),
    Field("node_lost", BOOLEAN, "another node has taken the lease from a lost node, and has not heard the strategy"),
    Field("nodes", ListOf(TEXT), "the nodes that hold the lease"),
    optional("waiting", BOOLEAN, "it waits for an exclusive key"))

LEASE = "the longest lease that the key may take"
RESTORE_WITHIN = "an order that was [lost](../concepts/orders.md#after-a-loss) for longer stays cancelled"
EXCLUSIVE = "[one process holds the key](../guides/programs.md#one-holder) at a time"
SUCCESSOR_WITHIN = "so long an exclusive key may be without a holder before it is flattened"
LABEL_IS_ID = "equal labels of a [Deribit bot](../guides/deribit-bots.md) are the same order"

STRATEGY_KEY = Object(
    "strategy_key", "The [key](../guides/risk.md#keys) with which a strategy logs in.",
    Field("may_trade", BOOLEAN, "false for a read-only key"),
    Field("revoked", BOOLEAN),
    Field("pools", ListOf(TEXT), "where it may trade; a read-only key without any sees all pools"),
    Field("lease_ms", INTEGER, f"{LEASE}; 0 if its orders need none"),
    Field("restore_within_ms", INTEGER, RESTORE_WITHIN),
    Field("label_is_id", BOOLEAN, LABEL_IS_ID),
    Field("may_set_leverage", BOOLEAN),
    optional("max_leverage", DECIMAL, "the highest that it may set"),
    Field("flatten_on_lease_end_percent", OrNull(DECIMAL), f"{FLATTEN_ON_LEASE_END}; null if they stay"),
    Field("created_ms", INTEGER, "Unix time of its creation"),
    optional("exclusive", BOOLEAN, EXCLUSIVE),
    optional("successor_within_ms", INTEGER, SUCCESSOR_WITHIN),
    optional("saved_ms", INTEGER, "Unix time of its [saved value](../guides/programs.md#saved-state), if it has one"),
    Field("sessions", ListOf(STRATEGY_SESSION)),
    Field("open_orders", INTEGER, "the number of its open orders"),
    Field("state", Words("revoked", "read-only", "halted", "reduce-only", "held", "not held", "active", "node lost",
                         "cancelling", "idle"),
          "the first that applies; only an exclusive key is `held` or `not held`"),
    optional("lease_in_use_ms", INTEGER, "the longest lease of its sessions; absent without a session"),
    base=LIMITED)

STRATEGIES = Object(
    "strategies", "The keys, limits and halts.",
    Field("keys", ListOf(STRATEGY_KEY), "revoked keys too"),
    Field("pools", ListOf(LIMITED), "the pools, and the node's own connections that stand for a pool"),
    *HALTS_AND_RESTRICTIONS)

PROGRAM_EXIT = Object(
    "program_exit", "How a copy of a program has ended.",
    Field("how", TEXT, "as `exit code 3` or `signal 9`"),
    Field("at_ms", INTEGER, "Unix time of the end"),
    Field("output", TEXT, "its last lines on standard output and standard error"))

PROGRAM_HOST = Object(
    "program_host", "A node at which a program is offered, or was.",
    Field("node", TEXT),
    Field("state", Words("holding", "waiting", "starting", "restarting", "gone"),
          "`starting` means that its copy has not logged in, and `gone` that the node has no runner"),
    Field("version", TEXT, "a digest of the command, and of the files that it names"),
    Field("last_exit", OrNull(PROGRAM_EXIT)))

PROGRAM = Object(
    "program", "A [program](../guides/programs.md) that runners offer.",
    Field("name", TEXT, "that of its key"),
    Field("hosts", ListOf(PROGRAM_HOST)),
    Field("failure", OrNull(TEXT), "why it has halted its key; null if it has not, or after a resume"))

RULE_CHANGE = Object(
    "rule_change", "The result of a change of keys, limits, halts or positions.",
    Field("durable", BOOLEAN, "the change outlives a restart; always true"),
    *HALTS_AND_RESTRICTIONS)

LIMIT_WARNINGS = Field("warnings", ListOf(TEXT), "the limits that do not hold as they were written")

NEW_KEY = Object(
    "new_key", "A key that was created.",
    Field("key", TEXT, "its name"),
    Field("secret", TEXT, "it is shown only this once"),
    Field("url", OrNull(TEXT), "where strategies connect to this node; null if its gateway is turned off"),
    LIMIT_WARNINGS,
    base=RULE_CHANGE)

LIMIT_CHANGE = Object("limit_change", "The result of a change of limits.", LIMIT_WARNINGS, base=RULE_CHANGE)

HALT_RESULT = Object(
    "halt_result", "The result of a halt.",
    Field("warnings", ListOf(TEXT), "names each node that is not reached, since its own connections may trade on"),
    EFFECT,
    base=RULE_CHANGE)

RESUME_RESULT = Object(
    "resume_result", "The result of a resume.",
    Field("was_halted", BOOLEAN, "this node knew of a halt of exactly that scope"),
    Field("warnings", ListOf(TEXT), "names a flatten that the resume has ended, and a loss that is not known"),
    EFFECT,
    base=RULE_CHANGE)

REVOKE_RESULT = Object("revoke_result", "The result of revoking a key.", EFFECT, base=RULE_CHANGE)

POSITION_CHANGE = Object(
    "position_change", "A position that was set.",
    POSITION_SCOPE,
    Field("pool", TEXT),
    Field("instrument", TEXT),
    Field("was", DECIMAL, "the size before"),
    Field("size", DECIMAL, "the size now"),
    Field("warnings", ListOf(TEXT), "why the size looks like a mistake; it was set all the same"),
    base=RULE_CHANGE)

GATEWAY_URL = Field("url", TEXT, "where strategies connect to this node")

GATEWAY_MARKET = Object(
    "gateway_market", "The state of an exchange's [market data](../concepts/market-data.md) on this node.",
    Field("exchange", TEXT),
    Field("state", Words("idle", "dialing", "live", "relayed", "down"),
          "`down` means that the node does not reach the exchange, and that no other node relays its data"),
    Field("channels", INTEGER, "the channels that the node reads; the ticker of each book counts too"),
    Field("stale", INTEGER, "how many of the channels are stale"),
    Field("relayed_by", OrNull(TEXT), "the node that relays the data; null if no node does"),
    Field("trouble", OrNull(TEXT), "what is wrong with the connection; null if nothing is"))

GATEWAY = Object(
    "gateway_status", "The state of a node's gateway for strategies.",
    GATEWAY_URL,
    Field("sockets", INTEGER, "the open sockets of clients"),
    Field("sockets_max", INTEGER, "the most sockets that may be open"),
    Field("unread_bytes", INTEGER, "what waits to be written to all sockets, at most"),
    Field("unread_dropped", INTEGER, "the sockets that were dropped because [too much](limits.md#the-gateway) waited"),
    Field("markets", ListOf(GATEWAY_MARKET), "the exchanges whose data is in use"))

GATEWAY_QUOTA = Object(
    "gateway_quota", "What is left of a node's [rate quota](../concepts/pools.md#rate-quotas) for a pool.",
    Field("pool", TEXT),
    Field("orders_left", INTEGER, "the orders that would pass at once"),
    Field("edits_left", INTEGER, "the edits that would pass at once"))

GATEWAY_RELAY = Object(
    "gateway_relay", "What other nodes need to know of a node's gateway.",
    GATEWAY_URL,
    Field("quotas", ListOf(GATEWAY_QUOTA)),
    Field("token", TEXT, "the token for relayed market data"))

OFF = Words("off")
NEW_LIMITS = (
    optional("instrument", TEXT, "the instrument that the limits are for; without it, they hold for each instrument"),
    *(optional(name, Either(DECIMAL, OFF), meaning) for name, meaning in LIMIT_MEANINGS.items()),
    *(optional(f"{name}_unit", TEXT, f"the currency that `max_{name}` counts, such as USD or BTC")
      for name in MEASURES),
    optional("max_rate", Either(INTEGER, OFF),
             "the most orders and edits per second, always over all instruments: 1 to 1,000,000"),
    optional("max_loss", Either(DECIMAL, OFF), "the largest loss of a day, always over all instruments"),
    optional("loss_currency", TEXT, "the currency of `max_loss`, which needs it"),
    optional("flatten_on_loss_percent", DECIMAL, f"{FLATTEN_ON_LOSS}; only with `max_loss`"),
    optional("option_slippage_percent", Either(DECIMAL, OFF),
             "how far from the mark price its flattens may trade options: at most 100, by default 10"))
KEY_OR_POOL = (optional("key", TEXT, "the name of a key"),
               optional("pool", TEXT, "the name of a pool, or of a connection of the node's own"))
HALT_SCOPE = (*KEY_OR_POOL, optional("all", BOOLEAN, "all trading"))

KEY_REQUEST = Object(
    "create_key_request", "A new key.",
    Field("name", TEXT, "up to 24 letters, digits and `-`, beginning with a letter"),
    optional("pools", ListOf(TEXT),
             "up to 32 pools where it may trade, by default all that there are now; the first is its default. On a "
             "single node these are connections"),
    optional("read_only", BOOLEAN, "the key cannot trade, and sees all orders and fills of its pools"),
    optional("lease_ms", INTEGER, f"{LEASE}: 500 to 86,400,000, by default 30,000; with 0 its orders need none"),
    optional("restore_within_ms", INTEGER, f"{RESTORE_WITHIN}: at most 86,400,000, by default 30,000"),
    optional("label_is_id", BOOLEAN, LABEL_IS_ID),
    optional("may_set_leverage", BOOLEAN, "the key may set the leverage of its pools' accounts"),
    optional("max_leverage", DECIMAL, "it may set the leverage up to this"),
    optional("flatten_on_lease_end_percent", DECIMAL, FLATTEN_ON_LEASE_END),
    optional("exclusive", BOOLEAN, EXCLUSIVE),
    optional("successor_within_ms", INTEGER, f"{SUCCESSOR_WITHIN}: at most 86,400,000, by default 10,000"),
    *NEW_LIMITS)

LIMITS_REQUEST = Object(
    "set_limits_request", "New limits for a key or pool.",
    *KEY_OR_POOL,
    optional("clear", BOOLEAN, "first drops the instrument's limits; without `instrument`, all limits"),
    *NEW_LIMITS)

HALT_REQUEST = Object(
    "halt_request", "What to halt, and how.",
    *HALT_SCOPE,
    optional("reduce_only", BOOLEAN, "reduce-only orders still pass"),
    optional("keep_orders", BOOLEAN, "resting orders stay"),
    optional("reason", TEXT, "it is cut after 200 bytes"))

POSITION_REQUEST = Object(
    "set_position_request", "The new size of a position.",
    optional("key", TEXT, "the key whose position is set; without it, the pool's own position is set"),
    optional("pool", TEXT, "may be left out if the key has only one pool"),
    Field("instrument", TEXT),
    Field("size", DECIMAL, "in the unit of orders; short is negative"),
    optional("was", DECIMAL, "the size that you have seen; the status is 409 if the position is another by now"),
    optional("price", DECIMAL, "at which the difference is booked; without it, see "
                               "[Setting a position](../guides/risk.md#setting-a-position)"),
    Field("reason", TEXT, "it is cut after 200 bytes"),
    Field("by", TEXT, "who sets the position; the node does not verify the name"))

CROSSES = "[crosses another change](../guides/risk.md#commands-that-cross)"
NO_GATEWAY = "The status is 501 if the gateway is turned off."

AREA = Area("Strategies and limits", (
    Route("GET /api/v1/strategies", "read", "get_strategies",
          "Lists the keys and pools with their limits and usage, and the halts.", {200: STRATEGIES},
          query=(optional("key", TEXT, "lists only this key"), optional("pool", TEXT, "lists only this pool"),
                 optional("uncertain", BOOLEAN, "lists only the keys and pools that have an uncertain position")),
          notes="See [Keys, limits and halts](../guides/risk.md). The status is 503 `behind` while this node's copy "
                "of the pools is not current."),
    Route("POST /api/v1/keys", "trade", "post_key", "Creates a key for a strategy.", {200: NEW_KEY},
          query=(TIMEOUT,), body=KEY_REQUEST,
          notes="The response has the `secret`, which is never shown again. The limits are those of "
                "[POST /limits](#post-limits). The status is 409 if a key of that name exists and is not revoked, or "
                f"if the request {CROSSES}."),
    Route("DELETE /api/v1/keys/{name}", "operate", "delete_key", "Revokes a key.", {200: REVOKE_RESULT},
          query=(TIMEOUT,),
          notes="The key's sockets are closed, and its orders are cancelled. Its protective stops, limits, halt and "
                "positions stay."),
    Route("POST /api/v1/keys/{name}/clear-saved", "operate", "post_clear_saved",
          "Deletes the value that a key has saved.", {200: RULE_CHANGE}, query=(TIMEOUT,)),
    Route("GET /api/v1/programs", "read", "get_programs", "Lists the programs, with their hosts and last exits.",
          {200: Object("programs", "The programs of all hosts.", Field("programs", ListOf(PROGRAM)))}),
    Route("POST /api/v1/limits", "operate", "post_limits", "Sets the limits of a key or pool.", {200: LIMIT_CHANGE},
          query=(TIMEOUT,), body=LIMITS_REQUEST,
          notes="Give either `key` or `pool`, and `clear` or at least one [limit](../guides/risk.md#limits). The other "
                "limits stay. A limit must be above zero, and `\"off\"` lifts it. An instrument that the exchanges do "
                f"not list gets 404. A higher or lifted limit gets 409 if it {CROSSES}."),
    Route("POST /api/v1/halt", "stop", "post_halt", "Halts the trading of a key, of a pool or of all.",
          {200: HALT_RESULT}, query=(TIMEOUT,), body=HALT_REQUEST,
          notes="Give exactly one of `key`, `pool` and `all`. The [halt](../guides/risk.md#halts) replaces an earlier "
                "halt of that scope. A halt with `reduce_only` or `keep_orders` needs the scope `operate`, because it "
                "could replace a stricter halt. A halt that gets 504 "
                "[acts on this node](../guides/risk.md#a-halt-without-a-master), and is listed in `halts` with "
                "`local: true` until the log has it."),
    Route("POST /api/v1/resume", "operate", "post_resume", "Lifts a halt.", {200: RESUME_RESULT},
          query=(TIMEOUT,), body=Object("resume_request", "Which halt to lift.", *HALT_SCOPE),
          notes="Give exactly one of `key`, `pool` and `all`. Resuming all does not lift the halt of a key or a pool. "
                f"A resume gets 409 if it {CROSSES}."),
    Route("POST /api/v1/positions", "operate", "post_position", "Sets the position of a key or pool.",
          {200: POSITION_CHANGE}, query=(TIMEOUT,), body=POSITION_REQUEST,
          notes="Give `key`, `pool` or both. Nothing is sent to the exchange. The status is 409 while a fill could "
                "cross the request: see [Setting a position](../guides/risk.md#setting-a-position)."),
    Route("GET /api/v1/gateway", "read", "get_from_gateway", "Shows the node's gateway and its market data.",
          {200: GATEWAY}, notes=NO_GATEWAY),
    Route("GET /api/v1/gateway/relay", "operate", "get_from_gateway",
          "Returns the token for relayed market data, and the node's rate quotas.", {200: GATEWAY_RELAY},
          notes=f"This route is for the other nodes of a cluster. {NO_GATEWAY}"),
))
