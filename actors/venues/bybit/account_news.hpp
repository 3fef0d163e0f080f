#pragma once

#include "actors/venues/bybit/connection.hpp"

namespace cafnode::bybit {

/// Emits what a frame of the private lane says of the connection's category. Its rows are moved from.
void tell_account_news(connection& link, decoded_frame& frame);

} // namespace cafnode::bybit
