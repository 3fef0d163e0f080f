#include "chaos/plan/catalogue.hpp"
#include "chaos/script/check_script.hpp"
#include "chaos/script/play.hpp"
#include "chaos/script/read_script.hpp"
#include "chaos/script/script_venue.hpp"
#include "chaos/script/stage_plan.hpp"
#include "chaos/stage/virtual_stage.hpp"
#include "tests/support/source_tree.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <limits>
#include <string>

using namespace cafnode;
using namespace cafnode::chaos;

namespace {

script read_from(const std::filesystem::path& file) {
  std::ifstream in{file};
  const conf::source from{file.string(), {std::istreambuf_iterator<char>{in}, {}}, conf::source_kind::open};
  conf::fault_sink sink{from};
  auto made = read_script(from, sink);
  REQUIRE(sink.take().empty());
  return *made;
}

run_record play_simulated(script made, std::uint64_t seed) {
  made.seed = seed;
  virtual_stage on{made.stage, seed};
  run_record record;
  play(made, on, record);
  return record;
}

std::string failures_of(const run_record& run) {
  auto text = run.verdict == run_verdict::passed ? std::string{} : run.why + "\n";
  for (const auto& check : run.checks)
    if (check.result != finding::passed)
      text += fmt::format("{}/{}: {}: {}\n{}\n", check.step, check.id, check.wants, check.found,
                          fmt::join(check.story, "\n"));
  for (const auto& fault : run.faults)
    text += fault.trouble;
  return text;
}

} // namespace

SCENARIO("every shipped script that the simulation can play passes there, whatever its seed") {
  for (const auto& entry : std::filesystem::directory_iterator{test::source_tree() + "/conf/chaos"}) {
    const auto made = read_from(entry.path());
    if (!runs_in(made, "simulation") || made.name == "nightly" || made.name.starts_with("master-")) // long ones
      continue;
    for (std::uint64_t seed = 1; seed <= (made.stage.nodes > 1 ? 1U : 3U); ++seed) {
      CAPTURE(made.name);
      CAPTURE(seed);
      CHECK(failures_of(play_simulated(made, seed)) == "");
    }
  }
}

SCENARIO("the seed of a stage is one that the configuration of a real node may have") {
  for (std::uint64_t seed = 0; seed < 100; ++seed)
    CHECK(plan_of({}, seed).nodes.front().seed <= static_cast<std::uint64_t>(std::numeric_limits<std::int64_t>::max()));
}

SCENARIO("a script played twice in the simulation leaves the same record") {
  const auto made = read_from(test::source_tree() + "/conf/chaos/kill-one-actor.yaml");
  CHECK(play_simulated(made, 5) == play_simulated(made, 5));
}

SCENARIO("the simulation has every fault that the catalogue says it has") {
  for (const auto& kind : fault_kinds()) {
    if (!kind.in_simulation || kind.type == "move_connection") // pool-moves.yaml has that
      continue;
    CAPTURE(kind.type);
    constexpr std::array venues{conf::venue::deribit, conf::venue::bybit, conf::venue::okx};
    const auto has_it = [&kind](conf::venue each) { return !why_not_on(each, {std::string{kind.type}, {}}); };
    virtual_stage on{
        {.nodes = kind.type.starts_with("others_") ? 1U : 2U, .venue = *std::ranges::find_if(venues, has_it)}, 1};
    on.wait_until(2'000'000);
    user_operation rests;
    rests.ticks_away = 4000;
    rests.amount = base::numeric::whole(100);
    on.ask(0, rests);
    on.wait_until(3'000'000);
    fault_order order{std::string{kind.type}, kind.at == aim::actor ? "**/c0/order_gate" : ""};
    for (const auto& param : kind.params)
      if (param.fallback.empty())
        order.params.emplace(param.name,
                             param.type == param_type::span ? "5s" : "exchanges.deribit.orders.in_flight_max=9");
    if (kind.course != course_of::once)
      order.lasts = std::chrono::seconds{1};
    const auto begun = on.begin(order);
    const auto why = begun ? std::string{} : begun.fault();
    CHECK(why == "");
  }
}
