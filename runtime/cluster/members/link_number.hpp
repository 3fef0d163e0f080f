#pragma once

#include <cstdint>

namespace cafnode::cluster {

/// Names one link of this node for as long as it runs; never 0.
using link_number = std::uint64_t;

} // namespace cafnode::cluster
