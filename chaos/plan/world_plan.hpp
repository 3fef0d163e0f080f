#pragma once

#include "chaos/plan/proxy_plan.hpp"
#include "chaos/ways/distances.hpp"
#include "conf/node_config.hpp"
#include "runtime/base/turn_order.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// What the users of a connection trade. The spread's legs are the inverse perpetual and a dated future.
enum class traded_kind : std::uint8_t { inverse, linear, spread };

struct connection_plan {
  std::string name;                    // "c3"; one of its kind in the world
  std::size_t account = 0;             // of the simulator's
  std::vector<std::string> channels{}; // of market data, beside what the session needs itself
  traded_kind trades = traded_kind::inverse;
};

/// A node and the computer that it runs on.
struct node_plan {
  std::string name = "node-1";
  std::size_t region = 0;            // its place in region_names
  std::uint64_t seed = 0;            // of jitter, nonces, and who runs first when several could
  std::int64_t drift_ppm = 0;        // its clocks run that much fast, in millionths
  std::chrono::microseconds ahead{}; // its wall clock, at the beginning
  base::order_policy order = base::order_policy::uniform;
  std::size_t messages_per_turn = 300;       // that a process handles before another one gets its turn
  std::size_t orders_remembered = 1'000'000; // ended ones of each connection
  std::vector<connection_plan> connections;
};

/// How the nodes of a world are one cluster.
struct cluster_plan {
  distances apart = distances::none;
  std::uint64_t seed = 0;      // of the network
  bool is_punctual = true;     // their hosts keep heartbeats of a millisecond
  bool writes_letters = false; // a process on each node talks to one on each other
  bool is_metro = false;       // the voters are the nodes of the first region
  bool is_on_etcd = false;     // its log is
};

inline constexpr std::string_view pool_name = "quotes";

/// `place` counts from 0.
[[nodiscard]] inline std::string pool_connection(std::size_t place) {
  return std::string{pool_name} + "-" + std::to_string(place + 1);
}

/// A pool on the first account, which all nodes offer.
struct pool_plan {
  std::uint32_t count = 4;
  conf::pool_config rules{};
  std::chrono::milliseconds master_lease = conf::cluster_config{}.lease; // a longer one costs a life fewer heartbeats

  std::size_t log_scale = 1; // of the pieces of checkpoints and of the log that is kept, which are tiny
};

/// What the exchange does when an account would trade with itself.
enum class self_trade_rule : std::uint8_t { reject_taker, cancel_maker, allow };

/// What a virtual world is made of, before anything happens in it.
struct world_plan {
  std::uint64_t exchange_seed = 0; // of the market, the lines and the exchange's own chance
  std::uint64_t order_seed = 0;    // of who comes first of those for whom something is due at once
  base::order_policy order = base::order_policy::uniform;
  std::chrono::microseconds travel_least{100}; // of each message
  std::chrono::microseconds travel_most{20'000};
  std::string exchange_settings = "{}"; // as docs/reference/simulator.md has them; not those that stand here
  std::int64_t orders_per_second = 5;   // of each account; the nodes know it
  std::int64_t orders_burst = 20;
  std::size_t exchange_remembers = 2'000; // closed orders and trades of each account
  self_trade_rule self_trades = self_trade_rule::reject_taker;
  std::vector<node_plan> nodes{};
  std::optional<cluster_plan> cluster{}; // none: they know nothing of each other
  std::optional<pool_plan> pool{};
  std::optional<proxy_plan> proxies{}; // none: nodes dial directly
  conf::venue venue = conf::venue::deribit;
  std::size_t market = 0;                 // its place among the venue's markets
  bool has_switch = false;                // the nodes ask for a dead-man switch where the venue's is optional
  std::chrono::milliseconds query_lag{0}; // `orders.query_lag`; zero: the venue's own
  bool orders_by_rest = false;
  std::int64_t edits_max = 0;                // of one order; zero: more than a run makes
  bool keeps_lag = false;                    // no fault makes the exchange lag by more than that
  std::chrono::seconds time_of_day{0};       // in UTC, at which it begins
  bool has_makers = true;                    // false: a book has only what the run puts there
  std::chrono::milliseconds cancel_after{0}; // where that switch is a timer; zero: it is none, or it is off
  std::chrono::milliseconds socket_age{0};   // at which the exchange ends a socket; zero: at none within a run
  bool is_exclusive = false;                 // nobody but the nodes trades on their accounts
  std::vector<conf::exchange_config> more_exchanges{}; // of each node; see link_weather::exchanges
};

[[nodiscard]] inline std::vector<std::string> node_names(const world_plan& plan) {
  std::vector<std::string> all(plan.nodes.size());
  std::ranges::transform(plan.nodes, all.begin(), &node_plan::name);
  return all;
}

[[nodiscard]] inline std::vector<std::size_t> node_regions(const world_plan& plan) {
  std::vector<std::size_t> all(plan.nodes.size());
  std::ranges::transform(plan.nodes, all.begin(), &node_plan::region);
  return all;
}

/// Whether the target of a fault means this node: by its name, its region, or, as "master" or "hedge", its role.
[[nodiscard]] inline bool means_node(std::string_view target, const node_plan& node, std::string_view role) {
  return target.empty() || target == node.name || target == region_names[node.region] ||
         (target == "master" && role == "MASTER") || (target == "hedge" && role == "HEDGE");
}

/// All connections of a world, node by node: what users of a plan count by.
[[nodiscard]] inline std::vector<connection_plan> connections_of(const world_plan& plan) {
  std::vector<connection_plan> all;
  for (const auto& node : plan.nodes)
    all.insert(all.end(), node.connections.begin(), node.connections.end());
  for (std::size_t place = 0; plan.pool && place < plan.pool->count; ++place)
    all.push_back({pool_connection(place)});
  return all;
}

} // namespace cafnode::chaos
