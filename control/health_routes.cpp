#include "control/api_call.hpp"
#include "control/pools/pool_summary.hpp"
#include "control/request_reader.hpp"
#include "control/view_json.hpp"

#include <array>
#include <string>
#include <utility>

namespace cafnode::control {

namespace {

std::string_view stage_fault(node_stage stage) {
  switch (stage) {
  case node_stage::starting:
    return "the node is starting";
  case node_stage::draining:
    return "the node is draining";
  case node_stage::serving:
    break;
  }
  return {};
}

/// Names of checks, and why each is not well; empty: it is.
using checks = std::array<std::pair<std::string_view, std::string>, 2>;

/// What is well is left out when nobody asks for all.
std::string readiness_json(std::string_view status, const checks& all, bool verbose) {
  json_writer out;
  out.open_object().field("status", status).key("checks").open_array();
  for (const auto& [name, why_not] : all) {
    if (!verbose && why_not.empty())
      continue;
    out.open_object().field("name", name).field("ok", why_not.empty());
    if (!why_not.empty())
      out.field("why", why_not);
    out.close_object();
  }
  out.close_array().close_object();
  return std::move(out).take();
}

} // namespace

void get_status(api_call& call) {
  call.answer(status_json(call.views));
}

void get_livez(api_call& call) {
  // That this thread answers is the whole of it: no exchange and no peer may make a supervisor restart the process.
  call.answer(R"({"status":"ok"})");
}

void get_readyz(api_call& call) {
  std::string why_not{stage_fault(call.views.stage->load())};
  if (why_not.empty() && call.views.why_not_configured)
    why_not = call.views.why_not_configured();
  if (why_not.empty() && call.views.pools)
    why_not = why_behind(*call.views.pools);
  const std::string_view status = why_not.empty() ? to_string(health_of(call.views)) : "not_ready";
  // Cancels and all that looks are taken even where no order can be written down: that alone sends nobody away.
  const checks all{std::pair{"stage", why_not}, std::pair{"journal", why_no_orders(call.views)}};
  call.answer(readiness_json(status, all, has_flag(call.request, "verbose")), why_not.empty() ? 200 : 503);
}

void get_metrics(api_call& call) {
  if (!call.views.metrics_text)
    return call.fail({501, "not_implemented", "this node has no metrics", {}});
  call.reply->send({200, "text/plain; version=0.0.4; charset=utf-8", call.views.metrics_text()});
}

} // namespace cafnode::control
