#include "actors/session/gate/risk_check.hpp"

#include "actors/orders/instrument_book.hpp"
#include "actors/orders/kept_ledger.hpp"
#include "actors/risk/risk_board.hpp"
#include "actors/session/asked_again.hpp"
#include "actors/session/tenure.hpp"
#include "actors/venues/combination_name.hpp"

namespace cafnode::session::gate {

const std::string& risk_check::pool() const {
  const auto& context = core_.context;
  return context.outside.tenure ? context.outside.tenure->pool : context.config.name;
}

risk::checked_request risk_check::placing(const place_order& wanted) const {
  return risk::placing(pool(), {wanted.id, terms_of(wanted), 0, 0, wanted.origin});
}

risk::checked_request risk_check::editing(const orders::intent& one, std::optional<base::numeric> amount,
                                          std::optional<base::numeric> price) const {
  return risk::editing(pool(), one, amount.value_or(one.amount), price.value_or(one.price));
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
  if (rules.limits().empty())
    return false;
  const auto& context = core_.context;
  const auto now = core_.now();
  const auto table = context.outside.instruments ? context.outside.instruments->table() : nullptr;
  const auto* listed = table ? table->find(request.terms.instrument) : nullptr;
  auto& evidence = request.evidence.emplace(risk::evidence_of(listed));
  evidence.at_ms = context.exchange.ms(now);
  evidence.is_reducing = reduces(request.terms.reduce_only, request.terms.instrument) &&
                         context.can_write(orders::features::reducing_orders);
  if (!risk::needs_mark(rules, request))
    return false;
  const auto read = context.outside.risk->marks().ask({context.config.exchange, request.terms.instrument}, now.steady);
  evidence.mark = risk::valid_mark(read.mark, listed);
  return evidence.is_reducing ? read.is_new : read.is_coming;
}

risk_check::preview risk_check::look(risk::checked_request request) const {
  const auto& outside = core_.context.outside;
  if (!outside.risk)
    return {};
  const auto rules = outside.risk->rules();
  if (auto refused = risk::check_rules(*rules, request)) {
    const auto& origin = request.origin;
    // Another node has seen the lease or the key in the log, and this one has not read that far.
    const bool is_behind = outside.tenure && !origin.key.empty() &&
                           (origin.lease > rules->last_lease() || !rules->keys().contains(origin.key));
    return {std::move(refused), is_behind};
  }
  const bool is_coming = add_evidence(*rules, request);
  auto refused = risk::check_prices(*rules, request);
  if (!refused) // a reducing order waits a moment for its collar
    return {{}, is_coming};
  bool may_wait = refused->reason == refusal_reason::stale_mark && is_coming;
  if (refused->reason == refusal_reason::no_instrument_data && outside.instruments) {
    may_wait = !outside.instruments->table();
    if (!may_wait) // it may have been listed since
      outside.instruments->doubt();
  }
  return {std::move(refused), may_wait};
}

risk_check::clearance risk_check::clear(risk::checked_request request) const {
  const auto& context = core_.context;
  const auto& board = context.outside.risk;
  if (!board)
    return {};
  if (context.outside.tenure) {
    add_evidence(*board->rules(), request);
    if (request.evidence && !context.can_write(orders::features::loss_windows))
      request.evidence->unit_size = {};
    return {{}, request.evidence};
  }
  auto lock = board->admit();
  const auto rules = board->rules();
  add_evidence(*rules, request);
  const auto exposure = [&context](std::string_view key, std::string_view instrument) {
    orders::exposure sum; // a connection has a ledger for each client ID that it has had
    for (const auto& each : context.orders->records().opened())
      if (each->connection() == context.orders->connection())
        sum += each->read([&](const orders::ledger& book) { return book.exposure_of(key, instrument); });
    return sum;
  };
  return {risk::check_all(*rules, request, exposure, board->own_rates()), {}, std::move(lock)};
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

} // namespace cafnode::session::gate
