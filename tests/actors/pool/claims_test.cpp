#include "tests/actors/pool/pool_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

namespace {

constexpr std::size_t part_count = 8;

const pool_tables& start(pool_rig& rig) {
  rig.join({"a1"});
  rig.pass(1s);
  return rig.state.tables();
}

/// Orders in parts that are over. A bar takes the id of a part as its order does.
batch split_orders(const pool_rig& rig, std::size_t from, std::size_t to) {
  auto many = rig.next_of("a1", command::sign{});
  for (auto each = from; each < to; ++each) {
    const auto id = std::to_string(each);
    many.commands.emplace_back(command::split{"q", id, {}, {part_count, {"q-1", whole(10)}}});
    for (std::size_t part = 0; part < part_count; ++part)
      many.commands.emplace_back(command::bar{"q-1", rig.row("q-1").epoch, part_id(id, part)});
  }
  return many;
}

void bar_ids(pool_rig& rig, const std::string& key, std::size_t count) {
  auto many = rig.next_of("a1", command::sign{});
  for (std::size_t number = 0; number < count; ++number)
    many.commands.emplace_back(
        command::bar{"q-1", rig.row("q-1").epoch, orders::keyed_id(std::to_string(number), key)});
  rig.state.apply(many);
}

/// Places orders that end at once, and whose ids are those that `bar_ids` takes.
void finish_orders(pool_rig& rig, const std::string& key, std::size_t count) {
  for (std::size_t number = 0; number < count; ++number) {
    const auto id = orders::keyed_id(std::to_string(number), key);
    rig.write("q-1", pool_rig::order(id));
    rig.write("q-1", orders::command::unsent{rig.state.order("q", id).value().latest().report.label});
  }
}

} // namespace

SCENARIO("a busy key frees only its own ids and finished orders") {
  pool_rig rig;
  start(rig);
  finish_orders(rig, "quiet", 1);
  finish_orders(rig, "maker", rig.row("q-1").remembered + 1);
  bar_ids(rig, "busy", pool_state::claims_max + 1);
  rig.state = pool_state::recall(rig.state.checkpoint()).value();
  CHECK(rig.state.tables().claim_of("q", "0@quiet") != nullptr);
  CHECK(rig.state.ledger("q-1")->has_id("0@quiet"));
  CHECK(rig.state.tables().claim_of("q", "0@busy") == nullptr);
  CHECK(rig.state.tables().claim_of("q", "1@busy") != nullptr);
}

SCENARIO("the ids of many busy keys have a bound, and a checkpoint changes nothing of what is forgotten") {
  pool_rig rig;
  start(rig);
  bar_ids(rig, "quiet", 1'000);
  for (const auto* key : {"a", "b", "c"})
    bar_ids(rig, key, pool_state::claims_max);
  auto replayed = std::exchange(rig.state, pool_state::recall(rig.state.checkpoint()).value());
  bar_ids(rig, "d", 10'000);
  std::swap(rig.state, replayed);
  bar_ids(rig, "d", 10'000);
  CHECK(rig.state.tables().claims.size() == pool_state::claims_max + claim_ages::spared_max);
  CHECK(rig.state.tables().claim_of("q", "0@quiet") != nullptr);
  CHECK((rig.state.checkpoint() == replayed.checkpoint()));
}

SCENARIO("an order in parts takes one of the ids that are remembered") {
  pool_rig rig;
  const auto& tables = start(rig);
  rig.say("a1", command::split{"q", "resting", {}, {2, {"q-1", whole(100)}}});
  rig.write("q-1", rig.order("resting::2"));
  rig.state.apply(split_orders(rig, 0, pool_state::claims_max));
  const auto* oldest = tables.claim_of("q", "0");
  REQUIRE(oldest != nullptr);
  CHECK((oldest->connection == "q-1" && oldest->parts.empty() && !oldest->terms)); // as an order that ended long ago
  CHECK_FALSE(rig.write("q-2", rig.order("0::1")).kept.at(0).refused.empty());
  CHECK(tables.claim_of("q", std::to_string(pool_state::claims_max - 1))->parts.size() == part_count);
  CHECK(tables.claims.size() <= 2 * pool_state::claims_max + 2);

  auto recalled = pool_state::recall(rig.state.checkpoint()).value();
  const auto more = split_orders(rig, pool_state::claims_max, pool_state::claims_max + 10);
  rig.state.apply(more);
  recalled.apply(more);
  CHECK(tables.claim_of("q", "9") == nullptr);
  CHECK(tables.claim_of("q", "10") != nullptr);
  CHECK((tables.claim_of("q", "resting")->parts.size() == 2 && rig.state.order("q", "resting::2")));
  CHECK((recalled.checkpoint() == rig.state.checkpoint()));
}

SCENARIO("orders that live take none of the ids that are remembered, and an id is forgotten with its parts") {
  pool_rig rig;
  const auto& tables = start(rig);
  for (int each = 0; each < 100; ++each)
    rig.write("q-1", rig.order("resting" + std::to_string(each)));
  rig.state.apply(split_orders(rig, 0, 1));
  auto many = rig.next_of("a1", command::sign{});
  for (std::size_t each = 1; each <= 3 * pool_state::claims_max; ++each)
    many.commands.emplace_back(command::bar{"q-1", 1, std::to_string(each)});
  rig.state.apply(many);
  CHECK(tables.claim_of("q", std::to_string(2 * pool_state::claims_max + 1)) != nullptr);
  CHECK((tables.claim_of("q", "0") == nullptr && tables.claim_of("q", "0::8") == nullptr));
  CHECK(rig.state.order("q", "resting0"));
  CHECK(tables.claims.size() <= pool_state::claims_max + 200);
  CHECK(pool_state::recall(rig.state.checkpoint()));
}

} // namespace cafnode::pool
