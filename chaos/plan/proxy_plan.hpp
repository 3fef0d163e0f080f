#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::chaos {

/// Every run from this seed on has proxies.
inline constexpr std::uint64_t proxy_seeds_from = 30'000'000;

/// Below `proxy_seeds_from`, one run in 64 has them; none does among the seeds that default sweeps and mutant searches
/// use.
[[nodiscard]] constexpr bool has_proxies(std::uint64_t seed) noexcept {
  return seed >= proxy_seeds_from || (seed > 10'000 && seed % 64 == 44);
}

struct planned_proxy {
  std::string id;
  std::string address; // as the exchange sees it; two proxies may share one
  bool is_backup = false;
};

/// What all nodes together may use of one address: a fifth of the limits that they are configured with.
struct address_share {
  std::uint32_t sockets = 6;
  std::uint32_t per_second = 4;
  std::uint32_t burst = 20;
};

enum class proxy_fault_kind : std::uint8_t {
  kill,  // sockets are reset, and dials fail
  stall, // it accepts, and carries nothing
  lag,   // everything takes `delay` longer, each way
  late,  // it keeps what nodes send on open sockets, resets them after `delay`, and delivers and closes at the end
  ban,   // the exchange answers upgrades from its address with 429 and Retry-After, and closes one of its sessions
  drain  // by an operator
};

/// "kill_proxy", as stories and troubles name it.
[[nodiscard]] std::string_view to_string(proxy_fault_kind kind) noexcept;

struct proxy_fault {
  std::chrono::microseconds at{};
  proxy_fault_kind kind = proxy_fault_kind::kill;
  std::size_t pick = 0;    // counts round the proxies
  bool picks_busy = false; // or round the connections, and means the proxy of that one
  std::chrono::milliseconds lasts{};
  std::chrono::milliseconds delay{};
};

/// The proxies that all nodes of a run share, and what happens to them.
struct proxy_plan {
  std::uint64_t seed = 0;
  std::vector<planned_proxy> proxies{};
  address_share share{};
  std::chrono::milliseconds check_every{5'000};
  std::chrono::seconds first_ban{6}; // each run begins with a ban and a drain
  bool restarts_in_ban = false;
  std::vector<proxy_fault> faults{};
};

/// What a run needs of its proxies.
struct proxy_needs {
  std::size_t nodes = 1;
  std::size_t connections = 1; // that one node may have to hold
  bool is_calm = false;        // the run has time bounds: no proxy faults, and a budget that does not bind
  std::vector<std::chrono::microseconds> requests{}; // when users ask; not empty unless it is calm
  std::uint32_t address_load = 1;                    // multiplies the share of an address
};

/// Each node's connections fit even if one proxy is away.
[[nodiscard]] proxy_plan draw_proxies(std::uint64_t seed, const proxy_needs& needs);

/// A line for the proxies and one for each fault.
[[nodiscard]] std::string to_text(const proxy_plan& plan);

} // namespace cafnode::chaos
