#include "gateway/order_entry.hpp"

#include "gateway/directory.hpp"
#include "trading/strategy_service.hpp"

#include <algorithm>

namespace cafnode::gateway {

namespace {

constexpr std::chrono::milliseconds hold_patience{2000};
constexpr std::chrono::seconds cancel_spread{1}; // by then a cancel of all orders has reached every node that is well
constexpr std::size_t id_prefix_bytes = 6;

bool matches(const orders::order_filter& filter, const session::place_order& order) {
  orders::intent like;
  like.asked.instrument = order.instrument;
  like.asked.side = order.side;
  like.asked.is_protective = order.is_protective;
  like.origin = order.origin;
  return filter.matches(like);
}

session::order_outcome refusal_without_lease(const session::order_outcome& failed) {
  return session::refusal_of(failed.reason == refusal_reason::none ? refusal_reason::not_permitted : failed.reason,
                             "there is no lease: " + failed.text);
}

session::order_outcome barred_by_halt(std::string_view outcome) {
  return session::refusal_of(refusal_reason::halted,
                             "this key is halted, and an operator guards its position with a stop: " +
                                 std::string{outcome});
}

} // namespace

order_entry::order_entry(const event_loop& loop, std::shared_ptr<trading::order_service> orders,
                         std::shared_ptr<trading::strategy_service> strategies, directory& names)
    : loop_{std::make_shared<const event_loop>(event_loop{loop.clock, loop.post, loop.dispatch, {}, {}, loop.is_here})},
      orders_{std::move(orders)},
      strategies_{std::move(strategies)},
      names_{names},
      id_prefix_{"g" + loop.random_hex(id_prefix_bytes) + "-"} {}

on_outcome order_entry::on_loop(on_outcome done) const {
  return [loop = loop_, done = std::move(done)](const session::order_outcome& outcome) mutable {
    if (loop->is_here())
      done(outcome);
    else
      loop->post([done = std::move(done), outcome] { done(outcome); });
  };
}

bool order_entry::is_barred(std::string_view key, const std::function<bool(const orders::intent&)>& is_meant) const {
  const auto rules = strategies_->board()->rules();
  return !rules->halts().empty() && std::ranges::any_of(names_.stops_under_halt(*rules, std::string{key}), is_meant);
}

bool order_entry::is_barred(const std::string& keyed_id) const {
  return is_barred(orders::key_of_id(keyed_id),
                   [&keyed_id](const orders::intent& stop) { return stop.id == keyed_id; });
}

bool order_entry::must_wait(const session::place_order& order, std::uint64_t last_cancel) const {
  return std::any_of(cancels_.begin(), cancels_.upper_bound(last_cancel),
                     [&order](const auto& each) { return matches(each.second.filter, order); });
}

void order_entry::release(const std::function<bool(const session::place_order&)>& wanted) {
  for (auto at = held_.begin(); at != held_.end();) {
    if (must_wait(at->order, at->last_cancel) && !(wanted && wanted(at->order))) {
      ++at;
      continue;
    }
    orders_->place(at->pool, std::move(at->order), at->timeout, on_loop(std::move(at->done)));
    for (const auto& send : at->edits)
      send();
    at = held_.erase(at);
  }
}

void order_entry::note_sent(const std::string& keyed_id) {
  auto& oldest = sent_[sent_count_++ % sent_kept];
  oldest.keyed_id = keyed_id;
  oldest.at = loop_->now();
}

std::set<std::string> order_entry::sent_before(base::time_point time) const {
  std::set<std::string> ids;
  for (const auto& request : sent_)
    if (!request.keyed_id.empty() && request.at < time)
      ids.insert(request.keyed_id);
  return ids;
}

void order_entry::place(const std::string& pool, session::place_order order, milliseconds timeout, on_outcome done) {
  note_sent(order.id);
  tick();
  if (must_wait(order, last_cancel_))
    held_.push_back({pool, std::move(order), timeout, std::move(done), last_cancel_});
  else
    orders_->place(pool, std::move(order), timeout, on_loop(std::move(done)));
}

void order_entry::edit(const std::string& pool, session::edit_order order, milliseconds timeout, on_outcome done) {
  if (is_barred(order.name))
    return done(barred_by_halt("nothing was changed"));
  note_sent(order.name);
  order.waits_at_most = session::order_wait_max;
  const auto held = std::ranges::find_if(held_, [&order](const auto& each) { return each.order.id == order.name; });
  if (held != held_.end())
    return held->edits.push_back(
        [this, pool, order, timeout, done] { orders_->edit(pool, order, timeout, on_loop(done)); });
  orders_->edit(pool, std::move(order), timeout, on_loop(std::move(done)));
}

void order_entry::cancel(const std::string& pool, std::string name, milliseconds timeout, on_outcome done,
                         bool is_early, std::uint64_t holder) {
  if (is_barred(name))
    return done(barred_by_halt("it stays"));
  release([&name](const auto& held) { return held.id == name; });
  orders_->cancel(pool, {std::move(name), session::order_wait_max, is_early, {}, holder}, timeout,
                  on_loop(std::move(done)));
}

void order_entry::cancel_all(trading::cancel_all_request wanted, milliseconds timeout, on_cancelled done) {
  if (wanted.filter.with_protective &&
      is_barred(wanted.filter.key, [&wanted](const orders::intent& stop) { return wanted.filter.matches(stop); })) {
    wanted.filter.with_protective = false;
    done = [done = std::move(done)](const trading::cancel_all_result& answer) {
      done(answer ? base::failure{barred_by_halt("the protective stops stay, and the other orders are cancelled")}
                  : base::failure{answer.fault()});
    };
  }
  release([&wanted](const auto& held) { return matches(wanted.filter, held); });
  const auto number = ++last_cancel_;
  cancels_.emplace(number, open_cancel{wanted.filter, loop_->now() + cancel_spread});
  const auto finish = [this, number, done = std::move(done)](const trading::cancel_all_result& answer) {
    cancels_.erase(number);
    release();
    done(answer);
  };
  orders_->cancel_all(std::move(wanted), timeout,
                      [dispatch = loop_->dispatch, finish](const trading::cancel_all_result& answer) {
                        dispatch([finish, answer] { finish(answer); });
                      });
}

void order_entry::with_lease(const std::string& key, const std::string& session, milliseconds timeout, on_lease done,
                             bool may_create) {
  const std::pair which{key, session};
  if (const auto lease = holding_.contains(which) ? 0 : strategies_->renew(key, session); lease != 0)
    return done(lease);
  auto& waiting = holding_[which];
  waiting.push_back(std::move(done));
  if (waiting.size() > 1)
    return;
  const auto finish = [this, which](const base::result<std::uint64_t, session::order_outcome>& held) {
    auto callers = holding_.extract(which);
    for (const auto& each : callers ? std::move(callers.mapped()) : std::vector<on_lease>{})
      if (held)
        each(held.value());
      else // whatever becomes of the lease, no order was sent
        each(base::failure{refusal_without_lease(held.fault())});
  };
  strategies_->hold(
      {key, session, timeout.count(), may_create}, hold_patience,
      [dispatch = loop_->dispatch, finish](const auto& held) { dispatch([finish, held] { finish(held); }); });
}

void order_entry::change_rules(risk::command::any what, milliseconds timeout, on_outcome done) {
  strategies_->change(std::move(what), timeout, on_loop(std::move(done)));
}

void order_entry::tick() {
  const auto before = cancels_.size();
  while (!cancels_.empty() && cancels_.begin()->second.until <= loop_->now())
    cancels_.erase(cancels_.begin());
  if (cancels_.size() != before)
    release();
}

void order_entry::stop() {
  held_.clear();
  holding_.clear();
}

std::string order_entry::new_id() {
  return id_prefix_ + std::to_string(++last_id_);
}

std::string_view why_no_order_id(std::string_view id) noexcept {
  return orders::is_keyed_id(id) || id.find("::") != std::string_view::npos
             ? "has '@' or '::' in it, which the node uses itself"
             : "";
}

} // namespace cafnode::gateway
