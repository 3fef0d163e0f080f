#include "actors/orders/caretaker.hpp"

#include "runtime/base/invariant.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::orders {

using namespace std::chrono_literals;

namespace {

constexpr base::duration many_again_after = 5s;
constexpr base::duration tick = 20ms; // later than the moment that is waited for

lane lane_of(const step& what) noexcept {
  return what.act == step::act::cancel        ? lane::cancels
         : what.act == step::act::place_again ? lane::orders
                                              : lane::questions;
}

/// It stands at the head of its lane when the next credit comes.
base::duration lead_of(const step& what) noexcept {
  return what.goes_first ? tick : base::duration{};
}

bool is_list(const errand& which) noexcept {
  return which.what.act == step::act::ask && which.what.ask.kind == question_kind::open_orders;
}

bool is_alike(const step& one, const step& other) noexcept {
  // Each try to place an order again has a label of its own.
  return one.act == other.act && one.ask.kind == other.ask.kind &&
         (one.act == step::act::place_again || one.label == other.label);
}

} // namespace

caretaker::caretaker(care_limits limits, const exchange_clock& exchange, std::uint64_t seed)
    : limits_{limits}, exchange_{&exchange}, chance_{seed}, list_pauses_{{250ms, 10s, 50}} {}

void caretaker::begin(const ledger& book, base::moment now) {
  courses_.clear();
  agendas_ = {};
  unheard_.clear();
  conclusions_.clear();
  asked_for_many_.clear();
  list_pauses_.reset();
  is_listed_ = is_listing_ = false;
  listed_ms_ = 0;
  under_way_ = 0;
  list_due_ = now.steady;
  for (const auto& [number, one] : book.live())
    if (is_in_doubt(one))
      unheard_.insert(number);
}

// -- the agenda -------------------------------------------------------------------------------------------------------

void caretaker::set_due(std::uint64_t number, course& of, lane in, base::time_point at) {
  if (of.waits_in)
    agendas_[static_cast<std::size_t>(*of.waits_in)].erase({of.due, number});
  of.waits_in = in;
  of.due = at;
  agendas_[static_cast<std::size_t>(in)].emplace(at, number);
}

void caretaker::unplan(std::uint64_t number) {
  unheard_.erase(number);
  const auto found = courses_.find(number);
  if (found == courses_.end())
    return;
  if (found->second.waits_in)
    agendas_[static_cast<std::size_t>(*found->second.waits_in)].erase({found->second.due, number});
  courses_.erase(found);
}

base::duration caretaker::until(std::int64_t exchange_ms, base::moment now) const {
  const auto wait = exchange_ms - exchange_->ms(now);
  return exchange_ms == 0 || wait <= 0 ? base::duration{} : std::chrono::milliseconds{wait} + tick;
}

/// Puts the next step for an intent on the agenda; what is proven by now is concluded at once.
void caretaker::plan(const intent& one, base::moment now, base::duration after) {
  const auto at =
      courses_.try_emplace(one.number, course{{}, base::backoff{limits_.pauses}, {}, {}, false, {}, {}}).first;
  auto& of = at->second;
  if (of.is_under_way)
    return;
  if (is_in_doubt(one))
    of.known.listed_ms = std::max(of.known.listed_ms, listed_ms_);
  const auto what = next_step(one, of.known, limits_.proof);
  if (!what || what->act == step::act::conclude || (is_in_doubt(one) && CAFNODE_MUTANT(missing_not_asked))) {
    if (what && what->act == step::act::conclude)
      conclusions_.push_back(what->conclusion);
    return unplan(one.number);
  }
  auto wait = std::max(after, until(what->from_ms, now));
  if (is_alike(*what, of.last))
    wait = std::max<base::duration>(wait, of.rests_until - now.steady);
  if (what->ask.kind == question_kind::fills_of_order && !is_in_doubt(one) && is_through())
    wait = std::max<base::duration>(wait, limits_.trades_grace);
  if (what->act != step::act::ask || wait > base::duration{})
    unheard_.erase(one.number); // the rest takes its time
  set_due(one.number, of, lane_of(*what), now.steady + wait - lead_of(*what));
}

void caretaker::plan_all(const ledger& book, base::moment now) {
  for (const auto& [number, one] : book.live())
    plan(one, now);
}

void caretaker::review(const ledger& book, const std::vector<std::uint64_t>& changed, base::moment now) {
  for (const auto number : changed) {
    const auto found = book.live().find(number);
    if (found == book.live().end())
      unplan(number);
    else if (is_listed_)
      plan(found->second, now);
  }
}

// -- errands ----------------------------------------------------------------------------------------------------------

/// Whether many orders of an instrument are in doubt: its closed orders tell of all of them at once.
bool caretaker::asks_for_many(const ledger& book, const step& first, base::time_point now) {
  if (first.ask.kind != question_kind::by_id && first.ask.kind != question_kind::by_label)
    return false;
  auto& last = asked_for_many_.try_emplace(first.ask.instrument, now - many_again_after).first->second;
  if (now - last < many_again_after)
    return false;
  std::size_t alike = 1;
  for (const auto& [due, number] : agendas_[static_cast<std::size_t>(lane::questions)]) {
    const auto found = book.live().find(number);
    if (due > now || alike >= limits_.many)
      break;
    alike += found != book.live().end() && found->second.asked.instrument == first.ask.instrument ? 1 : 0;
  }
  if (alike < limits_.many)
    return false;
  last = now;
  return true;
}

/// The errand of an intent whose turn it is; none: it needs nothing of this lane now.
std::optional<errand> caretaker::take(lane from, std::uint64_t number, const ledger& book, base::moment now) {
  auto& of = courses_.at(number);
  agendas_[static_cast<std::size_t>(from)].erase({of.due, number});
  of.waits_in.reset();
  const auto found = book.live().find(number);
  const auto what = found == book.live().end() ? std::nullopt : next_step(found->second, of.known, limits_.proof);
  if (!what || what->act == step::act::conclude || lane_of(*what) != from) {
    if (found == book.live().end())
      unplan(number);
    else
      plan(found->second, now);
    return std::nullopt;
  }
  if (from == lane::questions && asks_for_many(book, *what, now.steady)) {
    set_due(number, of, from, now.steady); // what it does not tell is asked for one by one
    auto all = *what;
    all.ask.kind = question_kind::closed_orders;
    return errand{0, std::move(all)};
  }
  if (is_list({0, *what})) { // one for all who wait for it
    set_due(number, of, from, now.steady + of.pauses.next(chance_));
    if (!is_listing_)
      list_due_ = now.steady;
    return std::nullopt;
  }
  of.is_under_way = true;
  of.known.sought_trades = of.known.sought_trades || what->ask.kind == question_kind::fills_of_order;
  return errand{number, *what};
}

std::optional<errand> caretaker::next(lane from, const ledger& book, base::moment now) {
  const auto& waiting = agendas_[static_cast<std::size_t>(from)];
  const bool asks = from == lane::questions;
  if (asks && (under_way_ >= limits_.under_way_max || (under_way_ > 0 && CAFNODE_MAYBE("caretaker.asks_one_by_one"))))
    return std::nullopt;
  const auto lists_now = [&] { return asks && list_due_ && *list_due_ <= now.steady; };
  std::optional<errand> found;
  while (!found && !waiting.empty() && waiting.begin()->first <= now.steady && !lists_now())
    found = take(from, waiting.begin()->second, book, now);
  if (!found && lists_now()) {
    list_due_.reset();
    is_listing_ = true;
    found = errand{};
  }
  under_way_ += asks && found ? 1 : 0;
  return found;
}

std::optional<base::time_point> caretaker::due(lane from) const {
  const auto& waiting = agendas_[static_cast<std::size_t>(from)];
  std::optional<base::time_point> first;
  if (from == lane::questions && under_way_ >= limits_.under_way_max)
    return first;
  if (!waiting.empty())
    first = waiting.begin()->first;
  if (from == lane::questions && list_due_)
    first = first ? std::min(*first, *list_due_) : *list_due_;
  return first;
}

void caretaker::list_again(base::time_point at) {
  if (!is_listing_ && (!list_due_ || *list_due_ > at))
    list_due_ = at;
}

errand caretaker::begin_cancel(std::uint64_t intent, const attempt& which) {
  auto& of =
      courses_.try_emplace(intent, course{{}, base::backoff{limits_.pauses}, {}, {}, false, {}, {}}).first->second;
  if (of.waits_in)
    agendas_[static_cast<std::size_t>(*of.waits_in)].erase({of.due, intent});
  of.waits_in.reset();
  of.is_under_way = true;
  errand begun{intent, {}};
  begun.what.act = step::act::cancel;
  begun.what.label = which.report.label;
  begun.what.order_id = which.report.order_id;
  return begun;
}

void caretaker::put_back(const errand& which, base::time_point at) {
  under_way_ -= which.what.act == step::act::ask ? 1 : 0;
  if (is_list(which)) {
    is_listing_ = false;
    list_due_ = at;
  }
  if (const auto found = courses_.find(which.intent); found != courses_.end()) {
    found->second.is_under_way = false;
    set_due(which.intent, found->second, lane_of(which.what), at - lead_of(which.what));
  }
}

// -- answers ----------------------------------------------------------------------------------------------------------

/// Plans what comes after an errand; the same once more comes after a pause.
void caretaker::go_on(const errand& after, const ledger& book, base::moment now) {
  const auto of = courses_.find(after.intent);
  if (of == courses_.end())
    return;
  of->second.is_under_way = false;
  const auto found = book.live().find(after.intent);
  if (found == book.live().end())
    return unplan(after.intent);
  const auto next = next_step(found->second, of->second.known, limits_.proof);
  const bool repeats = next && is_alike(*next, after.what);
  if (repeats && CAFNODE_MUTANT(doubt_asked_once))
    return unplan(after.intent);
  if (repeats) {
    of->second.last = after.what;
    of->second.rests_until = now.steady + of->second.pauses.next(chance_);
  }
  plan(found->second, now);
}

void caretaker::learn(evidence& known, question_kind asked, const answer_worth& worth, std::int64_t at_ms) const {
  if (asked == question_kind::fills_since) // who has to go through them once more begins at the beginning
    known.trades_from_ms = worth.is_whole ? 0 : std::max(known.trades_from_ms, worth.trades_until_ms);
  if (!worth.is_whole)
    return;
  if (asked == question_kind::by_label || asked == question_kind::by_id)
    known.looked_up_ms = at_ms;
  else if (asked == question_kind::closed_orders)
    known.closed_ms = at_ms;
  else if (asked == question_kind::fills_of_order || asked == question_kind::fills_since)
    known.traded_ms = at_ms;
}

void caretaker::answered(const errand& which, const answer_worth& worth, const ledger& book, base::moment now) {
  const auto at_ms = worth.exchange_ms == 0 ? exchange_->ms(now) : worth.exchange_ms;
  if (which.what.act == step::act::ask) {
    --under_way_;
    if (const auto found = courses_.find(which.intent); found != courses_.end())
      learn(found->second.known, which.what.ask.kind, worth, at_ms);
  }
  if (!is_list(which))
    return go_on(which, book, now);
  is_listing_ = false;
  is_listed_ = true;
  list_pauses_.reset();
  if (worth.is_whole)
    listed_ms_ = at_ms;
  plan_all(book, now);
}

void caretaker::failed(const errand& which, const ledger& book, base::moment now) {
  under_way_ -= which.what.act == step::act::ask ? 1 : 0;
  if (is_list(which)) {
    is_listing_ = false;
    list_due_ = now.steady + list_pauses_.next(chance_);
    return;
  }
  unheard_.erase(which.intent); // the connection does not wait for it
  go_on(which, book, now);
}

std::vector<command::any> caretaker::take_conclusions() {
  return std::exchange(conclusions_, {});
}

} // namespace cafnode::orders
