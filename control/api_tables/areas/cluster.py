"""The nodes of a cluster, its master and its log."""
from ..common import IGNORED_TIMEOUT
from ..model import BOOLEAN, INTEGER, TEXT, TIME, Area, Field, ListOf, Object, OrNull, Route, Words, optional

NODE_STATE = Words("up", "draining", "suspect", "unreachable", "down", "left")
ROLE = Words("MASTER", "HEDGE", "STANDBY")
SUFFRAGE = Words("voter", "staging", "learner")
BACKEND = Words("embedded", "etcd")
SIGHT = Field("how", Words("alive", "silent", "cut_off"),
              "`alive`: linked, with heartbeats. `silent`: linked, without heartbeats. `cut_off`: not linked")
ABOUT_SUFFRAGE = ("`staging`: it replaces a voter that has lost its disk, and votes once it has caught up. On etcd, "
                  "always `voter`")

KEY = Field("key", TEXT, "begins with `user/`; at most 256 bytes")
WRITE_PARAMETERS = (
    KEY,
    optional("epoch", INTEGER, "write only if this is the present epoch"),
    optional("if_revision", INTEGER, "write only if the value has this revision; 0: only if the key is absent"),
    IGNORED_TIMEOUT)

EXCHANGE_LATENCY = Object(
    "exchange_latency", "How far an exchange is from a node.",
    Field("name", TEXT, "of the exchange"),
    Field("round_trip_us", INTEGER, "the mean of the heartbeats"))

MEMBER_HEALTH = Object(
    "member_health", "A node's [health](../guides/monitoring.md#node-health), as it last reported it.",
    Field("cpu_permille", INTEGER, "the process's use of one core"),
    Field("memory_permille", INTEGER, "memory in use, of the machine or the cgroup, whichever is fuller"),
    Field("disk_permille", INTEGER, "space in use on the state folder's disk; 0 without such a folder"),
    Field("connections", INTEGER, "connections to exchanges"),
    Field("live", INTEGER, "connections that are live"),
    Field("failed", INTEGER, "connections that have ended, and are not live again"),
    Field("answer_mean_us", INTEGER, "the mean time to answer an exchange's heartbeat"),
    Field("answer_p99_us", INTEGER, "the 99th percentile of that time, on the worst connection"),
    Field("lateness_us", INTEGER, "the heartbeat thread's worst recent wake-up delay"),
    Field("clock_error_us", OrNull(INTEGER), "the kernel's bound; null if the clock is unsynchronized or unknown"),
    Field("exchanges", ListOf(EXCHANGE_LATENCY)))

MEMBER_LINK = Object(
    "member_link", "This node's [link](../concepts/cluster.md#links-and-discovery) to another node.",
    Field("second_stream", BOOLEAN, "the connection for urgent traffic is open"),
    Field("heartbeats_by", Words("udp", "tcp"), "`tcp` if datagrams do not get through"),
    Field("detection_us", INTEGER, "the silence after which the other node is missed"),
    Field("clock_ahead_us", OrNull(INTEGER), "how far the other node's clock is ahead; null if not measured"))

NODE_LINK = Object(
    "node_link", "How a node sees another node.",
    Field("node", TEXT, "the other node"),
    SIGHT,
    Field("round_trip_us", OrNull(INTEGER), "null if not measured"))

MEMBER_WITNESS = Object(
    "member_witness", "How another node sees a node.",
    Field("node", TEXT, "the node that reports it"),
    SIGHT)

CLUSTER_MEMBER = Object(
    "cluster_member", "A node of the cluster. `role`, `epoch` and `suffrage` are absent if it has no seat in the log.",
    Field("name", TEXT),
    Field("region", TEXT),
    Field("address", TEXT, "where it accepts links, as HOST:PORT; empty outside a cluster"),
    Field("version", TEXT, "of its program"),
    Field("state", NODE_STATE, "see [node states](../concepts/cluster.md#node-states)"),
    Field("state_ms", OrNull(INTEGER), "the time in that state; null for the node that answers"),
    Field("self", BOOLEAN, "it is the node that answers"),
    Field("life", INTEGER, "a later run of the node has a higher number"),
    Field("incarnation", TEXT, "the ID of this run of the node, in 16 hex digits"),
    Field("round_trip_us", OrNull(INTEGER), "from the node that answers; null if not measured"),
    optional("role", ROLE),
    optional("epoch", INTEGER, "the latest epoch that it knows"),
    optional("suffrage", SUFFRAGE, ABOUT_SUFFRAGE),
    Field("health", MEMBER_HEALTH),
    optional("link", MEMBER_LINK, "absent if the node that answers has no link to it"),
    Field("sees", ListOf(NODE_LINK), "what it reports of the other nodes"),
    Field("seen_by", ListOf(MEMBER_WITNESS), "what the other nodes report of it"))

UNREACHED_ADDRESS = Object(
    "unreached_address", "An address that this node has dialed in vain.",
    Field("address", TEXT),
    Field("why", TEXT))

FALSE_ALARMS = Object(
    "false_alarms", "Silences after which the other node was heard again over the same link.",
    Field("count", INTEGER),
    Field("last_hour", INTEGER, "the count within the last hour"),
    Field("total_us", INTEGER, "how long they lasted in all"),
    Field("longest_us", INTEGER))

CLUSTER_HEARTBEATS = Object(
    "cluster_heartbeats", "This node's [failure detector](../concepts/cluster.md#failure-detection).",
    Field("real_time", BOOLEAN, "its thread has real-time priority"),
    Field("locked_memory", BOOLEAN, "its memory cannot be paged out"),
    Field("detection_us", INTEGER, "the shortest silence that this host can tell from its own delays"),
    Field("lateness_us", INTEGER, "the thread's worst recent wake-up delay"),
    Field("sent", INTEGER, "heartbeats sent"),
    Field("heard", INTEGER, "heartbeats received"),
    Field("refused", INTEGER, "datagrams that were old or not authentic"),
    Field("false_alarms", FALSE_ALARMS))

NODE_LIST = Object(
    "node_list", "The nodes of the cluster, as this node sees them.",
    Field("clustered", BOOLEAN, "this node is in a cluster"),
    optional("backend", BACKEND, "where the log is kept; absent outside a cluster"),
    Field("insecure", BOOLEAN, "the nodes have no certificates"),
    Field("nodes", ListOf(CLUSTER_MEMBER), "by name"),
    Field("trouble", OrNull(TEXT), "what an operator has to repair; null if nothing"),
    Field("unreached", ListOf(UNREACHED_ADDRESS)),
    Field("heartbeats", CLUSTER_HEARTBEATS),
    Field("unknown_parcels", INTEGER, "messages of other releases that this node does not know"),
    Field("messages_too_long", INTEGER, "messages that were too long for a link"))

NODE_COMMAND_RESULT = Object(
    "node_command_result", "The command for a node is accepted.",
    Field("ok", BOOLEAN, "always true"))

TAKEOVER_STEP = Object(
    "takeover_step", "A [step](../concepts/cluster.md#the-master) of a change of master.",
    Field("name", Words("suspected", "asked", "voted", "committed", "barrier", "acting")),
    Field("at_us", INTEGER, "the time since the old master was last heard"))

MASTER_TAKEOVER = Object(
    "master_takeover", "How this node became master.",
    Field("cause", TEXT),
    Field("age_us", INTEGER, "the time since it began to act"),
    Field("steps", ListOf(TAKEOVER_STEP)))

ETCD_STATUS = Object(
    "etcd_status", "How this node reaches a [log on etcd](../guides/etcd.md).",
    Field("endpoint", TEXT, "the endpoint in use"),
    Field("prefix", TEXT, "of the cluster's keys"),
    Field("revision", INTEGER, "etcd's own revision, up to which this node has read"),
    Field("takeover_us", INTEGER, "the estimated time of a change of master, once the master is missed"))

LOG_STATUS = Object(
    "log_status", "This node's copy of the cluster's log.",
    Field("id", OrNull(TEXT), "16 hex digits, drawn when the log was bootstrapped; null before that"),
    Field("recoveries", INTEGER, "how often the log was recovered"),
    Field("folder", OrNull(TEXT), "null if the log is on etcd"),
    Field("snapshot_index", INTEGER, "the last entry in the snapshot"),
    Field("commit", INTEGER, "the last entry that is known to be committed"),
    Field("durable", INTEGER, "the last entry that is stored"),
    Field("last_term", INTEGER, "the epoch of the last entry"),
    Field("last_index", INTEGER, "the last entry"),
    Field("write_us", INTEGER, "how long the latest write took, or a pending write has taken so far"),
    Field("keys", INTEGER, "values in the log"),
    Field("bytes", INTEGER, "their size"))

MASTER_FITNESS = Object(
    "master_fitness", "How good a master a node would be, by its own report.",
    Field("preferred", BOOLEAN, "it has `cluster.preferred`"),
    Field("draining", BOOLEAN, "it is drained or evacuated"),
    Field("cut_off", BOOLEAN, "it does not hear most voters"),
    Field("quorum_trip_us", INTEGER, "the round trip to a majority of voters"),
    Field("lateness_us", INTEGER, "the wake-up delay of its threads"),
    Field("cpu_permille", INTEGER, "the process's use of one core"),
    Field("failed", INTEGER, "its failed connections"),
    Field("cost_us", INTEGER, "the sum of both times, 5 ms for a busy core, and 5 ms for each failed connection"))

LOG_SEAT = Object(
    "log_seat", "A node that has a copy of the log.",
    Field("node", TEXT),
    Field("region", TEXT),
    Field("id", TEXT, "of the seat, in 16 hex digits"),
    Field("suffrage", SUFFRAGE, ABOUT_SUFFRAGE),
    Field("role", ROLE),
    Field("heard", BOOLEAN, "the node that answers hears it"),
    Field("rank", OrNull(INTEGER), "its place among the master's successors, from 1; null if it is no successor"),
    Field("vote", OrNull(Words("granted", "none", "old_term", "has_leader", "has_voted", "newer_log", "refused")),
          "its answer in the election that this node has won; null on other nodes, and on etcd"),
    Field("last_term", INTEGER, "the epoch of its last entry"),
    Field("last_index", INTEGER, "its last entry"),
    Field("durable", OrNull(INTEGER), "the last entry on its disk; null if the node that answers does not know"),
    Field("lag", INTEGER, "committed entries that it lacks"),
    Field("lagging", BOOLEAN, "it is a voter that is heard, but [lags](limits.md#the-cluster)"),
    Field("installing", BOOLEAN, "it is receiving a snapshot"),
    Field("fitness", MASTER_FITNESS))

VOTER_PLACEMENT = Object(
    "voter_placement",
    "What a [placement of the voters](../concepts/cluster.md#voter-placement) costs, by measured round trips. It has "
    "either `why_not` or the other optional fields.",
    Field("name", Words("spread", "metro")),
    Field("in_use", BOOLEAN, "it is this node's `cluster.placement`"),
    optional("commit_us", INTEGER, "the time of a commit at the master"),
    optional("survives_region", BOOLEAN, "a majority of the voters remains after the loss of any region"),
    optional("takeover_us", OrNull(INTEGER), "the time of a change of master; null with fewer than three voters"),
    optional("voters", ListOf(TEXT), "the master first"),
    optional("why_not", TEXT, "why there is no estimate"))

MASTER_STATUS = Object(
    "master_status", "The master and the log, as this node sees them.",
    Field("node", TEXT, "the node that answers"),
    Field("role", ROLE, "of this node"),
    Field("epoch", INTEGER, "the latest epoch that this node knows"),
    Field("level", INTEGER, "of this node's stored data and log; nodes link only with nodes of their own level"),
    Field("master", OrNull(TEXT), "null if no master is known"),
    Field("why_not", OrNull(TEXT), "why no master is known; otherwise null"),
    Field("trouble", OrNull(TEXT), "what an operator has to repair; null if nothing"),
    Field("lease_us", INTEGER, "the length of the master lease"),
    Field("lease_left_us", INTEGER, "what this node has left of that lease"),
    Field("lease_lapses", INTEGER, "how often this node's lease has run out while it went on leading"),
    Field("wanted", TEXT, "the configured voters, such as `3 voters, spread`; or `on etcd`"),
    Field("by_hand", BOOLEAN, "an operator has chosen the voters, so automatic placement pauses"),
    optional("takeover", MASTER_TAKEOVER, "only on the master"),
    Field("backend", BACKEND, "where the log is kept"),
    optional("etcd", ETCD_STATUS, "only with the log on etcd"),
    Field("log", LOG_STATUS),
    Field("seats", ListOf(LOG_SEAT)),
    Field("placements", ListOf(VOTER_PLACEMENT), "empty with the log on etcd"))

LOG_RESULT = Object(
    "log_result", "The result of a request to the cluster's log.",
    Field("epoch", INTEGER, "in which the request was served"),
    Field("revision", INTEGER, "of the value that was read, or of the entry that was written; otherwise 0"),
    Field("value", OrNull(TEXT), "the value that was read; otherwise null"),
    Field("text", TEXT, "the result in words; may be empty"))

LOG_CHANGE = Object(
    "log_change", "A value that was set or removed.",
    Field("revision", INTEGER),
    Field("key", TEXT),
    Field("removed", BOOLEAN),
    Field("value", OrNull(TEXT), "null if the value was removed, or if the key is not under `user/`"))

LOG_CHANGES = Object(
    "log_changes", "A page of changes of the log's values.",
    Field("changes", ListOf(LOG_CHANGE), "oldest first"),
    Field("resume", INTEGER, "the `after` of the next request"),
    Field("gap", BOOLEAN, "changes may have been missed; ignore it while paging from 0"))

LOG_VALUE_REQUEST = Object("log_value_request", "A value for the log.", Field("value", TEXT, "at most 32,768 bytes"))

LOG_RECOVERY_REQUEST = Object(
    "log_recovery_request", "Whether to recover the log.",
    optional("accept_loss", BOOLEAN, "true recovers the log; otherwise the request is a dry run"))

FAILOVER_STATE = Field(
    "state", Words("done", "running", "unfinished", "no_master"),
    "`unfinished`: it was not done after 10 minutes, or its recorder was lost; `no_master`: this node misses the "
    "other, and the log has no record yet")
FAILOVER_STEP = Object(
    "failover_step", "A step of a failover. Its times count from the failover's start.",
    Field("name", TEXT, "what was done, for a person"), Field("from_us", INTEGER), Field("to_us", INTEGER))
FAILOVER_LANE = Object(
    "failover_lane", "How the master's role or one connection has come to another node.",
    Field("connection", OrNull(TEXT), "null for the master's role"),
    Field("node", OrNull(TEXT), "the node that has taken it over; null if none has"),
    Field("orders", INTEGER, "the connection's live orders at the loss"),
    FAILOVER_STATE,
    Field("took_us", INTEGER, "until the end of its last step"),
    Field("steps", ListOf(FAILOVER_STEP)))
FAILOVER = Object(
    "failover", "What the cluster did when it lost a node, or when a node lost its role or connections.",
    Field("number", INTEGER, "rises with each; 0 if the log has no record yet"),
    Field("node", TEXT, "the node that failed"),
    Field("what", TEXT, "what has happened to it, for a person"),
    Field("why", TEXT),
    Field("at", TIME, "when the old master was last heard, or else when the failure was noticed"),
    Field("recorder", TEXT, "the node by whose clock all times are, usually the master"),
    FAILOVER_STATE,
    Field("took_us", OrNull(INTEGER), "until the end of its last step; null if nothing has moved"),
    Field("lanes", ListOf(FAILOVER_LANE), "the master's role, then the slowest connections; at most 8"),
    Field("lanes_left_out", INTEGER, "the connections that `lanes` has no room for"))
FAILOVER_LIST = Object("failover_list", "The latest failovers.", Field("failovers", ListOf(FAILOVER), "newest first"))

AREA = Area("Cluster", (
    Route("GET /api/v1/nodes", "read", "get_nodes",
          "Lists the nodes of the [cluster](../concepts/cluster.md), as this node sees them.", {200: NODE_LIST},
          notes="A node that is in no cluster lists itself. It returns 501 for the other routes of this section, "
                "except for its own kill."),
    Route("POST /api/v1/nodes/{name}/drain", "operate", "post_node_drain",
          "Makes a node hand over mastership and its pool connections.", {200: NODE_COMMAND_RESULT},
          query=(optional("force", BOOLEAN, "drain even if that cancels orders with `after_loss: cancel`"),
                 IGNORED_TIMEOUT),
          notes="The response does not wait for the moves. It is 409 if the drain needs `force`. It is also 409 if the "
                "node does not answer, and the drain may then still begin."),
    Route("POST /api/v1/nodes/{name}/undrain", "operate", "post_node_undrain", "Ends a node's drain.",
          {200: NODE_COMMAND_RESULT}, query=(IGNORED_TIMEOUT,),
          notes="It does not end an [evacuation](../concepts/foresight.md#evacuation). The response is 409 if the node "
                "does not answer, and the drain may then still end."),
    Route("POST /api/v1/nodes/{name}/forget", "operate", "post_node_forget", "Removes a node from the cluster.",
          {200: NODE_COMMAND_RESULT}, query=(IGNORED_TIMEOUT,),
          notes="The response is 409 unless the node is down or has left."),
    Route("POST /api/v1/nodes/{name}/kill", "operate", "post_node_kill", "Ends a node with SIGKILL.",
          {202: NODE_COMMAND_RESULT}, query=(IGNORED_TIMEOUT,),
          notes="The response is 403 unless that node runs with `--allow-chaos`."),
    Route("POST /api/v1/nodes/{name}/promote", "operate", "post_node_promote", "Gives a node a vote.",
          {200: LOG_RESULT}, query=(IGNORED_TIMEOUT,),
          notes="Automatic placement pauses while the voters conflict with it. With the log on etcd, nodes do not "
                "vote, and the response is 409."),
    Route("POST /api/v1/nodes/{name}/demote", "operate", "post_node_demote", "Takes a node's vote.",
          {200: LOG_RESULT}, query=(IGNORED_TIMEOUT,),
          notes="The master keeps its vote, so transfer mastership first. The notes on `promote` hold here too."),
    Route("GET /api/v1/master", "read", "get_master",
          "Returns the [master](../concepts/cluster.md#the-master) and the log, as this node sees them.",
          {200: MASTER_STATUS}),
    Route("GET /api/v1/failovers", "read", "get_failovers", "Lists the cluster's latest failovers.",
          {200: FAILOVER_LIST}, query=(optional("limit", INTEGER, "the most failovers; by default all"),),
          notes="The cluster's log keeps up to 20, so every node has the same."),
    Route("POST /api/v1/master/transfer", "operate", "post_master_transfer", "Hands mastership to another node.",
          {200: LOG_RESULT},
          query=(optional("to", TEXT, "the new master; by default the node that is next in line"), IGNORED_TIMEOUT),
          notes="The response comes when that node is master. It is 409 if `to` is a learner or is draining."),
    Route("GET /api/v1/log/value", "read", "get_log_value",
          "Reads a value of the [key-value store](../concepts/cluster.md#key-value-store).", {200: LOG_RESULT},
          query=(KEY,),
          notes="The master answers, so the read sees every write that was acknowledged before it. Revision 0 means "
                "that the key is absent."),
    Route("POST /api/v1/log/value", "operate", "post_log_value", "Sets a value.", {200: LOG_RESULT},
          query=WRITE_PARAMETERS, body=LOG_VALUE_REQUEST,
          notes="The response is 409 if a condition fails or a [limit](limits.md#the-cluster) is exceeded. After 409 "
                "or 503 nothing was written. After 504 the value may have been written."),
    Route("DELETE /api/v1/log/value", "operate", "delete_log_value", "Removes a value.", {200: LOG_RESULT},
          query=WRITE_PARAMETERS,
          notes="After 409 or 503 nothing was removed. After 504 the value may have been removed."),
    Route("GET /api/v1/log/changes", "read", "get_log_changes", "Lists the changes of values after a revision.",
          {200: LOG_CHANGES},
          query=(optional("prefix", TEXT, "only keys that begin with this text"),
                 optional("after", INTEGER, "a revision; by default 0"),
                 optional("wait_ms", INTEGER, "how long to wait for a change: by default 0, at most 30,000")),
          notes="It reads this node's copy of the log, which may lag. Continue from `resume`, even after an empty "
                "page. The pools' entries are listed only if `prefix` begins with `queue/`."),
    Route("POST /api/v1/log/recover", "operate", "post_log_recover",
          "Continues the log from this node's copy, after the "
          "[loss of most voters](../guides/backup.md#losing-a-majority-of-voters).", {200: LOG_RESULT},
          query=(IGNORED_TIMEOUT,), body=LOG_RECOVERY_REQUEST,
          notes="A recovery gives up all live orders of pools. A dry run changes nothing, and says in `text` what "
                "would be lost. The route also recovers a [log on etcd](../guides/etcd.md#when-it-fails)."),
))
