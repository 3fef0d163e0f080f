#include "chaos/remote/node_workload.hpp"

#include "chaos/judge/standby_times.hpp"
#include "chaos/script/node_targets.hpp"
#include "chaos/stage/leave_taking.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::chaos {

namespace {

/// "c2" comes before "c10", as operations count them.
std::vector<std::string> own_connections(const node_snapshot& node) {
  std::vector<std::string> names;
  for (const auto& each : node.seen.connections)
    if (!each.path.starts_with(sessions_path))
      names.push_back(each.name);
  std::ranges::sort(names, {}, [](const std::string& name) { return std::pair{name.size(), name}; });
  return names;
}

} // namespace

node_workload::node_workload(const remote_cluster& cluster, const api_address& trader, const node_snapshot& node,
                             const std::string& id_stem, simulated_market market)
    : cluster_{cluster},
      connections_{own_connections(node)},
      is_clustered_{!node.members.empty()},
      window_{trader, 0, true},
      users_{trader, connections_, [&cluster] { return cluster.now_us(); }, id_stem, market} {
  sight ignored;
  window_.look(ignored, cluster.now_us()); // so it learns the node's name
}

void node_workload::ask(std::size_t index, user_operation wanted) {
  wanted.connection %= std::max<std::size_t>(1, connections_.size());
  users_.ask(index, wanted);
}

void node_workload::note(const told_event& happened) {
  if (happened.node == cluster_.entry_name() && told_.events.size() < events_max)
    told_.events.push_back(happened);
}

void node_workload::look(const node_snapshot& node) {
  if (node.answers && lists_.is_due(cluster_.now_us()))
    lists_.add({cluster_.now_us(), window_.orders()});
}

testimony node_workload::told() const {
  auto all = told_;
  all.answers = users_.answers();
  std::ranges::stable_sort(all.events, {}, &told_event::at_us);
  all.looks = lists_.samples();
  all.looks.push_back({cluster_.now_us(), window_.orders()});
  if (is_clustered_)
    excuse_standby(all, cluster_.entry_name());
  all.rest_us = std::min(cluster_.heard_until_us(), cluster_.now_us() - log_second);
  return all;
}

std::size_t node_workload::unanswered() const {
  return static_cast<std::size_t>(std::ranges::count(users_.answers(), "", &told_answer::outcome));
}

std::vector<std::string> node_workload::cancel_all(std::chrono::milliseconds patience) {
  return take_leave(users_, window_, patience);
}

} // namespace cafnode::chaos
