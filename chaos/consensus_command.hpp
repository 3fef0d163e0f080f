#pragma once

#include <functional>

namespace CLI {

class App;

} // namespace CLI

namespace cafnode::chaos {

/// `caf-chaos consensus`: lives of the log and its master.
void add_consensus_command(CLI::App& app, std::function<int()>& chosen);

} // namespace cafnode::chaos
