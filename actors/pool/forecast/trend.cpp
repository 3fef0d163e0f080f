#include "actors/pool/forecast/trend.hpp"

#include <algorithm>

namespace cafnode::pool {

namespace {

constexpr std::size_t scale_factor = 4;
constexpr double windows_ahead_max = 4;
constexpr double windows_per_lead = 6; // with a longer lead, more rises that end by themselves are taken for faults
constexpr double lead_min_s = 10;
constexpr int confirmations = 3;
constexpr int due_held_s = 60;

double median_of_newest(const sample_window& samples) {
  std::array<double, scale_factor> newest{};
  std::copy(samples.end() - scale_factor, samples.end(), newest.begin());
  std::ranges::sort(newest);
  return (newest[1] + newest[2]) / 2;
}

/// False for nearly all windows of a healthy node, which saves the fit.
bool could_reach(const sample_window& samples, double limit) {
  const auto [least, most] = std::ranges::minmax(samples);
  return most + 2 * windows_ahead_max * (most - least) >= limit;
}

} // namespace

void trend::add(std::optional<double> sample) {
  missing_ = sample ? 0 : std::min(missing_ + 1, missing_max + 1);
  if (!sample && scales_.front().count == 0)
    return;
  if (missing_ > missing_max) {
    *this = trend{limit_, first_scale_};
    return;
  }
  record(sample.value_or(scales_.front().samples.back()));
  confirm(sample ? soonest() : std::nullopt);
}

void trend::record(double sample) {
  for (std::size_t number = 0; auto& each : scales_) {
    std::shift_left(each.samples.begin(), each.samples.end(), 1);
    each.samples.back() = sample;
    ++each.count;
    const bool is_usable = number++ >= first_scale_ && each.count >= each.samples.size();
    each.line = is_usable && could_reach(each.samples, limit_) ? fit_rising_line(each.samples) : std::nullopt;
    each.fitted_at = scales_.front().count;
    if (each.count % scale_factor != 0)
      return;
    sample = median_of_newest(each.samples);
  }
}

/// A line counts only as far as the present value follows it, so a rise that has stopped comes no nearer.
std::optional<trend::estimate> trend::soonest() const {
  std::optional<estimate> found;
  double step_s = 1;
  for (const auto& each : scales_) {
    if (each.line) {
      const auto per_second = each.line->slope / step_s;
      const auto age_s = static_cast<double>(scales_.front().count - each.fitted_at) + step_s / 2;
      const auto value = median_of_newest(scales_.front().samples);
      const auto left = std::max(0.0, limit_ - std::min(value, each.line->level + per_second * age_s)) / per_second;
      const auto window_s = step_s * static_cast<double>(each.samples.size());
      const estimate next{value, left, left <= std::clamp(window_s / windows_per_lead, lead_min_s, due_within_s)};
      if (left <= std::min(shown_within_s, windows_ahead_max * window_s) &&
          (!found || std::pair{!next.is_due, left} < std::pair{!found->is_due, found->seconds_left}))
        found = next;
    }
    step_s *= scale_factor;
  }
  return found;
}

void trend::confirm(std::optional<estimate> found) {
  due_for_ = found && found->is_due ? std::min(due_for_ + 1, confirmations) : 0;
  held_for_ = due_for_ == confirmations ? due_held_s : std::max(held_for_ - 1, 0);
  if (found || held_for_ == 0)
    latest_ = found;
  if (latest_)
    latest_->is_due = held_for_ > 0;
}

} // namespace cafnode::pool
