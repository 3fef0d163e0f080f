#include "sim/dialects/bybit/account_records.hpp"

namespace cafnode::sim::bybit {

void account_records::put(const order_row& row, base::time_point now) {
  const auto [known, is_new] = by_id_.try_emplace({row.on->number, row.id}, keys_ + 1);
  order_record& record = orders_[known->second];
  if (is_new) {
    record.key = ++keys_;
    ++open_counts_[row.on->number];
    // An order that was rejected for its label does not hide the one that has it.
    if (!row.label.empty() && row.reject_reason != "EC_DuplicatedClOrdID")
      by_label_[row.label] = record.key;
  }
  record.row.set(row, now);
  if (row.is_open() || record.closed_as != 0)
    return;
  --open_counts_[row.on->number];
  record.closed_as = ++closed_counts_[static_cast<std::size_t>(row.on->group)];
  closed_.push_back(record.key);
  if (closed_.size() > closed_max)
    forget_oldest();
}

void account_records::put(const position_row& row, base::time_point now) {
  positions_[{row.on->number, row.position_idx}].set(row, now);
}

void account_records::put(execution_row row, base::time_point now) {
  executions_.push_back({++keys_, now, std::move(row)});
  if (executions_.size() > executions_max)
    executions_.pop_front();
}

const order_record* account_records::with_id(const symbol_row& on, std::string_view id) const {
  const auto found = by_id_.find({on.number, std::string{id}});
  return found == by_id_.end() ? nullptr : &orders_.at(found->second);
}

const order_record* account_records::with_label(std::string_view label) const {
  const auto found = by_label_.find(label);
  return found == by_label_.end() ? nullptr : &orders_.at(found->second);
}

position_row account_records::position(const symbol_row& on, int position_idx, base::time_point then) const {
  const auto found = positions_.find({on.number, position_idx});
  const position_row* seen = found == positions_.end() ? nullptr : found->second.at(then);
  return seen != nullptr ? *seen : position_row{&on, position_idx};
}

std::int64_t account_records::open_count(const symbol_row& on) const {
  const auto found = open_counts_.find(on.number);
  return found == open_counts_.end() ? 0 : found->second;
}

bool account_records::is_recent(const order_record& record, std::int64_t count) const {
  const auto group = static_cast<std::size_t>(record.row.latest().on->group);
  return record.closed_as == 0 || (record.closed_as > forgotten_[group] &&
                                   static_cast<std::int64_t>(closed_counts_[group] - record.closed_as) < count);
}

void account_records::forget_oldest() {
  const auto oldest = orders_.find(closed_.front());
  const order_row& row = oldest->second.row.latest();
  by_id_.erase({row.on->number, row.id});
  if (with_label(row.label) == &oldest->second)
    by_label_.erase(row.label);
  orders_.erase(oldest);
  closed_.pop_front();
}

} // namespace cafnode::sim::bybit
