#pragma once

#include "apps/ctl/check/check_session.hpp"

namespace cafnode::exchange_check {

/// Follows the instrument's book for some seconds, without a login: each change must name the one before it.
[[nodiscard]] assessment check_book_chain(const check_settings& settings);

/// A connection without a login that subscribes to one feed of the instrument.
[[nodiscard]] venues::machine_config feed_config_of(const check_settings& settings, venues::market_feed feed);

} // namespace cafnode::exchange_check
