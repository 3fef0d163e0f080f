#pragma once

#include "actors/risk/profit_book.hpp"
#include "actors/risk/rate_meters.hpp"
#include "actors/risk/reserve.hpp"
#include "actors/risk/rule_book.hpp"
#include "runtime/base/stored_fields.hpp"

// The fields of keys, limits, halts and leases. Append only: see envelope.hpp.
namespace cafnode::risk {

template<class Archive>
void fields(Archive& all, strategy_key& of) {
  std::string secret{of.secret.reveal()};
  all(of.name, secret, of.pools, of.may_trade, of.lease_ms, of.restore_within_ms, of.label_is_id, of.created_ms,
      of.is_revoked, of.may_set_leverage, of.flatten_slippage, of.leverage_max, of.has_implied_pools, of.is_exclusive,
      of.successor_within_ms);
  if constexpr (Archive::is_reading)
    of.secret = base::secret{std::move(secret)};
}

CAFNODE_STORED(limit_unit, of.currency, of.contract)
CAFNODE_STORED(instrument_limits, of.amount, of.value, of.collar, of.position, of.amount_unit, of.value_unit,
               of.position_unit)
CAFNODE_STORED(scope_limits, of.instruments, of.rate, of.loss, of.is_loss_reached, of.option_slippage)
CAFNODE_STORED(halt_rule, of.mode, of.keeps_orders, of.reason, of.at_ms, of.is_local, of.past_mark)
CAFNODE_STORED(strategy_lease, of.number, of.key, of.session, of.timeout_ms, of.holders, of.is_orphan)
CAFNODE_STORED(position_entry, of.scope, of.pool, of.instrument, of.correction, of.is_certain, of.cause, of.change,
               of.at_ms, of.number, of.doubt, of.unknown_word)
CAFNODE_STORED(outside_entry, of.beside, of.pools, of.read_ms, of.traded_ms, of.latest_ids)
CAFNODE_STORED(position_book::move, of.account, of.instrument, of.id, of.change, of.at_ms)
CAFNODE_STORED(position_book, of.rows_, of.moves_, of.last_, of.outside_, of.successors_)
CAFNODE_STORED(saved_value, of.text, of.lease, of.sequence, of.at_ms)
CAFNODE_STORED(program_exit, of.how, of.at_ms, of.output)
CAFNODE_STORED(program_host, of.is_offered, of.copy, of.version, of.has_held, of.last_exit, of.failed_turns)
CAFNODE_STORED(key_line, of.lease, of.holder, of.last_holder, of.why_recalled, of.is_deserted, of.hosts, of.failures_ms,
               of.why_given_up)
CAFNODE_STORED(rule_book, of.version_, of.last_lease_, of.keys_, of.limits_, of.halts_, of.leases_, of.changed_,
               of.others_changed_, of.positions_, of.flattens_, of.last_flatten_, of.stop_targets_, of.resumed_,
               of.lines_, of.holders_ended_, of.saved_)
CAFNODE_STORED(rate_meters::meter, of.spent, of.at_ms)
CAFNODE_STORED(rate_meters, of.meters_)
CAFNODE_STORED(reserve, of.scope, of.instrument, of.kind, of.amount, of.unit_size)
CAFNODE_STORED(loss_limit, of.amount, of.currency, of.flatten_slippage)
CAFNODE_STORED(position_left, of.pool, of.instrument, of.size, of.why)
CAFNODE_STORED(stop_rest, of.stop, of.pool, of.key, of.instrument, of.side, of.amount, of.kept, of.opened_ms, of.label,
               of.traded, of.partner)
CAFNODE_STORED(flatten_rule, of.number, of.slippage, of.node, of.is_attended, of.lifts_halt, of.is_over, of.left,
               of.is_automatic, of.closes_account, of.stop, of.is_suspended, of.option_slippage, of.unpriced)
CAFNODE_STORED(worth, of.linear, of.inverse)
CAFNODE_STORED(profit_tally, of.size, of.cost, of.realised, of.fees, of.funding)
CAFNODE_STORED(forced_trades, of.share, of.amount, of.price, of.day)
CAFNODE_STORED(profit_row, of.total, of.today, of.day, of.last_price, of.is_cost_known, of.is_exact, of.forced,
               of.since_ms, of.doubted)
CAFNODE_STORED(contract_terms, of.kind, of.unit_size, of.is_inverse, of.is_spread, of.coin, of.quote_currency,
               of.profit_currency, of.expires_ms)
CAFNODE_STORED(dated_price, of.value, of.at_ms, of.is_final)
CAFNODE_STORED(market_values, of.contracts, of.prices, of.rates)
CAFNODE_STORED(profit_book, of.rows, of.funded_ms, of.last_fill, of.values, of.charged_ms, of.payments)

} // namespace cafnode::risk
