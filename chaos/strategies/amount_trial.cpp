#include "chaos/strategies/amount_trial.hpp"

#include "actors/orders/position_table.hpp"
#include "actors/pool/pool_board.hpp"
#include "chaos/run/node_text.hpp"

#include <fmt/format.h>

namespace cafnode::chaos {

namespace {

using namespace std::chrono_literals;
using base::numeric;

class amount_trial : account_driver {
public:
  amount_trial(world& where, const run_plan& plan, const account_hooks& hooks) : account_driver{where, plan, hooks} {}

  strategy_findings run() {
    for (const auto* key : {holder, "other"})
      change(risk::command::create_key{{.name = key, .lease_ms = 0}});
    trade(holder, 3 * account_lot);
    const auto scene = plan_.seed / 5 % 5;
    if (account_size() != lots(3))
      blame("never_healthy", "the first order has not traded");
    else if (scene == 0)
      fail_stop_for_part();
    else if (scene == 1)
      exit_beyond_key();
    else if (scene == 2)
      flatten_account();
    else if (scene == 3)
      lose_majority();
    else
      flatten_while_cut_off();
    return std::move(found_);
  }

private:
  static constexpr const char* holder = "holder";
  static constexpr std::int64_t fallen_price = 58'000;

  void send(session::place_order order) {
    if (auto* node = some_host().node())
      node->orders().place(std::string{pool_name}, std::move(order), 3s, [](const auto&) {});
  }

  void flatten_at(computer& host, bool closes_account) {
    host.node()->assembly().guard()->flatten(
        {std::string{risk::all_scope}, numeric::whole(1), "the trial", 0, closes_account}, 3s, [](const auto&) {});
  }

  /// For a time after all are back, so that an order too many would show.
  void expect_size(numeric least, numeric most) {
    if (!pass_until(2min, [this] { return is_back(); }))
      return blame("I3_no_rest", "connections are away, or orders in doubt");
    pass(20s);
    if (account_size() < least || account_size() > most)
      blame("closed_other_amount", fmt::format("the account holds {}, and not between {} and {}",
                                               account_size().to_string(), least.to_string(), most.to_string()));
  }

  /// The key buys again while the guard sells, and one of the actors that carry its order is killed.
  void fail_stop_for_part() {
    ++found_.teeth["stop_for_part_failed"];
    auto stop = order_of(holder, -account_lot, 0);
    stop.reduce_only = stop.is_protective = true;
    stop.trigger = venues::trigger{numeric::whole(59'000), venues::stop_kind::stop_loss, venues::price_source::mark};
    hooks_.set_scene([&] {
      send(std::move(stop));
      pass(3s);
    });
    hooks_.note(fmt::format("PRICE {}, and the stop fails", price_ = fallen_price));
    world_.desk().set_price(std::string{market_.instrument}, std::to_string(price_), lots(500).to_string(),
                            "fails_stops");
    const auto is_selling = [this] {
      return std::ranges::any_of(world_.computers(), [](const auto& host) {
        return !host->node()->strategies().board()->rules()->stop_targets().empty();
      });
    };
    pass_until(10s, is_selling, 1ms);
    const auto has_bought = std::make_shared<bool>(false);
    hooks_.set_scene([&] {
      place(holder, account_lot, 0,
            [has_bought](const auto& said) { *has_bought = said.sent != session::was_sent::no; });
      pass(1us * chance_.between(0, std::int64_t{1'000} << chance_.between(0, 8)));
    });
    constexpr std::array actors{"services/trading/position_guard", "services/trading/order_dispatcher"};
    hooks_.strike({"kill_actor", fmt::format("all:/{}", actors.at(chance_.next() % actors.size()))});
    pass(5s);
    expect_size(lots(2), lots(*has_bought ? 3 : 2));
  }

  /// Three exits of 2 lots each leave at once, beside another key's 2 lots.
  void exit_beyond_key() {
    ++found_.teeth["exits_beyond_key"];
    trade("other", 2 * account_lot);
    open_beside_pools();
    with_fault([this] {
      for (int count = 0; count < 3; ++count) {
        auto exit = order_of(holder, -2 * account_lot, 0);
        exit.reduce_only = true;
        send(std::move(exit));
      }
    });
    expect_size(lots(2), lots(5));
  }

  void open_beside_pools() {
    hooks_.set_scene([this] {
      world_.computers().front()->node()->orders().place(plan_.world.nodes.front().connections.front().name,
                                                         order_of({}, account_lot, 0), 2s, [](const auto&) {});
      pass(2s);
    });
    if (!world_.desk().books(account_name(1), std::string{market_.instrument}).size.is_zero())
      blame("opened_beside_pools", "a node's own connection has opened a position that no limit covers");
  }

  /// Its orders do not trade for a while, and a person buys again meanwhile.
  void flatten_account() {
    ++found_.teeth["account_flattened"];
    auto purchase = taking(true, 2 * account_lot);
    hooks_.trade_by_hand(purchase);
    pass(20s);
    offer_at(world_, plan_, fallen_price); // the nodes' mark price stays
    flatten_at(some_host(), true);
    pass(10s);
    const auto before = orders_in_log();
    purchase.ticks_away += 2 * (price_ - fallen_price);
    hooks_.trade_by_hand(purchase);
    pass(20s);
    if (const auto tries = orders_in_log() - before; tries > 12)
      blame("tries_unpaced", fmt::format("a flatten has sent {} orders in 20 s that could not trade", tries));
    with_fault([this] { move_price(price_); });
    expect_size(lots(2), lots(2));
  }

  [[nodiscard]] std::size_t orders_in_log() {
    std::size_t count = 0;
    const auto& state = world_.computers().front()->node()->member()->pools().state;
    for (const auto& [name, row] : state.tables().connections)
      count += state.ledger(name)->book().last_number();
    return count;
  }

  void lose_majority() {
    ++found_.teeth["node_left_alone"];
    const auto value = market_.value_of(lots(3), numeric::whole(price_));
    const risk::loss_limit limit{quotient(value, numeric::whole(100), base::rounding::nearest).rounded(2),
                                 market_.units_per_coin == 0 ? "USD" : "USDT", numeric::whole(1)};
    change(risk::command::set_limits{.scope = risk::key_scope(holder), .loss = limit});
    hooks_.set_scene([this] {
      pass(10s);
      const auto& survivor = some_host();
      for (const auto& host : world_.computers())
        if (host.get() != &survivor)
          hooks_.strike({"kill_node", host->name(), {}, 40s});
      pass(1ms * chance_.between(0, 8'000));
      move_price(fallen_price);
      if (!pass_until(25s, [this] { return account_size().is_zero(); }))
        blame("closed_late", survivor.name() + " is alone, and has not closed a position beyond its loss limit");
    });
    expect_size({}, {});
    const auto& positions = some_host().node()->member()->pools().state.records()->positions();
    if (const auto counted = positions.find(pool_name, holder, market_.instrument).size(); !counted.is_zero())
      blame("closing_uncounted", "the account is flat, and the log counts " + counted.to_string() + " for the key");
  }

  /// The key sells and buys again through the others, so the account holds what the lone node counts.
  void flatten_while_cut_off() {
    ++found_.teeth["node_cut_off"];
    auto& lone = some_host();
    pass(10s);
    hooks_.strike({"net_cut", lone.name(), {}, 90s});
    pass(30s);
    for (const auto planned : {-3 * account_lot, 3 * account_lot})
      hooks_.set_scene([&] {
        const auto other =
            std::ranges::find_if(world_.computers(), [&](const auto& host) { return host.get() != &lone; });
        (*other)->node()->orders().place(std::string{pool_name}, order_of(holder, planned, 0), 3s, [](const auto&) {});
        pass(2s);
      });
    const auto before = account_size();
    flatten_at(lone, false);
    pass(30s);
    if (account_size() != before)
      blame("closed_other_amount", lone.name() + " is cut off, and has closed what the others have traded since");
    pass(30s);
    expect_size({}, before);
  }
};

} // namespace

strategy_findings try_amounts(world& where, const run_plan& plan, const account_hooks& hooks) {
  return amount_trial{where, plan, hooks}.run();
}

} // namespace cafnode::chaos
