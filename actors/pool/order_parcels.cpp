#include "actors/pool/order_parcels.hpp"

#include "actors/orders/written.hpp"
#include "runtime/consensus/log/bytes.hpp"

namespace cafnode::session {

template<class Archive>
void wait_field(Archive& all, std::chrono::milliseconds& of) {
  auto ms = of.count();
  all(ms);
  if constexpr (std::is_same_v<Archive, base::record_reader>)
    of = std::chrono::milliseconds{ms};
}

template<class Archive>
void fields(Archive& all, place_order& of) {
  all(of.id, of.instrument, of.side, of.kind, of.amount, of.price, of.tif, of.post_only, of.reduce_only, of.after_loss);
  wait_field(all, of.waits_at_most);
}

template<class Archive>
void fields(Archive& all, edit_order& of) {
  all(of.name, of.amount, of.price);
  wait_field(all, of.waits_at_most);
}

template<class Archive>
void fields(Archive& all, cancel_order& of) {
  all(of.name);
  wait_field(all, of.waits_at_most);
}

} // namespace cafnode::session

namespace cafnode::pool {

using consensus::fields; // of a variant

template<class Archive>
void fields(Archive&, reconcile_wish&) {}

template<class Archive>
void fields(Archive&, close_wish&) {}

/// Whether fields follow that nodes of format 1 neither write nor read.
template<class Archive>
bool has_more(const Archive& all) {
  if constexpr (std::is_same_v<Archive, base::record_reader>)
    return !all.rest().empty();
  else
    return true;
}

template<class Archive>
void fields(Archive& all, routed_wish& of) {
  all(of.connection, of.epoch, of.stamp_ms, of.wish);
  if (has_more(all))
    all(of.edit.origin, of.edit.sequence, of.edit.age_ms, of.edit.ticket);
  if (auto* order = std::get_if<session::place_order>(&of.wish);
      order != nullptr && orders::has_tail(all, !order->origin.key.empty()))
    all(order->origin);
}

template<class Archive>
void fields(Archive& all, routed_answer& of) {
  auto& what = of.answer.what;
  all(of.seen, of.answer.end, what.outcome, what.order, what.code, what.text, what.id);
  if (has_more(all))
    all(what.reason, what.sent, of.ticket);
  else if (what.code != 0 || (what.outcome == session::outcome::done && what.text.empty()))
    what.sent = session::was_sent::yes;
  else if (what.outcome == session::outcome::in_doubt)
    what.sent = session::was_sent::maybe;
}

namespace {

constexpr std::uint16_t wish_kind = 1, answer_kind = 2, parcel_version = 1;

template<class Content>
std::optional<Content> opened(const cluster::parcel& what, std::uint16_t kind) {
  const bool is_known =
      what.schema == cluster::parcel_schema::pool && what.kind == kind && what.version <= parcel_version;
  return is_known ? consensus::read_as<Content>(what.bytes) : std::nullopt;
}

} // namespace

cluster::parcel parcel_of(const routed_wish& what) {
  return {cluster::parcel_schema::pool, wish_kind, parcel_version, consensus::bytes_of(what)};
}

cluster::parcel parcel_of(const routed_answer& what) {
  return {cluster::parcel_schema::pool, answer_kind, parcel_version, consensus::bytes_of(what)};
}

std::optional<routed_wish> wish_in(const cluster::parcel& what) {
  return opened<routed_wish>(what, wish_kind);
}

std::optional<routed_answer> answer_in(const cluster::parcel& what) {
  return opened<routed_answer>(what, answer_kind);
}

} // namespace cafnode::pool
