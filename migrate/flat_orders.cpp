#include "migrate/flat_orders.hpp"

// What needs a ledger's private members stands in its namespace.
namespace cafnode::orders {

template<class Archive>
void old_fields(Archive& all, stored_legs& of) {
  all(of.legs.forgotten_until_ms_, of.sums, of.legs.trades_);
  of.legs.index_trades();
}

/// Two lists of windows, each with its subject: those of timers, and those of labels.
template<class Archive>
void old_fields(Archive& all, loss_windows& of) {
  std::vector<std::pair<std::string, loss_windows::window>> timers;
  std::vector<std::pair<std::string, loss_windows::window>> labels;
  all(timers, labels);
  for (const auto& [instrument, window] : timers)
    of.timers_[instrument].push_back(window);
  for (const auto& [label, window] : labels)
    of.labels_.push_back({label, window.earliest_ms, window.latest_ms});
}

} // namespace cafnode::orders

namespace cafnode::migrate {

orders::purpose purpose_of(std::string_view id) {
  // "cover::2" is a part of a user's order "cover".
  const bool is_hedge = id.starts_with("cover::") && id.find('.') != std::string_view::npos;
  return is_hedge ? orders::purpose::hedge : orders::purpose::user;
}

// -- commands ---------------------------------------------------------------------------------------------------------

template<class Archive>
void old_fields(Archive& all, venues::fill_report& of) {
  all(of.trade_id, of.order_id, of.label, of.instrument, of.side, of.price, of.amount, of.fee, of.fee_currency,
      of.trade_seq, of.at_ms, of.maker, of.lacks);
}

template<class Archive>
void old_fields(Archive& all, venues::trade_context& of) {
  all(of.index_price, of.mark_price, of.tick_direction);
}

template<class Archive>
void old_fields(Archive& all, orders::pending_edit& of) {
  all(of.amount, of.price, of.valid_until_ms);
}

template<class Archive>
void old_fields(Archive& all, orders::command::risk_evidence& of) {
  all(of.at_ms, of.mark, of.is_inverse);
}

/// Stands last in its record.
template<class Archive>
void unit_size_field(Archive& all, std::optional<orders::command::risk_evidence>& evidence) {
  if (evidence && all.has_tail())
    all(evidence->unit_size);
}

template<class Archive>
void old_fields(Archive& all, orders::command::place& of) {
  all(of.id, of.terms, of.at_ms, of.valid_until_ms);
  if (all.has_tail())
    all(of.origin, of.evidence);
  unit_size_field(all, of.evidence);
  of.terms.purpose = purpose_of(of.id);
}

template<class Archive>
void old_fields(Archive& all, orders::command::place_again& of) {
  all(of.intent, of.at_ms, of.valid_until_ms);
  if (all.has_tail())
    all(of.evidence);
  if (all.has_tail())
    all(of.keeps_label);
  unit_size_field(all, of.evidence);
}

template<class Archive>
void old_fields(Archive& all, orders::command::unsent& of) {
  all(of.label);
}

template<class Archive>
void old_fields(Archive& all, orders::command::refused& of) {
  all(of.label, of.text, of.may_again);
}

template<class Archive>
void old_fields(Archive& all, orders::command::acknowledged& of) {
  all(of.label, of.order_id);
}

template<class Archive>
void old_fields(Archive& all, orders::command::reported& of) {
  all(of.report, of.asked_ms);
}

template<class Archive>
void old_fields(Archive& all, orders::command::traded& of) {
  all(of.fill);
  if (all.has_tail())
    all(of.fill.market, of.keeps_context);
}

template<class Archive>
void old_fields(Archive& /*all*/, orders::command::lost& /*of*/) {}

template<class Archive>
void old_fields(Archive& all, orders::command::doubted& of) {
  all(of.label);
}

template<class Archive>
void old_fields(Archive& all, orders::command::edit& of) {
  all(of.label, of.to);
  if (all.has_tail())
    all(of.evidence);
  unit_size_field(all, of.evidence);
}

template<class Archive>
void old_fields(Archive& all, orders::command::edit_settled& of) {
  all(of.label);
}

template<class Archive>
void old_fields(Archive& all, orders::command::absent& of) {
  all(of.label);
}

template<class Archive>
void old_fields(Archive& all, orders::command::forgotten& of) {
  all(of.label);
}

template<class Archive>
void old_fields(Archive& all, orders::command::trades_lost& of) {
  all(of.label);
}

template<class Archive>
void old_fields(Archive& all, orders::command::unwanted& of) {
  all(of.intent, of.note);
}

template<class Archive>
void old_fields(Archive& all, orders::command::wanted_after_all& of) {
  all(of.intent);
}

template<class Archive>
void old_fields(Archive& all, orders::command::place_ahead& of) {
  all(of.what);
}

template<class Archive>
void old_fields(Archive& all, orders::command::named& of) {
  all(of.intent, of.id, of.terms);
  of.terms.purpose = purpose_of(of.id);
}

template<class Archive>
void old_fields(Archive& all, orders::command::started& of) {
  all(of.at_ms);
}

template<class Archive>
void old_fields(Archive& all, orders::command::amended& of) {
  all(of.intent, of.amount, of.price);
}

template<class Archive>
void old_fields(Archive& all, orders::command::errored& of) {
  all(of.label, of.text);
}

template<class Archive>
void old_fields(Archive& all, orders::command::leg_traded& of) {
  all(of.leg, of.combination_trade_id);
}

template<class Archive>
void old_fields(Archive& all, orders::command::expired& of) {
  all(of.instrument);
}

template<class Archive>
void old_fields(Archive& all, orders::command::timer_set& of) {
  all(of.instrument, of.earliest_ms, of.latest_ms, of.set_ms);
}

template<class Archive>
void old_fields(Archive& all, orders::command::label_cancelled& of) {
  all(of.label, of.earliest_ms, of.latest_ms);
}

template<class Archive>
void old_fields(Archive& all, orders::command::any& of) {
  all.template one_of<25>(of);
}

void convert_command(std::string& bytes) {
  if (orders::command::any command; !orders::has_record_mark(bytes) && read_whole(bytes, command)) {
    bytes.clear();
    orders::command::append_to(bytes, command);
  }
}

// -- snapshots --------------------------------------------------------------------------------------------------------

template<class Archive>
void old_fields(Archive& all, orders::attempt& of) {
  all(of.number, of.epoch, of.is_second, of.standing, of.ending, of.planned_ms, of.valid_until_ms, of.edit,
      of.clear_from_ms, of.traded, of.trades_lost, of.may_again, of.report, of.refusal);
}

/// Must be the last value of its record.
template<class Archive>
void old_fields(Archive& all, orders::intent& of) {
  all(of.number, of.id, of.placed_ms, of.asked, of.amount, of.price, of.is_wanted, of.filled, of.attempts, of.fills,
      of.note);
  if (all.has_tail())
    all(of.origin);
  of.asked.purpose = purpose_of(of.id);
  of.totals = orders::totals_of(of.fills);
  if (of.attempts.empty())
    all.refuse();
}

template<class Archive>
void old_fields(Archive& all, orders::ledger_head& of) {
  all(of.birth_ms, of.last, of.positions);
}

template<class Archive>
void old_fields(Archive& all, orders::leg_book::trade& of) {
  all(of.trade_id, of.order_id, of.label, of.combination_trade_id, of.fee, of.fee_currency, of.at_ms);
}

template<class Archive>
void old_fields(Archive& all, orders::loss_windows::window& of) {
  all(of.earliest_ms, of.latest_ms, of.held_since_ms);
}

/// Rows without a count, up to the end of the record.
template<class Archive>
void old_fields(Archive& all, orders::key_positions& of) {
  while (all.has_tail())
    all(of.rows.emplace_back());
}

template<class Archive>
void old_fields(Archive& all, orders::ledger_item& of) {
  all.template one_of<6>(of);
}

void convert_ledger_item(std::string& bytes) {
  if (orders::ledger_item item; !orders::has_record_mark(bytes) && read_whole(bytes, item))
    bytes = orders::record_of(item);
}

bool read(std::string_view bytes, orders::ledger_traits& traits) {
  return read_whole(bytes, traits);
}

bool read(std::string_view bytes, orders::told_fill& fill) {
  return read_whole(bytes, fill);
}

// -- the stream of strategies' orders ---------------------------------------------------------------------------------

template<class Archive>
void old_fields(Archive& all, orders::order_view& of) {
  all(of.order_id, of.id, of.key, of.label, of.connection, of.terms, of.filled, of.average_price, of.status,
      of.is_in_doubt, of.is_cancelling, of.is_edited, of.reason, of.text, of.created_ms, of.updated_ms);
}

template<class Archive>
void old_fields(Archive& all, orders::streamed_fill& of) {
  all(of.what, of.trade_seq, of.market, of.position);
}

template<class Archive>
void old_fields(Archive& all, orders::shared_event& of) {
  orders::order_event event;
  all(event.number, event.number_of_all, event.order, event.fill, event.changes_only_flags);
  of = std::make_shared<const orders::order_event>(std::move(event));
}

template<class Archive>
void old_fields(Archive& all, orders::key_history& of) {
  all(of.last, of.events, of.fills);
}

bool read(std::string_view bytes, orders::saved_stream& stream) {
  reader from{bytes};
  std::size_t live = 0;
  std::size_t positions = 0;
  std::size_t keys = 0;
  for (from(stream.id, live, positions, keys); live > 0 && from.is_good(); --live)
    from(stream.live.emplace_back());
  for (; positions > 0 && from.is_good(); --positions)
    static_cast<void>(from.taken<std::pair<std::pair<std::string, std::string>, numeric>>());
  for (; keys > 0 && from.is_good(); --keys)
    from(stream.histories[from.taken<std::string>()]);
  return from.at_end();
}

} // namespace cafnode::migrate
