#include "chaos/stage/node_window.hpp"

#include "chaos/plan/world_plan.hpp"
#include "chaos/stage/api_rows.hpp"

#include <boost/json.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::chaos {

namespace json = boost::json;

namespace {

constexpr std::chrono::seconds patience{1};

/// Of nodes, of pools, and of the sessions of those; not of supervisors.
bool concerns_cluster(const json::value& event) {
  const auto kind = text_in(event, "kind");
  return kind == "node_changed" || kind == "role_changed" || kind.starts_with("egress_") ||
         kind.starts_with("forecast_") ||
         (text_in(event, "subject").find(pool_name) != std::string::npos && !kind.starts_with("supervisor_") &&
          (!event.get_object().contains("fields") || text_in(event.at("fields"), "child").empty()));
}

} // namespace

node_window::node_window(api_address address, std::int64_t offset_us, bool is_neighbour)
    : api_{std::move(address), patience}, offset_us_{offset_us}, is_neighbour_{is_neighbour} {}

void node_window::note(std::vector<told_event>& into, std::int64_t at_us, std::string kind, std::string cause) const {
  told_event told;
  told.at_us = at_us;
  told.node = name_;
  told.what.kind = std::move(kind);
  told.what.subject = name_;
  told.what.cause = std::move(cause);
  into.push_back(std::move(told));
}

std::vector<told_event> node_window::news(std::int64_t now_us) {
  std::vector<told_event> all;
  if (now_us < alone_until_us_)
    return all;
  if (const auto lost = std::exchange(lost_us_, std::nullopt)) {
    note(all, *lost, "node_down", "it was killed");
    is_up_ = false;
    since_ = 0;
  }
  auto answer = api_.call("GET", fmt::format("/api/v1/events?limit=10000&since={}", since_));
  const bool is_new = answer && static_cast<std::uint64_t>(number_in(answer.value(), "last_seq")) < since_;
  if ((!answer || is_new) && is_up_)
    note(all, now_us, "node_down", answer ? "it has started anew" : answer.fault().text);
  is_up_ = static_cast<bool>(answer);
  if (!answer) {
    since_ = 0;
    return all;
  }
  if (is_new) {
    since_ = 0;
    answer = api_.call("GET", "/api/v1/events?limit=10000&since=0");
    if (!answer)
      return all;
  }
  if (since_ == 0 && has_looked_)
    note(all, now_us, "node_up", "");
  has_looked_ = true;
  for (const auto& one : list_in(answer.value(), "events"))
    if (!is_neighbour_ || concerns_cluster(one))
      all.push_back(event_of(one, name_, offset_us_));
  since_ = std::max<std::uint64_t>(since_, static_cast<std::uint64_t>(number_in(answer.value(), "last_seq")));
  std::ranges::stable_sort(all, {}, &told_event::at_us);
  return all;
}

std::string first_home(const json_caller& api, std::string_view pool) {
  std::optional<std::string> home;
  if (const auto pools = api.call("GET", "/api/v1/pools"))
    for (const auto& row : list_in(pools.value(), "pools"))
      if (text_in(row, "durability") == "direct" && (!home || text_in(row, "name") == pool))
        home = text_in(row, "state") == "unknown" ? std::string{} : text_in(row, "home");
  return home.value_or("");
}

std::string node_window::role(std::int64_t now_us) const {
  if (now_us >= alone_until_us_)
    if (const auto nodes = api_.call("GET", "/api/v1/nodes"))
      for (const auto& row : list_in(nodes.value(), "nodes"))
        if (text_in(row, "name") == name_)
          return text_in(row, "role");
  return {};
}

bool node_window::answers() const {
  return static_cast<bool>(api_.call("GET", "/api/v1/status"));
}

void node_window::look(sight& into, std::int64_t now_us) {
  if (now_us < alone_until_us_)
    return;
  const auto status = api_.call("GET", "/api/v1/status");
  if (!status)
    return;
  const auto& body = status.value().get_object();
  name_ = text_in(body.at("node"), "name");
  into.nodes.push_back(name_);
  into.orders_in_doubt += static_cast<std::size_t>(number_in(body.at("orders"), "in_doubt"));
  if (const auto* chaos = body.if_contains("chaos"))
    into.faults += static_cast<std::size_t>(number_in(*chaos, "faults"));
  if (body.contains("cluster"))
    if (const auto nodes = api_.call("GET", "/api/v1/nodes"))
      for (const auto& row : list_in(nodes.value(), "nodes"))
        into.members.push_back(
            {name_, text_in(row, "name"), text_in(row, "state"), text_in(row, "incarnation"), text_in(row, "role")});
  if (is_neighbour_)
    return;
  for (const auto& row : all_pages(api_, "/api/v1/connections", "connections").rows)
    into.connections.push_back({text_in(row, "name"), text_in(row, "path"), text_in(row, "phase")});
  for (const auto& row : all_pages(api_, "/api/v1/tree", "rows").rows)
    into.actors.push_back({text_in(row, "path"), text_in(row, "state")});
}

void node_window::look_at_metrics(sight& into, std::int64_t now_us) const {
  if (now_us < alone_until_us_)
    return;
  const auto answered = api_.text("GET", "/metrics");
  const auto answer = answered ? answered.value() : std::string{};
  add_metrics(answer, into.metrics);
}

std::vector<shown_order> node_window::orders(bool however_old) const {
  std::vector<shown_order> all;
  for (const auto& row : all_pages(api_, fmt::format("/api/v1/orders?attempts=1&all={}", however_old), "orders").rows)
    add_attempts(row, name_, all);
  return all;
}

} // namespace cafnode::chaos
