#include "actors/session/gate_policy.hpp"

#include "runtime/base/invariant.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::session {

namespace {

constexpr std::chrono::milliseconds wait_min{5};
constexpr std::chrono::milliseconds wait_max{1000};

} // namespace

std::string explain(gate_verdict verdict) {
  switch (verdict) {
  case gate_verdict::pass:
    return "passes";
  case gate_verdict::not_live:
    return "the connection is not live: nothing was sent; try again when it is";
  case gate_verdict::over_rate:
    return "the account's rate budget is spent: nothing was sent; try again in a second";
  case gate_verdict::too_many_asked:
    return "too many order requests wait for their answers: nothing was sent; try again when some have come";
  case gate_verdict::held:
    return "the configuration of this connection is being changed: nothing was sent; try again when that is done";
  case gate_verdict::not_master:
    return "this node is not master now: nothing was sent; `cafctl master show` says which is";
  }
  return "refused";
}

gate_policy::gate_policy(gate_limits limits, spender& spending) : limits_{limits}, spending_{&spending} {
  use(limits);
}

void gate_policy::use(gate_limits limits) {
  limits_ = limits;
  CAFNODE_INVARIANT(limits.in_flight_max > 0, "a gate that lets nothing through");
}

bool gate_policy::has_slot(const charge& what, base::time_point now, base::time_point& free_at) {
  const auto& budget = spending_->budget();
  const auto slot = budget && what.endpoint != 0 ? budget->take_slot(what, now) : rate_budget::slot_answer{};
  if (slot.is_taken)
    slot_ = rate_slot{budget, what};
  free_at = now + slot.wait;
  is_instrument_full_ = slot.is_of_instrument;
  return slot.wait == base::duration{};
}

gate_verdict gate_policy::admit_order(bool live, base::time_point now, const charge& what, bool reduces) {
  if (!live)
    return gate_verdict::not_live;
  // Cancels have up to twice as many requests in flight as orders, and a reducing order must find room beside both.
  if (in_flight_ >= (reduces ? 4 : 1) * limits_.in_flight_max)
    return gate_verdict::too_many_asked;
  const auto& account = spending_->budget();
  if (account && !reduces && account->exits().is_claimed(now))
    return gate_verdict::over_rate;
  if (CAFNODE_MAYBE("gate.order_budget_spent") || !has_slot(what, now, order_slot_at_) || !spending_->take_order(now)) {
    slot_.unsent(now);
    if (account && reduces)
      account->exits().waits_until(now + order_wait(now));
    return gate_verdict::over_rate;
  }
  slot_.set_deadline(now + limits_.valid_for);
  ++in_flight_;
  return gate_verdict::pass;
}

bool gate_policy::has_cancel_slot(const charge& what, std::int64_t batch_room, base::time_point now) {
  if (has_slot(what, now, cancel_slot_at_))
    return true;
  base::time_point batch_at;
  if (batch_room == 0)
    return false;
  const auto in_batch =
      static_cast<std::uint8_t>(venues::endpoint_cancel_batch | (what.endpoint & venues::stop_endpoints));
  if (has_slot({in_batch, what.instrument, batch_room}, now, batch_at))
    return slot_.is_of_batch(); // not if no rule counts batches
  cancel_slot_at_ = std::min(cancel_slot_at_, batch_at);
  return false;
}

gate_verdict gate_policy::admit_cancel(bool live, base::time_point now, const charge& what, std::int64_t batch_room) {
  if (!live)
    return gate_verdict::not_live;
  if (CAFNODE_MAYBE("gate.cancel_budget_spent") || !has_cancel_slot(what, batch_room, now) ||
      !spending_->take_cancel(now)) {
    slot_.unsent(now);
    return gate_verdict::over_rate;
  }
  ++in_flight_;
  return gate_verdict::pass;
}

gate_verdict gate_policy::admit_query(std::int64_t credits, base::time_point now) {
  return !CAFNODE_MAYBE("gate.query_budget_spent") && spending_->take_query(credits, now) ? gate_verdict::pass
                                                                                          : gate_verdict::over_rate;
}

base::duration gate_policy::query_wait(std::int64_t credits, base::time_point now) const {
  return std::clamp<base::duration>(spending_->query_wait(credits, now), wait_min, wait_max);
}

base::duration gate_policy::order_wait(base::time_point now) const {
  return std::clamp<base::duration>(std::max(spending_->order_wait(now), order_slot_at_ - now), wait_min, wait_max);
}

base::duration gate_policy::cancel_wait(base::time_point now) const {
  return std::clamp<base::duration>(std::max(spending_->cancel_wait(now), cancel_slot_at_ - now), wait_min, wait_max);
}

void gate_policy::unsent(base::time_point now) {
  slot_.unsent(now);
  spending_->handed_on({1, 0, 0}, false, now);
  answered();
}

void gate_policy::answered() {
  CAFNODE_INVARIANT(in_flight_ > 0, "an answer to a request that was never admitted");
  --in_flight_;
}

void gate_policy::drain(base::time_point now) {
  spending_->drain(now);
}

} // namespace cafnode::session
