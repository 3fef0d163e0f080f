#pragma once

#include "actors/pool/controller_context.hpp"
#include "actors/pool/plan/coordinator.hpp"
#include "actors/pool/plan/key_coordinator.hpp"
#include "actors/pool/state/queue_rescue.hpp"

namespace cafnode::pool {

/// What a controller does while its node is master: it has the coordinator decide, and keeps the queue short. All of it
/// is written under the master's epoch, so that the log refuses what comes late.
class pool_master {
public:
  explicit pool_master(const controller_context& context) : controller_{context}, at_{context.keeper.at} {}

  /// The lookout has looked at the tables as they are.
  void act(bool is_second);
  void saw(const batch& entry);

private:
  void rescue_queue();
  void convert_queue();
  void write_beside_queue(const std::vector<consensus::command>& commands);
  void decree(std::vector<command::any> commands);
  void write(consensus::command what);
  [[nodiscard]] bool make_room(bool is_due);
  void go_on_with_checkpoint();
  void begin_checkpoint();

  const controller_context& controller_;
  const keeper_context& at_;
  std::uint64_t epoch_ = 0;
  std::optional<coordinator> coordinator_;
  key_coordinator keys_;
  std::optional<queue_rescue> rescue_;
  base::time_point acted_{};       // by the lease clock
  base::time_point waits_until_{}; // for its last decrees
  std::size_t unseen_ = 0;         // of those

  command::checkpoint checkpoint_; // that is being written, all of it
  base::time_point built_by_{};    // the next one; if that is over, none is being built
  std::uint64_t base_ = 0;         // of the last whole one that it has heard of
  std::uint64_t pieces_ = 0;       // of the last checkpoint, if this master wrote it
  std::uint64_t trimmed_ = 0;
  std::uint64_t emptied_ = 0; // the last abandoned piece
  base::time_point trim_from_{};
};

} // namespace cafnode::pool
