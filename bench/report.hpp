#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace cafnode::bench {

/// Named figures in the order in which they are shown: {"p50_us", 16.1}.
using figures = std::vector<std::pair<std::string, double>>;

/// What is aimed at: so much of our own figure `name` or, with a `peer`, of the ratio `name` to it.
struct aim {
  std::string peer; // empty: our own figure
  std::string name;
  double bound = 0;
  bool is_least = false; // at least so much; else at most
};

/// How far from 1.0 a control may be: where contestants alternate round by round, and where each has whole runs.
inline constexpr double round_tolerance = 0.05;
inline constexpr double run_tolerance = 0.2;

/// A peer measured against itself. Their ratio must be 1.0; what is left is the noise or the bias of the method.
struct control_run {
  std::string peer;
  figures in_our_seat;
  figures in_own_seat;
  double tolerance = 0;
};

/// One case of a benchmark: ours beside its peers, measured in the same run.
struct bench_case {
  std::string name;
  figures ours;
  std::vector<std::pair<std::string, figures>> peers;
  /// Figures whose ratio, ours to each peer's, is shown: {"p50_us", "p50"}. Below 1 we are faster where small is good.
  std::vector<std::pair<std::string, std::string>> ratios;
  std::vector<aim> aims{};
  std::optional<control_run> control{}; // judged by the first of `ratios`
};

struct report {
  std::string bench;
  std::vector<bench_case> cases;
  std::vector<std::string> notes{}; // what was left out, and why
};

/// The figure called `name`; none when there is none.
[[nodiscard]] std::optional<double> find_figure(const figures& all, const std::string& name);

/// One JSON object on one line. Controls follow the cases as cases of their own: the first is called `control`, the
/// others `control_` and the name of their case. If there are any, `trusted` says whether all were within tolerance.
[[nodiscard]] std::string to_json(const report& measured);

/// A table for people.
[[nodiscard]] std::string to_table(const report& measured);

/// p50, p99, p99.9 and the largest, in microseconds. Sorts `samples_us`; throws if it is empty.
[[nodiscard]] figures percentiles(std::vector<double>& samples_us);

[[nodiscard]] double median_of(std::vector<double> samples);

/// Of contestants that have alternated round by round. `overhead_us` is the difference of the medians, which moves
/// less than their ratio when the peer's time does.
[[nodiscard]] bench_case latency_case(std::string name, std::vector<double> ours_us, const std::string& peer,
                                      std::vector<double> peer_us, std::vector<double> control_us);

} // namespace cafnode::bench
