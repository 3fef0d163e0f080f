#include "chaos/stage/node_window.hpp"

#include "chaos/plan/world_plan.hpp"

#include <boost/json.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

namespace cafnode::chaos {

namespace json = boost::json;

namespace {

constexpr std::chrono::seconds patience{1};
constexpr std::size_t pages_max = 64;

observe::field field_of(const json::key_value_pair& from) {
  const std::string_view key = from.key();
  const auto& value = from.value();
  if (value.is_string())
    return observe::kv(key, std::string_view{value.get_string()});
  if (value.is_bool())
    return observe::kv(key, value.get_bool());
  return observe::kv(key, value.is_int64() ? value.get_int64() : 0);
}

told_event event_of(const json::value& from, const std::string& node, std::int64_t offset_us) {
  told_event told;
  told.at_us = number_in(from, "steady_ns") / 1000 - offset_us;
  told.node = node;
  told.what.seq = static_cast<std::uint64_t>(number_in(from, "seq"));
  told.what.kind = text_in(from, "kind");
  told.what.subject = text_in(from, "subject");
  told.what.cause = text_in(from, "cause");
  told.what.correlation = text_in(from, "corr");
  if (const auto* fields = from.get_object().if_contains("fields"); fields != nullptr && fields->is_object())
    for (const auto& one : fields->get_object())
      told.what.fields.push_back(field_of(one));
  return told;
}

/// Of nodes, of pools, and of the sessions of those; not of supervisors.
bool concerns_cluster(const json::value& event) {
  const auto kind = text_in(event, "kind");
  return kind == "node_changed" || kind == "role_changed" ||
         (text_in(event, "subject").find(pool_name) != std::string::npos && !kind.starts_with("supervisor_") &&
          (!event.get_object().contains("fields") || text_in(event.at("fields"), "child").empty()));
}

/// Every row of a list that comes in pages.
json::array all_pages(const json_caller& api, const std::string& path, std::string_view list) {
  json::array rows;
  std::string after;
  for (std::size_t page = 0; page < pages_max; ++page) {
    const auto answer =
        api.call("GET", fmt::format("{}{}limit=10000{}{}", path, path.find('?') == path.npos ? "?" : "&",
                                    after.empty() ? "" : "&after=", after));
    if (!answer)
      break;
    for (const auto& row : list_in(answer.value(), list))
      rows.push_back(row);
    after = text_in(answer.value(), "next");
    if (after.empty())
      break;
  }
  return rows;
}

} // namespace

node_window::node_window(std::string address, std::int64_t offset_us, bool is_neighbour)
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

void node_window::skip_past() {
  if (const auto latest = api_.call("GET", "/api/v1/events?limit=1"))
    since_ = static_cast<std::uint64_t>(number_in(latest.value(), "last_seq"));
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
  for (const auto& row : all_pages(api_, "/api/v1/connections", "connections"))
    into.connections.push_back({text_in(row, "name"), text_in(row, "path"), text_in(row, "phase")});
  for (const auto& row : all_pages(api_, "/api/v1/tree", "rows"))
    into.actors.push_back({text_in(row, "path"), text_in(row, "state")});
}

/// Prometheus' text: "name{labels} value".
void node_window::look_at_metrics(sight& into, std::int64_t now_us) const {
  if (now_us < alone_until_us_)
    return;
  const auto answered = api_.text("GET", "/metrics");
  const auto answer = answered ? answered.value() : std::string{};
  for (std::size_t begin = 0; begin < answer.size();) {
    const auto end = std::min(answer.find('\n', begin), answer.size());
    const std::string_view line{answer.data() + begin, end - begin};
    begin = end + 1;
    const auto name = line.substr(0, line.find_first_of("{ "));
    const auto space = line.rfind(' ');
    double value = 0;
    if (!line.starts_with('#') && space != std::string_view::npos &&
        std::from_chars(line.data() + space + 1, line.data() + line.size(), value).ec == std::errc{})
      into.metrics[std::string{name}] += value;
  }
}

std::vector<shown_order> node_window::orders(bool however_old) const {
  std::vector<shown_order> all;
  const auto decimal_in = [](const auto& row, std::string_view key) {
    const auto read = base::decimal::parse(text_in(row, key));
    return read ? read.value() : base::decimal{};
  };
  for (const auto& row : all_pages(api_, fmt::format("/api/v1/orders?attempts=1&all={}", however_old), "orders"))
    for (const auto& each : list_in(row, "attempts")) {
      shown_order shown;
      shown.node = name_;
      shown.connection = text_in(row, "connection");
      shown.label = text_in(each, "label");
      shown.order_id = text_in(each, "order_id");
      shown.in_doubt = each.get_object().at("in_doubt").as_bool();
      shown.is_live = !each.get_object().at("over").as_bool();
      shown.filled = decimal_in(each, "filled");
      shown.state = text_in(each, "state");
      shown.amount = decimal_in(each, "amount");
      shown.price = decimal_in(each, "price");
      all.push_back(std::move(shown));
    }
  return all;
}

} // namespace cafnode::chaos
