#pragma once

#include "sim/host/host_services.hpp"

#include <string_view>

namespace cafnode::sim {

/// What a public channel carries, as faults name it: "book", "ticker", "mark" or "trades". Empty: something else.
[[nodiscard]] std::string_view kind_of_market_channel(std::string_view channel);

/// A client has subscribed to a public channel. That ends a fault on it with `until: subscribe`.
void note_market_subscription(host_services& host, const client& by, std::string_view channel);

/// Sends one frame of a public channel. Faults: mute_channel, lag_channel, cross_book, bad_mark, and those of
/// `deliver`.
void deliver_market_data(host_services& host, client& to, std::string_view channel, frame_text frame,
                         bool flush_now = true);

} // namespace cafnode::sim
