#pragma once

#include "control/events/alarm_tally.hpp"
#include "control/telemetry/event_counts.hpp"
#include "control/tree/tree_view.hpp"
#include "runtime/faults/fault_wish.hpp"
#include "runtime/observe/event_log.hpp"
#include "runtime/observe/log.hpp"

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <string_view>

namespace cafnode::control {

/// The one sink of what happens in a node, whoever tells it: it goes to the tree, to the metrics, to the log and,
/// numbered, to the events. Any thread.
class telemetry final : public supervision::event_sink, public session::notice_sink {
public:
  /// `metrics` outlive it.
  telemetry(std::shared_ptr<tree_view> tree, std::shared_ptr<observe::event_log> events, observe::registry& metrics);

  void publish(const supervision::event& happened) override;
  /// News of orders and fills is formatted as base::deferred_work, behind the answer. A thread's notices keep their
  /// order.
  void publish(session::notice happened) override;
  void publish(const config_news& happened);
  void publish(const faults::fault_view& fault, base::moment at);

  [[nodiscard]] std::shared_ptr<supervision::tuning_registry> tunings() const override { return tree_->tunings(); }

  /// What the log cannot tell: it is not told to it.
  void publish_beside_log(observe::event happened);

  /// Alarms about orders and positions come in bursts, which must not push other alerts out of their queue.
  static constexpr std::chrono::seconds alarm_alert_pause{10};

  /// Before anything is published. `hooks` must not wait.
  void send_alerts_to(std::function<void(observe::event)> hooks) { hooks_ = std::move(hooks); }

  /// Before anything is published.
  void count_alarms_in(std::shared_ptr<standing_alarms> alarms) { alarms_ = std::move(alarms); }

  /// Hands an event to the alert hooks. Those of connections that need a person get there by `publish`.
  void alert(observe::event happened) const;

  /// The kind of the event that lines of the log begin to be lost.
  static constexpr std::string_view log_failing = "log_failing";

  /// The kind of what the journal of the orders has to say: it cannot be written to, was removed, is well again.
  static constexpr std::string_view journal_alarm = "journal_alarm";

  /// The kind of the event that another node of the cluster is up, down, or in between.
  static constexpr std::string_view node_changed = "node_changed";
  static constexpr std::string_view role_changed = "role_changed";

private:
  static void put_deferred();
  void put(session::notice happened);
  void put(const observe::channel& log, observe::level severity, observe::event happened);

  std::shared_ptr<tree_view> tree_;
  std::shared_ptr<observe::event_log> events_;
  std::shared_ptr<standing_alarms> alarms_; // may be null
  event_counts counts_;
  observe::counter& published_;
  std::function<void(observe::event)> hooks_;
  std::atomic<base::time_point> next_alarm_alert_{base::time_point::min()};
};

} // namespace cafnode::control
