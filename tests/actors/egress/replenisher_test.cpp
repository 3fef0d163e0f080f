#include "actors/egress/replenisher.hpp"
#include "tests/actors/egress/egress_rig.hpp"

#include <set>

namespace cafnode::egress {

namespace {

struct replenished_group {
  explicit replenished_group(std::size_t listed) { choice.use(egress_rig{listed}.configs); }

  /// The ids that are chosen, one behind the other.
  std::string choose(std::uint32_t size, std::size_t configured = 0) {
    choice.choose(
        size, configured,
        [this](const std::string& id) {
          return proxy_verdict{failing.contains(id), busy.contains(id)};
        },
        now);
    std::string ids;
    for (const auto& each : choice.chosen())
      ids += each.id;
    return ids;
  }

  replenisher choice;
  std::set<std::string> failing;
  std::set<std::string> busy;
  base::time_point now{1h};
};

} // namespace

TEST_CASE("a failing proxy is replaced from the list, and stays if the list has no other") {
  replenished_group group{3};
  CHECK(group.choose(2) == "p1p2");
  group.failing = {"p1"};
  CHECK(group.choose(2) == "p2p3");
  group.failing = {"p2"};
  CHECK(group.choose(2) == "p2p3");
  CHECK(group.choice.lacks() == 1);
  group.now += replenisher::retired_for;
  CHECK(group.choose(2) == "p1p3");
}

TEST_CASE("configured proxies count towards the size, and a surplus goes only when it is idle") {
  replenished_group group{5};
  CHECK(group.choose(3, 1) == "p1p2");
  group.busy = {"p1", "p2"};
  CHECK(group.choose(3, 2) == "p1p2");
  group.busy = {"p2"};
  CHECK(group.choose(3, 2) == "p2");
}

TEST_CASE("without a size the whole list is taken, and what leaves the list leaves the group") {
  replenished_group group{3};
  group.failing = {"p1"};
  CHECK(group.choose(0) == "p1p2p3");
  group.choice.use(egress_rig{2}.configs);
  CHECK(group.choose(0) == "p1p2");
}

TEST_CASE("a restarted supplier keeps the proxies that are in use") {
  replenished_group group{0};
  const auto list = egress_rig{3}.configs;
  group.choice.resume({list[2]});
  CHECK(group.choose(1) == "p3");
  group.choice.use(list);
  CHECK(group.choose(1) == "p3");
}

} // namespace cafnode::egress
