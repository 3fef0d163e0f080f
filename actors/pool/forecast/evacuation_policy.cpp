#include "actors/pool/forecast/evacuation_policy.hpp"

#include <algorithm>
#include <array>

namespace cafnode::pool {

namespace {

/// Whether most nodes have that trend: then its cause is the exchange or the load, and a move would not escape it.
bool is_common_trend(std::span<const reporting_node> nodes, const forecast& one) {
  const auto has_it = [&one](const reporting_node& node) {
    return std::ranges::any_of(node.outlook->forecasts, [&one](const forecast& each) {
      return each.has_trend_of(one) && each.seconds_left <= evacuation_policy::near_s;
    });
  };
  return 2 * std::ranges::count_if(nodes, has_it) > std::ssize(nodes);
}

} // namespace

std::string_view word_of(forecast_action action) noexcept {
  constexpr std::array<std::string_view, 5> words{"watch", "advise", "common_cause", "over_budget", "evacuate"};
  return words[static_cast<std::size_t>(action)];
}

bool is_near_limit(const node_outlook& outlook, std::string_view exchange) noexcept {
  return std::ranges::any_of(outlook.forecasts, [exchange](const forecast& each) {
    return each.concerns(exchange) && each.seconds_left <= evacuation_policy::near_s;
  });
}

void evacuation_policy::look(std::span<const reporting_node> nodes, base::time_point now) {
  std::erase_if(starts_, [now](base::time_point each) { return now - each >= std::chrono::hours{1}; });
  std::erase_if(evacuations_, [&](const evacuation& each) {
    const auto node = std::ranges::find(nodes, each.node, &reporting_node::name);
    return now >= each.until || (node != nodes.end() && node->run != each.run);
  });
  warnings_.clear();
  note_common_trends(nodes, now);
  for (const auto& node : nodes)
    for (const auto& each : node.outlook->forecasts)
      if (each.is_due)
        warnings_.push_back({std::string{node.name}, each, node.outlook->acts_for, decide(node, each, now)});
}

/// They are remembered for a while, since the nodes neither find nor lose a trend in the same second.
void evacuation_policy::note_common_trends(std::span<const reporting_node> nodes, base::time_point now) {
  constexpr std::chrono::minutes remembered_for{3};
  std::erase_if(common_, [now](const auto& each) { return now >= each.second; });
  for (const auto& node : nodes)
    for (const auto& one : node.outlook->forecasts)
      if (is_common_trend(nodes, one)) {
        std::erase_if(common_, [&one](const auto& each) { return each.first.has_trend_of(one); });
        common_.emplace_back(one, now + remembered_for);
      }
}

forecast_action evacuation_policy::decide(const reporting_node& node, const forecast& one, base::time_point now) {
  if (std::ranges::any_of(common_, [&one](const auto& each) { return each.first.has_trend_of(one); }))
    return forecast_action::common_cause;
  if (node.outlook->acts_for.empty())
    return forecast_action::advise;
  const auto known = std::ranges::find_if(evacuations_, [&](const evacuation& each) {
    return each.node == node.name && (each.exchange.empty() || each.exchange == one.exchange);
  });
  if (known != evacuations_.end()) {
    known->until = now + avoided_for;
    return forecast_action::evacuate;
  }
  if (starts_.size() >= evacuations_per_hour)
    return forecast_action::over_budget;
  evacuations_.push_back({std::string{node.name}, one.exchange, node.run, now + avoided_for});
  starts_.push_back(now);
  ++begun_;
  return forecast_action::evacuate;
}

const forecast* evacuation_policy::cause_to_leave(std::string_view node, std::string_view pool,
                                                  std::string_view exchange) const {
  const auto found = std::ranges::find_if(warnings_, [&](const warning& each) {
    return each.node == node && each.action == forecast_action::evacuate && each.cause.concerns(exchange) &&
           std::ranges::count(each.pools, pool) != 0;
  });
  return found != warnings_.end() ? &found->cause : nullptr;
}

bool evacuation_policy::avoids(std::string_view node, std::string_view exchange) const {
  return std::ranges::any_of(evacuations_, [&](const evacuation& each) {
    return each.node == node && (each.exchange.empty() || each.exchange == exchange);
  });
}

forecast_action evacuation_policy::action_on(std::string_view node, std::string_view pool, const forecast& one) const {
  const auto found = std::ranges::find_if(
      warnings_, [&](const warning& each) { return each.node == node && each.cause.has_trend_of(one); });
  if (found == warnings_.end())
    return forecast_action::watch;
  const bool is_acted_on = std::ranges::count(found->pools, pool) != 0;
  return is_acted_on || found->action == forecast_action::common_cause ? found->action : forecast_action::advise;
}

} // namespace cafnode::pool
