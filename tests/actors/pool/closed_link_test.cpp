#include "actors/pool/self_report.hpp"
#include "tests/actors/pool/pool_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

TEST_CASE("a node whose links have closed is lost at once, unless lost_after was raised") {
  for (const auto lost_after : {250ms, 1'000ms}) {
    pool_rig rig;
    rig.spec.rules.lost_after = lost_after;
    rig.join({"a1", "b1", "c1"});
    rig.pass(2s);
    rig.up.erase("a1");
    rig.closed.insert("a1");
    rig.pass(10ms, 10ms);
    CHECK(rig.on("a1") == (lost_after == 250ms ? 0 : 2));
  }
}

TEST_CASE("the quota of a node passes on at once only if its host says that it has ended") {
  for (const auto& [is_refused, has_voters] : {std::pair{true, true}, {false, true}, {true, false}}) {
    pool_rig rig;
    rig.seen.has_voters = has_voters;
    rig.join({"a1", "b1", "c1"});
    rig.pass(2s);
    const auto& lost = rig.state.tables().nodes.at("a1");
    const auto share = lost.share_of("deribit/main");
    rig.up.erase("a1");
    rig.closed.insert("a1");
    if (is_refused)
      rig.refused.insert("a1");
    rig.pass(100ms, 10ms);
    CHECK(!lost.has_lapsed);
    CHECK(lost.share_of("deribit/main") == (is_refused && has_voters ? session::floor_of(share) : share));
    CHECK(rig.state.tables().free_of("deribit/main") < 5);
    rig.pass(4s);
    CHECK(lost.has_lapsed);
    CHECK(lost.share_of("deribit/main") == session::floor_of(share));
  }
}

TEST_CASE("links count as closed only when this node and every witness say so") {
  cluster::cluster_view view;
  auto& row = view.rows.emplace_back();
  row.about.node = "a1";
  row.state = cluster::member_state::unreachable;
  CHECK(!links_of(view).at(0).is_closed);
  row.seen_by = {{"b1", cluster::sight::cut_off}, {"c1", cluster::sight::silent}};
  CHECK(!links_of(view).at(0).is_closed);
  row.seen_by.back().how = cluster::sight::cut_off;
  CHECK(links_of(view).at(0).is_closed);
  view.links.emplace_back().node = "a1";
  CHECK(!links_of(view).at(0).is_closed);
}

} // namespace cafnode::pool
