#pragma once

#include "actors/session/gate/ledger_writer.hpp"

#include <map>
#include <set>

namespace cafnode::session::gate {

/// The orders, edits and cancels whose answers are awaited. It sends each once its record is durable, writes the answer
/// into the ledger, and gives one outcome. Bounded by twice the policy's in_flight_max: cancels have a cap of their
/// own.
class in_flight_table {
public:
  enum class kind : std::uint8_t { place, edit, cancel };

  /// One request that the policy has admitted.
  struct request {
    in_flight_table::kind kind = kind::place;
    std::string label;
    std::uint64_t intent = 0; // 0: a relayed cancel, of which the ledger learns nothing
    bool waits_for_commit = true;
    std::function<void(order_outcome&&)> done; // called once
    bool leaves_if_late = false;               // it waits for its record for `commit_late_after` at most
  };

  static constexpr std::chrono::milliseconds commit_late_after{300};

  in_flight_table(gate_core& core, commit_barrier& barrier, ledger_writer& writer)
      : core_{core}, barrier_{barrier}, writer_{writer} {}

  void send(request what, order_command command);
  /// The cancel of this order leaves now if it waits for a commit, which may never come.
  void release_cancel(std::uint64_t intent);

  /// False: this is no answer to a request of this table.
  bool take(const order_news& news);
  /// The edit under way of that order has failed.
  void take(const venues::edit_failed& failed);
  /// The stream tells of an order, before the ledger has that. It may confirm an edit with other terms than its own.
  void take(const venues::order_updated& updated);

  /// Whether this answers a request of this table that has changed an order.
  [[nodiscard]] bool is_change(const order_news& news) const;

  /// Ends the requests that were only acknowledged, and whose effect the exchange has reported since.
  void settle_reported();
  /// The connection is over: what was only acknowledged is in doubt.
  void on_news_ended();
  /// The gate ends: everything is in doubt.
  void abandon();

  [[nodiscard]] bool empty() const noexcept { return open_.empty(); }

  [[nodiscard]] bool has(kind what, std::uint64_t intent) const { return by_order_.contains({what, intent}); }

  /// Whether a cancel of that order has left and is unanswered, be it the owner's or a relayed one.
  [[nodiscard]] bool awaits_cancel(std::string_view label) const;

  [[nodiscard]] std::size_t cancel_count() const noexcept { return cancels_; }

  /// When the oldest request left; the epoch: none has.
  [[nodiscard]] base::time_point unanswered_since() const;

private:
  struct entry {
    request what;
    std::optional<base::time_point> left{};
    bool awaits_report = false;                      // it is answered, but not what became of the order
    std::optional<venues::request_failed> refusal{}; // of an edit that may have cancelled or changed the order
    process::timer report_timer{};
    process::timer commit_timer{};
    std::uint64_t record = 0; // that plans it
    rate_slot slot{};
    base::numeric amount{}; // that an edit asks for
    base::numeric price{};
    base::numeric trigger_price{};
    std::int64_t updated_ms = 0;         // of the order, as known before the edit
    base::numeric amount_before{};       // likewise
    std::optional<order_command> held{}; // until its record is committed
    bool is_for_stop = false;
    bool is_idle = false;         // an edit to the terms that the order has
    bool has_other_terms = false; // `amount` and `price` are what the exchange has made of the edit
  };

  using table = std::map<std::uint64_t, entry>;

  void leave(order_command&& command, const char* failure);
  void release(std::uint64_t token, const char* failure);
  [[nodiscard]] entry remove(table::iterator at);
  void finish(entry& one, order_outcome&& answer);
  void settle_unsent(entry one, refusal_reason reason, const std::string& why);
  void settle_relayed(entry one, const order_news& news);
  void settle_accepted(entry one, const venues::order_accepted& accepted);
  void settle_failed(entry one, const venues::request_failed& failed);
  void take_failure(table::iterator at, const venues::request_failed& failed);
  void await_report(table::iterator at);
  void give_up_report(table::iterator at, std::string_view why);
  [[nodiscard]] std::optional<order_outcome> reported(const entry& one) const;
  [[nodiscard]] bool may_have_cancelled(const request& what, const venues::request_failed& failed) const;

  gate_core& core_;
  commit_barrier& barrier_;
  ledger_writer& writer_;
  table open_; // by token
  std::multiset<std::pair<kind, std::uint64_t>> by_order_;
  std::size_t cancels_ = 0;
  std::size_t awaiting_reports_ = 0;
};

} // namespace cafnode::session::gate
