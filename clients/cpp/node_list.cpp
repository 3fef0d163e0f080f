#include "clients/cpp/node_list.hpp"

#include <utility>

namespace cafnode::strategy {

node_list::node_list(const std::vector<node_address>& addresses) {
  for (const auto& each : addresses)
    nodes_.push_back({each});
}

node_list::indexes node_list::in_turn() const {
  indexes all;
  while (all.size() < nodes_.size())
    all.push_back((first_ + all.size()) % nodes_.size());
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
  if (result.lease)
    nodes_[index].holds_until = now + std::chrono::milliseconds{result.lease_ms};
}

node_list::indexes node_list::holders_besides(const std::string& node, time_point now) const {
  auto found = in_turn();
  std::erase_if(found,
                [&](std::size_t index) { return nodes_[index].name == node || nodes_[index].holds_until <= now; });
  return found;
}

bool node_list::may_seek(const std::string& home, time_point now) const noexcept {
  return home != sought_ || now >= sought_at_ + home_pause;
}

node_list::indexes node_list::candidates_for(const std::string& home) const {
  auto found = named(home);
  return found.empty() ? named("") : found;
}

bool node_list::note_missed(const std::string& home, time_point now) {
  sought_at_ = now;
  return std::exchange(sought_, home) != home && named(home).empty();
}

} // namespace cafnode::strategy
