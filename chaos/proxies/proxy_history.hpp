#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// Who dials.
struct dial_origin {
  std::string node;
  std::string connection; // empty: a check, or another link beside a connection's own
};

/// One socket of a node, as the network saw it. Times are microseconds of the exchange's audit log.
struct dial_record {
  dial_origin by;
  std::string proxy;   // empty: it was dialed directly
  std::string address; // of that proxy
  std::int64_t from_us = 0;
  std::int64_t to_us = -1;                 // when the node closed it or saw it close; -1: it is open
  std::vector<std::int64_t> requests_us{}; // the dial, and each message up to and including the login
  bool has_login = false;
  std::uint64_t session = 0;    // the exchange's number for it; 0: it never got there
  std::int64_t ban_us = 0;      // it ended with 429 and this Retry-After
  bool proxy_failed = false;    // the proxy reset or refused it, or never connected it
  std::size_t late_orders = 0;  // passed on after the node had closed
  std::int64_t far_end_us = -1; // when the proxy passed the node's close on

  [[nodiscard]] bool is_open_at(std::int64_t at_us) const noexcept {
    return from_us <= at_us && (to_us < 0 || at_us < to_us);
  }
};

/// An operator drained a proxy while nothing else was wrong.
struct planned_drain {
  std::string proxy;
  std::int64_t from_us = 0;
  std::int64_t to_us = 0;
  bool has_session_orders = false; // some were to end with their session, so a move would cancel them
  /// From when a node said that it waits for those until their user cancelled them. 0: it did not wait.
  std::int64_t waits_from_us = 0;
  std::int64_t waits_to_us = 0;
};

/// A time in which a node may forget what it has just heard, or has not heard it from the others yet.
struct lossy_period {
  std::int64_t from_us = 0;
  std::int64_t to_us = 0;
};

/// What the proxies saw of one run.
struct proxy_history {
  std::deque<dial_record> dials;                            // by time
  std::multimap<std::string, std::int64_t> process_ends_us; // by node
  std::vector<planned_drain> drains;
  std::vector<lossy_period> disk_faults;    // writes fail, or an older state comes back
  std::vector<lossy_period> cluster_faults; // anything that may keep an entry of the log from a node
};

} // namespace cafnode::chaos
