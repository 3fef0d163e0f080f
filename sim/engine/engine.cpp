#include "sim/engine/engine.hpp"

#include <utility>

namespace cafnode::sim {

engine::engine(exchange_options options, venue_rules rules, matching_listener& listener, order_recorder& recorder)
    : options_{std::move(options)},
      rules_{std::move(rules)},
      listings_{rules_.instruments, options_},
      orders_{options_, rules_.ids == id_scope::instrument},
      ledger_{options_, listings_},
      matching_{options_, rules_, listings_, orders_, ledger_, listener, recorder},
      entry_{options_, rules_, listings_, orders_, ledger_, matching_, recorder},
      flow_{options_, listings_, matching_},
      listener_{listener},
      fill_chance_{options_.seed} {}

void engine::step(base::moment now) {
  deliver_expired(now);
  flow_.step(now);
  entry_.watch(now);
}

void engine::deliver_expired(base::moment now) {
  if (!rules_.delivers)
    return;
  const auto now_ms = base::to_unix_ms(now.wall);
  std::vector<listing*> expired;
  for (const auto& at : listings_.all())
    if (!at->is_delivered && at->what.expires_ms <= now_ms) {
      at->is_delivered = true;
      expired.push_back(at.get());
    }
  if (expired.empty())
    return;
  for (order* open : orders_.all_live())
    if (listings_.at(open->on).is_delivered) {
      open->cancel_note = "settlement";
      matching_.cancel(*open, cancel_reason::by_exchange, now);
    }
  for (listing* at : expired) {
    if (at->what.is_replaced)
      flow_.settle(*at);
    ledger_.deliver(*at, now);
    listener_.on_delivered(*at, now);
  }
  list_successors(expired, now);
}

/// New instruments take the numbers of forgotten instruments, so that a chain that is renewed for ever does not grow.
void engine::list_successors(const std::vector<listing*>& expired, base::moment now) {
  std::vector<instrument> successors;
  for (const listing* at : expired)
    if (at->what.is_replaced) {
      successors.push_back(rules_.successor(listings_.instruments()[at->number], base::to_unix_ms(now.wall)));
      replaced_.push_back(at->number);
    }
  auto unused = forget_oldest_expired();
  for (auto& each : successors) {
    const auto number = unused.empty() ? listings_.all().size() : unused.extract(unused.begin()).value();
    listing& added = listings_.put(number, std::move(each));
    flow_.open(added);
    listener_.on_listed(added, now);
  }
}

std::set<std::size_t> engine::forget_oldest_expired() {
  std::set<std::size_t> numbers;
  for (; replaced_.size() > options_.expired_chains_max * options_.chain_options; replaced_.pop_front())
    numbers.insert(replaced_.front());
  if (numbers.empty())
    return numbers;
  orders_.forget_instruments(numbers);
  matching_.forget_instruments(numbers);
  ledger_.forget_instruments(numbers);
  return numbers;
}

check_result engine::check(const order_request& asked, base::moment now) {
  order_request copy = asked;
  return entry_.check(copy, now);
}

check_result engine::check_edit(const order& changing, const edit_request& asked, base::moment now) {
  return entry_.check_edit(changing, asked, now);
}

order_result engine::place(order_request asked, base::moment now) {
  matching_.serve(asked.connection);
  auto outcome = entry_.place(std::move(asked), now);
  matching_.serve(std::nullopt);
  return outcome;
}

order_result engine::edit(order& changing, const edit_request& asked, std::uint64_t by, base::moment now) {
  matching_.serve(by);
  auto outcome = entry_.edit(changing, asked, now);
  matching_.serve(std::nullopt);
  return outcome;
}

void engine::cancel(order& open, std::uint64_t by, base::moment now, cancel_reason reason) {
  matching_.serve(by);
  matching_.cancel(open, reason, now);
  matching_.serve(std::nullopt);
}

void engine::cut_to_filled(order& open, std::uint64_t by, base::moment now) {
  listings_.at(open.on).book.remove(open);
  orders_.about_to_change(open, now);
  open.amount = open.filled;
  open.state = order_state::filled;
  open.replaced = true;
  open.updated_ms = base::to_unix_ms(now.wall);
  matching_.release_margin(open);
  matching_.serve(by);
  matching_.announce(order_event::edited, open);
  matching_.serve(std::nullopt);
  orders_.retire(open, now);
}

std::vector<order_report> engine::open_orders() {
  std::vector<order_report> all;
  for (const order* each : orders_.all_live())
    all.push_back({each->id, each->account, each->label, listings_.at(each->on).what.shown_name(), each->connection,
                   each->amount, each->filled, is_trigger(each->type) ? each->trigger_price : numeric{},
                   each->stop_id});
  return all;
}

std::vector<label_report> engine::labels_used_twice() {
  std::vector<label_report> all;
  for (const auto& [key, uses] : orders_.reused_labels())
    all.push_back({key.first, key.second, uses});
  return all;
}

bool engine::fill_order(const std::string& order_id, numeric amount, base::moment now) {
  order* const found = find_controlled(order_id);
  if (found == nullptr || found->state != order_state::open)
    return false;
  matching_.fill_resting(*found, amount.is_zero() ? found->left() : amount, now);
  return true;
}

bool engine::cancel_order(const std::string& order_id, std::string_view reason, base::moment now) {
  order* const found = find_controlled(order_id);
  if (found == nullptr || !found->is_live())
    return false;
  found->cancel_note = reason;
  matching_.cancel(*found, cancel_reason::by_exchange, now);
  return true;
}

std::vector<std::string> engine::fill_partly(std::size_t count, numeric amount, base::moment now) {
  std::vector<std::string> trade_ids;
  auto resting = orders_.all_live();
  while (trade_ids.size() < count && !resting.empty()) {
    auto& drawn = resting[static_cast<std::size_t>(fill_chance_.between(0, std::ssize(resting) - 1))];
    const auto& what = listings_.at(drawn->on).what;
    // A reduce-only order may be cancelled in place of its trade.
    if (drawn->state == order_state::open && !drawn->reduce_only && drawn->left() > amount &&
        amount.is_multiple_of(what.amount_step)) {
      matching_.fill_resting(*drawn, amount, now);
      trade_ids.push_back(matching_.user_trades(drawn->account).back().what.id);
    } else {
      drawn = resting.back();
      resting.pop_back();
    }
  }
  return trade_ids;
}

bool engine::move_price(const price_move& move, base::moment now) {
  listing* const at = listings_.find(move.instrument);
  if (at == nullptr || at->is_delivered || (move.expires_in_ms && !rules_.delivers))
    return false;
  if (move.expires_in_ms)
    at->what.expires_ms = base::to_unix_ms(now.wall) + *move.expires_in_ms;
  flow_.move(*at, move, now);
  entry_.watch(now);
  return true;
}

bool engine::set_balance(const std::string& account, const std::string& currency, numeric amount) {
  auto* const owner = ledger_.of(account);
  if (owner == nullptr || !owner->wallets.contains(currency))
    return false;
  owner->wallets[currency].balance = amount;
  return true;
}

std::vector<position_report> engine::positions() {
  std::vector<position_report> all;
  for (const auto& [name, owner] : ledger_.all())
    for (const auto* group : {&owner.positions, &owner.spot_trades})
      for (const auto& [on, held] : *group) {
        const listing& at = listings_.at(on);
        all.push_back({name, at.what.name, name_of(at.what.style), at.what.settlement, held.size,
                       average_of(at.what, held.size, held.cost), at.mark, held.realized,
                       ledger_.profit_of(on, held, at.mark), held.fees, held.base_fees, held.funding,
                       ledger_.figures_of(owner, on, held)});
      }
  return all;
}

order* engine::find_controlled(const std::string& order_id) {
  std::vector<order*> found;
  for (const auto& at : listings_.all()) {
    const std::string suffix = "@" + at->what.shown_name();
    const std::size_t length = order_id.size() - (order_id.ends_with(suffix) ? suffix.size() : 0);
    if (order* each = orders_.find(order_id.substr(0, length), at->number); each != nullptr && each->is_live())
      found.push_back(each);
  }
  return found.size() == 1 ? found.front() : nullptr;
}

} // namespace cafnode::sim
