#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>

namespace cafnode::chaos {

struct socks_fault {
  enum class kind : std::uint8_t {
    kill,  // its connections are reset, and its port is closed
    stall, // it accepts, answers no handshake, and keeps back what it carries
    lag,   // what it carries takes `time` longer, each way
    late   // it keeps back what open connections send, and resets their dialer's side after `time`
  };

  kind what = kind::kill;
  std::chrono::milliseconds time{0};
};

/// One proxy of a stage, and what it has seen until now.
struct proxy_status {
  std::string name;
  std::string address; // that it listens at and leaves from
  std::uint16_t port = 0;
  std::size_t faults = 0;                    // under way
  std::size_t clients_max = 0;               // the most connections that were open to it at once
  std::chrono::milliseconds longest_hold{0}; // for which its faults may have kept anything back
};

} // namespace cafnode::chaos
