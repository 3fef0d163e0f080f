#include "tests/actors/pool/pool_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

namespace {

const std::array<std::string, 3> drawn_nodes{"a1", "b1", "c1"};

/// Whatever could stand in the log, whether it makes sense just now or not.
command::any draw_command(const pool_rig& rig, const std::string& name, base::rng& chance) {
  const auto up_to = [&chance](int most) { return static_cast<std::uint32_t>(chance.between(0, most)); };
  const auto epoch = rig.row(name).epoch - up_to(4) / 4;
  const auto& node = drawn_nodes[up_to(2)];
  const auto id = std::to_string(up_to(30));
  switch (up_to(11)) {
  case 0:
    return command::assign{name, epoch, up_to(3) == 0 ? "" : node, move_cause::lost, {}, up_to(1) == 0};
  case 1:
    return command::release{name, epoch};
  case 2:
    return command::connection_report{name, epoch, up_to(2) != 0, true, up_to(1) == 0};
  case 3:
    return command::grant{node, rig.spec.account, up_to(1'200)};
  case 4:
    return command::lapse{node, rig.state.tables().nodes.at(node).heard_at};
  case 5:
    return command::bar{name, epoch, id};
  case 6:
    return command::unwanted{name, up_to(9)};
  case 7:
    return command::cover_ended{up_to(5), 1, up_to(1) == 0};
  case 8:
    return rig.record_of(name, orders::command::place_again{up_to(9)});
  case 9:
    if (const auto one = rig.state.ledger(name)->find(id))
      return rig.record_of(name, rig.trade_of(*one, 10));
    [[fallthrough]];
  default:
    return rig.record_of(name, rig.order(id));
  }
}

void check_promises(const pool_rig& rig) {
  std::uint32_t held = 0;
  for (const auto& [name, node] : rig.state.tables().nodes)
    held += node.shares.at(rig.spec.account).held;
  REQUIRE(held <= 1'000);
  std::set<std::string> ids;
  for (const auto& [name, row] : rig.state.tables().connections)
    for (const auto& each : rig.state.ledger(name)->book().live())
      REQUIRE((!each.second.is_wanted || ids.insert(each.second.id).second));
}

} // namespace

SCENARIO("entries in any order keep the promises, and a checkpoint at any moment loses nothing") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    CAPTURE(seed);
    base::rng chance{seed};
    pool_rig rig;
    rig.spec.rules.cover = static_cast<conf::pool_cover>(seed % 3);
    rig.join({"a1", "b1", "c1"});
    rig.pass(1s);
    auto twin = pool_state::recall(rig.state.checkpoint());
    for (int step = 0; step < 300; ++step) {
      const auto name = rig.spec.connection(static_cast<std::uint64_t>(chance.between(1, 4)));
      const auto sender = rig.row(name).node.empty() || chance.chance(1, 8) ? "a1" : rig.row(name).node;
      const auto entry = rig.next_of(sender, draw_command(rig, name, chance));
      REQUIRE(rig.apply(entry).events.size() == twin.value().apply(entry).events.size());
      check_promises(rig);
      if (chance.chance(1, 20))
        twin = pool_state::recall(twin->checkpoint());
    }
    CHECK(twin.value().checkpoint() == rig.state.checkpoint());
  }
}

SCENARIO("an entry that is cut short is refused, and a spoiled one does no harm to its reader") {
  pool_rig rig;
  rig.join({"a1", "b1", "c1"});
  rig.pass(1s);
  base::rng chance{1};
  for (int step = 0; step < 5'000; ++step) {
    auto bytes =
        written(rig.next_of("a1", step % 9 == 0 ? command::define{rig.spec} : draw_command(rig, "q-1", chance)));
    const auto place = static_cast<std::size_t>(chance.between(0, std::ssize(bytes) - 1));
    REQUIRE_FALSE(read_batch(bytes.substr(0, place)));
    bytes[place] = static_cast<char>(chance.next());
    if (const auto read = read_batch(bytes))
      REQUIRE(read_batch(written(*read)));
  }
}

SCENARIO("no spoiled entry or checkpoint aborts a node, and all nodes make the same of it") {
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    CAPTURE(seed);
    base::rng chance{seed};
    const auto spoiled = [&chance](std::string bytes) {
      bytes[static_cast<std::size_t>(chance.between(0, std::ssize(bytes) - 1))] = static_cast<char>(chance.next());
      return bytes;
    };
    pool_rig rig;
    rig.spec.rules.cover = static_cast<conf::pool_cover>(seed % 3);
    rig.join({"a1", "b1", "c1"});
    rig.pass(1s);
    auto twin = pool_state::recall(rig.state.checkpoint()).value();
    for (int step = 0;
         step < 300 &&
         std::ranges::all_of(drawn_nodes, [&rig](const auto& node) { return rig.state.tables().nodes.contains(node); });
         ++step) {
      const auto name = rig.spec.connection(static_cast<std::uint64_t>(chance.between(1, 4)));
      const auto& owner = rig.row(name).node;
      const auto bytes =
          written(rig.next_of(rig.state.tables().nodes.contains(owner) ? owner : "a1",
                              step % 9 == 0 ? command::define{rig.spec} : draw_command(rig, name, chance)));
      const auto entry =
          read_batch(chance.chance(1, 2) ? spoiled(bytes) : bytes).value_or(batch{.is_unreadable = true});
      REQUIRE(rig.state.apply(entry).events.size() == twin.apply(entry).events.size());
      if (auto other = step % 10 == 0 ? pool_state::recall(spoiled(twin.checkpoint())) : std::nullopt)
        static_cast<void>(other->apply(entry));
    }
    CHECK((twin.checkpoint() == rig.state.checkpoint()));
  }
}

} // namespace cafnode::pool
