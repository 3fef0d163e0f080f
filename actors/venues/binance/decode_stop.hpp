#pragma once

#include "actors/venues/rest/known_stops.hpp"
#include "actors/venues/wire/json_reader.hpp"

namespace cafnode::binance {

/// A conditional order of Binance's algo service.
struct algo_row : venues::rest::stop_row {};

/// As the order socket and REST write it.
bool read_row(venues::json::reader& in, algo_row& to);

/// A whole ALGO_UPDATE.
bool read_algo_update(venues::json::reader& in, algo_row& to);

} // namespace cafnode::binance
