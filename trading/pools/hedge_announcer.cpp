#include "trading/pools/hedge_announcer.hpp"

namespace cafnode::pool {

void hedge_announcer::settle() {
  if (!at_.picture.has_caught_up || command_ > at_.out.committed())
    return;
  std::vector<offered_hedges> own;
  for (const auto& each : at_.offers)
    if (const auto& rules = each.each.entry->pool.hedges; !rules.empty())
      own.push_back({at_.inputs.node, each.spec.name, rules});
  std::vector<offered_hedges> logged;
  std::ranges::copy_if(at_.tables().hedges.offers, std::back_inserter(logged),
                       [this](const offered_hedges& each) { return each.node == at_.inputs.node; });
  const auto why = own == logged ? "" : hindrance(own);
  hold_back(own, why);
  if (own != logged && why.empty())
    command_ = at_.out.push(command::hedge{hedge_command::offer{std::move(own)}});
}

std::string hedge_announcer::hindrance(const std::vector<offered_hedges>& own) const {
  const auto why = at_.tables().hedges.is_used ? "" : at_.why_not(orders::features::hedge_rules);
  return why.empty() ? at_.why_not(command::hedge{hedge_command::offer{own}}) : why;
}

void hedge_announcer::hold_back(const std::vector<offered_hedges>& own, const std::string& why) {
  held_since_ = why.empty() ? std::nullopt : std::optional{held_since_.value_or(at_.now())};
  by_name<std::string> held;
  if (held_since_)
    for (const auto& each : own)
      held[each.pool] = "its fills are not hedged by `pool.hedges` yet, as " + why;
  if (held_since_ && at_.now() - *held_since_ >= alarm_after) {
    held_since_ = base::time_point::max(); // once
    for (const auto& [pool, text] : held)
      at_.inputs.tell({0, at_.self.now(), std::string{happened::cover_failed}, pool, text, {}, {}}, true);
  }
  if (held == at_.picture.hedges_held_back)
    return;
  at_.picture.hedges_held_back = std::move(held);
}

} // namespace cafnode::pool
