#include "actors/orders/rollback_check.hpp"

#include "actors/orders/rollback.hpp"
#include "actors/orders/stop_rules.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::orders {

namespace {

constexpr std::int64_t slack_ms = 60'000; // clocks differ, and news comes out of order

question question_of(question_kind kind, std::string instrument = {}) {
  question made;
  made.kind = kind;
  made.instrument = std::move(instrument);
  return made;
}

/// Whether the ledger still has every order that it has learned since then. One that it had let go of would be found
/// and counted again.
bool remembers_since(const ledger& book, std::int64_t since_ms) {
  bool remembers = book.ended().size() < ledger_limits{}.ended_max / 2;
  book.ended().for_each_behind(0, [&](const intent& oldest) {
    const auto ended_ms = oldest.latest().report.updated_ms;
    remembers = remembers || (ended_ms != 0 && ended_ms <= since_ms);
    return false;
  });
  return remembers;
}

/// False for an order that the ledger has only found at the exchange.
bool was_planned(const intent& order) {
  const auto& first = order.attempts.front();
  return first.planned_ms != 0 || first.valid_until_ms != 0;
}

} // namespace

std::uint64_t planned_at_most(const ledger& book) {
  constexpr std::size_t ended_read_max = 64;
  std::uint64_t planned = 0;
  auto found = std::numeric_limits<std::uint64_t>::max();
  const auto note = [&](const intent& one) {
    if (was_planned(one))
      planned = std::max(planned, one.number);
    else
      found = std::min(found, one.number);
  };
  std::size_t ended = 0;
  book.ended().for_latest([&](const intent& one) {
    note(one);
    return ++ended < ended_read_max;
  });
  if (planned == 0 && ended == ended_read_max)
    planned = found;
  const auto highest_ended = planned;
  for (auto at = book.live().rbegin(); at != book.live().rend() && planned == highest_ended && at->first > planned;
       ++at)
    note(at->second);
  return planned;
}

bool is_yet_to_find(const ledger& book, std::string_view label) {
  const auto parts = book.labels().read(label);
  if (!parts || is_closing_label(label) || !book.has_forgotten(label))
    return false;
  const auto planned = planned_at_most(book);
  return parts->intent > planned && book.last_number() - planned > numbers_after_rollback / 2;
}

rollback_check::rollback_check(const ledger& book, const rollback_facts& facts)
    : facts_{facts}, highest_{facts.planned} {
  std::set<std::string> busy;
  std::set<std::string> idle;
  std::size_t ended = 0;
  const auto note = [&](const intent& one) {
    if (const auto parts = book.labels().read(one.latest().report.label); parts && parts->birth_ms == book.birth_ms())
      highest_ = std::max(highest_, parts->intent);
    read(one);
  };
  for (const auto& [number, one] : book.live()) {
    note(one);
    busy.insert(one.asked.instrument);
  }
  book.ended().for_latest([&](const intent& one) {
    note(one);
    if (idle.size() < idle_instruments_max && !busy.contains(one.asked.instrument))
      idle.insert(one.asked.instrument);
    return ++ended < ended_orders_read;
  });
  since_ms_ = (since_ms_ != 0 ? since_ms_ : book.birth_ms()) - slack_ms;
  note_gap(book);
  reads_trades_ = facts.now_ms - since_ms_ > facts.closed_kept_ms;
  busy.merge(idle);
  for (const auto& each : busy)
    wide_[std::string{facts.wide_lists.of(each)}].insert(each);
  std::erase_if(wide_,
                [&facts](const auto& list) { return list.first.empty() || list.second.size() <= facts.singly_max; });
  for (const auto& each : busy)
    add_instrument(each);
  if (facts.is_known)
    read_all_trades();
}

void rollback_check::read(const intent& one) {
  for (const auto& each : one.attempts)
    since_ms_ = std::max(since_ms_, each.report.updated_ms);
}

void rollback_check::note_gap(const ledger& book) {
  if (facts_.unproven && remembers_since(book, facts_.unproven->since_ms)) {
    gap_ = facts_.unproven;
    since_ms_ = std::min(since_ms_, gap_->since_ms);
  }
  if (facts_.is_known)
    gap_ = rollback_gap{gap_ ? std::min(gap_->above, highest_) : highest_, book.last_number(), since_ms_};
}

// -- labels -----------------------------------------------------------------------------------------------------------

bool rollback_check::is_in_gap(std::uint64_t intent) const noexcept {
  return gap_ && intent > gap_->above && intent <= gap_->up_to;
}

bool rollback_check::is_later(const ledger& book, std::string_view label) const {
  const auto parts = keeps_to_gap_ ? book.labels().read(label) : std::nullopt;
  return parts && parts->intent > gap_->up_to;
}

bool rollback_check::is_unknown(const ledger& book, std::string_view label, std::int64_t at_ms) const {
  const auto parts = book.labels().read(label);
  if (!parts || parts->birth_ms != book.birth_ms() || (keeps_to_gap_ && parts->intent > gap_->up_to))
    return false;
  if (const auto one = book.find(parts->intent)) {
    if (std::ranges::count(one->attempts, parts->attempt, &attempt::number) == 0)
      return !follows_edit(*one, parts->attempt, at_ms, book.losses());
    // The ledger may have it from a fill, which proved nothing. The order's own date still does.
    return parts->epoch != 0 && parts->intent > highest_ && at_ms > facts_.ahead_until_ms && !is_rolled_back_ &&
           !was_planned(*one);
  }
  const bool may_be_unrecorded = parts->epoch != 0 && at_ms <= facts_.ahead_until_ms && !is_rolled_back_;
  return (parts->intent > highest_ || is_in_gap(parts->intent)) && !may_be_unrecorded &&
         !learned_.contains(parts->intent);
}

std::int64_t rollback_check::placed_ms(const ledger& book, const venues::fill_report& fill) const {
  if (facts_.now_ms - fill.at_ms > facts_.closed_kept_ms) // no list has its order: the fill is the only trace
    return fill.at_ms;
  const auto parts = book.labels().read(fill.label);
  return parts && parts->intent > std::max(book.last_number(), highest_ + numbers_of_lost_block) ? fill.at_ms : 0;
}

bool rollback_check::found(const std::string& instrument) {
  add_instrument(instrument);
  read_all_trades();
  return !std::exchange(has_found_, true);
}

// -- questions --------------------------------------------------------------------------------------------------------

void rollback_check::add_instrument(const std::string& instrument) {
  const auto wide = wide_.find(facts_.wide_lists.of(instrument));
  if (wide != wide_.end())
    wide->second.insert(instrument);
  const auto& name = wide != wide_.end() ? wide->first : instrument;
  if (name.empty() || !instruments_.try_emplace(name, false).second)
    return;
  waiting_.push_back({question_of(question_kind::closed_orders, name)});
  if (reads_trades_)
    add_trades(name);
}

void rollback_check::add_trades(const std::string& instrument) {
  if (std::exchange(instruments_[instrument], true))
    return;
  waiting_.push_back({question_of(question_kind::fills_since, instrument)});
  waiting_.back().ask.since_ms = std::max<std::int64_t>(since_ms_, 0);
}

void rollback_check::add_account_trades(std::int64_t since_ms) {
  const auto add = [&](std::string_view list) {
    waiting_.push_back({.ask = question_of(question_kind::fills_since, std::string{list}), .is_of_account = true});
    waiting_.back().ask.since_ms = std::max<std::int64_t>(since_ms, 0);
  };
  if (facts_.account_lists.empty())
    add({});
  for (const auto list : facts_.account_lists)
    add(list);
}

/// The positions are read too: a list that has only fees and profits lacks a free trade that has opened one.
void rollback_check::read_all_trades() {
  if (std::exchange(is_rolled_back_, true))
    return;
  reads_trades_ = true;
  for (const auto& each : instruments_)
    add_trades(each.first);
  add_account_trades(since_ms_);
  waiting_.push_back({question_of(question_kind::positions)});
}

bool rollback_check::read_trades_again() {
  if (!is_rolled_back_ || std::exchange(has_read_again_, true))
    return false;
  for (auto& [instrument, is_read] : instruments_) {
    is_read = false;
    add_trades(instrument);
  }
  add_account_trades(facts_.now_ms - slack_ms);
  return has_next();
}

void rollback_check::read_all_again() {
  auto open = question_of(question_kind::open_orders);
  for (const auto& [instrument, is_read] : instruments_)
    open.stops_in.push_back(instrument);
  waiting_.push_back({.ask = std::move(open), .is_of_account = true});
  for (auto& [instrument, is_read] : instruments_) {
    waiting_.push_back({question_of(question_kind::closed_orders, instrument)});
    is_read = false;
  }
  is_rolled_back_ = false;
  read_all_trades();
}

rollback_check::query rollback_check::take_next() {
  auto next = std::move(waiting_.front());
  waiting_.pop_front();
  return next;
}

/// The latest come first.
void rollback_check::answered(query asked, const venues::orders_listed& page) {
  const auto is_older = [this](const venues::order_report& each) {
    return each.updated_ms != 0 && each.updated_ms < since_ms_;
  };
  if (!page.has_more || std::ranges::any_of(page.orders, is_older))
    return;
  if (asked.page >= pages_max)
    return add_trades(asked.ask.instrument);
  asked.ask.offset += page.orders.size() + page.unreadable;
  waiting_.push_back({std::move(asked.ask), asked.page + 1});
}

void rollback_check::answered(query asked, const venues::fills_listed& page) {
  for (const auto& each : page.fills)
    if (asked.is_of_account && (each.lacks & venues::field_label) != 0) // only its instrument's list says whose it is
      add_instrument(each.instrument);
  const bool is_streamed = keeps_to_gap_ && page.next_ms() > facts_.now_ms + slack_ms;
  if (!page.has_more || is_streamed || page.next_ms() <= asked.ask.since_ms ||
      asked.page >= (is_rolled_back_ ? rollback_pages_max : pages_max))
    return;
  asked.ask.since_ms = page.next_ms();
  waiting_.push_back({std::move(asked.ask), asked.page + 1, 0, asked.is_of_account});
}

void rollback_check::answered(const venues::positions_listed& held) {
  for (const auto& each : held.positions)
    add_instrument(each.instrument);
}

bool rollback_check::read_singly(const std::string& list) {
  const auto refused = wide_.extract(list);
  if (!refused)
    return false;
  instruments_.erase(list);
  std::erase_if(waiting_, [&list](const query& next) { return !next.is_of_account && next.ask.instrument == list; });
  for (const auto& instrument : refused.mapped())
    add_instrument(instrument);
  return true;
}

std::vector<std::string> rollback_check::wide_members() const {
  std::vector<std::string> all;
  for (const auto& [list, members] : wide_)
    all.insert(all.end(), members.begin(), members.end());
  return all;
}

bool rollback_check::retry(query asked) {
  if (++asked.tries >= tries_max)
    return false;
  waiting_.push_back(std::move(asked));
  return true;
}

} // namespace cafnode::orders
