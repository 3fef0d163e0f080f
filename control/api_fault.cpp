#include "control/api_fault.hpp"

#include "control/request_text.hpp"
#include "runtime/net/http_error.hpp"

#include <fmt/format.h>

namespace cafnode::control {

net::http_response to_response(const api_fault& fault) {
  auto response = net::http_error(fault.status, fault.code, fault.message, fault.hint, fault.details);
  response.headers = fault.headers;
  return response;
}

namespace {

api_fault fault_of(action_fault fault) {
  switch (fault) {
  case action_fault::not_found:
    return {404, "not_found", {}, "GET /api/v1/connections lists the connections"};
  case action_fault::unavailable:
    return {409, "unavailable", {}, "try again when the connection is live"};
  case action_fault::timed_out:
    return {504, "timed_out", {}, "it may still have happened: look before asking again"};
  case action_fault::refused:
    return {409, "refused", {}, {}};
  case action_fault::busy:
    return {503, "busy", {}, "try again in a moment"};
  case action_fault::start_failed:
    return {422, "start_failed", {}, {}};
  }
  return {500, "internal", {}, {}};
}

} // namespace

action_failure action_failure_of(const session::order_outcome& failed) {
  const auto as = [&failed](action_fault fault) {
    return action_failure{fault, failed.text, std::string{failed.hint}};
  };
  switch (failed.end) {
  case session::request_end::not_found:
    return as(action_fault::not_found);
  case session::request_end::unavailable:
    return as(action_fault::unavailable);
  case session::request_end::unknown:
    return as(action_fault::timed_out);
  case session::request_end::busy:
    return as(action_fault::busy);
  case session::request_end::answered:
  case session::request_end::declined:
    break;
  }
  return as(action_fault::refused);
}

api_fault to_fault(const action_failure& failed) {
  auto fault = fault_of(failed.fault);
  fault.message = failed.text;
  if (!failed.hint.empty())
    fault.hint = failed.hint;
  return fault;
}

api_fault bad_request(std::string message, std::string hint) {
  return {400, "bad_request", std::move(message), std::move(hint)};
}

api_fault in_no_cluster() {
  return {501, "not_implemented", "this node is in no cluster", "see cluster.identity in its configuration"};
}

api_fault no_such_connection(std::string_view name) {
  return {404, "not_found", fmt::format("there is no connection '{}'", shown(name)), "cafctl conn ls shows the names"};
}

} // namespace cafnode::control
