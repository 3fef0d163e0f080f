#pragma once

#include "control/rollout/context.hpp"

namespace cafnode::control::rollout {

/// Brings one node to the version that the log names for it, reports how that went, and answers trials.
class follower {
public:
  explicit follower(service_context& shared)
      : context_{shared}, applied_{shared.given().status->document()}, begun_{shared.now().steady} {}

  void step();

  /// Whether it waits for something that no message announces.
  [[nodiscard]] bool is_busy() const noexcept { return !is_ready_ || !is_reported_; }

  [[nodiscard]] bool differs() const noexcept { return report_.differs; }

private:
  void follow(const version& target);
  void apply(const version& target, applied_document next);
  void on_applied(const version& target, applied_document next, const config_answer& answer);
  void finish();
  void read_local_status(std::function<void()> then);
  void report();
  void show_readiness(const version* target);
  void answer_trials();
  void try_out(const std::string& requester, const trial& wanted, std::string text);

  service_context& context_;
  applied_document applied_;
  base::time_point begun_;
  node_report report_{};
  bool is_applying_ = false;
  bool is_ready_ = false;
  bool is_reported_ = true;
  std::uint64_t tried_ = 0;    // the version of the last attempt
  std::uint32_t failures_ = 0; // of that version
  base::time_point retry_at_{};
  std::map<std::string, std::pair<std::uint64_t, std::optional<trial_answer>>>
      answers_; // by requester, with the trial's ID
};

} // namespace cafnode::control::rollout
