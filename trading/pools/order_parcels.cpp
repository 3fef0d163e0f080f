#include "trading/pools/order_parcels.hpp"

#include "actors/orders/written.hpp"
#include "runtime/base/stored_fields.hpp"

// The fields of requests between nodes. Append only: see envelope.hpp.

namespace cafnode::session {

CAFNODE_STORED(place_order, of.id, of.instrument, of.side, of.kind, of.amount, of.price, of.tif, of.post_only,
               of.reduce_only, of.after_loss, of.waits_at_most, of.origin, of.purpose, of.is_early, of.id_use,
               of.needs_label, of.trigger, of.is_protective, of.partner, of.follows_position)
CAFNODE_STORED(edit_order, of.name, of.amount, of.price, of.waits_at_most, of.is_early, of.trigger_price, of.holder)
CAFNODE_STORED(cancel_order, of.name, of.waits_at_most, of.is_early, of.note, of.holder)

template<class Archive>
void fields(Archive& all, order_outcome& of) {
  auto reason = static_cast<std::uint8_t>(of.reason);
  auto view = of.view ? std::optional{*of.view} : std::nullopt;
  all(of.outcome, of.order, of.code, of.text, of.id, reason, of.sent, view);
  if constexpr (Archive::is_reading) {
    of.reason = static_cast<refusal_reason>(reason);
    of.view = view ? std::make_shared<const orders::order_view>(std::move(*view)) : nullptr;
  }
}

} // namespace cafnode::session

namespace cafnode::pool {

CAFNODE_STORED(reconcile_wish)
CAFNODE_STORED(close_wish)
CAFNODE_STORED(edit_stamp, of.origin, of.sequence, of.age_ms, of.ticket)
CAFNODE_STORED(routed_wish, of.connection, of.epoch, of.stamp_ms, of.wish, of.edit)

template<class Archive>
void fields(Archive& all, routed_answer& of) {
  auto end = of.answer.end; // it stands before the other fields of the outcome
  all(of.seen, end, of.answer, of.ticket);
  if constexpr (Archive::is_reading)
    of.answer.end = end;
}

/// The fields of a fill lack whether its fee is in the base coin.
template<class Archive>
void fields(Archive& all, testimony& of) {
  auto& fills = of.heard.fills;
  std::vector<std::uint32_t> with_fee_in_base;
  for (std::uint32_t place = 0; place < fills.size(); ++place)
    if (fills[place].is_fee_in_base)
      with_fee_in_base.push_back(place);
  all(of.connection, of.epoch, of.heard.reports, fills, with_fee_in_base, of.witness, of.current_ms);
  if constexpr (Archive::is_reading)
    for (const auto place : with_fee_in_base)
      if (place < fills.size())
        fills[place].is_fee_in_base = true;
}

CAFNODE_STORED(unanswered_exit, of.connection, of.label, of.sent_ms, of.valid_until_ms)

cluster::parcel parcel_of(const keeper_message& message) {
  return {cluster::parcel_schema::pool, 1, 1, orders::record_of(message)};
}

std::optional<keeper_message> message_in(const cluster::parcel& parcel) {
  keeper_message message;
  const bool is_read = parcel.schema == cluster::parcel_schema::pool && orders::read_record(parcel.bytes, message);
  return is_read ? std::optional{std::move(message)} : std::nullopt;
}

} // namespace cafnode::pool
