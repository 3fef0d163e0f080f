#include "actors/orders/transfers.hpp"

#include "actors/orders/order_records.hpp"
#include "runtime/base/record_codec.hpp"

#include <algorithm>
#include <charconv>
#include <optional>

namespace cafnode::orders {

template<class Archive>
void fields(Archive& all, transfer& of) {
  all(of.number, of.at_ms, of.cause, of.occasion, of.holder.pool, of.holder.key, of.holder.instrument, of.change,
      of.price, of.reference);
}

namespace {

constexpr std::string_view last_transfer_note = "transfers";

/// A note is never removed, so the transfers take turns in a fixed set of notes.
std::string transfer_note(std::uint64_t number) {
  return "transfer " + std::to_string(number % transfers_kept);
}

std::uint64_t last_transfer(const order_records& records) {
  const auto note = records.note(last_transfer_note);
  std::uint64_t number = 0;
  std::from_chars(note.data(), note.data() + note.size(), number);
  return number;
}

/// A later release may append fields.
std::optional<transfer> read_transfer(std::string_view bytes) {
  base::record_reader from{bytes};
  transfer read;
  from(read);
  return from.is_good() ? std::optional{std::move(read)} : std::nullopt;
}

std::optional<transfer> find_transfer(const order_records& records, std::uint64_t number) {
  auto found = read_transfer(records.note(transfer_note(number)));
  return found && found->number == number ? found : std::nullopt;
}

std::string bytes_of_transfer(const transfer& written) {
  std::string bytes;
  base::record_writer{bytes}(written);
  return bytes;
}

void add_shares_of_rows(position_shares& shares, const std::string& pool, const std::string& instrument,
                        const position_table::rows_by_key& rows) {
  base::numeric keyless;
  for (const auto& [key, row] : rows) {
    keyless += key.empty() ? row.size() : -row.size();
    if (!key.empty() && !row.size().is_zero())
      shares[{pool, key, instrument}] = row.size();
  }
  if (!keyless.is_zero())
    shares[{pool, {}, instrument}] = keyless;
}

} // namespace

void add_shares(position_shares& shares, const position_table& positions, std::string_view pool,
                std::string_view instrument) {
  if (!instrument.empty())
    return add_shares_of_rows(shares, std::string{pool}, std::string{instrument}, positions.rows_of(pool, instrument));
  for (const auto& [name, rows] : positions.rows_of(pool))
    add_shares_of_rows(shares, std::string{pool}, name, rows);
}

position_shares all_shares(const position_table& positions) {
  position_shares shares;
  for (const auto& [pool, instruments] : positions.by_pool())
    add_shares(shares, positions, pool);
  return shares;
}

void add_transfer(order_records& records, transfer added) {
  added.number = last_transfer(records) + 1;
  if (added.occasion.empty())
    added.occasion = std::to_string(added.number);
  records.write_note(transfer_note(added.number), bytes_of_transfer(added));
  records.write_note(std::string{last_transfer_note}, std::to_string(added.number));
}

void add_transfers(order_records& records, const position_shares& before, position_shares after, transfer pattern) {
  for (const auto& [holder, size] : before)
    after[holder] += -size;
  for (const auto& [holder, change] : after) {
    pattern.holder = holder;
    pattern.change = change;
    if (!change.is_zero())
      add_transfer(records, pattern);
  }
}

void date_transfers(order_records& records, std::int64_t at_ms) {
  for (auto number = last_transfer(records); number != 0 && at_ms != 0; --number) {
    auto found = find_transfer(records, number);
    if (!found || found->at_ms != 0)
      return;
    found->at_ms = at_ms;
    records.write_note(transfer_note(number), bytes_of_transfer(*found));
  }
}

std::vector<transfer> transfers_after(const order_records& records, std::uint64_t number, std::size_t limit) {
  const auto last = last_transfer(records);
  std::vector<transfer> found;
  for (number = std::max(number, last - std::min(last, transfers_kept)); number < last && found.size() < limit;)
    if (auto next = find_transfer(records, ++number))
      found.push_back(std::move(*next));
  return found;
}

std::vector<std::string> saved_transfers(const order_records& records) {
  const auto last = last_transfer(records);
  std::vector<std::string> saved;
  for (auto number = last - std::min(last, transfers_kept); number < last;)
    saved.push_back(records.note(transfer_note(++number)));
  return saved;
}

void restore_transfers(order_records& records, const std::vector<std::string>& saved) {
  std::uint64_t last = 0;
  for (const auto& bytes : saved)
    if (const auto read = read_transfer(bytes)) {
      last = read->number;
      records.write_note(transfer_note(last), bytes);
    }
  records.write_note(std::string{last_transfer_note}, std::to_string(last));
}

} // namespace cafnode::orders
