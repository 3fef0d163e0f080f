#include "actors/risk/holdings.hpp"

#include "actors/orders/ended_stops.hpp"
#include "actors/orders/kept_ledger.hpp"
#include "runtime/base/points.hpp"

namespace cafnode::risk {

namespace {

bool is_exit(const orders::intent& order) {
  const auto& terms = order.asked;
  return terms.reduce_only && terms.purpose == orders::purpose::user && (terms.trigger || !is_immediate(terms));
}

held_order held_order_of(const orders::ledger& book, const orders::intent& order) {
  const auto& latest = order.latest();
  const bool is_limit = order.asked.kind == venues::order_kind::limit;
  const bool is_protective = order.asked.is_protective && order.is_wanted;
  const bool is_open = latest.standing == orders::standing::open;
  auto trigger = order.asked.trigger;
  if (trigger)
    trigger->price = order.trigger_price;
  return {.key = order.origin.key,
          .instrument = order.asked.instrument,
          .side = order.asked.side,
          .amount = orders::open_amount(order),
          .name = order.id.empty() ? order.attempts.front().report.label : order.id,
          .is_stop = is_protective && (!order.has_fired || is_limit),
          .stops_loss = is_protective && !order.has_fired && trigger && trigger->kind == venues::stop_kind::stop_loss &&
                        latest.is_known() && !latest.is_over(),
          .price = is_limit ? std::optional{order.price} : std::nullopt,
          .trigger = trigger,
          .filled = order.filled,
          .placed_ms = order.placed_ms,
          .is_wanted = order.is_wanted,
          .is_exit = is_exit(order),
          .has_fired = order.has_fired,
          .rests = is_open && !latest.edit,
          .is_stalled = is_protective && order.has_fired && !is_limit && is_open &&
                        latest.report.kind == venues::order_kind::limit &&
                        latest.report.state == venues::order_state::open,
          .is_closing = order.asked.purpose == orders::purpose::flatten,
          .follows_position = order.asked.follows_position,
          .is_by_operator = order.origin.is_by_operator,
          .partner = order.partner,
          .label = order.asked.is_protective ? order.first_label() : std::string{},
          .traded = order.asked.is_protective ? book.sums().of_request(order.first_label()) : base::numeric{}};
}

failed_stop failed_stop_of(const orders::ledger& book, const orders::intent& stop) {
  const auto& latest = stop.latest();
  failed_stop failed{held_order_of(book, stop), std::max(latest.report.updated_ms, latest.planned_ms),
                     latest.refusal.empty() ? latest.report.cancel_reason : latest.refusal,
                     latest.report.state == venues::order_state::cancelled &&
                         latest.report.cause() == venues::cancel_cause::user};
  failed.is_filled = stop.remainder() <= base::numeric{};
  failed.order.amount = failed.is_filled ? stop.amount_to_close() - stop.filled : stop.remainder();
  return failed;
}

const position_entry* position_entry_of(const holdings& held, const pool_holdings& pool, const holder_name& holder) {
  const auto& [instrument, key] = holder;
  return held.rules->positions().find(key.empty() ? pool_scope(pool.name) : key_scope(key), pool.name, instrument);
}

} // namespace

base::numeric pool_holdings::size_of(const std::string& instrument, std::string_view key) const {
  const auto found = sizes.find({instrument, std::string{key}});
  return found == sizes.end() ? base::numeric{} : found->second;
}

base::numeric pool_holdings::keyless_size(const std::string& instrument) const {
  base::numeric size;
  for (auto row = sizes.lower_bound({instrument, {}}); row != sizes.end() && row->first.first == instrument; ++row)
    size += row->first.second.empty() ? row->second : -row->second;
  return size;
}

base::numeric pool_holdings::outside_size(std::string_view instrument) const {
  const auto found = outside.find(instrument);
  return found == outside.end() ? base::numeric{} : found->second;
}

const venues::instrument_rules* pool_holdings::rules_of(std::string_view instrument) const {
  const auto found = listed.find(instrument);
  return found == listed.end() ? nullptr : &found->second;
}

void add_orders(pool_holdings& to, const orders::ledger& book, which_orders which) {
  if (which == which_orders::none)
    return;
  for (const auto& [number, order] : book.live())
    if (which == which_orders::all || is_exit(order))
      to.orders.push_back(held_order_of(book, order));
  for (const auto number : book.failed_stops())
    if (const auto stop = book.live().contains(number) ? nullptr : book.peek(number);
        stop && orders::has_ended_unasked(book, *stop))
      to.failed_stops.push_back(failed_stop_of(book, *stop));
}

base::numeric account_size(const holdings& held, const std::string& account, const std::string& instrument) {
  base::numeric sum;
  for (const auto& each : held.pools)
    sum += each.account == account ? each.size_of(instrument) : base::numeric{};
  return sum;
}

std::vector<std::string> pools_beside(const holdings& held, const pool_holdings& pool) {
  std::vector<std::string> names{pool.name};
  for (const auto& other : held.pools)
    if (other.account == pool.account && other.name != pool.name)
      names.push_back(other.name);
  return names;
}

bool is_confirmed_by(const account_reading* reading, const holdings& held, const pool_holdings& pool) {
  const auto agrees = [&](const auto& row) {
    const auto* listed = pool.rules_of(row.first);
    return (listed != nullptr && !listed->enforces_reduce_only()) || // spot and combinations are not compared
           reading->size_of(row.first) == account_size(held, pool.account, row.first) + pool.outside_size(row.first);
  };
  return reading != nullptr && std::ranges::all_of(reading->sizes, agrees) &&
         std::ranges::all_of(pool.listed, agrees) && std::ranges::all_of(pool.outside, agrees);
}

base::numeric amount_left(const stop_rest& rest, const orders::order_records& records) {
  auto left = rest.amount + rest.traded;
  for (const auto* kept : records.ledgers_of(rest.pool))
    left += CAFNODE_MUTANT(stop_rest_refilled) ? base::numeric{} : -kept->book().sums().of_request(rest.request());
  return std::clamp(left, base::numeric{}, rest.amount);
}

void add_outside(holdings& held) {
  const auto& book = held.rules->positions();
  std::map<std::string, std::vector<std::string>> pools; // by account
  std::set<account_instrument> places;
  for (const auto& [place, entry] : book.outside())
    places.insert(place);
  for (const auto& pool : held.pools) {
    pools[pool.account].push_back(pool.name);
    for (const auto& [instrument, listed] : pool.listed)
      if (listed.enforces_reduce_only()) // spot and combinations are not compared
        places.insert({pool.account, instrument});
  }
  for (const auto& place : places)
    if (const auto size = book.outside_size(place, pools[place.first]); !size.is_zero())
      for (auto& pool : held.pools)
        if (pool.account == place.first && !pool.ended.contains(place.second))
          pool.outside[place.second] = size;
}

std::int64_t opening_ms(const holdings& held, const pool_holdings& pool, const holder_name& holder) {
  const auto* row = entry_of(pool.profits.rows, holder);
  const auto* entry = position_entry_of(held, pool, holder);
  const bool is_set =
      entry != nullptr && entry->cause == position_cause::set && row != nullptr && entry->at_ms >= row->since_ms;
  return row == nullptr || is_set ? 0 : row->since_ms;
}

bool is_certain(const holdings& held, const pool_holdings& pool, const holder_name& holder) {
  const auto* entry = position_entry_of(held, pool, holder);
  return entry == nullptr || entry->is_certain;
}

} // namespace cafnode::risk
