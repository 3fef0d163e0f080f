#include "actors/orders/ledger.hpp"

#include "actors/orders/ledger_change.hpp"
#include "actors/orders/reading.hpp"
#include "actors/orders/stop_rules.hpp"
#include "runtime/base/invariant.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>
#include <utility>

// What we do: planning, requests and their ends. What the exchange says: ledger_news.cpp.
namespace cafnode::orders {

namespace {

void ask_for_remainder(const intent& one, attempt& which, std::string label) {
  which.report = not_yet_seen(one.asked, std::move(label));
  which.report.amount = CAFNODE_MUTANT(whole_again) ? one.amount : one.remainder();
  which.report.price = one.price;
  which.report.trigger = one.trigger();
}

/// More than a process can have planned without that being written down.
constexpr std::uint64_t numbers_left_out = 10'000;
/// More than a desk places for days on end: since when a copy was made nobody knows.
constexpr std::uint64_t numbers_per_second = 16;

constexpr const char* no_label_left = "its number does not fit into a label";

void end(attempt& which, ending by) {
  which.standing = standing::over;
  which.ending = by;
  which.edit.reset();
  which.clear_from_ms = 0;
}

/// Ends what the exchange never had, or says that it never took.
void end_unplaced(attempt& which, ending by) {
  end(which, by);
  which.report.state = venues::order_state::rejected;
}

/// Its time of planning stays: what was sent then may still turn up.
void send_again(intent& one, std::int64_t valid_until_ms) {
  auto& which = *attempt_in(one, one.latest().number);
  ask_for_remainder(one, which, which.report.label);
  which.standing = standing::asked;
  which.ending = ending::none;
  which.valid_until_ms = valid_until_ms;
  which.may_again = true;
  which.refusal.clear();
}

void doubt(attempt& which, std::int64_t lag_ms) {
  which.standing = standing::in_doubt;
  // Whether the change happened is open until it can happen no more.
  if (which.edit)
    which.clear_from_ms = std::max(which.clear_from_ms, which.edit->valid_until_ms + lag_ms);
}

} // namespace

ledger::ledger(label_shape labels, std::int64_t birth_ms, ledger_limits limits)
    : labels_{std::move(labels)}, birth_ms_{birth_ms}, limits_{limits}, ended_{limits.ended_max} {
  CAFNODE_INVARIANT(birth_ms >= 0, "a ledger from before 1970");
  CAFNODE_INVARIANT(limits.live_max > 0, "a ledger needs room");
  labels_.use_birth(birth_ms);
}

// -- new attempts -----------------------------------------------------------------------------------------------------

std::string ledger::why_not(const command::place& wanted) const {
  if (live_.size() >= limits_.live_max)
    return "this connection carries as many orders as it may: nothing was sent; cancel some first";
  return wanted.id.empty() || number_of_id(wanted.id) == 0 ? std::string{}
                                                           : "there is an order with the id " + wanted.id + " already";
}

void ledger::plan(intent& one, std::int64_t at_ms, std::int64_t valid_until_ms, std::string label) {
  const auto number = one.attempts.empty() ? 1 : one.latest().number + 1;
  auto& next = one.attempts.emplace_back();
  next.number = number;
  next.planned_ms = at_ms;
  next.valid_until_ms = valid_until_ms;
  ask_for_remainder(one, next, std::move(label));
}

std::string ledger::next_label(const intent& one) const {
  const auto first = labels_.read(one.attempts.front().report.label);
  const label_parts next{birth_ms_, one.number, 0, one.latest().number + 1, first ? first->direct_mark : 0};
  return labels_.can_write(next) ? labels_.write(next, key_in_label(one)) : std::string{};
}

applied ledger::apply(const command::place& what) {
  return take_in(what, {birth_ms_, last_ + 1, 0, 1});
}

applied ledger::apply(const command::place_ahead& ahead) {
  const auto& id = ahead.what.id;
  const auto& block = ahead.what.block;
  if (!block)
    return take_in(ahead.what, {birth_ms_, last_ + 1, labels_.mark_of(id), 1});
  const auto mark = block->spare_code ? with_key_code(direct_mark_of(id), *block->spare_code) : direct_mark_of(id);
  return take_in(ahead.what, {birth_ms_, last_ + 1, 1, 1, mark});
}

applied ledger::take_in(const command::place& what, const label_parts& first) {
  if (!labels_.can_write(first))
    return {.refusal = std::string{"an order cannot be placed: "} + no_label_left};
  auto& one = live_.try_emplace(live_.end(), ++last_)->second;
  one.number = last_;
  one.id = what.id;
  one.placed_ms = what.at_ms;
  one.asked = what.terms;
  one.origin = what.origin;
  one.amount = what.cut_amount.value_or(what.terms.amount);
  one.price = what.terms.price;
  one.trigger_price = price_of(what.terms.trigger);
  if (const auto other = what.partner.empty() ? live_.end() : live_.find(number_of_id(what.partner));
      other != live_.end()) {
    one.partner = what.partner;
    other->second.partner = what.id;
  }
  auto label = labels_.write(first, key_in_label(one));
  if (first.direct_mark != 0 && what.block->shows_label && !one.origin.label.empty())
    label.append(".").append(one.origin.label);
  plan(one, what.at_ms, what.valid_until_ms, std::move(label));
  one.attempts.front().epoch = first.epoch;
  if (!one.id.empty())
    ids_.insert_or_assign(one.id, one.number);
  applied done{true, one.number, one.latest().report.label};
  count(one, true);
  index_by_key(one);
  touched_.push_back(one.number);
  return done;
}

applied ledger::apply(const command::place_again& what) {
  if (const auto lost = live_.find(what.intent);
      lost != live_.end() && wants_again(lost->second) && next_label(lost->second).empty())
    return {.intent = what.intent, .refusal = std::string{"an order cannot be placed again: "} + no_label_left};
  std::string label;
  auto done = change(what.intent, [&](intent& one) {
    if (!wants_again(one))
      return false;
    if (what.keeps_label && one.latest().ending == ending::absent)
      send_again(one, what.valid_until_ms);
    else
      plan(one, what.at_ms, what.valid_until_ms, next_label(one));
    label = one.latest().report.label;
    return true;
  });
  done.label = std::move(label);
  return done;
}

// -- answers to requests ----------------------------------------------------------------------------------------------

applied ledger::apply(const command::unsent& what) {
  return change_attempt(what.label, [](attempt& which) {
    if (which.is_over() || which.is_known())
      return false;
    end_unplaced(which, which.may_again ? ending::absent : ending::unsent);
    return true;
  });
}

applied ledger::apply(const command::refused& what) {
  return change_attempt(what.label, [&](intent& one, attempt& which) {
    if (which.is_over())
      return false;
    which.refusal = what.text;
    // The exchange contradicts itself: its report says what is, an error only what was meant.
    if (which.is_known()) {
      doubt(which, limits_.lag_max_ms);
      return true;
    }
    end_unplaced(which, which.may_again && what.may_again ? ending::absent : ending::refused);
    which.may_again = what.may_again;
    if (!what.may_again)
      on_restore_refused(one, which);
    return true;
  });
}

applied ledger::apply(const command::acknowledged& what) {
  return change_attempt(what.label, [&](attempt& which) {
    if (which.is_over() || which.is_known() || what.order_id.empty())
      return false;
    which.report.order_id = what.order_id;
    return true;
  });
}

applied ledger::apply(const command::edit& what) {
  return change_attempt(what.label, [&](intent& one, attempt& which) {
    which.edit = what.to;
    one.is_resized |= !one.partner.empty() && !what.to.is_unknown() && what.to.amount != which.report.amount;
    // The stop may fire before a report shows the edit, so a lower amount counts at once.
    if (one.asked.is_protective && !what.to.is_unknown() && what.to.amount < which.report.amount)
      one.edited_amount = what.to.amount + (one.filled - which.traded);
    // No report shows that an edit to the terms it has already is through: it waits for terms that no order has.
    if (what.to.is_shown_by(which.report))
      which.edit->amount = {};
    return true;
  });
}

applied ledger::apply(const command::edit_settled& what) {
  return change_attempt(what.label, [](attempt& which) {
    const bool was_there = which.edit.has_value();
    which.edit.reset();
    return was_there;
  });
}

// -- doubts and their ends --------------------------------------------------------------------------------------------

applied ledger::apply(const command::lost&) {
  applied done;
  for (auto& [number, one] : live_) {
    if (!may_live(one))
      continue;
    for (auto& each : one.attempts) {
      if (each.is_over() || CAFNODE_MUTANT(old_word_trusted))
        continue;
      if (each.standing != standing::in_doubt) {
        --open_;
        ++in_doubt_;
      }
      doubt(each, limits_.lag_max_ms);
    }
    if (one.is_wanted && one.asked.after_loss == after_loss::cancel) {
      one.is_wanted = false;
      unwanted_.insert(number);
    }
    if (CAFNODE_MUTANT(loss_is_release)) {
      count(one, false);
      for (auto& each : one.attempts)
        end_unplaced(each, ending::forgotten);
      count(one, true);
    }
    touched_.push_back(number);
    done.changed = true;
  }
  return done;
}

applied ledger::apply(const command::doubted& what) {
  return change_attempt(what.label, [this](attempt& which) {
    if (which.is_over())
      return false;
    const auto before = std::pair{which.standing, which.clear_from_ms};
    doubt(which, limits_.lag_max_ms);
    return before != std::pair{which.standing, which.clear_from_ms};
  });
}

applied ledger::apply(const command::absent& what) {
  const auto at = locate(what.label);
  auto done = change(at.intent, [&](intent& one) {
    auto* which = attempt_in(one, at.attempt);
    if (which == nullptr || which->standing != standing::in_doubt || which->is_known())
      return false;
    // The home may have told its user that it was refused or cancelled, and an exchange forgets such orders.
    if (which->has_unknown_edit() && one.is_wanted && !CAFNODE_MUTANT(unconfirmed_restored)) {
      one.is_wanted = false;
      one.note = std::string{lost_note} + "its node was lost before the log had the exchange's answer";
    }
    end_unplaced(*which, ending::absent);
    return true;
  });
  done.label = at.intent != 0 ? what.label : std::string{};
  return done;
}

applied ledger::apply(const command::forgotten& what) {
  return change_attempt(what.label, [](attempt& which) {
    if (which.standing != standing::in_doubt || !which.is_known())
      return false;
    end(which, ending::forgotten);
    const bool is_filled = !which.report.amount.is_zero() && which.traded >= which.report.amount;
    which.report.state = is_filled ? venues::order_state::filled : venues::order_state::cancelled;
    which.report.cancel_reason = is_filled ? "" : "unknown to the exchange";
    which.report.filled = which.traded;
    return true;
  });
}

applied ledger::apply(const command::trades_lost& what) {
  return change_attempt(what.label, [](attempt& which) { return !std::exchange(which.trades_lost, true); });
}

// -- what users want --------------------------------------------------------------------------------------------------

applied ledger::apply(const command::unwanted& what) {
  return change(what.intent, [&](intent& one) {
    if (!what.note.empty())
      one.note = what.note;
    return std::exchange(one.is_wanted, false) || !what.note.empty();
  });
}

void ledger::end_partner_of(const intent& one) {
  const auto other = live_.find(number_of_id(one.partner));
  if (other != live_.end() && ends_partner(one, other->second) && !CAFNODE_MUTANT(partner_left_resting))
    apply(command::unwanted{other->first, std::string{partner_filled_note}});
}

applied ledger::apply(const command::wanted_after_all& what) {
  return change(what.intent, [](intent& one) { return !std::exchange(one.is_wanted, true); });
}

applied ledger::apply(const command::amended& what) {
  return change(what.intent, [&](intent& one) {
    if (!wants_again(one) || what.amount <= one.filled)
      return false;
    one.is_resized |= !one.partner.empty() && what.amount != one.amount;
    if (one.asked.is_protective && what.amount != one.amount)
      one.edited_amount = what.amount;
    one.amount = what.amount;
    one.price = what.price;
    if (what.trigger_price && one.trigger())
      one.trigger_price = *what.trigger_price;
    return true;
  });
}

applied ledger::apply(const command::named& what) {
  return change(what.intent, [&](intent& one) {
    ids_.erase(std::exchange(one.id, what.id));
    // This alone can give an order another instrument, and `change` looks for its share under the new one.
    const open_share share{one};
    const bool is_counted = live_.contains(one.number);
    if (is_counted)
      exposures_.count(one, share, false);
    one.asked = what.terms;
    if (is_counted)
      exposures_.count(one, share, true);
    if (one.note.starts_with(lost_note)) { // it may have been edited or cancelled since
      one.is_wanted = false;
      return true;
    }
    one.amount = what.terms.amount;
    one.price = what.terms.price;
    one.is_wanted = one.is_wanted && what.terms.after_loss != after_loss::cancel; // it was found after one
    if (!one.note.starts_with("halted: ")) // its user is to learn why it is not placed again
      one.note.clear();
    return true;
  });
}

applied ledger::apply(const command::started& what) {
  const auto seconds = static_cast<std::uint64_t>(std::max<std::int64_t>(0, what.at_ms - birth_ms_) / 1000);
  last_ = std::max(last_ + numbers_left_out, seconds * numbers_per_second);
  return {true, 0, {}};
}

applied ledger::apply(const command::timer_set& what) {
  losses_.add(what);
  return {true, 0, {}};
}

applied ledger::apply(const command::label_cancelled& what) {
  losses_.add(what);
  return {true, 0, {}};
}

applied ledger::apply(const command::any& what) {
  return std::visit([this](const auto& one) { return apply(one); }, what);
}

// -- what is known ----------------------------------------------------------------------------------------------------

std::optional<intent> ledger::find(std::uint64_t number) const {
  const auto found = live_.find(number);
  return found != live_.end() ? std::optional{found->second} : ended_.find(number);
}

std::shared_ptr<const intent> ledger::peek(std::uint64_t number) const {
  const auto found = live_.find(number);
  return found != live_.end() ? std::shared_ptr<const intent>{std::shared_ptr<void>{}, &found->second}
                              : ended_.peek(number);
}

exposure ledger::exposure_of(std::string_view key, std::string_view instrument) const {
  auto found = exposures_.of(key, instrument);
  found.position = sums_.of(key, instrument);
  return found;
}

std::uint64_t ledger::number_of_id(std::string_view id) const {
  const auto found = ids_.find(id);
  return found != ids_.end() ? found->second : ended_.number_of_id(id);
}

std::uint64_t ledger::number_of(std::string_view name) const {
  if (const auto by_id = name.empty() ? 0 : number_of_id(name); by_id != 0)
    return by_id;
  if (const auto at = locate(name); at.intent != 0)
    return live_.contains(at.intent) || ended_.contains(at.intent) ? at.intent : 0;
  if (const auto order = order_ids_.find(name); order != order_ids_.end())
    return order->second.intent;
  return name.empty() || is_keyed_id(name) ? 0 : ended_.number_of_order(name); // that reads thousands of orders
}

std::uint64_t ledger::number_of_order(std::string_view instrument, std::string_view order_id) const {
  return locate({}, order_id, instrument).intent;
}

bool ledger::is_shared_id(std::string_view order_id) const {
  const auto [first, end] = order_ids_.equal_range(order_id);
  return std::any_of(first, end, [this, one = first](const auto& each) {
    return !is_on(live_.at(each.second.intent), live_.at(one->second.intent).asked.instrument);
  });
}

std::string ledger::unnamed_id_of(std::string_view id) const {
  return is_keyed_id(id) ? keyed_id(unnamed_id(direct_mark_of(id)), key_of_id(id)) : unnamed_id(labels_.mark_of(id));
}

std::optional<intent> ledger::find_unnamed(std::string_view id) const {
  return find(number_of_id(unnamed_id_of(id)));
}

bool ledger::has_forgotten(std::string_view label) const {
  const auto parts = labels_.read(label);
  // Such an order has no number in line. If the ledger ever had it, that was before the oldest that it still has.
  if (parts && is_closing_label(label) && ended_.size() >= limits_.ended_max && number_of(label) == 0) {
    bool is_older = false;
    ended_.for_each_behind(0, [&](const intent& oldest) {
      is_older = closing_ms_of(*parts) < oldest.placed_ms;
      return false;
    });
    return is_older;
  }
  return parts && parts->birth_ms == birth_ms_ && parts->intent <= last_ && !peek(parts->intent);
}

const attempt* ledger::find_attempt(std::string_view label) const {
  const auto at = locate(label);
  const auto found = live_.find(at.intent);
  return found == live_.end() ? nullptr : attempt_in(found->second, at.attempt);
}

std::vector<std::uint64_t> ledger::take_touched() {
  std::sort(touched_.begin(), touched_.end());
  touched_.erase(std::unique(touched_.begin(), touched_.end()), touched_.end());
  return std::exchange(touched_, {});
}

} // namespace cafnode::orders
