#include "actors/risk/profit_rules.hpp"

#include "runtime/base/points.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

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

/// An exchange chooses the currencies, so their number is capped. The rest is summed under a name that has no rate.
void add_money(money& to, const std::string& currency, numeric amount) {
  constexpr std::size_t currencies_max = 4;
  if (!amount.is_zero())
    to[to.size() < currencies_max || to.contains(currency) ? currency : "other currencies"] += amount;
}

template<class Change>
void for_rows_of(profit_book& book, const std::string& instrument, Change change) {
  for (auto row = book.rows.lower_bound({instrument, {}}); row != book.rows.end() && row->first.first == instrument;
       ++row)
    change(row->first, row->second);
}

bool has_rows_of(const profit_book& book, const std::string& instrument) {
  const auto first = book.rows.lower_bound({instrument, {}});
  return first != book.rows.end() && first->first.first == instrument;
}

/// All holders begin a day at the same price, so that the keys add up to their pool.
void begin_open_days(profit_book& book, const std::string& instrument, std::int64_t day) {
  if (const auto* last = entry_of(book.values.prices, instrument))
    for_rows_of(book, instrument, [&](const holder_name&, profit_row& row) {
      if (row.is_open())
        begin_day(row, day, last);
    });
}

void store_price(profit_book& book, const std::string& instrument, const dated_price& price) {
  const auto* known = entry_of(book.values.prices, instrument);
  if (known != nullptr && known->is_final && price.at_ms <= known->at_ms)
    return;
  begin_open_days(book, instrument, price.at_ms / day_ms);
  book.values.prices[instrument] = price;
}

/// The sums count contracts. An exchange that changes their size converts the positions, and no money changes.
void store_contract(profit_book& book, const std::string& instrument, const contract_terms& terms) {
  const auto before = std::exchange(book.values.contracts[instrument], terms).unit_size;
  if (before == terms.unit_size || before.is_zero() || terms.unit_size.is_zero())
    return;
  for_rows_of(book, instrument, [&](const holder_name&, profit_row& row) {
    for (auto* tally : {&row.total, &row.today, &row.doubted})
      for (auto* sum :
           {&tally->size, &tally->cost.linear, &tally->cost.inverse, &tally->realised.linear, &tally->realised.inverse})
        *sum = multiply_divide(*sum, before, terms.unit_size, base::rounding::nearest);
  });
}

void store_values(profit_book& book, const market_values& values) {
  for (const auto& [instrument, terms] : values.contracts)
    if (has_rows_of(book, instrument))
      store_contract(book, instrument, terms);
  for (const auto& [instrument, price] : values.prices)
    if (has_rows_of(book, instrument))
      store_price(book, instrument, price);
  auto& rates = book.values.rates;
  for (const auto& [currencies, rate] : values.rates) {
    rates[currencies] = rate;
    if (rates.size() > stored_rates_max)
      rates.erase(std::ranges::min_element(rates, {}, [](const auto& each) { return each.second.at_ms; }));
  }
}

bool can_forget(const holder_name& holder, const profit_row& row, const std::string& besides) {
  return !row.is_open() && row.forced.share.is_zero() && holder.first != besides;
}

void forget_row(profit_book& book, const holder_name& holder) {
  const auto instrument = book.rows.extract(holder).key().first;
  if (has_rows_of(book, instrument))
    return;
  book.funded_ms.erase(instrument);
  book.charged_ms.erase(instrument);
  std::erase_if(book.payments, [&instrument](const auto& payment) { return payment.first.first == instrument; });
  book.values.contracts.erase(instrument);
  book.values.prices.erase(instrument);
}

/// For a book that has no contracts yet.
void forget_oldest(profit_book& book, const std::string& besides) {
  const auto rank = [&besides](const auto& each) {
    return std::pair{!can_forget(each.first, each.second, besides), each.second.day};
  };
  if (const auto oldest = std::ranges::min_element(book.rows, {}, rank); !rank(*oldest).first)
    forget_row(book, holder_name{oldest->first});
}

/// Keeps today's rows for the day's loss, and yesterday's for a late funding payment. A walk through all rows is slow,
/// so it is made only once in `walk_every` new rows.
void forget_past(profit_book& book, const std::string& besides, std::int64_t today) {
  constexpr std::size_t walk_every = 64;
  if (book.rows.size() % walk_every != 0)
    return;
  std::vector<std::pair<std::int64_t, holder_name>> past;
  for (const auto& [holder, row] : book.rows)
    if (row.day < today - 1 && can_forget(holder, row, besides))
      past.emplace_back(row.day, holder);
  std::sort(past.begin(), past.end());
  for (auto oldest = past.begin(); oldest != past.end() && book.rows.size() >= profit_rows_max; ++oldest)
    forget_row(book, oldest->second);
}

profit_row& open_row(profit_book& book, const holder_name& holder, std::int64_t at_ms) {
  if (const auto known = book.rows.find(holder); known != book.rows.end())
    return known->second;
  if (book.rows.size() >= profit_rows_max)
    book.values.contracts.empty() ? forget_oldest(book, holder.first) : forget_past(book, holder.first, at_ms / day_ms);
  book.funded_ms.try_emplace(holder.first, at_ms);
  return book.rows[holder];
}

/// Its ID is kept for as long as readings go back, and an instrument keeps only so many.
void remember_payment(profit_book& book, const command::book_profit& what) {
  constexpr std::size_t kept_max = 64;
  book.payments[{what.instrument, what.id}] = what.at_ms;
  const auto first = book.payments.lower_bound({what.instrument, {}});
  auto times = std::ranges::subrange(first, book.payments.end()) |
               std::views::take_while([&what](const auto& payment) { return payment.first.first == what.instrument; }) |
               std::views::values | std::ranges::to<std::vector>();
  const auto until_ms =
      std::max(what.at_ms - payment_late_max_ms, times.size() > kept_max ? std::ranges::min(times) : 0);
  for (auto* floors : {&book.funded_ms, &book.charged_ms})
    if (const auto floor = floors->find(what.instrument); floor != floors->end())
      floor->second = std::max(floor->second, until_ms);
  for (auto payment = first; payment != book.payments.end() && payment->first.first == what.instrument;)
    payment = payment->second <= until_ms ? book.payments.erase(payment) : std::next(payment);
}

void book_funding(profit_book& book, const command::book_profit& what) {
  const auto funded = book.funded_ms.find(what.instrument);
  if (funded == book.funded_ms.end() || !book.lacks_payment(what.instrument, what.id, what.at_ms, what.is_fee))
    return;
  if (!what.id.empty() && !CAFNODE_MUTANT(payment_known_by_time)) {
    remember_payment(book, what);
  } else { // a stored log has payments without IDs
    if (book.values.prices.contains(what.instrument))
      book.charged_ms.try_emplace(what.instrument, funded->second);
    (what.is_fee ? book.charged_ms[what.instrument] : funded->second) = what.at_ms;
  }
  for (const auto& [key, amount] : what.funding) {
    auto& row = open_row(book, {what.instrument, key}, what.at_ms);
    const auto sum = what.is_fee ? &profit_tally::fees : &profit_tally::funding;
    begin_day(row, what.at_ms / day_ms, nullptr);
    add_money(row.total.*sum, what.currency, what.is_fee ? -amount : amount);
    // With a stored price the days add up, so what was paid before midnight and is read after it counts today.
    if (row.day == what.at_ms / day_ms || book.values.prices.contains(what.instrument))
      add_money(row.today.*sum, what.currency, what.is_fee ? -amount : amount);
  }
}

numeric size_in(const holder_sizes& sizes, const holder_name& holder) {
  const auto found = sizes.find(holder);
  return found == sizes.end() ? numeric{} : found->second;
}

/// How much of this position the forced trade can have closed; negative on the other side.
numeric exposed_to(const command::position_moved& what, const pool_profits& pool, const std::string& key) {
  const auto row = pool.book->rows.find({what.instrument, key});
  if (row == pool.book->rows.end() || what.at_ms < row->second.since_ms)
    return {};
  const auto size = size_in(pool.sizes, row->first) + row->second.forced.share;
  return what.change < numeric{} ? size : -size;
}

/// At most `own`: the account may have held more than is counted here.
numeric share_of(numeric amount, numeric own, numeric of_all) {
  return own <= numeric{} || amount.is_zero()
             ? numeric{}
             : multiply_divide(own, std::min(amount, of_all), of_all, base::rounding::nearest);
}

/// An operator who sets the position on that day gets the trade's price.
void remember_price(forced_trades& forced, const account_trade& trade) {
  const auto day = trade.at_ms / day_ms;
  const auto whole = trade.change.magnitude();
  forced.amount = (std::exchange(forced.day, day) == day ? forced.amount : numeric{}) + whole;
  forced.price += multiply_divide(trade.price - forced.price, whole, forced.amount, base::rounding::nearest);
}

/// `size` is the position before it.
void add_share(profit_row& row, numeric size, numeric change, const account_trade& trade, bool has_stored_price) {
  const auto day = trade.at_ms / day_ms;
  give_price(row, size, day < row.day ? row.last_price : trade.price, day);
  const auto before = row.today;
  for (auto* tally : {&row.total, &row.today}) {
    add_trade(*tally, change, trade.price);
    add_money(tally->fees, trade.fee_currency,
              multiply_divide(trade.fee, change, trade.change, base::rounding::nearest));
  }
  if (day < row.day && !has_stored_price) { // it was found late, and this day has begun at a price after it
    row.today.realised = before.realised;
    row.today.fees = before.fees;
  }
  row.is_cost_known = row.is_cost_known || row.total.size.is_zero();
}

void add_forced(profit_row& row, numeric size, numeric amount, const command::position_moved& what,
                bool has_stored_price) {
  const account_trade trade{what.change, what.price, what.fee, what.fee_currency, what.at_ms};
  remember_price(row.forced, trade);
  if (amount.is_zero())
    return;
  const auto change = what.change < numeric{} ? -amount : amount;
  add_share(row, size, change, trade, has_stored_price);
  row.forced.share += change;
}

/// A share without a price waits for the next one. A doubt without a price begins at the last one.
void book_row_change(profit_book& book, const row_change& change) {
  const auto found = book.rows.find({change.instrument, std::string{key_in(change.holder.scope)}});
  if (found == book.rows.end())
    return;
  auto& row = found->second;
  const auto& trade = change.trade;
  const auto* last = entry_of(book.values.prices, change.instrument);
  const bool has_price = trade.price > numeric{};
  begin_open_days(book, change.instrument, trade.at_ms / day_ms);
  if (!change.share.is_zero() && has_price)
    add_share(row, row.total.size - row.forced.share, change.share, trade, last != nullptr);
  if (!change.doubt)
    return;
  if (has_price && change.doubt->magnitude() > row.doubted.size.magnitude())
    remember_price(row.forced, trade);
  add_trade(row.doubted, *change.doubt - row.doubted.size,
            has_price         ? trade.price
            : last != nullptr ? last->value
                              : row.last_price);
  if (change.doubt->is_zero())
    row.doubted = {};
}

void book_forced(const pool_profits& pool, numeric amount, const command::position_moved& what) {
  std::vector<std::string> keys;
  for (const auto& each : what.holders)
    if (each.pool == pool.name)
      keys.emplace_back(key_in(each.scope));
  numeric keyless = exposed_to(what, pool, {});
  numeric of_keys;
  for (const auto& key : keys) {
    const auto own = key.empty() ? numeric{} : exposed_to(what, pool, key);
    keyless += -own;
    of_keys += std::max(numeric{}, own);
  }
  const auto of_all = of_keys + std::max(numeric{}, keyless);
  for (const auto& key : keys)
    if (const auto row = pool.book->rows.find({what.instrument, key}); row != pool.book->rows.end())
      add_forced(row->second, size_in(pool.sizes, row->first),
                 key.empty() ? amount : share_of(amount, exposed_to(what, pool, key), of_all), what,
                 pool.book->values.prices.contains(what.instrument));
}

/// Without a price, an operator may divide the day's forced trades in another way. Any other change waits for the next
/// price.
void book_set(profit_book& book, const command::set_position& what) {
  const holder_name holder{what.instrument, key_in(what.scope)};
  if (what.size.is_zero() && !book.rows.contains(holder))
    return;
  auto& row = open_row(book, holder, what.at_ms);
  begin_open_days(book, what.instrument, what.at_ms / day_ms);
  row.since_ms = what.at_ms;
  row.doubted = {};
  const auto forced = std::exchange(row.forced, {});
  if (what.is_cost_void) { // after a split, the old cost beside the new price would be a loss that nobody has had
    row.total.size = row.today.size = {};
    row.total.cost = row.today.cost = {};
    row.is_exact = false;
  }
  if (what.price) {
    if (const auto change = what.size - row.total.size; !change.is_zero())
      add_share(row, row.total.size, change, {.change = change, .price = *what.price, .at_ms = what.at_ms}, true);
    return;
  }
  const auto change = std::clamp(what.size - row.total.size, -forced.amount, forced.amount);
  if (change.is_zero() || forced.day != row.day)
    return;
  row.is_exact = false;
  for (auto* tally : {&row.total, &row.today})
    add_trade(*tally, change, forced.price);
}

void book_change(profit_book& book, const holder_sizes& sizes, const command::book_profit& what) {
  for (const auto& [holder, size] : sizes)
    if (holder.first == what.instrument && !size.is_zero() && what.mark)
      open_row(book, holder, what.at_ms);
  const auto* last = entry_of(book.values.prices, what.instrument);
  const bool is_delivery = last != nullptr && last->is_final && what.mark == last->value;
  for_rows_of(book, what.instrument, [&](const holder_name& holder, profit_row& row) {
    if (const auto size = size_in(sizes, holder); needs_price(row, size, what.at_ms / day_ms))
      give_price(row, size, what.mark.value_or(row.last_price), what.at_ms / day_ms, is_delivery);
  });
}

/// As far as the two positions are opposed, they close each other at their costs.
void add_tally(profit_tally& to, const profit_tally& more) {
  const auto after = to.size + more.size;
  const auto& larger = to.size.magnitude() >= more.size.magnitude() ? to : more;
  for (const auto part : {&worth::linear, &worth::inverse}) {
    const auto sum = to.cost.*part + more.cost.*part;
    to.cost.*part = are_opposed(to.size, more.size)
                        ? multiply_divide(larger.cost.*part, after, larger.size, base::rounding::nearest)
                        : sum;
    to.realised.*part += more.realised.*part + to.cost.*part - sum;
  }
  to.size = after;
  for (const auto amounts : {&profit_tally::fees, &profit_tally::funding})
    for (const auto& [currency, amount] : more.*amounts)
      add_money(to.*amounts, currency, amount);
}

void add_row(profit_row& to, profit_row more, const dated_price* last) {
  const auto day = std::max(to.day, more.day);
  begin_day(to, day, last);
  begin_day(more, day, last);
  for (const auto tally : {&profit_row::total, &profit_row::today, &profit_row::doubted})
    add_tally(to.*tally, more.*tally);
  to.is_cost_known = to.is_cost_known && more.is_cost_known;
  to.is_exact = to.is_exact && more.is_exact;
  to.forced.share += more.forced.share;
  to.since_ms = std::min(to.since_ms, more.since_ms);
}

} // namespace

void move_profits(profit_book& from, profit_book& to) {
  from.stamp.renew();
  to.stamp.renew();
  to.values.contracts.merge(from.values.contracts);
  to.values.prices.merge(from.values.prices);
  to.values.rates.merge(from.values.rates);
  to.funded_ms.merge(from.funded_ms);
  to.charged_ms.merge(from.charged_ms);
  to.payments.merge(from.payments);
  to.rows.merge(from.rows);
  for (auto& [holder, row] : from.rows) // those that both have
    add_row(to.rows.at(holder), std::move(row), entry_of(to.values.prices, holder.first));
  from = {.last_fill = from.last_fill};
}

void begin_day(profit_row& row, std::int64_t day, const dated_price* last) {
  if (day <= row.day)
    return;
  row.day = day;
  row.today = {};
  if (last == nullptr || CAFNODE_MUTANT(day_begins_at_next_price))
    return;
  add_trade(row.today, row.total.size, last->value);
  const auto doubt = std::exchange(row.doubted, {}).size;
  add_trade(row.doubted, doubt, last->value);
}

worth worth_at(numeric size, numeric price) noexcept {
  return {product(size, price, base::rounding::nearest), -quotient(size, price, base::rounding::nearest)};
}

bool needs_price(const profit_row& row, numeric size, std::int64_t day) noexcept {
  size = priced_size(row, size);
  return row.total.size != size || (row.day < day ? numeric{} : row.today.size) != size;
}

void give_price(profit_row& row, numeric size, numeric price, std::int64_t day, bool is_traded) {
  begin_day(row, day, nullptr);
  size = priced_size(row, size);
  if (const auto before = row.total.size; before != size) {
    row.is_exact = row.is_exact && is_traded;
    row.is_cost_known =
        size.is_zero() || (row.is_cost_known && !are_opposed(before, size) && size.magnitude() < before.magnitude());
  }
  for (auto* tally : {&row.total, &row.today})
    add_trade(*tally, size - tally->size, price);
  row.last_price = price;
}

void book_fill(profit_book& book, const holder_name& holder, numeric size_after, venues::side side,
               const orders::fill& fill) {
  book.stamp.renew();
  auto& row = open_row(book, holder, fill.at_ms);
  const auto change = fill.position_change(side);
  constexpr auto outdated_ms = 2 * std::chrono::milliseconds{price_stored_every}.count();
  // No price is stored while nothing is held, so the stored one can be days old.
  if (const auto* last = entry_of(book.values.prices, holder.first);
      last != nullptr && fill.at_ms > last->at_ms + outdated_ms)
    store_price(book, holder.first, {fill.price, fill.at_ms});
  if (row.day < fill.at_ms / day_ms)
    begin_open_days(book, holder.first, fill.at_ms / day_ms);
  give_price(row, size_after - change, fill.price, fill.at_ms / day_ms);
  const auto after = row.total.size + change;
  row.is_cost_known = row.is_cost_known || after.is_zero() || are_opposed(row.total.size, after);
  if (row.total.size.is_zero() || are_opposed(row.total.size, after))
    row.since_ms = fill.at_ms;
  for (auto* tally : {&row.total, &row.today}) {
    add_trade(*tally, change, fill.price);
    if (fill.is_fee_in_base) // those coins have left the position, at this price
      add_money(tally->fees, {}, product(fill.fee, fill.price, base::rounding::nearest));
    else if (!CAFNODE_MUTANT(fee_uncounted))
      add_money(tally->fees, fill.fee_currency, fill.fee);
  }
}

const std::string* booked_pool(const command::any& what) noexcept {
  if (const auto* booked = std::get_if<command::book_profit>(&what))
    return &booked->pool;
  const auto* values = std::get_if<command::book_values>(&what);
  return values != nullptr ? &values->pool : nullptr;
}

void book_command(profit_book& book, const holder_sizes& sizes, const command::any& what) {
  book.stamp.renew();
  if (const auto* stored = std::get_if<command::book_values>(&what))
    return store_values(book, stored->values);
  const auto& booked = std::get<command::book_profit>(what);
  begin_open_days(book, booked.instrument, booked.at_ms / day_ms);
  if (booked.funding.empty())
    book_change(book, sizes, booked);
  else
    book_funding(book, booked);
}

std::vector<std::string> pools_of_position(const command::any& what) {
  if (const auto* set = std::get_if<command::set_position>(&what))
    return {set->pool};
  if (const auto* changed = std::get_if<command::outside_changed>(&what))
    return changed->pools;
  if (const auto* replaced = std::get_if<command::pool_replaced>(&what))
    return {replaced->to, replaced->from}; // a single node stores them in this order, so a crash loses nothing
  const auto* moved = std::get_if<command::position_moved>(&what);
  return moved != nullptr ? moved->pools : std::vector<std::string>{};
}

void book_position(const std::vector<pool_profits>& pools, const command::any& what,
                   const std::vector<row_change>& changes) {
  for (const auto& pool : pools)
    pool.book->stamp.renew();
  for (const auto& change : changes)
    for (const auto& pool : pools)
      if (pool.name == change.holder.pool)
        book_row_change(*pool.book, change);
  if (const auto* set = std::get_if<command::set_position>(&what))
    for (const auto& pool : pools)
      book_set(*pool.book, *set);
  const auto* moved = std::get_if<command::position_moved>(&what);
  if (moved == nullptr || is_transfer(moved->cause))
    return;
  const auto undivided = moved->changes_rows ? numeric{} : moved->change.magnitude();
  numeric of_all;
  for (const auto& pool : pools)
    of_all += std::max(numeric{}, exposed_to(*moved, pool, {}));
  for (const auto& pool : pools)
    if (moved->cause == position_cause::expiry) {
      for_rows_of(*pool.book, moved->instrument, [](const holder_name&, profit_row& row) {
        row.forced = {};
        row.doubted = {};
      });
    } else if (moved->price > numeric{} && !moved->change.is_zero()) {
      begin_open_days(*pool.book, moved->instrument, moved->at_ms / day_ms);
      book_forced(pool, share_of(undivided, exposed_to(*moved, pool, {}), of_all), *moved);
    }
}

} // namespace cafnode::risk
