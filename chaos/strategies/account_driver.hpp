#pragma once

#include "actors/risk/account_board.hpp"
#include "actors/risk/rule_command.hpp"
#include "actors/session/order_messages.hpp"
#include "chaos/plan/run_plan.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"
#include "chaos/run/world.hpp"
#include "chaos/strategies/strategy_checker.hpp"

#include <functional>

namespace cafnode::chaos {

inline constexpr std::int64_t account_opening_price = 60'000;
inline constexpr std::int64_t account_lot = 200; // as plans count

/// What the run does for the trial.
struct account_hooks {
  std::function<void(const fault_order&)> strike;
  std::function<void(const other_operation&)> trade_by_hand;
  std::function<bool()> is_settled;
  std::function<void(std::string)> note;                       // a line of the run's story
  std::function<void(const std::function<void()>&)> set_scene; // runs its argument without rare branches
};

/// Moves the price, and offers more than any trial trades. `other_instrument` is empty for the market's own.
void offer_at(world& where, const run_plan& plan, std::int64_t price, const std::string& other_instrument = {});

/// A person's order that trades at any price of a trial.
[[nodiscard]] other_operation taking(bool buys, std::int64_t planned);

/// What the trials of one account share: they let time pass, move the price, trade for keys, and lose nodes.
class account_driver {
protected:
  static constexpr std::chrono::milliseconds tick{100};

  account_driver(world& where, const run_plan& plan, const account_hooks& hooks);

  [[nodiscard]] base::numeric lots(std::int64_t count) const;
  /// What the exchange's books have of the market's instrument.
  [[nodiscard]] base::numeric account_size();

  void pass(base::duration span);
  bool pass_until(base::duration most, const std::function<bool()>& holds, base::duration step = tick);
  void move_price(std::int64_t to);
  [[nodiscard]] computer& some_host();
  void change(const risk::command::any& what);
  /// Without a price it is a market order. A negative amount sells.
  [[nodiscard]] session::place_order order_of(const std::string& key, std::int64_t planned, std::int64_t price);
  void place(const std::string& key, std::int64_t planned, std::int64_t price, session::on_outcome finish,
             const std::string& other_instrument = {});
  /// It sets the scene, so no rare branch refuses it.
  void trade(const std::string& key, std::int64_t planned);
  /// A node is lost just before or just after the event, and the next storm of the plan begins with that.
  void with_fault(const std::function<void()>& event);
  /// Whether all nodes run, no fault lasts, and the pool is at rest.
  [[nodiscard]] bool is_back();

  [[nodiscard]] violation broken(std::string rule, std::string why) const;
  void blame(std::string rule, std::string why);

  world& world_;
  const run_plan& plan_;
  const account_hooks& hooks_;
  const simulated_market& market_;
  base::rng chance_;
  std::string future_; // a second instrument; empty: there is none
  venues::delivery delivery_{};
  std::vector<venues::funding_payment> bookings_; // that every reading lists
  bool has_prices_ = true;
  std::int64_t price_ = account_opening_price;
  strategy_findings found_;

private:
  void stand_in_for_gateway(computer& host);
  void begin_storm();

  std::size_t storms_ = 0;
  base::time_point storm_ends_at_{};
  std::size_t orders_ = 0;
};

} // namespace cafnode::chaos
