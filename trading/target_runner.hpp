#pragma once

#include "actors/risk/exit_watch.hpp"
#include "actors/risk/position_prices.hpp"
#include "actors/risk/target_run.hpp"
#include "trading/alert_monitor.hpp"
#include "trading/position_guard.hpp"

namespace cafnode::trading {

/// What the guard remembers of its targets. It outlives the guard's process.
struct target_memory {
  struct run {
    risk::target_run decisions;
    std::vector<risk::position_left> left{};
    bool is_announced = false;
    base::time_point writes_from{};                                       // its progress is on the way to the rules
    std::map<risk::account_instrument, base::time_point> takeovers_due{}; // likewise
  };

  /// A flatten that the log does not have yet.
  struct unlogged_flatten {
    risk::command::flatten wanted;
    std::uint64_t after = 0; // the number of the scope's flatten before this one
    std::uint64_t read = 0;  // the version of the rules when it was asked for
    base::time_point writes_from{};
    std::shared_ptr<run> alone{}; // null: it has not run without a master yet
    bool is_for_loss = false;     // it ends when a master is back, whose guard judges the limit anew
    bool is_overtaken = false;    // nodes that have a master have traded since
  };

  std::map<std::uint64_t, std::shared_ptr<run>> runs{}; // by number
  std::map<std::string, unlogged_flatten> unlogged{};   // by scope
  risk::try_budget budget{};
  risk::exit_watch exits{};
  alert_monitor alerts{};
};

/// Carries out what the guard's rules decide: it sends the orders, the cancels and the edits that the targets and the
/// exits lack, and tells of missing protection. Of the guard's thread.
class target_runner {
public:
  static constexpr std::chrono::milliseconds request_max{4'000};
  static constexpr std::size_t closing_orders_max = 64; // without an answer

  /// Without a master it closes nothing if the others have traded within this time, or since it was asked.
  static constexpr std::chrono::milliseconds others_quiet_for{10'000};

  /// After a restart an older flatten is given up: nobody waits for it any more, and its scope may have new positions.
  static constexpr std::chrono::minutes recalled_within{15};

  /// Makes a completion for any thread, which runs on the guard's.
  using completion_maker = std::function<session::on_outcome(session::on_outcome)>;

  /// `inputs` outlives it.
  target_runner(const guard_inputs& inputs, completion_maker here) : inputs_{inputs}, here_{std::move(here)} {}

  [[nodiscard]] target_memory& memory() noexcept { return memory_; }

  /// The flatten stands from now on, also if the log does not take it.
  void expect(const risk::command::flatten& wanted, std::uint64_t after, base::moment now, bool is_for_loss = false);

  /// Without a master: whether this node's count of the scope is right, and the others have not traded lately.
  [[nodiscard]] bool may_judge_alone(const std::string& scope, base::moment now) const;

  /// Takes up the flattens that an earlier run of the node could not write to the log.
  void recall_unlogged(base::moment now);

  void advance(base::moment now);
  void watch_exits(const risk::holdings& with_stops, const risk::heard_marks& marks, base::moment now);

  /// False: no target stands, or all are overdue.
  [[nodiscard]] bool is_hurried() const noexcept { return is_hurried_; }

  [[nodiscard]] bool has_targets() const noexcept { return !memory_.runs.empty() || !memory_.unlogged.empty(); }

  /// With the latest reading of each account.
  [[nodiscard]] risk::holdings read() const;

private:
  [[nodiscard]] bool is_mine(const risk::flatten_rule& rule) const;
  void write(risk::command::any what) const;
  void ask_for(const std::set<std::string>& accounts) const;
  void advance(const std::shared_ptr<target_memory::run>& run, const risk::flatten_rule& rule,
               const risk::holdings& held, base::moment now);
  void take_over(const risk::flatten_rule& rule, const risk::holdings& held, base::moment now) const;
  void advance_unlogged(const risk::holdings& held, base::moment now);
  void advance_alone(target_memory::unlogged_flatten& flatten, const risk::holdings& held, base::moment now);
  void store_unlogged();
  void give_up(const std::string& scope, std::string_view why, base::moment now) const;
  void send_order(const risk::closing_order& wanted, std::uint64_t number, const risk::holdings& held,
                  std::weak_ptr<target_memory::run> run);

  const guard_inputs& inputs_;
  completion_maker here_;
  target_memory memory_;
  std::set<risk::position_place> busy_;
  std::string stored_; // the note of the unlogged flattens
  std::uint64_t orders_sent_ = 0;
  bool is_hurried_ = false;
};

} // namespace cafnode::trading
