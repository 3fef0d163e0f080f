#pragma once

#include "actors/session/socket_makers.hpp"

#include <caf/abstract_actor.hpp>

#include <cstddef>
#include <functional>
#include <map>
#include <memory>

namespace cafnode::session {

/// The HTTP requests that one connection has under way. What comes of each becomes a message to the owner,
/// http_answered. On the owner's thread only.
class http_calls {
public:
  /// `owner` outlives it.
  explicit http_calls(caf::abstract_actor& owner) noexcept : owner_{&owner} {}

  /// False when as many are under way as may be, or when nothing makes requests here. `set`: see lane_links.
  [[nodiscard]] bool ask(const venues::http_request& request, const call_maker& make, std::function<bool()> may_write,
                         std::uint32_t set = 0);

  /// An http_answered has been read; false when nobody waits for it any more.
  [[nodiscard]] bool took(venues::request_id request);

  /// Drops them all, at once and silently.
  void drop() { calls_.clear(); }

  [[nodiscard]] std::size_t size() const noexcept { return calls_.size(); }

private:
  caf::abstract_actor* owner_;
  std::map<venues::request_id, std::unique_ptr<net::http_ask>> calls_; // at most venues::http_requests_max
};

} // namespace cafnode::session
