#include "migrate/old_verdicts.hpp"

#include "actors/orders/number_rules.hpp"
#include "actors/pool/state/pool_state.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::migrate {

namespace {

using base::numeric;
using risk::risk_refusal;
using venues::refusal_reason;

std::string words_of_scope(std::string scope) {
  std::ranges::replace(scope, ':', ' ');
  return scope == risk::all_scope ? "all trading" : scope;
}

bool is_never_stopped(const orders::order_terms& terms, risk::request_kind kind) {
  return terms.purpose == orders::purpose::flatten ||
         (terms.reduce_only && terms.is_protective && kind == risk::request_kind::restore);
}

risk::verdict check_key(const risk::rule_book& rules, std::string_view pool, const orders::order_origin& origin,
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

risk::verdict check_halted(const risk::rule_book& rules, std::string_view pool, const std::string& key,
                           const orders::order_terms& terms, bool is_resting) {
  for (const auto& scope :
       {std::string{risk::all_scope}, risk::pool_scope(pool), key.empty() ? key : risk::key_scope(key)}) {
    const auto* halt = pool::row_of(rules.halts(), scope);
    const bool is_full = halt != nullptr && halt->mode == risk::halt_mode::halted;
    if (halt == nullptr || (is_resting && halt->keeps_orders) || (!is_full && terms.reduce_only))
      continue;
    return risk_refusal{refusal_reason::halted,
                        fmt::format("{} is {}{}", words_of_scope(scope), is_full ? "halted" : "reduce-only",
                                    halt->reason.empty() ? "" : " (" + halt->reason + ")")};
  }
  const auto* row = terms.reduce_only ? nullptr : risk::restriction(rules, key, pool, terms.instrument);
  if (row == nullptr)
    return std::nullopt;
  return risk_refusal{refusal_reason::halted,
                      fmt::format("{} is reduce-only for {}: after a {} its position is uncertain, until an operator "
                                  "runs `cafctl position set`",
                                  risk::position_name(row->instrument, pool), words_of_scope(row->scope),
                                  to_string(row->cause))};
}

/// One request against the limits of its key and its pool.
class old_limits {
public:
  old_limits(const risk::rule_book& rules, const risk::checked_request& request, std::uint32_t level)
      : request_{request}, terms_{request.terms}, level_{level} {
    if (passes_all() || (request.is_hedge && level < 8))
      return;
    for (const auto& scope : {risk::key_scope(request.origin.key), risk::pool_scope(request.pool)})
      if (const auto* limits = pool::row_of(rules.limits(), scope))
        scopes_.push_back({scope, limits->of(terms_.instrument), limits->rate});
  }

  [[nodiscard]] bool passes_all() const {
    return is_never_stopped(terms_, request_.kind) || (level_ >= 9 && request_.only_resizes);
  }

  [[nodiscard]] risk::verdict check(const pool::pool_state& state, risk::rate_meters& rates) const {
    risk::verdict refused;
    const auto for_scopes = [&](const auto& check_scope) {
      for (const auto& scope : scopes_)
        refused = refused ? refused : check_scope(scope);
    };
    for_scopes([this](const limited_scope& scope) { return check_amount(scope); });
    for_scopes([this](const limited_scope& scope) { return check_value(scope); });
    for_scopes([&](const limited_scope& scope) { return check_position(scope, state); });
    for_scopes([&](const limited_scope& scope) { return check_rate(scope, rates); });
    if (!refused && request_.kind != risk::request_kind::restore)
      count(rates);
    return refused;
  }

  void count(risk::rate_meters& rates) const {
    for (const auto& scope : scopes_)
      if (request_.evidence && !is_reducing() && scope.rate != 0)
        rates.count(scope.name, scope.rate, request_.evidence->at_ms);
  }

private:
  struct limited_scope {
    std::string name;
    risk::instrument_limits limits;
    std::uint32_t rate = 0;
  };

  [[nodiscard]] bool is_free_stop() const { return level_ >= 9 && terms_.is_protective && terms_.reduce_only; }

  [[nodiscard]] bool is_market() const { return terms_.kind == venues::order_kind::market; }

  [[nodiscard]] bool is_reducing() const {
    return (request_.evidence && request_.evidence->is_reducing) || (request_.is_hedge && terms_.reduce_only);
  }

  [[nodiscard]] numeric reserved(const limited_scope& scope, risk::reserve_kind kind) const {
    const auto instrument = kind == risk::reserve_kind::requests ? std::string{} : terms_.instrument;
    return request_.reserved ? request_.reserved({scope.name, instrument, kind}) : numeric{};
  }

  [[nodiscard]] risk::verdict check_amount(const limited_scope& scope) const {
    const auto limit = scope.limits.amount;
    if (!limit || terms_.amount <= *limit || is_free_stop())
      return std::nullopt;
    return risk_refusal{refusal_reason::limit_amount,
                        fmt::format("the amount is {}, and {} allows {}", terms_.amount.to_string(),
                                    words_of_scope(scope.name), limit->to_string())};
  }

  /// Below level 8 an unknown contract counts as one coin.
  [[nodiscard]] risk::verdict check_value(const limited_scope& scope) const {
    const auto& limits = scope.limits;
    const auto evidence = request_.evidence.value_or(orders::command::risk_evidence{.lacks_instrument = true});
    const auto mark = terms_.trigger ? std::optional{terms_.trigger->price} : evidence.mark;
    const bool is_at_mark = !evidence.is_inverse && (is_market() || terms_.side == venues::side::sell);
    const bool can_be_valued = !limits.value || !evidence.lacks_instrument || level_ < 8;
    if (!can_be_valued && !is_reducing())
      return risk_refusal{refusal_reason::no_instrument_data,
                          fmt::format("the value limit of {} needs the contract size of {}, and the node has not read "
                                      "it from the exchange's instrument list",
                                      words_of_scope(scope.name), terms_.instrument)};
    if (!mark && !is_reducing() && ((limits.collar && !is_market()) || (limits.value && is_at_mark)))
      return risk_refusal{refusal_reason::stale_mark,
                          fmt::format("the limits of {} need a fresh mark price of {}, and there is none",
                                      words_of_scope(scope.name), terms_.instrument)};
    const auto price = std::max(is_market() ? numeric{} : terms_.price.magnitude(),
                                is_at_mark ? mark.value_or(numeric{}).magnitude() : numeric{});
    if (const auto value = value_at(price, evidence);
        limits.value && can_be_valued && value > *limits.value && !is_free_stop())
      return risk_refusal{refusal_reason::limit_value,
                          fmt::format("the order is worth {}, and {} allows {}", value.to_string(),
                                      words_of_scope(scope.name), limits.value->to_string())};
    return check_collar(scope, mark);
  }

  [[nodiscard]] numeric value_at(numeric price, const orders::command::risk_evidence& evidence) const {
    constexpr auto upward = base::rounding::away_from_zero;
    const auto units = orders::in_units(terms_.amount, evidence.unit_size);
    if (evidence.is_inverse)
      return units;
    return units == numeric::most() ? product(orders::in_units(price, evidence.unit_size), terms_.amount, upward)
                                    : product(price, units, upward);
  }

  [[nodiscard]] risk::verdict check_collar(const limited_scope& scope, std::optional<numeric> mark) const {
    const auto percent = scope.limits.collar;
    if (percent && is_market() && !terms_.reduce_only)
      return risk_refusal{refusal_reason::limit_collar,
                          fmt::format("{} has a price collar, and a market order has no price: send an "
                                      "immediate-or-cancel limit order",
                                      words_of_scope(scope.name))};
    if (!percent || !mark || is_market() ||
        (terms_.price - *mark).magnitude() <=
            multiply_divide(mark->magnitude(), *percent, numeric::whole(100), base::rounding::toward_zero))
      return std::nullopt;
    return risk_refusal{refusal_reason::limit_collar,
                        fmt::format("the price {} is more than {} % from the {} price {}, the collar of {}",
                                    terms_.price.to_string(), percent->to_string(), terms_.trigger ? "trigger" : "mark",
                                    mark->to_string(), words_of_scope(scope.name))};
  }

  /// Below level 8 a key's position is the sum over all pools.
  [[nodiscard]] risk::verdict check_position(const limited_scope& scope, const pool::pool_state& state) const {
    const auto limit = scope.limits.position;
    if (!limit || is_reducing() || (request_.kind == risk::request_kind::edit && request_.growth.is_zero()))
      return std::nullopt;
    const auto key = risk::key_in(scope.name);
    const bool is_buy = terms_.side == venues::side::buy;
    orders::exposure held;
    for (const auto& [name, row] : state.tables().pools)
      if (name == request_.pool || (!key.empty() && level_ < 8))
        held += state.records()->exposure_of(name, key, terms_.instrument);
    held.position +=
        state.tables().rules.positions().doubt_at_worst(scope.name, request_.pool, terms_.instrument, is_buy);
    const auto worst =
        held.at_worst(terms_.side) + request_.growth - (level_ >= 9 ? held.idle_exits(terms_.side) : numeric{});
    const auto kept = reserved(scope, is_buy ? risk::reserve_kind::buy : risk::reserve_kind::sell);
    if (worst + kept <= *limit)
      return std::nullopt;
    return risk_refusal{
        refusal_reason::limit_position,
        worst <= *limit
            ? fmt::format("{} allows a position of {}, and {} of that is reserved for orders that the pool's home may "
                          "have sent",
                          words_of_scope(scope.name), limit->to_string(), kept.to_string())
            : fmt::format("with this and the open orders the position could be {} {}, and {} allows {}",
                          worst.to_string(), is_buy ? "long" : "short", words_of_scope(scope.name),
                          limit->to_string())};
  }

  [[nodiscard]] risk::verdict check_rate(const limited_scope& scope, risk::rate_meters& rates) const {
    if (request_.kind == risk::request_kind::restore || !request_.evidence || is_reducing() || scope.rate == 0 ||
        numeric::whole(rates.left(scope.name, scope.rate, request_.evidence->at_ms)) >
            reserved(scope, risk::reserve_kind::requests))
      return std::nullopt;
    return risk_refusal{refusal_reason::limit_rate,
                        fmt::format("{} allows {} orders and edits a second", words_of_scope(scope.name), scope.rate)};
  }

  const risk::checked_request& request_;
  const orders::order_terms& terms_;
  std::uint32_t level_;
  std::vector<limited_scope> scopes_;
};

/// Below level 9 the rules had a sixteenth of their room.
std::string why_no_room(const risk::rule_book& rules, const risk::command::any& change) {
  constexpr std::size_t keys_max = 256;
  constexpr std::size_t scopes_max = 512;
  constexpr std::size_t rows_max = 4'096;
  if (const auto* created = std::get_if<risk::command::create_key>(&change);
      created != nullptr && !rules.keys().contains(created->key.name) &&
      std::cmp_greater_equal(
          std::ranges::count_if(rules.keys(), [](const auto& key) { return !key.second.is_revoked; }), keys_max))
    return "there was no room for more keys";
  const auto* limits = std::get_if<risk::command::set_limits>(&change);
  if (limits == nullptr || limits->clears)
    return {};
  std::size_t rows = 0;
  for (const auto& [scope, known] : rules.limits())
    rows += known.instruments.size();
  const auto* known = pool::row_of(rules.limits(), limits->scope);
  const auto& row = limits->limits;
  const bool adds_row = (row.amount || row.value || row.collar || row.position) &&
                        (known == nullptr || !known->instruments.contains(limits->instrument));
  return (adds_row && rows >= rows_max) || (known == nullptr && rules.limits().size() >= scopes_max)
             ? "there was no room for more limits"
             : "";
}

} // namespace

/// Below level 10 all keys shared one window of IDs. Below level 8 each pool had its own IDs.
bool old_verdicts::may_claim(const pool::pool_state& state, pool::pool_tables& tables, const std::string& pool,
                             const std::string& id) const {
  bool is_taken = false;
  for (const auto& [name, row] : tables.pools) {
    if (tables.claim_of(name, id) == nullptr || (name != pool && (level_ < 8 || !orders::is_keyed_id(id))))
      continue;
    const auto order = state.order(name, id);
    const auto claim = fmt::format("{}/{}", name, id);
    if (level_ < 10 && (!order || orders::is_settled(*order)) && tables.claim_order.take_spared(claim))
      tables.claims.erase(claim);
    else
      is_taken = true;
  }
  return !is_taken;
}

std::string old_verdicts::why_not_closing(const pool::pool_state& state, const risk::checked_request& request) const {
  const auto& rules = state.tables().rules;
  const auto& terms = request.terms;
  const auto& key = request.origin.key;
  const auto fits = [&](const std::string& holder) {
    const auto size = state.records()->positions().find(request.pool, holder, terms.instrument).size();
    auto room = terms.side == venues::side::sell ? size : -size;
    for (const auto* kept : state.records()->ledgers_of(request.pool))
      for (const auto& [number, order] : kept->book().live())
        if (order.asked.purpose == orders::purpose::flatten && order.asked.instrument == terms.instrument &&
            order.asked.side == terms.side && (holder.empty() || order.origin.key == holder))
          room = room - orders::open_amount(order);
    return terms.amount <= room;
  };
  const auto is_flattened = [&rules](std::string_view scope) {
    const auto* flatten = pool::row_of(rules.flattens(), scope);
    return flatten != nullptr && !flatten->is_over;
  };
  const auto is_for_stop = [&](const auto& target) {
    const auto& rest = target.second.stop;
    return !target.second.is_over && rest && rest->pool == request.pool && rest->key == key &&
           rest->instrument == terms.instrument;
  };
  const bool is_for_key = std::ranges::any_of(rules.stop_targets(), is_for_stop) || is_flattened(risk::key_scope(key));
  if (!is_for_key && !is_flattened(risk::pool_scope(request.pool)) && !is_flattened(risk::all_scope))
    return "its flatten has ended";
  return fits(key) && (is_for_key || fits({})) ? "" : "another order has closed that position, or is closing it";
}

risk::verdict old_verdicts::check(const pool::pool_state& state, const risk::checked_request& request,
                                  risk::rate_meters& rates) const {
  const auto& rules = state.tables().rules;
  const old_limits limits{rules, request, level_};
  if (limits.passes_all())
    return std::nullopt;
  if (auto refused = check_key(rules, request.pool, request.origin, !request.terms.is_protective))
    return refused;
  auto refused = check_halted(rules, request.pool, request.origin.key, request.terms, false);
  if (refused && request.terms.is_protective)
    refused->text += "; a protective stop passes once `cafctl halt --reduce-only` has replaced that halt";
  return refused ? refused : limits.check(state, rates);
}

void old_verdicts::count_rate(const risk::rule_book& rules, const risk::checked_request& request,
                              risk::rate_meters& rates) const {
  old_limits{rules, request, level_}.count(rates);
}

risk::verdict old_verdicts::check_resting(const risk::rule_book& rules, std::string_view pool,
                                          const orders::intent& order) const {
  if (is_never_stopped(order.asked, risk::request_kind::restore))
    return std::nullopt;
  if (auto refused = check_key(rules, pool, order.origin, true))
    return refused;
  return check_halted(rules, pool, order.origin.key, order.asked, true);
}

/// A closing fill was left out where the pool of its hedge had a flatten too.
numeric old_verdicts::count_closing(const pool::pool_state& /*state*/, pool::pool_tables& tables,
                                    const std::string& pool, const orders::told_fill& fill) const {
  auto target = pool;
  for (const auto& row : tables.hedges.rows)
    if (!row.is_retired && row.pool == pool && row.rule.instrument == fill.instrument)
      target = row.rule.to_pool;
  const auto& flattens = tables.rules.flattens();
  return flattens.contains(risk::all_scope) || flattens.contains(risk::pool_scope(target))
             ? numeric{}
             : fill.what.position_change(fill.side);
}

/// What was owed was dropped once the flattens of both pools were over.
void old_verdicts::follow_flatten(pool::pool_tables& tables) const {
  const auto is_flat = [&tables](const std::string& pool) {
    return std::ranges::any_of(tables.rules.flattens(), [&pool](const auto& scope_and_flatten) {
      const auto& [scope, flatten] = scope_and_flatten;
      return (scope == risk::all_scope || scope == risk::pool_scope(pool)) && flatten.is_over &&
             !flatten.is_suspended && !std::ranges::contains(flatten.left, pool, &risk::position_left::pool);
    });
  };
  for (auto& [number, cover] : tables.covers)
    cover.is_wanted = cover.is_wanted && !is_flat(cover.pool);
  for (auto& row : tables.hedges.rows)
    if (is_flat(row.pool) && is_flat(row.rule.to_pool)) {
      row.owed = {};
      for (const auto& order : row.open)
        row.owed += -order.amount;
    }
}

/// Below level 8 no change was refused for being late.
std::string old_verdicts::prepare_change(const risk::rule_book& rules, risk::command::any& change) const {
  if (level_ < 8)
    risk::set_read_version(change, rules.version());
  return level_ < 9 ? why_no_room(rules, change) : std::string{};
}

} // namespace cafnode::migrate
