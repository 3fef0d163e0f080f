#include "control/api_call.hpp"
#include "control/dashboard/dashboard_routes.hpp"
#include "control/generated/node.hpp"
#include "control/generated/queries.hpp"
#include "control/readiness.hpp"
#include "control/request_reader.hpp"
#include "control/routes.hpp"
#include "control/view_json.hpp"

#include <array>
#include <string>
#include <utility>

namespace cafnode::control {

namespace {

/// Names of checks, and why each is not well; empty: it is.
using checks = std::array<std::pair<std::string_view, std::string>, 4>;

/// What is well is left out when nobody asks for all. The reasons name pools and files, so they need the right to read.
std::string readiness_json(const api_call& call, std::string_view status, const checks& all) {
  const bool verbose = has_flag(call.request, api::get_readyz::verbose);
  const bool may_read = !why_not_allowed(call.dashboard->rules, call.request, scope::read);
  api::list<api::readiness_check> rows;
  for (const auto& [name, why_not] : all) {
    const auto reason = may_read ? why_not : std::string{};
    if (verbose || !why_not.empty())
      rows.add(api::readiness_check{.name = name, .ok = why_not.empty(), .why = api::unless_empty(reason)});
  }
  return api::to_json(api::readiness{.status = status, .checks = rows});
}

} // namespace

void get_status(api_call& call) {
  if (auto stuck = why_stuck(call.views); !stuck.empty())
    return call.fail({503, "unavailable", std::move(stuck), "restart the node"});
  call.answer(status_json(call.views));
}

void get_openapi(api_call& call) {
  call.answer(std::string{openapi_document()});
}

void get_livez(api_call& call) {
  // That this thread answers is the whole of it: no exchange and no peer may make a supervisor restart the process.
  call.answer(api::to_json(api::liveness{.status = "ok"}));
}

void get_readyz(api_call& call) {
  const auto pool = read_text(call.request, api::get_readyz::pool, text_kind::word);
  if (!pool)
    return call.fail(pool.fault());
  const auto only = call.request.query_value(api::get_readyz::only.name);
  if (!only.empty() && only != "stage")
    return call.fail(bad_request("only is not 'stage'", "leave it out for all checks"));
  auto found = readiness_of(call.views, pool.value());
  if (!only.empty()) // a rolling update must go on while an exchange is down
    found = {std::move(found.stage), {}, {}};
  const std::string_view status = found.is_ready() ? to_string(health_of(call.views)) : "not_ready";
  // The journal decides nothing by itself: pools do not need it, and it is among the obstacles of other connections.
  const checks all{std::pair{"stage", found.stage}, std::pair{"journal", why_no_orders(call.views)},
                   std::pair{"trading", found.trading}, std::pair{"gateway", found.gateway}};
  call.answer(readiness_json(call, status, all), found.is_ready() ? 200 : 503);
}

void get_metrics(api_call& call) {
  if (!call.views.metrics_text)
    return call.fail({501, "not_implemented", "this node has no metrics", {}});
  call.reply->send({200, "text/plain; version=0.0.4; charset=utf-8", call.views.metrics_text()});
}

} // namespace cafnode::control
