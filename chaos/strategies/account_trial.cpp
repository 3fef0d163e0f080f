#include "chaos/strategies/account_trial.hpp"

#include "actors/pool/pool_board.hpp"
#include "actors/risk/account_board.hpp"
#include "actors/risk/profit_rules.hpp"
#include "chaos/plan/chance.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"
#include "chaos/run/node_text.hpp"
#include "chaos/strategies/amount_trial.hpp"
#include "chaos/strategies/protection_trial.hpp"
#include "chaos/strategies/restore_trial.hpp"
#include "chaos/strategies/succession_trial.hpp"
#include "chaos/strategies/takeover_trial.hpp"
#include "sim/dialects/deribit/instruments.hpp"
#include "trading/strategy_service.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

namespace {

using namespace std::chrono_literals;
using base::numeric;

constexpr auto found_within = 4min;              // two comparisons of positions, and the search of the trades
constexpr auto limit_acts_within = 3s;           // the exchanges send a mark price each second
constexpr auto limit_acts_unpriced_within = 22s; // a price counts as fresh for 5 s, and may then be missing for 15 s

constexpr auto expires_at = 70s; // after the world's beginning

bool has_event(const run_plan& plan, account_event event) {
  return std::ranges::count(plan.account->events, event) != 0;
}

/// Empty: no instrument ends in this run.
std::string dated_future(const run_plan& plan) {
  if (!has_event(plan, account_event::expiry) && !has_event(plan, account_event::delisting))
    return {};
  const auto listed = sim::default_instruments(world::beginning, numeric::whole(account_opening_price));
  return std::ranges::find(listed, "month", &sim::instrument::period)->name;
}

/// Each booking is rounded to eight places.
bool is_about(risk::figure counted, numeric right) {
  return counted && (*counted - right).magnitude() <= numeric::scaled(3, 7);
}

std::string figure_text(risk::figure counted) {
  return counted ? counted->to_string() : "nothing";
}

class account_trial : account_driver {
public:
  account_trial(world& where, const run_plan& plan, const account_hooks& hooks)
      : account_driver{where, plan, hooks}, has_others_{plan.account->has_earlier_holding} {
    future_ = dated_future(plan);
  }

  strategy_findings run() {
    found_.teeth["earlier_holding"] += has_others_ ? 1 : 0;
    for (const auto* key : {"first", "second", "limited"})
      change(risk::command::create_key{{.name = key, .lease_ms = 0}});
    trade("first", 3 * account_lot);
    trade("second", chance_.chance(1, 3) ? -account_lot : 2 * account_lot);
    if (books().currency.empty())
      blame("never_healthy", "the first orders have not traded");
    if (!future_.empty()) {
      place(
          "first", 2 * account_lot, 0, [](const auto&) {}, future_);
      place(
          "second", chance_.chance(1, 2) ? account_lot : -account_lot, 0, [](const auto&) {}, future_);
      pass(2s);
    }
    for (const auto event : plan_.account->events)
      if (found_.violations.empty()) {
        play(event);
        if (event != account_event::bookings)
          check_at_rest();
      }
    return std::move(found_);
  }

private:
  // -- events ---------------------------------------------------------------------------------------------------------

  void play(account_event event) {
    switch (event) {
    case account_event::midnight:
      return cross_midnight();
    case account_event::expiry:
    case account_event::delisting:
      return end_future(event == account_event::expiry);
    case account_event::key_trades:
      move_price(account_opening_price + chance_.between(-250, 250));
      return with_fault([this] {
        place(chance_.chance(1, 2) ? "first" : "second", chance_.chance(1, 2) ? account_lot : -2 * account_lot, 0,
              [](const auto&) {});
      });
    case account_event::person_trades:
      has_others_ = true;
      ++found_.teeth["traded_by_hand"];
      return with_fault(
          [this] { hooks_.trade_by_hand(taking(chance_.chance(1, 3), account_lot * chance_.between(1, 4))); });
    case account_event::liquidation:
      ++found_.teeth["account_liquidated"];
      move_price(account_opening_price + chance_.between(-250, 250));
      return with_fault([this] { hooks_.strike({"exchange_liquidate", {}, {{"how", "full"}}}); });
    case account_event::loss:
    case account_event::loss_without_prices:
      return lose(event == account_event::loss);
    case account_event::wrong_clock:
      return set_clocks_wrong();
    case account_event::bookings:
      return book_money();
    }
  }

  /// The price has not moved on the old day, so all of its fall belongs to the new one, whenever the nodes hear of it.
  void cross_midnight() {
    const auto left = 24h - plan_.world.time_of_day - 1us * world_.age_us();
    if (left < 2s)
      return;
    ++found_.teeth["midnight_crossed"];
    net_at_midnight_ = books().net;
    pass(left - 1ms * chance_.between(0, 1'500));
    with_fault([] {});
    pass(2s);
    move_price(account_opening_price - 250);
  }

  /// It is delivered at a price that no node has heard.
  void end_future(bool is_announced) {
    const auto price = account_opening_price + chance_.between(-500, 500);
    const auto left = is_announced ? expires_at - 1us * world_.age_us() : 0us;
    if (is_announced && left < 2s)
      return blame("I3_no_rest", "the nodes have not come to rest before the expiry");
    ++found_.teeth[is_announced ? "future_expired" : "future_delisted"];
    const auto lead = is_announced ? 1ms * chance_.between(1, 1'500) : 0ms;
    pass(left - lead);
    with_fault([&] {
      hooks_.note(fmt::format("DELIVERY of {} at {}", future_, price));
      offer_at(world_, plan_, price, future_);
      if (!is_announced)
        world_.desk().set_expiry(future_, 0s);
    });
    pass(2s);
    const auto ended = world::beginning.wall + plan_.world.time_of_day + 1us * world_.age_us();
    delivery_ = {future_, books_of(future_).mark, base::to_unix_ms(ended)};
  }

  /// Nodes may also start with the wrong clock, and a key trades meanwhile.
  void set_clocks_wrong() {
    auto chance = stream(plan_.seed, "wrong clock");
    const std::chrono::days error{chance.between(1, 60) * (chance.chance(1, 2) ? 1 : -1)};
    const bool hits_all = chance.chance(1, 2);
    const auto chosen = chance.next() % world_.computers().size();
    std::vector<computer*> wrong;
    for (std::size_t place = 0; place < world_.computers().size(); ++place)
      if (hits_all || place == chosen)
        wrong.push_back(&*world_.computers()[place]);
    ++found_.teeth[error.count() > 0 ? "clock_days_ahead" : "clock_days_behind"];
    found_.teeth["all_clocks_wrong"] += hits_all ? 1 : 0;
    for (auto* host : wrong) {
      hooks_.note(fmt::format("CLOCK of {} is {} days ahead", host->name(), error.count()));
      host->clock().step(error);
    }
    pass(3s);
    check_days();
    with_fault([&] { trade("first", account_lot); });
    if (found_.violations.empty())
      check_at_rest();
    check_clock_alerts(wrong);
    check_days();
    for (auto* host : wrong)
      host->clock().step(-error);
    check_clock_alerts({});
  }

  /// Two payments have one time, and the second is listed late. A third has a word that no node knows.
  void book_money() {
    const auto at_ms = base::to_unix_ms(world::beginning.wall + plan_.world.time_of_day + 1us * world_.age_us());
    const auto list = [&](const std::string& id, const std::string& unknown_word) {
      const auto amount = -numeric::scaled(1, 5);
      bookings_.push_back({id, std::string{market_.instrument}, books().currency, amount, at_ms, true, unknown_word});
      booked_ += amount;
    };
    for (const auto* id : {"fee", "late fee"})
      if (found_.violations.empty() && !has_others_) {
        with_fault([&] { list(id, {}); });
        check_at_rest();
      }
    with_fault([&] { list("unknown", "TOMORROW"); });
    ++found_.teeth["unknown_word_booked"];
    const auto knows_no_profit = [](const auto& host) {
      return host->node() != nullptr && std::ranges::any_of(host->node()->strategies().board()->accounts().view().pools,
                                                            [](const auto& pool) { return !pool.profit.day; });
    };
    pass(8s);
    if (found_.violations.empty() &&
        !pass_until(
            found_within, [&] { return is_back() && std::ranges::all_of(world_.computers(), knows_no_profit); }, 1s))
      blame("booking_unmarked", "the exchange has booked an unknown word, and a node still states a profit");
  }

  /// The limit is 1 % of the position, and the price falls by 5 %.
  void lose(bool has_prices) {
    move_price(price_); // the other traders may have emptied the book
    const auto held_before = books().size;
    trade("limited", account_lot);
    if (books().size == held_before)
      return blame("never_healthy", "the key with the loss limit has not traded");
    const auto value = market_.value_of(market_.amount_of(numeric::whole(account_lot)), numeric::whole(price_));
    const auto parts = market_.units_per_coin == 0 ? 100 * price_ : 100;
    const risk::loss_limit limit{quotient(value, numeric::whole(parts), base::rounding::nearest).rounded(8),
                                 books().currency};
    change(risk::command::set_limits{.scope = risk::key_scope("limited"), .loss = limit});
    pass(2s);
    const auto sent = std::make_shared<std::size_t>(0);
    const auto probe = [&] {
      place("limited", account_lot / 10, price_ - 900, [sent](const auto& said) { *sent += said.is_done() ? 1U : 0U; });
    };
    probe();
    pass(3s);
    found_.teeth[has_prices ? "loss_with_prices" : "loss_without_prices"] += std::exchange(*sent, 0);
    has_prices_ = has_prices;
    move_price(account_opening_price - 3'000);
    pass(has_prices ? limit_acts_within : limit_acts_unpriced_within);
    with_fault(probe);
    for (const auto end = world_.time().now() + 12s; world_.time().now() < end; pass(250ms))
      probe();
    pass(3s);
    has_prices_ = true;
    if (*sent != 0)
      blame("risk_beyond_loss", fmt::format("{} buys were placed beyond the loss limit, {} prices", *sent,
                                            has_prices ? "with" : "without"));
  }

  // -- rules ----------------------------------------------------------------------------------------------------------

  [[nodiscard]] exchange_desk::books_row books_of(const std::string& instrument) {
    return world_.desk().books(account_name(0), instrument);
  }

  /// Both instruments have the same units.
  [[nodiscard]] exchange_desk::books_row books() {
    auto sum = books_of(std::string{market_.instrument});
    const auto of_future = future_.empty() ? exchange_desk::books_row{} : books_of(future_);
    sum.size += of_future.size;
    sum.net += of_future.net + booked_;
    return sum;
  }

  [[nodiscard]] std::optional<violation> compare(computer& host, const exchange_desk::books_row& right) const {
    const auto view = host.node()->strategies().board()->accounts().view({.currency = right.currency});
    numeric size;
    std::string rows;
    const auto add = [&](std::string_view holder, const std::string& instrument, numeric row) {
      size += row;
      rows += fmt::format("; {} {} {}", holder, row.to_string(), instrument);
    };
    for (const auto& pool : view.pools)
      for (const auto& position : pool.positions)
        add(position.pool, position.instrument, position.size);
    for (const auto& account : view.accounts)
      for (const auto& [instrument, outside] : account.outside)
        add("outside", instrument, outside);
    if (size != right.size)
      return broken("rows_wrong", fmt::format("the account holds {}, and the rows of {} add up to {}{}",
                                              right.size.to_string(), host.name(), size.to_string(), rows));
    if (has_others_)
      return std::nullopt;
    numeric of_keys;
    for (const auto& key : view.keys)
      of_keys += key.profit.net.value_or(numeric{});
    if (!is_about(view.profit.net, right.net) || !is_about(of_keys, right.net))
      return broken("profit_wrong",
                    fmt::format("the account has made {}; {} counts {}, and {} for its keys", right.net.to_string(),
                                host.name(), figure_text(view.profit.net), of_keys.to_string()));
    if (net_at_midnight_ && !is_about(view.profit.day, right.net - *net_at_midnight_))
      return broken("day_wrong", fmt::format("the account has made {} since midnight, and {} counts {}",
                                             (right.net - *net_at_midnight_).to_string(), host.name(),
                                             figure_text(view.profit.day)));
    return std::nullopt;
  }

  void check_days() {
    const auto now_ms = base::to_unix_ms(world::beginning.wall + plan_.world.time_of_day + 1us * world_.age_us());
    for (const auto& host : world_.computers()) {
      if (host->node() == nullptr || !found_.violations.empty())
        continue;
      const auto day = host->node()->strategies().board()->accounts().view().day_start_ms / risk::day_ms;
      if (day != now_ms / risk::day_ms)
        blame("day_by_wrong_clock",
              fmt::format("it is day {}, and {} trades on day {}", now_ms / risk::day_ms, host->name(), day));
    }
  }

  void check_clock_alerts(const std::vector<computer*>& wrong) {
    const auto is_right = [&wrong](const auto& host) {
      const auto is_of_clock = [](const std::string& alert) { return alert.starts_with("the clock of"); };
      return host->node() != nullptr && std::ranges::any_of(host->node()->strategies().board()->alerts(),
                                                            is_of_clock) == (std::ranges::count(wrong, &*host) != 0);
    };
    if (found_.violations.empty() &&
        !pass_until(15s, [&] { return std::ranges::all_of(world_.computers(), is_right); }))
      blame("wrong_clock_untold", fmt::format("{} clocks are wrong, and the nodes' alerts differ", wrong.size()));
  }

  void check_at_rest() {
    std::optional<violation> wrong;
    const auto is_right = [&] {
      wrong = broken("I3_no_rest", "connections are away, or orders in doubt");
      if (!is_back())
        return false;
      const auto right = books();
      return std::ranges::none_of(world_.computers(),
                                  [&](const auto& host) { return (wrong = compare(*host, right)).has_value(); });
    };
    pass(2s);
    if (!pass_until(plan_.mutant.empty() ? found_within : 1min, is_right, 1s) && wrong)
      found_.violations.push_back(*wrong);
    found_.teeth["profit_compared"] += has_others_ ? 0 : 1;
  }

  bool has_others_;
  numeric booked_; // the simulator's books lack it
  std::optional<numeric> net_at_midnight_;
};

} // namespace

void open_account(world& where, const run_plan& plan, const account_hooks& hooks) {
  where.desk().stop_funding(std::string{market_of(plan.world).instrument});
  offer_at(where, plan, account_opening_price);
  if (const auto future = dated_future(plan); !future.empty()) {
    if (has_event(plan, account_event::expiry))
      where.desk().set_expiry(future, expires_at - 1us * where.age_us());
    offer_at(where, plan, account_opening_price, future);
  }
  if (plan.account->has_earlier_holding)
    hooks.trade_by_hand(taking(plan.seed % 3 != 0, 2 * account_lot));
}

strategy_findings try_account(world& where, const run_plan& plan, const account_hooks& hooks) {
  if (plan.account->tries_restore)
    return try_restore(where, plan, hooks);
  if (plan.account->tries_amounts)
    return try_amounts(where, plan, hooks);
  if (plan.account->tries_succession)
    return try_succession(where, plan, hooks);
  if (plan.account->tries_takeover)
    return try_takeover(where, plan, hooks);
  return plan.account->tries_protection ? try_protection(where, plan, hooks) : account_trial{where, plan, hooks}.run();
}

} // namespace cafnode::chaos
