#pragma once

#include "chaos/stage/json_caller.hpp"
#include "chaos/stage/stage.hpp"
#include "chaos/stage/stage_failure.hpp"
#include "conf/node_config.hpp"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace cafnode::chaos {

struct pool_slot {
  std::string name;  // of the connection
  std::string state; // as /pools has it
  std::string node;  // empty: it is not placed
};

/// A connection of a node, as far as its exchange matters.
struct exchange_link {
  std::string exchange;
  std::size_t in_doubt = 0;
};

struct seen_pool {
  std::string name;
  std::string exchange;
  conf::pool_config rules; // its strategy, durability and after_loss
  std::vector<pool_slot> connections;
  std::size_t unsettled = 0; // orders in doubt or to be placed again, and hedges that are owed
};

/// What one running node showed when it last answered.
struct node_snapshot {
  seen_node node;
  std::string started; // differs after a restart
  bool answers = false;
  bool is_down = false; // its process is known to have ended
  bool allows_chaos = false;
  std::vector<seen_node> members{}; // that have not left; empty: it is in no cluster
  std::vector<seen_pool> pools{};
  sight seen{};                                 // under its own names
  std::map<std::string, exchange_link> links{}; // by connection
};

/// Takes the pools and connections of these exchanges out of what a node showed.
void hide_exchanges(node_snapshot& node, const std::set<std::string>& exchanges);

/// The venue of each exchange that a node of `nodes` has, by the exchange's name.
[[nodiscard]] std::map<std::string, std::string> read_venues(const api_address& entry,
                                                             const std::vector<node_snapshot>& nodes);

/// The API of `node`, reached through `entry`.
[[nodiscard]] api_address through(api_address entry, const std::string& node);

/// Asks a node for all of it, several requests at once.
[[nodiscard]] base::result<node_snapshot, call_failure> read_snapshot(const json_caller& api, bool with_metrics);

/// The members that a node shows now, with their roles.
[[nodiscard]] std::vector<seen_node> members_in(const boost::json::value& nodes);

/// The node at `entry` first, then all other members. Only the first has to answer.
[[nodiscard]] base::result<std::vector<node_snapshot>, stage_failure> survey(const api_address& entry);

} // namespace cafnode::chaos
