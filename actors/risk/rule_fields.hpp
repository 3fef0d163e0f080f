#pragma once

#include "actors/risk/rate_meters.hpp"
#include "actors/risk/reserve.hpp"
#include "actors/risk/rule_book.hpp"

// The fields of keys, limits, halts and leases in format 7. Append only: see envelope.hpp.
namespace cafnode::risk {

template<class Archive>
void fields(Archive& all, strategy_key& of) {
  std::string secret{of.secret.reveal()};
  all(of.unknown, of.name, secret, of.pools, of.may_trade, of.lease_ms, of.restore_within_ms, of.label_is_id,
      of.created_ms, of.is_revoked);
  if constexpr (Archive::is_reading)
    of.secret = base::secret{std::move(secret)};
}

template<class Archive>
void fields(Archive& all, instrument_limits& of) {
  all(of.unknown, of.amount, of.value, of.collar, of.position);
}

template<class Archive>
void fields(Archive& all, scope_limits& of) {
  all(of.unknown, of.instruments, of.rate);
}

template<class Archive>
void fields(Archive& all, halt_rule& of) {
  all(of.unknown, of.mode, of.keeps_orders, of.reason, of.at_ms, of.is_local);
}

template<class Archive>
void fields(Archive& all, strategy_lease& of) {
  all(of.unknown, of.number, of.key, of.session, of.timeout_ms, of.holders, of.is_orphan);
}

template<class Archive>
void fields(Archive& all, position_entry& of) {
  all(of.unknown, of.scope, of.pool, of.instrument, of.correction, of.is_certain, of.cause, of.change, of.at_ms,
      of.number);
}

template<class Archive>
void fields(Archive& all, position_book::move& of) {
  all(of.unknown, of.account, of.instrument, of.id, of.change, of.at_ms);
}

template<class Archive>
void fields(Archive& all, position_book& of) {
  all(of.unknown_, of.rows_, of.moves_, of.last_);
}

template<class Archive>
void fields(Archive& all, rule_book& of) {
  all(of.unknown_, of.version_, of.last_lease_, of.keys_, of.limits_, of.halts_, of.leases_, of.changed_,
      of.others_changed_, of.positions_);
}

template<class Archive>
void fields(Archive& all, rate_meters::meter& of) {
  all(of.unknown, of.spent, of.at_ms);
}

template<class Archive>
void fields(Archive& all, rate_meters& of) {
  all(of.unknown_, of.meters_);
}

template<class Archive>
void fields(Archive& all, reserve& of) {
  all(of.unknown, of.scope, of.instrument, of.kind, of.amount);
}

} // namespace cafnode::risk
