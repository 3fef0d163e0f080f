#pragma once

#include "apps/ctl/received.hpp"
#include "runtime/terminal/text.hpp"

#include <string>

/// What the node answered, as text for a person. Pure: JSON and a look in, text out. An answer of an unexpected shape
/// shows as dashes; it never ends the program.
namespace cafnode::ctl {

using namespace terminal; // what cafctl says is text for one

/// The event's cause, after the label of its order if it has one.
[[nodiscard]] std::string alarm_text(received<api::node_event> alarm);

/// Null `connections` are left out.
[[nodiscard]] std::string status_text(received<api::node_status> status, received<api::connection_page> connections,
                                      const look& how);

/// The same in one line, for a log.
[[nodiscard]] std::string status_line(received<api::node_status> status);

[[nodiscard]] std::string connections_text(received<api::connection_page> connections, const look& how);
[[nodiscard]] std::string connection_text(received<api::connection> connection, const look& how);
[[nodiscard]] std::string event_line(received<api::node_event> event, const look& how);

/// The colour of a phase or state.
[[nodiscard]] tint state_tint(std::string_view state);

} // namespace cafnode::ctl
