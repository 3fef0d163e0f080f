#include "chaos/run/account_plan.hpp"

#include "chaos/plan/chance.hpp"
#include "chaos/run/direct_plan.hpp"
#include "chaos/run/pool_plan.hpp"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

namespace cafnode::chaos {

namespace {

std::vector<std::vector<fault_order>> draw_storms(const run_plan& plan, std::size_t count) {
  auto chance = stream(plan.seed, "account storms");
  std::vector<std::vector<fault_order>> storms(count);
  for (auto& storm : storms)
    for (auto left = chance.between(0, 2); left > 0; --left)
      storm.push_back(draw_storm_fault(chance, plan.world));
  return storms;
}

} // namespace

run_plan draw_account_plan(std::uint64_t seed, conf::venue venue) {
  using namespace std::chrono_literals;
  using enum account_event;
  const auto drawn = draw_pool_plan(seed, venue);
  auto chance = stream(seed, "account plan");
  run_plan plan;
  plan.seed = drawn.seed;
  plan.size = drawn.size;
  plan.world = drawn.world;
  auto& world = plan.world;
  world.market = 0;
  world.has_makers = false;
  world.proxies.reset();
  world.time_of_day = 24h - 25s;
  world.pool->rules.cover = conf::pool_cover::none;
  world.pool->rules.cover_instrument.clear();
  for (auto& node : world.nodes) // the rule on days needs one midnight
    node.ahead = {};
  // Only an account that nobody else touches has the profit of its pool.
  const bool has_others = chance.chance(1, 2);
  auto& account = plan.account.emplace(account_plan{has_others && chance.chance(2, 3), {midnight}});
  if (venue == conf::venue::deribit && chance.chance(2, 3)) // the other simulators' instruments never end
    account.events.push_back(chance.chance(1, 2) ? expiry : delisting);
  for (int count = 0; count < 3; ++count)
    account.events.push_back(has_others && chance.chance(2, 3) ? person_trades
                             : chance.chance(1, 4)             ? liquidation
                                                               : key_trades);
  if (stream(seed, "wrong clock plan").chance(2, 3))
    account.events.push_back(wrong_clock);
  account.events.push_back(chance.chance(1, 2) ? loss : loss_without_prices);
  account.storms = draw_storms(plan, account.events.size());
  account.events.push_back(bookings);
  return plan;
}

run_plan draw_protection_plan(std::uint64_t seed, conf::venue venue) {
  auto plan = draw_account_plan(seed, venue);
  plan.world.time_of_day = std::chrono::hours{12};
  if (venue == conf::venue::binance)
    plan.world.exchange_settings.insert(1, R"("counts_open_reduce_only":true,)");
  const bool tries_restore = seed % 5 == 0;
  plan.account =
      account_plan{.tries_protection = seed % 5 > 1, .tries_restore = tries_restore, .tries_amounts = seed % 5 == 1};
  if (seed % 25 == 6) { // that scene also tries a node's own connection, which needs an account of its own
    plan.world.nodes.front().connections.push_back({"own", 1});
    auto settings = boost::json::parse(plan.world.exchange_settings).as_object();
    settings["accounts"] = 2;
    plan.world.exchange_settings = boost::json::serialize(settings);
  }
  plan.account->storms = draw_storms(plan, 1);
  // These trials are about a stop that stands. One that a person has cancelled at the exchange must stay cancelled.
  std::erase_if(plan.account->storms.front(), [](const fault_order& fault) { return fault.type == "others_cancel"; });
  return plan;
}

run_plan draw_takeover_plan(std::uint64_t seed, conf::venue venue) {
  auto plan = draw_account_plan(seed, venue);
  auto& world = plan.world;
  const auto apart = world.cluster->apart;
  make_quiet(plan);
  plan.operations.clear();
  world.time_of_day = std::chrono::hours{12};
  world.socket_age = {};
  world.nodes.resize(3);
  for (std::size_t place = 0; place < world.nodes.size(); ++place)
    world.nodes[place].region = place;
  world.cluster->apart = apart;
  world.cluster->is_punctual = true;
  world.pool = {.count = 3, .log_scale = 5};
  world.pool->rules.durability = conf::pool_durability::direct;
  use_default_rate(world);
  plan.account = account_plan{.tries_takeover = true};
  return plan;
}

run_plan draw_succession_plan(std::uint64_t seed, conf::venue venue) {
  auto plan = draw_takeover_plan(seed, venue);
  auto chance = stream(seed, "succession plan");
  if (chance.chance(1, 2))
    plan.world.pool->rules.durability = conf::pool_durability::quorum;
  plan.account = account_plan{.tries_succession = true};
  if (chance.chance(1, 2))
    return plan;
  auto& storm = plan.account->storms.emplace_back();
  for (auto count = chance.between(1, 3); std::ssize(storm) < count;)
    if (auto fault = draw_storm_fault(chance, plan.world); fault.type != "others_cancel") // it would pass for a copy's
      storm.push_back(std::move(fault));
  return plan;
}

} // namespace cafnode::chaos
