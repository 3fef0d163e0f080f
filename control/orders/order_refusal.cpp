#include "control/orders/order_refusal.hpp"

#include "control/generated/orders.hpp"
#include "control/orders/order_json.hpp"

#include <fmt/format.h>

namespace cafnode::control {

namespace {

std::string refusal_details(const session::order_outcome& of) {
  const auto reason = of.reason != session::refusal_reason::none ? of.reason
                      : of.code != 0                             ? session::refusal_reason::exchange_refused
                                                                 : session::refusal_reason::other;
  api::refusal_details details{.reason = venues::to_string(reason),
                               .sent = control::word_of(of.sent),
                               .exchange_code = api::unless_zero(of.code),
                               .order = std::nullopt};
  if (!of.order.label.empty())
    details.order = api::refused_order{.base = describe_report(of.order), .id = of.id};
  return api::to_json(details);
}

} // namespace

std::string_view word_of(session::was_sent sent) noexcept {
  return sent == session::was_sent::no ? "no" : sent == session::was_sent::yes ? "yes" : "maybe";
}

api_fault order_refusal(const session::order_outcome& refused) {
  if (!refused.is_answered()) {
    auto fault = to_fault(action_failure_of(refused));
    fault.details = refusal_details(refused);
    return fault;
  }
  constexpr int unprocessable = 422;
  auto hint = refused.code == 0 ? std::string{} : fmt::format("exchange code {}", refused.code);
  return {unprocessable, "order_refused", refused.text, std::move(hint), {}, refusal_details(refused)};
}

api_fault order_refusal(api_fault fault) {
  using session::refusal_reason;
  const auto reason = fault.code == "not_found"       ? refusal_reason::not_found
                      : fault.code == "behind"        ? refusal_reason::not_master
                      : fault.code == "no_connection" ? refusal_reason::not_live
                                                      : refusal_reason::bad_request;
  fault.details = refusal_details(session::refusal_of(reason, {}));
  return fault;
}

} // namespace cafnode::control
