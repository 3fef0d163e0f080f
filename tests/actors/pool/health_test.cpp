// What `healthy` and /readyz say of a pool.
#include "actors/pool/plan/distribution.hpp"
#include "control/pools/pool_summary.hpp"
#include "control/readiness.hpp"
#include "tests/actors/pool/pool_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

namespace {

/// Three nodes with a connection each, as one of them shows them.
struct health_rig : pool_rig {
  struct rig_clock final : base::clock_source {
    explicit rig_clock(const pool_rig& of) : rig{of} {}

    [[nodiscard]] base::moment now() const override { return {rig.now, {}}; }

    const pool_rig& rig;
  };

  explicit health_rig(conf::pool_durability durability = conf::pool_durability::quorum) {
    spec.count = 3;
    spec.rules.durability = durability;
    join({"a1", "a2", "b1"});
    pass(3s);
  }

  void obstruct(const std::string& name, std::string why) {
    say(row(name).node, command::connection_report{name, row(name).epoch, true, true, true, std::move(why)});
  }

  /// Lends the state to a picture while `look` runs.
  template<class Look>
  auto show(Look look) {
    const auto picture = std::make_shared<pool_picture>();
    std::swap(picture->state, state);
    picture->seen = seen;
    picture->offered = {"q"};
    picture->has_caught_up = true;
    picture->lease_until = has_lease ? now + 1s : now;
    auto found = look(picture);
    std::swap(picture->state, state);
    return found;
  }

  std::string word() {
    return show([this](const auto& picture) {
      return std::string{control::health_of(*picture, picture->tables().pools.at("q"), now).state};
    });
  }

  std::string why_not_ready(std::string_view only = {}) {
    return show([&](const auto& picture) {
      const auto pools = std::make_shared<pool_board>();
      pools->show(picture);
      control::node_views views;
      views.stage = std::make_shared<control::node_stage_cell>(control::node_stage::serving);
      views.clock = std::make_shared<rig_clock>(*this);
      views.board = own;
      views.tree = std::make_shared<control::tree_view>();
      views.pools = pools;
      return control::readiness_of(views, only).trading;
    });
  }

  std::shared_ptr<session::board> own = std::make_shared<session::board>();
  bool has_lease = true;
};

} // namespace

SCENARIO("a live connection that can send no order degrades its pool, gets no orders, and is not moved") {
  health_rig rig;
  REQUIRE(rig.word() == "healthy");
  const auto epoch = rig.row("q-1").epoch;
  rig.obstruct("q-1", "banned");
  rig.pass(1min);
  CHECK(rig.word() == "degraded");
  CHECK(rig.row("q-1").epoch == epoch);
  REQUIRE(rig.told(happened::degraded) == 1);
  CHECK(rig.events.back().cause ==
        "3 of 3 connections are live, but q-1 can send no order: banned. See `cafctl pool show q`");
  const auto ranked = responders(rig.state.tables(), rig.seen, rig.spec, {}, "q-1");
  CHECK((ranked.size() == 2 && std::ranges::count(ranked, "q-1", &responder::connection) == 0));
  CHECK(rig.why_not_ready().empty());
  rig.obstruct("q-1", "");
  rig.pass(1s);
  CHECK((rig.word() == "healthy" && rig.told(happened::recovered) == 1));
}

SCENARIO("a node is not ready if none of its pools can trade, and one exchange's trouble stays its own") {
  health_rig rig;
  for (const auto* name : {"q-1", "q-2", "q-3"})
    rig.obstruct(name, "banned");
  CHECK(rig.why_not_ready() == "q is degraded and can send no order");
  CHECK(responders(rig.state.tables(), rig.seen, rig.spec, {}, {}).size() == 3);
  const auto other = rig.own->open("other", "bybit", "");
  other->set_own_orders(true);
  other->set_phase(session::phase::live, {}, {});
  CHECK(rig.why_not_ready().empty());
  CHECK(rig.why_not_ready("other").empty());
  CHECK_FALSE(rig.why_not_ready("q").empty());
  CHECK_FALSE(rig.why_not_ready("unknown").empty());
}

SCENARIO("a node without a lease is not ready") {
  health_rig rig;
  rig.has_lease = false;
  CHECK(rig.why_not_ready() == "q is out of reach, since this node has no lease");
}

SCENARIO("a pool is not healthy while its master writes nothing to the pools' log") {
  health_rig rig;
  const auto word_after = [&rig](const std::string& master, base::duration span) {
    rig.seen.look_at_master(master);
    rig.pass(span);
    rig.seen.look_at_master(master);
    return rig.word();
  };
  CHECK(word_after("a1", 10s) == "healthy");
  CHECK(word_after("old", 3s) == "healthy");
  CHECK(word_after("old", 2s) == "degraded");
  CHECK_FALSE(rig.why_not_ready().empty());
  CHECK(word_after("a2", 100ms) == "healthy");
}

SCENARIO("a global pool is not healthy in one region, although all its connections are live there") {
  health_rig rig{conf::pool_durability::global};
  REQUIRE(rig.word() == "healthy");
  rig.up.erase("b1");
  rig.pass(10s);
  REQUIRE(rig.on("a") == 3);
  CHECK(rig.word() == "degraded");
  CHECK(rig.state.tables().pools.at("q").grade == pool_grade::degraded);
}

SCENARIO("a call for help troubles a pool until it is taken") {
  health_rig rig;
  CHECK(rig.show([&rig](const auto& picture) {
    pool_board pools;
    pools.show(picture);
    picture->calls_for_help["q"] = {0, {rig.now, {}}, std::string{happened::orders_given_up}, "q", "restored", {}, {}};
    CHECK(control::pool_troubles(pools, rig.now).size() == 1);
    CHECK(pools.take_calls_for_help().size() == 1);
    return control::pool_troubles(pools, rig.now).empty();
  }));
}

} // namespace cafnode::pool
