#include "chaos/script/step_run.hpp"

#include "chaos/plan/catalogue.hpp"
#include "chaos/script/read_check.hpp"
#include "conf/scalar.hpp"

#include <algorithm>

namespace cafnode::chaos {

namespace {

std::string does(const script_step& step) {
  if (step.wait.count() > 0)
    return "waits for " + conf::write_duration(step.wait);
  std::string text;
  for (const auto& fault : step.faults)
    text += (text.empty() ? "" : ", ") + to_text(fault.what);
  return text.empty() ? "looks" : text;
}

} // namespace

step_run::step_run(const script_step& step, run_record& record)
    : step_{&step}, record_{&record}, place_{record.steps.size()}, first_check_{record.checks.size()} {
  record.steps.push_back({step.id, does(step)});
  for (const auto& expected : step.expects) {
    recorded_check check;
    check.step = step.id;
    check.id = expected.what.id;
    check.wants = to_text(expected);
    record.checks.push_back(std::move(check));
  }
}

void step_run::begin(std::int64_t now_us, std::int64_t began_us) {
  from_us_ = now_us;
  began_us_ = began_us;
  until_us_ = now_us + std::chrono::microseconds{step_->wait}.count();
  record_->steps[place_].from_us = now_us - began_us;
}

void step_run::expect(std::int64_t held_us) {
  for (const auto& expected : step_->expects)
    watches_.emplace_back(expected, from_us_, held_us);
}

void step_run::break_off(const std::string& why, std::int64_t now_us) {
  watches_.clear();
  for (std::size_t i = 0; i < step_->expects.size(); ++i) {
    auto& check = record_->checks[first_check_ + i];
    check.result = finding::broken;
    check.found = "not checked, since a fault was not injected: " + why;
    check.from_us = check.at_us = now_us - began_us_;
  }
}

void step_run::take(const told_event& happened, const scene& now, const std::vector<std::string>& story) {
  for (auto& one : watches_)
    one.take(happened, now);
  tell(story);
}

void step_run::look(const scene& now, std::int64_t at_us, const std::vector<std::string>& story) {
  for (auto& one : watches_)
    one.look(now, at_us);
  tell(story);
}

void step_run::pass(const scene& now, std::int64_t until_us, const std::vector<std::string>& story) {
  for (auto& one : watches_)
    one.pass(now, until_us);
  tell(story);
}

void step_run::tell(const std::vector<std::string>& story) {
  for (std::size_t i = 0; i < watches_.size(); ++i) {
    auto& check = record_->checks[first_check_ + i];
    if (check.result != finding::waiting || !watches_[i].is_decided())
      continue;
    watches_[i].tell(check, began_us_);
    if (check.result == finding::failed)
      check.story = story;
  }
}

bool step_run::is_over(std::int64_t now_us) const {
  return has_begun() && now_us >= until_us_ && std::ranges::all_of(watches_, &watch::is_decided);
}

std::int64_t step_run::due_us() const {
  auto due = until_us_;
  for (const auto& one : watches_)
    if (!one.is_decided())
      due = std::max(due, one.due_us());
  return due;
}

void step_run::close(std::int64_t now_us) {
  if (std::exchange(is_closed_, true))
    return;
  if (has_begun()) {
    record_->steps[place_].to_us = now_us - began_us_;
    record_->steps[place_].is_aborted = !is_over(now_us);
  }
  for (std::size_t i = 0; i < step_->expects.size(); ++i)
    if (auto& check = record_->checks[first_check_ + i]; check.result == finding::waiting) {
      check.result = finding::skipped;
      check.at_us = now_us - began_us_;
    }
}

} // namespace cafnode::chaos
