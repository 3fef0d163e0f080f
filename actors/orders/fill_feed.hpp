#pragma once

#include "actors/orders/intent.hpp"

#include <cstdint>
#include <deque>
#include <string>
#include <vector>

namespace cafnode::orders {

/// A fill of ours as it is told, once, to whoever follows them.
struct told_fill {
  std::uint64_t number = 0; // higher than that of any fill before, over all connections and starts of the node
  std::string ledger;
  std::uint64_t intent = 0;
  std::string id; // of the user; empty: none was given
  std::string label;
  std::string instrument;
  venues::side side = venues::side::buy;
  fill what;
  orders::purpose purpose = purpose::user;
};

/// The latest fills in the order in which they became known, so that a reader that was away goes on where it was. Pure.
class fill_feed {
public:
  explicit fill_feed(std::size_t max = 100'000) : max_{max} {}

  /// Gives it the next number.
  std::uint64_t add(told_fill one);

  /// Those behind the number `after`, at most `limit`.
  [[nodiscard]] std::vector<told_fill> after(std::uint64_t number, std::size_t limit) const;

  /// The latest, oldest first; at most `limit`.
  [[nodiscard]] std::vector<told_fill> latest(std::size_t limit) const;

  /// The number of the oldest that is remembered; of the next one when there is none.
  [[nodiscard]] std::uint64_t first() const noexcept { return fills_.empty() ? last_ + 1 : fills_.front().number; }

  [[nodiscard]] std::uint64_t last() const noexcept { return last_; }

  [[nodiscard]] const std::deque<told_fill>& all() const noexcept { return fills_; }

  /// A process begins: the one before it may have told fills that it could not write down any more. None of their
  /// numbers is given again.
  void leave_out_numbers() noexcept { last_ += 1'000; }

  /// Takes over one with its number, in order.
  void recall(told_fill one);

  void recall_last(std::uint64_t last) noexcept { last_ = last; }

private:
  std::size_t max_;
  std::uint64_t last_ = 0;
  std::deque<told_fill> fills_;
};

} // namespace cafnode::orders
