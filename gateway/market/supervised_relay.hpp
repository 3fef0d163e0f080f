#pragma once

#include "gateway/market/connection_task.hpp"
#include "gateway/market/relay_source.hpp"

#include <optional>

namespace cafnode::gateway {

/// The gateway's access to a relay_source that an actor owns. The actor stays while one node after another is tried,
/// so an outage costs no restart.
class supervised_relay {
public:
  /// `topics` outlives it; `on_news` is as for an exchange_source.
  supervised_relay(const event_loop& loop, topic_table& topics, std::function<void(const topic*)> on_news);

  /// Dials as soon as the actor runs.
  void dial(relay_peer peer);
  void hang_up();
  void tick();

  /// Whether it has a connection, or is about to dial.
  [[nodiscard]] bool is_in_use() const noexcept { return next_peer_ || source() != nullptr; }

  /// Null: it has no connection.
  [[nodiscard]] relay_source* source() const noexcept;

  [[nodiscard]] bool is_live() const noexcept { return source() != nullptr && source()->is_live(); }

private:
  struct task;

  [[nodiscard]] std::unique_ptr<connection_task> make_task(const event_loop& loop);
  void on_actor_end(const std::string& why);

  const event_loop& loop_;
  topic_table& topics_;
  std::function<void(const topic*)> on_news_;
  std::optional<relay_peer> next_peer_;
  task* task_ = nullptr; // the actor's; null while none runs
  connection_handle actor_;
};

} // namespace cafnode::gateway
