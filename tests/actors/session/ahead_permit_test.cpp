#include "actors/session/ahead_permit.hpp"

#include <doctest/doctest.h>

namespace cafnode::session {

namespace {

risk::reserves buys_of(std::int64_t amount) {
  return {{"key:maker", "BTC", risk::reserve_kind::buy, base::numeric::whole(amount)}};
}

/// A block for one key and one instrument.
struct permit_fixture : ahead_grants {
  [[nodiscard]] const label_block* granted() const override { return &block; }

  [[nodiscard]] bool names(std::string_view key) const override { return block.names(key); }

  [[nodiscard]] bool covers(std::string_view key, std::string_view instrument) const override {
    return block.covers(key, instrument);
  }

  [[nodiscard]] base::numeric reserved(const risk::reserve& limit) const override {
    return risk::amount_in(reserves, limit);
  }

  void grant(std::int64_t amount, std::uint64_t logged) {
    reserves = buys_of(amount);
    permit.use(this);
    permit.follow(logged, true);
  }

  label_block block{0, 2'000, {"BTC"}, {"maker"}};
  risk::reserves reserves;
  ahead_permit permit;
};

} // namespace

TEST_CASE_FIXTURE(permit_fixture,
                  "a request goes ahead only for a key and an instrument of the block, and until its end") {
  CHECK(permit.way_of("maker", "BTC", {}, 0) == request_way::key);
  grant(100, 0);
  CHECK(permit.way_of("maker", "BTC", {}, 0) == request_way::ahead);
  CHECK(permit.way_of("taker", "BTC", {}, 0) == request_way::key);
  CHECK(permit.way_of("maker", "ETH", {}, 0) == request_way::instrument);
  CHECK(permit.deadline_ms() == 2'000);
  CHECK(permit.covers("maker", "BTC", 1'999));
  CHECK_FALSE(permit.covers("maker", "BTC", 2'000));
}

TEST_CASE_FIXTURE(permit_fixture, "what the log lacks counts against the reserve until the log has it") {
  grant(100, 0);
  permit.count(1, buys_of(60));
  CHECK(permit.way_of("maker", "BTC", buys_of(40), 1) == request_way::ahead);
  CHECK(permit.way_of("maker", "BTC", buys_of(41), 1) == request_way::reserve);
  grant(100, 0);
  CHECK(permit.way_of("maker", "BTC", buys_of(41), 1) == request_way::reserve);
  grant(70, 1);
  CHECK(permit.way_of("maker", "BTC", buys_of(70), 1) == request_way::ahead);
}

TEST_CASE_FIXTURE(permit_fixture, "a home is ahead of the log by a bounded number of records") {
  grant(100, 5);
  CHECK(permit.way_of("maker", "BTC", {}, 4 + ahead_permit::unlogged_max) == request_way::ahead);
  CHECK(permit.way_of("maker", "BTC", {}, 5 + ahead_permit::unlogged_max) == request_way::backlog);
}

} // namespace cafnode::session
