#include "actors/session/time_sharer.hpp"

#include "actors/risk/account_board.hpp"
#include "actors/risk/risk_board.hpp"
#include "actors/session/messages.hpp"
#include "runtime/base/points.hpp"
#include "runtime/process/tell.hpp"

namespace cafnode::session {

void time_sharer::operator()(const orders::clock_reading& reading) {
  constexpr std::int64_t confirmed_every_ms = 1'000; // it takes a lock, and most answers are to orders
  if (risk && std::abs(reading.exchange_ms - confirmed_ms) >= confirmed_every_ms) {
    confirmed_ms = reading.exchange_ms;
    risk->accounts().time()->hear_exchange(exchange, reading, clock->now());
  }
  // Without the time of its request, which is zero then, a slow answer looks like a step back.
  if (reading.asked == base::time_point{} || !steps->shows_step_back(reading) || CAFNODE_MUTANT(clock_step_not_shared))
    return;
  // A client that is not running learns the time when it connects.
  for (const auto& record : connections->all())
    if (record->exchange() == exchange)
      process::tell_anonymous(record->client(), clock_set_back{reading.exchange_ms, reading.asked, reading.read});
}

} // namespace cafnode::session
