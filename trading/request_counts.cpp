#include "trading/request_counts.hpp"

#include "runtime/base/deferred_work.hpp"
#include "runtime/observe/metric_names.hpp"

namespace cafnode::trading {

namespace {

const char* counted_as(const session::order_outcome& said) {
  if (!said.is_answered())
    return said.end == session::request_end::unknown ? "unanswered" : "not_sent";
  if (said.is_done())
    return "done";
  return said.outcome == session::outcome::refused ? "refused" : "in_doubt";
}

} // namespace

void count_request(observe::registry& to, std::string_view kind, const session::connection_record* connection,
                   const session::order_outcome& said) {
  // A pool's connection may be elsewhere, or not chosen yet.
  base::deferred_work::defer(
      [&to, kind, exchange = connection != nullptr ? connection->exchange() : "pool", outcome = counted_as(said)] {
        to.counter_of(observe::metric::order_requests, {exchange, std::string{kind}, outcome}).increment();
      });
  if (said.outcome == session::outcome::refused)
    base::deferred_work::defer([&to, reason = said.reason] {
      to.counter_of(observe::metric::order_refusals, {std::string{to_string(reason)}}).increment();
    });
}

} // namespace cafnode::trading
