#include "actors/venues/bybit/connection.hpp"

#include "actors/venues/bybit/errors.hpp"

#include <cstdlib>

namespace cafnode::bybit {

scratch& thread_scratch() {
  static thread_local scratch memory;
  return memory;
}

void connection::heard_time(std::int64_t exchange_ms, base::time_point asked) {
  constexpr std::int64_t off_max_ms = 1000;
  if (!venues::rest::clock_offset::is_plausible(exchange_ms))
    return;
  clock_.heard(exchange_ms, asked, now_.steady);
  heard_ms_ = exchange_ms;
  const auto ahead_ms = base::to_unix_ms(now_.wall) - exchange_ms;
  const auto took_ms = std::chrono::ceil<std::chrono::milliseconds>(now_.steady - asked).count();
  if (!has_login() || (ahead_ms > -off_max_ms && ahead_ms < off_max_ms + took_ms) ||
      std::exchange(has_told_clock_, true))
    return;
  out_->emit(venues::upkeep_failed{"this machine's clock is " + std::to_string(std::abs(ahead_ms)) + " ms " +
                                   (ahead_ms > 0 ? "ahead of" : "behind") +
                                   " Bybit's: requests are dated by Bybit's; check the time service"});
}

void connection::set_deadlines(const venues::live_settings& settings) {
  config_.answer_deadline = settings.answer_deadline;
  config_.query_deadline = settings.query_deadline;
}

void connection::send(venues::lane to, std::string_view frame) {
  if (!is_over_)
    out_->send(to, frame);
}

void connection::complain(const venues::protocol_fault& fault) {
  out_->emit(fault);
  if (fault.kind == fault_kind::not_json && faults_.record(now_.steady) == venues::fault_meter::verdict::leave)
    give_up(venues::give_up::unavailable, "too many frames that are no JSON, the last one: " + fault.detail);
}

void connection::tell_notes(const reader& in) {
  for (const auto& note : in.notes())
    out_->emit(note);
}

void connection::give_up(venues::give_up why, std::string_view text, std::chrono::milliseconds retry_after) {
  if (!std::exchange(is_over_, true))
    out_->close(why, text, retry_after);
}

void connection::refuse_hedge_mode(std::string_view instrument) {
  give_up(venues::give_up::refused, std::string{instrument.substr(0, 40)}.append(hedge_mode_advice));
}

} // namespace cafnode::bybit
