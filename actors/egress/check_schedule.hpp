#pragma once

#include "actors/egress/refusal_table.hpp"
#include "actors/egress/route_table.hpp"
#include "runtime/base/rng.hpp"

#include <map>
#include <string>
#include <utility>
#include <vector>

namespace cafnode::egress {

/// A check that is to begin now.
struct due_check {
  route_ptr on;
  std::shared_ptr<const conf::exchange_config> exchange;
  group_user user{}; // whose key logs in; without an entry it is a health check
  purpose use = purpose::other;
};

/// How a check with a login has ended.
struct login_result {
  std::string failure;     // empty: accepted
  bool is_refused = false; // otherwise the exchange was not reached
};

/// When proxies are checked. Health checks come every `check_every`, but not where connections fill the address: there
/// their heartbeats do. Each key logs in once through each proxy, one login at a time. Pure.
class check_schedule {
public:
  static constexpr std::size_t under_way_max = 64;

  /// The tables outlive it. Refused logins go into `refusals`, from which the node's next process goes on.
  check_schedule(route_table& routes, refusal_table& refusals, event_queue& events, std::string node)
      : routes_{routes}, refusals_{refusals}, events_{events}, node_{std::move(node)} {}

  /// Each has to be ended by `checked` or `logged_in`, or all by `abandon`.
  [[nodiscard]] std::vector<due_check> due(base::time_point now);

  void checked(route& on, base::time_point now);
  void logged_in(const due_check& check, const login_result& result, base::moment at);

  /// The login was not begun after all; it is due again soon.
  void postpone(const due_check& check, base::time_point now);

  void abandon();

  /// A session's login was refused where a check had passed. The key or its list has changed, so it is checked anew
  /// through every proxy before any session uses it.
  void session_refused(route& on, const std::string& login, const std::string& why, base::moment at);

  /// An operator wants it checked now, with every key.
  void hurry(route& on);

private:
  struct key_turn {
    bool is_busy = false;
    base::time_point next{};
    std::uint32_t refusals = 0;                          // in a row, through any proxy
    std::map<std::string, std::uint64_t> secret_marks{}; // by entry
  };

  void add_login(route_set& set, const group_user& user, std::vector<due_check>& all, base::time_point now);

  void refuse(route& on, const group_user& user, const std::string& why, base::moment at);

  /// Goes on with the wait after a refusal that an earlier process has met.
  void inherit_refusal(route& on, const group_user& user, base::time_point now);

  [[nodiscard]] login_id id_of(const route& on, const group_user& user) const;

  route_table& routes_;
  refusal_table& refusals_;
  event_queue& events_;
  std::string node_;
  base::rng chance_{1};
  std::size_t under_way_ = 0;
  std::map<std::string, key_turn> keys_; // by client id
};

} // namespace cafnode::egress
