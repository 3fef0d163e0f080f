#include "runtime/consensus/group/packet.hpp"

#include <doctest/doctest.h>

using namespace cafnode::consensus;

SCENARIO("who watches gets each change once, page by page, and is told when some are not known any more") {
  value_table table;
  log_index index = 0;
  const auto set = [&](std::string key, std::optional<std::string> bytes) {
    return table.apply({1, std::move(key), std::move(bytes)}, {1, ++index});
  };
  for (int each = 0; each < 30; ++each)
    set(each % 2 == 0 ? "a/1" : "b", std::string(30'000, '.'));
  set("a/1", std::nullopt);
  const auto first = table.since(0, "a/"), second = table.since(first.resume, "a/");
  CHECK(first.values.size() == 9);
  REQUIRE(second.values.size() == 7);
  CHECK_FALSE(second.values.back().bytes);
  CHECK_FALSE(second.has_gap);
  CHECK(table.since(second.resume, "").values.empty());
  CHECK(value_table{table.all(), index}.since(first.resume, "").has_gap);
  for (std::size_t each = 0; each < value_table::past_max; ++each)
    set("b", "1");
  CHECK(table.since(first.resume, "a/").has_gap);
  CHECK_FALSE(table.since(second.resume, "a/").has_gap);
}

SCENARIO("values are bounded in bytes and in number, and can be removed all the same") {
  for (const auto bytes : {std::size_t{1}, value_table::value_bytes_max}) {
    value_table table;
    log_index index = 1;
    while (table.apply({1, std::to_string(index), std::string(bytes, '.')}, {1, index}) == effect::done)
      ++index;
    CHECK(table.since(0, "none").resume <= 2'048);
    CHECK(table.size() <= value_table::keys_max);
    CHECK(table.bytes() <= value_table::bytes_max);
    CHECK(table.apply({1, "1", {}, 2}, {1, ++index}) == effect::conflict);
    CHECK(table.apply({1, "1", {}, 1}, {1, ++index}) == effect::done);
  }
}

SCENARIO("values that fill their room take none from a queue, nor the other way round") {
  for (const auto bytes : {std::size_t{1}, value_table::value_bytes_max}) {
    value_table table;
    log_index index = 0;
    const auto fill = [&](const std::string& prefix, bool is_numbered) {
      std::size_t count = 0;
      while (table.apply({1, prefix + (is_numbered ? std::to_string(count) : ""), std::string(bytes, '.')},
                         {1, ++index}) == effect::done)
        ++count;
      return count;
    };
    const auto of_users = fill("user/", true), of_queue = fill("queue/q/", false);
    CHECK(of_queue >= of_users - 2);
    CHECK(table.bytes() <= value_table::bytes_max + value_table::queue_bytes_max);
    value_table recalled{table.all(), index};
    CHECK(recalled.apply({1, "user/more", std::string(bytes, '.')}, {1, ++index}) == effect::full);
    REQUIRE(table.apply({1, "queue/q/00000000000000000010"}, {1, ++index}) == effect::done);
    CHECK(fill("user/more", true) == 0);
    CHECK(fill("queue/q/", false) == 10);
  }
}

SCENARIO("an entry of a queue that is emptied keeps its place, and gives its room back") {
  value_table table;
  for (log_index index = 1; index <= 3; ++index)
    table.apply({1, "queue/q/", std::string(1'000, '.')}, {1, index});
  const auto before = table.bytes();
  for (const auto* key : {"queue/q/00000000000000000002", "queue/q/00000000000000000009"})
    CHECK(table.apply({1, key, ""}, {1, 4}) == effect::done);
  CHECK(table.bytes() == before - 1'000);
  const auto all = table.since(0, "").values;
  REQUIRE(all.size() == 3);
  CHECK(all[1] == value{"queue/q/00000000000000000002", "", 2});
}

SCENARIO("what a later version appends is passed over; what it alone understands gets into no log") {
  append news;
  const auto bytes = written(packet{{}, message{1, 2, 3, news}});
  CHECK(read_packet(bytes + "more"));
  CHECK_FALSE(read_packet(bytes.substr(0, bytes.size() - 1)));
  news.entries.push_back({1, entry_kind{9}});
  CHECK_FALSE(read_packet(written(packet{{}, message{1, 2, 3, news}})));
  for (const auto& item : {written(record{new_entries{1, 0, news.entries}}), std::string{"\x09"},
                           written(record{ownership{ownership::latest_format + 1, {}, {}}})}) {
    kept_state kept;
    kept.recall(item);
    CHECK(kept.is_unreadable);
  }
}
