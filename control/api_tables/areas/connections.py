"""A node's connections to exchanges."""
from ..common import AFTER, LIMIT, NEXT, TIMEOUT
from ..event_kinds import CLOSE_CAUSE
from ..model import BOOLEAN, INTEGER, TEXT, TIME, Area, Field, ListOf, Object, OrNull, Route, Words, optional

PHASE = Words("idle", "dialing", "authenticating", "subscribing", "reconciling", "live", "draining", "closed")

CONNECTION_CLOSE = Object(
    "connection_close", "Why a connection has closed.",
    Field("cause", CLOSE_CAUSE, "as `close_cause` in the [event](events.md) `link_closed`"),
    Field("code", INTEGER, "the WebSocket close code or the HTTP status; 0 if there is none"),
    Field("text", TEXT, "the details, for a person"),
    Field("at", TIME))

PROTOCOL_FAULT_COUNTS = Object(
    "protocol_fault_counts", "A connection's protocol faults by kind. A kind that has not occurred is absent.",
    *(optional(kind, INTEGER) for kind in (
        "not_json", "wrong_shape", "unknown_reply", "foreign_channel", "bad_number", "unsolicited_error",
        "unknown_message", "unknown_word")))

HEARTBEAT_TIMES = Object(
    "heartbeat_times", "Durations in microseconds, all 0 without a measurement. Quantiles are upper edges of "
                       "power-of-two buckets.",
    Field("count", INTEGER, "how many were measured"),
    Field("p50", INTEGER, "the median"),
    Field("p99", INTEGER, "the 99th percentile"),
    Field("max", INTEGER, "the longest duration"))

HEARTBEAT_COUNTS = Object(
    "heartbeat_counts", "Counts of heartbeats.",
    Field("asked", INTEGER, "the heartbeats that were asked for"),
    Field("answered", INTEGER),
    Field("missed", INTEGER, "the answers that were late or never sent"),
    Field("answered_by_client", INTEGER, "the answers that the client sent while its heartbeat manager was away"))

CONNECTION_HEARTBEATS = Object(
    "connection_heartbeats", "A connection's heartbeats.",
    Field("probes", INTEGER, "the requests for a sign of life after a silence"),
    Field("answer_us", HEARTBEAT_TIMES, "from the exchange's `test_request` to our reply"),
    Field("round_trip_us", HEARTBEAT_TIMES, "from our reply to the exchange's response"),
    base=HEARTBEAT_COUNTS)

ORDER_COUNTS = (
    Field("sent", INTEGER, "the orders sent so far"),
    Field("open", INTEGER, "the orders that are open now"),
    Field("in_doubt", INTEGER, "the orders that are in doubt now"))

CONNECTION_ORDER_COUNTS = Object(
    "connection_order_counts", "A connection's orders and its rate budget.", *ORDER_COUNTS,
    Field("restored_within_ms", INTEGER, "how long the rate budget needs to restore all its orders after a loss"),
    Field("matching_left", INTEGER, "the requests to the matching engine that the rate budget has left"),
    Field("credits_left", INTEGER, "the credits for other requests that the rate budget has left"))

CONNECTION = Object(
    "connection", "A connection to an exchange. Its counters last across its restarts.",
    Field("name", TEXT),
    Field("exchange", TEXT, "the exchange's name in the configuration"),
    Field("path", TEXT, "its supervisor's path in the tree"),
    Field("phase", PHASE),
    Field("since", TIME, "when it entered this phase"),
    Field("in_phase_ms", INTEGER, "the time since then"),
    Field("cause", TEXT, "why it is in this phase"),
    Field("incarnation", INTEGER, "the starts of its client"),
    Field("obstacle", TEXT, "why it can send no order although it is live; otherwise empty. Its pool then shows it as "
                            "`blocked`, with the reason in `trouble`"),
    Field("proxy", OrNull(TEXT), "the proxy that it uses; null without a proxy"),
    Field("last_close", OrNull(CONNECTION_CLOSE), "null if it has never closed"),
    Field("opens", INTEGER, "how often it has begun to dial"),
    Field("lives", INTEGER, "how often it has become live"),
    Field("frames_in", INTEGER, "the frames received"),
    Field("bytes_in", INTEGER, "the bytes received"),
    Field("frames_out", INTEGER, "the frames sent"),
    Field("protocol_faults", INTEGER, "the sum of `faults`"),
    Field("faults", PROTOCOL_FAULT_COUNTS),
    Field("last_frame_ago_ms", OrNull(INTEGER), "the time since it last received a frame; null before the first frame"),
    Field("heartbeats", CONNECTION_HEARTBEATS),
    Field("orders", CONNECTION_ORDER_COUNTS))

CONNECTION_PAGE = Object(
    "connection_page", "A page of a node's connections.",
    Field("connections", ListOf(CONNECTION), "by name"), NEXT)

ACCEPTED = (Field("connection", TEXT, "its name"), Field("at", TIME, "when the node took the request"))
CLOSED = Object(
    "connection_close_result", "The connection has been told to close.",
    *ACCEPTED, Field("closed", BOOLEAN, "always true"))
RECONCILING = Object(
    "connection_reconcile_result", "The connection has been told to reconcile.",
    *ACCEPTED, Field("asked", BOOLEAN, "always true"))
MOVED = Object(
    "connection_move_result", "A move that is complete.",
    Field("text", TEXT, "the result, for a person"))

AREA = Area("Connections", (
    Route("GET /api/v1/connections", "read", "get_connections", "Lists the connections that run on this node.",
          {200: CONNECTION_PAGE}, query=(LIMIT, AFTER)),
    Route("GET /api/v1/connections/{name}", "read", "get_connection", "Returns a connection of this node.",
          {200: CONNECTION},
          notes="A pool's connection on another node gets 404 `elsewhere`, and the message names that node."),
    Route("POST /api/v1/connections/{name}/close", "operate", "post_connection_close",
          "Closes a connection's socket, so that it dials again.", {200: CLOSED}, query=(TIMEOUT,),
          notes="A pool's connection may run on any node. The route returns 409 if the connection is down already."),
    Route("POST /api/v1/connections/{name}/reconcile", "operate", "post_connection_reconcile",
          "Has a connection compare its orders with the open orders at the exchange.", {200: RECONCILING},
          query=(TIMEOUT,),
          notes="A pool's connection may run on any node. The route returns 409 while the connection is down. It does "
                "not wait for the exchange's list: the result shows in the orders. The list waits for the account's "
                "credits. On Binance it also costs the address much weight, so a node sends eight such lists of an "
                "account at once, and then one every 15 s."),
    Route("POST /api/v1/connections/{name}/move", "operate", "post_connection_move",
          "[Moves](../concepts/pools.md#planned-moves) a pool's connection to another node.", {200: MOVED},
          query=(optional("to", TEXT, "the node; by default the fittest node"),
                 optional("force", BOOLEAN, "move even if that cancels orders with `after_loss: cancel`"), TIMEOUT),
          notes="The route returns when the connection is live on the new node. After 504 the move goes on. 409 "
                "`refused` means that the node cannot take the connection, or that the move needs `force`. 409 "
                "`unavailable` means that no master is reachable, or that the connection is between two nodes."),
))
