#include "actors/risk/valuation.hpp"

#include "actors/orders/instrument_table.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::risk {

namespace {

using base::numeric;

constexpr auto to_nearest = base::rounding::nearest;
// Divisions leave noise in the last of the 18 places.
constexpr int figure_places = 12;
constexpr int converted_places = 8;

constexpr std::array profit_fields{&profit_figures::realised, &profit_figures::open, &profit_figures::fees,
                                   &profit_figures::funding,  &profit_figures::net,  &profit_figures::day};
constexpr profit_figures unknown_profit{{}, {}, {}, {}, {}, {}};

figure plus(figure left, figure right) {
  return left && right ? figure{*left + *right} : std::nullopt;
}

figure minus(figure left, figure right) {
  return left && right ? figure{*left - *right} : std::nullopt;
}

void add_figures(profit_figures& to, const profit_figures& more) {
  for (const auto field : profit_fields)
    to.*field = plus(to.*field, more.*field);
}

const std::string& profit_currency(const venues::instrument_rules& listed) {
  return listed.settlement_currency.empty() ? listed.quote_currency : listed.settlement_currency;
}

numeric times_unit(numeric value, const venues::instrument_rules& listed) {
  return listed.unit_size.is_zero() ? value : product(value, listed.unit_size, to_nearest);
}

numeric amount_of(const worth& sums, const venues::instrument_rules& listed) {
  return times_unit(listed.is_inverse ? sums.inverse : sums.linear, listed);
}

bool has_coins(const venues::instrument_rules* listed) {
  return listed != nullptr && (listed->kind == "future" || listed->kind == "spot");
}

numeric entry_of(const profit_tally& tally, const venues::instrument_rules& listed) {
  const auto price = listed.is_inverse ? -quotient(tally.size, tally.cost.inverse, to_nearest)
                                       : quotient(tally.cost.linear, tally.size, to_nearest);
  return price.rounded(price >= numeric::whole(1) ? converted_places : figure_places + 2);
}

/// A stop is reduce-only, so it trades no more than the whole account holds on that side.
numeric protected_size(const holdings& held, const pool_holdings& pool, const holder_name& holder, numeric size) {
  const auto side = size > numeric{} ? venues::side::sell : venues::side::buy;
  numeric sum;
  for (const auto& each : pool.orders)
    if (each.stops_loss && each.instrument == holder.first && (holder.second.empty() || each.key == holder.second) &&
        each.side == side)
      sum += each.amount;
  if (sum.is_zero())
    return sum;
  const auto of_account = account_size(held, pool.account, holder.first) + held_beside(held, pool, holder.first);
  return std::clamp(closable(of_account, side), numeric{}, std::min(sum, size.magnitude()));
}

bool is_asked_for(const account_query& query, const pool_holdings& pool) {
  return query.pools.empty() || std::ranges::count(query.pools, pool.name) != 0;
}

std::string usual_currency(const holdings& held, const account_query& query) {
  std::set<std::string> quotes;
  for (const auto& pool : held.pools)
    for (const auto& [holder, size] : pool.sizes)
      if (const auto* listed = pool.rules_of(holder.first);
          listed != nullptr && holder.second == query.key && is_asked_for(query, pool))
        quotes.insert(listed->quote_currency);
  quotes.erase("");
  for (const auto* each : {"USD", "USDT", "USDC"})
    if (quotes.contains(each) || quotes.empty())
      return each;
  return *quotes.begin();
}

/// Values positions at one moment, and notes what it lacks.
class valuer {
public:
  valuer(const holdings& held, const rate_table& rates, const mark_source& marks, std::int64_t now_ms)
      : held_{held}, rates_{rates}, marks_{marks}, today_{now_ms / day_ms} {}

  /// Whether it is closed, and nothing has happened to it today.
  [[nodiscard]] bool is_past(const pool_holdings& pool, const holder_name& holder) const {
    const auto row = pool.profits.rows.find(holder);
    return pool.sizes.at(holder).is_zero() &&
           (row == pool.profits.rows.end() || (row->second.day < today_ && row->second.total.size.is_zero()));
  }

  position_view position(const pool_holdings& pool, const holder_name& holder) {
    const auto& [instrument, key] = holder;
    position_view made{key, pool.name, pool.exchange, pool.account, instrument, pool.sizes.at(holder)};
    made.is_certain = is_certain(held_, pool, holder);
    made.profit = unknown_profit;
    if (const auto row = pool.profits.rows.find(holder); row != pool.profits.rows.end())
      made.forced_share = row->second.forced.share.rounded(figure_places);
    made.protected_size = protected_size(
        held_, pool, holder,
        std::clamp(made.size + made.forced_share, std::min(numeric{}, made.size), std::max(numeric{}, made.size)));
    const auto* listed = pool.rules_of(instrument);
    if (listed == nullptr || profit_currency(*listed).empty())
      missing_.insert(fmt::format("the contract of {} at {}", instrument, pool.exchange));
    else if (listed->is_spread && listed->is_inverse)
      missing_.insert("the prices of the legs of " + instrument);
    else
      add_prices(made, pool.profits.rows.contains(holder) ? pool.profits.rows.at(holder) : profit_row{}, *listed);
    if (!held_.is_counted)
      made.profit = unknown_profit;
    else if (is_past(pool, holder))
      made.profit.day = numeric{};
    return made;
  }

  figure convert(figure amount, const std::string& from, const std::string& to, const std::string& exchange) {
    if (!amount || amount->is_zero() || from == to)
      return amount;
    const auto converted = rates_.convert(*amount, from, to, exchange, marks_);
    if (!converted)
      missing_.insert(fmt::format("a rate from {} to {}", from, to));
    return converted ? figure{converted->rounded(converted_places)} : std::nullopt;
  }

  [[nodiscard]] const std::set<std::string>& missing() const noexcept { return missing_; }

private:
  void add_prices(position_view& made, profit_row row, const venues::instrument_rules& listed) {
    const auto size = made.size;
    made.coin = listed.base_currency;
    made.currency = profit_currency(listed);
    made.unit = !listed.unit_size.is_zero() ? "contracts" : listed.is_inverse ? listed.quote_currency : made.coin;
    const bool waits = needs_price(row, size, today_);
    const bool needs_mark = waits || !row.total.size.is_zero(); // for its profit
    const auto mark = made.mark_price =
        needs_mark || !size.is_zero() ? marks_(made.exchange, made.instrument) : std::nullopt;
    if ((needs_mark || !size.is_zero()) && !mark)
      missing_.insert(fmt::format("a mark price of {} at {}", made.instrument, made.exchange));
    const bool lacks_price = !mark && row.total.size != size + row.forced.share;
    if (!waits && row.day < today_)
      row.today = {};
    if (waits) // as it is about to be booked
      give_price(row, size, mark.value_or(row.last_price), today_);
    made.is_cost_known = row.is_cost_known;
    made.is_exact = row.is_exact;
    if (row.is_cost_known && !row.total.size.is_zero())
      made.entry_price = entry_of(row.total, listed);
    if (has_coins(&listed) && (!listed.is_inverse || size.is_zero()))
      made.coins = times_unit(size, listed);
    else if (has_coins(&listed) && mark)
      made.coins = quotient(times_unit(size, listed), *mark, to_nearest).rounded(figure_places);
    made.profit = figures_of(row.total, made, listed);
    made.profit.day = needs_mark && !mark ? std::nullopt : figures_of(row.today, made, listed).net;
    if (!row.is_cost_known)
      made.profit.open = made.profit.net = std::nullopt;
    if (lacks_price)
      made.profit.realised = made.profit.net = std::nullopt;
  }

  profit_figures figures_of(const profit_tally& tally, const position_view& of,
                            const venues::instrument_rules& listed) {
    const auto sum = [&](const money& amounts) {
      figure all = numeric{};
      for (const auto& [currency, amount] : amounts)
        all = plus(all, convert(amount, currency.empty() ? of.currency : currency, of.currency, of.exchange));
      return all;
    };
    profit_figures made{amount_of(tally.realised, listed).rounded(figure_places), std::nullopt, sum(tally.fees),
                        sum(tally.funding)};
    if (tally.size.is_zero())
      made.open = numeric{};
    else if (of.mark_price)
      made.open = (amount_of(worth_at(tally.size, *of.mark_price), listed) - amount_of(tally.cost, listed))
                      .rounded(figure_places);
    made.net = plus(plus(made.realised, made.open), minus(made.funding, made.fees));
    return made;
  }

  const holdings& held_;
  const rate_table& rates_;
  const mark_source& marks_;
  std::int64_t today_;
  std::set<std::string> missing_;
};

/// The row of that name in a list that is sorted by name.
template<class Row>
Row& row_named(std::vector<Row>& rows, const std::string& name, std::string Row::*member = &Row::name) {
  const auto at = std::ranges::lower_bound(rows, name, {}, member);
  return at != rows.end() && (*at).*member == name ? *at : *rows.insert(at, Row{name});
}

void add_position(account_view& view, valuer& values, const pool_holdings& pool, const holder_name& holder,
                  bool is_summed) {
  auto one = values.position(pool, holder);
  const auto* listed = pool.rules_of(one.instrument);
  if (one.size.is_zero())
    one.value = numeric{};
  else if (one.coins && one.mark_price)
    one.value = values.convert(
        times_unit(listed->is_inverse ? one.size : product(one.size, *one.mark_price, to_nearest), *listed),
        listed->quote_currency, view.currency, pool.exchange);
  profit_figures converted;
  for (const auto field : profit_fields)
    converted.*field = values.convert(one.profit.*field, one.currency, view.currency, pool.exchange);
  if (is_summed) {
    add_figures(view.profit, converted);
    add_figures(row_named(view.accounts, pool.account).profit, converted);
  }
  if (is_summed && has_coins(listed) && (!one.size.is_zero() || !one.is_certain)) {
    auto& coin = row_named(view.exposure, one.coin, &coin_exposure::coin);
    coin = {one.coin, plus(coin.size, one.coins), plus(coin.value, one.value), coin.is_certain && one.is_certain};
  }
  if (is_summed && listed != nullptr && !has_coins(listed) && !one.size.is_zero())
    view.missing.push_back(
        fmt::format("the delta of {}, which the exposure leaves out", position_name(one.instrument, pool.name)));
  if (!one.is_cost_known)
    view.missing.push_back(fmt::format("the cost of {}{}{}, which came without a fill",
                                       position_name(one.instrument, pool.name), one.key.empty() ? "" : " for the key ",
                                       one.key));
  auto& scope = one.key.empty() ? row_named(view.pools, pool.name) : row_named(view.keys, one.key);
  add_figures(scope.profit, converted);
  scope.positions.push_back(std::move(one));
}

/// Null: the scope is not in this view.
scope_view* scope_in(account_view& view, const holdings& held, const account_query& query, const std::string& scope) {
  if (const std::string key{key_in(scope)}; !key.empty())
    return key == query.key || (query.key.empty() && query.pools.empty()) ? &row_named(view.keys, key) : nullptr;
  for (const auto& pool : held.pools)
    if (query.key.empty() && scope == pool_scope(pool.name) && is_asked_for(query, pool))
      return &row_named(view.pools, pool.name);
  return nullptr;
}

} // namespace

rate_table::rate_table(const instrument_tables& tables) {
  constexpr std::int64_t never_ms = 4'102'444'800'000; // some exchanges let a perpetual expire in 2100 or later
  constexpr std::int64_t perpetual = 0, spot = 1;      // a dated future ranks by its expiry
  std::multimap<std::int64_t, std::pair<std::string, const venues::instrument_rules*>> ranked;
  for (const auto& [exchange, table] : tables)
    for (const auto& each : table->all())
      if (has_coins(&each) && each.state == venues::instrument_state::open)
        ranked.emplace(each.kind == "spot"           ? spot
                       : each.expires_ms >= never_ms ? perpetual
                                                     : each.expires_ms,
                       std::pair{exchange, &each});
  for (const auto& [rank, listing] : ranked) {
    const auto& [exchange, each] = listing;
    if (auto& known = sources_[{each->base_currency, each->quote_currency}]; rank <= spot || known.empty()) {
      known.push_back({exchange, each->name, false});
      sources_[{each->quote_currency, each->base_currency}].push_back({exchange, each->name, true});
    }
  }
}

figure rate_table::convert_once(figure amount, const std::pair<std::string, std::string>& currencies,
                                const std::string& exchange, const mark_source& marks) const {
  constexpr std::size_t tries_max = 4; // each is a subscription
  const auto found = sources_.find(currencies);
  if (found == sources_.end())
    return std::nullopt;
  std::set<std::string_view> tried;
  for (const bool is_own : {true, false})
    for (const auto& by : found->second) {
      if ((by.exchange == exchange) != is_own || tried.size() >= tries_max || !tried.insert(by.exchange).second)
        continue;
      const auto mark = marks(by.exchange, by.instrument).value_or(numeric{});
      if (mark <= numeric{})
        continue;
      if (!amount)
        return std::nullopt;
      return by.divides ? quotient(*amount, mark, to_nearest) : product(*amount, mark, to_nearest);
    }
  return std::nullopt;
}

figure rate_table::convert(numeric amount, const std::string& from, const std::string& to, const std::string& exchange,
                           const mark_source& marks) const {
  auto made = convert_once(amount, {from, to}, exchange, marks);
  for (const std::string between : {"BTC", "USDT", "USDC", "USD"})
    if (!made && sources_.contains({from, between}) && sources_.contains({between, to}))
      made = convert_once(convert_once(amount, {from, between}, exchange, marks), {between, to}, exchange, marks);
  return made;
}

day_loss loss_of(const holdings& held, const std::string& scope, const std::string& currency, const rate_table& rates,
                 const mark_source& marks, std::int64_t now_ms) {
  valuer values{held, rates, marks, now_ms};
  const auto key = key_in(scope);
  figure loss = numeric{};
  for (const auto& pool : held.pools) {
    if (key.empty() && scope != pool_scope(pool.name))
      continue;
    for (const auto& [holder, size] : pool.sizes)
      if (holder.second == key && !values.is_past(pool, holder)) {
        const auto one = values.position(pool, holder);
        loss = minus(loss, values.convert(one.profit.day, one.currency, currency, pool.exchange));
      }
  }
  return {loss, loss || values.missing().empty() ? std::string{} : *values.missing().begin()};
}

account_view value_holdings(const holdings& held, const account_query& query, const rate_table& rates,
                            const mark_source& marks, std::int64_t now_ms) {
  account_view view{query.currency.empty() ? usual_currency(held, query) : query.currency, now_ms / day_ms * day_ms};
  valuer values{held, rates, marks, now_ms};
  const auto* key = held.rules->find_key(query.key);
  if (!query.key.empty())
    row_named(view.keys, query.key);
  for (const auto& pool : held.pools) {
    if (!is_asked_for(query, pool))
      continue;
    if (key == nullptr || is_asked_for({.pools = key->pools}, pool))
      row_named(view.accounts, pool.account).pools.push_back(pool.name);
    for (const auto& [holder, size] : pool.sizes)
      if ((query.key.empty() || holder.second == query.key) &&
          !(pool.ended.contains(holder.first) && values.is_past(pool, holder)))
        add_position(view, values, pool, holder, holder.second == query.key);
  }
  auto missing = values.missing();
  for (const auto& [scope, limits] : held.rules->limits())
    if (auto* shown = limits.loss ? scope_in(view, held, query, scope) : nullptr) {
      const auto lost = loss_of(held, scope, limits.loss->currency, rates, marks, now_ms);
      shown->limit = limits.loss;
      shown->is_limit_reached = limits.is_loss_reached;
      shown->loss = lost.loss;
      missing.insert(lost.missing);
    }
  missing.erase("");
  view.missing.insert(view.missing.end(), missing.begin(), missing.end());
  if (!held.is_counted) {
    view.profit = unknown_profit;
    view.missing = {"any profit, until all nodes run a version that counts it"};
  }
  return view;
}

} // namespace cafnode::risk
