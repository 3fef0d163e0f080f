#pragma once

#include "actors/egress/egress_inputs.hpp"
#include "actors/egress/link_timers.hpp"

#include <list>
#include <map>
#include <memory>

namespace cafnode::egress {

/// Runs the checks that are due, moves the board's time on, and publishes its events.
///
/// Accepts: posted_call (from its login checks).
/// Stops:   when asked. Safe to kill: connections keep their proxies, and the board what it knows.
class proxy_checker final : public process::process_base {
public:
  proxy_checker(caf::actor_config& config, std::shared_ptr<const egress_inputs> inputs);
  ~proxy_checker() override;

protected:
  caf::behavior behave() override;
  void on_end(const caf::error& reason) override;

private:
  class health_check;

  void tick();
  void begin_login(const due_check& check, std::shared_ptr<way> through);
  void end_login(std::uint64_t number, const login_result& result);

  std::shared_ptr<const egress_inputs> inputs_;
  link_timers timers_{*this};
  process::timer timer_;
  std::list<health_check> checks_;
  std::map<std::uint64_t, std::pair<due_check, caf::actor>> logins_;
  std::uint64_t last_login_ = 0;
};

} // namespace cafnode::egress
