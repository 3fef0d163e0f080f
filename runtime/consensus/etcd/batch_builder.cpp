#include "runtime/consensus/etcd/batch_builder.hpp"

#include "runtime/consensus/log/queue_key.hpp"

#include <algorithm>

namespace cafnode::consensus::etcd {

batch_builder::batch_builder(const key_layout& keys, value_table& ahead, head next, std::size_t operations_max)
    : keys_{keys}, ahead_{ahead}, top_{std::move(next)}, operations_max_{operations_max} {
  ++top_.sequence;
  top_.steps.clear();
}

bool batch_builder::has_room() const noexcept {
  return std::max(operations_.size(), top_.steps.size()) + 1 < operations_max_ && bytes_ < bytes_wanted;
}

bool batch_builder::is_touched(const std::string& key) const {
  return stored_.contains(key) ||
         std::ranges::any_of(erased_, [&key](const auto& range) { return key >= range.first && key < range.second; });
}

std::optional<effect> batch_builder::add(const command& what) {
  const bool is_queue = what.key.starts_with(queues);
  if (!has_room())
    return std::nullopt;
  if (is_queue && !what.bytes)
    return add_trim(what);
  const bool is_emptying = is_queue && what.bytes == "" && !what.key.ends_with('/');
  const auto key = is_queue && !is_emptying ? key_in(what.key, ahead_.last_in(what.key) + 1) : what.key;
  if (is_touched(key))
    return std::nullopt;
  const auto checksum = [this, &key] {
    const auto* found = ahead_.find(key);
    return found != nullptr ? checksum_of(*found) : 0;
  };
  const auto before = checksum();
  const auto had = apply(what, what.bytes && !is_emptying);
  if (had == effect::done) {
    top_.checksum += checksum() - before;
    store(key);
  }
  return had;
}

/// A trim keeps the last entry of its queue.
std::optional<effect> batch_builder::add_trim(const command& what) {
  const auto queue = what.key.substr(0, what.key.rfind('/') + 1);
  const auto end = std::min(what.key + '\0', key_in(queue, ahead_.last_in(queue)));
  if (const auto first = stored_.lower_bound(queue); first != stored_.end() && *first < end)
    return std::nullopt;
  std::uint64_t removed = 0;
  for (const auto* each = ahead_.first_from(queue); each != nullptr && each->key < end;
       each = ahead_.first_from(each->key + '\0'))
    removed += checksum_of(*each);
  const auto had = apply(what, false);
  if (had == effect::done) {
    top_.checksum -= removed;
    erased_.emplace_back(queue, end);
    operations_.push_back({operation::kind::erase, keys_.values + queue, keys_.values + end});
  }
  return had;
}

effect batch_builder::apply(const command& what, bool is_put) {
  const auto had = ahead_.apply(what, {top_.at.term, top_.at.index + 1});
  if (had == effect::done) {
    ++top_.at.index;
    top_.steps.push_back({what.key, is_put, what.bytes && !is_put});
    commands_.push_back({what.epoch, what.key, what.bytes});
  }
  return had;
}

bool batch_builder::rewrite(const std::string& key) {
  if (!has_room() || is_touched(key))
    return false;
  store(key);
  return true;
}

void batch_builder::store(const std::string& key) {
  stored_.insert(key);
  const auto& made = operations_.emplace_back(storing(keys_, key, ahead_.find(key)));
  bytes_ += made.key.size() + made.value.size();
}

std::vector<operation> batch_builder::take_operations() {
  operations_.push_back({operation::kind::put, keys_.head, {}, encoded(top_)});
  return std::move(operations_);
}

} // namespace cafnode::consensus::etcd
