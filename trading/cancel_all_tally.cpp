#include "trading/cancel_all_tally.hpp"

#include <algorithm>

namespace cafnode::trading {

void cancel_all_tally::heard(const std::string& node, held_orders held, bool has_marked) {
  auto& row = nodes_[node];
  row.trouble.clear();
  for (const auto& each : held.connections) {
    row.matched[each.name] = std::max({row.matched[each.name], each.matched, each.left});
    is_held_in_pool_ |= each.is_pooled;
    if (has_marked && each.is_pooled && each.is_durable)
      row.durable.insert(each.name);
  }
  if (has_marked)
    row.is_marked =
        std::ranges::all_of(held.connections, [](const auto& each) { return each.is_pooled || each.is_durable; });
  row.held = std::move(held);
}

void cancel_all_tally::missed(const std::string& node, const std::string& why) {
  auto& row = nodes_[node];
  row.trouble = why;
  // What it had of pools is for the log to say now; its own orders are as they were last seen.
  std::erase_if(row.held.connections, [](const held_connection& each) { return each.is_pooled; });
}

void cancel_all_tally::read_log(const pool::pool_picture& picture, base::time_point now) {
  const auto& tables = picture.tables();
  has_master_ = now < picture.lease_until || (picture.offered.empty() && tables.connections.empty());
  is_behind_ = !has_master_ && !picture.has_caught_up;
  for (const auto& [name, connection] : tables.connections) {
    if ((!wanted_.pool.empty() && connection.pool != wanted_.pool) ||
        (!wanted_.connection.empty() && name != wanted_.connection))
      continue;
    const auto live = picture.state.ledger(name)->book().live_of(wanted_.filter.key);
    const auto* owner = pool::row_of(nodes_, connection.node);
    const auto [at, is_new] = pooled_.try_emplace(name);
    auto& row = at->second;
    const bool was_swept = row.is_swept;
    row.pool = connection.pool;
    row.owner = connection.node;
    row.protective = count_protective(live, wanted_.filter);
    row.is_swept = connection.unswept.instruments.empty();
    row.has_wanted = std::ranges::any_of(
        live, [this](const auto* order) { return order->is_wanted && wanted_.filter.matches(*order); });
    if (!was_swept) // what its owner had marked was not all
      for (auto& [node, said] : nodes_)
        said.durable.erase(name);
    row.is_covered |= wanted_.only_waits || (is_current_ && row.is_swept &&
                                             (!row.has_wanted || (owner != nullptr && owner->durable.contains(name))));
    const auto matched = row.in_log.matched;
    row.in_log = {name, true};
    count_left(row.in_log, live, wanted_.filter, !row.is_covered);
    row.in_log.matched = std::max(matched, row.in_log.left);
  }
}

bool cancel_all_tally::needs_marking(const std::string& node) const {
  const auto* row = pool::row_of(nodes_, node);
  return !wanted_.only_waits && (row == nullptr || !row->is_marked);
}

bool cancel_all_tally::has_finished(const std::string& node) const {
  const auto* row = pool::row_of(nodes_, node);
  const auto is_done = [](const held_connection& held) { return held.left == 0 && !held.is_unseen; };
  const auto is_done_in_log = [&node](const auto& pooled) {
    const auto& connection = pooled.second;
    return connection.owner != node || (connection.is_swept && connection.is_covered && connection.in_log.left == 0);
  };
  return has_master_ && row != nullptr && row->is_marked && row->trouble.empty() &&
         std::ranges::all_of(row->held.connections, is_done) && std::ranges::all_of(pooled_, is_done_in_log);
}

std::vector<std::string> cancel_all_tally::uncovered() const {
  std::vector<std::string> names;
  for (const auto& [name, row] : pooled_)
    if (!row.is_covered && (!is_current_ || row.has_wanted))
      names.push_back(name);
  return names;
}

/// Without a master the log is old, and whoever has the connection knows better.
held_connection cancel_all_tally::merged(const std::string& name, const pooled_row& row) const {
  auto whole = row.in_log;
  for (const auto& [node, said] : nodes_) {
    if (const auto* matched = pool::row_of(said.matched, name))
      whole.matched = std::max(whole.matched, *matched);
    const auto held = std::ranges::find(said.held.connections, name, &held_connection::name);
    if (held == said.held.connections.end() || !held->is_pooled || node != row.owner)
      continue;
    if (!has_master_ || held->left > whole.left) {
      whole.left = held->left;
      whole.named = held->named;
    }
  }
  return whole;
}

/// Whether connections of other nodes' own can be meant.
bool cancel_all_tally::needs_other_nodes() const {
  const bool is_found = !pooled_.empty() || std::ranges::any_of(nodes_, [](const auto& each) {
    return each.second.held.has_named_connection;
  });
  return wanted_.pool.empty() && (wanted_.connection.empty() || !is_found);
}

std::string cancel_all_tally::why_not_durable() const {
  if (is_behind_)
    return "this node has not caught up with the cluster's log, so orders of pools may not be cancelled: ask again, or "
           "ask another node";
  return "this node does not reach a master: each node that it reaches has cancelled what it holds, and "
         "the log takes the cancel when a master is back; ask again then";
}

/// Of those that have orders left. Without a master, no node that answers will get one.
std::set<std::string> cancel_all_tally::pools_without_session() const {
  std::set<std::string> pools;
  for (const auto& [name, row] : pooled_)
    if (!has_master_ && merged(name, row).left != 0)
      pools.insert(row.pool);
  for (const auto& [node, said] : nodes_)
    for (const auto& each : said.held.connections)
      if (const auto* row = each.is_pooled ? pool::row_of(pooled_, each.name) : nullptr)
        pools.erase(row->pool);
  return pools;
}

cancel_all_report cancel_all_tally::report() const {
  cancel_all_report made;
  const auto add = [&made](const held_connection& row) {
    made.left += row.left;
    for (const auto& each : row.named)
      if (made.named.size() < cancel_all_report::named_max)
        made.named.push_back({row.name, each});
  };
  for (const auto& [name, row] : pooled_) {
    const auto whole = merged(name, row);
    made.matched += whole.matched;
    made.protective += row.protective;
    made.is_durable = made.is_durable && row.is_covered;
    add(whole);
  }
  for (const auto& [node, row] : nodes_) {
    made.protective += row.held.protective;
    for (const auto& [name, matched] : row.matched)
      made.matched += pooled_.contains(name) ? 0 : matched;
    for (const auto& each : row.held.connections)
      if (!each.is_pooled || !pooled_.contains(each.name))
        add(each);
    if (const auto unseen = std::ranges::find_if(row.held.connections, &held_connection::is_unseen);
        unseen != row.held.connections.end())
      made.warnings.push_back(unseen->name +
                              " has not been live since its node started: orders from before that are "
                              "cancelled only if a state folder has kept them; ask again when it is live");
    if (row.trouble.empty())
      made.is_durable = made.is_durable && !needs_marking(node);
    else if (needs_other_nodes())
      made.warnings.push_back(node + " " + row.trouble +
                              ": orders of connections of its own, if it has any, may not be cancelled");
  }
  for (const auto& each : pools_without_session())
    made.warnings.push_back("no node that answers has a connection of the pool " + each +
                            " to cancel through: ask a node that has one, or cancel at the exchange");
  if (!has_master_ && !wanted_.only_waits &&
      (pooled_.empty() ? needs_other_nodes() || !wanted_.pool.empty() || is_held_in_pool_ : !made.is_durable)) {
    made.is_durable = false;
    made.warnings.push_back(why_not_durable());
  }
  return made;
}

bool cancel_all_tally::is_final() const {
  const auto made = report();
  return made.left == 0 && (made.is_durable || (!has_master_ && !is_behind_));
}

bool cancel_all_tally::names_nothing() const {
  return !wanted_.connection.empty() && pooled_.empty() && has_master_ &&
         std::ranges::all_of(nodes_, [](const auto& each) {
           return each.second.trouble.empty() && !each.second.held.has_named_connection;
         });
}

} // namespace cafnode::trading
