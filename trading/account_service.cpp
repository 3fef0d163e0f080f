#include "trading/account_service.hpp"

#include "actors/orders/account_positions.hpp"
#include "actors/pool/pool_board.hpp"
#include "actors/pool/state/verify_pools.hpp"
#include "actors/risk/closing_rules.hpp"
#include "actors/risk/due_bookings.hpp"
#include "actors/risk/operator_closes.hpp"
#include "actors/risk/retired_pools.hpp"
#include "actors/session/board.hpp"
#include "trading/held_orders.hpp"
#include "trading/state_audit.hpp"
#include "trading/strategy_pools.hpp"

#include <fmt/format.h>

#include <map>
#include <ranges>

namespace cafnode::trading {

namespace {

constexpr std::chrono::seconds books_every{1};
constexpr std::int64_t funding_days_max = 6; // exchanges list a week at once

bool is_of_reduce_only_order(const orders::order_records& records, const orders::told_fill& fill) {
  for (const auto* account : records.accounts())
    for (const auto* kept : account->ledgers())
      if (kept->name() == fill.ledger)
        return kept->read([&fill](const orders::ledger& ledger) {
          const auto order = ledger.peek(fill.intent);
          return order && order->asked.reduce_only && order->origin.key.empty();
        });
  return false;
}

void add_liquidation_prices(std::vector<risk::scope_view>& scopes, const risk::exchange_account& account) {
  std::map<std::string_view, base::numeric> prices; // by instrument
  for (const auto& position : account.report.positions)
    if (!position.liquidation_price.is_zero())
      prices[position.instrument] = position.liquidation_price;
  for (auto& scope : scopes)
    for (auto& row : scope.positions)
      if (const auto price = prices.find(row.instrument);
          price != prices.end() && row.account == account.name && !row.size.is_zero())
        row.liquidation_price = price->second;
}

/// A report lacks the futures that the account does not hold. Where a pool still counts one, that has to show.
void add_closed_positions(risk::exchange_account& account, const risk::holdings& held) {
  auto& stated = account.report.positions;
  for (const auto& pool : held.pools)
    for (const auto& [instrument, listed] : pool.listed)
      if (account.report.at_ms != 0 && pool.account == account.name && listed.kind == "future" && !listed.is_spread &&
          !pool.size_of(instrument).is_zero() &&
          std::ranges::count(stated, instrument, &venues::position_report::instrument) == 0)
        stated.emplace_back().instrument = instrument;
}

/// Any node of a cluster may have to flatten, and a new subscription takes up to a second.
void keep_marks_ready(const risk::holdings& held, const risk::mark_source& marks) {
  for (const auto& pool : held.pools)
    for (const auto& [instrument, listed] : pool.listed)
      if (listed.kind == "future" && !pool.size_of(instrument).is_zero())
        static_cast<void>(marks(pool.exchange, instrument));
}

/// From when on the pool may lack payments; none: it has held no future lately.
std::optional<std::int64_t> unfunded_since(const risk::pool_holdings& pool, std::int64_t now_ms) {
  std::optional<std::int64_t> since;
  for (const auto& [holder, row] : pool.profits.rows) {
    const auto* listed = pool.rules_of(holder.first);
    const auto* funded_ms = pool::row_of(pool.profits.funded_ms, holder.first);
    if (listed != nullptr && listed->kind == "future" && funded_ms != nullptr &&
        (!row.total.size.is_zero() || row.day >= now_ms / risk::day_ms - 1)) {
      const auto from_ms =
          std::clamp(pool.profits.booked_ms(holder.first, true), *funded_ms - risk::payment_late_max_ms, *funded_ms);
      since = std::max(std::min(since.value_or(now_ms), from_ms), now_ms - funding_days_max * risk::day_ms);
    }
  }
  return since;
}

/// In days since 1970; 0: the books are empty.
std::int64_t latest_booked_day(const risk::holdings& held) {
  std::int64_t day = 0;
  for (const auto& pool : held.pools)
    for (const auto& [holder, row] : pool.profits.rows)
      day = std::max(day, row.day);
  return day;
}

/// Two pools can have one name for two accounts. `pools` is null without a cluster, where names tell accounts apart.
bool is_within_account(const pool::pool_board* pools, const risk::command::pool_replaced& replaced) {
  return pools == nullptr || pools->read([&replaced](const pool::pool_picture& picture) {
    const auto& tables = picture.tables();
    const auto from = tables.pools.at(replaced.from).spec.identity;
    return !tables.accounts.contains(from) || tables.is_one_account(from, tables.pools.at(replaced.to).spec.identity);
  });
}

void mark_retired(const orders::order_records& records, const risk::holdings& held) {
  std::set<std::string, std::less<>> retired;
  for (const auto& pool : held.pools)
    if (pool.is_retired && !pool.orders.empty())
      retired.insert(pool.name);
  orders::on_trading_thread([&] {
    for (auto* account : records.accounts())
      account->set_retired(retired);
  });
}

} // namespace

std::vector<std::string> account_service::verify() const {
  std::vector<std::string> findings;
  if (inputs_.pools) {
    for (const auto half : {&pool::verify_tables, &pool::verify_ledgers})
      std::ranges::move(inputs_.pools->read([half](const pool::pool_picture& picture) { return half(picture.state); }),
                        std::back_inserter(findings));
  } else if (inputs_.records) {
    findings = orders::on_trading_thread([this] { return risk::verify(*inputs_.risk->rules(), *inputs_.records); });
  }
  std::ranges::move(verify_connections(*inputs_.board), std::back_inserter(findings));
  return findings;
}

std::shared_ptr<const risk::rate_table> account_service::rates_of(const risk::holdings& held) {
  const std::lock_guard guard{mutex_};
  if (!rates_ || rated_ != held.tables) {
    rated_ = held.tables;
    rates_ = std::make_shared<const risk::rate_table>(rated_);
  }
  return rates_;
}

/// Without a confirmed time the day that the books have goes on, so its loss still counts.
std::int64_t account_service::valuation_ms(const risk::holdings& held) const {
  const auto now = inputs_.clock->now();
  if (const auto confirmed_ms = inputs_.risk->accounts().confirmed_ms(now))
    return *confirmed_ms;
  const auto day_start_ms = latest_booked_day(held) * risk::day_ms;
  const auto host_ms = base::to_unix_ms(now.wall);
  return day_start_ms == 0 ? host_ms : std::clamp(host_ms, day_start_ms, day_start_ms + risk::day_ms - 1);
}

risk::account_view account_service::view(const risk::account_query& query) {
  const auto now = inputs_.clock->now();
  const auto reading = read(risk::which_orders::stops);
  const auto& held = *reading;
  bool is_loading = false;
  const auto prices = marks(&is_loading);
  auto made = risk::value_holdings(held, query, *rates_of(held), prices, valuation_ms(held));
  for (auto& each : made.accounts) {
    const auto report = inputs_.risk->accounts().report_of(each.name, now.steady);
    is_loading = is_loading || !report;
    each.report = report.value_or(risk::account_report{});
    if (query.key.empty() && query.instrument.empty())
      each.wallet = compare_wallet(held, prices, each.name, each.report);
    add_closed_positions(each, held);
    add_liquidation_prices(made.keys, each);
    add_liquidation_prices(made.pools, each);
  }
  made.is_loading = is_loading;
  return made;
}

/// Values the account at the exchange's own mark prices, so that a difference is none of two moments.
std::vector<risk::wallet_comparison> account_service::compare_wallet(const risk::holdings& held,
                                                                     const risk::heard_marks& marks,
                                                                     const std::string& account,
                                                                     const risk::account_report& report) {
  if (const std::lock_guard guard{mutex_}; report.at_ms <= wallets_[account].read_ms() || !held.is_current)
    return wallets_[account].comparisons();
  constexpr std::size_t fills_searched = 100;
  std::int64_t latest_fill_ms = 0;
  for (const auto& [name, fill] : latest_fills(fills_searched))
    if (const auto pool = std::ranges::find(held.pools, name, &risk::pool_holdings::name);
        pool != held.pools.end() && pool->account == account)
      latest_fill_ms = std::max(latest_fill_ms, fill.what.at_ms);
  if (!risk::is_comparable(report, held, account, latest_fill_ms)) {
    const std::lock_guard guard{mutex_};
    return wallets_[account].comparisons();
  }
  risk::account_query query;
  for (const auto& pool : held.pools)
    if (pool.account == account)
      query.pools.push_back(pool.name);
  std::map<std::string, base::numeric> stated;
  for (const auto& position : report.positions)
    if (!position.mark_price.is_zero())
      stated[position.instrument] = position.mark_price;
  const auto fresh = [&](const std::string& exchange, const std::string& instrument) {
    const auto* mark = risk::entry_of(stated, instrument);
    return mark != nullptr ? std::optional{*mark} : marks.fresh(exchange, instrument);
  };
  const auto valued = risk::value_holdings(held, query, *rates_of(held), {fresh, marks.latest}, report.at_ms);
  const std::lock_guard guard{mutex_};
  wallets_[account].take(report, valued.pools);
  return wallets_[account].comparisons();
}

/// Under a loss limit the comparison begins with the day, also if nobody looks then.
void account_service::read_wallets(const risk::holdings& held, const risk::heard_marks& marks, base::moment now) {
  auto& board = inputs_.risk->accounts();
  std::set<std::string> lacking;
  bool may_ask = false;
  {
    const std::lock_guard guard{mutex_};
    for (const auto& pool : held.pools)
      if (wallets_[pool.account].read_ms() / risk::day_ms < base::to_unix_ms(now.wall) / risk::day_ms)
        lacking.insert(pool.account);
    may_ask = !lacking.empty() && has_loss_limit(*held.rules) && now.steady >= wallets_due_;
    if (may_ask)
      wallets_due_ = now.steady + idle_funding_every;
  }
  for (const auto& account : lacking) {
    if (may_ask)
      static_cast<void>(board.report_of(account, now.steady));
    static_cast<void>(compare_wallet(held, marks, account, board.latest_report(account, now.steady)));
  }
}

risk::scope_losses account_service::limited_losses(const risk::holdings& held, const risk::heard_marks& marks) {
  return risk::losses_of(held, risk::loss_limited_scopes(*held.rules), *rates_of(held), marks, valuation_ms(held));
}

std::vector<risk::position_left> account_service::outside_pools(const std::string& scope) const {
  std::vector<risk::position_left> left;
  if (!inputs_.pools || !risk::key_in(scope).empty())
    return left;
  for (const auto& each : inputs_.board->all())
    if (const auto ledger = each->orders(); ledger && !is_of_pool(*each) && risk::reaches(scope, each->name()))
      for (const auto& [instrument, size] : ledger->read([](const orders::ledger& book) { return book.sums().all(); }))
        if (!size.is_zero())
          left.push_back({each->name(), instrument, size,
                          "a node's own connection has held it since before the cluster: close it with an order"});
  return left;
}

void account_service::hurry(const std::string& account) const {
  inputs_.risk->accounts().hurry(account);
  if (const auto records = reader_.records())
    orders::on_trading_thread([&] {
      for (auto* positions : records->accounts())
        if (positions->name() == account)
          positions->hurry(inputs_.clock->now().steady);
    });
}

void account_service::keep_books(const risk::holdings& held, const risk::heard_marks& prices) {
  const auto host_now = inputs_.clock->now();
  const auto confirmed_ms = inputs_.risk->accounts().confirmed_ms(host_now);
  const auto now = orders::dated(host_now, confirmed_ms.value_or(0));
  {
    const std::lock_guard guard{mutex_};
    if (now.steady < books_due_)
      return;
    books_due_ = now.steady + books_every;
  }
  if (const auto all = reader_.records(); !all || all->accounts().empty())
    return;
  if (held.is_current) {
    mark_retired(*reader_.records(), held);
    bind_pools(*held.rules);
    if (!confirmed_ms)
      return;
    book_market(held, prices, now);
    book_funding(held, now);
    book_operator_closes(held, now);
    if (inputs_.pools)
      keep_marks_ready(held, prices.fresh);
    read_wallets(held, prices, now);
    if (auto& board = inputs_.risk->accounts(); board.take_valuation_wish()) {
      const auto now_ms = base::to_unix_ms(now.wall);
      board.set_valuation({now_ms, risk::value_holdings(held, {}, *rates_of(held), reader_.marks_at_hand(), now_ms)});
    }
    for (auto& replaced : risk::find_replaced_pools(held, base::to_unix_ms(now.wall)))
      if (is_within_account(inputs_.pools.get(), replaced))
        inputs_.strategies->change(std::move(replaced), books_every, [](const session::order_outcome&) {});
  }
}

/// A key may have been made before there was any pool, or have been stored without its pools.
void account_service::bind_pools(const risk::rule_book& rules) const {
  if (std::ranges::none_of(rules.keys() | std::views::values, risk::lacks_pools))
    return;
  if (auto pools = strategy_pools(inputs_.pools.get(), inputs_.sessions.lock().get()); !pools.empty())
    inputs_.strategies->change(risk::command::bind_pools{std::move(pools)}, books_every,
                               [](const session::order_outcome&) {});
}

void account_service::book_operator_closes(const risk::holdings& held, base::moment now) const {
  // The first reading of `outside` can come minutes after the fill.
  constexpr std::size_t fills_searched = 1'000;
  const auto since_ms = base::to_unix_ms(now.wall - std::chrono::minutes{10});
  for (const auto& pool : held.pools) {
    if (!pool.is_here || !risk::may_have_closed_outside(pool))
      continue;
    const auto all = reader_.records();
    for (auto& close : risk::find_operator_closes(held, pool, latest_fills(fills_searched), since_ms,
                                                  std::bind_front(is_of_reduce_only_order, std::cref(*all))))
      inputs_.risk->report_position(std::move(close));
  }
}

void account_service::book_market(const risk::holdings& held, const risk::heard_marks& marks, base::moment now) {
  auto& board = inputs_.risk->accounts();
  const auto rates = rates_of(held);
  const risk::market_sources market{marks, rates.get(), std::bind_front(&risk::account_board::delivery_of, &board)};
  for (const auto& pool : held.pools) {
    auto due = risk::find_due_bookings(held, pool, market, base::to_unix_ms(now.wall));
    std::vector<risk::command::any> bookings{due.changes.begin(), due.changes.end()};
    if (!due.values.empty())
      bookings.emplace_back(risk::command::book_values{pool.name, std::move(due.values)});
    if (!bookings.empty())
      inputs_.strategies->book(pool.name, bookings, books_every);
    for (const auto& [currency, since_ms] : due.undelivered)
      board.want_deliveries(pool.account, currency, since_ms, now.steady);
  }
}

void account_service::report_unknown_words(const risk::holdings& held, const std::string& account,
                                           const std::vector<venues::funding_payment>& payments) const {
  for (const auto& payment : payments) {
    if (payment.unknown_word.empty())
      continue;
    risk::command::position_moved unknown{
        .account = account,
        .instrument = payment.instrument,
        .cause = risk::position_cause::unknown_word,
        .id = "booking " + payment.id,
        .since_ms = payment.at_ms,
        .at_ms = payment.at_ms,
        .word = payment.amount.is_zero() ? payment.unknown_word
                                         : fmt::format("{} of {} {}", payment.unknown_word, payment.amount.to_string(),
                                                       payment.currency.substr(0, 16))};
    for (const auto& pool : held.pools)
      if (pool.account == account)
        unknown.pools.push_back(pool.name);
    if (!held.rules->positions().knows(unknown))
      inputs_.risk->report_position(std::move(unknown));
  }
}

void account_service::book_funding(const risk::holdings& held, base::moment now) const {
  auto& board = inputs_.risk->accounts();
  const bool has_limit = has_loss_limit(*held.rules);
  std::map<std::string, std::int64_t> accounts;
  for (const auto& pool : held.pools)
    if (const auto since = unfunded_since(pool, base::to_unix_ms(now.wall));
        since && (pool.is_here || board.is_watched(pool.account, now.steady))) {
      auto& earliest = accounts.try_emplace(pool.account, *since).first->second;
      earliest = std::min(earliest, *since);
    }
  for (const auto& [account, since_ms] : accounts) {
    board.want_funding(account, since_ms,
                       has_limit || board.is_watched(account, now.steady) ? funding_every : idle_funding_every,
                       now.steady);
    auto payments = board.take_funding(account);
    std::erase_if(payments, [known_ms = since_ms](const auto& each) { return each.at_ms <= known_ms; });
    report_unknown_words(held, account, payments);
    std::erase_if(payments, [](const auto& payment) { return !payment.unknown_word.empty(); }); // it may be no loss
    std::ranges::sort(payments, {}, &venues::funding_payment::at_ms);
    const auto fills = payments.empty() ? std::vector<risk::pool_fill>{} : latest_fills(pool::pool_state::fills_kept);
    for (const auto& payment : payments)
      for (const auto& each : risk::funding_shares(held, account, payment, fills))
        inputs_.strategies->book(each.pool, {each}, books_every);
  }
}

base::numeric account_service::traded_after(const std::string& pool, const risk::holder_name& holder,
                                            std::int64_t after_ms) const {
  constexpr std::size_t fills_searched_max = 10'000;
  const auto& [instrument, key] = holder;
  base::numeric sum;
  for (const auto& [of_pool, fill] : latest_fills(fills_searched_max))
    if (of_pool == pool && fill.instrument == instrument && fill.what.at_ms > after_ms &&
        (key.empty() || orders::key_of_id(fill.id) == key))
      sum += fill.side == venues::side::buy ? fill.what.amount : -fill.what.amount;
  return sum;
}

std::vector<risk::pool_fill> account_service::latest_fills(std::size_t count) const {
  std::vector<risk::pool_fill> fills;
  for (auto& each : reader_.records()->latest_fills(count)) {
    const std::string connection{orders::connection_of_ledger(each.ledger)};
    fills.emplace_back(inputs_.pools ? std::string{orders::pool_of_connection(connection)} : connection,
                       std::move(each));
  }
  return fills;
}

} // namespace cafnode::trading
