#pragma once

#include "actors/orders/ledger.hpp"
#include "actors/orders/order_records.hpp"
#include "actors/orders/trading_thread.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace cafnode::orders {

/// The ledger of one connection, whose every change is written down. The trading thread gives it commands and reads it
/// as it is. Any other gets copies, a few at a time, so that no order waits for long.
class kept_ledger {
public:
  /// `records` outlives it.
  kept_ledger(std::string name, ledger book, order_records& records, std::vector<told_fill> untold = {});
  kept_ledger(const kept_ledger&) = delete;
  kept_ledger& operator=(const kept_ledger&) = delete;

  [[nodiscard]] const std::string& name() const noexcept { return name_; }

  /// "alpha" of the name "deribit/alpha#1f".
  [[nodiscard]] std::string_view connection() const noexcept { return connection_; }

  // -- the trading thread ---------------------------------------------------------------------------------------------

  /// Refuses a command that needs more than the level of its records.
  applied apply(const command::any& what) { return apply(what, false); }

  /// Takes in a new intent. Its user's id stands for one order of the node, whichever connection has it. The text is
  /// why not; empty: it is in, and `done` says as what. Its event may follow as base::deferred_work.
  [[nodiscard]] std::string place(command::place what, applied& done, bool leaves_ahead = false);

  /// Nothing is written: each node of a cluster does so at the same entry of the log.
  void skip_numbers(std::uint64_t count) { book_.skip_number(count); }

  void pack_ended() { book_.pack_ended(); }

  [[nodiscard]] const ledger& book() const noexcept { return book_; }

  [[nodiscard]] std::vector<std::uint64_t> take_touched() { return book_.take_touched(); }

  /// Fills that an earlier process may not have told any more. Gives them once.
  [[nodiscard]] std::vector<told_fill> take_untold() { return std::exchange(untold_, {}); }

  /// Whoever follows the fills was told of all up to this number.
  void told(std::uint64_t number);

  /// Marks the order as unwanted, which whoever reads the ledger may do. The connection's gate sends the cancel. Calls
  /// `kept` once a crash does not undo the mark. False: no order has that number, or it is filled.
  bool cancel(
      std::uint64_t number, const std::string& note = {}, std::function<void()> kept = [] {}) const;

  /// A fill that comes while nobody has the ledger. Whoever goes on with it tells of the fill.
  void learn_alone(const venues::fill_report& fill);

  /// The number of its latest record.
  [[nodiscard]] std::uint64_t latest_record() const noexcept { return latest_record_; }

  [[nodiscard]] order_records& records() noexcept { return *records_; }

  // -- any thread -----------------------------------------------------------------------------------------------------

  /// Unsettled intents behind the number `after`, by number; at most `limit`.
  [[nodiscard]] std::vector<intent> live_after(std::uint64_t after, std::size_t limit) const;

  [[nodiscard]] std::size_t live_count() const;

  /// The latest that are settled, the last one first; at most `limit`.
  [[nodiscard]] std::vector<intent> latest_ended(std::size_t limit) const;

  /// Settled ones behind `place`, which goes on with them, in the order in which they came to rest; at most `limit`. 0
  /// is before the oldest.
  [[nodiscard]] std::vector<intent> ended_behind(std::uint64_t& place, std::size_t limit) const;

  /// The place behind which the latest `count` settled ones stand, or a few less.
  [[nodiscard]] std::uint64_t place_before_latest(std::size_t count) const;

  [[nodiscard]] bool has_id(std::string_view id) const;

  /// Gives what `how` makes of all that is in it, on the trading thread.
  template<class How>
  auto read(How how) const {
    return on_trading_thread([&] { return how(book_); });
  }

  /// By the user's id, a label, or an id of the exchange's.
  [[nodiscard]] std::optional<intent> find(std::string_view name) const;

private:
  applied apply(const command::any& what, bool defers_event);
  void publish_placed();

  std::string name_;
  std::string connection_;
  order_records* records_; // never null
  ledger book_;
  std::uint64_t latest_record_ = 0;
  std::vector<told_fill> untold_;
  std::uint64_t told_ = 0;
  std::uint64_t unpublished_ = 0; // a new order whose event is deferred
};

} // namespace cafnode::orders
