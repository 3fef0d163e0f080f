#pragma once

#include "actors/orders/order_stream.hpp"
#include "chaos/strategies/strategy_plan.hpp"

#include <limits>
#include <map>

/// What strategies and operators asked for and were told. Times are those of the exchange's audit log.
namespace cafnode::chaos {

inline constexpr std::int64_t never_us = std::numeric_limits<std::int64_t>::max();

/// One request for an order or an edit. No other has its price, by which the checker finds it at the exchange.
struct priced_request {
  std::size_t order = 0;
  std::int64_t asked_us = 0;
  bool is_refused = false;         // by a risk rule, and it was asked for only once
  base::numeric edited_amount{};   // zero: it is no edit
  std::string reason{};            // of the risk rule that refused it
  base::numeric refused_amount{};  // of a new order that such a rule refused
  std::int64_t arrived_us = 0;     // at a node, for the last time
  std::int64_t done_us = never_us; // when its strategy was told that the edit is done
};

/// A user's order under one of its two prices.
struct user_request {
  std::int64_t asked_us = 0; // for the order
  base::numeric amount;      // of all its parts; zero under the price of its edit
};

struct strategy_order {
  std::string id;
  std::string key;
  std::uint64_t lease = 0;
  bool buys = true;
  bool is_reduce_only = false;
  std::int64_t gone_us = never_us; // when a cancel was answered: it is over, or will never be placed
  bool is_cancel_taken = false;
  std::uint64_t changes = 0; // edits and cancels that were asked for, by any strategy
};

struct known_lease {
  std::int64_t timeout_us = 0;
  std::int64_t renewed_us = 0;                        // the last time that may count
  std::int64_t confirmed_us = 0;                      // the last time that has to count
  std::map<std::size_t, std::int64_t> last_at{};      // likewise `renewed_us`, by node
  std::map<std::size_t, std::int64_t> confirmed_at{}; // likewise `confirmed_us`
  std::map<std::size_t, std::int64_t> moved_at{};     // by node: when it was last told that another one holds it
  std::int64_t ended_us = never_us;                   // when a strategy was first told so
  bool is_released = false;                           // by its strategy
  bool is_kept = false;                               // its strategy still renews it at rest
};

struct asked_change {
  rule_change what;
  std::int64_t asked_us = 0;
  std::int64_t done_us = never_us; // never: it may take effect at any time, but undoes no later change
  std::size_t node = 0;            // that was asked
};

/// A node has shown this position as uncertain, for the first time since its last change.
struct uncertain_position {
  std::string scope;
  std::int64_t seen_us = 0;
};

/// The rows of the traded instrument on the pool's account, as one node has them at rest.
struct account_rows {
  std::string node;
  base::numeric of_pools{};
  base::numeric outside{};
};

/// A node is down, or its node lease is about to end or has ended.
struct node_absence {
  std::size_t node = 0;
  std::int64_t from_us = 0;
  std::int64_t to_us = never_us;
  bool has_session = false; // it ran, and had a live connection of the pool, all that time
};

/// A node's process has ended.
struct node_end {
  std::size_t node = 0;
  std::int64_t at_us = 0;
  std::int64_t back_us = never_us;
  bool was_master = false;
};

struct read_event {
  orders::shared_event what;
  std::int64_t at_us = 0;
  std::string node;
};

/// All that one reader got of the order stream.
struct stream_reading {
  std::string reader;
  std::string key;         // empty: all
  std::uint64_t after = 0; // the number that it began with
  std::vector<read_event> events{};
  std::string trouble{};  // why it could not go on
  bool is_current = true; // it still reads at rest
};

/// What a read-only key of one pool was shown since its last snapshot.
struct copy_reading {
  std::string reader;
  std::string pool;
  std::int64_t from_us = 0;
  std::uint64_t after = 0;    // the number of the snapshot
  std::size_t first_rows = 0; // its orders and positions
  std::vector<read_event> events{};
  std::string trouble{};
};

/// What a node had told on a socket when it confirmed a renewal, which shows that it runs and is current.
struct status_sample {
  std::string key;
  std::string node;
  std::int64_t at_us = 0;
  std::string halt{}; // its mode; empty: none was told
  std::int64_t told_healthy = -1;
  std::int64_t healthy = 0;      // connections, by that node's copy of the log
  std::size_t notifications = 0; // of connections, so far
  bool told_uncertain = false;   // the last `position` of what is traded
  std::uint64_t doubt = 0;       // the number under which that node has the key's position as uncertain; 0: it has not
  bool reads_orders = false;     // `orders.subscribe` was answered
};

/// An order as a strategy was told of it.
struct told_order {
  orders::order_view view;
  std::string trade_id{}; // of the fill that came with it; empty: none did
  std::int64_t at_us = 0;
  std::size_t session = 0;
};

/// How long a node took for a request that it carried out, or to tell a fill.
struct timed_answer {
  std::string what; // the method, or the trade's ID
  std::string id;
  std::int64_t arrived_us = 0; // of a request
  std::int64_t sent_us = 0;
};

using counters = std::map<std::string_view, std::size_t>;

struct strategy_history {
  std::vector<strategy_order> orders;
  std::map<base::numeric, priced_request> requests; // by price
  std::map<base::numeric, user_request> users;      // likewise
  std::map<std::uint64_t, known_lease> leases;      // by number
  std::vector<asked_change> changes;
  std::vector<std::pair<std::int64_t, base::numeric>> marks; // as market data gave them
  std::vector<uncertain_position> uncertain;
  std::vector<uncertain_position> doubted; // by trades of others, which restricts nothing
  std::vector<account_rows> rows;
  std::vector<std::int64_t> without_list; // times at which a node with a connection had no instrument list
  std::vector<node_end> node_ends;
  std::vector<node_absence> absences;
  std::vector<stream_reading> readings;
  std::vector<copy_reading> copies;
  std::vector<told_order> early;         // events and answers that did not wait for the log
  std::vector<told_order> merged;        // what early clients have made of all that they were told
  std::vector<timed_answer> timed;       // at the home of a direct pool
  std::int64_t timed_from_us = never_us; // from then on these must not take longer than the next
  std::int64_t answers_within_us = 0;
  std::int64_t edits_max = 0;                                // as of world_plan
  std::vector<std::pair<std::int64_t, std::int64_t>> sweeps; // from and to: a lost home's block was not swept
  std::int64_t all_streamed_us = never_us;                   // since then the stream also has orders without a key
  std::vector<std::vector<status_sample>> statuses;          // of each socket
  std::map<std::string, orders::stream_snapshot> snapshots;  // of all keys at rest, by node
  std::int64_t rest_us = 0;                                  // what the exchange logged later need not be known yet
  counters teeth;
  std::multimap<std::int64_t, std::string> lines; // for a replay
};

} // namespace cafnode::chaos
