#pragma once

#include "runtime/net/http_ask.hpp"

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>

namespace cafnode::net {

struct http_pool_limits {
  std::size_t idle_connections_max = 8;
  std::chrono::milliseconds idle_max{20'000}; // less where the server announces less (Keep-Alive: timeout)
};

class idle_connections;

/// HTTP requests over kept connections, one request on a connection at a time. The caller bounds how many are under
/// way. Used on the thread that runs `io`. Any thread may destroy it; its idle connections then close at their time.
class http_pool {
public:
  explicit http_pool(boost::asio::io_context& io, http_pool_limits limits = {});

  /// As `ask_http`, on an idle connection with the same host, port, trust and proxy if there is one. The request is
  /// written once at most. Only a GET whose kept connection ends before any byte of an answer is written once more, on
  /// a new connection. `may_write` is asked before each write, perhaps from inside this call.
  [[nodiscard]] std::unique_ptr<http_ask> ask(http_ask_options options, http_question question,
                                              std::function<void(http_outcome)> done);

  void close_idle();

private:
  boost::asio::io_context* io_;
  std::shared_ptr<idle_connections> idle_;
};

} // namespace cafnode::net
