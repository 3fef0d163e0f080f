#pragma once

#include "actors/session/machine_runner.hpp"
#include "actors/session/write_permit.hpp"

namespace cafnode::session {

/// A second connection without a login, set up through another proxy while the first one still runs. Once it has
/// subscribed to everything, its client swaps the two, and this one closes what was the first. On the client's thread.
class standby_connection final : private runner_listener {
public:
  /// Dials. `permit` outlives its requests.
  standby_connection(const write_permit& permit, std::unique_ptr<venues::machine> machine, runner_tools tools,
                     std::unique_ptr<recording::recorder> recorder = {});

  [[nodiscard]] machine_runner& runner() noexcept { return *runner_; }

  /// Set when its machine has given up for a ban: for how long; 0: it was not told.
  [[nodiscard]] const std::optional<std::chrono::milliseconds>& ban() const noexcept { return ban_; }

  /// Gives its runner for the client's, and closes that. The client has to `hand_to` itself what it gets.
  void swap(std::unique_ptr<machine_runner>& in_use);

  /// It has failed, or has closed what it was given.
  [[nodiscard]] bool is_over() const noexcept { return is_over_; }

private:
  void on_event(const venues::event&) override {}

  void on_give_up(venues::give_up why, std::string_view text, std::chrono::milliseconds retry_after) override;

  void on_closed(const net::close_info&) override { is_over_ = true; }

  std::function<bool()> permit_for(const venues::http_request&) override {
    return [permit = permit_] { return permit->holds(); };
  }

  const write_permit* permit_;
  runner_tools tools_;
  std::unique_ptr<machine_runner> runner_;
  std::optional<std::chrono::milliseconds> ban_;
  bool is_over_ = false;
};

} // namespace cafnode::session
