#include "actors/risk/mark_board.hpp"

#include "actors/orders/trading_thread.hpp"
#include "runtime/base/mirror_map.hpp"

#include <algorithm>

namespace cafnode::risk {

mark_board::reading mark_board::ask(const instrument& which, base::time_point now) {
  auto found = rows_.find(which);
  const auto unasked_for = found != rows_.end() ? now - found->second.last_asked : base::duration::max();
  if (found == rows_.end()) {
    if (rows_.size() >= marks_max) {
      const auto least = std::ranges::min_element(rows_, {}, [](const auto& each) { return each.second.last_asked; });
      added_.erase(rows_.extract(least).key());
    }
    found = rows_.emplace(which, row{now}).first;
    added_.insert(which);
    if (wake_)
      wake_();
  }
  auto& known = found->second;
  known.last_asked = std::max(known.last_asked, now);
  if (known.mark && now - known.set_at <= fresh_for)
    return {.mark = known.mark, .age = now - known.set_at, .unasked_for = unasked_for, .best = known.best};
  return {std::nullopt,
          now - known.first_asked < first_within,
          now - known.first_asked < new_for,
          known.mark,
          now - known.set_at,
          unasked_for};
}

void mark_board::set(const instrument& which, base::numeric mark, base::time_point now, best_prices best) {
  orders::expect_trading_thread();
  if (const auto found = rows_.find(which); found != rows_.end()) {
    found->second.mark = mark;
    found->second.set_at = now;
    found->second.best = best;
  }
}

std::vector<mark_board::instrument> mark_board::wanted(base::time_point now) const {
  std::vector<instrument> all;
  for (const auto& [name, known] : rows_)
    if (now - known.last_asked <= wanted_for)
      all.push_back(name);
  return all;
}

void mark_board::renew(base::time_point now, std::size_t most, const std::function<void(const instrument&)>& visit) {
  for (; most != 0 && (!added_.empty() || (!renewals_.empty() && renewals_.front().first <= now)); --most) {
    const auto due = added_.empty() ? renewals_.front().first : base::time_point{};
    auto name = std::move(added_.empty() ? renewals_.front().second : added_.extract(added_.begin()).value());
    if (due != base::time_point{})
      renewals_.pop_front();
    const auto known = rows_.find(name);
    if (known == rows_.end() || known->second.renewal != due) // it was pushed out meanwhile
      continue;
    if (now - known->second.last_asked > wanted_for) {
      rows_.erase(known);
      continue;
    }
    known->second.renewal = now + renewed_every;
    visit(name);
    renewals_.emplace_back(now + renewed_every, std::move(name));
  }
}

void mark_board::on_demand(std::function<void()> wake) {
  orders::on_trading_thread([&] { wake_ = std::move(wake); });
}

void mark_board::copy_to(mark_board& copy) const {
  copy.added_.clear();
  orders::on_trading_thread([&] { base::mirror_map(copy.rows_, rows_); });
}

} // namespace cafnode::risk
