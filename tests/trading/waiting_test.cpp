#include "tests/actors/pool/pool_rig.hpp"
#include "trading/pools/wait_list.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

SCENARIO("a commit wakes only the requests that wait for it, each once") {
  wait_list<std::uint64_t> waiting;
  waiting.add(20, 1);
  waiting.add(10, 3);
  waiting.add(10, 3);
  waiting.add(9, 2);
  ready_set ready;
  waiting.release(8, ready);
  CHECK(ready.empty());
  waiting.release(10, ready);
  CHECK(std::exchange(ready, {}) == ready_set{2, 3});
  waiting.release(20, ready);
  CHECK(ready == ready_set{1});
}

SCENARIO("an entry says whether it has changed more than orders") {
  pool_rig rig;
  rig.join({"a1", "b1", "c1"});
  rig.pass(1s);
  const auto owner = rig.row("q-1").node;
  CHECK(rig.write("q-1", pool_rig::order("x")).has_only_orders);
  CHECK(rig.say(owner, command::sign{}).has_only_orders);
  CHECK_FALSE(rig.say(owner, rig.up.at(owner)).has_only_orders);
  // A record that cannot be read ends its epoch.
  CHECK_FALSE(rig.say(owner, command::record{"q-1", rig.row("q-1").epoch, 2, "\xff\xff"}).has_only_orders);
}

SCENARIO("a pool's live orders are counted without its connections, also after a checkpoint") {
  pool_rig rig;
  rig.join({"a1", "b1", "c1"});
  rig.pass(1s);
  rig.write("q-1", pool_rig::order("x"));
  rig.write("q-2", pool_rig::order("y"));
  CHECK(rig.state.live_orders("q") == 2);
  rig.fill("q-1", "x", 10);
  const auto live = rig.state.ledger("q-1")->live_count() + 1;
  CHECK(rig.state.live_orders() == live);
  CHECK(pool_state::recall(rig.state.checkpoint()).value().live_orders("q") == live);
  CHECK(rig.state.live_orders("r") == 0);
}

SCENARIO("an order looks at the connections of its own pool") {
  pool_tables tables;
  for (const auto* name : {"a-1", "p-1", "q-1", "q-10", "q-2", "q.x-1", "q0-1", "r-1"})
    tables.connections[name] = {};
  std::string names;
  for (const auto& [name, row] : tables.connections_like("q"))
    names += name + " ";
  CHECK(names == "q-1 q-10 q-2 ");
}

} // namespace cafnode::pool
