#pragma once

#include "trading/pools/hedge_context.hpp"

namespace cafnode::pool {

/// Turns what the log owes by hedge rules into market orders in their target pools, on the node whose turn that is. Two
/// nodes that both do it place each amount once: see hedge_book.
class hedge_placer {
public:
  static constexpr std::chrono::seconds alarm_after{10};       // of a rule that cannot go on
  static constexpr std::chrono::seconds open_alarm_after{30};  // of an order without an outcome
  static constexpr std::chrono::seconds retired_for{60};       // then what a removed rule still owes is given up
  static constexpr std::chrono::milliseconds pause_first{200}; // after an order that filled nothing; doubles
  static constexpr std::chrono::seconds pause_max{30};

  hedge_placer(keeper_context& context, order_router& router) : at_{context}, router_{router} {}

  /// Tells the log the hedge rules of this node's configuration.
  void announce();
  /// Does nothing unless a rule has open orders, or owes something else than before.
  void settle();
  void review();

private:
  struct order_progress {
    base::time_point since{};
    base::time_point not_before{};
    bool is_asked = false;
    std::optional<std::string> failure{};
  };

  /// What this node remembers of one rule.
  struct rule_progress {
    std::uint64_t command = 0;
    std::uint32_t failures = 0;
    base::time_point not_before{};
    base::numeric followed_owed{}; // at the last review
    base::numeric seen_owed{};
    base::time_point next_look{}; // while that is owed and no order is open
    base::time_point next_preparation{};
    std::optional<base::time_point> stuck_since{};
    std::optional<base::time_point> retired_since{};
    std::map<std::uint64_t, order_progress> orders{};
  };

  void prepare(const hedge_row& row, rule_progress& so_far);
  void note_times(const hedge_row& row, rule_progress& so_far) const;
  void step(const hedge_row& row, rule_progress& so_far);
  void place(const hedge_row& row, const hedge_order& order, rule_progress& so_far);
  [[nodiscard]] std::string why_stuck(const hedge_row& row, const rule_progress& so_far, const hedge_plan& plan) const;
  void watch(const hedge_row& row, rule_progress& so_far, const std::string& why);

  keeper_context& at_;
  order_router& router_;
  std::uint64_t announcement_ = 0; // its place in the outbox
  std::shared_ptr<std::map<std::uint64_t, rule_progress>> rules_ =
      std::make_shared<std::map<std::uint64_t, rule_progress>>(); // the router may answer last
};

} // namespace cafnode::pool
