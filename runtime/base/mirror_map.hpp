#pragma once

#include <compare>

namespace cafnode::base {

/// Makes a sorted map equal to the entries that it is given in their order. It allocates and writes only where they
/// differ, so a map that has hardly changed costs one comparison for each entry.
template<class Map>
class map_mirror {
public:
  explicit map_mirror(Map& map) : map_{map}, next_{map.begin()} {}

  /// `order` compares a key of the map with the wanted one, as `<=>` does. `make_key` is called only for a new entry.
  template<class Order, class MakeKey>
  void add(Order order, MakeKey make_key, const typename Map::mapped_type& value) {
    for (; next_ != map_.end(); has_changed_ = true) {
      const auto place = order(next_->first);
      if (std::is_gt(place))
        break;
      if (std::is_eq(place))
        return assign((next_++)->second, value);
      next_ = map_.erase(next_);
    }
    map_.emplace_hint(next_, make_key(), value);
    has_changed_ = true;
  }

  /// True: the map has changed.
  bool finish() {
    has_changed_ = has_changed_ || next_ != map_.end();
    next_ = map_.erase(next_, map_.end());
    return has_changed_;
  }

private:
  void assign(typename Map::mapped_type& to, const typename Map::mapped_type& value) {
    if (to == value)
      return;
    to = value;
    has_changed_ = true;
  }

  Map& map_;
  typename Map::iterator next_;
  bool has_changed_ = false;
};

/// As `to = from`, for maps in the natural order of their keys. True: they differed.
template<class Map>
bool mirror_map(Map& to, const Map& from) {
  map_mirror mirror{to};
  for (const auto& entry : from)
    mirror.add([&entry](const auto& key) { return key <=> entry.first; }, [&entry] { return entry.first; },
               entry.second);
  return mirror.finish();
}

} // namespace cafnode::base
