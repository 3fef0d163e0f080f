#include "trading/strategy_service.hpp"

#include "actors/pool/pool_board.hpp"
#include "runtime/process/fence.hpp"

namespace cafnode::trading {

namespace {

/// Time for a strategy to reach another node before the master gives this one up.
constexpr std::chrono::milliseconds failover_margin{500};

constexpr std::string_view not_writable = "this node has halted, but its part of the log does not run now: other nodes "
                                          "may still trade. It writes the halt later; halt at the other nodes too";

} // namespace

strategy_service::strategy_service(std::shared_ptr<own_rules> own, std::shared_ptr<order_service> orders,
                                   std::shared_ptr<risk::risk_board> risk,
                                   std::shared_ptr<const pool::pool_board> pools, const base::clock_source& clock)
    : own_{std::move(own)},
      orders_{std::move(orders)},
      risk_{std::move(risk)},
      pools_{std::move(pools)},
      clock_{clock} {
  if (!pools_)
    risk_->own().bind_units = [rules = std::weak_ptr{own_}](const risk::command::bind_units& what) {
      if (const auto alive = rules.lock())
        alive->change(what, [](const session::order_outcome&) {});
    };
}

void strategy_service::change(risk::command::any what, milliseconds deadline, session::on_outcome finish) {
  if (process::is_caller_fenced()) // what a replaced guard has found is old, and it hears no answer
    return;
  if (!orders::is_trading_thread())
    return orders::post_to_trading_thread([self = shared_from_this(), what = std::move(what), deadline,
                                           finish = std::move(finish)] { self->change(what, deadline, finish); });
  if (!pools_)
    return own_->change(what, finish);
  risk::set_read_version(what, risk_->rules()->version());
  const auto* halt = std::get_if<risk::command::halt>(&what);
  if (halt == nullptr)
    return orders_->change_rules(std::move(what), deadline, std::move(finish));
  risk_->halt_here(halt->scope, halt->rule);
  orders_->change_rules(std::move(what), deadline, [finish = std::move(finish)](const session::order_outcome& said) {
    if (said.end != session::request_end::unavailable)
      return finish(said);
    finish(session::failure_of(session::request_end::unknown, said.reason, std::string{not_writable}));
  });
}

void strategy_service::book(const std::string& pool, const std::vector<risk::command::any>& bookings,
                            milliseconds deadline) {
  if (process::is_caller_fenced())
    return;
  if (!pools_)
    return orders::on_trading_thread([&] { own_->book(pool, bookings); });
  for (const auto& booking : bookings)
    orders_->change_rules(booking, deadline, [](const session::order_outcome&) {});
}

void strategy_service::end_own_leases() {
  orders::on_trading_thread([this] { own_->end_leases(); });
}

void strategy_service::hold(const risk::command::hold_lease& wanted, milliseconds deadline, on_lease finish) {
  const auto& key = wanted.key;
  const auto& session = wanted.session;
  const milliseconds timeout{wanted.timeout_ms};
  risk_->leases().start_ahead(key, session, timeout, clock_.now().steady);
  const bool has_lease = risk_->rules()->find_lease(key, session) != nullptr;
  const auto on_held = [risk = risk_, clock = &clock_, key, session, timeout, has_lease,
                        finish = std::move(finish)](const session::order_outcome& held) {
    if (!held.is_done())
      return finish(base::failure{held});
    const auto rules = risk->rules();
    const auto* lease = rules->find_lease(key, session);
    if (lease == nullptr)
      return finish(base::failure{session::failure_of(
          session::request_end::unavailable, session::refusal_reason::lease_ended, "the lease has ended already")});
    // If it has run out here during the wait, its release may already follow in the log.
    if (has_lease && !risk->leases().is_running(key, session, clock->now().steady))
      return finish(
          base::failure{session::failure_of(session::request_end::unavailable, session::refusal_reason::not_master,
                                            "the log took longer than the lease lasts: ask again")});
    risk->leases().start(key, session, timeout, clock->now().steady);
    finish(lease->number);
  };
  change(wanted, deadline, on_held);
}

std::uint64_t strategy_service::renew(const std::string& key, const std::string& session) {
  const auto rules = risk_->rules();
  const auto* lease = rules->find_lease(key, session);
  return lease != nullptr && risk_->leases().renew(key, session, clock_.now().steady) ? lease->number : 0;
}

std::uint64_t strategy_service::join(const std::string& key, const std::string& session, milliseconds timeout) {
  const auto rules = risk_->rules();
  const auto* lease = is_current() ? rules->find_lease(key, session) : nullptr;
  if (lease != nullptr && !risk_->leases().renew(key, session, clock_.now().steady))
    risk_->leases().start_ahead(key, session, timeout, clock_.now().steady);
  return lease != nullptr ? lease->number : 0;
}

void strategy_service::release(const std::string& key, const std::string& session, milliseconds after) {
  risk_->leases().stop(key, session, clock_.now().steady + after);
  if (!pools_)
    own_->tick();
}

bool strategy_service::is_current() const {
  return !pools_ || pools_->read([this](const pool::pool_picture& picture) {
    return picture.has_caught_up && clock_.now().steady + failover_margin < picture.lease_until;
  });
}

} // namespace cafnode::trading
