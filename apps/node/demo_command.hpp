#pragma once

#include "apps/node/options.hpp"

#include <string>
#include <vector>

namespace cafnode::node {

/// Replaces this process by the demo's launcher, which reads `arguments`. Returns only if that fails, with an exit
/// code.
///
/// The scripts are found relative to this program, or in the folder $CAFNODE_DEMO_SCRIPTS.
[[nodiscard]] int run_demo(const std::vector<std::string>& arguments);

/// The first flag or variable that sets up an ordinary node; empty if there is none, and `--region` starts a trial.
///
/// A call without any of these lacks the key of the built-in configuration, so it could never start a node. A variable
/// counts even if it is empty or misspelt: a deployment that has lost its key must fail, and not trade at a simulator.
[[nodiscard]] std::string ordinary_setting(const node_options& options);

} // namespace cafnode::node
