#include "actors/session/gate/edit_table.hpp"

#include "actors/session/gate/risk_check.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::session::gate {

void waiting_edit::answer(const order_outcome& with) {
  for (auto& each : std::exchange(promises, {}))
    each.deliver(with);
}

venues::edit_request edit_request_of(const orders::intent& one, const waiting_edit& edit) {
  const auto& which = one.latest();
  // The user speaks of the whole, the exchange of what is left to this attempt.
  const auto amount = edit.amount.value_or(one.amount) - (one.filled - which.traded);
  auto trigger = one.trigger();
  if (trigger && edit.trigger_price)
    trigger->price = *edit.trigger_price;
  return {.order_id = which.report.order_id,
          .amount = amount,
          .price = edit.price.value_or(one.price),
          .post_only = one.asked.post_only,
          .reduce_only = one.asked.reduce_only,
          .instrument = one.asked.instrument,
          .side = one.asked.side,
          .label = which.report.label,
          .keeps_amount = amount == which.report.amount,
          .trigger = trigger};
}

void edit_table::inherit() {
  if (const auto& tenure = core_.context.outside.tenure)
    for (const auto& each : tenure->edits)
      waiting_[each.intent].edit = {each.amount, each.price, base::time_point::max(), {}};
}

void edit_table::put(std::uint64_t intent, const edit_order& wanted, caf::response_promise promise,
                     base::time_point until) {
  refuse_fenced();
  auto& [edit, had_amount, had_price] = waiting_[intent];
  edit.holder = std::max(edit.holder, wanted.holder);
  has_holders_ = has_holders_ || edit.holder != 0;
  // A client that has moved repeats its edit, and either copy may come first. Both get the answer.
  if (edit.promises.size() == 1 && edit.amount == wanted.amount && edit.price == wanted.price &&
      edit.trigger_price == wanted.trigger_price) {
    edit.until = until;
    edit.is_early = edit.is_early && wanted.is_early;
    return edit.promises.push_back(std::move(promise));
  }
  const bool keeps_amount = edit.amount && !wanted.amount;
  const bool keeps_price = (edit.price && !wanted.price) || (edit.trigger_price && !wanted.trigger_price);
  const bool replaces_newest = !(keeps_amount && had_amount) && !(keeps_price && had_price);
  // The field that is kept is the newest request's, or else that of the one before it.
  auto superseded = std::exchange(edit.promises, {});
  if (!superseded.empty() && !replaces_newest) {
    edit.promises.push_back(std::move(superseded.back()));
    superseded.pop_back();
  } else if (superseded.size() == 2 && (keeps_amount || keeps_price)) {
    edit.promises.push_back(std::move(superseded.front()));
    superseded.erase(superseded.begin());
  }
  for (auto& each : superseded)
    each.deliver(
        refusal_of(refusal_reason::superseded, "a newer edit of this order has replaced it: nothing was sent"));
  edit.trigger_price = wanted.trigger_price ? wanted.trigger_price : edit.trigger_price;
  edit.amount = wanted.amount ? wanted.amount : edit.amount;
  if (wanted.price && !(edit.price && CAFNODE_MUTANT(older_edit_wins)))
    edit.price = wanted.price;
  edit.until = until;
  edit.is_early = wanted.is_early && (edit.is_early || edit.promises.empty());
  edit.promises.push_back(std::move(promise));
  had_amount = wanted.amount.has_value();
  had_price = wanted.price || wanted.trigger_price;
}

void edit_table::put_back(std::uint64_t intent, waiting_edit older) {
  if (const auto fenced = check_fence(core_, older.holder))
    return older.answer(*fenced);
  has_holders_ = has_holders_ || older.holder != 0;
  auto* newer = find(intent);
  if (newer == nullptr) {
    auto& [edit, had_amount, had_price] = waiting_[intent];
    had_amount = older.amount.has_value();
    had_price = older.price || older.trigger_price;
    edit = std::move(older);
    return;
  }
  newer->amount = newer->amount ? newer->amount : older.amount;
  newer->price = newer->price ? newer->price : older.price;
  newer->trigger_price = newer->trigger_price ? newer->trigger_price : older.trigger_price;
  older.answer(refusal_of(refusal_reason::superseded, "a newer edit of this order carries it along"));
}

waiting_edit* edit_table::find(std::uint64_t intent) {
  const auto found = waiting_.find(intent);
  return found == waiting_.end() ? nullptr : &found->second.edit;
}

std::optional<waiting_edit> edit_table::take(std::uint64_t intent) {
  auto taken = waiting_.extract(intent);
  if (!taken)
    return std::nullopt;
  // The next gate of this connection must not apply it again.
  if (const auto& tenure = core_.context.outside.tenure)
    std::erase_if(tenure->edits, [intent](const inherited_edit& each) { return each.intent == intent; });
  return std::move(taken.mapped().edit);
}

void edit_table::refuse(std::uint64_t intent, const order_outcome& why) {
  if (auto edit = take(intent))
    edit->answer(why);
}

void edit_table::refuse_fenced() {
  if (!std::exchange(has_holders_, false))
    return;
  for (auto next = waiting_.begin(); next != waiting_.end();) {
    const auto& [intent, waiting] = *next++;
    if (const auto fenced = check_fence(core_, waiting.edit.holder))
      refuse(intent, *fenced);
    else
      has_holders_ = has_holders_ || waiting.edit.holder != 0;
  }
}

std::vector<std::uint64_t> edit_table::due_by(base::time_point until) const {
  std::vector<std::uint64_t> due;
  for (const auto& [intent, each] : waiting_)
    if (each.edit.until <= until && !each.edit.promises.empty())
      due.push_back(intent);
  return due;
}

base::time_point edit_table::next_deadline() const {
  auto first = base::time_point::max();
  for (const auto& [intent, each] : waiting_)
    first = std::min(first, each.edit.until);
  return first;
}

} // namespace cafnode::session::gate
