#pragma once

#include "gateway/programs/program_registry.hpp"

namespace cafnode::gateway {

/// Stands for the process of a program, as a port does in Erlang. Its start has the runner start a copy, its end kills
/// that copy, and the copy's exit ends it. It is pinned to the gateway's thread.
///
/// Accepts: nothing; the registry calls it. Stops: when its copy has exited, at most `stop_grace` after it was asked.
class program_actor final : public process::process_base {
public:
  static constexpr std::chrono::seconds stop_grace{5};
  /// A copy that has lost its place in line, and does not wait again for so long, hangs.
  static constexpr std::chrono::seconds stalled_after{5};
  static constexpr std::chrono::seconds starts_within{120};

  program_actor(caf::actor_config& config, std::string label, std::string key,
                std::shared_ptr<program_registry> registry)
      : process_base{config, std::move(label)}, key_{std::move(key)}, registry_{std::move(registry)} {}

  void note_exit(const exit_report& report);
  /// The runner has gone, so this actor has nothing more to do.
  void release();

private:
  caf::behavior behave() override;
  void on_stop(const caf::error& reason) override;
  void on_end(const caf::error& reason) override;
  /// Null: the runner has gone.
  [[nodiscard]] program_offer* offer() const;
  void look();
  void follow_rules(const program_offer& offer);

  std::string key_;
  std::shared_ptr<program_registry> registry_;
  std::string copy_;                   // that it stands for; empty while that of its predecessor ends
  std::optional<caf::error> stopping_; // why it was asked to stop
  base::time_point in_line_by_{};      // the copy hangs unless it holds the key by then, or waits for it
  base::time_point recorded_at_{};     // when the log was last told of the copy
  process::timer timer_;
};

} // namespace cafnode::gateway
