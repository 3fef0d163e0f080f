#include "actors/risk/rule_codec.hpp"

#include "actors/old_formats/risk.hpp"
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

bool needs_profits(const command::any& what) {
  if (const auto* created = std::get_if<command::create_key>(&what))
    return created->key.may_set_leverage || created->key.flatten_slippage || created->limits.loss;
  const auto* limits = std::get_if<command::set_limits>(&what);
  return limits != nullptr && limits->loss;
}

bool needs_outside_positions(const command::any& what) {
  if (const auto* set = std::get_if<command::set_position>(&what))
    return set->price.has_value();
  const auto* moved = std::get_if<command::position_moved>(&what);
  return moved != nullptr && moved->changes_rows;
}

bool needs_standing_targets(const command::any& what) {
  const auto* flatten = std::get_if<command::flatten>(&what);
  const auto* progress = std::get_if<command::flatten_progress>(&what);
  const auto* reached = std::get_if<command::loss_reached>(&what);
  const auto* created = std::get_if<command::create_key>(&what);
  return (created != nullptr && created->key.leverage_max) || (flatten != nullptr && flatten->closes_account) ||
         (progress != nullptr && progress->is_overdue) || (reached != nullptr && reached->admits_exits);
}

template<class Value>
std::optional<Value> read_any_format(std::string_view bytes) {
  Value value;
  const bool is_read = orders::is_format_7(bytes) ? orders::read_record(bytes, value) : old_formats::read(bytes, value);
  return is_read ? std::optional{std::move(value)} : std::nullopt;
}

} // namespace

std::optional<orders::feature> missing_feature(const command::any& what, std::uint32_t level) {
  static constexpr auto kinds = std::to_array<orders::feature>({{3, "set_limits"},
                                                                {3, "create_key"},
                                                                {3, "revoke_key"},
                                                                {3, "halt"},
                                                                {3, "resume"},
                                                                {3, "hold_lease"},
                                                                {3, "release_lease"},
                                                                {8, "position_moved"},
                                                                {8, "set_position"},
                                                                {8, "flatten"},
                                                                {8, "flatten_progress"},
                                                                {8, "loss_reached"},
                                                                {8, "book_profit"},
                                                                {9, "book_values"},
                                                                {9, "outside_changed"},
                                                                {9, "pool_replaced"},
                                                                {9, "close_for_stop"}});
  if (level < orders::features::profits.level && needs_profits(what))
    return orders::features::profits;
  if (const auto* booked = std::get_if<command::book_profit>(&what);
      booked != nullptr && booked->is_fee && level < orders::features::market_values.level)
    return orders::features::market_values;
  if (level < orders::features::outside_positions.level && needs_outside_positions(what))
    return orders::features::outside_positions;
  if (level < orders::features::standing_targets.level && needs_standing_targets(what))
    return orders::features::standing_targets;
  return orders::missing_feature_of(what, level, kinds);
}

std::string written(const command::any& what) {
  return orders::record_of(what);
}

std::string written(const rule_book& rules) {
  return orders::record_of(rules);
}

std::string written(const rate_meters& rates) {
  return orders::record_of(rates);
}

std::optional<command::any> read_command(std::string_view bytes) {
  return read_any_format<command::any>(bytes);
}

std::optional<rule_book> read_rules(std::string_view bytes) {
  return read_any_format<rule_book>(bytes);
}

std::optional<rate_meters> read_rates(std::string_view bytes) {
  return read_any_format<rate_meters>(bytes);
}

} // namespace cafnode::risk
