#include "apps/ctl/node_views.hpp"

#include "apps/ctl/master_views.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <set>

namespace cafnode::ctl {

namespace {

tint tint_of(const std::string& state) {
  if (state == "up")
    return tint::good;
  return state == "down" ? tint::bad : state == "left" ? tint::dim : tint::warn;
}

std::string way_text(const value& from) {
  const auto us = count_at(from, "/round_trip_us");
  return us == 0 ? "-" : micro_text(us);
}

std::string percent_text(const value& from, std::string_view pointer) {
  return fmt::format("{:.1f} %", static_cast<double>(count_at(from, pointer)) / 10);
}

/// Who says that the node is well, of those who can be asked.
std::string seen_text(const value& node) {
  std::size_t alive = 0;
  const auto& all = list_at(node, "/seen_by");
  for (const value& each : all)
    alive += text_at(each, "/how") == "alive" ? 1 : 0;
  return all.empty() ? "-" : fmt::format("{}/{}", alive, all.size());
}

/// What such a node has said of itself and the others is of now, also where only others hear it.
bool is_fresh(const value& node) {
  const auto state = text_at(node, "/state");
  const auto hears_it = [](const value& by) { return text_at(by, "/how") == "alive"; };
  return state == "up" || state == "draining" ||
         (state == "unreachable" && std::ranges::any_of(list_at(node, "/seen_by"), hears_it));
}

std::string sight_text(const value& seen) {
  const auto word = text_at(seen, "/how");
  return word == "cut_off" ? "cut off" : word;
}

std::string fact_line(std::string_view title, const std::string& text) {
  return fmt::format("{:<14}{}\n", title, text);
}

std::string time_at(const value& from, std::string_view pointer) {
  return micro_text(count_at(from, pointer));
}

std::string exchanges_text(const value& node) {
  std::string out;
  for (const value& each : list_at(node, "/health/exchanges"))
    out += fact_line("latency", way_text(each) + " to " + text_at(each, "/name") + " and back");
  return out;
}

std::string health_text(const value& node) {
  std::string out =
      fact_line("connections", fmt::format("{} total, {} live, {} failed", text_at(node, "/health/connections"),
                                           text_at(node, "/health/live"), text_at(node, "/health/failed")));
  out += fact_line("heartbeats",
                   fmt::format("of exchanges answered in: mean {}, p99 {}", time_at(node, "/health/answer_mean_us"),
                               time_at(node, "/health/answer_p99_us")));
  out += fact_line("cpu", percent_text(node, "/health/cpu_permille") + " of a core");
  out += fact_line("memory", percent_text(node, "/health/memory_permille") + " of its machine's");
  out += fact_line("disk", percent_text(node, "/health/disk_permille"));
  out += fact_line("clock error", text_at(node, "/health/clock_error_us") == "-"
                                      ? "not known: nothing sets its clock"
                                      : time_at(node, "/health/clock_error_us") + " at most");
  out += fact_line("lateness", time_at(node, "/health/lateness_us") + " at worst, of its own heartbeats");
  out += exchanges_text(node);
  for (const value& each : list_at(node, "/sees"))
    if (text_at(each, "/how") == "alive")
      out += fact_line("latency", way_text(each) + " to " + text_at(each, "/node") + " and back");
  return out;
}

/// How the node that is asked hears this one.
std::string link_text(const value& node) {
  if (text_at(node, "/link/heartbeats_by") == "-")
    return {};
  auto out =
      fact_line("detection", fmt::format("suspect after {} without a heartbeat, over {}",
                                         time_at(node, "/link/detection_us"), text_at(node, "/link/heartbeats_by")));
  if (const auto ahead = count_at(node, "/link/clock_ahead_us"); ahead != 0)
    out += fact_line("clock", fmt::format("about {} {} this node's", micro_text(std::abs(ahead)),
                                          ahead > 0 ? "ahead of" : "behind"));
  return out;
}

std::string detector_text(const value& nodes) {
  return fact_line("detection",
                   fmt::format("this host can keep {}; real-time scheduling {}, locked memory {}",
                               time_at(nodes, "/heartbeats/detection_us"), text_at(nodes, "/heartbeats/real_time"),
                               text_at(nodes, "/heartbeats/locked_memory"))) +
         fact_line("false alarms", fmt::format("{} in the last hour; {} in all, for {}, the longest {}",
                                               text_at(nodes, "/heartbeats/false_alarms/last_hour"),
                                               text_at(nodes, "/heartbeats/false_alarms/count"),
                                               time_at(nodes, "/heartbeats/false_alarms/total_us"),
                                               time_at(nodes, "/heartbeats/false_alarms/longest_us")));
}

cell matrix_cell(const value& from, const std::string& to) {
  for (const value& each : list_at(from, "/sees"))
    if (text_at(each, "/node") == to && is_fresh(from))
      return text_at(each, "/how") == "alive" ? cell{way_text(each), tint::good} : cell{sight_text(each), tint::warn};
  return {text_at(from, "/name") == to ? "-" : "?", tint::dim};
}

cell exchange_cell(const value& from, const std::string& exchange) {
  for (const value& each : list_at(from, "/health/exchanges"))
    if (text_at(each, "/name") == exchange && is_fresh(from))
      return {way_text(each), tint::good};
  return {"?", tint::dim};
}

/// Empty while no node has measured any.
std::string exchange_matrix_text(const value& nodes, const look& how) {
  std::set<std::string> exchanges;
  for (const value& node : list_at(nodes, "/nodes"))
    for (const value& each : list_at(node, "/health/exchanges"))
      exchanges.insert(text_at(each, "/name"));
  std::vector<column> columns{{"FROM \\ EXCHANGE"}};
  for (const auto& name : exchanges)
    columns.push_back({name, align::right, essential - 1});
  table rows{std::move(columns)};
  for (const value& from : list_at(nodes, "/nodes")) {
    std::vector<cell> row{{text_at(from, "/name"), tint::bold}};
    for (const auto& name : exchanges)
      row.push_back(exchange_cell(from, name));
    rows.add(std::move(row));
  }
  return exchanges.empty() ? "" : "\n" + rows.text(how);
}

/// What an operator has to do something about.
std::string trouble_text(const value& nodes, const look& how) {
  std::string out;
  if (is_so(nodes, "/insecure"))
    out += tinted("INSECURE: no certificates (--insecure-dev); every user of this machine can join", tint::bad, how) +
           "\n";
  for (const value& each : list_at(nodes, "/nodes"))
    if (text_at(each, "/link/heartbeats_by") == "tcp" && is_fresh(each))
      out +=
          tinted(text_at(each, "/name") + ": its datagrams do not come, so its end is noticed later; let UDP through",
                 tint::warn, how) +
          "\n";
  if (const auto trouble = text_at(nodes, "/trouble"); trouble != "-")
    out += tinted(trouble, tint::bad, how) + "\n";
  for (const value& each : list_at(nodes, "/unreached"))
    out += tinted(fmt::format("{}: {}", text_at(each, "/address"), text_at(each, "/why")), tint::warn, how) + "\n";
  return out;
}

/// On etcd no node votes.
std::string suffrage_text(const value& nodes, const value& node) {
  return text_at(nodes, "/backend") == "etcd" ? "member" : text_at(node, "/suffrage");
}

} // namespace

std::string nodes_text(const value& nodes, const look& how) {
  table rows{{{"NODE"},
              {"REGION"},
              {"STATE"},
              {"ROLE"},
              {"EPOCH", align::right, 95},
              {"SEAT", align::left, 65},
              {"FOR", align::right, 80},
              {"ROUND TRIP", align::right, 70},
              {"SEEN BY", align::right, 60},
              {"LIVE", align::right, 90},
              {"CPU", align::right, 40},
              {"MEMORY", align::right, 30},
              {"ADDRESS", align::left, 20}}};
  for (const value& each : list_at(nodes, "/nodes")) {
    const auto state = text_at(each, "/state");
    const bool is_self = is_so(each, "/self");
    const auto of_now = [&each](const std::string& text) { return is_fresh(each) ? text : "-"; };
    rows.add({{text_at(each, "/name"), tint::bold},
              {text_at(each, "/region")},
              {state, tint_of(state)},
              {of_now(text_at(each, "/role")), role_tint(text_at(each, "/role"))},
              {text_at(each, "/epoch")},
              {suffrage_text(nodes, each)},
              {is_self ? "-" : span_text(count_at(each, "/state_ms"))},
              {is_self                                ? "this node"
               : state == "up" || state == "draining" ? way_text(each)
                                                      : "-"},
              {seen_text(each)},
              {of_now(text_at(each, "/health/live")) + "/" + text_at(each, "/health/connections")},
              {of_now(percent_text(each, "/health/cpu_permille"))},
              {of_now(percent_text(each, "/health/memory_permille"))},
              {text_at(each, "/address")}});
  }
  return rows.text(how) + trouble_text(nodes, how);
}

std::string node_text(const value& nodes, const std::string& name, const look& how) {
  for (const value& each : list_at(nodes, "/nodes")) {
    if (text_at(each, "/name") != name)
      continue;
    const auto state = text_at(each, "/state");
    const bool is_self = is_so(each, "/self");
    std::string out = fmt::format("{} in {}, {}{}\n", tinted(name, tint::bold, how), text_at(each, "/region"),
                                  tinted(state, tint_of(state), how),
                                  is_self ? "" : " for " + span_text(count_at(each, "/state_ms")));
    if (!is_so(nodes, "/clustered"))
      return out + "it is in no cluster\n" + exchanges_text(each);
    for (const value& by : list_at(each, "/seen_by"))
      out += fact_line("seen by", text_at(by, "/node") + " as " + sight_text(by));
    out += fact_line("role", text_at(each, "/role") == "-"
                                 ? "none: it has no seat in a log"
                                 : fmt::format("{} in epoch {}, {}", text_at(each, "/role"), text_at(each, "/epoch"),
                                               suffrage_text(nodes, each)));
    out += fact_line("address", text_at(each, "/address"));
    out += fact_line("version", text_at(each, "/version") + ", incarnation " + text_at(each, "/incarnation"));
    out += is_self ? detector_text(nodes) : link_text(each);
    return out + (is_fresh(each) ? "" : "what it has said last:\n") + health_text(each) + trouble_text(nodes, how);
  }
  return fmt::format("no node has the name {}\n", printable(name));
}

std::string links_text(const value& nodes, const look& how) {
  table rows{{{"FROM"}, {"TO"}, {"HOW"}, {"ROUND TRIP", align::right}}};
  for (const value& from : list_at(nodes, "/nodes")) {
    if (!is_fresh(from))
      continue;
    for (const value& to : list_at(from, "/sees")) {
      const auto seen = text_at(to, "/how");
      rows.add({{text_at(from, "/name"), tint::bold},
                {text_at(to, "/node")},
                {sight_text(to), seen == "alive" ? tint::good : tint::warn},
                {way_text(to)}});
    }
  }
  return rows.text(how) + trouble_text(nodes, how);
}

std::string matrix_text(const value& nodes, const look& how) {
  const auto& all = list_at(nodes, "/nodes");
  std::vector<column> columns{{"FROM \\ TO"}};
  for (const value& each : all)
    columns.push_back({text_at(each, "/name"), align::right, essential - 1});
  table rows{std::move(columns)};
  for (const value& from : all) {
    std::vector<cell> row{{text_at(from, "/name"), tint::bold}};
    for (const value& to : all)
      row.push_back(matrix_cell(from, text_at(to, "/name")));
    rows.add(std::move(row));
  }
  return rows.text(how) + exchange_matrix_text(nodes, how) + trouble_text(nodes, how);
}

} // namespace cafnode::ctl
