#pragma once

#include "control/control_actions.hpp"
#include "control/node_views.hpp"
#include "runtime/exact_json/value.hpp"
#include "runtime/net/http_server.hpp"

#include <functional>
#include <string>

namespace cafnode::control {

/// Reads the GET routes of this node or of another one. On the control thread.
class route_reader {
public:
  using on_response = std::function<void(const net::http_response&)>;

  /// `views` and `actions` outlive it. `local` is this node's own API.
  route_reader(const node_views& views, const control_actions& actions, net::http_handler local);

  /// Calls `done` once, in a later turn of the control thread. A failure is an error response.
  void read(const std::string& node, net::http_request request, on_response done) const;

  /// The body of a route of this node that answers at once; null if it does not, or fails.
  [[nodiscard]] exact_json::value read_now(std::string path) const;

private:
  const node_views& views_;
  const control_actions& actions_;
  net::http_handler local_;
};

} // namespace cafnode::control
