#include "actors/orders/command.hpp"

#include "actors/orders/written.hpp"

#include <utility>

namespace cafnode::orders {

namespace command {

template<class Archive>
void fields(Archive& all, risk_evidence& of) {
  all(of.at_ms, of.mark, of.is_inverse);
}

static bool counts_contracts(const std::optional<risk_evidence>& evidence) noexcept {
  return evidence && !evidence->unit_size.is_zero();
}

/// Stands last in its record.
template<class Archive>
void unit_size_field(Archive& all, std::optional<risk_evidence>& evidence) {
  if (evidence && has_tail(all, counts_contracts(evidence)))
    all(evidence->unit_size);
}

template<class Archive>
void fields(Archive& all, place& of) {
  all(of.id, of.terms, of.at_ms, of.valid_until_ms);
  if (has_tail(all, !of.origin.key.empty() || of.evidence.has_value()))
    all(of.origin, of.evidence);
  unit_size_field(all, of.evidence);
}

template<class Archive>
void fields(Archive& all, place_again& of) {
  all(of.intent, of.at_ms, of.valid_until_ms);
  if (has_tail(all, of.evidence.has_value() || of.keeps_label))
    all(of.evidence);
  if (has_tail(all, of.keeps_label || counts_contracts(of.evidence)))
    all(of.keeps_label);
  unit_size_field(all, of.evidence);
}

template<class Archive>
void fields(Archive& all, unsent& of) {
  all(of.label);
}

template<class Archive>
void fields(Archive& all, refused& of) {
  all(of.label, of.text, of.may_again);
}

template<class Archive>
void fields(Archive& all, acknowledged& of) {
  all(of.label, of.order_id);
}

template<class Archive>
void fields(Archive& all, reported& of) {
  all(of.report, of.asked_ms);
}

template<class Archive>
void fields(Archive& all, traded& of) {
  all(of.fill);
  if (has_tail(all, of.keeps_context))
    all(of.fill.market, of.keeps_context);
}

template<class Archive>
void fields(Archive&, lost&) {}

template<class Archive>
void fields(Archive& all, doubted& of) {
  all(of.label);
}

template<class Archive>
void fields(Archive& all, edit& of) {
  all(of.label, of.to);
  if (has_tail(all, of.evidence.has_value()))
    all(of.evidence);
  unit_size_field(all, of.evidence);
}

template<class Archive>
void fields(Archive& all, edit_settled& of) {
  all(of.label);
}

template<class Archive>
void fields(Archive& all, absent& of) {
  all(of.label);
}

template<class Archive>
void fields(Archive& all, forgotten& of) {
  all(of.label);
}

template<class Archive>
void fields(Archive& all, trades_lost& of) {
  all(of.label);
}

template<class Archive>
void fields(Archive& all, unwanted& of) {
  all(of.intent, of.note);
}

template<class Archive>
void fields(Archive& all, wanted_after_all& of) {
  all(of.intent);
}

template<class Archive>
void fields(Archive& all, place_ahead& of) {
  all(of.what);
}

template<class Archive>
void fields(Archive& all, named& of) {
  all(of.intent, of.id, of.terms);
}

template<class Archive>
void fields(Archive& all, started& of) {
  all(of.at_ms);
}

template<class Archive>
void fields(Archive& all, amended& of) {
  all(of.intent, of.amount, of.price);
}

template<class Archive>
void fields(Archive& all, errored& of) {
  all(of.label, of.text);
}

template<class Archive>
void fields(Archive& all, leg_traded& of) {
  all(of.leg, of.combination_trade_id);
}

template<class Archive>
void fields(Archive& all, expired& of) {
  all(of.instrument);
}

template<class Archive>
void fields(Archive& all, timer_set& of) {
  all(of.instrument, of.earliest_ms, of.latest_ms, of.set_ms);
}

template<class Archive>
void fields(Archive& all, label_cancelled& of) {
  all(of.label, of.earliest_ms, of.latest_ms);
}

namespace {

template<std::size_t... Kinds>
bool read_kind(std::size_t kind, record_reader& from, any& command, std::index_sequence<Kinds...>) {
  return ((kind == Kinds && (from(command.emplace<Kinds>()), true)) || ...);
}

} // namespace

void append_to(std::string& text, const any& command) {
  record_writer to{text};
  to(command.index());
  std::visit([&to](const auto& one) { to(one); }, command);
}

bool read_from(std::string_view text, any& command) {
  record_reader from{text};
  std::size_t kind = 0;
  from(kind);
  return read_kind(kind, from, command, std::make_index_sequence<std::variant_size_v<any>>{}) && from.at_end();
}

} // namespace command

} // namespace cafnode::orders
