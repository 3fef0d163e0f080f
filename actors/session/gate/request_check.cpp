#include "actors/session/gate/request_check.hpp"

#include "actors/orders/instrument_book.hpp"
#include "actors/orders/number_rules.hpp"

#include <fmt/format.h>

namespace cafnode::session::gate {

namespace {

/// Which rule a refused request breaks. Its text is that of the first one that does.
refusal_reason broken_rule(const session_context& context, const std::string& instrument, base::numeric amount,
                           base::numeric price, const std::string& text) {
  const auto table = context.outside.instruments ? context.outside.instruments->table() : nullptr;
  const auto* rules = table ? table->find(instrument) : nullptr;
  const auto is_told = [&text](const std::optional<std::string>& wrong) { return wrong && text.starts_with(*wrong); };
  if (amount <= base::numeric{} || amount > orders::order_amount_max || text.starts_with("amount ") ||
      (rules != nullptr &&
       (is_told(orders::wrong_amount(*rules, amount)) || is_told(orders::wrong_value(*rules, amount, price)))))
    return refusal_reason::bad_amount;
  if (rules == nullptr)
    return table ? refusal_reason::unknown_instrument : refusal_reason::bad_request;
  return is_told(orders::wrong_price(*rules, price)) ? refusal_reason::off_tick : refusal_reason::instrument_closed;
}

} // namespace

std::optional<order_outcome> check_request(const session_context& context, const place_order& wanted,
                                           base::moment now) {
  if (wanted.tif == venues::time_in_force::good_til_day && !context.config.traits.has_day_orders)
    return refusal_of(refusal_reason::bad_request, "this exchange has no good-til-day orders: nothing was sent");
  const auto wrong = why_not(context, wanted, now);
  if (!wrong)
    return std::nullopt;
  return refusal_of(broken_rule(context, wanted.instrument, wanted.amount, wanted.price, *wrong), *wrong);
}

std::optional<order_outcome> check_request(const session_context& context, const edit_order& wanted, base::moment now) {
  const auto& book = context.orders->book();
  const auto& one = book.live().at(book.number_of(wanted.name));
  if (auto too_small = why_too_small(one, wanted.amount))
    return too_small;
  const auto wrong = why_not(context, wanted, now);
  if (!wrong)
    return std::nullopt;
  const auto left = wanted.amount.value_or(one.amount) - (one.filled - one.latest().traded);
  return refusal_of(broken_rule(context, one.asked.instrument, left, wanted.price.value_or(one.price), *wrong), *wrong);
}

std::optional<order_outcome> why_too_small(const orders::intent& one, const std::optional<base::numeric>& amount) {
  if (!amount || *amount > one.filled || one.filled.is_zero())
    return std::nullopt;
  return refusal_of(refusal_reason::bad_amount,
                    fmt::format("{} of it are filled already, which leaves nothing to change: cancel it instead",
                                one.filled.to_string()));
}

} // namespace cafnode::session::gate
