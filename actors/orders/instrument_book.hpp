#pragma once

#include "actors/orders/instrument_table.hpp"

#include <atomic>
#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::orders {

/// The instruments of one exchange, shared by all connections to it: what is known of them now, and whose turn it is to
/// read them anew. Pure but for its lock, which is held only to copy a pointer or a few numbers; any thread.
///
/// It is read at the first chance, then every hour, and sooner when something shows that it is out of date: an unknown
/// instrument is ordered or asked for, the rules refuse an order, or the exchange refuses what they allow. One
/// connection reads at a time.
class instrument_book {
public:
  static constexpr std::chrono::minutes good_for{60};
  /// From one reading to the next that a doubt asks for: `doubted_first`, doubled each time up to `doubted_for`, and
  /// short again after `calm_after` without a reading.
  static constexpr std::chrono::seconds doubted_first{5};
  static constexpr std::chrono::seconds doubted_for{60};
  static constexpr std::chrono::minutes calm_after{10};
  static constexpr std::chrono::seconds retry_after{10}; // a reading that came to nothing; doubled by each failure
  static constexpr std::chrono::minutes retry_after_max{5};
  /// While a doubt waits for the first list, those pauses are a tenth as long, and at most this.
  static constexpr std::chrono::seconds awaited_retry_max{8};
  static constexpr std::chrono::seconds reading_max{60}; // then another may begin
  static constexpr std::chrono::seconds keeper_looks{5}; // the one that has read last hears soon of doubts
  static constexpr std::chrono::seconds others_look{60};
  static constexpr std::chrono::seconds all_look_at_first{1}; // until there is a list

  /// What is wrong with an order, see instrument_table; nothing: it may be right. Before the first reading only what
  /// can be on no exchange is wrong.
  [[nodiscard]] std::optional<std::string> why_not(const checked_order& order, base::moment now);

  /// The currency under which the exchange files the orders of an instrument; empty: not known.
  [[nodiscard]] std::string currency_of(std::string_view instrument) const;

  /// Null before the first reading.
  [[nodiscard]] std::shared_ptr<const instrument_table> table() const;

  /// Names who reads; never 0.
  using reader = std::uint64_t;

  struct turn {
    bool granted = false;  // read now, and say what came of it
    base::duration wait{}; // if not: ask again after this
  };

  turn ask_turn(reader who, base::time_point now);

  /// What `who` has read since its turn was granted. One that lost its turn is heard all the same.
  void has_read(reader who, std::vector<venues::instrument_rules> all, bool complete, base::time_point now);

  /// `who` ends. A reading that it had begun is left to another.
  void gave_up(reader who, base::time_point now);

  /// Its reading has failed. Gives how long nobody reads: at least what the exchange has `asked` for, up to an hour.
  /// Before the first list, a later doubt shortens what goes beyond that.
  base::duration failed(reader who, base::time_point now, base::duration asked = {});

  /// This part of the list was larger than `limit` bytes, which cost the socket.
  void was_too_large(const std::string& part, std::uint64_t limit);

  /// The parts that are not to be asked for again with this limit.
  [[nodiscard]] std::vector<std::string> too_large_for(std::uint64_t limit) const;

  /// The exchange has said, or a reader has asked for, what does not fit to what is known here.
  void doubt() const;

private:
  [[nodiscard]] base::time_point due() const;

  mutable std::mutex mutex_;
  std::shared_ptr<const instrument_table> table_;
  mutable std::shared_ptr<const instrument_table> trading_threads_table_; // a copy, so that an order takes no lock
  mutable std::atomic<bool> has_new_table_ = false;                       // since that copy
  reader reading_ = 0;                                                    // 0: nobody
  reader keeper_ = 0;                                                     // who had the latest turn
  base::time_point began_{};
  base::time_point failed_until_{};
  base::time_point awaited_retry_at_{}; // instead of that, if a doubt waits for the first list
  base::duration doubt_pause_ = doubted_first;
  base::duration retry_pause_ = retry_after;
  std::map<std::string, std::uint64_t> too_large_; // the limit that a part exceeded; at most parts_max of a reading
  mutable bool doubted_ = false;                   // since the latest reading began
};

} // namespace cafnode::orders
