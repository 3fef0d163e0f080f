#pragma once

#include "runtime/base/numeric.hpp"

#include <array>
#include <string>
#include <string_view>

namespace cafnode::venues {

/// Where an instrument trades now, by its ticker. What the ticker does not say is zero.
struct market_price {
  base::numeric lowest{};    // of its positive prices: the mark price, the best offer, the last trade
  base::numeric band_low{};  // the exchange takes no offer below it
  base::numeric band_high{}; // and no bid above it
};

/// How to ask for a ticker by `machine::read`, and where its numbers are in the answer, as JSON pointers.
struct ticker_query {
  std::string_view method; // empty: the exchange is not asked
  std::string params{};
  std::array<std::string_view, 3> prices{};
  std::string_view band_low{};
  std::string_view band_high{};
};

[[nodiscard]] market_price market_price_in(const ticker_query& asked, std::string_view result);

} // namespace cafnode::venues
