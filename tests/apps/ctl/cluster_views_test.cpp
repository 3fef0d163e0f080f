#include "apps/ctl/node_views.hpp"
#include "apps/ctl/pool_views.hpp"
#include "control/generated/received.hpp"
#include "tests/apps/ctl/json_of.hpp"

#include <doctest/doctest.h>

using cafnode::test::json_of;
using namespace cafnode::ctl;

SCENARIO("a single node is listed without the figures that only a cluster measures") {
  const auto nodes = json_of(R"({"clustered":false,"nodes":[{"name":"n","region":"r","state":"up","self":true,
    "health":{"live":0,"connections":0,"cpu_permille":0}}]})");
  CHECK(nodes_text(nodes, {}) == "NODE  REGION  STATE\n"
                                 "n     r       up\n"
                                 "this node is in no cluster; `cafctl status` shows its connections\n");
}

SCENARIO("each predicted time of a loss has a column of its own") {
  const auto pool = json_of(R"({"losses":[{"of":"node","name":"a","why_not":"","proven_ms":1000,"live_again_ms":2000,
    "proven_at_worst_ms":3000,"live_again_at_worst_ms":4000},{"of":"region","name":"r","why_not":"no master"}]})");
  CHECK(pool_text(pool, {}).find("IF LOST   PROVEN  AT WORST  LIVE AGAIN  AT WORST\n"
                                 "node a    1.00 s    3.00 s      2.00 s    4.00 s\n"
                                 "region r       -         -           -         -\n"
                                 "If region r is lost: no master\n") != std::string::npos);
}

SCENARIO("an order that waits only for the exchange has one figure for that time") {
  const auto pool = json_of(R"json({"nodes":[{"name":"a","order_wait":{"total_us":16600,
    "text":"only the exchange (17 ms)"}}]})json");
  CHECK(pool_text(pool, {}).find("16ms  only the exchange\n") != std::string::npos);
}
