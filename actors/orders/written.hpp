#pragma once

#include "actors/orders/ledger_archive.hpp"
#include "actors/orders/order_filter.hpp"
#include "actors/orders/order_stream.hpp"
#include "runtime/base/envelope.hpp"

#include <algorithm>
#include <array>

// The stored fields of orders. Append only: see envelope.hpp.

namespace cafnode::venues {

template<class Archive>
void fields(Archive& all, trigger& of) {
  all(of.price, of.kind, of.by);
}

template<class Archive>
void fields(Archive& all, order_report& of) {
  all(of.order_id, of.label, of.instrument, of.side, of.kind, of.state, of.price, of.amount, of.filled,
      of.average_price, of.cancel_reason, of.created_ms, of.updated_ms, of.replaced, of.post_only, of.reduce_only,
      of.lacks, of.trigger);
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

namespace cafnode::orders {

// -- whole records ----------------------------------------------------------------------------------------------------

/// Begins each record. No record that migrate/ converts begins so.
inline constexpr std::string_view record_mark{"\xf7\xff\xff\x00", 4};

[[nodiscard]] constexpr bool has_record_mark(std::string_view record) noexcept {
  return record.starts_with(record_mark);
}

template<class... Values>
[[nodiscard]] std::string record_of(const Values&... values) {
  std::string record{record_mark};
  base::envelope_writer to{record};
  (to.put(values), ...);
  return record;
}

/// False: it is no whole record.
template<class Value>
[[nodiscard]] bool read_record(std::string_view record, Value& value) {
  if (!has_record_mark(record))
    return false;
  base::envelope_reader from{record.substr(record_mark.size())};
  from.take(value);
  return from.at_end();
}

// -- orders -----------------------------------------------------------------------------------------------------------

template<class Archive>
void fields(Archive& all, order_terms& of) {
  all(of.instrument, of.side, of.kind, of.tif, of.post_only, of.reduce_only, of.amount, of.price, of.after_loss,
      of.purpose, of.trigger, of.is_protective, of.follows_position);
}

template<class Archive>
void fields(Archive& all, pending_edit& of) {
  all(of.amount, of.price, of.valid_until_ms, of.trigger_price);
}

template<class Archive>
void fields(Archive& all, attempt& of) {
  all(of.number, of.epoch, of.is_second, of.standing, of.ending, of.planned_ms, of.valid_until_ms, of.edit,
      of.clear_from_ms, of.traded, of.trades_lost, of.may_again, of.report, of.refusal);
}

template<class Archive>
void fields(Archive& all, fill& of) {
  all(of.trade_id, of.order_id, of.attempt, of.price, of.amount, of.fee, of.fee_currency, of.at_ms, of.maker,
      of.is_fee_in_base);
}

template<class Archive>
void fields(Archive& all, order_origin& of) {
  all(of.key, of.lease, of.label, of.is_in_label, of.is_by_operator, of.request, of.holder);
}

template<class Archive>
void fields(Archive& all, intent& of) {
  if constexpr (Archive::is_reading)
    of.edited_amount = numeric::whole(-1);
  all(of.number, of.id, of.placed_ms, of.asked, of.amount, of.price, of.is_wanted, of.filled, of.attempts, of.fills,
      of.note, of.origin, of.trigger_price, of.has_fired, of.partner, of.is_resized, of.edited_amount);
  if constexpr (Archive::is_reading) {
    if (of.attempts.empty())
      all.refuse();
    of.totals = totals_of(of.fills);
    // A record without that field cannot tell an edit from the exchange's cut, and closing less is the safe side.
    if (of.edited_amount < numeric{})
      of.edited_amount = of.asked.is_protective && of.amount != of.asked.amount ? of.amount : numeric{};
  }
}

template<class Archive>
void fields(Archive& all, order_filter& of) {
  all(of.instrument, of.side, of.key, of.with_protective, of.holder);
}

template<class Archive>
void fields(Archive& all, told_fill& of) {
  all(of.number, of.ledger, of.intent, of.id, of.label, of.instrument, of.side, of.what, of.purpose);
}

// -- a ledger's snapshot ----------------------------------------------------------------------------------------------

template<class Archive>
void fields(Archive& all, ledger_traits& of) {
  all(of.connection, of.system, of.label_bytes_max, of.label_signs, of.birth_ms);
}

struct ledger_head {
  std::int64_t birth_ms = 0;
  std::uint64_t last = 0;
  std::map<std::string, numeric, std::less<>> positions{};
};

template<class Archive>
void fields(Archive& all, ledger_head& of) {
  all(of.birth_ms, of.last, of.positions);
}

template<class Archive>
void fields(Archive& all, leg_book::trade& of) {
  all(of.trade_id, of.order_id, of.label, of.combination_trade_id, of.fee, of.fee_currency, of.at_ms);
}

template<class Archive>
void fields(Archive& all, stored_legs& of) {
  all(of.legs.forgotten_until_ms_, of.sums, of.legs.trades_);
  if constexpr (Archive::is_reading)
    of.legs.index_trades();
}

template<class Archive>
void fields(Archive& all, loss_windows::window& of) {
  all(of.earliest_ms, of.latest_ms, of.held_since_ms);
}

namespace command {

template<class Archive>
void fields(Archive& all, label_cancelled& of) {
  all(of.label, of.earliest_ms, of.latest_ms);
}

template<class Archive>
void fields(Archive& all, alarm_found& of) {
  all(of.label, of.order_id, of.subject, of.cause);
}

} // namespace command

template<class Archive>
void fields(Archive& all, loss_windows& of) {
  all(of.timers_, of.labels_);
  if constexpr (Archive::is_reading)
    std::erase_if(of.timers_, [](const auto& each) { return each.second.empty(); });
}

template<class Archive>
void fields(Archive& all, key_positions& of) {
  all(of.rows);
}

template<class Archive>
void fields(Archive& all, request_fills& of) {
  all(of.rows);
}

/// One item of a ledger's snapshot.
using ledger_item =
    std::variant<ledger_head, intent, intent, stored_legs, key_positions, loss_windows, intent, request_fills>;

/// The indexes of its alternatives.
namespace item_kind {
inline constexpr std::size_t head = 0, live = 1, ended = 2, legs = 3, key_positions = 4, losses = 5, spared = 6,
                             requests = 7;
} // namespace item_kind

// -- the stream of strategies' orders ---------------------------------------------------------------------------------

template<class Archive>
void fields(Archive& all, order_version& of) {
  all(of.epoch, of.record);
}

template<class Archive>
void fields(Archive& all, order_view& of) {
  all(of.order_id, of.id, of.key, of.label, of.connection, of.terms, of.filled, of.average_price, of.status,
      of.is_in_doubt, of.is_cancelling, of.is_edited, of.reason, of.text, of.created_ms, of.updated_ms, of.version,
      of.has_fired, of.partner);
}

template<class Archive>
void fields(Archive& all, streamed_fill& of) {
  all(of.what, of.trade_seq, of.market, of.position);
}

template<class Archive>
void fields(Archive& all, order_event& of) {
  all(of.number, of.number_of_all, of.order, of.fill, of.changes_only_flags);
}

template<class Archive>
void fields(Archive& all, key_history& of) {
  all(of.last, of.events, of.fills);
}

template<class Archive>
void fields(Archive& all, pool_counts& of) {
  all(of.after, of.by_pool);
}

template<class Archive>
void fields(Archive& all, saved_stream& of) {
  std::map<std::pair<std::string, std::string>, numeric> retired;
  all(of.id, of.live, retired, of.histories, of.counts);
}

} // namespace cafnode::orders
