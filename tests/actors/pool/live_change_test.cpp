#include "actors/pool/key_verdict.hpp"
#include "actors/pool/pool_progress.hpp"
#include "actors/pool/renewal_queue.hpp"
#include "tests/actors/pool/pool_rig.hpp"

#include <doctest/doctest.h>

#include <set>

namespace cafnode::pool {

namespace {

/// A healthy pool on three nodes.
struct changing_rig : pool_rig {
  changing_rig() {
    join({"a1", "b1", "c1"});
    pass(3s);
  }

  void offer(std::initializer_list<std::string> nodes, const std::vector<pool_spec>& pools) {
    for (const auto& node : nodes)
      say(node, command::offer{pools});
    pass(1s);
  }

  [[nodiscard]] const pool_spec& logged() const { return state.tables().pools.at("q").spec; }

  [[nodiscard]] std::uint64_t epochs() const {
    return row("q-1").epoch + row("q-2").epoch + row("q-3").epoch + row("q-4").epoch;
  }
};

bool has(const std::string& text, std::string_view part) {
  return text.find(part) != std::string::npos;
}

} // namespace

SCENARIO("nodes with different versions of a pool keep their connections") {
  changing_rig rig;
  const auto epochs = rig.epochs();
  auto larger = rig.spec;
  larger.count = 5;
  larger.version = 2;
  rig.offer({"a1"}, {larger});
  CHECK(rig.logged().count == 4);
  CHECK(why_unsettled(rig.state, larger).empty());
  rig.offer({"b1"}, {larger});
  CHECK((rig.logged().count == 5 && rig.on("") == 5));
  CHECK(rig.state.tables().nodes.at("c1").share_of(rig.spec.account) > 100);
  rig.offer({"b1", "a1"}, {rig.spec});
  CHECK((rig.logged().count == 4 && rig.on("") == 4));
  CHECK(rig.epochs() == epochs);
}

SCENARIO("a version that absent nodes hold back is not settled") {
  changing_rig rig;
  rig.up.erase("b1");
  rig.up.erase("c1");
  rig.pass(5s);
  rig.spec.version = 2;
  rig.offer({"a1"}, {rig.spec});
  CHECK(has(why_unsettled(rig.state, rig.spec), "old version"));
}

SCENARIO("a new pool waits a moment for the nodes that a push has not reached") {
  changing_rig rig;
  auto second = rig.spec;
  second.name = "r";
  second.count = 3;
  rig.offer({"a1"}, {rig.spec, second});
  CHECK(has(why_unsettled(rig.state, second), "r-1 is on no node"));
  rig.offer({"b1", "c1"}, {rig.spec, second});
  CHECK(std::set{rig.row("r-1").node, rig.row("r-2").node, rig.row("r-3").node}.size() == 3);
  CHECK(why_unsettled(rig.state, second).empty());
}

SCENARIO("a pool that no node has keeps only the connections that have orders") {
  changing_rig rig;
  rig.write("q-2", rig.order("x"));
  rig.offer({"a1", "b1"}, {});
  CHECK(rig.logged().count == 4);
  rig.offer({"c1"}, {});
  CHECK((rig.logged().count == 0 && rig.on("") == 1 && !rig.row("q-2").node.empty()));
}

SCENARIO("while an order lives, a pool takes only a key that is proven to be of its account") {
  changing_rig rig;
  auto rekeyed = rig.spec;
  rekeyed.identity = rekeyed.version = 2;
  CHECK(why_key_is_refused(rig.state, rekeyed, "8").empty());
  rig.write("q-1", rig.order("x"));
  CHECK(has(why_key_is_refused(rig.state, rekeyed, "7"), "its present key"));
  rig.say("a1", command::key_proof{1, "7"});
  CHECK(why_key_is_refused(rig.state, rekeyed, "7").empty());
  CHECK(why_key_is_refused(rig.state, rig.spec, "").empty());
  CHECK(has(why_key_is_refused(rig.state, rekeyed, ""), "the new key"));
  CHECK(has(why_key_is_refused(rig.state, rekeyed, "8"), "of account 8"));
  CHECK(has(why_key_is_refused(rig.state, rig.spec, "8"), "of account 8"));
  for (const std::string account : {"8", "7"}) {
    rig.say("a1", command::key_proof{2, account});
    rig.offer({"a1", "b1", "c1"}, {rekeyed});
    rig.decree(command::define{rekeyed});
    CHECK(rig.logged().identity == (account == "7" ? 2 : 1));
    CHECK(why_unsettled(rig.state, rekeyed).empty() == (account == "7"));
  }
}

SCENARIO("the log keeps a bounded number of accounts, and those in use") {
  changing_rig rig;
  for (std::uint64_t identity = 1; identity < 3 * pool_state::accounts_max; ++identity)
    rig.say("a1", command::key_proof{identity, "7"});
  const auto accounts = pool_state::recall(rig.state.checkpoint()).value().tables().accounts;
  CHECK((accounts.size() <= pool_state::accounts_max && accounts.contains(1)));
}

SCENARIO("live connections are renewed one at a time, on their own node") {
  pool_rig rig;
  rig.join({"a1"});
  rig.pass(3s);
  renewal_queue queue{"a1"};
  const auto begin = [&](const std::string& name) {
    queue.look(rig.state.tables(), rig.now);
    const auto move = queue.begin(name, rig.row(name));
    if (move)
      rig.say("a1", *move);
    return move.has_value();
  };
  REQUIRE(begin("q-1"));
  CHECK((!begin("q-1") && !begin("q-2")));
  THEN("the next follows when it is live") {
    rig.pass(1s);
    CHECK((rig.row("q-1").node == "a1" && rig.row("q-1").was_released && rig.told(happened::lost) == 0));
    CHECK(begin("q-2"));
  }
  THEN("none follows for a while when it fails") {
    rig.starts = false;
    rig.pass(1s);
    rig.decree(command::assign{"q-1", rig.row("q-1").epoch, {}, move_cause::failed, "it is not live"});
    CHECK((!begin("q-2") && has(queue.failure(), "q-1 was renewed, and it is not live")));
    rig.now += renewal_queue::pause_after_failure;
    CHECK(begin("q-2"));
  }
}

} // namespace cafnode::pool
