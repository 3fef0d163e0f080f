"""Proxies, and the bans of outgoing addresses."""
from ..common import IGNORED_TIMEOUT
from ..model import BOOLEAN, INTEGER, TEXT, TIME, Area, Field, ListOf, Object, Route, Words, optional

PROXY_STATE = Words("checking", "ready", "slow", "ejected", "banned", "refused", "draining", "removed")
ROW_LIMIT = optional("limit", INTEGER, "the most rows of `proxies`: by default all, at most 1,000,000")

PROXY_SCORE = Object(
    "proxy_score", "A proxy's [score](../concepts/proxies.md#checks-and-scores), in thousandths; 1,000 is best.",
    Field("total", INTEGER, "the weighted product of the three factors"),
    Field("latency", INTEGER),
    Field("success", INTEGER),
    Field("budget", INTEGER))

PROXY = Object(
    "proxy",
    "A proxy as it serves one exchange. [Budgets](../concepts/proxies.md#budgets) belong to its outgoing address, "
    "which other proxies and nodes may share.",
    Field("id", TEXT),
    Field("group", TEXT),
    Field("exchange", TEXT, "empty if nothing on this node uses the group, so that the proxy is not checked"),
    Field("type", Words("socks5", "http", "https", "direct")),
    Field("endpoint", TEXT, "the proxy's HOST:PORT; for `direct`, the source address"),
    Field("address", TEXT, "the outgoing address"),
    Field("role", Words("primary", "backup")),
    Field("residential", BOOLEAN, "a label from the configuration"),
    Field("listed", BOOLEAN, "it comes from its group's [list](../guides/egress.md#lists)"),
    Field("state", PROXY_STATE, "see [the states](../concepts/proxies.md#checks-and-scores)"),
    Field("cause", TEXT, "of that state, or of the latest failure; may be empty"),
    Field("left_ms", INTEGER, "what is left of a ban, a refusal or a cool-down"),
    Field("active", BOOLEAN, "a connection uses it"),
    Field("check_due", BOOLEAN, "a check was requested, and has no result yet"),
    Field("score", PROXY_SCORE),
    Field("latency_us", INTEGER, "of an upgrade or a heartbeat; 0 if not measured"),
    Field("success_permille", INTEGER, "of about the last eight tries"),
    Field("requests", INTEGER, "dials and requests without a login, since the node's start"),
    Field("failures", INTEGER),
    Field("checks", INTEGER),
    Field("budget_used_permille", INTEGER, "the use of this node's part: of sockets or of requests, whichever is more"),
    Field("sockets", INTEGER, "this node's sockets at the address"),
    Field("sockets_max", INTEGER, "this node's part of `sockets_shared`"),
    Field("sockets_shared", INTEGER, "the sockets that all nodes together may have at the address"),
    Field("requests_per_minute_max", INTEGER, "this node's part of the address's requests"),
    Field("nodes", INTEGER, "nodes that share the address"),
    Field("connections", ListOf(TEXT), "this node's connections that use the proxy"),
    Field("logins_accepted", ListOf(TEXT), "connection entries whose key has logged in through the proxy"),
    Field("logins_refused", ListOf(TEXT), "connection entries whose key the exchange refuses through the proxy"),
    Field("waiting_for_orders", ListOf(TEXT),
          "connections that [a drain](../guides/egress.md#drains) waits for, because a move would cancel orders"))

PROXY_GROUP = Object(
    "proxy_group", "A [group](../guides/egress.md#groups) of proxies as it serves one exchange.",
    Field("name", TEXT),
    Field("exchange", TEXT),
    Field("size", INTEGER, "the number of proxies that is wanted from its list; 0 without a list"),
    Field("proxies", INTEGER, "proxies that it has"),
    Field("ready", INTEGER, "proxies that can serve"),
    Field("waiting", INTEGER, "connections that wait for a proxy"),
    Field("rotations", INTEGER, "how often a connection has changed its proxy"),
    Field("trouble", TEXT, "why the group cannot serve, or empty"),
    Field("list_trouble", TEXT, "what is wrong with its list, or empty"))

ADDRESS_BAN = Object(
    "address_ban", "An outgoing address that an exchange has [closed](../concepts/proxies.md#bans-and-budgets).",
    Field("exchange", TEXT),
    Field("address", TEXT),
    Field("proxy", TEXT, "empty for direct dials"),
    Field("status", INTEGER, "the HTTP status of the exchange's answer"),
    Field("left_ms", INTEGER, "the time until the ban ends"),
    Field("until", TIME),
    Field("cause", TEXT, "the ban in a sentence"))

EGRESS_STATUS = Object(
    "egress_status", "The proxies of a node.",
    Field("share_percent", INTEGER, "`egress.share_percent`"),
    Field("file", TEXT, "the file of proxies, or empty"),
    Field("file_trouble", TEXT, "why that file is not usable, or empty; its last good content stays in force"),
    Field("groups", ListOf(PROXY_GROUP), "a row for each group and exchange"),
    Field("bans", ListOf(ADDRESS_BAN)),
    Field("total", INTEGER, "the rows of `proxies` without `limit`"),
    Field("proxies", ListOf(PROXY), "a row for each proxy and exchange, by group, exchange and ID"))

EGRESS_RESULT = Object(
    "egress_result", "A command for proxies has been accepted.",
    Field("target", TEXT, "empty for all"),
    Field("at", TIME))
EGRESS_CHECK = Object(
    "egress_check", "Checks have been requested.",
    Field("proxies", INTEGER, "proxies to check; a proxy counts once for each exchange"), base=EGRESS_RESULT)
EGRESS_MOVES = Object(
    "egress_moves", "A rotation, a drain or the end of a drain has been accepted.",
    Field("connections", INTEGER, "this node's connections that will rotate, or that use the proxy of a drain"),
    base=EGRESS_RESULT)
EGRESS_LIFT = Object(
    "egress_lift", "Bans have been lifted.",
    Field("lifted", INTEGER, "the number of bans"), base=EGRESS_RESULT)

EGRESS_TARGET_REQUEST = Object(
    "egress_target_request", "The proxies that a command concerns.",
    optional("target", TEXT, "a proxy or a group; by default all"))
EGRESS_DRAIN_REQUEST = Object(
    "egress_drain_request", "A drain of a proxy, or its end.",
    Field("target", TEXT, "the proxy's ID"),
    optional("undo", BOOLEAN, "end the drain"),
    optional("force", BOOLEAN, "drain even if no other proxy of the group is ready"))
EGRESS_LIFT_REQUEST = Object(
    "egress_lift_request", "The bans to lift.",
    optional("target", TEXT, "an exchange or a proxy; by default all"))

AREA = Area("Proxies", (
    Route("GET /api/v1/egress", "read", "get_egress",
          "Lists this node's [proxies](../guides/egress.md), their groups, and its bans.", {200: EGRESS_STATUS},
          query=(ROW_LIMIT,),
          notes="`limit` keeps the active proxies first, and then the failing proxies. `bans` also has the bans of "
                "direct dials."),
    Route("GET /api/v1/egress/{name}", "read", "get_egress", "Returns one proxy with its group, or one whole group.",
          {200: EGRESS_STATUS}, query=(ROW_LIMIT,),
          notes="If a proxy and a group have the same name, the proxy is meant."),
    Route("POST /api/v1/egress/check", "operate", "post_egress_check",
          "Checks proxies now on this node, with every key.", {200: EGRESS_CHECK},
          query=(IGNORED_TIMEOUT,), body=EGRESS_TARGET_REQUEST,
          notes="It returns at once, and a proxy's `check_due` is true until the result. A banned address is not "
                "dialed. The response is 409 if nothing on this node uses the target."),
    Route("POST /api/v1/egress/rotate", "operate", "post_egress_rotate",
          "Moves market data connections [to other proxies](../concepts/proxies.md#rotation) now.", {200: EGRESS_MOVES},
          query=(IGNORED_TIMEOUT,), body=EGRESS_TARGET_REQUEST,
          notes="It returns at once. A connection moves only if another proxy can take it."),
    Route("POST /api/v1/egress/drain", "operate", "post_egress_drain",
          "[Drains](../guides/egress.md#drains) a proxy on all nodes, or ends its drain.", {200: EGRESS_MOVES},
          query=(IGNORED_TIMEOUT,), body=EGRESS_DRAIN_REQUEST,
          notes="It returns at once. A drain outlasts restarts, and cancels no order. The response is 409 if the "
                "target is a group, or if the drain needs `force`."),
    Route("POST /api/v1/egress/lift", "operate", "post_egress_lift",
          "Ends the wait for this node's [bans](../concepts/proxies.md#bans-and-budgets).", {200: EGRESS_LIFT},
          query=(IGNORED_TIMEOUT,), body=EGRESS_LIFT_REQUEST,
          notes="It also acts on the nodes that share the address. The response is 404 if the target has no ban."),
))
