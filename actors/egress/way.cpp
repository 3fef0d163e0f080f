#include "actors/egress/way.hpp"

#include "actors/egress/board.hpp"
#include "actors/egress/egress_state.hpp"
#include "runtime/base/invariant.hpp"

#include <algorithm>

namespace cafnode::egress {

std::shared_ptr<way> way::of(std::shared_ptr<board> owner, const egress_state& state, std::uint64_t number) {
  const auto& proxy = *state.holds.all().at(number).on->proxy;
  return std::make_shared<way>(std::move(owner), number, proxy.config.id, proxy.config.group, proxy.dial);
}

way::way(std::shared_ptr<board> owner, std::uint64_t number, std::string proxy_id, std::string group,
         std::shared_ptr<const net::proxy_options> proxy)
    : board_{std::move(owner)},
      number_{number},
      proxy_id_{std::move(proxy_id)},
      group_{std::move(group)},
      proxy_{std::move(proxy)} {
  CAFNODE_INVARIANT(proxy_ != nullptr, "a way without a proxy would dial directly");
}

way::~way() {
  board_->with([this](egress_state& state, base::moment now) { state.holds.release(number_, now.steady); });
}

std::optional<no_way> way::ask_turn() {
  return board_->with(
      [this](egress_state& state, base::moment now) { return state.holds.ask_turn(number_, now.steady); });
}

bool way::is_worth_waiting_for() const {
  return board_->with([this](const egress_state& state, base::moment now) {
    const auto& on = *state.holds.all().at(number_).on;
    return on.tier < tier::suspect && on.budget->room(now.steady) >= 0;
  });
}

std::shared_ptr<void> way::reserve_socket() {
  auto budget = board_->with([this](egress_state& state, base::moment now) -> std::shared_ptr<address_budget> {
    const auto& held = state.holds.all().at(number_);
    // A request that left before the ban dials again when its kept socket closes.
    if (state.bans.find(held.on->budget_name, now.steady) != nullptr)
      return nullptr;
    const auto& own = held.on->budget;
    if (!own->has_socket(true, now.steady)) {
      own->ask_for_more(now.steady);
      // REST connections of others can fill an address for long, so the session's next try takes another proxy.
      constexpr std::chrono::seconds avoided_for{3};
      if (!held.is_check && held.request.purpose == purpose::orders)
        held.on->spent_until = std::max(held.on->spent_until, now.steady + avoided_for);
      return nullptr;
    }
    own->open_socket(true);
    return own;
  });
  if (!budget)
    return nullptr;
  return {budget.get(), [owner = board_, budget](void*) {
            owner->with([&budget](egress_state&, base::moment now) { budget->close_socket(true, false, now.steady); });
          }};
}

std::shared_ptr<way> way::successor(bool needs_queries) {
  return board_->with([&](egress_state& state, base::moment now) {
    const auto next = state.holds.successor(number_, now.steady, needs_queries);
    return next ? of(board_, state, *next) : nullptr;
  });
}

void way::set_waits_for_orders(bool waits) {
  board_->with([&](egress_state& state, base::moment) { state.holds.set_waits_for_orders(number_, waits); });
}

bool way::must_yield() {
  return board_->with(
      [this](egress_state& state, base::moment now) { return state.holds.must_yield(number_, now.steady); });
}

void way::took_over() {
  board_->with([this](egress_state& state, base::moment now) { state.holds.took_over(number_, now.steady); });
}

void way::measured(base::duration round_trip) {
  board_->with([&](egress_state& state, base::moment now) {
    const auto& held = state.holds.all().at(number_);
    const auto& on = *held.on;
    // An open socket says nothing of a proxy that refuses new ones, and a wait for the budget is not the proxy's.
    const bool awaits_dial =
        on.health.failures_in_row() > 0 && on.health.is_own_fault() && on.budget->room(now.steady) > 0;
    if (!awaits_dial && held.held_back_at + round_trip < now.steady)
      state.holds.passed(number_, round_trip, now.steady);
  });
}

void way::fell_silent(std::string why) {
  board_->with(
      [&](egress_state& state, base::moment now) { state.holds.fell_silent(number_, std::move(why), now.steady); });
}

void way::login_refused(const std::string& why) {
  board_->with([&](egress_state& state, base::moment now) {
    const auto& held = state.holds.all().at(number_);
    state.checks.session_refused(*held.on, held.request.login, why, now);
    state.save_bans(now);
  });
}

bool way::is_failing() const {
  return board_->with([this](const egress_state& state, base::moment) {
    return state.holds.all().at(number_).on->health.is_ejected();
  });
}

void way::over_rate(std::chrono::milliseconds retry_after) {
  constexpr std::uint16_t too_many_requests = 429;
  // A spent budget is full again after this long. A ban's usual wait would keep connections with orders away.
  constexpr std::chrono::milliseconds refilled_after{5'000};
  board_->with([&](egress_state& state, base::moment now) {
    state.holds.banned(number_, too_many_requests, retry_after.count() > 0 ? retry_after : refilled_after, now);
    state.save_bans(now);
  });
}

} // namespace cafnode::egress
