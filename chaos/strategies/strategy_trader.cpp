#include "chaos/strategies/strategy_trader.hpp"

#include "actors/pool/pool_board.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"
#include "chaos/run/node_text.hpp"
#include "chaos/run/prices.hpp"
#include "chaos/strategies/client_events.hpp"

#include <fmt/format.h>

#include <set>

namespace cafnode::chaos {

namespace {

constexpr std::size_t burst_size = 5;

/// In ticks, by price_range. Users' prices stay clear of each of these for hundreds of orders.
constexpr std::array<std::int64_t, 3> first_distances{3'000, 6'000, -1'200};

} // namespace

void strategy_trader::act(const strategy_step& step, strategy_trader& partner) {
  if (step.act == strategy_act::hang && session_.client() != nullptr) {
    session_.hang(step.lasts);
    world_.time().agenda().at(world_.time().now() + step.lasts, [this, stale = step]() mutable {
      for (const auto each : {strategy_act::place, strategy_act::edit}) {
        stale.act = each;
        act(stale, *this);
      }
    });
  } else if (step.act == strategy_act::die) {
    session_.die();
  } else if (step.act == strategy_act::leave) {
    session_.leave();
  } else if (step.act == strategy_act::start) {
    session_.start();
  } else if (step.act == strategy_act::fill) {
    auto exchange = world_.desk();
    if (const auto open = exchange.open_orders(account_name(0)); !open.empty())
      static_cast<void>(exchange.fill(open[step.pick % open.size()].name(), step.amount.to_string()));
  } else if (step.act >= strategy_act::move) {
    if (auto* client = session_.client())
      disturb(step, *client);
  } else if (session_.may_trade()) {
    trade(step, partner.may_trade() ? partner : *this);
  }
}

/// A cut or a stall comes with an order, so that it finds a request or its response on the way.
void strategy_trader::disturb(const strategy_step& step, gateway_client& client) {
  constexpr std::array cut_delays_us{50, 500, 5'000, 50'000};
  if (step.act == strategy_act::move)
    return client.move();
  if (client.socket() == nullptr || !may_trade())
    return;
  const auto socket = client.socket()->shared_from_this();
  const auto now = world_.time().now();
  if (step.act == strategy_act::cut) {
    const std::chrono::microseconds delay{cut_delays_us.at(step.pick % cut_delays_us.size())};
    ++history_.teeth["socket_cut"];
    session_.say(fmt::format("FAULT its socket is cut in {} us", delay.count()));
    world_.time().agenda().at(now + delay, [socket] { socket->cut(); });
  } else {
    constexpr std::array directions{"both ways", "to the node", "to the client"};
    const auto direction = step.pick % directions.size();
    ++history_.teeth["socket_stalled"];
    session_.say(fmt::format("FAULT its socket stalls {} for {} ms", directions.at(direction), step.lasts.count()));
    if (direction != 2)
      socket->stall_to_node(now + step.lasts);
    if (direction != 1)
      socket->stall_to_client(now + step.lasts);
  }
  place(step);
}

void strategy_trader::trade(const strategy_step& step, strategy_trader& partner) {
  if (step.act == strategy_act::place) {
    place(step);
  } else if (step.act == strategy_act::race) {
    place(step);
    partner.place(step);
  } else if (step.act == strategy_act::twin) {
    auto& client = *session_.client();
    if (client.socket() != nullptr) // so that it arrives about when its repetition does
      client.socket()->stall_to_node(world_.time().now() + std::chrono::milliseconds{step.pick * step.pick / 8});
    place(step);
    client.move();
  } else if (step.act == strategy_act::burst) {
    auto small = step;
    small.amount = market_of(world_.plan()).amount_of(base::numeric::whole(10));
    for (std::size_t each = 0; each < burst_size; ++each)
      (each % 2 == 0 ? *this : partner).place(small);
  } else if (step.act == strategy_act::withdraw || step.act == strategy_act::overtake) {
    cross(step, partner);
  } else if (auto& resting = (step.is_of_partner ? partner : *this).resting_;
             step.act <= strategy_act::cancel && !resting.empty()) {
    change(step, resting);
  }
}

/// An order and its cancel are under way together.
void strategy_trader::cross(const strategy_step& step, strategy_trader& partner) {
  const auto order = new_order(step);
  const auto cancel = [order](strategy_trader& by) {
    ++by.history_.orders[order].changes;
    by.send({strategy_act::cancel, order}, "order.cancel", {});
  };
  const bool is_cancel_first = step.act == strategy_act::overtake;
  if (is_cancel_first)
    cancel(partner);
  else
    place(step, order);
  world_.time().agenda().at(world_.time().now() + step.lasts, [this, step, order, cancel, is_cancel_first] {
    if (!may_trade())
      return;
    if (is_cancel_first)
      place(step, order);
    else
      cancel(*this);
  });
}

std::size_t strategy_trader::new_order(const strategy_step& step) {
  const auto order = history_.orders.size();
  history_.orders.push_back(
      {fmt::format("s{}", order), session_.key(), session_.lease(), step.buys, step.is_reduce_only});
  first_leases_[order] = session_.lease();
  return order;
}

void strategy_trader::place(const strategy_step& step, std::size_t order) {
  const auto id = history_.orders[order].id;
  const request what{strategy_act::place, order, step.amount, new_price(order, step.range),
                     step.range == price_range::taking};
  boost::json::object params{{"instrument", market_of(world_.plan()).instrument},
                             {"side", step.buys ? "buy" : "sell"},
                             {"amount", what.amount.to_string()},
                             {"price", what.price.to_string()},
                             {"tif", what.is_immediate ? "ioc" : "gtc"},
                             {"reduce_only", step.is_reduce_only},
                             {"label", "label of " + id}};
  if (order % 4 < session_.traits().marks_first)
    params["first"] = true;
  send(what, "order.place", std::move(params));
}

void strategy_trader::change(const strategy_step& step, std::vector<request>& resting) {
  constexpr std::size_t recent = 4;
  const auto which = resting.end() - 1 - static_cast<std::ptrdiff_t>(step.pick % std::min(recent, resting.size()));
  request what{step.act, which->order, step.amount};
  ++history_.orders[what.order].changes;
  if (step.act == strategy_act::cancel) {
    resting.erase(which);
    return send(what, "order.cancel", {});
  }
  what.price = new_price(what.order, step.range == price_range::taking ? price_range::resting : step.range);
  history_.requests[what.price].edited_amount = what.amount;
  send(what, "order.edit", {{"amount", what.amount.to_string()}, {"price", what.price.to_string()}});
}

base::numeric strategy_trader::new_price(std::size_t order, price_range range) {
  const auto price = price_at(history_.orders[order].buys,
                              first_distances.at(static_cast<std::size_t>(range)) + std::ssize(history_.requests));
  history_.requests[price] = {order, world_.age_us()};
  return price;
}

/// A repetition must not undo a later request for the same order.
void strategy_trader::send(const request& what, std::string method, boost::json::object params) {
  params["id"] = history_.orders[what.order].id;
  session_.client()->call({std::move(method), std::move(params),
                           [this, what](const call_outcome& said) { on_outcome(what, said); },
                           [this, order = what.order, then = history_.orders[what.order].changes] {
                             return history_.orders[order].changes == then;
                           }});
}

void strategy_trader::on_outcome(const request& what, const call_outcome& said) {
  constexpr std::array outcomes{"done", "refused", "unknown"};
  const bool is_place = what.act == strategy_act::place;
  const auto& order = history_.orders[what.order];
  session_.say(fmt::format("{} {} ({} {} at {}, lease {}): {}{}: {}",
                           is_place               ? "place"
                           : what.price.is_zero() ? "cancel"
                                                  : "edit",
                           order.id, order.buys ? "buy" : "sell", what.amount.to_string(), what.price.to_string(),
                           order.lease, outcomes.at(static_cast<std::size_t>(said.what)),
                           said.may_be_done ? " after a try without an outcome" : "", said.text));
  session_.on_result(said.result);
  note_promise(what, said);
  if (said.what == call_outcome::kind::refused)
    count_refusal(what, said);
  else if (is_place && !what.is_immediate && order.changes == 0)
    resting_.push_back(what);
}

void strategy_trader::note_promise(const request& what, const call_outcome& said) {
  const bool is_done = said.what == call_outcome::kind::done;
  history_.teeth["edit_in_doubt"] += said.text.find(session::unknown_edit_text) != std::string::npos ? 1 : 0;
  history_.teeth["refused_for_reserve"] += said.text.find("of that is reserved") != std::string::npos ? 1 : 0;
  if (what.act == strategy_act::edit && is_done)
    history_.requests[what.price].done_us = world_.age_us();
  if (what.act != strategy_act::cancel)
    return;
  auto& order = history_.orders[what.order];
  order.is_cancel_taken |= is_done;
  const bool is_over = is_done && (said.result.at("order").is_null() || order_in(said.result).view.is_over());
  if (is_over || (said.what == call_outcome::kind::refused && said.reason == "not_found"))
    order.gone_us = std::min(order.gone_us, world_.age_us());
}

void strategy_trader::count_refusal(const request& what, const call_outcome& said) {
  using enum session::refusal_reason;
  constexpr std::array risk_reasons{not_permitted, halted,         lease_ended, limit_amount, limit_value,
                                    limit_collar,  limit_position, limit_rate,  stale_mark,   no_instrument_data};
  const auto reason = std::ranges::find(risk_reasons, said.reason, [](auto each) { return to_string(each); });
  if (reason == risk_reasons.end() || what.act == strategy_act::cancel)
    return;
  ++history_.teeth[to_string(*reason)];
  history_.teeth["edit_refused"] += what.act == strategy_act::edit ? 1 : 0;
  history_.requests[what.price].reason = said.reason;
  history_.requests[what.price].refused_amount = what.act == strategy_act::place ? what.amount : base::numeric{};
  history_.requests[what.price].is_refused = !said.may_be_done;
  const auto number = said.may_be_done ? first_leases_.at(what.order) : history_.orders[what.order].lease;
  if (const auto lease = history_.leases.find(number); *reason == lease_ended && lease != history_.leases.end())
    lease->second.ended_us = std::min(lease->second.ended_us, world_.age_us());
}

void strategy_trader::note_rejections() {
  std::set<std::string_view> rejected;
  for (const auto& reading : history_.readings)
    for (const auto& each : reading.events)
      if (const auto& view = each.what->order;
          view.status == orders::order_status::rejected && view.reason == "lease_ended")
        rejected.insert(view.id);
  for (const auto& [order, lease] : first_leases_)
    if (rejected.contains(history_.orders[order].id))
      history_.orders[order].lease = lease;
}

} // namespace cafnode::chaos
