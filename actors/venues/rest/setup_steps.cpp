#include "actors/venues/rest/setup_steps.hpp"

#include <algorithm>

namespace cafnode::venues::rest {

namespace {

constexpr base::backoff_config step_pauses{std::chrono::seconds{1}, std::chrono::seconds{8}, 50};

} // namespace

void setup_steps::begin(std::string_view name, std::function<void()> ask) {
  steps_.push_back({name, ask, base::backoff{step_pauses}});
  ask();
}

void setup_steps::finish(std::string_view name) {
  if (const auto found = std::ranges::find(steps_, name, &step::name); found != steps_.end())
    steps_.erase(found);
}

void setup_steps::repeat(std::string_view name, const request_failed& failure) {
  if (!link_.trades() && is_refused_for_good(failure))
    return link_.fail_setup(failure);
  const auto found = std::ranges::find(steps_, name, &step::name);
  if (found == steps_.end() || link_.is_over())
    return;
  const auto pause = found->pauses.next(chance_);
  found->due = link_.now().steady + pause;
  found->failure = failure.text;
  link_.out().emit(upkeep_failed{failure.text, pause});
}

void setup_steps::fail(std::string_view name, const request_failed& failure) {
  if (!link_.trades() || !is_refused_for_good(failure))
    return repeat(name, failure);
  link_.refuse_settings(failure.text);
  finish(name);
}

void setup_steps::tick() {
  std::vector<std::function<void()>> due; // asking may finish a step
  for (auto& open : steps_)
    if (open.due && *open.due <= link_.now().steady) {
      open.due.reset();
      due.push_back(open.ask);
    }
  for (const auto& ask : due)
    ask();
}

std::optional<base::time_point> setup_steps::next_due() const {
  std::optional<base::time_point> due;
  for (const auto& open : steps_)
    due = sooner(due, open.due);
  return due;
}

bool setup_steps::is_open(std::string_view name) const {
  return std::ranges::find(steps_, name, &step::name) != steps_.end();
}

std::string setup_steps::why_no_orders() const {
  if (steps_.empty())
    return {};
  const auto failed = std::ranges::find_if(steps_, [](const step& open) { return !open.failure.empty(); });
  if (failed == steps_.end())
    return "it waits for " + std::string{steps_.front().name};
  return "it waits for " + std::string{failed->name} + " (" + failed->failure + ")";
}

} // namespace cafnode::venues::rest
