#include "gateway/market/topic_table.hpp"
#include "tests/gateway/market_samples.hpp"

#include <doctest/doctest.h>

#include <list>

using namespace cafnode::gateway;
using namespace cafnode::gateway::samples;
using namespace std::chrono_literals;

namespace {

topic_name book_named(std::size_t number) {
  return {topic_kind::book, std::to_string(number)};
}

} // namespace

TEST_CASE("a topic is shared, and lingers after its last reader") {
  topic_table table{"deribit"};
  const auto first = table.want(book_named(1), start);
  CHECK(table.want(book_named(1), start) == first);
  const auto left = start + 10min;
  {
    const topic_reader reader{first, {}};
    table.tend({left, {}});
  }
  table.tend({left + topic_table::linger, {}});
  CHECK((table.find(book_named(1)) == first.get() && table.version() == 1));
  table.tend({left + topic_table::linger + 1ms, {}});
  CHECK((table.find(book_named(1)) == nullptr && table.version() == 2));
}

TEST_CASE("a full table gives up the longest unread topic, and else takes only what is essential") {
  topic_table table{"deribit"};
  std::list<topic_reader> readers;
  for (std::size_t number = 2; number < topic_table::topics_max; ++number)
    readers.emplace_back(table.want(book_named(number), start), reading_rules{});
  REQUIRE(table.want(book_named(0), start + 2s));
  REQUIRE(table.want(book_named(1), start + 1s));
  readers.emplace_back(table.want({topic_kind::ticker, "a"}, start + 3s), reading_rules{});
  CHECK((table.find(book_named(0)) != nullptr && table.find(book_named(1)) == nullptr));
  readers.emplace_back(table.want({topic_kind::ticker, "b"}, start + 3s), reading_rules{});
  CHECK(table.size() == topic_table::topics_max);
  CHECK_FALSE(table.want({topic_kind::ticker, "c"}, start + 3s));
  CHECK(table.want(book_named(2), start + 3s));
  CHECK(table.want({topic_kind::ticker, "c"}, start + 3s, true));
}

TEST_CASE("a book that stays stale is emptied once") {
  topic_table table{"deribit"};
  const auto book = table.want(book_named(1), start);
  book->publish(snapshot_of(bids({level(99, 1)})));
  topic_reader reader{book, {.hears_stale = false}};
  REQUIRE(reader.next(start));
  table.set_stale("lost", start);
  table.tend({start + topic_table::stale_book_max - 1ms, {}});
  CHECK_FALSE(reader.has_news());
  table.tend({start + topic_table::stale_book_max, {}});
  CHECK(reader.next(start).value().update->levels == bids({level(99, 0, true)}));
  table.tend({start + 2 * topic_table::stale_book_max, {}});
  CHECK((reader.is_emptied() && !book->is_live()));
}

TEST_CASE("an unknown topic keeps its reason when the source is lost") {
  topic_table table{"deribit"};
  const auto unknown = table.want(book_named(1), start);
  unknown->set_unknown(start);
  table.set_stale("lost", start);
  CHECK(unknown->why_stale() == "the exchange has no such channel");
}
