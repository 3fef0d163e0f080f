#include "actors/venues/rest/client.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::venues::rest {

http_request unsigned_request(const call& what) {
  http_request request;
  request.method = !what.method.empty() ? what.method : what.body.empty() ? "GET" : "POST";
  request.target = what.query.empty() ? what.path : what.path + '?' + what.query;
  request.body = what.body;
  if (!what.body.empty())
    request.headers.emplace_back("Content-Type", "application/json");
  return request;
}

void client::ask(call what, handler done, int tries) {
  const auto& config = shared_.config();
  const auto deadline = what.deadline.value_or(what.only_reads() ? config.query_deadline : config.answer_deadline);
  asked_ += what.order_request == 0 ? 1 : 0;
  waiters_.emplace(queue_.add(std::move(what), deadline, shared_.now().steady), waiter{std::move(done), tries});
  send();
}

void client::refresh_time() {
  if (!std::exchange(refreshes_time_, true))
    ask(time_call(), [this](const outcome&) { refreshes_time_ = false; });
}

void client::send() {
  if (!shared_.is_over())
    queue_.send([this](const call& what) { return sign(what); }, shared_.now().steady, shared_.out());
}

request_failed client::unreadable(std::string_view path, json::reader& in) {
  return unreadable(path, in.take_fault().value_or(protocol_fault{fault_kind::wrong_shape, "cannot be read"}));
}

request_failed client::unreadable(std::string_view path, protocol_fault fault) {
  if (holds_secrets(path))
    fault.text.clear();
  auto text = std::string{path} +
              (fault.kind == fault_kind::not_json ? ": the answer is no JSON: " : ": the answer makes no sense: ") +
              fault.detail;
  shared_.out().emit(fault);
  return {0, 0, disposition::unknown, std::move(text)};
}

request_failed client::http_failure(const std::string& path, const http_answer& answer) const {
  if (answer.status == 0)
    return {0, 0, answer.sent ? disposition::unknown : disposition::retry, path + ": " + answer.fault};
  auto text = path + ": HTTP " + std::to_string(answer.status);
  if (answer.status == 401)
    return {
        0, 401, disposition::fatal, text + "; check client_id and client_secret", false, refusal_reason::not_permitted};
  if (answer.status == 429)
    return {0, 429, disposition::retry, text, false, refusal_reason::over_budget};
  if (answer.status == 404)
    text.append("; is this ").append(shared_.exchange()).append("'s REST host?");
  return {0, answer.status, disposition::unknown, std::move(text)};
}

void client::answered(const http_answer& answer) {
  auto request = queue_.take(answer.request);
  if (!request)
    return;
  auto result = outcome_of(*request, answer);
  result.sent_at = request->sent_at;
  finish(std::move(*request), result);
  send();
}

void client::finish(entry request, const outcome& result) {
  auto waiting = std::move(waiters_.extract(request.id).mapped());
  settled_ += request.what.order_request == 0 ? 1 : 0;
  if (shared_.is_over())
    return;
  if (result.may_repeat && request.what.only_reads() && waiting.tries < tries_max)
    return ask(std::move(request.what), std::move(waiting.done), waiting.tries + 1);
  waiting.done(result);
}

void client::tick() {
  while (auto late = queue_.take_overdue(shared_.now().steady)) {
    const bool sent = late->sent_at.has_value();
    const auto text = late->what.path + (sent ? ": no answer within " : ": could not be sent within ") +
                      std::to_string(late->deadline.count()) + " ms";
    finish(std::move(*late), {request_failed{0, 0, sent ? disposition::unknown : disposition::retry, text}});
  }
  send();
}

} // namespace cafnode::venues::rest
