#pragma once

#include "runtime/net/http_server.hpp"

#include <functional>
#include <memory>
#include <vector>

namespace cafnode::control {

/// The reads that go on after their request was let in: late answers, streams and WebSockets. None outlasts its
/// reader's right. The listener's places bound their number. On the control thread.
class open_reads {
public:
  /// The reply to use in place of `reply`. `has_right` says whether the reader would still be let in.
  [[nodiscard]] std::shared_ptr<net::http_reply> watch(std::shared_ptr<net::http_reply> reply,
                                                       std::function<bool()> has_right);

  /// Ends each read whose right is gone: a request that waits gets 401, a stream ends, a WebSocket closes with 1008.
  void review();

private:
  class watched_read;

  std::vector<std::weak_ptr<watched_read>> reads_;
};

} // namespace cafnode::control
