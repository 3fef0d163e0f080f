#include "history/batch.hpp"

#include "runtime/base/record_codec.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::history {

namespace {

constexpr std::size_t time_digits = 19; // of the largest 64-bit number

/// FNV-1a, which is the same on every node.
std::string hash_digits(std::string_view text) {
  std::uint64_t hash = 14'695'981'039'346'656'037U;
  for (const char letter : text)
    hash = (hash ^ static_cast<unsigned char>(letter)) * 1'099'511'628'211U;
  return fmt::format("{:016x}", hash);
}

} // namespace

std::string_view to_string(row_kind kind) noexcept {
  constexpr std::array names{fill_row::table, order_row::table, day_row::table, change_row::table};
  return names.at(static_cast<std::size_t>(kind));
}

std::string place_at(std::int64_t at_ms) {
  return fmt::format("{:0{}}", std::max<std::int64_t>(at_ms, 0), time_digits);
}

std::string place_of(const fill_row& fill) {
  auto place = fmt::format("{}.{:.1}{:012}", place_at(fill.at_ms), fill.source, fill.number);
  return fill.number != 0 ? place : place + hash_digits(fill.trade_id + ' ' + fill.exchange_order_id);
}

std::string place_of(const order_row& order) {
  return fmt::format("{}.{:.1}{}", place_at(order.at_ms), order.source, order.order_id);
}

std::string place_of(const day_row& day) {
  return fmt::format("{}.{:.1}.{}.{}.{}", place_at(day.at_ms), day.source, day.key, day.pool, day.instrument);
}

std::string place_of(const change_row& change) {
  return fmt::format("{}.{:.1}x{}", place_at(change.at_ms), change.source, change.id);
}

std::string id_of_change(const change_row& change, std::string_view occasion) {
  return hash_digits(fmt::format("{} {} {} {} {} {} {} {}", change.source, change.pool, change.key, change.instrument,
                                 change.cause, change.change, change.reference, occasion));
}

bool is_place(std::string_view text) noexcept {
  return text.find_first_not_of("0123456789") == time_digits && text[time_digits] == '.';
}

std::string encode(const batch& rows) {
  std::string bytes;
  base::record_writer{bytes}(format, rows.fills, rows.orders, rows.days, rows.points, rows.gaps, rows.cursors,
                             rows.next, rows.changes, rows.spans);
  return bytes;
}

std::optional<batch> decode(std::string_view bytes) {
  base::record_reader from{bytes};
  std::int64_t written_format = 0;
  from(written_format);
  if (written_format != format)
    return std::nullopt;
  batch rows;
  from(rows.fills, rows.orders, rows.days, rows.points, rows.gaps, rows.cursors, rows.next, rows.changes, rows.spans);
  return from.at_end() ? std::optional{std::move(rows)} : std::nullopt;
}

} // namespace cafnode::history
