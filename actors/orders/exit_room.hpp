#pragma once

#include "actors/orders/intent.hpp"

#include <algorithm>
#include <optional>
#include <span>
#include <string>
#include <string_view>

// An exchange holds a reduce-only order to the account's position. These rules hold it to that of its holder: a key, or
// without a key the operator, who also closes what the account holds outside its pools. Pure.
namespace cafnode::orders {

class kept_ledger;
class order_records;

/// Who holds what an exit on one side could close of an account's position.
class side_holders {
public:
  /// `key` is the exit's, and outlives this.
  side_holders(std::string_view key, venues::side side) noexcept : key_{key}, side_{side} {}

  /// Takes the position of a key in one of the account's pools. Without a key it is a whole pool's, or that outside.
  void add(std::string_view key, numeric size) noexcept;

  [[nodiscard]] numeric own() const noexcept { return std::max(numeric{}, key_.empty() ? without_key_ : of_key_); }

  [[nodiscard]] bool do_others_hold() const noexcept {
    return do_other_keys_hold_ || (!key_.empty() && without_key_ > numeric{});
  }

private:
  std::string_view key_;
  venues::side side_;
  numeric of_key_;
  numeric without_key_;
  bool do_other_keys_hold_ = false;
};

/// Where the positions and the open orders of an account are.
struct account_books {
  const order_records& records;
  std::span<const std::string> pools;
  numeric outside{};
  const kept_ledger* newer = nullptr; // stands for the ledger of its name, which the log has only up to a moment ago
};

struct exit_room {
  numeric held{};        // by the exit's holder
  numeric most{};        // what the holder's other exits leave of that
  bool may_grow = false; // the holder has entries open
};

/// An immediate exit leaves room for the holder's other immediate exits, and one that can rest for all that have no
/// trigger. One of a pair shares its amount with its partner. None: nobody else holds or opens that side, so the
/// exchange cuts the exit in time.
[[nodiscard]] std::optional<exit_room> room_for_exit(const account_books& account, std::string_view key,
                                                     const order_terms& exit, bool has_partner);

/// Why an exit for more than that is refused.
[[nodiscard]] std::string beyond_holder_text(std::string_view key, const order_terms& exit, const exit_room& room);

} // namespace cafnode::orders
