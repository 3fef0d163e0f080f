#pragma once

#include "actors/risk/profit_book.hpp"
#include "actors/risk/rate_meters.hpp"
#include "actors/risk/reserve.hpp"
#include "actors/risk/rule_book.hpp"

// The fields of keys, limits, halts and leases. Append only: see envelope.hpp.
namespace cafnode::risk {

template<class Archive>
void fields(Archive& all, strategy_key& of) {
  std::string secret{of.secret.reveal()};
  all(of.name, secret, of.pools, of.may_trade, of.lease_ms, of.restore_within_ms, of.label_is_id, of.created_ms,
      of.is_revoked, of.may_set_leverage, of.flatten_slippage, of.leverage_max);
  if constexpr (Archive::is_reading)
    of.secret = base::secret{std::move(secret)};
}

template<class Archive>
void fields(Archive& all, instrument_limits& of) {
  all(of.amount, of.value, of.collar, of.position);
}

template<class Archive>
void fields(Archive& all, scope_limits& of) {
  all(of.instruments, of.rate, of.loss, of.is_loss_reached);
}

template<class Archive>
void fields(Archive& all, halt_rule& of) {
  all(of.mode, of.keeps_orders, of.reason, of.at_ms, of.is_local, of.past_mark);
}

template<class Archive>
void fields(Archive& all, strategy_lease& of) {
  all(of.number, of.key, of.session, of.timeout_ms, of.holders, of.is_orphan);
}

template<class Archive>
void fields(Archive& all, position_entry& of) {
  all(of.scope, of.pool, of.instrument, of.correction, of.is_certain, of.cause, of.change, of.at_ms, of.number,
      of.doubt);
}

template<class Archive>
void fields(Archive& all, outside_entry& of) {
  all(of.beside, of.pools, of.read_ms, of.traded_ms, of.latest_ids);
}

template<class Archive>
void fields(Archive& all, position_book::move& of) {
  all(of.account, of.instrument, of.id, of.change, of.at_ms);
}

template<class Archive>
void fields(Archive& all, position_book& of) {
  all(of.rows_, of.moves_, of.last_, of.outside_, of.successors_);
}

template<class Archive>
void fields(Archive& all, rule_book& of) {
  all(of.version_, of.last_lease_, of.keys_, of.limits_, of.halts_, of.leases_, of.changed_, of.others_changed_,
      of.positions_, of.flattens_, of.last_flatten_, of.stop_targets_, of.resumed_);
}

template<class Archive>
void fields(Archive& all, rate_meters::meter& of) {
  all(of.spent, of.at_ms);
}

template<class Archive>
void fields(Archive& all, rate_meters& of) {
  all(of.meters_);
}

template<class Archive>
void fields(Archive& all, reserve& of) {
  all(of.scope, of.instrument, of.kind, of.amount);
}

template<class Archive>
void fields(Archive& all, loss_limit& of) {
  all(of.amount, of.currency, of.flatten_slippage);
}

template<class Archive>
void fields(Archive& all, position_left& of) {
  all(of.pool, of.instrument, of.size, of.why);
}

template<class Archive>
void fields(Archive& all, stop_rest& of) {
  all(of.stop, of.pool, of.key, of.instrument, of.side, of.amount, of.kept, of.opened_ms);
}

template<class Archive>
void fields(Archive& all, flatten_rule& of) {
  all(of.number, of.slippage, of.node, of.is_attended, of.lifts_halt, of.is_over, of.left, of.is_automatic,
      of.closes_account, of.stop, of.is_suspended);
}

template<class Archive>
void fields(Archive& all, worth& of) {
  all(of.linear, of.inverse);
}

template<class Archive>
void fields(Archive& all, profit_tally& of) {
  all(of.size, of.cost, of.realised, of.fees, of.funding);
}

template<class Archive>
void fields(Archive& all, forced_trades& of) {
  all(of.share, of.amount, of.price, of.day);
}

template<class Archive>
void fields(Archive& all, profit_row& of) {
  all(of.total, of.today, of.day, of.last_price, of.is_cost_known, of.is_exact, of.forced, of.since_ms, of.doubted);
}

template<class Archive>
void fields(Archive& all, contract_terms& of) {
  all(of.kind, of.unit_size, of.is_inverse, of.is_spread, of.coin, of.quote_currency, of.profit_currency,
      of.expires_ms);
}

template<class Archive>
void fields(Archive& all, dated_price& of) {
  all(of.value, of.at_ms, of.is_final);
}

template<class Archive>
void fields(Archive& all, market_values& of) {
  all(of.contracts, of.prices, of.rates);
}

template<class Archive>
void fields(Archive& all, profit_book& of) {
  all(of.rows, of.funded_ms, of.last_fill, of.values, of.charged_ms);
}

} // namespace cafnode::risk
