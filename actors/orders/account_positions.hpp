#pragma once

#include "actors/orders/errand.hpp"
#include "actors/orders/position_check.hpp"
#include "actors/venues/event.hpp"
#include "runtime/base/change_stamp.hpp"
#include "runtime/base/time.hpp"

#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace cafnode::orders {

class kept_ledger;
class ledger;
class order_records;

/// A position as it is shown.
struct position_row {
  std::string instrument;
  base::numeric ours;                    // what our fills add up to now
  std::optional<base::numeric> exchange; // none: it was not asked yet
  base::numeric beside;                  // from before our first order, or by others
  std::int64_t compared_ms = 0;          // by the exchange's clock; 0: not yet
  std::int64_t agree_since_ms = 0;       // likewise; 0: they do not agree
  std::int64_t agreed_ms = 0;            // likewise: when `beside` was last found right; 0: never
};

/// The rows of an account on both sides of one comparison.
struct compared_rows {
  std::vector<position_row> before;
  std::vector<position_row> after;
};

/// The positions of one account, shared by its connections, of which one at a time compares them with the exchange's.
/// Goes on over restarts of the node. Of the trading thread; any thread may ask for `ledgers` and `rows`.
class account_positions {
public:
  static constexpr std::chrono::seconds every{60};
  static constexpr std::chrono::seconds pause{3};     // from reading our fills to asking the exchange
  static constexpr std::chrono::seconds turn_max{20}; // then another connection may compare

  /// `records` outlives it.
  account_positions(std::string name, order_records& records);

  /// A ledger of a connection to this account. It stands for as long as the records do.
  void join(const kept_ledger& ledger);

  /// The ledger has turned out to be another account's.
  void leave(const kept_ledger& ledger);

  /// These pools have left the configuration, so no connection hears the fills of their open orders. A single node
  /// gives such fills to their ledgers. In a cluster only an owner may, so there they count as trades by others.
  void set_retired(std::set<std::string, std::less<>> pools) { retired_ = std::move(pools); }

  /// Until a connection joins with this ledger, the other connections tell it of the cancels that they hear.
  void note_deserted(const std::string& ledger) { deserted_.insert(ledger); }

  /// A report from the account's stream that the ledger of its own connection has not taken.
  void give_to_deserted(const venues::order_report& report);

  // -- comparing: asked again and again by each live connection -------------------------------------------------------

  using comparer = const void*; // names a connection

  /// The exchange's queries may lag by so much. Gives the pause that follows from it, `pause` at least.
  base::duration use_lag(std::chrono::milliseconds lag);

  /// A connection is live again: whatever happened meanwhile is looked at soon.
  void hurry(base::time_point now);

  /// What this connection has to ask now, whose last question is over; none: nothing.
  /// `orders_wait` for the baseline: it is read without a pause, and soon again if that fails.
  std::optional<question> next(comparer who, base::time_point now, bool orders_wait = false);

  /// Whether the positions were never read, and no order but reduce-only ones can be in them.
  [[nodiscard]] bool lacks_baseline() const;

  /// Whether this connection has begun to compare: it asks again after `pause`.
  [[nodiscard]] bool is_at_it(comparer who) const;

  /// The exchange did not answer, or has refused the question before.
  void failed(comparer who, base::time_point now);

  /// The rate limit had no room for the question. Nothing was sent, so the comparison begins again after a back-off.
  void put_off(comparer who, base::time_point now);

  /// It gives the rows too, since all three need the same walk through the orders.
  compared_rows listed(comparer who, const listed_positions& all, base::time_point now);

  /// None: there are more trades to ask for.
  std::optional<position_finding> traded(comparer who, const venues::fills_listed& page, base::time_point now);

  /// Trades of our orders that some ledger did not have, behind the number `place`, which goes on with them: each
  /// ledger takes its own.
  [[nodiscard]] std::vector<venues::fill_report> to_learn(std::uint64_t& place) const;

  /// A trade that a search has come upon goes to the ledger that lacks it, if it closed a position without a master.
  void hand_on_closing(const venues::fill_report& trade);

  /// The stream has told of a position that the exchange has moved without a trade. It explains a difference like one.
  void note_move(const venues::fill_report& move);

  /// True if a trade from the account's stream is of no order of ours, and only for the first connection that hears it.
  [[nodiscard]] bool take_if_foreign(const venues::fill_report& trade);

  // -- what is known --------------------------------------------------------------------------------------------------

  [[nodiscard]] const std::string& name() const noexcept { return name_; }

  [[nodiscard]] const order_records& records() const noexcept { return *records_; }

  void each_ledger(const std::function<void(const ledger&)>& look) const;

  /// Those of the account's connections.
  [[nodiscard]] std::vector<const kept_ledger*> ledgers() const;

  [[nodiscard]] bool has_ledger(std::string_view name) const { return members_.contains(name); }

  /// The names of all connections that the account has had.
  [[nodiscard]] std::set<std::string> connections() const;

  /// The same, for each order: it is made anew only after a position has changed.
  [[nodiscard]] const std::set<std::string>& known_connections();

  /// Whether the exchange has listed the positions to this process.
  [[nodiscard]] bool was_listed() const noexcept { return was_listed_; }

  /// Instruments that have ended and that some ledger still held at the last comparison.
  [[nodiscard]] std::set<std::string> expired() const;

  /// By instrument; those that have ended are left out.
  [[nodiscard]] std::vector<position_row> rows() const;

private:
  enum class stage : std::uint8_t { rests, has_begun, reads_trades };

  /// How much of `own_positions` is filled in. Each includes those before it.
  enum class detail : std::uint8_t { sizes, unsettled, traded };

  [[nodiscard]] own_positions own(detail wanted = detail::traded) const;
  [[nodiscard]] std::vector<position_row> rows_with(const own_positions& now) const;
  void compare(const listed_positions& all, const own_positions& after, base::time_point now);
  [[nodiscard]] std::optional<unknown_trade> unknown(const venues::fill_report& trade);
  [[nodiscard]] unknown_trade latest_fill(std::string_view instrument) const;
  [[nodiscard]] bool is_retired(std::string_view ledger_name) const;
  /// True if a retired pool's ledger has the trade, if only from now on.
  bool give_to_retired(const venues::fill_report& trade);
  void rest(base::time_point now);
  void begin_trades();
  void add_moves(const std::string& instrument);
  void write_down(bool is_due);

  std::string name_;
  order_records* records_; // never null
  std::vector<const kept_ledger*> ledgers_;
  std::set<std::string, std::less<>> members_; // names of all ledgers that the account ever had
  std::set<std::string, std::less<>> retired_;
  std::set<std::string, std::less<>> deserted_; // ledgers whose orders other connections cancel
  std::set<std::string> connections_;
  std::optional<base::change_stamp> connections_of_; // the position table when `connections_` was made
  position_check check_;
  std::int64_t noted_ms_ = 0;
  bool was_listed_ = false;

  comparer who_ = nullptr; // compares, or did so last
  base::time_point touched_{};
  base::duration pause_ = pause;
  stage stage_ = stage::rests;
  bool is_asked_ = false; // the exchange
  base::time_point due_{};
  base::duration put_off_for_{};
  std::size_t hurried_ = 0; // comparisons in a row that could not wait
  own_positions before_;
  std::vector<std::string> doubted_;
  std::set<std::string> expired_;
  std::int64_t trades_from_ms_ = 0;
  std::vector<unknown_trade> trades_;
  std::set<std::pair<std::string, std::string>> seen_; // trades and their orders
  std::deque<std::string> heard_;                      // the latest trades from the stream
  std::deque<venues::fill_report> moves_;              // the latest
  std::deque<venues::fill_report> to_learn_;
  std::uint64_t learned_ = 0; // the number of the latest of these
};

} // namespace cafnode::orders
