#pragma once

#include "actors/pool/pool_offer.hpp"
#include "control/push/config_plan.hpp"
#include "control/push/push_course.hpp"
#include "runtime/process/process_base.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace cafnode::pool {
class pool_board;
} // namespace cafnode::pool

namespace cafnode::control {

/// The pools' part in a change of a node's configuration: plans it, has logins checked, hands the new offers to the
/// node's pools and takes them back. Part of a process, and of its thread.
class pool_updater {
public:
  using offers = std::vector<pool::pool_offer>;

  /// `board` is null on a node that is in no cluster: its pools never run, and their changes wait for a restart.
  pool_updater(process::process_base& self, std::shared_ptr<const pool::pool_board> board, market_lookup last_market)
      : self_{self}, board_{std::move(board)}, last_market_{std::move(last_market)} {}

  /// Adds what happens to each pool to `plan`, and gives the offers of `wanted`. The fault is a sentence.
  [[nodiscard]] base::result<offers, std::string> plan(config_plan& plan, const conf::node_config& running,
                                                       const conf::node_config& wanted) const;

  /// If not, changes of pools wait for a restart of this node.
  [[nodiscard]] bool runs_pools() const noexcept { return board_ != nullptr; }

  /// Calls `done` once, later or at once, with the reason to refuse the change; empty: there is none. An exchange that
  /// cannot be reached is none if `limits` force the change or catch up, and no live order depends on its answer. A
  /// node that catches up takes every pool that is new to it: the log gives no connection to a key that could hide
  /// orders.
  void check_logins(const config_plan& plan, const offers& wanted, const push_limits& limits,
                    std::function<void(std::string refusal)> done);

  void apply(const config_plan& plan, offers wanted);
  /// Takes the last `apply` back.
  void undo();

  /// Replaces what `undo` goes back to, and gives what that was. For a process that takes over from another.
  std::optional<offers> exchange_undo(std::optional<offers> before) {
    return std::exchange(before_, std::move(before));
  }

  /// Whether the node's pools have seen what was applied last.
  [[nodiscard]] bool is_told() const;
  /// Why their connections on this node are not as that wants them yet; empty: they are.
  [[nodiscard]] std::string unwell() const;

private:
  [[nodiscard]] bool is_key_proven(const pool::pool_offer& offer) const;
  void ask_logins(offers wanted, bool needs_answers, std::function<void(std::string refusal)> done);
  void hand_over(offers wanted);

  process::process_base& self_;
  std::shared_ptr<const pool::pool_board> board_;
  market_lookup last_market_;
  std::optional<offers> before_; // none: the last change has left the pools alone
};

} // namespace cafnode::control
