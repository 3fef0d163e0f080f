#include "trading/pools/hedge_placer.hpp"

#include "actors/pool/state/hedge_book.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

void hedge_placer::announce() {
  if (!at_.picture.has_caught_up || announcement_ > at_.out.committed())
    return;
  std::vector<offered_hedges> own;
  for (const auto& each : at_.offers)
    if (const auto& rules = each.each.entry->pool.hedges; !rules.empty())
      own.push_back({at_.inputs.node, each.spec.name, rules});
  std::vector<offered_hedges> logged;
  std::ranges::copy_if(at_.tables().hedges.offers, std::back_inserter(logged),
                       [this](const offered_hedges& each) { return each.node == at_.inputs.node; });
  if (own != logged)
    announcement_ = at_.out.push(command::hedge{hedge_command::offer{std::move(own)}});
}

void hedge_placer::settle() {
  const auto has_work = [this](const hedge_row& row) {
    const auto* so_far = row_of(*rules_, row.number);
    return so_far == nullptr || !row.open.empty() || row.owed != so_far->followed_owed;
  };
  if (std::ranges::any_of(at_.tables().hedges.rows, has_work))
    review();
}

void hedge_placer::review() {
  const auto& rows = at_.tables().hedges.rows;
  std::erase_if(*rules_,
                [&rows](const auto& each) { return std::ranges::count(rows, each.first, &hedge_row::number) == 0; });
  if (!at_.picture.has_caught_up)
    return;
  by_name<bool> turns;
  for (const auto& row : rows) {
    auto& so_far = (*rules_)[row.number];
    so_far.followed_owed = row.owed;
    note_times(row, so_far);
    prepare(row, so_far);
    const auto [turn, is_new] = turns.try_emplace(row.rule.to_pool);
    if (is_new)
      turn->second = has_hedge_turn(at_, row.rule.to_pool);
    if (turn->second)
      step(row, so_far);
    else
      so_far.stuck_since.reset();
  }
}

/// On every node. Any may get the turn, and should have the mark price by then. One that has the list of the rule's own
/// exchange tells the log what the others may lack.
void hedge_placer::prepare(const hedge_row& row, rule_progress& so_far) {
  if (at_.now() < so_far.next_preparation)
    return;
  so_far.next_preparation = at_.now() + 4 * pool_tick;
  const auto read = read_market(at_, row.pool, row.rule.to_pool, row.rule.to_instrument, row.rule.instrument);
  const auto* listed = read.from && !row.source ? read.from->find(row.rule.instrument) : nullptr;
  if (listed != nullptr && so_far.command <= at_.out.committed() && at_.has_lease())
    so_far.command = at_.out.push(
        command::hedge{hedge_command::describe{row.number, {listed->kind, listed->is_inverse, listed->unit_size}}});
}

/// On every node, so that a change of turn neither skips a pause nor prolongs a wait.
void hedge_placer::note_times(const hedge_row& row, rule_progress& so_far) const {
  constexpr std::uint32_t doublings_max = 10;
  const auto now = at_.now();
  if (std::exchange(so_far.failures, row.failures) != row.failures)
    so_far.not_before = row.failures == 0
                            ? now
                            : now + std::min<base::duration>(
                                        pause_first * (1U << std::min(row.failures - 1, doublings_max)), pause_max);
  so_far.retired_since = row.is_retired ? std::optional{so_far.retired_since.value_or(now)} : std::nullopt;
  std::erase_if(so_far.orders, [&row](const auto& each) {
    return std::ranges::count(row.open, each.first, &hedge_order::number) == 0;
  });
  for (const auto& each : row.open)
    so_far.orders.try_emplace(each.number, order_progress{now});
}

void hedge_placer::step(const hedge_row& row, rule_progress& so_far) {
  for (const auto& each : row.open)
    place(row, each, so_far);
  if (so_far.command > at_.out.committed() ||
      (row.open.empty() && row.owed == so_far.seen_owed && at_.now() < so_far.next_look))
    return;
  so_far.seen_owed = row.owed;
  so_far.next_look = at_.now() + pool_tick;
  auto read = read_market(at_, row.pool, row.rule.to_pool, row.rule.to_instrument, row.rule.instrument);
  auto& market = read.market;
  for (const auto& each : row.open) // no ledger counts these yet
    if (at_.tables().claim_of(row.rule.to_pool, each.id()) == nullptr)
      (each.amount > base::numeric{} ? market.held.buying : market.held.selling) += each.amount.magnitude();
  const auto plan = plan_hedge(at_.tables(), row, market);
  const auto why = why_stuck(row, so_far, plan);
  const bool is_over = so_far.retired_since && at_.now() - *so_far.retired_since >= retired_for;
  const bool is_done = plan.amount.is_zero() && plan.waits_for.empty();
  const auto room = row.failures == 0 ? hedge_book::open_max : 1;
  if (row.is_retired && row.open.empty() && (is_done || (is_over && !why.empty())))
    so_far.command = at_.out.push(command::hedge{hedge_command::close{row.number, row.owed, why}});
  else if (!plan.amount.is_zero() && row.open.size() < room && at_.now() >= so_far.not_before)
    so_far.command = at_.out.push(command::hedge{hedge_command::cut{row.number, plan.amount}});
  else
    watch(row, so_far, why.empty() && !row.is_retired ? flaw_of(row.rule, market) : why);
}

/// Once a ledger has the order, its connection sees it through, on whichever node.
void hedge_placer::place(const hedge_row& row, const hedge_order& order, rule_progress& so_far) {
  constexpr std::chrono::seconds patience{5};
  const auto& rule = row.rule;
  auto& progress = so_far.orders.at(order.number);
  if (progress.is_asked || at_.now() < progress.not_before ||
      at_.tables().claim_of(rule.to_pool, order.id()) != nullptr)
    return;
  progress.not_before = at_.now() + pause_first;
  const auto* own = open_connection(at_.tables(), rule.to_pool, at_.inputs.node);
  if (progress.failure || own == nullptr) {
    if (so_far.command <= at_.out.committed())
      so_far.command = at_.out.push(command::hedge{hedge_command::withdraw{
          row.number, order.number,
          progress.failure.value_or(fmt::format("no connection of {} is live", rule.to_pool))}});
    return;
  }
  const auto read = read_market(at_, row.pool, rule.to_pool, rule.to_instrument, rule.instrument);
  auto wanted = hedge_request(order.id(),
                              within_collar(at_.tables(), rule.to_pool, hedge_terms(rule, order.amount), read.market));
  progress.is_asked = true;
  router_.ask_own({rule.to_pool, std::move(wanted), at_.now() + patience}, own->first,
                  [rules = rules_, of = row.number, number = order.number](const order_outcome& answer) {
                    auto* still = row_of(*rules, of);
                    if (auto* asked = still != nullptr ? row_of(still->orders, number) : nullptr) {
                      asked->is_asked = false;
                      asked->failure = answer.text; // counts only if no ledger has the order
                    }
                  });
}

/// Empty: it is not, or owes too little for an order.
std::string hedge_placer::why_stuck(const hedge_row& row, const rule_progress& so_far, const hedge_plan& plan) const {
  if (!plan.waits_for.empty())
    return plan.waits_for;
  for (const auto& each : row.open)
    if (at_.now() - so_far.orders.at(each.number).since >= open_alarm_after)
      return fmt::format("the order {} to {} has no outcome yet", each.id(), hedge_words(row.rule, each.amount));
  const bool is_due = !plan.amount.is_zero() || !row.open.empty();
  return is_due && row.failures != 0 ? "its orders do not fill: " + row.failure : "";
}

/// An alarm keeps its first reason: a refusal may have other words each time.
void hedge_placer::watch(const hedge_row& row, rule_progress& so_far, const std::string& why) {
  so_far.stuck_since = why.empty() ? std::nullopt : std::optional{so_far.stuck_since.value_or(at_.now())};
  const bool is_stuck = so_far.stuck_since && at_.now() - *so_far.stuck_since >= alarm_after;
  if (row.alarm.empty() ? is_stuck : why.empty())
    so_far.command = at_.out.push(command::hedge{hedge_command::alarm{row.number, why}});
}

} // namespace cafnode::pool
