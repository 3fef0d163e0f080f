#pragma once

#include "conf/node_config.hpp"

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::egress {

/// How a proxy stands for one exchange. The names appear in the API, events and metrics.
enum class proxy_state : std::uint8_t {
  checking, // it has not passed a check yet
  ready,
  slow,     // much slower than the others of its group: connections leave
  ejected,  // it has failed, and waits for its cool-down and two good checks
  banned,   // the exchange asked this address to stay away
  refused,  // the exchange does not serve this address
  draining, // by an operator
  removed   // no longer configured; its last connections are leaving
};

inline constexpr std::array<std::string_view, 8> proxy_state_names{"checking", "ready",   "slow",     "ejected",
                                                                   "banned",   "refused", "draining", "removed"};

[[nodiscard]] constexpr std::string_view to_string(proxy_state state) noexcept {
  return proxy_state_names[static_cast<std::size_t>(state)];
}

/// Each in thousandths; 1000 is best.
struct score_view {
  std::uint32_t total = 0;
  std::uint32_t latency = 0;
  std::uint32_t success = 0;
  std::uint32_t budget = 0;
};

/// One proxy as it serves one exchange. Holds no credentials.
struct route_view {
  std::string id;
  std::string group;
  std::string exchange; // empty: nothing on this node uses its group, so it is not checked
  conf::proxy_type type = conf::proxy_type::socks5;
  std::string endpoint; // HOST:PORT of the proxy; the source address of `direct`
  std::string address;  // outgoing
  conf::proxy_role role = conf::proxy_role::primary;
  bool is_residential = false;
  bool is_listed = false; // it came from the group's file or command
  proxy_state state = proxy_state::checking;
  std::string cause;         // of that state, or of the latest failure; may be empty
  std::int64_t left_ms = 0;  // of a ban, a refusal or a cool-down
  bool is_check_due = false; // board::check was called, and the result is not there yet
  score_view score;
  std::uint32_t latency_us = 0; // 0: not measured
  std::uint32_t success_permille = 0;
  std::uint64_t requests = 0; // dials and requests without a login, since the node began
  std::uint64_t failures = 0;
  std::uint64_t checks = 0;

  // Of its address, which other proxies and nodes may share.
  std::uint32_t budget_used_permille = 0;    // of this node's part: of connections or of requests, whichever is more
  std::uint32_t sockets = 0;                 // that this node has there
  std::uint32_t sockets_max = 0;             // this node's part
  std::uint32_t sockets_shared = 0;          // what all nodes together may have
  std::uint32_t requests_per_minute_max = 0; // this node's part
  std::uint32_t nodes = 1;                   // that share it

  std::vector<std::string> connections;     // that use this proxy now; it is active if there is one
  std::vector<std::string> logins_accepted; // names of connection entries whose key has logged in through it
  std::vector<std::string> logins_refused;
  std::vector<std::string>
      waiting_for_orders{}; // connections that stay in spite of a drain: a move would cancel orders
};

/// One group as it serves one exchange.
struct group_view {
  std::string name;
  std::string exchange;
  std::uint32_t size = 0; // wanted; 0: it has no list
  std::uint32_t proxies = 0;
  std::uint32_t ready = 0;
  std::uint32_t waiting = 0; // connections without a proxy
  std::uint64_t rotations = 0;
  std::string trouble;      // why it cannot serve; empty: it can
  std::string list_trouble; // of its file or command; empty: none
};

/// An exchange has banned an address of this node by its own rules.
struct ban_view {
  std::string exchange;
  std::string address;
  std::string proxy; // empty: direct
  std::uint16_t status = 0;
  std::int64_t left_ms = 0;
  std::int64_t until_ms = 0; // Unix time
  std::string cause;         // all of that in a sentence
};

struct egress_view {
  std::uint32_t share_percent = 0;
  std::string file;
  std::string file_trouble; // the last good content stays in force
  std::vector<group_view> groups;
  std::vector<route_view> routes; // by group, exchange and id
  std::vector<ban_view> bans{};
};

/// What a node says of its proxies for one exchange and group, for the placement of pools.
struct node_standing {
  std::uint32_t ready_permille = 1000; // of those proxies
  std::uint32_t room = 0;              // more connections that they could take
  bool is_banned = false;              // an address of these, or its direct one: connections wait there
};

namespace happened {

inline constexpr std::string_view changed = "egress_changed";     // a proxy's state
inline constexpr std::string_view rotated = "egress_rotated";     // a connection has changed its proxy
inline constexpr std::string_view banned = "egress_banned";       // an alert: a ban, or a refusal of an address or key
inline constexpr std::string_view exhausted = "egress_exhausted"; // an alert: a group cannot serve
inline constexpr std::string_view recovered = "egress_recovered"; // an alert: it can again
inline constexpr std::string_view list_failed = "egress_list_failed"; // an alert: a file or command is of no use

inline constexpr std::array kinds{changed, rotated, banned, exhausted, recovered, list_failed};

} // namespace happened

} // namespace cafnode::egress
