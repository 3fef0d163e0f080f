#include "actors/session/instrument_check.hpp"

#include "actors/orders/checked_time.hpp"
#include "actors/orders/instrument_book.hpp"

#include <fmt/format.h>

namespace cafnode::session {

namespace {

std::optional<orders::checked_order> checked(const session_context&, const place_order& wanted) {
  const bool limit = wanted.kind == venues::order_kind::limit;
  return orders::checked_order{wanted.instrument,
                               wanted.amount,
                               limit ? std::optional{wanted.price} : std::nullopt,
                               false,
                               wanted.reduce_only,
                               wanted.trigger.has_value()};
}

std::optional<orders::checked_order> checked(const session_context& context, const edit_order& wanted) {
  const auto& book = context.orders->book();
  const auto known = book.live().find(book.number_of(wanted.name));
  if (known == book.live().end())
    return std::nullopt;
  const auto& one = known->second;
  // What is left to the order that stands there now, as the exchange counts.
  return orders::checked_order{one.asked.instrument,
                               wanted.amount.value_or(one.amount) - (one.filled - one.latest().traded),
                               one.asked.trigger && one.asked.kind == venues::order_kind::market
                                   ? std::nullopt
                                   : std::optional{wanted.price.value_or(one.price)},
                               true};
}

/// A host's clock that is ahead must not refuse the exits of an instrument as expired.
base::moment checked_moment(const session_context& context, base::moment now) {
  return orders::dated(now, orders::checked_ms(context.exchange, now));
}

} // namespace

std::optional<std::string> why_not(const session_context& context, const place_order& wanted, base::moment now) {
  const auto& book = context.outside.instruments;
  return book ? book->why_not(*checked(context, wanted), checked_moment(context, now)) : std::nullopt;
}

std::optional<std::string> why_not(const session_context& context, const edit_order& wanted, base::moment now) {
  const auto& book = context.outside.instruments;
  const auto terms = checked(context, wanted);
  if (wanted.amount && terms && terms->amount <= base::numeric{} && terms->amount < *wanted.amount) {
    const auto& orders = context.orders->book();
    return fmt::format("{} of it are filled already, which leaves nothing to change: cancel it instead",
                       orders.live().at(orders.number_of(wanted.name)).filled.to_string());
  }
  return book && terms ? book->why_not(*terms, checked_moment(context, now)) : std::nullopt;
}

} // namespace cafnode::session
