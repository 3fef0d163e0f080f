#include "apps/ctl/cluster_config_views.hpp"

#include "apps/ctl/config_views.hpp"
#include "control/generated/received.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <sstream>

namespace cafnode::ctl {

namespace {

std::string node_remark(received<api::rollout_node> node) {
  const auto state = text_of(node.state());
  if (state == "nack")
    return text_of(node.reason());
  if (state == "away")
    return "takes the latest version when it returns";
  if (state == "differs")
    return fmt::format("changed locally, or its file was edited: cafctl --node {} config status", node.node());
  const auto waiting = node.after_restart().get();
  return waiting == 0
             ? ""
             : fmt::format("{} {} for a restart of the node", waiting, waiting == 1 ? "key waits" : "keys wait");
}

/// A node's plan without its first line and without the command that would apply it to that node alone.
std::string node_plan_text(received<api::rollout_trial_node> node, const look& how) {
  if (!node.plan().changes().get())
    return "  nothing changes\n";
  std::istringstream lines{config_plan_text(node.plan(), {}, how)};
  std::string out;
  std::string line;
  for (std::getline(lines, line); std::getline(lines, line) && !line.starts_with("do it:");)
    out += "  " + line + "\n";
  return out;
}

using nodes_by_line = std::map<std::string, std::set<std::string>>;

void add_differences(received<api::config_plan> plan, nodes_by_line& lines) {
  const auto add = [&lines, node = text_of(plan.node())](const std::string& line) { lines[line].insert(node); };
  for (const auto list : {plan.node_changes(), plan.after_restart()})
    for (const auto each : list)
      add(fmt::format("{}: {} -> {}{}", each.path(), each.before(), each.after(),
                      each.effect() == "restart_node" ? ", after a restart" : ""));
  for (const auto& why : plan_reasons(plan))
    add(why);
  if (const auto obstacle = text_of(plan.deletion().obstacle()); obstacle != "-")
    add("needs --force: " + obstacle);
}

std::string differences_text(const std::vector<received<api::config_plan>>& plans, const look& how) {
  nodes_by_line lines;
  std::int64_t interrupted = 0;
  for (const auto each : plans) {
    add_differences(each, lines);
    interrupted += each.disruption().connections().get();
  }
  if (lines.empty())
    return "no value in force changes: it is set already, or a section, a variable or a flag overrides it\n";
  std::string out;
  for (const auto& [line, nodes] : lines) {
    const auto where = nodes.size() == plans.size() ? "" : fmt::format(" (only on {})", fmt::join(nodes, ", "));
    out += wrapped(fmt::format("  ~ {}{}", line, where), 6, how) + "\n";
  }
  return out + (interrupted == 0
                    ? "this interrupts no connection\n"
                    : fmt::format("this interrupts {} connection{}\n", interrupted, interrupted == 1 ? "" : "s"));
}

} // namespace

std::string shell_word(const std::string& word) {
  const auto is_plain = [](unsigned char letter) {
    return std::isalnum(letter) != 0 ||
           std::string_view{"_-./"}.find(static_cast<char>(letter)) != std::string_view::npos;
  };
  if (std::ranges::all_of(word, is_plain))
    return word;
  std::string quoted = "'";
  for (const char letter : printable(word))
    quoted += letter == '\'' ? std::string{"'\\''"} : std::string{letter};
  return quoted + "'";
}

bool is_cluster_synced(received<api::cluster_config_status> status) {
  return status.state() != "rolling" && std::ranges::all_of(status.nodes(), [](auto node) {
           return node.state() == "synced" || node.state() == "away";
         });
}

std::string cluster_status_text(received<api::cluster_config_status> status, const look& how) {
  if (status.version().get() == 0)
    return "the cluster has no configuration: each node runs its own\ngive it one: cafctl config apply FILE "
           "--cluster\n";
  auto out = fmt::format("cluster version {}  {}  since {}  by {}\n", status.version(), status.state(), status.at(),
                         status.who());
  if (const auto why = text_of(status.why()); why != "-")
    out += "why: " + why + "\n";
  table rows{{{"NODE"},
              {"REGION", align::left, 50},
              {"ROLE", align::left, 60},
              {"VERSION", align::right},
              {"STATE"},
              {"REMARK", align::left, essential, 30}}};
  for (const auto node : status.nodes()) {
    const auto state = text_of(node.state());
    const auto colour = state == "nack" ? tint::bad : tint::none;
    rows.add({{text_of(node.node())},
              {text_of(node.region())},
              {text_of(node.role())},
              {node.version().get() == 0 ? "-" : text_of(node.version())},
              {state, colour},
              {node_remark(node)}});
  }
  return out + rows.text(how);
}

std::string cluster_plan_text(received<api::cluster_config_plan> plan, const std::string& arguments, const look& how) {
  const auto index = plan.index().get();
  auto out = index == 0 ? std::string{"the cluster has no configuration yet\n"}
                        : fmt::format("the cluster has version {}\n", index);
  for (const auto each : plan.warnings()) {
    const auto line = each.line().get();
    out += fmt::format("{}{}: warning: {}: {}\n", each.file(), line == 0 ? "" : fmt::format(":{}", line),
                       each.message(), each.hint());
  }
  for (const auto node : plan.nodes()) {
    const auto answer = text_of(node.answer());
    out += fmt::format("{} ({}): ", node.node(), node.role());
    if (answer == "ack")
      out += "ACK\n" + node_plan_text(node, how);
    else if (answer == "nack")
      out += tinted("NACK", tint::bad, how) + "\n  " + text_of(node.reason()) + "\n";
    else
      out += "away; takes the version when it returns\n";
  }
  if (!plan.ok().get())
    return out + "an apply would be refused\n";
  return out + fmt::format("do it: cafctl config apply {} --cluster{} \\\n           --hash {}\n", arguments,
                           index == 0 ? "" : fmt::format(" --index {}", index), plan.hash());
}

std::string cluster_refusals_text(received<api::cluster_config_plan> plan) {
  nodes_by_line reasons;
  for (const auto node : plan.nodes())
    if (node.answer() == "nack")
      reasons[text_of(node.reason())].insert(text_of(node.node()));
  std::string out;
  for (const auto& [reason, nodes] : reasons)
    out += fmt::format("{}NACK from {}: {}", out.empty() ? "" : "; ", fmt::join(nodes, ", "), reason);
  return out;
}

std::string settings_plan_text(received<api::config_plan> plan, const look& how) {
  return differences_text({plan}, how);
}

std::string cluster_settings_plan_text(received<api::cluster_config_plan> plan, const look& how) {
  std::vector<received<api::config_plan>> plans;
  for (const auto node : plan.nodes())
    if (is_given(node.plan().node()))
      plans.push_back(node.plan());
  return differences_text(plans, how);
}

std::string cluster_report_text(received<api::cluster_config_result> report) {
  const auto nodes = report.nodes();
  std::string remarks;
  std::size_t running = 0;
  for (const auto node : nodes) {
    running += static_cast<std::size_t>(node.state() != "away" && node.version().get() == report.version().get());
    if (const auto remark = node_remark(node); !remark.empty())
      remarks += fmt::format("{} ({}): {}\n", node.node(), node.state(), remark);
  }
  if (report.result() == "unchanged")
    return fmt::format("nothing to do: cluster version {} is the same\n{}", report.version(), remarks);
  return fmt::format("cluster version {} runs on {} of {} nodes after {}\n{}", report.version(), running, nodes.size(),
                     micro_text(report.took_us().get()), remarks);
}

} // namespace cafnode::ctl
