#include "actors/orders/order_stream.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "runtime/base/built_in_place.hpp"
#include "runtime/base/points.hpp"
#include "runtime/base/rng.hpp"

#include <algorithm>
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

/// Sorts them by time, and works out the position after each from the `positions` after the last.
template<class Positions, class PoolOf>
void put_in_order(std::vector<order_event>& fills, Positions positions, PoolOf pool_of) {
  std::ranges::sort(fills, {},
                    [](const order_event& each) { return std::tie(each.fill->what.at_ms, each.fill->what.trade_id); });
  for (auto each = fills.rbegin(); each != fills.rend(); ++each) {
    auto& position = positions[{each->order.key, pool_of(each->order.connection), each->order.terms.instrument}];
    each->fill->position = position;
    position = position - each->fill->what.position_change(each->order.terms.side);
  }
}

std::deque<shared_event> latest_of(const std::deque<shared_event>& events, std::size_t most) {
  return {events.end() - static_cast<std::ptrdiff_t>(std::min(most, events.size())), events.end()};
}

bool shows_pool(const stream_scope& scope, std::string_view pool) {
  return scope.has_pool(pool) || CAFNODE_MUTANT(copy_of_all_pools);
}

numeric sum_of(const std::map<std::string, numeric>& sizes) {
  numeric sum;
  for (const auto& [name, size] : sizes)
    sum += size;
  return sum;
}

} // namespace

std::string order_stream::pool_of(std::string_view connection) const {
  return std::string{has_pools_ ? pool_of_connection(connection) : connection};
}

void order_stream::move_position(const key_position& by) {
  const std::lock_guard guard{mutex_};
  const std::tuple which{by.key, by.pool, by.instrument};
  if ((positions_[which] += by.size).is_zero())
    positions_.erase(which);
}

void order_stream::add_positions(const ledger& book, std::string_view connection) {
  for (const auto& [key, rows] : book.exposures().by_key())
    for (const auto& [instrument, row] : rows)
      if (!row.position.is_zero() && !CAFNODE_MUTANT(stream_position_unsaved))
        move_position({key, instrument, row.position, pool_of(connection)});
  const std::lock_guard guard{mutex_};
  for (const auto& [instrument, size] : book.positions())
    read_keyless_position(book, connection, instrument);
}

numeric order_stream::read_keyless_position(const ledger& book, std::string_view connection,
                                            const std::string& instrument) {
  auto size = book.exposure_of({}, instrument).position;
  for (const auto& [key, rows] : book.exposures().by_key())
    size = size - book.exposures().of(key, instrument).position;
  auto& sizes = keyless_positions_[{pool_of(connection), instrument}];
  sizes[std::string{connection}] = size;
  return sum_of(sizes);
}

void order_stream::include_all_orders(const std::vector<std::shared_ptr<const kept_ledger>>& followed) {
  std::unique_lock starting{mutex_};
  if (has_all_orders_.exchange(true))
    return;
  counts_ = {history_of({}).last};
  starting.unlock(); // a ledger's lock comes first
  for (const auto& each : followed)
    each->read([this, connection = each->connection()](const ledger& book) {
      const std::lock_guard guard{mutex_};
      for (const auto& [instrument, size] : book.positions())
        read_keyless_position(book, connection, instrument);
      for (const auto& [number, one] : book.live())
        if (one.origin.key.empty())
          static_cast<void>(publish(one, view_of(one, book.labels(), connection), std::nullopt));
    });
}

numeric order_stream::position_of(std::string_view key, std::string_view pool, std::string_view instrument) const {
  const std::lock_guard guard{mutex_};
  const auto found = positions_.find({std::string{key}, std::string{pool}, std::string{instrument}});
  return found == positions_.end() ? numeric{} : found->second;
}

void order_stream::adopt(const ledger& book, std::string_view connection) {
  add_positions(book, connection);
  const std::lock_guard guard{mutex_};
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
  auto positions = positions_;
  for (const auto& [which, sizes] : keyless_positions_)
    positions[{{}, which.first, which.second}] = sum_of(sizes);
  put_in_order(fills, std::move(positions), [this](std::string_view name) { return pool_of(name); });
  for (auto& each : fills) {
    const auto event = std::make_shared<const order_event>(std::move(each));
    if (!event->order.key.empty())
      append_event(histories_[event->order.key].fills, event, fills_kept);
    append_event(histories_[{}].fills, event, fills_kept);
  }
}

void order_stream::follow(const ledger& book, std::string_view connection, const command::any& what,
                          const applied& done) {
  const auto* expired = std::get_if<command::expired>(&what);
  // Only the row of all orders: this is no strategy's. A ledger that was read from a checkpoint may lack that row.
  if (expired == nullptr && !has_all_orders_ && book.exposures().by_key().size() < 2)
    return;
  const std::lock_guard guard{mutex_};
  bool has_news = false;
  const auto look_at = [&](const intent& one) {
    // A strategy's order without an ID: another connection got it first, and this one never leaves.
    if (one.origin.key.empty() ? !has_all_orders_ || CAFNODE_MUTANT(copy_of_keys_only) : one.id.empty())
      return;
    std::optional<streamed_fill> fill;
    if (const auto* traded = done.fill ? std::get_if<command::traded>(&what) : nullptr)
      fill = {done.fill->what, traded->fill.trade_seq, traded->fill.market, {}};
    if (fill && one.origin.key.empty())
      fill->position = read_keyless_position(book, connection, one.asked.instrument);
    // A lost home may have told the strategy that it is open.
    const bool is_found = done.alarm == alarm_kind::stray && one.note.starts_with(lost_note);
    has_news |= publish(one, view_of(one, book.labels(), connection), std::move(fill), is_found);
  };
  if (expired != nullptr) {
    std::erase_if(positions_, [expired, pool = pool_of(connection)](const auto& each) {
      return std::get<1>(each.first) == pool && std::get<2>(each.first) == expired->instrument;
    });
    const auto keyless = keyless_positions_.try_emplace({pool_of(connection), expired->instrument}).first;
    keyless->second.erase(std::string{connection});
    if (keyless->second.empty())
      keyless_positions_.erase(keyless);
  } else if (std::holds_alternative<command::lost>(what)) {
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
  if (fill && !view.key.empty()) {
    const std::tuple which{view.key, pool_of(view.connection), view.terms.instrument};
    fill->position = positions_[which] += fill->what.position_change(view.terms.side);
    if (fill->position.is_zero())
      positions_.erase(which);
  }
  if (!view.is_over())
    live_.insert_or_assign(view.order_id, view);
  else if (!is_new)
    live_.erase(known);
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
  return true;
}

void order_stream::use_id(std::uint64_t id) {
  const std::lock_guard guard{mutex_};
  id_ = id;
}

void order_stream::keep_keys(const std::function<bool(const std::string&)>& is_kept) {
  const std::lock_guard guard{mutex_};
  std::erase_if(histories_, [&is_kept](const auto& each) { return !each.first.empty() && !is_kept(each.first); });
}

void order_stream::on_change(std::function<void()> wake) {
  const std::lock_guard guard{mutex_};
  wake_ = std::move(wake);
}

std::uint64_t order_stream::id(const stream_scope& scope) const {
  const std::lock_guard guard{mutex_};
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
  const std::lock_guard guard{mutex_};
  stream_snapshot made{id_in(scope), last_in(scope), {}, {}};
  for (const auto& [order_id, view] : live_)
    if (shows(scope, view))
      made.orders.push_back(view);
  for (const auto& [which, size] : positions_)
    if (const auto& [key, pool, instrument] = which; (scope.key.empty() || key == scope.key) && scope.has_pool(pool))
      made.positions.push_back({key, instrument, size, pool});
  if (scope.key.empty() && has_all_orders_)
    for (const auto& [which, sizes] : keyless_positions_)
      if (const auto size = sum_of(sizes); !size.is_zero() && scope.has_pool(which.first))
        made.positions.push_back({{}, which.second, size, which.first});
  return made;
}

std::optional<std::vector<shared_event>> order_stream::after(const stream_scope& scope, std::uint64_t number,
                                                             std::size_t limit) const {
  const std::lock_guard guard{mutex_};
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
  const std::lock_guard guard{mutex_};
  return last_in(scope);
}

std::vector<shared_event> order_stream::fills(const stream_scope& scope) const {
  const std::lock_guard guard{mutex_};
  std::vector<shared_event> found;
  for (const auto& each : history_of(scope.key).fills)
    if (shows(scope, each->order))
      found.push_back(each);
  return found;
}

saved_stream order_stream::saved() const {
  const std::lock_guard guard{mutex_};
  saved_stream made{id_, {}, {}, {}, unknown_};
  for (const auto& [order_id, view] : live_)
    made.live.push_back(view);
  for (const auto& [which, size] : positions_)
    made.positions[{std::get<0>(which), std::get<2>(which)}] += size;
  std::erase_if(made.positions, [](const auto& each) { return each.second.is_zero(); });
  const auto share = events_written / 2 / std::max<std::size_t>(histories_.size(), 1);
  for (const auto& [key, kept] : histories_)
    made.histories[key] = {CAFNODE_MUTANT(stream_numbers_unsaved) ? 0 : kept.last, latest_of(kept.events, share),
                           latest_of(kept.fills, share), kept.unknown};
  if (has_all_orders_)
    made.counts = CAFNODE_MUTANT(copy_numbers_unsaved) ? pool_counts{counts_.after} : counts_;
  return made;
}

void order_stream::restore(saved_stream saved) {
  const std::lock_guard guard{mutex_};
  id_ = saved.id;
  for (const auto& view : saved.live)
    live_.emplace(view.order_id, view);
  histories_ = std::move(saved.histories);
  has_all_orders_ = saved.counts.has_value();
  counts_ = saved.counts.value_or(pool_counts{history_of({}).last});
  unknown_ = std::move(saved.unknown);
}

} // namespace cafnode::orders
