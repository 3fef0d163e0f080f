#pragma once

#include "actors/venues/label_rules.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace cafnode::orders {

/// What the label of an order says of it, so that the exchange can be asked what became of each attempt.
struct label_parts {
  std::int64_t birth_ms = 0; // of the ledger whose numbers these are, Unix time: no label is used twice, ever
  std::uint64_t intent = 0;
  std::uint32_t epoch = 0; // of an order that left ahead of its record: the mark of its id, or 1; else 0
  std::uint32_t attempt = 0;
  std::uint64_t direct_mark = 0; // of a direct label: see direct_mark_of; else 0

  friend bool operator==(const label_parts&, const label_parts&) = default;
};

/// Whether it has the start of a closing label, of whichever connection.
[[nodiscard]] constexpr bool is_closing_label(std::string_view label) noexcept {
  return label.starts_with("cafflat");
}

/// When the order with a closing label of these parts was sent.
[[nodiscard]] std::int64_t closing_ms_of(const label_parts& parts) noexcept;

inline constexpr std::uint32_t key_codes = 1'024;

/// One pair of keys in `key_codes` has the same. A block then gives one of them a spare code.
[[nodiscard]] std::uint32_t usual_code_of(std::string_view key) noexcept;
/// The usual code of the key and 45 bits of its id, as in `bid-1@maker`; never 0.
[[nodiscard]] std::uint64_t direct_mark_of(std::string_view keyed_id) noexcept;
/// The mark of the same id, with that code for its key.
[[nodiscard]] std::uint64_t with_key_code(std::uint64_t direct_mark, std::uint32_t code) noexcept;
/// Whether that mark has the usual code of this key.
[[nodiscard]] bool is_mark_of_key(std::uint64_t direct_mark, std::string_view key) noexcept;

/// Writes and reads the labels of one connection: `<connection>.<birth>.<intent>.<epoch>.<attempt>.<check>`, numbers in
/// base 32. Where the exchange takes no such sign, or no label of that length, the connection stands in it as a code of
/// nine characters, and the parts have fixed widths and nothing between them.
///
/// A label is ours only if its whole shape says so, and its check, which is made with the name of the system: neither
/// `alpha.mm` nor the labels of somebody else's `alpha` are.
///
/// The label of a strategy's order also has a mark of its key, so that a state which lacks the order can tell whose it
/// is. That takes pairs of epoch and attempt which no other label has, since only a first attempt has an epoch.
///
/// An order that the home of a direct pool sends ahead has a *direct label* in all its attempts, on every exchange:
/// `d`, connection 6, birth 2, intent 7, attempt 2, mark 11, check 3. The mark is long enough to find the order of an
/// id among all that a log lacks. A dot and a bot's own label may follow it.
///
/// An order with which a node without a master closes a position has a *closing label*: `cafflat`, connection 6, key 3,
/// serial 12, check 4. No ledger has planned it. That of the connection takes it in when it hears of it.
class label_shape {
public:
  static constexpr std::uint32_t attempts_max = 1000; // of one intent: what fits into the shortest label
  static constexpr std::size_t bytes_min = 32;        // that an exchange has to allow
  static constexpr std::int64_t birth_ms_max = (std::int64_t{1} << 42U) - 1; // in the year 2109

  label_shape(std::string_view connection, std::string_view system, const venues::label_rules& rules = {});

  /// A direct label has only a sum of its ledger's birth, which is read as this one where it fits.
  void use_birth(std::int64_t birth_ms) noexcept { birth_ms_ = birth_ms; }

  /// Whether each part fits its place in a label.
  [[nodiscard]] bool can_write(const label_parts& parts) const noexcept;

  /// Only what `can_write` allows. With a `key`, it has that key's mark, in the first 255 attempts.
  [[nodiscard]] std::string write(const label_parts& parts, std::string_view key = {}) const;

  /// `salt` tells apart the orders of one millisecond. `key` may be empty.
  [[nodiscard]] std::string write_closing(std::string_view key, std::int64_t at_ms, std::uint64_t salt) const;

  /// Whether the exchange takes a direct label with this text behind it.
  [[nodiscard]] bool can_append(std::string_view text) const noexcept;

  /// The text behind a direct label.
  [[nodiscard]] static std::string_view appended_to(std::string_view label) noexcept {
    return label.substr(std::min(label.size(), bytes_min + 1));
  }

  /// Whether the label has the mark of this key. Two keys can have one mark.
  [[nodiscard]] bool is_of_key(std::string_view label, std::string_view key) const;

  /// None: it is no label of this connection.
  [[nodiscard]] std::optional<label_parts> read(std::string_view label) const;

  /// Reads a legacy label, `<connection>.<birth>.<sequence>`, as nodes wrote them before they had a ledger. No such
  /// order is adopted, but a journal can hold one. None: it has another shape or connection.
  [[nodiscard]] std::optional<label_parts> read_legacy(std::string_view label) const;

  /// The start of a label, which all attempts of one intent share: connection, birth and number.
  [[nodiscard]] std::string order_name(std::string_view label) const;

  /// A label by which a ledger finds the intent that has this name. It lacks the marks of the real one.
  [[nodiscard]] std::string first_label(std::string_view order_name) const;

  /// A sum of a user's id that fits into a label; never 0.
  [[nodiscard]] std::uint32_t mark_of(std::string_view id) const;

  /// 13 letters and digits that stand for the connection in its system, on every node and in every run.
  [[nodiscard]] std::string tag() const;

private:
  [[nodiscard]] std::string check_of(std::string_view text) const;
  [[nodiscard]] std::string with_direct_check(std::string text) const;
  [[nodiscard]] std::optional<label_parts> read_direct(std::string_view label) const;
  [[nodiscard]] std::optional<label_parts> read_closing(std::string_view label) const;

  std::string head_; // the connection, and a sign where there is one
  std::string sign_; // between the parts; empty: they have fixed widths
  std::uint64_t system_;
  std::string legacy_head_;
  std::string direct_head_;
  std::int64_t birth_ms_ = 0;
  std::size_t appended_max_ = 0;
};

} // namespace cafnode::orders
