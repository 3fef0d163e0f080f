"""The supervision tree."""
from ..common import AFTER, IGNORED_TIMEOUT, LIMIT, NEXT, NODE_EVENT, TIMEOUT
from ..model import BOOLEAN, INTEGER, TEXT, TIME, Area, Field, ListOf, Object, OrNull, Route, Words, optional

END_REASON = Words("normal", "shutdown", "killed", "crashed", "start_failed", "peer_unavailable", "stuck", "refused")
PATH = Field("path", TEXT, "the actor's path in the tree; in a request also a shorter "
                           "[name](cafctl.md#names-of-actors) that means one actor")
DROPPED = Field("dropped", INTEGER, "the supervisors' events that found no room in the tree")

ACTOR_END = Object(
    "actor_end", "How an actor has ended.",
    Field("reason", END_REASON),
    Field("text", TEXT, "the reason, for a person"))

RESTART_BACKOFF = Object(
    "restart_backoff", "How long a supervisor waits before it restarts a child.",
    Field("first_ms", INTEGER, "the first wait, which doubles with each further failure"),
    Field("cap_ms", INTEGER, "the longest wait"),
    Field("jitter_percent", INTEGER, "the most by which a wait is shortened at random"))

TREE_ROW = Object(
    "tree_row", "A supervisor or a worker.",
    Field("path", TEXT, "the names from the root down, with `/` between"),
    Field("type", Words("supervisor", "worker")),
    Field("state", Words("starting", "running", "stopping", "waiting", "stopped", "gone"),
          "`waiting` means that a restart is due"),
    Field("since", TIME, "when it entered this state"),
    Field("in_state_ms", INTEGER, "the time since then"),
    Field("incarnation", INTEGER, "its starts in total; reset when its parent restarts"),
    Field("restarts", INTEGER, "its restarts in total; reset when its parent restarts"),
    optional("strategy", Words("one_for_one", "one_for_all", "rest_for_one", "simple_one_for_one"),
             "of a supervisor: which children restart together"),
    optional("children", INTEGER, "of a supervisor: how many children it has"),
    optional("restarts_in_window", INTEGER, "of a supervisor: the restarts that count against its intensity now"),
    optional("restarts_allowed", INTEGER, "of a supervisor: its intensity, the most restarts within `window_ms`"),
    optional("window_ms", INTEGER, "of a supervisor: how long a restart counts"),
    optional("backoff", RESTART_BACKOFF, "of a supervisor, unless it restarts its children at once"),
    optional("gave_up", BOOLEAN, "of a supervisor: it has exceeded its intensity, and is not back yet"),
    Field("ready", OrNull(BOOLEAN), "null for a root, and for a child that is not running"),
    optional("restart_in_ms", INTEGER, "while it is `waiting`: the rest of the back-off or of the circuit's wait"),
    Field("circuit", Words("closed", "open", "half_open"), "the state of its circuit breaker"),
    Field("exhausted", BOOLEAN, "its [restart budget](../internals/supervision.md#restart-budgets) has run out, and it "
                                "has not started since"),
    Field("stalled", INTEGER, "the kills for lack of progress"),
    Field("fenced", INTEGER, "the kills that did not end it; a supervisor counts its children's, too"),
    Field("zombies", INTEGER, "the fenced processes that still run"),
    Field("mailbox", OrNull(INTEGER), "the queued messages; null for a root, a plain CAF actor or a stopped child"),
    optional("fault", TEXT, "the type of an injected fault that acts on it"),
    Field("last_end", OrNull(ACTOR_END), "null if it has never ended"))

TREE_PAGE = Object(
    "tree_page", "A page of the supervision tree.",
    Field("rows", ListOf(TREE_ROW), "depth first, and siblings by name"), NEXT, DROPPED)

RESTART_RECORD = Object(
    "restart_record", "A child's failure, and the restarts that it has led to.",
    Field("supervisor", TEXT, "the supervisor's path"),
    Field("child", TEXT, "the name of the child that has failed"),
    Field("incarnation", INTEGER, "the incarnation that has failed"),
    Field("failed_at", TIME),
    Field("reason", END_REASON),
    Field("reason_text", TEXT, "the reason, for a person"),
    Field("restarted", ListOf(TEXT), "up to 16 names of the restarted children, in the order of their starts"),
    Field("restarted_count", INTEGER, "how many children were restarted"),
    Field("attempts", INTEGER, "how many restarts it took"),
    Field("joined", INTEGER, "the failures of siblings meanwhile"),
    Field("away_ms", INTEGER, "the time from the failure until all children were up again"),
    Field("text", TEXT, "the whole record, for a person"))

TREE_DETAIL = Object(
    "tree_detail", "An actor and its recent history.",
    Field("row", TREE_ROW),
    Field("supervisor", OrNull(TREE_ROW), "its parent; null for a root"),
    Field("records", ListOf(RESTART_RECORD), "its restarts and its children's, oldest first. The node keeps 16 records "
                                             "for each supervisor, and 4,096 in all"),
    Field("events", ListOf(NODE_EVENT), "the latest supervisor events about it and its children, oldest first"))

RESTART_REQUEST = Object(
    "tree_restart_request", "Which actor to restart, and how.", PATH,
    optional("how", Words("default", "stop_first", "make_before_break"),
             "see [planned restarts](../internals/supervision.md#planned-restarts); `default` is the child's own way"))
RESTARTED = Object(
    "tree_restart_result", "A restart that is complete.", PATH,
    Field("outcome", Words("started", "ignored"), "`ignored` means that the child had nothing to run"),
    Field("incarnation", OrNull(INTEGER), "the child's incarnation now; null if it is no longer in the tree"),
    Field("took_ms", INTEGER),
    Field("at", TIME, "when the restart began"))

KILL_REQUEST = Object(
    "tree_kill_request", "Which actor to end, and how.", PATH,
    optional("how", Words("kill", "stop"), "`kill`, the default, ends it as a crash would; `stop` asks it to stop"))
KILLED = Object(
    "tree_kill_result", "A kill that has been sent.", PATH,
    Field("at", TIME, "when the kill was sent"))

AREA = Area("Supervision tree", (
    Route("GET /api/v1/tree", "read", "get_tree", "Lists this node's supervisors and workers.", {200: TREE_PAGE},
          query=(optional("path", TEXT, "only this actor and the actors below it"), LIMIT, AFTER),
          notes="The tree is built from supervisors' events, so reading it delays no supervisor. It holds 262,144 "
                "rows. Paging shows each surviving child exactly once."),
    Route("GET /api/v1/tree/show", "read", "get_tree_show",
          "Returns an actor with its parent, its restart records and its recent events.", {200: TREE_DETAIL},
          query=(PATH, optional("events", INTEGER, "the most events: 50 by default, at most 1,000"))),
    Route("POST /api/v1/tree/restart", "operate", "post_tree_restart", "Has a supervisor restart a child.",
          {200: RESTARTED}, query=(TIMEOUT,), body=RESTART_REQUEST,
          notes="The route returns when the child and its affected siblings are up. The restart does not count against "
                "the intensity. A root cannot be restarted: 409 `refused`. `make_before_break` is refused for "
                "supervisors, and for children that restart with siblings. 422 `start_failed` means that the new "
                "incarnation did not start."),
    Route("POST /api/v1/tree/kill", "operate", "post_tree_kill", "Ends an actor.", {202: KILLED},
          query=(IGNORED_TIMEOUT,), body=KILL_REQUEST,
          notes="The route returns at once, with 409 if the actor is not running. Killing a root stops the node."),
))
