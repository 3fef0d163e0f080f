#include "actors/old_formats/risk.hpp"

#include "actors/old_formats/codec.hpp"

namespace cafnode::risk {

template<class Archive>
void old_fields(Archive& all, strategy_key& of) {
  std::string secret{of.secret.reveal()};
  all(of.name, secret, of.pools, of.may_trade, of.lease_ms, of.restore_within_ms, of.label_is_id, of.created_ms,
      of.is_revoked);
  if constexpr (Archive::is_reading)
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

namespace cafnode::old_formats {

bool read(std::string_view bytes, risk::command::any& command) {
  return read_whole(bytes, command);
}

bool read(std::string_view bytes, risk::rule_book& rules) {
  return read_whole(bytes, rules);
}

bool read(std::string_view bytes, risk::rate_meters& rates) {
  return read_whole(bytes, rates);
}

std::optional<std::string> written(const risk::command::any& command) {
  return bytes_of(command);
}

std::optional<std::string> written(const risk::rule_book& rules) {
  return bytes_of(rules);
}

std::optional<std::string> written(const risk::rate_meters& rates) {
  return bytes_of(rates);
}

} // namespace cafnode::old_formats
