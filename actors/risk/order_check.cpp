#include "actors/risk/order_check.hpp"

#include "actors/orders/ledger.hpp"
#include "actors/orders/number_rules.hpp"
#include "actors/orders/order_records.hpp"
#include "actors/risk/holder_fence.hpp"
#include "actors/venues/combination_name.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace cafnode::risk {

namespace {

using base::numeric;
using venues::refusal_reason;

/// "key maker" of "key:maker".
std::string scope_words(std::string scope) {
  std::ranges::replace(scope, ':', ' ');
  return scope == all_scope ? "all trading" : scope;
}

std::array<std::string, 2> scopes_of(std::string_view pool, const orders::order_origin& origin) {
  return {origin.key.empty() ? std::string{} : key_scope(origin.key), pool_scope(pool)};
}

bool passes_all_rules(const checked_request& request) {
  return is_exempt(request.terms, request.kind) || request.only_resizes;
}

bool is_free_stop(const checked_request& request) {
  return request.terms.is_protective && request.terms.reduce_only;
}

bool is_unchecked(const checked_request& request) {
  return passes_all_rules(request) || (request.is_hedge && CAFNODE_MUTANT(hedge_unlimited)) ||
         (request.kind == request_kind::edit && CAFNODE_MUTANT(edit_unchecked)) ||
         (request.kind == request_kind::restore && CAFNODE_MUTANT(restore_unchecked));
}

bool is_reducing(const checked_request& request) {
  return ((request.evidence && request.evidence->is_reducing) || (request.is_hedge && request.terms.reduce_only)) &&
         !CAFNODE_MUTANT(reducing_limited);
}

/// A gate gives no evidence while it knows of no limit.
bool lacks_instrument(const checked_request& request) {
  return (!request.evidence || request.evidence->lacks_instrument) && !CAFNODE_MUTANT(contract_size_guessed);
}

/// A scope's name in its two parts, which finds it in a table without being put together.
struct scope_parts {
  std::string_view prefix;
  std::string_view name;

  [[nodiscard]] int compare(std::string_view whole) const noexcept {
    const auto start = prefix.compare(whole.substr(0, prefix.size()));
    return start != 0 ? start : name.compare(whole.substr(prefix.size()));
  }

  friend bool operator<(const scope_parts& left, const std::string& right) noexcept { return left.compare(right) < 0; }

  friend bool operator<(const std::string& left, const scope_parts& right) noexcept { return right.compare(left) > 0; }
};

/// The first refusal that `check(scope, limits)` gives.
template<class Check>
verdict for_limits(const rule_book& rules, const checked_request& request, Check check) {
  if (rules.limits().empty() || is_unchecked(request))
    return std::nullopt;
  const auto first_refusal = [&check](const std::array<applied_limits, 2>& scopes) -> verdict {
    for (const auto& each : scopes)
      if (each.scope != nullptr)
        if (auto refused = check(*each.scope, each))
          return refused;
    return std::nullopt;
  };
  const auto& resolved = request.resolved;
  return resolved && resolved->rules.get() == &rules ? first_refusal(resolved->scopes)
                                                     : first_refusal(limits_of(rules, request));
}

verdict check_origin(const rule_book& rules, std::string_view pool, const orders::order_origin& origin,
                     bool needs_lease) {
  if (origin.key.empty() || origin.is_by_operator)
    return std::nullopt;
  const auto* key = rules.find_key(origin.key);
  if (key == nullptr)
    return risk_refusal{refusal_reason::not_permitted, fmt::format("the key {} is revoked", origin.key)};
  if (!key->may_trade || (!key->pools.empty() && std::ranges::count(key->pools, pool) == 0))
    return risk_refusal{refusal_reason::not_permitted, fmt::format("the key {} may not trade in {}", origin.key, pool)};
  if (needs_lease && (origin.lease == 0 ? key->lease_ms != 0 : !rules.leases().contains(origin.lease)))
    return risk_refusal{refusal_reason::lease_ended, "the strategy's lease has ended"};
  return std::nullopt;
}

verdict check_halts(const rule_book& rules, std::string_view pool, const orders::order_origin& origin,
                    bool is_reduce_only, bool is_resting) {
  if (rules.halts().empty() || (!is_resting && CAFNODE_MUTANT(halt_ignored)))
    return std::nullopt;
  const auto own = scopes_of(pool, origin);
  for (const std::string_view scope : {all_scope, std::string_view{own[1]}, std::string_view{own[0]}}) {
    const auto found = rules.halts().find(scope);
    if (found == rules.halts().end() || (is_resting && found->second.keeps_orders))
      continue;
    const auto& halt = found->second;
    if (halt.mode == halt_mode::halted || !is_reduce_only)
      return risk_refusal{refusal_reason::halted, fmt::format("{} is {}{}", scope_words(found->first),
                                                              halt.mode == halt_mode::halted ? "halted" : "reduce-only",
                                                              halt.reason.empty() ? "" : " (" + halt.reason + ")")};
  }
  return std::nullopt;
}

verdict check_certainty(const rule_book& rules, std::string_view pool, const orders::order_origin& origin,
                        const orders::order_terms& terms) {
  const auto* row = terms.reduce_only ? nullptr : restriction(rules, origin.key, pool, terms.instrument);
  if (row == nullptr || CAFNODE_MUTANT(liquidation_ignored))
    return std::nullopt;
  return risk_refusal{
      refusal_reason::halted,
      fmt::format("{} is reduce-only for {}: after a {} its position is uncertain, until an operator "
                  "runs `cafctl position set`",
                  position_name(row->instrument, pool), scope_words(row->scope),
                  row->unknown_word.empty() ? std::string{to_string(row->cause)} : "`" + row->unknown_word + "`")};
}

bool is_market(const checked_request& request) {
  return request.terms.kind == venues::order_kind::market;
}

/// A sell may trade above its limit, and a market order has none.
bool values_at_mark(const checked_request& request) {
  return !(request.evidence && request.evidence->is_inverse) &&
         (is_market(request) || request.terms.side == venues::side::sell);
}

bool wants_mark(const instrument_limits& limits, const checked_request& request) {
  return !request.terms.trigger &&
         ((limits.collar && !is_market(request)) || (limits.value && values_at_mark(request)));
}

/// The coins of many contracts can be beyond the range of a number although their value is not.
numeric value_at(numeric price, numeric amount, numeric unit_size) {
  const auto coins = orders::in_units(amount, unit_size);
  return coins == numeric::most() ? product(orders::in_units(price, unit_size), amount, base::rounding::away_from_zero)
                                  : product(price, coins, base::rounding::away_from_zero);
}

/// Whether the limit counts in another unit than the order does.
bool has_other_unit(const applied_limits& all, const measure& measure, const checked_request& request) {
  const auto* unit = all.units[measure.place];
  return unit != nullptr && request.evidence && !request.evidence->amount_currency.empty() && !unit->currency.empty() &&
         !can_measure(*unit, unit_of(*request.evidence, measure)) && !CAFNODE_MUTANT(limit_unit_ignored);
}

/// The limit in the order's own terms. None: there is none, or it cannot measure this order.
std::optional<numeric> measured(const applied_limits& all, const measure& measure, const checked_request& request) {
  const auto& number = all.limits.*measure.number;
  const auto* unit = all.units[measure.place];
  if (!number || unit == nullptr || !request.evidence)
    return number;
  if (has_other_unit(all, measure, request) || (request.evidence->lacks_instrument && unit->is_stated()))
    return std::nullopt;
  return measure.is_value() ? *number : as_amount(*number, unit, request.evidence->unit_size);
}

/// "100 USD".
std::string limit_text(const applied_limits& all, const measure& measure, numeric limit) {
  const auto* unit = all.units[measure.place];
  if (unit == nullptr || !unit->is_stated())
    return limit.to_string();
  const auto stated = (all.limits.*measure.number).value_or(limit);
  return fmt::format("{} {}{}", stated.to_string(), unit->currency,
                     stated == limit ? "" : fmt::format(" ({} contracts)", limit.to_string()));
}

verdict check_units(const std::string& scope, const applied_limits& all, const checked_request& request) {
  const auto& instrument = request.terms.instrument;
  for (const auto& measure : measures) {
    const auto* unit = all.units[measure.place];
    if (unit == nullptr || !request.evidence || is_reducing(request))
      continue;
    if (request.evidence->lacks_instrument && !measure.is_value())
      return risk_refusal{refusal_reason::no_instrument_data,
                          fmt::format("the {} limit of {} needs the unit of {}, and the node has not read it from the "
                                      "exchange's instrument list",
                                      measure.name, scope_words(scope), instrument)};
    if (has_other_unit(all, measure, request))
      return risk_refusal{measure.reason,
                          fmt::format("the {0} limit of {1} is in {2}, and {3} is in {4}; `cafctl limit set --{1} "
                                      "--instrument {3} --max-{0} NUMBER` gives it a limit of its own",
                                      measure.name, scope_words(scope), unit_text(*unit), instrument,
                                      unit_text(unit_of(*request.evidence, measure)))};
  }
  return std::nullopt;
}

/// A combination trades in its legs, where it would pass their limits unseen.
verdict check_legs(const rule_book& rules, const std::string& scope, const checked_request& request) {
  const auto& instrument = request.terms.instrument;
  if (!venues::is_combination_name(instrument))
    return std::nullopt;
  const auto& limits = rules.limits().at(scope).instruments;
  if (const auto* own = entry_of(limits, instrument);
      (own != nullptr && own->position) ||
      std::ranges::none_of(limits, [](const auto& named) { return named.second.position.has_value(); }))
    return std::nullopt;
  return risk_refusal{refusal_reason::limit_position,
                      fmt::format("the position limits of {0} cannot measure the legs of {1}; `cafctl limit set --{0} "
                                  "--instrument {1} --max-position NUMBER` gives it a limit of its own",
                                  scope_words(scope), instrument)};
}

verdict check_amount(const std::string& scope, const applied_limits& all, const checked_request& request) {
  const auto limit = measured(all, amount_measure, request);
  if (!limit || request.terms.amount <= *limit || is_free_stop(request))
    return std::nullopt;
  return risk_refusal{refusal_reason::limit_amount,
                      fmt::format("the amount is {}, and {} allows {}", request.terms.amount.to_string(),
                                  scope_words(scope), limit_text(all, amount_measure, *limit))};
}

verdict check_value(const std::string& scope, numeric limit, const checked_request& request, numeric mark) {
  const auto& terms = request.terms;
  const auto price = std::max(is_market(request) ? numeric{} : terms.price.magnitude(),
                              values_at_mark(request) ? mark.magnitude() : numeric{});
  const auto unit_size = request.evidence ? request.evidence->unit_size : numeric{};
  const auto value = request.evidence && request.evidence->is_inverse ? orders::in_units(terms.amount, unit_size)
                                                                      : value_at(price, terms.amount, unit_size);
  if (value <= limit || is_free_stop(request))
    return std::nullopt;
  return risk_refusal{
      refusal_reason::limit_value,
      fmt::format("the order is worth {}, and {} allows {}", value.to_string(), scope_words(scope), limit.to_string())};
}

verdict check_collar(const std::string& scope, numeric percent, const checked_request& request, numeric mark) {
  const auto& terms = request.terms;
  if (is_market(request) && !terms.reduce_only)
    return risk_refusal{
        refusal_reason::limit_collar,
        fmt::format("{} has a price collar, and a market order has no price: send an immediate-or-cancel limit order",
                    scope_words(scope))};
  const auto width = multiply_divide(mark.magnitude(), percent, numeric::whole(100), base::rounding::toward_zero);
  if (is_market(request) || (terms.price - mark).magnitude() <= width)
    return std::nullopt;
  return risk_refusal{refusal_reason::limit_collar,
                      fmt::format("the price {} is more than {} % from the {} price {}, the collar of {}",
                                  terms.price.to_string(), percent.to_string(), terms.trigger ? "trigger" : "mark",
                                  mark.to_string(), scope_words(scope))};
}

numeric reserved_of(const checked_request& request, const std::string& scope, reserve_kind kind) {
  if (!request.reserved || CAFNODE_MUTANT(reserve_not_counted))
    return {};
  return request.reserved({.scope = scope,
                           .instrument = kind == reserve_kind::requests ? std::string{} : request.terms.instrument,
                           .kind = kind,
                           .unit_size = request.evidence ? request.evidence->unit_size : numeric{}});
}

/// Null: the scope's loss limit sees this position, or there is no such limit.
const loss_gap* gap_at(const rule_book& rules, const loss_gaps& gaps, const std::string& scope,
                       const position_place& place) {
  const auto* gap = entry_of(gaps, scope);
  const auto* limits = entry_of(rules.limits(), scope);
  const bool is_limited = limits != nullptr && limits->loss;
  return gap != nullptr && is_limited && (gap->is_whole_scope || gap->positions.contains(place)) ? gap : nullptr;
}

numeric size_in(const std::map<position_place, numeric>& sizes, const position_place& place) {
  const auto* size = entry_of(sizes, place);
  return size != nullptr ? *size : numeric{};
}

/// Whether the order closes at least as much of `position` as it opens. `closing` sums the exits before it, and grows.
bool count_as_exit(const orders::intent& order, numeric position, numeric& closing) {
  const auto closable = order.asked.side == venues::side::sell ? position : -position;
  if (order.asked.trigger) // a stop and a take-profit may each have the whole position
    return closable > numeric{};
  const auto left = closable - closing;
  const bool is_exit = left + left >= orders::open_amount(order);
  closing += is_exit ? orders::open_amount(order) : numeric{};
  return is_exit;
}

risk_refusal gap_refusal(const std::string& scope, const loss_gap& gap, const std::string& instrument) {
  return {refusal_reason::stale_mark,
          fmt::format("{} is reduce-only{}, since its loss limit lacks {}; that ends when the node has it, or with "
                      "`cafctl limit set --max-loss off`",
                      scope_words(scope), gap.is_whole_scope ? "" : " in " + instrument, gap.lacks)};
}

checked_request changing(request_kind kind, std::string pool, const orders::intent& one) {
  checked_request request{
      kind, std::move(pool), one.origin, one.asked, {}, one.asked.purpose == orders::purpose::hedge};
  request.terms.amount = one.amount;
  request.terms.price = one.price;
  request.terms.trigger = one.trigger();
  request.has_partner = !one.partner.empty();
  return request;
}

} // namespace

std::array<applied_limits, 2> limits_of(const rule_book& rules, const checked_request& request) {
  const auto of = [&](scope_parts scope) -> applied_limits {
    const auto found = rules.limits().find(scope);
    if (found == rules.limits().end() || scope.name.empty())
      return {};
    const auto& [name, limits] = *found;
    return {&name, limits.of(request.terms.instrument), limits.rate, limits.units_of(request.terms.instrument)};
  };
  return {of({key_prefix, request.origin.key}), of({pool_prefix, request.pool})};
}

orders::command::risk_evidence evidence_of(const venues::instrument_rules* listed) {
  if (listed == nullptr || !listed->unusable.empty())
    return {.lacks_instrument = true};
  return {.is_inverse = listed->is_inverse, .unit_size = listed->unit_size};
}

std::optional<numeric> valid_mark(std::optional<numeric> mark, const venues::instrument_rules* listed) {
  return mark > numeric{} || (listed != nullptr && listed->is_spread) ? mark : std::nullopt;
}

checked_request placing(std::string pool, const orders::command::place& what) {
  checked_request request{
      request_kind::place, std::move(pool), what.origin, what.terms, {}, what.terms.purpose == orders::purpose::hedge,
      what.evidence};
  request.terms.amount = request.growth = what.cut_amount.value_or(what.terms.amount);
  request.has_partner = !what.partner.empty();
  request.holder = what.origin.holder;
  return request;
}

checked_request editing(std::string pool, const orders::intent& one, numeric amount, numeric price,
                        std::optional<numeric> trigger_price) {
  auto request = changing(request_kind::edit, std::move(pool), one);
  request.terms.amount = amount;
  request.terms.price = price;
  if (request.terms.trigger && trigger_price)
    request.terms.trigger->price = *trigger_price;
  request.only_resizes = one.asked.reduce_only && (amount < one.amount || one.asked.follows_position) &&
                         price == one.price && request.terms.trigger == one.trigger();
  request.growth = std::max(numeric{}, amount - one.filled - orders::open_amount(one));
  return request;
}

checked_request restoring(std::string pool, const orders::intent& one) {
  return changing(request_kind::restore, std::move(pool), one);
}

std::optional<checked_request> request_in(const std::string& pool, const orders::ledger& book,
                                          const orders::command::any& what) {
  if (const auto* placed = std::get_if<orders::command::place>(&what))
    return placing(pool, *placed);
  if (const auto* ahead = std::get_if<orders::command::place_ahead>(&what))
    return placing(pool, ahead->what);
  const auto* edit = std::get_if<orders::command::edit>(&what);
  const auto* again = std::get_if<orders::command::place_again>(&what);
  if (edit == nullptr && again == nullptr)
    return std::nullopt;
  const auto found = book.live().find(edit != nullptr ? book.number_of(edit->label) : again->intent);
  if (found == book.live().end())
    return std::nullopt;
  const auto& one = found->second;
  // An edit's amount is that of the latest attempt.
  auto request = edit != nullptr ? editing(pool, one, edit->to.amount + one.filled - one.latest().traded,
                                           edit->to.price, edit->to.trigger_price)
                                 : restoring(pool, one);
  request.evidence = edit != nullptr ? edit->evidence : again->evidence;
  request.holder = edit != nullptr ? edit->holder : 0;
  return request;
}

verdict check_permission(const rule_book& rules, std::string_view pool, const orders::order_origin& origin,
                         bool is_reduce_only, bool needs_lease) {
  if (auto refused = check_origin(rules, pool, origin, needs_lease))
    return refused;
  return check_halts(rules, pool, origin, is_reduce_only, false);
}

verdict check_unhalted(const rule_book& rules, std::string_view pool, const std::string& key) {
  return check_halts(rules, pool, {key}, false, false);
}

verdict check_fence(const rule_book& rules, std::uint64_t holder) {
  if (holder == 0 || !is_fenced(rules, holder) || CAFNODE_MUTANT(old_holder_unfenced))
    return std::nullopt;
  return risk_refusal{refusal_reason::lease_ended, std::string{fenced_text}};
}

verdict check_rules(const rule_book& rules, const checked_request& request) {
  if (auto refused = check_fence(rules, request.holder))
    return refused;
  if (passes_all_rules(request))
    return std::nullopt;
  if (auto refused = check_permission(rules, request.pool, request.origin, request.terms.reduce_only,
                                      !request.terms.is_protective)) {
    if (request.terms.is_protective && refused->reason == refusal_reason::halted)
      refused->text += "; a protective stop passes once `cafctl halt --reduce-only` has replaced that halt";
    return refused;
  }
  return check_certainty(rules, request.pool, request.origin, request.terms);
}

void add_other_pool(orders::exposure& held, const rule_book& rules, const orders::order_records& records,
                    std::string_view pool, std::string_view key, std::string_view instrument) {
  held += records.exposure_of(pool, key, instrument);
  const auto& book = rules.positions();
  if (const auto* row = book.rows().empty() ? nullptr : book.find(key_scope(key), pool, instrument)) {
    held.buying += std::max(numeric{}, row->doubt);
    held.selling += std::max(numeric{}, -row->doubt);
    held.is_uncertain = held.is_uncertain || row->restricts();
  }
}

bool are_units_settled(const std::array<applied_limits, 2>& scopes, const orders::command::risk_evidence& evidence) {
  return std::ranges::all_of(scopes, [&evidence](const applied_limits& all) {
    return std::ranges::all_of(measures, [&](const measure& measure) {
      const auto* unit = all.units[measure.place];
      return unit == nullptr || (!unit->currency.empty() && can_measure(*unit, unit_of(evidence, measure)));
    });
  });
}

std::optional<command::bind_units> units_to_bind(const rule_book& rules, const checked_request& request) {
  if (!request.evidence || request.evidence->amount_currency.empty() || is_reducing(request))
    return std::nullopt;
  const auto find_bare_number = [](const std::string&, const applied_limits& all) {
    const auto is_bare = [](const limit_unit* unit) { return unit != nullptr && unit->currency.empty(); };
    return std::ranges::any_of(all.units, is_bare) ? verdict{risk_refusal{}} : std::nullopt;
  };
  if (!for_limits(rules, request, find_bare_number))
    return std::nullopt;
  return command::bind_units{.key = request.origin.key,
                             .pool = request.pool,
                             .instrument = request.terms.instrument,
                             .amount_unit = unit_of(*request.evidence, amount_measure),
                             .value_unit = unit_of(*request.evidence, value_measure)};
}

verdict check_gaps(const rule_book& rules, const loss_gaps& gaps, const checked_request& request,
                   const exposure_source& exposure) {
  const auto& terms = request.terms;
  if (terms.reduce_only || request.is_hedge || request.growth.is_zero() || CAFNODE_MUTANT(loss_gap_ignored))
    return std::nullopt;
  const position_place place{request.pool, terms.instrument};
  for (const auto& scope : scopes_of(request.pool, request.origin)) {
    const auto* gap = gap_at(rules, gaps, scope, place);
    if (gap == nullptr)
      continue;
    auto held = exposure(key_in(scope), terms.instrument);
    held.position = size_in(gap->sizes, place);
    if (held.at_worst(terms.side) + request.growth > numeric{})
      return gap_refusal(scope, *gap, terms.instrument);
  }
  return std::nullopt;
}

bool needs_mark(const rule_book& rules, const checked_request& request) {
  return for_limits(rules, request,
                    [&request](const std::string&, const applied_limits& all) {
                      return wants_mark(all.limits, request) ? verdict{risk_refusal{}} : std::nullopt;
                    })
      .has_value();
}

verdict check_prices(const rule_book& rules, const checked_request& request) {
  const auto& trigger = request.terms.trigger; // that is where the market will be
  const auto mark = trigger ? std::optional{trigger->price} : request.evidence ? request.evidence->mark : std::nullopt;
  return for_limits(rules, request, [&](const std::string& scope, const applied_limits& all) -> verdict {
    if (auto refused = check_units(scope, all, request))
      return refused;
    if (auto refused = check_legs(rules, scope, request))
      return refused;
    if (auto refused = check_amount(scope, all, request))
      return refused;
    const auto& limits = all.limits;
    const bool can_be_valued =
        !limits.value || (!lacks_instrument(request) && !has_other_unit(all, value_measure, request));
    if (!can_be_valued && !is_reducing(request))
      return risk_refusal{refusal_reason::no_instrument_data,
                          fmt::format("the value limit of {} needs the contract size of {}, and the node has not read "
                                      "it from the exchange's instrument list",
                                      scope_words(scope), request.terms.instrument)};
    if (!mark && wants_mark(limits, request) && !is_reducing(request))
      return risk_refusal{refusal_reason::stale_mark,
                          fmt::format("the limits of {} need a fresh mark price of {}, and there is none",
                                      scope_words(scope), request.terms.instrument)};
    if (auto refused = limits.value && can_be_valued
                           ? check_value(scope, *limits.value, request, mark.value_or(numeric{}))
                           : std::nullopt)
      return refused;
    return limits.collar && (mark || is_market(request))
               ? check_collar(scope, *limits.collar, request, mark.value_or(numeric{}))
               : std::nullopt;
  });
}

verdict check_position(const rule_book& rules, const checked_request& request, const exposure_source& exposure) {
  if (is_reducing(request) || (request.kind == request_kind::edit && request.growth.is_zero()))
    return std::nullopt;
  return for_limits(rules, request, [&](const std::string& scope, const applied_limits& all) -> verdict {
    const auto& terms = request.terms;
    const auto limit = measured(all, position_measure, request);
    if (!limit)
      return std::nullopt;
    const auto key = scope.starts_with(key_prefix) ? std::string_view{request.origin.key} : std::string_view{};
    auto held = exposure(key, terms.instrument);
    if (held.is_uncertain && !terms.reduce_only)
      return risk_refusal{refusal_reason::halted,
                          fmt::format("{} is reduce-only for {}: its position in another pool of that account is "
                                      "uncertain, until an operator runs `cafctl position set`",
                                      terms.instrument, scope_words(scope))};
    held.position +=
        CAFNODE_MUTANT(position_set_unchecked)
            ? -rules.positions().correction(scope, request.pool, terms.instrument)
            : rules.positions().doubt_at_worst(scope, request.pool, terms.instrument, terms.side == venues::side::buy);
    const auto worst = held.at_worst(terms.side) + request.growth - held.idle_exits(terms.side);
    const auto kept =
        reserved_of(request, scope, terms.side == venues::side::buy ? reserve_kind::buy : reserve_kind::sell);
    if (worst + kept <= *limit)
      return std::nullopt;
    if (worst <= *limit)
      return risk_refusal{refusal_reason::limit_position,
                          fmt::format("{} allows a position of {}, and {} of that is reserved for orders that the "
                                      "pool's home may have sent",
                                      scope_words(scope), limit_text(all, position_measure, *limit), kept.to_string())};
    return risk_refusal{refusal_reason::limit_position,
                        fmt::format("with this and the open orders the position could be {} {}, and {} allows {}",
                                    worst.to_string(), terms.side == venues::side::buy ? "long" : "short",
                                    scope_words(scope), limit_text(all, position_measure, *limit))};
  });
}

bool is_held_to_holder(const checked_request& request) noexcept {
  const auto& terms = request.terms;
  return terms.reduce_only && !terms.follows_position && terms.purpose == orders::purpose::user &&
         !request.growth.is_zero();
}

std::optional<orders::exit_room> room_for(const rule_book& rules, const checked_request& request,
                                          const std::string& account, orders::account_books books) {
  const auto& instrument = request.terms.instrument;
  const auto& key = request.origin.key;
  // A row that is only a guess may lack what the account holds beyond the pools.
  const auto* row = rules.positions().find(key_scope(key), request.pool, instrument);
  const bool is_guess = row != nullptr && row->restricts();
  if (!is_guess)
    books.outside = rules.positions().outside_size({account, instrument}, {books.pools.begin(), books.pools.end()});
  const auto room = orders::room_for_exit(books, key, request.terms, request.has_partner);
  if (room || is_guess || key.empty() || request.terms.trigger)
    return room;
  // Another holder may open that side while this exit is on its way, and a key that has nothing could close only that.
  const auto others = base::numeric::whole(1'000'000'000'000);
  books.outside = request.terms.side == venues::side::sell ? others : -others;
  const auto beside = orders::room_for_exit(books, key, request.terms, request.has_partner);
  return beside && beside->held.is_zero() && !beside->may_grow ? beside : std::nullopt;
}

verdict check_holder(const checked_request& request, const std::optional<orders::exit_room>& room) {
  if (!room || (request.terms.trigger ? request.terms.amount : request.growth) <= room->most)
    return std::nullopt;
  return risk_refusal{refusal_reason::not_reducing, beyond_holder_text(request.origin.key, request.terms, *room)};
}

verdict check_rate(const rule_book& rules, const checked_request& request, rate_meters& rates) {
  if (request.kind == request_kind::restore || !request.evidence || is_reducing(request))
    return std::nullopt;
  const auto at_ms = request.evidence->at_ms;
  auto refused = for_limits(rules, request, [&](const std::string& scope, const applied_limits& all) -> verdict {
    if (all.rate == 0 ||
        numeric::whole(rates.left(scope, all.rate, at_ms)) > reserved_of(request, scope, reserve_kind::requests))
      return std::nullopt;
    return risk_refusal{refusal_reason::limit_rate,
                        fmt::format("{} allows {} orders and edits a second", scope_words(scope), all.rate)};
  });
  if (!refused)
    count_rate(rules, request, rates);
  return refused;
}

void count_rate(const rule_book& rules, const checked_request& request, rate_meters& rates) {
  if (!request.evidence || is_reducing(request))
    return;
  for_limits(rules, request, [&](const std::string& scope, const applied_limits& all) {
    if (all.rate != 0)
      rates.count(scope, all.rate, request.evidence->at_ms);
    return verdict{};
  });
}

verdict check_all(const rule_book& rules, const checked_request& request, const exposure_source& exposure,
                  rate_meters& rates) {
  auto refused = check_rules(rules, request);
  if (!refused)
    refused = check_prices(rules, request);
  return refused ? refused : check_totals(rules, request, exposure, rates);
}

verdict check_totals(const rule_book& rules, const checked_request& request, const exposure_source& exposure,
                     rate_meters& rates) {
  auto refused = CAFNODE_MUTANT(position_unchecked) ? std::nullopt : check_position(rules, request, exposure);
  return refused || CAFNODE_MUTANT(rate_unchecked) ? refused : check_rate(rules, request, rates);
}

verdict check_resting(const rule_book& rules, std::string_view pool, const orders::intent& one) {
  if (is_exempt(one.asked, request_kind::restore) && !CAFNODE_MUTANT(protective_stop_ruled))
    return std::nullopt;
  if (auto refused = check_origin(rules, pool, one.origin, true); refused || CAFNODE_MUTANT(halt_cancels_nothing))
    return refused;
  if (auto refused = check_halts(rules, pool, one.origin, one.asked.reduce_only, true))
    return refused;
  return check_certainty(rules, pool, one.origin, one.asked);
}

std::vector<orders::command::unwanted> forbidden_orders(const rule_book& rules, std::string_view pool,
                                                        const orders::ledger& book) {
  std::vector<orders::command::unwanted> cancels;
  for (const auto& [number, one] : book.live())
    if (const auto why = one.is_wanted ? check_resting(rules, pool, one) : std::nullopt)
      cancels.push_back({number, why->note()});
  return cancels;
}

std::vector<orders::command::unwanted> orders_in_gaps(const rule_book& rules, const loss_gaps& gaps,
                                                      const std::string& pool, const orders::ledger& book) {
  std::vector<orders::command::unwanted> cancels;
  std::map<std::tuple<std::string, std::string, std::string>, numeric> closing; // by scope, key and instrument
  for (const auto& [number, order] : book.live()) {
    const auto& terms = order.asked;
    if (!order.is_wanted || terms.reduce_only || terms.purpose == orders::purpose::hedge ||
        terms.purpose == orders::purpose::flatten)
      continue;
    const position_place place{pool, terms.instrument};
    for (const auto& scope : scopes_of(pool, order.origin)) {
      const auto* gap = gap_at(rules, gaps, scope, place);
      if (gap == nullptr || !gap->has_lasted)
        continue;
      const auto& key = order.origin.key;
      const auto* of_key = entry_of(gap->sizes_by_key, key);
      if ((of_key != nullptr &&
           count_as_exit(order, size_in(*of_key, place), closing[{scope, key, terms.instrument}])) ||
          count_as_exit(order, size_in(gap->sizes, place), closing[{scope, {}, terms.instrument}]))
        continue;
      cancels.push_back({number, gap_refusal(scope, *gap, terms.instrument).note()});
      break;
    }
  }
  return cancels;
}

} // namespace cafnode::risk
