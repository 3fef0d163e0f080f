#include "tests/actors/orders/ledger_desk.hpp"

#include <doctest/doctest.h>

#include <vector>

using namespace cafnode;
using namespace cafnode::test;
using venues::order_state;

namespace {

std::vector<std::string> written(const ledger& book) {
  std::vector<std::string> items;
  book.write([&items](std::string_view item) { items.emplace_back(item); });
  return items;
}

} // namespace

SCENARIO("a ledger that is read from a snapshot is the one that wrote it, and goes on as that one would") {
  ledger_desk first;
  const auto open = first.place(ledger_desk::terms(), "mine");
  const auto filled = first.place();
  const auto doubtful = first.place();
  first.say(open, order_state::open);
  first.trade("t1", filled, 10, "2");
  first.say(filled, order_state::filled, 10, 1, "2");
  first.book.apply(command::doubted{doubtful});
  ledger_desk second;
  for (const auto& item : written(first.book))
    REQUIRE(second.book.recall(item));
  CHECK(written(second.book) == written(first.book));
  CHECK(second.book.open_count() == first.book.open_count());
  CHECK(second.book.doubt_count() == first.book.doubt_count());
  CHECK(second.book.number_of("mine") == 1);
  CHECK(second.book.number_of("1") == 1);
  CHECK(second.book.sums().all() == first.book.sums().all());
  CHECK(second.place() == first.place());
  AND_THEN("what is no item is refused") {
    CHECK_FALSE(second.book.recall(""));
    CHECK_FALSE(second.book.recall("\1half"));
  }
}

SCENARIO("the same commands make the same ledger") {
  ledger_desk first;
  ledger_desk second;
  std::vector<std::string> journal;
  const auto give = [&](const command::any& what) {
    journal.emplace_back();
    command::append_to(journal.back(), what);
    return first.book.apply(what).label;
  };
  const auto label = give(command::place{"mine", ledger_desk::terms(), 1, fence_ms});
  give(command::reported{ledger_desk::report(label, order_state::open, 3), 0});
  give(command::lost{});
  give(command::unwanted{1, "why"});
  for (const auto& record : journal) {
    command::any what;
    REQUIRE(command::read_from(record, what));
    second.book.apply(what);
  }
  CHECK(written(second.book) == written(first.book));
}
