#pragma once

#include "chaos/life/world.hpp"
#include "chaos/strategies/stream_reader.hpp"

namespace cafnode::chaos {

/// One strategy's hold on the cluster: it keeps a lease and reads its stream at one node, and goes to the next when
/// that fails.
class strategy_session {
public:
  /// `where` and `history` outlive this.
  strategy_session(world& where, strategy_history& history, std::string name, strategy_traits traits);

  void tick();

  void hang(std::chrono::milliseconds lasts) { hangs_until_ = world_.time().now() + lasts; }

  void die();
  void leave();
  void start();
  void move();

  /// Whether it runs, and has a lease that it believes in or needs none.
  [[nodiscard]] bool may_trade() const noexcept;

  [[nodiscard]] bool is_running() const noexcept { return !is_dead_ && world_.time().now() >= hangs_until_; }

  [[nodiscard]] std::uint64_t lease() const noexcept { return lease_; }

  [[nodiscard]] std::size_t node() const noexcept { return node_; }

  [[nodiscard]] const std::string& key() const noexcept { return traits_.key; }

  [[nodiscard]] const std::string& name() const noexcept { return name_; }

private:
  [[nodiscard]] computer& host() const { return *world_.computers()[node_]; }

  [[nodiscard]] std::string session() const { return name_ + "-" + std::to_string(sessions_); }

  void keep_lease(control::strategy_service& service);
  void hold(control::strategy_service& service);
  void on_held(std::uint64_t number, std::size_t node, std::int64_t asked_us);
  void note_renewal(std::uint64_t number, std::size_t node, std::int64_t at_us);
  void read_stream(control::strategy_service& service);
  void say(const std::string& text);

  world& world_;
  strategy_history& history_;
  std::string name_;
  strategy_traits traits_;
  std::size_t node_;
  std::uint64_t node_start_ = 0; // of the process that it is connected to; 0: none
  std::uint64_t sessions_ = 1;
  std::uint64_t lease_ = 0;
  std::size_t held_at_ = 0; // the node that has confirmed it last
  bool is_held_ = false;    // at this node
  bool is_dead_ = false;
  base::time_point holds_until_{}; // it waits for an answer
  base::time_point hangs_until_{};
  std::optional<stream_reader> reader_;
};

} // namespace cafnode::chaos
