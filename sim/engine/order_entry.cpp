#include "sim/engine/order_entry.hpp"

#include <algorithm>

namespace cafnode::sim {

order_request terms_of(const order& placed, listing& at) {
  order_request terms;
  terms.at = &at;
  terms.account = placed.account;
  terms.connection = placed.connection;
  terms.direction = placed.direction;
  terms.type = placed.type;
  terms.tif = placed.tif;
  terms.amount = placed.amount;
  terms.price = placed.price;
  terms.trigger_price = placed.trigger_price;
  terms.trigger = placed.trigger;
  terms.label = placed.label;
  terms.post_only = placed.post_only;
  terms.reject_post_only = placed.reject_post_only;
  terms.reduce_only = placed.reduce_only;
  terms.mmp = placed.mmp;
  terms.on_self_match = placed.on_self_match;
  terms.stop_id = placed.stop_id;
  return terms;
}

order_entry::order_entry(const exchange_options& options, const venue_rules& rules, listings& floor,
                         order_store& orders, ledger& accounts, matching& engine, order_recorder& recorder)
    : options_{options},
      rules_{rules},
      floor_{floor},
      orders_{orders},
      accounts_{accounts},
      engine_{engine},
      recorder_{recorder} {}

check_result order_entry::check(order_request& asked, base::moment now) {
  if (asked.type == order_type::market || asked.type == order_type::market_limit)
    asked.price = asked.direction == side::buy ? asked.at->highest_price(options_.price_band_permille)
                                               : asked.at->lowest_price(options_.price_band_permille);
  if (accounts_.of(asked.account) == nullptr)
    return refusal{refusal_kind::too_many_accounts};
  if (auto why = check_reduce_only(asked))
    return why;
  if (auto why = refuse(asked, now))
    return why;
  if (!asked.post_only || is_trigger(asked.type) || rules_.cancels_crossing_post_only)
    return {};
  return slide_post_only(*asked.at, asked.direction, asked.price, asked.reject_post_only);
}

order_result order_entry::place(order_request asked, base::moment now) {
  if (auto why = check(asked, now)) {
    recorder_.on_refusal(asked, *why);
    return base::failure{std::move(*why)};
  }
  const auto before = engine_.user_trades_made(asked.account);
  auto& placed = create(asked, now);
  work(placed, now);
  return order_outcome{&placed, trades_since(before, placed)};
}

order& order_entry::create(const order_request& asked, base::moment now) {
  order created;
  created.key = engine_.next_key();
  created.account = asked.account;
  created.connection = asked.connection;
  created.on = asked.at->number;
  created.direction = asked.direction;
  created.type = asked.type;
  created.tif = asked.tif;
  created.price = asked.price;
  created.amount = asked.amount;
  created.label = asked.label;
  created.post_only = asked.post_only;
  created.reject_post_only = asked.reject_post_only || rules_.cancels_crossing_post_only;
  created.reduce_only = asked.reduce_only;
  created.mmp = asked.mmp;
  created.on_self_match = asked.on_self_match;
  created.trigger_price = asked.trigger_price;
  created.trigger = asked.trigger;
  created.stop_id = asked.stop_id;
  created.created_ms = created.updated_ms = base::to_unix_ms(now.wall);
  created.created_at = now.steady;
  created.id = asked.id;
  if (created.id.empty())
    created.id = is_trigger(asked.type) ? engine_.next_trigger_id(asked.at->what, created)
                                        : engine_.next_order_id(asked.at->what);
  return orders_.add(std::move(created));
}

void order_entry::work(order& placed, base::moment now) {
  auto& at = floor_.at(placed.on);
  if (is_trigger(placed.type)) {
    placed.state = order_state::untriggered;
    engine_.announce(order_event::placed, placed);
    return;
  }
  if (placed.type == order_type::market && at.has_gap && rules_.at_band == band_rule::rests) {
    placed.original_type = "market";
    placed.type = order_type::limit;
  }
  if (!placed.reduce_only)
    engine_.hold_margin(placed, accounts_.margin_for(*accounts_.of(placed.account), placed.on, placed.direction,
                                                     placed.left(), placed.price));

  engine_.announce(order_event::placed, placed);
  if (rules_.cancels_crossing_post_only && placed.post_only &&
      at.book.first_against(placed.direction, placed.price) != nullptr)
    return engine_.cancel(placed, cancel_reason::post_only, now, false);
  const bool kill = placed.tif == time_in_force::fill_or_kill &&
                    at.book.fillable(placed.direction, placed.price, placed.left()) < placed.left();
  if (kill)
    return engine_.cancel(placed, cancel_reason::none, now, false);
  engine_.take(placed, placed.price, now);
  if (placed.state != order_state::open)
    return;
  const bool market = placed.type == order_type::market;
  if (placed.type == order_type::market_limit && !placed.filled.is_zero()) {
    placed.original_type = "market_limit";
    placed.type = order_type::limit;
    placed.price = at.last;
  }
  if (market || placed.type == order_type::market_limit || placed.tif == time_in_force::immediate_or_cancel)
    return engine_.cancel(placed, cancel_reason::none, now, false);
  engine_.rest(placed);
}

void order_entry::watch(base::moment now) {
  const auto today = std::chrono::floor<std::chrono::days>(now.wall) + std::chrono::hours{8};
  const auto day_end = base::to_unix_ms(today <= now.wall ? today : today - std::chrono::days{1});
  // By id: an order that fires may end others of the list, and the store may forget those.
  std::vector<std::pair<std::string, std::size_t>> due;
  const auto has_lapsed = [day_end](const order& one) {
    return one.tif == time_in_force::good_til_day && one.created_ms < day_end;
  };
  for (const order* each : orders_.waiting())
    if (has_lapsed(*each) ||
        (each->state == order_state::untriggered &&
         is_reached(each->type, each->direction, each->trigger_price, floor_.at(each->on).price_of(each->trigger))))
      due.emplace_back(each->id, each->on);
  for (const auto& [id, on] : due) {
    order* const each = orders_.find(id, on);
    if (each == nullptr || !each->is_live())
      continue;
    if (has_lapsed(*each))
      engine_.cancel(*each, cancel_reason::day_ended, now);
    else
      fire(*each, now);
  }
}

/// The order of a stop passes the checks of any new order, only now.
void order_entry::fire(order& stop, base::moment now) {
  auto asked = terms_of(stop, floor_.at(stop.on));
  asked.type = has_limit(stop.type) ? order_type::limit : order_type::market;
  asked.stop_id = stop.id;
  orders_.about_to_change(stop, now);
  stop.updated_ms = base::to_unix_ms(now.wall);
  stop.failure = check(asked, now);
  if (stop.failure) {
    stop.state = order_state::rejected;
    engine_.announce(order_event::failed, stop);
    return orders_.retire(stop, now);
  }
  stop.state = order_state::triggered;
  stop.fired_id = asked.id = rules_.stops_keep_id ? stop.id : engine_.next_order_id(asked.at->what);
  engine_.announce(order_event::triggered, stop);
  if (!rules_.stops_keep_id) {
    orders_.retire(stop, now);
    return work(create(asked, now), now);
  }
  stop.state = order_state::open;
  stop.stop_id = stop.id;
  stop.type = asked.type;
  stop.price = asked.price;
  stop.amount = asked.amount;
  work(stop, now);
}

std::vector<user_trade> order_entry::trades_since(std::uint64_t before, const order& taker) {
  const auto& all = engine_.user_trades(taker.account);
  const auto added = std::min<std::uint64_t>(engine_.user_trades_made(taker.account) - before, all.size());
  std::vector<user_trade> mine;
  std::copy_if(all.end() - static_cast<std::ptrdiff_t>(added), all.end(), std::back_inserter(mine),
               [&](const user_trade& each) { return each.order_id == taker.id && !each.maker; });
  return mine;
}

} // namespace cafnode::sim
