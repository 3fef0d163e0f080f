#include "actors/orders/ledger_archive.hpp"
#include "tests/actors/orders/ledger_desk.hpp"

#include <doctest/doctest.h>

namespace cafnode::test {

namespace {

constexpr ledger_limits small_shelf{.ended_max = 100}; // so each key keeps 20 IDs

void finish_orders(ledger& book, const std::string& key, int from, int to) {
  for (int number = from; number < to; ++number) {
    const auto id = key.empty() ? std::to_string(number) : keyed_id(std::to_string(number), key);
    book.apply(command::unsent{book.apply(command::place{id, ledger_desk::terms(), 0, fence_ms}).label});
  }
}

std::size_t items_in(const ledger& book) {
  std::size_t items = 0;
  book.write([&items](std::string_view /*item*/) { ++items; });
  return items;
}

} // namespace

SCENARIO("a busy key displaces no finished order of a quiet key, or of the operator") {
  ledger_desk desk{small_shelf};
  finish_orders(desk.book, "quiet", 0, 20);
  finish_orders(desk.book, "", 0, 1);
  finish_orders(desk.book, "busy", 0, 1'000);
  WHEN("the ledger is read from its snapshot") {
    ledger_desk read{small_shelf};
    desk.book.write([&read](std::string_view item) { REQUIRE(read.book.recall(item)); });
    desk = read;
  }
  WHEN("a late command changes such an order") {
    CHECK(desk.book.apply(command::unwanted{desk.book.number_of_id("19@quiet"), "late"}).changed);
    finish_orders(desk.book, "busy", 1'000, 1'200);
  }
  CHECK(desk.book.find(desk.book.number_of_id("0@quiet")).value().id == "0@quiet");
  CHECK_FALSE(desk.book.why_not({"0", ledger_desk::terms()}).empty());
  CHECK(desk.book.number_of_id("0@busy") == 0);
  finish_orders(desk.book, "quiet", 20, 21);
  CHECK(desk.book.number_of_id("0@quiet") == 0);
  CHECK(desk.book.number_of_id("1@quiet") != 0);
}

SCENARIO("the orders that are spared for many keys have a bound, and the smallest key loses none") {
  ledger_desk desk{small_shelf};
  const auto empty = items_in(desk.book);
  finish_orders(desk.book, "quiet", 0, 2);
  for (int key = 0; key < 30; ++key)
    finish_orders(desk.book, "busy" + std::to_string(key), 0, 50);
  CHECK(items_in(desk.book) <= empty + 2 * small_shelf.ended_max);
  CHECK(desk.book.number_of_id("0@quiet") != 0);
  CHECK(desk.book.number_of_id("49@busy0") != 0);
}

SCENARIO("an ID that a journal's writer had forgotten and used again names the later order") {
  ledger_archive archive{small_shelf};
  archive.ledgers().emplace("alpha", ledger_archive::kept{{}, ledger_desk{small_shelf}.book});
  auto& book = archive.ledgers().at("alpha").book;
  finish_orders(book, "quiet", 0, 1);
  finish_orders(book, "busy", 0, 200);
  archive.apply(0, ledger_archive::record("alpha", command::place{"0@quiet", ledger_desk::terms(), 0, fence_ms}));
  CHECK(archive.set_aside() == 0);
  CHECK(book.live().contains(book.number_of_id("0@quiet")));
}

} // namespace cafnode::test
