#include "actors/orders/kept_ledger.hpp"
#include "actors/orders/order_stream.hpp"
#include "runtime/base/deferred_work.hpp"

#include <doctest/doctest.h>

using namespace cafnode;

TEST_CASE("a new order's event waits for the end of the cycle, but never for a later change") {
  const auto records = std::make_shared<orders::order_records>(std::make_unique<orders::ledger_archive>());
  records->publish_orders();
  const auto stream = records->stream();
  const auto ledger = records->open("deribit/alpha", {"alpha", "test", 64, ".-", 1'700'000'000'000});
  const auto place = [&ledger](std::string id) {
    orders::command::place what;
    what.id = std::move(id);
    what.terms.instrument = "BTC-PERPETUAL";
    what.terms.amount = base::numeric::whole(10);
    what.origin.key = "maker";
    orders::applied done;
    REQUIRE(ledger->place(what, done).empty());
    return done.label;
  };
  base::deferred_work{}.around([&] {
    const auto label = place("a@maker");
    CHECK(stream->last("maker") == 0);
    ledger->apply(orders::command::refused{label, "no", false});
    place("b@maker");
    CHECK(stream->last("maker") == 2);
  });
  std::string told;
  for (const auto& each : stream->after("maker", 0, 10).value_or(std::vector<orders::shared_event>{}))
    told.append(each->order.id).append(" ").append(to_string(each->order.status)).append(", ");
  CHECK(told == "a pending, a rejected, b pending, ");
}
