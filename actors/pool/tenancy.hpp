#pragma once

#include "actors/orders/instrument_table.hpp"
#include "actors/pool/berth.hpp"

namespace cafnode::pool {

/// The sessions that a node has for pools: it starts through a depot what the log gives it, and stops what that takes
/// away. To each exchange it has a probe, a session without a login: so the way there and its instruments are known
/// before they are needed.
class tenancy {
public:
  /// `changed` is called by the keeper when a session has another phase.
  tenancy(keeper_context& context, std::function<void()> changed);
  ~tenancy();

  /// Does what the log says now, and gives it what the sessions have for it.
  void follow();
  void report(bool is_due);

  /// The node is about to end. Sessions that nobody takes over then end as any other does.
  void leave() { leaves_since_ = at_.now(); }

  [[nodiscard]] bool is_leaving() const noexcept { return leaves_since_.has_value(); }

  /// Whether it has a connection that another node could take.
  [[nodiscard]] bool can_hand_over() const;

  /// Null: this node does not have it under that epoch.
  [[nodiscard]] berth* find(std::string_view connection, std::uint64_t epoch);
  [[nodiscard]] std::vector<reach> reaches();
  /// Of the connections at which an order would have to wait.
  [[nodiscard]] std::vector<queue_wait> waits();
  /// Null: not known here, or not yet.
  [[nodiscard]] std::shared_ptr<const orders::instrument_table> instruments(const std::string& exchange) const;

private:
  struct probe {
    std::shared_ptr<session::connection_record> record;
    reach way;
    trip_meter trips{};
  };

  void hold_shares();
  void take_up(const std::string& name, const pool_offer& offer);
  void give_up(const std::string& name, berth& one);
  std::shared_ptr<session::connection_record> start(const std::string& name, session::wanted_connection wanted);
  void stopped(const std::string& name);

  keeper_context& at_;
  std::shared_ptr<session::depot> depot_;
  session::wanted_tree wanted_;
  caf::actor sessions_;
  by_name<std::shared_ptr<session::rate_budget>> budgets_; // by account
  by_name<berth> berths_;
  by_name<std::uint64_t> last_epochs_; // under which each was taken up
  std::vector<probe> probes_;
  std::optional<base::time_point> leaves_since_;
};

} // namespace cafnode::pool
