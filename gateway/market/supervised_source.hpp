#pragma once

#include "gateway/market/exchange_source.hpp"

namespace cafnode::gateway {

/// The gateway's access to an exchange_source that an actor owns. The actor starts when it is first needed. While it is
/// down, its topics are stale and reads wait. The methods are those of exchange_source.
class supervised_source {
public:
  /// `id` is the actor's name in the tree.
  supervised_source(const event_loop& loop, std::string id, source_spec spec, topic_table& topics,
                    std::function<void(const topic*)> on_news);

  void read(exchange_read wanted, on_read done);
  void follow(const std::shared_ptr<const conf::exchange_config>& exchange, const conf::connection_config* entry);
  void tick();

  [[nodiscard]] bool is_live() const noexcept { return source_ != nullptr && source_->is_live(); }

  [[nodiscard]] bool is_idle() const noexcept;
  [[nodiscard]] bool is_failing(base::duration patience) const;
  [[nodiscard]] std::string trouble() const;

private:
  [[nodiscard]] std::unique_ptr<connection_task> make_source(const event_loop& loop);
  void on_actor_end(const std::string& why);

  const event_loop& loop_;
  source_spec spec_;
  topic_table& topics_;
  std::function<void(const topic*)> on_news_;
  source_backlog backlog_;
  // The configuration that the next source has to follow before it dials.
  std::shared_ptr<const conf::exchange_config> next_exchange_;
  std::optional<conf::connection_config> next_entry_;
  std::optional<base::time_point> missed_since_; // it is needed, and no actor runs
  exchange_source* source_ = nullptr;            // the actor's; null while none runs
  connection_handle actor_;
};

} // namespace cafnode::gateway
