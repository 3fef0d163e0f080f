#pragma once

#include "runtime/cluster/links/line.hpp"
#include "runtime/cluster/links/line_session.hpp"

#include <memory>

namespace boost::asio {
class io_context;
} // namespace boost::asio

namespace cafnode::cluster {

/// A line over `socket`, which is closed with it. It is read on the thread of `loop`, and written by whoever writes.
/// Once the loop is gone the line may be cut and let go, and no more.
[[nodiscard]] std::shared_ptr<line> make_socket_line(boost::asio::io_context& loop, int socket, line_session session);

} // namespace cafnode::cluster
