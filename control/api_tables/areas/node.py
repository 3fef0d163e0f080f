"""A node's status, its health checks and its metrics."""
from ..common import NODE_EVENT
from ..model import (ANY, BOOLEAN, INTEGER, TEXT, TIME, Area, Field, ListOf, MapOf, Media, Object, OrNull, Route, Words,
                     optional)
from .cluster import ROLE
from .connections import HEARTBEAT_COUNTS, ORDER_COUNTS, PHASE
from .strategies import HALTS_AND_RESTRICTIONS
from .tree import DROPPED

NODE_HEALTH = Words("ok", "degraded", "starting", "draining")
VERDICT = (
    Field("state", NODE_HEALTH,
          "`ok` means that `why` is empty. Then, for example, all connections are live, no supervisor has given up, "
          "the journal is writable and no proxy needs a person. `draining` means that the node is stopping"),
    Field("why", ListOf(TEXT), "the problems, for a person"))

NODE_FACTS = Object(
    "node_facts", "A node's process.",
    Field("name", TEXT),
    Field("region", TEXT),
    Field("version", TEXT, "the program's version"),
    Field("pid", INTEGER),
    Field("started", TIME),
    Field("uptime_ms", INTEGER))

PHASE_COUNTS = Object(
    "phase_counts", "How many connections are in each phase.", *(Field(phase, INTEGER) for phase in PHASE.words))

CONNECTION_COUNTS = Object(
    "connection_counts", "How many connections run on a node.",
    Field("total", INTEGER),
    Field("live", INTEGER),
    Field("phases", PHASE_COUNTS))

NODE_ORDER_COUNTS = Object(
    "node_order_counts", "The orders of a node's connections.", *ORDER_COUNTS,
    Field("deserted", INTEGER, "the unfinished orders of removed connections"))

SUPERVISION_COUNTS = Object(
    "supervision_counts", "The sums of a node's supervision tree.",
    Field("supervisors", INTEGER),
    Field("workers", INTEGER),
    Field("running", INTEGER, "the supervisors and workers that run"),
    Field("waiting", INTEGER, "the supervisors and workers that wait for a restart"),
    Field("restarts", INTEGER, "since the node's start"),
    Field("gave_up", INTEGER, "the supervisors that have exceeded their intensity, and are not back yet"),
    Field("circuits_open", INTEGER, "the circuits that are open or half open"),
    Field("zombies", INTEGER, "the processes that a kill did not end, and that still run"),
    DROPPED)

DEAD_LETTER_KINDS = (
    Field("unexpected", INTEGER, "the receiver had no handler for the message"),
    Field("error_answer", INTEGER, "the message was an error that answered no open request"),
    Field("fenced", INTEGER, "the sender was a fenced process"),
    Field("overflow", INTEGER, "the mailbox was full"),
    Field("closed_mailbox", INTEGER, "the mailbox was closed before the message was handled"))

DEAD_LETTER = Object(
    "dead_letter", "A message that has reached no actor.",
    Field("at", TIME),
    Field("kind", Words(*(each.name for each in DEAD_LETTER_KINDS))),
    Field("receiver", TEXT, "the process or the mailbox that it was meant for"),
    Field("content", TEXT, "the names of its types, without their values"))

DEAD_LETTERS = Object(
    "dead_letters", "How many messages have reached no actor, by cause.", *DEAD_LETTER_KINDS,
    Field("total", INTEGER),
    Field("samples", ListOf(DEAD_LETTER),
          "the last ten samples, oldest first. After the first 32 of a kind, one in 1,000 is a sample"))

ALARM_TALLY = Object(
    "alarm_tally",
    "Events that need a person, and that nobody has [acknowledged](../guides/monitoring.md#acknowledge-an-alarm). They "
    "do not change the node's `state`. An event from before a restart has the `seq` 0.",
    Field("count", INTEGER, "the events since the tally was last absent"),
    Field("last", NODE_EVENT))

PROXY_COUNTS = Object(
    "proxy_counts", "How many proxies a node has. A proxy that serves several exchanges counts once.",
    Field("proxies", INTEGER),
    Field("ready", INTEGER, "the proxies that are `ready` for all their exchanges"),
    Field("active", INTEGER, "the proxies that carry a connection"),
    Field("waiting", INTEGER, "the connections that wait for a proxy"),
    Field("serving", BOOLEAN, "no group that an exchange uses has `trouble`"),
    Field("failing", INTEGER, "the proxies that are `ejected`, or `checking` after a failure"))

CHAOS_COUNTS = Object(
    "chaos_counts", "Fault injection on a node.",
    Field("allowed", BOOLEAN, "the node runs with `--allow-chaos`"),
    Field("faults", INTEGER, "the injected faults that are not healed yet"))

CLUSTER_COUNTS = Object(
    "cluster_counts", "The cluster as one node sees it.",
    Field("nodes", INTEGER, "the nodes that have not left"),
    Field("up", INTEGER, "the nodes that are `up` or `draining`"),
    Field("connections", INTEGER, "the connections of the nodes that have not left"),
    Field("role", ROLE, "this node's role"),
    Field("epoch", INTEGER, "the latest epoch that this node knows"),
    Field("master", OrNull(TEXT), "the master's name; null if no master is known"),
    Field("live", INTEGER, "the live connections of the nodes that count in `up`"),
    Field("insecure", BOOLEAN, "the node runs with `--insecure-dev`, so the cluster has no certificates"))

EVENT_POSITION = Object(
    "event_position", "How far a node's events have come.",
    Field("last_seq", INTEGER, "the `seq` of the newest event"))

NODE_STATUS = Object(
    "node_status", "A node's state and counters.", *VERDICT,
    optional("config_refused", TEXT, "while the node refuses a version of the cluster's configuration: the reason"),
    Field("node", NODE_FACTS),
    Field("connections", CONNECTION_COUNTS),
    Field("heartbeats", HEARTBEAT_COUNTS, "of all its connections"),
    Field("orders", NODE_ORDER_COUNTS),
    Field("supervision", SUPERVISION_COUNTS),
    Field("dead_letters", DEAD_LETTERS),
    *HALTS_AND_RESTRICTIONS,
    optional("alarm", ALARM_TALLY, "after an [alarm](../guides/monitoring.md#alarms)"),
    optional("warning", ALARM_TALLY, "after an `upkeep_failed` or an `alert_failed`"),
    optional("rollback", ALARM_TALLY, "after an alarm about a state that was put back from a copy"),
    optional("egress", PROXY_COUNTS, "absent without proxies"),
    Field("chaos", CHAOS_COUNTS),
    optional("cluster", CLUSTER_COUNTS, "absent if the node is in no cluster"),
    Field("events", EVENT_POSITION))

ROLE_CHECK = Object(
    "role_check", "A node's role in its cluster.",
    Field("role", ROLE, "`MASTER` if the node is in no cluster"),
    Field("epoch", INTEGER, "the latest epoch that the node knows; 0 if it is in no cluster"))

LIVENESS = Object("liveness", "The control thread responds.", Field("status", Words("ok")))

READINESS_CHECK = Object(
    "readiness_check", "One check of a node's readiness.",
    Field("name", Words("stage", "journal", "trading", "gateway"), "`journal` alone does not make a node unready"),
    Field("ok", BOOLEAN),
    optional("why", TEXT, "why the check fails; only for a caller who may read"))

READINESS = Object(
    "readiness", "Whether a node could send an order.",
    Field("status", Words(*NODE_HEALTH.words, "not_ready"), "with 200 the node's `state`, and with 503 `not_ready`"),
    Field("checks", ListOf(READINESS_CHECK), "the checks that fail; with `verbose`, all checks"))

OUTSIDE = "The path is outside `/api/v1`."

AREA = Area("The node", (
    Route("GET /api/v1/status", "read", "get_status", "Returns the node's state, its problems and its counters.",
          {200: NODE_STATUS}),
    Route("GET /api/v1/openapi.json", "read", "get_openapi", "Returns this API as an OpenAPI 3.1 document.",
          {200: MapOf(ANY)}),
    Route("GET /healthz/role", "none", "get_role", "Says whether this node is the master.",
          {200: ROLE_CHECK, 503: ROLE_CHECK},
          notes=f"{OUTSIDE} The status is 200 if the node holds the master lease or is in no cluster, and otherwise "
                "503."),
    Route("GET /livez", "none", "get_livez", "Shows that the control thread responds.", {200: LIVENESS},
          notes=f"{OUTSIDE} The check fails only by giving no response."),
    Route("GET /healthz", "none", "get_livez", "Does the same as `/livez`.", {200: LIVENESS}, notes=OUTSIDE),
    Route("GET /readyz", "none", "get_readyz",
          "Says whether the node [could send an order](../guides/monitoring.md#ready).",
          {200: READINESS, 503: READINESS},
          query=(optional("verbose", BOOLEAN, "list the checks that pass, too"),
                 optional("pool", TEXT, "only this pool or connection counts for `trading`"),
                 optional("only", Words("stage"), "leave out the checks `trading` and `gateway`")),
          notes=f"{OUTSIDE} The status is 503 if the check `stage`, `trading` or `gateway` fails. One connection that "
                "can trade is enough. A node with all its trading connections down is not ready, but restarting it "
                "would not help."),
    Route("GET /metrics", "read", "get_metrics", "Returns the node's [metrics](metrics.md).",
          {200: Media("text/plain", "Prometheus text format 0.0.4")}, notes=OUTSIDE),
))
