#include "actors/risk/valuation.hpp"

#include "runtime/base/points.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <unordered_map>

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

numeric times_unit(numeric value, const contract_terms& terms) {
  return terms.unit_size.is_zero() ? value : product(value, terms.unit_size, to_nearest);
}

numeric amount_of(const worth& sums, const contract_terms& terms) {
  return times_unit(terms.is_inverse ? sums.inverse : sums.linear, terms);
}

numeric open_profit(const profit_tally& tally, numeric price, const contract_terms& terms) {
  if (tally.size.is_zero())
    return {};
  const auto now = terms.is_inverse ? -quotient(tally.size, price, to_nearest) : product(tally.size, price, to_nearest);
  return (times_unit(now, terms) - amount_of(tally.cost, terms)).rounded(figure_places);
}

numeric entry_price_of(const profit_tally& tally, const contract_terms& terms) {
  const auto price = terms.is_inverse ? -quotient(tally.size, tally.cost.inverse, to_nearest)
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
  const auto of_account = account_size(held, pool.account, holder.first) + pool.outside_size(holder.first);
  return std::clamp(closable(of_account, side), numeric{}, std::min(sum, size.magnitude()));
}

bool is_asked_for(const account_query& query, const pool_holdings& pool) {
  return query.pools.empty() || std::ranges::count(query.pools, pool.name) != 0;
}

std::string usual_currency(const holdings& held, const account_query& query) {
  std::set<std::string> quotes;
  for (const auto& pool : held.pools)
    for (const auto& [holder, size] : pool.sizes)
      if (const auto terms = contract_of(pool, holder.first);
          terms && holder.second == query.key && is_asked_for(query, pool))
        quotes.insert(terms->quote_currency);
  quotes.erase("");
  for (const auto* each : {"USD", "USDT", "USDC"})
    if (quotes.contains(each) || quotes.empty())
      return each;
  return *quotes.begin();
}

/// Values positions at one moment, and notes what it lacks.
class valuer {
public:
  valuer(const holdings& held, const rate_table& rates, const heard_marks& marks, std::int64_t now_ms)
      : held_{held}, rates_{rates}, marks_{marks}, now_ms_{now_ms}, today_{now_ms / day_ms} {}

  /// Whether it is closed, and nothing has happened to it today.
  [[nodiscard]] bool is_past(const pool_holdings& pool, const holder_name& holder) const {
    const auto row = pool.profits.rows.find(holder);
    return pool.sizes.at(holder).is_zero() &&
           (row == pool.profits.rows.end() || (row->second.day < today_ && !row->second.is_open()));
  }

  position_view position(const pool_holdings& pool, const holder_name& holder) {
    const auto& [instrument, key] = holder;
    position_view made{key, pool.name, pool.exchange, pool.account, instrument, pool.sizes.at(holder)};
    made.is_certain = is_certain(held_, pool, holder);
    made.profit = unknown_profit;
    made.protected_size = protected_size(held_, pool, holder, made.size);
    if (const auto priced = price_row(pool, holder, made.size))
      add_prices(made, pool, *priced);
    if (is_past(pool, holder))
      made.profit.day = numeric{};
    return made;
  }

  /// Adds what is known of one position's day. A fee without a rate does not hide the rest.
  void add_day(day_loss& to, const pool_holdings& pool, const holder_name& holder, numeric size,
               const std::string& currency) {
    const auto priced = price_row(pool, holder, size);
    if (!priced) {
      to.doubt.reset();
      return;
    }
    const auto& [terms, today] = std::tie(priced->terms, priced->row.today);
    const auto& own = terms.profit_currency;
    const auto price = priced->price.value_or(priced->row.last_price);
    auto sum = amount_of(today.realised, terms).rounded(figure_places) + open_profit(today, price, terms);
    for (const auto& [paid_in, amount] : today.funding)
      sum += convert(amount, paid_in.empty() ? own : paid_in, own, pool).value_or(numeric{});
    for (const auto& [paid_in, amount] : today.fees)
      sum += -convert(amount, paid_in.empty() ? own : paid_in, own, pool).value_or(numeric{});
    const auto profit = convert(sum, own, currency, pool);
    to.loss += -profit.value_or(numeric{});
    const auto& doubted = priced->row.doubted;
    if (!doubted.size.is_zero())
      doubted_loss_ +=
          -convert(amount_of(doubted.realised, terms).rounded(figure_places) + open_profit(doubted, price, terms), own,
                   currency, pool)
               .value_or(numeric{});
    if (!profit || (!priced->price && price.is_zero() && !priced->unpriced_size.is_zero()))
      to.doubt.reset();
    else if (!priced->unpriced_size.is_zero())
      to.doubt = plus(
          to.doubt, convert(amount_of(worth_at(priced->unpriced_size, price), terms).magnitude(), own, currency, pool));
  }

  figure convert(figure amount, const std::string& from, const std::string& to, const pool_holdings& pool) {
    if (!amount || amount->is_zero() || from == to)
      return amount;
    auto converted = rates_.convert(*amount, from, to, pool.exchange, marks_.fresh);
    if (!converted) {
      converted = convert_by_old_rate(*amount, from, to, pool);
      if (converted)
        note_stale(fmt::format("a fresh rate from {} to {}", from, to));
      else
        unvalued_.insert(fmt::format("a rate from {} to {}", from, to));
    }
    return converted ? figure{converted->rounded(converted_places)} : std::nullopt;
  }

  /// What the days that were added have lost on top, if trades by others have closed the doubted positions.
  [[nodiscard]] numeric doubted_loss() const noexcept { return doubted_loss_; }

  /// What has never had a value.
  [[nodiscard]] const std::set<std::string>& unvalued() const noexcept { return unvalued_; }

  /// What counts at its last known value.
  [[nodiscard]] const std::set<std::string>& stale() const noexcept { return stale_; }

  /// Rises whenever such a value is used.
  [[nodiscard]] std::size_t stale_uses() const noexcept { return stale_uses_; }

private:
  /// A row as it will be once today's prices are booked.
  struct priced_row {
    contract_terms terms;
    profit_row row;
    figure price{};
    bool is_fresh = false;
    bool needs_mark = false;  // for its profit
    bool lacks_price = false; // for a change without a fill
    numeric unpriced_size{};  // that has an old price, or none
  };

  void note_stale(std::string what) {
    stale_.insert(std::move(what));
    ++stale_uses_;
  }

  [[nodiscard]] figure convert_by_old_rate(numeric amount, const std::string& from, const std::string& to,
                                           const pool_holdings& pool) const {
    if (const auto* stored = entry_of(pool.profits.values.rates, currency_pair{from, to}))
      return product(amount, stored->value, to_nearest);
    return rates_.convert(amount, from, to, pool.exchange, [this](const auto& exchange, const auto& instrument) {
      const auto heard = marks_.latest(exchange, instrument);
      return heard ? figure{heard->value} : std::nullopt;
    });
  }

  /// Empty: the exchange has booked nothing for this position that the nodes cannot count.
  [[nodiscard]] std::string_view unknown_word_of(const pool_holdings& pool, const holder_name& holder) const {
    const auto& [instrument, key] = holder;
    if (CAFNODE_MUTANT(unknown_word_valued))
      return {};
    if (const auto* word = held_.unknown_words.empty()
                               ? nullptr
                               : entry_of(held_.unknown_words, account_instrument{pool.account, instrument}))
      return *word;
    const auto& book = held_.rules->positions();
    const auto* row = held_.has_unknown_rows
                          ? book.find(key.empty() ? pool_scope(pool.name) : key_scope(key), pool.name, instrument)
                          : nullptr;
    return row != nullptr ? std::string_view{row->unknown_word} : std::string_view{};
  }

  /// None: its profit cannot be computed.
  std::optional<priced_row> price_row(const pool_holdings& pool, const holder_name& holder, numeric size) {
    const auto& instrument = holder.first;
    if (const auto word = unknown_word_of(pool, holder); !word.empty()) {
      unvalued_.insert(fmt::format("what `{}` has done to {}", word, position_name(instrument, pool.name)));
      return std::nullopt;
    }
    auto terms = contract_of(pool, instrument);
    if (!terms || (terms->is_spread && terms->is_inverse)) {
      unvalued_.insert(terms ? "the prices of the legs of " + instrument
                             : fmt::format("the contract of {} at {}", instrument, pool.exchange));
      return std::nullopt;
    }
    const auto* booked = entry_of(pool.profits.rows, holder);
    priced_row made{std::move(*terms), booked != nullptr ? *booked : profit_row{}};
    auto& row = made.row;
    if (row.day < today_)
      begin_day(row, today_, entry_of(pool.profits.values.prices, instrument));
    const bool waits = needs_price(row, size, today_);
    made.needs_mark = waits || row.is_open();
    if (!made.needs_mark && size.is_zero())
      return made;
    const auto known = price_of(pool, instrument, made.terms, marks_, now_ms_);
    if (!known)
      unvalued_.insert(fmt::format("a mark price of {} at {}", instrument, pool.exchange));
    else if (known->is_old)
      note_stale(fmt::format("{} of {} at {}",
                             has_ended(pool, instrument, now_ms_) ? "the delivery price" : "a fresh mark price",
                             instrument, pool.exchange));
    if (!known || known->is_old)
      made.unpriced_size =
          std::max({row.total.size.magnitude(), size.magnitude(), (size + row.doubted.size).magnitude()});
    made.price = known ? figure{known->price.value} : std::nullopt;
    made.is_fresh = known && known->is_fresh;
    made.lacks_price = !known && row.total.size != priced_size(row, size);
    if (waits)
      give_price(row, size, made.price.value_or(row.last_price), today_, known && known->price.is_final);
    return made;
  }

  void add_prices(position_view& made, const pool_holdings& pool, const priced_row& priced) {
    const auto& [terms, row, price, is_fresh, needs_mark, lacks_price, unpriced_size] = priced;
    const auto size = made.size;
    made.coin = terms.coin;
    made.currency = terms.profit_currency;
    made.is_spot = terms.kind == "spot";
    made.unit = !terms.unit_size.is_zero() ? "contracts" : terms.is_inverse ? terms.quote_currency : made.coin;
    made.mark_price = is_fresh ? price : std::nullopt;
    made.is_cost_known = row.is_cost_known;
    made.is_exact = row.is_exact;
    if (row.is_cost_known && !row.total.size.is_zero())
      made.entry_price = entry_price_of(row.total, terms);
    if (has_coins(terms.kind) && (!terms.is_inverse || size.is_zero()))
      made.coins = times_unit(size, terms);
    else if (has_coins(terms.kind) && made.mark_price)
      made.coins = quotient(times_unit(size, terms), *made.mark_price, to_nearest).rounded(figure_places);
    made.profit = figures_of(row.total, pool, priced);
    made.profit.day = needs_mark && !price ? std::nullopt : figures_of(row.today, pool, priced).net;
    if (!row.is_cost_known)
      made.profit.open = made.profit.net = std::nullopt;
    if (lacks_price)
      made.profit.realised = made.profit.net = std::nullopt;
  }

  profit_figures figures_of(const profit_tally& tally, const pool_holdings& pool, const priced_row& priced) {
    const auto& own = priced.terms.profit_currency;
    const auto sum = [&](const money& amounts) {
      figure all = numeric{};
      for (const auto& [currency, amount] : amounts)
        all = plus(all, convert(amount, currency.empty() ? own : currency, own, pool));
      return all;
    };
    profit_figures made{amount_of(tally.realised, priced.terms).rounded(figure_places), std::nullopt, sum(tally.fees),
                        sum(tally.funding)};
    if (tally.size.is_zero() || priced.price)
      made.open = open_profit(tally, priced.price.value_or(numeric{}), priced.terms);
    made.net = plus(plus(made.realised, made.open), minus(made.funding, made.fees));
    return made;
  }

  const holdings& held_;
  const rate_table& rates_;
  const heard_marks& marks_;
  std::int64_t now_ms_;
  std::int64_t today_;
  std::set<std::string> unvalued_;
  std::set<std::string> stale_;
  std::size_t stale_uses_ = 0;
  numeric doubted_loss_;
};

/// Adds up one scope's loss of the day.
class loss_sum {
public:
  loss_sum(valuer values, std::string currency) : values_{std::move(values)}, currency_{std::move(currency)} {}

  void add(const pool_holdings& pool, const holder_name& holder, numeric size) {
    if (size.is_zero() && values_.is_past(pool, holder))
      return;
    const auto stale_before = values_.stale_uses();
    values_.add_day(lost_, pool, holder, size, currency_);
    if (values_.stale_uses() != stale_before)
      lost_.gap.positions.emplace(pool.name, holder.first);
  }

  /// Without the sizes of its gap.
  [[nodiscard]] day_loss finish() {
    lost_.loss += std::max(numeric{}, values_.doubted_loss());
    lost_.gap.is_whole_scope = !values_.unvalued().empty();
    if (const auto& lacks = lost_.gap.is_whole_scope ? values_.unvalued() : values_.stale(); !lacks.empty())
      lost_.gap.lacks = *lacks.begin();
    return std::move(lost_);
  }

private:
  valuer values_;
  std::string currency_;
  day_loss lost_;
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
  const auto terms = contract_of(pool, one.instrument);
  if (one.size.is_zero())
    one.value = numeric{};
  else if (one.coins && one.mark_price)
    one.value = values.convert(
        times_unit(terms->is_inverse ? one.size : product(one.size, *one.mark_price, to_nearest), *terms),
        terms->quote_currency, view.currency, pool);
  profit_figures converted;
  for (const auto field : profit_fields)
    converted.*field = values.convert(one.profit.*field, one.currency, view.currency, pool);
  if (is_summed) {
    add_figures(view.profit, converted);
    add_figures(row_named(view.accounts, pool.account).profit, converted);
  }
  if (is_summed && terms && has_coins(terms->kind) && (!one.size.is_zero() || !one.is_certain)) {
    auto& coin = row_named(view.exposure, one.coin, &coin_exposure::coin);
    coin = {one.coin, plus(coin.size, one.coins), plus(coin.value, one.value), coin.is_certain && one.is_certain};
  }
  if (is_summed && terms && !has_coins(terms->kind) && !one.size.is_zero())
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

std::map<position_place, numeric> sizes_in(const holdings& held, const std::string& scope) {
  const auto key = key_in(scope);
  std::map<position_place, numeric> sizes;
  for (const auto& pool : held.pools)
    if (!key.empty() || scope == pool_scope(pool.name))
      for (const auto& [holder, size] : pool.sizes)
        if (holder.second == key && !size.is_zero())
          sizes[{pool.name, holder.first}] = size;
  return sizes;
}

scope_losses losses_of(const holdings& held, const scope_currencies& scopes, const rate_table& rates,
                       const heard_marks& marks, std::int64_t now_ms) {
  std::map<std::string_view, loss_sum> sums;
  std::unordered_map<std::string_view, loss_sum*> sums_by_key;
  for (const auto& [scope, currency] : scopes) {
    auto& sum = sums.try_emplace(scope, valuer{held, rates, marks, now_ms}, currency).first->second;
    if (const auto key = key_in(scope); !key.empty())
      sums_by_key.emplace(key, &sum);
  }
  for (const auto& pool : held.pools) {
    const auto of_pool = sums.find(pool_scope(pool.name));
    sums_by_key[{}] = of_pool != sums.end() ? &of_pool->second : nullptr;
    for (const auto& [holder, size] : pool.sizes)
      if (const auto sum = sums_by_key.find(holder.second); sum != sums_by_key.end() && sum->second != nullptr)
        sum->second->add(pool, holder, size);
  }
  scope_losses losses;
  for (auto& [scope, sum] : sums) {
    auto& [name, lost] = *losses.emplace(scope, sum.finish()).first;
    if (!lost.gap.lacks.empty())
      lost.gap.sizes = sizes_in(held, name);
  }
  return losses;
}

scope_currencies loss_limited_scopes(const rule_book& rules) {
  scope_currencies scopes;
  for (const auto& [scope, limits] : rules.limits())
    if (limits.loss)
      scopes.emplace(scope, limits.loss->currency);
  return scopes;
}

account_view value_holdings(const holdings& held, const account_query& query, const rate_table& rates,
                            const heard_marks& marks, std::int64_t now_ms) {
  account_view view{query.currency.empty() ? usual_currency(held, query) : query.currency, now_ms / day_ms * day_ms};
  valuer values{held, rates, marks, now_ms};
  const auto* key = held.rules->find_key(query.key);
  if (!query.key.empty())
    row_named(view.keys, query.key);
  std::set<std::string> unread;
  for (const auto& pool : held.pools) {
    if (!is_asked_for(query, pool))
      continue;
    if (key == nullptr || is_asked_for({.pools = key->pools}, pool)) {
      auto& account = row_named(view.accounts, pool.account);
      account.pools.push_back(pool.name);
      account.outside.assign(pool.outside.begin(), pool.outside.end());
      if (!pool.is_read)
        unread.insert(fmt::format("the positions of {}, which the exchange has not listed yet", pool.account));
    }
    for (const auto& [holder, size] : pool.sizes)
      if ((query.key.empty() || holder.second == query.key) &&
          (query.instrument.empty() || holder.first == query.instrument) &&
          !(pool.ended.contains(holder.first) && values.is_past(pool, holder)))
        add_position(view, values, pool, holder, holder.second == query.key);
  }
  auto missing = values.unvalued();
  missing.insert(values.stale().begin(), values.stale().end());
  auto limited = query.instrument.empty() ? loss_limited_scopes(*held.rules) : scope_currencies{};
  std::erase_if(limited, [&](const auto& scope) { return scope_in(view, held, query, scope.first) == nullptr; });
  for (const auto& [scope, lost] : losses_of(held, limited, rates, marks, now_ms)) {
    const auto& limits = held.rules->limits().at(scope);
    auto* shown = scope_in(view, held, query, scope);
    shown->limit = limits.loss;
    shown->is_limit_reached = limits.is_loss_reached;
    shown->loss = lost.gap.is_whole_scope ? std::nullopt : figure{lost.loss};
    missing.insert(lost.gap.lacks);
  }
  missing.merge(unread);
  missing.erase("");
  view.missing.insert(view.missing.end(), missing.begin(), missing.end());
  return view;
}

} // namespace cafnode::risk
