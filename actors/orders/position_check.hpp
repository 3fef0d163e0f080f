#pragma once

#include "actors/orders/fill_sums.hpp"
#include "runtime/base/numeric.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::orders {

/// What the ledgers of an account say at one moment.
struct own_positions {
  position_sizes sizes;                         // what our fills add up to
  std::set<std::string, std::less<>> unsettled; // instruments of which a fill is missing, or may be
  std::set<std::string, std::less<>> traded;    // instruments on which we have orders now
};

/// What the exchange says.
struct listed_positions {
  position_sizes sizes;
  std::int64_t at_ms = 0; // by its own clock
  std::function<bool(std::string_view)>
      has_positions;                                 // of an instrument: what is bought on a spot market is no position
  std::function<bool(std::string_view)> has_ended{}; // of an instrument: it will never trade again; empty: none has
  std::map<std::string, std::int64_t, std::less<>> changed_ms{}; // when each last changed, where the exchange says so
};

/// A trade of the account that may explain a difference.
struct unknown_trade {
  std::string trade_id;
  base::numeric change; // of the position
  std::int64_t at_ms = 0;
  bool is_ours = false;      // of an order of ours: its ledger will take it
  bool is_in_ledger = false; // it explains nothing, but its time shows whether the ledger learned it late
};

/// What came of a difference, once the trades since the last agreement were read.
struct position_finding {
  enum class verdict : std::uint8_t {
    open,   // it cannot be told now, or a ledger is about to learn a fill that explains it
    others, // others have traded on the account
    differs // nothing explains it
  };

  verdict what = verdict::open;
  std::string instrument;
  base::numeric exchange;
  base::numeric expected;          // by what was there before, and all trades that are known
  std::vector<std::string> trades; // since the last agreement, that are in no ledger of ours; the first of them
  base::numeric change{};          // of the account's position, beside what our own trades explain
  std::int64_t since_ms = 0;       // it came about after this, and by `at_ms`
  std::int64_t at_ms = 0;
};

/// Compares the changes of an account's positions with what our fills explain. What the account held before, or others
/// traded, is no fault: it is kept as what is there beside ours. Pure.
class position_check {
public:
  /// Queries may lag behind the book, and clocks are read at other moments: trades so close to a comparison may be in
  /// its figures or not.
  static constexpr std::int64_t slack_ms = 3000;

  /// Two of our orders that trade with each other change no position, so the figures agree while neither ledger has the
  /// trade. If one then learns its side, the other side is older than the agreement. The same holds for an unknown fill
  /// that a liquidation or a trade of others has offset. Before an alarm that follows a fill of ours, the trades are
  /// therefore read again from so much earlier.
  static constexpr std::int64_t look_back_ms = 3'600'000;

  /// A stale list of positions can agree although others have traded since, and a clock that steps back dates a trade
  /// too early. So trades are read from so long before the last agreement, and may explain what nothing else does.
  static constexpr std::int64_t late_trades_ms = 120'000;

  /// For an exchange whose queries lag by more.
  void use_slack(std::int64_t ms) noexcept { slack_ms_ = ms; }

  struct line {
    base::numeric exchange;     // as it was last listed
    base::numeric ours;         // at that time
    base::numeric beside;       // what the account holds beside what our fills add up to
    std::int64_t agreed_ms = 0; // for the last time, by the exchange's clock; 0: never yet
    std::int64_t since_ms = 0;  // and ever since then; 0: they do not agree
    std::uint32_t differed = 0; // times in a row
    bool is_guessed = false; // `beside`: it was taken while we had orders there, of which fills may have been missing
    std::int64_t baseline_ms = 0; // when `beside` was first taken; not stored
    // Since the last agreement, and not stored:
    bool has_own_fill = false;
    std::uint32_t looks_back_at = 0; // the count of `differed` at which trades are read from `look_back_ms` earlier
    base::numeric ours_agreed{};     // `ours` at that agreement
    // Not stored either:
    std::vector<std::string> told{}; // the latest trades of others that have explained a change
    std::int64_t told_ms = 0;        // the time of the newest of them
    bool was_behind = false;         // the last list of trades lacked one that is known
    std::int64_t held_since_ms = 0;  // when the position that gave the baseline had last changed; 0: not known
  };

  /// `before` was read some seconds before the exchange was asked, `after` when it had answered. What moved between is
  /// left out.
  void compare(const own_positions& before, const listed_positions& listed, const own_positions& after);

  /// Instruments that differed in the latest comparison, and in the one before: their trades have to be read, from
  /// `trades_from_ms` on.
  [[nodiscard]] const std::vector<std::string>& doubted() const noexcept { return doubted_; }

  [[nodiscard]] std::int64_t trades_from_ms(std::string_view instrument) const;

  /// What a doubted instrument differs by is over with this, unless the verdict is `open`.
  /// It stays open while `trades` lack `latest_fill`, our newest there, or the trade that made the baseline: the
  /// exchange's lists are behind.
  position_finding explain(const std::string& instrument, std::vector<unknown_trade> trades, const own_positions& now,
                           const unknown_trade& latest_fill = {});

  /// Whether some have to be compared again soon.
  [[nodiscard]] bool is_unsure() const noexcept;

  /// A ledger that has fills from before belongs to the account from now on.
  void take_in(const position_sizes& ledger);

  [[nodiscard]] const std::map<std::string, line, std::less<>>& lines() const noexcept { return lines_; }

  /// When the exchange was last asked, by its clock; 0: never.
  [[nodiscard]] std::int64_t listed_ms() const noexcept { return listed_ms_; }

  /// Whether what is beside ours has changed since it was last asked for.
  [[nodiscard]] bool take_changed() noexcept;

  void recall(std::int64_t listed_ms, std::map<std::string, line, std::less<>> lines);

private:
  void settle(line& of, std::int64_t at_ms);
  position_finding explain_by(line& of, std::vector<unknown_trade> trades, position_finding found);
  bool decide(line& of, std::span<const unknown_trade> trades, bool is_made, position_finding& found);

  std::map<std::string, line, std::less<>> lines_; // bounded by what an exchange lists
  std::set<std::string> left_out_;                 // of the latest comparison, although we had fills there
  std::vector<std::string> doubted_;
  std::int64_t listed_ms_ = 0;
  std::int64_t slack_ms_ = slack_ms;
  bool changed_ = false;
};

} // namespace cafnode::orders
