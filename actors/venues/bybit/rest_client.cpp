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

venues::request_failed http_failure(const std::string& path, const venues::http_answer& answer) {
  using venues::disposition;
  if (answer.status == 0)
    return {0, 0, answer.sent ? disposition::unknown : disposition::retry, path + ": " + answer.fault};
  const auto text = path + ": HTTP " + std::to_string(answer.status);
  if (answer.status == 401)
    return {0,
            401,
            disposition::fatal,
            text + "; check client_id and client_secret",
            false,
            venues::refusal_reason::not_permitted};
  if (answer.status == registry_row.address.ban_status)
    return {0, answer.status, disposition::retry,
            text + ": Bybit has banned this outgoing address for its rate, or does not serve its region"};
  if (answer.status == 429)
    return {0, 429, disposition::retry, text, false, venues::refusal_reason::over_budget};
  return {0, answer.status, disposition::unknown, answer.status == 404 ? text + "; is this Bybit's REST host?" : text};
}

} // namespace

venues::rest::call time_call() {
  return {.path = "/v5/market/time", .is_signed = false, .is_urgent = true};
}

void rest_client::ask(venues::rest::call what, handler done, int tries) {
  const auto deadline = what.body.empty() ? link_.config().query_deadline : link_.config().answer_deadline;
  waiters_.emplace(queue_.add(std::move(what), deadline, link_.now().steady), waiter{std::move(done), tries});
  ++asked_;
  send();
}

void rest_client::refresh_time() {
  if (!std::exchange(refreshes_time_, true))
    ask(time_call(), [this](const rest_outcome&) { refreshes_time_ = false; });
}

void rest_client::send() {
  if (link_.is_over())
    return;
  const auto sign = [this](const venues::rest::call& what) {
    const auto& config = link_.config();
    // A mass cancel must not act long after its caller has stopped waiting for it.
    const auto window = what.body.empty() ? std::max(config.query_deadline, rest_window_min) : config.answer_deadline;
    return write_http(what, config, {link_.exchange_ms(), window.count()});
  };
  queue_.send(sign, link_.now().steady, link_.out());
}

venues::request_failed rest_client::unreadable(std::string_view path, reader& in) {
  auto fault = in.take_fault().value_or(venues::protocol_fault{fault_kind::wrong_shape, "cannot be read"});
  if (path.starts_with("/v5/user/"))
    fault.text.clear(); // it has the key
  auto text = std::string{path} +
              (fault.kind == fault_kind::not_json ? ": the answer is no JSON: " : ": the answer makes no sense: ") +
              fault.detail;
  link_.out().emit(fault);
  return {0, 0, venues::disposition::unknown, std::move(text)};
}

rest_outcome rest_client::outcome_of(const entry& request, const venues::http_answer& answer) {
  const auto& path = request.what.path;
  rest_outcome outcome{.limits = limits_in(answer)};
  if (answer.status != 200) {
    outcome.failure = http_failure(path, answer);
    return outcome;
  }
  auto& memory = thread_scratch();
  memory.body.assign(answer.body).append(64, ' ');
  rest_head head;
  if (!memory.in.start({memory.body.data(), answer.body.size()}) || !read_rest_head(memory.in, head)) {
    outcome.failure = unreadable(path, memory.in);
    return outcome;
  }
  link_.heard_time(head.exchange_ms, *request.sent_at);
  outcome.exchange_ms = venues::rest::clock_offset::is_plausible(head.exchange_ms) ? head.exchange_ms : 0;
  if (head.code != 0)
    outcome.failure = failure_of(path, head.code, head.message);
  else
    outcome.result = &memory.in;
  return outcome;
}

void rest_client::answered(const venues::http_answer& answer) {
  auto request = queue_.take(answer.request);
  if (!request)
    return;
  if (answer.status == registry_row.address.ban_status && !survives_ban_)
    return link_.give_up(venues::give_up::banned, http_failure(request->what.path, answer).text,
                         std::max<milliseconds>(registry_row.address.ban_lasts, answer.retry_after));
  const auto outcome = outcome_of(*request, answer);
  const bool is_over_rate = outcome.failure && outcome.failure->reason == venues::refusal_reason::over_budget;
  // Queries stop short of the limit: more of them are under way, also those of the account's other connections.
  const auto reserve = request->what.body.empty() ? outcome.limits.limit / reserve_divisor : 0;
  if (is_over_rate || (outcome.limits.remaining && *outcome.limits.remaining <= reserve)) {
    const milliseconds told{outcome.limits.reset_ms - link_.exchange_ms()};
    // Before the limit is exceeded, the header has the present time.
    const auto wait = is_over_rate && told > milliseconds{0} ? std::min(told, rest_pause_max) : rest_pause_max;
    queue_.pause(request->what.path, link_.now().steady + std::max(wait, answer.retry_after));
  }
  finish(std::move(*request), outcome);
  send();
}

void rest_client::finish(entry request, const rest_outcome& outcome) {
  auto waiting = std::move(waiters_.extract(request.id).mapped());
  const auto code = outcome.failure ? outcome.failure->code : 0;
  if (code == code_outside_window && outcome.exchange_ms == 0)
    refresh_time();
  if ((code == code_outside_window || code == code_over_rate) && request.what.body.empty() && waiting.tries < tries_max)
    return ask(std::move(request.what), std::move(waiting.done), waiting.tries + 1);
  if (!link_.is_over())
    waiting.done(outcome);
}

void rest_client::tick() {
  while (auto late = queue_.take_overdue(link_.now().steady)) {
    const bool sent = late->sent_at.has_value();
    const auto text = late->what.path + (sent ? ": no answer within " : ": could not be sent within ") +
                      std::to_string(late->deadline.count()) + " ms";
    finish(std::move(*late),
           {venues::request_failed{0, 0, sent ? venues::disposition::unknown : venues::disposition::retry, text}});
  }
  send();
}

} // namespace cafnode::bybit
