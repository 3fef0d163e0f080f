#pragma once

#include "clients/cpp/connection.hpp"
#include "clients/cpp/options.hpp"

namespace cafnode::strategy {

inline constexpr std::chrono::seconds login_wait{3};

/// Random hex digits, two for each byte.
[[nodiscard]] std::string random_name(std::size_t bytes);

/// Opens the connection, and logs in.
[[nodiscard]] task<outcome<welcome>> log_in(connection& at, const client_options& as);

/// Gives false if the node has not confirmed it.
[[nodiscard]] task<bool> log_out(connection& at);

} // namespace cafnode::strategy
