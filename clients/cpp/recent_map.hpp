#pragma once

#include <list>
#include <map>

namespace cafnode::strategy {

/// A map that knows the order in which its keys came, and forgets the oldest beyond its size.
template<class Key, class Value>
class recent_map {
public:
  explicit recent_map(std::size_t size_max) : size_max_{size_max} {}

  recent_map(const recent_map&) = delete;
  recent_map& operator=(const recent_map&) = delete;

  [[nodiscard]] bool empty() const noexcept { return entries_.empty(); }

  [[nodiscard]] const Value* find(const Key& key) const {
    const auto found = entries_.find(key);
    return found != entries_.end() ? &found->second.value : nullptr;
  }

  /// A key that is there keeps its place.
  Value& operator[](const Key& key) {
    const auto [at, is_new] = entries_.try_emplace(key);
    if (is_new)
      at->second.place = order_.insert(order_.end(), &at->first);
    if (entries_.size() > size_max_)
      (void)take_oldest();
    return at->second.value;
  }

  void erase(const Key& key) {
    if (const auto found = entries_.find(key); found != entries_.end()) {
      order_.erase(found->second.place);
      entries_.erase(found);
    }
  }

  /// It must not be empty.
  [[nodiscard]] std::pair<Key, Value> take_oldest() {
    auto taken = entries_.extract(*order_.front());
    order_.pop_front();
    return {std::move(taken.key()), std::move(taken.mapped().value)};
  }

private:
  struct entry {
    Value value{};
    typename std::list<const Key*>::iterator place{};
  };

  std::size_t size_max_;
  std::map<Key, entry> entries_;
  std::list<const Key*> order_;
};

} // namespace cafnode::strategy
