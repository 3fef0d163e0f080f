#pragma once

#include "sim/host/delivery.hpp"
#include "sim/host/host_services.hpp"

#include <set>

namespace cafnode::sim {

/// The connections that hear one public stream.
class subscriber_set {
public:
  void add(const client& one) { ids_.insert(one.line->id()); }

  void remove(const client& one) { ids_.erase(one.line->id()); }

  [[nodiscard]] bool empty() const { return ids_.empty(); }

  void send(host_services& host, const frame_text& frame) const {
    for (client* each : clients(host))
      deliver(host, *each, frame);
  }

  /// The same for an update of a book, which the fault `gap` keeps from those whom it hits. True if such a fault asks
  /// for a restart of the sequence.
  [[nodiscard]] bool send_update(host_services& host, const frame_text& frame) const {
    bool restarts = false;
    for (client* each : clients(host)) {
      if (const auto gap = host.faults.strike(fault_type::gap, each->line->id(), ""))
        restarts = restarts || gap->text("how", "") == "restart";
      else
        deliver(host, *each, frame);
    }
    return restarts;
  }

private:
  /// A copy, since sending may end a connection and with it its subscription.
  [[nodiscard]] std::vector<client*> clients(host_services& host) const {
    std::vector<client*> all;
    for (const std::uint64_t id : ids_)
      if (client* found = host.find(id))
        all.push_back(found);
    return all;
  }

  std::set<std::uint64_t> ids_;
};

} // namespace cafnode::sim
