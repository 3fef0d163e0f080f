#pragma once

#include "actors/orders/written.hpp"
#include "migrate/flat_reader.hpp"

// Orders in formats 1 to 6: see flat_reader.hpp.
namespace cafnode::migrate {

// False: the bytes are not whole.
[[nodiscard]] bool read(std::string_view bytes, orders::ledger_traits& traits);
[[nodiscard]] bool read(std::string_view bytes, orders::told_fill& fill);
[[nodiscard]] bool read(std::string_view bytes, orders::saved_stream& stream);

/// Each writes a flat record as today's. Other bytes stay as they are, so that their reader sets them aside.
void convert_command(std::string& bytes);
void convert_ledger_item(std::string& bytes);

/// These formats have no purpose: a hedge order is known by its ID.
[[nodiscard]] orders::purpose purpose_of(std::string_view id);

template<class Archive>
void old_fields(Archive& all, venues::order_report& of) {
  all(of.order_id, of.label, of.instrument, of.side, of.kind, of.state, of.price, of.amount, of.filled,
      of.average_price, of.cancel_reason, of.created_ms, of.updated_ms, of.replaced, of.post_only, of.reduce_only,
      of.lacks);
}

template<class Archive>
void old_fields(Archive& all, orders::order_terms& of) {
  all(of.instrument, of.side, of.kind, of.tif, of.post_only, of.reduce_only, of.amount, of.price, of.after_loss);
}

template<class Archive>
void old_fields(Archive& all, orders::order_origin& of) {
  all(of.key, of.lease, of.label);
}

template<class Archive>
void old_fields(Archive& all, orders::fill& of) {
  all(of.trade_id, of.order_id, of.attempt, of.price, of.amount, of.fee, of.fee_currency, of.at_ms, of.maker);
}

template<class Archive>
void old_fields(Archive& all, orders::told_fill& of) {
  all(of.number, of.ledger, of.intent, of.id, of.label, of.instrument, of.side, of.what);
  of.purpose = purpose_of(of.id);
}

template<class Archive>
void old_fields(Archive& all, orders::ledger_traits& of) {
  all(of.connection, of.system, of.label_bytes_max, of.label_signs, of.birth_ms);
}

/// Format 2 has no field for the key, so it follows the instrument.
template<class Archive>
void old_fields(Archive& all, orders::order_filter& of) {
  std::string both;
  all(both, of.side);
  const auto sign = both.find(orders::key_sign);
  of.instrument = both.substr(0, sign);
  of.key = sign == std::string::npos ? std::string{} : both.substr(sign + 1);
}

} // namespace cafnode::migrate
