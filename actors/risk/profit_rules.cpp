#include "actors/risk/profit_rules.hpp"

#include <algorithm>

namespace cafnode::risk {

namespace {

using base::numeric;

bool are_opposed(numeric one, numeric other) noexcept {
  return !one.is_zero() && !other.is_zero() && (one < numeric{}) != (other < numeric{});
}

/// Whatever rounding takes from `cost` goes to `realised`, so their difference is always the sum of the trades.
void add_trade(profit_tally& tally, numeric change, numeric price) {
  if (change.is_zero())
    return;
  const auto after = tally.size + change;
  const auto traded = worth_at(change, price);
  const bool reduces = are_opposed(tally.size, change);
  for (const auto part : {&worth::linear, &worth::inverse}) {
    const auto sum = tally.cost.*part + traded.*part;
    tally.cost.*part = !reduces ? sum
                       : are_opposed(tally.size, after)
                           ? worth_at(after, price).*part
                           : multiply_divide(tally.cost.*part, after, tally.size, base::rounding::nearest);
    tally.realised.*part += tally.cost.*part - sum;
  }
  tally.size = after;
}

/// The names come from an exchange. No rate is known of the last one.
void add_money(money& to, const std::string& currency, numeric amount) {
  constexpr std::size_t currencies_max = 4;
  if (!amount.is_zero())
    to[to.size() < currencies_max || to.contains(currency) ? currency : "other currencies"] += amount;
}

void begin_day(profit_row& row, std::int64_t day) {
  if (day <= row.day)
    return;
  row.day = day;
  row.today = {};
}

void forget_oldest(profit_book& book, const std::string& besides) {
  const auto rank = [&besides](const auto& each) {
    return std::pair{!each.second.total.size.is_zero() || each.first.first == besides, each.second.day};
  };
  const auto oldest = std::ranges::min_element(book.rows, {}, rank);
  if (rank(*oldest).first)
    return;
  const auto instrument = book.rows.extract(oldest).key().first;
  if (const auto next = book.rows.lower_bound({instrument, {}});
      next == book.rows.end() || next->first.first != instrument)
    book.funded_ms.erase(instrument);
}

profit_row& open_row(profit_book& book, const holder_name& holder, std::int64_t at_ms) {
  if (const auto known = book.rows.find(holder); known != book.rows.end())
    return known->second;
  if (book.rows.size() >= profit_rows_max)
    forget_oldest(book, holder.first);
  book.funded_ms.try_emplace(holder.first, at_ms);
  return book.rows[holder];
}

void book_funding(profit_book& book, const command::book_profit& what) {
  const auto funded = book.funded_ms.find(what.instrument);
  if (funded == book.funded_ms.end() || what.at_ms <= funded->second)
    return;
  funded->second = what.at_ms;
  for (const auto& [key, amount] : what.funding) {
    auto& row = open_row(book, {what.instrument, key}, what.at_ms);
    begin_day(row, what.at_ms / day_ms);
    add_money(row.total.funding, what.currency, amount);
    if (row.day == what.at_ms / day_ms)
      add_money(row.today.funding, what.currency, amount);
  }
}

} // namespace

worth worth_at(numeric size, numeric price) noexcept {
  return {product(size, price, base::rounding::nearest), -quotient(size, price, base::rounding::nearest)};
}

bool needs_price(const profit_row& row, numeric size, std::int64_t day) noexcept {
  return row.total.size != size || (row.day < day ? numeric{} : row.today.size) != size;
}

void give_price(profit_row& row, numeric size, numeric price, std::int64_t day) {
  begin_day(row, day);
  if (const auto before = row.total.size; before != size) {
    row.is_exact = false;
    row.is_cost_known =
        size.is_zero() || (row.is_cost_known && !are_opposed(before, size) && size.magnitude() < before.magnitude());
  }
  for (auto* tally : {&row.total, &row.today})
    add_trade(*tally, size - tally->size, price);
  row.last_price = price;
}

void book_fill(profit_book& book, const holder_name& holder, numeric size_after, venues::side side,
               const orders::fill& fill) {
  auto& row = open_row(book, holder, fill.at_ms);
  const auto change = fill.position_change(side);
  give_price(row, size_after - change, fill.price, fill.at_ms / day_ms);
  row.is_cost_known = row.is_cost_known || size_after.is_zero() || are_opposed(row.total.size, size_after);
  for (auto* tally : {&row.total, &row.today}) {
    add_trade(*tally, change, fill.price);
    if (fill.is_fee_in_base) // those coins have left the position, at this price
      add_money(tally->fees, {}, product(fill.fee, fill.price, base::rounding::nearest));
    else
      add_money(tally->fees, fill.fee_currency, fill.fee);
  }
}

void book_command(profit_book& book, const holder_sizes& sizes, const command::book_profit& what) {
  if (!what.funding.empty())
    return book_funding(book, what);
  for (const auto& [holder, size] : sizes)
    if (holder.first == what.instrument && !size.is_zero() && what.mark)
      open_row(book, holder, what.at_ms);
  for (auto& [holder, row] : book.rows) {
    const auto size = sizes.contains(holder) ? sizes.at(holder) : numeric{};
    if (holder.first == what.instrument && needs_price(row, size, what.at_ms / day_ms))
      give_price(row, size, what.mark.value_or(row.last_price), what.at_ms / day_ms);
  }
}

} // namespace cafnode::risk
