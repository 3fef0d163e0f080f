#pragma once

#include "actors/risk/lease_timers.hpp"
#include "actors/risk/loss_gap.hpp"
#include "actors/risk/mark_board.hpp"
#include "actors/risk/rate_meters.hpp"
#include "actors/risk/rule_book.hpp"

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <mutex>

namespace cafnode::orders {
class early_stream;
class order_stream;
} // namespace cafnode::orders

namespace cafnode::risk {

class account_board;

/// What the limits of a node's own connections need beside the rules. For a pool, the log does this.
struct own_limits {
  rate_meters rates;
  /// Has the node's own rules take the command, and publishes them before it returns.
  std::function<void(const command::bind_units&)> bind_units = [](const command::bind_units&) {};
};

/// What one node knows of strategies and risk. The rules come from the cluster's log, or from the node's own journal;
/// gates, the gateway and the control API read them here. Of the trading thread, but where a method says otherwise.
class risk_board {
public:
  static constexpr std::size_t reports_max = 256;
  static constexpr std::size_t outside_reports_max = 512; // trades, and readings, of one account
  static constexpr std::chrono::milliseconds outside_reports_every{250};
  static constexpr std::chrono::seconds loss_check_lasts{3};

  risk_board();

  /// With the local halts. Never null. Any thread.
  [[nodiscard]] std::shared_ptr<const rule_book> rules() const;
  /// Null: a cluster's node has not caught up with the log yet. Any thread.
  [[nodiscard]] std::shared_ptr<orders::order_stream> stream() const;

  /// Never null.
  [[nodiscard]] const std::shared_ptr<orders::early_stream>& early() const noexcept { return early_; }

  /// When it returns, no order of the node's own connections passes by older rules any more.
  void publish(rule_book rules);
  void publish(std::shared_ptr<orders::order_stream> stream);

  /// A halt that this node has taken for a cluster. It acts here from now on, beside what `publish` gives, until
  /// `drop_local_halt`. Beyond rule_book::scopes_max local halts, only that of all trading is taken.
  void halt_here(const std::string& scope, const halt_rule& halt);
  /// The log has this halt, or has refused it.
  void drop_local_halt(const std::string& scope);
  [[nodiscard]] rule_book::by_name<halt_rule> local_halts() const;

  /// A connection has found that its account's position has moved. It waits here until the rules have it. Beyond
  /// `reports_max`, one that is about the same instrument of the same account as a waiting one is dropped.
  /// Any thread.
  void report_position(command::position_moved what);
  /// Those that wait, oldest first.
  [[nodiscard]] std::vector<command::position_moved> position_reports() const;
  /// The rules have the oldest `count` of them.
  void drop_position_reports(std::size_t count);

  /// Adds to what waits of that account. The next comparison makes up for what is beyond the bound, or is lost.
  void report_outside(command::outside_changed more);
  /// Gives each once, and none so soon after the last: others may trade at any rate.
  [[nodiscard]] std::vector<command::outside_changed> take_outside_reports(base::time_point now);

  /// The rules are a cluster's, which knows nothing of the node's own connections.
  void join_cluster() noexcept { is_clustered_ = true; }

  [[nodiscard]] bool is_clustered() const noexcept { return is_clustered_; }

  /// Whether the node's process is about to end. Any thread.
  [[nodiscard]] std::atomic<bool>& is_stopping() noexcept { return is_stopping_; }

  /// Null: there is none. Any thread, for both.
  [[nodiscard]] std::shared_ptr<const loss_gaps> gaps() const;
  void publish_gaps(loss_gaps gaps);

  /// The guard has checked the loss limits. Its word expires after `loss_check_lasts`, and each scope with a loss limit
  /// is reduce-only from then on. A board that has never had a guard has nothing that expires. Any thread, for both.
  void note_loss_check(base::time_point now) noexcept { loss_check_until_ = now + loss_check_lasts; }

  [[nodiscard]] bool has_loss_check_expired(base::time_point now) const noexcept {
    return now > loss_check_until_.load(std::memory_order_relaxed);
  }

  /// Sentences on the alerts that make the node degraded. Any thread, for both.
  [[nodiscard]] std::vector<std::string> alerts() const;
  void publish_alerts(std::string_view kind, std::vector<std::string> sentences);

  /// `wake` is called after each change, and must return at once. An empty one ends that. Any thread.
  void on_change(const std::string& listener, std::function<void()> wake);

  [[nodiscard]] own_limits& own() noexcept { return own_; }

  [[nodiscard]] mark_board& marks() noexcept { return marks_; }

  /// Any thread.
  [[nodiscard]] account_board& accounts() const noexcept { return *accounts_; }

  [[nodiscard]] lease_timers& leases() noexcept { return leases_; }

private:
  /// Calls `change` and shows what it has made of the published rules and the local halts.
  void change_rules(const std::function<void()>& change);
  void wake_listeners();

  own_limits own_;
  mark_board marks_;
  lease_timers leases_;
  std::shared_ptr<orders::early_stream> early_;
  std::shared_ptr<account_board> accounts_;

  mutable std::mutex mutex_; // of `rules_`, `stream_`, `gaps_` and `alerts_`, which other threads read
  std::shared_ptr<const rule_book> published_ = std::make_shared<const rule_book>();
  rule_book::by_name<halt_rule> local_halts_;
  std::shared_ptr<const rule_book> rules_ = published_; // the two together
  std::shared_ptr<orders::order_stream> stream_;
  std::vector<command::position_moved> reports_;
  std::vector<command::outside_changed> outside_reports_; // one for each account
  base::time_point outside_due_{};
  std::atomic<bool> is_clustered_{false};
  std::atomic<bool> is_stopping_{false};
  std::atomic<base::time_point> loss_check_until_{base::time_point::max()};
  std::shared_ptr<const loss_gaps> gaps_;
  std::map<std::string_view, std::vector<std::string>> alerts_; // by the kind of their events
  std::map<std::string, std::function<void()>> listeners_;
};

} // namespace cafnode::risk
