#pragma once

#include "runtime/net/http_pool.hpp"
#include "runtime/net/link_stream.hpp"

#include <memory>
#include <string>
#include <vector>

namespace cafnode::net {

/// One client connection for HTTP requests. Its asynchronous steps keep it alive.
struct http_socket {
  link_stream stream;
  dial_options dialed;
  std::string peer;                  // for a person
  std::shared_ptr<void> reservation; // see http_ask_options::reserve_socket
  steady_timer idle_timer;
  std::uint64_t uses = 0;

  void close();
};

/// The connections that wait for a request. One is closed when its time is up, or when its server sends anything.
class idle_connections {
public:
  explicit idle_connections(http_pool_limits limits) : limits_{limits} {}

  /// The latest that was dialed as `where` would be, and is still open; or null.
  [[nodiscard]] std::shared_ptr<http_socket> take(const dial_options& where);

  /// `announced` is the server's Keep-Alive header, or empty. Beyond the limit the oldest is closed.
  void keep(const std::shared_ptr<http_socket>& socket, std::string_view announced);

  void close_all();

private:
  void forget_closed();

  http_pool_limits limits_;
  std::vector<std::weak_ptr<http_socket>> idle_; // the oldest first
};

} // namespace cafnode::net
