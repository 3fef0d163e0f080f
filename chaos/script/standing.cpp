#include "chaos/script/standing.hpp"

#include "chaos/script/read_check.hpp"

#include <fmt/format.h>

namespace cafnode::chaos {

standing::standing(const std::vector<script_check>& checks, run_record& record)
    : checks_{&checks},
      record_{&record},
      first_check_{record.checks.size()},
      times_(checks.size()),
      first_(checks.size()),
      had_subject_(checks.size()) {
  for (const auto& one : checks) {
    recorded_check noted;
    noted.id = one.id;
    noted.wants = to_text(one) + " all along";
    record.checks.push_back(std::move(noted));
  }
}

void standing::take(const told_event& happened) {
  for (std::size_t i = 0; i < checks_->size(); ++i)
    if (const auto& one = (*checks_)[i]; one.subject == looks_at::event && is_meant(one, happened.what))
      ++times_[i];
}

std::string standing::fault_of(std::size_t place, const scene& now) {
  const auto& one = (*checks_)[place];
  if (one.subject == looks_at::event)
    return times_[place] <= one.at_most.value_or(0) ? "" : fmt::format("it came {} times", times_[place]);
  if (one.rises_at_most) {
    const auto value = now.figure(one);
    auto& first = first_[place];
    first = first.value_or(value);
    if (value > *first + *one.rises_at_most)
      return fmt::format("it rose from {} to {}", *first, value);
  }
  return now.holds(one) ? "" : now.found(one);
}

void standing::look(const scene& now, std::int64_t at_us, const std::vector<std::string>& story) {
  has_looked_ = true;
  for (std::size_t i = 0; i < checks_->size(); ++i) {
    had_subject_[i] = had_subject_[i] || now.has_subject((*checks_)[i]);
    auto& noted = record_->checks[first_check_ + i];
    const auto fault = noted.result == finding::waiting ? fault_of(i, now) : std::string{};
    if (fault.empty())
      continue;
    noted.result = finding::failed;
    noted.at_us = at_us;
    noted.found = fault;
    noted.story = story;
    if (broken_.empty())
      broken_ = fmt::format("{}: {}", to_text((*checks_)[i]), fault);
  }
}

void standing::close(std::int64_t at_us) {
  for (std::size_t i = 0; i < checks_->size(); ++i)
    if (auto& noted = record_->checks[first_check_ + i]; noted.result == finding::waiting) {
      noted.result = !has_looked_ ? finding::skipped : had_subject_[i] ? finding::passed : finding::broken;
      if (noted.result == finding::broken)
        noted.found = no_subject_text((*checks_)[i]);
      noted.at_us = at_us;
    }
}

} // namespace cafnode::chaos
