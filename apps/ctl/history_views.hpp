#pragma once

#include "apps/ctl/views.hpp"

#include <optional>
#include <span>

// The history's pages as text, and times as people type them. `kind` is the name of a list. Pure.
namespace cafnode::ctl {

/// In Unix ms. A moment has no length, and a day ends where the next begins.
struct time_span {
  std::int64_t start_ms = 0;
  std::int64_t end_ms = 0;
};

/// Reads "today", "yesterday", "2027-01-04" and "2027-01-04T09:30", in UTC unless an offset such as +09:00, +0900
/// or +09 follows. A space may stand for the T, and seconds, their fraction and a Z may follow.
[[nodiscard]] std::optional<time_span> parse_day_or_moment(std::string_view text, std::int64_t now_ms);

[[nodiscard]] std::string history_table(std::string_view kind, std::span<const value> rows, const look& how);

/// Lines of comma-separated values (RFC 4180).
[[nodiscard]] std::string history_csv_head(std::string_view kind);
[[nodiscard]] std::string history_csv_line(std::string_view kind, const value& row);

/// A sentence, without its end.
[[nodiscard]] std::string history_gap_text(std::string_view kind, received<api::history_gap> gap);

} // namespace cafnode::ctl
