#pragma once

#include "runtime/base/numeric.hpp"

#include <compare>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

// A transfer is a change of a position that is no fill. The latest transfers are numbered and remembered as fills are,
// so that the history can copy them. A journal keeps them in its notes, and the pools in their checkpoint. All of this
// is of the trading thread.
namespace cafnode::orders {

class order_records;
class position_table;

inline constexpr std::uint64_t transfers_kept = 8'192;

/// An empty key stands for what the pool holds beside its keys. So a pool's shares add up to its position.
struct share_holder {
  std::string pool{};
  std::string key{};
  std::string instrument{};

  friend auto operator<=>(const share_holder&, const share_holder&) = default;
};

using position_shares = std::map<share_holder, base::numeric>;

struct transfer {
  std::uint64_t number = 0;
  std::int64_t at_ms = 0; // 0: not known yet, since a ledger has no clock
  std::string cause{};    // the history's word
  std::string occasion{}; // tells it from an equal transfer, and is the same on every node
  share_holder holder{};
  base::numeric change{};
  base::numeric price{};   // zero: it has none
  std::string reference{}; // the exchange's trade, or the other pool
};

/// Adds the shares in one instrument of one pool. An empty `instrument` stands for all.
void add_shares(position_shares& shares, const position_table& positions, std::string_view pool,
                std::string_view instrument = {});
[[nodiscard]] position_shares all_shares(const position_table& positions);

/// Gives it the next number, which is also its occasion if it has none.
void add_transfer(order_records& records, transfer added);

/// Adds a transfer like `pattern` for each share that has changed.
void add_transfers(order_records& records, const position_shares& before, position_shares after, transfer pattern);

/// Gives this time to the latest transfers, as far as they have none.
void date_transfers(order_records& records, std::int64_t at_ms);

/// Oldest first, and at most `limit`.
[[nodiscard]] std::vector<transfer> transfers_after(const order_records& records, std::uint64_t number,
                                                    std::size_t limit);

/// For a checkpoint.
[[nodiscard]] std::vector<std::string> saved_transfers(const order_records& records);
/// Replaces all transfers.
void restore_transfers(order_records& records, const std::vector<std::string>& saved);

} // namespace cafnode::orders
