#include "apps/ctl/egress_outcomes.hpp"

#include "control/generated/received.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>

namespace cafnode::ctl {

namespace {

constexpr std::array<const char*, 4> check_result_names{"passed", "failed", "pending", "skipped"};
constexpr std::array check_result_tints{tint::good, tint::bad, tint::warn, tint::dim};

std::string route_key(received<api::proxy> proxy) {
  return text_of(proxy.exchange()) + "/" + text_of(proxy.id());
}

std::pair<check_result, std::string> judge_check(received<api::proxy> proxy, received<api::proxy> before) {
  const auto state = text_of(proxy.state());
  const auto cause = text_of(proxy.cause());
  if (!is_given(proxy.exchange()))
    return {check_result::skipped, "nothing on this node uses group " + text_of(proxy.group())};
  if (state == "removed")
    return {check_result::skipped, "it is no longer configured"};
  if (proxy.check_due().get())
    return {check_result::pending, "no result yet"};
  if (state == "banned" || state == "refused")
    return {check_result::failed, fmt::format("its address is {}: {}", state, cause)};
  if (proxy.failures().get() > before.failures().get())
    return {check_result::failed, cause};
  if (const auto refused = proxy.logins_refused(); !refused.empty())
    return {check_result::failed, fmt::format("the key of {} is refused through it", refused.front())};
  if (proxy.checks().get() == before.checks().get() && proxy.sockets().get() >= proxy.sockets_max().get())
    return {check_result::skipped, "not dialed: its address has no free socket; it is " + state};
  return {check_result::passed,
          "latency " + micro_text(proxy.latency_us().get()) + (state == "ready" ? "" : "; still " + state)};
}

boost::json::value text_or_null(const std::string& text) {
  return text.empty() ? boost::json::value{} : boost::json::value(text);
}

} // namespace

std::vector<proxy_check> check_results(received<api::egress_status> before, received<api::egress_status> now) {
  std::map<std::string, received<api::proxy>> earlier;
  for (const auto proxy : before.proxies())
    earlier[route_key(proxy)] = proxy;
  std::vector<proxy_check> checks;
  for (const auto proxy : now.proxies())
    if (const auto known = earlier.find(route_key(proxy)); known != earlier.end()) {
      auto [result, detail] = judge_check(proxy, known->second);
      const auto exchange = text_of(proxy.exchange());
      checks.push_back({text_of(proxy.id()), exchange == "-" ? "" : exchange, result, std::move(detail)});
    }
  return checks;
}

std::string checks_text(const std::vector<proxy_check>& checks, const look& how) {
  table rows{{{"PROXY"}, {"EXCHANGE"}, {"CHECK"}, {"DETAIL", align::left, essential, 40}}};
  for (const auto& check : checks) {
    const auto result = static_cast<std::size_t>(check.result);
    rows.add({{check.id, tint::bold},
              {check.exchange.empty() ? "-" : check.exchange},
              {check_result_names.at(result), check_result_tints.at(result)},
              {check.detail}});
  }
  return checks.empty() ? "there is no proxy to check\n" : rows.text(how);
}

boost::json::value checks_json(const std::vector<proxy_check>& checks) {
  boost::json::array rows;
  for (const auto& check : checks)
    rows.push_back(boost::json::object{{"id", check.id},
                                       {"exchange", check.exchange},
                                       {"result", check_result_names.at(static_cast<std::size_t>(check.result))},
                                       {"detail", check.detail}});
  return rows;
}

std::vector<proxy_move> proxy_moves(received<api::egress_status> before, received<api::egress_status> now,
                                    const std::string& target, const std::string& node) {
  std::map<std::string, std::vector<std::string>> places; // two while a connection is being replaced
  std::set<std::string> waiting;
  for (const auto proxy : now.proxies()) {
    for (const auto connection : proxy.connections())
      places[text_of(connection)].push_back(text_of(proxy.id()));
    for (const auto connection : proxy.waiting_for_orders())
      waiting.insert(text_of(connection));
  }
  const auto proxies = before.proxies();
  const bool is_proxy = std::ranges::any_of(proxies, [&target](auto proxy) { return text_of(proxy.id()) == target; });
  std::vector<proxy_move> moves;
  for (const auto proxy : proxies) {
    if (!target.empty() && text_of(is_proxy ? proxy.id() : proxy.group()) != target)
      continue;
    for (const auto connection : proxy.connections()) {
      proxy_move move{node, text_of(connection), text_of(proxy.id()), {}};
      if (const auto& at = places[move.connection]; !at.empty())
        move.to = std::ranges::find(at, move.from) != at.end() ? move.from : at.front();
      move.waits_for_orders = !move.has_left() && waiting.contains(move.connection);
      moves.push_back(std::move(move));
    }
  }
  return moves;
}

std::string moves_text(const std::vector<proxy_move>& moves) {
  std::string out;
  for (const auto& move : moves) {
    out += move.connection + (move.node.empty() ? "" : " on " + move.node);
    if (move.waits_for_orders)
      out += fmt::format(" is still on {}: it waits for its orders with `after_loss: cancel`\n", move.from);
    else if (!move.has_left())
      out += fmt::format(" is still on {}\n", move.from);
    else if (move.to.empty())
      out += fmt::format(" left {} and has no proxy yet\n", move.from);
    else
      out += fmt::format(" moved from {} to {}\n", move.from, move.to);
  }
  return out;
}

boost::json::value moves_json(const std::vector<proxy_move>& moves) {
  boost::json::array rows;
  for (const auto& move : moves)
    rows.push_back(boost::json::object{{"node", text_or_null(move.node)},
                                       {"connection", move.connection},
                                       {"from", move.from},
                                       {"to", text_or_null(move.to)},
                                       {"waits_for_orders", move.waits_for_orders}});
  return rows;
}

} // namespace cafnode::ctl
