#pragma once

#include "actors/venues/okx/rest_client.hpp"

#include <functional>
#include <optional>
#include <string_view>

namespace cafnode::okx {

/// How many orders were cancelled, and a failure if not all were.
using mass_cancel_handler = std::function<void(std::int64_t count, std::optional<venues::request_failed> failure)>;

/// Cancels all orders of an instrument, or of the market if that is empty. OKX has no such request: they are listed,
/// and cancelled in batches. Calls `done` as `rest_client::ask` does.
void cancel_all_orders(rest_client& rest, std::string_view instrument, mass_cancel_handler done);

} // namespace cafnode::okx
