#include "control/push/config_json.hpp"

#include "conf/secret_values.hpp"
#include "control/generated/config.hpp"

namespace cafnode::control {

namespace {

// A plan of more is a list that nobody reads; its counts are whole.
constexpr std::size_t children_max = 1000;

api::config_change describe_change(const conf::change& change) {
  return {.path = change.path,
          .kind = to_string(change.kind),
          .before = change.before,
          .after = change.after,
          .effect = to_string(change.effect)};
}

api::planned_connection describe_child(const planned_child& child) {
  return {.effect = to_string(child.effect),
          .path = child.path,
          .exchange = child.exchange,
          .live = child.now.live,
          .orders_open = child.now.orders_open,
          .orders_in_doubt = child.now.orders_in_doubt,
          .orders_known = child.now.orders_known,
          .cancels_orders = child.cancels,
          .why = *child.why};
}

api::planned_pool describe_planned_pool(const planned_pool& of) {
  return {.name = of.name,
          .effect = to_string(of.effect),
          .connections_here = of.connections_here,
          .orders_here = of.orders_here,
          .orders_live = of.orders_live,
          .checks_login = of.checks_login,
          .needs_majority = of.needs_majority,
          .obstacle = of.obstacle,
          .waits = of.waits,
          .why = of.why};
}

api::planned_tuning describe_tuning(const planned_tuning& rule) {
  return {.name = rule.name, .supervisors = rule.supervisors, .nearest = rule.nearest};
}

std::optional<api::planned_deletion> describe_deletion(const planned_deletion& deletion) {
  if (deletion.obstacle.empty())
    return std::nullopt;
  return api::planned_deletion{.rows = deletion.rows, .obstacle = deletion.obstacle};
}

api::config_version describe_version(const version_entry& entry) {
  return {.version = entry.number,
          .state = to_string(entry.state),
          .at = base::wall_time{std::chrono::milliseconds{entry.time_ms}},
          .who = entry.who,
          .why = entry.why,
          .source = to_string(entry.source),
          .hash = entry.hash,
          .undone_why = api::unless_empty(entry.undone_why)};
}

api::config_plan_disruption describe_disruption(const config_plan& plan) {
  std::uint64_t open = 0;
  std::uint64_t doubted = 0;
  std::uint64_t live = 0;
  for (const auto& child : plan.children)
    if (child.effect != child_effect::change && child.effect != child_effect::start) {
      open += child.now.orders_open;
      doubted += child.now.orders_in_doubt;
      live += child.now.live ? 1 : 0;
    }
  for (const auto& each : plan.pools)
    if (each.effect == pool_effect::renew && each.waits.empty()) {
      open += each.orders_here;
      live += each.connections_here;
    }
  return {.connections = plan.interrupted(), .live = live, .orders_open = open, .orders_in_doubt = doubted};
}

} // namespace

std::string to_json(const config_plan& plan) {
  const api::config_plan_counts counts{.start = plan.count(child_effect::start),
                                       .stop = plan.count(child_effect::stop),
                                       .restart = plan.count(child_effect::restart),
                                       .replace = plan.count(child_effect::replace),
                                       .change = plan.count(child_effect::change),
                                       .unchanged = plan.unchanged};
  const auto overridden = [](const auto& each) {
    return api::overridden_config_key{
        .path = each.path, .in_file = each.in_file, .in_force = each.in_force, .by = conf::to_string(each.by)};
  };
  const auto children = std::span{plan.children}.first(std::min(plan.children.size(), children_max));
  return api::to_json(api::config_plan{.node = plan.node,
                                       .index = plan.index,
                                       .hash = plan.hash,
                                       .changes = plan.changes(),
                                       .counts = counts,
                                       .disruption = describe_disruption(plan),
                                       .node_changes = api::list_of(plan.node_changes, describe_change),
                                       .after_restart = api::list_of(plan.after_restart, describe_change),
                                       .pools = api::list_of(plan.pools, describe_planned_pool),
                                       .overridden = api::list_of(plan.overridden, overridden),
                                       .children = api::list_of(children, describe_child),
                                       .children_left_out = plan.children.size() - children.size(),
                                       .tunings = api::list_of(plan.tunings, describe_tuning),
                                       .deletion = describe_deletion(plan.deletion)});
}

std::string to_json(const config_status& status) {
  return api::to_json(api::config_status{.base = describe_version(status.running),
                                         .node = status.node,
                                         .stage = status.stage,
                                         .proposed = status.proposed,
                                         .trouble = status.trouble,
                                         .store = status.store,
                                         .file = status.file,
                                         .drift = status.drift,
                                         .file_edited = status.is_file_edited,
                                         .after_restart = api::list_of(status.after_restart, describe_change)});
}

std::string to_json(const std::vector<version_entry>& history) {
  return api::to_json(api::config_history{.versions = api::list_of(history, describe_version)});
}

std::string to_json(const config_version& version) {
  return api::to_json(
      api::config_version_text{.base = describe_version(version.entry), .text = conf::hide_secrets(version.text)});
}

std::string to_json(const std::vector<conf::change>& changes) {
  return api::to_json(api::config_diff{.changes = api::list_of(changes, describe_change)});
}

std::string to_json(const push_report& report) {
  const api::config_applied_counts connections{.started = report.started,
                                               .stopped = report.stopped,
                                               .restarted = report.restarted,
                                               .changed = report.changed,
                                               .unchanged = report.unchanged};
  return api::to_json(api::config_result{.result = report.result,
                                         .version = report.version,
                                         .tried = report.tried,
                                         .why = report.why,
                                         .connections = connections,
                                         .took_us = report.took_us,
                                         .pools = api::list_of(report.pools, describe_planned_pool)});
}

} // namespace cafnode::control
