#include "chaos/remote/node_workload.hpp"

#include "chaos/judge/standby_times.hpp"
#include "chaos/script/node_targets.hpp"
#include "chaos/stage/api_rows.hpp"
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

bool concerns_cluster(std::string_view kind) {
  return kind == "node_changed" || kind == "node_down" || kind == "node_up" || kind == "role_changed" ||
         kind.starts_with("egress_") || kind.starts_with("forecast_");
}

} // namespace

node_workload::node_workload(const remote_cluster& cluster, const api_address& trader, const node_snapshot& node,
                             const std::string& id_stem, simulated_market market)
    : cluster_{cluster},
      connections_{own_connections(node)},
      is_clustered_{!node.members.empty()},
      trader_{trader},
      users_{trader, connections_, [&cluster] { return cluster.now_us(); }, id_stem, market} {}

void node_workload::ask(std::size_t index, user_operation wanted) {
  wanted.connection %= std::max<std::size_t>(1, connections_.size());
  users_.ask(index, wanted);
}

/// The rules on membership apply only to launched nodes: the run does not know what else disturbs other clusters.
void node_workload::note(const told_event& happened) {
  const bool is_checked =
      happened.node == cluster_.entry_name() || (cluster_.is_launched() && concerns_cluster(happened.what.kind));
  if (is_checked && told_.events.size() < events_max)
    told_.events.push_back(happened);
}

void node_workload::look(const node_snapshot& node, const std::vector<shown_member>& members) {
  if (!node.answers || !lists_.is_due(cluster_.now_us()))
    return;
  shown_lists look{cluster_.now_us(), listed_orders(trader_, cluster_.entry_name()),
                   cluster_.is_launched() ? members : std::vector<shown_member>{}};
  look.took_us = cluster_.now_us() - look.at_us;
  lists_.add(std::move(look));
}

testimony node_workload::told() const {
  auto all = told_;
  all.answers = users_.answers();
  std::ranges::stable_sort(all.events, {}, &told_event::at_us);
  all.looks = lists_.samples();
  all.looks.push_back({cluster_.now_us(), listed_orders(trader_, cluster_.entry_name())});
  if (is_clustered_)
    excuse_standby(all, cluster_.entry_name());
  all.rest_us = std::min(cluster_.heard_until_us(), cluster_.now_us() - log_second);
  return all;
}

std::size_t node_workload::unanswered() const {
  return static_cast<std::size_t>(std::ranges::count(users_.answers(), "", &told_answer::outcome));
}

std::vector<std::string> node_workload::cancel_all(std::chrono::milliseconds patience) {
  return take_leave(users_, trader_, patience);
}

} // namespace cafnode::chaos
