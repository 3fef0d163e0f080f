#include "control/dashboard/watched_view.hpp"

#include "control/request_text.hpp"
#include "runtime/exact_json/value.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>
#include <vector>

namespace cafnode::control {

struct view_kind {
  std::string_view name;
  std::string_view path; // ends in '/' if the parameter `name` completes it
  std::string_view list{};
  std::array<std::string_view, 2> key{};
};

namespace {

constexpr std::array view_kinds{
    view_kind{"node", "/api/v1/dashboard/node"},
    view_kind{"history", "/api/v1/dashboard/history"},
    view_kind{"master", "/api/v1/master"},
    view_kind{"failovers", "/api/v1/failovers", "failovers", {"number", "node"}},
    view_kind{"tree", "/api/v1/tree", "rows", {"path"}},
    view_kind{"tree_outline", "/api/v1/dashboard/tree", "rows", {"path"}},
    view_kind{"actor", "/api/v1/tree/show"},
    view_kind{"connections", "/api/v1/connections", "connections", {"name"}},
    view_kind{"pools", "/api/v1/pools", "pools", {"name"}},
    view_kind{"egress", "/api/v1/egress", "proxies", {"exchange", "id"}},
    view_kind{"orders", "/api/v1/orders", "orders", {"connection", "number"}},
    view_kind{"order", "/api/v1/orders/"},
    view_kind{"fills", "/api/v1/fills", "fills", {"number"}},
    view_kind{"positions", "/api/v1/positions", "positions", {"account", "instrument"}},
    view_kind{"accounts", "/api/v1/accounts"},
    view_kind{"instrument", "/api/v1/instruments/"},
    view_kind{"events", "/api/v1/events", "events"},
    view_kind{"event_kinds", "/api/v1/events/kinds"},
    view_kind{"config", "/api/v1/config"},
    view_kind{"config_history", "/api/v1/config/history", "versions", {"version"}},
    view_kind{"config_version", "/api/v1/config/version"},
    view_kind{"config_diff", "/api/v1/config/diff"},
    view_kind{"cluster_config", "/api/v1/cluster/config"},
    view_kind{"cluster_config_history", "/api/v1/cluster/config/history", "versions", {"version"}},
    view_kind{"cluster_config_version", "/api/v1/cluster/config/version"},
    view_kind{"cluster_config_diff", "/api/v1/cluster/config/diff"},
    view_kind{"programs", "/api/v1/programs", "programs", {"name"}},
    view_kind{"strategies", "/api/v1/strategies"},
    view_kind{"gateway", "/api/v1/gateway"},
    view_kind{"chaos_runs", "/api/v1/chaos/runs", "runs", {"id"}},
};

api_fault no_such_view(std::string_view name) {
  std::vector<std::string_view> names{"dashboard"};
  for (const auto& each : view_kinds)
    names.push_back(each.name);
  return bad_request(fmt::format("there is no view '{}'", shown(name)),
                     fmt::format("the views are {}", fmt::join(names, ", ")));
}

std::string row_key(const view_kind& kind, const exact_json::value& row) {
  std::string key;
  for (const auto field : kind.key)
    if (const auto& part = row[field]; !part.is_null())
      key += (key.empty() ? "" : "/") + (part.is_string() ? part.text : part.written());
  return key;
}

exact_json::value error_head(const exact_json::value& body) {
  constexpr std::string_view unreadable = R"({"code":"bad_answer","message":"the response cannot be read"})";
  exact_json::value head;
  head.set("error", body["error"].is_object() ? body["error"] : exact_json::parse_or_null(unreadable));
  return head;
}

} // namespace

watched_view::watched_view(const view_kind& kind, view_request wanted, std::uint64_t limit)
    : kind_{&kind}, wanted_{std::move(wanted)}, limit_{limit} {}

base::result<watched_view, api_fault> watched_view::open(view_request wanted) {
  const auto* kind = std::ranges::find(view_kinds, wanted.view, &view_kind::name);
  if (kind == view_kinds.end())
    return base::failure{no_such_view(wanted.view)};
  std::uint64_t limit = rows_default;
  if (const auto given = wanted.query.extract("limit")) {
    const auto& digits = given.mapped();
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), limit);
    if (error != std::errc{} || end != digits.data() + digits.size() || limit == 0 || limit > rows_max)
      return base::failure{bad_request(fmt::format("limit is not a number from 1 to {}", rows_max))};
  }
  if (wanted.query.contains("follow") || wanted.query.contains("since"))
    return base::failure{bad_request("a view follows its route by itself, and takes neither follow nor since")};
  if (kind->path.ends_with('/') && wanted.query["name"].empty())
    return base::failure{bad_request("this view needs the parameter name")};
  return watched_view{*kind, std::move(wanted), limit};
}

net::http_request watched_view::next_request() const {
  net::http_request request;
  request.path = kind_->path;
  request.query.assign(wanted_.query.begin(), wanted_.query.end());
  if (request.path.ends_with('/'))
    request.path += wanted_.query.at("name");
  request.query.emplace_back("limit", std::to_string(limit_));
  if (events_read_ != 0)
    request.query.emplace_back("since", std::to_string(events_read_));
  return request;
}

void watched_view::absorb(const net::http_response& response, base::wall_time now) {
  head_ = exact_json::parse_or_null(response.body);
  std::optional<state_table::rows> rows{std::in_place};
  if (response.status != 200 || !head_.is_object()) {
    head_ = error_head(head_);
    events_read_ = 0;
  } else if (kind_->name == "events") {
    rows = take_events();
  } else if (!kind_->list.empty()) {
    rows = take_list();
  }
  if (!rows)
    return;
  (*rows)["#"] = head_.written();
  (*rows)["#at"] = std::to_string(base::to_unix_ms(now));
  table_.replace(std::move(*rows));
}

state_table::rows watched_view::take_list() {
  state_table::rows rows;
  exact_json::value order{exact_json::value::kind::array};
  for (auto listed = head_.take(kind_->list); auto& entry : listed.items) {
    entry.take("in_state_ms"); // they would change every row at every read; `since` says the same
    entry.take("in_phase_ms");
    const auto key = row_key(*kind_, entry);
    if (rows.emplace(key, entry.written()).second)
      order.items.push_back(exact_json::value::of_string(key));
  }
  head_.set("order", std::move(order));
  return rows;
}

/// Only what is new is read. None: more has happened than one response holds, or the node has restarted. The next
/// request then reads the latest events anew, so the table never has a gap.
std::optional<state_table::rows> watched_view::take_events() {
  const auto fresh = head_["events"].list();
  const auto last = head_["last_seq"].integer();
  const auto before = std::exchange(events_read_, last);
  if (before != 0 && (fresh.size() >= limit_ || last < before || head_["gap"].is_true())) {
    events_read_ = 0;
    return std::nullopt;
  }
  if (before == 0)
    events_.clear();
  for (const auto& each : fresh)
    events_[each["seq"].integer()] = each.written();
  while (events_.size() > limit_)
    events_.erase(events_.begin());
  head_ = {};
  head_.set("last_seq", exact_json::value::of_integer(last));
  state_table::rows rows;
  for (const auto& [number, json] : events_)
    rows.emplace(std::to_string(number), json);
  return rows;
}

} // namespace cafnode::control
