#pragma once

#include "actors/egress/way.hpp"

#include <memory>

namespace cafnode::egress {

struct metered_link_inputs {
  std::shared_ptr<way> through; // kept alive
  std::shared_ptr<board> owner;
  std::uint64_t hold = 0;
  link_tools tools;
  net::dial_options options; // with the proxy
  net::link_limits limits;
  bool logs_in = false;
  bool counts_messages = true; // an exchange with address rules counts dials and HTTP requests only
};

/// A link that dials and sends only as its address's budget allows, and reports how it fares. Every socket through a
/// proxy is one, so no caller can pass the share. See way::make_link.
[[nodiscard]] std::unique_ptr<net::ws_link> make_metered_link(metered_link_inputs inputs,
                                                              net::ws_link_handler& handler);

} // namespace cafnode::egress
