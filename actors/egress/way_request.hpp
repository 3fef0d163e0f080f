#pragma once

#include "runtime/base/time.hpp"

#include <cstdint>
#include <string>

namespace cafnode::egress {

/// What a connection is for. It decides what it may spend, and when it changes its proxy.
enum class purpose : std::uint8_t {
  orders,      // may take the last of a budget; stays while its proxy is well
  market_data, // rotates
  other        // stays while its proxy is well
};

/// What a connection needs of a proxy.
struct way_request {
  std::string connection; // unique in the node: "alpha", "quotes-2", "gateway/deribit"
  std::string exchange;   // its name in the configuration
  std::string group;      // as board::group_of gives it; not empty
  std::string login;      // the client id; empty: it does not log in
  egress::purpose purpose = purpose::other;
  bool is_pooled = false; // its name means the same on every node
  bool is_trial = false;  // it tries a key that no proxy is checked with yet, and is not remembered

  friend bool operator==(const way_request&, const way_request&) = default;
};

/// There is no proxy for it now.
struct no_way {
  std::string why; // for a person
  base::duration retry_in{};
};

} // namespace cafnode::egress
