#include "actors/pool/plan/spare_plan.hpp"
#include "tests/actors/pool/pool_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

namespace {

std::uint32_t spares_of(const pool_rig& rig, const std::string& node, std::uint32_t most = 8) {
  return spares_wanted(rig.state.tables(), rig.seen, rig.spec, node, most);
}

} // namespace

TEST_CASE("a node wants a spare for each connection that the loss of one other node gives it") {
  const std::array<std::string, 3> nodes{"a1", "b1", "c1"};
  by_name<std::uint32_t> most_inherited;
  by_name<std::uint32_t> wanted;
  for (const auto& lost : nodes) {
    pool_rig rig;
    rig.spec.count = 6;
    rig.join({"a1", "b1", "c1"});
    rig.pass(2s);
    by_name<std::int64_t> before;
    for (const auto& node : nodes) {
      wanted[node] = spares_of(rig, node);
      before[node] = rig.on(node);
    }
    rig.up.erase(lost);
    rig.pass(2s);
    for (const auto& node : nodes)
      if (node != lost)
        most_inherited[node] = std::max(most_inherited[node], static_cast<std::uint32_t>(rig.on(node) - before[node]));
  }
  CHECK(wanted == most_inherited);
  CHECK(wanted.at("a1") == 1);
}

TEST_CASE("all nodes together want no more spares than the account has sessions left, less one") {
  for (std::uint32_t sessions_max = 10; sessions_max < 20; ++sessions_max) {
    pool_rig rig;
    rig.spec.count = 9;
    rig.spec.rules.sessions_max = sessions_max;
    rig.join({"a1", "b1", "c1"});
    rig.pass(3s);
    const auto all = spares_of(rig, "a1") + spares_of(rig, "b1") + spares_of(rig, "c1");
    CHECK(all <= sessions_max - 10);
    CHECK(all >= std::min(sessions_max - 10, 3U));
    CHECK(spares_of(rig, "a1", 1) <= 1);
  }
}

TEST_CASE("a node that could get no connection wants no spare") {
  pool_rig rig;
  rig.join({"a1", "b1", "c1"});
  rig.up.at("c1").is_draining = true;
  rig.pass(5s);
  CHECK(spares_of(rig, "c1") == 0);
  CHECK(spares_of(rig, "a1") == 2);
  CHECK(spares_of(rig, "unknown") == 0);
}

TEST_CASE("an account is not at rest while one of its connections starts") {
  pool_rig rig;
  rig.starts = false;
  rig.join({"a1", "b1", "c1"});
  rig.pass(2s);
  CHECK(!is_account_at_rest(rig.state.tables(), rig.spec));
  rig.starts = true;
  rig.pass(2s);
  CHECK(is_account_at_rest(rig.state.tables(), rig.spec));
}

} // namespace cafnode::pool
