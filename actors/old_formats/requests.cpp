#include "actors/old_formats/requests.hpp"

#include "actors/old_formats/orders.hpp"

namespace cafnode::old_formats {

template<class Archive>
void old_fields(Archive& all, session::place_order& of) {
  all(of.id, of.instrument, of.side, of.kind, of.amount, of.price, of.tif, of.post_only, of.reduce_only, of.after_loss,
      of.waits_at_most);
  if constexpr (Archive::is_reading)
    of.purpose = purpose_of(of.id);
}

template<class Archive>
void old_fields(Archive& all, session::edit_order& of) {
  all(of.name, of.amount, of.price, of.waits_at_most);
}

template<class Archive>
void old_fields(Archive& all, session::cancel_order& of) {
  all(of.name, of.waits_at_most);
}

template<class Archive>
void old_fields(Archive& /*all*/, pool::reconcile_wish& /*of*/) {}

template<class Archive>
void old_fields(Archive& /*all*/, pool::close_wish& /*of*/) {}

template<class Archive>
void old_fields(Archive& all, pool::routed_wish& of) {
  all(of.connection, of.epoch, of.stamp_ms);
  all.template one_of<5>(of.wish);
  if (all.has_tail(true)) // nodes of format 1 neither write nor read these
    all(of.edit.origin, of.edit.sequence, of.edit.age_ms, of.edit.ticket);
  if (auto* order = std::get_if<session::place_order>(&of.wish);
      order != nullptr && all.has_tail(!order->origin.key.empty()))
    all(order->origin);
}

template<class Archive>
void old_fields(Archive& all, pool::routed_answer& of) {
  auto& what = of.answer;
  auto reason = static_cast<std::uint8_t>(what.reason); // one that is not known reads as "other"
  all(of.seen, of.answer.end, what.outcome, what.order, what.code, what.text, what.id);
  if (all.has_tail(true)) // nodes of format 1 neither write nor read these
    all(reason, what.sent, of.ticket);
  else if (what.code != 0 || (what.outcome == session::outcome::done && what.text.empty()))
    what.sent = session::was_sent::yes;
  else if (what.outcome == session::outcome::in_doubt)
    what.sent = session::was_sent::maybe;
  if constexpr (Archive::is_reading)
    what.reason = static_cast<session::refusal_reason>(reason);
}

bool read(std::string_view bytes, pool::routed_wish& request) {
  reader from{bytes};
  from(request);
  return from.is_good();
}

std::string written(const pool::routed_wish& request) {
  std::string bytes;
  writer{bytes}(request);
  return bytes;
}

bool read(std::string_view bytes, pool::routed_answer& answer) {
  reader from{bytes};
  from(answer);
  return from.is_good();
}

std::string written(const pool::routed_answer& answer) {
  std::string bytes;
  writer{bytes}(answer);
  return bytes;
}

} // namespace cafnode::old_formats
