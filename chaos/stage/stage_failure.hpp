#pragma once

#include "chaos/stage/json_caller.hpp"

#include <cstdint>
#include <string>

namespace cafnode::chaos {

/// Why there is no stage.
struct stage_failure {
  enum class kind : std::uint8_t { broken, unreachable, not_allowed, held };

  kind what = kind::broken;
  std::string text; // what happened, and what to do
};

/// What a failed call to the API at `address` means for a run that has not begun.
[[nodiscard]] inline stage_failure failure_of(const call_failure& why, const std::string& address) {
  using kind = stage_failure::kind;
  const auto what = why.status == 401 || why.status == 403                      ? kind::not_allowed
                    : why.status == 409                                         ? kind::held
                    : why.status == 0 || why.status == 503 || why.status == 504 ? kind::unreachable
                                                                                : kind::broken;
  return {what, address + ": " + why.text};
}

} // namespace cafnode::chaos
