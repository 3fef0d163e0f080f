#include "actors/risk/mark_board.hpp"

#include "actors/orders/trading_thread.hpp"

#include <algorithm>

namespace cafnode::risk {

mark_board::reading mark_board::ask(const instrument& which, base::time_point now) {
  auto found = rows_.find(which);
  if (found == rows_.end()) {
    if (rows_.size() >= marks_max)
      rows_.erase(std::ranges::min_element(rows_, {}, [](const auto& each) { return each.second.last_asked; }));
    found = rows_.emplace(which, row{now}).first;
    if (added_.size() < marks_max)
      added_.push_back(which);
    if (wake_)
      wake_();
  }
  auto& known = found->second;
  known.last_asked = now;
  if (known.mark && now - known.set_at <= fresh_for)
    return {.mark = known.mark, .age = now - known.set_at};
  return {std::nullopt, now - known.first_asked < first_within, now - known.first_asked < new_for, known.mark,
          now - known.set_at};
}

void mark_board::set(const instrument& which, base::numeric mark, base::time_point now) {
  orders::expect_trading_thread();
  if (const auto found = rows_.find(which); found != rows_.end()) {
    found->second.mark = mark;
    found->second.set_at = now;
  }
}

std::vector<mark_board::instrument> mark_board::wanted(base::time_point now) {
  std::erase_if(rows_, [now](const auto& each) { return now - each.second.last_asked > wanted_for; });
  std::vector<instrument> all;
  all.reserve(rows_.size());
  for (const auto& [which, known] : rows_)
    all.push_back(which);
  return all;
}

void mark_board::on_demand(std::function<void()> wake) {
  orders::on_trading_thread([&] { wake_ = std::move(wake); });
}

mark_board mark_board::copy() const {
  mark_board copied;
  copied.rows_ = orders::on_trading_thread([this] { return rows_; });
  return copied;
}

} // namespace cafnode::risk
