#include "chaos/strategies/protection_trial.hpp"

#include "actors/orders/position_table.hpp"
#include "actors/pool/pool_board.hpp"
#include "chaos/plan/chance.hpp"
#include "chaos/run/node_text.hpp"
#include "runtime/process/fence.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

namespace {

using namespace std::chrono_literals;
using base::numeric;

constexpr const char* protected_key = "protected";
constexpr std::int64_t trigger_price = 59'000;
constexpr std::int64_t fallen_price = 58'000;
constexpr auto outage = 70s; // longer than any patience of the nodes
constexpr auto closed_within = 3s;
constexpr auto halted_within = 2s;
/// Two bounds until the stall is found, 2 s until the actor is given up, and its back-off.
constexpr auto replaced_within = 2 * node::assembled_node::progress_within + 2500ms;
constexpr auto frozen_for = 20s; // it thaws beside its successor, while the trial still looks at the account

constexpr std::array other_services{"services/trading", "services/trading/order_dispatcher",
                                    "services/trading/lease_monitor", "services/config_keeper"};
constexpr const char* guard_path = "services/trading/position_guard";

/// Empty: no service is frozen in this run.
std::string draw_frozen_service(std::uint64_t seed) {
  auto chance = stream(seed, "frozen service");
  if (!chance.chance(1, 4))
    return {};
  return chance.chance(1, 2) ? guard_path : other_services.at(chance.next() % other_services.size());
}

/// 0: none runs.
caf::actor_id actor_at(computer& host, const std::string& path) {
  for (const auto& live : host.node()->world().services().live())
    if (live.label == path && !process::find_process(live.handle)->is_fenced())
      return live.handle.id();
  return 0;
}

class protection_trial : account_driver {
public:
  protection_trial(world& where, const run_plan& plan, const account_hooks& hooks)
      : account_driver{where, plan, hooks} {}

  strategy_findings run() {
    const auto scene = plan_.seed % 7;
    const auto frozen = draw_frozen_service(plan_.seed);
    others_ = scene == 1 ? -5 * account_lot : 2 * account_lot;
    for (const auto* key : {protected_key, "other"})
      change(risk::command::create_key{{.name = key, .lease_ms = 0}});
    trade(protected_key, 3 * account_lot);
    if (scene != 3 && frozen.empty())
      hooks_.set_scene([this] { place_stop(); });
    move_price(price_);
    trade("other", others_);
    if (account_size() != amount_of(3 * account_lot) + amount_of(others_))
      blame("never_healthy", "the first orders have not traded");
    else if (!frozen.empty())
      fall_while_frozen(frozen);
    else if (scene == 0)
      fall_after_partial_exit();
    else if (scene == 1)
      fall("stop_against_other_key");
    else if (scene <= 3)
      fall_in_outage(scene == 2);
    else if (scene == 4)
      fall_through_gap();
    else if (scene == 5)
      fall("stop_refused", "fails_stops");
    else
      fall_among_own_orders();
    if (found_.violations.empty())
      check_closed();
    return std::move(found_);
  }

private:
  [[nodiscard]] numeric amount_of(std::int64_t planned) const {
    const auto amount = market_.amount_of(numeric::whole(std::abs(planned)));
    return planned < 0 ? -amount : amount;
  }

  /// Its bid may trade. The rules of pools hold the nodes' fills to the exchange's.
  [[nodiscard]] numeric others_size() {
    for (const auto& host : world_.computers())
      if (has_bid_ && host->node() != nullptr && !host->is_frozen(world_.time().now())) {
        const auto& positions = host->node()->member()->pools().state.records()->positions();
        return std::max(amount_of(others_),
                        positions.find(std::string{pool_name}, "other", std::string{market_.instrument}).size());
      }
    return amount_of(others_);
  }

  void place_stop() {
    auto stop = order_of(protected_key, -3 * account_lot, 0);
    stop.reduce_only = stop.is_protective = true;
    stop.trigger =
        venues::trigger{numeric::whole(trigger_price), venues::stop_kind::stop_loss, venues::price_source::mark};
    const auto is_placed = std::make_shared<bool>(false);
    some_host().node()->orders().place(std::string{pool_name}, std::move(stop), 3s,
                                       [is_placed](const auto& said) { *is_placed = said.is_done(); });
    if (!pass_until(4s, [&is_placed] { return *is_placed; }))
      blame("never_healthy", "the stop was not placed");
  }

  void fall(const char* hazard, std::string_view trouble = {}) {
    ++found_.teeth[hazard];
    const std::string instrument{market_.instrument};
    if (others_ > 0 && chance_.chance(1, 2)) { // closing against an opposite key needs margin
      ++found_.teeth["no_free_margin"];
      world_.desk().set_balance(account_name(0), world_.desk().books(account_name(0), instrument).currency, "0");
    }
    with_fault([&] {
      hooks_.note(fmt::format("PRICE {} {}", price_ = fallen_price, trouble));
      world_.desk().set_price(instrument, std::to_string(price_), amount_of(100'000).to_string(), trouble);
    });
  }

  /// The book comes back far below, where an order that rests at the band does not trade.
  void fall_through_gap() {
    fall("stop_in_gap", "gap");
    pass(1ms * chance_.between(100, 20'000));
    move_price(fallen_price - 3'000);
  }

  /// The key's take-profit claims its position, and the other key's bid is the best one as the stop fires.
  void fall_among_own_orders() {
    auto exit = order_of(protected_key, -3 * account_lot, 65'000);
    exit.reduce_only = true;
    some_host().node()->orders().place(std::string{pool_name}, std::move(exit), 3s, [](const auto&) {});
    const auto rule = plan_.world.self_trades;
    has_bid_ = plan_.world.venue == conf::venue::deribit ? rule != self_trade_rule::allow
                                                         : rule == self_trade_rule::cancel_maker;
    if (has_bid_)
      place("other", account_lot, fallen_price, [](const auto&) {});
    pass(2s);
    fall("stop_among_own_orders");
  }

  /// The stop is larger than its position then. Some runs halt the key first, which must not keep the stop from
  /// shrinking.
  void fall_after_partial_exit() {
    trade(protected_key, -2 * account_lot);
    if (chance_.chance(1, 2))
      change(risk::command::halt{risk::key_scope(protected_key)});
    pass(closed_within);
    fall("stop_beside_other_key");
  }

  void limit_loss() {
    const auto value = market_.value_of(amount_of(3 * account_lot), numeric::whole(price_));
    const risk::loss_limit limit{quotient(value, numeric::whole(100), base::rounding::nearest).rounded(2),
                                 market_.units_per_coin == 0 ? "USD" : "USDT", numeric::whole(1)};
    change(risk::command::set_limits{.scope = risk::key_scope(protected_key), .loss = limit});
    pass(2s);
  }

  /// The key passes its loss limit while one service stands still on all nodes.
  void fall_while_frozen(const std::string& service) {
    ++found_.teeth[service == guard_path ? "guard_frozen" : "service_frozen"];
    change(risk::command::create_key{{.name = "idle", .lease_ms = 0}});
    limit_loss();
    std::map<computer*, caf::actor_id> frozen;
    for (const auto& host : world_.computers())
      frozen[host.get()] = actor_at(*host, service);
    const auto began = world_.time().now();
    hooks_.strike({"freeze_actor", "all:/" + service, {}, frozen_for});
    move_price(fallen_price);
    check_flatten_halts();
    if (service == guard_path) {
      pass(began + risk::risk_board::loss_check_lasts + tick - world_.time().now());
      check_no_risk_added();
    }
    const auto is_replaced = [&service](const auto& before) {
      const auto running = actor_at(*before.first, service);
      return running != 0 && running != before.second;
    };
    if (!pass_until(began + replaced_within - world_.time().now(),
                    [&] { return std::ranges::all_of(frozen, is_replaced); }))
      blame("stall_outlived", service + " stands still, and a node has not replaced it");
  }

  void check_flatten_halts() {
    const auto scope = risk::key_scope("idle");
    some_host().node()->assembly().guard()->flatten({.scope = scope, .slippage = numeric::whole(1)}, 3s,
                                                    [](const auto&) {});
    const auto has_halted = [&scope](const auto& host) {
      return host->node()->strategies().board()->rules()->halts().contains(scope);
    };
    if (!pass_until(halted_within, [&] { return std::ranges::all_of(world_.computers(), has_halted); }))
      blame("flatten_halt_late", "a flatten has not halted its key on all nodes");
  }

  void check_no_risk_added() {
    const auto before = account_size();
    trade(protected_key, account_lot);
    if (account_size() > before)
      blame("risk_unguarded", "a key has bought while nobody checked its loss limit");
  }

  /// Nobody bids as the stop fires or the limit is reached, and the exchange then refuses all orders.
  void fall_in_outage(bool has_stop) {
    if (!has_stop)
      limit_loss();
    ++found_.teeth[has_stop ? "stop_in_outage" : "flatten_in_outage"];
    const auto end = world_.time().now() + outage;
    hooks_.strike({"exchange_reject_next", {}, {}, outage});
    with_fault([this] {
      world_.desk().set_price(std::string{market_.instrument}, std::to_string(price_ = fallen_price), "0");
    });
    pass(end - world_.time().now() - tick);
    move_price(fallen_price - 1'000);
    pass(tick);
  }

  void check_closed() {
    const auto is_flat = [this] { return account_size() <= others_size(); };
    if (!pass_until(2min, [&] { return is_flat() || is_back(); }))
      return blame("I3_no_rest", "connections are away, or orders in doubt");
    if (!pass_until(closed_within, is_flat))
      return blame("closed_late", fmt::format("the account holds {}, and the other key {}", account_size().to_string(),
                                              others_size().to_string()));
    pass(15s);
    if (account_size() != others_size())
      blame("closed_others", fmt::format("the account holds {}, and the other key has traded {}",
                                         account_size().to_string(), others_size().to_string()));
  }

  std::int64_t others_ = 0; // the other key's position, as plans count
  bool has_bid_ = false;
};

} // namespace

strategy_findings try_protection(world& where, const run_plan& plan, const account_hooks& hooks) {
  return protection_trial{where, plan, hooks}.run();
}

} // namespace cafnode::chaos
