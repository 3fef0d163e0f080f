#include "actors/old_formats/orders.hpp"

#include "runtime/base/points.hpp"

#include <fmt/format.h>

// What needs a ledger's private members stands in its namespace.
namespace cafnode::orders {

template<class Archive>
void old_fields(Archive& all, stored_legs& of) {
  all(of.legs.forgotten_until_ms_, of.sums, of.legs.trades_);
  if constexpr (Archive::is_reading)
    of.legs.index_trades();
}

/// Two lists of windows, each with its subject: those of timers, and those of labels.
template<class Archive>
void old_fields(Archive& all, loss_windows& of) {
  std::vector<std::pair<std::string, loss_windows::window>> timers;
  std::vector<std::pair<std::string, loss_windows::window>> labels;
  for (const auto& [instrument, windows] : of.timers_)
    for (const auto& each : windows)
      timers.emplace_back(instrument, each);
  for (const auto& each : of.labels_)
    labels.emplace_back(each.label, loss_windows::window{each.earliest_ms, each.latest_ms});
  all(timers, labels);
  if constexpr (Archive::is_reading) {
    for (const auto& [instrument, window] : timers)
      of.timers_[instrument].push_back(window);
    for (const auto& [label, window] : labels)
      of.labels_.push_back({label, window.earliest_ms, window.latest_ms});
  }
}

} // namespace cafnode::orders

namespace cafnode::old_formats {

orders::purpose purpose_of(std::string_view id) {
  // "cover::2" is a part of a user's order "cover".
  const bool is_hedge = id.starts_with("cover::") && id.find('.') != std::string_view::npos;
  return is_hedge && !CAFNODE_MUTANT(old_purpose_lost) ? orders::purpose::hedge : orders::purpose::user;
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

static bool counts_contracts(const std::optional<orders::command::risk_evidence>& evidence) noexcept {
  return evidence && !evidence->unit_size.is_zero();
}

/// Stands last in its record.
template<class Archive>
void unit_size_field(Archive& all, std::optional<orders::command::risk_evidence>& evidence) {
  if (evidence && all.has_tail(counts_contracts(evidence)))
    all(evidence->unit_size);
}

template<class Archive>
void old_fields(Archive& all, orders::command::place& of) {
  all(of.id, of.terms, of.at_ms, of.valid_until_ms);
  if (all.has_tail(!of.origin.key.empty() || of.evidence.has_value()))
    all(of.origin, of.evidence);
  unit_size_field(all, of.evidence);
  if constexpr (Archive::is_reading)
    of.terms.purpose = purpose_of(of.id);
}

template<class Archive>
void old_fields(Archive& all, orders::command::place_again& of) {
  all(of.intent, of.at_ms, of.valid_until_ms);
  if (all.has_tail(of.evidence.has_value() || of.keeps_label))
    all(of.evidence);
  if (all.has_tail(of.keeps_label || counts_contracts(of.evidence)))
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
  if (all.has_tail(of.keeps_context))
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
  if (all.has_tail(of.evidence.has_value()))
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
  if constexpr (Archive::is_reading)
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

bool read(std::string_view bytes, orders::command::any& command) {
  return read_whole(bytes, command);
}

std::optional<std::string> written(const orders::command::any& command) {
  return bytes_of(command);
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
  if (all.has_tail(!of.origin.key.empty()))
    all(of.origin);
  if constexpr (Archive::is_reading)
    of.asked.purpose = purpose_of(of.id);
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
  if constexpr (Archive::is_reading)
    while (all.has_tail())
      all(of.rows.emplace_back());
  else
    for (const auto& each : of.rows)
      all(each);
}

template<class Archive>
void old_fields(Archive& all, orders::ledger_item& of) {
  all.template one_of<6>(of);
}

bool read(std::string_view bytes, orders::ledger_item& item) {
  return read_whole(bytes, item);
}

bool read(std::string_view bytes, orders::ledger_traits& traits) {
  return read_whole(bytes, traits);
}

bool read(std::string_view bytes, orders::told_fill& fill) {
  return read_whole(bytes, fill);
}

/// Legs are of format 2, positions of keys of 3, losses of 6: without them a snapshot keeps its older format.
static bool is_left_out(const orders::ledger_item& item) {
  const auto* stored = std::get_if<orders::stored_legs>(&item);
  const auto* positions = std::get_if<orders::key_positions>(&item);
  const auto* losses = std::get_if<orders::loss_windows>(&item);
  return (stored != nullptr && stored->legs.is_empty()) || (positions != nullptr && positions->rows.empty()) ||
         (losses != nullptr && losses->is_empty());
}

std::optional<std::vector<std::string>> written_snapshot(const std::vector<std::string>& items) {
  std::vector<std::string> old;
  for (const auto& each : items) {
    orders::ledger_item item;
    if (!orders::read_record(each, item) || is_left_out(item))
      continue;
    auto bytes = bytes_of(item);
    if (!bytes)
      return std::nullopt;
    old.push_back(std::move(*bytes));
  }
  return old;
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
  auto event = of ? *of : orders::order_event{};
  all(event.number, event.number_of_all, event.order, event.fill, event.changes_only_flags);
  if constexpr (Archive::is_reading)
    of = std::make_shared<const orders::order_event>(std::move(event));
}

template<class Archive>
void old_fields(Archive& all, orders::key_history& of) {
  all(of.last, of.events, of.fills);
}

std::optional<std::string> written(const orders::saved_stream& stream) {
  std::string bytes;
  writer to{bytes};
  to(stream.id, stream.live.size(), stream.positions.size(), stream.histories.size());
  for (const auto& each : stream.live)
    to(each);
  for (const auto& each : stream.positions)
    to(each);
  for (const auto& each : stream.histories)
    to(each);
  return to.is_good() ? std::optional{std::move(bytes)} : std::nullopt;
}

bool read(std::string_view bytes, orders::saved_stream& stream) {
  reader from{bytes};
  std::size_t live = 0;
  std::size_t positions = 0;
  std::size_t keys = 0;
  for (from(stream.id, live, positions, keys); live > 0 && from.is_good(); --live)
    from(stream.live.emplace_back());
  for (; positions > 0 && from.is_good(); --positions)
    from(stream.positions[from.taken<std::pair<std::string, std::string>>()]);
  for (; keys > 0 && from.is_good(); --keys)
    from(stream.histories[from.taken<std::string>()]);
  return from.at_end();
}

// -- numbers ----------------------------------------------------------------------------------------------------------

namespace {

void fit(std::optional<orders::command::risk_evidence>& evidence) {
  if (!evidence)
    return;
  evidence->unit_size = nearest_decimal(evidence->unit_size);
  if (const auto mark = evidence->mark; mark && !mark->fits_decimal()) {
    evidence->mark = nearest_decimal(*mark);
    if (evidence->mark->is_zero() || !is_in_decimal_range(*mark)) // a check without its mark refuses
      evidence->mark.reset();
  }
}

void fit(venues::order_report& report) {
  report.average_price = nearest_decimal(report.average_price);
  for (const auto& [value, field] :
       {std::pair{&report.price, venues::field_price}, std::pair{&report.amount, venues::field_amount},
        std::pair{&report.filled, venues::field_filled}})
    if (!value->fits_decimal()) {
      *value = {};
      report.lacks |= field;
    }
}

/// An older node aborts when a position leaves its range. One that has left it already is read by no such node.
std::string fit(venues::fill_report& fill, const std::map<std::string, numeric, std::less<>>& positions) {
  for (auto* each : {&fill.price, &fill.fee, &fill.market.index_price, &fill.market.mark_price})
    *each = nearest_decimal(*each);
  const auto held = positions.find(fill.instrument);
  const auto before = held != positions.end() ? held->second : numeric{};
  const auto after = before + (fill.side == venues::side::buy ? fill.amount : -fill.amount);
  if (fill.amount.fits_decimal() && (after.fits_decimal() || !before.fits_decimal()))
    return {};
  return fmt::format("a fill of {} {} cannot be counted while a node of the cluster knows no {}",
                     fill.amount.to_string(), fill.instrument, orders::features::wide_numbers.name);
}

/// The exchange tells a fill more than once, and the position has it from the first time on.
bool is_counted(const venues::fill_report& fill, const orders::ledger& book) {
  const auto order = book.find(book.number_of(fill.label.empty() ? fill.order_id : fill.label));
  return order && std::ranges::any_of(order->fills, [&fill](const orders::fill& each) {
           return each.trade_id == fill.trade_id && each.order_id == fill.order_id;
         });
}

} // namespace

std::string fit_to_decimals(orders::command::any& what, const orders::ledger& book) {
  return std::visit(
      [&book](auto& one) {
        std::string why_not;
        if constexpr (requires { one.evidence; })
          fit(one.evidence);
        else if constexpr (requires { one.what.evidence; })
          fit(one.what.evidence);
        else if constexpr (requires { one.report; })
          fit(one.report);
        else if constexpr (requires { one.fill; })
          why_not = fit(one.fill, book.sums().all());
        else if constexpr (requires { one.leg; })
          why_not = fit(one.leg, book.sums().legs());
        if constexpr (requires { one.fill; })
          if (!why_not.empty() && is_counted(one.fill, book))
            why_not.clear();
        return why_not;
      },
      what);
}

} // namespace cafnode::old_formats
