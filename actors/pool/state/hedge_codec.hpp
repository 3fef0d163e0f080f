#pragma once

#include "actors/pool/state/hedge_tables.hpp"
#include "runtime/consensus/log/bytes.hpp"

// How the rules, balances and commands of hedges are written down: see record_codec.hpp.

namespace cafnode::conf {

template<class Archive>
void fields(Archive& all, hedge_rule& of) {
  all(of.instrument, of.to_pool, of.to_instrument, of.size.times, of.size.per, of.size.price, of.order_max);
}

} // namespace cafnode::conf

namespace cafnode::pool {

template<class Archive>
void fields(Archive& all, hedge_order& of) {
  all(of.number, of.amount);
}

template<class Archive>
void fields(Archive& all, offered_hedges& of) {
  all(of.node, of.pool, of.rules);
}

template<class Archive>
void fields(Archive& all, hedge_row& of) {
  all(of.number, of.pool, of.rule, of.is_retired, of.owed, of.dust, of.open, of.hedged, of.fills, of.orders,
      of.failures, of.failure, of.alarm);
}

template<class Archive>
void fields(Archive& all, hedge_tables& of) {
  all(of.offers, of.rows, of.last_row, of.is_used);
}

namespace hedge_command {

using consensus::fields; // of a variant

template<class Archive>
void fields(Archive& all, offer& of) {
  all(of.pools);
}

template<class Archive>
void fields(Archive& all, cut& of) {
  all(of.row, of.amount);
}

template<class Archive>
void fields(Archive& all, withdraw& of) {
  all(of.row, of.order, of.why);
}

template<class Archive>
void fields(Archive& all, alarm& of) {
  all(of.row, of.why);
}

template<class Archive>
void fields(Archive& all, close& of) {
  all(of.row, of.owed, of.why);
}

} // namespace hedge_command

} // namespace cafnode::pool
