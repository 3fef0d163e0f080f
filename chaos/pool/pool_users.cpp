#include "chaos/pool/pool_users.hpp"

#include "chaos/plan/chance.hpp"
#include "chaos/plan/world_plan.hpp"
#include "chaos/run/prices.hpp"

#include <fmt/format.h>

namespace cafnode::chaos {

namespace {

constexpr std::size_t kept_max = 16;
constexpr unsigned tries_max = 8;
constexpr std::int64_t takers_max = 500; // their prices stay within the exchange's band, and off those that rest

} // namespace

pool_users::pool_users(std::uint64_t seed, bool vary, simulated_market market)
    : market_{market},
      chance_{seed},
      flags_{stream(seed, "order flags")},
      variety_{vary ? std::optional{stream(seed, "variety")} : std::nullopt},
      cancels_all_{vary && stream(seed, "cancel all").chance(1, 4)} {}

void pool_users::vary(pool_order& order, bool takes) {
  order.is_immediate = takes && variety_->chance(1, 3);
  if (!order.is_immediate && variety_->chance(1, 3))
    order.after_loss = static_cast<conf::pool_loss>(variety_->between(0, 2));
  if (variety_->chance(2, 3))
    order.edited_amount = market_.amount_of(base::numeric::whole(variety_->between(1, 20) * 10));
}

std::size_t pool_users::add(const user_operation& wanted, std::string id) {
  const auto away =
      wanted.ticks_away < 0 && takers_ < takers_max ? -100 - 2 * takers_++ : 2'000 + 2 * std::ssize(orders_);
  orders_.push_back({std::move(id), chance_.chance(1, 2) ? pool_connection(wanted.connection) : std::string{pool_name},
                     wanted.buys, market_.amount_of(wanted.amount), price_at(wanted.buys, away),
                     price_at(wanted.buys, away + 1)});
  orders_.back().is_post_only = away > 0 && flags_.chance(1, 3);
  if (variety_)
    vary(orders_.back(), away < 0);
  if (wanted.ends_with_session) {
    orders_.back().after_loss = conf::pool_loss::cancel;
    orders_.back().target = pool_connection(wanted.connection);
  }
  if (open_cancels_ > 0)
    orders_.back().cancel = last_word::unknown;
  return orders_.size() - 1;
}

std::vector<pool_call> pool_users::calls_for(const user_operation& wanted) {
  const auto via = static_cast<std::size_t>(chance_.between(0, 104));
  if (kept_.empty() || (wanted.act == user_act::place && kept_.size() < kept_max)) {
    const auto id = fmt::format("u{}", orders_.size());
    const auto made = add(wanted, id);
    kept_.push_back(made);
    if (chance_.chance(1, 12)) {
      const auto twin = add(wanted, id);
      orders_[made].edit = last_word::refused; // nobody knows which of the two an edit would change
      return {{made, user_act::place, via}, {twin, user_act::place, via + 1}};
    }
    if (chance_.chance(1, 12))
      return {{made, user_act::place, via, 1, true}, {made, user_act::place, via + 1, 1, true}};
    return {{made, user_act::place, via}};
  }
  const auto place =
      kept_.begin() +
      static_cast<std::ptrdiff_t>(wanted.act == user_act::place ? 0 : kept_.size() - 1 - wanted.aims_at % kept_.size());
  const auto which = *place;
  auto& order = orders_[which];
  if (wanted.act == user_act::edit) {
    if (order.edit != last_word::never_asked)
      return {};
    order.edit = last_word::unknown;
    return {{which, user_act::edit, via, 1, false, false, variety_ && which % 2 == 0}};
  }
  if (cancels_all_ && variety_->chance(1, 6))
    return {{which, user_act::cancel, via, 1, false, false, false, true}};
  kept_.erase(place);
  for (auto& each : orders_)
    each.cancel = each.id == order.id ? last_word::unknown : each.cancel;
  return {{which, user_act::cancel, via}};
}

std::vector<std::size_t> pool_users::begin_cancel_all(bool buys) {
  ++open_cancels_;
  std::vector<std::size_t> meant;
  for (std::size_t at = 0; at < orders_.size(); ++at) {
    auto& each = orders_[at];
    if (each.buys != buys)
      continue;
    if (each.cancel == last_word::never_asked || each.cancel == last_word::refused)
      each.cancel = last_word::unknown;
    if (each.place == last_word::done)
      meant.push_back(at);
  }
  return meant;
}

void pool_users::end_cancel_all(const std::vector<std::size_t>& meant, last_word what, bool is_complete,
                                std::int64_t at_us) {
  open_cancels_ -= is_complete ? 1 : 0;
  for (const auto at : meant) {
    auto& order = orders_[at];
    if (order.cancel >= what || order.cancel == last_word::no_such)
      continue;
    order.cancel = what;
    order.cancelled_us = at_us;
    order.story += fmt::format("{:10.3f} ms  user: cancel all: {}\n", static_cast<double>(at_us) / 1000,
                               what == last_word::done ? "none is left" : "it holds");
  }
}

std::optional<pool_call> pool_users::hear(pool_call call, last_word what, const std::string& text, std::int64_t at_us) {
  constexpr std::array acts{"place", "edit", "cancel"};
  constexpr std::array words{"", "unknown", "unavailable", "refused", "no such order", "in doubt", "done"};
  auto& order = orders_[call.order];
  order.answers.push_back({at_us, call.act, what});
  order.story +=
      fmt::format("{:10.3f} ms  user: {}: {}: {}\n", static_cast<double>(at_us) / 1000,
                  acts.at(static_cast<std::size_t>(call.act)), words.at(static_cast<std::size_t>(what)), text);
  if (call.edits_back) {
    order.is_edited_back = what == last_word::done;
    return std::nullopt;
  }
  if (call.act == user_act::edit && what == last_word::unknown && variety_)
    return pool_call{call.order, call.act, call.via + 1, 1, false, true};
  call.was_unknown |= what == last_word::unknown;
  auto& known = call.act == user_act::place ? order.place : call.act == user_act::edit ? order.edit : order.cancel;
  // A refusal speaks of its own request, not of one before it that had no answer.
  if (what > last_word::refused || (what == last_word::refused && !call.was_unknown))
    known = std::max(known, what);
  order.cancelled_us = call.act == user_act::cancel ? at_us : order.cancelled_us;
  const bool goes_on = call.act == user_act::cancel
                           ? what <= last_word::refused && text.find(" over") == std::string::npos
                           : what <= last_word::unavailable && call.act == user_act::place;
  if (goes_on && call.tries < tries_max) {
    known = call.act == user_act::cancel ? last_word::unknown : known;
    return pool_call{call.order, call.act, call.via + 1, call.tries + 1, call.was_unknown};
  }
  if (what == last_word::unavailable && !call.was_unknown)
    known = last_word::refused;
  return std::nullopt;
}

} // namespace cafnode::chaos
