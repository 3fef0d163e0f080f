#pragma once

#include "runtime/base/time.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::setup {

enum class verdict : std::uint8_t { ok, warn, fail };

/// One line of `cafctl doctor`.
struct finding {
  std::string check; // stable, for programs: "disk"
  setup::verdict verdict = verdict::ok;
  std::string message;
  std::string advice{}; // what to do; empty where all is well
};

using findings = std::vector<finding>;

// What was measured on a host. The `assess` functions decide what it means, and are pure.

struct clock_facts {
  std::optional<std::chrono::microseconds> error_max; // none: the kernel says that it is not synchronized
};

enum class bind_outcome : std::uint8_t { free, in_use, foreign_address, refused };

struct port_facts {
  std::string key;      // "cluster"
  std::string endpoint; // "10.0.0.7:7700/udp"
  bind_outcome outcome = bind_outcome::free;
  std::string error{}; // the system's words
  bool node_runs = false;
  bool other_user = false; // the listener is known to belong to another user than the node
};

enum class dial_outcome : std::uint8_t { connected, refused, no_answer, no_name };

struct peer_facts {
  std::string endpoint;
  dial_outcome outcome = dial_outcome::connected;
  std::string error{};
  std::chrono::microseconds took{};
};

/// How the running node sees another.
struct link_facts {
  std::string node;
  std::string state;
  bool heartbeats_by_tcp = false;
};

/// How the running node sees one of its proxies at one exchange.
struct proxy_facts {
  std::string id;
  std::string exchange;
  std::string address; // outgoing
  std::string state;
  std::string cause{};       // of the state, or of the latest failure
  std::string refused_key{}; // a connection whose key is refused through it
};

struct limit_facts {
  bool of_node = false; // of the running node; else of this shell
  std::uint64_t files_max = 0;
  std::uint64_t files_needed = 0;
  std::uint64_t gateway_files = 0; // that strategies may take on top
  std::optional<unsigned> quota_cores{};
  std::uint64_t memory_free_bytes = 0;
};

struct priority_facts {
  bool of_node = false;
  bool is_real_time = false;
  std::uint64_t lockable_bytes = 0;
};

struct disk_facts {
  std::string folder;
  std::string error{}; // why the node could not keep its state there
  std::string file_system{};
  std::uint64_t free_bytes = 0;
  std::vector<std::chrono::microseconds> syncs{};
};

struct certificate_facts {
  std::string what; // "cluster.identity"
  std::string file;
  base::wall_time begins{}, renewal_due{}, ends{};
  bool is_authority = false;
};

struct exchange_facts {
  std::string name;
  std::string endpoint;
  bool tls = false;
  bool signs_logins = false;
  std::string error{}; // of DNS, TCP or TLS
  int status = 0;
  base::wall_time asked{}, answered{};
  std::optional<base::wall_time> its_time{};
  std::string proxy{}; // that it was asked through; empty: none
};

[[nodiscard]] finding assess(const clock_facts& clock);
[[nodiscard]] finding assess(const port_facts& port);
[[nodiscard]] finding assess(const peer_facts& peer);
[[nodiscard]] finding assess(const link_facts& link);
[[nodiscard]] findings assess(const limit_facts& limits);
[[nodiscard]] finding assess(const priority_facts& priority);
[[nodiscard]] findings assess(const disk_facts& disk);
[[nodiscard]] finding assess(const certificate_facts& certificate, base::wall_time now);
[[nodiscard]] findings assess(const exchange_facts& exchange);

[[nodiscard]] const char* to_string(verdict of) noexcept;

} // namespace cafnode::setup
