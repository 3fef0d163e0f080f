#include "actors/session/gate/risk_check.hpp"

#include "actors/orders/account_positions.hpp"
#include "actors/orders/instrument_book.hpp"
#include "actors/orders/kept_ledger.hpp"
#include "actors/risk/closing_rules.hpp"
#include "actors/risk/reserve_rules.hpp"
#include "actors/risk/risk_board.hpp"
#include "actors/session/asked_again.hpp"
#include "actors/session/gate/holder_check.hpp"
#include "actors/session/tenure.hpp"
#include "actors/venues/combination_name.hpp"
#include "runtime/base/points.hpp"

namespace cafnode::session::gate {

namespace {

/// Whether this node has seen a position change, as by a liquidation, that the log may yet restrict trading for.
bool is_position_in_question(const session_context& context, const risk::checked_request& request) {
  return context.outside.risk && !request.terms.reduce_only &&
         std::ranges::any_of(context.outside.risk->position_reports(),
                             [&](const auto& each) { return each.instrument == request.terms.instrument; });
}

/// Nobody checks a request that goes ahead after this, and the rules may have changed since its first look.
/// `has_passed`: they have not.
bool may_skip_log(const session_context& context, const risk::rule_book& rules, const risk::checked_request& request,
                  bool is_at_home, bool has_passed) {
  if (!is_at_home || is_position_in_question(context, request) || risk::units_to_bind(rules, request))
    return false;
  return has_passed || (!risk::check_rules(rules, request) && !risk::check_prices(rules, request));
}

/// Without the guard's word, a loss limit lacks everything. What closes a position still passes.
risk::verdict check_unguarded(const gate_core& core, const risk::rule_book& rules,
                              const risk::checked_request& request) {
  const auto& context = core.context;
  const auto& records = context.positions != nullptr ? context.positions->records() : context.orders->records();
  const auto& instrument = request.terms.instrument;
  risk::loss_gaps gaps;
  for (const auto& key : {std::string{}, request.origin.key}) {
    auto& gap = gaps[key.empty() ? risk::pool_scope(request.pool) : risk::key_scope(key)];
    gap = {.lacks = "a recent check by the position guard", .is_whole_scope = true};
    gap.sizes[{request.pool, instrument}] = records.positions().find(request.pool, key, instrument).size();
  }
  return risk::check_gaps(rules, gaps, request, std::bind_front(&orders::ledger::exposure_of, &core.book()));
}

/// Of a node's own connection. A key's position limit holds for all connections of the account.
orders::exposure own_exposure(const session_context& context, const risk::rule_book& rules, std::string_view key,
                              std::string_view instrument) {
  const auto& records = context.orders->records();
  const auto own = context.orders->connection();
  auto held = records.exposure_of(own, key, instrument);
  if (!key.empty() && context.positions != nullptr)
    for (const auto& connection : context.positions->known_connections())
      if (connection != own)
        risk::add_other_pool(held, rules, records, connection, key, instrument);
  return held;
}

} // namespace

const std::string& risk_check::pool() const {
  const auto& context = core_.context;
  return context.outside.tenure ? context.outside.tenure->pool : context.config.name;
}

risk::checked_request risk_check::placing(const place_order& wanted) const {
  return {.pool = pool(),
          .origin = wanted.origin,
          .terms = terms_of(wanted),
          .growth = wanted.amount,
          .is_hedge = wanted.purpose == orders::purpose::hedge,
          .has_partner = !wanted.partner.empty(),
          .holder = wanted.origin.holder};
}

risk::checked_request risk_check::editing(const orders::intent& one, const waiting_edit& edit) const {
  auto request =
      risk::editing(pool(), one, edit.amount.value_or(one.amount), edit.price.value_or(one.price), edit.trigger_price);
  request.holder = edit.holder;
  return request;
}

risk::checked_request risk_check::restoring(const orders::intent& one) const {
  return risk::restoring(pool(), one);
}

bool risk_check::reduces(bool is_reduce_only, std::string_view instrument) const {
  const auto& instruments = core_.context.outside.instruments;
  if (!is_reduce_only || !instruments)
    return false;
  const auto table = instruments->table();
  const auto* listed = table ? table->find(instrument) : nullptr;
  // The way out must not depend on the list. Every venue refuses the flag on a spot pair, which leaves combinations.
  return listed != nullptr ? listed->enforces_reduce_only() : !venues::is_combination_name(instrument);
}

bool risk_check::add_evidence(const risk::rule_book& rules, risk::checked_request& request) const {
  request.evidence.reset();
  if (rules.limits().empty())
    return false;
  const auto& context = core_.context;
  const auto now = core_.now();
  const auto table = context.outside.instruments ? context.outside.instruments->table() : nullptr;
  const auto* listed = table ? table->find(request.terms.instrument) : nullptr;
  auto& evidence = request.evidence.emplace(risk::evidence_of(listed));
  const auto* resolved = request.resolved && request.resolved->rules.get() == &rules ? request.resolved.get() : nullptr;
  if (resolved == nullptr || !resolved->has_settled_units) {
    risk::add_currencies(evidence, listed);
    if (resolved != nullptr)
      resolved->has_settled_units = risk::are_units_settled(resolved->scopes, evidence);
  }
  evidence.at_ms = context.exchange.ms(now);
  evidence.is_reducing = reduces(request.terms.reduce_only, request.terms.instrument);
  if (!risk::needs_mark(rules, request))
    return false;
  const auto read = context.outside.risk->marks().ask({context.config.exchange, request.terms.instrument}, now.steady);
  evidence.mark = risk::valid_mark(read.mark, listed);
  return evidence.is_reducing ? read.is_new : read.is_coming;
}

std::optional<risk_check::preview> risk_check::hold_to_holder(const risk::rule_book& rules,
                                                              risk::checked_request& request, bool is_young) const {
  if (auto refused = is_beside_pools(core_.context) ? check_beside_pools(core_, request) : std::nullopt)
    return preview{std::move(refused)};
  const auto room = room_for(core_, rules, request);
  auto refused = risk::check_holder(request, room);
  if (!refused)
    return std::nullopt;
  const bool can_be_cut = request.kind == risk::request_kind::place && !request.has_partner && !room->most.is_zero();
  const bool may_wait =
      is_young && (room->may_grow || (core_.context.outside.tenure && (!can_be_cut || request.terms.trigger)));
  if (may_wait || !can_be_cut)
    return preview{std::move(refused), may_wait};
  request.terms.amount = request.growth = room->most;
  return std::nullopt;
}

risk_check::preview risk_check::look(risk::checked_request request, bool is_young) const {
  const auto& outside = core_.context.outside;
  if (!outside.risk)
    return {.request = std::move(request)};
  auto rules = outside.risk->rules();
  if (!rules->limits().empty())
    request.resolved = limits_.of(rules, request);
  if (request.holder > rules->last_lease()) // this node has not read yet that the key has changed hands
    return {risk::risk_refusal{refusal_reason::not_master, "this node has not read the cluster's log that far"}, true};
  if (auto refused = risk::check_rules(*rules, request)) {
    const auto& origin = request.origin;
    // Another node has seen the lease or the key in the log, and this one has not read that far.
    const bool is_behind = outside.tenure && !origin.key.empty() &&
                           (origin.lease > rules->last_lease() || !rules->keys().contains(origin.key));
    return {std::move(refused), is_behind};
  }
  if (auto held_back = hold_to_holder(*rules, request, is_young))
    return std::move(*held_back);
  if (const auto gaps = outside.risk->gaps())
    if (auto refused =
            risk::check_gaps(*rules, *gaps, request, std::bind_front(&orders::ledger::exposure_of, &core_.book())))
      return {std::move(refused)};
  if (!rules->limits().empty() && outside.risk->has_loss_check_expired(core_.now().steady) &&
      !CAFNODE_MUTANT(loss_check_never_expires))
    if (auto refused = check_unguarded(core_, *rules, request))
      return {std::move(refused), true}; // after a pause of the host, the guard's word is a moment away
  const bool is_coming = add_evidence(*rules, request);
  auto refused = risk::check_prices(*rules, request);
  if (!refused) // a reducing order waits a moment for its collar
    return {{}, is_coming, std::move(request), std::move(rules)};
  bool may_wait = refused->reason == refusal_reason::stale_mark && is_coming;
  if (refused->reason == refusal_reason::no_instrument_data && outside.instruments) {
    may_wait = !outside.instruments->table();
    if (!may_wait) // it may have been listed since
      outside.instruments->doubt();
  }
  return {std::move(refused), may_wait};
}

risk::verdict risk_check::check_growth(const orders::intent& lost, const waiting_edit& edit) const {
  auto request = editing(lost, edit);
  const auto& board = core_.context.outside.risk;
  if (!board || request.growth.is_zero())
    return std::nullopt;
  const auto held_back = hold_to_holder(*board->rules(), request, false);
  return held_back ? held_back->refusal : std::nullopt;
}

risk_check::clearance risk_check::clear_in_pool(preview& seen, bool may_go_ahead) const {
  auto& request = seen.request;
  const auto& context = core_.context;
  auto& permit = context.outside.tenure->permit;
  const bool counts = permit.is_home() && request.kind != risk::request_kind::restore;
  clearance made;
  const auto rules = context.outside.risk ? context.outside.risk->rules() : std::make_shared<const risk::rule_book>();
  const bool has_passed = rules == seen.passed;
  if (!has_passed)
    add_evidence(*rules, request);
  made.evidence = request.evidence;
  const auto& key = request.origin.key;
  if (request.kind == risk::request_kind::edit && CAFNODE_MUTANT(edit_growth_free))
    request.growth = {};
  if (counts)
    made.draws = risk::draws_of(request, request.growth);
  auto way = request_way::kind;
  if (may_go_ahead && may_skip_log(context, *rules, request, counts, has_passed)) {
    way = permit.way_of(key, request.terms.instrument, risk::needs_of(*rules, request, made.draws),
                        context.orders->latest_record());
    if (way == request_way::ahead &&
        permit.deadline_ms() < context.exchange.ms(core_.now() + context.outside.master.way))
      way = request_way::expired;
    made.ahead_until_ms = way == request_way::ahead ? permit.deadline_ms() : 0;
  } else if (counts && !key.empty()) { // the order desk holds back what no block covers
    if (const auto covered = permit.way_of(key, request.terms.instrument, {}, 0); covered != request_way::ahead)
      way = covered;
  }
  if (counts) {
    made.block = {made.ahead_until_ms != 0, request.growth};
    if (made.block->is_ahead && request.kind == risk::request_kind::place)
      made.block->spare_code = permit.spare_code_of(key);
    context.outside.record->counters.requests_by_way[static_cast<std::size_t>(way)].fetch_add(
        1, std::memory_order_relaxed);
  }
  return made;
}

void risk_check::written(clearance cleared) const {
  if (cleared.block)
    core_.context.outside.tenure->permit.count(core_.context.orders->latest_record(), std::move(cleared.draws));
}

risk_check::clearance risk_check::clear(preview& seen, bool may_go_ahead) const {
  const auto& context = core_.context;
  const auto& board = context.outside.risk;
  if (context.outside.tenure)
    return clear_in_pool(seen, may_go_ahead);
  if (!board)
    return {};
  auto rules = board->rules();
  if (seen.request.terms.purpose == orders::purpose::flatten && seen.request.kind == risk::request_kind::place)
    if (auto why = risk::why_not_closing(*rules, seen.request, context.orders->records()); !why.empty())
      return {risk::risk_refusal{refusal_reason::not_reducing, std::move(why)}};
  if (rules != seen.passed)
    add_evidence(*rules, seen.request);
  if (const auto units = risk::units_to_bind(*rules, seen.request)) {
    board->own().bind_units(*units);
    rules = board->rules();
  }
  const auto exposure = [&](std::string_view key, std::string_view instrument) {
    return own_exposure(context, *rules, key, instrument);
  };
  const auto check = rules == seen.passed ? risk::check_totals : risk::check_all;
  return {check(*rules, seen.request, exposure, board->own().rates)};
}

std::chrono::milliseconds risk_check::restore_within(const orders::intent& one) const {
  const auto& context = core_.context;
  const auto rules = context.outside.risk && !one.origin.key.empty() ? context.outside.risk->rules() : nullptr;
  const auto* key = rules ? rules->find_key(one.origin.key) : nullptr;
  const auto usual = context.config.gate.restore_within;
  return key != nullptr ? std::min(usual, std::chrono::milliseconds{key->restore_within_ms}) : usual;
}

order_outcome refusal_for(const risk::risk_refusal& why) {
  return refusal_of(why.reason, why.text + ": nothing was sent");
}

std::optional<order_outcome> check_fence(const gate_core& core, std::uint64_t holder) {
  const auto& board = core.context.outside.risk;
  const auto refused = holder != 0 && board ? risk::check_fence(*board->rules(), holder) : std::nullopt;
  return refused ? std::optional{refusal_for(*refused)} : std::nullopt;
}

} // namespace cafnode::session::gate
