#pragma once

#include "actors/pool/keeper_context.hpp"
#include "actors/pool/plan/coordinator.hpp"
#include "runtime/consensus/log/value_table.hpp"

namespace cafnode::pool {

/// What a keeper does while its node is master: it has the coordinator decide, and keeps the queue short. All of it is
/// written under the master's epoch, so that the log refuses what comes late.
class pool_master {
public:
  explicit pool_master(keeper_context& context) : at_{context} {}

  /// The lookout has just looked.
  void act(bool is_second);
  void saw(const batch& entry);
  [[nodiscard]] bool acts() const;

private:
  void decree(std::vector<command::any> commands);
  void write(std::string key, std::optional<std::string> bytes);
  void go_on_with_checkpoint(std::vector<command::any>& commands);

  keeper_context& at_;
  std::uint64_t epoch_ = 0;
  std::optional<coordinator> coordinator_;
  base::time_point acted_{};
  base::time_point waits_until_{}; // for its last decree

  command::checkpoint checkpoint_; // that is being written: all of it, and how far
  std::uint64_t base_ = 0;         // of the last whole one
  std::uint64_t weight_ = 0;       // commands since then
  std::uint64_t trimmed_ = 0;
  base::time_point trim_from_{};
};

} // namespace cafnode::pool
