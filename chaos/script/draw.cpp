#include "chaos/script/draw.hpp"

#include "chaos/plan/catalogue.hpp"
#include "chaos/plan/chance.hpp"
#include "chaos/script/read_script.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

namespace {

std::chrono::milliseconds draw_span(const span_range& range, base::rng& chance) {
  return std::chrono::milliseconds{chance.between(range.least.count(), range.most.count())};
}

const random_fault& draw_kind(const std::vector<random_fault>& faults, base::rng& chance) {
  std::uint64_t sum = 0;
  for (const auto& one : faults)
    sum += one.weight;
  auto place = static_cast<std::uint64_t>(chance.between(1, static_cast<std::int64_t>(sum)));
  for (const auto& one : faults) {
    if (place <= one.weight)
      return one;
    place -= one.weight;
  }
  return faults.back();
}

script_fault draw_fault(const random_fault& kind, const layout& there, base::rng& chance) {
  auto drawn = kind.what;
  if (kind.lasts.most.count() > 0)
    drawn.what.lasts = draw_span(kind.lasts, chance);
  auto struck = struck_by(drawn.what, there);
  const auto is_root = [](const std::string& actor) { return supervisor_of(actor).empty(); };
  if (find_fault_kind(drawn.what.type)->at == aim::actor && !std::ranges::all_of(struck, is_root))
    std::erase_if(struck, is_root); // a root takes its node along
  const bool is_of_all = find_fault_kind(drawn.what.type)->at == aim::exchange && drawn.what.target.empty();
  if (!struck.empty() && !is_of_all)
    drawn.what.target = struck[static_cast<std::size_t>(chance.between(0, std::ssize(struck) - 1))];
  return drawn;
}

} // namespace

std::vector<script_step> draw_steps(const random_steps& wanted, std::uint64_t seed, const layout& there) {
  std::vector<script_step> steps;
  std::vector<std::chrono::milliseconds> ends; // of what is under way
  auto times = stream(seed, "times");
  for (auto at = draw_span(wanted.every, times); at < wanted.lasts && steps.size() < steps_max;
       at += draw_span(wanted.every, times)) {
    auto chance = stream(seed, "fault", steps.size());
    std::erase_if(ends, [at](auto end) { return end <= at; });
    if (ends.size() >= wanted.at_once)
      continue;
    script_step step;
    step.id = fmt::format("random-{}", steps.size() + 1);
    step.at = at;
    step.faults.push_back(draw_fault(draw_kind(wanted.faults, chance), there, chance));
    ends.push_back(at + step.faults.front().what.lasts);
    steps.push_back(std::move(step));
  }
  return steps;
}

} // namespace cafnode::chaos
