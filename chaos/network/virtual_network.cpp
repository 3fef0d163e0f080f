#include "chaos/network/virtual_network.hpp"

namespace cafnode::chaos {

virtual_network::virtual_network(std::vector<std::string> nodes, way_map ways, sim::agenda& world)
    : nodes_{std::move(nodes)}, ways_{std::move(ways)}, world_{world}, ports_(nodes_.size()) {}

std::size_t virtual_network::place_of(std::string_view address) const {
  const auto found = std::ranges::find(nodes_, address);
  CAFNODE_INVARIANT(found != nodes_.end(), "a virtual node uses an address that nobody has told it");
  return static_cast<std::size_t>(found - nodes_.begin());
}

std::shared_ptr<memory_connection> virtual_network::connect(way over) {
  if (at(over.to).io == nullptr)
    return nullptr;
  auto made = std::make_shared<memory_connection>(ways_, over, world_, std::array{at(over.from).io, at(over.to).io});
  std::erase_if(connections_, [](const auto& each) { return each.expired(); });
  connections_.push_back(made);
  at(over.to).on_connection(made);
  return made;
}

void virtual_network::send(way over, const cluster::beat_datagram& datagram) {
  constexpr std::size_t unread_max = 256; // as a socket's buffer holds them
  const auto now = world_.now().steady;
  auto& queue = at(over.to).datagrams;
  if (at(over.to).io == nullptr || (queue.size() > unread_max && queue[unread_max].first <= now))
    return;
  for (const auto due : ways_.datagram(over, datagram.size(), now))
    if (due)
      queue.emplace(std::ranges::upper_bound(queue, *due, {}, [](const auto& each) { return each.first; }), *due,
                    datagram);
}

void virtual_network::each_end(const std::function<void(memory_connection&, std::size_t)>& visit) {
  for (const auto& each : connections_)
    if (const auto open = each.lock())
      for (const std::size_t end : {0U, 1U})
        visit(*open, end);
}

void virtual_network::close(std::size_t place) {
  ports_[place] = {};
  each_end([place](memory_connection& one, std::size_t end) {
    if (one.way_of(end).from == place)
      one.abandon(end);
  });
}

std::function<void()> virtual_network::strike(const way_fault& fault) {
  if (fault.blow == line_blow::none)
    return [this, number = ways_.begin(fault, world_.now().steady)] { ways_.heal(number, world_.now().steady); };
  each_end([&fault](memory_connection& one, std::size_t end) {
    if (std::ranges::count(fault.ways, one.way_of(end)) != 0)
      fault.blow == line_blow::reset ? one.reset() : one.swallow(end);
  });
  return {};
}

} // namespace cafnode::chaos
