#include "actors/venues/bybit/rest_client.hpp"

#include "actors/venues/bybit/decode_rest.hpp"
#include "actors/venues/bybit/encode.hpp"
#include "actors/venues/bybit/errors.hpp"
#include "actors/venues/bybit/venue.hpp"

#include <algorithm>

namespace cafnode::bybit {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds rest_window_min{5000};
constexpr milliseconds rest_pause_max{1000}; // Bybit counts by the second
constexpr std::int64_t reserve_divisor = 3;

limit_status limits_in(const venues::http_answer& answer) {
  limit_status found;
  for (const auto& [name, text] : answer.headers) {
    std::int64_t value = 0;
    if (!venues::parse_plain_whole(text, value))
      continue;
    if (name == "x-bapi-limit")
      found.limit = value;
    else if (name == "x-bapi-limit-status")
      found.remaining = value;
    else if (name == "x-bapi-limit-reset-timestamp")
      found.reset_ms = value;
  }
  return found;
}

} // namespace

venues::rest::call rest_client::time_call() const {
  return {.path = "/v5/market/time", .is_signed = false, .is_urgent = true};
}

venues::http_request rest_client::sign(const venues::rest::call& what) {
  const auto& config = link_.config();
  if (what.valid_until_ms != 0) { // however long it has waited in the queue
    const auto timestamp_ms = std::min(link_.exchange_ms(), what.valid_until_ms - 1);
    return write_http(what, config, {timestamp_ms, what.valid_until_ms - timestamp_ms});
  }
  // A mass cancel must not act long after its caller has stopped waiting for it.
  const auto window = what.body.empty() ? std::max(config.query_deadline, rest_window_min) : config.answer_deadline;
  return write_http(what, config, {link_.exchange_ms(), window.count()});
}

rest_outcome rest_client::read_answer(const entry& request, const venues::http_answer& answer) {
  const auto& path = request.what.path;
  rest_outcome outcome{.limits = limits_in(answer)};
  if (answer.status == registry_row.address.ban_status) {
    outcome.failure = {0, answer.status, venues::disposition::retry,
                       path + ": HTTP " + std::to_string(answer.status) +
                           ": Bybit has banned this outgoing address for its rate, or does not serve its region"};
    if (!survives_ban_)
      link_.give_up(venues::give_up::banned, outcome.failure->text,
                    std::max<milliseconds>(registry_row.address.ban_lasts, answer.retry_after));
    return outcome;
  }
  if (answer.status != 200) {
    outcome.failure = http_failure(path, answer);
    return outcome;
  }
  auto& memory = venues::rest::thread_scratch();
  rest_head head;
  if (!memory.start_on_copy(answer.body) || !read_rest_head(memory.in, head)) {
    outcome.failure = unreadable(path, memory.in);
    return outcome;
  }
  link_.heard_time(head.exchange_ms, *request.sent_at);
  outcome.exchange_ms = venues::rest::clock_offset::is_plausible(head.exchange_ms) ? head.exchange_ms : 0;
  if (head.code != 0)
    outcome.failure = failure_of(path, head.code, head.message);
  else
    outcome.result = &memory.in;
  outcome.body = {memory.body.data(), answer.body.size()};
  return outcome;
}

rest_outcome rest_client::outcome_of(const entry& request, const venues::http_answer& answer) {
  auto outcome = read_answer(request, answer);
  const bool is_over_rate = outcome.failure && outcome.failure->reason == venues::refusal_reason::over_budget;
  // Queries stop short of the limit: more of them are under way, also those of the account's other connections.
  const auto reserve = request.what.body.empty() ? outcome.limits.limit / reserve_divisor : 0;
  if (is_over_rate || (outcome.limits.remaining && *outcome.limits.remaining <= reserve)) {
    const milliseconds told{outcome.limits.reset_ms - link_.exchange_ms()};
    // Before the limit is exceeded, the header has the present time.
    const auto wait = is_over_rate && told > milliseconds{0} ? std::min(told, rest_pause_max) : rest_pause_max;
    pause(request.what.path, std::max(wait, answer.retry_after));
  }
  const auto code = outcome.failure ? outcome.failure->code : 0;
  if (code == code_outside_window && outcome.exchange_ms == 0)
    refresh_time();
  outcome.may_repeat = code == code_outside_window || code == code_over_rate;
  return outcome;
}

} // namespace cafnode::bybit
