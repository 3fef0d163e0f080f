#pragma once

#include <string_view>

namespace cafnode::control {

/// The path of the supervisor of a node's services. The region names a root too, and the two must differ.
[[nodiscard]] constexpr std::string_view services_root(std::string_view region) noexcept {
  return region == "services" ? "node-services" : "services";
}

} // namespace cafnode::control
