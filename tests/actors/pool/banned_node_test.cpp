#include "tests/actors/pool/pool_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

SCENARIO("connections that wait for a ban stay on their node, unless it dies") {
  pool_rig rig;
  rig.starts = false;
  rig.join({"a1"});
  rig.pass(3s);
  REQUIRE(rig.on("a1") == 4);
  rig.proxies = {{"a1", {0, 0, true}}};
  rig.join({"b1"});
  rig.pass(2min);
  CHECK(rig.on("a1") == 4);

  WHEN("the ban ends") {
    rig.proxies.clear();
    rig.pass(9s);
    CHECK_MESSAGE(rig.on("a1") == 4, "they have time to start");
    rig.pass(5s);
    CHECK(rig.on("b1") == 4);
  }
  WHEN("the node dies") {
    rig.up.erase("a1");
    rig.pass(9s);
    CHECK(rig.on("b1") == 4);
  }
}

SCENARIO("live connections are not balanced away from a banned node, and it gets no new ones") {
  pool_rig rig;
  rig.join({"a1"});
  rig.pass(3s);
  rig.proxies = {{"a1", {0, 0, true}}, {"c1", {0, 0, true}}};
  rig.join({"b1", "c1"});
  rig.pass(2min);
  CHECK(rig.on("a1") == 4);
  rig.up.erase("a1");
  rig.pass(9s);
  CHECK(rig.on("b1") == 4);
}

} // namespace cafnode::pool
