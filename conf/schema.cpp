#include "conf/schema.hpp"

#include <algorithm>
#include <array>

namespace cafnode::conf {

namespace {

using enum apply_effect;
using enum pushed_by;
using form = value_form;

constexpr std::int64_t ms = 1;
constexpr std::int64_t s = 1000;
constexpr std::int64_t minute = 60 * s;
constexpr std::int64_t kib = 1024;
constexpr std::int64_t mib = 1024 * kib;
constexpr scope node = scope::node;
constexpr scope venue_ = scope::exchange;
constexpr scope conn = scope::connection;

constexpr std::string_view secret_doc =
    "Where the client secret is: `{from: env, name: VARIABLE}` or `{from: file, path: FILE}`. Never the secret itself.";
constexpr std::string_view id_doc = "The client id, or where it is: `{from: env, name: VARIABLE}`.";

using in = const scopes&;

// clang-format off
constexpr std::array keys{
  key{node, "node.name", form::name, 1, 32, restart_node, operate, false, [](in o) -> field { return &o.node->name; },
      "The node's name in logs, events and metrics.", "the host's name"},
  key{node, "node.region", form::name, 1, 32, restart_node, operate, false,
      [](in o) -> field { return &o.node->region; },
      "The region that the node runs in. `--region` wins over it."},
  key{node, "node.io_threads", form::integer, 0, 64, restart_node, operate, false,
      [](in o) -> field { return &o.node->io_threads; },
      "Threads that own the exchange connections; 0 is one per core."},
  key{node, "node.seed", form::integer, 0, INT64_MAX, restart_node, operate, false,
      [](in o) -> field { return &o.node->seed; },
      "Seed of the jitter in back-offs, to repeat a run; 0 takes one from the system."},
  key{node, "control.address", form::host, 1, 253, restart_node, owner, false,
      [](in o) -> field { return &o.node->control.address; },
      "Address that health, metrics and the control API listen on. Beyond loopback it takes `control.tls` and a "
      "token."},
  key{node, "control.port", form::integer, 0, 65535, restart_node, owner, false,
      [](in o) -> field { return &o.node->control.port; },
      "Port of the same; 0 is any free one."},
  key{node, "control.socket", form::text, 1, 107, restart_node, owner, false,
      [](in o) -> field { return &o.node->control.socket; },
      "Path of the unix socket of the control API, which serves the node's own user and root; its folder has mode "
      "0700. `off` is none.",
      "NAME.sock in `$RUNTIME_DIRECTORY/control`, `$XDG_RUNTIME_DIR/caf-node` or `/tmp/caf-node-UID`"},
  key{node, "control.tls.certificate", form::text, 1, 4096, restart_node, owner, false,
      [](in o) -> field { return &o.node->control.tls_certificate; },
      "PEM file with the certificate chain of the control API over TCP.", "no TLS"},
  key{node, "control.tls.key", form::text, 1, 4096, restart_node, owner, false,
      [](in o) -> field { return &o.node->control.tls_key; },
      "PEM file with its private key.", "no TLS"},
  key{node, "control.tokens.read", form::text, 1, 4096, restart_node, owner, false,
      [](in o) -> field { return &o.node->control.read_token; },
      "File of mode 0600 with a token that lets one look, over TCP.", "none"},
  key{node, "control.tokens.operate", form::text, 1, 4096, restart_node, owner, false,
      [](in o) -> field { return &o.node->control.operate_token; },
      "The same for closing connections, killing and restarting actors, and looking.", "none"},
  key{node, "control.tokens.trade", form::text, 1, 4096, restart_node, owner, false,
      [](in o) -> field { return &o.node->control.trade_token; },
      "The same for orders, and looking.", "none"},
  key{node, "cluster.identity", form::text, 1, 4096, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.identity; },
      "File of mode 0600 with the node's certificate and key, as `cafctl tls cert create` makes it. It makes the node "
      "a part of a cluster; its names are those of `node.name` and `node.region`.", "no cluster"},
  key{node, "cluster.authority", form::text, 1, 4096, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.authority; },
      "File with the certificate of the cluster's authority, `ca.crt`.", "`ca.crt` beside the identity"},
  key{node, "cluster.address", form::host, 1, 253, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.address; },
      "Address that the other nodes reach this one at: TCP for links, UDP for heartbeats. Not a name."},
  key{node, "cluster.port", form::integer, 1, 65535, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.port; },
      "Port of both."},
  key{node, "cluster.advertise", form::text, 1, 253, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.advertise; },
      "HOST:PORT that the others are told, where it is not what this node listens on.", "address and port"},
  key{node, "cluster.seeds", form::text, 1, 4096, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.seeds; },
      "Some nodes of the cluster to begin with, HOST:PORT between commas; they name the others. Every address of "
      "a name is tried. `--seed` wins over it.",
      "none"},
  key{node, "cluster.voters", form::integer, 1, 7, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.voters; },
      "How many nodes vote; the same on all. Three bear the loss of one, five of two. No log is founded with fewer."},
  key{node, "cluster.placement", form::choice, 0, 0, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.placement; },
      "`spread`: a voter a region, so that a lost region costs nothing. `metro`: all in one, for a quick takeover."},
  key{node, "cluster.metro", form::name, 1, 32, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.metro; },
      "With `metro`, the region of the voters; the same on all nodes.", "`node.region`"},
  key{node, "cluster.preferred", form::boolean, 0, 0, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.preferred; },
      "This node is to be master whenever it votes and is well, for being nearest to the exchange, say."},
  key{node, "cluster.lease", form::duration, 10, 1000, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.lease; },
      "How long a master acts without word of the voters, besides the round trip: about what a takeover takes. Twice "
      "as long as its host may stand still: 50ms on virtual machines, 20ms on metal."},
  key{node, "cluster.orders_need_lease", form::boolean, 0, 0, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.orders_need_lease; },
      "This node places and edits orders only while it is master. Off for one whose accounts no other node has."},
  key{node, "cluster.order_way", form::duration, 1, 10000, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.order_way; },
      "So long after its lease an order of a master is still valid at the exchange; longer than the round trip to it."},
  key{node, "alerts.command", form::text, 1, 4096, restart_node, owner, false,
      [](in o) -> field { return &o.node->alerts.command; },
      "Run by `sh -c` when a pool is degraded or well again, or the cluster has two logs, with the event as JSON in "
      "`$CAF_NODE_ALERT`.",
      "none"},
  key{node, "alerts.webhook", form::text, 1, 1024, restart_node, owner, false,
      [](in o) -> field { return &o.node->alerts.webhook; },
      "An `http://` or `https://` URL to which the same is posted. Whoever may look reads this file: for a URL that "
      "is a secret, give the absolute path of a file of mode 0600 that has it.",
      "none"},
  key{node, "log.level", form::choice, 0, 0, live, operate, false, [](in o) -> field { return &o.node->log_level; },
      "The least that is logged."},
  key{node, "log.format", form::choice, 0, 0, restart_node, operate, false,
      [](in o) -> field { return &o.node->log_format; },
      "`auto` is text on a terminal and JSON lines otherwise."},
  key{node, "log.file", form::text, 1, 4096, restart_node, owner, false,
      [](in o) -> field { return &o.node->log_file; },
      "File that the log is appended to.", "standard error"},
  key{node, "drain_timeout", form::duration, 0, 10 * minute, live, operate, false,
      [](in o) -> field { return &o.node->drain_timeout; },
      "How long a stop may take before what is left is cut off."},

  key{venue_, "name", form::name, 1, 32, restart_child, operate, true, [](in o) -> field { return &o.exchange->name; },
      "The exchange's name in this node, unique."},
  key{venue_, "venue", form::choice, 0, 0, restart_child, owner, true, [](in o) -> field { return &o.exchange->venue; },
      "Which protocol it speaks."},
  key{venue_, "url.host", form::host, 1, 253, restart_child, owner, true,
      [](in o) -> field { return &o.exchange->url.host; },
      "Host to connect to; with TLS also the name that its certificate must carry."},
  key{venue_, "url.port", form::integer, 1, 65535, restart_child, owner, true,
      [](in o) -> field { return &o.exchange->url.port; },
      "Its port."},
  key{venue_, "url.path", form::text, 1, 1024, restart_child, owner, false,
      [](in o) -> field { return &o.exchange->url.path; },
      "Path of the WebSocket upgrade."},
  key{venue_, "url.tls", form::boolean, 0, 0, restart_child, owner, true,
      [](in o) -> field { return &o.exchange->url.tls; },
      "Whether the connection is encrypted. Only a simulator does without."},
  key{venue_, "url.ca_file", form::text, 1, 4096, restart_child, owner, false,
      [](in o) -> field { return &o.exchange->url.ca_file; },
      "PEM file with the authorities to trust.", "the system's trust store"},
  key{venue_, "auth.method", form::choice, 0, 0, restart_child, owner, false,
      [](in o) -> field { return &o.exchange->auth.method; },
      "How sessions log in. `client_signature` never sends the secret; `none` sees public data only."},
  key{venue_, "auth.client_id", form::text_or_secret, 1, 256, restart_child, owner, false,
      [](in o) -> field { return &o.exchange->auth.client_id; },
      id_doc, "none"},
  key{venue_, "auth.client_secret", form::secret, 1, 4096, restart_child, owner, false,
      [](in o) -> field { return &o.exchange->auth.client_secret; },
      secret_doc, "none"},
  key{venue_, "heartbeat.interval", form::duration, 10 * s, 60 * s, restart_child, operate, false,
      [](in o) -> field { return &o.exchange->heartbeat.interval; },
      "What the exchange is asked to send heartbeats at, in whole seconds."},
  key{venue_, "heartbeat.answer_deadline", form::duration, 10 * ms, 60 * s, live, operate, false,
      [](in o) -> field { return &o.exchange->heartbeat.answer_deadline; },
      "A test request that is not answered by then counts as missed. Shorter than the interval."},
  key{venue_, "heartbeat.silence_limit", form::duration, 1 * s, 10 * minute, live, operate, false,
      [](in o) -> field { return &o.exchange->heartbeat.silence_limit; },
      "A connection that received nothing for so long is dead, whatever is usual on it. Longer than the interval.",
      "twice the interval and 5s"},
  key{venue_, "connect.deadline", form::duration, 100 * ms, 2 * minute, live, operate, false,
      [](in o) -> field { return &o.exchange->connect.deadline; },
      "For name look-up, TCP, TLS and WebSocket upgrade together."},
  key{venue_, "connect.backoff.first", form::duration, 1 * ms, 1 * minute, live, operate, false,
      [](in o) -> field { return &o.exchange->connect.backoff.first; },
      "Wait after the first failure; it doubles with each further one."},
  key{venue_, "connect.backoff.cap", form::duration, 1 * ms, 10 * minute, live, operate, false,
      [](in o) -> field { return &o.exchange->connect.backoff.cap; },
      "The longest wait."},
  key{venue_, "connect.backoff.jitter_percent", form::integer, 0, 100, live, operate, false,
      [](in o) -> field { return &o.exchange->connect.backoff.jitter_percent; },
      "How much of a wait is left to chance, so that connections do not come back in step."},
  key{venue_, "cancel_on_disconnect", form::boolean, 0, 0, restart_child, operate, false,
      [](in o) -> field { return &o.exchange->cancel_on_disconnect; },
      "Whether the exchange cancels a connection's orders when the connection breaks. Setting it needs the scope "
      "`account:read_write`; with `false`, a key without that scope goes on with the account's own setting."},
  key{venue_, "rate.matching.per_second", form::integer, 1, 100'000, live, operate, false,
      [](in o) -> field { return &o.exchange->rate.matching_per_second; },
      "Order requests per second that the account may send. The default is Deribit's lowest tier."},
  key{venue_, "rate.matching.burst", form::integer, 1, 100'000, live, operate, false,
      [](in o) -> field { return &o.exchange->rate.matching_burst; },
      "Order requests at once."},
  key{venue_, "rate.other.credits", form::integer, 1, 100'000'000, live, operate, false,
      [](in o) -> field { return &o.exchange->rate.other_credits; },
      "The pool of credits for all other requests."},
  key{venue_, "rate.other.per_second", form::integer, 1, 100'000'000, live, operate, false,
      [](in o) -> field { return &o.exchange->rate.other_per_second; },
      "Credits that come back each second."},
  key{venue_, "rate.use_percent", form::integer, 1, 100, live, operate, false,
      [](in o) -> field { return &o.exchange->rate.use_percent; },
      "How much of these budgets the node uses; the rest stays for others on the account."},
  key{venue_, "orders.in_flight_max", form::integer, 1, 10'000, live, operate, false,
      [](in o) -> field { return &o.exchange->orders.in_flight_max; },
      "Order requests without an answer that a connection may have."},
  key{venue_, "orders.valid_for", form::duration, 100 * ms, 5 * minute, live, operate, false,
      [](in o) -> field { return &o.exchange->orders.valid_for; },
      "The exchange refuses an order request that reaches its matching engine later than this."},
  key{venue_, "orders.answer_deadline", form::duration, 10 * ms, 5 * minute, live, operate, false,
      [](in o) -> field { return &o.exchange->orders.answer_deadline; },
      "An order request without an answer by then is in doubt and gets reconciled."},
  key{venue_, "orders.durability", form::choice, 0, 0, live, operate, false,
      [](in o) -> field { return &o.exchange->orders.durability; },
      "`local`: an order leaves only once the node's disk will remember it, whatever happens to the machine. `none`: "
      "at once; after a loss of power the exchange may have orders that the node has forgotten."},
  key{venue_, "orders.restore_within", form::duration, 0, 24 * 60 * minute, live, operate, false,
      [](in o) -> field { return &o.exchange->orders.restore_within; },
      "An order that was lost with its connection is placed again within that time; later its user is told instead. 0 "
      "is never. The default outlasts Deribit's maintenance of 15 to 30 minutes."},
  key{venue_, "orders.exclusive_account", form::boolean, 0, 0, live, operate, false,
      [](in o) -> field { return &o.exchange->orders.exclusive_account; },
      "Nothing but this node or cluster trades on the account, so `order cancel --all` may use the exchange's own "
      "mass cancel."},
  key{venue_, "restart.intensity", form::integer, 0, 10'000, live, operate, false,
      [](in o) -> field { return &o.exchange->restart.intensity; },
      "Crashes of our own within `restart.period` that a connection's supervisor mends; one more ends it. An "
      "exchange that cannot be reached never counts."},
  key{venue_, "restart.period", form::duration, 1 * s, 60 * minute, live, operate, false,
      [](in o) -> field { return &o.exchange->restart.period; },
      "The window of `restart.intensity`."},
  key{venue_, "limits.frame_max", form::size, 64 * kib, 64 * mib, restart_child, operate, false,
      [](in o) -> field { return size_field{&o.exchange->limits.frame_bytes_max}; },
      "The largest message that is accepted; a larger one costs the connection."},
  key{venue_, "limits.send_queue_max", form::size, 64 * kib, 64 * mib, restart_child, operate, false,
      [](in o) -> field { return size_field{&o.exchange->limits.send_queue_bytes_max}; },
      "What may wait to be sent; a peer that lets more pile up is cut off."},
  key{venue_, "limits.instruments_max", form::size, 64 * kib, 256 * mib, live, operate, false,
      [](in o) -> field { return size_field{&o.exchange->limits.instruments_bytes_max}; },
      "The largest part of the instrument list that is accepted. The list is read over a socket of its own, so a "
      "larger part costs no connection: its instruments go unchecked."},
  key{venue_, "deribit.scope", form::text, 1, 256, restart_child, owner, false,
      [](in o) -> field { return &o.exchange->deribit.scope; },
      "What a login asks to be allowed, for example `trade:read_write account:read_write`; the latter is needed for "
      "`cancel_on_disconnect`. Only where `venue` is `deribit`.",
      "all that the key may"},

  key{conn, "name", form::name, 1, 32, restart_child, operate, true, [](in o) -> field { return &o.connection->name; },
      "The connection's name, unique in the node."},
  key{conn, "account", form::name, 1, 32, restart_child, operate, false,
      [](in o) -> field { return &o.connection->account; },
      "Connections of one account share its rate budget."},
  key{conn, "auth.method", form::choice, 0, 0, restart_child, owner, false,
      [](in o) -> field { return &o.connection->auth.method; },
      "As the exchange's. A connection that has `auth` takes nothing of the exchange's.", "the exchange's `auth`"},
  key{conn, "auth.client_id", form::text_or_secret, 1, 256, restart_child, owner, false,
      [](in o) -> field { return &o.connection->auth.client_id; },
      id_doc, "the exchange's `auth`"},
  key{conn, "auth.client_secret", form::secret, 1, 4096, restart_child, owner, false,
      [](in o) -> field { return &o.connection->auth.client_secret; },
      secret_doc, "the exchange's `auth`"},
  key{conn, "channels", form::text_list, 0, 500, live, operate, false,
      [](in o) -> field { return &o.connection->channels; },
      "Subscriptions, as the venue names them. The session's own order and trade channels are added by itself."},
  key{conn, "count", form::integer, 1, 10'000, live, operate, false, [](in o) -> field { return &o.connection->count; },
      "More than 1 makes so many connections of this entry, called name-1, name-2 and so on."},
  key{conn, "pool.regions", form::text_list, 0, 15, restart_node, operate, false,
      [](in o) -> field { return &o.connection->pool.regions; },
      "A section `pool`, even an empty one, gives the connections of this entry to the cluster: see "
      "[pools.md](pools.md). These are the regions in which they may run; none means all."},
  key{conn, "pool.balance", form::choice, 0, 0, restart_node, operate, false,
      [](in o) -> field { return &o.connection->pool.balance; },
      "`regions`: evenly over regions, then addresses and nodes. `nodes`: over the last two. `none`: by fitness."},
  key{conn, "pool.node_max", form::integer, 1, 1000, restart_node, operate, false,
      [](in o) -> field { return &o.connection->pool.node_max; },
      "Connections of pools to this exchange on the nodes of one address. Deribit takes 32 of all kinds."},
  key{conn, "pool.sessions_max", form::integer, 1, 1000, restart_node, operate, false,
      [](in o) -> field { return &o.connection->pool.sessions_max; },
      "Sessions that the exchange allows the key; the pools of an account have to leave one for a takeover."},
  key{conn, "pool.rebalance", form::boolean, 0, 0, restart_node, operate, false,
      [](in o) -> field { return &o.connection->pool.rebalance; },
      "Whether connections that are well are moved, for the balance or to a fitter node."},
  key{conn, "pool.lost_after", form::duration, 50, 1 * minute, restart_node, operate, false,
      [](in o) -> field { return &o.connection->pool.lost_after; },
      "The connections of a node that the master has not heard for so long go to others."},
  key{conn, "pool.strategy", form::choice, 0, 0, restart_node, operate, false,
      [](in o) -> field { return &o.connection->pool.strategy; },
      "`first_responder`: an order goes to the quickest connection. `distribute`: it is split over all."},
  key{conn, "pool.part_lots", form::integer, 1, 1'000'000, restart_node, operate, false,
      [](in o) -> field { return &o.connection->pool.part_lots; },
      "With `distribute`, a part is at least so many times the smallest order of its instrument."},
  key{conn, "pool.durability", form::choice, 0, 0, restart_node, operate, false,
      [](in o) -> field { return &o.connection->pool.durability; },
      "An order leaves when most voters have it (`quorum`), when another region has it too (`global`), or while "
      "it is being committed (`local`). In the place of `orders.durability`."},
  key{conn, "pool.after_loss", form::choice, 0, 0, restart_node, operate, false,
      [](in o) -> field { return &o.connection->pool.after_loss; },
      "What a loss means to a resting order that does not say so itself."},
  key{conn, "pool.when_unavailable", form::choice, 0, 0, restart_node, operate, false,
      [](in o) -> field { return &o.connection->pool.when_unavailable; },
      "A request that finds no master or no live connection waits as long as its sender does, or is refused."},
  key{conn, "pool.cover", form::choice, 0, 0, restart_node, operate, false,
      [](in o) -> field { return &o.connection->pool.cover; },
      "When the HEDGE node places an opposite order: while a lost session leaves a position open, or for each "
      "fill."},
  key{conn, "pool.cover_instrument", form::text, 1, 64, restart_node, owner, false,
      [](in o) -> field { return &o.connection->pool.cover_instrument; },
      "What `each_fill` trades in, by the same amounts.",
      "the instrument of the position, reduce-only"},
};
// clang-format on

} // namespace

std::span<const key> schema() noexcept {
  return keys;
}

std::string_view section_venue(std::string_view path) noexcept {
  const auto section = path.substr(0, path.find('.'));
  const auto& venues = words_of(venue{});
  return section.size() < path.size() && std::find(venues.begin(), venues.end(), section) != venues.end()
             ? section
             : std::string_view{};
}

bool is_foreign(std::string_view path, std::string_view venue) noexcept {
  const auto of = section_venue(path);
  return !of.empty() && of != venue;
}

std::string_view to_string(apply_effect effect) noexcept {
  constexpr std::array<std::string_view, 3> names{"live", "restart_child", "restart_node"};
  return names[static_cast<std::size_t>(effect)];
}

std::string_view to_string(pushed_by pusher) noexcept {
  return pusher == pushed_by::owner ? "owner" : "operate";
}

std::string_view to_string(origin from) noexcept {
  constexpr std::array<std::string_view, 4> names{"default", "file", "env", "flag"};
  return names[static_cast<std::size_t>(from)];
}

} // namespace cafnode::conf
