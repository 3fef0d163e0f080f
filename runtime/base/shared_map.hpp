#pragma once

#include <algorithm>
#include <iterator>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace cafnode::base {

/// A sorted map by name whose copies share their rows, for a large table that is published anew after each change. A
/// change replaces one page of rows, so other threads may go on reading their copies.
template<class Row>
class shared_map {
public:
  using key_type = std::string;
  using mapped_type = Row;
  using value_type = std::pair<const std::string, Row>;

  class const_iterator {
  public:
    using value_type = shared_map::value_type;
    using difference_type = std::ptrdiff_t;

    const_iterator() = default;

    const value_type& operator*() const { return *slot(); }

    const value_type* operator->() const { return slot().get(); }

    const_iterator& operator++() {
      if (++row_ == map_->pages_[page_]->size())
        *this = {map_, page_ + 1, 0};
      return *this;
    }

    const_iterator operator++(int) {
      const auto before = *this;
      ++*this;
      return before;
    }

    friend bool operator==(const const_iterator&, const const_iterator&) = default;

  private:
    friend shared_map;

    const_iterator(const shared_map* map, std::size_t page, std::size_t row) : map_{map}, page_{page}, row_{row} {}

    [[nodiscard]] const auto& slot() const { return (*map_->pages_[page_])[row_]; }

    const shared_map* map_ = nullptr;
    std::size_t page_ = 0;
    std::size_t row_ = 0;
  };

  [[nodiscard]] const_iterator begin() const { return {this, 0, 0}; }

  [[nodiscard]] const_iterator end() const { return {this, pages_.size(), 0}; }

  [[nodiscard]] std::size_t size() const noexcept { return size_; }

  [[nodiscard]] bool empty() const noexcept { return size_ == 0; }

  [[nodiscard]] const_iterator find(std::string_view name) const {
    const auto found = lower_bound(name);
    return found != end() && found->first == name ? found : end();
  }

  [[nodiscard]] bool contains(std::string_view name) const { return find(name) != end(); }

  /// The row may be changed only until this map is copied.
  Row& operator[](std::string_view name) {
    auto place = lower_bound(name);
    const bool is_known = place != end() && place->first == name;
    const auto entry = is_known ? std::make_shared<value_type>(*place) : std::make_shared<value_type>(name, Row{});
    if (pages_.empty())
      pages_.push_back(std::make_shared<const page>());
    else if (place == end())
      place = {this, pages_.size() - 1, pages_.back()->size()};
    auto rows = *pages_[place.page_];
    if (is_known)
      rows[place.row_] = entry;
    else
      rows.insert(std::next(rows.begin(), static_cast<std::ptrdiff_t>(place.row_)), entry);
    size_ += is_known ? 0 : 1;
    replace_page(place.page_, std::move(rows));
    return entry->second;
  }

  void erase(std::string_view name) {
    const auto place = find(name);
    if (place == end())
      return;
    auto rows = *pages_[place.page_];
    rows.erase(std::next(rows.begin(), static_cast<std::ptrdiff_t>(place.row_)));
    --size_;
    replace_page(place.page_, std::move(rows));
  }

  void clear() noexcept { *this = {}; }

  /// Calls `changed(name, row)` for each row that was written since this map was copied from `before`. The row is null
  /// if it was erased. Pages that both maps share are not read.
  template<class Changed>
  void for_each_change(const shared_map& before, Changed changed) const {
    for (auto is = begin(), was = before.begin(); is != end() || was != before.end();) {
      const bool has_both = is != end() && was != before.end();
      if (has_both && pages_[is.page_] == before.pages_[was.page_]) {
        is = {this, is.page_ + 1, 0};
        was = {&before, was.page_ + 1, 0};
      } else if (is == end() || (has_both && was->first < is->first)) {
        changed((was++)->first, static_cast<const Row*>(nullptr));
      } else {
        if (!has_both || is.slot() != was.slot())
          changed(is->first, &is->second);
        if (has_both && was->first == is->first)
          ++was;
        ++is;
      }
    }
  }

private:
  static constexpr std::size_t page_rows_max = 64;

  using page = std::vector<std::shared_ptr<const value_type>>; // never empty

  [[nodiscard]] const_iterator lower_bound(std::string_view name) const {
    const auto is_before = [name](const auto& entry) { return entry->first < name; };
    const auto rows = std::ranges::partition_point(pages_, [&](const auto& each) { return is_before(each->back()); });
    if (rows == pages_.end())
      return end();
    return {this, static_cast<std::size_t>(rows - pages_.begin()),
            static_cast<std::size_t>(std::ranges::partition_point(**rows, is_before) - (*rows)->begin())};
  }

  void replace_page(std::size_t number, page rows) {
    auto place = std::next(pages_.begin(), static_cast<std::ptrdiff_t>(number));
    if (rows.size() > page_rows_max) {
      const auto half = std::next(rows.begin(), page_rows_max / 2);
      place = std::prev(pages_.insert(std::next(place), std::make_shared<const page>(half, rows.end())));
      rows.erase(half, rows.end());
    }
    if (rows.empty())
      pages_.erase(place);
    else
      *place = std::make_shared<const page>(std::move(rows));
  }

  std::vector<std::shared_ptr<const page>> pages_;
  std::size_t size_ = 0;
};

} // namespace cafnode::base
