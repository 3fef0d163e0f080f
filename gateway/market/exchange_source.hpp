#pragma once

#include "gateway/market/connection_task.hpp"
#include "gateway/market/exchange_dialer.hpp"
#include "gateway/market/feed_publisher.hpp"
#include "gateway/market/handover.hpp"
#include "gateway/market/read_queue.hpp"
#include "runtime/base/backoff.hpp"

#include <memory>
#include <optional>

namespace cafnode::gateway {

/// What a source leaves to the source that replaces it.
struct source_backlog {
  read_queue reads{};           // not sent yet
  base::time_point dial_from{}; // a pause that the exchange has asked for outlasts a restart
  std::string trouble{};        // the reason for that pause
  bool was_connected = false;
};

/// Keeps a connection to an exchange that carries no orders, while its topics or reads need one. It dials again when
/// that breaks. It sets up a successor first when its proxy changes, the exchange is about to end it, or a
/// channel cannot be repaired on it.
class exchange_source final : public connection_task {
public:
  static constexpr std::size_t reads_max = 128;

  /// `topics` outlives it. `on_news` is called after topics have changed, with the one that has if it is only one.
  exchange_source(const event_loop& loop, source_spec spec, topic_table& topics,
                  std::function<void(const topic*)> on_news, source_backlog backlog = {});
  exchange_source(const exchange_source&) = delete;
  exchange_source& operator=(const exchange_source&) = delete;

  /// `done` is called once, perhaps at once; not if this is destroyed first.
  void read(exchange_read wanted, on_read done);
  /// The configuration has these now; `entry` may be null. If they lead elsewhere or log in otherwise, it dials again.
  void follow(const std::shared_ptr<const conf::exchange_config>& exchange, const conf::connection_config* entry);
  void step() override;
  void tick() override;
  /// Closes its connections, and fails the reads that were sent. The rest goes to `backlog` first. The last call.
  void abandon(source_backlog& backlog);

  [[nodiscard]] const source_spec& spec() const noexcept { return dialer_.spec(); }

  [[nodiscard]] bool is_live() const noexcept { return is_live_; }

  [[nodiscard]] bool is_idle() const noexcept {
    return !current_ && !retiring_ && topics_.size() == 0 && reads_.size() == 0;
  }

  /// Whether it is needed, and has not been live for that long or has failed since.
  [[nodiscard]] bool is_failing(base::duration patience) const;

  /// Why it is not live; empty: no reason is known.
  [[nodiscard]] const std::string& trouble() const { return credit_trouble_.empty() ? trouble_ : credit_trouble_; }

private:
  using connection_ptr = std::unique_ptr<exchange_connection>;

  void dial();
  void pause_after(const connection_failure& failure);
  void hang_up(connection_ptr& connection);
  void look_for_successor();
  void go_on_with_handover();
  void switch_over();
  void take_input();
  /// Gives the topic that got an update last, or null.
  const topic* take_feeds();
  void settle();
  [[nodiscard]] std::size_t open_reads() const noexcept;

  const event_loop& loop_;
  topic_table& topics_;
  std::function<void(const topic*)> on_news_;
  exchange_dialer dialer_;
  feed_publisher publisher_;
  read_queue reads_;
  read_answers answers_;
  base::rng chance_;
  base::backoff pauses_;
  connection_ptr current_;
  connection_ptr successor_;
  connection_ptr retiring_;          // replaced, and kept for the answers to its reads
  std::optional<handover> handover_; // while there is a successor
  std::string trouble_;
  std::string credit_trouble_;
  bool must_redial_; // the source before it was connected
  bool is_live_ = false;
  bool needs_successor_ = false; // new subscriptions have not repaired a topic
  bool is_broken_ = false;       // the failure of `current_` has been taken
  base::time_point needed_at_{};
  base::time_point down_since_{};
  base::time_point dial_from_{};
  base::time_point successor_from_{};
};

} // namespace cafnode::gateway
