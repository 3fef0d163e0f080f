#include "tests/actors/pool/pool_rig.hpp"
#include "trading/pools/edit_guard.hpp"
#include "trading/pools/edit_retry.hpp"
#include "trading/pools/order_parcels.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

namespace {

/// Three nodes, and the order "x" on q-1.
struct current_rig : pool_rig {
  current_rig() {
    join({"a1", "b1", "c1"});
    pass(1s);
    write("q-1", order("x"));
    owner = row("q-1").node;
    for (const auto& [node, report] : up)
      if (node != owner)
        others.push_back(node);
  }

  [[nodiscard]] command::takeover_edit edit(std::int64_t price) const {
    return {"q-1", row("q-1").epoch, state.tables().applied, 1, std::nullopt, whole(price)};
  }

  [[nodiscard]] std::optional<base::numeric> waiting_price() const {
    const auto edits = state.tables().extension.edits.of("q-1");
    return edits.empty() ? std::nullopt : edits.at(1).price;
  }

  std::string owner;
  std::vector<std::string> others;
};

} // namespace

SCENARIO("one entry cancels the matching orders, but none that was placed after it was made") {
  current_rig rig;
  auto sell = rig.order("s");
  sell.terms.side = venues::side::sell;
  rig.write("q-1", sell);
  const command::cancel_matching entry{{{}, venues::side::buy}, {{"q-1", rig.row("q-1").planned}}};
  rig.write("q-1", rig.order("later"));
  const auto news = rig.say(rig.others[0], entry);
  CHECK(news.cancelled.at(0).intents == std::vector<std::uint64_t>{1});
  CHECK_FALSE(rig.state.order("q", "x")->is_wanted);
  CHECK(rig.state.order("q", "s")->is_wanted);
  CHECK(rig.state.order("q", "later")->is_wanted);
}

SCENARIO("any node logs the cancel of an order that another node owns") {
  current_rig rig;
  CHECK(rig.say(rig.others[0], command::unwanted{"q-1", 1}).cancelled.at(0).intents == std::vector<std::uint64_t>{1});
  CHECK_FALSE(rig.state.order("q", "x")->is_wanted);
  CHECK(rig.say(rig.others[1], command::unwanted{"q-1", 1}).cancelled.empty());
}

SCENARIO("a cancel that is logged past the owner keeps the reason of the first who asked") {
  current_rig rig;
  rig.say(rig.others[0], command::unwanted{"q-1", 1, "halted: drill"});
  CHECK(rig.state.order("q", "x")->note == "halted: drill");
  rig.say(rig.others[1], command::unwanted{"q-1", 1, "its lease ran out"});
  CHECK(rig.state.order("q", "x")->note == "halted: drill");
}

SCENARIO("an edit waits in the log for the new owner, and never undoes a later one") {
  current_rig rig;
  const auto late = rig.edit(1);
  WHEN("the owner is lost") {
    rig.say(rig.others[0], rig.edit(2));
    rig.say(rig.others[1], late);
    rig.decree(command::assign{"q-1", 1, rig.others[0], move_cause::lost});
    rig.say(rig.others[0], command::sign{});
    CHECK(rig.waiting_price() == whole(2));
    CHECK(pool_state::recall(rig.state.checkpoint())->tables().extension.edits.of("q-1").at(1).price == whole(2));
    rig.say(rig.others[0], command::connection_report{"q-1", 2, true, true, true});
    CHECK(rig.state.tables().extension.is_empty());
  }
  WHEN("the owner has written since the edit was made") {
    rig.say(rig.owner, command::sign{});
    rig.say(rig.others[0], late);
    CHECK_FALSE(rig.waiting_price());
  }
  WHEN("the owner was not lost after all") {
    rig.say(rig.others[0], late);
    CHECK(rig.waiting_price() == whole(1));
    rig.say(rig.owner, command::sign{});
    CHECK_FALSE(rig.waiting_price());
  }
}

SCENARIO("an edit that was held up on its way does not pass after a later one") {
  using verdict = edit_guard::verdict;
  edit_guard guard;
  REQUIRE(guard.admit("q-1", 1, {7, 5}, 900, 1'000) == verdict::pass);
  THEN("edits of one node go by their numbers") {
    CHECK(guard.admit("q-1", 1, {7, 4}, 900, 1'001) == verdict::superseded);
    CHECK(guard.admit("q-1", 1, {7, 6}, 900, 1'001) == verdict::pass);
  }
  THEN("that of another node has to prove that it was sent later") {
    CHECK(guard.admit("q-1", 1, {8, 1}, 900, 1'500) == verdict::send_again);
    CHECK(guard.admit("q-1", 1, {8, 1, 20, guard.ticket(1'500)}, 900, 1'520) == verdict::pass);
    CHECK(guard.admit("q-1", 1, {7, 6}, 1'521, 1'600) == verdict::pass);
  }
  THEN("one from far away that only looks later, by its time on the way, never passes") {
    // It was made at 950, and takes 110 ms each way.
    CHECK(guard.admit("q-1", 1, {8, 1}, 900, 1'060) == verdict::send_again);
    CHECK(guard.admit("q-1", 1, {8, 1, 220, guard.ticket(1'060)}, 1'050, 1'280) == verdict::send_again);
  }
  THEN("one from as far away passes if it was made when the answer to the last one had got there") {
    CHECK(guard.admit("q-1", 1, {8, 1}, 900, 1'220) == verdict::send_again);
    CHECK(guard.admit("q-1", 1, {8, 1, 220, guard.ticket(1'220)}, 900, 1'440) == verdict::pass);
  }
  THEN("a ticket that this node has not given proves nothing") {
    CHECK(guard.admit("q-1", 1, {8, 1, 0, 9'000'000}, 900, 1'500) == verdict::send_again);
  }
  THEN("one that has waited since before is superseded") {
    CHECK(guard.admit("q-1", 1, {8, 1, 600}, 1'400, 1'500) == verdict::superseded);
  }
  THEN("other orders are not concerned, and none is remembered for ever") {
    CHECK(guard.admit("q-1", 2, {8, 1}, 900, 1'500) == verdict::pass);
    guard.forget_old(1'001 + edit_guard::memory_ms);
    CHECK(guard.size() == 1);
  }
}

SCENARIO("an edit without an answer is repeated only if the order has had no other since") {
  current_rig rig;
  const auto label = rig.state.order("q", "x")->latest().report.label;
  const auto may = [&] {
    return may_repeat({"x", std::nullopt, whole(2)}, rig.state.ledger("q-1")->book(), *rig.state.order("q", "x"), 0);
  };
  CHECK(may());
  rig.write("q-1", orders::command::edit{label, {whole(100), whole(2)}});
  CHECK(may());
  rig.write("q-1", orders::command::edit{label, {whole(100), whole(3)}});
  CHECK_FALSE(may());
}

SCENARIO("a lasting refusal of a repeated edit is final if no try before it has changed the order") {
  current_rig rig;
  const auto is_final = [&rig](session::refusal_reason reason) {
    return refuses_all_tries(session::refusal_of(reason, {}), rig.state.ledger("q-1")->book(), "x", 0);
  };
  CHECK(is_final(session::refusal_reason::filled));
  CHECK_FALSE(is_final(session::refusal_reason::over_budget));
  rig.write("q-1", orders::command::edit{rig.state.order("q", "x")->latest().report.label, {whole(100), whole(2)}});
  CHECK_FALSE(is_final(session::refusal_reason::filled));
}

SCENARIO("an answer crosses nodes with its reason") {
  routed_answer answer{superseded_edit(), 3, 4};
  const auto read = std::get<routed_answer>(message_in(parcel_of(answer)).value());
  CHECK(read.answer.reason == session::refusal_reason::superseded);
  CHECK(read.ticket == 4);
}

} // namespace cafnode::pool
