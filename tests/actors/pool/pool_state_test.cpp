#include "actors/pool/state/outbox.hpp"
#include "actors/pool/state/queue_gauge.hpp"
#include "actors/pool/state/queue_reader.hpp"
#include "runtime/consensus/log/queue_key.hpp"
#include "runtime/consensus/log/value_table.hpp"
#include "tests/actors/pool/pool_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

SCENARIO("the log takes of an order only what cannot double it") {
  pool_rig rig;
  rig.join({"a1", "b1", "c1"});
  rig.pass(1s);
  REQUIRE(rig.write("q-1", rig.order("x")).kept.at(0).refused.empty());
  THEN("another connection may not send the same id") {
    CHECK(rig.write("q-2", rig.order("x")).kept.at(0).refused.starts_with("q-2."));
    CHECK(rig.state.tables().claim_of("q", "x")->connection == "q-1");
  }
  THEN("a second attempt beside the first is refused") {
    CHECK_FALSE(rig.write("q-1", orders::command::place_again{1}).kept.at(0).refused.empty());
    CHECK(rig.state.order("q", "x")->attempts.size() == 1);
  }
  THEN("an id that was cancelled before it came is never sent") {
    rig.say(rig.row("q-1").node, command::bar{"q-1", 1, "late"});
    CHECK_FALSE(rig.write("q-2", rig.order("late")).kept.at(0).refused.empty());
  }
  WHEN("the connection has changed hands, even back to the same node") {
    const auto old = rig.record_of("q-1", rig.order("y"));
    rig.decree(command::assign{"q-1", 1, rig.row("q-1").node, move_cause::lost});
    CHECK(rig.say(rig.row("q-1").node, old).kept.empty());
    CHECK(orders::is_in_doubt(*rig.state.order("q", "x")));
  }
  WHEN("the first batch of a run that is over comes late") {
    CHECK_FALSE(rig.apply({"a1", 777, 1, 0, false, {command::enrol{}}}).is_taken);
  }
  WHEN("more ids have come than are remembered") {
    const auto& node = rig.state.tables().nodes.at("a1");
    batch many{"a1", node.run, node.batches + 1};
    for (std::size_t each = 0; each < pool_state::claims_max + 10; ++each)
      many.commands.emplace_back(command::bar{"q-1", 1, std::to_string(each)});
    rig.state.apply(many);
    CHECK(rig.state.tables().claims.size() == pool_state::claims_max + 1);
    CHECK(rig.state.order("q", "x")); // it lives
  }
}

SCENARIO("batches that are lost, repeated and passed by others are taken once each, in their order") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    CAPTURE(seed);
    base::rng chance{seed};
    pool_state state;
    outbox out{"a", 7};
    std::vector<std::string> wire;
    std::int64_t pushed = 0, taken = 0;
    for (int step = 0; step < 20'000 && taken < 100; ++step) {
      if (pushed < 100)
        out.push(command::node_report{++pushed});
      if (wire.empty())
        out.send_again();
      while (auto bytes = out.next(0, {}))
        wire.push_back(*bytes);
      std::swap(wire.back(), wire[static_cast<std::size_t>(chance.between(0, std::ssize(wire) - 1))]);
      const auto one = read_batch(wire.back()).value();
      if (chance.chance(3, 4))
        wire.pop_back();
      if (chance.chance(1, 4) || !state.apply(one).is_taken)
        continue;
      out.taken(one.number, {});
      for (const auto& each : one.commands)
        REQUIRE(std::get<command::node_report>(each).stamp_ms == ++taken);
    }
    CHECK(out.committed() == 100);
  }
}

SCENARIO("a batch ends at its bound of commands, and behind a command that changes many orders") {
  outbox out{"a", 7};
  out.push(command::sign{});
  out.end_batch();
  for (std::size_t pushed = 0; pushed < outbox::batch_commands + 2; ++pushed)
    out.push(command::sign{});
  std::vector<std::size_t> sizes;
  while (const auto bytes = out.next(0, {}))
    sizes.push_back(read_batch(*bytes).value_or(batch{}).commands.size());
  CHECK(sizes == std::vector<std::size_t>{1, outbox::batch_commands, 2});
}

SCENARIO("a node that begins at a checkpoint knows what the others know") {
  pool_rig rig;
  rig.join({"a1"});
  rig.pass(1s);
  rig.write("q-1", rig.order("x"));
  rig.fill("q-1", "x", 30);
  const auto base = rig.state.tables().applied;
  const auto bytes = rig.state.checkpoint();
  const auto& node = rig.state.tables().nodes.at("a1");
  const auto piece = [&](std::size_t from, std::size_t count) {
    return batch{"m", 1, 0, 0, false, {command::checkpoint{base, from, bytes.size(), bytes.substr(from, count)}}};
  };
  const std::array tail{batch{"a1", node.run, node.batches + 1, 0, false, {rig.record_of("q-2", rig.order("y"))}},
                        piece(0, 50), piece(0, 50), piece(50, bytes.size())};
  queue_reader all, late;
  std::optional<pool_state> read;
  for (auto number = base; const auto& each : tail) {
    rig.apply(each);
    read = all.take(++number, each);
    CHECK_FALSE((number > base + 1 && late.take(number, each)));
  }
  REQUIRE(read);
  CHECK(read->checkpoint() == rig.state.checkpoint());
  CHECK(read->records()->fills_after(0, 9).size() == 1);
  for (std::size_t size = 0; size < bytes.size(); size += 7)
    CHECK_FALSE(pool_state::recall(bytes.substr(0, size)));
}

SCENARIO("only a checkpoint without a gap lets the queue be trimmed, and only one that nobody will end is abandoned") {
  queue_gauge gauge;
  std::uint64_t number = 100;
  const auto piece = [&](std::uint64_t epoch, std::uint64_t base, std::uint64_t offset) {
    gauge.take(++number, {"m", epoch, 0, 0, false, {command::checkpoint{base, offset, 3, "."}}});
  };
  piece(1, 100, 0);
  piece(1, 100, 2);
  gauge.take(++number, {});
  CHECK((gauge.base() == 0 && gauge.written_of(100) == 1 && gauge.abandoned().empty()));
  WHEN("the rest is sent again") {
    piece(1, 100, 1);
    piece(1, 100, 2);
    piece(1, 100, 2);
    gauge.take(++number, {"n", 2});
    CHECK((gauge.base() == 100 && gauge.abandoned().empty()));
  }
  WHEN("another master speaks") {
    gauge.take(++number, {"n", 2});
    CHECK(gauge.abandoned() == std::vector<std::uint64_t>{101, 102});
    piece(2, 104, 0);
    CHECK((gauge.abandoned().empty() && gauge.written_of(100) == 0 && gauge.written_of(104) == 1));
  }
  WHEN("the same master begins anew") {
    piece(1, 103, 0);
    CHECK(gauge.abandoned() == std::vector<std::uint64_t>{101, 102});
  }
}

SCENARIO("a queue of the log counts on after all of it was trimmed") {
  consensus::value_table table;
  consensus::log_index index = 0;
  for (const auto* key : {"queue/a/", "queue/b/", "queue/b/", "queue/b/", "user/x"})
    table.apply({1, key, "bytes"}, {1, ++index});
  table.apply({1, consensus::key_in("queue/b/", 99)}, {1, ++index});
  table.apply({1, "queue/b/", "bytes"}, {1, ++index});
  const auto left = table.since(0, "queue/b/").values;
  REQUIRE(left.size() == 2);
  CHECK(consensus::number_in("queue/b/", left.back().key) == 4);
  CHECK(table.size() == 4);
}

SCENARIO("cover is owed while a lost session leaves a position open") {
  pool_rig rig;
  rig.spec.rules.cover = conf::pool_cover::on_loss;
  rig.join({"a1", "b1"});
  rig.pass(1s);
  rig.write("q-1", rig.order("x"));
  rig.fill("q-1", "x", 30);
  rig.decree(command::assign{"q-2", 1, {}, move_cause::lost});
  CHECK(rig.state.tables().covers.empty()); // it has traded nothing
  rig.decree(command::assign{"q-1", 1, {}, move_cause::lost});
  const auto& cover = rig.state.tables().covers.at(1);
  CHECK((cover.is_wanted && cover.terms.reduce_only && cover.terms.side == venues::side::sell));
  CHECK((cover.terms.amount == whole(30) && cover.terms.price == whole(99)));
  CHECK_FALSE(rig.state.tables().is_withdrawn("cover::1.1"));
  WHEN("its orders are proven") {
    rig.pass(1s);
  }
  WHEN("all other sessions are lost too, as at a start of the whole cluster") {
    rig.join({"a1", "b1"});
  }
  CHECK(rig.state.tables().is_withdrawn("cover::1.1"));
  CHECK(rig.state.tables().covers.size() == 1);
}

SCENARIO("cover stays owed until it has filled, and what is too little for an order joins the next") {
  pool_rig rig;
  rig.spec.rules.cover = conf::pool_cover::each_fill;
  rig.spec.rules.cover_instrument = "ETH";
  rig.join({"a1", "b1"});
  rig.pass(1s);
  rig.write("q-1", rig.order("x"));
  rig.fill("q-1", "x", 30);
  const auto& covers = rig.state.tables().covers;
  const command::cover_ended waits{.number = 1, .attempt = 1, .failure = "it is halted", .only_waits = true};
  CHECK(rig.say("a1", waits).events.at(0).cause == "the cover waits to sell 30 ETH: it is halted");
  CHECK(rig.say("b1", waits).events.empty());
  for (const auto* node : {"a1", "b1"})
    rig.say(node, command::cover_ended{1, 1, true, {}, whole(28)});
  CHECK((covers.at(1).terms.amount == whole(2) && covers.at(1).attempt == 2));
  const command::cover_ended too_little{.number = 1, .attempt = 2, .is_unplaced = true};
  WHEN("another node has placed it meanwhile") {
    rig.write("q-1", rig.order("cover::1.2"));
    rig.say("a1", too_little);
    CHECK(covers.contains(1));
  }
  WHEN("no node has") {
    rig.say("a1", too_little);
    CHECK(covers.empty());
    CHECK(pool_state::recall(rig.state.checkpoint()).value().tables().pools.at("q").cover_remainders.size() == 1);
    rig.fill("q-1", "x", 10);
    CHECK(covers.at(2).terms.amount == whole(12));
    CHECK(rig.state.tables().pools.at("q").cover_remainders.empty());
  }
}

SCENARIO("after a recovery of the log nothing is placed on the word of what is left of it") {
  pool_rig rig;
  GIVEN("cover of losses") {
    rig.spec.rules.cover = conf::pool_cover::on_loss;
  }
  GIVEN("cover of fills") {
    rig.spec.rules.cover = conf::pool_cover::each_fill;
  }
  rig.join({"a1", "b1"});
  rig.pass(1s);
  rig.write("q-1", rig.order("x"));
  rig.fill("q-1", "x", 30);
  auto first = rig.next_of(rig.row("q-1").node, rig.record_of("q-1", rig.order("y")));
  first.revision = consensus::revision_leap;
  const auto news = rig.state.apply(first);
  CHECK(news.kept.empty());
  CHECK(news.events.at(0).kind == happened::orders_given_up);
  CHECK_FALSE(rig.state.order("q", "x")->is_wanted);
  rig.pass(1s);
  rig.fill("q-1", "x", 10);
  CHECK(rig.state.tables().covers.empty());
  CHECK(rig.on("") == 4);
}

SCENARIO("a part that is over is not forgotten while another one lives") {
  pool_rig rig;
  rig.spec.count = 400; // each remembers few
  rig.join({"a1"});
  rig.pass(200ms);
  rig.say("a1", command::split{"q", "big", {}, {{"q-1", whole(100)}, {"q-1", whole(100)}}});
  const auto trade = [&rig](const std::string& id) {
    rig.write("q-1", rig.order(id));
    rig.fill("q-1", id, 100);
    auto report = rig.state.order("q", id)->latest().report;
    report.state = venues::order_state::filled;
    rig.write("q-1", orders::command::reported{report});
  };
  trade("big::1");
  rig.write("q-1", rig.order("big::2"));
  for (int each = 0; each < 100; ++each)
    trade("other" + std::to_string(each));
  auto many = rig.next_of("a1", command::sign{});
  for (std::size_t each = 0; each < pool_state::claims_max; ++each)
    many.commands.emplace_back(command::bar{"q-1", 1, std::to_string(each)});
  rig.state.apply(many);
  CHECK(rig.state.tables().claim_of("q", "other0") == nullptr);
  CHECK(rig.state.forgotten_part("q", "big::1") == whole(100));
  CHECK_FALSE(rig.state.forgotten_part("q", "big::2"));
}

SCENARIO("a node that is heard and does not hear keeps the floor that it knows of") {
  pool_rig rig;
  rig.join({"a1", "b1"});
  rig.pass(1s);
  const auto& node = rig.state.tables().nodes.at("a1");
  const auto late = rig.next_of("a1", command::sign{});
  rig.decree(command::lapse{"a1", node.heard_at});
  REQUIRE(rig.apply(late).is_taken);
  rig.decree(command::lapse{"a1", node.heard_at});
  CHECK(node.shares.at(rig.spec.account).held == session::floor_of(500));
}

SCENARIO("a share of an account runs out by the clock alone") {
  const base::time_point start{1h};
  session::rate_budget budget{pool_rig{}.spec.limits, start};
  budget.hold_share(125, start + 100s, session::floor_of(125), start);
  std::array<int, 2> taken{};
  for (auto at = start; at < start + 200s; at += 10ms)
    if (budget.take_cancel(at)) {
      budget.answered({1, 0, 0}, at);
      ++taken[at < start + 100s ? 0 : 1];
    }
  CHECK(taken == std::array{49, 10});
}

} // namespace cafnode::pool
