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

session::on_outcome counted(observe::registry& to, const session::board& board, std::string_view kind,
                            const std::string& target, session::on_outcome finish) {
  const auto record = board.find(target);
  std::string exchange = record ? record->exchange() : "pool"; // whose connection is elsewhere, or not chosen yet
  return [&to, kind, exchange = std::move(exchange), finish = std::move(finish)](const session::order_outcome& said) {
    base::deferred_work::defer([&to, kind, exchange, outcome = counted_as(said)] {
      to.counter_of(observe::metric::order_requests, {exchange, std::string{kind}, outcome}).increment();
    });
    if (said.outcome == session::outcome::refused)
      base::deferred_work::defer([&to, reason = said.reason] {
        to.counter_of(observe::metric::order_refusals, {std::string{to_string(reason)}}).increment();
      });
    finish(said);
  };
}

} // namespace cafnode::trading
