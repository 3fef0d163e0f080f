#include "actors/orders/ledger.hpp"
#include "actors/orders/ledger_change.hpp"
#include "actors/orders/own_label.hpp"
#include "actors/orders/reading.hpp"
#include "actors/orders/stop_rules.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>
#include <functional>
#include <string_view>
#include <tuple>
#include <utility>

// What the exchange says of orders and fills, whichever way it comes.
namespace cafnode::orders {

namespace {

/// Numbers of intents that another ledger of this connection gave: this one's never come that far.
constexpr std::uint64_t stray_bit = std::uint64_t{1} << 63U;

std::uint64_t stray_number(const label_parts& parts) noexcept {
  const auto mixed = static_cast<std::uint64_t>(parts.birth_ms) * 0x9e3779b97f4a7c15ULL + parts.intent;
  return mixed | stray_bit;
}

/// The attempt that a report is of: that with the exchange's id, else the one whose label it has.
attempt* attempt_of(intent& one, std::uint32_t number, const std::string& order_id) {
  const auto by_id = std::find_if(one.attempts.begin(), one.attempts.end(), [&](const attempt& each) {
    return !order_id.empty() && each.report.order_id == order_id;
  });
  return by_id != one.attempts.end() ? &*by_id : attempt_in(one, number);
}

/// A report that names another order than the one that is known under its label.
bool is_of_another(const attempt& which, const venues::order_report& report) noexcept {
  return which.is_known() && !report.order_id.empty() && which.report.order_id != report.order_id;
}

void end_as_told(attempt& which, venues::order_report now) {
  now.updated_ms = std::max(now.updated_ms, which.report.updated_ms); // what is older than any news stays behind it
  which.report = std::move(now);
  which.standing = standing::over;
  which.ending = ending::told;
  which.edit.reset();
  which.clear_from_ms = 0;
  if (which.report.state == venues::order_state::cancelled && CAFNODE_MUTANT(fills_lost_by_cancel))
    which.report.filled = {};
}

/// Whether by this report the order is what its change was to make of it.
bool shows_change(const attempt& which, const venues::order_report& report) noexcept {
  return which.edit && !report.amount.is_zero() && which.edit->is_shown_by(report);
}

bool has_changed(const attempt& which) noexcept {
  return shows_change(which, which.report);
}

/// Whether what an open order was last said to be can be taken for what it is, if it was in doubt.
bool is_clear(const attempt& which, bool is_younger, std::int64_t asked_ms) noexcept {
  return which.standing != standing::in_doubt || which.clear_from_ms == 0 || asked_ms >= which.clear_from_ms ||
         has_changed(which) || (is_younger && !which.edit);
}

/// False: an order that is over stays so. True: it was over by what is not the exchange's last word, or lives.
bool takes_back(const attempt& which, const venues::order_report& news) noexcept {
  if (is_over(news.state))
    return which.ending != ending::told || news.filled > which.report.filled;
  return which.ending != ending::told || news.updated_ms > which.report.updated_ms;
}

/// What the order is wanted to be, after the exchange has said what it is.
void follow(intent& one, const attempt& which) {
  const bool is_told = which.standing == standing::open || which.ending == ending::told;
  if (!is_told || &which != &one.latest() || which.report.amount.is_zero())
    return;
  one.amount = which.report.amount + (one.filled - which.traded);
  one.price = which.report.price;
  if (which.report.trigger)
    one.trigger_price = which.report.trigger->price;
}

/// An order that nobody here had planned, as the exchange says that it is.
attempt found_as(const venues::order_report& report, std::uint32_t number, const venues::order_report& known) {
  attempt found;
  found.number = number;
  found.report = completed(report, known);
  found.report.order_id = report.order_id;
  found.standing = is_over(found.report.state)  ? standing::over
                   : leaves_doubt(found.report) ? standing::in_doubt
                                                : standing::open;
  found.ending = found.is_over() ? ending::told : ending::none;
  return found;
}

} // namespace

// -- where it is kept -------------------------------------------------------------------------------------------------

ledger::place_of ledger::locate(std::string_view label) const {
  // Most news is of the newest order, whose label need not be decoded.
  if (const auto* newest = live_.empty() ? nullptr : &live_.rbegin()->second)
    if (const auto& first = newest->attempts.front(); first.planned_ms != 0 && first.report.label == label)
      return {newest->number, first.number};
  const auto parts = labels_.read(label);
  if (const auto legacy = parts ? std::nullopt : labels_.read_legacy(label))
    return {stray_number(*legacy), legacy->attempt};
  if (!parts && label.find('.') != std::string_view::npos && CAFNODE_MUTANT(siblings_adopted))
    return {std::hash<std::string_view>{}(label) | stray_bit, 1};
  if (!parts || parts->intent == 0)
    return {};
  const bool is_own = parts->birth_ms == birth_ms_ && parts->intent < stray_bit;
  return {is_own ? parts->intent : stray_number(*parts), parts->attempt};
}

ledger::place_of ledger::locate(std::string_view label, std::string_view order_id, std::string_view instrument) const {
  if (!label.empty())
    return locate(label);
  if (order_id.empty())
    return {};
  for (auto [at, end] = order_ids_.equal_range(order_id); at != end; ++at)
    if (is_on(live_.at(at->second.intent), instrument))
      return at->second;
  const auto number = ended_.number_of_order(order_id, instrument);
  return {number, number == 0 ? 0 : ended_.find(number)->latest().number};
}

// -- reports ----------------------------------------------------------------------------------------------------------

bool ledger::hear_living(attempt& which, venues::order_report news, std::int64_t asked_ms) const {
  const bool says_enough = !leaves_doubt(news);
  // The last word on a change counts, though the exchange's clock was set back in between.
  if (which.clear_from_ms != 0 && asked_ms >= which.clear_from_ms && shows_change(which, news))
    news.updated_ms = std::max(news.updated_ms, which.report.updated_ms + 1);
  if (news.filled < which.report.filled) // its average lacks fills too
    news.average_price = which.report.average_price;
  auto [weight, now] = read_beside(std::move(news), which.report);
  if (weight == weight::stale)
    return false;
  const auto before = std::pair{which.standing, which.clear_from_ms};
  const auto clear_from_ms = now.updated_ms + limits_.lag_max_ms;
  const bool is_unclear = weight == weight::unclear && asked_ms < clear_from_ms;
  if (is_over(now.state) && !is_unclear) {
    end_as_told(which, std::move(now));
    return true;
  }
  if (!is_over(now.state))
    which.report = std::move(now);
  if (is_unclear) {
    which.standing = standing::in_doubt;
    which.clear_from_ms = which.has_unknown_edit() ? std::max(which.clear_from_ms, clear_from_ms) : clear_from_ms;
  } else if (!says_enough) {
    which.standing = standing::in_doubt;
  } else if (is_clear(which, weight == weight::news, asked_ms)) {
    if (which.standing == standing::in_doubt || has_changed(which))
      which.edit.reset();
    which.standing = standing::open;
    which.clear_from_ms = 0;
  }
  return weight != weight::same || before != std::pair{which.standing, which.clear_from_ms};
}

bool ledger::hear(intent& one, attempt& which, const command::reported& what, applied& done) const {
  auto news = completed(what.report, which.report);
  if (!which.is_over()) {
    const bool keeps_terms =
        which.has_unknown_edit() && is_over(news.state) && CAFNODE_MUTANT(restored_with_logged_terms);
    const bool is_raised = one.asked.is_protective && shows_change(which, news) && news.amount > which.report.amount;
    const bool changed = hear_living(which, std::move(news), what.asked_ms);
    if (changed && !keeps_terms)
      follow(one, which);
    if (changed && is_raised)
      one.edited_amount = one.amount;
    return changed;
  }
  if (!takes_back(which, news))
    return false;
  if (is_over(news.state)) {
    end_as_told(which, std::move(news));
    return true;
  }
  done.alarm = alarm_kind::revived;
  const bool was_told = which.ending == ending::told;
  which.ending = ending::none;
  which.standing = was_told || leaves_doubt(news) ? standing::in_doubt : standing::open;
  which.report = std::move(news);
  return true;
}

void ledger::fire(intent& one, attempt& which, const std::string& order_id, std::int64_t at_ms) {
  for (auto [at, end] = order_ids_.equal_range(which.report.order_id); at != end;)
    at = at->second.intent == one.number ? order_ids_.erase(at) : std::next(at);
  follow_firing(one, which, order_id, at_ms);
}

applied ledger::apply(const command::reported& what) {
  const auto& report = what.report;
  const auto at = locate(report.label, report.order_id, report.instrument);
  if (at.intent == 0)
    return {};
  applied done;
  bool is_there = false;
  std::string label;
  const auto changed = change(at.intent, [&](intent& one) {
    auto* which = attempt_of(one, at.attempt, report.order_id);
    is_there = which != nullptr;
    if (which == nullptr)
      return false;
    label = which->report.label;
    if (one.asked.trigger && is_before_firing(*which, report))
      return false;
    if (which->report.trigger && !report.trigger && !report.order_id.empty()) {
      fire(one, *which, report.order_id, report.updated_ms);
      static_cast<void>(hear(one, *which, what, done));
      return true;
    }
    if (report.trigger && report.state == venues::order_state::triggered && !which->is_over())
      note_fired(one, *which);
    if (!is_of_another(*which, report))
      return hear(one, *which, what, done);
    if (labels_.read_legacy(label)) // a second order is cancelled, and this one may be somebody else's
      return false;
    one.attempts.push_back(found_as(report, which->number, which->report));
    one.attempts.back().is_second = true;
    done.alarm = alarm_kind::second;
    return true;
  });
  if (!is_there)
    return take_stray(report, what.key);
  done.changed = changed.changed;
  done.intent = at.intent;
  done.label = std::move(label);
  return done;
}

/// An order of this connection that this ledger never planned: its journal was lost, or it never had one.
applied ledger::take_stray(const venues::order_report& report, const std::string& key) {
  const std::string_view label = report.label;
  const auto at = locate(label);
  if (at.intent == 0)
    return {};
  if (at.intent < stray_bit) // given after what this ledger was read from: nobody gets that number again
    last_ = std::max(last_, at.intent);
  auto one = find(at.intent);
  if (!one) {
    one.emplace();
    one->number = at.intent;
    one->placed_ms = report.created_ms;
    one->asked = {report.instrument, report.side,        report.kind,   venues::time_in_force::good_til_cancelled,
                  report.post_only,  report.reduce_only, report.amount, report.price,
                  after_loss::leave};
    one->asked.trigger = report.trigger;
    one->asked.is_protective = report.trigger && report.reduce_only; // it may be, and then no rule may cancel it
    one->trigger_price = price_of(report.trigger);
    one->amount = report.amount;
    one->price = report.price;
    one->note = "placed by an earlier run that left no record of it";
    const auto parts = labels_.read(label).value_or(label_parts{});
    if (is_closing_label(label)) {
      one->asked.tif = venues::time_in_force::immediate_or_cancel;
      one->asked.reduce_only = true;
      one->asked.purpose = purpose::flatten;
      one->note = "a node without a master has sent it to close a position";
      one->id = "flatten-alone-" + std::to_string(parts.intent);
      one->id = key.empty() ? one->id : keyed_id(one->id, key);
    } else if (parts.direct_mark != 0) {
      one->id = key.empty() ? unnamed_id(parts.direct_mark)
                            : keyed_id(unnamed_id(with_key_code(parts.direct_mark, usual_code_of(key))), key);
      one->note = std::string{lost_note} + "its node was lost before the log had it";
      one->origin.label = label_shape::appended_to(label);
    } else if (parts.epoch != 0) {
      one->id = unnamed_id(parts.epoch);
    } else if (!key.empty()) { // its strategy is told only of orders with an id
      one->id = keyed_id("found-" + std::to_string(at.intent), key);
    }
    one->origin.key = key;
  }
  one->attempts.push_back(found_as(report, at.attempt, not_yet_seen(one->asked, std::string{label})));
  std::sort(one->attempts.begin(), one->attempts.end(),
            [](const attempt& left, const attempt& right) { return left.number < right.number; });
  if (one->latest().number == at.attempt) // it may have been edited after the state that this ledger was read from
    follow(*one, one->latest());
  if (live_.contains(at.intent))
    count(live_.at(at.intent), false);
  ended_.erase(at.intent);
  const auto& kept = live_.insert_or_assign(at.intent, std::move(*one)).first->second;
  count(kept, true);
  remember_ids(kept);
  index_by_key(kept);
  touched_.push_back(at.intent);
  if (is_settled(kept))
    shelve(at.intent);
  return {true, at.intent, std::string{label}, {}, is_closing_label(label) ? alarm_kind::none : alarm_kind::stray};
}

// -- fills ------------------------------------------------------------------------------------------------------------

void ledger::count_for_requests(const intent& order, numeric amount) {
  if (!order.origin.request.empty())
    sums_.add_to_request(order.origin.request, amount);
  if (order.asked.is_protective)
    sums_.add_to_request(order.first_label(), amount);
  // The exits of a pair share one amount.
  if (const auto partner = order.partner.empty() ? nullptr : peek(number_of_id(order.partner));
      partner && partner->asked.is_protective)
    sums_.add_to_request(partner->first_label(), amount);
}

/// None: it is known already.
std::optional<told_fill> ledger::add_fill(intent& one, attempt& which, const venues::fill_report& what) {
  fill made{what.trade_id, what.order_id,     which.number, what.price, what.amount,
            what.fee,      what.fee_currency, what.at_ms,   what.maker, what.is_fee_in_base};
  const auto [at, is_known] = place_of_fill(one, made.trade_id, made.order_id);
  if (is_known && !CAFNODE_MUTANT(fill_counted_again))
    return std::nullopt;
  one.fills.insert(at, made);
  one.totals.add(made.price, made.amount, made.at_ms);
  if (!which.is_known()) // what has traded was there
    which.report.order_id = what.order_id;
  if (is_denied(which)) { // and what is left of it may be
    which.standing = standing::in_doubt;
    which.ending = ending::none;
    which.report.state = venues::order_state::unknown;
  }
  one.filled = one.filled + what.amount;
  which.traded = which.traded + what.amount;
  // So much is filled at the least, whatever its reports have come to. Their average lacks this fill then.
  if (which.report.filled < which.traded) {
    which.report.filled = which.traded;
    which.report.average_price = {};
  }
  sums_.add(one.origin.key, one.asked.instrument, made.position_change(one.asked.side));
  count_for_requests(one, what.amount);
  return told_fill{0,
                   {},
                   one.number,
                   one.id,
                   which.report.label,
                   one.asked.instrument,
                   one.asked.side,
                   std::move(made),
                   one.asked.purpose};
}

applied ledger::apply(const command::traded& what) {
  const auto& fill = what.fill;
  const auto at = locate(fill.label, fill.order_id, fill.instrument);
  // What cannot be read is no fill yet: the exchange is asked for it again.
  if (at.intent == 0 || (fill.lacks & venues::field_amount) != 0)
    return {};
  bool is_there = false;
  auto alarm = alarm_kind::none;
  std::optional<told_fill> told;
  const auto add = [&](intent& one) {
    auto* which = attempt_of(one, at.attempt, fill.order_id);
    if (which != nullptr && which->report.trigger && !fill.order_id.empty())
      fire(one, *which, fill.order_id, fill.at_ms);
    is_there =
        which != nullptr && (!which->is_known() || fill.order_id.empty() || which->report.order_id == fill.order_id);
    alarm = is_there && is_denied(*which) ? alarm_kind::revived : alarm;
    if (is_there)
      told = add_fill(one, *which, fill);
    return told.has_value();
  };
  auto done = change(at.intent, add);
  if (!is_there && !fill.label.empty()) { // of an order that nobody knew
    venues::order_report report;
    report.label = fill.label;
    report.order_id = fill.order_id;
    report.instrument = fill.instrument;
    report.side = fill.side;
    report.lacks = venues::field_state | venues::field_price | venues::field_amount | venues::field_filled;
    alarm = apply(command::reported{report, 0, what.key}).alarm;
    done = change(at.intent, add);
  }
  if (told)
    done.label = told->label;
  done.alarm = alarm;
  done.fill = std::move(told);
  return done;
}

applied ledger::apply(const command::leg_traded& what) {
  const auto& leg = what.leg;
  if (!has_own_label(*this, leg.label) || !legs_.add(what))
    return {};
  sums_.add_leg(leg.instrument, leg.side == venues::side::buy ? leg.amount : -leg.amount);
  return {true};
}

applied ledger::apply(const command::expired& what) {
  return {sums_.expire(what.instrument), 0, {}};
}

applied ledger::apply(const command::errored& what) {
  return change_attempt(what.label, [&](attempt& which) {
    if (which.is_over() || which.is_known())
      return false;
    which.refusal = what.text;
    return true;
  });
}

} // namespace cafnode::orders
