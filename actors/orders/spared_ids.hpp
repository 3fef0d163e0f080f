#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace cafnode::orders {

/// Keeps a busy key from displacing the IDs of a quiet key. Its owner has a window of the *recent* IDs of all keys. An
/// ID that leaves the window is *spared* here, while it is among the latest `of_key_max` of its own key. Beyond
/// `spared_max`, the key with the most spared IDs gives up its oldest. The operator's key is empty. Pure.
template<class Id>
class spared_ids {
public:
  spared_ids(std::size_t of_key_max, std::size_t spared_max) : of_key_max_{of_key_max}, spared_max_{spared_max} {}

  void enter_window(std::string_view key) { ++row_of(key)->second.recent; }

  void leave_window(std::string_view key) {
    const auto row = row_of(key);
    --row->second.recent;
    drop_if_empty(row);
  }

  /// Whether the window alone has all that this key may keep, so that sparing an ID would be in vain.
  [[nodiscard]] bool is_busy(std::string_view key) const {
    const auto row = rows_.find(key);
    return (row != rows_.end() ? row->second.recent : 0) >= of_key_max_;
  }

  void spare(std::string_view key, Id id) {
    change(row_of(key), [&id](std::deque<Id>& ids) { ids.push_back(std::move(id)); });
  }

  /// False: it was not spared.
  bool erase(std::string_view key, const Id& id) {
    const auto before = size_;
    change(row_of(key), [&id](std::deque<Id>& ids) { std::erase(ids, id); });
    return size_ != before;
  }

  /// Takes out an ID that has to go: of `key` if that has too many, or else of the key that has the most. None: all
  /// may stay.
  [[nodiscard]] std::optional<Id> take_surplus(std::string_view key) {
    if (size_ == 0)
      return std::nullopt;
    auto row = rows_.find(key);
    const bool has_too_many = row != rows_.end() && !row->second.spared.empty() &&
                              row->second.recent + row->second.spared.size() > of_key_max_;
    if (!has_too_many && size_ <= spared_max_)
      return std::nullopt;
    if (!has_too_many)
      row = rows_.find(by_size_.rbegin()->second);
    auto oldest = std::move(row->second.spared.front());
    change(row, [](std::deque<Id>& ids) { ids.pop_front(); });
    return oldest;
  }

  /// Key by key, and the oldest of each first.
  template<class Visit>
  void for_each(const Visit& visit) const {
    for (const auto& [key, row] : rows_)
      for (const auto& id : row.spared)
        visit(id);
  }

private:
  struct key_row {
    std::size_t recent = 0;
    std::deque<Id> spared;
  };

  using row_map = std::map<std::string, key_row, std::less<>>;
  using row_iterator = typename row_map::iterator;

  row_iterator row_of(std::string_view key) {
    const auto row = rows_.find(key);
    return row != rows_.end() ? row : rows_.try_emplace(std::string{key}).first;
  }

  void drop_if_empty(row_iterator row) {
    if (row->second.recent == 0 && row->second.spared.empty())
      rows_.erase(row);
  }

  template<class Edit>
  void change(row_iterator row, const Edit& edit) {
    auto& ids = row->second.spared;
    by_size_.erase({ids.size(), row->first});
    size_ -= ids.size();
    edit(ids);
    size_ += ids.size();
    if (!ids.empty())
      by_size_.emplace(ids.size(), row->first);
    drop_if_empty(row);
  }

  std::size_t of_key_max_;
  std::size_t spared_max_;
  std::size_t size_ = 0; // of all that are spared
  row_map rows_;
  std::set<std::pair<std::size_t, std::string>> by_size_; // the keys that have spared IDs
};

} // namespace cafnode::orders
