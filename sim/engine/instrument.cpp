#include "sim/engine/instrument.hpp"

namespace cafnode::sim {

numeric instrument::tick_at(numeric price) const {
  numeric found = tick;
  for (const auto& step : tick_steps)
    if (price > step.above)
      found = step.tick;
  return found;
}

std::string_view name_of(instrument_kind kind) {
  switch (kind) {
  case instrument_kind::future:
    return "future";
  case instrument_kind::option:
    return "option";
  case instrument_kind::spot:
    return "spot";
  case instrument_kind::future_combo:
    return "future_combo";
  }
  return "future";
}

std::string_view name_of(pay_style style) {
  return style == pay_style::inverse ? "inverse" : style == pay_style::linear ? "linear" : "spot";
}

} // namespace cafnode::sim
