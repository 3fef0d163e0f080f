"""Each kind of event, and its `fields`."""
from typing import Mapping, Sequence

from .model import BOOLEAN, DECIMAL, INTEGER, TEXT, TIME, Either, Event, Field, Object, Words, optional

PHASE = Words("idle", "dialing", "authenticating", "subscribing", "reconciling", "live", "draining", "closed")
CLOSE_CAUSE = Words(
    "by_us", "by_peer", "reset", "resolve_failed", "refused", "tls_failed", "upgrade_refused", "timed_out",
    "protocol_error", "frame_too_big", "queue_full", "silent", "private stream silent", "overdue", "unavailable",
    "no_credentials", "proxy_failed", "proxy_refused", "closed by operator", "banned", "ending", "proxy_changed",
    "yielded")

CONNECTIONS = (
    Event({"phase_changed": "A connection has entered another phase. As in all events of connections and orders, "
                            "`subject` is the connection's path in the tree."},
          Field("from", PHASE),
          Field("to", PHASE),
          Field("in_phase_ms", INTEGER, "how long the phase before has lasted")),
    Event({"link_closed": "A connection was closed, or could not be opened. `cause` has the details."},
          Field("close_cause", CLOSE_CAUSE,
                "`refused`: TCP or the login was refused; `overdue`: a phase made no progress; `banned`: the address "
                "is banned; `ending`: the exchange is about to close the socket; `yielded`: the connection has left "
                "its proxy, or has given its socket there to a session with orders"),
          Field("code", INTEGER, "the WebSocket close code or the HTTP status; 0: there is none"),
          optional("status", INTEGER, "the HTTP status, if the server has sent one"),
          optional("retry_after_ms", INTEGER, "the wait that the server has asked for")),
    Event({"refused": "The exchange has refused the connection, as for a wrong key. A person has to act."},
          Field("retry_in_ms", INTEGER, "the time until the next try"),
          Field("retry_now", TEXT, "the command that tries at once")),
    Event({"silent": "The socket is open, but nothing comes through it. The connection is closed."},
          Field("silent_ms", INTEGER, "how long nothing has come"),
          Field("limit_ms", INTEGER, "the longest silence that is allowed")),
    Event({"private_stream_silent": "An alarm: the private stream has not reported a change of an order."},
          Field("again", BOOLEAN, "true: the stream has stayed silent since the last such event, and the connection "
                                  "is closed; false: the orders are reconciled")),
    Event({"heartbeat_missed": "A heartbeat of the exchange was answered too late, or not before the connection "
                               "ended."},
          Field("late_ms", INTEGER, "how long the heartbeat has waited")),
    Event({"heartbeat_by_client": "The exchange client has answered a heartbeat itself, because the heartbeat manager "
                                  "was away."}),
    Event({"protocol_fault": "The exchange has sent something that the node cannot read or does not expect. A "
                             "connection publishes the first fault of each sort, and then one a minute at most."},
          Field("fault", Words("not_json", "wrong_shape", "unknown_reply", "foreign_channel", "bad_number",
                               "unsolicited_error", "unknown_message", "unknown_word")),
          Field("count", INTEGER, "the faults of this sort since the last such event"),
          optional("text", TEXT, "the first 400 bytes of the frame or the record; absent if it may hold a secret")),
    Event({"upkeep_failed": "Routine work of a connection has failed, such as a query or the renewal of a login. "
                            "Warnings such as a margin call have this kind, too. `cause` says what has happened."},
          optional("retry_in_ms", INTEGER, "the time until the next try; absent: no retry")),
    Event({"subscription_missing": "The exchange has left out channels that the connection asked for."},
          Field("channels", TEXT, "their names, separated by a comma and a space")),
    Event({"platform_changed": "Deribit says that a lock or a maintenance has begun or ended. `cause` is "
                               "`maintenance`, names a price index, or is empty."},
          Field("locked", BOOLEAN, "whether it is locked or under maintenance now")),
)

LABEL = Field("label", TEXT, "the order's label at the exchange")
POSITION = (
    Field("instrument", TEXT),
    Field("exchange", DECIMAL, "the position that the exchange has"))
TRADES = Field("trades", TEXT, "the IDs of the first trades that are not the node's, separated by spaces")

ORDERS = (
    Event({"order_changed": "The node has learned something new about an order. `cause` is the exchange's reason for "
                            "a cancel, if there is one."},
          LABEL,
          Field("order_id", TEXT, "the exchange's ID of the order"),
          Field("state", Words("open", "filled", "rejected", "cancelled", "untriggered", "triggered", "unknown")),
          Field("filled", DECIMAL, "the amount that has traded"),
          Field("source", Words("answer", "answer to an earlier gate", "stream", "query", "proof"),
                "where the news has come from")),
    Event({"order_in_doubt": "The node does not know what has become of an order. `cause` says why."},
          optional("label", TEXT, "the order's label at the exchange"),
          optional("order_id", TEXT, "the exchange's ID of the order")),
    Event({"order_alarm": "A person has to [look at an order](../guides/monitoring.md#alarms). `cause` says why.",
           "order_dropped": "An order has ended for an everyday reason, and is "
                            "[not placed again](../concepts/orders.md#after-a-loss)."},
          Field("label", TEXT, "the order's label at the exchange; empty if the alarm is about no single order"),
          Field("order_id", TEXT, "the exchange's ID of the order; may be empty")),
    Event({"order_again": "The remainder of a lost order is placed again."},
          Field("label", TEXT, "the new attempt's label"),
          Field("before", TEXT, "the lost attempt's label"),
          Field("attempt", INTEGER, "the new attempt's number"),
          Field("amount", DECIMAL, "the remainder")),
    Event({"order_restored": "The exchange has confirmed the order of an `order_again`. If that answer is lost, only "
                             "`order_changed` follows."},
          LABEL,
          Field("order_id", TEXT, "the exchange's ID of the new order")),
    Event({"reconciled": "A connection has compared its orders with the exchange. The fields count orders."},
          Field("adopted", INTEGER, "found open"),
          Field("ended", INTEGER, "found filled or cancelled"),
          Field("absent", INTEGER, "proven never to have been placed"),
          Field("forgotten", INTEGER, "acknowledged once, and now unknown to the exchange"),
          Field("in_doubt", INTEGER, "still unknown; the node asks again later"),
          Field("foreign", INTEGER, "open orders of others, which are left alone"),
          Field("took_ms", INTEGER, "how long the comparison took")),
    Event({"fill_seen": "An order has traded."},
          Field("number", INTEGER, "rises with each fill; a fill that is published again after a crash keeps it"),
          Field("trade_id", TEXT, "the exchange's ID of the trade"),
          LABEL,
          Field("price", Either(DECIMAL, Words("unreadable"))),
          Field("amount", DECIMAL),
          optional("id", TEXT, "the user's ID of the order, if it has one")),
    Event({"position_differs": "The known trades do not explain the position that the exchange has. A person has to "
                               "look at the account."},
          *POSITION,
          Field("expected", DECIMAL, "the position by all known trades"),
          TRADES),
    Event({"others_traded": "Trades of others have changed the account's position."}, *POSITION, TRADES),
)

REPLAYED = optional("replayed", BOOLEAN, "true if the node has read the event from the cluster's log after a start; "
                                         "`at` is then the time of reading")

STRATEGIES = (
    Event({"key_created": "A strategy's key was created. `subject` is `key:NAME`.",
           "key_revoked": "A key was revoked, and its orders are cancelled. `subject` is `key:NAME`.",
           "limits_changed": "Risk limits have changed, as `cause` says. `subject` is `key:NAME` or `pool:NAME`.",
           "halted": "A halt has begun. `subject` is `key:NAME`, `pool:NAME` or `all`. `cause` says which orders "
                     "still pass, and why.",
           "resumed": "A halt was lifted. `subject` is `key:NAME`, `pool:NAME` or `all`.",
           "lease_ended": "The lease of a strategy's session has ended. `subject` is `key:NAME`, and `cause` names "
                          "the session.",
           "key_passed": "An [exclusive key](../guides/programs.md#one-holder) has a new holder, which `cause` names. "
                         "`subject` is `key:NAME`.",
           "program_ended": "A copy of a [program](../guides/programs.md) has exited. `subject` is `key:NAME`, and "
                            "`cause` says where and how.",
           "program_failed": "A program has passed its [restart budget](../guides/programs.md#restarts), and its key "
                             "is halted. `subject` is `key:NAME`.",
           "position_uncertain": "A [liquidation or a trade by others](../guides/risk.md#positions) may have changed "
                                 "what a key or a pool holds. `subject` is `key:NAME` or `pool:NAME`.",
           "loss_limit_reached": "A key or pool has passed its [loss limit](../guides/losses.md#a-loss-limit). "
                                 "`subject` is `key:NAME` or `pool:NAME`.",
           "flatten_started": "A [flatten](../guides/losses.md#flatten) has begun. `subject` is its scope.",
           "flatten_done": "A flatten has closed all positions of its `subject`.",
           "flatten_failed": "A flatten is overdue or cannot close all. `cause` says what is left of its `subject`.",
           "stop_continued": "The nodes close what a [protective stop has left](../guides/stops.md#a-stop-that-fails). "
                             "`subject` is `key:NAME` or `pool:NAME`.",
           "stop_completed": "The nodes have closed what a protective stop had left.",
           "position_set": "A person has set a position. `subject` is `key:NAME` or `pool:NAME`, and `cause` has the "
                           "old and the new size.",
           "positions_moved": "A pool or a connection has left the configuration, and the `subject` has "
                              "[taken over its positions](../guides/risk.md#renamed-connections)."},
          Field("orders_cancelled", INTEGER, "the orders whose cancels begin because of it"),
          REPLAYED),
    Event({"loss_unknown": "The loss limit of the `subject` lacks a fresh value at this node, and `cause` names it."}),
    Event({"protection_missing": "A position of the `subject` [lacks its stop](../guides/stops.md#alerts), or the rest "
                                 "of a stop is overdue. `cause` names both.",
           "protection_restored": "What `protection_missing` or `flatten_failed` has told is over."},
          optional("orders_cancelled", INTEGER, "always 0"), REPLAYED),
    Event({"margin_low": "An account's maintenance margin is over half of its equity, or a mark price is within 5 % of "
                         "liquidation. `subject` is the account.",
           "exchange_lost": "A trading connection outside the pools has not been live for 30 s, or the exchange "
                            "refuses a pool's login. `subject` is the connection or the pool.",
           "key_unheld": "Nobody has held an exclusive key for 5 s. `subject` is `key:NAME`. The master tells of it.",
           "node_lost": "The node `subject` has been down for a minute. The master tells of it."}),
    Event({"state_unconfirmed": "The state is [from the past](../concepts/orders.md#state-from-the-past). The halt or "
                                "a suspended flatten of the `subject` waits for a person."}),
    Event({"clock_wrong": "The clock of the node `subject` is over a minute off the "
                          "[confirmed time](../guides/operations.md#a-wrong-clock).",
           "disk_filling": "The state disk of the node `subject` is "
                           "[short of room](../guides/history.md#a-disk-that-fills).",
           "retention_held": "The node `subject` has a `history.keep_days` that would delete rows, and nobody has "
                             "[forced it](../guides/history.md#retention). `cause` says how many."}),
    Event({"alert_cleared": "An alert of the kind `alert` is over. `subject` is the same as the alert's."},
          Field("alert", Words("margin_low", "exchange_lost", "node_lost", "state_unconfirmed", "clock_wrong",
                               "disk_filling", "retention_held", "key_unheld"))),
    Event({"leverage_set": "The exchange has taken a new leverage. `subject` is `key:NAME`, or `pool:NAME` if an "
                           "operator has asked. `cause` has the instrument and the leverage."}),
    Event({"state_inconsistent": "The node's [own check](../concepts/guarantees.md#the-state-checks-itself) "
                                 "has failed. `subject` is the node, and `cause` names the sum."}),
    Event({"login_refused": "The gateway has refused a login. A key has "
                            "[one such event a minute at most](limits.md#the-gateway). `subject` is `key:NAME`, or "
                            "`gateway` for all unknown keys."},
          Field("count", INTEGER, "the refusals since that key's last event")),
)

EPOCH = Field("epoch", INTEGER, "the connection's new ownership epoch")
TREND = (
    Field("trend", Words("memory", "disk", "sync_time", "lateness", "latency", "errors")),
    Field("exchange", TEXT, "of `latency` and `errors`; empty: the trend concerns the whole node"))

POOLS = (
    Event({"connection_assigned": "A pool's connection was given to a node. `subject` is the connection's name. Every "
                                  "node publishes the events of pools, as it reads them from the cluster's log."},
          Field("node", TEXT, "the new owner"), EPOCH, REPLAYED),
    Event({"connection_lost": "A connection was [taken from its node](../concepts/pools.md#takeover), which had not "
                              "released it. `subject` is the connection's name."},
          Field("node", TEXT, "the owner until now"),
          Field("orders", INTEGER, "the connection's live orders"),
          REPLAYED),
    Event({"replacement_failed": "A connection has not become live on its new node, or no node can take it. "
                                 "`subject` is the connection's name."},
          Field("node", TEXT, "the node that has tried; `none`: no node can take the connection"),
          REPLAYED),
    Event({"replaced": "A connection is live again after a loss or a failure. `subject` is the connection's name.",
           "connection_moved": "A connection is live again after a [planned move](../concepts/pools.md#planned-moves). "
                               "`subject` is the connection's name."},
          Field("from", TEXT, "the node before"),
          Field("to", TEXT, "the new node"),
          EPOCH, REPLAYED),
    Event({"pool_degraded": "A pool's [health](../guides/monitoring.md#healthy) has changed, and the pool is not "
                            "healthy. `subject` is the pool. A node also publishes it by itself, without fields, if it "
                            "reaches no master that runs the pools.",
           "pool_recovered": "A pool is healthy again. Without fields, it says that this node reaches a master again."},
          optional("total_connections", INTEGER, "how many connections the pool should have"),
          optional("healthy_connections", INTEGER, "the connections that are live and can send orders"),
          optional("failed_connections", INTEGER, "the rest"),
          REPLAYED),
    Event({"cover_held": "A pool owes a [hedge or a cover](../concepts/hedging.md). `subject` is the pool, and `cause` "
                         "describes the order.",
           "cover_ended": "A hedge or a cover has ended. `cause` says what becomes of a remainder.",
           "cover_failed": "A hedge or a cover waits, or was given up. A person has to act on `cause`."},
          optional("id", TEXT, "the order's ID; absent if the event is about no single order"),
          optional("instrument", TEXT, "of a hedge rule: the instrument whose fills it hedges"),
          optional("to_pool", TEXT, "of a hedge rule: the pool that places its orders"),
          optional("node", TEXT, "of a cover: the node that has reported the end or the wait"),
          REPLAYED),
    Event({"orders_given_up": "The cluster's log was recovered, restored or put back from a copy, so the pool's orders "
                              "are not placed again. `subject` is the pool, and `cause` says what becomes of them."},
          Field("orders", INTEGER, "the pool's live orders"),
          REPLAYED),
    Event({"record_set_aside": "An entry of the pools' log could not be applied. `subject` is the pool. If the pool is "
                               "not known, each pool has such an event."},
          Field("entry", INTEGER, "the entry's number"),
          Field("node", TEXT, "the entry's writer"),
          REPLAYED),
    Event({"cancel_overdue": "An unwanted order has passed [its bound](../concepts/pools.md#from-unwanted-to-gone), "
                             "and may still trade. `subject` is the pool."},
          LABEL,
          Field("connection", TEXT, "the name of the order's connection"),
          Field("bound_ms", INTEGER, "the time in which the order should have been gone")),
    Event({"forecast_raised": "A [forecast](../concepts/foresight.md#forecasts) is due. `subject` is the node."},
          *TREND,
          Field("value", INTEGER, "in thousandths for `memory` and `disk`, in errors an hour for `errors`, and "
                                  "otherwise in microseconds"),
          Field("limit", INTEGER, "in the same unit"),
          Field("seconds_left", INTEGER, "until the trend reaches the limit"),
          REPLAYED),
    Event({"forecast_cleared": "A forecast is no longer due. `subject` is the node."}, *TREND, REPLAYED),
)

NODE_STATES = ("up", "draining", "suspect", "unreachable", "down", "left")
ROLE = Words("STANDBY", "HEDGE", "MASTER")

CLUSTER = (
    Event({"node_changed": "Another node's [state](../concepts/cluster.md#node-states) has changed. `subject` is that "
                           "node, and `cause` says what the new state means."},
          Field("region", TEXT),
          Field("from", Words(*NODE_STATES, "unknown"), "`unknown`: this run of the node was not known"),
          Field("to", Words(*NODE_STATES)),
          Field("incarnation", TEXT, "the ID of the node's run: 16 hexadecimal digits")),
    Event({"role_changed": "This node's [role](../concepts/cluster.md#the-master), the master or the epoch has "
                           "changed. `subject` is this node. After a takeover, the new master's event has the times "
                           "of the steps, counted from when the old master was last heard."},
          Field("from", ROLE),
          Field("to", ROLE),
          Field("epoch", INTEGER, "the master's epoch"),
          Field("master", TEXT, "the master's name; `none`: no master is known, and `cause` says why"),
          optional("suspected_ms", INTEGER, "until the master was missed"),
          optional("asked_ms", INTEGER, "until this node asked for votes"),
          optional("voted_ms", INTEGER, "until a majority had voted"),
          optional("committed_ms", INTEGER, "until the new epoch's first entry was in the log"),
          optional("barrier_ms", INTEGER, "until all earlier master leases had expired"),
          optional("acting_ms", INTEGER, "until this node worked as master")),
    Event({"cluster_alarm": "A trouble of the cluster's log has begun or ended. `subject` is the voter that lags, or "
                            "this node for a split."},
          Field("what", Words("split", "voter_lags"),
                "`split`: a node has a different log; `voter_lags`: a voter does not keep up with the log"),
          Field("raised", BOOLEAN, "false: the trouble is over")),
)

BY = Field("by", TEXT, "who has asked for it")
HASH = Field("hash", TEXT, "of the new configuration")

CONFIGURATION = (
    Event({"config_planned": "A change of the node's configuration was planned. As in the next three kinds, `subject` "
                             "is the node's region, and `corr` is `config-` and a version's number."},
          HASH, BY),
    Event({"config_applied": "A new version of the node's configuration is in force. `cause` is the reason that was "
                             "given for it."},
          BY, HASH,
          Field("interrupted", INTEGER, "how many connections the change has interrupted")),
    Event({"config_refused": "A change was refused. `cause` says why."}, BY),
    Event({"config_undone": "A change has failed, and is taken back. `cause` says why. If taking it back fails at "
                            "first, a second event follows when that has succeeded."},
          optional("by", TEXT, "who has asked for the change; absent in the second event")),
    Event({"cluster_config_begun": "The rollout of a version of the cluster's configuration has begun. `subject` is "
                                   "`cluster/config`, and `cause` says who has asked for it.",
           "cluster_config_applied": "The rollout has ended, and the version is in force.",
           "cluster_config_undone": "The version is taken back. `cause` says why."},
          Field("version", INTEGER, "the version's number")),
)

PROXY_STATE = Words("checking", "ready", "slow", "ejected", "banned", "refused", "draining", "removed")
PROXY = Field("proxy", TEXT, "the proxy's ID; empty: the node's own address")

PROXIES = (
    Event({"egress_changed": "A proxy's state at an exchange has changed, or an operator has lifted a ban. `subject` "
                             "is `egress/` and the proxy's ID, or `egress/direct` for the node's own address."},
          PROXY,
          Field("exchange", TEXT),
          Field("from", PROXY_STATE),
          Field("to", PROXY_STATE)),
    Event({"egress_rotated": "A connection has [changed its proxy](../concepts/proxies.md#rotation). `subject` is "
                             "`egress/` and the group."},
          Field("connection", TEXT),
          Field("exchange", TEXT),
          Field("from", TEXT, "the ID of the proxy before"),
          Field("to", TEXT, "the ID of the new proxy")),
    Event({"egress_banned": "An exchange has [banned](../concepts/proxies.md#bans-and-budgets) or refused an address, "
                            "or has refused a key through a proxy. `subject` is as for `egress_changed`."},
          PROXY,
          Field("exchange", TEXT),
          Field("address", TEXT, "the outgoing address"),
          optional("status", INTEGER, "the HTTP status, or 0 if there was none; absent if a key was refused"),
          optional("retry_in_ms", INTEGER, "how long the address is not used; absent if a key was refused")),
    Event({"egress_exhausted": "A group has no working proxy for an exchange. `subject` is `egress/` and the group."},
          Field("group", TEXT),
          Field("exchange", TEXT)),
    Event({"egress_list_failed": "A [list of proxies](../guides/egress.md#lists) cannot be used, or a part of it is "
                                 "left out. `subject` is `egress/file`, or `egress/` and the group."},
          optional("group", TEXT, "present if a group's list cannot be used")),
    Event({"egress_recovered": "The trouble of an `egress_banned`, `egress_exhausted` or `egress_list_failed` is over. "
                               "`subject` is the same as in that event."},
          optional("proxy", TEXT, "after a ban: the proxy's ID, or empty for the node's own address"),
          optional("group", TEXT, "after the trouble of a group or of its list"),
          optional("exchange", TEXT, "absent after the trouble of a list"),
          optional("address", TEXT, "after a ban: the outgoing address")),
)

SUPERVISOR = Object(
    "supervisor_fields", "What each event of a supervisor has.",
    Field("supervisor", TEXT, "the supervisor's path"),
    Field("strategy", Words("one_for_one", "one_for_all", "rest_for_one", "simple_one_for_one")),
    Field("children", INTEGER, "how many children the supervisor has"),
    Field("restarts_in_window", INTEGER, "the restarts that count against `restarts_allowed`"),
    Field("restarts_allowed", INTEGER, "the most restarts within `window_ms`"),
    Field("window_ms", INTEGER))
CHILD = Object(
    "child_fields", "What each event about a child has.",
    Field("child", TEXT, "the child's ID"),
    Field("type", Words("worker", "supervisor")),
    Field("state", Words("starting", "running", "stopping", "waiting", "stopped", "gone"), "the child's state now"),
    Field("incarnation", INTEGER, "which run of the child the event is about, from 1; 0: it has never run"),
    Field("restarts", INTEGER, "all restarts of the child"),
    optional("circuit", Words("closed", "open", "half_open"), "absent: closed"),
    base=SUPERVISOR)
REASON = Words("normal", "shutdown", "killed", "crashed", "start_failed", "peer_unavailable", "stuck", "refused")

SUPERVISION = (
    Event({"supervisor_started": "All children of a [supervisor](../internals/supervision.md#events) are up. As in "
                                 "the next four kinds, `subject` is the supervisor's path.",
           "supervisor_stopping": "A supervisor has begun to stop its children.",
           "supervisor_stopped": "A supervisor has ended.",
           "change_applied": "A [hot change](../internals/supervision.md#hot-change) of its children is complete.",
           "change_undone": "A hot change was taken back. `cause` names the child that did not start."},
          optional("reason", REASON, "only in `supervisor_stopped` and `change_undone`"),
          base=SUPERVISOR),
    Event({"child_added": "A supervisor has a new child. As in the following kinds, `subject` is the child's path.",
           "child_changed": "A hot change has changed a child without a restart.",
           "child_deleted": "A child was removed from its supervisor.",
           "child_starting": "A child runs, and its supervisor waits until it is up.",
           "child_started": "A child is up.",
           "child_ready": "A child has said that it is [ready](../internals/supervision.md#readiness).",
           "child_ignored": "A child has declined to start, and stays stopped.",
           "child_stopping": "A supervisor has asked a child to stop.",
           "circuit_half_open": "A child with an open circuit is started for one attempt.",
           "circuit_closed": "A child has been healthy for long enough, and its circuit is closed."},
          optional("ready", BOOLEAN, "only in `child_started`: the child has said that it is ready, or need not"),
          base=CHILD),
    Event({"child_start_failed": "A child did not come up.",
           "child_ended": "A child has ended without being asked to.",
           "child_stopped": "A child's stop is complete. Stopping a child that waits for a restart publishes it, too.",
           "child_killed": "A child is killed, because it did not stop, come up or get ready in time.",
           "child_stalled": "A child is killed, because it has made no progress.",
           "child_fenced": "A kill has not ended a child, and the supervisor gives that incarnation up.",
           "restart_scheduled": "A child waits for its restart.",
           "budget_exhausted": "A child has used up a [restart budget](../internals/supervision.md#restart-budgets) "
                               "that does not escalate. The child is stopped, or its circuit opens.",
           "circuit_opened": "A child's circuit is open, and the child waits for one attempt.",
           "intensity_exceeded": "A supervisor gives up after too many restarts. `subject` is the supervisor's path, "
                                 "and `child` is the child that has failed last."},
          Field("reason", REASON, "why the child has ended or is ended; `cause` may have the details"),
          optional("delay_ms", INTEGER, "only in `restart_scheduled` and `circuit_opened`: the wait until the start"),
          base=CHILD),
    Event({"restart_asked": "An operator has asked for the restart of an actor. `subject` is its path."}),
    Event({"restart_completed": "All that a child's failure took down is up again. `cause` tells the whole course."},
          Field("reason", REASON, "why the child had ended"),
          Field("failed_incarnation", INTEGER, "the incarnation that had failed"),
          Field("failed_at", TIME),
          Field("restarted", INTEGER, "how many children were restarted"),
          Field("attempts", INTEGER, "how many restarts it took"),
          Field("joined", INTEGER, "the failures of siblings in the meantime"),
          Field("away_ms", INTEGER, "from the failure until all were up again"),
          base=CHILD),
)

FAULTS = (
    Event({"fault_began": "A [fault](chaos-scripts.md#faults) was injected. `subject` is the path that it has "
                          "struck, or the target as it was given if there are several paths. `corr` is `fault-` and "
                          "the fault's ID.",
           "fault_ended": "A fault is over.",
           "fault_stuck": "A fault could not be healed, and the node tries again. `cause` says why."},
          Field("type", TEXT, "the fault's type, such as `freeze_actor`"),
          Field("run", TEXT, "the run that the fault belongs to"),
          Field("struck", INTEGER, "how many paths the fault has struck"),
          Field("targets", TEXT, "the first 16 of those paths, separated by spaces")),
)

NODE = (
    Event({"alarm_acknowledged": "A person has [acknowledged](../guides/monitoring.md#acknowledge-an-alarm) the node's "
                                 "alarms. `subject` is the node."},
          Field("who", TEXT, "`somebody` if no name was given"),
          Field("why", TEXT, "empty if no reason was given"),
          Field("count", INTEGER, "how many alarms it covers"),
          Field("through", INTEGER, "the `seq` of the last event that it covers")),
    Event({"alert_failed": "An [alert hook](../guides/monitoring.md#alert-hooks) has failed. `subject` is the node, "
                           "and `cause` names the hook and says why.",
           "log_failing": "The node's log cannot be written. `subject` is the node's region, and `cause` says why.",
           "journal_alarm": "The journal has a trouble, or the trouble is over. `subject` is the node's region, and "
                            "`cause` describes the trouble or its end."}),
)

EVENT_GROUPS: Mapping[str, Sequence[Event]] = {
    "Connections": CONNECTIONS,
    "Orders and positions": ORDERS,
    "Strategies and risk": STRATEGIES,
    "Pools": POOLS,
    "The cluster": CLUSTER,
    "Configuration": CONFIGURATION,
    "Proxies": PROXIES,
    "Supervision": SUPERVISION,
    "Faults": FAULTS,
    "The node": NODE,
}
