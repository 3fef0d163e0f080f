#pragma once

#include "runtime/cluster/links/broker_loop.hpp"
#include "runtime/cluster/links/line.hpp"

#include <memory>

namespace cafnode::cluster {

constexpr std::uint16_t agent_port = 1; // a name only: each node offers its agent, and nothing else

/// A line as CAF's broker has it. The line is read on the home of `loop`. A message above message_bytes_max is not
/// sent, and one that comes ends the line.
[[nodiscard]] caf::io::scribe_ptr make_line_scribe(broker_loop& loop, std::shared_ptr<line> over);

} // namespace cafnode::cluster
