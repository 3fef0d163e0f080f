#pragma once

#include "actors/risk/alert_states.hpp"
#include "actors/risk/holdings.hpp"

namespace cafnode::risk {

/// What the fills after that time have added to a holder's position in a pool, as far as they are remembered.
using fill_source = std::function<base::numeric(const std::string& pool, const holder_name&, std::int64_t after_ms)>;

/// Compares the stops and the other exits that can rest with their holders' positions. Pure.
class exit_watch {
public:
  static constexpr std::chrono::milliseconds settles_in{500}; // a fill can be known a moment after the next order
  static constexpr std::chrono::seconds asked_again_after{2};
  static constexpr std::chrono::milliseconds ends_after_close{1'500}; // OKX cancels the stop of a closed position
  static constexpr std::chrono::seconds missing_max{10};  // then a position without its stop raises the alert
  static constexpr std::chrono::hours failure_age_max{1}; // an older one is only an alert

  /// An exit that is to have another amount, or to go.
  struct resize {
    std::string pool;
    std::string name;
    std::optional<base::numeric> amount; // in all, fills included; none: it is cancelled
  };

  /// A stop that may have ended without any news.
  struct silent_stop {
    std::string pool;
    std::string name;
    bool is_after_close = false; // false: it should have fired
  };

  struct step {
    std::vector<stop_rest> rests{}; // that are to become targets
    std::vector<resize> resizes{};
    std::vector<silent_stop> silent{};
    alert_states::step alerts{}; // of positions that lack a stop which was asked for
  };

  /// Whether `next` needs all open orders, and not only the exits.
  [[nodiscard]] static bool needs_all_orders(const holdings& held);

  [[nodiscard]] step next(const holdings& held, const mark_source& marks, const fill_source& fills, base::moment now);

  [[nodiscard]] const alert_states& alerts() const noexcept { return alerts_; }

  /// False: there was no exit at the last step.
  [[nodiscard]] bool has_work() const noexcept { return has_work_; }

private:
  struct turn;

  /// `unguarded`: its position was seen open. `dismissed` is for good.
  enum class failure_state : std::uint8_t { waiting, unguarded, dismissed };

  /// Whether a condition of that name has held for so long, without a step between in which it did not.
  bool has_lasted(turn& now, const std::string& name, base::duration span);
  /// Whether it may be asked for now, for the first time or again.
  bool is_due(turn& now, const std::string& name);
  void continue_stop(turn& now, const pool_holdings& pool, const held_order& stop);
  void look_at_failure(turn& now, const pool_holdings& pool, const failed_stop& stop);
  void look_at_exit(turn& now, const pool_holdings& pool, const held_order& exit, std::optional<base::numeric> share);
  void look_after_close(turn& now, const pool_holdings& pool, const held_order& stop);
  void look_at_coverage(turn& now, const pool_holdings& pool);

  std::map<std::string, base::time_point> since_; // of the conditions of the last step
  std::map<std::string, base::time_point> asked_;
  std::map<std::string, failure_state> failures_; // by stop
  /// By position: the amount of its stops, if they have once covered all of it.
  std::map<std::string, std::optional<base::numeric>> coverages_;
  alert_states alerts_{{}};
  bool has_work_ = false;
};

/// The `note` of an exit that the guard has cancelled.
inline constexpr std::string_view beyond_holder_note = "not_reducing: its holder has no position left for it to close";

} // namespace cafnode::risk
