#include "actors/pool/block_holder.hpp"

#include "actors/pool/state/reserve_book.hpp"
#include "actors/risk/reserve_rules.hpp"
#include "runtime/base/points.hpp"

namespace cafnode::pool {

namespace {

constexpr std::int64_t block_ahead_ms = 2'000;
constexpr std::int64_t block_slack_ms = 1'000;
constexpr std::chrono::hours unused_for_long{1};
constexpr std::chrono::seconds unused_for_now{10}; // then it makes room for another

void add_once(std::vector<std::string>& names, const std::string& name) {
  if (!name.empty() && std::ranges::count(names, name) == 0)
    names.push_back(name);
}

void narrow(session::ahead_permit::terms& terms, const session::label_block& to) {
  std::erase_if(terms.block.instruments,
                [&to](const auto& each) { return std::ranges::count(to.instruments, each) == 0; });
  const bool had_keys = !terms.block.keys.empty();
  std::erase_if(terms.block.keys, [&to](const auto& each) { return !to.names(each); });
  if (had_keys && terms.block.keys.empty())
    terms.block.instruments.clear();
  for (auto& each : terms.reserves)
    each.amount = std::min(each.amount, risk::amount_in(to.asked, each));
}

/// For the mutant: room that cancels have freed, of which the log knows nothing yet.
void add_unlogged_room(const keeper_context& at, const std::string& connection, const session::tenure& own,
                       risk::reserves& reserves, const risk::reserves& asked) {
  for (const auto& ledger : own.records->opened())
    for (auto each : asked) {
      const auto side = each.kind == risk::reserve_kind::buy ? venues::side::buy : venues::side::sell;
      const auto held_in = [&](const orders::ledger& book) {
        return book.exposure_of(risk::key_in(each.scope), each.instrument).at_worst(side);
      };
      each.amount = held_in(at.picture.state.ledger(connection)->book()) - ledger->read(held_in);
      if (each.amount > base::numeric{})
        risk::add_reserve(reserves, each);
    }
}

} // namespace

/// A successor tells an order's key by a short code in its label, so two keys of a block must not share that.
bool block_holder::has_room_for(const use& one) const {
  if (uses_.size() >= uses_max || (instruments_.size() >= instruments_max && !instruments_.contains(one.instrument)))
    return false;
  if (keys_.contains(one.key))
    return true;
  const auto mark = orders::direct_mark_of(orders::keyed_id({}, one.key));
  return keys_.size() < keys_max &&
         std::ranges::none_of(keys_, [&mark](const std::string& key) { return orders::is_mark_of_key(mark, key); });
}

void block_holder::index_uses() {
  keys_.clear();
  instruments_.clear();
  for (const auto& each : uses_) {
    keys_.insert(each.key);
    instruments_.insert(each.instrument);
  }
}

void block_holder::want(const std::string& key, const std::string& instrument) {
  const auto now = at_.now();
  const auto known =
      std::ranges::find_if(uses_, [&](const use& each) { return each.instrument == instrument && each.key == key; });
  if (known != uses_.end()) {
    known->last = now;
    return;
  }
  const use one{key, instrument, now};
  const auto is_idle = [now](const use& each) { return now - each.last >= unused_for_now; };
  if (!has_room_for(one) && std::ranges::none_of(uses_, is_idle))
    return;
  std::ranges::stable_sort(uses_, std::greater{}, &use::last);
  while (!has_room_for(one) && is_idle(uses_.back())) {
    uses_.pop_back();
    index_uses();
  }
  if (has_room_for(one)) {
    uses_.insert(uses_.begin(), one);
    keys_.insert(key);
    instruments_.insert(instrument);
    has_new_use_ = true;
  }
}

bool block_holder::enter(const std::string& key, const std::string& instrument) {
  const auto covers = [&](const auto& report) { return report.second.covers(key, instrument); };
  if (!asked_.covers(key, instrument) || !std::ranges::all_of(under_way_, covers))
    return false;
  want(key, instrument); // so that it is not dropped as idle meanwhile
  ++entered_;
  return true;
}

const session::label_block& block_holder::next(bool is_due, bool is_usable) {
  // Without a block, another connection can take the ID of an order that waits at the gate. So that order must not
  // find a new block.
  if (entered_ != 0 && asked_.instruments.empty())
    return asked_;
  const bool has_changed =
      is_usable ? !uses_.empty() && (has_new_use_ || asked_.instruments.empty()) : !asked_.instruments.empty();
  if (!has_changed && (!is_due || asked_.instruments.empty()))
    return asked_;
  has_new_use_ = false;
  followed_.reset();
  asked_ = {};
  std::erase_if(uses_, [this](const use& each) {
    return at_.now() - each.last > unused_for_long || (!each.key.empty() && !at_.tables().rules.find_key(each.key));
  });
  index_uses();
  if (!is_usable || uses_.empty())
    return asked_;
  for (const auto& each : uses_) {
    add_once(asked_.keys, each.key);
    add_once(asked_.instruments, each.instrument);
  }
  const auto exchange_ms = at_.stamp_ms() + tenure_.exchange_lead_ms;
  until_ms_ = std::max(until_ms_, exchange_ms + block_ahead_ms);
  asked_.from_ms = exchange_ms - block_slack_ms;
  asked_.until_ms = until_ms_;
  asked_.at_ms = has_keys() ? exchange_ms : 0;
  ask_for_reserves();
  return asked_;
}

/// The rate is asked for as if nothing of it were spent: it comes back sooner than the next report is committed.
void block_holder::ask_for_reserves() {
  constexpr std::int64_t rate_refilled_ms = 60'000;
  rules_version_ = at_.tables().rules.version();
  asked_.asked.clear();
  const auto& row = at_.tables().connections.at(connection_);
  const auto ask_for = [&](risk::reserve limit) {
    if (asked_.asked.size() >= reserves_max || risk::find_reserve(asked_.asked, limit) != nullptr)
      return;
    limit.amount =
        reserve_due(at_.picture.state, row, limit, asked_.at_ms + rate_refilled_ms).value_or(base::numeric{});
    if (limit.amount > base::numeric{})
      asked_.asked.push_back(std::move(limit));
  };
  if (!has_keys() || at_.tables().rules.limits().empty())
    return;
  for (const auto& each : uses_)
    for (const auto& scope : {risk::pool_scope(row.pool), risk::key_scope(each.key)}) {
      ask_for({scope, {}, risk::reserve_kind::requests});
      ask_for({scope, each.instrument, risk::reserve_kind::buy});
      ask_for({scope, each.instrument, risk::reserve_kind::sell});
    }
}

void block_holder::reported(std::uint64_t place) {
  under_way_.emplace_back(place, asked_);
}

void block_holder::follow(bool is_current, bool is_home) {
  const auto& tables = at_.tables();
  if (std::exchange(followed_, tables.applied) == tables.applied && is_home == tenure_.permit.is_home())
    return;
  while (!under_way_.empty() && under_way_.front().first <= at_.out.committed())
    under_way_.pop_front();
  if (rules_version_ != tables.rules.version()) // a lower limit holds from now on, and the log hears of it later
    ask_for_reserves();
  const auto& row = tables.connections.at(connection_);
  session::ahead_permit::terms terms{.logged = tenure_.records->journal()->synced(), .is_home = is_home};
  if (is_current) {
    terms.block.until_ms = row.said.block.until_ms;
    terms.block.instruments = row.said.block.instruments;
    terms.block.keys = row.said.block.keys;
    terms.reserves = row.reserves;
    terms.logged = std::max(terms.logged, row.records);
  }
  for (const auto& [place, block] : under_way_)
    narrow(terms, block);
  narrow(terms, asked_);
  if (CAFNODE_MUTANT(unlogged_release_reused))
    add_unlogged_room(at_, connection_, tenure_, terms.reserves, asked_.asked);
  tenure_.permit.set(std::move(terms));
}

} // namespace cafnode::pool
