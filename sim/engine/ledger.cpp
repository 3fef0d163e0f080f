#include "sim/engine/ledger.hpp"

#include <algorithm>

namespace cafnode::sim {

namespace {

numeric add_to(numeric& sum, numeric change) {
  sum += change;
  return sum;
}

/// What `amount` is worth in the settlement currency.
numeric value_of(const instrument& on, numeric amount, numeric price) {
  const numeric size = multiply(amount, on.multiplier);
  return on.style == pay_style::inverse ? divide(size, price) : multiply(size, price);
}

} // namespace

account* ledger::of(const std::string& name) {
  const auto found = accounts_.find(name);
  if (found != accounts_.end())
    return &found->second;
  if (accounts_.size() >= options_.accounts_max)
    return nullptr;
  account opened{name, 1001 + static_cast<std::int64_t>(accounts_.size()), {}, {}};
  for (const auto& [currency, amount] : options_.balances)
    opened.wallets[currency].balance = amount;
  return &accounts_.emplace(name, std::move(opened)).first->second;
}

ledger::booked ledger::book(account& who, std::size_t on, side direction, numeric amount, numeric price, bool maker) {
  const auto& what = instruments_[on];
  auto& settled = who.wallets[what.settlement];
  const numeric signed_amount = direction == side::buy ? amount : -amount;
  const bool pays_in_base = what.buyer_pays_in_base && direction == side::buy;
  booked result{fee_of(what, amount, pays_in_base ? whole(1) : price, maker), {}};
  if (what.is_spread())
    return result; // its legs have the positions and the fees
  auto& charged = pays_in_base ? who.wallets[what.base] : settled;
  add_to(charged.balance, -result.fee);
  add_to(charged.fees, result.fee);
  if (what.style == pay_style::spot) {
    add_to(settled.balance, -multiply(signed_amount, price));
    add_to(who.wallets[what.base].balance, signed_amount);
    auto& traded = who.spot_trades[on];
    traded.realized += move_position(traded, what, signed_amount, price);
    (pays_in_base ? traded.base_fees : traded.fees) += result.fee;
    return result;
  }
  auto& held = who.positions[on];
  held.fees += result.fee;
  floor_.at(on).open_interest += std::max(numeric{}, held.size + signed_amount) - std::max(numeric{}, held.size);
  result.profit = move_position(held, what, signed_amount, price);
  add_to(held.realized, result.profit);
  if (what.kind == instrument_kind::option)
    add_to(settled.balance, -multiply(signed_amount, price));
  else
    add_to(settled.balance, result.profit);
  return result;
}

numeric ledger::move_position(position& held, const instrument& on, numeric change, numeric price) const {
  const bool grows = held.size.is_zero() || (held.size > numeric{}) == (change > numeric{});
  if (grows) {
    held.cost += cost_of(on, absolute(change), price);
    add_to(held.size, change);
    return {};
  }
  const auto closing = std::min(absolute(change), absolute(held.size));
  const auto entry = multiply_divide(held.cost, closing, absolute(held.size), base::rounding::nearest);
  const auto exit = cost_of(on, closing, price);
  const bool was_long = held.size > numeric{};
  const bool gains_when_up = was_long == (on.style != pay_style::inverse);
  held.cost = held.cost - entry;
  add_to(held.size, was_long ? -closing : closing);
  const auto rest = absolute(change) - closing;
  if (!rest.is_zero()) {
    held.cost = cost_of(on, rest, price);
    held.size = was_long ? -rest : rest;
  }
  return (gains_when_up ? exit - entry : entry - exit).rounded(base::decimal::places);
}

numeric ledger::fee_of(const instrument& on, numeric amount, numeric price, bool maker) const {
  const auto rate = maker ? on.maker_fee : on.taker_fee;
  if (on.kind != instrument_kind::option)
    return multiply(value_of(on, amount, price), rate);
  // An option's fee is capped at an eighth of its premium.
  return std::min(multiply(amount, rate), scale(multiply(amount, price), 1, 8));
}

const std::string& ledger::margin_currency(std::size_t on, side direction) const {
  const auto& what = instruments_[on];
  return what.style == pay_style::spot && direction == side::sell ? what.base : what.settlement;
}

numeric ledger::margin_for(const account& who, std::size_t on, side direction, numeric amount, numeric price) const {
  const auto& what = instruments_[on];
  if (what.is_spread())
    return {};
  if (what.style == pay_style::spot)
    return direction == side::sell ? amount : multiply(amount, price);
  if (what.kind == instrument_kind::option)
    return direction == side::sell ? scale(amount, 15, 100) : multiply(amount, price);
  const auto held = who.positions.find(on);
  numeric opening = amount;
  if (held != who.positions.end() && (held->second.size > numeric{}) == (direction == side::sell))
    opening = std::max(numeric{}, amount - absolute(held->second.size));
  return divide(value_of(what, opening, price), leverage_of(who, on));
}

numeric ledger::profit_of(std::size_t on, const position& held, numeric mark) const {
  if (held.size.is_zero())
    return {};
  const auto& what = instruments_[on];
  const auto worth = cost_of(what, absolute(held.size), mark);
  const bool gains_when_up = (held.size > numeric{}) == (what.style != pay_style::inverse);
  return (gains_when_up ? worth - held.cost : held.cost - worth).rounded(base::decimal::places);
}

numeric ledger::margin_of(const account& who, std::size_t on, const position& held, numeric mark) const {
  const auto& what = instruments_[on];
  if (what.kind == instrument_kind::option)
    return held.size < numeric{} ? scale(-held.size, 15, 100) : numeric{};
  return divide(value_of(what, absolute(held.size), mark), leverage_of(who, on));
}

numeric ledger::unrealized(const account& who, const std::string& currency, const mark_prices& marks) const {
  numeric sum;
  for (const auto& [on, held] : who.positions)
    if (instruments_[on].kind != instrument_kind::option && instruments_[on].settlement == currency)
      add_to(sum, profit_of(on, held, marks[on]));
  return sum;
}

numeric ledger::positions_margin(const account& who, const std::string& currency, const mark_prices& marks) const {
  numeric sum;
  for (const auto& [on, held] : who.positions)
    if (!held.size.is_zero() && instruments_[on].settlement == currency)
      add_to(sum, margin_of(who, on, held, marks[on]));
  return sum;
}

numeric ledger::equity(const account& who, const std::string& currency, const mark_prices& marks) const {
  numeric sum = wallet_of(who, currency).balance + unrealized(who, currency, marks);
  for (const auto& [on, held] : who.positions)
    if (instruments_[on].settlement == currency && instruments_[on].kind == instrument_kind::option)
      add_to(sum, multiply(held.size, marks[on]));
  return sum;
}

numeric ledger::available(const account& who, const std::string& currency, const mark_prices& marks) const {
  const auto mine = wallet_of(who, currency);
  const auto free = mine.balance + unrealized(who, currency, marks);
  return free - (mine.held + positions_margin(who, currency, marks));
}

void ledger::deliver(const listing& expired, base::moment now) {
  for (auto& [name, who] : accounts_) {
    const auto found = who.positions.find(expired.number);
    if (found == who.positions.end() || found->second.size.is_zero())
      continue;
    auto& held = found->second;
    const auto size = held.size;
    const auto profit = move_position(held, expired.what, -size, expired.mark);
    add_to(held.realized, profit);
    add_to(who.wallets[expired.what.settlement].balance,
           expired.what.kind == instrument_kind::option ? multiply(size, expired.mark) : profit);
    deliveries_.push_back({++last_payment_, name, expired.number, size, expired.mark, profit, now});
  }
}

void ledger::forget_instruments(const std::set<std::size_t>& numbers) {
  for (auto& [name, who] : accounts_)
    for (const auto on : numbers) {
      who.positions.erase(on);
      who.leverages.erase(on);
    }
  std::erase_if(deliveries_, [&](const delivered_position& each) { return numbers.contains(each.on); });
}

funding_payment ledger::pay_funding(account& who, std::size_t on, numeric size, numeric mark, base::moment now) {
  const auto& at = floor_.at(on);
  const auto amount = -multiply(value_of(at.what, size, mark), at.funding_rate);
  who.positions[on].funding += amount;
  const auto balance = add_to(who.wallets[at.what.settlement].balance, amount);
  return keep_payment(who, {++last_payment_, on, size, mark, at.funding_rate, amount, balance, now});
}

void ledger::book_for_positions(std::string_view account, const std::string& word, numeric amount, base::moment now) {
  for (auto& [name, who] : accounts_)
    for (const auto& [on, held] : who.positions)
      if (!held.size.is_zero() && (account.empty() || account == name)) {
        const auto balance = add_to(who.wallets[instruments_[on].settlement].balance, amount);
        keep_payment(who, {++last_payment_, on, held.size, floor_.at(on).mark, {}, amount, balance, now, word});
      }
}

funding_payment ledger::keep_payment(const account& who, funding_payment paid) {
  auto& kept = payments_[who.name];
  kept.push_back(paid);
  if (kept.size() > options_.trades_max)
    kept.pop_front();
  return paid;
}

numeric ledger::leverage_of(const account& who, std::size_t on) const {
  const auto found = who.leverages.find(on);
  return found == who.leverages.end() ? whole(instruments_[on].leverage) : found->second;
}

bool ledger::set_leverage(account& who, std::size_t on, numeric leverage) const {
  const auto before = leverage_of(who, on);
  who.leverages[on] = leverage;
  if (leverage >= before || available(who, instruments_[on].settlement, floor_.marks()) >= numeric{})
    return true;
  who.leverages[on] = before;
  return false;
}

margin_figures ledger::figures_of(const account& who, std::size_t on, const position& held) const {
  if (instruments_[on].style == pay_style::spot)
    return {};
  return {leverage_of(who, on), margin_of(who, on, held, floor_.at(on).mark), maintenance_of(who, on, held),
          liquidation_price(who, on, held)};
}

numeric ledger::maintenance_of(const account& who, std::size_t on, const position& held) const {
  const auto& at = floor_.at(on);
  if (at.what.kind == instrument_kind::option)
    return scale(margin_of(who, on, held, at.mark), 1, 2);
  return multiply(value_of(at.what, absolute(held.size), at.mark), at.what.maintenance_rate);
}

numeric ledger::maintenance_margin(const account& who, const std::string& currency) const {
  numeric sum;
  for (const auto& [on, held] : who.positions)
    if (instruments_[on].settlement == currency)
      sum += maintenance_of(who, on, held);
  return sum;
}

/// Solves for the price at which collateral and open profit together equal the maintenance margin.
numeric ledger::liquidation_price(const account& who, std::size_t on, const position& held) const {
  const auto& what = instruments_[on];
  if (what.kind != instrument_kind::future || held.size.is_zero())
    return {};
  numeric collateral = wallet_of(who, what.settlement).balance;
  for (const auto& [other, its] : who.positions) {
    if (other == on || instruments_[other].settlement != what.settlement)
      continue;
    if (instruments_[other].kind == instrument_kind::future)
      collateral += profit_of(other, its, floor_.at(other).mark);
    collateral += -maintenance_of(who, other, its);
  }
  const auto size = multiply(held.size, what.multiplier);
  const auto cost = held.size > numeric{} ? held.cost : -held.cost;
  const auto covered = product(absolute(size), what.maintenance_rate, base::rounding::nearest);
  const auto price = what.style == pay_style::inverse ? divide(size + covered, collateral + cost)
                                                      : divide(cost - collateral, size - covered);
  return std::max(numeric{}, price.rounded_to(what.tick, base::rounding::nearest));
}

numeric part_of(numeric size, std::int64_t percent, const instrument& on) {
  if (percent == 100)
    return absolute(size);
  return std::min(absolute(size),
                  std::max(on.amount_step, floor_to(scale(absolute(size), percent, 100), on.amount_step)));
}

numeric reducible(const account& who, std::size_t on, side direction) {
  const auto held = who.positions.find(on);
  if (held == who.positions.end())
    return {};
  return std::max(numeric{}, direction == side::sell ? held->second.size : -held->second.size);
}

wallet wallet_of(const account& who, const std::string& currency) {
  const auto found = who.wallets.find(currency);
  return found == who.wallets.end() ? wallet{} : found->second;
}

} // namespace cafnode::sim
