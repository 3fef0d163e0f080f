#include "chaos/strategies/account_driver.hpp"

#include "chaos/plan/chance.hpp"
#include "chaos/run/node_text.hpp"
#include "trading/strategy_service.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

using namespace std::chrono_literals;

void offer_at(world& where, const run_plan& plan, std::int64_t price, const std::string& other_instrument) {
  const auto& market = market_of(plan.world);
  where.desk().set_price(other_instrument.empty() ? std::string{market.instrument} : other_instrument,
                         std::to_string(price), market.amount_of(base::numeric::whole(100'000)).to_string());
}

other_operation taking(bool buys, std::int64_t planned) {
  constexpr std::int64_t taking_ticks = -1'200;
  return {{}, user_act::place, 0, 0, buys, taking_ticks, base::numeric::whole(planned), {}};
}

account_driver::account_driver(world& where, const run_plan& plan, const account_hooks& hooks)
    : world_{where},
      plan_{plan},
      hooks_{hooks},
      market_{market_of(plan.world)},
      chance_{stream(plan.seed, "account")} {}

base::numeric account_driver::lots(std::int64_t count) const {
  return market_.amount_of(base::numeric::whole(count * account_lot));
}

base::numeric account_driver::account_size() {
  return world_.desk().books(account_name(0), std::string{market_.instrument}).size;
}

void account_driver::pass(base::duration span) {
  for (const auto end = world_.time().now() + span; world_.time().now() < end;) {
    for (const auto& host : world_.computers())
      if (has_prices_ && host->node() != nullptr && !host->is_frozen(world_.time().now()))
        stand_in_for_gateway(*host);
    world_.time().pass(std::min<base::duration>(tick, end - world_.time().now()));
  }
}

bool account_driver::pass_until(base::duration most, const std::function<bool()>& holds, base::duration step) {
  for (const auto end = world_.time().now() + most; !holds(); pass(step))
    if (world_.time().now() >= end)
      return false;
  return true;
}

/// Simulated nodes have no gateway, which would read the prices, the deliveries, the bookings and the
/// positions.
void account_driver::stand_in_for_gateway(computer& host) {
  const auto now = host.node()->world().home().timers().now();
  auto& marks = host.node()->strategies().board()->marks();
  for (const auto& instrument : marks.wanted(now.steady))
    if (instrument.second != future_)
      marks.set(instrument, base::numeric::whole(price_), now.steady);
    else if (delivery_.instrument.empty())
      marks.set(instrument, base::numeric::whole(account_opening_price), now.steady);
  auto& accounts = host.node()->strategies().board()->accounts();
  for (const auto& read : accounts.take_due(now.steady))
    if (!read.delivered_in.empty() && !delivery_.instrument.empty()) {
      accounts.add_delivery(read.account, delivery_);
    } else if (read.is_hurried) {
      venues::position_report position;
      position.instrument = market_.instrument;
      position.size = world_.desk().books(account_name(0), position.instrument).size;
      accounts.set_positions(read.account, {position}, now.steady);
    } else if (read.since_ms && read.delivered_in.empty() && !bookings_.empty()) {
      accounts.add_funding(read.account, {bookings_, bookings_.back().at_ms, false});
    }
}

void account_driver::move_price(std::int64_t to) {
  hooks_.note(fmt::format("PRICE {}", to));
  offer_at(world_, plan_, price_ = to);
}

computer& account_driver::some_host() {
  return *world_.computers()[chance_.next() % world_.computers().size()];
}

void account_driver::change(const risk::command::any& what) {
  const auto is_done = std::make_shared<bool>(false);
  some_host().node()->strategies().change(what, 3s, [is_done](const auto& said) { *is_done = said.is_done(); });
  if (!pass_until(4s, [&is_done] { return *is_done; }))
    blame("never_healthy", "the rules cannot be changed");
}

session::place_order account_driver::order_of(const std::string& key, std::int64_t planned, std::int64_t price) {
  session::place_order order;
  order.id = orders::keyed_id(fmt::format("order-{}", ++orders_), key);
  order.instrument = market_.instrument;
  order.side = planned > 0 ? venues::side::buy : venues::side::sell;
  order.kind = price == 0 ? venues::order_kind::market : venues::order_kind::limit;
  order.amount = market_.amount_of(base::numeric::whole(std::abs(planned)));
  order.price = base::numeric::whole(price);
  order.origin.key = key;
  return order;
}

void account_driver::place(const std::string& key, std::int64_t planned, std::int64_t price, session::on_outcome finish,
                           const std::string& other_instrument) {
  auto order = order_of(key, planned, price);
  if (!other_instrument.empty())
    order.instrument = other_instrument;
  if (auto* node = some_host().node())
    node->orders().place(std::string{pool_name}, std::move(order), 2s, std::move(finish));
}

void account_driver::trade(const std::string& key, std::int64_t planned) {
  hooks_.note(fmt::format("TRADE {} for {}", planned, key));
  hooks_.set_scene([&] {
    place(key, planned, 0, [](const auto&) {});
    pass(2s);
  });
}

void account_driver::with_fault(const std::function<void()>& event) {
  const bool hits_all = chance_.chance(1, 4);
  const auto lasts = 1ms * chance_.between(200, 6'000);
  const bool is_first = chance_.chance(1, 2);
  const auto apart = 1us * chance_.between(0, std::int64_t{1'000} << chance_.between(0, 10));
  const auto strike = [&] {
    found_.teeth["all_nodes_down"] += hits_all ? 1 : 0;
    for (const auto& host : world_.computers())
      if (hits_all)
        hooks_.strike({"kill_node", host->name(), {}, lasts});
    if (!hits_all)
      hooks_.strike({chance_.chance(3, 4) ? "kill_node" : "freeze_node", some_host().name(), {}, lasts});
    begin_storm();
  };
  is_first ? strike() : event();
  pass(apart);
  is_first ? event() : strike();
}

void account_driver::begin_storm() {
  if (storms_ == plan_.account->storms.size())
    return;
  for (const auto& fault : plan_.account->storms[storms_++]) {
    storm_ends_at_ = std::max(storm_ends_at_, world_.time().now() + fault.lasts);
    hooks_.strike(fault);
  }
}

bool account_driver::is_back() {
  const auto now = world_.time().now();
  const auto runs = [now](const auto& host) { return host->node() != nullptr && !host->is_frozen(now); };
  return now >= storm_ends_at_ && std::ranges::all_of(world_.computers(), runs) && hooks_.is_settled();
}

violation account_driver::broken(std::string rule, std::string why) const {
  return {std::move(rule), {}, world_.age_us(), std::move(why), {}};
}

void account_driver::blame(std::string rule, std::string why) {
  found_.violations.push_back(broken(std::move(rule), std::move(why)));
}

} // namespace cafnode::chaos
