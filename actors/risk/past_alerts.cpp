#include "actors/risk/past_alerts.hpp"

#include <fmt/format.h>

namespace cafnode::risk {

namespace {

/// "--key maker" of "key:maker".
std::string option_for(std::string scope) {
  std::ranges::replace(scope, ':', ' ');
  return "--" + scope;
}

} // namespace

std::vector<alert_condition> suspended_targets(const rule_book& rules) {
  std::vector<alert_condition> alerts;
  for (const auto& [scope, target] : rules.flattens())
    if (target.is_suspended)
      alerts.push_back({.kind = happened::state_unconfirmed,
                        .subject = scope,
                        .text = fmt::format("a flatten waits, since it rests on a state from the past: `cafctl flatten "
                                            "{0}` confirms it, and `cafctl resume {0}` withdraws it",
                                            option_for(scope)),
                        .part = "flatten"});
  for (const auto& [name, target] : rules.stop_targets())
    if (target.is_suspended && target.stop)
      alerts.push_back(
          {.kind = happened::state_unconfirmed,
           .subject = target.stop->scope(),
           .text = fmt::format("the stop {} has left {} {} open, and that rests on a state from the past: close it if "
                               "it is still there, then run `cafctl resume {}`",
                               name, target.stop->amount.to_string(), target.stop->instrument,
                               option_for(target.stop->scope())),
           .part = name});
  return alerts;
}

std::vector<alert_condition> past_alerts(const rule_book& rules) {
  auto alerts = suspended_targets(rules);
  if (rules.unconfirmed_past() != nullptr)
    alerts.push_back({.kind = happened::state_unconfirmed,
                      .subject = std::string{all_scope},
                      .text = "trading is halted, since the state is from the past: repeat the revocations, limits and "
                              "halts that it lacks, check the orders and positions, then run `cafctl resume --all`"});
  return alerts;
}

} // namespace cafnode::risk
