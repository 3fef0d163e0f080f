#include "apps/ctl/egress_outcomes.hpp"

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

std::string route_key(const value& proxy) {
  return text_at(proxy, "/exchange") + "/" + text_at(proxy, "/id");
}

std::pair<check_result, std::string> judge_check(const value& proxy, const value& before) {
  const auto state = text_at(proxy, "/state");
  const auto cause = text_at(proxy, "/cause");
  if (text_at(proxy, "/exchange") == "-")
    return {check_result::skipped, "nothing on this node uses group " + text_at(proxy, "/group")};
  if (state == "removed")
    return {check_result::skipped, "it is no longer configured"};
  if (is_so(proxy, "/check_due"))
    return {check_result::pending, "no result yet"};
  if (state == "banned" || state == "refused")
    return {check_result::failed, fmt::format("its address is {}: {}", state, cause)};
  if (count_at(proxy, "/failures") > count_at(before, "/failures"))
    return {check_result::failed, cause};
  if (const auto& refused = list_at(proxy, "/logins_refused"); !refused.empty())
    return {check_result::failed, fmt::format("the key of {} is refused through it", text_at(refused.front(), ""))};
  if (count_at(proxy, "/checks") == count_at(before, "/checks") &&
      count_at(proxy, "/sockets") >= count_at(proxy, "/sockets_max"))
    return {check_result::skipped, "not dialed: its address has no free socket; it is " + state};
  return {check_result::passed,
          "latency " + micro_text(count_at(proxy, "/latency_us")) + (state == "ready" ? "" : "; still " + state)};
}

value text_or_null(const std::string& text) {
  return text.empty() ? value{} : value(text);
}

} // namespace

std::vector<proxy_check> check_results(const value& before, const value& now) {
  std::map<std::string, const value*> earlier;
  for (const value& proxy : list_at(before, "/proxies"))
    earlier[route_key(proxy)] = &proxy;
  std::vector<proxy_check> checks;
  for (const value& proxy : list_at(now, "/proxies"))
    if (const auto known = earlier.find(route_key(proxy)); known != earlier.end()) {
      auto [result, detail] = judge_check(proxy, *known->second);
      const auto exchange = text_at(proxy, "/exchange");
      checks.push_back({text_at(proxy, "/id"), exchange == "-" ? "" : exchange, result, std::move(detail)});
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

value checks_json(const std::vector<proxy_check>& checks) {
  boost::json::array rows;
  for (const auto& check : checks)
    rows.push_back(boost::json::object{{"id", check.id},
                                       {"exchange", check.exchange},
                                       {"result", check_result_names.at(static_cast<std::size_t>(check.result))},
                                       {"detail", check.detail}});
  return rows;
}

std::vector<proxy_move> proxy_moves(const value& before, const value& now, const std::string& target,
                                    const std::string& node) {
  std::map<std::string, std::vector<std::string>> places; // two while a connection is being replaced
  std::set<std::string> waiting;
  for (const value& proxy : list_at(now, "/proxies")) {
    for (const value& connection : list_at(proxy, "/connections"))
      places[text_at(connection, "")].push_back(text_at(proxy, "/id"));
    for (const value& connection : list_at(proxy, "/waiting_for_orders"))
      waiting.insert(text_at(connection, ""));
  }
  const auto& proxies = list_at(before, "/proxies");
  const bool is_proxy =
      std::ranges::any_of(proxies, [&target](const value& proxy) { return text_at(proxy, "/id") == target; });
  std::vector<proxy_move> moves;
  for (const value& proxy : proxies) {
    if (!target.empty() && text_at(proxy, is_proxy ? "/id" : "/group") != target)
      continue;
    for (const value& connection : list_at(proxy, "/connections")) {
      proxy_move move{node, text_at(connection, ""), text_at(proxy, "/id"), {}};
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

value moves_json(const std::vector<proxy_move>& moves) {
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
