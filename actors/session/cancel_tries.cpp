#include "actors/session/cancel_tries.hpp"

#include "actors/session/board.hpp"
#include "runtime/process/tell.hpp"

#include <utility>

namespace cafnode::session {

namespace {

/// What the tries by a label take with credits to spare. Later ones would only take the credits of a marker.
constexpr std::chrono::seconds label_tries_span{8};

} // namespace

caf::actor gate_that_cancels(const connection_record& connection) {
  const auto now_in = connection.view().phase;
  return now_in == phase::reconciling || now_in == phase::live ? connection.gate() : caf::actor{};
}

void cancel_tries::collect(base::time_point unwanted_since, base::duration patience, base::time_point now) {
  if (!under_way_)
    return;
  const auto result = under_way_->result.load();
  if (result == cancel_result::pending && now - sent_at_ < patience)
    return;
  if (result == cancel_result::pending) {
    silent_gate_ = asked_gate_;
    silent_until_ = now + patience;
  }
  if (result == cancel_result::gone)
    may_have_fired_ = under_way_->is_stop;
  if (result != cancel_result::pending && !(result == cancel_result::gone && may_have_fired_))
    retry_.note(result, !under_way_->order_id.empty() || now - unwanted_since > label_tries_span, now);
  ++turn_;
  under_way_ = nullptr;
}

bool cancel_tries::is_due(const venues::order_report& order, base::time_point now) {
  if (auto target = order.label + ' ' + order.order_id; std::exchange(target_, target) != target)
    retry_ = {};
  return retry_.is_due(now);
}

void cancel_tries::send(const std::string& instrument, const venues::order_report& order,
                        std::span<const caf::actor> gates, base::time_point now) {
  under_way_ = std::make_shared<relayed_cancel>();
  under_way_->instrument = instrument;
  under_way_->order_id = may_have_fired_ && order.trigger ? std::string{} : order.order_id;
  under_way_->label = order.label;
  under_way_->is_stop = order.trigger && !may_have_fired_;
  sent_at_ = now;
  if (now < silent_until_ && gates[turn_ % gates.size()].id() == silent_gate_)
    ++turn_;
  const auto& gate = gates[turn_ % gates.size()];
  asked_gate_ = gate.id();
  process::tell_anonymous(gate, relay_cancel{under_way_});
}

} // namespace cafnode::session
