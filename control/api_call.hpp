#pragma once

#include "control/access.hpp"
#include "control/api_fault.hpp"
#include "control/control_actions.hpp"
#include "control/events/event_followers.hpp"
#include "control/node_views.hpp"
#include "runtime/net/http_server.hpp"

#include <memory>
#include <string>
#include <utility>

namespace cafnode::control {

struct dashboard_context;

/// One request on its way through a route. The handler that control/api_tables names answers it, now or later.
struct api_call {
  const node_views& views;
  const control_actions& actions;
  event_followers& followers;
  net::http_request request;
  std::shared_ptr<net::http_reply> reply;
  std::string name; // what stands in the route's {name}
  const dashboard_context* dashboard = nullptr;

  void answer(std::string json, int status = 200) const { reply->send({status, "application/json", std::move(json)}); }

  void fail(const api_fault& fault) const { reply->send(to_response(fault)); }
};

} // namespace cafnode::control
