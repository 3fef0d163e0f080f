#include "actors/orders/written.hpp"

#include <doctest/doctest.h>

namespace cafnode::orders {

namespace {

/// An order as release 0.4.0 stored it.
struct earlier_order {
  intent order;
};

template<class Archive>
void fields(Archive& all, earlier_order& stored) {
  auto& of = stored.order;
  all(of.number, of.id, of.placed_ms, of.asked, of.amount, of.price, of.is_wanted, of.filled, of.attempts, of.fills,
      of.note, of.origin, of.trigger_price, of.has_fired, of.partner, of.is_resized);
}

} // namespace

SCENARIO("a stop that was edited before the upgrade closes its edited amount") {
  intent stop;
  stop.asked.is_protective = true;
  stop.asked.amount = numeric::whole(1000);
  stop.amount = numeric::whole(400);
  stop.attempts.emplace_back();
  intent read;
  REQUIRE(read_record(record_of(earlier_order{stop}), read));
  CHECK(read.amount_to_close() == numeric::whole(400));

  // Today's record says that no edit has lowered it, so the exchange has cut it.
  REQUIRE(read_record(record_of(stop), read));
  CHECK(read.amount_to_close() == numeric::whole(1000));
}

} // namespace cafnode::orders
