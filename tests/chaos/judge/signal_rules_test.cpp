#include "tests/chaos/judge/told_life.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace cafnode::chaos;

namespace {

std::ptrdiff_t unfounded_in(told_life one, std::string cause) {
  one.told.is_simulated = true;
  one.tell(20 * log_second, "order_alarm", {observe::kv("label", one.order_label)});
  one.told.events.back().what.cause = std::move(cause);
  return std::ranges::count(one.broken(), "alarm_unfounded");
}

} // namespace

SCENARIO("an alarm about a rollback needs one to have happened before it") {
  told_life one;
  const std::string cause = "the state was put back from a copy";
  CHECK(unfounded_in(one, cause) == 1);
  one.told.troubles.push_back({30 * log_second, 30 * log_second, "put_back_state", {}});
  CHECK(unfounded_in(one, cause) == 1);
  one.told.troubles.back().from_us = 10 * log_second;
  CHECK(unfounded_in(one, cause) == 0);
}

SCENARIO("an order that a session has cancelled was not cancelled unasked") {
  for (const bool is_by_session : {false, true}) {
    told_life one;
    one.log_order(19 * log_second, "order_cancelled", "cancelled", is_by_session ? R"(,"by":1)" : "");
    CHECK(unfounded_in(one, "this order was cancelled unasked") == (is_by_session ? 1 : 0));
  }
}

SCENARIO("an alarm for an everyday event is unfounded, whatever has happened") {
  told_life one;
  one.told.troubles.push_back({log_second, log_second, "put_back_state", {}});
  CHECK(unfounded_in(one, "the edit failed, and the order is over") == 1);
}
