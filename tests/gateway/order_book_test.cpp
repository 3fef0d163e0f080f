#include "tests/gateway/market_samples.hpp"

#include <doctest/doctest.h>

#include <random>

using namespace cafnode::gateway;
using namespace cafnode::gateway::samples;

TEST_CASE("a book gives its levels best first, to a depth") {
  order_book book;
  static_cast<void>(book.apply({{level(98, 1), level(99, 2), level(-1, 3)}, {level(102, 4), level(101, 5)}}));
  CHECK(book.top(1) == book_levels{{level(99, 2)}, {level(101, 5)}});
  CHECK(book.top(0) == book_levels{{level(99, 2), level(98, 1), level(-1, 3)}, {level(101, 5), level(102, 4)}});
  CHECK(book.top(4) == book.top(0));
}

TEST_CASE("a book reports only what a change has really changed") {
  order_book book;
  static_cast<void>(book.apply(bids({level(99, 1), level(98, 1), level(97, 1), level(96, 1)})));
  CHECK(book.apply(bids({level(99, 1), level(98, 2), level(97, 0), level(96, -1), level(95, 0), level(94, 1)})) ==
        bids({level(98, 2, true), level(97, 0, true), level(96, 0, true), level(94, 1)}));
}

TEST_CASE("replacing a book gives the difference, with its deletions") {
  order_book book;
  static_cast<void>(book.replace({{level(100, 1), level(90, 1)}, {level(101, 1)}}));
  const book_levels lower{{level(90, 1)}, {level(91, 1)}};
  CHECK(book.replace(lower) == book_levels{{level(100, 0, true)}, {level(91, 1), level(101, 0, true)}});
  CHECK(book.top(0) == lower);
  CHECK(book.replace(lower).empty());
}

TEST_CASE("a full side of a book drops its worst level, and says so") {
  constexpr auto most = static_cast<std::int64_t>(order_book::levels_max);
  book_levels full;
  for (std::int64_t price = 1; price <= most; ++price)
    full.bids.push_back(level(price, 1));
  order_book book;
  CHECK(book.apply(full) == full);
  CHECK(book.apply(bids({level(most + 1, 1)})) == bids({level(most + 1, 1), level(1, 0, true)}));
  CHECK(book.top(0).bids.size() == order_book::levels_max);
}

TEST_CASE("merged changes forget a level that came and went") {
  merged_changes merged;
  merged.add(bids({level(99, 1), level(98, 0, true), level(97, 1)}));
  merged.add(bids({level(99, 0, true), level(98, 5), level(97, 2, true)}));
  CHECK(merged.take() == bids({level(98, 5, true), level(97, 2)}));
  CHECK(merged.take().empty());
}

TEST_CASE("merged changes lead to the same book as the changes one by one") {
  std::minstd_rand chance{7};
  const auto some_level = [&chance] {
    return level(static_cast<std::int64_t>(chance() % 12), static_cast<std::int64_t>(chance() % 3));
  };
  order_book source;
  order_book copy;
  merged_changes merged;
  for (int round = 0; round < 300; ++round) {
    for (auto left = chance() % 30; left > 0; --left) {
      const book_levels change{{some_level(), some_level()}, {some_level()}};
      merged.add(chance() % 10 == 0 ? source.replace(change) : source.apply(change));
    }
    static_cast<void>(copy.apply(merged.take()));
    REQUIRE(copy.top(0) == source.top(0));
  }
}
