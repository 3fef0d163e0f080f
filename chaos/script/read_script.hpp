#pragma once

#include "chaos/script/script.hpp"
#include "conf/document.hpp"

#include <cstddef>
#include <optional>

namespace cafnode::chaos {

/// Reads a script; none: nothing could be read. All that is wrong with it goes to the sink; with an error there it must
/// not be run. What its targets mean is for check_script() to say. The source is an open one.
/// `venue` wins over the script's.
[[nodiscard]] std::optional<script> read_script(const conf::source& from, conf::fault_sink& sink,
                                                std::optional<conf::venue> venue = {});

/// The most that a script may have.
inline constexpr std::size_t steps_max = 1'000;
inline constexpr std::size_t checks_max = 100; // in each place
inline constexpr std::size_t faults_max = 32;  // at once
inline constexpr std::size_t operations_max = 10'000;

} // namespace cafnode::chaos
