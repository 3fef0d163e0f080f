#include "actors/pool/keeper_context.hpp"

#include "actors/pool/pool_progress.hpp"
#include "actors/pool/self_report.hpp"
#include "runtime/base/points.hpp"

namespace cafnode::pool {

namespace {

/// In a cluster without pools no node reports its level before the first halt, and that halt must not wait for a dead
/// host. Its greeting has named its release, and every release after 0.1 knows halts.
bool is_down_with_rules(const cluster::cluster_view& view, const std::string& node) {
  const auto* row = view.find(node);
  return row != nullptr && (row->state == cluster::member_state::down || row->state == cluster::member_state::left) &&
         !row->about.version.empty() && !row->about.version.starts_with("0.1.");
}

} // namespace

base::time_point draw_older_version(base::time_point now) {
  if (CAFNODE_MAYBE("pool.node_of_format_6")) // beyond the faults of a run
    return now + std::chrono::seconds{40};
  return CAFNODE_MAYBE("pool.node_upgraded_in_run") ? now + std::chrono::seconds{5} : base::time_point::min();
}

std::uint32_t keeper_context::own_level() const {
  return now() < acts_older_until ? orders::features::format_7.level - 1 : orders::newest_level;
}

std::vector<std::string> keeper_context::members() const {
  std::vector<std::string> names;
  for (auto& each : links_of(*inputs.nodes->latest()))
    if (!each.is_forgotten)
      names.push_back(std::move(each.node));
  return names;
}

std::string keeper_context::why_not(const orders::feature& feature) const {
  if (tables().agreed_level >= feature.level)
    return {};
  auto awaited = members();
  if (feature.level == orders::features::risk_rules.level)
    std::erase_if(awaited,
                  [view = inputs.nodes->latest()](const auto& name) { return is_down_with_rules(*view, name); });
  if (auto who = tables().who_lacks(feature, awaited); !who.empty() || tables().level() >= feature.level)
    return who;
  return "the master has not yet allowed " + std::string{feature.name};
}

std::string keeper_context::why_not(const command::any& what) const {
  const auto missing = missing_feature(what, tables().level());
  return missing ? why_not(*missing) : std::string{};
}

std::string keeper_context::why_no_live_change() const {
  if (!picture.has_caught_up)
    return "this node has not caught up with the cluster's log";
  if (const auto old = older_node(tables()); !old.empty())
    return old + " runs an older version, with which a pool changes only when its nodes restart";
  return tables().accounts.empty() ? why_not(orders::features::live_changes) : ""; // else the log has such entries
}

} // namespace cafnode::pool
