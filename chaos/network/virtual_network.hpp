#pragma once

#include "chaos/network/memory_line.hpp"
#include "runtime/cluster/beats/beat.hpp"

namespace cafnode::chaos {

/// What is between the computers of a virtual world. The address of a node is its name. One thread.
class virtual_network {
public:
  /// What the process on a computer has opened.
  struct ports {
    sim::agenda* io = nullptr; // null: no process runs
    std::function<void(const std::shared_ptr<memory_connection>&)> on_connection{};
    std::deque<std::pair<base::time_point, cluster::beat_datagram>> datagrams{}; // by when they arrive
  };

  /// `world` outlives it.
  virtual_network(std::vector<std::string> nodes, way_map ways, sim::agenda& world);

  [[nodiscard]] const std::vector<std::string>& nodes() const noexcept { return nodes_; }

  [[nodiscard]] std::size_t place_of(std::string_view address) const;

  [[nodiscard]] ports& at(std::size_t place) { return ports_[place]; }

  [[nodiscard]] way_map& ways() noexcept { return ways_; }

  /// Null: nobody listens there.
  [[nodiscard]] std::shared_ptr<memory_connection> connect(way over);

  void send(way over, const cluster::beat_datagram& datagram);

  /// The process there is gone.
  void close(std::size_t place);

  /// Gives what heals it; empty: it is over.
  [[nodiscard]] std::function<void()> strike(const way_fault& fault);

private:
  void each_end(const std::function<void(memory_connection&, std::size_t end)>& visit);

  std::vector<std::string> nodes_;
  way_map ways_;
  sim::agenda& world_;
  std::vector<ports> ports_;
  std::vector<std::weak_ptr<memory_connection>> connections_;
};

} // namespace cafnode::chaos
