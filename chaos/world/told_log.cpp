#include "chaos/world/told_log.hpp"

#include <chrono>
#include <utility>

namespace cafnode::chaos {

std::int64_t told_log::us(base::time_point at) const {
  return std::chrono::duration_cast<std::chrono::microseconds>(at - begun_).count();
}

void told_log::tell(session::notice happened) {
  if (notices.size() >= kept_max) {
    ++lost;
    return;
  }
  happened.at = world_.now();
  notices.push_back(std::move(happened));
}

void told_log::tell(control::config_news happened) {
  happened.at = world_.now();
  config.push_back(std::move(happened));
}

void told_log::tell(observe::event happened) {
  happened.at = world_.now();
  of_cluster.push_back(std::move(happened));
}

std::uint64_t told_log::ask(told_answer question) {
  question.asked_us = us(world_.now().steady);
  waiting_.emplace(++last_question_, std::move(question));
  return last_question_;
}

bool told_log::answer(std::uint64_t question, told_answer told) {
  const auto asked = waiting_.find(question);
  if (asked == waiting_.end())
    return false;
  told.asked_us = asked->second.asked_us;
  waiting_.erase(asked);
  told.at_us = us(world_.now().steady);
  answers.push_back(std::move(told));
  return true;
}

void told_log::hang_up() {
  while (!waiting_.empty()) {
    const auto [question, asked] = *waiting_.begin();
    static_cast<void>(answer(question, asked));
  }
}

void told_log::forget() {
  notices = {};
  answers = {};
  config = {};
  of_cluster = {};
  letters = {};
  sent = {};
  posts = {};
}

} // namespace cafnode::chaos
