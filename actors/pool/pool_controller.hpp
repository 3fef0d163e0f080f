#pragma once

#include "runtime/process/process_base.hpp"

#include <memory>

namespace cafnode::pool {

struct keeper_view;
struct pools_changed;

/// Does for the pools of a node what no order waits for. It moves connections on request, checks and rotates keys, and
/// on the master places the connections and writes checkpoints. It holds no order and no session, so its restart moves
/// nothing.
///
/// Accepts: pools_changed (from the keeper); move_request, rotate_request, login_request (from its node).
/// Stops:   when asked; safe to kill.
class pool_controller final : public process::process_base {
public:
  explicit pool_controller(caf::actor_config& config);
  ~pool_controller() override;

protected:
  caf::behavior behave() override;
  void on_end(const caf::error& reason) override;

private:
  struct parts;

  /// False: no keeper runs. The parts that an earlier one had are gone then.
  [[nodiscard]] bool has_keeper();
  void follow(const pools_changed& news);
  void settle();

  std::weak_ptr<const keeper_view> keeper_;
  std::unique_ptr<parts> parts_; // they refer to what `keeper_` has
};

} // namespace cafnode::pool
