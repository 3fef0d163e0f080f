#include "trading/pools/order_parcels.hpp"

#include "actors/orders/written.hpp"

// The fields of requests between nodes. Append only: see envelope.hpp.

namespace cafnode::session {

template<class Archive>
void fields(Archive& all, place_order& of) {
  all(of.id, of.instrument, of.side, of.kind, of.amount, of.price, of.tif, of.post_only, of.reduce_only, of.after_loss,
      of.waits_at_most, of.origin, of.purpose, of.is_early, of.id_use, of.needs_label, of.trigger, of.is_protective,
      of.partner, of.follows_position);
}

template<class Archive>
void fields(Archive& all, edit_order& of) {
  all(of.name, of.amount, of.price, of.waits_at_most, of.is_early, of.trigger_price);
}

template<class Archive>
void fields(Archive& all, cancel_order& of) {
  all(of.name, of.waits_at_most, of.is_early, of.note);
}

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

template<class Archive>
void fields(Archive& all, reconcile_wish&) {
  all();
}

template<class Archive>
void fields(Archive& all, close_wish&) {
  all();
}

template<class Archive>
void fields(Archive& all, edit_stamp& of) {
  all(of.origin, of.sequence, of.age_ms, of.ticket);
}

template<class Archive>
void fields(Archive& all, routed_wish& of) {
  all(of.connection, of.epoch, of.stamp_ms, of.wish, of.edit);
}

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

template<class Archive>
void fields(Archive& all, unanswered_exit& of) {
  all(of.connection, of.label, of.sent_ms, of.valid_until_ms);
}

namespace {

constexpr std::uint16_t wish_kind = 1, answer_kind = 2, fill_kind = 3, testimony_kind = 4, exit_kind = 5;
constexpr std::uint16_t parcel_version = 2;

template<class Content>
cluster::parcel packed(const Content& what, std::uint16_t kind) {
  return {cluster::parcel_schema::pool, kind, parcel_version, orders::record_of(what)};
}

template<class Content>
std::optional<Content> opened(const cluster::parcel& what, std::uint16_t kind) {
  Content content;
  const bool is_read = what.schema == cluster::parcel_schema::pool && what.kind == kind &&
                       what.version == parcel_version && orders::read_record(what.bytes, content);
  return is_read ? std::optional{std::move(content)} : std::nullopt;
}

} // namespace

cluster::parcel parcel_of(const routed_wish& what) {
  return packed(what, wish_kind);
}

cluster::parcel parcel_of(const routed_answer& what) {
  return packed(what, answer_kind);
}

cluster::parcel parcel_of(const orders::order_event& fill) {
  return packed(fill, fill_kind);
}

std::optional<orders::order_event> early_fill_in(const cluster::parcel& what) {
  auto event = opened<orders::order_event>(what, fill_kind);
  return event && event->fill && event->number == 0 ? std::move(event) : std::nullopt;
}

cluster::parcel parcel_of(const testimony& what) {
  return packed(what, testimony_kind);
}

cluster::parcel parcel_of(const unanswered_exit& what) {
  return packed(what, exit_kind);
}

std::optional<testimony> testimony_in(const cluster::parcel& what) {
  return opened<testimony>(what, testimony_kind);
}

std::optional<unanswered_exit> unanswered_exit_in(const cluster::parcel& what) {
  return opened<unanswered_exit>(what, exit_kind);
}

std::optional<routed_wish> wish_in(const cluster::parcel& what) {
  return opened<routed_wish>(what, wish_kind);
}

std::optional<routed_answer> answer_in(const cluster::parcel& what) {
  return opened<routed_answer>(what, answer_kind);
}

} // namespace cafnode::pool
