#pragma once

#include "conf/node_config.hpp"

#include <chrono>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>

namespace cafnode::conf {

/// A key that a venue cannot honour, and what to do instead.
struct refused_key {
  std::string_view path; // within an exchange's entry
  std::string_view hint;
};

/// What a configuration must know of a venue: one row each.
struct venue_profile {
  std::string_view title;                 // in messages
  std::string_view testnet_host;          // of its sockets
  void (*set_defaults)(exchange_config&); // where they are not those of the structs
  std::span<const refused_key> refused_keys;
  std::chrono::milliseconds heartbeat_min;
  std::chrono::milliseconds heartbeat_max;
  std::size_t sockets_per_address;
  std::size_t sockets_per_login; // of one connection
  bool takes_plain_secret;       // `auth.method: client_credentials`
  bool has_raw_market_data;
  bool has_channels_with_login;
  /// The host of its REST API, by that of its sockets.
  std::string (*rest_host)(std::string_view socket_host);
  /// What to GET there for its time, and the JSON pointer to the Unix milliseconds in the answer.
  std::string (*time_target)(const exchange_config&);
  std::string_view time_pointer;
  /// An instrument that such an entry surely has.
  std::string_view (*usual_instrument)(const exchange_config&);
  /// What to write instead of a channel that it does not have; empty: it has it.
  std::string (*channel_hint)(std::string_view channel);
};

[[nodiscard]] const venue_profile& profile_of(venue which) noexcept;

/// An entry of a file that names this venue and sets nothing else. Programs that build an entry begin with it.
[[nodiscard]] exchange_config default_exchange(venue which);

/// Why this entry cannot have the key: what to do instead. Empty: it can.
[[nodiscard]] std::string_view refusal_of(const exchange_config& exchange, std::string_view path) noexcept;

/// The part of its venue that an entry serves, as in "linear"; empty: all of it.
[[nodiscard]] std::string_view market_of(const exchange_config& exchange) noexcept;

inline constexpr std::string_view rest_endpoint = "rest";

/// Where the lane of this name, or `rest_endpoint`, is dialled. The port is never 0.
[[nodiscard]] host_override endpoint_of(const exchange_config& exchange, std::string_view name);

} // namespace cafnode::conf
