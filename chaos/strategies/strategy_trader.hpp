#pragma once

#include "chaos/strategies/strategy_session.hpp"

namespace cafnode::chaos {

/// One strategy's orders, edits and cancels. It pays no heed to limits or halts.
class strategy_trader {
public:
  /// `where` and `history` outlive this.
  strategy_trader(world& where, strategy_history& history, std::string name, strategy_traits traits)
      : world_{where}, history_{history}, session_{where, history, std::move(name), std::move(traits)} {}

  /// `partner` has the same key, and takes part in races and bursts. It may be this strategy itself.
  void act(const strategy_step& step, strategy_trader& partner);

  [[nodiscard]] strategy_session& session() noexcept { return session_; }

  [[nodiscard]] bool may_trade() const noexcept { return session_.may_trade(); }

  [[nodiscard]] bool is_idle() const noexcept { return session_.is_idle(); }

  /// The log rejects a try under a lease that has ended, also after a later try has arrived under the next lease. So
  /// such a rejection tells only of the lease of the first try.
  void note_rejections();

private:
  struct request {
    strategy_act act = strategy_act::place; // or edit, or cancel
    std::size_t order = 0;
    base::numeric amount{};
    base::numeric price{};
    bool is_immediate = false;
  };

  void disturb(const strategy_step& step, gateway_client& client);
  void trade(const strategy_step& step, strategy_trader& partner);
  void cross(const strategy_step& step, strategy_trader& partner);
  [[nodiscard]] std::size_t new_order(const strategy_step& step);
  void place(const strategy_step& step, std::size_t order);

  void place(const strategy_step& step) { place(step, new_order(step)); }

  void change(const strategy_step& step, std::vector<request>& resting);
  [[nodiscard]] base::numeric new_price(std::size_t order, price_range range);
  void send(const request& what, std::string method, boost::json::object params);
  void on_outcome(const request& what, const call_outcome& said);
  void note_promise(const request& what, const call_outcome& said);
  void count_refusal(const request& what, const call_outcome& said);

  world& world_;
  strategy_history& history_;
  strategy_session session_;
  std::map<std::size_t, std::uint64_t> first_leases_; // by order
  std::vector<request> resting_;                      // as far as it has heard
};

} // namespace cafnode::chaos
