#pragma once

#include "actors/risk/rule_command.hpp"
#include "gateway/event_loop.hpp"
#include "trading/cancel_all.hpp"

#include <functional>
#include <list>
#include <map>
#include <memory>
#include <set>
#include <string>

namespace cafnode::trading {
class order_service;
class strategy_service;
} // namespace cafnode::trading

namespace cafnode::gateway {

class directory;

using session::on_outcome;
using session::refusal_reason;

/// The gateway's way to the order service and to leases. Every completion runs on the gateway's thread.
class order_entry {
public:
  using milliseconds = std::chrono::milliseconds;
  using on_lease = std::function<void(const base::result<std::uint64_t, session::order_outcome>&)>;
  using on_cancelled = trading::on_cancelled;

  /// `names` outlives it.
  order_entry(const event_loop& loop, std::shared_ptr<trading::order_service> orders,
              std::shared_ptr<trading::strategy_service> strategies, directory& names);

  /// In a cluster, a cancel of all orders also takes those that reach a node before the cancel has. So an order waits
  /// for the answer to one that would match it, for a second at most, or until a later request concerns it.
  void place(const std::string& pool, session::place_order order, milliseconds timeout, on_outcome done);
  void edit(const std::string& pool, session::edit_order order, milliseconds timeout, on_outcome done);
  void cancel(const std::string& pool, std::string name, milliseconds timeout, on_outcome done, bool is_early = false,
              std::uint64_t holder = 0);
  void cancel_all(trading::cancel_all_request wanted, milliseconds timeout, on_cancelled done);

  /// Renews the session's lease, and takes it up or starts one if this node does not hold it. Callers are answered in
  /// their order.
  void with_lease(const std::string& key, const std::string& session, milliseconds timeout, on_lease done,
                  bool may_create = true);

  void change_rules(risk::command::any what, milliseconds timeout, on_outcome done);

  [[nodiscard]] bool is_asking_for(const std::string& key, const std::string& session) const {
    return !holding_.empty() && holding_.contains({key, session});
  }

  /// The keyed IDs of the latest orders that were placed or edited here before that time.
  [[nodiscard]] std::set<std::string> sent_before(base::time_point time) const;

  /// Passes on the orders that have waited long enough for a cancel of all orders.
  void tick();

  [[nodiscard]] bool is_idle() const noexcept { return held_.empty(); }

  void stop();

  /// An order ID that no node has given before.
  [[nodiscard]] std::string new_id();

private:
  struct open_cancel {
    orders::order_filter filter;
    base::time_point until;
  };

  struct held_order {
    std::string pool;
    session::place_order order;
    milliseconds timeout;
    on_outcome done;
    std::uint64_t last_cancel = 0;              // it waits for none that came later
    std::vector<std::function<void()>> edits{}; // that follow it
  };

  struct sent_request {
    std::string keyed_id;
    base::time_point at{};
  };

  static constexpr std::size_t sent_kept = 1'024;

  void note_sent(const std::string& keyed_id);
  /// A halted key must not take away the stop with which an operator guards its position.
  [[nodiscard]] bool is_barred(std::string_view key, const std::function<bool(const orders::intent&)>& is_meant) const;
  [[nodiscard]] bool is_barred(const std::string& keyed_id) const;
  [[nodiscard]] on_outcome on_loop(on_outcome done) const;
  [[nodiscard]] bool must_wait(const session::place_order& order, std::uint64_t last_cancel) const;
  /// Passes on the held orders that need not wait any more, and those that are `wanted`.
  void release(const std::function<bool(const session::place_order&)>& wanted = {});

  std::shared_ptr<const event_loop> loop_; // without its sockets: completions keep it, and may outlive the thread
  std::shared_ptr<trading::order_service> orders_;
  std::shared_ptr<trading::strategy_service> strategies_;
  directory& names_;
  std::map<std::pair<std::string, std::string>, std::vector<on_lease>> holding_; // by key and session
  std::map<std::uint64_t, open_cancel> cancels_; // by their number; clients' limits on open requests bound both
  std::list<held_order> held_;
  std::vector<sent_request> sent_{sent_kept}; // a ring
  std::size_t sent_count_ = 0;
  std::uint64_t last_cancel_ = 0;
  std::string id_prefix_;
  std::uint64_t last_id_ = 0;
};

/// Why a strategy may not give an order this ID; empty: it may.
[[nodiscard]] std::string_view why_no_order_id(std::string_view id) noexcept;

} // namespace cafnode::gateway
