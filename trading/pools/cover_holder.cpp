#include "trading/pools/cover_holder.hpp"

#include "actors/pool/state/hedge_book.hpp"
#include "trading/pools/hedge_placer.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

namespace {

base::duration cover_pause(unsigned failures) {
  constexpr unsigned failures_max = 100; // the square must not overflow
  const auto count = std::min(failures, failures_max);
  return std::min<base::duration>(2 * pool_tick * count * count, hedge_placer::pause_max);
}

/// Whether the pool's settings would still owe this cover.
bool is_still_configured(const pool_tables& tables, const cover_row& cover) {
  const auto& spec = tables.pools.at(cover.pool).spec;
  const auto kind = cover.until_proven.empty() ? conf::pool_cover::each_fill : conf::pool_cover::on_loss;
  return spec.count != 0 && spec.rules.cover == kind &&
         (cover.terms.reduce_only || cover.terms.instrument == spec.rules.cover_instrument);
}

std::string left_to_a_person(const cover_row& cover, base::numeric filled, const std::string& why) {
  return fmt::format("{} of {} {} are covered, see to the rest: {}", filled.to_string(), cover.terms.amount.to_string(),
                     cover.terms.instrument, why);
}

} // namespace

void cover_holder::settle() {
  const auto& covers = at_.tables().covers;
  std::erase_if(*courses_, [&covers](const auto& each) { return !covers.contains(each.first); });
  keep_marks_wanted();
  by_name<std::size_t> room;
  for (const auto& [number, cover] : covers) {
    const auto [left, is_new] = room.try_emplace(cover.pool);
    if (is_new && has_hedge_turn(at_, cover.pool))
      left->second = at_once;
    if (left->second == 0)
      continue;
    --left->second;
    if (auto& so_far = (*courses_)[number];
        !so_far.is_asked && so_far.command <= at_.out.committed() && at_.now() >= so_far.not_before)
      step(number, cover, so_far);
  }
}

/// Any node may get the turn, and should have the mark price by the next fill.
void cover_holder::keep_marks_wanted() {
  if (at_.now() < next_marks_)
    return;
  next_marks_ = at_.now() + 4 * pool_tick;
  for (const auto& [name, pool] : at_.tables().pools)
    if (const auto& rules = pool.spec.rules;
        pool.spec.count != 0 && rules.cover == conf::pool_cover::each_fill && !rules.cover_instrument.empty())
      static_cast<void>(read_market(at_, name, name, rules.cover_instrument));
}

/// Whether by the pool's own fills there is a position that this would have reduced, and no later cover for it.
bool cover_holder::leaves_exposed(const cover_row& cover) const {
  const auto& terms = cover.terms;
  const auto size = at_.picture.state.position_of(cover.pool, terms.instrument);
  const auto& all = at_.tables().covers;
  const auto last = std::find_if(all.rbegin(), all.rend(), [&](const auto& each) {
    return each.second.pool == cover.pool && each.second.terms.instrument == terms.instrument;
  });
  return &last->second == &cover && (terms.side == venues::side::sell ? size : -size) > base::numeric{};
}

void cover_holder::step(std::uint64_t number, const cover_row& cover, course& so_far) {
  const auto id = cover_id(number, cover);
  const auto known = at_.picture.state.order(cover.pool, id);
  if (known && orders::is_settled(*known))
    return on_settled(number, cover, *known, so_far);
  if (const auto* claim = known ? nullptr : at_.tables().claim_of(cover.pool, id)) { // barred, or over long ago
    so_far.failure = "it was cancelled";
    return try_again(number, cover, claim->filled, so_far);
  }
  if (!cover.is_wanted && (!known || known->is_wanted))
    ask(number, cover, session::cancel_order{id});
  else if (!known)
    place(number, cover, so_far);
}

void cover_holder::place(std::uint64_t number, const cover_row& cover, course& so_far) {
  const auto end_unplaced = [&](std::string failure) {
    so_far.command = at_.out.push(command::cover_ended{
        .number = number, .attempt = cover.attempt, .failure = std::move(failure), .is_unplaced = true});
  };
  if (!cover.alarm.empty() && !is_still_configured(at_.tables(), cover))
    return end_unplaced(left_to_a_person(cover, {}, "`pool.cover` was changed while it waited: " + cover.alarm));
  const auto read = read_market(at_, cover.pool, cover.pool, cover.terms.instrument);
  const auto plan = plan_cover(at_.tables(), cover, read.market);
  if (!plan.waits_for.empty())
    return wait(number, cover, plan.waits_for, so_far);
  if (plan.amount.is_zero())
    return end_unplaced({});
  if (so_far.failures != 0)
    wait(number, cover, so_far.failure, so_far);
  auto terms = cover.terms;
  terms.amount = plan.amount;
  ask(number, cover,
      hedge_request(cover_id(number, cover), within_collar(at_.tables(), cover.pool, std::move(terms), read.market)));
}

void cover_holder::on_settled(std::uint64_t number, const cover_row& cover, const orders::intent& order,
                              course& so_far) {
  const auto& last = order.latest();
  const auto filled = filled_in_all(order);
  const auto end = [&](bool is_missed) {
    so_far.command = at_.out.push(command::cover_ended{
        number, cover.attempt, false, is_missed ? left_to_a_person(cover, filled, why_unfilled(order)) : ""});
  };
  if (!cover.is_wanted || filled >= order.amount || !cover.terms.reduce_only) {
    so_far.failure = why_unfilled(order);
    return try_again(number, cover, filled, so_far);
  }
  // The exchange cuts what is reduce-only down to the position, or refuses it where there is none: also where the
  // pool has one, as in a spot market or beside another pool's opposite. No later attempt would fare better.
  if (last.report.state == venues::order_state::filled)
    return end(false);
  const auto read = read_market(at_, cover.pool, cover.pool, cover.terms.instrument);
  const auto* listed = read.to ? read.to->find(cover.terms.instrument) : nullptr;
  if (last.refusal.find("reduce_only") != std::string::npos ||
      last.report.cause() == venues::cancel_cause::reduce_only) {
    const bool is_exposed = leaves_exposed(cover);
    so_far.exposed_since = so_far.exposed_since.value_or(at_.now());
    if (!is_exposed || at_.now() - *so_far.exposed_since >= node_lease) // else its closing fill may be on its way
      end(is_exposed);
    return;
  }
  const bool was_taken_away = !cover.until_proven.empty() && last.is_known(); // it rested: a person or a halt did that
  if (was_taken_away || (listed != nullptr && listed->kind == "spot" && !last.refusal.empty()))
    return end(true);
  so_far.failure = why_unfilled(order);
  try_again(number, cover, filled, so_far);
}

/// Ends the attempt, and the cover if nothing of it is wanted any more.
void cover_holder::try_again(std::uint64_t number, const cover_row& cover, base::numeric filled, course& so_far) {
  const bool is_missing = cover.is_wanted && filled < cover.terms.amount;
  so_far.failures = filled.is_zero() ? so_far.failures + 1 : 0;
  so_far.not_before = at_.now() + cover_pause(so_far.failures);
  if (!filled.is_zero())
    so_far.stuck_since.reset();
  so_far.command =
      at_.out.push(command::cover_ended{number, cover.attempt, is_missing, {}, is_missing ? filled : base::numeric{}});
}

/// Raises the alarm once, when the cover has been stuck for long enough.
void cover_holder::wait(std::uint64_t number, const cover_row& cover, const std::string& why, course& so_far) {
  so_far.not_before = at_.now() + pool_tick;
  so_far.stuck_since = so_far.stuck_since.value_or(at_.now());
  if (!cover.alarm.empty() || at_.now() - *so_far.stuck_since < hedge_placer::alarm_after)
    return;
  so_far.command = at_.out.push(
      command::cover_ended{.number = number, .attempt = cover.attempt, .failure = why, .only_waits = true});
}

void cover_holder::ask(std::uint64_t number, const cover_row& cover, order_wish wish) {
  auto& so_far = courses_->at(number);
  so_far.is_asked = true;
  so_far.not_before = at_.now() + std::max<base::duration>(5 * pool_tick, cover_pause(so_far.failures));
  std::string own;
  for (const auto& [name, row] : at_.tables().connections)
    own = row.pool == cover.pool && row.node == at_.inputs.node && row.takes_orders() && so_far.failures == 0 ? name
                                                                                                              : own;
  router_.ask_own({cover.pool, std::move(wish), at_.now() + std::chrono::seconds{5}}, std::move(own),
                  [courses = courses_, number](const order_outcome& answer) {
                    if (auto* still = row_of(*courses, number)) {
                      still->is_asked = false;
                      if (answer.end == request_end::answered && answer.outcome == session::outcome::refused) {
                        ++still->failures;
                        still->failure = answer.text;
                      }
                    }
                  });
}

} // namespace cafnode::pool
