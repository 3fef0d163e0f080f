#include "chaos/strategies/two_pool_trial.hpp"

#include "actors/pool/pool_board.hpp"
#include "chaos/plan/chance.hpp"
#include "chaos/run/node_text.hpp"
#include "chaos/run/prices.hpp"
#include "chaos/strategies/gateway_client.hpp"
#include "conf/loader.hpp"
#include "trading/strategy_service.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace cafnode::chaos {

namespace {

using namespace std::chrono_literals;

constexpr std::string_view sibling_pool = "sibling"; // of the account of the hedges
constexpr std::int64_t orders_within_limit = 3;      // on each side, in each pool
constexpr std::int64_t buys_in_each_pool = orders_within_limit + 2;
constexpr auto trial_tick = 10ms;
constexpr auto answers_within = 20s;

/// The key's process for one of the pools.
struct trial_leg {
  std::string_view pool;
  std::string_view instrument;
  base::numeric amount; // of each order
  std::optional<gateway_client> client{};
  std::map<std::string, std::int64_t> buys{}; // by the reason of their refusal; empty: taken
};

class two_pool_trial {
public:
  two_pool_trial(world& where, const run_plan& plan, bool is_one_account)
      : world_{where},
        plan_{plan},
        is_one_account_{is_one_account},
        is_early_{plan.seed % 2 == 0},
        tries_flatten_{plan.seed % 3 == 0 && !plan.hedging->is_size_wrong},
        chance_{stream(plan.seed, "two pools")},
        legs_{is_one_account ? leg_of(sibling_pool, plan.hedging->target) : leg_of(pool_name, plan.world),
              leg_of(target_pool, plan.hedging->target)} {
    if (legs_[0].instrument == legs_[1].instrument) // one name has one limit
      legs_[0].amount = legs_[1].amount = std::max(legs_[0].amount, legs_[1].amount);
  }

  strategy_findings run() {
    if (!set_up())
      return {};
    if (is_one_account_) {
      buy_in_one_account();
      return std::move(found_);
    }
    for (std::int64_t each = 0; each < orders_within_limit; ++each)
      sell_in_both(each);
    for (std::int64_t each = 0; each < buys_in_each_pool; ++each) {
      for (auto& leg : legs_)
        place(leg, fmt::format("buy-{}-{}", leg.pool, each), true, each);
      await_answers();
    }
    pass(1s);
    const std::array logs{read_audit(world_.exchange().audit()), read_audit(world_.second_exchange()->audit())};
    check(logs);
    if (tries_flatten_ && logs[0].liquidations.empty()) // a hedge follows fills, and a liquidation is none
      flatten_source();
    return std::move(found_);
  }

private:
  static trial_leg leg_of(std::string_view pool, const world_plan& plan) {
    const auto& market = market_of(plan);
    return {pool, market.instrument, market.amount_of(base::numeric::whole(30))};
  }

  void pass(base::duration span) {
    for (const auto end = world_.time().now() + span; world_.time().now() < end;) {
      for (auto& leg : legs_)
        if (leg.client)
          leg.client->tick();
      world_.time().pass(std::min<base::duration>(trial_tick, end - world_.time().now()));
    }
  }

  void pass_until(const std::function<bool()>& holds) {
    for (const auto end = world_.time().now() + answers_within; !holds() && world_.time().now() < end;)
      pass(trial_tick);
  }

  void await_answers() {
    pass_until([this] { return legs_[0].client->is_idle() && legs_[1].client->is_idle(); });
  }

  bool change(risk::command::any what) {
    const auto answer = std::make_shared<std::optional<bool>>();
    world_.computers().front()->node()->strategies().change(std::move(what), 3s,
                                                            [answer](const auto& said) { *answer = said.is_done(); });
    pass_until([&answer] { return answer->has_value(); });
    return answer->value_or(false);
  }

  bool add_sibling_pool() {
    auto changed = plan_.world;
    auto& pools = changed.more_exchanges.front().connections;
    auto sibling = pools.back();
    sibling.name = sibling_pool;
    sibling.count = 1;
    sibling.pool.hedges.clear();
    pools.push_back(std::move(sibling));
    for (std::size_t place = 0; place < changed.nodes.size(); ++place)
      world_.computers()[place]->node()->push(
          conf::print_config({node_config_of(changed, changed.nodes[place]), {}, {}}, false));
    const auto takes_orders = [this] {
      const auto* connection = state().tables().home_of(sibling_pool);
      return connection != nullptr && connection->takes_orders();
    };
    pass_until(takes_orders);
    return takes_orders();
  }

  /// In one account it is for any instrument, and half of the runs state its unit.
  [[nodiscard]] risk::command::set_limits limit_for(const std::string& key, const trial_leg& leg) const {
    const auto amount = base::numeric::from_units(leg.amount.units() * orders_within_limit);
    risk::command::set_limits limit{
        risk::key_scope(key), std::string{is_one_account_ ? "" : leg.instrument}, {.position = amount}};
    if (const auto& market = market_of(plan_.hedging->target); is_one_account_ && plan_.seed / 3 % 4 < 2) {
      const bool is_inverse = market.units_per_coin == 0;
      limit.limits.position =
          is_inverse ? market.value_of(amount, {}) : base::numeric::from_units(amount.units() / market.units_per_coin);
      limit.limits.position_unit.currency = is_inverse ? "USD" : "BTC";
    }
    return limit;
  }

  bool set_up() {
    const auto& hosts = world_.computers();
    if (!std::ranges::all_of(hosts, [](const auto& each) { return each->node() != nullptr; }))
      return false;
    for (const auto& each : hosts)
      each->serve_strategies();
    // A limit that was set for the hedges would refuse orders for the same reason as the key's.
    const auto hedger = risk::pool_scope(target_pool);
    if (hosts.front()->node()->member()->pools().tables().rules.limits().contains(hedger) &&
        !change(risk::command::set_limits{.scope = hedger, .clears = true}))
      return false;
    const std::string key{is_one_account_ ? "spreader" : "arbitrage"};
    if ((is_one_account_ && !add_sibling_pool()) ||
        !change(risk::command::create_key{{.name = key, .secret = base::secret{secret_of_key(key)}, .lease_ms = 0}}))
      return false;
    for (const auto& leg : legs_)
      if (!change(limit_for(key, leg)))
        return false;
    pass(1s); // every node reads the limits
    auto node = static_cast<std::size_t>(chance_.next() % hosts.size());
    for (auto& leg : legs_)
      leg.client.emplace(world_,
                         client_login{key,
                                      secret_of_key(key),
                                      std::string{leg.pool},
                                      {},
                                      node++ % hosts.size(),
                                      chance_.next(),
                                      is_early_,
                                      is_early_},
                         listener_);
    pass_until([this] { return legs_[0].client->socket() != nullptr && legs_[1].client->socket() != nullptr; });
    return true;
  }

  /// No user, no other person and no earlier trial has these prices.
  [[nodiscard]] base::numeric price_of(bool buys, std::int64_t number) const {
    return price_at(buys, (is_one_account_ ? 3'100 : 3'000) + number);
  }

  void place(trial_leg& leg, const std::string& id, bool buys, std::int64_t number) {
    leg.client->call({"order.place",
                      {{"id", id},
                       {"pool", leg.pool},
                       {"instrument", leg.instrument},
                       {"side", buys ? "buy" : "sell"},
                       {"amount", leg.amount.to_string()},
                       {"price", price_of(buys, number).to_string()}},
                      [this, &leg, buys](const call_outcome& said) {
                        const bool is_taken = said.what == call_outcome::kind::done;
                        if (buys)
                          ++leg.buys[is_taken ? "" : said.reason.empty() ? "unknown" : said.reason];
                        found_.teeth["id_taken_in_other_pool"] += said.reason == "id_taken" ? 1 : 0;
                      }});
  }

  /// The second request comes with the first, while that is on its way, or after its answer.
  void sell_in_both(std::int64_t number) {
    constexpr std::array delays{0ms, 0ms, 2ms, 30ms, 1'000ms};
    const auto first = static_cast<std::size_t>(chance_.next() % 2);
    const auto id = fmt::format("sell-{}", number);
    place(legs_.at(first), id, false, number);
    pass(delays.at(chance_.next() % delays.size()));
    place(legs_.at(1 - first), id, false, number);
    await_answers();
  }

  /// The pause lets a direct pool's home get a reserve. An order in another coin comes last.
  void buy_in_one_account() {
    for (std::int64_t round = 0; round < orders_within_limit; ++round) {
      for (std::int64_t leg = 0; leg < 2; ++leg)
        place(legs_.at(static_cast<std::size_t>(leg)), fmt::format("buy-{}-{}", leg, round), true, 2 * round + leg);
      await_answers();
      pass(1'500ms);
    }
    const auto& market = market_of(plan_.hedging->target);
    const auto other_price = base::numeric::whole(2'900);
    if (market.units_per_coin != 0 && !market.hedge_instrument.empty()) {
      legs_[0].client->call({"order.place",
                             {{"id", "other-coin"},
                              {"pool", sibling_pool},
                              {"instrument", market.hedge_instrument},
                              {"side", "buy"},
                              {"amount", (legs_[0].amount + legs_[0].amount + legs_[0].amount).to_string()},
                              {"price", other_price.to_string()}},
                             [this](const call_outcome& said) {
                               found_.teeth["other_unit_refused"] += said.reason == "limit_position" ? 1 : 0;
                             }});
      await_answers();
    }
    const auto log = read_audit(world_.second_exchange()->audit());
    std::int64_t placed = 0;
    for (std::int64_t number = 0; number < 2 * orders_within_limit; ++number)
      placed += has_order(log, true, number) ? 1 : 0;
    found_.teeth["account_at_limit"] += placed == orders_within_limit ? 1 : 0;
    if (placed > orders_within_limit)
      blame("limit_passed_in_account",
            fmt::format("{} buys rest in two pools of one account, whose limit is {}", placed, orders_within_limit));
    for (const auto& [id, order] : log.orders)
      if (order.placed_us >= began_us_ && order.steps.front().price == other_price)
        blame("limit_in_other_unit", "a limit in BTC has let an order in " + order.instrument + " pass");
  }

  [[nodiscard]] bool has_order(const exchange_story& log, bool buys, std::int64_t number) const {
    return std::ranges::any_of(log.orders, [&](const auto& each) {
      return each.second.placed_us >= began_us_ && each.second.steps.front().price == price_of(buys, number);
    });
  }

  [[nodiscard]] const pool::pool_state& state() const {
    return world_.computers().front()->node()->member()->pools().state;
  }

  /// The fills were hedged at other prices than their closing is, so a part of the hedge may stay.
  void flatten_source() {
    const std::string source{pool_name};
    const auto& rows = state().tables().hedges.rows;
    const auto hedge = std::ranges::find(rows, source, &pool::hedge_row::pool)->rule;
    const auto hedged = [&] { return state().position_of(hedge.to_pool, hedge.to_instrument).magnitude(); };
    const auto is_flat = [&] { return state().position_of(source, hedge.instrument).is_zero(); };
    const auto before = hedged();
    if (state().position_of(source, hedge.instrument).magnitude() < legs_[0].amount + legs_[0].amount ||
        before.is_zero())
      return;
    world_.desk().set_price(hedge.instrument, price_at(true, 0).to_string(),
                            product(legs_[0].amount, base::numeric::whole(100), base::rounding::nearest).to_string());
    if (!change(risk::command::flatten{risk::pool_scope(pool_name), base::numeric::whole(1)}))
      return;
    pass_until(is_flat);
    const auto is_unwound = [&] { return hedged() + hedged() <= before; };
    pass_until(is_unwound);
    found_.teeth["hedged_pool_flattened"] += is_flat() ? 1 : 0;
    if (is_flat() && !is_unwound())
      blame("hedge_outlives_position", fmt::format("the pool is flat, and {} of its hedge of {} is left",
                                                   hedged().to_string(), before.to_string()));
  }

  void blame(std::string rule, std::string why) {
    found_.violations.push_back({std::move(rule), {}, world_.age_us(), std::move(why), {}});
  }

  void check(const std::array<exchange_story, 2>& logs) {
    for (std::int64_t each = 0; each < orders_within_limit; ++each)
      if (has_order(logs[0], false, each) && has_order(logs[1], false, each))
        blame("id_in_two_pools", fmt::format("sell-{} has reached both exchanges", each));
    std::size_t full = 0;
    for (std::size_t at = 0; at < legs_.size(); ++at) {
      auto& leg = legs_.at(at);
      std::int64_t placed = 0;
      for (std::int64_t each = 0; each < buys_in_each_pool; ++each)
        placed += has_order(logs.at(at), true, each) ? 1 : 0;
      const auto why = fmt::format("{} buys rest in {}, whose limit is {}", placed, leg.pool, orders_within_limit);
      if (placed > orders_within_limit)
        blame("limit_passed_in_pool", why);
      if (leg.buys[""] < orders_within_limit && leg.buys[""] + leg.buys["limit_position"] == buys_in_each_pool)
        blame("limit_shared_by_accounts", why);
      full += placed == orders_within_limit ? 1 : 0;
    }
    found_.teeth["both_pools_at_limit"] += full == legs_.size() ? 1 : 0;
  }

  world& world_;
  const run_plan& plan_;
  bool is_one_account_;
  std::int64_t began_us_ = world_.age_us();
  bool is_early_;
  bool tries_flatten_;
  base::rng chance_;
  strategy_findings found_;
  deaf_listener listener_;
  std::array<trial_leg, 2> legs_;
};

} // namespace

strategy_findings try_two_pools(world& where, const run_plan& plan) {
  auto found = two_pool_trial{where, plan, false}.run();
  if (plan.seed % 3 != 1 || !found.violations.empty())
    return found;
  auto in_one_account = two_pool_trial{where, plan, true}.run();
  found.violations = std::move(in_one_account.violations);
  found.teeth.merge(in_one_account.teeth);
  return found;
}

} // namespace cafnode::chaos
