#include "actors/orders/intent.hpp"

#include "actors/orders/label.hpp"
#include "actors/orders/stop_rules.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>
#include <tuple>

namespace cafnode::orders {

namespace {

/// Whether the exchange cancelled it because its connection ended, or it was lost on the way there.
bool was_lost(const attempt& which) noexcept {
  const bool is_first = which.number == 1; // its user was told that nothing happened
  switch (which.ending) {
  case ending::told:
    return which.report.state == venues::order_state::cancelled &&
           which.report.cause() == venues::cancel_cause::connection_lost;
  case ending::refused:
    return which.may_again && !is_first;
  case ending::unsent:
    return !is_first;
  case ending::absent:
    return true;
  case ending::none:
  case ending::forgotten: // nobody knows why it ended
    return false;
  }
  return false;
}

} // namespace

const attempt& intent::latest() const noexcept {
  const auto found =
      std::find_if(attempts.rbegin(), attempts.rend(), [](const attempt& each) { return !each.is_second; });
  return found == attempts.rend() ? attempts.back() : *found;
}

fill_totals totals_of(const std::vector<fill>& fills) {
  fill_totals totals;
  for (const auto& traded : fills)
    totals.add(traded.price, traded.amount, traded.at_ms);
  return totals;
}

/// Trades are numbered, so a new fill usually belongs at the end.
std::pair<std::vector<fill>::const_iterator, bool> place_of_fill(const intent& order, std::string_view trade_id,
                                                                 std::string_view order_id) {
  const auto key_of = [](const fill& known) {
    return std::tuple{known.trade_id.size(), std::string_view{known.trade_id}, std::string_view{known.order_id}};
  };
  const std::tuple wanted{trade_id.size(), trade_id, order_id};
  const auto place = std::ranges::lower_bound(order.fills, wanted, {}, key_of);
  return {place, place != order.fills.end() && key_of(*place) == wanted};
}

numeric open_amount(const intent& one) {
  if (one.attempts.empty() || is_settled(one))
    return {};
  const auto& latest = one.latest();
  const auto edited = latest.edit ? latest.edit->amount - latest.traded : numeric{};
  return std::max({one.remainder(), edited, numeric{}});
}

bool is_over(venues::order_state state) noexcept {
  return state == venues::order_state::filled || state == venues::order_state::cancelled ||
         state == venues::order_state::rejected;
}

bool may_live(const intent& one) noexcept {
  return std::any_of(one.attempts.begin(), one.attempts.end(), [](const attempt& each) { return !each.is_over(); });
}

bool is_in_doubt(const intent& one) noexcept {
  return std::any_of(one.attempts.begin(), one.attempts.end(),
                     [](const attempt& each) { return each.standing == standing::in_doubt; });
}

bool wants_again(const intent& one) noexcept {
  const bool knows_all =
      std::none_of(one.attempts.begin(), one.attempts.end(), [](const attempt& each) { return each.lacks_trades(); });
  const bool is_gone = !may_live(one) && (was_lost(one.latest()) || needs_more_liquidity(one));
  return (one.is_wanted || CAFNODE_MUTANT(again_in_spite)) && !CAFNODE_MUTANT(never_again) &&
         one.asked.after_loss == after_loss::restore && knows_all && one.remainder() > numeric{} &&
         (is_gone || (is_in_doubt(one) && CAFNODE_MUTANT(sent_anew))) &&
         one.attempts.size() < label_shape::attempts_max;
}

venues::order_request request_of(const intent& one, const attempt& which) {
  venues::order_request request;
  request.instrument = one.asked.instrument;
  request.side = one.asked.side;
  request.kind = one.asked.kind;
  request.amount = which.report.amount;
  request.price = which.report.price;
  request.label = which.report.label;
  request.tif = one.asked.tif;
  request.post_only = one.asked.post_only;
  request.reduce_only = one.asked.reduce_only;
  request.valid_until_ms = which.valid_until_ms;
  request.trigger = which.report.trigger;
  return request;
}

bool has_to_go(const intent& one, const attempt& which) noexcept {
  const bool is_cancelled = !one.is_wanted && !CAFNODE_MUTANT(cancelled_left_alone);
  return !which.is_over() && (is_cancelled || which.is_second || &which != &one.latest());
}

bool is_settled(const intent& one) noexcept {
  return !may_live(one) && !wants_again(one) &&
         std::none_of(one.attempts.begin(), one.attempts.end(),
                      [](const attempt& each) { return each.lacks_trades(); });
}

} // namespace cafnode::orders
