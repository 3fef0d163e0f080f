#include "chaos/strategies/stop_load.hpp"

#include "actors/pool/pool_board.hpp"
#include "actors/risk/risk_board.hpp"
#include "actors/venues/registry.hpp"
#include "trading/order_service.hpp"
#include "trading/strategy_service.hpp"

#include <boost/json/serialize.hpp>
#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

using namespace std::chrono_literals;

namespace {

constexpr const char* guarded_key = "guarded";
constexpr const char* flattened_key = "flattened";
constexpr std::int64_t flattened_amount = 200; // as plans count
constexpr std::int64_t entry_price = 60'000;
constexpr std::int64_t allowed_fall = 120; // of the price: what the loss limit is worth
constexpr std::int64_t costs_max = 90;     // fees and spreads of an entry and an exit, as a fall of the price
constexpr auto stop_tick = 20ms;
constexpr std::chrono::milliseconds guarded_lease = 1s;

risk::command::any flatten_command(world& where) {
  const auto now_ms = base::to_unix_ms(world::beginning.wall) + where.age_us() / 1000;
  return risk::command::flatten{risk::key_scope(flattened_key), base::numeric::whole(2), "drill", now_ms};
}

/// What a node sends that has not yet read that another node has taken its flatten over.
void close_unaware(computer& at, const simulated_market& market, std::uint64_t number) {
  session::place_order order;
  order.id = orders::keyed_id(fmt::format("flatten-late-{}", number), flattened_key);
  order.instrument = market.instrument;
  order.side = venues::side::sell;
  order.kind = venues::order_kind::market;
  order.amount = market.amount_of(base::numeric::whole(flattened_amount));
  order.reduce_only = true;
  order.origin.key = flattened_key;
  order.purpose = orders::purpose::flatten;
  if (at.node() != nullptr)
    at.node()->orders().place(std::string{pool_name}, std::move(order), 3s, [](const auto&) {});
}

risk::command::any loss_command(const simulated_market& market, bool flattens) {
  const auto value =
      market.value_of(market.amount_of(base::numeric::whole(flattened_amount)), base::numeric::whole(entry_price));
  risk::loss_limit limit{base::numeric::from_units(value.units() / (entry_price / allowed_fall)),
                         market.units_per_coin == 0 ? "USD" : "USDT"};
  if (flattens)
    limit.flatten_slippage = base::numeric::whole(2);
  return risk::command::set_limits{.scope = risk::key_scope(flattened_key), .loss = limit};
}

bool is_loss_reached(computer& at) {
  const auto& rules = at.node()->member()->pools().tables().rules;
  const auto scope = risk::key_scope(flattened_key);
  const auto found = rules.limits().find(scope);
  return found != rules.limits().end() && found->second.is_loss_reached && rules.halts().contains(scope);
}

void supply_mark(computer& at, base::numeric mark) {
  const auto now = at.node()->world().home().timers().now().steady;
  auto& marks = at.node()->strategies().board()->marks();
  for (const auto& each : marks.wanted(now))
    marks.set(each, mark, now);
}

bool has_no_effect(const call_outcome& said) {
  return said.what == call_outcome::kind::refused && !said.may_be_done;
}

} // namespace

stop_load::stop_load(world& where, const run_plan& plan, std::function<void(std::string)> note)
    : world_{where}, plan_{plan}, note_{std::move(note)}, instrument_{market_of(plan.world).instrument} {
  const auto& venue = *venues::find_venue(conf::word_of(plan.world.venue));
  overdue_us_ = venue.orders.fences_stops ? 0 : venue.proof.unfenced_ms * 1000;
  history_.proof_us = where.limits().absence_margin_us + overdue_us_;
  history_.outlives_disconnect = plan.world.venue == conf::venue::deribit || plan.world.venue == conf::venue::okx;
}

void stop_load::tick() {
  if (client_)
    client_->tick();
  if (ticks_++ % 5 == 0)
    for (const auto& each : world_.computers())
      if (each->node() != nullptr) {
        supply_mark(*each, base::numeric::whole(price_));
        history_.was_loss_reached |= is_loss_reached(*each);
        history_.flattened_lowest = std::min(history_.flattened_lowest, position_of(flattened_key, *each));
      }
  world_.time().agenda().at(world_.time().now() + stop_tick, [this] { tick(); });
}

base::numeric stop_load::position_of(const std::string& key, computer& at) const {
  const auto& picture = at.node()->member()->pools();
  base::numeric sum;
  for (const auto& [name, row] : picture.tables().connections)
    sum += picture.state.ledger(name)->book().sums().of(key, instrument_);
  return sum;
}

bool stop_load::await(const std::function<bool()>& holds) {
  for (const auto end = world_.time().now() + 1min; !holds() && world_.time().now() < end;)
    world_.time().pass(stop_tick);
  return holds();
}

void stop_load::change(std::size_t node, risk::command::any what) {
  if (auto* running = world_.computers()[node % world_.computers().size()]->node())
    running->strategies().change(std::move(what), 3s, [](const auto&) {});
}

void stop_load::log_in(const std::string& key) {
  const auto seed = plan_.seed + ++logins_;
  client_.emplace(world_,
                  client_login{key, secret_of_key(key), fmt::format("run-{}", logins_),
                               key == guarded_key ? guarded_lease : 0ms,
                               static_cast<std::size_t>(seed % world_.computers().size()), seed, seed % 2 == 0},
                  static_cast<client_listener&>(*this));
}

void stop_load::call(std::string method, boost::json::object params, std::function<void(const call_outcome&)> then) {
  auto asked = method + ' ' + boost::json::serialize(params);
  note_("STRATEGY " + asked);
  auto finish = [this, asked, then = std::move(then)](const call_outcome& said) {
    constexpr std::array words{"done", "refused", "unknown"};
    note_(fmt::format("STRATEGY {}: {} {} {}", asked, words.at(static_cast<std::size_t>(said.what)), said.reason,
                      said.text));
    if (then)
      then(said);
  };
  client_->call({std::move(method), std::move(params), std::move(finish)});
}

bool stop_load::buy(const std::string& key, std::int64_t planned) {
  const auto amount = market_of(plan_.world).amount_of(base::numeric::whole(planned));
  change(0,
         risk::command::create_key{
             {.name = key, .secret = base::secret{secret_of_key(key)}, .lease_ms = key == guarded_key ? 30'000 : 0}});
  await([&] {
    return std::ranges::all_of(world_.computers(), [&key](const auto& each) {
      return each->node()->member()->pools().tables().rules.find_key(key) != nullptr;
    });
  });
  if (!plan_.world.has_makers) // other traders must not take all of it first
    move_price(price_, 1'000'000);
  log_in(key);
  call("order.place", {{"id", "entry"},
                       {"instrument", instrument_},
                       {"side", "buy"},
                       {"type", "market"},
                       {"amount", amount.to_string()}});
  return await([&] { return client_->is_idle() && position_of(key, *world_.computers().front()) == amount; });
}

bool stop_load::begin() {
  for (const auto& each : world_.computers())
    each->serve_strategies();
  move_price(entry_price);
  tick();
  if (!buy(flattened_key, flattened_amount) || !buy(guarded_key, 2'000))
    return false;
  const auto first = std::ranges::min_element(
      plan_.faults, {}, [](const planned_fault& each) { return each.what.type == "others_fill" ? 1h : each.at; });
  history_.faults_from_us = world_.age_us() + (lead + (first != plan_.faults.end() ? first->at : 0us)) / 1us;
  steps_left_ = plan_.stops->size();
  for (const auto& each : *plan_.stops)
    world_.time().agenda().at(world_.time().now() + lead + each.at, [this, &each] {
      --steps_left_;
      take(each);
    });
  return true;
}

void stop_load::move_price(std::int64_t to, std::int64_t offered) {
  price_ = to;
  history_.may_reach_loss |= entry_price - price_ + costs_max > allowed_fall;
  const auto liquidity = market_of(plan_.world).amount_of(base::numeric::whole(offered));
  note_(fmt::format("PRICE {}", price_));
  world_.desk().set_price(instrument_, std::to_string(price_), liquidity.to_string());
}

/// At times the book is too thin for a stop, for a moment.
void stop_load::jump(base::rng& chance) {
  const auto to = std::clamp<std::int64_t>(price_ + chance.between(-130, 130), 59'700, 60'300);
  if (!chance.chance(1, 5))
    return move_price(to);
  move_price(to, 10);
  world_.time().agenda().at(world_.time().now() + 400ms, [this] { move_price(price_); });
}

base::numeric stop_load::trigger_at(bool is_above, base::rng& chance) const {
  return base::numeric::whole(price_ + (is_above ? 1 : -1) * chance.between(20, 200));
}

/// A limit below the trigger trades at once, and one above it may rest.
void stop_load::place(base::rng chance, bool wants_partner, const std::string& partner) {
  const auto which = history_.stops.size();
  const bool is_take_profit = !wants_partner && (!partner.empty() || chance.chance(1, 3));
  const auto amount = market_of(plan_.world).amount_of(base::numeric::whole(30));
  auto& stop =
      history_.stops.emplace_back(asked_stop{fmt::format("s{}", which), chance.chance(3, 4), is_take_profit, amount});
  const auto trigger = stop.triggers.emplace_back(trigger_at(is_take_profit, chance));
  boost::json::object params{{"id", stop.id},
                             {"instrument", instrument_},
                             {"side", "sell"},
                             {"amount", amount.to_string()},
                             {"reduce_only", true},
                             {"protective", stop.is_protective},
                             {"trigger_price", trigger.to_string()},
                             {"trigger", is_take_profit ? "take_profit" : "stop_loss"},
                             {"trigger_by", chance.chance(1, 2) ? "mark" : "last"}};
  if (chance.chance(1, 3))
    params["price"] = (trigger + base::numeric::whole(chance.chance(1, 3) ? -50 : 150)).to_string();
  if (!partner.empty())
    params["pair_with"] = partner;
  call("order.place", std::move(params), [this, which, chance, wants_partner](const call_outcome& said) {
    history_.stops[which].was_refused = has_no_effect(said);
    if (wants_partner && said.what == call_outcome::kind::done)
      place(chance, false, std::string{history_.stops[which].id});
  });
}

void stop_load::edit(std::size_t which, base::numeric trigger) {
  auto& stop = history_.stops[which];
  if (std::exchange(stop.is_being_edited, true))
    return;
  stop.triggers.push_back(trigger);
  call("order.edit", {{"id", stop.id}, {"trigger_price", trigger.to_string()}},
       [this, which, trigger](const call_outcome& said) {
         auto& edited = history_.stops[which];
         edited.is_being_edited = false;
         if (said.what == call_outcome::kind::done)
           edited.triggers = {trigger};
         else if (has_no_effect(said))
           edited.triggers.pop_back();
       });
}

/// The second may come while the first one's order is on its way, at any distance between the nodes.
void stop_load::flatten_twice(std::size_t node, base::rng& chance) {
  const auto soon = [&](std::function<void()> then) {
    const auto apart = 1us * chance.between(0, std::int64_t{1'000} << chance.between(0, 10));
    world_.time().agenda().at(world_.time().now() + apart, std::move(then));
  };
  note_("FLATTEN, at two nodes");
  change(node, flatten_command(world_));
  soon([this, node] { change(node + 1, flatten_command(world_)); });
  if (chance.chance(1, 2))
    soon([this, node, number = steps_left_] {
      close_unaware(*world_.computers()[node], market_of(plan_.world), number);
    });
}

void stop_load::take(const stop_step& step) {
  using enum stop_act;
  base::rng chance{step.seed};
  const auto later = [&](std::function<void()> then) {
    world_.time().agenda().at(world_.time().now() + 1ms * chance.between(100, 2'000), std::move(then));
  };
  const auto node = static_cast<std::size_t>(chance.next() % world_.computers().size());
  const auto which = static_cast<std::size_t>(chance.next() % std::max<std::size_t>(1, history_.stops.size()));
  if (step.act == move_price)
    return jump(chance);
  if (step.act == halt) {
    note_("HALT");
    change(node, risk::command::halt{std::string{risk::all_scope}});
    if (chance.chance(2, 3))
      later([this, node] { change(node, risk::command::resume{std::string{risk::all_scope}}); });
    return;
  }
  if (step.act == limit_loss) {
    note_("LOSS LIMIT");
    has_loss_limit_ = true;
    return change(node, loss_command(market_of(plan_.world), chance.chance(1, 2)));
  }
  if (step.act == flatten)
    return flatten_twice(node, chance);
  if (!client_)
    return;
  if (step.act == strategy_dies) {
    note_("STRATEGY dies");
    client_.reset();
    history_.has_whole_stream = false;
    later([this] { log_in(guarded_key); });
  } else if (step.act == place || step.act == place_pair) {
    this->place(chance, step.act == place_pair, {});
  } else if (step.act == quote) {
    const auto amount = market_of(plan_.world).amount_of(base::numeric::whole(30));
    call("order.place", {{"id", fmt::format("q{}", steps_left_)},
                         {"instrument", instrument_},
                         {"side", "buy"},
                         {"amount", amount.to_string()},
                         {"price", "57000"}});
  } else if (step.act == cancel_all) {
    call("order.cancel_all", {});
  } else if (which < history_.stops.size() && step.act == cancel) {
    auto& stop = history_.stops[which];
    stop.cancel_asked_us = stop.cancel_asked_us.value_or(world_.age_us());
    call("order.cancel", {{"id", stop.id}}, [this, which](const call_outcome& said) {
      history_.stops[which].is_cancel_done |= said.what == call_outcome::kind::done;
    });
  } else if (which < history_.stops.size()) {
    this->edit(which, trigger_at(history_.stops[which].is_take_profit == (step.act == edit), chance));
  }
}

void stop_load::on_event(std::size_t /*node*/, const boost::json::object& params) {
  const auto* fill = params.if_contains("fill");
  if (fill == nullptr)
    return;
  const auto stop =
      std::ranges::find(history_.stops, std::string{params.at("order").at("id").as_string()}, &asked_stop::id);
  if (stop != history_.stops.end())
    stop->fills[std::string{fill->at("trade_id").as_string()}] =
        base::numeric::parse(fill->at("amount").as_string()).value();
}

void stop_load::note_healed() {
  history_.healed_us = world_.age_us();
}

void stop_load::clear_up() {
  if (!plan_.world.has_makers) // other traders have taken what was offered
    move_price(price_);
  // Other orders may stay in doubt under a halt, but a protective stop has to come back.
  if (world_.age_us() > history_.healed_us + stop_gap_after_fault_us + history_.proof_us)
    change(0, risk::command::resume{std::string{risk::all_scope}});
  auto& first = *world_.computers().front();
  const auto held = first.node() != nullptr ? position_of(flattened_key, first) : base::numeric{};
  history_.is_beyond_loss = has_loss_limit_ && entry_price - price_ > allowed_fall &&
                            held == market_of(plan_.world).amount_of(base::numeric::whole(flattened_amount));
  // The operator leaves such a position to the limit, and never asks twice.
  const bool was_asked = first.node() == nullptr || first.node()->member()->pools().tables().rules.flattens().contains(
                                                        risk::key_scope(flattened_key));
  if (!held.is_zero() && !was_asked && (history_.was_loss_reached || !history_.is_beyond_loss))
    change(0, flatten_command(world_));
}

bool stop_load::is_idle() const {
  return steps_left_ == 0 && client_ && client_->is_idle();
}

strategy_findings stop_load::check() {
  auto all = history_;
  all.rest_us = world_.age_us();
  for (const auto& each : world_.computers()) {
    if (each->node() == nullptr)
      continue;
    all.flattened_at_rest = std::max(all.flattened_at_rest, position_of(flattened_key, *each));
    const auto& picture = each->node()->member()->pools();
    for (const auto& [name, row] : picture.tables().connections)
      for (auto& stop : all.stops) {
        const auto& book = picture.state.ledger(name)->book();
        if (const auto one = book.peek(book.number_of_id(orders::keyed_id(stop.id, guarded_key))))
          stop.views.push_back(orders::view_of(*one, book.labels(), name));
      }
  }
  return check_stops(world_.exchange().audit(), all);
}

} // namespace cafnode::chaos
