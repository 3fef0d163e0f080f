#pragma once

#include "actors/orders/errand.hpp"
#include "actors/venues/wide_lists.hpp"

#include <map>
#include <optional>

namespace cafnode::session::gate {

/// The instruments whose trades a connection still has to read, for those that the exchange has forced. Many
/// instruments of one wide list are read together. Pure.
class trade_searches {
public:
  static constexpr int pages_max = 30;    // in one turn of an instrument; a wide list gets ten times as many
  static constexpr int failures_max = 30; // in a row

  using start_times = std::map<std::string, std::int64_t>; // by instrument

  void add(const std::string& instrument, std::int64_t since_ms);

  [[nodiscard]] bool empty() const noexcept { return waiting_.empty() && !running_; }

  /// Only if it is not empty.
  [[nodiscard]] const orders::question& next(const venues::wide_lists& lists);

  /// Whether the running search is for that trade. A wide list also has those of other instruments and times.
  [[nodiscard]] bool is_wanted(const std::string& instrument, std::int64_t at_ms) const;

  /// `next_ms`: where the next page begins; 0: there is none. At the end of its turn, returns what is left to read.
  [[nodiscard]] start_times answered(std::int64_t next_ms);
  /// The instruments of a wide list are then read one by one. True: the search has failed too often, and is dropped.
  [[nodiscard]] bool failed();

private:
  /// Ends the running search.
  start_times take_rest();

  struct search {
    orders::question next;
    int pages_left = pages_max;
    int failures_left = failures_max;
    start_times members{}; // of a wide list
  };

  start_times waiting_;
  std::optional<search> running_;
  bool reads_singly_ = false; // until nothing waits
};

} // namespace cafnode::session::gate
