#include "conf/schema.hpp"

#include "conf/egress_keys.hpp"
#include "conf/etcd_keys.hpp"
#include "conf/hedge_keys.hpp"
#include "conf/supervisor_keys.hpp"
#include "conf/tuning_keys.hpp"
#include "conf/venue_keys.hpp"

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
      "The region that the node runs in."},
  key{node, "node.location", form::location, 1, 64, live, operate, false,
      [](in o) -> field { return &o.node->location; },
      "Where the dashboard's map draws the node, as in `eu-west-2` or `[35.68, 139.69]`.", "by the region's name"},
  key{node, "node.io_threads", form::integer, 0, 64, restart_node, operate, false,
      [](in o) -> field { return &o.node->io_threads; },
      "Number of threads for exchange connections; 0 means one per core. Those with a login share the first."},
  key{node, "node.seed", form::integer, 0, INT64_MAX, restart_node, operate, false,
      [](in o) -> field { return &o.node->seed; },
      "Seed for back-off jitter, to reproduce a run; 0 takes a random one."},
  key{node, "control.address", form::host, 1, 253, restart_node, owner, false,
      [](in o) -> field { return &o.node->control.address; },
      "Listen address for health checks, metrics and the control API. Anything but loopback requires `control.tls` "
      "and a token."},
  key{node, "control.port", form::integer, 0, 65535, restart_node, owner, false,
      [](in o) -> field { return &o.node->control.port; },
      "Port of the control API; 0 picks a free one."},
  key{node, "control.socket", form::text, 1, 107, restart_node, owner, false,
      [](in o) -> field { return &o.node->control.socket; },
      "Unix socket of the control API, for the node's own user and root. Others may not write to its folder. `off` "
      "disables it.", "NAME.sock in `$RUNTIME_DIRECTORY/control`, `$XDG_RUNTIME_DIR/caf-node` or `/tmp/caf-node-UID`"},
  key{node, "control.tls.certificate", form::text, 1, 4096, restart_node, owner, false,
      [](in o) -> field { return &o.node->control.tls_certificate; },
      "PEM file with the certificate chain of the control API over TCP.", "no TLS"},
  key{node, "control.tls.key", form::text, 1, 4096, restart_node, owner, false,
      [](in o) -> field { return &o.node->control.tls_key; },
      "PEM file with the private key of that certificate.", "no TLS"},
  key{node, "control.tokens.read", form::text, 1, 4096, live, owner, false,
      [](in o) -> field { return &o.node->control.read_token; },
      "File with a token for read-only access over TCP.", "none"},
  key{node, "control.tokens.operate", form::text, 1, 4096, live, owner, false,
      [](in o) -> field { return &o.node->control.operate_token; },
      "File with a token for reading, and for every change but orders and new keys: halts, cancels, limits, "
      "configuration, actors.", "none"},
  key{node, "control.tokens.trade", form::text, 1, 4096, live, owner, false,
      [](in o) -> field { return &o.node->control.trade_token; },
      "File with a token for reading, for placing, editing and cancelling orders, for halts, and for creating "
      "strategy keys.", "none"},
  key{node, "control.health.address", form::host, 1, 253, restart_node, owner, false,
      [](in o) -> field { return &o.node->control.health_address; }, "Listen address of `control.health.port`."},
  key{node, "control.health.port", form::integer, 0, 65535, restart_node, owner, false,
      [](in o) -> field { return &o.node->control.health_port; },
      "A port that answers only `/livez` and `/readyz`, without TLS or a token. 0: none."},
  key{node, "gateway.enabled", form::boolean, 0, 0, restart_node, owner, false,
      [](in o) -> field { return &o.node->gateway.enabled; },
      "Whether the node serves [strategies](../guides/strategies.md) and market data. "
      "Price limits need it for mark prices."},
  key{node, "gateway.address", form::host, 1, 253, restart_node, owner, false,
      [](in o) -> field { return &o.node->gateway.address; },
      "IP address that the gateway listens on. Anything but loopback requires `gateway.tls`."},
  key{node, "gateway.port", form::integer, 0, 65535, restart_node, owner, false,
      [](in o) -> field { return &o.node->gateway.port; },
      "Port of the gateway; 0 takes 7610 if that is free, and else any."},
  key{node, "gateway.advertise", form::text, 1, 253, restart_node, owner, false,
      [](in o) -> field { return &o.node->gateway.advertise; },
      "HOST:PORT at which strategies and other nodes reach the gateway.", "address and port"},
  key{node, "gateway.tls.certificate", form::text, 1, 4096, restart_node, owner, false,
      [](in o) -> field { return &o.node->gateway.tls_certificate; },
      "PEM file with the certificate chain of the gateway.", "no TLS"},
  key{node, "gateway.tls.key", form::text, 1, 4096, restart_node, owner, false,
      [](in o) -> field { return &o.node->gateway.tls_key; },
      "PEM file with the private key of that certificate.", "no TLS"},
  key{node, "gateway.tls.ca_file", form::text, 1, 4096, restart_node, owner, false,
      [](in o) -> field { return &o.node->gateway.tls_ca_file; },
      "PEM file with the CA of other nodes' gateways, for relayed market data.", "the system's trust store"},
  key{node, "gateway.sockets_max", form::integer, 1, 10'000, restart_node, operate, false,
      [](in o) -> field { return &o.node->gateway.sockets_max; },
      "The most WebSockets at the gateway. As many HTTP clients are served beside them."},
  key{node, "gateway.raw_market_data", form::boolean, 0, 0, restart_node, owner, false,
      [](in o) -> field { return &o.node->gateway.raw_market_data; },
      "Take every market update at once, not batches of 100 ms. This logs in, and spends the account's credits. "
      "Deribit only."},
  key{node, "cluster.identity", form::text, 1, 4096, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.identity; },
      "Private file with the node's certificate and key, from `cafctl tls cert create`. Setting it puts the node in "
      "a cluster. The certificate must match `node.name` and `node.region`.", "no cluster"},
  key{node, "cluster.authority", form::text, 1, 4096, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.authority; },
      "File with the cluster's CA certificate.", "`ca.crt` beside the identity"},
  key{node, "cluster.address", form::host, 1, 253, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.address; },
      "IP address to listen on for other nodes: TCP for messages, UDP for heartbeats. A host name is refused "
      "here: give it in `cluster.advertise`."},
  key{node, "cluster.port", form::integer, 1, 65535, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.port; },
      "Port for other nodes, both TCP and UDP."},
  key{node, "cluster.advertise", form::text, 1, 253, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.advertise; },
      "HOST:PORT that other nodes dial, if it differs from the listen address.", "address and port"},
  key{node, "cluster.seeds", form::text, 1, 4096, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.seeds; },
      "Nodes to contact first: a list of HOST:PORT, or one text with commas. The other nodes are discovered through "
      "them. Every address of a host name is tried.", "none"},
  key{node, "cluster.voters", form::integer, 1, 7, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.voters; },
      "Number of Raft voters; must be the same on all nodes. Three tolerate one failure, five tolerate two. A new "
      "cluster waits for this many nodes."},
  key{node, "cluster.placement", form::choice, 0, 0, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.placement; },
      "`spread`: one voter per region, to survive the loss of a region. `metro`: all voters in one region, for fast "
      "failover."},
  key{node, "cluster.metro", form::name, 1, 32, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.metro; },
      "The voters' region for `placement: metro`; must be the same on all nodes.", "`node.region`"},
  key{node, "cluster.preferred", form::boolean, 0, 0, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.preferred; },
      "Make this node master whenever it is a healthy voter, for example because it is nearest to the exchange."},
  key{node, "cluster.lease", form::duration, 10, 1000, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.lease; },
      "How long the master may act without hearing from the voters, plus the round trip. Failover takes about this "
      "long. Use twice the host's longest pause: 50ms on virtual machines, 20ms on bare metal."},
  key{node, "cluster.orders_need_lease", form::boolean, 0, 0, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.orders_need_lease; },
      "Place and edit orders on the node's own connections only while it is master. Turn it off if no other node "
      "uses its accounts."},
  key{node, "cluster.order_way", form::duration, 1, 10000, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.order_way; },
      "How long after the master's lease ends its orders stay valid at the exchange. Must exceed the round trip to "
      "the exchange."},
  key{node, "cluster.heartbeat.interval", form::duration, 0, 100, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.heartbeat_interval; },
      "Time between the failure detector's heartbeats to each other node. 0 is automatic: 3ms between nearby "
      "voters, otherwise 10ms."},
  key{node, "cluster.heartbeat.timeout", form::duration, 0, 1 * s, restart_node, owner, false,
      [](in o) -> field { return &o.node->cluster.heartbeat_timeout; },
      "The shortest silence after which a node is suspected; at least three intervals. 0 means eight intervals. The "
      "detector raises it for jitter, and to 150ms without real-time priority. Of two nodes, the longer one counts."},
  key{node, "alerts.command", form::text_or_secret, 1, 4096, live, owner, false,
      [](in o) -> field { return &o.node->alerts.command; },
      "Command run with `sh -c` for each [alert](../guides/monitoring.md#alert-hooks). "
      "`$CAF_NODE_ALERT` holds the event as JSON. It is a [secret](../guides/security.md#hooks-and-commands).", "none"},
  key{node, "alerts.webhook", form::text_or_secret, 1, 1024, live, owner, false,
      [](in o) -> field { return &o.node->alerts.webhook; },
      "`http://` or `https://` URL that the same events are posted to, or the absolute path of a private file that "
      "holds it. It is a [secret](../guides/security.md#hooks-and-commands).", "none"},
  key{node, "log.level", form::choice, 0, 0, live, operate, false, [](in o) -> field { return &o.node->log_level; },
      "The lowest severity that is logged."},
  key{node, "log.format", form::choice, 0, 0, restart_node, operate, false,
      [](in o) -> field { return &o.node->log_format; },
      "`auto` is text on a terminal and JSON lines otherwise."},
  key{node, "log.file", form::text, 1, 4096, restart_node, owner, false,
      [](in o) -> field { return &o.node->log_file; },
      "File that the log is appended to.", "standard error"},
  key{node, "drain_timeout", form::duration, 0, 10 * minute, live, operate, false,
      [](in o) -> field { return &o.node->drain_timeout; },
      "Time limit for a graceful shutdown; what still runs then is cut off."},

  key{venue_, "name", form::name, 1, 32, restart_child, operate, true, [](in o) -> field { return &o.exchange->name; },
      "The exchange's name, unique in the node."},
  key{venue_, "venue", form::choice, 0, 0, restart_child, owner, true, [](in o) -> field { return &o.exchange->venue; },
      "The exchange's protocol."},
  key{venue_, "location", form::location, 1, 64, live, operate, false,
      [](in o) -> field { return &o.exchange->location; },
      "Where the map draws the exchange, written like `node.location`.", "the venue's site"},
  key{venue_, "url.host", form::host, 1, 253, restart_child, owner, true,
      [](in o) -> field { return &o.exchange->url.host; },
      "Host to connect to, without a port. With TLS its certificate must carry this name."},
  key{venue_, "url.port", form::integer, 1, 65535, restart_child, owner, true,
      [](in o) -> field { return &o.exchange->url.port; },
      "Port to connect to."},
  key{venue_, "url.path", form::text, 1, 1024, restart_child, owner, false,
      [](in o) -> field { return &o.exchange->url.path; },
      "Path of the WebSocket upgrade. Deribit only."},
  key{venue_, "url.tls", form::boolean, 0, 0, restart_child, owner, true,
      [](in o) -> field { return &o.exchange->url.tls; },
      "Whether to use TLS. Turn it off only for a simulator."},
  key{venue_, "url.ca_file", form::text, 1, 4096, restart_child, owner, false,
      [](in o) -> field { return &o.exchange->url.ca_file; },
      "PEM file with the CA certificates to trust. Requires TLS.", "the system's trust store"},
  key{venue_, "auth.method", form::choice, 0, 0, restart_child, owner, false,
      [](in o) -> field { return &o.exchange->auth.method; },
      "How sessions log in. `client_signature` never sends the secret; `none` gets public data only. "
      "Venues other than Deribit have no `client_credentials`, and default to `client_signature`."},
  key{venue_, "auth.client_id", form::text_or_secret, 1, 256, restart_child, owner, false,
      [](in o) -> field { return &o.exchange->auth.client_id; },
      id_doc, "none"},
  key{venue_, "auth.client_secret", form::secret, 1, 4096, restart_child, owner, false,
      [](in o) -> field { return &o.exchange->auth.client_secret; },
      secret_doc, "none"},
  key{venue_, "heartbeat.interval", form::duration, 10 * s, 60 * s, restart_child, operate, false,
      [](in o) -> field { return &o.exchange->heartbeat.interval; },
      "Time between heartbeats, in whole seconds. Bybit and OKX: 1s to 20s. Binance: from 1s."},
  key{venue_, "heartbeat.answer_deadline", form::duration, 10 * ms, 60 * s, live, operate, false,
      [](in o) -> field { return &o.exchange->heartbeat.answer_deadline; },
      "A test request not answered within this time counts as missed. Must be shorter than the interval."},
  key{venue_, "heartbeat.silence_limit", form::duration, 1 * s, 10 * minute, live, operate, false,
      [](in o) -> field { return &o.exchange->heartbeat.silence_limit; },
      "A connection that receives nothing for this long is dead, whatever its usual traffic. Must be longer than "
      "the interval.", "twice the interval and 5s"},
  key{venue_, "connect.deadline", form::duration, 100 * ms, 2 * minute, live, operate, false,
      [](in o) -> field { return &o.exchange->connect.deadline; },
      "Time limit for DNS, TCP, TLS and the WebSocket upgrade together."},
  key{venue_, "connect.backoff.first", form::duration, 1 * ms, 1 * minute, live, operate, false,
      [](in o) -> field { return &o.exchange->connect.backoff.first; },
      "Delay after the first failed attempt; it doubles with each further failure."},
  key{venue_, "connect.backoff.cap", form::duration, 1 * ms, 10 * minute, live, operate, false,
      [](in o) -> field { return &o.exchange->connect.backoff.cap; },
      "The longest delay between attempts."},
  key{venue_, "connect.backoff.jitter_percent", form::integer, 0, 100, live, operate, false,
      [](in o) -> field { return &o.exchange->connect.backoff.jitter_percent; },
      "Random share of each delay, so that connections do not reconnect all at once."},
  key{venue_, "cancel_on_disconnect", form::boolean, 0, 0, restart_child, operate, false,
      [](in o) -> field { return &o.exchange->cancel_on_disconnect; },
      "Whether the exchange cancels a connection's orders when it breaks. Setting it needs the scope "
      "`account:read_write`. With `false`, a key without that scope keeps the account's own setting. Bybit: "
      "`false` by default; `true` means DCP, and nothing trades unless the account has it. OKX and Binance: see "
      "`cancel_after`. Binance: `false` by default; `true` needs `orders.exclusive_account`."},
  key{venue_, "rate.matching.per_second", form::integer, 1, 100'000, live, operate, false,
      [](in o) -> field { return &o.exchange->rate.matching_per_second; },
      "Order requests per second that the account may send. The default is Deribit's lowest tier. Bybit: 10, "
      "for each of place, amend, cancel and cancel-all. OKX: 30, for each kind and instrument. Binance: 20."},
  key{venue_, "rate.matching.burst", form::integer, 1, 100'000, live, operate, false,
      [](in o) -> field { return &o.exchange->rate.matching_burst; },
      "Order requests that may be sent in one burst. Deribit only."},
  key{venue_, "rate.other.credits", form::integer, 1, 100'000'000, live, operate, false,
      [](in o) -> field { return &o.exchange->rate.other_credits; },
      "Size of the credit pool for all other requests; a query costs 500. Bybit: 16000. OKX: 14000."},
  key{venue_, "rate.other.per_second", form::integer, 1, 100'000'000, live, operate, false,
      [](in o) -> field { return &o.exchange->rate.other_per_second; },
      "Credits refilled per second. Bybit: 9000. OKX: 8000."},
  key{venue_, "rate.use_percent", form::integer, 1, 100, live, operate, false,
      [](in o) -> field { return &o.exchange->rate.use_percent; },
      "Share of these rate limits that the node uses; the rest is left for other clients of the account."},
  key{venue_, "orders.in_flight_max", form::integer, 1, 10'000, live, operate, false,
      [](in o) -> field { return &o.exchange->orders.in_flight_max; },
      "The most unanswered order requests per connection."},
  key{venue_, "orders.valid_for", form::duration, 100 * ms, 5 * minute, live, operate, false,
      [](in o) -> field { return &o.exchange->orders.valid_for; },
      "The exchange rejects an order request that takes longer than this to reach its matching engine."},
  key{venue_, "orders.answer_deadline", form::duration, 10 * ms, 5 * minute, live, operate, false,
      [](in o) -> field { return &o.exchange->orders.answer_deadline; },
      "An order request not answered within this time is in doubt, and is reconciled."},
  key{venue_, "orders.durability", form::choice, 0, 0, live, operate, false,
      [](in o) -> field { return &o.exchange->orders.durability; },
      "For connections outside pools. `local`: an order is sent only after it is synced to this node's disk. "
      "`none`: it is sent at once; after a power loss the exchange may have orders that the node does not know. "
      "Pools use `pool.durability`."},
  key{venue_, "orders.restore_within", form::duration, 0, 24 * 60 * minute, live, operate, false,
      [](in o) -> field { return &o.exchange->orders.restore_within; },
      "An order cancelled by a disconnect is placed again if that is possible within this time; after it, the order "
      "is reported as lost. 0 never places it again. The default outlasts Deribit's maintenance of 15 to 30 "
      "minutes."},
  key{venue_, "orders.exclusive_account", form::boolean, 0, 0, live, operate, false,
      [](in o) -> field { return &o.exchange->orders.exclusive_account; },
      "Set it if only this node or cluster trades on the account. `order cancel --all` may then use the exchange's "
      "mass cancel, and a trade by anybody else comes out of the keys' positions."},
  key{venue_, "orders.shared_account", form::boolean, 0, 0, live, operate, false,
      [](in o) -> field { return &o.exchange->orders.shared_account; },
      "Set it if another program trades on the account. Its trades then make no position uncertain."},
  key{venue_, "restart.intensity", form::integer, 0, 10'000, live, operate, false,
      [](in o) -> field { return &o.exchange->restart.intensity; },
      "How many actor crashes within `restart.period` a connection's supervisor restarts; one more stops the "
      "supervisor. An unreachable exchange does not count."},
  key{venue_, "restart.period", form::duration, 1 * s, 60 * minute, live, operate, false,
      [](in o) -> field { return &o.exchange->restart.period; },
      "The time window of `restart.intensity`."},
  key{venue_, "limits.frame_max", form::size, 64 * kib, 64 * mib, restart_child, operate, false,
      [](in o) -> field { return size_field{&o.exchange->limits.frame_bytes_max}; },
      "The largest message accepted; a larger one closes the connection."},
  key{venue_, "limits.send_queue_max", form::size, 64 * kib, 64 * mib, restart_child, operate, false,
      [](in o) -> field { return size_field{&o.exchange->limits.send_queue_bytes_max}; },
      "The most unsent data per connection; beyond it the connection is closed."},
  key{venue_, "limits.instruments_max", form::size, 64 * kib, 256 * mib, live, operate, false,
      [](in o) -> field { return size_field{&o.exchange->limits.instruments_bytes_max}; },
      "The largest part of the instrument list accepted. The list has its own socket, so a larger part closes no "
      "connection; orders for its instruments are sent unchecked."},
  key{venue_, "deribit.scope", form::text, 1, 256, restart_child, owner, false,
      [](in o) -> field { return &o.exchange->deribit.scope; },
      "The scope requested at login, for example `trade:read_write account:read_write`. `cancel_on_disconnect` "
      "needs the second. Only where `venue` is `deribit`.", "the key's full scope"},

  key{conn, "name", form::name, 1, 32, restart_child, operate, true, [](in o) -> field { return &o.connection->name; },
      "The connection's name, unique in the node."},
  key{conn, "account", form::name, 1, 32, restart_child, operate, false,
      [](in o) -> field { return &o.connection->account; },
      "The name under which its account is shown. The login says which account that is."},
  key{conn, "auth.method", form::choice, 0, 0, restart_child, owner, false,
      [](in o) -> field { return &o.connection->auth.method; },
      "As for the exchange. A connection with its own `auth` inherits none of the exchange's.",
      "the exchange's `auth`"},
  key{conn, "auth.client_id", form::text_or_secret, 1, 256, restart_child, owner, false,
      [](in o) -> field { return &o.connection->auth.client_id; },
      id_doc, "the exchange's `auth`"},
  key{conn, "auth.client_secret", form::secret, 1, 4096, restart_child, owner, false,
      [](in o) -> field { return &o.connection->auth.client_secret; },
      secret_doc, "the exchange's `auth`"},
  key{conn, "channels", form::text_list, 0, 500, live, operate, false,
      [](in o) -> field { return &o.connection->channels; },
      "Channels to subscribe to, by the venue's names. The session adds its own order and trade channels. "
      "With a login only at Deribit."},
  key{conn, "count", form::integer, 1, 10'000, live, operate, false, [](in o) -> field { return &o.connection->count; },
      "Number of connections of this entry. More than one are named name-1, name-2 and so on."},
  key{conn, "pool.regions", form::text_list, 0, 15, live, operate, false,
      [](in o) -> field { return &o.connection->pool.regions; },
      "Regions where the pool's connections may run; empty means all. A `pool` section, even an empty one, hands "
      "this entry's connections to the cluster: see [pools.md](../concepts/pools.md)."},
  key{conn, "pool.balance", form::choice, 0, 0, live, operate, false,
      [](in o) -> field { return &o.connection->pool.balance; },
      "`regions`: spread evenly over regions, then IP addresses, then nodes. `nodes`: over addresses and nodes "
      "only. `none`: place by node fitness alone."},
  key{conn, "pool.node_max", form::integer, 1, 1000, live, operate, false,
      [](in o) -> field { return &o.connection->pool.node_max; },
      "The most pool connections to this exchange from one IP address. Deribit allows 32 connections of all kinds."},
  key{conn, "pool.sessions_max", form::integer, 1, 1000, live, operate, false,
      [](in o) -> field { return &o.connection->pool.sessions_max; },
      "Sessions that the exchange allows per key. The pools of an account must leave one free for failover."},
  key{conn, "pool.rebalance", form::boolean, 0, 0, live, operate, false,
      [](in o) -> field { return &o.connection->pool.rebalance; },
      "Whether healthy connections are moved, to restore the balance or to a fitter node."},
  key{conn, "pool.lost_after", form::duration, 50, 1 * minute, live, operate, false,
      [](in o) -> field { return &o.connection->pool.lost_after; },
      "A node's connections are reassigned when the master has not heard from it for this long."},
  key{conn, "pool.strategy", form::choice, 0, 0, live, operate, false,
      [](in o) -> field { return &o.connection->pool.strategy; },
      "`first_responder`: an order goes to the fastest connection. `distribute`: it is split over all connections."},
  key{conn, "pool.part_lots", form::integer, 1, 1'000'000, live, operate, false,
      [](in o) -> field { return &o.connection->pool.part_lots; },
      "With `distribute`, the smallest part, in multiples of the instrument's minimum order size."},
  key{conn, "pool.durability", form::choice, 0, 0, restart_child, operate, false,
      [](in o) -> field { return &o.connection->pool.durability; },
      "When a pool's order is sent. `quorum`: after a majority of voters has stored it. `global`: after another "
      "region has too. `direct`: a strategy's orders and edits are sent at once, from the node nearest to the "
      "exchange, and the log follows. Pools ignore `orders.durability`."},
  key{conn, "pool.after_loss", form::choice, 0, 0, live, operate, false,
      [](in o) -> field { return &o.connection->pool.after_loss; },
      "What happens to a resting order when its connection is lost, unless the order says otherwise. `restore`: "
      "place the remainder again. `leave`: do nothing. `cancel`: also cancel it if it is still open."},
  key{conn, "pool.when_unavailable", form::choice, 0, 0, live, operate, false,
      [](in o) -> field { return &o.connection->pool.when_unavailable; },
      "What a request does without a master or a live connection. `hold`: wait until its deadline. `refuse`: fail "
      "at once."},
  key{conn, "pool.cover", form::choice, 0, 0, live, operate, false,
      [](in o) -> field { return &o.connection->pool.cover; },
      "When the HEDGE node places a hedge order. `on_loss`: while a lost session leaves a position open. "
      "`each_fill`: for every fill."},
  key{conn, "pool.cover_instrument", form::text, 1, 64, live, owner, false,
      [](in o) -> field { return &o.connection->pool.cover_instrument; },
      "The instrument that `each_fill` hedges in, with the same amounts.",
      "the instrument of the position, reduce-only"},
};
// clang-format on

} // namespace

std::span<const key> schema() noexcept {
  static const auto all =
      with_supervisor_keys(with_egress_keys(with_venue_keys(with_tuning_keys(with_hedge_keys(with_etcd_keys(keys))))));
  return all;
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
