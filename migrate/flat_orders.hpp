#pragma once

#include "actors/old_formats/codec.hpp"
#include "actors/orders/written.hpp"

// Orders in formats 1 to 6: see codec.hpp.
namespace cafnode::old_formats {

// Readers give false where the bytes are not whole. Writers give none where these formats cannot hold the value.
[[nodiscard]] bool read(std::string_view bytes, orders::command::any& command);
[[nodiscard]] bool read(std::string_view bytes, orders::ledger_item& item);
[[nodiscard]] bool read(std::string_view bytes, orders::ledger_traits& traits);
[[nodiscard]] bool read(std::string_view bytes, orders::told_fill& fill);
[[nodiscard]] bool read(std::string_view bytes, orders::saved_stream& stream);
[[nodiscard]] std::optional<std::string> written(const orders::command::any& command);
[[nodiscard]] std::optional<std::string> written(const orders::saved_stream& stream);
/// Of the items that ledger::write gives.
[[nodiscard]] std::optional<std::vector<std::string>> written_snapshot(const std::vector<std::string>& items);

/// These formats have no purpose: a hedge order is known by its ID.
[[nodiscard]] orders::purpose purpose_of(std::string_view id);

/// Makes of a command what a node without wide numbers would have made of the exchange's words, so that all nodes apply
/// the same. Fees, averages, marks and the price of a fill are rounded; an order's price or amount that does not fit is
/// marked as lacking. Gives why a fill cannot be counted; empty: it can, or this is none.
[[nodiscard]] std::string fit_to_decimals(orders::command::any& what, const orders::ledger& book);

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
  if constexpr (Archive::is_reading)
    of.purpose = purpose_of(of.id);
}

template<class Archive>
void old_fields(Archive& all, orders::ledger_traits& of) {
  all(of.connection, of.system, of.label_bytes_max, of.label_signs, of.birth_ms);
}

/// Format 2 has no field for the key, so it follows the instrument. To an older node that matches nothing.
template<class Archive>
void old_fields(Archive& all, orders::order_filter& of) {
  auto both = of.key.empty() ? of.instrument : orders::keyed_id(of.instrument, of.key);
  all(both, of.side);
  if constexpr (requires { all.at_end(); }) {
    const auto sign = both.find(orders::key_sign);
    of.instrument = both.substr(0, sign);
    of.key = sign == std::string::npos ? std::string{} : both.substr(sign + 1);
  }
}

} // namespace cafnode::old_formats
