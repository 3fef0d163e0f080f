#include "runtime/consensus/log/value_table.hpp"

#include "runtime/base/points.hpp"
#include "runtime/consensus/log/queue_key.hpp"

namespace cafnode::consensus {

value_table::value_table(const std::vector<shared_value>& values, log_index as_of)
    : complete_after_{as_of}, revision_{as_of} {
  for (const auto& each : values)
    add(each);
}

effect value_table::apply(command what, position at) {
  if (what.epoch != at.term && !CAFNODE_MUTANT(stale_epoch_taken))
    return effect::stale_epoch;
  const bool is_queue = what.key.starts_with(queues);
  if (is_queue && (!what.bytes || (what.bytes->empty() && !what.key.ends_with('/')))) {
    what.bytes ? empty(what.key) : trim(what.key);
    return effect::done;
  }
  if (is_queue)
    what.key = key_in(what.key, last_in(what.key) + 1);
  const auto* before = find(what.key);
  if (what.if_revision && *what.if_revision != (before != nullptr ? before->revision : 0))
    return effect::conflict;
  const auto next = std::make_shared<const value>(value{std::move(what.key), std::move(what.bytes), at.index});
  const auto& taken = room_of(*next);
  const auto others = taken.bytes - (before != nullptr ? before->weight() : 0);
  if (next->bytes && (others + next->weight() > (is_queue ? queue_bytes_max : bytes_max) ||
                      (before == nullptr && taken.keys >= keys_max)))
    return effect::full;
  if (before != nullptr) {
    retire(before->revision);
    release(*before);
    by_key_.erase(next->key);
  }
  revision_ = at.index;
  add(next);
  return effect::done;
}

value_table::room& value_table::room_of(const value& one) noexcept {
  return one.key.starts_with(queues) ? of_queues_ : of_others_;
}

void value_table::release(const value& one) {
  auto& taken = room_of(one);
  taken = {taken.keys - 1, taken.bytes - one.weight()};
}

std::uint64_t value_table::last_in(std::string_view queue) const {
  const auto behind = by_key_.upper_bound(key_in(queue, UINT64_MAX));
  return behind == by_key_.begin() ? 0 : number_in(queue, std::prev(behind)->first);
}

/// Who watches is not told: readers of a queue see by its numbers what they have missed.
void value_table::trim(std::string_view through) {
  const auto queue = through.substr(0, through.rfind('/') + 1);
  const auto last = key_in(queue, last_in(queue));
  for (auto at = by_key_.lower_bound(queue); at != by_key_.end() && at->first <= through && at->first < last;) {
    release(*at->second);
    by_revision_.erase(at->second->revision);
    at = by_key_.erase(at);
  }
}

/// It keeps its number and its revision, and who has read it is not told.
void value_table::empty(const std::string& key) {
  const auto* before = find(key);
  if (before == nullptr)
    return;
  const auto revision = before->revision;
  release(*before);
  by_key_.erase(key);
  by_revision_.erase(revision);
  add(std::make_shared<const value>(value{key, "", revision}));
}

void value_table::add(const shared_value& one) {
  by_revision_.emplace(one->revision, one);
  if (!one->bytes)
    return retire(one->revision);
  by_key_.emplace(one->key, one);
  auto& taken = room_of(*one);
  taken = {taken.keys + 1, taken.bytes + one->weight()};
}

void value_table::retire(log_index revision) {
  past_.push_back(revision);
  if (past_.size() <= past_max)
    return;
  complete_after_ = std::max(complete_after_, past_.front());
  by_revision_.erase(past_.front());
  past_.pop_front();
}

const value* value_table::find(std::string_view key) const {
  const auto found = by_key_.find(key);
  return found == by_key_.end() ? nullptr : found->second.get();
}

const value* value_table::first_from(std::string_view key) const {
  const auto found = by_key_.lower_bound(key);
  return found == by_key_.end() ? nullptr : found->second.get();
}

std::vector<shared_value> value_table::all() const {
  std::vector<shared_value> values;
  values.reserve(size());
  for (const auto& [key, one] : by_key_)
    values.push_back(one);
  return values;
}

changes value_table::since(log_index revision, std::string_view prefix) const {
  changes page{{}, std::max(revision, revision_), revision != 0 && revision < complete_after_};
  constexpr std::size_t look_bytes = 128; // what does not match takes time, too
  std::size_t bytes = 0;
  for (auto next = by_revision_.upper_bound(revision); next != by_revision_.end(); ++next) {
    bytes +=
        look_bytes + (next->second->key.starts_with(prefix) ? page.values.emplace_back(*next->second).weight() : 0);
    if (bytes >= page_bytes) {
      page.resume = next->first;
      break;
    }
  }
  return page;
}

} // namespace cafnode::consensus
