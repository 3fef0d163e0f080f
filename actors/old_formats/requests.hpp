#pragma once

#include "trading/pools/order_parcels.hpp"

// Requests for orders between nodes, and their answers, as nodes up to level 6 read them: see codec.hpp.
namespace cafnode::old_formats {

[[nodiscard]] bool read(std::string_view bytes, pool::routed_wish& request);
[[nodiscard]] bool read(std::string_view bytes, pool::routed_answer& answer);
/// Only a request whose numbers fit a decimal.
[[nodiscard]] std::string written(const pool::routed_wish& request);
/// Its numbers become the nearest decimals.
[[nodiscard]] std::string written(const pool::routed_answer& answer);

} // namespace cafnode::old_formats
