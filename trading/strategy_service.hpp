#pragma once

#include "trading/order_service.hpp"
#include "trading/own_rules.hpp"

#include <chrono>
#include <memory>
#include <string>

namespace cafnode::trading {

/// The one way to change a node's keys, limits and halts, and to hold the leases of strategies: in the cluster's log,
/// or on the node itself if it has no cluster. Of the trading thread, but where a method says otherwise.
class strategy_service : public std::enable_shared_from_this<strategy_service> {
public:
  using milliseconds = std::chrono::milliseconds;
  using on_lease = std::function<void(const base::result<std::uint64_t, session::order_outcome>&)>;

  /// `pools` is null outside a cluster.
  strategy_service(std::shared_ptr<own_rules> own, std::shared_ptr<order_service> orders,
                   std::shared_ptr<risk::risk_board> risk, std::shared_ptr<const pool::pool_board> pools,
                   const base::clock_source& clock);

  /// Any thread; it does not block.
  void change(risk::command::any what, milliseconds deadline, session::on_outcome finish);

  /// Prices, contracts and funding of one pool. What is lost is found missing again. Any thread.
  void book(const std::string& pool, const std::vector<risk::command::any>& bookings, milliseconds deadline);

  /// See own_rules::profits_of.
  [[nodiscard]] const risk::profit_book* own_profits_of(std::string_view connection) const {
    return own_->profits_of(connection);
  }

  /// Holds the session's lease at this node, and starts a new one if there is none and that is wanted. Completes with
  /// its number.
  void hold(const risk::command::hold_lease& wanted, milliseconds deadline, on_lease finish);
  /// Starts the countdown again, and gives the lease's number; 0: it has ended, or is not held here.
  [[nodiscard]] std::uint64_t renew(const std::string& key, const std::string& session);
  /// Starts the countdown of a lease that the log has, without waiting for the log to know of that. Gives its number;
  /// 0: there is none.
  [[nodiscard]] std::uint64_t join(const std::string& key, const std::string& session, milliseconds timeout);
  /// This node lets go of the lease after that time, unless it is renewed before.
  void release(const std::string& key, const std::string& session, milliseconds after = {});

  /// Whether this node is in touch with the log: if not, its strategies should go to another.
  [[nodiscard]] bool is_current() const;

  /// Has to be called again after the time that it gives.
  base::duration tick() { return own_->tick(); }

  /// See own_rules::end_leases. Any thread.
  void end_own_leases();

  [[nodiscard]] const std::shared_ptr<risk::risk_board>& board() const noexcept { return risk_; }

private:
  std::shared_ptr<own_rules> own_;
  std::shared_ptr<order_service> orders_;
  std::shared_ptr<risk::risk_board> risk_;
  std::shared_ptr<const pool::pool_board> pools_;
  const base::clock_source& clock_;
};

} // namespace cafnode::trading
