#pragma once

#include "sim/host/delivery.hpp"
#include "sim/host/market_delivery.hpp"

#include <set>

namespace cafnode::sim {

/// The connections that hear one public stream.
class subscriber_set {
public:
  void add(host_services& host, const client& one, std::string_view channel) {
    channel_ = channel;
    ids_.insert(one.line->id());
    note_market_subscription(host, one, channel);
  }

  void remove(const client& one) { ids_.erase(one.line->id()); }

  [[nodiscard]] bool empty() const { return ids_.empty(); }

  void send(host_services& host, const frame_text& frame) const {
    for (client* each : clients(host))
      deliver_market_data(host, *each, channel_, frame);
  }

  /// The same for an update of a book, which the fault `gap` keeps from those whom it hits. True if such a fault asks
  /// for a restart of the sequence.
  [[nodiscard]] bool send_update(host_services& host, const frame_text& frame) const {
    bool restarts = false;
    for (client* each : clients(host)) {
      if (const auto gap = host.faults.strike(fault_type::gap, each->line->id(), ""))
        restarts = restarts || gap->text("how", "") == "restart";
      else
        deliver_market_data(host, *each, channel_, frame);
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

  std::string channel_;
  std::set<std::uint64_t> ids_;
};

} // namespace cafnode::sim
