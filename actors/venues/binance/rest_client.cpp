#include "actors/venues/binance/rest_client.hpp"

#include "actors/venues/binance/decode_answer.hpp"
#include "actors/venues/binance/encode.hpp"
#include "actors/venues/rest/query_string.hpp"

#include <algorithm>

namespace cafnode::binance {

namespace {

using std::chrono::milliseconds;

constexpr std::string_view time_path = "/fapi/v1/time";
constexpr milliseconds read_window_min{5000};
constexpr milliseconds rest_window_max{60'000};
constexpr milliseconds firewall_pause{5000};
constexpr milliseconds notice_pause{5000};

} // namespace

venues::rest::call symbol_call(std::string path, std::string_view symbol, std::int64_t weight, std::string_view more) {
  venues::rest::call what{.path = std::move(path), .weight = weight};
  if (!symbol.empty())
    venues::rest::add_parameter(what.query, "symbol", symbol);
  what.query.append(what.query.empty() || more.empty() ? "" : "&").append(more);
  return what;
}

venues::rest::call rest_client::time_call() const {
  return {.path = std::string{time_path}, .is_signed = false, .is_urgent = true};
}

milliseconds rest_client::write_window() const noexcept {
  return std::min(link_.config().answer_deadline, rest_window_max);
}

void rest_client::ask(venues::rest::call what, handler done) {
  if (!is_down_ || what.weight <= 1 || !what.is_signed || !what.only_reads())
    return client::ask(std::move(what), std::move(done));
  auto light = symbol_call("/fapi/v1/openOrders", "BTCUSDT", 1);
  light.is_urgent = what.is_urgent;
  behind_light_.emplace_back(std::move(what), std::move(done));
  if (behind_light_.size() > 1)
    return;
  client::ask(std::move(light), [this](const rest_outcome& answer) {
    const bool fails_too = is_down_ && answer.failure;
    for (auto& [heavy, finish] : std::exchange(behind_light_, {}))
      if (fails_too)
        finish(answer);
      else
        client::ask(std::move(heavy), std::move(finish));
  });
}

void rest_client::fail_setup(const venues::request_failed& failure) {
  if (link_.is_held())
    link_.give_up(venues::give_up::unavailable, failure.text, told_wait_);
  link_.fail_setup(failure);
}

venues::http_request rest_client::sign(const venues::rest::call& what) {
  auto complete = what;
  const auto window =
      what.only_reads() ? std::clamp(link_.config().query_deadline, read_window_min, rest_window_max) : write_window();
  if (what.is_signed)
    sign_query(complete.query, link_.secret(), {link_.exchange_ms(), window.count()});
  auto request = venues::rest::unsigned_request(complete);
  if (what.is_signed || what.path == listen_key_path)
    request.headers.emplace_back("X-MBX-APIKEY", link_.config().client_id);
  return request;
}

/// Nothing is quoted of an answer that may hold the listen key.
rest_outcome rest_client::unread(const std::string& path, reader& in) {
  if (path != listen_key_path)
    return {unreadable(path, in)};
  return {venues::request_failed{0, 0, venues::disposition::unknown, path + ": the answer cannot be read"}};
}

/// A search for orders or trades is repeated in silence, and may wait a minute for the weight of its address.
rest_outcome rest_client::unanswered(const entry& request, const venues::http_answer& answer) {
  rest_outcome outcome{http_failure(request.what.path, answer)};
  const auto now = link_.now().steady;
  const bool is_search = request.what.query.starts_with("symbol=") || request.what.path == income_path;
  if (!answer.sent && is_search && request.what.only_reads() && now >= next_notice_) {
    next_notice_ = now + notice_pause;
    link_.out().emit(venues::upkeep_failed{"a query waits: " + outcome.failure->text, {}});
  }
  return outcome;
}

rest_outcome rest_client::outcome_of(const entry& request, const venues::http_answer& answer) {
  const auto& path = request.what.path;
  if (answer.status == 0)
    return unanswered(request, answer);
  is_down_ = answer.status >= 500;
  auto& memory = venues::rest::thread_scratch();
  auto& in = memory.in;
  error_report error{answer.status};
  const bool is_json = memory.start_on_copy(answer.body);
  const auto begin = in.here();
  const bool is_read = is_json && (in.peek() == '{' ? read_error(in, error) : in.skip()) && is_whole(in);
  if (answer.status != 200 || (is_read && error.code < 0))
    return failed(request, answer, error);
  if (!is_read)
    return unread(path, in);
  in.go_to(begin);
  rest_outcome outcome{.result = &in};
  if (path == time_path) { // others have the time at which they were cached
    const auto time_ms = read_server_time(in);
    link_.heard_time(time_ms, *request.sent_at);
    outcome.exchange_ms = venues::rest::clock_offset::is_plausible(time_ms) ? time_ms : 0;
    in.go_to(begin);
  }
  return outcome;
}

rest_outcome rest_client::failed(const entry& request, const venues::http_answer& answer, error_report error) {
  const auto wait = answer.retry_after.count() > 0 ? answer.retry_after : error.wait_from(link_.exchange_ms());
  if (request.what.path == listen_key_path)
    error.message = error.code == code_unknown_listen_key ? "the listen key does not exist" : "";
  rest_outcome outcome{failure_of(request.what.path, error)};
  if (error.status == status_banned) {
    link_.give_up(venues::give_up::banned, outcome.failure->text, wait);
  } else if (error.status == status_region) {
    link_.give_up(venues::give_up::refused, outcome.failure->text);
  } else if (error.is_warning()) {
    told_wait_ = wait;
    link_.hold_until(link_.now().steady + wait);
    pause({}, wait);
  } else if (error.status == status_firewall) {
    pause({}, std::max(answer.retry_after, firewall_pause));
  } else if (error.code == code_outside_window || error.code == code_late_at_engine) {
    // The query is tried again when the time may be known.
    pause(request.what.path, 2 * (link_.now().steady - *request.sent_at) + milliseconds{10});
    refresh_time();
    outcome.may_repeat = true;
  }
  return outcome;
}

} // namespace cafnode::binance
