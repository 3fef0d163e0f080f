#pragma once

#include "runtime/base/result.hpp"
#include "runtime/cluster/links/link_desk.hpp"
#include "runtime/cluster/links/socket_line.hpp"
#include "runtime/identity/link_tls.hpp"

namespace cafnode::cluster {

/// All that is pointed to outlives the desk.
struct tcp_desk_options {
  std::string address; // to listen on, and to dial from
  std::uint16_t port = 0;
  std::shared_ptr<identity::link_tls_source> tls; // null: everybody is believed, and only loopback is dialed
  const base::clock_source* clock = nullptr;
  boost::asio::io_context* actor_lines = nullptr; // where they are read
  boost::asio::io_context* side_lines = nullptr;
};

/// A desk at a TCP port, with a thread of its own. The fault says why the port cannot be had.
[[nodiscard]] base::result<std::unique_ptr<link_desk>, std::string> make_tcp_desk(const tcp_desk_options& options,
                                                                                  link_desk::calls calls);

} // namespace cafnode::cluster
