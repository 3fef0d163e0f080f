#include "sim/engine/order_store.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::sim {

namespace {

std::vector<order*> values_of(const std::map<std::uint64_t, order*>& orders) {
  std::vector<order*> all;
  all.reserve(orders.size());
  for (const auto& [key, each] : orders)
    all.push_back(each);
  return all;
}

} // namespace

order& order_store::add(order created) {
  const auto id = key_of(created.id, created.on);
  auto& kept = by_id_[id];
  CAFNODE_INVARIANT(kept == nullptr, "an order id was given twice");
  kept = std::make_unique<record>(record{std::move(created), {}});
  order& placed = kept->now;
  auto& mine = accounts_[placed.account];
  mine.live.emplace(placed.key, &placed);
  by_connection_[placed.connection].emplace(placed.key, &placed);
  if (is_trigger(placed.type) || placed.tif == time_in_force::good_til_day)
    waiting_.emplace(placed.key, &placed);
  if (!placed.label.empty()) {
    mine.labels[placed.label].push_back(&placed);
    if (placed.stop_id.empty())
      count_use(mine, placed.label);
  }
  return placed;
}

void order_store::count_use(drawer& of, const std::string& label) const {
  if (++of.label_uses[label] == 1)
    of.latest_labels.push_back(label);
  if (of.latest_labels.size() <= options_.labels_max)
    return;
  const auto oldest = of.label_uses.find(of.latest_labels.front());
  of.latest_labels.pop_front();
  if (oldest->second == 1 || of.label_uses.size() > 2 * options_.labels_max)
    of.label_uses.erase(oldest);
}

order* order_store::find(const std::string& id) {
  const auto found = by_id_.find(id);
  return found == by_id_.end() ? nullptr : &found->second->now;
}

order* order_store::find(const std::string& id, std::size_t on) {
  order* const found = find(key_of(id, on));
  return found != nullptr && found->on == on ? found : nullptr;
}

void order_store::forget_closed(const std::string& account) {
  for (auto& [name, mine] : accounts_)
    while ((account.empty() || name == account) && !mine.closed.empty())
      forget_oldest(mine);
}

void order_store::forget_instruments(const std::set<std::size_t>& numbers) {
  for (auto& [name, mine] : accounts_)
    for (order* each : std::exchange(mine.closed, {}))
      if (numbers.contains(each->on))
        release(mine, *each);
      else
        mine.closed.push_back(each);
}

std::vector<order*> order_store::live(const std::string& account) {
  const auto found = accounts_.find(account);
  return found == accounts_.end() ? std::vector<order*>{} : values_of(found->second.live);
}

std::vector<order*> order_store::live_of_connection(std::uint64_t connection) {
  const auto found = by_connection_.find(connection);
  return found == by_connection_.end() ? std::vector<order*>{} : values_of(found->second);
}

std::size_t order_store::live_count(const std::string& account) const {
  const auto found = accounts_.find(account);
  return found == accounts_.end() ? 0 : found->second.live.size();
}

std::int64_t order_store::stop_count(const std::string& account, std::optional<std::size_t> on) const {
  return std::ranges::count_if(waiting_, [&](const auto& each) {
    const order& one = *each.second;
    return one.state == order_state::untriggered && one.account == account && one.on == on.value_or(one.on);
  });
}

std::vector<order*> order_store::with_label(const std::string& account, const std::string& label) {
  const auto found = accounts_.find(account);
  if (found == accounts_.end())
    return {};
  const auto used = found->second.labels.find(label);
  return used == found->second.labels.end() ? std::vector<order*>{} : used->second;
}

std::vector<order*> order_store::all_live() {
  std::vector<order*> all;
  for (const auto& [name, mine] : accounts_)
    for (const auto& [key, each] : mine.live)
      all.push_back(each);
  return all;
}

std::vector<order*> order_store::waiting() {
  return values_of(waiting_);
}

const std::deque<order*>& order_store::closed(const std::string& account) {
  static const std::deque<order*> none;
  const auto found = accounts_.find(account);
  return found == accounts_.end() ? none : found->second.closed;
}

bool order_store::is_remembered(const order& asked, base::moment now) const {
  return asked.is_live() || now.steady - asked.closed_at < options_.order_retention + lag_;
}

void order_store::about_to_change(const order& changing, base::moment now) {
  auto& past = by_id_.at(key_of(changing.id, changing.on))->past;
  const auto is_old = [now](const past_state& each) { return each.until < now.steady - lag_max; };
  const auto kept = std::find_if_not(past.begin(), past.end(), is_old);
  past.erase(past.begin(), kept != past.begin() || past.size() < past_max ? kept : past.begin() + 1);
  past.push_back({now.steady, changing});
}

void order_store::retire(order& closed, base::moment now) {
  closed.closed_at = now.steady;
  auto& mine = accounts_[closed.account];
  mine.live.erase(closed.key);
  waiting_.erase(closed.key);
  const auto owned = by_connection_.find(closed.connection);
  if (owned != by_connection_.end()) {
    owned->second.erase(closed.key);
    if (owned->second.empty())
      by_connection_.erase(owned);
  }
  mine.closed.push_back(&closed);
  mine.with_past.push_back(key_of(closed.id, closed.on));
  drop_old_past(mine, now);
  while (mine.closed.size() > std::max(options_.closed_orders_max, closed_min))
    forget_oldest(mine);
}

/// What orders once were is of no use when no lagging query can look back so far.
void order_store::drop_old_past(drawer& of, base::moment now) {
  for (; !of.with_past.empty(); of.with_past.pop_front()) {
    const auto found = by_id_.find(of.with_past.front());
    if (found == by_id_.end())
      continue;
    if (now.steady - found->second->now.closed_at <= lag_max)
      return;
    found->second->past = std::vector<past_state>{}; // `= {}` would keep its memory
  }
}

void order_store::forget_oldest(drawer& of) {
  release(of, *of.closed.front());
  of.closed.pop_front();
}

void order_store::release(drawer& of, order& closed) {
  const auto used = of.labels.find(closed.label);
  if (used != of.labels.end()) {
    std::erase(used->second, &closed);
    if (used->second.empty())
      of.labels.erase(used);
  }
  by_id_.erase(key_of(closed.id, closed.on));
}

const order* order_store::as_seen(const order& asked, base::moment now) const {
  if (lag_.count() == 0)
    return &asked;
  const auto seen_at = now.steady - lag_;
  if (asked.created_at > seen_at)
    return nullptr;
  const auto found = by_id_.find(key_of(asked.id, asked.on));
  if (found == by_id_.end())
    return &asked;
  for (const auto& past : found->second->past)
    if (past.until > seen_at)
      return &past.was;
  return &asked;
}

std::map<std::pair<std::string, std::string>, std::size_t> order_store::reused_labels() const {
  std::map<std::pair<std::string, std::string>, std::size_t> reused;
  for (const auto& [name, mine] : accounts_)
    for (const auto& [label, count] : mine.label_uses)
      if (count > 1)
        reused[{name, label}] = count;
  return reused;
}

} // namespace cafnode::sim
