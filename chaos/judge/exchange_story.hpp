#pragma once

#include "chaos/judge/testimony.hpp"
#include "runtime/base/numeric.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::chaos {

enum class order_step : std::uint8_t { placed, edited, triggered, filled, cancelled };

/// One thing that happened to an order, as the exchange logged it.
struct logged_step {
  std::int64_t at_us = 0;
  order_step what = order_step::placed;
  std::optional<std::uint64_t> by; // the connection that asked for it, 0 over HTTP; none: the exchange did it by itself
  base::numeric filled;            // of the order, after it
  base::numeric amount;            // of a fill; else of the order
  base::numeric price;             // likewise
  bool post_only = false;
  bool reduce_only = false;
  std::string trade_id; // of a fill
  std::string reason;   // of a cancel
};

/// One order as the exchange logged it, from beginning to end.
struct logged_order {
  std::string order_id;
  std::string account;
  std::string label;
  std::string instrument{};
  bool buys = true;
  std::uint64_t connection = 0; // that placed it; 0: over HTTP
  std::int64_t placed_us = 0;
  std::int64_t changed_us = 0; // for the last time
  std::int64_t over_us = -1;   // -1: it lives
  std::string end;             // "filled", "cancelled", ...; empty: it lives
  std::string reason;
  base::numeric amount;
  base::numeric price;
  base::numeric filled;
  std::vector<logged_step> steps; // by time
  bool is_stop = false;           // it began as one, and goes on as the order that it has made

  [[nodiscard]] bool lives() const noexcept { return over_us < 0; }

  [[nodiscard]] bool lived_at(std::int64_t at_us) const noexcept {
    return placed_us <= at_us && (lives() || at_us < over_us);
  }
};

/// One connection that was opened to the exchange.
struct logged_session {
  std::uint64_t connection = 0;
  std::string account;
  std::int64_t opened_us = 0;
  std::int64_t closed_us = -1;        // -1: it is open
  std::vector<std::int64_t> asked_us; // for a sign of life
  std::int64_t missed_us = -1;        // it was closed, as none came
  std::int64_t pinged_us = -1;        // when its client last asked for one
};

/// A request for an order or an edit, as it arrived.
struct logged_request {
  std::int64_t at_us = 0;
  std::uint64_t connection = 0;
  std::uint64_t message = 0; // counts the text messages of that connection, from 1; 0: over HTTP
  std::string label;
  std::int64_t deadline_ms = 0; // Unix time; 0: it has none
  bool is_edit = false;
  std::int64_t arrived_ms = 0; // Unix time
  std::string account{};
  std::string instrument{};
  std::string tag{};
  std::int64_t exchange_ms = 0; // what the exchange's clock showed then; 0: the same as `arrived_ms`
};

/// Something that the exchange kept back on purpose: an order before its engine, or what a query shows.
struct logged_lag {
  std::int64_t at_us = 0;
  std::int64_t lasts_us = 0;
  bool is_of_order = false;
  bool is_stale = false; // a query shows the past; else its answer is only late
};

/// A request from an address that was banned.
struct logged_knock {
  std::int64_t at_us = 0;
  std::string address;
};

/// A cancel timer was set, for the orders with a tag or for those of an instrument.
struct logged_timer {
  std::int64_t at_us = 0;
  std::int64_t lasts_us = 0; // 0: it was switched off
  std::string account;
  std::string tag;
  std::string instrument;
};

/// The exchange has closed a position.
struct logged_liquidation {
  std::int64_t at_us = 0;
  std::string account;
  std::string instrument;
  base::numeric change{};
};

/// What the exchange's audit log says of a whole life.
struct exchange_story {
  std::map<std::string, logged_order, std::less<>> orders; // by id; by instrument and id if that is taken
  std::map<std::string, std::vector<std::string>, std::less<>> ids_by_label; // labels that were given
  std::map<std::uint64_t, logged_session> sessions;                          // by connection
  std::map<std::string, std::size_t, std::less<>> counts;                    // of lines, by kind
  std::map<int, std::size_t> refusals;                                       // of orders, by the exchange's code
  std::vector<trouble> troubles;                                             // faults of the exchange
  std::vector<std::int64_t> too_many_us;                                     // when it said that a limit was passed
  std::vector<std::string> unread; // lines of kinds that the judge does not know: it must claim every line
  std::vector<logged_request> requests{};
  std::vector<logged_lag> lags{};
  std::vector<logged_knock> knocks{};
  std::map<std::string, std::size_t, std::less<>> refusals_by_reason{};
  std::vector<logged_timer> timers{};
  std::vector<logged_knock> earned_bans{};                      // that no fault has ordered
  std::vector<std::int64_t> keys_deleted_us{};                  // when a listen key was
  std::vector<std::string> too_many_methods{};                  // or paths, of each of `too_many_us`
  std::map<std::string, base::numeric, std::less<>> expired{};  // by label: prices of orders that the engine dropped
  std::vector<std::pair<std::string, std::int64_t>> rejected{}; // labels, and when
  std::vector<std::string> rejected_exits{};                    // labels of those that had nothing to reduce
  std::vector<logged_liquidation> liquidations{};
  std::map<std::int64_t, std::string> too_many_addresses{};   // by time: of refusals that were for the whole address
  std::map<std::string, logged_order, std::less<>> markers{}; // by label; they are in neither `orders` nor `requests`

  /// How many lines of this kind there are.
  [[nodiscard]] std::size_t count(std::string_view kind) const;

  /// How many requests were refused for this reason: "timed_out", "duplicate_label".
  [[nodiscard]] std::size_t refused(std::string_view reason) const;

  /// The order of this label; null: never placed. The first, if there are several.
  [[nodiscard]] const logged_order* find(std::string_view label) const;
};

/// Reads a whole log, a JSON object a line.
[[nodiscard]] exchange_story read_audit(std::string_view log);

} // namespace cafnode::chaos
