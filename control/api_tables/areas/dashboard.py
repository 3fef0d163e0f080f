"""What feeds the dashboard, and its logins."""
from ..common import IGNORED_TIMEOUT
from ..model import (ANY, BOOLEAN, DECIMAL, INTEGER, NUMBER, TEXT, TIME, Area, Either, Field, ListOf, MapOf, Media,
                     Object, OrNull, Route, Words, optional)
from .cluster import BACKEND, CLUSTER_MEMBER, ETCD_STATUS, MEMBER_HEALTH, NODE_LINK, NODE_LIST, ROLE, SUFFRAGE
from .egress import PROXY
from .node import ALARM_TALLY, NODE_HEALTH, PROXY_COUNTS, VERDICT
from .pools import CONNECTION_STATE, POOL, POOL_CONNECTION_DETAIL, POOL_FORECAST
from .tree import TREE_ROW

VENUE = Words("deribit", "bybit", "okx", "binance")


def picked(source: Object, *names: str) -> list[Field]:
    """The snapshot copies these fields from the response of another route."""
    by_name = {each.name: each for each in source.fields}
    return [by_name[name] for name in names]


PLACE = Object(
    "place", "Where the map [draws](../guides/dashboard.md#places) a node or an exchange.",
    Field("name", OrNull(TEXT), "the built-in place; null if the configuration gives coordinates"),
    Field("latitude", NUMBER, "in degrees; north is positive"),
    Field("longitude", NUMBER, "in degrees; east is positive"))
NODE_LOCATION = Field("location", OrNull(PLACE), "null without `node.location` in a region of unknown name")

SHOWN_PROXY = Object("shown_proxy", "A proxy on the map.", *picked(PROXY, "id", "state", "active"))
LINK_PROXIES = Object(
    "link_proxies", "The proxies between a node and one exchange.",
    Field("shown", ListOf(SHOWN_PROXY), "up to eight proxies; active proxies are chosen first, then failing proxies"),
    base=PROXY_COUNTS)

# One node's part

NODE_SUMMARY_ORDERS = Object(
    "node_summary_orders", "The orders that a node counts itself.",
    Field("sent", INTEGER, "orders sent since the node's start"),
    Field("fills", INTEGER, "fills since the node's start; a pool's fill counts where its connection runs"),
    Field("own_fills", INTEGER, "fills outside the pools, since the node's start"),
    Field("pool_fills", INTEGER, "the pools' fills on all nodes, since this node's start"),
    Field("deserted", INTEGER, "unfinished orders of removed connections"),
    Field("own_open", INTEGER, "open orders outside the pools"),
    Field("own_in_doubt", INTEGER, "orders in doubt outside the pools"))
NODE_SUMMARY_EXCHANGE = Object(
    "node_summary_exchange", "An exchange of a node's configuration.",
    Field("name", TEXT),
    Field("venue", VENUE),
    Field("location", OrNull(PLACE), "by default the venue's site; null if no site is known"),
    Field("connections", INTEGER, "the node's connections to the exchange"),
    Field("live", INTEGER, "how many of them are live"),
    optional("egress", LINK_PROXIES, "absent without proxies"),
    Field("round_trip_us", OrNull(INTEGER), "the mean of the latest heartbeats; null if no live connection has any"))
NODE_SUMMARY = Object(
    "node_summary", "What only a node itself knows for the snapshot.",
    Field("name", TEXT),
    Field("started", TIME),
    NODE_LOCATION,
    Field("chaos_allowed", BOOLEAN, "the node runs with `--allow-chaos`"),
    *picked(MEMBER_HEALTH, "cpu_permille", "memory_permille"),
    *VERDICT,
    optional("alarm", ALARM_TALLY, "for 15 minutes after an [alarm](../guides/monitoring.md#alarms)"),
    Field("orders", NODE_SUMMARY_ORDERS),
    optional("egress", PROXY_COUNTS, "absent without proxies"),
    Field("exchanges", ListOf(NODE_SUMMARY_EXCHANGE)))

SERIES = ListOf(INTEGER)
EXCHANGE_HISTORY = Object(
    "exchange_history", "A node's samples of one exchange, at the times of `at_ms`.",
    Field("name", TEXT),
    Field("round_trip_us", SERIES, "of the heartbeats; 0 if not measured"),
    Field("answers", SERIES, "the exchange's answers to orders, edits and cancels since the sample before"),
    Field("answers_us", SERIES, "the sum of their round trips"),
    Field("budget_permille", SERIES, "the spent part of the node's rate budget for orders, in the busiest account"))
REFUSAL_SAMPLE = Object(
    "refusal_sample", "Order requests to a node that were refused since the sample before.",
    Field("at_ms", INTEGER, "the sample's time, in Unix milliseconds"),
    Field("reason", TEXT),
    Field("count", INTEGER))
PROFIT_SAMPLE = Object(
    "profit_sample", "The day's profit of all pools at one time.",
    Field("at_ms", INTEGER, "in Unix milliseconds"),
    Field("profit", OrNull(DECIMAL), "null if it was not known"),
    Field("currency", TEXT))
HISTORY = Object(
    "history", "A node's recent samples. Each list of numbers has an entry for each sample, oldest first.",
    Field("at_ms", SERIES, "the sample's time, in Unix milliseconds"),
    Field("cpu_permille", SERIES, "the process's use of one core"),
    Field("memory_permille", SERIES, "memory in use"),
    Field("live", SERIES, "live connections"),
    Field("round_trip_us", SERIES, "the heartbeats' round trip to the slowest exchange; 0 if not measured"),
    Field("orders_sent", SERIES, "orders sent since the node's start"),
    Field("exchanges", ListOf(EXCHANGE_HISTORY)),
    Field("refusals", ListOf(REFUSAL_SAMPLE)),
    Field("day_profit", ListOf(PROFIT_SAMPLE),
          "up to 300 points of one day, from the history, `sample_profit` and `/metrics`"))

# The snapshot

CLUSTER = Object(
    "cluster", "The cluster as a whole, in the snapshot.",
    Field("node", TEXT, "the node that answers"),
    Field("master", OrNull(TEXT), "null if no master is known; outside a cluster, the node itself"),
    Field("epoch", OrNull(INTEGER), "the latest epoch that this node knows; null outside a cluster"),
    Field("why_not", OrNull(TEXT), "why no master is known; otherwise null"),
    Field("backend", OrNull(BACKEND), "where the log is kept; null outside a cluster"),
    Field("etcd", OrNull(ETCD_STATUS), "null unless the log is on etcd"),
    *picked(NODE_LIST, "clustered", "insecure", "trouble"))

CLUSTER_NODE_HEALTH = Object(
    "cluster_node_health",
    "A node's [health](../guides/monitoring.md#node-health), in the snapshot. Outside a cluster, `disk_permille`, "
    "`failed` and `lateness_us` are 0, and `clock_error_us` is null.",
    *picked(MEMBER_HEALTH, "cpu_permille", "memory_permille", "disk_permille", "connections", "live", "failed",
            "lateness_us", "clock_error_us"))
CLUSTER_NODE_ORDERS = Object(
    "cluster_node_orders", "A node's orders, in the snapshot. Null means that the node does not answer.",
    Field("sent", OrNull(INTEGER), "orders sent since the node's start"),
    Field("fills", OrNull(INTEGER), "fills since the node's start; a pool's fill counts where its connection runs"),
    Field("own_fills", OrNull(INTEGER), "fills outside the pools, since the node's start"),
    Field("pool_fills", OrNull(INTEGER), "the pools' fills on all nodes, since this node's start"),
    Field("deserted", OrNull(INTEGER), "unfinished orders of removed connections"),
    Field("open", OrNull(INTEGER), "open orders, in pools and outside"),
    Field("in_doubt", OrNull(INTEGER), "orders in doubt, in pools and outside"),
    Field("known_open", INTEGER, "as `open`; for a node that does not answer, only the orders in pools"),
    Field("known_in_doubt", INTEGER, "as `in_doubt`; for a node that does not answer, only the orders in pools"))
FORECAST = Object(
    "forecast", "A node's [forecast](../concepts/foresight.md), in the snapshot.",
    *picked(POOL_FORECAST, "trend", "exchange", "seconds_left", "action", "text"))
CLUSTER_NODE = Object(
    "cluster_node", "A node, in the snapshot.",
    *picked(CLUSTER_MEMBER, "name", "region", "address", "version", "state", "self", "incarnation"),
    Field("role", OrNull(ROLE), "null if it has no seat in the log; `MASTER` outside a cluster"),
    Field("suffrage", OrNull(SUFFRAGE), "null if it has no seat in the log"),
    NODE_LOCATION,
    Field("answers", BOOLEAN, "it is `up` or `draining`, and has sent its part of the snapshot within 4 s"),
    Field("status", OrNull(NODE_HEALTH), "the `state` of its own status; null if it does not answer"),
    Field("why", ListOf(TEXT), "its problems; empty if it does not answer"),
    Field("alarm", OrNull(ALARM_TALLY), "its recent alarms; null if it has none, or does not answer"),
    Field("started", OrNull(TIME), "null if it does not answer"),
    Field("chaos_allowed", BOOLEAN, "it runs with `--allow-chaos`; false if it does not answer"),
    Field("clock_ahead_us", OrNull(INTEGER), "how far its clock is ahead of this node's clock; null if not measured"),
    optional("egress", PROXY_COUNTS, "absent if it has no proxies, or does not answer"),
    Field("health", OrNull(CLUSTER_NODE_HEALTH), "null unless it is `up` or `draining`"),
    Field("orders", CLUSTER_NODE_ORDERS),
    Field("forecasts", ListOf(FORECAST), "each trend once, whichever pools it concerns"),
    Field("links", ListOf(NODE_LINK), "its round trips to the other nodes; empty unless it is `up` or `draining`"))

EXCHANGE_LINK = Object(
    "exchange_link", "A node's connections to an exchange, in the snapshot.",
    Field("node", TEXT),
    Field("connections", OrNull(INTEGER), "null if the node does not answer"),
    Field("live", OrNull(INTEGER), "how many of them are live; null if the node does not answer"),
    Field("round_trip_us", OrNull(INTEGER), "the mean of the heartbeats; null if not known now"),
    optional("egress", LINK_PROXIES, "absent without proxies, or if the node does not answer"))
EXCHANGE = Object(
    "exchange", "An exchange, in the snapshot.",
    Field("name", TEXT),
    Field("venue", OrNull(VENUE), "null until a node with this exchange has answered"),
    Field("location", OrNull(PLACE), "null until a node with this exchange has answered"),
    Field("links", ListOf(EXCHANGE_LINK), "an entry for each node that is known to have the exchange"))

POOL_CONNECTION = Object(
    "pool_connection", "A connection of a pool, in the snapshot.",
    Field("name", TEXT),
    Field("state", Words(*CONNECTION_STATE.words, "unknown"), "`unknown` if the pool's `state` is `unknown`"),
    *picked(POOL_CONNECTION_DETAIL, "node", "open", "in_doubt", "to_place_again"))
POOL_SUMMARY = Object(
    "pool_summary", "A pool, in the snapshot.",
    *picked(POOL, "name", "state", "account", "home", "total_connections"),
    Field("healthy_connections", OrNull(INTEGER), "connections that can send an order; null if `state` is `unknown`"),
    *picked(POOL, "open", "in_doubt"),
    Field("connections", ListOf(POOL_CONNECTION)))

DASHBOARD = Object(
    "dashboard", "The snapshot: the cluster in one document. What is not known now is null.",
    Field("cluster", CLUSTER),
    Field("nodes", ListOf(CLUSTER_NODE)),
    Field("exchanges", ListOf(EXCHANGE), "by name"),
    Field("pools", ListOf(POOL_SUMMARY), "empty outside a cluster"),
    Field("at_ms", INTEGER, "the snapshot's time, in Unix milliseconds"))

# Logins

SCOPES = ListOf(Words("read", "operate", "trade"))
CALLER_SCOPES = Object(
    "caller_scopes", "What the caller may do.",
    Field("scopes", SCOPES),
    optional("ends_ms", INTEGER, "Unix time at which the session of a login link ends"))
LOGIN_LINK_REQUEST = Object(
    "login_link_request", "The terms of a login link.",
    optional("read_only", BOOLEAN, "grant only `read`, instead of the caller's scopes"),
    optional("valid_ms", INTEGER, "how long the link can be used: 120,000 by default, at most 86,400,000"),
    optional("session_ms", INTEGER, "how long its session lasts: at most 43,200,000, which is the default"))
LOGIN_LINK = Object(
    "login_link", "A link that logs a browser in once.",
    Field("url", TEXT, "the page's address, with the code behind `#login=`"),
    Field("code", TEXT, "for `POST /ui/session`"),
    Field("valid_ms", INTEGER, "how long the link can be used"),
    Field("scopes", SCOPES, "the scopes that the session will have"))
LOGIN_REQUEST = Object("login_request", "A login with a link.", Field("code", TEXT, "the `code` of a login link"))
LOGIN_SESSION = Object(
    "login_session", "The session of a browser.",
    Field("token", TEXT, "a bearer token with the link's scopes, for its `session_ms`"))

# The stream. The socket puts `seq` before the fields of each message that it sends.

STREAM_REQUEST = Object(
    "stream_request", "A client's message.",
    Field("type", Words("subscribe", "unsubscribe")), Field("id", Either(TEXT, INTEGER)), optional("view", TEXT),
    optional("node", TEXT), optional("query", MapOf(Either(TEXT, INTEGER))))
STREAM_MESSAGES = (
    Object("stream_hello", "The first message.",
           Field("type", Words("hello")), Field("node", TEXT), Field("version", TEXT), Field("started", TIME),
           Field("scopes", SCOPES)),
    Object("stream_tick", "A sign of life.",
           Field("type", Words("tick")), Field("at_ms", INTEGER), Field("uptime_ms", INTEGER)),
    Object("stream_rows", "The rows of a view, or their changes.",
           Field("type", Words("snapshot", "delta")), Field("id", TEXT), Field("rows", MapOf(ANY)),
           optional("removed", ListOf(TEXT), "in a delta")),
    Object("stream_refusal", "A client's message was refused.",
           Field("type", Words("error")), Field("id", TEXT),
           Field("error", Object("stream_error", "The cause of a refusal.",
                                 Field("code", TEXT), Field("message", TEXT), Field("hint", TEXT)))))

SAME_ORIGIN = "A request whose `Origin` differs from its `Host` gets 403 `wrong_origin`."

TREE_FOLD = Object(
    "tree_fold", "The children of a supervisor that an outline has no room for.",
    Field("path", TEXT, "the supervisor's path"),
    Field("children", INTEGER, "how many children are left out, of those that pass the filters"),
    Field("troubled", INTEGER, "how many of these are in trouble, or have such an actor below them"))
TREE_OUTLINE = Object(
    "tree_outline", "The supervision tree, cut down to what a picture can show.",
    Field("rows", ListOf(TREE_ROW), "depth first; each row's supervisors are included"),
    Field("folds", ListOf(TREE_FOLD)),
    Field("actors", INTEGER, "all actors at and below `path`, whatever the filters"),
    Field("troubled", INTEGER, "how many of them are in trouble: down, under a fault, or with an open circuit"),
    Field("partial", BOOLEAN, "the tree is too large, and only its first `actors` were read"))

AREA = Area("Dashboard", (
    Route("GET /api/v1/dashboard", "read", "get_dashboard",
          "Returns the snapshot of the cluster that feeds the [dashboard](../guides/dashboard.md).", {200: DASHBOARD},
          notes=f"It waits up to 1.5 s for the other nodes. {SAME_ORIGIN}"),
    Route("GET /api/v1/dashboard/node", "read", "get_dashboard_node", "Returns this node's part of the snapshot.",
          {200: NODE_SUMMARY}),
    Route("GET /api/v1/dashboard/history", "read", "get_dashboard_history",
          "Returns the samples for this node's plots.", {200: HISTORY},
          query=(optional("sample_profit", BOOLEAN, "add a point to `day_profit` if one is due"),),
          notes="The node takes a sample every 2 s, and keeps the last 150."),
    Route("GET /api/v1/dashboard/tree", "read", "get_dashboard_tree",
          "Returns an outline of this node's supervision tree.", {200: TREE_OUTLINE},
          query=(optional("path", TEXT, "only this actor and the actors below it"),
                 optional("match", TEXT, "only actors with this text in their path, in upper or lower case"),
                 optional("troubled", BOOLEAN, "only actors that are in trouble or have restarted"),
                 optional("keep", TEXT, "the path of an actor that is not to be folded away"),
                 optional("siblings", INTEGER, "the most children of one supervisor: 16 by default, at most 500"),
                 optional("limit", INTEGER, "the most rows: 200 by default, at most 500")),
          notes="Where there is no room for all, actors in trouble are chosen first, then those that have restarted "
                "most recently."),
    Route("GET /api/v1/stream", "read", "get_stream",
          "Opens the WebSocket of the dashboard's [stream](dashboard-api.md#the-stream).",
          {101: Media("", "a WebSocket of JSON text messages")},
          notes="Send a token in the `Authorization` header or, from a browser, as the subprotocols `caf-node.v1` and "
                "`bearer.HEX`. A request that is no WebSocket upgrade gets 426 `upgrade_required`. With 64 WebSockets "
                f"open, a listener returns 503 `too_many_streams`. {SAME_ORIGIN}"),
    Route("GET /api/v1/ui/session", "read", "get_ui_session", "Returns the caller's scopes.", {200: CALLER_SCOPES}),
    Route("POST /api/v1/ui/session", "none", "post_ui_session", "Trades a login link's code for a session token.",
          {200: LOGIN_SESSION}, query=(IGNORED_TIMEOUT,), body=LOGIN_REQUEST,
          notes=f"A code that is unknown, used or expired gets 410 `link_expired`. {SAME_ORIGIN}"),
    Route("POST /api/v1/ui/links", "read", "post_ui_link",
          "Makes a [login link](../guides/dashboard.md#logging-in) with the caller's scopes.",
          {200: LOGIN_LINK}, query=(IGNORED_TIMEOUT,), body=LOGIN_LINK_REQUEST,
          notes="It needs the unix socket or any configured token; a session's token gets 403. The body may be empty. "
                f"The node keeps the latest 64 unused links. {SAME_ORIGIN}"),
), also_writes=STREAM_MESSAGES, also_reads=(STREAM_REQUEST,))
