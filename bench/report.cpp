#include "bench/report.hpp"

#include "bench/contest.hpp"
#include "runtime/base/json_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <optional>

namespace cafnode::bench {

namespace {

figures ratios_to(const bench_case& measured, const figures& peer) {
  figures out;
  for (const auto& [figure, name] : measured.ratios) {
    const auto ours = find_figure(measured.ours, figure);
    const auto theirs = find_figure(peer, figure);
    if (ours && theirs && *theirs > 0)
      out.emplace_back(name, *ours / *theirs);
  }
  return out;
}

std::string object(const figures& all) {
  std::string out = "{";
  for (const auto& [key, value] : all)
    out += fmt::format("{}{}:{:.3f}", out.size() > 1 ? "," : "", base::json_string(key), value);
  return out + "}";
}

figures aims_for(const bench_case& measured, const std::string& peer) {
  figures out;
  for (const auto& each : measured.aims)
    if (each.peer == peer)
      out.emplace_back(each.name, each.bound);
  return out;
}

/// Each peer's aims, and ours under "ours".
std::string aims_json(const bench_case& measured) {
  std::string out = fmt::format(R"("ours":{})", object(aims_for(measured, {})));
  for (const auto& [name, peer] : measured.peers)
    out += fmt::format(",{}:{}", base::json_string(name), object(aims_for(measured, name)));
  return out;
}

/// A row of figures; those that have an aim show it and, when they miss it, by how much.
std::string row(const std::string& who, const figures& all, const std::vector<aim>& aims = {},
                const std::string& peer = {}) {
  std::string out = fmt::format("  {:<20}", who);
  for (const auto& [key, value] : all) {
    out += fmt::format("  {} {:.2f}", key, value);
    for (const auto& each : aims)
      if (each.peer == peer && each.name == key)
        out += fmt::format(" (aim {}{:.3g}{})", each.is_least ? "at least " : "", each.bound,
                           (each.is_least ? value < each.bound : value > each.bound) ? ", missed" : "");
  }
  return out + "\n";
}

std::string case_json(const bench_case& measured, const std::string& more_fields = {}) {
  std::string peers;
  std::string ratios;
  for (const auto& [name, peer] : measured.peers) {
    peers += fmt::format("{}{}:{}", peers.empty() ? "" : ",", base::json_string(name), object(peer));
    ratios +=
        fmt::format("{}{}:{}", ratios.empty() ? "" : ",", base::json_string(name), object(ratios_to(measured, peer)));
  }
  return fmt::format(R"({{"case":{},"ours":{},"peers":{{{}}},"ratio":{{{}}},"aim":{{{}}}{}}})",
                     base::json_string(measured.name), object(measured.ours), peers, ratios, aims_json(measured),
                     more_fields);
}

struct judged_control {
  bench_case shown;
  std::string of; // the case that it checks
  double tolerance = 0;
  bool is_trusted = false;
  std::string verdict;
};

judged_control judge_control(const bench_case& measured, const control_run& control, std::string name) {
  bench_case shown{std::move(name), control.in_our_seat, {{control.peer, control.in_own_seat}}, measured.ratios};
  const auto& judged = measured.ratios.at(0).second;
  const double ratio = find_figure(ratios_to(shown, control.in_own_seat), judged).value_or(0);
  const bool is_trusted = std::abs(ratio - 1) <= control.tolerance;
  auto verdict = fmt::format("{} in both seats: {} {:.3f}, {} 1 +/- {}", control.peer, judged, ratio,
                             is_trusted ? "within" : "outside", control.tolerance);
  return {std::move(shown), measured.name, control.tolerance, is_trusted, std::move(verdict)};
}

std::vector<judged_control> controls_of(const report& measured) {
  std::vector<judged_control> out;
  for (const auto& one : measured.cases)
    if (one.control)
      out.push_back(judge_control(one, *one.control, out.empty() ? "control" : "control_" + one.name));
  return out;
}

std::vector<std::string> notes_of(const report& measured) {
  auto notes = measured.notes;
  for (const auto& each : controls_of(measured))
    if (!each.is_trusted)
      notes.push_back(fmt::format("this run is not to be trusted: in '{}', {}", each.of, each.verdict));
  return notes;
}

} // namespace

std::optional<double> find_figure(const figures& all, const std::string& name) {
  for (const auto& [key, value] : all)
    if (key == name)
      return value;
  return std::nullopt;
}

std::string to_json(const report& measured) {
  std::string cases;
  for (const auto& one : measured.cases)
    cases += (cases.empty() ? "" : ",") + case_json(one);
  const auto controls = controls_of(measured);
  for (const auto& each : controls)
    cases += "," + case_json(each.shown, fmt::format(R"(,"of":{},"tolerance":{},"trusted":{})",
                                                     base::json_string(each.of), each.tolerance, each.is_trusted));
  const auto trusted =
      controls.empty() ? ""
                       : fmt::format(R"(,"trusted":{})", std::ranges::all_of(controls, &judged_control::is_trusted));
  std::string notes;
  for (const auto& note : notes_of(measured))
    notes += (notes.empty() ? "" : ",") + base::json_string(note);
  return fmt::format(R"({{"bench":{},"cases":[{}],"notes":[{}]{}}})", base::json_string(measured.bench), cases, notes,
                     trusted);
}

std::string to_table(const report& measured) {
  std::string out;
  for (const auto& one : measured.cases) {
    out += fmt::format("{} {}\n{}", measured.bench, one.name, row("ours", one.ours, one.aims));
    for (const auto& [name, peer] : one.peers) {
      out += row(name, peer);
      if (const auto ratios = ratios_to(one, peer); !ratios.empty())
        out += row("ours / " + name, ratios, one.aims, name);
    }
    if (one.control)
      out += fmt::format("  {:<20}  {}\n", "control", judge_control(one, *one.control, {}).verdict);
  }
  for (const auto& note : notes_of(measured))
    out += fmt::format("{}: {}\n", measured.bench, note);
  return out;
}

figures percentiles(std::vector<double>& samples_us) {
  require(!samples_us.empty(), "there is no sample");
  std::sort(samples_us.begin(), samples_us.end());
  const auto at = [&](std::size_t per_10000) {
    return samples_us[std::min(samples_us.size() - 1, samples_us.size() * per_10000 / 10'000)];
  };
  return {{"p50_us", at(5000)}, {"p99_us", at(9900)}, {"p999_us", at(9990)}, {"max_us", samples_us.back()}};
}

double median_of(std::vector<double> samples) {
  return *find_figure(percentiles(samples), "p50_us");
}

bench_case latency_case(std::string name, std::vector<double> ours_us, const std::string& peer,
                        std::vector<double> peer_us, std::vector<double> control_us) {
  auto ours = percentiles(ours_us);
  const auto theirs = percentiles(peer_us);
  ours.emplace_back("overhead_us", median_of(ours_us) - median_of(peer_us));
  return {std::move(name),
          std::move(ours),
          {{peer, theirs}},
          {{"p50_us", "p50"}, {"p99_us", "p99"}},
          {},
          control_run{peer, percentiles(control_us), theirs, round_tolerance}};
}

} // namespace cafnode::bench
