#pragma once

#include <cstdint>
#include <string_view>

namespace cafnode::orders {

/// Something that the cluster's log may hold only once every node knows it: a kind of command, an enumerator, or a
/// field that changes what nodes compute from the log. Each node reports its level, and knows all features up to it.
/// Levels 1 to 7 came with the formats of those numbers. Higher levels keep format 7.
struct feature {
  std::uint32_t level = 1;
  std::string_view name; // completes "this node knows no ..."
};

/// Of this build. Raise it by one for the features that a release adds.
inline constexpr std::uint32_t newest_level = 10;

/// Those that are no single kind of command. Each kind has its row beside its `fields`.
namespace features {
inline constexpr feature amendments{2, "amendments, legs or errors of orders"};
inline constexpr feature risk_rules{3, "keys, limits or halts"};
inline constexpr feature live_changes{4, "changes of a running pool"};
inline constexpr feature same_label{5, "resending under the same label"};
inline constexpr feature loss_windows{6, "cancel timers or contract sizes"};
inline constexpr feature hedge_rules{6, "hedge rules"};
inline constexpr feature past_states{10, "halts for a log that was recovered or put back"};
inline constexpr feature format_7{7, "format 7"};
inline constexpr feature wide_numbers{7, "numbers with more than 8 places or above 92233720368"};
inline constexpr feature reducing_orders{8, "reduce-only orders that pass limits"};
inline constexpr feature conditional_rules{8, "conditional changes of keys, limits and halts"};
inline constexpr feature cancels_of_others{8, "cancels that are logged past the owner"};
inline constexpr feature cancel_shares{8, "quotas of cancels that follow the orders"};
inline constexpr feature keys_in_labels{8, "labels that tell their order's key"};
inline constexpr feature pool_positions{8, "positions by pool, their corrections, or fees in the base coin"};
inline constexpr feature complete_checks{8, "limits on hedge orders, or checks that wait for their data"};
inline constexpr feature all_orders_streamed{8, "orders without a key in the stream of strategies"};
inline constexpr feature failed_renewals{8, "deadlines of cancel timers that are taken back"};
inline constexpr feature early_events{8, "versions of orders, for early events"};
inline constexpr feature direct_pools{8, "durability direct"};
inline constexpr feature order_shares{8, "quotas of orders that follow the demand"};
inline constexpr feature stops{8, "stops or pairs of exits"};
inline constexpr feature profits{8, "profit and loss, loss limits or flatten"};
inline constexpr feature market_values{9, "stored prices, contracts and rates, or fees of liquidations"};
inline constexpr feature standing_targets{9,
                                          "flattens that go on, stops that follow a position, or bounds of leverage"};
inline constexpr feature outside_positions{9, "positions outside the pools, or prices of positions that are set"};
inline constexpr feature kept_credits{9, "saved credits that stay with a node beside a direct pool's home"};
inline constexpr feature block_rules{9,
                                     "blocks for families of instruments, standing reserves, or spare codes of keys"};
inline constexpr feature large_books{9, "higher bounds of keys, limits and corrected positions"};
inline constexpr feature ids_by_key{10, "IDs that are remembered for each key"};
inline constexpr feature logged_alarms{10, "alarms that outlive a connection's owner"};
} // namespace features

} // namespace cafnode::orders
