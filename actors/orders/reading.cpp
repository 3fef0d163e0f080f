#include "actors/orders/reading.hpp"

#include <utility>

namespace cafnode::orders {

using venues::order_report;
using venues::order_state;

namespace {

bool lacks(const order_report& report, unsigned fields) noexcept {
  return (report.lacks & fields) != 0;
}

bool has_terms_of(const order_report& one, const order_report& other) noexcept {
  return one.amount == other.amount && one.price == other.price && price_of(one.trigger) == price_of(other.trigger);
}

bool says_the_same(const order_report& one, const order_report& other) noexcept {
  return one.order_id == other.order_id && one.state == other.state && one.filled == other.filled &&
         has_terms_of(one, other) && one.updated_ms == other.updated_ms;
}

void keep_terms(order_report& news, const order_report& known) noexcept {
  news.amount = known.amount;
  news.price = known.price;
  news.trigger = known.trigger;
  news.updated_ms = known.updated_ms;
}

} // namespace

order_report not_yet_seen(const order_terms& terms, std::string label) {
  order_report report;
  report.label = std::move(label);
  report.instrument = terms.instrument;
  report.side = terms.side;
  report.kind = terms.kind;
  report.price = terms.price;
  report.amount = terms.amount;
  report.post_only = terms.post_only;
  report.reduce_only = terms.reduce_only;
  report.trigger = terms.trigger;
  return report;
}

order_report completed(order_report news, const order_report& known) {
  const auto keep = [&news](unsigned field, auto& value, const auto& before) {
    if (lacks(news, field))
      value = before;
  };
  news.label = known.label;
  keep(venues::field_id, news.order_id, known.order_id);
  keep(venues::field_instrument, news.instrument, known.instrument);
  keep(venues::field_side, news.side, known.side);
  keep(venues::field_price, news.price, known.price);
  keep(venues::field_amount, news.amount, known.amount);
  keep(venues::field_updated, news.updated_ms, known.updated_ms);
  if (lacks(news, venues::field_filled) && news.state == order_state::filled && !news.amount.is_zero()) {
    news.filled = news.amount;
    news.lacks = static_cast<std::uint16_t>(news.lacks & ~unsigned{venues::field_filled});
  }
  keep(venues::field_filled, news.filled, known.filled);
  if (news.average_price.is_zero() && news.filled == known.filled) // some answers have none
    news.average_price = known.average_price;
  if (is_over(news.state) && lacks(news, venues::field_filled))
    news.state = order_state::unknown;
  return news;
}

bool leaves_doubt(const order_report& report) noexcept {
  return report.state == order_state::unknown || (report.state == order_state::triggered && report.trigger) ||
         lacks(report, venues::field_filled);
}

reading read_beside(order_report news, const order_report& known) {
  const bool is_first = known.order_id.empty() || known.state == order_state::unknown;
  if (news.filled < known.filled) {
    news.filled = known.filled;
    return is_over(news.state) ? reading{weight::unclear, std::move(news)} : reading{weight::stale, known};
  }
  bool is_unclear = false;
  if (!is_first && !is_over(news.state)) {
    is_unclear = news.updated_ms == known.updated_ms && !has_terms_of(news, known);
    if (news.updated_ms < known.updated_ms)
      keep_terms(news, known);
  }
  if (says_the_same(news, known))
    return {weight::same, known};
  return {is_unclear ? weight::unclear : weight::news, std::move(news)};
}

} // namespace cafnode::orders
