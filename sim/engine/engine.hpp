#pragma once

#include "sim/engine/market_control.hpp"
#include "sim/engine/market_flow.hpp"
#include "sim/engine/order_entry.hpp"
#include "sim/engine/venue_rules.hpp"

namespace cafnode::sim {

/// One exchange without its protocol: books, orders, accounts and the other traders. No JSON, no socket, no clock;
/// chance comes from the seed. The constructor calls neither listener, and the books are empty until the first `step`.
class engine final : public market_control {
public:
  /// Both listeners outlive it.
  engine(exchange_options options, venue_rules rules, matching_listener& listener, order_recorder& recorder);
  engine(const engine&) = delete;
  engine& operator=(const engine&) = delete;

  /// Moves the market on, and sets off the orders that wait for a price.
  void step(base::moment now);

  /// What a gateway can tell before the engine acts: why `place` or `edit` would refuse now. Changes and logs nothing.
  [[nodiscard]] check_result check(const order_request& asked, base::moment now);
  [[nodiscard]] check_result check_edit(const order& changing, const edit_request& asked, base::moment now);

  /// An id for `order_request::id`, for a gateway that answers before the engine has the order.
  [[nodiscard]] std::string reserve_order_id(const listing& at) { return matching_.next_order_id(at.what); }

  /// Requests of a client. `by` is its connection, 0 over HTTP. Refusals are logged.
  [[nodiscard]] order_result place(order_request asked, base::moment now);
  [[nodiscard]] order_result edit(order& changing, const edit_request& asked, std::uint64_t by, base::moment now);
  void cancel(order& open, std::uint64_t by, base::moment now, cancel_reason reason = cancel_reason::requested);

  /// Ends a partly filled order as filled: its amount becomes what it has traded.
  void cut_to_filled(order& open, std::uint64_t by, base::moment now);

  /// The exchange cancels an open order by itself.
  void cancel_for(order& open, cancel_reason reason, base::moment now) { matching_.cancel(open, reason, now); }

  [[nodiscard]] std::vector<order_report> open_orders() override;
  [[nodiscard]] std::vector<label_report> labels_used_twice() override;
  bool fill_order(const std::string& order_id, numeric amount, base::moment now) override;
  bool cancel_order(const std::string& order_id, std::string_view reason, base::moment now) override;
  std::vector<std::string> fill_partly(std::size_t count, numeric amount, base::moment now) override;
  bool move_price(const price_move& move, base::moment now) override;
  bool set_balance(const std::string& account, const std::string& currency, numeric amount) override;
  [[nodiscard]] std::vector<position_report> positions() override;

  [[nodiscard]] const exchange_options& options() const noexcept { return options_; }

  [[nodiscard]] listings& instruments() noexcept { return listings_; }

  [[nodiscard]] order_store& orders() noexcept { return orders_; }

  [[nodiscard]] ledger& accounts() noexcept { return ledger_; }

  [[nodiscard]] matching& matcher() noexcept { return matching_; }

  [[nodiscard]] order_entry& entry() noexcept { return entry_; }

private:
  void deliver_expired(base::moment now);
  void list_successors(const std::vector<listing*>& expired, base::moment now);
  [[nodiscard]] std::set<std::size_t> forget_oldest_expired();
  [[nodiscard]] order* find_controlled(const std::string& order_id);

  exchange_options options_;
  venue_rules rules_;
  listings listings_;
  order_store orders_;
  ledger ledger_;
  matching matching_;
  order_entry entry_;
  market_flow flow_;
  matching_listener& listener_;
  base::rng fill_chance_;
  std::deque<std::size_t> replaced_; // delivered instruments that have a successor, oldest first
};

} // namespace cafnode::sim
