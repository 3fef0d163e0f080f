#pragma once

#include "apps/ctl/grammar.hpp"

namespace CLI {
class App;
}

namespace cafnode::ctl {

/// The commands that a command line is read by, as completion and suggestions want them.
[[nodiscard]] command_word grammar_of(const CLI::App& app);

/// Lets every command take its choices and names in any case, and whole numbers as `1_000`. Call it once all are added.
void accept_spellings(CLI::App& app);

} // namespace cafnode::ctl
