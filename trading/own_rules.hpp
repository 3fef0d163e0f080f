#pragma once

#include "actors/risk/key_planner.hpp"
#include "actors/risk/risk_board.hpp"
#include "actors/risk/trading_state.hpp"
#include "actors/session/board.hpp"
#include "actors/session/order_messages.hpp"
#include "runtime/observe/event.hpp"
#include "trading/own_cancel_relay.hpp"
#include "trading/rule_notes.hpp"

#include <functional>
#include <memory>
#include <set>

namespace cafnode::orders {
class order_records;
} // namespace cafnode::orders

namespace cafnode::trading {

class profit_notes;

struct own_rules_inputs {
  std::string node;
  const base::clock_source* clock = nullptr;
  std::shared_ptr<const session::board> board;
  std::shared_ptr<risk::risk_board> risk;
  std::shared_ptr<orders::order_records> records; // null: nothing outlives the process
  bool is_clustered = false;
  std::function<void(observe::event)> tell{}; // may be empty
};

/// The risk rules of a node's own connections. Without a cluster the rules and profits live here, and in the node's
/// journal. In a cluster they come from the log, and only the halts are copied to the journal, so that they hold from
/// the first moment of a restart, and so that a local halt is still written after one. Either way it cancels the own
/// connections' orders that the rules forbid. Of the trading thread.
class own_rules {
public:
  /// Publishes what the journal has. Before any connection is made.
  explicit own_rules(own_rules_inputs inputs);

  /// Without a cluster. Completes once the journal has the change.
  void change(const risk::command::any& what, const session::on_outcome& finish);
  /// Without a cluster: prices, contracts and funding of one connection, which are stored together.
  void book(const std::string& connection, const std::vector<risk::command::any>& bookings);
  /// Null in a cluster, and without a journal's records.
  [[nodiscard]] const risk::profit_book* profits_of(std::string_view connection) const;

  /// In a cluster: the board has other rules.
  void follow();
  /// The node stops. Without a cluster no lease outlives it, so their orders are cancelled while that can be done.
  void end_leases();

  /// Ends the leases that have run out, and relays cancels. Gives the time until the next call.
  base::duration tick();

private:
  /// What commands have changed since the rules were last stored and published.
  struct unstored {
    bool has_rules = false;
    std::set<std::string> profits{}; // by connection
    std::set<std::string> values{};  // that were saved or cleared, by key
    std::vector<risk::rule_news> news{};
  };

  [[nodiscard]] risk::rule_result apply(const risk::command::any& what);
  [[nodiscard]] risk::rule_result apply(const risk::command::any& what, unstored& pending);
  /// True: more are waiting.
  [[nodiscard]] bool apply_position_reports();
  void store_and_publish(const unstored& pending);
  [[nodiscard]] risk::trading_state state();
  void open_positions();
  void pass_keys(base::time_point now);
  void store_halt_for_copy();

  own_rules_inputs inputs_;
  std::shared_ptr<orders::order_records> records_; // those of the inputs, or empty ones
  risk::rule_book rules_;                          // without a cluster
  std::shared_ptr<profit_notes> profits_;          // null: see `profits_of`
  own_cancel_relay relay_;
  risk::key_planner keys_;
  rule_notes notes_{records_, inputs_.is_clustered};
  base::time_point sweep_due_{};
};

} // namespace cafnode::trading
