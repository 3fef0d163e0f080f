"""The configuration of one node, and that of the cluster."""
from ..common import TIMEOUT
from ..model import BOOLEAN, INTEGER, TEXT, TIME, Area, Field, ListOf, Media, Object, OrNull, Route, Words, optional

# Versions and differences

VERSION = Field("version", INTEGER, "its number, from 1")
ORIGIN = (
    Field("at", TIME, "when the version was proposed"),
    Field("who", TEXT, "the author, as in `anna over TCP`; `SIGHUP` or `caf-node` for a version that a node made"),
    Field("why", TEXT, "the author's reason; may be empty"))
UNDONE_WHY = optional("undone_why", TEXT, "why the version failed; absent unless it is `undone`")
YAML_TEXT = Field("text", TEXT, "the YAML as it was given, with placeholders for the webhook's URL and the commands")

CONFIG_VERSION = Object(
    "config_version", "A version of a node's configuration.",
    VERSION,
    Field("state", Words("proposed", "committed", "stable", "undone"),
          "`proposed`: an apply has begun; `committed`: it runs or ran; `stable`: it has also passed the health gate; "
          "`undone`: it failed"),
    *ORIGIN,
    Field("source", Words("pushed", "file_at_start", "sighup", "undo", "rollback"),
          "`pushed`: an apply; `file_at_start`, `sighup`: the node's file; `undo`: the way back from a failed version"),
    Field("hash", TEXT, "SHA-256 of the text, in hex"),
    UNDONE_WHY)
CONFIG_VERSION_TEXT = Object(
    "config_version_text", "A version of a node's configuration, with its text.", YAML_TEXT, base=CONFIG_VERSION)
CONFIG_HISTORY = Object(
    "config_history", "The versions that a node keeps.", Field("versions", ListOf(CONFIG_VERSION), "oldest first"))

CONFIG_CHANGE = Object(
    "config_change", "A difference between two configurations.",
    Field("path", TEXT, "the key or the entry, as in `exchanges.deribit.heartbeat.interval`"),
    Field("kind", Words("changed", "added", "removed"), "a key is changed; an entry is added or removed"),
    Field("before", TEXT, "the old value, as in YAML; empty unless `kind` is `changed`"),
    Field("after", TEXT, "the new value, as in YAML; empty unless `kind` is `changed`"),
    Field("effect", Words("live", "restart_child", "restart_node"),
          "`live`: nothing is interrupted; `restart_child`: its connections restart; `restart_node`: it waits for a "
          "restart of the node"))
CONFIG_DIFF = Object("config_diff", "The differences between two versions.", Field("changes", ListOf(CONFIG_CHANGE)))

CONFIG_STATUS = Object(
    "config_status", "The version that a node runs, and the change that is under way.",
    Field("node", TEXT, "the node's name"),
    Field("stage", Words("idle", "check_logins", "hold_orders", "look_at_orders", "change", "tell", "look_at_health",
                         "commit", "undo", "finish"), "the step of the change under way; `idle` without a change"),
    Field("proposed", INTEGER, "the version of the change under way; 0 without a change, or before it has a number"),
    Field("trouble", TEXT, "a failure of the version store or of an undo, or an unsafe strategy in the node's file; "
                           "empty if there is none"),
    Field("store", TEXT, "where the versions are kept; empty if that store cannot be opened"),
    Field("file", TEXT, "the node's own file; empty if it has none"),
    Field("drift", TEXT, "how the file differs from the running version, or why it cannot be read; else empty"),
    Field("file_edited", BOOLEAN, "whether `drift` comes from the file, and not only from pushes"),
    Field("after_restart", ListOf(CONFIG_CHANGE), "the stored changes that wait for a restart of the node"),
    base=CONFIG_VERSION)

# A node's plan, and its result

PLANNED_CONNECTION = Object(
    "planned_connection", "What a change of the configuration does to a connection outside the pools.",
    Field("effect", Words("start", "stop", "restart", "replace", "change"),
          "`replace`: it restarts with another account, key or exchange; `change`: it keeps its socket and its orders"),
    Field("path", TEXT, "its path in the tree"),
    Field("exchange", TEXT),
    Field("live", BOOLEAN, "whether it is live now"),
    Field("orders_open", INTEGER),
    Field("orders_in_doubt", INTEGER),
    Field("orders_known", BOOLEAN, "false if it has a login and has not been live since the node's start"),
    Field("cancels_orders", BOOLEAN, "whether `cancel_on_disconnect` cancels its open orders at the restart"),
    Field("why", ListOf(TEXT), "the differences that concern it"))
PLANNED_POOL = Object(
    "planned_pool", "What a change of the configuration does to a [pool](../concepts/pools.md#changes).",
    Field("name", TEXT),
    Field("effect", Words("add", "remove", "change", "renew"),
          "`change`: its connections keep their sockets; `renew`: they log out and in again, one at a time"),
    Field("connections_here", INTEGER, "its connections on this node"),
    Field("orders_here", INTEGER, "the live orders of its connections on this node"),
    Field("orders_live", INTEGER, "its live orders on all nodes"),
    Field("checks_login", BOOLEAN, "whether an apply tries the login at the exchange before it changes anything"),
    Field("needs_majority", BOOLEAN, "whether a part of the change takes effect only when most nodes have it"),
    Field("obstacle", TEXT, "why the change needs `force`; empty if it does not"),
    Field("waits", TEXT, "why the change takes no effect yet; empty if it takes effect"),
    Field("why", ListOf(TEXT), "the differences that concern it"))
POOLS = Field("pools", ListOf(PLANNED_POOL), "the pools that change")
UNCHANGED = Field("unchanged", INTEGER, "connections outside the pools that stay as they are")

PLAN_COUNTS = Object(
    "config_plan_counts", "The numbers of connections that a plan concerns, by effect.",
    Field("start", INTEGER),
    Field("stop", INTEGER),
    Field("restart", INTEGER, "includes this node's connections of pools that are renewed"),
    Field("replace", INTEGER),
    Field("change", INTEGER, "includes this node's connections of pools that are changed"),
    UNCHANGED)
PLAN_DISRUPTION = Object(
    "config_plan_disruption", "What a plan interrupts.",
    Field("connections", INTEGER, "the connections that are stopped, restarted or replaced"),
    Field("live", INTEGER, "how many of them are live; a pool's connections always count"),
    Field("orders_open", INTEGER, "their open orders; of a pool's connections, all live orders"),
    Field("orders_in_doubt", INTEGER, "their orders in doubt, outside the pools"))
OVERRIDDEN_KEY = Object(
    "overridden_config_key", "A key whose value in the text has no effect.",
    Field("path", TEXT, "the key"),
    Field("in_file", TEXT, "the text's value, as in YAML"),
    Field("in_force", TEXT, "the value that counts, as in YAML"),
    Field("by", Words("env", "flag"), "whether a variable or a flag overrides the key"))

PLANNED_TUNING = Object(
    "planned_tuning", "A name under `supervisors`.",
    Field("name", TEXT),
    Field("supervisors", INTEGER, "how many supervisors it selects that run on this node, or can come to it"),
    Field("nearest", TEXT, "if it selects none, the name that was probably meant; else empty"))

PLANNED_DELETION = Object(
    "planned_deletion", "What a new `history.keep_days` would delete at once. Such a change needs `force`.",
    Field("rows", OrNull(INTEGER), "rows of the node's history; null if they cannot be counted"),
    Field("obstacle", TEXT, "the same in words"))

CONFIG_PLAN = Object(
    "config_plan", "What a configuration would change on a node.",
    Field("node", TEXT, "the node that made the plan"),
    Field("index", INTEGER, "the node's running version"),
    Field("hash", TEXT, "SHA-256 of the planned text, in hex"),
    Field("changes", BOOLEAN, "whether an apply would change anything"),
    Field("counts", PLAN_COUNTS),
    Field("disruption", PLAN_DISRUPTION),
    Field("node_changes", ListOf(CONFIG_CHANGE), "the changes outside `exchanges` that take effect at once"),
    Field("after_restart", ListOf(CONFIG_CHANGE), "the changes that would wait for a restart of the node"),
    POOLS,
    Field("overridden", ListOf(OVERRIDDEN_KEY)),
    Field("children", ListOf(PLANNED_CONNECTION), "the connections that change, by path; at most 1,000"),
    Field("children_left_out", INTEGER, "the connections that `children` has no room for"),
    Field("tunings", ListOf(PLANNED_TUNING), "the supervisors whose settings change"),
    optional("deletion", PLANNED_DELETION, "absent if the change deletes nothing"))

APPLIED_COUNTS = Object(
    "config_applied_counts", "The numbers of connections that an apply has concerned, by effect.",
    Field("started", INTEGER),
    Field("stopped", INTEGER),
    Field("restarted", INTEGER, "includes replaced connections, and this node's connections of renewed pools"),
    Field("changed", INTEGER, "connections that took new values and kept their sockets"),
    UNCHANGED)
CONFIG_RESULT = Object(
    "config_result", "The result of a change of a node's configuration.",
    Field("result", Words("applied", "unchanged"), "`unchanged`: nothing differs, so there is no new version"),
    Field("version", INTEGER, "the version that runs now"),
    Field("tried", INTEGER, "the version that this request made; 0 if `unchanged`"),
    Field("why", TEXT, "empty, since a failed change is an error"),
    Field("connections", APPLIED_COUNTS),
    Field("took_us", INTEGER, "how long the change took; 0 if `unchanged`"),
    POOLS)

# The cluster

CLUSTER_STATES = ("rolling", "committed", "stable", "undone", "unknown")
CLUSTER_STATE_MEANING = (
    "`rolling`: the nodes are taking it; `stable`: it has passed the health gates; `committed`: it was rolled out "
    "without that proof; `undone`: it failed; `unknown`: a later release wrote it")
CLUSTER_VERSION_DETAILS = (
    *ORIGIN,
    Field("source", Words("pushed", "rollback", "undo", "unknown"),
          "`pushed`: an apply; `undo`: the way back from a failed version; `unknown`: a later release wrote it"),
    Field("hash", TEXT, "SHA-256 of the text, in hex; empty if an undo went back to each node's own configuration"),
    UNDONE_WHY)

CLUSTER_VERSION = Object(
    "cluster_config_version", "A version of the cluster's configuration.",
    VERSION, Field("state", Words(*CLUSTER_STATES), CLUSTER_STATE_MEANING), *CLUSTER_VERSION_DETAILS)
CLUSTER_VERSION_TEXT = Object(
    "cluster_config_version_text", "A version of the cluster's configuration, with its text.",
    YAML_TEXT, base=CLUSTER_VERSION)
CLUSTER_HISTORY = Object(
    "cluster_config_history", "The versions that the cluster keeps.",
    Field("versions", ListOf(CLUSTER_VERSION), "oldest first"))

MEMBER = (Field("node", TEXT, "the node's name"), Field("region", TEXT),
          Field("role", Words("MASTER", "HEDGE", "STANDBY")))
ROLLOUT_NODE = Object(
    "rollout_node", "How far a node is with the cluster's latest version.",
    *MEMBER,
    Field("state", Words("synced", "pending", "applying", "nack", "differs", "away"),
          "see [A rollout](../guides/cluster-config.md#a-rollout)"),
    Field("version", INTEGER, "the cluster's version that the node last reported as applied; 0 if there is none"),
    Field("reason", TEXT, "why the node cannot apply the version; empty unless `state` is `nack`"),
    Field("after_restart", INTEGER, "the number of keys that wait for a restart of the node"))
ROLLOUT_NODES = Field("nodes", ListOf(ROLLOUT_NODE))
CLUSTER_STATUS = Object(
    "cluster_config_status",
    "The cluster's latest version, and how far each node is. Before the first version it has only `version`, `state` "
    "and `nodes`.",
    Field("version", INTEGER, "its number; 0 if there is no version"),
    Field("state", Words("none", *CLUSTER_STATES), f"`none`: there is no version; {CLUSTER_STATE_MEANING}"),
    *(optional(each.name, each.type, each.meaning) for each in CLUSTER_VERSION_DETAILS),
    ROLLOUT_NODES)

CONFIG_FAULT = Object(
    "config_fault", "An error or a warning about a configuration's text.",
    Field("file", TEXT, "the text's name, or the flag or variable that the value came from"),
    Field("line", INTEGER, "from 1; 0 if the fault has no line"),
    Field("column", INTEGER, "from 1, in bytes; 0 if the fault has no column"),
    Field("path", TEXT, "the key; may be empty"),
    Field("severity", Words("error", "warning")),
    Field("code", Words(
        "not_readable", "not_a_file", "empty", "too_large", "too_deep", "bad_utf8", "tab", "syntax", "anchor", "tag",
        "many_documents", "duplicate_key", "unknown_key", "missing_key", "wrong_type", "bad_value", "out_of_range",
        "not_unique", "secret_literal", "wrong_version", "contradiction", "insecure", "too_many_faults")),
    Field("message", TEXT),
    Field("hint", TEXT, "what to do about it; may be empty"),
    optional("excerpt", TEXT, "the part of the line that may be shown"),
    optional("caret", INTEGER, "with `excerpt`: the fault's place in it, from 1, in bytes; 0 means at `column`"),
    optional("width", INTEGER, "with `excerpt`: the bytes to underline from there"))
TRIAL_NODE = Object(
    "rollout_trial_node", "A node's answer to a plan for the cluster.",
    *MEMBER,
    Field("answer", Words("ack", "nack", "away"), "`away`: the node takes the version when it returns"),
    Field("reason", TEXT, "why the node refuses; empty unless `answer` is `nack`"),
    Field("plan", OrNull(CONFIG_PLAN),
          "the node's own plan, with its lists cut to fit 28,000 bytes and with `overridden` empty; null without an "
          "`ack`"))
CLUSTER_PLAN = Object(
    "cluster_config_plan", "What a configuration would change in the cluster.",
    Field("index", INTEGER, "the cluster's latest version; 0 if there is none"),
    Field("hash", TEXT, "SHA-256 of the planned text, in hex"),
    Field("ok", BOOLEAN, "false after a NACK"),
    Field("changes", BOOLEAN, "whether the plan of any node changes something"),
    Field("warnings", ListOf(CONFIG_FAULT)),
    Field("nodes", ListOf(TRIAL_NODE)))
CLUSTER_RESULT = Object(
    "cluster_config_result", "The result of a change of the cluster's configuration.",
    Field("result", Words("applied", "unchanged", "rolling"),
          "`unchanged`: the latest version has this text, and no node would change; `rolling`: the rollout goes on"),
    Field("version", INTEGER, "the new version; if `unchanged`, the latest version"),
    Field("took_us", INTEGER, "the time from the request to this response"),
    ROLLOUT_NODES,
    optional("plan", CLUSTER_PLAN, "the plan that the nodes agreed to; only with `set`, and for a rollback"))

# Parameters

FILE = optional("file", TEXT, "the text's name in messages; by default `PUSH`")
WHO = optional("who", TEXT, "the author, in letters, digits, `_` and `-`; by default `somebody`")
WHY = optional("why", TEXT, "the reason, for the history")
INDEX = optional("index", INTEGER, "the plan's `index`, from 1: the change is refused if the version has changed since")
HASH = optional("hash", TEXT, "the plan's `hash`: the change is refused if the text is another")
FORCE = optional("force", BOOLEAN, "go ahead even if that cancels or deserts orders, deletes rows of the history, "
                                   "or a pool has an `obstacle`")
CLUSTER_FORCE = optional("force", BOOLEAN, "override the [NACKs that allow it](../guides/cluster-config.md#a-rollout)")
HEALTHY_WITHIN = optional(
    "healthy_within_ms", INTEGER,
    "the health gate: how long new and interrupted connections may take to go live; 30,000 by default, at most "
    "600,000; 0 skips the gate")
WAIT = optional("wait_ms", INTEGER, "how long to wait for the rollout: 0 to 60,000, by default 60,000; never longer "
                "than nine tenths of `timeout_ms`")
SET = optional("set", BOOLEAN, "the body is not YAML, but lines of "
               "[`KEY=VALUE`](../guides/cluster-config.md#set-single-keys) that change the latest version")
OLD_VERSION = Field("version", INTEGER, "the version whose text is applied")
TAKES_MORE = ("A rollback that would take back [more than was meant](../guides/cluster-config.md#go-back) gets 409 "
              "`stale`.")
NODE_YAML = Media("application/yaml", "the node's [configuration](configuration.md)")
CLUSTER_YAML = Media(
    "application/yaml", "[the cluster's file](../guides/cluster-config.md#the-clusters-file), at most 512 KiB")

AREA = Area("Configuration", (
    Route("GET /api/v1/config", "read", "get_config", "Shows the version of the configuration that this node runs.",
          {200: CONFIG_STATUS},
          notes="The routes below `/config` concern [one node](../guides/cluster-config.md#change-one-node), which "
          "numbers its versions separately from the cluster. A read waits up to 5 s, so it can time out during an "
          "apply on a slow disk."),
    Route("GET /api/v1/config/history", "read", "get_config_history", "Lists this node's versions.",
          {200: CONFIG_HISTORY}, notes="A node keeps 50 versions."),
    Route("GET /api/v1/config/version", "read", "get_config_version", "Shows a version of this node with its text.",
          {200: CONFIG_VERSION_TEXT},
          query=(optional("version", INTEGER, "by default the running version"),),
          notes="A version that is not kept gets 404."),
    Route("GET /api/v1/config/diff", "read", "get_config_diff", "Compares two versions of this node.",
          {200: CONFIG_DIFF},
          query=(optional("from", INTEGER, "the old version; by default the running version"),
                 optional("to", INTEGER, "the new version; by default the running version")),
          notes="A version that is not kept gets 404. A version that can no longer be read gets 422 `bad_config`."),
    Route("POST /api/v1/config/plan", "operate", "post_config_plan",
          "Shows what a configuration would change on this node.",
          {200: CONFIG_PLAN}, query=(FILE, SET, WHO, TIMEOUT), body=NODE_YAML,
          notes="It changes nothing. An invalid text gets 422 `bad_config`, whose `details` are a list of "
          "[config_fault](control-objects.md#config_fault). An unusable secret, token, certificate, log file or port "
          "gets 422 `unavailable`. Over TCP, a change of [secrets or access](control-api.md#access) gets 403."),
    Route("POST /api/v1/config/apply", "operate", "post_config_apply", "Applies a configuration to this node.",
          {200: CONFIG_RESULT},
          query=(FILE, SET, WHO, WHY, INDEX, HASH,
                 optional("node", TEXT, "the plan's `node`: the change is refused on another node"),
                 FORCE, HEALTHY_WITHIN, TIMEOUT),
          body=NODE_YAML,
          notes="It checks the text as a plan does, and returns after the health gate. A mismatch of `index`, `hash` "
          "or `node` gets 409 `stale`. During another change it gets 409 `busy`. It gets 409 `not_now` if orders block "
          "the change, if a pool's new login fails, or if the node is stopping. A change that failed and was taken "
          "back gets 422 `undone`. After 504 the change goes on, so give `timeout_ms` room for the gate."),
    Route("POST /api/v1/config/rollback", "operate", "post_config_rollback",
          "Applies an earlier version of this node as a new version.",
          {200: CONFIG_RESULT},
          query=(optional("version", INTEGER, OLD_VERSION.meaning),
                 optional("run", TEXT, "instead of `version`, the `id` of a chaos run: only its pushes are taken back"),
                 WHO, WHY, INDEX, FORCE, HEALTHY_WITHIN, TIMEOUT),
          notes=f"A version that is not kept gets 404. {TAKES_MORE} Otherwise it acts and fails as an apply does."),

    Route("GET /api/v1/cluster/config", "read", "ask_cluster_config",
          "Shows the cluster's latest version, and how far each node is.",
          {200: CLUSTER_STATUS},
          notes="The routes below `/cluster/config` concern [the whole cluster](../guides/cluster-config.md), and any "
          "node serves them. A node that is in no cluster returns 501. A node that has not read the cluster's log "
          "returns 409 `not_now`."),
    Route("GET /api/v1/cluster/config/history", "read", "ask_cluster_config", "Lists the cluster's versions.",
          {200: CLUSTER_HISTORY}, notes="The cluster keeps 30 versions."),
    Route("GET /api/v1/cluster/config/version", "read", "ask_cluster_config",
          "Shows a version of the cluster with its text.",
          {200: CLUSTER_VERSION_TEXT},
          query=(optional("version", INTEGER, "by default the latest version"),),
          notes="A version that is not kept, or has no text, gets 404."),
    Route("GET /api/v1/cluster/config/diff", "read", "ask_cluster_config", "Compares two versions of the cluster.",
          {200: CONFIG_DIFF},
          query=(optional("from", INTEGER, "the old version; by default the latest version"),
                 optional("to", INTEGER, "the new version; by default the latest version")),
          notes="The `path` of a change in a section begins with `regions.NAME.` or `nodes.NAME.`. A version that is "
          "not kept, or has no text, gets 404."),
    Route("POST /api/v1/cluster/config/plan", "operate", "ask_cluster_config",
          "Asks every node what a configuration would change.",
          {200: CLUSTER_PLAN}, query=(FILE, SET, WHO, CLUSTER_FORCE, TIMEOUT), body=CLUSTER_YAML,
          notes="It changes no node. After a NACK the status is still 200, with `ok: false`. A node that is up and "
          "does not answer within 10 s counts as a NACK; to see that, raise `timeout_ms`. An invalid text gets 422 "
          "`bad_config`, whose `details` are a list of [config_fault](control-objects.md#config_fault). Over TCP, a "
          "change of [secrets or access](control-api.md#access) gets 403. So does a first version that has sections, "
          "or that comes while a node is away."),
    Route("POST /api/v1/cluster/config/apply", "operate", "ask_cluster_config",
          "Rolls a configuration out to all nodes, one at a time.",
          {200: CLUSTER_RESULT},
          query=(FILE, SET, WHO, WHY, INDEX, HASH, CLUSTER_FORCE, HEALTHY_WITHIN, WAIT, TIMEOUT), body=CLUSTER_YAML,
          notes="It begins with a plan. After a NACK it gets 422 `unavailable`, and nothing has changed. A mismatch of "
          "`index` or `hash` gets 409 `stale`. During another rollout it gets 409 `busy`. A rollout that failed and "
          "was taken back gets 422 `undone`. If the [rollout](../guides/cluster-config.md#a-rollout) outlasts "
          "`wait_ms` or `timeout_ms`, the response has `result: rolling`, and the rollout goes on."),
    Route("POST /api/v1/cluster/config/rollback", "operate", "ask_cluster_config",
          "Rolls an earlier version of the cluster out as a new version.",
          {200: CLUSTER_RESULT}, query=(OLD_VERSION, WHO, WHY, INDEX, CLUSTER_FORCE, HEALTHY_WITHIN, WAIT, TIMEOUT),
          notes="Version 0, or a version without a text, takes each node back to its own file. A version that is not "
          f"kept gets 404. {TAKES_MORE} Otherwise it acts and fails as an apply does.")))
