#pragma once

#include <cstdint>

namespace cafnode::chaos {

/// What has become of a run's hold on a node.
enum class hold_state : std::uint8_t {
  held,
  revoked, // somebody released the node, as `cafctl chaos heal` does
  expired, // the node did not hear of the runner for a whole lease
};

} // namespace cafnode::chaos
