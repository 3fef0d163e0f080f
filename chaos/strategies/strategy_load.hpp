#pragma once

#include "actors/risk/rule_book.hpp"
#include "chaos/strategies/copy_reader.hpp"
#include "chaos/strategies/rule_operator.hpp"
#include "chaos/strategies/strategy_trader.hpp"
#include "chaos/strategies/stream_reader.hpp"

namespace cafnode::chaos {

/// The strategies of a virtual world, their operator, and the market data for their limits.
class strategy_load {
public:
  /// `where` has a pool. Both outlive this.
  strategy_load(world& where, const strategy_plan& plan);
  strategy_load(const strategy_load&) = delete;
  strategy_load& operator=(const strategy_load&) = delete;

  /// Opens the gateways, creates keys and limits, and has the strategies log in.
  void set_up();
  [[nodiscard]] bool is_ready() const;
  /// The plan's times count from now.
  void begin();
  /// Whether the plan is over, and nobody waits for an answer.
  [[nodiscard]] bool is_idle() const;

  /// A user has asked for the order at this price, now or earlier.
  void note_user(base::numeric price, base::numeric amount) {
    history_.users.emplace(price, user_request{world_.age_us(), amount});
  }

  /// With what each node shows now.
  [[nodiscard]] const strategy_history& at_rest();

private:
  struct watched_node {
    std::uint64_t start = 0; // of its process; 0: none runs
    bool is_master = false;
    bool has_list = false;                // of instruments
    std::uint64_t run = 0;                // of its pools
    std::optional<std::size_t> absence{}; // its place in the history, while it lasts
    std::optional<stream_reader> reader{};
  };

  [[nodiscard]] strategy_trader& partner_of(std::size_t strategy);
  void tick();
  void watch(std::size_t node);
  void watch_absence(std::size_t node);
  void watch_positions(const risk::rule_book& rules);
  void watch_list(std::size_t node);
  void watch_sweep();
  void supply_marks();
  void lift_halts();

  [[nodiscard]] base::duration age() const { return begun_ ? world_.time().now() - *begun_ : base::duration{}; }

  world& world_;
  const strategy_plan& plan_;
  strategy_history history_;
  rule_operator operator_{world_, history_};
  std::deque<strategy_trader> traders_;
  std::deque<copy_reader> copies_;
  std::vector<watched_node> nodes_;
  std::optional<base::time_point> begun_;
  std::uint64_t home_epoch_ = 0;
  std::uint64_t positions_seen_ = 0; // the number of the latest change of a position that a node has shown
};

} // namespace cafnode::chaos
