#include "runtime/consensus/etcd/peer_table.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::consensus::etcd {

peer* peer_table::meet(const std::string& node) {
  const auto found = std::ranges::find(peers_, node, &peer::node);
  if (found != peers_.end())
    return &*found;
  return peers_.size() < seats_max ? &peers_.emplace_back(peer{node}) : nullptr;
}

void peer_table::look_around(surroundings around) {
  std::erase_if(peers_, [&around](const peer& each) { return std::ranges::count(around.forgotten, each.node) != 0; });
  around_ = std::move(around);
  has_looked_ = true;
}

const peer* peer_table::find(std::string_view node) const {
  const auto found = std::ranges::find(peers_, node, &peer::node);
  return found != peers_.end() ? &*found : nullptr;
}

bool peer_table::hears_most() const {
  const auto heard = std::ranges::count_if(peers_, [](const peer& each) { return each.seen.is_heard; });
  const auto others = std::ssize(around_.known) - std::ssize(around_.left);
  return 2 * (heard + 1) > others + 1;
}

fitness peer_table::own_fitness() const {
  auto fit = around_.fit;
  fit.is_cut_off = !hears_most();
  return fit;
}

bool peer_table::hears_leader(term_number epoch) const {
  return std::ranges::any_of(peers_, [epoch](const peer& each) {
    return each.seen.is_heard && each.seen.says.leads && each.seen.says.term >= epoch;
  });
}

bool peer_table::agree_on_loss() const {
  return has_looked_ && hears_most() && std::ranges::all_of(peers_, [](const peer& each) {
           return !each.seen.is_heard || each.seen.says.suspects || !each.is(peer_state::following);
         });
}

std::vector<std::string> peer_table::ranking(const log_name& log) const {
  std::vector<std::pair<int, std::string>> graded;
  for (const auto& each : peers_)
    if (each.is_there() && each.log == log && each.is(peer_state::following))
      graded.emplace_back(each.said.fit.grade(), each.node);
  std::ranges::sort(graded);
  std::vector<std::string> nodes;
  for (auto& each : graded)
    nodes.push_back(std::move(each.second));
  return nodes;
}

const peer* peer_table::witness_of_loss(const log_name& log) const {
  const auto found = std::ranges::find_if(peers_, [&](const peer& each) {
    return each.is_there() && each.said.policy == policy_ && each.log >= log && each.is(peer_state::rolled_back);
  });
  return found != peers_.end() ? &*found : nullptr;
}

const peer* peer_table::first_in(peer_state state) const {
  const auto found = std::ranges::find_if(
      peers_, [&](const peer& each) { return each.is_there() && each.said.policy == policy_ && each.is(state); });
  return found != peers_.end() ? &*found : nullptr;
}

const peer* peer_table::stranger(const log_name& log) const {
  const peer* found = nullptr;
  for (const auto& each : peers_)
    if (each.is_there() && (each.said.policy != policy_ || (each.log.id != 0 && log.id != 0 && each.log.id != log.id)))
      found = found == nullptr || each.said.has_leader ? &each : found;
  return found;
}

std::string peer_table::why_not_found() const {
  for (const auto& each : peers_)
    if (each.is_there() && each.log.id != 0)
      return fmt::format("etcd has no log below the prefix, but {} has one: check cluster.etcd.endpoints and "
                         "cluster.etcd.prefix, or ask that node why",
                         each.node);
  if (!has_looked_)
    return "this node waits for the others";
  if (!around_.unanswered.empty())
    return fmt::format("no log is founded before each seed has answered: start the node at {}, or take it from "
                       "cluster.seeds",
                       around_.unanswered.front());
  for (const auto& name : around_.known)
    if (const auto* one = find(name); one == nullptr || !one->is_there() || one->said.policy != policy_)
      return fmt::format(
          "no log is founded while {0} is not heard with the same settings: start it, or `cafctl node forget {0}`",
          name);
  return {};
}

} // namespace cafnode::consensus::etcd
