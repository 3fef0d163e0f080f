#pragma once

#include "chaos/shim/distant_exchange.hpp"

#include <boost/asio/executor_work_guard.hpp>

#include <map>
#include <string>
#include <thread>

namespace cafnode::bench {

/// Ports of loopback that lead to other ports, with a delay each way. The relays have a thread of their own.
class distant_ports {
public:
  distant_ports() = default;
  distant_ports(const distant_ports&) = delete;
  distant_ports& operator=(const distant_ports&) = delete;

  ~distant_ports() {
    io_.stop();
    thread_.join();
  }

  /// The same port for the same caller and target.
  [[nodiscard]] std::uint16_t port_for(const std::string& caller, std::uint16_t target,
                                       std::chrono::microseconds one_way) {
    return relays_.try_emplace({caller, target}, io_, target, one_way).first->second.port();
  }

  /// All ways of that caller fall silent.
  void cut(const std::string& caller) {
    for (auto& [ends, relay] : relays_)
      if (ends.first == caller)
        relay.cut();
  }

private:
  boost::asio::io_context io_{1};
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> work_{io_.get_executor()};
  std::map<std::pair<std::string, std::uint16_t>, chaos::distant_exchange> relays_;
  std::thread thread_{[this] { io_.run(); }};
};

/// The place of a region in chaos::region_names.
[[nodiscard]] inline std::size_t place_of_region(std::string_view region) {
  return static_cast<std::size_t>(std::ranges::find(chaos::region_names, region) - chaos::region_names.begin());
}

} // namespace cafnode::bench
