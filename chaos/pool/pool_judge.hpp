#pragma once

#include "chaos/judge/bounds.hpp"
#include "chaos/judge/judge.hpp"
#include "chaos/pool/pool_users.hpp"
#include "conf/node_config.hpp"

#include <map>
#include <set>

namespace cafnode::chaos {

struct shown_fill {
  std::uint64_t number = 0;
  std::string trade_id;
  std::string order_id;

  friend bool operator==(const shown_fill&, const shown_fill&) = default;
};

/// What one node shows of the pool at rest.
struct pool_lists {
  std::string node;
  std::vector<shown_order> attempts{};
  std::vector<shown_fill> fills{};
  std::size_t cover_owed = 0;
  base::numeric cover_remainders{}; // too little for an order; of both sides
};

struct pool_testimony {
  conf::pool_config rules;
  std::vector<pool_order> orders{};
  std::vector<pool_lists> lists{};
  std::int64_t rest_us = 0; // what the exchange logged later need not be known yet

  std::set<std::string> of_strategies{}; // labels of orders that are neither users' nor hedge orders
  bool rules_end_orders = false;         // a halt or a limit of the pool may refuse to restore a user's order
  bounds limits{};
  std::set<std::string> given_up{}; // intents whose remainder the exchange did not take after a loss, with an alarm
  std::set<std::string> alarmed{};  // labels that an alarm has named
  std::vector<trouble> troubles{};  // the faults of the run
};

/// Holds what users were told, and what each node shows, against the exchange's log. Pure.
[[nodiscard]] std::vector<violation> judge_pool(const exchange_story& exchange, const pool_testimony& told);

/// How many things each group of these rules had to check.
[[nodiscard]] std::map<std::string_view, std::size_t> pool_subjects(const exchange_story& exchange,
                                                                    const pool_testimony& told);

/// What there was to judge, in a sentence.
[[nodiscard]] std::string pool_tally(const exchange_story& exchange, const pool_testimony& told);

} // namespace cafnode::chaos
