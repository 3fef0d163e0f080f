#include "history/batch.hpp"

#include "runtime/base/record_codec.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::history {

template<class Archive, class Row>
auto fields(Archive& all, Row& row) -> decltype(void(Row::table)) {
  Row::columns(row, [&all](std::string_view, auto& value) { all(value); });
}

namespace {

constexpr std::size_t time_digits = 19; // of the largest 64-bit number

} // namespace

std::string_view to_string(row_kind kind) noexcept {
  return kind == row_kind::fills ? fill_row::table : kind == row_kind::orders ? order_row::table : day_row::table;
}

std::string place_at(std::int64_t at_ms) {
  return fmt::format("{:0{}}", std::max<std::int64_t>(at_ms, 0), time_digits);
}

std::string place_of(const fill_row& fill) {
  return fmt::format("{}.{:.1}{:012}", place_at(fill.at_ms), fill.source, fill.number);
}

std::string place_of(const order_row& order) {
  return fmt::format("{}.{:.1}{}", place_at(order.at_ms), order.source, order.order_id);
}

std::string place_of(const day_row& day) {
  return fmt::format("{}.{:.1}.{}.{}.{}", place_at(day.at_ms), day.source, day.key, day.pool, day.instrument);
}

bool is_place(std::string_view text) noexcept {
  return text.find_first_not_of("0123456789") == time_digits && text[time_digits] == '.';
}

std::string encode(const batch& rows) {
  std::string bytes;
  base::record_writer{bytes}(format, rows.fills, rows.orders, rows.days, rows.points, rows.gaps, rows.cursors,
                             rows.next);
  return bytes;
}

std::optional<batch> decode(std::string_view bytes) {
  base::record_reader from{bytes};
  std::int64_t written_format = 0;
  from(written_format);
  if (written_format != format)
    return std::nullopt;
  batch rows;
  from(rows.fills, rows.orders, rows.days, rows.points, rows.gaps, rows.cursors, rows.next);
  return from.at_end() ? std::optional{std::move(rows)} : std::nullopt;
}

} // namespace cafnode::history
