#pragma once

#include "actors/orders/ledger.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

// Of the ledger's own sources: how each of its commands changes one intent.
namespace cafnode::orders {

/// The attempt of this number that is not a second order; null: there is none.
template<class Intent>
auto* attempt_in(Intent& one, std::uint32_t number) noexcept {
  const auto found = std::find_if(one.attempts.begin(), one.attempts.end(),
                                  [number](const attempt& each) { return each.number == number && !each.is_second; });
  return found == one.attempts.end() ? nullptr : &*found;
}

/// What an order is called that left ahead of a record which was lost, until its user asks for it again.
inline std::string unnamed_id(std::uint64_t mark) {
  return "unnamed::" + std::to_string(mark);
}

/// Whether it is over because it never came to be.
inline bool is_denied(const attempt& which) noexcept {
  return which.ending == ending::refused || which.ending == ending::unsent || which.ending == ending::absent;
}

template<class How>
applied ledger::change(std::uint64_t number, How how) {
  auto found = live_.find(number);
  if (found != live_.end()) {
    auto& one = found->second;
    const open_share share{one};
    const auto ids = hash_of_ids(one);
    count_standing(one, false);
    const auto terms = std::tuple{one.amount, one.price, one.trigger_price};
    const bool changed = how(one);
    count_standing(one, true);
    recount_exposure(one, share);
    if (!changed)
      return {false, number, {}};
    if (hash_of_ids(one) != ids)
      remember_ids(one);
    if (terms != std::tuple{one.amount, one.price, one.trigger_price} &&
        (one.asked.kind == venues::order_kind::limit || one.trigger()) && !std::get<0>(terms).is_zero())
      edits_.add(number, {wants_again(one) ? 0 : one.latest().report.updated_ms, one.amount, one.price,
                          one.trigger() ? one.trigger_price : numeric{}, one.attempts.size()});
  } else {
    auto one = ended_.find(number);
    if (!one || !how(*one))
      return {false, one ? number : 0, {}};
    ended_.erase(number);
    found = live_.emplace(number, std::move(*one)).first;
    count(found->second, true);
    index_by_key(found->second);
    remember_ids(found->second);
  }
  touched_.push_back(number);
  if (!found->second.partner.empty())
    end_partner_of(found->second);
  if (is_settled(found->second))
    shelve(number);
  return {true, number, {}};
}

template<class How>
applied ledger::change_attempt(std::string_view label, How how) {
  const auto at = locate(label);
  if (at.intent == 0)
    return {};
  auto done = change(at.intent, [&](intent& one) {
    auto* which = attempt_in(one, at.attempt);
    if constexpr (std::is_invocable_v<How, attempt&>)
      return which != nullptr && how(*which);
    else
      return which != nullptr && how(one, *which);
  });
  done.label = label;
  return done;
}

} // namespace cafnode::orders
