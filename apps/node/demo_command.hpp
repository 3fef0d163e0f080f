#pragma once

#include <span>

namespace cafnode::node {

/// Replaces this process by the demo's launcher, which reads `arguments`. Returns only if that fails, with an exit
/// code.
///
/// The scripts are found relative to this program, or in the folder $CAFNODE_DEMO_SCRIPTS.
[[nodiscard]] int run_demo(std::span<char* const> arguments);

} // namespace cafnode::node
