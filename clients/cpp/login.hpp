#pragma once

#include "clients/cpp/connection.hpp"
#include "clients/cpp/options.hpp"

#include <span>

namespace cafnode::strategy {

inline constexpr std::chrono::seconds login_wait{3};

/// Random hex digits, two for each byte.
[[nodiscard]] std::string random_name(std::size_t bytes);

/// Opens the connection, and logs in. A second login holds no lease. `held` is the lease of an exclusive key.
[[nodiscard]] task<outcome<welcome>> log_in(connection& at, const client_options& as, bool is_standby = false,
                                            std::uint64_t held = 0);

/// Gives false if the node has not confirmed it.
[[nodiscard]] task<bool> log_out(connection& at, bool hands_over = true);

/// Logs a copy of an exclusive key out, which counts for all nodes. False: this node has not confirmed it.
[[nodiscard]] task<bool> leave_key_at(const node_address& where, const tls_context& tls, const client_options& as,
                                      bool hands_over);

/// Logs in at a node, cancels these orders, and logs out. True: a node that is ready has done all of it.
[[nodiscard]] task<bool> log_out_at(const node_address& where, const tls_context& tls, const client_options& as,
                                    std::span<const order> to_cancel = {});

} // namespace cafnode::strategy
