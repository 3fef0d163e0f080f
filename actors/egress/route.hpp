#pragma once

#include "actors/egress/address_budget.hpp"
#include "actors/egress/egress_plan.hpp"
#include "actors/egress/route_health.hpp"
#include "actors/venues/rate_rule.hpp"

#include <map>
#include <memory>
#include <set>
#include <string>

namespace cafnode::egress {

class route_set;

/// What the exchange has said to one key through one proxy.
struct login_state {
  bool is_accepted = false;
  bool was_tried = false;
  bool is_due = false;   // an operator wants it tried again
  std::string refusal{}; // empty: none
  std::uint32_t refusals = 0;
  base::time_point retry_at{};
};

/// The order in which proxies are taken; within a tier the score decides.
enum class tier : std::uint8_t { primary, slow_primary, backup, slow_backup, suspect, ejected, unusable };

/// One proxy on its way to one exchange. Its route_set ranks it; ways keep it after it was removed there.
struct route {
  std::shared_ptr<const egress::proxy> proxy;
  std::string exchange;
  budget_id budget_name = 0;
  std::shared_ptr<address_budget> budget;
  route_set* set = nullptr;      // null: removed
  venues::address_rules rules{}; // of its exchange

  route_health health{};
  std::map<std::string, login_state, std::less<>> logins{}; // by client id
  std::multiset<std::string> connections{};
  std::uint64_t requests = 0;
  std::uint64_t checks = 0;
  std::uint64_t checks_needed = 0; // until one has used the credentials of now

  base::time_point spent_until{};            // a session with orders lacked dials or weight of its address until then
  base::time_point spent_for_others_until{}; // any other session lacked dials, of which it may use fewer
  base::time_point check_at{};
  base::time_point checked_at{};  // when the last check ended
  bool is_dial_uncounted = false; // the last one ended at the proxy, so the exchange has not seen it
  bool is_being_checked = false;
  bool is_check_due = false;      // an operator waits
  std::uint64_t checks_asked = 0; // a check that began before the operator asked is no answer

  // As of the last ranking.
  proxy_state state = proxy_state::checking;
  egress::tier tier = tier::unusable;
  score_view score{};

  [[nodiscard]] const std::string& id() const noexcept { return proxy->config.id; }

  [[nodiscard]] bool is_spent(base::time_point now) const noexcept { return now < spent_until; }

  [[nodiscard]] bool is_spent_for(purpose use, base::time_point now) const noexcept {
    return is_spent(now) || (use != purpose::orders && now < spent_for_others_until) ||
           (!rules.counts_messages && budget->is_crowded(now));
  }

  [[nodiscard]] bool accepts(std::string_view login) const {
    const auto found = logins.find(login);
    return found != logins.end() && found->second.is_accepted;
  }

  [[nodiscard]] bool refuses(std::string_view login) const {
    const auto found = logins.find(login);
    return found != logins.end() && !found->second.refusal.empty();
  }
};

using route_ptr = std::shared_ptr<route>;

} // namespace cafnode::egress
