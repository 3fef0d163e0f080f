#include "runtime/cluster/links/partition.hpp"

#include <algorithm>
#include <map>
#include <mutex>
#include <set>

namespace cafnode::cluster {

namespace {

struct partition_state {
  std::mutex mutex; // guards the rest
  std::multiset<std::string> blocked;
  std::multimap<std::string, std::weak_ptr<line>> lines;
};

partition_state& partition() {
  static partition_state state;
  return state;
}

} // namespace

void block_peers(const std::vector<std::string>& peers, std::string_view spared) {
  auto& state = partition();
  const std::lock_guard guard{state.mutex};
  state.blocked.insert(peers.begin(), peers.end());
  for (const auto& [peer, known] : state.lines)
    if (const auto open = known.lock(); open && peer != spared && std::ranges::count(peers, peer) != 0)
      open->cut();
}

void unblock_peers(const std::vector<std::string>& peers) {
  auto& state = partition();
  const std::lock_guard guard{state.mutex};
  for (const auto& peer : peers)
    if (const auto found = state.blocked.find(peer); found != state.blocked.end())
      state.blocked.erase(found);
}

bool is_blocked(const std::string& peer) {
  auto& state = partition();
  const std::lock_guard guard{state.mutex};
  return state.blocked.contains(peer);
}

void track_line(const std::string& peer, const std::shared_ptr<line>& made) {
  auto& state = partition();
  const std::lock_guard guard{state.mutex};
  std::erase_if(state.lines, [](const auto& each) { return each.second.expired(); });
  state.lines.emplace(peer, made);
  if (state.blocked.contains(peer))
    made->cut();
}

} // namespace cafnode::cluster
