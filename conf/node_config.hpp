#pragma once

#include "conf/pool_config.hpp"
#include "runtime/base/backoff.hpp"
#include "runtime/base/numeric.hpp"
#include "runtime/base/secret.hpp"

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::conf {

enum class log_level : std::uint8_t { trace = 0, debug = 1, info = 2, warn = 3, error = 4 };
enum class log_format : std::uint8_t { automatic = 0, json = 1, text = 2 }; // automatic: text on a terminal, else JSON
enum class placement : std::uint8_t { spread = 0, metro = 1 };
enum class venue : std::uint8_t { deribit = 0, bybit = 1, okx = 2, binance = 3 };

/// How a session proves who it is; `none` sees public data only.
enum class auth_method : std::uint8_t { client_credentials = 0, client_signature = 1, none = 2 };

enum class secret_origin : std::uint8_t { none = 0, env = 1, file = 2 };

/// Where a secret is to be found. Never the secret itself: see secret_source.hpp.
struct secret_reference {
  secret_origin from = secret_origin::none;
  std::string name; // the variable, or the path of the file

  friend bool operator==(const secret_reference&, const secret_reference&) = default;
};

/// A text that may be written down or referred to, such as a client id.
struct text_source {
  std::string literal;
  secret_reference reference; // used when `literal` is empty

  [[nodiscard]] bool empty() const noexcept { return literal.empty() && reference.from == secret_origin::none; }

  friend bool operator==(const text_source&, const text_source&) = default;
};

struct auth_config {
  auth_method method = auth_method::client_credentials;
  text_source client_id;
  secret_reference client_secret;
  secret_reference passphrase{}; // of an OKX key

  friend bool operator==(const auth_config&, const auth_config&) = default;
};

/// A socket or the REST API that is elsewhere than its exchange's `url` says.
struct host_override {
  std::string name; // of a lane, or "rest"
  std::string host;
  std::uint16_t port = 0; // 0: that of the `url`

  friend bool operator==(const host_override&, const host_override&) = default;
};

struct endpoint_config {
  std::string host = "127.0.0.1";
  std::uint16_t port = 9443;
  std::string path = "/ws/api/v2";
  bool tls = false;
  std::string ca_file; // PEM; empty: the system's trust store
  std::vector<host_override> hosts{};
};

/// The silence limit of a file that sets none.
[[nodiscard]] constexpr std::chrono::milliseconds silence_limit_for(std::chrono::milliseconds interval) noexcept {
  return interval * 2 + std::chrono::seconds{5};
}

struct heartbeat_config {
  std::chrono::milliseconds interval{10'000};       // whole seconds, as Deribit's set_heartbeat wants them
  std::chrono::milliseconds answer_deadline{2'000}; // a test_request not answered by then is counted as missed
  std::chrono::milliseconds silence_limit = silence_limit_for(interval); // nothing received for so long: dead
};

struct backoff_settings {
  std::chrono::milliseconds first = base::backoff_config{}.first;
  std::chrono::milliseconds cap = base::backoff_config{}.cap;
  std::uint32_t jitter_percent = static_cast<std::uint32_t>(base::backoff_config{}.jitter_percent);
};

struct connect_config {
  std::chrono::milliseconds deadline{10'000}; // DNS, TCP, TLS and upgrade together
  backoff_settings backoff;
};

/// Rate budgets of one account at the exchange. The defaults are Deribit's lowest tier.
struct rate_config {
  std::uint32_t matching_per_second = 5;
  std::uint32_t matching_burst = 20;
  std::uint32_t other_credits = 50'000;
  std::uint32_t other_per_second = 10'000;
  std::uint32_t use_percent = 80; // of the above; the rest stays for whoever else uses the account
  // What the exchange allows one IP address. Requests with a login count against the account instead.
  std::uint32_t address_connections = 32;
  std::uint32_t address_per_second = 20;
  std::uint32_t address_burst = 100;
};

/// When an order may leave: `local`, once the node's own disk will remember it; `none`, at once.
enum class order_durability : std::uint8_t { local = 0, none = 1 };

enum class self_trade_rule : std::uint8_t { usual = 0, cancel_maker = 1, cancel_taker = 2, cancel_both = 3, allow = 4 };

struct order_config {
  std::uint32_t in_flight_max = 8;                  // requests without an answer, per connection
  std::chrono::milliseconds valid_for{5'000};       // the exchange refuses an order that reaches it later than this
  std::chrono::milliseconds answer_deadline{3'000}; // then the outcome is in doubt and gets reconciled
  order_durability durability = order_durability::local;
  /// Counted from a loss. Deribit announces its release maintenance as 15 to 30 minutes; the rest is for an overrun.
  std::chrono::milliseconds restore_within = std::chrono::minutes{45};
  bool exclusive_account = false;         // nothing but this node or cluster trades on the account
  std::chrono::milliseconds query_lag{0}; // how far the exchange's queries may be behind its book; 0: as its venue says
  bool markers = true;                    // the node may send an order of its own to prove another absent
  self_trade_rule self_trade = self_trade_rule::usual;
  bool by_rest = false;
  bool shared_account = false; // another program trades on the account
};

/// More than `intensity` crashes of our own within `period` end the connection's supervisor. An unreachable exchange
/// never counts.
struct restart_config {
  std::uint32_t intensity = 5;
  std::chrono::milliseconds period{60'000};
};

/// Settings for the supervisors that `name` selects. A value that is not given stays as it is.
struct supervisor_rule {
  std::string name{};
  std::string strategy{};
  std::optional<std::int64_t> intensity{};
  std::optional<std::int64_t> period_ms{};
  std::optional<std::int64_t> backoff_first_ms{};
  std::optional<std::int64_t> backoff_cap_ms{};
  std::optional<std::int64_t> jitter_percent{};

  friend bool operator==(const supervisor_rule&, const supervisor_rule&) = default;
};

struct limits_config {
  std::uint64_t frame_bytes_max = std::uint64_t{4} << 20U;
  std::uint64_t send_queue_bytes_max = std::uint64_t{1} << 20U;
  std::uint64_t instruments_bytes_max = std::uint64_t{64} << 20U; // of one part of the instrument list
};

/// What only Deribit knows.
struct deribit_config {
  std::string scope; // of a login; empty: all that its key may
};

enum class bybit_category : std::uint8_t { linear = 0, inverse = 1, spot = 2 };

/// What only Bybit knows.
struct bybit_config {
  bybit_category category = bybit_category::linear;
  std::vector<std::string> settle_coins = {"USDT", "USDC"}; // of the linear contracts that it trades
};

enum class okx_market : std::uint8_t { swap = 0, futures = 1, spot = 2 };
enum class okx_trade_mode : std::uint8_t { cross = 0, isolated = 1, cash = 2 };

/// What only OKX knows.
struct okx_config {
  okx_market market = okx_market::swap;
  okx_trade_mode trade_mode = okx_trade_mode::cross;
  bool demo = false;
  std::string quote_currency{}; // that orders on USD books spend; empty: USD
};

/// What only Binance knows.
struct binance_config {
  std::chrono::milliseconds renew_after = std::chrono::hours{23};
  std::chrono::milliseconds listen_key_every = std::chrono::minutes{20};
};

struct connection_config {
  std::string name;                  // [a-z0-9-]{1,32}, unique in the node
  std::string account = "main";      // connections of one account share its rate budget
  auth_config auth;                  // the connection's own, or a copy of the exchange's
  bool own_auth = false;             // whether it was the connection's own
  std::vector<std::string> channels; // as the venue names them; the session adds what it needs itself
  std::uint32_t count = 1;           // more than 1: so many connections, called name-1, name-2, ...
  bool is_pool = false;
  pool_config pool;
  std::string egress{}; // the group of proxies that it uses, or no_egress; empty: as its exchange
  std::string record{}; // the file for its frames; empty: they are not recorded
};

struct exchange_config {
  std::string name;
  conf::venue venue = conf::venue::deribit;
  endpoint_config url;
  auth_config auth;
  heartbeat_config heartbeat;
  connect_config connect;
  bool cancel_on_disconnect = true;
  rate_config rate;
  order_config orders;
  restart_config restart;
  limits_config limits;
  deribit_config deribit;
  std::vector<connection_config> connections;
  std::string location{}; // on the map; empty: the venue's site
  std::string egress{};   // the group of proxies that it uses, or no_egress; empty: default_egress if there is one
  bybit_config bybit{};
  okx_config okx{};
  binance_config binance{};
  std::chrono::milliseconds cancel_after{30'000}; // where `cancel_on_disconnect` is a timer at the exchange
};

inline constexpr std::string_view socket_off = "off";

/// Where the control API listens, and who may do what there.
struct control_config {
  std::string address = "127.0.0.1";
  std::uint16_t port = 7601;   // 0: any free port
  std::string socket;          // path of the unix socket; empty: the usual place; or socket_off
  std::string tls_certificate; // PEM files for the TCP listener; empty: plain
  std::string tls_key;
  std::string read_token; // files with a token each, by what it is good for; empty: there is none
  std::string operate_token;
  std::string trade_token;
  std::string health_address = "127.0.0.1"; // of a listener for probes alone
  std::uint16_t health_port = 0;            // 0: there is none
};

/// Where strategies and existing bots connect.
struct gateway_config {
  static constexpr std::uint16_t usual_port = 7610;

  bool enabled = true;
  std::string address = "127.0.0.1";
  std::uint16_t port = 0;  // 0: the usual port if it is free, else any
  std::string advertise{}; // HOST:PORT for clients and other nodes; empty: address and port
  std::string tls_certificate{};
  std::string tls_key{};
  std::string tls_ca_file{}; // for the gateways of other nodes; empty: the system's trust store
  std::uint32_t sockets_max = 128;
  bool raw_market_data = false;
};

/// How the node reaches the others of its cluster, and who it is there.
/// Where the cluster's log and its election are kept.
enum class log_backend : std::uint8_t { embedded = 0, etcd = 1 };

struct etcd_config {
  std::string endpoints{}; // URLs, between commas
  std::string prefix{};    // empty: by the cluster's name
  std::chrono::milliseconds lease{250};
  std::string username{};
  secret_reference password{};
  std::string ca_file{};     // empty: the system's trust store
  std::string certificate{}; // of the client; empty: none
  std::string key{};
};

struct cluster_config {
  std::string address = "127.0.0.1"; // to listen on, TCP and UDP
  std::uint16_t port = 7700;
  std::string advertise; // HOST:PORT for the others; empty: address and port
  std::string seeds;     // addresses to begin with, between commas
  std::string identity;  // file with the node's certificate and key; empty: the node is in no cluster
  std::string authority; // file with the certificates to trust
  std::uint32_t voters = 3;
  conf::placement placement = placement::spread;
  std::string metro{}; // the region of the voters; empty: the node's own
  bool preferred = false;
  std::chrono::milliseconds lease{50};
  bool orders_need_lease = true;
  std::chrono::milliseconds order_way{500};
  std::chrono::milliseconds heartbeat_interval{0}; // of the failure detector; 0: by distance
  std::chrono::milliseconds heartbeat_timeout{0};  // 0: eight intervals
  log_backend log = log_backend::embedded;
  etcd_config etcd{};
};

/// Who hears that a pool is degraded, or well again.
struct alert_config {
  std::string command; // empty: none
  std::string webhook; // likewise
};

inline constexpr std::string_view default_egress = "default";
inline constexpr std::string_view no_egress = "none";

/// `direct` is no proxy, but a source address of this host.
enum class proxy_type : std::uint8_t { socks5 = 0, http = 1, https = 2, direct = 3 };
enum class proxy_role : std::uint8_t { primary = 0, backup = 1 };

struct proxy_config {
  std::string id; // unique in the node
  std::string group{default_egress};
  proxy_type type = proxy_type::socks5;
  std::string host;
  std::uint16_t port = 0;
  std::string source_address; // of this host, to dial from; empty: any
  std::string address;        // as exchanges see it; empty: the host, or the source address of `direct`
  text_source username;
  secret_reference password;
  std::shared_ptr<const base::secret> listed_password; // from a private file or a command; null: see `password`
  std::string ca_file;                                 // of an https proxy; empty: the system's trust store
  std::uint32_t max_rate_limit_per_second = 0;         // 0: the exchange's limit alone
  proxy_role role = proxy_role::primary;
  bool residential = false;
  std::vector<std::string> regions; // empty: all
};

/// A group that is kept at its size from a list.
struct proxy_group_config {
  std::string name;
  std::uint32_t size = 0; // of working proxies, configured ones included; 0: all of the list
  std::string file;       // one of these two
  std::string command;
  std::chrono::milliseconds command_deadline{10'000};
  std::chrono::milliseconds refresh_every{60'000};
  proxy_config defaults; // for what a line of the list does not say
};

struct egress_config {
  std::string file; // with more of this section; empty: none
  std::uint32_t share_percent = 20;
  std::chrono::milliseconds check_every{5'000};
  std::chrono::milliseconds check_deadline{2'000};
  std::chrono::milliseconds rotate_every{30'000}; // 0: never by time
  std::chrono::milliseconds cool_down{10'000};
  std::vector<proxy_group_config> groups;
  std::vector<proxy_config> proxies;
};

/// How an I/O thread waits for its sockets.
enum class io_wait : std::uint8_t { block = 0, spin = 1 };

struct node_config {
  std::string name; // empty: the host's name
  std::string region = "local";
  std::uint32_t io_threads = 0; // 0: one per core
  std::uint64_t seed = 0;       // of the back-off's jitter; 0: from the system
  control_config control;
  cluster_config cluster;
  alert_config alerts;
  conf::log_level log_level = log_level::info;
  conf::log_format log_format = log_format::automatic;
  std::string log_file; // empty: standard error
  std::chrono::milliseconds drain_timeout{10'000};
  std::vector<exchange_config> exchanges;
  std::string location{}; // on the map; empty: by the region's name
  gateway_config gateway{};
  egress_config egress{};
  std::string outgoing_address{}; // as exchanges see direct dials; empty: the cluster address
  conf::io_wait io_wait = io_wait::block;
  std::chrono::milliseconds io_spin_for{1'000};
  std::vector<supervisor_rule> supervisors{}; // by name
  std::uint32_t history_keep_days = 0;        // 0: the history keeps all
};

/// What a node runs on without a file: four connections to a simulator on this machine, credentials from the
/// environment.
[[nodiscard]] node_config built_in_config();

/// The connections of `exchange` one by one: an entry with `count` above 1 becomes name-1 to name-count.
[[nodiscard]] std::vector<connection_config> expand_connections(const exchange_config& exchange);

[[nodiscard]] bool has_pool(const exchange_config& exchange) noexcept;

/// The words of each choice as they are written in YAML, in the order of the enum's values.
[[nodiscard]] const std::vector<std::string_view>& words_of(log_level) noexcept;
[[nodiscard]] const std::vector<std::string_view>& words_of(log_format) noexcept;
[[nodiscard]] const std::vector<std::string_view>& words_of(placement) noexcept;
[[nodiscard]] const std::vector<std::string_view>& words_of(venue) noexcept;
[[nodiscard]] const std::vector<std::string_view>& words_of(auth_method) noexcept;
[[nodiscard]] const std::vector<std::string_view>& words_of(secret_origin) noexcept;
[[nodiscard]] const std::vector<std::string_view>& words_of(order_durability) noexcept;
[[nodiscard]] const std::vector<std::string_view>& words_of(pool_balance) noexcept;
[[nodiscard]] const std::vector<std::string_view>& words_of(pool_strategy) noexcept;
[[nodiscard]] const std::vector<std::string_view>& words_of(pool_durability) noexcept;
[[nodiscard]] const std::vector<std::string_view>& words_of(pool_loss) noexcept;
[[nodiscard]] const std::vector<std::string_view>& words_of(pool_cover) noexcept;
[[nodiscard]] const std::vector<std::string_view>& words_of(pool_wait) noexcept;
[[nodiscard]] const std::vector<std::string_view>& words_of(pool_predict) noexcept;
[[nodiscard]] const std::vector<std::string_view>& words_of(io_wait) noexcept;
[[nodiscard]] const std::vector<std::string_view>& words_of(log_backend) noexcept;
[[nodiscard]] const std::vector<std::string_view>& words_of(proxy_type) noexcept;
[[nodiscard]] const std::vector<std::string_view>& words_of(proxy_role) noexcept;
[[nodiscard]] const std::vector<std::string_view>& words_of(bybit_category) noexcept;
[[nodiscard]] const std::vector<std::string_view>& words_of(okx_market) noexcept;
[[nodiscard]] const std::vector<std::string_view>& words_of(okx_trade_mode) noexcept;
[[nodiscard]] const std::vector<std::string_view>& words_of(self_trade_rule) noexcept;

template<class Choice>
[[nodiscard]] std::string_view word_of(Choice value) noexcept {
  return words_of(value)[static_cast<std::size_t>(value)];
}

} // namespace cafnode::conf
