#include "actors/risk/rule_codec.hpp"

#include "actors/orders/written.hpp"
#include "actors/risk/rule_fields.hpp"
#include "runtime/base/stored_fields.hpp"

namespace cafnode::risk {

CAFNODE_STORED(position_holder, of.scope, of.pool)
CAFNODE_STORED(foreign_trade, of.instrument, of.id, of.change, of.price, of.at_ms)
CAFNODE_STORED(position_reading, of.instrument, of.beside, of.complete_ms, of.at_ms, of.is_confirmed, of.has_ended)

namespace command {

CAFNODE_STORED(set_limits, of.scope, of.instrument, of.limits, of.rate, of.clears, of.read, of.loss, of.option_slippage)
CAFNODE_STORED(create_key, of.key, of.limits, of.read)
CAFNODE_STORED(revoke_key, of.name)
CAFNODE_STORED(halt, of.scope, of.rule, of.read, of.is_waived)
CAFNODE_STORED(resume, of.scope, of.read)
CAFNODE_STORED(hold_lease, of.key, of.session, of.timeout_ms, of.may_create)
CAFNODE_STORED(release_lease, of.number, of.session)
CAFNODE_STORED(position_moved, of.account, of.instrument, of.cause, of.id, of.change, of.since_ms, of.at_ms, of.pools,
               of.holders, of.price, of.fee, of.fee_currency, of.changes_rows, of.step, of.word)
CAFNODE_STORED(outside_changed, of.account, of.pools, of.is_shared, of.trades, of.readings)
CAFNODE_STORED(set_position, of.scope, of.pool, of.instrument, of.size, of.was, of.by, of.reason, of.at_ms, of.read,
               of.price)
CAFNODE_STORED(flatten, of.scope, of.slippage, of.reason, of.at_ms, of.closes_account, of.option_slippage)
CAFNODE_STORED(close_for_stop, of.rest, of.slippage)
CAFNODE_STORED(flatten_progress, of.number, of.at_ms, of.is_over, of.left, of.is_overdue, of.unpriced)
CAFNODE_STORED(loss_reached, of.scope, of.limit, of.loss, of.at_ms, of.admits_exits)
CAFNODE_STORED(book_profit, of.pool, of.instrument, of.at_ms, of.mark, of.funding, of.currency, of.is_fee, of.id)
CAFNODE_STORED(book_values, of.pool, of.values)
CAFNODE_STORED(pool_replaced, of.account, of.from, of.to, of.at_ms)
CAFNODE_STORED(bind_pools, of.pools)
CAFNODE_STORED(bind_units, of.key, of.pool, of.instrument, of.amount_unit, of.value_unit)
CAFNODE_STORED(leave_key, of.key, of.session, of.hands_over)
CAFNODE_STORED(pass_key, of.key, of.session, of.last_holder)
CAFNODE_STORED(end_key_lease, of.key, of.last_holder, of.nodes, of.why)
CAFNODE_STORED(recall_holder, of.key, of.holder, of.why)
CAFNODE_STORED(desert_key, of.key, of.last_holder)
CAFNODE_STORED(save_value, of.key, of.saved)
CAFNODE_STORED(clear_value, of.key)
CAFNODE_STORED(offer_program, of.key, of.copy, of.version)
CAFNODE_STORED(end_program, of.key, of.copy, of.exit, of.was_asked, of.is_clean, of.intensity, of.period_ms)

} // namespace command

namespace {

template<class Value>
std::optional<Value> read_as(std::string_view bytes) {
  Value value;
  return orders::read_record(bytes, value) ? std::optional{std::move(value)} : std::nullopt;
}

} // namespace

std::string written(const command::any& what) {
  return orders::record_of(what);
}

std::string written(const rule_book& rules) {
  return orders::record_of(rules);
}

std::string written(const instrument_limits& limits) {
  return orders::record_of(limits);
}

std::optional<instrument_limits> read_limits(std::string_view bytes) {
  return read_as<instrument_limits>(bytes);
}

std::optional<command::any> read_command(std::string_view bytes) {
  return read_as<command::any>(bytes);
}

std::optional<rule_book> read_rules(std::string_view bytes) {
  return read_as<rule_book>(bytes);
}

} // namespace cafnode::risk
