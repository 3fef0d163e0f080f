#include "apps/ctl/config_views.hpp"

#include "control/generated/received.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace cafnode::ctl {

namespace {

// More children of one kind for one reason are one line.
constexpr std::size_t names_shown = 4;

std::string change_line(received<api::config_change> change, const look& how) {
  const auto kind = text_of(change.kind());
  const auto path = text_of(change.path());
  if (kind == "changed")
    return wrapped(fmt::format("  ~ {}: {} -> {}", path, change.before(), change.after()), 6, how) + "\n";
  return fmt::format("  {} {}\n", kind == "added" ? "+" : "-", path);
}

std::string changes_text(received<api::list<api::config_change>> changes, std::string_view title, const look& how) {
  std::string out;
  for (const auto each : changes)
    out += change_line(each, how);
  return out.empty() ? out : fmt::format("{}\n{}", title, out);
}

std::string counted(std::int64_t count, std::string_view noun) {
  return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

/// What the file says and does not hold, for a flag or a variable of the node wins.
std::string overridden_text(received<api::config_plan> plan, const look& how) {
  std::string out;
  for (const auto each : plan.overridden())
    out += wrapped(fmt::format("  {}: {} in the file, and {} by a {} of this node, which wins", each.path(),
                               each.in_file(), each.in_force(), each.by() == "env" ? "variable" : "flag"),
                   6, how) +
           "\n";
  for (const auto each : plan.tunings())
    if (each.supervisors().get() == 0)
      out += fmt::format("  supervisors.{} matches no supervisor of this node\n", each.name());
  return out.empty() ? out : "without effect:\n" + out;
}

std::string_view mark_of(std::string_view effect) {
  return effect == "start" ? "+" : effect == "stop" ? "-" : effect == "change" ? "~" : "-/+";
}

std::string_view said_of(std::string_view effect) {
  if (effect == "change")
    return "changed while it runs";
  if (effect == "replace")
    return "replaced by another: its orders are not known any more";
  return effect == "restart" ? "restarted" : effect == "start" ? "started" : "stopped";
}

/// The children of a plan that share effect and reasons.
struct child_group {
  std::string effect;
  std::string why;
  std::vector<std::string> names;
  std::int64_t open = 0;
  std::int64_t doubted = 0;
  std::int64_t cancelled = 0;   // open ones that the exchange cancels
  std::size_t with_unknown = 0; // connections whose orders are not known yet
  std::size_t count = 0;
};

std::vector<child_group> groups_of(received<api::config_plan> plan) {
  std::vector<child_group> out;
  std::map<std::string, std::size_t> places;
  for (const auto child : plan.children()) {
    child_group here;
    here.effect = text_of(child.effect());
    for (const auto line : child.why())
      here.why += (here.why.empty() ? "" : "; ") + text_of(line);
    const auto [place, is_new] = places.emplace(here.effect + "\n" + here.why, out.size());
    if (is_new)
      out.push_back(std::move(here));
    auto& group = out[place->second];
    group.open += child.orders_open().get();
    group.doubted += child.orders_in_doubt().get();
    if (child.cancels_orders().get() && child.live().get())
      group.cancelled += child.orders_open().get();
    if (child.orders_known().is_false())
      ++group.with_unknown;
    if (++group.count <= names_shown)
      group.names.push_back(text_of(child.path()));
  }
  return out;
}

std::string group_text(const child_group& group, const look& how) {
  std::string names;
  for (const auto& name : group.names)
    names += (names.empty() ? "" : ", ") + name;
  if (group.count > group.names.size())
    names += fmt::format(" and {} more", group.count - group.names.size());
  const auto with = group.effect == "stop" || group.effect == "replace" ? tint::bad
                    : group.effect == "restart"                         ? tint::warn
                                                                        : tint::good;
  std::string out =
      wrapped(fmt::format("  {:<3} {}  {}", tinted(mark_of(group.effect), with, how), names, said_of(group.effect)), 6,
              how) +
      "\n";
  if (!group.why.empty())
    out += wrapped("      " + group.why, 6, how) + "\n";
  if (group.open + group.doubted > 0)
    out += fmt::format("      {} open, {} in doubt{}\n", counted(group.open, "order"), group.doubted,
                       with == tint::bad ? ": the node would no longer manage them, so apply needs --force" : "");
  if (group.cancelled > 0)
    out += fmt::format("      the exchange cancels {} (cancel_on_disconnect): --force is needed\n",
                       counted(group.cancelled, "open order"));
  if (group.with_unknown > 0)
    out += fmt::format("      the orders of {} are not known yet: not live since the node began\n",
                       counted(static_cast<std::int64_t>(group.with_unknown), "connection"));
  return out;
}

std::string pool_remarks(received<api::planned_pool> pool, const look& how) {
  std::string out;
  const auto add = [&](const std::string& text) { out += wrapped("      " + text, 6, how) + "\n"; };
  for (const auto line : pool.why())
    add(text_of(line));
  if (pool.checks_login().get())
    add("its login is tried at the exchange first");
  if (const auto obstacle = text_of(pool.obstacle()); obstacle != "-")
    add("needs --force: " + obstacle);
  return out;
}

/// When the change of a pool takes effect; empty: at once.
std::string pool_delay(received<api::planned_pool> pool) {
  if (pool.effect() == "remove")
    return "; it ends when no node has it";
  return pool.needs_majority().get() ? "; the cluster follows when most nodes have it" : "";
}

std::string pool_line(received<api::planned_pool> pool) {
  if (const auto waits = text_of(pool.waits()); waits != "-")
    return fmt::format("pool {}: waits, since {}", pool.name(), waits);
  const auto effect = text_of(pool.effect());
  const auto here = counted(pool.connections_here().get(), "connection");
  const auto said = effect == "add"      ? "added"
                    : effect == "remove" ? "removed from this node"
                    : effect == "renew"  ? here + " here renewed, orders kept in place"
                                         : "changed in place";
  return fmt::format("pool {}: {}{}", pool.name(), said, pool_delay(pool));
}

std::string planned_pools_text(received<api::config_plan> plan, const look& how) {
  std::string out;
  for (const auto each : plan.pools()) {
    const auto effect = text_of(each.effect());
    const auto* mark = effect == "add" ? "+" : effect == "remove" ? "-" : effect == "renew" ? "-/+" : "~";
    out += wrapped(fmt::format("  {:<3} {}", mark, pool_line(each)), 6, how) + "\n" + pool_remarks(each, how);
  }
  return out;
}

/// Also below a section of a cluster's configuration: "regions.tokyo.egress.file".
bool is_egress_path(std::string_view path) {
  const bool is_in_section = path.starts_with("regions.") || path.starts_with("nodes.");
  return path.starts_with("egress.") || path.ends_with(".egress") ||
         (is_in_section && path.find(".egress.") != std::string_view::npos);
}

bool has_egress_change(received<api::list<api::config_change>> changes) {
  return std::ranges::any_of(changes, [](auto each) { return is_egress_path(text_of(each.path())); });
}

bool plans_egress_change(received<api::config_plan> plan) {
  for (const auto& line : plan_reasons(plan))
    if (is_egress_path(line.substr(0, line.find(':'))))
      return true;
  return has_egress_change(plan.node_changes());
}

constexpr const char* egress_change_note =
    "connections may change their proxy; sessions with orders do so by a planned move, after which "
    "cancel-on-disconnect does not cover their orders\n";

} // namespace

std::string config_status_text(received<api::config_status> status, const look& how) {
  std::string out =
      fmt::format("version {} ({}), applied {} by {}\n", tinted(text_of(status.version()), tint::bold, how),
                  status.state(), status.at(), status.who());
  const auto line = [&](std::string_view title, const std::string& text) {
    if (text != "-")
      out += wrapped(fmt::format("  {:<9}{}", title, text), 11, how) + "\n";
  };
  line("why", text_of(status.why()));
  line("source", text_of(status.source()));
  line("hash", text_of(status.hash()));
  line("kept in", !is_given(status.store()) ? "memory only: a restart goes back to the file (the node's log says why)"
                                            : text_of(status.store()));
  line("file", text_of(status.file()));
  line("drift", text_of(status.drift()));
  line("trouble", text_of(status.trouble()));
  if (status.stage() != "idle")
    line("now", fmt::format("version {}: {}", status.proposed(), status.stage()));
  return out + config_waiting_text(status, how);
}

std::string config_waiting_text(received<api::config_status> status, const look& how) {
  return changes_text(status.after_restart(), "waits for a restart of the node:", how);
}

std::string config_plan_text(received<api::config_plan> plan, const std::string& file, const look& how) {
  std::string out = fmt::format("{}: version {} would change\n", plan.node(), plan.index());
  if (!plan.changes().get())
    return fmt::format("{}: nothing changes: version {} is the same\n", plan.node(), plan.index()) +
           overridden_text(plan, how);
  for (const auto& group : groups_of(plan))
    out += group_text(group, how);
  if (const auto left = plan.children_left_out().get(); left > 0)
    out += fmt::format("  and {} more {}\n", left, left == 1 ? "connection" : "connections");
  out += planned_pools_text(plan, how);
  out += changes_text(plan.node_changes(), "the node, at once:", how);
  out += changes_text(plan.after_restart(), "only after a restart of the node:", how);
  out += overridden_text(plan, how);
  if (const auto obstacle = text_of(plan.deletion().obstacle()); obstacle != "-")
    out += wrapped(tinted("needs --force: ", tint::bad, how) + obstacle, 2, how) + "\n";
  out += fmt::format("{} to start, {} to stop, {} to restart, {} changed in place, {} untouched\n",
                     plan.counts().start().get(), plan.counts().stop().get(),
                     plan.counts().restart().get() + plan.counts().replace().get(), plan.counts().change().get(),
                     plan.counts().unchanged().get());
  out += fmt::format("interrupts {} ({} live) with {}, {} in doubt\n",
                     counted(plan.disruption().connections().get(), "connection"), plan.disruption().live().get(),
                     counted(plan.disruption().orders_open().get(), "open order"),
                     plan.disruption().orders_in_doubt().get());
  if (plans_egress_change(plan))
    out += egress_change_note;
  return out + fmt::format("do it: cafctl config apply {} --node {} --index {} \\\n           --hash {}\n", file,
                           plan.node(), plan.index(), plan.hash());
}

std::string config_report_text(received<api::config_result> report) {
  if (report.result() == "unchanged")
    return fmt::format("nothing to do: version {} is the same\n", report.version());
  std::string pools;
  for (const auto each : report.pools())
    pools += pool_line(each) + "\n";
  return fmt::format("version {} runs after {}: {} started, {} stopped, {} restarted, {} changed in place, {} "
                     "untouched\n",
                     report.version(), micro_text(report.took_us().get()), report.connections().started().get(),
                     report.connections().stopped().get(), report.connections().restarted().get(),
                     report.connections().changed().get(), report.connections().unchanged().get()) +
         pools;
}

std::vector<std::string> plan_reasons(received<api::config_plan> plan) {
  std::vector<std::string> reasons;
  const auto add = [&reasons](auto changed) {
    for (const auto each : changed)
      for (const auto why : each.why())
        reasons.push_back(text_of(why));
  };
  add(plan.children());
  add(plan.pools());
  return reasons;
}

std::string egress_change_text(received<api::config_diff> changes) {
  return has_egress_change(changes.changes()) ? egress_change_note : "";
}

std::string cluster_egress_change_text(received<api::cluster_config_plan> plan) {
  const auto has_one = [](auto node) { return node.plan().changes().get() && plans_egress_change(node.plan()); };
  return std::ranges::any_of(plan.nodes(), has_one) ? egress_change_note : "";
}

std::string config_history_text(received<api::config_history> history, const look& how) {
  table rows{{{"VERSION", align::right},
              {"STATE"},
              {"AT", align::left, 80},
              {"WHO", align::left, 60, 12},
              {"SOURCE", align::left, 50},
              {"WHY", align::left, essential, 16}}};
  for (const auto each : history.versions()) {
    const auto undone = text_of(each.undone_why());
    rows.add({{text_of(each.version())},
              {text_of(each.state()), each.state() == "undone" ? tint::bad : tint::none},
              {text_of(each.at())},
              {text_of(each.who())},
              {text_of(each.source())},
              {undone == "-" ? text_of(each.why()) : undone}});
  }
  return rows.text(how);
}

std::string config_diff_text(received<api::config_diff> changes, const look& how) {
  std::string out;
  for (const auto each : changes.changes())
    out += change_line(each, how);
  return out.empty() ? "no difference\n" : out;
}

} // namespace cafnode::ctl
