#include "actors/risk/alert_states.hpp"

#include <fmt/format.h>

#include <utility>

namespace cafnode::risk {

alert_states::step alert_states::next(std::vector<alert_condition> conditions, base::time_point now) {
  step made;
  for (auto& condition : conditions) {
    auto& known =
        states_.try_emplace({condition.kind, condition.subject, condition.part}, state{condition, now}).first->second;
    known.condition = std::move(condition);
    known.seen = now;
    if (now - known.since >= known.condition.raised_after && !std::exchange(known.is_raised, true))
      made.raised.push_back(known.condition);
  }
  std::erase_if(states_, [&](const auto& each) {
    const bool has_ended = now != each.second.seen && now - each.second.seen >= cleared_after_;
    if (has_ended && each.second.is_raised)
      made.cleared.push_back(each.second.condition);
    return has_ended;
  });
  return made;
}

std::vector<std::string> alert_states::texts_of(std::string_view kind) const {
  std::vector<std::string> texts;
  for (const auto& [name, known] : states_)
    if (known.is_raised && known.condition.kind == kind)
      texts.push_back(known.condition.text + known.condition.remedy);
  return texts;
}

std::string why_margin_is_low(const account_report& report) {
  using base::numeric;
  for (const auto& position : report.positions)
    if (!position.size.is_zero() && position.liquidation_price > numeric{} && position.mark_price > numeric{} &&
        (position.liquidation_price - position.mark_price).magnitude() <
            quotient(position.mark_price, numeric::whole(20), base::rounding::nearest))
      return fmt::format("{} is liquidated at {}, and its mark price is {}", position.instrument,
                         position.liquidation_price.to_string(), position.mark_price.to_string());
  for (const auto& balance : report.total ? std::vector{*report.total} : report.balances)
    if (const auto margin = balance.maintenance_margin.value_or(numeric{});
        margin > numeric{} && margin + margin > balance.equity)
      return fmt::format("its maintenance margin is {} {}, and its equity {}", margin.to_string(), balance.currency,
                         balance.equity.to_string());
  return {};
}

} // namespace cafnode::risk
