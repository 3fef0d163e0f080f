#pragma once

#include "chaos/plan/fault_order.hpp"
#include "chaos/plan/user_operation.hpp"
#include "chaos/proxies/proxy_history.hpp"
#include "chaos/run/world.hpp"

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// What a simulation lends to its proxy_operator.
struct proxy_hooks {
  std::function<bool()> is_settled;                 // all connections are live
  std::function<void(const user_operation&)> ask;   // as a user
  std::function<void(const fault_order&)> strike;   // a fault of the catalogue
  std::function<void(const fault_order&)> announce; // the operator has struck a fault of its own
  std::function<bool()> has_session_orders;         // some were to end with their session; may be empty
};

/// Carries out a run's proxy_plan: faults of proxies, bans by the exchange, and drains.
class proxy_operator {
public:
  /// `where` has proxies, and outlives it.
  proxy_operator(world& where, proxy_hooks hooks);

  /// Lets time pass: the nodes come up, a connection is banned, and a proxy that carries an order is drained. Nothing
  /// else is wrong meanwhile, so each rule has something to check in every run.
  void rehearse();

  /// Schedules the plan's faults from now on. Returns how long it is until the last one ends.
  base::duration arm();

  /// Hears of each fault of the catalogue that strikes.
  void note(const fault_order& fault);

  /// Ends all faults of the plan, and lets time pass until the connections are live, or for three minutes.
  void recover();

private:
  bool wait(base::duration most, const std::function<bool()>& holds);
  void settle();
  void rehearse_ban();
  void rehearse_drain();
  void end_session_orders(planned_drain& planned, std::size_t placed);
  [[nodiscard]] bool waits_for_orders(const std::string& proxy) const;
  void strike(const proxy_fault& fault);
  void heal(std::size_t fault);
  [[nodiscard]] std::size_t target_of(const proxy_fault& fault) const;
  [[nodiscard]] std::vector<const dial_record*> open_sessions() const;
  [[nodiscard]] const dial_record* session_with_order();
  void ban(const std::string& address, std::chrono::milliseconds lasts, const dial_record* closed);
  bool drain(const std::string& proxy, std::size_t via);
  void undrain(const std::string& proxy);
  bool clear_drains();

  world& world_;
  const proxy_plan& plan_;
  proxy_network& network_;
  proxy_hooks hooks_;
  std::map<std::size_t, std::function<void()>> heals_; // of faults under way
  std::size_t struck_ = 0;
  bool is_recovering_ = false;
};

} // namespace cafnode::chaos
