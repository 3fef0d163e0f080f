#include "actors/orders/instrument_book.hpp"
#include "actors/risk/risk_board.hpp"
#include "tests/actors/session/order_steps.hpp"

#include <doctest/doctest.h>

#include <algorithm>

using namespace cafnode;
using namespace std::chrono_literals;

namespace {

/// An exchange that has heard of no order, and whose closed orders never show a marker.
struct denying_world : test::session_world {
  explicit denying_world(std::size_t instruments = 1, bool is_inverse = true) {
    std::vector<venues::instrument_rules> all(instruments);
    for (std::size_t index = 0; index < instruments; ++index) {
      all[index].name = "I" + std::to_string(index);
      all[index].tick = all[index].amount_step = base::numeric::whole(1);
      all[index].is_inverse = is_inverse;
    }
    context->outside.instruments = std::make_shared<orders::instrument_book>();
    context->outside.instruments->has_read(1, all, true, world.now().steady);
    go_live();
  }

  void lose(session::place_order order, std::size_t instrument = 0) {
    order.instrument = "I" + std::to_string(instrument);
    ask_gate(order);
    peer_says(venues::request_failed{request("place"), 0, venues::disposition::unknown, "no answer"});
    serve(300ms);
  }

  void serve(base::duration span) {
    for (const auto end = world.now().steady + span; world.now().steady < end; world.pass(100ms)) {
      peer_says(venues::heartbeat_seen{});
      while (served < link().sent.size())
        reply(std::string{link().sent[served++]});
    }
  }

  void reply(const std::string& asked) {
    const auto id = [&asked]() -> venues::request_id { return std::stoull(asked.substr(asked.rfind(' ') + 1)); };
    if (asked.starts_with("label") || asked.starts_with("open_orders") || asked.starts_with("closed")) {
      peer_says(venues::orders_listed{id(), {}});
    } else if (asked.starts_with("trades")) {
      peer_says(venues::fills_listed{id(), {}});
    } else if (asked.starts_with("place")) {
      peer_says(venues::order_acknowledged{id(), "m"});
    } else if (asked.starts_with("ticker")) {
      ++tickers;
      peer_says(venues::read_answered{id(), ticker});
    }
  }

  [[nodiscard]] std::vector<venues::order_request> markers() {
    auto found = machine().placed;
    std::erase_if(found, [](const venues::order_request& each) { return !each.label.starts_with("cafmark"); });
    return found;
  }

  std::string_view ticker = R"({"mark":6.0e4})";
  std::size_t tickers = 0;
  std::size_t served = 0;
};

} // namespace

SCENARIO("a marker takes its price from the ticker, and never from the order in doubt") {
  denying_world at;
  auto order = test::wanted();
  order.post_only = false;
  WHEN("that is a market order") {
    order.kind = venues::order_kind::market;
    order.price = {};
  }
  WHEN("that bids far above the market") {
    order.price = base::numeric::whole(1'000'000);
  }
  at.lose(order);
  at.serve(9s);
  REQUIRE_FALSE(at.markers().empty());
  CHECK(at.markers().front().side == venues::side::buy);
  CHECK(at.markers().front().price == base::numeric::whole(15'000));
  CHECK(at.book().doubt_count() == 1);
}

SCENARIO("without a price no marker is sent, and the ticker is read less and less often") {
  denying_world at;
  at.ticker = R"({"mark":null})";
  at.lose(test::wanted());
  at.serve(120s);
  CHECK(at.markers().empty());
  CHECK(at.tickers < 10);
  CHECK(at.notices->count("upkeep_failed") == 1);
  at.ticker = R"({"mark":"60000"})";
  at.serve(62s);
  CHECK_FALSE(at.markers().empty());
}

SCENARIO("a connection sends 20 markers in a minute, and no more") {
  constexpr std::size_t instruments = 10;
  denying_world at{instruments, false};
  for (std::size_t index = 0; index < instruments; ++index)
    at.lose(test::wanted(), index);
  at.serve(60s);
  CHECK(at.markers().size() == 20);
  CHECK(at.tickers == 0);
  at.serve(30s);
  CHECK(at.markers().size() > 20);
}

SCENARIO("no marker is sent for the order of a revoked key") {
  denying_world at;
  auto order = test::wanted();
  order.origin.key = "gone";
  at.lose(order);
  REQUIRE(at.book().doubt_count() == 1);
  at.context->outside.risk = std::make_shared<risk::risk_board>();
  at.serve(20s);
  CHECK(at.markers().empty());
  CHECK(at.book().doubt_count() == 1);
  CHECK(std::ranges::any_of(at.notices->notices, [](const session::notice& each) {
    return each.cause.find("its key is revoked") != std::string::npos;
  }));
}
