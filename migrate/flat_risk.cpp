#include "migrate/flat_risk.hpp"

#include "actors/risk/rule_codec.hpp"
#include "migrate/flat_orders.hpp"

namespace cafnode::risk {

template<class Archive>
void old_fields(Archive& all, strategy_key& of) {
  std::string secret;
  all(of.name, secret, of.pools, of.may_trade, of.lease_ms, of.restore_within_ms, of.label_is_id, of.created_ms,
      of.is_revoked);
  of.secret = base::secret{std::move(secret)};
}

template<class Archive>
void old_fields(Archive& all, instrument_limits& of) {
  all(of.amount, of.value, of.collar, of.position);
}

template<class Archive>
void old_fields(Archive& all, scope_limits& of) {
  all(of.instruments, of.rate);
}

template<class Archive>
void old_fields(Archive& all, halt_rule& of) {
  all(of.mode, of.keeps_orders, of.reason, of.at_ms);
}

template<class Archive>
void old_fields(Archive& all, strategy_lease& of) {
  all(of.number, of.key, of.session, of.timeout_ms, of.holders, of.is_orphan);
}

template<class Archive>
void old_fields(Archive& all, rule_book& of) {
  all(of.version_, of.last_lease_, of.keys_, of.limits_, of.halts_, of.leases_);
}

template<class Archive>
void old_fields(Archive& all, rate_meters::meter& of) {
  all(of.spent, of.at_ms);
}

template<class Archive>
void old_fields(Archive& all, rate_meters& of) {
  all(of.meters_);
}

namespace command {

template<class Archive>
void old_fields(Archive& all, set_limits& of) {
  all(of.scope, of.instrument, of.limits, of.rate, of.clears);
}

template<class Archive>
void old_fields(Archive& all, create_key& of) {
  all(of.key, of.limits);
}

template<class Archive>
void old_fields(Archive& all, revoke_key& of) {
  all(of.name);
}

template<class Archive>
void old_fields(Archive& all, halt& of) {
  all(of.scope, of.rule);
}

template<class Archive>
void old_fields(Archive& all, resume& of) {
  all(of.scope);
}

template<class Archive>
void old_fields(Archive& all, hold_lease& of) {
  all(of.key, of.session, of.timeout_ms, of.may_create);
}

template<class Archive>
void old_fields(Archive& all, release_lease& of) {
  all(of.number);
}

template<class Archive>
void old_fields(Archive& all, any& of) {
  all.template one_of<7>(of);
}

} // namespace command

} // namespace cafnode::risk

namespace cafnode::migrate {

void convert_change(std::string& bytes) {
  if (risk::command::any change; !orders::has_record_mark(bytes) && read_whole(bytes, change))
    bytes = risk::written(change);
}

bool read(std::string_view bytes, risk::rule_book& rules) {
  return read_whole(bytes, rules);
}

bool read(std::string_view bytes, risk::rate_meters& rates) {
  return read_whole(bytes, rates);
}

} // namespace cafnode::migrate
