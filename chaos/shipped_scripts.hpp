#pragma once

#include <string>
#include <vector>

namespace cafnode::chaos {

/// The file that a command line means: `given` itself if it exists or has a slash, else the shipped script of that
/// name. Those are in PREFIX/share/caf-node/chaos of an installed program, or in conf/chaos of its checkout.
[[nodiscard]] std::string find_script(const std::string& given);

/// Their names, sorted.
[[nodiscard]] std::vector<std::string> shipped_scripts();

} // namespace cafnode::chaos
