#pragma once

#include "actors/orders/order_stream.hpp"
#include "gateway/rpc/json.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <vector>

namespace cafnode::gateway {

// What differs between the versions of the native API. Pure.

enum class api_version : std::uint8_t {
  net_positions = 1,  // a key has one position for each instrument name, and only orders of keys are streamed
  pool_positions = 2, // a key has a position in each pool
};

inline constexpr api_version latest_api_version = api_version::pool_positions;

/// Whether a login has the form that the clients of 0.2.0 and 0.3.0 send without `early`. They state no version. Only
/// those of 0.3.0 send `status.subscribe`, right after `orders.subscribe`.
[[nodiscard]] bool may_be_client_of_version_1(std::span<const param> login);

/// The number under which a client knows a stream. The versions differ in it, so that a client whose version changes
/// gets a snapshot: it could not convert the positions that it has.
[[nodiscard]] constexpr std::uint64_t public_stream_id(std::uint64_t stream, api_version version) noexcept {
  return version == api_version::net_positions ? stream ^ 1U : stream;
}

/// Sums the rows of each key and instrument over the pools. Leaves out the sums of zero, and the rows without a key.
[[nodiscard]] std::vector<orders::key_position> net_positions(std::span<const orders::key_position> positions);

/// The key's position over all pools just after `fill`. `by_pool` has its sizes in that instrument, and must have
/// been read before `latest_fills`: a fill that comes between the two is then taken back like any later one.
[[nodiscard]] base::numeric sum_after_fill(const orders::order_event& fill,
                                           std::map<std::string, base::numeric> by_pool,
                                           std::span<const orders::shared_event> latest_fills,
                                           const std::function<std::string(const std::string&)>& pool_of_connection);

} // namespace cafnode::gateway
