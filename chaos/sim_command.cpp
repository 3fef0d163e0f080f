#include "chaos/sim_command.hpp"

#include "chaos/life_script.hpp"
#include "chaos/report/report_files.hpp"
#include "chaos/search/run_simulation.hpp"
#include "chaos/simulation_commands.hpp"

#include <fmt/format.h>

#include <string>
#include <utility>

namespace cafnode::chaos {

namespace {

/// Turns each run that was shrunk into a script. The first goes to the file that was asked for, all others are printed.
class scripting_simulation final : public run_simulation {
public:
  explicit scripting_simulation(const sim_options& options)
      : run_simulation{run_choice{.size = options.size}}, script_file_{options.script_out} {}

  [[nodiscard]] std::string reproducer(const driver::trial& small, const std::string& rule) override {
    const auto planned = plan(small);
    if (!small.mutant.empty())
      return to_text(planned) + "no script: a script cannot switch a mutant on\n";
    if (planned.world.proxies)
      return to_text(planned) + "no script: a simulated script has no proxies\n";
    const auto script = life_script(planned, rule);
    const auto path = std::exchange(script_file_, {});
    const auto trouble = path.empty() ? std::string{} : write_file(path, script);
    if (path.empty() || !trouble.empty())
      return fmt::format("{}{}as a script:\n{}", to_text(planned), trouble, script);
    return fmt::format("{}as a script: {}\n", to_text(planned), path);
  }

private:
  std::string script_file_;
};

} // namespace

int run_sim(const sim_options& options) {
  scripting_simulation subject{options};
  return driver::search(subject, options.search, standard_console());
}

int run_long(const long_options& options) {
  // The exchange keeps its candles; a node that kept a hundred bytes of each order would need more.
  constexpr std::int64_t growth_max = 3 * 1024 * 1024;
  const auto report = live_long(options);
  for (const auto& one : report.violations)
    fmt::print("{}", one);
  fmt::print("{} chapters, {:.1f} virtual hours, {} orders\n{}", report.chapters,
             static_cast<double>(report.lived.count()) / 3.6e6, report.orders, report.found.to_text());
  const auto growth = report.growth();
  fmt::print("memory, at each tenth of the run, KiB:");
  for (std::size_t tenth = 1; tenth <= 10; ++tenth)
    fmt::print(" {}", report.bytes[report.bytes.size() * tenth / 10 - 1] / 1024);
  fmt::print("\n");
  const bool grows = growth && *growth > growth_max;
  if (grows)
    fmt::print("RED: from its middle to its end it grew by {} KiB\n", *growth / 1024);
  const auto reasons = report.found.why_red();
  for (const auto& reason : reasons)
    fmt::print("RED: {}\n", reason);
  return grows || !reasons.empty() ? 1 : 0;
}

} // namespace cafnode::chaos
