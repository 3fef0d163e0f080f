#include "actors/venues/rest/connection.hpp"

#include "runtime/base/invariant.hpp"

#include <cstdlib>

namespace cafnode::venues::rest {

bool scratch::start_on_copy(std::string_view text) {
  body.assign(text).append(64, ' ');
  return in.start({body.data(), text.size()});
}

scratch_use::scratch_use() {
  CAFNODE_INVARIANT(!memory.is_in_use, "a frame was received from inside an outbox call");
  memory.is_in_use = true;
}

scratch& thread_scratch() {
  static thread_local scratch memory;
  return memory;
}

void connection::heard_time(std::int64_t exchange_ms, base::time_point asked) {
  constexpr std::int64_t off_max_ms = 1000;
  if (!clock_offset::is_plausible(exchange_ms))
    return;
  clock_.heard(exchange_ms, asked, now_.steady);
  const auto ahead_ms = base::to_unix_ms(now_.wall) - exchange_ms;
  const auto took_ms = std::chrono::ceil<std::chrono::milliseconds>(now_.steady - asked).count();
  // An answer that waited out a pause of ours would set the clock back, and every order would be born too late.
  heard_ms_ = took_ms > off_max_ms ? clock_.at(now_) : exchange_ms;
  heard_asked_at_ = asked;
  if (!has_login() || (ahead_ms > -off_max_ms && ahead_ms < off_max_ms + took_ms) ||
      std::exchange(has_told_clock_, true))
    return;
  out_->emit(upkeep_failed{"this machine's clock is " + std::to_string(std::abs(ahead_ms)) + " ms " +
                           (ahead_ms > 0 ? "ahead of " : "behind ") + std::string{exchange_} +
                           "'s: requests are dated by " + std::string{exchange_} + "'s; check the time service"});
}

void connection::set_deadlines(const live_settings& settings) {
  config_.answer_deadline = settings.answer_deadline;
  config_.query_deadline = settings.query_deadline;
}

void connection::send(venues::lane to, std::string_view frame) {
  if (!is_over_)
    out_->send(to, frame);
}

void connection::complain(const protocol_fault& fault) {
  out_->emit(fault);
  if (fault.kind == fault_kind::not_json && faults_.record(now_.steady) == fault_meter::verdict::leave)
    give_up(venues::give_up::unavailable, "too many frames that are no JSON, the last one: " + fault.detail);
}

void connection::tell_notes(const json::reader& in) {
  for (const auto& note : in.notes())
    out_->emit(note);
}

void connection::give_up(venues::give_up why, std::string_view text, std::chrono::milliseconds retry_after) {
  if (!std::exchange(is_over_, true))
    out_->close(why, text, retry_after);
}

void connection::refuse_settings(std::string_view why) {
  if (!is_over_ && !out_->stays_to_cancel(why))
    give_up(venues::give_up::refused, why);
}

bool is_refused_for_good(const request_failed& failure) noexcept {
  const auto how = failure.disposition;
  return how == disposition::fatal || how == disposition::reject || how == disposition::our_bug;
}

void connection::fail_setup(const request_failed& failure) {
  give_up(is_refused_for_good(failure) ? venues::give_up::refused : venues::give_up::unavailable, failure.text);
}

} // namespace cafnode::venues::rest
