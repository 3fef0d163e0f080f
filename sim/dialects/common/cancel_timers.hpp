#pragma once

#include "sim/engine/engine.hpp"
#include "sim/host/host_services.hpp"

namespace cafnode::sim {

/// Timers that cancel an account's orders unless they are set again in time. Each has a scope, such as a tag or a
/// symbol. Faults: late_cod, no_cod.
class cancel_timers {
public:
  struct rules {
    std::string_view scope_name;                                        // its field in the audit log
    std::function<bool(const order&, const std::string& scope)> covers; // whether a timer cancels this order
    std::function<void()> publish;                                      // sends what the engine has done
    const std::int64_t& delay_ms;                                       // settings: before the first cancel
    const std::int64_t& cancel_every_ms;                                // and between two
  };

  cancel_timers(host_services& host, engine& core, rules given) : host_{host}, core_{core}, rules_{std::move(given)} {}

  /// Logs `cancel_timer_set`. A span of 0 switches the timer off. The caller bounds the number of scopes.
  void set(const std::string& account, const std::string& scope, std::chrono::milliseconds span,
           std::uint64_t connection);

  /// How many timers of the account run, other than that of `scope` and that of the empty scope.
  [[nodiscard]] std::int64_t count_others(const std::string& account, const std::string& scope) const;

  /// Fires the timers that have run out.
  void watch();

  /// The fault fire_timers: the timers of an account (empty: of all) run out now.
  void run_out(const std::string& account);

private:
  using timer_key = std::pair<std::string, std::string>; // account and scope

  struct timer {
    base::time_point due{};
    std::uint64_t connection = 0; // that set it last
  };

  void fire(const timer_key& key, std::uint64_t connection);

  host_services& host_;
  engine& core_;
  rules rules_;
  std::map<timer_key, timer> timers_;
};

} // namespace cafnode::sim
