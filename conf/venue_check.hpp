#pragma once

#include "conf/decoder.hpp"
#include "conf/fault.hpp"
#include "conf/node_config.hpp"

#include <string>
#include <vector>

namespace cafnode::conf {

/// The settings of the entry at `path` that its venue cannot honour. The faults have paths, and no places yet.
[[nodiscard]] std::vector<fault> check_venue(const exchange_config& exchange, const std::string& path,
                                             const positions& where);

/// What entries make of each other: those that spend the limits of one account.
[[nodiscard]] std::vector<fault> check_shared_limits(const node_config& config);

/// An error where no exchange has the raw market data that the gateway is to take, a warning where some have none.
[[nodiscard]] std::vector<fault> check_raw_market_data(const node_config& config);

} // namespace cafnode::conf
