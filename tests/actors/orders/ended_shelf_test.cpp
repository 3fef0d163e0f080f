#include "actors/orders/ended_shelf.hpp"
#include "runtime/base/rng.hpp"
#include "tests/actors/orders/ledger_desk.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using orders::ended_shelf;
using orders::intent;

namespace {

intent ended(std::uint64_t number, std::string id = {}) {
  intent one;
  one.number = number;
  one.id = std::move(id);
  one.attempts.emplace_back().report.order_id = "x" + std::to_string(number);
  return one;
}

} // namespace

SCENARIO("what is on the shelf is found by its number, its user's id and its exchange's, until it is too old") {
  ended_shelf shelf{100};
  for (std::uint64_t number = 1; number <= 1000; ++number) {
    shelf.put(ended(number, "user-" + std::to_string(number)));
    REQUIRE(shelf.size() <= 100);
    REQUIRE(shelf.find(number));
  }
  CHECK(shelf.size() > 80);
  CHECK_FALSE(shelf.find(1));
  CHECK(shelf.number_of_id("user-1") == 0);
  CHECK(shelf.number_of_id("user-1000") == 1000);
  CHECK(shelf.number_of_order("x999") == 999);
  CHECK(shelf.number_of_order("x1") == 0);
}

SCENARIO("one that is taken away, or put there again, is there once or not at all") {
  ended_shelf shelf{100};
  for (std::uint64_t number = 1; number <= 3; ++number)
    shelf.put(ended(number));
  shelf.put(ended(1));
  shelf.erase(2);
  CHECK(shelf.size() == 2);
  std::vector<std::uint64_t> latest;
  shelf.for_latest([&](const intent& one) {
    latest.push_back(one.number);
    return true;
  });
  CHECK(latest == std::vector<std::uint64_t>{1, 3});
  std::size_t packed = 0;
  shelf.for_each([&](std::string_view) { return ++packed > 0; });
  CHECK(packed == 2);
}

SCENARIO("whoever reads the shelf in pieces gets each once, whatever goes and comes meanwhile") {
  ended_shelf shelf{100};
  std::vector<std::uint64_t> seen;
  const auto read = [&](std::uint64_t behind, std::size_t many) {
    return shelf.for_each_behind(behind, [&](const intent& one) {
      seen.push_back(one.number);
      return --many > 0;
    });
  };
  for (std::uint64_t number = 1; number <= 20; ++number)
    shelf.put(ended(number));
  const auto place = read(0, 15);
  shelf.put(ended(3)); // it lived once more
  shelf.erase(17);
  shelf.put(ended(21));
  const auto end = read(place, 100);
  CHECK(seen == std::vector<std::uint64_t>{1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 18, 19, 20, 3, 21});
  CHECK(read(end, 100) == end);
  seen.clear();
  read(shelf.place_before_latest(2), 100);
  CHECK(seen == std::vector<std::uint64_t>{3, 21});
  for (std::uint64_t number = 22; number <= 500; ++number)
    shelf.put(ended(number));
  seen.clear();
  read(end, 1);
  CHECK(shelf.find(seen.at(0)));
  CHECK_FALSE(shelf.find(seen.at(0) - 1)); // the oldest that is still there
}

SCENARIO("the newest order is read without unpacking, and not after it was erased or replaced") {
  ended_shelf shelf{100};
  shelf.put(ended(1, "first"));
  const auto seen = shelf.peek(1);
  CHECK(seen == shelf.peek(1));
  ended_shelf other{100};
  other.put(ended(1, "replaced"));
  other.for_each([&shelf](std::string_view packed) { return shelf.put_packed(packed); });
  CHECK(shelf.peek(1)->id == "replaced");
  shelf.put(ended(2));
  shelf.erase(2);
  CHECK_FALSE(shelf.peek(2));
}

SCENARIO("no reader can tell whether the newest order is packed yet") {
  const auto all_read = [](const ended_shelf& shelf) {
    std::string read = std::to_string(shelf.size());
    const auto note = [&read](std::uint64_t number) {
      return !read.append(" ").append(std::to_string(number)).empty();
    };
    const auto note_order = [&note](const intent& one) { return note(one.number); };
    shelf.for_each([&read](std::string_view packed) { return !read.append(packed).empty(); });
    shelf.for_latest(note_order);
    for (std::size_t count = 0; count < 6; ++count) {
      note(shelf.place_before_latest(count));
      note(shelf.for_each_behind(shelf.place_before_latest(count), note_order));
    }
    for (std::uint64_t number = 1; number <= 70; ++number) {
      note(shelf.contains(number) ? shelf.peek(number)->number : 0);
      note(shelf.number_of_id("user-" + std::to_string(number)));
      note(shelf.number_of_order("x" + std::to_string(number)));
    }
    return read;
  };
  ended_shelf lazy{40};
  ended_shelf eager{40};
  base::rng chance{1};
  int unpacked = 0;
  for (int step = 0; step < 400; ++step) {
    const auto number = 1 + chance.next() % 70;
    for (auto* each : {&lazy, &eager})
      step % 7 == 6 ? each->erase(number) : each->put(ended(number, "user-" + std::to_string(number)));
    eager.pack();
    unpacked += lazy.has_unpacked() ? 1 : 0;
    REQUIRE((all_read(lazy) == all_read(eager)));
  }
  CHECK(unpacked > 200);
}
