#include "actors/venues/okx/rest_client.hpp"

#include "actors/venues/okx/decode_rest.hpp"
#include "actors/venues/okx/encode.hpp"
#include "actors/venues/okx/venue.hpp"

#include <algorithm>

namespace cafnode::okx {

namespace {

constexpr std::string_view time_path = "/api/v5/public/time";
constexpr std::chrono::milliseconds rate_pause{1100}; // twice outlasts OKX's window
constexpr std::chrono::milliseconds rate_pause_max{10'000};
constexpr std::chrono::milliseconds clock_pause{500}; // until the time has been asked for

} // namespace

venues::rest::call rest_client::time_call() const {
  return {.path = std::string{time_path}, .is_signed = false, .is_urgent = true};
}

void rest_client::slow_down(std::string_view path, std::chrono::milliseconds retry_after) {
  pause(std::string{path}, std::clamp(retry_after, rate_pause, rate_pause_max));
}

venues::http_request rest_client::sign(const venues::rest::call& what) {
  extra_queries_ += what.only_reads() && what.path.find("-algo") != std::string::npos ? 2 : 0;
  return write_http(what, link_.config(), link_.exchange_ms());
}

venues::request_failed rest_client::status_failure(const std::string& path, const venues::http_answer& answer) const {
  auto failure = http_failure(path, answer);
  if (answer.status == registry_row.address.region_status) {
    failure.disposition = venues::disposition::fatal;
    failure.reason = venues::refusal_reason::not_permitted;
    failure.text += ": OKX does not serve the region of this outgoing address";
  } else if (answer.status == 403) {
    failure.disposition = venues::disposition::retry;
    failure.text += ": OKX's firewall refuses this outgoing address";
  }
  return failure;
}

/// Errors come with any status, and most of them with a code in the body.
rest_outcome rest_client::read_answer(const entry& request, const venues::http_answer& answer) {
  const auto& path = request.what.path;
  auto& memory = venues::rest::thread_scratch();
  rest_head head;
  const bool is_read = answer.status != 0 && memory.start_on_copy(answer.body) && read_rest_head(memory.in, head);
  constexpr int own_code_min = 50'000; // a gateway writes its status there
  if (answer.status != 200 &&
      (!is_read || head.code < own_code_min || answer.status == registry_row.address.region_status))
    return {status_failure(path, answer)};
  if (!is_read)
    return {unreadable(path, memory.in)};
  if (head.exchange_us != 0)
    link_.heard_time(head.exchange_us / 1000, *request.sent_at);
  const bool is_for_orders = path == cancel_batch_path || request.what.order_request != 0;
  const bool has_results = is_for_orders && head.has_data && head.code <= 2; // all, or some, have failed
  if (head.code != 0 && !has_results)
    return {failure_of(path, head.code, head.message)};
  if (path != time_path)
    return {std::nullopt, &memory.in};
  const auto data = memory.in.here();
  time_row time;
  if (!read_first(memory.in, time))
    return {unreadable(path, memory.in)};
  memory.in.go_to(data);
  link_.heard_time(time.at_ms, *request.sent_at);
  return {std::nullopt, &memory.in, venues::rest::clock_offset::is_plausible(time.at_ms) ? time.at_ms : 0};
}

rest_outcome rest_client::outcome_of(const entry& request, const venues::http_answer& answer) {
  auto outcome = read_answer(request, answer);
  if (!outcome.failure)
    return outcome;
  const auto& path = request.what.path;
  const bool is_over_rate = outcome.failure->reason == venues::refusal_reason::over_budget;
  const bool is_stale = outcome.failure->reason == venues::refusal_reason::expired && request.what.is_signed;
  if (is_stale)
    refresh_time();
  outcome.may_repeat = is_over_rate || is_stale;
  if (path == timer_path) // it keeps its own pace, and must not wait in a queue while the permit ends
    return outcome;
  if (is_over_rate)
    slow_down(path, answer.retry_after);
  else if (is_stale)
    pause(path, clock_pause);
  return outcome;
}

} // namespace cafnode::okx
