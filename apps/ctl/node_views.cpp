#include "apps/ctl/node_views.hpp"

#include "apps/ctl/master_views.hpp"
#include "control/generated/received.hpp"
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

std::string way_text(received<api::integer> round_trip_us) {
  return round_trip_us.get() == 0 ? "-" : micro_text(round_trip_us.get());
}

std::string percent_text(received<api::integer> permille) {
  return fmt::format("{:.1f} %", static_cast<double>(permille.get()) / 10);
}

/// Who says that the node is well, of those who can be asked.
std::string seen_text(received<api::cluster_member> node) {
  std::size_t alive = 0;
  const auto all = node.seen_by();
  for (const auto each : all)
    alive += each.how() == "alive" ? 1 : 0;
  return all.empty() ? "-" : fmt::format("{}/{}", alive, all.size());
}

/// What such a node has said of itself and the others is of now, also where only others hear it.
bool is_fresh(received<api::cluster_member> node) {
  const auto state = text_of(node.state());
  const auto hears_it = [](auto by) { return by.how() == "alive"; };
  return state == "up" || state == "draining" ||
         (state == "unreachable" && std::ranges::any_of(node.seen_by(), hears_it));
}

std::string sight_text(received<api::text> how) {
  return how == "cut_off" ? "cut off" : text_of(how);
}

std::string fact_line(std::string_view title, const std::string& text) {
  return fmt::format("{:<14}{}\n", title, text);
}

std::string exchanges_text(received<api::cluster_member> node) {
  std::string out;
  for (const auto each : node.health().exchanges())
    out += fact_line("latency", way_text(each.round_trip_us()) + " to " + text_of(each.name()) + " and back");
  return out;
}

std::string health_text(received<api::cluster_member> node) {
  std::string out = fact_line("connections", fmt::format("{} total, {} live, {} failed", node.health().connections(),
                                                         node.health().live(), node.health().failed()));
  out += fact_line("heartbeats", fmt::format("time to answer the exchanges: mean {}, p99 {}",
                                             micro_text(node.health().answer_mean_us().get()),
                                             micro_text(node.health().answer_p99_us().get())));
  out += fact_line("cpu", percent_text(node.health().cpu_permille()) + " of a core");
  out += fact_line("memory", percent_text(node.health().memory_permille()) + " of its machine's");
  out += fact_line("disk", percent_text(node.health().disk_permille()));
  out += fact_line("clock error", !is_given(node.health().clock_error_us())
                                      ? "not known: nothing sets its clock"
                                      : micro_text(node.health().clock_error_us().get()) + " at most");
  out += fact_line("lateness", micro_text(node.health().lateness_us().get()) + " at worst, of its own heartbeats");
  out += exchanges_text(node);
  for (const auto each : node.sees())
    if (each.how() == "alive")
      out += fact_line("latency", way_text(each.round_trip_us()) + " to " + text_of(each.node()) + " and back");
  return out;
}

/// How the node that is asked hears this one.
std::string link_text(received<api::cluster_member> node) {
  if (!is_given(node.link().heartbeats_by()))
    return {};
  auto out =
      fact_line("detection", fmt::format("suspect after {} without a heartbeat, over {}",
                                         micro_text(node.link().detection_us().get()), node.link().heartbeats_by()));
  if (const auto ahead = node.link().clock_ahead_us().get(); ahead != 0)
    out += fact_line("clock", fmt::format("about {} {} this node's", micro_text(std::abs(ahead)),
                                          ahead > 0 ? "ahead of" : "behind"));
  return out;
}

std::string detector_text(received<api::node_list> nodes) {
  return fact_line("detection", fmt::format("this host can keep {}; real-time scheduling {}, locked memory {}",
                                            micro_text(nodes.heartbeats().detection_us().get()),
                                            nodes.heartbeats().real_time(), nodes.heartbeats().locked_memory())) +
         fact_line("false alarms",
                   fmt::format("{} in the last hour; {} in all, for {}, the longest {}",
                               nodes.heartbeats().false_alarms().last_hour(), nodes.heartbeats().false_alarms().count(),
                               micro_text(nodes.heartbeats().false_alarms().total_us().get()),
                               micro_text(nodes.heartbeats().false_alarms().longest_us().get())));
}

cell matrix_cell(received<api::cluster_member> from, const std::string& to) {
  for (const auto each : from.sees())
    if (text_of(each.node()) == to && is_fresh(from))
      return each.how() == "alive" ? cell{way_text(each.round_trip_us()), tint::good}
                                   : cell{sight_text(each.how()), tint::warn};
  return {text_of(from.name()) == to ? "-" : "?", tint::dim};
}

cell exchange_cell(received<api::cluster_member> from, const std::string& exchange) {
  for (const auto each : from.health().exchanges())
    if (text_of(each.name()) == exchange && is_fresh(from))
      return {way_text(each.round_trip_us()), tint::good};
  return {"?", tint::dim};
}

/// Empty while no node has measured any.
std::string exchange_matrix_text(received<api::node_list> nodes, const look& how) {
  std::set<std::string> exchanges;
  for (const auto node : nodes.nodes())
    for (const auto each : node.health().exchanges())
      exchanges.insert(text_of(each.name()));
  std::vector<column> columns{{"FROM \\ EXCHANGE"}};
  for (const auto& name : exchanges)
    columns.push_back({name, align::right, essential - 1});
  table rows{std::move(columns)};
  for (const auto from : nodes.nodes()) {
    std::vector<cell> row{{text_of(from.name()), tint::bold}};
    for (const auto& name : exchanges)
      row.push_back(exchange_cell(from, name));
    rows.add(std::move(row));
  }
  return exchanges.empty() ? "" : "\n" + rows.text(how);
}

/// What an operator has to do something about.
std::string trouble_text(received<api::node_list> nodes, const look& how) {
  std::string out;
  if (nodes.insecure().get())
    out += tinted("INSECURE: no certificates (--insecure-dev); every user of this machine can join", tint::bad, how) +
           "\n";
  for (const auto each : nodes.nodes())
    if (each.link().heartbeats_by() == "tcp" && is_fresh(each))
      out +=
          tinted(text_of(each.name()) +
                     ": its UDP heartbeats do not arrive, so its failure would be noticed later; open the port for UDP",
                 tint::warn, how) +
          "\n";
  if (const auto trouble = text_of(nodes.trouble()); trouble != "-")
    out += tinted(trouble, tint::bad, how) + "\n";
  for (const auto each : nodes.unreached())
    out += tinted(fmt::format("{}: {}", each.address(), each.why()), tint::warn, how) + "\n";
  return out;
}

/// Only a cluster measures the other columns.
std::string lone_node_text(received<api::cluster_member> node, const look& how) {
  table rows{{{"NODE"}, {"REGION"}, {"STATE"}}};
  const auto state = text_of(node.state());
  rows.add({{text_of(node.name()), tint::bold}, {text_of(node.region())}, {state, tint_of(state)}});
  return rows.text(how) + "this node is in no cluster; `cafctl status` shows its connections\n";
}

/// On etcd no node votes.
std::string suffrage_text(received<api::node_list> nodes, received<api::cluster_member> node) {
  return nodes.backend() == "etcd" ? "member" : text_of(node.suffrage());
}

} // namespace

std::string nodes_text(received<api::node_list> nodes, const look& how) {
  if (nodes.clustered().is_false())
    return lone_node_text(nodes.nodes().front(), how);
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
  for (const auto each : nodes.nodes()) {
    const auto state = text_of(each.state());
    const bool is_self = each.self().get();
    const auto of_now = [&each](const std::string& text) { return is_fresh(each) ? text : "-"; };
    rows.add({{text_of(each.name()), tint::bold},
              {text_of(each.region())},
              {state, tint_of(state)},
              {of_now(text_of(each.role())), role_tint(text_of(each.role()))},
              {text_of(each.epoch())},
              {suffrage_text(nodes, each)},
              {is_self ? "-" : span_text(each.state_ms().get())},
              {is_self                                ? "this node"
               : state == "up" || state == "draining" ? way_text(each.round_trip_us())
                                                      : "-"},
              {seen_text(each)},
              {of_now(text_of(each.health().live())) + "/" + text_of(each.health().connections())},
              {of_now(percent_text(each.health().cpu_permille()))},
              {of_now(percent_text(each.health().memory_permille()))},
              {text_of(each.address())}});
  }
  return rows.text(how) + trouble_text(nodes, how);
}

std::string node_text(received<api::node_list> nodes, const std::string& name, const look& how) {
  for (const auto each : nodes.nodes()) {
    if (text_of(each.name()) != name)
      continue;
    const auto state = text_of(each.state());
    const bool is_self = each.self().get();
    std::string out =
        fmt::format("{} in {}, {}{}\n", tinted(name, tint::bold, how), each.region(),
                    tinted(state, tint_of(state), how), is_self ? "" : " for " + span_text(each.state_ms().get()));
    if (!nodes.clustered().get())
      return out + "it is in no cluster\n" + exchanges_text(each);
    for (const auto by : each.seen_by())
      out += fact_line("seen by", text_of(by.node()) + " as " + sight_text(by.how()));
    out += fact_line("role", !is_given(each.role()) ? "none: it is neither a voter nor a learner"
                                                    : fmt::format("{} in epoch {}, {}", each.role(), each.epoch(),
                                                                  suffrage_text(nodes, each)));
    out += fact_line("address", text_of(each.address()));
    out += fact_line("version", text_of(each.version()) + ", incarnation " + text_of(each.incarnation()));
    out += is_self ? detector_text(nodes) : link_text(each);
    return out + (is_fresh(each) ? "" : "its last report:\n") + health_text(each) + trouble_text(nodes, how);
  }
  return fmt::format("no node has the name {}\n", printable(name));
}

std::string links_text(received<api::node_list> nodes, const look& how) {
  table rows{{{"FROM"}, {"TO"}, {"HOW"}, {"ROUND TRIP", align::right}}};
  for (const auto from : nodes.nodes()) {
    if (!is_fresh(from))
      continue;
    for (const auto to : from.sees()) {
      const auto seen = text_of(to.how());
      rows.add({{text_of(from.name()), tint::bold},
                {text_of(to.node())},
                {sight_text(to.how()), seen == "alive" ? tint::good : tint::warn},
                {way_text(to.round_trip_us())}});
    }
  }
  return rows.text(how) + trouble_text(nodes, how);
}

std::string matrix_text(received<api::node_list> nodes, const look& how) {
  const auto all = nodes.nodes();
  std::vector<column> columns{{"FROM \\ TO"}};
  for (const auto each : all)
    columns.push_back({text_of(each.name()), align::right, essential - 1});
  table rows{std::move(columns)};
  for (const auto from : all) {
    std::vector<cell> row{{text_of(from.name()), tint::bold}};
    for (const auto to : all)
      row.push_back(matrix_cell(from, text_of(to.name())));
    rows.add(std::move(row));
  }
  return rows.text(how) + exchange_matrix_text(nodes, how) + trouble_text(nodes, how);
}

} // namespace cafnode::ctl
