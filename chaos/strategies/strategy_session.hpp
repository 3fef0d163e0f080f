#pragma once

#include "chaos/strategies/gateway_client.hpp"
#include "chaos/strategies/session_tap.hpp"
#include "clients/cpp/order_table.hpp"

namespace cafnode::chaos {

/// One strategy's process. It runs a gateway_client, hangs, dies and starts again, and writes into the history what it
/// is told of its leases and its stream.
class strategy_session final : private client_listener {
public:
  /// `where` and `history` outlive this.
  strategy_session(world& where, strategy_history& history, std::string name, strategy_traits traits);

  void tick();

  void hang(std::chrono::milliseconds lasts);
  void die();
  void leave();
  void start();

  /// Null: it does not run now.
  [[nodiscard]] gateway_client* client() noexcept { return is_running() ? &*client_ : nullptr; }

  /// Whether it runs, and has once been given its stream, and a lease if it needs one.
  [[nodiscard]] bool may_trade() const noexcept;

  [[nodiscard]] bool is_idle() const noexcept { return !client_ || client_->is_idle(); }

  /// The latest that it was told of.
  [[nodiscard]] std::uint64_t lease() const noexcept { return lease_; }

  [[nodiscard]] const std::string& key() const noexcept { return traits_.key; }

  [[nodiscard]] const strategy_traits& traits() const noexcept { return traits_; }

  /// The result of an order, an edit or a cancel.
  void on_result(const boost::json::object& result);

  /// Adds a line to the replay.
  void say(const std::string& text);

private:
  [[nodiscard]] bool is_running() const noexcept { return client_ && world_.time().now() >= hangs_until_; }

  [[nodiscard]] std::string session() const { return name_ + "-" + std::to_string(sessions_); }

  void set_reading(bool is_current);

  [[nodiscard]] socket_tap tap_for(std::size_t node) override { return tap_->tap_for(node); }

  void on_note(std::size_t node, const std::string& text) override;

  void on_wrong_credentials() override { set_reading(false); }

  void on_lease(std::size_t node, std::uint64_t number, std::int64_t asked_us) override;
  void on_lease_ended(std::uint64_t number) override;
  void on_subscribed(std::size_t node, const boost::json::object& result) override;
  void on_event(std::size_t node, const boost::json::object& params) override;
  void on_notice(std::size_t node, std::string_view method, const boost::json::object& params) override;
  void merge(const boost::json::object& params, bool is_early);

  world& world_;
  strategy_history& history_;
  std::string name_;
  strategy_traits traits_;
  std::size_t node_;             // that it has subscribed at last
  std::uint64_t node_start_ = 0; // of that node's process; 0: none
  std::uint64_t sessions_ = 0;
  std::uint64_t lease_ = 0;
  std::size_t held_at_ = 0;            // the node that has confirmed the lease last
  std::optional<std::size_t> reading_; // its place in the history
  base::time_point hangs_until_{};
  std::shared_ptr<session_tap> tap_;
  std::optional<strategy::order_table> shown_; // the C++ client's own; made anew with each process
  std::optional<gateway_client> client_;       // none: it has died or left
};

} // namespace cafnode::chaos
