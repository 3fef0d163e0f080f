#include "actors/pool/self_report.hpp"

namespace cafnode::pool {

namespace {

/// It takes a witness: a node that has lost all its links is cut off itself.
bool is_closed_everywhere(const cluster::cluster_view& nodes, const cluster::member_row& row) {
  return !row.is_self && !row.seen_by.empty() &&
         std::ranges::count(nodes.links, row.about.node, &cluster::link_row::node) == 0 &&
         std::ranges::all_of(row.seen_by, [](const auto& each) { return each.how == cluster::sight::cut_off; });
}

} // namespace

command::node_report report_of(const cluster::cluster_view& nodes, const consensus::log_status& log,
                               std::uint32_t cores) {
  constexpr std::uint32_t unkept_clock_us = 1'000'000;
  command::node_report made;
  made.master_lease_us = static_cast<std::uint32_t>(log.lease / std::chrono::microseconds{1});
  for (const auto& row : nodes.rows) {
    if (const auto* seat = log.find(row.about.node); seat != nullptr && seat->sits.votes())
      made.voter_trip_us = std::max(made.voter_trip_us, row.round_trip_us);
    if (!row.is_self)
      continue;
    const auto& how = row.about.health;
    made.is_draining = row.about.said != cluster::standing::up;
    made.cpu_permille = how.cpu_permille / cores;
    made.memory_permille = how.memory_permille;
    made.lateness_us = how.lateness_us;
    made.clock_error_us = how.clock_error_us.value_or(unkept_clock_us);
  }
  return made;
}

bool hears_majority(const cluster::cluster_view& nodes, const consensus::log_status& log) {
  const auto voters = std::ranges::count_if(log.seats, [](const auto& seat) { return seat.sits.votes(); });
  const auto heard = std::ranges::count_if(nodes.rows, [&log](const cluster::member_row& row) {
    const auto* seat = log.find(row.about.node);
    return (row.is_self || cluster::is_heard(row.state)) && seat != nullptr && seat->sits.votes();
  });
  return log.etcd || voters == 0 || 2 * heard > voters;
}

bool leaves_no_majority(const pool_tables& tables, const cluster::cluster_view& nodes,
                        const consensus::log_status& log) {
  const auto voters = std::ranges::count_if(log.seats, [](const auto& seat) { return seat.sits.votes(); });
  const auto staying = std::ranges::count_if(nodes.rows, [&](const cluster::member_row& row) {
    const auto* seat = log.find(row.about.node);
    const auto* logged = row_of(tables.nodes, row.about.node);
    return !row.is_self && cluster::is_heard(row.state) && row.about.said != cluster::standing::left &&
           (logged == nullptr || !logged->said.is_stopping) && (voters == 0 || (seat != nullptr && seat->sits.votes()));
  });
  return 2 * staying <= voters;
}

std::vector<linked_node> links_of(const cluster::cluster_view& nodes) {
  std::vector<linked_node> all;
  for (const auto& row : nodes.rows)
    all.push_back({row.about.node, row.is_self || cluster::is_heard(row.state), false, row.round_trip_us,
                   is_closed_everywhere(nodes, row), row.is_refused});
  for (const auto& gone : nodes.forgotten)
    if (nodes.find(gone.node) == nullptr)
      all.push_back({gone.node, false, true});
  return all;
}

} // namespace cafnode::pool
