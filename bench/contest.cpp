#include "bench/contest.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <numeric>
#include <random>
#include <stdexcept>

namespace cafnode::bench {

namespace {

constexpr std::chrono::seconds progress_interval{2};

struct progress_times {
  std::chrono::steady_clock::time_point first = std::chrono::steady_clock::now();
  std::chrono::steady_clock::time_point latest = first;
};

progress_times& progress_shown() {
  static progress_times shown;
  return shown;
}

} // namespace

void run_in_drawn_order(const std::vector<std::function<void()>>& contestants) {
  static std::mt19937 chance{std::random_device{}()};
  std::vector<std::size_t> order(contestants.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::shuffle(order.begin(), order.end(), chance);
  for (const auto each : order)
    contestants[each]();
}

std::vector<std::vector<double>> sample_in_drawn_order(const std::vector<sampler>& contestants, std::size_t rounds) {
  std::vector<std::vector<double>> samples(contestants.size());
  std::vector<std::function<void()>> seats;
  for (std::size_t each = 0; each < contestants.size(); ++each)
    seats.emplace_back([&, each] { samples[each].push_back(contestants[each]()); });
  for (std::size_t round = 0; round < rounds; ++round)
    run_in_drawn_order(seats);
  return samples;
}

void require(bool holds, std::string_view problem) {
  if (!holds)
    throw std::runtime_error{fmt::format("not measured: {}", problem)};
}

void progress(std::string_view what) {
  auto& shown = progress_shown();
  shown.latest = std::chrono::steady_clock::now();
  const auto line =
      fmt::format("caf-bench: [{:3} s] {}\n", (shown.latest - shown.first) / std::chrono::seconds{1}, what);
  static_cast<void>(std::fputs(line.c_str(), stderr));
}

void progress(std::string_view what, std::size_t done, std::size_t total) {
  if (std::chrono::steady_clock::now() - progress_shown().latest >= progress_interval)
    progress(fmt::format("{}: {} of {}", what, done, total));
}

} // namespace cafnode::bench
