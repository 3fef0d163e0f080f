#include "sim/dialects/binance/backend.hpp"

#include "runtime/base/invariant.hpp"
#include "sim/dialects/binance/encode_account.hpp"
#include "sim/dialects/binance/engine_terms.hpp"
#include "sim/dialects/binance/errors.hpp"
#include "sim/dialects/common/requests.hpp"

#include <fmt/format.h>

namespace cafnode::sim::binance {

namespace {

refusal_words audit_words(const refusal& why) {
  return {error_of(why).code, std::string{name_of(why.kind)}};
}

} // namespace

backend::backend(host_services& host, const exchange_options& market)
    : host_{host},
      options_{settings_of(host)},
      symbols_{listed_symbols(settings_of(host))},
      audit_{host.audit, audit_words},
      engine_{market_for(market, options_), rules_for(symbols_, options_), *this, audit_},
      book_ids_(symbols_.size(), last_book_id_) {
  for (const symbol_row& each : symbols_)
    listing_of(each).book.listen([this, &each](side of, numeric price, numeric, numeric) {
      book_ids_[each.number] = ++last_book_id_;
      if (on_level_)
        on_level_(each, of, price, last_book_id_);
    });
}

const symbol_row* backend::read_symbol(request_params& given) const {
  const std::string symbol = lower_case(given.text("symbol"));
  for (const symbol_row& each : symbols_)
    if (lower_case(each.symbol) == symbol)
      return &each;
  const api_status why = symbol.empty() ? bad_parameter("symbol") : error_of(-1121);
  given.refuse(why.code, why.message);
  return nullptr;
}

market_state backend::market_of(const symbol_row& on) {
  const std::int64_t now = now_ms(host_);
  const std::int64_t every = options_.funding_every_ms;
  return {on, listing_of(on), book_ids_[on.number], now, every > 0 ? (now / every + 1) * every : 0};
}

bool backend::is_hedged(const std::string& account) {
  return state_of(account).is_hedged || host_.faults.look(fault_type::hedge_mode, 0, account) != nullptr;
}

order_result backend::place(const order_request& asked, const order_row& row) {
  placing_ = &row;
  order_result outcome = engine_.place(asked, host_.now());
  placing_ = nullptr;
  return outcome;
}

order_result backend::place(const order_request& asked, const algo_row& row) {
  placing_algo_ = &row;
  order_result outcome = engine_.place(asked, host_.now());
  placing_algo_ = nullptr;
  return outcome;
}

const algo_records::order_record* backend::find_algo(const std::string& account, std::string_view id,
                                                     std::string_view label) {
  const algo_records& algos = state_of(account).algos;
  return id.empty() ? algos.with_label(label) : algos.with_id_among(symbols_, id);
}

order_result backend::edit(order& open, const edit_request& asked, std::uint64_t by,
                           std::optional<std::int64_t> modify_id) {
  modify_id_ = modify_id;
  order_result outcome = engine_.edit(open, asked, by, host_.now());
  modify_id_.reset();
  return outcome;
}

std::vector<std::pair<std::string, position_row>> backend::open_positions(std::string_view account) const {
  std::vector<std::pair<std::string, position_row>> all;
  for (const auto& [name, state] : accounts_)
    for (const symbol_row& on : symbols_)
      for (int idx = 0; idx <= 2 && (account.empty() || account == name); ++idx)
        if (const auto held = state.records.position(on, idx, base::time_point::max()); !held.size.is_zero())
          all.emplace_back(name, held);
  return all;
}

void backend::pay_funding(std::string_view account) {
  for (const auto& [name, held] : open_positions(account)) {
    ledger& money = engine_.accounts();
    const listing& at = listing_of(*held.on);
    const auto paid = money.pay_funding(*money.of(name), at.number, held.size, at.mark, host_.now());
    audit_.on_funding(name, held.size, paid.amount, at.what);
    report_position(name, held, paid.amount);
  }
}

void backend::liquidate(std::string_view account, std::string_view how, std::int64_t percent) {
  for (const auto& [name, held] : open_positions(account)) {
    listing& at = listing_of(*held.on);
    const std::int64_t now = now_ms(host_);
    order_row row{.on = held.on,
                  .id = engine_.reserve_order_id(at),
                  .label = how == "adl" ? "adl_autoclose"
                                        : fmt::format("{}autoclose-{}", how == "settlement" ? "settlement_" : "", now),
                  .is_buy = held.size < numeric{},
                  .position_idx = held.position_idx,
                  .time_in_force = "IOC",
                  .price = floor_to(at.mark, held.on->tick),
                  .qty = part_of(held.size, percent, at.what),
                  .created_ms = now,
                  .updated_ms = now};
    report_order(name, row, "NEW");
    row.status = "FILLED";
    row.filled = row.qty;
    row.average = row.price;
    row.filled_value = multiply(row.qty, row.price);
    ledger& money = engine_.accounts();
    const auto booked =
        money.book(*money.of(name), at.number, row.is_buy ? side::buy : side::sell, row.qty, row.price, false);
    const std::string trade_id = engine_.matcher().next_trade_id(at.what);
    host_.audit.record("liquidated", {{"account", name},
                                      {"instrument", held.on->symbol},
                                      {"trade_id", trade_id},
                                      {"position", held.size.to_string()},
                                      {"fee", booked.fee.to_string()}});
    state_of(name).records.put(row, host_.now().steady);
    report_trade(name, {row, trade_id, row.price, row.qty, booked.fee, booked.profit, false});
  }
}

void backend::forget_closed(std::string_view account) {
  for (auto& [name, state] : accounts_)
    if (account.empty() || account == name) {
      state.records.forget_recent();
      state.algos.forget_recent();
    }
}

void backend::on_order(const order& changed) {
  if (is_trigger(changed.type))
    return on_stop(changed);
  const auto* maker = changed.stop_id.empty() ? nullptr : find_algo(changed.account, changed.stop_id);
  if (maker == nullptr)
    return on_plain_order(changed, placing_);
  algo_row stop = maker->row.latest();
  const order_row first = stop.order;
  const std::string_view before = std::exchange(stop.status, changed.is_live() ? "TRIGGERED" : "FINISHED");
  stop.order.id = changed.id;
  stop.order.filled = changed.filled;
  stop.order.average = average_of(listing_of(*stop.on).what, changed.filled, changed.cost);
  stop.order.updated_ms = changed.updated_ms;
  const bool order_first = host_.chance.chance(1, 2); // Binance promises no order between the two types
  if (order_first)
    on_plain_order(changed, &first);
  if (stop.status != before)
    report_algo(changed.account, stop);
  if (!order_first)
    on_plain_order(changed, &first);
}

void backend::on_stop(const order& changed) {
  const auto* known = find_algo(changed.account, changed.id);
  CAFNODE_INVARIANT(known != nullptr || placing_algo_ != nullptr, "the engine has a stop that the gateway never took");
  algo_row row = known != nullptr ? known->row.latest() : *placing_algo_;
  update_row(row, changed);
  report_algo(changed.account, row);
}

void backend::report_algo(const std::string& account, const algo_row& row) {
  state_of(account).algos.put(row, host_.now().steady);
  events_.push_back({account, "ALGO_UPDATE", encode_algo_update(row)});
}

/// `first` is its row if it is new.
void backend::on_plain_order(const order& changed, const order_row* first) {
  const symbol_row& on = symbols_[changed.on];
  account_records& records = state_of(changed.account).records;
  const auto* known = records.with_id(on, changed.id);
  CAFNODE_INVARIANT(known != nullptr || first != nullptr, "the engine has an order that the gateway never took");
  order_row row = known != nullptr ? known->row.latest() : *first;
  const bool has_traded = row.filled != changed.filled;
  update_row(row, changed, listing_of(on).what, options_);
  if (has_traded)
    return records.put(row, host_.now().steady); // its trade comes next, and is reported with it
  if (known == nullptr || !row.is_open())
    return report_order(changed.account, row, row.status == "EXPIRED_IN_MATCH" ? "EXPIRED" : row.status);
  records.put(row, host_.now().steady);
  row.modify_id = modify_id_;
  events_.push_back({changed.account, "ORDER_TRADE_UPDATE", encode_order_update({row}, "AMENDMENT")});
}

void backend::on_user_trade(const user_trade& made) {
  const order_row& row = state_of(made.account).records.with_id(symbols_[made.what.on], made.order_id)->row.latest();
  report_trade(made.account, {row, made.what.id, made.what.price, made.what.amount, made.fee, made.profit, made.maker});
}

void backend::report_order(const std::string& account, const order_row& row, std::string_view execution) {
  state_of(account).records.put(row, host_.now().steady);
  events_.push_back({account, "ORDER_TRADE_UPDATE", encode_order_update({row}, execution)});
}

void backend::report_trade(const std::string& account, trade_row made) {
  const order_row& of = made.order;
  const base::time_point now = host_.now().steady;
  account_records& records = state_of(account).records;
  position_row held = records.position(*of.on, of.position_idx, now);
  apply_fill(held.size, held.entry, of.is_buy ? made.qty : -made.qty, made.price, listing_of(*of.on).what);
  held.realized += made.profit;
  held.updated_ms = of.updated_ms;
  records.put(held, now);
  events_.push_back({account, "TRADE_LITE", encode_trade_lite(made)});
  report_position(account, held, std::nullopt);
  // Binance promises no order between the two types.
  events_.insert(events_.end() - host_.chance.between(0, 1),
                 user_event{account, "ORDER_TRADE_UPDATE", encode_order_update(made, "TRADE")});
  records.put(std::move(made), now);
}

void backend::report_position(const std::string& account, const position_row& held, std::optional<numeric> funding) {
  const numeric balance = wallet_of(*engine_.accounts().of(account), held.on->quote).balance;
  events_.push_back({account, "ACCOUNT_UPDATE",
                     encode_account_update(held, listing_of(*held.on).mark, balance, funding, now_ms(host_))});
}

} // namespace cafnode::sim::binance
