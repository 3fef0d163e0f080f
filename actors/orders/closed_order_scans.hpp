#pragma once

#include "actors/orders/answer_worth.hpp"
#include "runtime/base/time.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace cafnode::orders {

/// Pages through the closed orders of instruments on which many orders are in doubt: one page settles up to a thousand
/// of them. Also remembers when each instrument's closed orders were last listed and how far they reached,
/// which counts for all its orders. Pure; it lasts as long as one connection.
class closed_order_scans {
public:
  static constexpr std::chrono::seconds again_after{5}; // from the beginning of one scan of an instrument to the next
  static constexpr std::size_t pages_max = 20;          // of one scan

  [[nodiscard]] bool may_begin(const std::string& instrument, base::time_point now) const;

  /// Its first page is due from now on.
  void begin(const std::string& instrument, base::time_point now);

  [[nodiscard]] bool is_running(const std::string& instrument) const { return running_.contains(instrument); }

  /// The question for a page that is due; it is under way from then on.
  std::optional<question> next(base::time_point now);

  [[nodiscard]] std::optional<base::time_point> due() const;

  /// The page could not be asked for: it is due again at `at`.
  void put_back(const std::string& instrument, base::time_point at);

  /// A page has come with `rows` orders: the next one is due, unless there are too many.
  void turn_page(const std::string& instrument, std::size_t rows, base::time_point now);

  void end(const std::string& instrument) { running_.erase(instrument); }

  /// The closed orders were listed at that time, for a scan or for one order.
  /// `shown_ms` as of answer_worth.
  void listed(const question& asked, std::int64_t at_ms, std::int64_t shown_ms = 0);

  /// A marker was due at that time of the exchange's clock.
  void marked(const std::string& instrument, marking how, std::int64_t at_ms);

  /// Begins a scan that looks for a marker, unless one runs.
  void poll(const std::string& instrument, base::time_point now, std::int64_t at_ms);

  /// Adds those times to what is known of an order of this instrument.
  void add_evidence(const std::string& instrument, evidence& known) const;

private:
  struct scan {
    std::optional<base::time_point> due; // none: a page is under way
    std::size_t pages = 0;
    std::size_t offset = 0;
  };

  struct listings {
    std::optional<base::time_point> scanned;
    std::int64_t recent_ms = 0;
    std::int64_t old_ms = 0;
    std::int64_t marked_ms = 0;
    std::int64_t withheld_ms = 0;
    std::int64_t polled_ms = 0;
    std::int64_t shown_ms = 0;
    bool has_ended = false;
  };

  // Both by instrument, and bounded by what an exchange lists.
  std::map<std::string, scan> running_;
  std::map<std::string, listings> latest_;
};

} // namespace cafnode::orders
