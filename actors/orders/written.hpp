#pragma once

#include "actors/orders/intent.hpp"
#include "actors/orders/ledger_archive.hpp"
#include "runtime/base/record_codec.hpp"

namespace cafnode::venues {

template<class Archive>
void fields(Archive& all, order_report& of) {
  all(of.order_id, of.label, of.instrument, of.side, of.kind, of.state, of.price, of.amount, of.filled,
      of.average_price, of.cancel_reason, of.created_ms, of.updated_ms, of.replaced, of.post_only, of.reduce_only,
      of.lacks);
}

template<class Archive>
void fields(Archive& all, fill_report& of) {
  all(of.trade_id, of.order_id, of.label, of.instrument, of.side, of.price, of.amount, of.fee, of.fee_currency,
      of.trade_seq, of.at_ms, of.maker, of.lacks);
}

template<class Archive>
void fields(Archive& all, trade_context& of) {
  all(of.index_price, of.mark_price, of.tick_direction);
}

} // namespace cafnode::venues

/// What of orders is written down, and in which order: see record_codec.hpp.
namespace cafnode::orders {

using base::record_reader;
using base::record_writer;

template<class Archive>
void fields(Archive& all, order_terms& of) {
  all(of.instrument, of.side, of.kind, of.tif, of.post_only, of.reduce_only, of.amount, of.price, of.after_loss);
}

template<class Archive>
void fields(Archive& all, pending_edit& of) {
  all(of.amount, of.price, of.valid_until_ms);
}

template<class Archive>
void fields(Archive& all, attempt& of) {
  all(of.number, of.epoch, of.is_second, of.standing, of.ending, of.planned_ms, of.valid_until_ms, of.edit,
      of.clear_from_ms, of.traded, of.trades_lost, of.may_again, of.report, of.refusal);
}

template<class Archive>
void fields(Archive& all, fill& of) {
  all(of.trade_id, of.order_id, of.attempt, of.price, of.amount, of.fee, of.fee_currency, of.at_ms, of.maker);
}

/// Whether optional fields follow at the end of a record. A writer leaves them out unless they are needed, so that the
/// record keeps its older format.
template<class Archive>
bool has_tail(const Archive& all, bool is_needed) {
  if constexpr (std::is_same_v<Archive, record_reader>)
    return !all.rest().empty();
  else
    return is_needed;
}

template<class Archive>
void fields(Archive& all, order_origin& of) {
  all(of.key, of.lease, of.label);
}

/// Must be the last value of its record.
template<class Archive>
void fields(Archive& all, intent& of) {
  all(of.number, of.id, of.placed_ms, of.asked, of.amount, of.price, of.is_wanted, of.filled, of.attempts, of.fills,
      of.note);
  if (has_tail(all, !of.origin.key.empty()))
    all(of.origin);
}

template<class Archive>
void fields(Archive& all, ledger_traits& of) {
  all(of.connection, of.system, of.label_bytes_max, of.label_signs, of.birth_ms);
}

template<class Archive>
void fields(Archive& all, told_fill& of) {
  all(of.number, of.ledger, of.intent, of.id, of.label, of.instrument, of.side, of.what);
}

} // namespace cafnode::orders
