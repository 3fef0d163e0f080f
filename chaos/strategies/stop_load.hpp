#pragma once

#include "actors/risk/rule_command.hpp"
#include "chaos/plan/run_plan.hpp"
#include "chaos/strategies/gateway_client.hpp"
#include "chaos/strategies/stop_checker.hpp"

namespace cafnode::chaos {

/// A strategy that guards a long position with stops, its operator, and a market that moves. A second key is long in
/// the same instrument and is flattened, so that the exchange's reduce-only alone would not hold it at zero.
class stop_load final : private deaf_listener {
public:
  /// The steps begin so long before the faults.
  static constexpr std::chrono::seconds lead{6};

  /// `where` and `plan` outlive it. `note` takes a line for the run's story.
  stop_load(world& where, const run_plan& plan, std::function<void(std::string)> note);

  /// Makes the keys and their positions, and puts the steps on the agenda. Time passes. False: that has failed.
  [[nodiscard]] bool begin();
  /// All faults have ended.
  void note_healed();
  /// Resumes and flattens once more, as an operator would whose commands have met a fault.
  void clear_up();

  [[nodiscard]] bool is_idle() const;
  [[nodiscard]] strategy_findings check();

  /// See bounds::stop_overdue_us.
  [[nodiscard]] std::int64_t overdue_us() const noexcept { return overdue_us_; }

private:
  void on_event(std::size_t node, const boost::json::object& params) override;

  void tick();
  bool await(const std::function<bool()>& holds);
  void change(std::size_t node, risk::command::any what);
  void log_in(const std::string& key);
  bool buy(const std::string& key, std::int64_t planned);
  void call(std::string method, boost::json::object params, std::function<void(const call_outcome&)> then = {});
  void take(const stop_step& step);
  void place(base::rng chance, bool wants_partner, const std::string& partner);
  void edit(std::size_t which, base::numeric trigger);
  void flatten_twice(std::size_t node, base::rng& chance);
  void move_price(std::int64_t to, std::int64_t offered = 10'000);
  void jump(base::rng& chance);
  [[nodiscard]] base::numeric trigger_at(bool is_above, base::rng& chance) const;
  [[nodiscard]] base::numeric position_of(const std::string& key, computer& at) const;

  world& world_;
  const run_plan& plan_;
  std::function<void(std::string)> note_;
  std::string instrument_;
  std::optional<gateway_client> client_;
  stop_history history_;
  std::int64_t overdue_us_ = 0;
  std::int64_t price_ = 0;
  bool has_loss_limit_ = false;
  std::size_t logins_ = 0;
  std::size_t ticks_ = 0;
  std::size_t steps_left_ = 0;
};

} // namespace cafnode::chaos
