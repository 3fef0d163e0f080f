#include "chaos/driver/hunt.hpp"

#include "chaos/driver/worker.hpp"

#include <boost/json.hpp>

#include <algorithm>
#include <array>
#include <map>
#include <stdexcept>

namespace cafnode::chaos::driver {

namespace {

hunt_result hunt_one(const hunt_order& order) {
  const auto trial_of = [&order](std::size_t index, std::string_view mutant) {
    return trial{.seed = order.first + index,
                 .mutant = std::string{mutant},
                 .nodes_min = order.wanted->nodes,
                 .venue = std::string{order.wanted->venue}};
  };
  hunt_tally tally{*order.wanted};
  run_in_workers(
      *order.subject, {}, order.seeds, [&](std::size_t index) { return trial_of(index, order.wanted->name); },
      [&](std::size_t index, const run_result& mutated) {
        return !tally.add(mutated, [&] { return run_in_worker(*order.subject, trial_of(index, {})); });
      });
  return tally.result();
}

std::string hunt_line(const hunt_result& result) {
  return boost::json::serialize(
      boost::json::array{static_cast<int>(result.what), result.lives, result.reached, result.other_rule, result.rule});
}

hunt_result read_hunt_line(const job_end& end) {
  if (end.ended != job_end::how::done) // it runs no simulation itself, so no mutant is to blame
    throw std::runtime_error{"the process of a hunt was lost: " + end.text};
  const auto from = boost::json::parse(end.text);
  return {static_cast<hunted>(from.at(0).to_number<int>()), from.at(1).to_number<std::uint64_t>(),
          from.at(2).to_number<std::uint64_t>(), std::string{from.at(3).as_string()},
          std::string{from.at(4).as_string()}};
}

} // namespace

std::string_view to_string(hunted what) noexcept {
  constexpr std::array<std::string_view, 5> names{"caught", "off target", "survived", "not reached", "baseline red"};
  return names[static_cast<std::size_t>(what)];
}

bool hunt_tally::add(const run_result& mutated, const std::function<run_result()>& baseline) {
  ++result_.lives;
  if (!mutated.mutant_reached)
    return false;
  ++result_.reached;
  if (mutated.violations.empty())
    return false;
  const auto clean = baseline();
  for (const auto& one : mutated.violations) {
    if (clean.breaks(one.rule))
      continue;
    if (expected_.empty() || one.rule == expected_) {
      result_.rule = one.rule;
      return true;
    }
    if (result_.other_rule.empty())
      result_.other_rule = one.rule;
  }
  if (expected_.empty() || mutated.breaks(expected_))
    ++red_;
  return false;
}

hunt_result hunt_tally::result() const {
  auto result = result_;
  if (!result.rule.empty())
    result.what = hunted::caught;
  else if (result.reached == 0)
    result.what = hunted::not_reached;
  else if (red_ == result.reached)
    result.what = hunted::baseline_red;
  else
    result.what = result.other_rule.empty() ? hunted::survived : hunted::off_target;
  return result;
}

void hunt_all(std::span<const hunt_order> orders, std::size_t processes,
              const std::function<void(std::size_t order, const hunt_result&)>& take) {
  constexpr std::chrono::years unlimited{100}; // each of its runs has a limit
  std::map<std::size_t, hunt_result> early;
  std::size_t next = 0;
  job_pool{{processes, 1, unlimited}}.run(
      orders.size(), [&](std::size_t index) { return hunt_line(hunt_one(orders[index])); },
      [&](std::size_t index, const job_end& end) {
        early.emplace(index, read_hunt_line(end));
        for (; early.contains(next); ++next)
          take(next, early.extract(next).mapped());
      });
}

} // namespace cafnode::chaos::driver
