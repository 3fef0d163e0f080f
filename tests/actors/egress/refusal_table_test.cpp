#include "actors/egress/ban_table.hpp"

#include <doctest/doctest.h>

#include <string>

namespace cafnode::egress {

using namespace std::chrono_literals;

namespace {

const base::moment refused_at{base::time_point{1h}, base::wall_time{500'000h}};

login_id first_login() {
  return {"pool/quotes-1", 7};
}

ban_table bans_at(const std::string& node) {
  ban_table made;
  made.refusals().set_node(node);
  return made;
}

/// What node a writes when the key of quotes-1 has just been refused.
std::string written_refusal() {
  auto table = bans_at("a");
  table.refusals().add(first_login(), true, 30s, refused_at);
  return table.written(refused_at);
}

} // namespace

TEST_CASE("a restarted node goes on waiting with every connection of the key, but not with another key") {
  auto again = bans_at("a");
  const auto now = refused_at + 10s;
  REQUIRE(again.merge(written_refusal(), now));
  CHECK(again.refusals().left(first_login(), now.steady) == 20s);
  CHECK(again.refusals().left({"pool/quotes-2", 7}, now.steady) == 20s);
  CHECK(again.refusals().left({"pool/quotes-1", 8}, now.steady) == 0s);
  CHECK(again.refusals().left(first_login(), now.steady + 20s) == 0s);
}

TEST_CASE("on another node only the refused connection waits") {
  auto other = bans_at("b");
  REQUIRE(other.merge(written_refusal(), refused_at));
  CHECK(other.refusals().left(first_login(), refused_at.steady) == 30s);
  CHECK(other.refusals().left({"pool/quotes-2", 7}, refused_at.steady) == 0s);
}

TEST_CASE("a wall clock that was set neither ends a node's own wait early nor makes it longer than one wait") {
  for (const auto step : {1h, -1h}) {
    auto again = bans_at("a");
    auto now = refused_at + 10s;
    now.wall += step;
    REQUIRE(again.merge(written_refusal(), now));
    CHECK(again.refusals().left(first_login(), now.steady) == (step > 0h ? 20s : 30s));
  }
}

TEST_CASE("a wait that was read while a clock was set is put right by the next copy, and copies do not lengthen it") {
  auto origin = bans_at("a");
  origin.refusals().add(first_login(), true, 30s, refused_at);
  auto other = bans_at("b");
  auto misjudged = refused_at + 1s;
  misjudged.wall += 30s;
  REQUIRE(other.merge(origin.written(refused_at), misjudged));
  REQUIRE(other.refusals().left(first_login(), misjudged.steady) == 0s);

  const auto now = refused_at + 2s;
  REQUIRE(other.merge(origin.written(now), now));
  CHECK(other.refusals().left(first_login(), now.steady) == 28s);
  CHECK(origin.refusals().has_own_wait(now.steady));
  CHECK_FALSE(origin.refusals().has_own_wait(now.steady + 28s));
  CHECK_FALSE(other.refusals().has_own_wait(now.steady));

  const auto copy = other.written(now);
  REQUIRE(other.merge(copy, {now.steady + 500ms, now.wall}));
  CHECK(other.refusals().left(first_login(), now.steady) == 28s);
  REQUIRE(origin.merge(copy, {now.steady + 10s, now.wall}));
  CHECK(origin.refusals().left(first_login(), now.steady) == 28s);
}

TEST_CASE("an accepted login ends the wait, in whichever order its copies are read") {
  auto other = bans_at("b");
  REQUIRE(other.merge(written_refusal(), refused_at));
  other.refusals().lift_key(7, refused_at);
  for (const bool is_lift_first : {true, false}) {
    auto third = bans_at("c");
    REQUIRE(third.merge(is_lift_first ? other.written(refused_at) : written_refusal(), refused_at));
    REQUIRE(third.merge(is_lift_first ? written_refusal() : other.written(refused_at), refused_at));
    CHECK(third.refusals().left(first_login(), refused_at.steady) == 0s);
    CHECK_FALSE(third.refusals().has_unlifted());
  }
}

TEST_CASE("format 3 of bans stays readable, and is written as before") {
  using namespace std::string_literals;
  const auto stored = "\x03\x00\x00\x00\x18\x01\x61\xd0\x0f\xd0\x0f\x01\xab\x87"
                      "\xb7\xd4\xa1\xe2\xe3\xd9\xc4\x01\x07\xd0\x0f\xe0\xd4\x03\x00"s;
  const base::moment at{base::time_point{1s}, base::wall_time{1s}};
  auto table = bans_at("a");
  REQUIRE(table.merge(stored, at));
  CHECK(table.refusals().left(first_login(), at.steady) == 30s);
  CHECK(table.written(at) == stored);
}

TEST_CASE("refusals are bounded in number and in time") {
  auto table = bans_at("a");
  for (std::size_t each = 0; each <= refusal_table::entries_max; ++each)
    table.refusals().add({std::to_string(each), each}, false, 1h, refused_at + 1ms * static_cast<int>(each));
  CHECK_FALSE(table.refusals().knows("0"));
  CHECK(table.refusals().left({"1", 1}, refused_at.steady + 1ms) == 30s);
  table.forget_old(refused_at.steady + 2min);
  CHECK(table.written(refused_at) == ban_table{}.written(refused_at));
  CHECK_FALSE(table.refusals().merge("\xff", refused_at));
}

} // namespace cafnode::egress
