#include "actors/venues/rest/request_queue.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::venues::rest {

namespace {

template<class Test>
std::optional<request_queue::entry> take_first(std::deque<request_queue::entry>& from, Test test) {
  const auto at = std::find_if(from.begin(), from.end(), test);
  if (at == from.end())
    return std::nullopt;
  auto found = std::move(*at);
  from.erase(at);
  return found;
}

} // namespace

request_id request_queue::add(call what, std::chrono::milliseconds deadline, base::time_point now) {
  const auto place = what.is_urgent ? std::find_if(waiting_.begin(), waiting_.end(),
                                                   [](const entry& one) { return !one.what.is_urgent; })
                                    : waiting_.end();
  waiting_.insert(place, entry{++last_id_, std::move(what), deadline, now + deadline});
  return last_id_;
}

void request_queue::send(const signer& sign, base::time_point now, outbox& out) {
  send_at_.reset();
  std::erase_if(paused_, [now](const auto& one) { return one.second <= now; });
  const auto again_at = [this](base::time_point at) { send_at_ = std::min(send_at_.value_or(at), at); };
  for (auto at = waiting_.begin(); at != waiting_.end();) {
    if (sent_.size() + (at->what.is_urgent ? 0 : 1) >= http_requests_max) // the last place is kept for an urgent one
      return;
    const auto paused = paused_.contains("") ? paused_.find("") : paused_.find(at->what.path);
    if (paused != paused_.end() || at->due <= now) {
      again_at(paused != paused_.end() ? paused->second : at->due);
      ++at;
      continue;
    }
    if (at->what.needs_permit && !out.may_write()) {
      again_at(now + ask_again);
      ++at;
      continue;
    }
    auto request = sign(at->what);
    request.request = at->id;
    request.deadline = at->deadline;
    request.weight = at->what.weight;
    request.is_urgent = at->what.is_urgent;
    request.order_request = at->what.order_request;
    request.is_optional = at->what.is_optional;
    request.timers_weight = at->what.timers_weight;
    if (!out.ask(request))
      return again_at(now + ask_again);
    at->sent_at = now;
    at->due = now + at->deadline + outcome_late_max;
    sent_.push_back(std::move(*at));
    at = waiting_.erase(at);
  }
}

void request_queue::pause(const std::string& path, base::time_point until) {
  auto& end = paused_.try_emplace(path, until).first->second;
  end = std::max(end, until);
}

std::optional<request_queue::entry> request_queue::take(request_id id) {
  return take_first(sent_, [id](const entry& one) { return one.id == id; });
}

std::optional<request_queue::entry> request_queue::take_overdue(base::time_point now) {
  const auto is_overdue = [now](const entry& one) { return one.due <= now; };
  auto found = take_first(waiting_, is_overdue);
  return found ? std::move(found) : take_first(sent_, is_overdue);
}

std::optional<base::time_point> request_queue::next_due() const {
  auto due = send_at_;
  for (const auto* entries : {&waiting_, &sent_})
    for (const auto& one : *entries)
      due = std::min(due.value_or(one.due), one.due);
  return due;
}

} // namespace cafnode::venues::rest
