#include "actors/session/witness_book.hpp"

#include "actors/orders/intent.hpp"
#include "actors/orders/label.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::session {

witness_book::heard_order& witness_book::open(const std::string& label, std::int64_t now_ms, bool is_planned_here) {
  ++version_;
  if (newer_.size() >= generation_orders_max || (!is_alone_ && now_ms - newer_since_ms_ >= generation_ms)) {
    closing_generations_ = std::max(0, closing_generations_ - 1);
    if (!older_.empty())
      whole_since_ms_ = std::max(whole_since_ms_, newer_since_ms_);
    older_ = std::exchange(newer_, {});
    newer_since_ms_ = now_ms;
  }
  newer_.insert(older_.extract(label));
  closing_generations_ = orders::is_closing_label(label) ? 2 : closing_generations_;
  return newer_.try_emplace(label, heard_order{.first_ms = is_planned_here ? 0 : now_ms}).first->second;
}

void witness_book::hear(const venues::order_report& report, std::int64_t now_ms, bool is_planned_here) {
  auto& known = open(report.label, now_ms, is_planned_here).report;
  // Binance dates the creation only in an order's first report, and its age tells whether a timer can have ended it.
  const auto created_ms = std::max(report.created_ms, known ? known->created_ms : 0);
  if (!known ||
      (!orders::is_over(known->state) && (orders::is_over(report.state) || report.updated_ms >= known->updated_ms)))
    known = report;
  known->created_ms = created_ms;
}

void witness_book::hear(const venues::fill_report& fill, std::int64_t now_ms, bool is_planned_here) {
  auto& fills = open(fill.label, now_ms, is_planned_here).fills;
  if (std::ranges::count(fills, fill.trade_id, &venues::fill_report::trade_id) != 0)
    return;
  if (fills.size() < fills_max)
    fills.push_back(fill);
  else
    whole_since_ms_ = now_ms;
}

void witness_book::set_listening(const std::string& connection, bool is_listening, std::int64_t now_ms) {
  if (is_listening)
    listening_since_ms_.try_emplace(connection, now_ms);
  else
    listening_since_ms_.erase(connection);
}

bool witness_book::has_heard_all_since(std::int64_t since_ms) const {
  return whole_since_ms_ < since_ms &&
         std::ranges::any_of(listening_since_ms_, [since_ms](const auto& each) { return each.second < since_ms; });
}

const witness_book::heard_order* witness_book::find(std::string_view label) const {
  for (const auto* orders : {&newer_, &older_})
    if (const auto found = orders->find(label); found != orders->end())
      return &found->second;
  return nullptr;
}

void witness_book::for_each(const std::function<void(const std::string&, const heard_order&)>& look) const {
  for (const auto* orders : {&older_, &newer_})
    for (const auto& [label, order] : *orders)
      look(label, order);
}

} // namespace cafnode::session
