#include "actors/pool/state/takeover_edits.hpp"

namespace cafnode::pool {

void takeover_edits::add(const command::takeover_edit& edit, const std::string& sender, std::uint64_t entry) {
  auto& waiting = rows_[edit.connection][edit.intent];
  if (waiting.entry > edit.seen && waiting.node != sender)
    return;
  waiting = {edit.amount ? edit.amount : waiting.amount, edit.price ? edit.price : waiting.price, sender, entry,
             edit.epoch};
}

void takeover_edits::drop(const std::string& connection, std::uint64_t intent) {
  const auto found = rows_.find(connection);
  if (found != rows_.end() && found->second.erase(intent) != 0 && found->second.empty())
    rows_.erase(found);
}

void takeover_edits::drop_if(const std::function<bool(const std::string&, std::uint64_t)>& is_over) {
  for (auto at = rows_.begin(); at != rows_.end(); at = at->second.empty() ? rows_.erase(at) : std::next(at))
    std::erase_if(at->second, [&](const auto& each) { return is_over(at->first, each.second.epoch); });
}

takeover_edits::by_intent takeover_edits::of(const std::string& connection) const {
  const auto found = rows_.find(connection);
  return found == rows_.end() ? by_intent{} : found->second;
}

} // namespace cafnode::pool
