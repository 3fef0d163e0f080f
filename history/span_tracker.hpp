#pragma once

#include "history/collector.hpp"

namespace cafnode::history {

/// Decides which spans of one source's fills, orders and changes are whole. The last span grows only while the source
/// is current, has the lineage that the file has stored, and has lost no row. Otherwise a new span begins. Pure.
class span_tracker {
public:
  /// While no row comes, the end of the last span is written this often.
  static constexpr std::int64_t extend_every_ms = 15'000;

  explicit span_tracker(std::string_view source) : source_{source} {}

  /// Adds spans, gaps and the lineage to `rows`, which the collector has just filled from `view`.
  void track(const source_view& view, const collected& found, const std::vector<whole_span>& spans,
             const std::vector<cursor>& written, std::int64_t now_ms, batch& rows);

private:
  /// A time in which this node did not follow the source. Only then can the source have been rolled back.
  struct pause {
    std::int64_t from_ms = 0;
    std::int64_t to_ms = 0;
  };

  void note_pause(const whole_span* last, const std::vector<cursor>& written, std::int64_t now_ms);
  void extend(row_kind kind, const whole_span* last, std::optional<std::int64_t> until_ms, batch& rows) const;

  std::string source_;
  bool is_paused_ = true;
  std::optional<pause> before_start_; // a copy that was put back may be noticed only later
  pause suspect_;
  std::int64_t extended_ms_ = 0;
};

} // namespace cafnode::history
