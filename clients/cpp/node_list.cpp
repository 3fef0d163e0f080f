#include "clients/cpp/node_list.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::strategy {

namespace {

/// A node's loopback is not this host's, and no node may talk a client out of TLS.
bool is_safe(const node_address& told, const node_address& teller) {
  return told.uses_tls == teller.uses_tls && (is_loopback(told.host) ? is_loopback(teller.host) : told.uses_tls);
}

} // namespace

node_list::node_list(const std::vector<node_address>& addresses) {
  for (const auto& address : addresses) {
    order_.push_back(nodes_.size());
    nodes_.push_back({address});
  }
}

void node_list::learn(const std::vector<gateway_entry>& gateways, std::size_t teller) {
  for (const auto& gateway : gateways) {
    const auto told = parse_address(gateway.url);
    if (!told || nodes_.size() >= addresses_max || !is_safe(told.value(), nodes_[teller].address) ||
        std::ranges::contains(nodes_, told.value().url(), [](const entry& known) { return known.address.url(); }))
      continue;
    order_.push_back(nodes_.size());
    nodes_.push_back({told.value(), false, gateway.node});
  }
}

node_list::indexes node_list::in_turn() const {
  auto all = order_;
  std::erase_if(all, [this](std::size_t index) {
    return !nodes_[index].is_given && std::ranges::any_of(nodes_, [&](const entry& other) {
      return other.is_given && other.name == nodes_[index].name;
    });
  });
  std::ranges::stable_sort(all, {}, [this](std::size_t index) {
    const auto& trip = nodes_[index].trip;
    return std::tuple{!trip, is_hearsay(index), trip.value_or(duration{}) / near};
  });
  return all;
}

node_list::indexes node_list::named(const std::string& name) const {
  auto found = in_turn();
  std::erase_if(found, [&](std::size_t index) { return nodes_[index].name != name; });
  return found;
}

node_list::indexes node_list::others_than(const std::string& node) const {
  auto found = in_turn();
  std::erase_if(found, [&](std::size_t index) { return nodes_[index].name == node; });
  return found;
}

void node_list::note_login(std::size_t index, const welcome& result, time_point now) {
  nodes_[index].name = result.node;
  nodes_[index].has_answered = true;
  if (result.lease)
    nodes_[index].holds_until = now + std::chrono::milliseconds{result.lease_ms};
  if (result.gateways)
    learn(*result.gateways, index);
}

void node_list::note_trip(std::size_t index, duration trip, time_point now) {
  auto& node = nodes_[index];
  node.trip = trip;
  node.visit_from = now + trip_good_for;
  node.visit_pause = visit_pause_min;
}

void node_list::note_failure(std::size_t index, time_point now) {
  auto& node = nodes_[index];
  node.trip.reset();
  node.visit_from = now + node.visit_pause;
  node.visit_pause = std::min<duration>(2 * node.visit_pause, visit_pause_max);
  std::erase(order_, index);
  order_.push_back(index);
}

std::string node_list::quicker_than(duration trip) const {
  const auto& best = nodes_[in_turn().front()];
  return best.trip && is_clearly_quicker(*best.trip, trip) ? best.name : std::string{};
}

node_list::indexes node_list::holders_besides(const std::string& node, time_point now) const {
  auto found = order_;
  std::erase_if(found,
                [&](std::size_t index) { return nodes_[index].name == node || nodes_[index].holds_until <= now; });
  return found;
}

bool node_list::may_seek(const std::string& node, time_point now) const noexcept {
  return node != sought_ || now >= sought_at_ + home_pause;
}

node_list::indexes node_list::candidates_for(const std::string& node) const {
  auto answered = named(node);
  std::erase_if(answered, [this](std::size_t index) { return is_hearsay(index); });
  if (!answered.empty())
    return answered;
  auto possible = named("");
  possible.append_range(named(node));
  return possible;
}

bool node_list::note_missed(const std::string& node, time_point now) {
  sought_at_ = now;
  return std::exchange(sought_, node) != node &&
         std::ranges::none_of(nodes_, [&node](const entry& known) { return known.name == node && known.has_answered; });
}

} // namespace cafnode::strategy
