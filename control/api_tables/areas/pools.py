"""Pools, and the plan of their placement."""
from ..common import TIMEOUT
from ..model import BOOLEAN, DECIMAL, INTEGER, TEXT, Area, Either, Field, ListOf, Object, Route, Words, optional

POOL_STATE = Words("starting", "healthy", "degraded", "down", "removed", "unknown")
CONNECTION_STATE = Words("unplaced", "starting", "sweeping", "live", "blocked", "moving", "failed")
TREND = Words("memory", "disk", "sync_time", "lateness", "latency", "errors")
FORECAST_ACTION = Words("watch", "advise", "evacuate", "common_cause", "over_budget")
TOPOLOGY_ROLE = Words("master", "voter", "learner", "member")

POOL_CONNECTION_DETAIL = Object(
    "pool_connection_detail", "A connection of a pool, as the log has it.",
    Field("name", TEXT),
    Field("state", CONNECTION_STATE,
          "`blocked`: it is live, but can send no order. `sweeping`: it searches for "
          "[unlogged orders](../concepts/pools.md#the-sweep)"),
    Field("node", TEXT, "its owner; empty if it has no owner"),
    Field("region", TEXT, "the owner's region, or empty"),
    Field("for_ms", INTEGER, "the time since this node saw it go live, fail, or begin or end a move"),
    Field("epoch", INTEGER, "rises whenever the connection is assigned anew"),
    Field("from", TEXT, "the previous owner, or empty"),
    Field("to", TEXT, "the target of a planned move, or empty"),
    Field("why", TEXT, "the reason for its latest move"),
    Field("trouble", TEXT, "why it has no owner, is not live or can send no order; otherwise empty"),
    Field("order_latency_us", INTEGER,
          "the latency of its orders, for [routing](../concepts/pools.md#routing); 0 if not measured"),
    Field("queue_wait_us", INTEGER, "the time before an order is sent"),
    Field("ends_with_session", INTEGER, "orders with `after_loss: cancel`, which a move would cancel"),
    Field("adopted", INTEGER, "open orders that an earlier owner placed, which cancel-on-disconnect no longer covers"),
    Field("open", INTEGER, "open orders"),
    Field("in_doubt", INTEGER, "orders in doubt"),
    Field("to_place_again", INTEGER, "lost orders that wait to be restored"))

POOL_FORMAT = Object(
    "pool_format", "The format of the pools' log. All nodes of a cluster have the same.",
    Field("level", INTEGER, "the level in which the log is written"),
    Field("newest", INTEGER, "the same as `level`"),
    Field("held_back_by", ListOf(TEXT), "always empty"),
    Field("not_reading", ListOf(TEXT), "always empty"))

POOL_HEDGE = Object(
    "pool_hedge",
    "A [hedge rule](../concepts/hedging.md#hedge-rules) and its balance. Amounts are in the unit of `to_instrument`, "
    "and a sell is negative.",
    Field("instrument", TEXT, "whose fills are hedged"),
    Field("to_pool", TEXT, "the pool that takes the hedge orders"),
    Field("to_instrument", TEXT, "the instrument of the hedge orders"),
    Field("size", TEXT, "the formula for a hedge's amount, such as `amount / price`"),
    Field("order_max", Either(DECIMAL, Words("")), "the largest hedge order; empty if the rule sets no limit"),
    Field("removed", BOOLEAN, "the configuration no longer has the rule, so it takes no more fills"),
    Field("fills", INTEGER, "fills that the rule has taken"),
    Field("orders", INTEGER, "hedge orders that the rule has made"),
    Field("hedged", DECIMAL, "the amount that its settled orders have filled"),
    Field("open", DECIMAL, "the amount of its unsettled orders"),
    Field("owed", DECIMAL, "the amount that is in no order yet"),
    Field("waits_for", TEXT, "what keeps the hedge from being placed, or empty"),
    Field("stuck", BOOLEAN, "`cover_failed` has been raised for the rule, and the cause lasts"))

POOL_LOSS = Object(
    "pool_loss",
    "The [predicted recovery](../concepts/pools.md#predicted-recovery-times) from the loss of a node or a region. "
    "The times are absent if there is no prediction.",
    Field("of", Words("node", "region")),
    Field("name", TEXT, "of the node or the region"),
    Field("why_not", TEXT, "why there is no prediction, or empty"),
    optional("proven_ms", INTEGER, "the time until the orders are reconciled"),
    optional("live_again_ms", INTEGER, "the time until the orders are live again"),
    optional("proven_at_worst_ms", INTEGER, "`proven_ms` without saved credits, and with a request in flight"),
    optional("live_again_at_worst_ms", INTEGER, "`live_again_ms` in the same case"))

POOL_FORECAST = Object(
    "pool_forecast", "A node's measurement that [rises towards its limit](../concepts/foresight.md#forecasts).",
    Field("trend", TREND),
    Field("exchange", TEXT, "for `latency` and `errors`; empty if the trend concerns the whole node"),
    Field("value", INTEGER, "the measurement now, in `unit`"),
    Field("limit", INTEGER, "in `unit`"),
    Field("unit", Words("permille", "us", "per_hour")),
    Field("seconds_left", INTEGER, "until the limit is reached"),
    Field("action", FORECAST_ACTION,
          "`watch`: not due yet. `advise`: due, and only reported. `evacuate`: the connections leave. With "
          "`common_cause` and `over_budget`, [nothing moves](../concepts/foresight.md#evacuation)"),
    Field("text", TEXT, "the forecast in a sentence"))

FACTOR = Object(
    "factor", "A factor of a node's [fitness](../concepts/pools.md#placement) for a pool.",
    Field("name", Words("network_latency", "jitter", "cpu_usage", "active_connections", "memory_usage", "clock_error",
                        "history", "egress")),
    Field("measured", INTEGER, "in `unit`"),
    Field("unit", Words("us", "permille", ""), "empty for a count"),
    Field("utility_permille", INTEGER, "the factor's score; 1,000 is best"),
    Field("weight_permille", INTEGER, "the power to which the score is raised"))

ORDER_WAIT = Object(
    "order_wait",
    "What a strategy's order waits for until its answer, computed from measured round trips. With the log on etcd, "
    "the master's write to etcd is left out.",
    Field("connection", TEXT, "the home, or else the quickest connection from this node"),
    Field("total_us", INTEGER, "the sum of the three parts"),
    Field("forward_us", INTEGER, "to the connection's node and back"),
    Field("log_us", INTEGER, "for the commits before the order is sent; 0 at a home"),
    Field("exchange_us", INTEGER, "to the exchange and back"),
    Field("commit_us", INTEGER, "one commit from the connection's node, whether the order waits for it or not"),
    Field("text", TEXT, "the parts in words"))

POOL_CANDIDATE = Object(
    "pool_candidate", "A node as a [place](../concepts/pools.md#placement) for a pool's connections.",
    Field("name", TEXT),
    Field("region", TEXT),
    Field("why_not", TEXT, "why the node can take no further connection, or empty"),
    Field("setback", TEXT, "what is known not to work there, such as a connection that did not become live; or empty"),
    Field("evacuated", BOOLEAN, "a forecast makes the node [the last choice](../concepts/foresight.md#evacuation)"),
    Field("forecasts", ListOf(POOL_FORECAST), "the forecasts that concern this pool, the soonest first"),
    Field("connections", INTEGER, "of this pool; a moving connection counts at its target"),
    Field("share_permille", INTEGER, "the node's [quota](../concepts/pools.md#rate-quotas) of the account's limits"),
    Field("order_share_permille", INTEGER, "its quota of the limits for orders, which follows the demand"),
    optional("order_wait", ORDER_WAIT, "of an order that is given to this node; absent if no connection takes orders"),
    Field("fitness_permille", INTEGER, "1,000 is best"),
    Field("noise_permille", INTEGER, "how much the fitness has varied, over about ten minutes"),
    Field("margin_permille", INTEGER, "the lead in fitness that an equally noisy node needs to get a connection"),
    Field("factors", ListOf(FACTOR)))

POOL = Object(
    "pool", "A [pool](../concepts/pools.md), as this node's copy of the log has it.",
    Field("name", TEXT),
    Field("state", POOL_STATE, "`unknown`: this node is cut off from the log, so the other fields may be old"),
    Field("account", TEXT),
    Field("coordinator", TEXT, "the master; empty if no master is known"),
    Field("strategy", Words("first_responder", "distribute"), "`pool.strategy`"),
    Field("durability", Words("quorum", "global", "direct"), "`pool.durability`"),
    Field("home", TEXT, "the node that has a `direct` pool's [home](../concepts/direct.md); otherwise empty"),
    Field("balance", Words("regions", "nodes", "none"), "`pool.balance`"),
    Field("after_loss", Words("restore", "leave", "cancel"), "`pool.after_loss`"),
    Field("cover", Words("none", "on_loss", "each_fill"), "`pool.cover`"),
    Field("predict", Words("off", "advise", "act"), "`pool.predict` of this node"),
    Field("spares_max", INTEGER, "`pool.spares` of this node"),
    Field("spares_live", INTEGER, "this node's [spares](../concepts/pools.md#spares) that are live"),
    Field("total_connections", INTEGER, "the pool's `count`; 0 if the pool is removed"),
    Field("healthy_connections", INTEGER, "connections that are live, and know no obstacle to an order"),
    Field("failed_connections", INTEGER, "the other connections"),
    Field("avg_response_time_us", INTEGER, "the mean round trip of the connections' heartbeats; 0 if not measured"),
    Field("p99_response_time_us", INTEGER, "the 99th percentile of that round trip, on the slowest connection"),
    Field("open", INTEGER, "open orders"),
    Field("in_doubt", INTEGER, "orders in doubt"),
    Field("cover_owed", INTEGER, "[cover orders](../concepts/hedging.md#cover-in-the-same-pool) that are not settled"),
    Field("troubles", ListOf(TEXT), "what is wrong now, and then what may go wrong later"),
    Field("format", POOL_FORMAT),
    Field("connections", ListOf(POOL_CONNECTION_DETAIL),
          "a connection beyond `count` is listed while it has live orders"),
    Field("orders_outlive_node", BOOLEAN, "at this exchange, the orders of a lost node go on resting"),
    Field("cancel_after_ms", INTEGER, "the exchange's cancel timer; 0 if there is no timer"),
    Field("cancel_bound_ms", INTEGER,
          "the longest time [from unwanted to gone](../concepts/pools.md#from-unwanted-to-gone)"),
    Field("cancels_overdue", INTEGER, "unwanted orders that have passed that bound"),
    Field("hedges", ListOf(POOL_HEDGE)),
    Field("losses", ListOf(POOL_LOSS), "for each node and each region that has connections of the pool"),
    Field("next_node", TEXT, "the node that would get the next connection; empty if no node can take it"),
    Field("nodes", ListOf(POOL_CANDIDATE)))

POOL_LIST = Object(
    "pool_list", "The pools of the cluster.",
    Field("behind", TEXT, "a sentence if this node has not caught up with the log; otherwise empty"),
    Field("pools", ListOf(POOL), "by name"))

KEY_ROTATION = Object(
    "key_rotation", "The result of a rotation of a pool's key.",
    Field("text", TEXT, "each node's result, with semicolons between"))

TOPOLOGY_SITE = Object(
    "topology_site", "A pool on one node, now and in the plan.",
    Field("name", TEXT, "of the pool"),
    Field("exchange_us", INTEGER, "the round trip from the node to the pool's exchange"),
    Field("connections", INTEGER),
    Field("planned_connections", INTEGER),
    Field("pinned", INTEGER, "connections that stay, because they have orders with `after_loss: cancel`"),
    Field("order_us", INTEGER, "the latency of an order from this node"),
    Field("planned_order_us", INTEGER, "the same with the planned master and voters"))

TOPOLOGY_NODE = Object(
    "topology_node", "A node, now and in the plan.",
    Field("name", TEXT),
    Field("region", TEXT),
    Field("role", TOPOLOGY_ROLE, "with the log on etcd, every node but the master is a `member`"),
    Field("planned_role", TOPOLOGY_ROLE),
    Field("pools", ListOf(TOPOLOGY_SITE), "the pools whose exchange the node reaches"))

TOPOLOGY_STEP = Object(
    "topology_step", "A step towards the planned placement.",
    Field("action", Words("promote", "transfer", "demote", "move")),
    Field("node", TEXT, "the node that gets or loses a vote, becomes master, or gets the connection"),
    optional("connection", TEXT, "for `move`: the connection"),
    optional("from", TEXT, "for `move`: the node that the connection leaves"))

TOPOLOGY_PLAN = Object(
    "topology_plan", "The placement of connections, voters and master that has the least mean order latency.",
    Field("order_us", INTEGER, "the mean order latency of all connections now"),
    Field("planned_order_us", INTEGER, "the same after the steps"),
    Field("nodes", ListOf(TOPOLOGY_NODE), "the nodes that are heard"),
    Field("steps", ListOf(TOPOLOGY_STEP), "in the order in which to take them"),
    Field("notes", ListOf(TEXT), "what limits the plan, and what to know before the steps"))

AREA = Area("Pools", (
    Route("GET /api/v1/pools", "read", "get_pools", "Lists the [pools](../concepts/pools.md).", {200: POOL_LIST},
          notes="A removed pool is listed while it has live orders. On a node that is in no cluster, the routes of "
                "pools return 501."),
    Route("GET /api/v1/pools/{name}", "read", "get_pool", "Returns one pool.", {200: POOL},
          notes="NAME may also be a connection of the pool. While the node has not caught up with the log, an unknown "
                "name gets 503 instead of 404."),
    Route("POST /api/v1/pools/{name}/rotate", "operate", "post_pool_rotate",
          "[Rotates the pool's exchange key](../guides/cluster-config.md#rotate-an-exchange-key), as "
          "`cafctl pool rotate` does.", {200: KEY_ROTATION},
          query=(optional("force", BOOLEAN, "rotate even if that cancels orders with `after_loss: cancel`"), TIMEOUT),
          notes="Every node reads the key again, checks it at the exchange, and renews its connections. If a node "
                "refuses the key, the response is 409, and its message has each node's result. After a 504 the "
                "rotation may still go on."),
    Route("GET /api/v1/topology", "read", "get_topology",
          "Plans the [quickest placement](../concepts/foresight.md#topology), and changes nothing.",
          {200: TOPOLOGY_PLAN},
          notes="The response is 409 if there is no plan. That is so without a master or a pool. It is also so while a "
                "voter is not heard, a connection is not live, or a needed latency is unknown."),
))
