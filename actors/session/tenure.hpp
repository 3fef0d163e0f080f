#pragma once

#include "actors/risk/order_check.hpp"
#include "actors/session/ahead_permit.hpp"
#include "actors/session/mastery.hpp"
#include "runtime/base/numeric.hpp"

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

namespace cafnode::orders {
class account_positions;
class order_records;
struct order_event;
} // namespace cafnode::orders

namespace cafnode::session {

class rate_budget;
class witness_book;

/// An edit that the log took while the connection had no working owner.
struct inherited_edit {
  std::uint64_t intent = 0;
  std::optional<base::numeric> amount;
  std::optional<base::numeric> price;
};

/// What a connection of a pool has from the cluster, for as long as it is this node's.
struct tenure {
  std::shared_ptr<orders::order_records> records; // whose journal is the cluster's log
  std::string ledger;                             // its name in them
  std::string client_id;                          // of the pool's orders: no other one logs in
  std::string pool;
  std::uint64_t epoch = 0;
  std::shared_ptr<orders::account_positions> positions;
  std::shared_ptr<rate_budget> budget;   // this node's share
  std::shared_ptr<witness_book> witness; // of the account on this node; may be null
  mastery master;
  std::function<void(const orders::order_event&)> forward_fill; // takes an early fill to other nodes; may be empty
  label_block unswept;                                          // of those who had it before
  std::uint64_t planned = 0;                                    // the number of their latest order that the log has
  std::vector<inherited_edit> edits; // set before the session starts; from then on only its gate touches them

  /// Why its orders might count in another account than they trade in; empty: they would not.
  std::string account_doubt;
  bool awaits_account = false; // that doubt ends when the exchange has said which account its key is of

  ahead_permit permit;
  bool is_silent = false;     // see pool::answer_watch
  bool awaits_marker = false; // a halt has left the sweep without its proof, so it is made again after the halt
  /// The labels of exits that another connection may send too. No refusal here says what has become of those.
  std::set<std::string> repeated_exits;
  std::atomic<bool> is_swept{false};             // all orders of that block are found
  std::atomic<bool> is_state_checked{false};     // an earlier owner was live in this node's time: no rollback since
  std::atomic<std::uint64_t> given_up{0};        // orders up to this number are from before a rollback of the log
  std::uint64_t unconfirmed = 0;                 // orders up to this number are from a log that may be a copy
  std::atomic<bool> leaves_orders{false};        // when it stops, for a successor to adopt
  std::atomic<bool> knows_master{true};          // if not, a master may have given the connection to another node
  std::atomic<std::int64_t> exchange_lead_ms{0}; // of the exchange's clock before the steady one
  /// When the oldest request that the exchange has not answered left, by the steady clock; the epoch: none.
  std::atomic<base::time_point> unanswered_since{};

  /// Whether a sweep may still find orders of that block.
  [[nodiscard]] bool is_sweeping() const noexcept { return !is_swept || awaits_marker; }

  /// The record of the latest order that nobody here has planned. Until the log takes it, that may be a successor's,
  /// and the next label here would be its next one, too.
  std::atomic<std::uint64_t> stranger{0};

  /// The log has not taken the plan of this attempt. Said before its record counts as synced.
  void refuse(std::string label) { refused_.insert(std::move(label)); }

  [[nodiscard]] bool take_refusal(const std::string& label) { return refused_.erase(label) != 0; }

  /// The log has found that this record breaks a risk rule. Said before it counts as synced.
  void refuse(std::uint64_t record, risk::risk_refusal why) { over_limits_.emplace(record, std::move(why)); }

  /// Records are asked for in their order, so earlier ones are dropped.
  [[nodiscard]] risk::verdict take_verdict(std::uint64_t record) {
    over_limits_.erase(over_limits_.begin(), over_limits_.lower_bound(record));
    auto found = over_limits_.extract(record);
    return found ? risk::verdict{std::move(found.mapped())} : std::nullopt;
  }

private:
  std::set<std::string> refused_;                           // bounded by what is in flight
  std::map<std::uint64_t, risk::risk_refusal> over_limits_; // likewise
};

} // namespace cafnode::session
