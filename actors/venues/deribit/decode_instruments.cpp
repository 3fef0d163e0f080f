#include "actors/venues/deribit/decode_state.hpp"
#include "actors/venues/deribit/rules.hpp"

#include <algorithm>

namespace cafnode::deribit {

namespace {

using json::reader;
using venues::instrument_state;

constexpr json::key_set<13> instrument_keys{"instrument",
                                            2,
                                            {"instrument_name", "tick_size", "tick_size_steps", "min_trade_amount",
                                             "contract_size", "settlement_currency", "expiration_timestamp", "state",
                                             "kind", "base_currency", "quote_currency", "strike", "option_type"}};
constexpr json::key_set<2> step_keys{"tick_size_steps", 2, {"above_price", "tick_size"}};

/// What is not known here, or may pass, is left to the exchange to judge.
instrument_state state_of(std::string_view word) noexcept {
  if (word == "open")
    return instrument_state::open;
  return word == "delivered" || word == "archivized" ? instrument_state::over : instrument_state::paused;
}

bool read_steps(reader& in, std::string_view name, std::vector<venues::tick_step>& to) {
  return in.each(name, [&] {
    auto& step = to.emplace_back();
    return in.walk(step_keys, [&](std::size_t key, std::string_view field) {
      return in.exact(field, key == 0 ? step.above : step.tick);
    });
  });
}

bool read_field(reader& in, std::size_t key, std::string_view name, venues::instrument_rules& to) {
  switch (key) {
  case 0:
    return in.text(name, to.name);
  case 1:
    return in.exact(name, to.tick);
  case 2:
    return in.is_null() || read_steps(in, name, to.steps);
  case 3:
    return in.exact_or_null(name, to.amount_min);
  case 4:
    return in.exact_or_null(name, to.contract);
  case 5:
    return in.is_null() || in.text(name, to.currency);
  case 6:
    return in.is_null() || in.whole(name, to.expires_ms);
  case 7: {
    std::string_view word;
    const bool read = in.text(name, word);
    to.state = state_of(word);
    return read;
  }
  case 8:
    return in.text(name, to.kind);
  case 9:
  case 10:
    return in.is_null() || in.text(name, key == 9 ? to.base_currency : to.quote_currency);
  case 11:
    return in.rounded_or_null(name, to.strike);
  default:
    to.option = in.token() == R"("call")"  ? venues::option_kind::call
                : in.token() == R"("put")" ? venues::option_kind::put
                                           : venues::option_kind::none;
    return true;
  }
}

bool read_instrument(reader& in, venues::instrument_rules& to) {
  if (!in.walk(instrument_keys, [&](std::size_t key, std::string_view name) { return read_field(in, key, name, to); }))
    return false;
  std::ranges::sort(to.steps, {}, &venues::tick_step::above);
  // Options of one coin trade in tenths, routed spot pairs in much smaller parts of their "contract".
  const auto zero = base::numeric{};
  to.amount_step = to.amount_min > zero && to.contract > zero ? std::min(to.amount_min, to.contract)
                                                              : std::max(to.amount_min, to.contract);
  to.is_spread = to.kind.ends_with("_combo");
  to.is_inverse = to.kind.starts_with("future") && !is_linear(to.name);
  if (to.currency.empty()) // spot pairs settle in nothing
    to.currency = currency_of(to.name);
  if (to.kind != "spot")
    to.settlement_currency = to.currency;
  return true;
}

} // namespace

decode_fault frame_decoder::read_instruments(std::vector<venues::instrument_rules>& to) {
  auto& in = state_->in;
  to.clear();
  return state_->content(
      [&] { return in.records("instruments", to, [&](auto& one) { return read_instrument(in, one); }); });
}

} // namespace cafnode::deribit
