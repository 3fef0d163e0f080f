#include "actors/risk/rule_codec.hpp"

#include "actors/orders/written.hpp"
#include "actors/risk/rule_fields.hpp"

namespace cafnode::risk {

template<class Archive>
void fields(Archive& all, position_holder& of) {
  all(of.scope, of.pool);
}

template<class Archive>
void fields(Archive& all, foreign_trade& of) {
  all(of.instrument, of.id, of.change, of.price, of.at_ms);
}

template<class Archive>
void fields(Archive& all, position_reading& of) {
  all(of.instrument, of.beside, of.complete_ms, of.at_ms, of.is_confirmed, of.has_ended);
}

namespace command {

template<class Archive>
void fields(Archive& all, set_limits& of) {
  all(of.scope, of.instrument, of.limits, of.rate, of.clears, of.read, of.loss);
}

template<class Archive>
void fields(Archive& all, create_key& of) {
  all(of.key, of.limits, of.read);
}

template<class Archive>
void fields(Archive& all, revoke_key& of) {
  all(of.name);
}

template<class Archive>
void fields(Archive& all, halt& of) {
  all(of.scope, of.rule, of.read, of.is_waived);
}

template<class Archive>
void fields(Archive& all, resume& of) {
  all(of.scope, of.read);
}

template<class Archive>
void fields(Archive& all, hold_lease& of) {
  all(of.key, of.session, of.timeout_ms, of.may_create);
}

template<class Archive>
void fields(Archive& all, release_lease& of) {
  all(of.number);
}

template<class Archive>
void fields(Archive& all, position_moved& of) {
  all(of.account, of.instrument, of.cause, of.id, of.change, of.since_ms, of.at_ms, of.pools, of.holders, of.price,
      of.fee, of.fee_currency, of.changes_rows, of.step);
}

template<class Archive>
void fields(Archive& all, outside_changed& of) {
  all(of.account, of.pools, of.is_shared, of.trades, of.readings);
}

template<class Archive>
void fields(Archive& all, set_position& of) {
  all(of.scope, of.pool, of.instrument, of.size, of.was, of.by, of.reason, of.at_ms, of.read, of.price);
}

template<class Archive>
void fields(Archive& all, flatten& of) {
  all(of.scope, of.slippage, of.reason, of.at_ms, of.closes_account);
}

template<class Archive>
void fields(Archive& all, close_for_stop& of) {
  all(of.rest, of.slippage);
}

template<class Archive>
void fields(Archive& all, flatten_progress& of) {
  all(of.number, of.at_ms, of.is_over, of.left, of.is_overdue);
}

template<class Archive>
void fields(Archive& all, loss_reached& of) {
  all(of.scope, of.limit, of.loss, of.at_ms, of.admits_exits);
}

template<class Archive>
void fields(Archive& all, book_profit& of) {
  all(of.pool, of.instrument, of.at_ms, of.mark, of.funding, of.currency, of.is_fee);
}

template<class Archive>
void fields(Archive& all, book_values& of) {
  all(of.pool, of.values);
}

template<class Archive>
void fields(Archive& all, pool_replaced& of) {
  all(of.account, of.from, of.to, of.at_ms);
}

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

std::optional<command::any> read_command(std::string_view bytes) {
  return read_as<command::any>(bytes);
}

std::optional<rule_book> read_rules(std::string_view bytes) {
  return read_as<rule_book>(bytes);
}

} // namespace cafnode::risk
