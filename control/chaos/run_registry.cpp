#include "control/chaos/run_registry.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::control {

void run_registry::accept(run_report report, base::moment now) {
  const auto known = std::ranges::find_if(runs_, [&](const known_run& each) { return each.report.id == report.id; });
  if (known != runs_.end()) {
    if (report.sequence > known->report.sequence)
      *known = {std::move(report), known->began, now.steady};
    return;
  }
  if (runs_.size() >= runs_max) {
    const auto over = std::find_if(runs_.rbegin(), runs_.rend(),
                                   [](const known_run& each) { return each.report.state != "running"; });
    runs_.erase(std::prev(over == runs_.rend() ? runs_.end() : over.base()));
  }
  const auto began = now.wall - std::chrono::milliseconds{static_cast<std::int64_t>(report.elapsed_ms)};
  runs_.push_front({std::move(report), began, now.steady});
}

std::vector<run_report> run_registry::expire(base::time_point now, std::string_view holder) {
  std::vector<run_report> abandoned;
  for (auto& each : runs_) {
    auto& report = each.report;
    if (report.state != "running" || now - each.heard < silence_max || report.run == holder)
      continue;
    report.state = "abandoned";
    report.why = "its runner went silent, so its faults were healed, its orders cancelled and its pushes taken back";
    report.faults.clear();
    abandoned.push_back(report);
  }
  return abandoned;
}

bool run_registry::is_abandoned(std::string_view id) const {
  return std::ranges::any_of(
      runs_, [id](const known_run& each) { return each.report.id == id && each.report.state == "abandoned"; });
}

} // namespace cafnode::control
