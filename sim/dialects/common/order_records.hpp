#pragma once

#include "sim/dialects/common/versions.hpp"

#include <deque>
#include <map>
#include <string>

namespace cafnode::sim {

/// What an exchange's query services know of one account. Pure: time is an argument.
///
/// Rows are in the venue's words. Each has `on`, which points to an instrument with its `number`. An `Order` also has
/// `id`, `label` and `is_open()`; a `Position` begins with `on` and `position_idx`.
template<class Order, class Execution, class Position>
class order_records {
public:
  static constexpr std::size_t closed_max = 20'000;
  static constexpr std::size_t executions_max = 20'000;

  struct order_record {
    std::uint64_t key = 0; // rises with creation
    versions<Order> row;
    std::size_t group = 0;
    std::uint64_t closed_as = 0; // its place among the closed orders of its group, from 1
  };

  struct execution_record {
    std::uint64_t key = 0;
    base::time_point at{};
    Execution row;
  };

  /// Keeps a new order, or the new state of a known one. The oldest closed orders are forgotten. An order that was
  /// rejected for its label does not take it, so it does not hide the one that has it.
  void put(const Order& row, base::time_point now, bool takes_label = true, std::size_t group = 0) {
    const auto [known, is_new] = by_id_.try_emplace({row.on->number, row.id}, keys_ + 1);
    order_record& record = orders_[known->second];
    if (is_new) {
      record.key = ++keys_;
      record.group = group;
      ++open_counts_[row.on->number];
      if (!row.label.empty() && takes_label)
        by_label_[row.label] = record.key;
    }
    record.row.set(row, now);
    if (row.is_open() || record.closed_as != 0)
      return;
    --open_counts_[row.on->number];
    record.closed_as = ++groups_[record.group].closed;
    closed_.push_back(record.key);
    if (closed_.size() > closed_max)
      forget_oldest();
  }

  void put(const Position& row, base::time_point now) { positions_[{row.on->number, row.position_idx}].set(row, now); }

  void put(Execution row, base::time_point now) {
    executions_.push_back({++keys_, now, std::move(row)});
    if (executions_.size() > executions_max)
      executions_.pop_front();
  }

  [[nodiscard]] const order_record* with_id(const auto& on, std::string_view id) const {
    const auto found = by_id_.find({on.number, std::string{id}});
    return found == by_id_.end() ? nullptr : &orders_.at(found->second);
  }

  /// For ids that no two instruments share.
  [[nodiscard]] const order_record* with_id_among(const auto& instruments, std::string_view id) const {
    for (const auto& on : instruments)
      if (const order_record* found = with_id(on, id))
        return found;
    return nullptr;
  }

  /// The latest order under a label.
  [[nodiscard]] const order_record* with_label(std::string_view label) const {
    const auto found = by_label_.find(label);
    return found == by_label_.end() ? nullptr : &orders_.at(found->second);
  }

  /// Flat when the account never traded the instrument.
  [[nodiscard]] Position position(const auto& on, int position_idx, base::time_point then) const {
    const auto found = positions_.find({on.number, position_idx});
    const Position* seen = found == positions_.end() ? nullptr : found->second.at(then);
    return seen != nullptr ? *seen : Position{&on, position_idx};
  }

  [[nodiscard]] std::int64_t open_count(const auto& on) const {
    const auto found = open_counts_.find(on.number);
    return found == open_counts_.end() ? 0 : found->second;
  }

  /// Whether an order is open, or among the latest `count` closed ones of its group since `forget_recent`.
  [[nodiscard]] bool is_recent(const order_record& record, std::int64_t count = std::int64_t{closed_max}) const {
    if (record.closed_as == 0)
      return true;
    const closed_counts& counts = groups_.at(record.group);
    return record.closed_as > counts.forgotten && static_cast<std::int64_t>(counts.closed - record.closed_as) < count;
  }

  void forget_recent() {
    for (auto& each : groups_)
      each.second.forgotten = each.second.closed;
  }

  /// Oldest first.
  [[nodiscard]] const std::map<std::uint64_t, order_record>& orders() const { return orders_; }

  [[nodiscard]] const std::deque<execution_record>& executions() const { return executions_; }

private:
  struct closed_counts {
    std::uint64_t closed = 0;
    std::uint64_t forgotten = 0;
  };

  void forget_oldest() {
    const auto oldest = orders_.find(closed_.front());
    const Order& row = oldest->second.row.latest();
    by_id_.erase({row.on->number, row.id});
    if (with_label(row.label) == &oldest->second)
      by_label_.erase(row.label);
    orders_.erase(oldest);
    closed_.pop_front();
  }

  std::uint64_t keys_ = 0;
  std::map<std::uint64_t, order_record> orders_;
  std::map<std::pair<std::size_t, std::string>, std::uint64_t> by_id_;
  std::map<std::string, std::uint64_t, std::less<>> by_label_;
  std::deque<std::uint64_t> closed_;
  std::map<std::size_t, closed_counts> groups_;
  std::map<std::size_t, std::int64_t> open_counts_;
  std::deque<execution_record> executions_;
  std::map<std::pair<std::size_t, int>, versions<Position>> positions_;
};

} // namespace cafnode::sim
