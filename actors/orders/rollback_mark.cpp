#include "actors/orders/rollback_mark.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/orders/rollback.hpp"

#include <algorithm>
#include <charconv>

namespace cafnode::orders {

namespace {

std::int64_t last_placed_ms(const ledger& book, std::int64_t at_least_ms) {
  for (const auto& [number, one] : book.live())
    at_least_ms = std::max(at_least_ms, one.placed_ms);
  return at_least_ms;
}

} // namespace

std::int64_t rolled_back_ms(const order_records& records) {
  const auto note = records.note(rollback_note);
  std::int64_t at_ms = 0;
  std::from_chars(note.data(), note.data() + note.size(), at_ms);
  return at_ms;
}

void mark_rollback(order_records& records) {
  auto until_ms = std::max<std::int64_t>(1, rolled_back_ms(records));
  for (const auto& each : records.opened())
    until_ms = each->read([until_ms](const ledger& book) { return last_placed_ms(book, until_ms); });
  records.write_note(std::string{rollback_note}, std::to_string(until_ms));
}

void mark_restored(ledger_archive& archive, std::int64_t taken_ms) {
  auto until_ms = taken_ms;
  for (auto& [name, each] : archive.ledgers()) {
    until_ms = last_placed_ms(each.book, until_ms);
    each.book.apply(skip_past(each.book, each.book.last_number() + numbers_after_rollback));
  }
  archive.fills().recall_last(archive.fills().last() + numbers_after_rollback);
  archive.notes().insert_or_assign(std::string{rollback_note}, std::to_string(until_ms));
}

} // namespace cafnode::orders
