#include "actors/session/gate/unlogged_orders.hpp"

#include "actors/orders/refused_questions.hpp"
#include "actors/session/gate/outcomes.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::session::gate {

namespace {

order_outcome outcome_of(const unlogged_orders::answer& taken) {
  if (!taken.was_sent)
    return refusal_for(gate_verdict::not_live);
  if (taken.failure == nullptr)
    return as_done();
  const auto disposition = taken.failure->disposition;
  return orders::is_final_refusal(disposition) || disposition == venues::disposition::back_off
             ? refusal_of(reason_of(*taken.failure), taken.failure->text)
             : failure_of(request_end::unknown, refusal_reason::none, taken.failure->text);
}

} // namespace

bool unlogged_orders::admit(const std::string& instrument) {
  return core_.policy.admit_cancel(true, core_.now().steady, {venues::endpoint_place, instrument}) ==
         gate_verdict::pass;
}

std::int64_t unlogged_orders::next_label_ms() {
  return labelled_ms_ = std::max(labelled_ms_ + 1, core_.context.exchange.ms(core_.now()));
}

void unlogged_orders::send(venues::order_request order, std::int64_t valid_until_ms, std::uint64_t epoch,
                           permission_check stopped, on_outcome finish) {
  order.valid_until_ms = valid_until_ms;
  const auto token = core_.next_token();
  auto slot = core_.policy.take_slot();
  slot.set_deadline(core_.now().steady + core_.context.config.gate.valid_for);
  sent_.emplace(token, sent_order{order, std::move(slot), std::move(finish)});
  core_.send({token, std::move(order), epoch, std::move(stopped)});
}

void unlogged_orders::close(const close_unlogged& wanted) {
  if (!core_.can_cancel || !admit(wanted.order.instrument))
    return wanted.finish(refusal_for(core_.can_cancel ? gate_verdict::over_rate : gate_verdict::not_live));
  send(wanted.order, core_.context.exchange.ms(core_.now() + core_.context.config.gate.valid_for), 0, {},
       wanted.finish);
}

void unlogged_orders::repeat(const repeat_exit& exit) {
  if (*exit.is_sent || !core_.is_live || !core_.may_decide())
    return;
  core_.policy.admit_paid(); // this node may have one request a second, and a new order may have taken it
  *exit.is_sent = true;
  send(exit.order, exit.order.valid_until_ms, core_.epoch(), {});
}

std::optional<unlogged_orders::answer> unlogged_orders::take(const order_news& news) {
  auto sent = sent_.extract(news.token);
  if (!sent)
    return std::nullopt;
  const auto now = core_.now().steady;
  answer taken{std::move(sent.mapped().order), !std::holds_alternative<not_sent>(news.what),
               std::get_if<venues::request_failed>(&news.what)};
  if (taken.was_sent)
    sent.mapped().slot.settle(taken.failure, now);
  else
    sent.mapped().slot.unsent(now);
  core_.policy.answered();
  if (taken.failure != nullptr && taken.failure->disposition == venues::disposition::back_off)
    core_.policy.drain(now);
  if (const auto& finish = sent.mapped().finish)
    finish(outcome_of(taken));
  return taken;
}

void unlogged_orders::forget() {
  for (auto& [token, sent] : std::exchange(sent_, {})) {
    sent.slot.lost(core_.now().steady);
    core_.policy.answered();
  }
}

} // namespace cafnode::session::gate
