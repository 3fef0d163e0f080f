#include "actors/orders/command.hpp"

#include "actors/orders/written.hpp"

// The stored fields of a ledger's commands. Append only: see envelope.hpp.
namespace cafnode::orders::command {

template<class Archive>
void fields(Archive& all, risk_evidence& of) {
  all(of.at_ms, of.mark, of.is_inverse, of.unit_size, of.is_reducing, of.lacks_instrument, of.amount_currency,
      of.value_currency);
}

template<class Archive>
void fields(Archive& all, block_use& of) {
  all(of.is_ahead, of.growth, of.shows_label, of.spare_code);
}

template<class Archive>
void fields(Archive& all, place& of) {
  all(of.id, of.terms, of.at_ms, of.valid_until_ms, of.origin, of.evidence, of.is_first, of.block, of.partner,
      of.cut_amount);
}

template<class Archive>
void fields(Archive& all, place_again& of) {
  all(of.intent, of.at_ms, of.valid_until_ms, of.evidence, of.keeps_label);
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
  all(of.report, of.asked_ms, of.key);
}

template<class Archive>
void fields(Archive& all, traded& of) {
  auto market = of.keeps_context ? std::optional{of.fill.market} : std::nullopt;
  all(of.fill, market, of.key, of.fill.is_fee_in_base);
  if constexpr (Archive::is_reading) {
    of.keeps_context = market.has_value();
    of.fill.market = market.value_or(venues::trade_context{});
  }
}

template<class Archive>
void fields(Archive& all, lost&) {
  all();
}

template<class Archive>
void fields(Archive& all, doubted& of) {
  all(of.label);
}

template<class Archive>
void fields(Archive& all, edit& of) {
  all(of.label, of.to, of.evidence, of.block, of.holder);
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
  all(of.intent, of.amount, of.price, of.trigger_price);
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
void fields(Archive& all, alarm_raised& of) {
  all(of.label);
}

void append_to(std::string& text, const any& command) {
  base::envelope_writer{text.append(record_mark)}.put(command);
}

bool read_from(std::string_view text, any& command) {
  return read_record(text, command);
}

} // namespace cafnode::orders::command
