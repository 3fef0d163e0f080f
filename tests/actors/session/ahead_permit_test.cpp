#include "actors/session/ahead_permit.hpp"

#include <doctest/doctest.h>

namespace cafnode::session {

namespace {

risk::reserves buys_of(std::int64_t amount) {
  return {{"key:maker", "BTC", risk::reserve_kind::buy, base::numeric::whole(amount)}};
}

ahead_permit::terms granted(std::int64_t amount, std::uint64_t logged) {
  return {{0, 2'000, {"BTC"}, {}, {"maker"}}, buys_of(amount), logged, true};
}

} // namespace

TEST_CASE("a request goes ahead only for a key and an instrument of the block, and until its end") {
  ahead_permit permit;
  CHECK(permit.way_of("maker", "BTC", {}, 0) == request_way::key);
  permit.set(granted(100, 0));
  CHECK(permit.way_of("maker", "BTC", {}, 0) == request_way::ahead);
  CHECK(permit.way_of("taker", "BTC", {}, 0) == request_way::key);
  CHECK(permit.way_of("maker", "ETH", {}, 0) == request_way::instrument);
  CHECK(permit.deadline_ms() == 2'000);
  CHECK(permit.covers("maker", "BTC", 1'999));
  CHECK_FALSE(permit.covers("maker", "BTC", 2'000));
}

TEST_CASE("what the log lacks counts against the reserve until the log has it") {
  ahead_permit permit;
  permit.set(granted(100, 0));
  permit.count(1, buys_of(60));
  CHECK(permit.way_of("maker", "BTC", buys_of(40), 1) == request_way::ahead);
  CHECK(permit.way_of("maker", "BTC", buys_of(41), 1) == request_way::reserve);
  permit.set(granted(100, 0));
  CHECK(permit.way_of("maker", "BTC", buys_of(41), 1) == request_way::reserve);
  permit.set(granted(70, 1));
  CHECK(permit.way_of("maker", "BTC", buys_of(70), 1) == request_way::ahead);
}

TEST_CASE("a home is ahead of the log by a bounded number of records") {
  ahead_permit permit;
  permit.set(granted(100, 5));
  CHECK(permit.way_of("maker", "BTC", {}, 4 + ahead_permit::unlogged_max) == request_way::ahead);
  CHECK(permit.way_of("maker", "BTC", {}, 5 + ahead_permit::unlogged_max) == request_way::backlog);
}

} // namespace cafnode::session
