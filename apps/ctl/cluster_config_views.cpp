#include "apps/ctl/cluster_config_views.hpp"

#include "apps/ctl/config_views.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <sstream>

namespace cafnode::ctl {

namespace {

std::string node_remark(const value& node) {
  const auto state = text_at(node, "/state");
  if (state == "nack")
    return text_at(node, "/reason");
  if (state == "away")
    return "takes the latest version when it returns";
  if (state == "too_old")
    return "its program has no cluster configuration: upgrade it";
  if (state == "differs")
    return fmt::format("changed locally, or its file was edited: cafctl --node {} config status",
                       text_at(node, "/node"));
  const auto waiting = count_at(node, "/after_restart");
  return waiting == 0
             ? ""
             : fmt::format("{} {} for a restart of the node", waiting, waiting == 1 ? "key waits" : "keys wait");
}

/// A node's plan without its first line and without the command that would apply it to that node alone.
std::string node_plan_text(const value& node, const look& how) {
  const auto* plan = node.is_object() ? node.get_object().if_contains("plan") : nullptr;
  if (plan == nullptr || !is_so(*plan, "/changes"))
    return "  nothing changes\n";
  std::istringstream lines{config_plan_text(*plan, {}, how)};
  std::string out;
  std::string line;
  for (std::getline(lines, line); std::getline(lines, line) && !line.starts_with("do it:");)
    out += "  " + line + "\n";
  return out;
}

using nodes_by_line = std::map<std::string, std::set<std::string>>;

void add_differences(const value& plan, nodes_by_line& lines) {
  const auto add = [&lines, node = text_at(plan, "/node")](const std::string& line) { lines[line].insert(node); };
  for (const auto* list : {"/node_changes", "/after_restart"})
    for (const value& each : list_at(plan, list))
      add(fmt::format("{}: {} -> {}{}", text_at(each, "/path"), text_at(each, "/before"), text_at(each, "/after"),
                      text_at(each, "/effect") == "restart_node" ? ", after a restart" : ""));
  for (const auto* list : {"/children", "/pools"})
    for (const value& each : list_at(plan, list))
      for (const value& why : list_at(each, "/why"))
        add(text_at(why, ""));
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

bool is_cluster_synced(const value& status) {
  return text_at(status, "/state") != "rolling" &&
         std::ranges::all_of(list_at(status, "/nodes"), [](const value& node) {
           return text_at(node, "/state") == "synced" || text_at(node, "/state") == "away";
         });
}

std::string cluster_status_text(const value& status, const look& how) {
  if (count_at(status, "/version") == 0)
    return "the cluster has no configuration: each node runs its own\ngive it one: cafctl config apply FILE "
           "--cluster\n";
  auto out = fmt::format("cluster version {}  {}  since {}  by {}\n", text_at(status, "/version"),
                         text_at(status, "/state"), text_at(status, "/at"), text_at(status, "/who"));
  if (const auto why = text_at(status, "/why"); why != "-" && !why.empty())
    out += "why: " + why + "\n";
  table rows{{{"NODE"},
              {"REGION", align::left, 50},
              {"ROLE", align::left, 60},
              {"VERSION", align::right},
              {"STATE"},
              {"REMARK", align::left, essential, 30}}};
  for (const value& node : list_at(status, "/nodes")) {
    const auto state = text_at(node, "/state");
    const auto colour = state == "nack" ? tint::bad : tint::none;
    rows.add({{text_at(node, "/node")},
              {text_at(node, "/region")},
              {text_at(node, "/role")},
              {count_at(node, "/version") == 0 ? "-" : text_at(node, "/version")},
              {state, colour},
              {node_remark(node)}});
  }
  return out + rows.text(how);
}

std::string cluster_plan_text(const value& plan, const std::string& arguments, const look& how) {
  const auto index = count_at(plan, "/index");
  auto out = index == 0 ? std::string{"the cluster has no configuration yet\n"}
                        : fmt::format("the cluster has version {}\n", index);
  for (const value& each : list_at(plan, "/warnings")) {
    const auto line = count_at(each, "/line");
    out += fmt::format("{}{}: warning: {}: {}\n", text_at(each, "/file"), line == 0 ? "" : fmt::format(":{}", line),
                       text_at(each, "/message"), text_at(each, "/hint"));
  }
  for (const value& node : list_at(plan, "/nodes")) {
    const auto answer = text_at(node, "/answer");
    out += fmt::format("{} ({}): ", text_at(node, "/node"), text_at(node, "/role"));
    if (answer == "ack")
      out += "ACK\n" + node_plan_text(node, how);
    else if (answer == "nack")
      out += tinted("NACK", tint::bad, how) + "\n  " + text_at(node, "/reason") + "\n";
    else
      out += "away; takes the version when it returns\n";
  }
  if (!is_so(plan, "/ok"))
    return out + "an apply would be refused\n";
  return out + fmt::format("do it: cafctl config apply {} --cluster{} \\\n           --hash {}\n", arguments,
                           index == 0 ? "" : fmt::format(" --index {}", index), text_at(plan, "/hash"));
}

std::string cluster_refusals_text(const value& plan) {
  nodes_by_line reasons;
  for (const value& node : list_at(plan, "/nodes"))
    if (text_at(node, "/answer") == "nack")
      reasons[text_at(node, "/reason")].insert(text_at(node, "/node"));
  std::string out;
  for (const auto& [reason, nodes] : reasons)
    out += fmt::format("{}NACK from {}: {}", out.empty() ? "" : "; ", fmt::join(nodes, ", "), reason);
  return out;
}

std::string settings_plan_text(const value& plan, const look& how) {
  std::vector<const value*> plans;
  for (const value& node : list_at(plan, "/nodes"))
    if (text_at(node, "/plan/node") != "-")
      plans.push_back(&node.at("plan"));
  if (plans.empty())
    plans.push_back(&plan);
  nodes_by_line lines;
  std::int64_t interrupted = 0;
  for (const value* each : plans) {
    add_differences(*each, lines);
    interrupted += count_at(*each, "/disruption/connections");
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

std::string cluster_report_text(const value& report) {
  const auto& nodes = list_at(report, "/nodes");
  std::string remarks;
  std::size_t running = 0;
  for (const value& node : nodes) {
    running += static_cast<std::size_t>(text_at(node, "/state") != "away" &&
                                        count_at(node, "/version") == count_at(report, "/version"));
    if (const auto remark = node_remark(node); !remark.empty())
      remarks += fmt::format("{} ({}): {}\n", text_at(node, "/node"), text_at(node, "/state"), remark);
  }
  if (text_at(report, "/result") == "unchanged")
    return fmt::format("nothing to do: cluster version {} is this\n{}", text_at(report, "/version"), remarks);
  return fmt::format("cluster version {} runs on {} of {} nodes after {}\n{}", text_at(report, "/version"), running,
                     nodes.size(), micro_text(count_at(report, "/took_us")), remarks);
}

} // namespace cafnode::ctl
