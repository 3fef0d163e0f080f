#pragma once

#include <cstddef>
#include <functional>
#include <string_view>
#include <vector>

// Rules that every benchmark follows.
namespace cafnode::bench {

/// Calls each contestant once, in an order that is drawn anew each time, so that none always goes first. One thread.
void run_in_drawn_order(const std::vector<std::function<void()>>& contestants);

/// Takes one measurement.
using sampler = std::function<double()>;

/// Each contestant's samples from so many of those rounds.
[[nodiscard]] std::vector<std::vector<double>> sample_in_drawn_order(const std::vector<sampler>& contestants,
                                                                     std::size_t rounds);

/// Fails the run unless it measured what it claims to: throws std::runtime_error, "not measured: " and `problem`.
void require(bool holds, std::string_view problem);

/// Says on standard error what starts now, and how long the run has taken so far.
void progress(std::string_view what);

/// The same from a loop, at most once every two seconds. Call it between measurements, never inside one.
void progress(std::string_view what, std::size_t done, std::size_t total);

} // namespace cafnode::bench
