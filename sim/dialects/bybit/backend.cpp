#include "sim/dialects/bybit/backend.hpp"

#include "sim/dialects/bybit/encode_account.hpp"
#include "sim/dialects/bybit/engine_terms.hpp"

namespace cafnode::sim::bybit {

namespace {

/// Bybit lets an account trade with itself unless an order asks otherwise.
exchange_options with_self_trades(exchange_options market) {
  market.self_trades = self_trade_mode::allow;
  return market;
}

refusal_words audit_words(const refusal& why) {
  return {status_of(why).code, std::string{name_of(why.kind)}};
}

} // namespace

backend::backend(host_services& host, const exchange_options& market)
    : host_{host},
      options_{settings_of(host)},
      symbols_{listed_symbols(options_)},
      audit_{host.audit, audit_words},
      engine_{with_self_trades(market), rules_for(symbols_, options_, market.seed), *this, audit_},
      book_seqs_(symbols_.size(), seq_) {
  for (const symbol_row& each : symbols_)
    listing_of(each).book.listen(
        [this, number = each.number](side, numeric, numeric, numeric) { book_seqs_[number] = ++seq_; });
}

const symbol_row* backend::find(category group, std::string_view symbol) const {
  for (const symbol_row& each : symbols_)
    if (each.group == group && each.symbol == symbol)
      return &each;
  return nullptr;
}

bool backend::is_hedged(const std::string& account, const symbol_row& on) {
  if (on.group == category::spot)
    return false;
  const fault_spec* forced = host_.faults.look(fault_type::hedge_mode, 0, account);
  return (forced != nullptr && forced->text("symbol", on.symbol) == on.symbol) ||
         state_of(account).hedged.contains(on.number);
}

void backend::place(const order_request& asked, const order_row& row) {
  placing_ = &row;
  const bool is_placed = engine_.place(asked, host_.now()).has_value();
  placing_ = nullptr;
  if (!is_placed)
    reject(asked.account, row, "EC_Others");
}

void backend::reject(const std::string& account, order_row row, std::string_view reason) {
  row.status = "Rejected";
  row.reject_reason = reason;
  row.created_ms = row.updated_ms = now_ms(host_);
  keep_order(account, row);
}

status backend::refuse(const order_request& asked, refusal why) {
  why.is_spot = asked.at->what.kind == instrument_kind::spot;
  audit_.on_refusal(asked, why);
  return status_of(why);
}

void backend::settle_positions(std::string_view account, std::string_view type, std::int64_t percent) {
  for (const auto& [name, state] : accounts_)
    for (const symbol_row& on : symbols_)
      for (int idx = 0; idx <= 2 && (account.empty() || account == name); ++idx)
        if (const auto held = state.records.position(on, idx, base::time_point::max()); !held.size.is_zero())
          settle(name, held, type, percent);
}

void backend::settle(const std::string& account, const position_row& held, std::string_view type,
                     std::int64_t percent) {
  const symbol_row& on = *held.on;
  const bool is_funding = type == "Funding";
  execution_row row{.id = uuid_of(~++seq_),
                    .type = type,
                    .qty = part_of(held.size, percent, listing_of(on).what),
                    .at_ms = now_ms(host_)};
  row.price = row.mark = floor_to(listing_of(on).mark, on.tick);
  const bool opens = type == "ForwardSplitOpen"; // two for one
  if (opens) {
    row.qty += row.qty;
    row.price = floor_to(scale(row.price, 1, 2), on.tick);
  }
  row.order = {.on = &on,
               .id = uuid_of(~++seq_),
               .is_buy = (held.size > numeric{}) == (is_funding || opens),
               .position_idx = held.position_idx,
               .status = "Filled"};
  auto& owner = *engine_.accounts().of(account);
  if (is_funding) {
    const auto paid = engine_.accounts().pay_funding(owner, on.number, held.size, row.price, host_.now());
    row.fee_rate = row.order.is_buy ? paid.rate : -paid.rate;
    row.fee = -paid.amount;
  } else {
    const auto booked =
        engine_.accounts().book(owner, on.number, row.order.is_buy ? side::buy : side::sell, row.qty, row.price, false);
    row.fee = booked.fee;
    row.profit = booked.profit;
  }
  host_.audit.record(is_funding ? "funding_paid" : "liquidated", {{"account", account},
                                                                  {"instrument", on.symbol},
                                                                  {"category", name_of(on.group)},
                                                                  {"trade_id", row.id},
                                                                  {"position", held.size.to_string()},
                                                                  {"fee", row.fee.to_string()}});
  keep_execution(account, std::move(row));
  if (type == "ForwardSplitSettle")
    settle(account, held, "ForwardSplitOpen", percent);
}

void backend::forget_closed(std::string_view account, bool frees_labels) {
  for (auto& [name, state] : accounts_) {
    if (!account.empty() && account != name)
      continue;
    state.records.forget_recent();
    if (frees_labels)
      state.labels_freed = host_.now().steady;
  }
}

position_row backend::with_margin(const std::string& account, position_row held) {
  held.margin = margin_of(engine_, account, held.on->number, held.size, held.entry);
  return held;
}

ticker_row backend::ticker_of(const symbol_row& on) {
  const listing& at = listing_of(on);
  const day_summary day = day_of(at);
  const bool is_inverse = on.group == category::inverse;
  ticker_row row{&on,      day.last, floor_to(at.mark, std::min(on.tick, numeric::scaled(1, 2))), at.index, day.open,
                 day.high, day.low};
  row.volume = is_inverse ? day.cost : day.volume;
  row.turnover = is_inverse ? day.volume : day.cost;
  row.bid = {at.book.best_price(side::buy), at.book.best_amount(side::buy)};
  row.ask = {at.book.best_price(side::sell), at.book.best_amount(side::sell)};
  row.funding_rate = at.funding_rate;
  row.open_interest = at.open_interest;
  if (const std::int64_t every = options_.funding_every_ms; every > 0)
    row.next_funding_ms = (now_ms(host_) / every + 1) * every;
  return row;
}

book_view backend::book_of(const symbol_row& on, std::size_t depth) {
  return best_levels(listing_of(on).book, depth);
}

void backend::on_order(const order& changed) {
  const symbol_row& on = symbols_[changed.on];
  const order_record* known = state_of(changed.account).records.with_id(on, changed.id);
  CAFNODE_INVARIANT(known != nullptr || placing_ != nullptr, "the engine has an order that the gateway never took");
  order_row row = known != nullptr ? known->row.latest() : *placing_;
  update_row(row, changed, listing_of(on).what, options_);
  keep_order(changed.account, row);
}

void backend::on_user_trade(const user_trade& made) {
  const symbol_row& on = symbols_[made.what.on];
  const instrument& what = listing_of(on).what;
  order_row row = state_of(made.account).records.with_id(on, made.order_id)->row.latest();
  row.fee += made.fee;
  row.profit += made.profit;
  keep_order(made.account, row);
  keep_execution(made.account, {.order = std::move(row),
                                .id = made.what.id,
                                .price = made.what.price,
                                .qty = made.what.amount,
                                .fee = made.fee,
                                .fee_rate = made.maker ? what.maker_fee : what.taker_fee,
                                .profit = made.profit,
                                .mark = made.what.mark_price,
                                .is_maker = made.maker,
                                .at_ms = made.what.at_ms});
}

/// The stream shows only the last state that one step of the engine left an order in, and that a stop has fired.
void backend::keep_order(const std::string& account, const order_row& row) {
  state_of(account).records.put(row, host_.now().steady, row.reject_reason != "EC_DuplicatedClOrdID",
                                static_cast<std::size_t>(row.on->group));
  auto& queued = events_[account].orders;
  std::erase_if(queued, [&row](const order_row& each) {
    return each.on == row.on && each.id == row.id && each.status != "Triggered";
  });
  queued.push_back(row);
}

void backend::keep_execution(const std::string& account, execution_row row) {
  const symbol_row& on = *row.order.on;
  const base::time_point now = host_.now().steady;
  account_records& records = state_of(account).records;
  account_events& queued = events_[account];
  row.seq = ++seq_;
  if (on.group != category::spot) {
    position_row held = records.position(on, row.order.position_idx, now);
    if (row.type != "Funding")
      row.closed =
          apply_fill(held.size, held.entry, row.order.is_buy ? row.qty : -row.qty, row.price, listing_of(on).what);
    held.realized += row.profit - row.fee;
    held.mark = row.mark;
    held.updated_ms = row.at_ms;
    held.seq = row.seq;
    records.put(held, now);
    std::erase_if(queued.positions, [&held](const position_row& each) {
      return each.on == held.on && each.position_idx == held.position_idx;
    });
    queued.positions.push_back(with_margin(account, held));
  }
  queued.executions.push_back(row);
  records.put(std::move(row), now);
}

} // namespace cafnode::sim::bybit
