#include "actors/pool/state/hedge_book.hpp"

#include "actors/orders/number_rules.hpp"
#include "actors/pool/state/claim_editor.hpp"
#include "actors/pool/state/hedge_amount.hpp"
#include "conf/hedge_size.hpp"
#include "runtime/base/points.hpp"
#include "runtime/observe/generated/event_fields.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::pool {

namespace {

using rule_list = std::vector<conf::hedge_rule>;

/// Whether both rules hedge the same instrument in the same target, so that what one owes can pass to the other.
bool has_same_ends(const conf::hedge_rule& one, const conf::hedge_rule& other) {
  return one.instrument == other.instrument && one.to_pool == other.to_pool && one.to_instrument == other.to_instrument;
}

hedge_row* active_row(hedge_tables& tables, std::string_view pool, std::string_view instrument) {
  const auto found = std::ranges::find_if(tables.rows, [&](const hedge_row& each) {
    return !each.is_retired && each.pool == pool && each.rule.instrument == instrument;
  });
  return found != tables.rows.end() ? &*found : nullptr;
}

/// What the fills behind the balance of `row` come to by another size. None: that needs a price, and there is none.
std::optional<base::numeric> resized(const pool_tables& tables, const hedge_row& row, const conf::hedge_size& size) {
  const auto* pool = row_of(tables.pools, row.pool);
  const auto* latest = pool != nullptr ? row_of(pool->last_prices, row.rule.instrument) : nullptr;
  const auto& old = row.rule.size;
  constexpr auto one = base::numeric::whole(1);
  constexpr auto nearest = base::rounding::nearest;
  auto amount = multiply_divide(multiply_divide(row.owed, old.per, old.times, nearest), size.times, size.per, nearest);
  if (old.price != size.price) {
    if (latest == nullptr || *latest <= base::numeric{})
      return std::nullopt;
    const auto if_used = [&](const conf::hedge_size& by, conf::price_use use) {
      return by.price == use ? *latest : one;
    };
    amount = multiply_divide(amount, if_used(old, conf::price_use::per), if_used(old, conf::price_use::times), nearest);
    amount =
        multiply_divide(amount, if_used(size, conf::price_use::times), if_used(size, conf::price_use::per), nearest);
  }
  return amount.magnitude() < orders::order_amount_max ? std::optional{amount.rounded(base::decimal::places)}
                                                       : std::nullopt;
}

/// `next` is null, or the rule that has replaced it. A size is often changed because it was wrong, and then so is the
/// balance.
std::string given_up_words(const pool_tables& tables, const hedge_row& row, const hedge_row* next) {
  const auto old_size = conf::write_hedge_size(row.rule.size);
  const auto amount =
      next != nullptr && has_same_ends(next->rule, row.rule) ? resized(tables, row, next->rule.size) : std::nullopt;
  if (!amount || amount->is_zero())
    return fmt::format("the rule for {} was changed or removed. If its size `{}` was right, it is left to you to {}",
                       row.rule.instrument, old_size, hedge_words(row.rule, row.owed));
  return fmt::format(
      "the size for {} was changed. By the new size `{}`{}, it is left to you to {}. By the old size `{}`, "
      "it would have been to {}",
      row.rule.instrument, conf::write_hedge_size(next->rule.size),
      next->rule.size.price != row.rule.size.price ? " and the latest fill's price" : "",
      hedge_words(row.rule, *amount), old_size, hedge_words(row.rule, row.owed));
}

} // namespace

base::numeric filled_in_all(const orders::intent& order) {
  base::numeric sum;
  for (const auto& each : order.attempts)
    sum = sum + std::max(each.report.filled, each.traded);
  return std::max(sum, order.filled);
}

std::string why_unfilled(const orders::intent& order) {
  const auto& last = order.latest();
  for (const auto* each : {&last.refusal, &order.note, &last.report.cancel_reason})
    if (!each->empty())
      return *each;
  return last.is_known() ? "it has ended unfilled" : "it has not reached the exchange";
}

std::vector<conf::hedge_rule> hedge_rules_offered(const hedge_tables& tables, std::string_view node,
                                                  std::string_view pool) {
  for (const auto& each : tables.offers)
    if (each.node == node && each.pool == pool)
      return each.rules;
  return {};
}

std::vector<conf::hedge_rule> hedge_rules_of(const hedge_tables& tables, std::string_view pool) {
  rule_list rules;
  for (const auto& each : tables.rows)
    if (!each.is_retired && each.pool == pool)
      rules.push_back(each.rule);
  std::ranges::sort(rules, {}, &conf::hedge_rule::instrument);
  return rules;
}

std::string hedge_words(const conf::hedge_rule& rule, base::numeric amount) {
  return fmt::format("{} {} {} in {}", amount > base::numeric{} ? "buy" : "sell", std::max(amount, -amount).to_string(),
                     rule.to_instrument, rule.to_pool);
}

void hedge_book::tell(std::string_view kind, const hedge_row& row, std::string cause, std::optional<std::string> id) {
  event_fields::cover_held fields{.id = std::move(id), .instrument = row.rule.instrument, .to_pool = row.rule.to_pool};
  events_.push_back({0, {}, std::string{kind}, row.pool, std::move(cause), {}, std::move(fields)});
}

void hedge_book::take(const std::string& sender, const hedge_command::any& what) {
  auto& hedges = tables_.hedges;
  hedges.is_used = true;
  std::visit(
      [&](const auto& one) {
        if constexpr (std::is_same_v<decltype(one), const hedge_command::offer&>)
          offer(sender, one);
        else if (const auto row = std::ranges::find(hedges.rows, one.row, &hedge_row::number); row != hedges.rows.end())
          step(*row, one);
      },
      what);
}

bool hedge_book::count_fill(const std::string& pool, const orders::told_fill& fill, base::numeric change) {
  auto* row = active_row(tables_.hedges, pool, fill.instrument);
  if (row == nullptr)
    return false;
  const auto sum =
      add_converted({row->owed, row->dust}, row->rule.size, -change, fill.what.price, orders::order_amount_max);
  if (!sum) {
    tell(happened::cover_failed, *row,
         fmt::format("a fill of {} {} at {} has no size in {}: hedge it by hand", fill.what.amount.to_string(),
                     fill.instrument, fill.what.price.to_string(), row->rule.to_instrument));
    return true;
  }
  row->owed = sum->rounded;
  row->dust = sum->dust;
  ++row->fills;
  return true;
}

void hedge_book::count_hedge_fee(const std::string& pool, const orders::told_fill& fill) {
  if (!fill.what.is_fee_in_base)
    return;
  for (auto& row : tables_.hedges.rows)
    if (row.rule.to_pool == pool && std::ranges::count(row.open, fill.id, &hedge_order::id) != 0) {
      row.hedged = row.hedged - fill.what.fee;
      row.owed += fill.what.fee;
    }
}

void hedge_book::step(hedge_row& row, const hedge_command::cut& what) {
  constexpr base::numeric zero;
  const bool is_owed = what.amount > zero ? what.amount <= row.owed : what.amount < zero && what.amount >= row.owed;
  if (!is_owed || row.open.size() >= open_max)
    return;
  row.owed = CAFNODE_MUTANT(hedge_remainder_lost) ? zero : row.owed - what.amount;
  row.open.push_back({++tables_.last_cover, what.amount});
  ++row.orders;
  tell(happened::cover_held, row,
       fmt::format("{} for fills of {}", hedge_words(row.rule, what.amount), row.rule.instrument),
       row.open.back().id());
}

/// False: a ledger has the order.
bool hedge_book::bar(const hedge_row& row, const hedge_order& order) {
  const auto is_unsettled = [this](const std::string& pool, const std::string& id) {
    const auto one = state_.order(pool, id);
    return one && !orders::is_settled(*one);
  };
  return claim_editor{tables_, is_unsettled}.claim(row.rule.to_pool, order.id(), {});
}

void hedge_book::step(hedge_row& row, const hedge_command::withdraw& what) {
  const auto order = std::ranges::find(row.open, what.order, &hedge_order::number);
  if (order != row.open.end() && bar(row, *order))
    end_order(row, *order, {}, what.why);
}

void hedge_book::step(hedge_row& row, const hedge_command::alarm& what) {
  if (std::exchange(row.alarm, what.why.substr(0, text_max)).empty() && !what.why.empty())
    tell(happened::cover_failed, row,
         fmt::format("the hedge of {} waits{}: {}", row.rule.instrument,
                     row.owed.is_zero() ? "" : " to " + hedge_words(row.rule, row.owed), row.alarm));
}

void hedge_book::step(hedge_row& row, const hedge_command::close& what) {
  if (!row.is_retired || !row.open.empty() || row.owed != what.owed)
    return;
  auto* next = active_row(tables_.hedges, row.pool, row.rule.instrument);
  if (what.why.empty() && next != nullptr && has_same_ends(next->rule, row.rule))
    next->owed += row.owed;
  else if (!row.owed.is_zero())
    tell(what.why.empty() ? happened::cover_ended : happened::cover_failed, row,
         fmt::format("{}: {}", given_up_words(tables_, row, next),
                     what.why.empty() ? "that is too little for an order" : what.why.substr(0, text_max)));
  std::erase_if(tables_.hedges.rows, [&what](const hedge_row& each) { return each.number == what.row; });
}

void hedge_book::end_order(hedge_row& row, hedge_order order, base::numeric filled, const std::string& why) {
  std::erase_if(row.open, [&order](const hedge_order& each) { return each.number == order.number; });
  const auto done = order.amount > base::numeric{} ? filled : -filled;
  const auto rest = order.amount - done;
  row.hedged += done;
  if (!CAFNODE_MUTANT(hedge_unfilled_lost))
    row.owed += rest;
  row.failures = filled.is_zero() ? row.failures + 1 : 0;
  row.failure = filled.is_zero() ? why.substr(0, text_max) : "";
  tell(happened::cover_ended, row,
       rest.is_zero() ? ""
                      : fmt::format("it is owed again to {}: {}", hedge_words(row.rule, rest), why.substr(0, text_max)),
       order.id());
}

void hedge_book::end_settled(hedge_row& row) {
  for (const auto open = row.open; const auto& each : open) {
    const auto* claim = tables_.claim_of(row.rule.to_pool, each.id());
    if (claim == nullptr)
      continue;
    const auto known = state_.order(row.rule.to_pool, each.id());
    if (!known)
      end_order(row, each, claim->filled, "it was cancelled");
    else if (orders::is_settled(*known) || (orders::is_in_doubt(*known) && CAFNODE_MUTANT(hedge_doubt_owed_again)))
      end_order(row, each, filled_in_all(*known), why_unfilled(*known));
  }
}

void hedge_book::finish(const batch& applied) {
  if (!tables_.hedges.is_used)
    return;
  for (auto& row : tables_.hedges.rows)
    end_settled(row);
  if (std::ranges::all_of(applied.commands,
                          [](const auto& each) { return std::holds_alternative<command::record>(each); }))
    return;
  std::erase_if(tables_.hedges.offers, [this](const auto& each) { return !tables_.nodes.contains(each.node); });
  for (const auto& [name, pool] : tables_.pools)
    follow_votes(name);
}

void hedge_book::give_up() {
  for (auto& row : tables_.hedges.rows) {
    for (const auto& each : std::exchange(row.open, {})) {
      static_cast<void>(bar(row, each));
      row.owed += each.amount;
    }
    if (const auto owed = std::exchange(row.owed, {}); !owed.is_zero())
      tell(happened::cover_failed, row,
           fmt::format("the log has lost entries, and does not know whether it still has to {}: compare the positions",
                       hedge_words(row.rule, owed)));
    row.dust = 0;
  }
}

void hedge_book::offer(const std::string& sender, const hedge_command::offer& what) {
  auto& offers = tables_.hedges.offers;
  std::erase_if(offers, [&sender](const offered_hedges& each) { return each.node == sender; });
  for (const auto& each : what.pools)
    offers.push_back({sender, each.pool, each.rules});
}

/// As with the pool's other settings: the rules of most nodes that have the pool count, and a tie changes nothing.
/// A pool that no node has keeps its rules while its orders can trade.
void hedge_book::follow_votes(const std::string& pool) {
  std::vector<rule_list> votes;
  for (const auto& [name, node] : tables_.nodes)
    if (node.offer(pool) != nullptr)
      votes.push_back(hedge_rules_offered(tables_.hedges, name, pool));
  if (votes.empty() && state_.live_orders(pool) == 0)
    votes.emplace_back();
  const auto before = hedge_rules_of(tables_.hedges, pool);
  const auto* best = &before;
  for (const auto& each : votes)
    if (each != *best && std::ranges::count(votes, each) > std::ranges::count(votes, *best))
      best = &each;
  if (best != &before)
    use_rules(pool, *best);
}

/// A rule whose `size` has changed starts a new balance, so that what a wrong size has added up is not owed for ever.
void hedge_book::use_rules(const std::string& pool, const std::vector<conf::hedge_rule>& rules) {
  auto& hedges = tables_.hedges;
  for (auto& row : hedges.rows)
    row.is_retired = row.is_retired || row.pool == pool;
  for (const auto& rule : rules) {
    auto row = std::ranges::find_if(hedges.rows, [&](const hedge_row& each) {
      return each.pool == pool && has_same_ends(each.rule, rule) && each.rule.size == rule.size;
    });
    if (row == hedges.rows.end())
      row = hedges.rows.insert(row, {++hedges.last_row, pool, rule});
    row->rule = rule;
    row->is_retired = false;
  }
}

} // namespace cafnode::pool
