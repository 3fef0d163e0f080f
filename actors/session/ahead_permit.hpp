#pragma once

#include "actors/session/label_block.hpp"
#include "actors/session/request_way.hpp"

#include <deque>

namespace cafnode::session {

/// What a gate may send ahead of the log now. The pool manager sets it from what the log has granted. The gate counts
/// against it what the log does not have yet.
///
/// A gate decides and writes the request's record in one step of the trading thread. So all that went ahead under
/// earlier terms is in the journal, and reaches the log before a report that takes those terms back.
class ahead_permit {
public:
  /// Records that the log may lack: far fewer than the order numbers that a successor leaves out.
  static constexpr std::uint64_t unlogged_max = 4'000;

  struct terms {
    label_block block{};       // its `asked` is not used
    risk::reserves reserves{}; // as they are after the record `logged`
    std::uint64_t logged = 0;
    bool is_home = false; // of a direct pool: each order and edit counts against the reserves, ahead or not
  };

  void set(terms now);

  [[nodiscard]] bool is_home() const noexcept { return terms_.is_home; }

  /// Whether a successor would look at this key's orders in this instrument as they are at that time.
  [[nodiscard]] bool covers(std::string_view key, std::string_view instrument, std::int64_t exchange_ms) const;

  /// For a request that follows `record`.
  [[nodiscard]] request_way way_of(std::string_view key, std::string_view instrument, const risk::reserves& needs,
                                   std::uint64_t record) const;

  /// Of a request that goes ahead, by the exchange's clock.
  [[nodiscard]] std::int64_t deadline_ms() const noexcept { return terms_.block.until_ms; }

  /// The request with this record takes so much. What goes through the log may take more than is there.
  void count(std::uint64_t record, risk::reserves draws);

private:
  terms terms_;
  std::deque<std::pair<std::uint64_t, risk::reserves>> unlogged_; // by record; bounded by the node's backlog
  risk::reserves drawn_;                                          // their sum
};

} // namespace cafnode::session
