#pragma once

#include "actors/risk/holdings.hpp"
#include "actors/risk/position_prices.hpp"
#include "actors/risk/risk_board.hpp"
#include "runtime/base/spare_objects.hpp"
#include "trading/strategy_service.hpp"

namespace cafnode::session {
class depot;
} // namespace cafnode::session

namespace cafnode::trading {

struct account_inputs {
  std::string node;
  const base::clock_source* clock = nullptr;
  std::shared_ptr<risk::risk_board> risk;
  std::shared_ptr<const session::board> board;
  std::weak_ptr<const session::depot> sessions;
  std::shared_ptr<strategy_service> strategies;
  std::shared_ptr<const pool::pool_board> pools;        // null: the node is in no cluster
  std::shared_ptr<const orders::order_records> records; // of its own connections; may be null
};

/// Gives other threads what the pools hold, from the cluster's log or from a single node's ledgers, and the mark
/// prices. It keeps its copies between calls, so the trading thread copies only what has changed.
/// Any thread.
class holdings_reader {
public:
  /// `inputs` outlive it.
  explicit holdings_reader(const account_inputs& inputs);
  ~holdings_reader();

  /// Never null. Do not keep it: the next call would have to make a whole new copy.
  [[nodiscard]] std::shared_ptr<const risk::holdings> read(risk::which_orders which);

  /// The prices of this moment, for one thread. It keeps wanted what it is asked for, and sets `is_loading`, which may
  /// be null, if a price is on its way.
  [[nodiscard]] risk::heard_marks marks(bool* is_loading = nullptr) const;
  /// The fresh prices that the node has anyway. It subscribes to none, so the pools' stored prices fill in.
  [[nodiscard]] risk::heard_marks marks_at_hand() const;

  /// Null: a single node has no ledgers.
  [[nodiscard]] std::shared_ptr<const orders::order_records> records() const;

private:
  class copy;

  void read_pools(copy& to, risk::which_orders which) const;
  void read_own(copy& to, risk::which_orders which) const;
  void add_contracts(risk::pool_holdings& pool, const orders::instrument_table* table);

  const account_inputs& inputs_;
  base::time_point started_;
  base::spare_objects<copy> copies_;
  base::spare_objects<risk::mark_board> marks_;
  std::mutex mutex_; // of `contracts_`
  /// By pool, of its positions. An exchange stops listing an instrument on the day on which it expires.
  std::map<std::string, risk::rule_book::by_name<venues::instrument_rules>> contracts_;
};

} // namespace cafnode::trading
