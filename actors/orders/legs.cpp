#include "actors/orders/legs.hpp"

#include "actors/orders/own_label.hpp"
#include "runtime/base/points.hpp"

namespace cafnode::orders {

namespace {

template<class Report>
bool is_of_a_leg(const ledger& book, const Report& report) {
  if (CAFNODE_MUTANT(legs_are_fills))
    return false;
  if (report.is_leg || report.instrument.empty() || report.label.empty())
    return report.is_leg;
  const auto is_other = [&report](const std::string& ordered) {
    return !ordered.empty() && ordered != report.instrument;
  };
  if (const auto* live = book.find_attempt(report.label))
    return is_other(live->report.instrument);
  const auto ended = has_own_label(book, report.label) ? book.peek(book.number_of(report.label)) : nullptr;
  return ended && is_other(ended->asked.instrument);
}

} // namespace

bool is_leg(const ledger& book, const venues::fill_report& trade) {
  return is_of_a_leg(book, trade);
}

bool is_leg(const ledger& book, const venues::order_report& order) {
  return is_of_a_leg(book, order);
}

} // namespace cafnode::orders
