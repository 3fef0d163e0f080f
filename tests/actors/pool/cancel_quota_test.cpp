#include "actors/pool/cancel_quota.hpp"
#include "actors/pool/plan/shares.hpp"
#include "tests/actors/pool/strategy_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

namespace {

struct dealing_rig : pool_rig {
  dealing_rig() {
    spec.count = 3;
    join({"a1", "b1", "c1"});
    deal();
  }

  void deal() {
    for (int round = 0; round < 10; ++round) {
      pass(200ms);
      for (auto& each : next_cancel_grants(state, seen, spec.account, 8))
        decree(std::move(each));
    }
  }

  void place(const std::string& connection, int count) {
    for (int each = 0; each < count; ++each)
      write(connection, order(connection + "." + std::to_string(each)));
  }

  [[nodiscard]] std::uint32_t cancels_at(const std::string& connection) const {
    return state.tables().nodes.at(row(connection).node).share_of(cancels_of(spec.account));
  }
};

} // namespace

TEST_CASE_FIXTURE(dealing_rig, "scarce cancels go to the nodes that have the orders") {
  place("q-1", 8);
  deal();
  CHECK(cancels_at("q-1") == 333);
  place("q-2", 24);
  deal();
  CHECK((cancels_at("q-1") == 250 && cancels_at("q-2") == 750 && cancels_at("q-3") == 0));
  SUBCASE("a node that is cancelling gives nothing up") {
    write("q-2", orders::command::unwanted{state.order("q", "q-2.0")->number, {}});
    place("q-3", 32);
    deal();
    CHECK((cancels_at("q-1") == 125 && cancels_at("q-2") == 750 && cancels_at("q-3") == 125));
  }
}

TEST_CASE("nodes without a lease never pass the account's limit, beside a master or all at once") {
  for (const std::uint32_t headroom : {0U, 250U, 1000U})
    for (std::uint32_t nodes = 2; nodes <= 7; ++nodes)
      for (std::uint32_t cut_off = 1; cut_off < nodes; ++cut_off) {
        const auto share = 1000 / nodes;
        const auto alone = lone_share(share, headroom, cut_off);
        CHECK(1000 - cut_off * session::floor_of(share) + cut_off * alone <= 1000 + headroom);
        CHECK(nodes * alone <= 1000);
      }
  CHECK(lone_share(333, 250, 1) == 317);
}

TEST_CASE_FIXTURE(strategy_rig, "only a full halt of the whole account allows its mass cancel") {
  write("q-1", pool_rig::order("plain"));
  CHECK_FALSE(is_all_stopped(state, spec.account));
  SUBCASE("no order is wanted, but a new one could be placed") {
    write("q-1", orders::command::unwanted{state.order("q", "plain")->number, {}});
    CHECK_FALSE(is_all_stopped(state, spec.account));
  }
  SUBCASE("a halt that keeps its orders") {
    rule(risk::command::halt{"all", {.keeps_orders = true}});
    CHECK_FALSE(is_all_stopped(state, spec.account));
  }
  SUBCASE("reduce-only") {
    rule(risk::command::halt{"all", {risk::halt_mode::reduce_only}});
    CHECK_FALSE(is_all_stopped(state, spec.account));
  }
  SUBCASE("a full halt") {
    rule(risk::command::halt{"all"});
    CHECK(is_all_stopped(state, spec.account));
  }
}

} // namespace cafnode::pool
