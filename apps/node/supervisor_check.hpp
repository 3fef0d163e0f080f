#pragma once

#include "conf/loader.hpp"

#include <string>

namespace cafnode::node {

/// Checks the section `supervisors` against the tree that a node would build, and adds the faults to `loaded`. An
/// unsafe strategy is an error. An unknown name is a warning, since the file may be shared with other nodes. Pure.
void check_supervisors(conf::loaded& loaded, const std::string& file);

} // namespace cafnode::node
