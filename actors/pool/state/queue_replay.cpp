#include "actors/pool/state/queue_replay.hpp"

#include "actors/pool/state/queue_copies.hpp"
#include "actors/pool/state/queue_reader.hpp"
#include "runtime/consensus/log/queue_key.hpp"

#include <algorithm>

namespace cafnode::pool {

std::optional<replayed_queue> replay_queue(std::vector<consensus::shared_value> values, pool_state start) {
  // The copies then come before the entries, and the entries by their numbers.
  std::ranges::sort(values, [](const auto& left, const auto& right) { return left->key < right->key; });
  replayed_queue replayed{std::move(start)};
  auto& state = replayed.state;
  queue_copies copies;
  queue_reader reader;
  level_filter levels;
  std::uint64_t last = 0;
  for (const auto& value : values) {
    std::optional<pool_state> recalled;
    if (value->key.starts_with(queue_copies::prefix)) {
      if (const auto whole = copies.take(*value); whole && whole->base > state.tables().applied)
        recalled = reader.take(*whole);
    } else if (const auto number = consensus::number_in(pool_queue, value->key);
               number != 0 && levels.passes(number, *value) && number > state.tables().applied) {
      auto entry = entry_in(*value);
      replayed.has_unreadable_entry |= entry.is_unreadable;
      last = number;
      if (number == state.tables().applied + 1)
        state.apply(entry);
      else
        recalled = reader.take(number, std::move(entry));
    }
    if (recalled)
      state = std::move(*recalled);
  }
  if (state.tables().applied < std::max(last, levels.last_earlier()) || levels.has_later())
    return std::nullopt;
  return replayed;
}

} // namespace cafnode::pool
