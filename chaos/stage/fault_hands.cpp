#include "chaos/stage/fault_hands.hpp"

#include "chaos/stage/machine_time.hpp"
#include "conf/settings.hpp"

#include <boost/json.hpp>
#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

namespace json = boost::json;

namespace {

constexpr std::string_view faults_path = "/api/v1/chaos/faults";
constexpr std::chrono::seconds push_patience{40}; // until it is known whether all came back
constexpr int clock_readings = 5;
constexpr int clock_readings_max = 200;        // on a busy machine, until one is quick
constexpr std::int64_t quick_reading_us = 400; // half of it is the error, and an order's answer takes longer

} // namespace

// -- the node ---------------------------------------------------------------------------------------------------------

node_hand::node_hand(api_address address, std::string run) : api_{std::move(address)}, run_{std::move(run)} {}

std::optional<call_failure> node_hand::claim(std::chrono::milliseconds span) const {
  const json::object body{{"run", run_}, {"lease_ms", span.count()}};
  const auto answer = api_.call("POST", "/api/v1/chaos/hold", json::serialize(body));
  return answer ? std::nullopt : std::optional{answer.fault()};
}

base::result<begun_fault, call_failure> node_hand::try_begin(const fault_order& order,
                                                             std::chrono::milliseconds span) const {
  json::object params;
  for (const auto& [name, value] : order.params)
    params[name] = value;
  json::object body{{"run", run_}, {"type", order.type}, {"params", params}, {"lease_ms", span.count()}};
  if (!order.target.empty())
    body["target"] = order.target;
  if (order.lasts.count() > 0)
    body["for_ms"] = order.lasts.count();
  const auto answer = api_.call("POST", std::string{faults_path}, json::serialize(body));
  if (!answer)
    return base::failure{answer.fault()};
  begun_fault begun;
  begun.id = static_cast<std::uint64_t>(number_in(answer.value(), "id"));
  begun.at_us = number_in(answer.value(), "steady_ns") / 1000;
  for (const auto& path : list_in(answer.value(), "targets"))
    begun.hits.emplace_back(path.as_string());
  return begun;
}

std::string node_hand::heal(std::uint64_t fault) const {
  const auto answer = api_.call("DELETE", fmt::format("{}?id={}", faults_path, fault));
  constexpr int not_found = 404; // it was over already
  return answer || answer.fault().status == not_found ? std::string{} : answer.fault().text;
}

void node_hand::let_go() const {
  static_cast<void>(api_.call("DELETE", fmt::format("{}?run={}", faults_path, run_)));
}

std::string node_hand::why_not_settable(const std::string& change) const {
  const auto now = api_.call("GET", "/api/v1/config/version");
  if (!now)
    return now.fault().text;
  const auto changed = conf::set_in_node_text(text_in(now.value(), "text"), change);
  return changed ? std::string{} : changed.fault();
}

void node_hand::push(const std::string& change, const std::string& reason) const {
  auto why = reason;
  std::ranges::replace(why, ' ', '+');
  static_cast<void>(json_caller{api_.address(), push_patience}.call(
      "POST", "/api/v1/config/apply?who=caf-chaos&set=1&why=" + why, change));
}

std::string node_hand::take_back(const std::string& run_id) const {
  const auto target = fmt::format("/api/v1/config/rollback?who=caf-chaos&timeout_ms={}&run={}",
                                  std::chrono::milliseconds{push_patience}.count(), run_id);
  const auto answer = json_caller{api_.address(), push_patience}.call("POST", target);
  return answer ? std::string{} : "the node keeps the changed configuration: " + answer.fault().text;
}

// -- the exchange -----------------------------------------------------------------------------------------------------

std::vector<exchange_lines::line> exchange_lines::all() const {
  std::vector<line> found;
  const auto answer = api_.call("GET", "/connections");
  if (!answer || !answer.value().is_array())
    return found;
  for (const auto& row : answer.value().get_array()) {
    line one{number_in(row, "id"), text_in(row, "account"), number_in(row, "requests"), {}, text_in(row, "peer")};
    for (const auto& channel : list_in(row, "channels"))
      one.channels.emplace_back(channel.as_string());
    found.push_back(std::move(one));
  }
  return found;
}

request_counts exchange_lines::requests() const {
  request_counts counts;
  for (const auto& each : all())
    counts[each.id] = each.requests;
  return counts;
}

request_counts exchange_lines::http_requests() const {
  const auto status = api_.call("GET", "/status");
  return {{0, status ? number_in(status.value(), "http_requests") : 0}};
}

std::vector<std::uint64_t> exchange_lines::break_lines(const std::vector<std::int64_t>& lines,
                                                       const fault_order& order) const {
  std::vector<std::uint64_t> ids;
  for (const auto each : lines) {
    if (order.type == "cut_link") {
      static_cast<void>(strike(each, "close", order.lasts));
      continue;
    }
    for (const std::string_view type : {"mute", "freeze"})
      if (const auto id = strike(each, type, order.lasts))
        ids.push_back(*id);
  }
  return ids;
}

std::optional<std::uint64_t> exchange_lines::strike(std::int64_t id, std::string_view type,
                                                    std::chrono::milliseconds lasts) const {
  json::object body{{"type", type}, {"target", id}, {"run", who_.run}, {"lease_ms", who_.lease.count()}};
  if (type == "close")
    body["params"] = json::object{{"how", "rst"}};
  if (lasts.count() > 0)
    body["for_ms"] = lasts.count();
  const auto answer = api_.call("POST", "/faults", json::serialize(body));
  return answer ? std::optional{static_cast<std::uint64_t>(number_in(answer.value(), "id"))} : std::nullopt;
}

void exchange_lines::renew() const {
  static_cast<void>(api_.call("POST", "/faults/renew", json::serialize(json::object{{"run", who_.run}})));
}

void exchange_lines::let_go() const {
  static_cast<void>(api_.call("DELETE", "/faults?run=" + who_.run));
}

/// The shortest question tells best.
std::optional<exchange_lines::reading> exchange_lines::read_clock() const {
  std::optional<reading> best;
  std::int64_t shortest = 0;
  const auto until_us = machine_us() + log_second; // from another host no reading is quick
  for (int i = 0;
       i < clock_readings || (best && shortest > quick_reading_us && i < clock_readings_max && machine_us() < until_us);
       ++i) {
    const auto asked = machine_us();
    const auto answer = api_.call("GET", "/status");
    const auto took = machine_us() - asked;
    if (answer && (!best || took < shortest)) {
      best = reading{number_in(answer.value(), "t_us"), asked + took / 2};
      shortest = took;
    }
  }
  return best;
}

sim::control_answer exchange_lines::ask(const sim::http_call& call) const {
  const auto answer = api_.call(call.method, call.target, call.body);
  if (answer)
    return {200, answer.value()};
  return {answer.fault().status, json::object{{"error", answer.fault().text}}};
}

} // namespace cafnode::chaos
