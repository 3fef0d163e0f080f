#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace cafnode::venues {

struct deribit_settings {
  std::string scope = {}; // what a login asks to be allowed; empty: all that its key may
};

enum class bybit_category : std::uint8_t { linear = 0, inverse = 1, spot = 2 };

struct bybit_settings {
  bybit_category category = bybit_category::linear;
  std::vector<std::string> settle_coins = {"USDT", "USDC"}; // linear orders and positions are listed for each
};

/// What configurations say of one venue alone, each in a section of its own. A machine looks at its own.
struct venue_settings {
  deribit_settings deribit = {};
  bybit_settings bybit = {};
};

} // namespace cafnode::venues
