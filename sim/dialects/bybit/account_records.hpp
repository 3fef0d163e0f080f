#pragma once

#include "runtime/base/time.hpp"
#include "sim/dialects/bybit/rows.hpp"

#include <algorithm>
#include <array>
#include <deque>
#include <map>
#include <vector>

namespace cafnode::sim::bybit {

/// A row with its recent past, for queries that lag.
template<class Row>
class versions {
public:
  static constexpr std::chrono::seconds lag_max{120};
  static constexpr std::size_t kept_max = 256;

  void set(Row row, base::time_point now) {
    if (!kept_.empty() && kept_.back().first == now)
      kept_.pop_back();
    while (kept_.size() >= kept_max || (kept_.size() > 1 && kept_[1].first + lag_max < now)) {
      kept_[1].first = kept_[0].first; // so a query may lag less than it was to, but never misses the row
      kept_.erase(kept_.begin());
    }
    kept_.emplace_back(now, std::move(row));
  }

  [[nodiscard]] const Row& latest() const { return kept_.back().second; }

  [[nodiscard]] base::time_point changed_at() const { return kept_.back().first; }

  /// Null when there was none yet.
  [[nodiscard]] const Row* at(base::time_point then) const {
    const auto found =
        std::find_if(kept_.rbegin(), kept_.rend(), [then](const auto& each) { return each.first <= then; });
    return found == kept_.rend() ? nullptr : &found->second;
  }

private:
  std::vector<std::pair<base::time_point, Row>> kept_;
};

struct order_record {
  std::uint64_t key = 0; // rises with creation
  versions<order_row> row;
  std::uint64_t closed_as = 0; // its place among the closed orders of its category, from 1
};

struct execution_record {
  std::uint64_t key = 0;
  base::time_point at{};
  execution_row row;
};

/// What Bybit's query services know of one account: orders, executions and positions. Pure: time is an argument.
class account_records {
public:
  static constexpr std::size_t closed_max = 20'000;
  static constexpr std::size_t executions_max = 20'000;

  /// Keeps a new order, or the new state of a known one. The oldest closed orders are forgotten.
  void put(const order_row& row, base::time_point now);
  void put(const position_row& row, base::time_point now);
  void put(execution_row row, base::time_point now);

  [[nodiscard]] const order_record* with_id(const symbol_row& on, std::string_view id) const;

  /// The latest order under a label.
  [[nodiscard]] const order_record* with_label(std::string_view label) const;

  /// Flat when the account never traded the symbol.
  [[nodiscard]] position_row position(const symbol_row& on, int position_idx, base::time_point then) const;

  [[nodiscard]] std::int64_t open_count(const symbol_row& on) const;

  /// Whether an order is open, or among the latest `count` closed ones of its category since `forget_recent`.
  [[nodiscard]] bool is_recent(const order_record& record, std::int64_t count) const;

  void forget_recent() { forgotten_ = closed_counts_; }

  /// Oldest first.
  [[nodiscard]] const std::map<std::uint64_t, order_record>& orders() const { return orders_; }

  [[nodiscard]] const std::deque<execution_record>& executions() const { return executions_; }

private:
  void forget_oldest();

  std::uint64_t keys_ = 0;
  std::map<std::uint64_t, order_record> orders_;
  std::map<std::pair<std::size_t, std::string>, std::uint64_t> by_id_;
  std::map<std::string, std::uint64_t, std::less<>> by_label_;
  std::deque<std::uint64_t> closed_;
  std::array<std::uint64_t, 3> closed_counts_{}; // by category
  std::array<std::uint64_t, 3> forgotten_{};
  std::map<std::size_t, std::int64_t> open_counts_;
  std::deque<execution_record> executions_;
  std::map<std::pair<std::size_t, int>, versions<position_row>> positions_;
};

} // namespace cafnode::sim::bybit
