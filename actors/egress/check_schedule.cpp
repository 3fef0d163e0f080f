#include "actors/egress/check_schedule.hpp"

#include "conf/egress_source.hpp"
#include "conf/fingerprint.hpp"
#include "runtime/base/points.hpp"
#include "runtime/observe/generated/event_fields.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::egress {

namespace {

constexpr std::chrono::seconds first_recheck{1}; // of a proxy that has never passed
constexpr std::chrono::milliseconds login_postponed{100};
constexpr std::chrono::seconds login_unreached{2};
constexpr std::chrono::seconds first_login_refusal{30};
constexpr std::chrono::minutes login_refusal_max{10};
constexpr std::chrono::milliseconds first_key_pause{250}; // a wrong key is not tried through a thousand proxies at once
constexpr std::chrono::seconds key_pause_max{30};

base::duration doubled(base::duration first, std::uint32_t times, base::duration most) {
  return std::min(first * (1U << std::min(times, 10U)), most);
}

std::int64_t routes_at_address(const route& on, const route_table& routes) {
  const auto budget_name = [](const route_ptr& each) { return each->budget_name; };
  return std::max<std::int64_t>(1, std::ranges::count(routes.routes_of({}), on.budget_name, budget_name));
}

/// Between the checks of one route, so that all checks from its address take a quarter of this node's dials.
base::duration dial_gap(const route& on, const route_table& routes) {
  const auto dials_milli = on.rules.dials * routes.plan().settings.share_percent * on.budget->part().permille / 100;
  if (dials_milli == 0 || on.is_dial_uncounted)
    return {};
  return std::chrono::milliseconds{on.rules.dial_window} * 4'000 * routes_at_address(on, routes) / dials_milli;
}

/// While no proxy accepts a key, the one that is next tries it soon: a key that works again must not stay unused.
void keep_trying(const route_set& set, const std::string& login, base::time_point by) {
  base::time_point* next = nullptr;
  for (const auto& [id, one] : set.routes()) {
    if (one->tier >= tier::suspect)
      continue;
    if (one->accepts(login))
      return;
    if (auto& retry_at = one->logins[login].retry_at; next == nullptr || retry_at < *next)
      next = &retry_at;
  }
  if (next != nullptr)
    *next = std::min(*next, by);
}

bool carries(const route_set& set, const std::string& login) {
  return std::ranges::any_of(set.routes(), [&login](const auto& each) {
    return each.second->tier < tier::suspect && each.second->accepts(login);
  });
}

bool is_barred(const route& one) {
  return !one.proxy->dial || one.state == proxy_state::banned || one.state == proxy_state::refused;
}

/// A login check holds its key's turn and its account's credits, so it begins only where it need not wait.
bool can_log_in(const route& on, const std::vector<due_check>& begun, base::time_point now) {
  const auto logins = 1 + std::ranges::count_if(begun, [&on](const due_check& each) {
                        return each.user.entry && each.on->budget == on.budget;
                      });
  const auto burst = on.budget->limits().burst_milli * on.budget->part().permille / 1'000'000;
  return (logins == 1 || logins * requests_of_login <= burst) &&
         on.budget->has_turn({0, dial_rank::check, purpose::orders, logins * requests_of_login}, now);
}

/// Where a dial fills an address for a second, routine checks do not fill all at once: a session may have to move.
bool takes_last_dial(const route_set& set, const route& checked, base::time_point now) {
  const auto window = std::chrono::milliseconds{checked.rules.dial_window} * 11 / 10;
  if (checked.rules.dials == 0 || checked.rules.dial_window > std::chrono::seconds{1})
    return false;
  bool has_other = false;
  for (const auto& [id, one] : set.routes()) {
    if (one->tier >= tier::suspect || one->budget == checked.budget)
      continue;
    if (!one->is_being_checked && now >= one->checked_at + window)
      return false;
    has_other = true;
  }
  return has_other;
}

void tell_refusal(event_queue& events, const route& on, std::string cause) {
  events.add(happened::banned, on.id(), std::move(cause),
             event_fields::egress_banned{
                 .proxy = on.id(), .exchange = on.exchange, .address = conf::outgoing_address(on.proxy->config)},
             true);
}

} // namespace

std::vector<due_check> check_schedule::due(base::time_point now) {
  std::vector<due_check> all;
  for (const auto& [key, set] : routes_.sets()) {
    for (const bool is_in_advance : {false, true}) // connections wait for a key that no proxy carries yet
      for (const auto& user : set->demand().users)
        if (!user.login.empty() && under_way_ < under_way_max && carries(*set, user.login) == is_in_advance)
          add_login(*set, user, all, now);
    for (const auto& [id, one] : set->routes()) {
      if (one->is_being_checked || now < one->check_at || under_way_ >= under_way_max)
        continue;
      const bool is_in_doubt = one->tier >= tier::suspect || one->checks < one->checks_needed;
      if (is_barred(*one) || !one->budget->has_socket(true, now)) {
        if (is_in_doubt && !is_barred(*one))
          one->budget->ask_for_more(now);
        one->is_check_due = one->is_check_due && !is_barred(*one) && one->budget->room(now) > 0;
        continue;
      }
      if (!is_in_doubt && !one->is_check_due && takes_last_dial(*set, *one, now))
        continue;
      one->is_being_checked = true;
      ++under_way_;
      set->began_checks({}, now);
      all.push_back({one, set->demand().exchange, {}, one->health.has_passed() ? purpose::other : purpose::orders});
    }
  }
  std::erase_if(keys_, [this](const auto& each) {
    return !each.second.is_busy && std::ranges::none_of(routes_.plan().demands, [&each](const demand& wanted) {
      return std::ranges::count(wanted.users, each.first, &group_user::login) != 0;
    });
  });
  return all;
}

void check_schedule::add_login(route_set& set, const group_user& user, std::vector<due_check>& all,
                               base::time_point now) {
  auto& turn = keys_[user.login];
  if (turn.is_busy)
    return;
  auto& mark = turn.secret_marks.try_emplace(user.entry->name, user.secret_mark).first->second;
  const bool has_new_secret = std::exchange(mark, user.secret_mark) != user.secret_mark;
  if (has_new_secret)
    turn.next = now;
  if (now < turn.next)
    return;
  route_ptr best;
  auto best_tier = tier::suspect; // also of those that lack requests: a backup is not checked before them
  for (const auto& [id, one] : set.routes()) {
    if (one->tier >= tier::suspect || (best && best->tier <= one->tier))
      continue;
    auto& login = one->logins[user.login];
    if (has_new_secret)
      login.retry_at = {};
    if (!login.was_tried && !login.is_accepted && refusals_.has_unlifted())
      inherit_refusal(*one, user, now);
    if (!login.is_due && (login.is_accepted || now < login.retry_at))
      continue;
    if (!one->budget->has_socket(true, now)) {
      one->budget->ask_for_more(now);
      continue;
    }
    best_tier = std::min(best_tier, one->tier);
    if (can_log_in(*one, all, now))
      best = one;
  }
  if (!best || best->tier > best_tier)
    return;
  turn.is_busy = true;
  ++under_way_;
  all.push_back({std::move(best), set.demand().exchange, user, purpose::orders});
}

void check_schedule::checked(route& on, base::time_point now) {
  --under_way_;
  ++on.checks;
  on.checked_at = now;
  on.is_being_checked = false;
  on.is_check_due = on.is_check_due && on.checks < on.checks_asked;
  // A small budget is not spent on checks: they get a quarter of it at most.
  const auto per_second_micro = on.budget->limits().per_second_milli * on.budget->part().permille;
  const std::chrono::milliseconds affordable{
      per_second_micro == 0 ? 0 : 4'000'000'000 * routes_at_address(on, routes_) / per_second_micro};
  const auto every = std::max<base::duration>({routes_.plan().settings.check_every, affordable, dial_gap(on, routes_)});
  const auto failures = on.health.failures_in_row();
  // Up to a tenth early, so that checks drift apart.
  const auto usual = every - every / 1000 * static_cast<std::int64_t>(chance_.next() % 100);
  const auto soon = doubled(first_recheck, failures - 1, usual) / 2;
  on.check_at = on.checks < on.checks_needed || on.is_check_due
                    ? now
                    : now + (failures == 1 || (failures > 1 && !on.health.has_passed() && failures < 4) ? soon : usual);
}

void check_schedule::postpone(const due_check& check, base::time_point now) {
  --under_way_;
  auto& turn = keys_[check.user.login];
  turn.is_busy = false;
  turn.next = now + login_postponed;
}

void check_schedule::logged_in(const due_check& check, const login_result& result, base::moment at) {
  const auto now = at.steady;
  --under_way_;
  auto& on = *check.on;
  auto& turn = keys_[check.user.login];
  auto& login = on.logins[check.user.login];
  turn.is_busy = false;
  turn.next = now;
  login.was_tried = true;
  if (on.set != nullptr)
    on.set->began_checks(check.user.login, now);
  if (result.failure.empty()) {
    login = {true, true};
    turn.refusals = 0;
    refusals_.lift_key(id_of(on, check.user).key, at);
  } else if (!result.is_refused) {
    login.is_due = false;
    login.retry_at = now + login_unreached;
  } else {
    refuse(on, check.user, result.failure, at);
  }
}

void check_schedule::refuse(route& on, const group_user& user, const std::string& why, base::moment at) {
  const auto now = at.steady;
  auto& turn = keys_[user.login];
  auto& login = on.logins[user.login];
  const bool was_asked = std::exchange(login.is_due, false);
  login.is_accepted = false;
  login.retry_at = now + doubled(first_login_refusal, login.refusals++, login_refusal_max);
  turn.next = now + doubled(first_key_pause, was_asked ? 0 : turn.refusals++, key_pause_max);
  if (on.set != nullptr)
    keep_trying(*on.set, user.login, now + first_login_refusal);
  refusals_.add(id_of(on, user), false, first_login_refusal, at);
  if (std::exchange(login.refusal, why).empty())
    tell_refusal(
        events_, on,
        fmt::format("{} refuses the key of {} from the address {}; is the key right, and that address on its list? {}",
                    on.exchange, user.entry->name, conf::outgoing_address(on.proxy->config), why));
}

void check_schedule::inherit_refusal(route& on, const group_user& user, base::time_point now) {
  const auto left = refusals_.left(id_of(on, user), now);
  if (left == base::duration::zero() || CAFNODE_MUTANT(egress_refusal_forgotten))
    return;
  auto& login = on.logins[user.login];
  login.was_tried = true;
  login.refusal = "an earlier login was refused";
  login.retry_at = now + left;
  tell_refusal(
      events_, on,
      fmt::format("{} has refused an earlier login of {} from the address {}; tried again in {} s, or now with "
                  "`cafctl egress check {}`",
                  on.exchange, user.entry->name, conf::outgoing_address(on.proxy->config),
                  std::chrono::ceil<std::chrono::seconds>(left).count(), on.id()));
}

/// The name has the node in it: other nodes go by their own checks, so that one refusal does not bar a whole cluster.
login_id check_schedule::id_of(const route& on, const group_user& user) const {
  auto name = fmt::format("{} {} {} {}", node_, on.exchange, on.budget_name, user.login);
  auto key = user.secret_mark % login_id::secret_marks;
  for (const char each : name)
    key = conf::joined(key, static_cast<unsigned char>(each));
  return {std::move(name), key};
}

void check_schedule::session_refused(route& on, const std::string& login, const std::string& why, base::moment at) {
  if (on.set == nullptr || !on.accepts(login))
    return;
  const auto& users = on.set->demand().users;
  for (const auto& [id, one] : on.set->routes())
    one->logins[login].is_accepted = false;
  if (const auto user = std::ranges::find(users, login, &group_user::login); user != users.end())
    refuse(on, *user, why, at);
}

void check_schedule::abandon() {
  under_way_ = 0;
  for (auto& [login, turn] : keys_)
    turn.is_busy = false;
  for (const auto& one : routes_.routes_of({}))
    one->is_being_checked = false;
}

void check_schedule::hurry(route& on) {
  on.check_at = {};
  on.is_check_due = true;
  on.checks_asked = on.checks + (on.is_being_checked ? 2 : 1);
  for (auto& [key, login] : on.logins) {
    login.is_due = true;
    keys_[key].next = {};
  }
}

} // namespace cafnode::egress
