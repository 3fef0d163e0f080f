#pragma once

#include "chaos/ways/way_map.hpp"
#include "runtime/base/result.hpp"

#include <memory>

namespace cafnode::chaos {

/// A node behind the shim. It listens at `port`, and advertises `front`, where the shim does.
struct shim_node {
  std::string address; // of loopback, and its own: by it the shim knows who sends
  std::uint16_t port = 0;
  std::uint16_t front = 0;
};

/// Stands between real nodes, and does to their TCP and UDP what a way_map says. It needs no rights. It has a thread of
/// its own, which runs ahead of others where it may, as a network does. Any thread; a fault holds when a call returns.
class link_shim {
public:
  /// The fault says what is wrong with an address, or which port cannot be had.
  [[nodiscard]] static base::result<std::unique_ptr<link_shim>, std::string> open(const std::vector<shim_node>& nodes,
                                                                                  way_map ways);

  virtual ~link_shim() = default;

  /// It heals by itself after `lasts`, unless that is zero. Gives its number; 0: it is over.
  virtual std::uint64_t begin(const way_fault& fault, std::chrono::milliseconds lasts) = 0;
  virtual void heal(std::uint64_t fault) = 0;
};

} // namespace cafnode::chaos
