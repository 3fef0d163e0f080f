#include "control/cluster/role_event.hpp"

#include "control/telemetry/telemetry.hpp"
#include "runtime/observe/generated/event_fields.hpp"

namespace cafnode::control {

std::array<std::pair<std::string_view, std::int64_t>, 6> steps_of(const consensus::waterfall& steps) {
  const auto us = [&steps](base::time_point at) { return (at - steps.last_heard) / std::chrono::microseconds{1}; };
  return {{{"suspected", us(steps.suspected)},
           {"asked", us(steps.asked)},
           {"voted", us(steps.voted)},
           {"committed", us(steps.committed)},
           {"barrier", us(std::max(steps.barrier, steps.committed))},
           {"acting", us(steps.acting)}}};
}

std::string_view cause_of(const consensus::election& won) {
  constexpr std::array<std::string_view, 4> sentences{
      "no master was heard of", "most voters lost contact with the previous master", "the previous master handed over",
      "an operator had the previous master hand over"};
  return sentences[std::min(static_cast<std::size_t>(won.why), sentences.size() - 1)];
}

observe::event to_event(const consensus::log_status& now, consensus::node_role before, bool is_takeover,
                        base::moment at) {
  observe::event happened;
  happened.at = at;
  happened.kind = telemetry::role_changed;
  happened.subject = now.owner.node;
  happened.cause = now.master.empty() ? now.why_not : now.master + " is master";
  event_fields::role_changed fields{.from = word_of(before),
                                    .to = word_of(now.role),
                                    .epoch = now.term,
                                    .master = now.master.empty() ? "none" : now.master};
  if (now.role == consensus::node_role::master)
    happened.cause = is_takeover ? cause_of(*now.won) : "its lease holds again";
  if (is_takeover) {
    const auto [suspected, asked, voted, committed, barrier, acting] = steps_of(now.won->steps);
    const auto ms = [](const auto& step) { return (step.second + 500) / 1000; };
    fields.suspected_ms = ms(suspected);
    fields.asked_ms = ms(asked);
    fields.voted_ms = ms(voted);
    fields.committed_ms = ms(committed);
    fields.barrier_ms = ms(barrier);
    fields.acting_ms = ms(acting);
  }
  happened.fields = std::move(fields);
  return happened;
}

observe::event to_event(const consensus::log_alarm& alarm, base::moment at) {
  observe::event happened;
  happened.at = at;
  happened.kind = cluster_alarm_kind;
  happened.subject = alarm.node;
  happened.cause = alarm.text;
  const std::string_view what = alarm.what == consensus::log_alarm::kind::split ? "split" : "voter_lags";
  happened.fields = event_fields::cluster_alarm{.what = what, .raised = alarm.is_raised};
  return happened;
}

} // namespace cafnode::control
