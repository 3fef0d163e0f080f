#include "migrate/old_queue.hpp"

#include "actors/pool/state/pool_fields.hpp"
#include "actors/pool/state/queue_copies.hpp"
#include "actors/pool/state/queue_reader.hpp"
#include "migrate/flat_pool.hpp"
#include "migrate/old_verdicts.hpp"
#include "runtime/consensus/log/queue_key.hpp"

#include <algorithm>
#include <ranges>

namespace cafnode::migrate {

namespace {

using numbered_entries = std::map<std::uint64_t, pool::batch>;

pool::batch read_entry(const consensus::value& value) {
  if (pool::batch entry; value.bytes && !orders::has_record_mark(*value.bytes) && read(*value.bytes, entry)) {
    entry.revision = value.revision;
    return entry;
  }
  return pool::entry_in(value);
}

/// The checkpoints of earlier levels, in the queue and beside it.
class old_checkpoints {
public:
  /// `writer` tells apart checkpoints of one base: it is the master's epoch, or the name of a copy.
  void add(const std::string& writer, const pool::batch& entry) {
    const auto* piece = pool::piece_in(entry);
    if (piece == nullptr || entry.level >= base::level)
      return;
    auto& checkpoint = checkpoints_[{piece->base, writer}];
    if (piece->offset == checkpoint.bytes.size())
      checkpoint.bytes += piece->bytes;
    checkpoint.total = piece->total;
  }

  /// Null: none is whole.
  [[nodiscard]] const std::string* newest() const {
    for (const auto& [name, checkpoint] : checkpoints_ | std::views::reverse)
      if (checkpoint.bytes.size() == checkpoint.total)
        return &checkpoint.bytes;
    return nullptr;
  }

private:
  std::map<std::pair<std::uint64_t, std::string>, pool::command::checkpoint> checkpoints_;
};

std::optional<pool::pool_state> recall_old(std::string_view checkpoint, std::uint32_t& level) {
  return pool::pool_state::recall([&](pool::saved_pools& saved) {
    const bool is_read = checkpoint.starts_with(pool::checkpoint_mark) ? pool::read_checkpoint(checkpoint, saved)
                                                                       : read(checkpoint, saved);
    level = std::exchange(saved.tables.level, base::level);
    return is_read;
  });
}

/// A decree of a higher level raised the log's, unless an older node had enrolled just before it. Each node writes the
/// level that it has read, so the first batch that has seen the decree tells.
bool has_raised_level(const numbered_entries& entries, std::uint64_t number) {
  const auto witness = std::find_if(entries.upper_bound(number), entries.end(), [number](const auto& later) {
    return later.second.number != 0 && later.second.seen >= number;
  });
  return witness == entries.end() || witness->second.level >= entries.at(number).level;
}

} // namespace

std::optional<pool::replayed_queue> replay_old_queue(const std::vector<consensus::shared_value>& values,
                                                     const pool::verdicts* wrong_verdicts) {
  auto sorted = values;
  std::ranges::sort(sorted, {}, [](const auto& value) { return std::string_view{value->key}; });
  numbered_entries entries;
  old_checkpoints checkpoints;
  pool::level_filter levels;
  for (const auto& value : sorted)
    if (value->key.starts_with(pool::queue_copies::prefix)) {
      checkpoints.add(value->key.substr(0, value->key.rfind('/')), read_entry(*value));
    } else if (const auto number = consensus::number_in(pool::pool_queue, value->key); number != 0) {
      static_cast<void>(levels.passes(number, *value));
      const auto& entry = entries[number] = read_entry(*value);
      checkpoints.add(std::to_string(entry.run), entry);
    }
  std::uint32_t level = 0;
  const auto* checkpoint = checkpoints.newest();
  auto state = checkpoint != nullptr ? recall_old(*checkpoint, level) : std::optional{pool::pool_state{}};
  if (!state || levels.last_earlier() == 0 || levels.has_later())
    return std::nullopt;
  pool::replayed_queue replayed{std::move(*state)};
  for (auto number = replayed.state.tables().applied + 1; number <= levels.last_earlier(); ++number) {
    const auto* entry = pool::row_of(entries, number);
    if (entry == nullptr)
      return std::nullopt;
    if (entry->number == 0 && entry->level > level && entry->level < base::level && has_raised_level(entries, number))
      level = entry->level;
    replayed.has_unreadable_entry |= entry->is_unreadable;
    const old_verdicts verdicts{level};
    const pool::batch refused{.revision = entry->revision}; // a node below the log's level could not enrol
    replayed.state.apply(entry->number == 1 && entry->level < level ? refused : *entry,
                         wrong_verdicts != nullptr ? *wrong_verdicts : verdicts);
  }
  return replayed;
}

std::optional<pool::replayed_queue> replay_any_queue(const std::vector<consensus::shared_value>& values) {
  if (auto converted = pool::replay_queue(values))
    return converted;
  auto old = replay_old_queue(values);
  auto replayed = old ? pool::replay_queue(values, std::move(old->state)) : std::nullopt;
  if (old && replayed)
    replayed->has_unreadable_entry |= old->has_unreadable_entry;
  return replayed;
}

} // namespace cafnode::migrate
