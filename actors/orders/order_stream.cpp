#include "actors/orders/order_stream.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/orders/trading_thread.hpp"
#include "runtime/base/built_in_place.hpp"
#include "runtime/base/points.hpp"
#include "runtime/base/rng.hpp"

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

namespace cafnode::orders {

namespace {

auto substance_of(const order_view& view) {
  return std::tuple{view.status, view.terms.amount, view.terms.price, view.filled, view.terms.trigger, view.has_fired};
}

void append_event(std::deque<shared_event>& to, const shared_event& event, std::size_t most) {
  to.push_back(event);
  if (to.size() > most)
    to.pop_front();
}

/// Bounds the memory of all keys together: otherwise each busy key would keep `events_kept`. Each call drops up to two
/// events, so the queue shrinks without a long pause.
void drop_old_events(std::deque<shared_event>& events, std::uint64_t last_of_all) {
  constexpr std::size_t key_events_min = 1'000;
  constexpr std::uint64_t all_events_kept = 100'000;
  for (int left = 2; left > 0 && events.size() > key_events_min; --left)
    if (events.front()->number_of_all + all_events_kept < last_of_all)
      events.pop_front();
}

/// The fills that a ledger remembers. The market's state at a fill is not kept there.
std::vector<order_event> remembered_fills(const ledger& book, std::string_view connection, bool of_all_orders) {
  std::vector<order_event> found;
  const auto take = [&](const intent& one) {
    if (of_all_orders || !one.origin.key.empty())
      for (const auto& each : one.fills)
        found.push_back({0, 0, view_of(one, book.labels(), connection), streamed_fill{each, 0, {}, {}}, false});
  };
  for (const auto& [number, one] : book.live())
    take(one);
  book.ended().for_latest([&take, left = order_stream::events_written](const intent& one) mutable {
    take(one);
    return --left != 0;
  });
  return found;
}

/// Sorts them by time, and works out the position after each from what `position_now` gives for its order.
template<class PositionNow, class PoolOf>
void put_in_order(std::vector<order_event>& fills, PositionNow position_now, PoolOf pool_of) {
  std::ranges::sort(fills, {},
                    [](const order_event& each) { return std::tie(each.fill->what.at_ms, each.fill->what.trade_id); });
  std::map<std::array<std::string, 3>, numeric> positions;
  for (auto each = fills.rbegin(); each != fills.rend(); ++each) {
    const auto& order = each->order;
    auto& position =
        positions.try_emplace({order.key, pool_of(order.connection), order.terms.instrument}, position_now(order))
            .first->second;
    each->fill->position = position;
    position = position - each->fill->what.position_change(order.terms.side);
  }
}

std::deque<shared_event> latest_of(const std::deque<shared_event>& events, std::size_t most) {
  return {events.end() - static_cast<std::ptrdiff_t>(std::min(most, events.size())), events.end()};
}

bool shows_pool(const stream_scope& scope, std::string_view pool) {
  return scope.has_pool(pool) || CAFNODE_MUTANT(copy_of_all_pools);
}

/// Those of keys come first, by key, pool and instrument.
std::vector<key_position> positions_in(const position_table& table, const stream_scope& scope, bool has_all_orders) {
  std::vector<key_position> positions;
  for (const auto& [pool, instruments] : table.by_pool()) {
    if (!scope.has_pool(pool))
      continue;
    for (const auto& [instrument, rows] : instruments) {
      for (const auto& [key, row] : rows)
        if (!key.empty() && (scope.key.empty() || key == scope.key) && !row.size().is_zero())
          positions.push_back({key, instrument, row.size(), pool});
      if (const auto size = position_table::without_key(rows).size();
          scope.key.empty() && has_all_orders && !size.is_zero())
        positions.push_back({{}, instrument, size, pool});
    }
  }
  std::ranges::stable_sort(positions, {}, [](const key_position& position) {
    return std::pair{position.key.empty(), std::string_view{position.key}};
  });
  return positions;
}

} // namespace

std::string order_stream::pool_of(std::string_view connection) const {
  return std::string{positions_->pool_of(connection)};
}

void order_stream::include_all_orders(const std::vector<std::shared_ptr<const kept_ledger>>& followed) {
  if (std::exchange(has_all_orders_, true))
    return;
  counts_ = {history_of({}).last};
  for (const auto& kept : followed)
    for (const auto& [number, one] : kept->book().live())
      if (one.origin.key.empty())
        static_cast<void>(publish(one, view_of(one, kept->book().labels(), kept->connection()), std::nullopt));
}

numeric order_stream::position_of(std::string_view key, std::string_view pool, std::string_view instrument) const {
  return key.empty() ? numeric{} : positions_->find(pool, key, instrument).size();
}

numeric order_stream::position_after_fill(const order_view& order) const {
  const auto pool = positions_->pool_of(order.connection);
  return order.key.empty() ? position_table::without_key(positions_->rows_of(pool, order.terms.instrument)).filled
                           : position_of(order.key, pool, order.terms.instrument);
}

void order_stream::adopt(const ledger& book, std::string_view connection) {
  for (const auto& [number, one] : book.live())
    if (has_all_orders_ || !one.origin.key.empty())
      static_cast<void>(publish(one, view_of(one, book.labels(), connection), std::nullopt));
  auto fills = remembered_fills(book, connection, has_all_orders_);
  if (fills.empty())
    return;
  for (auto& [key, kept] : histories_)
    for (const auto& each : std::exchange(kept.fills, {}))
      if (key == each->order.key)
        fills.push_back(*each);
  put_in_order(fills, std::bind_front(&order_stream::position_after_fill, this),
               std::bind_front(&order_stream::pool_of, this));
  for (auto& each : fills) {
    const auto event = std::make_shared<const order_event>(std::move(each));
    if (!event->order.key.empty())
      append_event(histories_[event->order.key].fills, event, fills_kept);
    append_event(histories_[{}].fills, event, fills_kept);
  }
}

void order_stream::follow(const ledger& book, std::string_view connection, const command::any& what,
                          const applied& done) {
  if (!has_all_orders_ && !book.has_keys())
    return;
  bool has_news = false;
  const auto look_at = [&](const intent& one) {
    // A strategy's order without an ID: another connection got it first, and this one never leaves.
    if (one.origin.key.empty() ? !has_all_orders_ || CAFNODE_MUTANT(copy_of_keys_only) : one.id.empty())
      return;
    std::optional<streamed_fill> fill;
    if (const auto* traded = done.fill ? std::get_if<command::traded>(&what) : nullptr)
      fill = {done.fill->what, traded->fill.trade_seq, traded->fill.market, {}};
    // A lost home may have told the strategy that it is open.
    const bool is_found = done.alarm == alarm_kind::stray && one.note.starts_with(lost_note);
    has_news |= publish(one, view_of(one, book.labels(), connection), std::move(fill), is_found);
  };
  if (std::holds_alternative<command::lost>(what)) {
    for (const auto& [number, one] : book.live())
      look_at(one);
  } else if (const auto one = book.peek(done.intent)) {
    look_at(*one);
  }
  if (has_news && wake_)
    wake_();
}

bool order_stream::publish(const intent& one, order_view view, std::optional<streamed_fill> fill, bool is_found) {
  view.version = version_;
  const auto known = live_.find(view.order_id);
  const bool is_new = known == live_.end();
  const bool awaits_fills = !view.is_over() && !may_live(one) && !wants_again(one);
  if (CAFNODE_MUTANT(loss_shown_cancelled) && wants_again(one))
    view.status = order_status::cancelled;
  const bool is_same = !is_new && substance_of(known->second) == substance_of(view);
  const bool has_same_flags =
      is_same && known->second.is_in_doubt == view.is_in_doubt && known->second.is_cancelling == view.is_cancelling;
  if (!fill && (is_new ? view.is_over() && !is_found : awaits_fills || has_same_flags))
    return false;
  if (fill)
    fill->position = position_after_fill(view);
  if (!view.is_over() && is_new) {
    labelled_.add(view);
    live_.emplace(view.order_id, view);
  } else if (!view.is_over()) {
    labelled_.replace(known->second, view);
    known->second = view;
  } else if (!is_new) {
    labelled_.remove(known->second);
    live_.erase(known);
  }
  auto& own = histories_[view.key];
  auto& all = histories_[{}];
  ++counts_.by_pool[pool_of(view.connection)];
  const auto number = &own == &all ? 0 : ++own.last;
  const auto event = std::make_shared<const order_event>(base::built_in_place{[&] {
    return order_event{number, ++all.last, std::move(view), fill, is_same && !fill};
  }});
  for (auto* each : {&own, &all}) {
    append_event(each->events, event, events_kept);
    if (fill)
      append_event(each->fills, event, fills_kept);
    if (each == &all)
      break;
  }
  drop_old_events(own.events, all.last);
  return true;
}

void order_stream::use_id(std::uint64_t id) {
  id_ = id;
}

void order_stream::keep_keys(const std::function<bool(const std::string&)>& is_kept) {
  std::erase_if(histories_, [&is_kept](const auto& each) { return !each.first.empty() && !is_kept(each.first); });
}

void order_stream::on_change(std::function<void()> wake) {
  on_trading_thread([&] { wake_ = std::move(wake); });
}

std::uint64_t order_stream::id(const stream_scope& scope) const {
  return id_in(scope);
}

std::uint64_t order_stream::id_in(const stream_scope& scope) const {
  if (scope.pools.empty())
    return id_;
  auto mixed = base::rng{base::rng{id_}.next() ^ counts_.after}.next();
  for (const auto& pool : scope.pools)
    for (const char letter : pool + "/")
      mixed = base::rng{mixed ^ static_cast<unsigned char>(letter)}.next();
  return mixed >> 1U; // a client may read it as a signed number
}

std::uint64_t order_stream::last_in(const stream_scope& scope) const {
  if (scope.pools.empty())
    return history_of(scope.key).last;
  std::uint64_t sum = 0;
  for (const auto& [pool, count] : counts_.by_pool)
    sum += shows_pool(scope, pool) ? count : 0;
  return sum;
}

bool order_stream::shows(const stream_scope& scope, const order_view& order) const {
  return (scope.key.empty() || order.key == scope.key) &&
         (scope.pools.empty() || shows_pool(scope, pool_of(order.connection)));
}

const key_history& order_stream::history_of(std::string_view key) const {
  static const key_history none;
  const auto found = histories_.find(key);
  return found == histories_.end() ? none : found->second;
}

stream_snapshot order_stream::snapshot(const stream_scope& scope) const {
  return on_trading_thread([&] {
    stream_snapshot made{id_in(scope), last_in(scope), {}, {}};
    for (const auto& [order_id, view] : live_)
      if (shows(scope, view))
        made.orders.push_back(view);
    made.positions = positions_in(*positions_, scope, has_all_orders_);
    return made;
  });
}

std::vector<order_view> order_stream::labelled(const std::string& key, const std::string& label) const {
  std::vector<order_view> orders;
  for (const auto& order_id : labelled_.order_ids_of(key, label))
    orders.push_back(live_.at(order_id));
  return orders;
}

std::optional<std::vector<shared_event>> order_stream::after(const stream_scope& scope, std::uint64_t number,
                                                             std::size_t limit) const {
  const auto& events = history_of(scope.key).events;
  const auto last = last_in(scope);
  if (number > last || last - number > events.size())
    return std::nullopt;
  auto at = events.end();
  if (scope.pools.empty())
    at -= static_cast<std::ptrdiff_t>(last - number);
  else
    for (auto missing = last - number; missing > 0; missing -= shows(scope, (*--at)->order) ? 1 : 0)
      if (at == events.begin())
        return std::nullopt;
  std::vector<shared_event> found;
  for (; at != events.end() && found.size() < limit; ++at)
    if (shows(scope, (*at)->order))
      found.push_back(*at);
  return found;
}

std::uint64_t order_stream::last(const stream_scope& scope) const {
  return last_in(scope);
}

std::vector<shared_event> order_stream::fills(const stream_scope& scope) const {
  std::vector<shared_event> found;
  for (const auto& each : history_of(scope.key).fills)
    if (shows(scope, each->order))
      found.push_back(each);
  return found;
}

saved_stream order_stream::saved() const {
  saved_stream made{id_};
  for (const auto& [order_id, view] : live_)
    made.live.push_back(view);
  const auto share = events_written / 2 / std::max<std::size_t>(histories_.size(), 1);
  for (const auto& [key, kept] : histories_)
    made.histories[key] = {CAFNODE_MUTANT(stream_numbers_unsaved) ? 0 : kept.last, latest_of(kept.events, share),
                           latest_of(kept.fills, share)};
  if (has_all_orders_)
    made.counts = CAFNODE_MUTANT(copy_numbers_unsaved) ? pool_counts{counts_.after} : counts_;
  return made;
}

void order_stream::restore(saved_stream saved) {
  id_ = saved.id;
  for (const auto& view : saved.live)
    if (live_.emplace(view.order_id, view).second)
      labelled_.add(view);
  histories_ = std::move(saved.histories);
  has_all_orders_ = saved.counts.has_value();
  counts_ = saved.counts.value_or(pool_counts{history_of({}).last});
}

} // namespace cafnode::orders
