#include "actors/venues/rest/query_calls.hpp"

#include "actors/venues/rest/json_params.hpp"

#include <algorithm>

namespace cafnode::venues::rest {

request_id query_calls::begin(std::string_view what, bool is_urgent) {
  if (!client_.has_room(is_urgent) || unasked_.size() >= client_.link().config().pending_max)
    return 0;
  open_.emplace(++last_id_, what);
  return last_id_;
}

void query_calls::answer(request_id id, std::optional<request_failed> failure, const event& otherwise) {
  if (open_.erase(id) == 0)
    return;
  if (!failure)
    return client_.link().out().emit(otherwise);
  failure->request = id;
  client_.link().out().emit(*failure);
}

request_id query_calls::no_positions() {
  return answer_unasked("positions", {});
}

request_id query_calls::known_read(std::string result) {
  return answer_unasked("a read", std::move(result));
}

request_id query_calls::answer_unasked(std::string_view what, std::string result) {
  const auto id = begin(what);
  if (id == 0)
    return 0;
  unasked_.emplace_back(id, std::move(result));
  traffic_.sent.other += credits_;
  traffic_.answered.other += credits_;
  return id;
}

request_id query_calls::read_path(std::string_view prefix, call what, std::string_view params) {
  auto query = query_of(params.empty() ? "{}" : params);
  constexpr std::string_view signs = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-/";
  const bool is_path = what.path.starts_with(prefix) && what.path.find_first_not_of(signs) == std::string::npos;
  const auto id = query && is_path ? begin("a read") : 0;
  if (id == 0)
    return 0;
  what.query = std::move(*query);
  client_.ask(std::move(what), [this, id](const outcome& answered) {
    std::string_view result;
    if (answered.result != nullptr)
      answered.result->raw(result); // it was passed over once, so it is whole
    answer(id, answered.failure, read_answered{id, result});
  });
  return id;
}

request_id query_calls::change_setting(call what, std::optional<int> unchanged_code) {
  const auto id = begin("the change of a setting");
  if (id != 0)
    client_.ask(std::move(what), [this, id, unchanged_code](const outcome& answered) {
      const bool is_so = answered.failure && answered.failure->code == unchanged_code;
      answer(id, is_so ? std::nullopt : answered.failure, read_answered{id, "{}"});
    });
  return id;
}

request_id query_calls::begin_cancel_all() {
  const auto id = begin("cancel all", true);
  traffic_.sent.matching += id == 0 ? 0 : 1;
  return id;
}

void query_calls::end_cancel_all(request_id id, std::int64_t count, std::optional<request_failed> failure) {
  ++traffic_.answered.matching;
  answer(id, std::move(failure), all_cancelled{id, count});
}

venues::traffic query_calls::traffic_with(const venues::traffic& orders) const noexcept {
  auto sum = traffic_;
  sum.sent.matching += orders.sent.matching;
  sum.answered.matching += orders.answered.matching;
  sum.sent.other += orders.sent.other + client_.asked() * credits_;
  sum.answered.other += orders.answered.other + client_.settled() * credits_;
  return sum;
}

void query_calls::tick() {
  for (const auto& [id, result] : std::exchange(unasked_, {}))
    answer(id, std::nullopt,
           result.empty() ? event{positions_listed{id, {}, client_.link().exchange_ms()}} : read_answered{id, result});
}

std::optional<base::time_point> query_calls::next_due() const {
  return unasked_.empty() ? std::nullopt : std::optional{client_.link().now().steady};
}

void query_calls::abandon() {
  for (const auto& [id, what] : std::exchange(open_, {}))
    client_.link().out().emit(
        request_failed{id, 0, disposition::unknown, std::string{what} + ": the connection ended without an answer"});
}

} // namespace cafnode::venues::rest
