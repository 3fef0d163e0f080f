#include "sim/dialects/okx/backend.hpp"

#include "sim/dialects/common/holdings.hpp"
#include "sim/dialects/okx/engine_terms.hpp"

namespace cafnode::sim::okx {

namespace {

exchange_options with_self_trades(exchange_options market, const settings& options) {
  market.self_trades = options.prevents_self_trades ? self_trade_mode::cancel_maker : self_trade_mode::allow;
  return market;
}

refusal_words audit_words(const refusal& why) {
  return {status_of(why).code, std::string{name_of(why.kind)}};
}

/// 1 buy, 2 sell; in long/short mode 3 and 4 open a long or a short side, 5 and 6 close it.
int sub_type_of(const order_row& row) {
  if (row.position_idx == 0)
    return row.is_buy ? 1 : 2;
  return row.position_idx + (row.is_buy == (row.position_idx == 1) ? 2 : 4);
}

void note_settled(host_services& host, std::string_view kind, const std::string& account, const position_row& held,
                  const fill_part& how) {
  host.audit.record(kind, {{"account", account},
                           {"instrument", held.on->id},
                           {"trade_id", how.trade_id},
                           {"position", held.size.to_string()},
                           {"fee", (-how.fee).to_string()}});
}

} // namespace

backend::backend(host_services& host, const exchange_options& market)
    : host_{host},
      options_{settings_of(host)},
      instruments_{traded_instruments(options_)},
      audit_{host.audit, audit_words},
      engine_{with_self_trades(market, options_), rules_for(instruments_, options_), *this, audit_},
      book_changes_(instruments_.size()) {
  for (const instrument_row& each : instruments_)
    listing_of(each).book.listen(
        [this, number = each.number](side, numeric, numeric, numeric) { ++book_changes_[number]; });
}

const instrument_row* backend::find(std::string_view id) const {
  const auto found =
      std::find_if(instruments_.begin(), instruments_.end(), [id](const auto& each) { return each.id == id; });
  return found == instruments_.end() ? nullptr : &*found;
}

const instrument_row* backend::find(std::int64_t code) const {
  const auto found =
      std::find_if(instruments_.begin(), instruments_.end(), [code](const auto& each) { return each.code == code; });
  return found == instruments_.end() ? nullptr : &*found;
}

bool backend::is_hedged(const std::string& account) {
  return host_.faults.look(fault_type::hedge_mode, 0, account) != nullptr ||
         state_of(account).is_hedged.value_or(options_.position_mode == "long_short_mode");
}

std::int64_t backend::uid_of(const std::string& account) const {
  const auto& keys = host_.keys.all();
  return 1'000'001 +
         (std::find_if(keys.begin(), keys.end(), [&account](const auto& each) { return each.name == account; }) -
          keys.begin());
}

std::vector<position_row> backend::positions_of(const std::string& account, base::time_point then) {
  std::vector<position_row> all;
  const account_records& records = state_of(account).records;
  for (const instrument_row& on : instruments_)
    for (int idx = 0; idx <= 2; ++idx)
      if (position_row held = records.position(on, idx, then); held.created_ms != 0) {
        held.margin = margin_of(engine_, account, on.number, held.size, held.entry);
        all.push_back(std::move(held));
      }
  return all;
}

std::vector<std::pair<std::string, position_row>> backend::open_positions(std::string_view account) {
  std::vector<std::pair<std::string, position_row>> all;
  for (const auto& each : accounts_)
    for (const position_row& held : positions_of(each.first, base::time_point::max()))
      if (!held.size.is_zero() && (account.empty() || account == each.first))
        all.emplace_back(each.first, held);
  return all;
}

void backend::place(const order_request& asked, const order_row& row) {
  placing_ = &row;
  const order_result outcome = engine_.place(asked, host_.now());
  placing_ = nullptr;
  if (outcome)
    return;
  order_update ended{.order = row, .failure = status_of(outcome.fault())};
  ended.order.state = "canceled";
  ended.order.cancel_source = "0";
  ended.order.created_ms = ended.order.updated_ms = now_ms(host_);
  keep(asked.account, std::move(ended));
}

order_result backend::place(const order_request& asked, const algo_row& row) {
  placing_algo_ = &row;
  order_result outcome = engine_.place(asked, host_.now());
  placing_algo_ = nullptr;
  return outcome;
}

void backend::pay_funding(std::string_view account) {
  for (auto& [name, held] : open_positions(account)) {
    if (held.on->type != "SWAP")
      continue;
    ledger& money = engine_.accounts();
    const numeric fee =
        money.pay_funding(*money.of(name), held.on->number, held.size, listing_of(*held.on).mark, host_.now()).amount;
    held.funding += fee;
    note_settled(host_, "funding_paid", name, held, {.trade_id = std::to_string(++bills_), .fee = fee});
    keep_position(name, held);
  }
}

void backend::liquidate(std::string_view account, std::string_view how, std::int64_t percent) {
  for (const auto& [name, held] : open_positions(account))
    close_position(name, held, how, percent);
}

/// By an order of the system's, whose trade has a negative id.
void backend::close_position(const std::string& account, const position_row& held, std::string_view how,
                             std::int64_t percent) {
  listing& at = listing_of(*held.on);
  order_row row{.on = held.on,
                .id = engine_.reserve_order_id(at),
                .is_buy = held.size < numeric{},
                .position_idx = held.position_idx,
                .type = "market",
                .mode = held.mode,
                .state = "filled",
                .category = how == "adl"          ? "adl"
                            : how == "settlement" ? "delivery"
                            : percent < 100       ? "partial_liquidation"
                                                  : "full_liquidation"};
  row.size = row.filled = part_of(held.size, percent, at.what);
  row.price = row.average = floor_to(at.mark, held.on->tick);
  row.created_ms = row.updated_ms = now_ms(host_);
  ledger& money = engine_.accounts();
  const auto booked =
      money.book(*money.of(account), at.number, row.is_buy ? side::buy : side::sell, row.size, row.price, false);
  row.last = {"-" + std::to_string(++bills_ % 1'000'000'000),
              row.price,
              row.size,
              -booked.fee,
              -at.what.taker_fee,
              booked.profit,
              at.mark,
              at.index,
              false,
              row.updated_ms};
  note_settled(host_, "liquidated", account, held, row.last);
  const int sub_type = (how == "adl"          ? 125
                        : how == "settlement" ? 112
                        : percent < 100       ? 100
                                              : 104) +
                       (row.is_buy ? 1 : 0);
  keep_fill(account, std::move(row), sub_type);
  if (!options_.liquidation_is_pushed)
    updates_of(account).pop_back();
}

void backend::forget_closed(std::string_view account) {
  for (auto& [name, state] : accounts_)
    if (account.empty() || account == name)
      state.records.forget_recent();
}

void backend::on_stop(const order& changed) {
  const auto* known = find_algo(*this, changed.account, changed.id);
  CAFNODE_INVARIANT(known != nullptr || placing_algo_ != nullptr, "the engine has a stop that the gateway never took");
  algo_row row = known != nullptr ? known->row.latest() : *placing_algo_;
  update_row(row, changed);
  row.order.leverage = margin_of(engine_, changed.account, changed.on, {}, {}).leverage;
  state_of(changed.account).algos.put(row, host_.now().steady);
  if (changed.state != order_state::triggered) // else its order follows, and tells the size
    algo_updates_of(changed.account).push_back(std::move(row));
}

order_row backend::first_row_of(const order& fresh) {
  if (fresh.stop_id.empty()) {
    CAFNODE_INVARIANT(placing_ != nullptr, "the engine has an order that the gateway never took");
    return *placing_;
  }
  algo_row stop = find_algo(*this, fresh.account, fresh.stop_id)->row.latest();
  stop.placed_size = fresh.amount;
  state_of(fresh.account).algos.put(stop, host_.now().steady);
  algo_updates_of(fresh.account).push_back(stop);
  order_row row = stop.order;
  row.algo_id = stop.id;
  row.algo_label = stop.label;
  row.source = stop.leg.empty() ? "6" : "7";
  return row;
}

void backend::on_order(const order& changed) {
  if (is_trigger(changed.type))
    return on_stop(changed);
  const instrument_row& on = instruments_[changed.on];
  const order_record* known = state_of(changed.account).records.with_id(on, changed.id);
  order_row row = known != nullptr ? known->row.latest() : first_row_of(changed);
  if (row.filled != changed.filled) // its trade follows
    return;
  if (changed.cancelled_for == cancel_reason::post_only && !options_.crossing_post_only_goes_live)
    updates_of(changed.account).pop_back();
  update_row(row, changed, listing_of(on).what);
  keep(changed.account, {std::move(row)});
}

void backend::on_user_trade(const user_trade& made) {
  const trade& what = made.what;
  const instrument_row& on = instruments_[what.on];
  const instrument& rules = listing_of(on).what;
  order_row row = state_of(made.account).records.with_id(on, made.order_id)->row.latest();
  update_row(row, *engine_.orders().find(made.order_id, what.on), rules);
  row.last = {
      what.id,     what.price,      what.amount,      -made.fee,  -(made.maker ? rules.maker_fee : rules.taker_fee),
      made.profit, what.mark_price, what.index_price, made.maker, what.at_ms};
  const int sub_type = sub_type_of(row);
  keep_fill(made.account, std::move(row), sub_type);
}

void backend::keep(const std::string& account, order_update update) {
  update.order.leverage = margin_of(engine_, account, update.order.on->number, {}, {}).leverage;
  state_of(account).records.put(update.order, host_.now().steady);
  updates_of(account).push_back(std::move(update));
}

void backend::keep_fill(const std::string& account, order_row row, int sub_type) {
  const fill_part& fill = row.last;
  row.fee += fill.fee;
  row.profit += fill.profit;
  keep(account, {row, true});
  account_records& records = state_of(account).records;
  records.put(fill_row{row, ++bills_, sub_type}, host_.now().steady);
  if (row.on->is_spot())
    return;
  position_row held = records.position(*row.on, row.position_idx, base::time_point::max());
  apply_fill(held.size, held.entry, row.is_buy ? fill.size : -fill.size, fill.price, listing_of(*row.on).what);
  held.profit += fill.profit;
  held.fee += fill.fee;
  held.mode = row.mode;
  held.trade_id = fill.trade_id;
  keep_position(account, std::move(held));
}

/// The channel shows only the last state that one step of the engine left a position in.
void backend::keep_position(const std::string& account, position_row held) {
  held.updated_ms = now_ms(host_);
  if (held.created_ms == 0)
    held.created_ms = held.updated_ms;
  held.margin = margin_of(engine_, account, held.on->number, held.size, held.entry);
  state_of(account).records.put(held, host_.now().steady);
  auto& queued = events_[account].positions;
  std::erase_if(queued, [&held](const position_row& each) {
    return each.on == held.on && each.position_idx == held.position_idx;
  });
  queued.push_back(std::move(held));
}

order* open_order(backend& exchange, const order_row& row) {
  order* found = exchange.core().orders().find(row.id, row.on->number);
  return found != nullptr && found->is_live() ? found : nullptr;
}

const algo_records::order_record* find_algo(backend& exchange, const std::string& account, std::string_view id,
                                            std::string_view label) {
  const algo_records& algos = exchange.state_of(account).algos;
  return id.empty() ? algos.with_label(label) : algos.with_id_among(exchange.instruments(), id);
}

} // namespace cafnode::sim::okx
