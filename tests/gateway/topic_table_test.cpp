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

namespace {

/// A table of one venue, and the readers of its topics.
struct shared_table {
  explicit shared_table(std::string_view venue) { table.follow(cafnode::venues::find_venue(venue)->market, {}); }

  bool read(std::string_view reader, const topic_name& name) {
    const auto wanted = table.want_for(reader, name, now);
    if (wanted)
      readers.emplace_back(wanted, reading_rules{});
    return wanted != nullptr;
  }

  /// How many topics the exchange is asked for after so long.
  std::size_t admitted(listing_verdict verdict, cafnode::base::duration after = 1s) {
    now += after;
    table.admit([verdict](const std::string&) { return verdict; }, true, now);
    std::size_t count = 0;
    table.for_each_admitted([&count](const topic&) { ++count; });
    return count;
  }

  topic_table table{"exchange"};
  std::list<topic_reader> readers;
  cafnode::base::time_point now = start;
};

topic_name trades_named(std::size_t number) {
  return {topic_kind::trades, std::to_string(number)};
}

} // namespace

TEST_CASE("a reader leaves a tenth of the room to the others, and together they stay within the exchange's limit") {
  shared_table binance{"binance"};
  std::size_t next = 0;
  const auto take_all = [&](const std::string& reader) {
    const auto first = next;
    while (binance.read(reader, {topic_kind::ticker, std::to_string(next)}))
      ++next;
    return next - first;
  };
  CHECK(take_all("greedy") == 460);
  CHECK(take_all("second") == 46);
  CHECK(binance.read("greedy", {topic_kind::ticker, "470"})); // another pays for it
  for (int reader = 0; reader < 20; ++reader)
    take_all(std::to_string(reader));
  for (int mark = 0; mark < 20; ++mark)
    static_cast<void>(binance.table.want({topic_kind::ticker, "mark" + std::to_string(mark)}, start, true));
  CHECK(binance.table.size() == 512);
}

TEST_CASE("a book brings its ticker along") {
  shared_table bybit{"bybit"};
  REQUIRE(bybit.read("one", book_named(1)));
  CHECK(bybit.admitted(listing_verdict::listed) == 2);
  CHECK(bybit.table.find({topic_kind::ticker, "1"}) != nullptr);
}

TEST_CASE("without a list the exchange is asked for few of a reader's names, and the list ends the wrong ones") {
  shared_table bybit{"bybit"};
  for (std::size_t number = 0; number < 500; ++number)
    REQUIRE(bybit.read("careless", trades_named(number)));
  CHECK(bybit.admitted(listing_verdict::not_known) == topic_table::trials_max);
  bybit.table.for_each_admitted([](topic& each) { each.set_unknown(start); });
  REQUIRE(bybit.read("other", trades_named(999)));
  CHECK(bybit.admitted(listing_verdict::not_known, 10s) == topic_table::trials_max + 1);
  CHECK(bybit.admitted(listing_verdict::unlisted) == 0);
  CHECK(bybit.readers.back().of().is_unknown());
  CHECK(bybit.admitted(listing_verdict::listed) == 501);
}

TEST_CASE("where requests are scarce, a reader that has used its share waits alone") {
  shared_table okx{"okx"};
  std::size_t count = 0;
  for (std::size_t number = 0; number < 200; ++number) {
    REQUIRE(okx.read("restless", trades_named(number)));
    count = okx.admitted(listing_verdict::listed, 200ms);
  }
  CHECK((count > 70 && count < 100)); // its 80 requests, the last with all that had waited for it
  CHECK(okx.readers.back().of().why_stale().starts_with("it waits"));
  REQUIRE(okx.read("other", trades_named(199)));
  REQUIRE(okx.read("other", trades_named(999)));
  CHECK(okx.admitted(listing_verdict::listed) == count + 2);
  CHECK(okx.admitted(listing_verdict::listed, 5min) == 201);
}
