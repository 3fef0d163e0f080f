#pragma once

#include "conf/node_config.hpp"
#include "runtime/base/result.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// Where nodes and exchanges are drawn on the map. Pure.
namespace cafnode::conf {

struct location {
  std::string name;                    // of a built-in place; empty for coordinates
  std::int32_t latitude_millideg = 0;  // north is positive
  std::int32_t longitude_millideg = 0; // east is positive

  friend bool operator==(const location&, const location&) = default;
};

/// Reads a built-in place (`London`, `eu-west-2`) or degrees (`51.5, -0.13`, `51.5N 0.13W`). The error is the rest of a
/// sentence that begins with the key's name.
[[nodiscard]] base::result<location, std::string> parse_location(std::string_view text);

/// `node.location`, or else the built-in place that the region's name is or contains: `aws-tokyo`, `eu-west-2a`.
[[nodiscard]] std::optional<location> location_of(const node_config& node);

/// The exchange's `location`, or else the site of its venue's matching engine.
[[nodiscard]] std::optional<location> location_of(const exchange_config& exchange);

} // namespace cafnode::conf
