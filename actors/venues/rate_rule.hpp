#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>

namespace cafnode::venues {

/// The requests for orders that an exchange may count apart. Bits of `rate_rule::endpoints`.
enum endpoint : std::uint8_t {
  endpoint_place = 1,
  endpoint_edit = 2,
  endpoint_cancel = 4,
  endpoint_cancel_all = 8,
  endpoint_cancel_batch = 16, // counted by orders
  endpoint_place_stop = 32,   // a request for a stop has one of these three, and the bit of its kind of request
  endpoint_edit_stop = 64,
  endpoint_cancel_stop = 128,
};

inline constexpr std::uint8_t stop_endpoints = endpoint_place_stop | endpoint_edit_stop | endpoint_cancel_stop;

/// The bits of a placement, an edit or a cancel.
[[nodiscard]] constexpr std::uint8_t endpoints_of(endpoint kind, bool is_stop) noexcept {
  return static_cast<std::uint8_t>(is_stop ? kind | (kind * endpoint_place_stop) : kind);
}

/// A limit of an account beside its credit pools: so many requests within any window of that length.
struct rate_rule {
  std::uint8_t endpoints = 0; // that are counted together
  bool per_instrument = false;
  std::int64_t limit = 0; // 0 in a venue's row: `rate.matching_per_second` for each second of the window
  std::chrono::milliseconds window{1000};
  std::int64_t times = 1; // in a venue's row with the limit 0: it is so many times that

  friend bool operator==(const rate_rule&, const rate_rule&) = default;
};

/// What the exchange says of the limit that it has just counted a request against.
struct rate_reported {
  venues::endpoint endpoint = endpoint_place;
  std::string instrument{};            // of that request; may be empty where no rule is per instrument
  std::int64_t limit = 0;              // 0: it did not say
  std::int64_t remaining = 0;          // of the account, in the present window
  std::chrono::milliseconds window{0}; // of the rule that is meant; 0: the first one that counts the request
};

/// What an exchange allows one outgoing address, whichever accounts use it.
struct address_rules {
  std::int64_t http_requests = 0; // by weight, within any `http_window`; 0: no limit is known
  std::chrono::seconds http_window{1};
  std::int64_t dials = 0; // of sockets, within any `dial_window`; likewise
  std::chrono::seconds dial_window{1};
  std::uint16_t ban_status = 0;     // of HTTP, also in answer to an upgrade; 0: none of its own
  std::chrono::seconds ban_lasts{}; // at least, from the last request
  std::uint16_t warning_status = 0; // of HTTP: the address is over its limit, and going on earns a ban; 0: none
  std::uint16_t region_status = 0;  // of HTTP: the exchange does not serve the place of this address; 0: none
  std::string_view used_header{}; // of HTTP answers, in lower case: how much of `http_requests` is used in this window
  bool counts_messages = false;   // those without a login count against the address, and not only dials and HTTP
};

} // namespace cafnode::venues
