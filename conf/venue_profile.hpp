#pragma once

#include "conf/node_config.hpp"

#include <chrono>
#include <cstddef>
#include <set>
#include <span>
#include <string>
#include <string_view>

namespace cafnode::conf {

/// A key that a venue cannot honour, and what to do instead.
struct refused_key {
  std::string_view path; // within an exchange's entry
  std::string_view hint;
};

/// A duration that has another range at one venue.
struct venue_range {
  std::string_view path;
  std::chrono::milliseconds low;
  std::chrono::milliseconds high;
};

/// The hosts of one installation of an exchange: production, a testnet, or that of a region.
struct host_family {
  std::string_view sockets; // what `url` names
  std::string_view rest;
  std::string_view trade; // of the socket for orders
  bool is_test = false;
  std::string_view market_data{}; // empty: `sockets`
  bool has_order_socket = true;
};

/// What a configuration must know of a venue: one row each.
struct venue_profile {
  std::string_view title;                 // in messages
  std::string_view testnet_host;          // of its sockets
  std::string_view market_key = {};       // in its own section, for `market_of`; empty: it has none
  void (*set_defaults)(exchange_config&); // where they are not those of the structs
  std::span<const refused_key> refused_keys;
  std::span<const venue_range> ranges;
  std::span<const host_family> hosts;
  std::size_t sockets_per_address;
  std::size_t sockets_per_login; // of one connection
  bool takes_plain_secret;       // `auth.method: client_credentials`
  bool has_raw_market_data;
  bool has_channels_with_login;
  bool has_passphrase;
  bool has_cancel_timer; // `cancel_on_disconnect` is a timer of `cancel_after`
  /// The host of its REST API, by one of its sockets that is not among `hosts`.
  std::string (*rest_host)(std::string_view socket_host);
  /// What to GET there for its time, and the JSON pointer to the Unix milliseconds in the answer.
  std::string (*time_target)(const exchange_config&);
  std::string_view time_pointer;
  /// An instrument that such an entry surely has.
  std::string_view (*usual_instrument)(const exchange_config&);
  /// What to write instead of a channel that it does not have; empty: it has it.
  std::string (*channel_hint)(std::string_view channel);
  bool has_spares = false; // `pool.spares`: a takeover has orders to place again, and a socket is tied to no name
};

[[nodiscard]] const venue_profile& profile_of(venue which) noexcept;

/// An entry of a file that names this venue and sets nothing else. Programs that build an entry begin with it.
[[nodiscard]] exchange_config default_exchange(venue which);

/// Sets the defaults that follow from other keys, but for the keys in `written`.
void derive_defaults(exchange_config& exchange, const std::set<std::string_view>& written);

/// The installation whose sockets are at this host; null: none that is known.
[[nodiscard]] const host_family* family_of(venue which, std::string_view socket_host) noexcept;

/// Why this entry cannot have the key: what to do instead. Empty: it can.
[[nodiscard]] std::string_view refusal_of(const exchange_config& exchange, std::string_view path) noexcept;

/// The part of its venue that an entry serves, as in "linear"; empty: all of it.
[[nodiscard]] std::string_view market_of(const exchange_config& exchange) noexcept;

/// Whether its orders change other positions than those of the account's cross margin.
[[nodiscard]] bool has_isolated_margin(const exchange_config& exchange) noexcept;

/// As in "bybit linear" or "okx swap, isolated margin". Journals store it.
[[nodiscard]] std::string market_text(const exchange_config& exchange);

inline constexpr std::string_view rest_endpoint = "rest";

/// Where the lane of this name, or `rest_endpoint`, is dialled. The port is never 0.
[[nodiscard]] host_override endpoint_of(const exchange_config& exchange, std::string_view name);

} // namespace cafnode::conf
