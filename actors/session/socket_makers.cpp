#include "actors/session/socket_makers.hpp"

#include <utility>

namespace cafnode::session {

net::http_question question_of(const venues::http_request& request) {
  return {request.method, request.target, request.headers, request.body};
}

venues::http_answer answer_of(venues::request_id request, net::http_outcome outcome) {
  venues::http_answer answer;
  answer.request = request;
  if (!outcome) {
    answer.fault = outcome.fault().detail;
    answer.sent = outcome.fault().sent;
    return answer;
  }
  auto read = std::move(outcome).value();
  answer.status = read.status;
  answer.body = std::move(read.body);
  answer.retry_after = read.retry_after;
  answer.headers = std::move(read.headers);
  return answer;
}

} // namespace cafnode::session
