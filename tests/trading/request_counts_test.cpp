#include "runtime/observe/metric_names.hpp"
#include "trading/request_counts.hpp"

#include <doctest/doctest.h>

using namespace cafnode;

namespace {

using answer = session::order_outcome;

struct order_rig {
  observe::registry metrics;
  std::shared_ptr<session::board> board = std::make_shared<session::board>();

  /// Asks for a cancel that is answered so.
  void cancel(const std::string& connection, const answer& answered) {
    trading::count_request(metrics, "cancel", board->find(connection).get(), answered);
  }

  std::uint64_t counted(const std::string& exchange, const std::string& outcome) {
    return metrics.counter_of(observe::metric::order_requests, {exchange, "cancel", outcome}).value();
  }
};

answer outcome(session::outcome what) {
  session::order_outcome done;
  done.outcome = what;
  return done;
}

} // namespace

SCENARIO("an order request is counted by what became of it") {
  order_rig rig;
  rig.board->open("alpha", "deribit", "tokyo/deribit/alpha");
  rig.cancel("alpha", outcome(session::outcome::done));
  rig.cancel("alpha", outcome(session::outcome::refused));
  rig.cancel("alpha", outcome(session::outcome::in_doubt));
  rig.cancel("alpha", session::failure_of(session::request_end::unknown, {}, {}));
  rig.cancel("alpha", session::failure_of(session::request_end::unavailable, {}, {}));
  for (const auto* each : {"done", "refused", "in_doubt", "unanswered", "not_sent"})
    CHECK_MESSAGE(rig.counted("deribit", each) == 1, each);
}

SCENARIO("a request for a connection that is not here is counted as one of a pool, and adds no exchange of its own") {
  order_rig rig;
  rig.cancel("nobody", outcome(session::outcome::refused));
  CHECK(rig.counted("pool", "refused") == 1);
}
