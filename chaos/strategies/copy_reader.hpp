#pragma once

#include "chaos/strategies/gateway_client.hpp"
#include "chaos/strategies/strategy_history.hpp"

namespace cafnode::chaos {

/// The process of a read-only key of one pool. It writes into the history what it is shown.
class copy_reader final : private client_listener {
public:
  /// `where` and `history` outlive this. `key` is the change that has made its key.
  copy_reader(world& where, strategy_history& history, const rule_change& key);

  /// It goes to the next node now and then, so that every node has to resume its stream.
  void tick(bool may_move);

private:
  [[nodiscard]] socket_tap tap_for(std::size_t) override { return {}; }

  void on_note(std::size_t node, const std::string& text) override;

  void on_wrong_credentials() override {}

  void on_lease(std::size_t, std::uint64_t, std::int64_t) override {}

  void on_lease_ended(std::uint64_t) override {}

  void on_subscribed(std::size_t node, const boost::json::object& result) override;
  void on_event(std::size_t node, const boost::json::object& params) override;

  world& world_;
  strategy_history& history_;
  std::size_t place_; // among the history's copies
  std::string stream_;
  base::time_point moves_at_;
  gateway_client client_;
};

} // namespace cafnode::chaos
