#pragma once

#include "actors/orders/intent.hpp"
#include "actors/session/rate_budget.hpp"
#include "conf/node_config.hpp"

#include <string>

namespace cafnode::pool {

/// A pool as a node offers it and as the log has it: all that decisions need, and no secret.
struct pool_spec {
  std::string name;
  std::string exchange;
  std::string account;        // with its exchange: "deribit/main"
  std::uint32_t count = 0;    // 0: no node has it in its configuration any more
  std::uint64_t identity = 0; // of whose orders these are: venue, account and client id
  conf::pool_config rules{};
  session::rate_limits limits{};
  std::int64_t query_credits = 0;
  venues::credits setup{}; // of one connection
  std::uint32_t label_bytes_max = 64;
  std::string label_signs = ".-";
  std::uint64_t version = 0; // a sum of all that

  /// From 1.
  [[nodiscard]] std::string connection(std::uint64_t number) const { return name + "-" + std::to_string(number); }
};

/// FNV-1a: the same on every node.
[[nodiscard]] constexpr std::uint64_t sum_of(std::string_view text) noexcept {
  std::uint64_t sum = 0xcbf29ce484222325ULL;
  for (const char each : text)
    sum = (sum ^ static_cast<unsigned char>(each)) * 0x100000001b3ULL;
  return sum ^ sum >> 32U;
}

[[nodiscard]] inline bool is_direct(const pool_spec& pool) noexcept {
  return pool.rules.durability == conf::pool_durability::direct;
}

/// The number of the connection that is a direct pool's home.
inline constexpr std::uint32_t home_number = 1;

/// The only connection that may send an order ahead of its record: so a repeated request finds it.
[[nodiscard]] inline std::string home_of(const pool_spec& pool) {
  return pool.connection(home_number);
}

/// Whether connections have to log in again for this change. A home needs no new epoch to begin a block.
[[nodiscard]] constexpr bool needs_new_epoch(conf::pool_durability before, conf::pool_durability after) noexcept {
  return before != after && !(before == conf::pool_durability::quorum && after == conf::pool_durability::direct);
}

/// Ids with this in them are given by the cluster: "big::2" is a part of "big", "cover::7.1" is cover.
inline constexpr std::string_view own_id_sign = "::";

/// Begins the ids of hedge orders, and is kept free for them. What an order is for, its `purpose` says.
inline constexpr std::string_view hedge_id_prefix = "cover::";

[[nodiscard]] inline std::string hedge_id(std::uint64_t number, std::uint32_t attempt) {
  return std::string{hedge_id_prefix} + std::to_string(number) + "." + std::to_string(attempt);
}

} // namespace cafnode::pool
