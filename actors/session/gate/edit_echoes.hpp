#pragma once

#include "actors/orders/intent.hpp"

#include <deque>
#include <map>

namespace cafnode::session::gate {

/// Puts reports of one order that carry the same millisecond in order. The exchange's time cannot do that, but we know
/// the order in which we sent our own edits: the terms of the edit under way are newer than what is known, and terms
/// that an edit has replaced are older. Any other tie is left to the ledger, which doubts the order. Pure.
class edit_echoes {
public:
  static constexpr std::size_t replaced_max = 1024;

  enum class verdict : std::uint8_t {
    no_tie, // or none that our edits explain
    newer,
    older,
  };

  /// `is_answer`: the report is the answer to the edit under way.
  [[nodiscard]] verdict judge(const orders::attempt& known, const venues::order_report& news, bool is_answer);

  /// Before a report of this order is taken. The price of an edit in doubt is remembered until the next edit.
  void note_edit(const orders::attempt* known);
  /// Remembers the price of its edit so.
  void remember(const orders::attempt& edited);

  /// Whether the report has that price: queries that lag may show an edit only after it was given up.
  [[nodiscard]] bool shows_last_edit(const venues::order_report& news) const;

  /// Whether the report is dated while that edit could still arrive, and lacks its price: the edit may have crossed.
  [[nodiscard]] bool is_during_last_edit(const venues::order_report& news) const;

private:
  struct doubted_edit {
    base::numeric price;
    std::int64_t until_ms = 0; // it has arrived by then, or never
  };

  struct replaced_terms {
    std::string order_id;
    std::int64_t at_ms = 0;
    base::numeric amount;
    base::numeric price;

    friend bool operator==(const replaced_terms&, const replaced_terms&) = default;
  };

  std::deque<replaced_terms> replaced_;         // oldest first
  std::map<std::string, doubted_edit> doubted_; // by label; `replaced_max` at most
};

} // namespace cafnode::session::gate
