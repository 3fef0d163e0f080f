#pragma once

#include "runtime/base/time.hpp"
#include "sim/engine/options.hpp"
#include "sim/engine/venue_rules.hpp"

#include <string_view>
#include <vector>

namespace cafnode::sim {

/// Whether a listing under `currency` ("any" for all) shows this instrument.
[[nodiscard]] bool listed_under(const instrument& what, std::string_view currency);

/// Two and more of each style, with expiries counted from `start`: perpetuals, dated futures, options, spot; and one
/// future spread, in which nobody but accounts trades.
[[nodiscard]] std::vector<instrument> default_instruments(base::moment start, numeric btc_price);

/// Those instruments, the chain that the options ask for, and how Deribit makes its ids.
[[nodiscard]] venue_rules deribit_rules(base::moment start, const exchange_options& options);

} // namespace cafnode::sim
