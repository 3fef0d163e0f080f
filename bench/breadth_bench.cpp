#include "bench/breadth_bench.hpp"

#include "bench/contest.hpp"
#include "bench/scratch_folder.hpp"

#include <boost/json.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <ranges>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

namespace cafnode::bench {

namespace {

constexpr double growth_aim = 1.5;
constexpr double python_order_aim = 1.3;
constexpr std::size_t calls_shown = 8; // of those that grow most, and as many of the slowest

struct timed_call {
  std::string name;
  double growth = 0;
  double small_ms = 0;
  double large_ms = 0;
  bool is_per_item = false;
  bool is_always_shown = false;
};

std::filesystem::path find_driver(const std::filesystem::path& programs) {
  const auto prefix = programs.parent_path();
  // A checkout has its programs in build/PRESET/bin, or in build/bin.
  for (const auto& root : {prefix / "share/caf-node", prefix.parent_path().parent_path(), prefix.parent_path()})
    if (auto driver = root / "bench/time_breadth.py"; std::filesystem::exists(driver))
      return driver;
  throw std::runtime_error{"bench/time_breadth.py is neither installed with this program nor in a checkout around it"};
}

/// The driver stays in this process group, so an interrupt ends it too.
boost::json::value run_driver(const breadth_options& options) {
  const auto programs = std::filesystem::read_symlink("/proc/self/exe").parent_path();
  const scratch_folder scratch{options.folder};
  const auto folder = std::filesystem::absolute(scratch.path());
  std::vector<std::string> words{"python3",
                                 "-B",
                                 find_driver(programs).string(),
                                 "--programs=" + programs.string(),
                                 "--folder=" + folder.string(),
                                 fmt::format("--cases={}", fmt::join(options.cases, ",")),
                                 fmt::format("--rounds={}", options.rounds),
                                 fmt::format("--seed={}", options.seed),
                                 "--call=" + options.call};
  std::vector<char*> arguments;
  for (auto& word : words)
    arguments.push_back(word.data());
  arguments.push_back(nullptr);
  pid_t driver = 0;
  require(::posix_spawnp(&driver, arguments[0], nullptr, nullptr, arguments.data(), environ) == 0,
          "python3 cannot be started");
  int status = 0;
  require(::waitpid(driver, &status, 0) == driver && status == 0, "the driver has failed, as it says above");
  std::ifstream times{folder / "times.json"};
  return boost::json::parse(times);
}

timed_call read_timed_call(const boost::json::value& row) {
  return {.name = std::string{row.at("name").as_string()},
          .growth = row.at("growth").to_number<double>(),
          .small_ms = row.at("small_ms").to_number<double>(),
          .large_ms = row.at("large_ms").to_number<double>(),
          .is_per_item = row.at("is_per_item").as_bool(),
          .is_always_shown = row.at("is_always_shown").as_bool()};
}

bench_case case_of_call(const timed_call& call) {
  return {.name = call.name,
          .ours = {{"growth", call.growth},
                   {"small_ms", call.small_ms},
                   {"large_ms", call.large_ms},
                   {"per_item", call.is_per_item ? 1 : 0}},
          .peers = {},
          .ratios = {},
          .aims = {{{}, "growth", growth_aim}}};
}

/// Adds the case `worst`, and then the calls by falling growth.
void add_calls(report& out, std::vector<timed_call> calls, bool lists_all) {
  std::ranges::sort(calls, std::greater{}, &timed_call::large_ms);
  const auto slowest_ms = calls.front().large_ms;
  for (auto& call : calls | std::views::take(calls_shown)) {
    call.is_always_shown = true;
    out.notes.push_back(fmt::format("slow: {:.0f} ms, {}", call.large_ms, call.name));
  }
  std::ranges::sort(calls, std::greater{}, &timed_call::growth);
  const auto missed = std::ranges::count_if(calls, [](const auto& call) { return call.growth > growth_aim; });
  out.cases.push_back({.name = "worst",
                       .ours = {{"growth", calls.front().growth},
                                {"slowest_ms", slowest_ms},
                                {"calls", static_cast<double>(calls.size())},
                                {"calls_missed", static_cast<double>(missed)}},
                       .peers = {},
                       .ratios = {},
                       .aims = {{{}, "growth", growth_aim}}});
  for (std::size_t rank = 0; rank < calls.size(); ++rank)
    if (const auto& call = calls[rank];
        lists_all || rank < calls_shown || call.growth > growth_aim || call.is_always_shown)
      out.cases.push_back(case_of_call(call));
}

bench_case python_order_case(const boost::json::value& times_us) {
  const auto of = [&](std::string_view seat) { return boost::json::value_to<std::vector<double>>(times_us.at(seat)); };
  auto measured = latency_case("python_order", of("client"), "websockets", of("bare"), of("control"));
  measured.aims.push_back({"websockets", "p50", python_order_aim});
  return measured;
}

} // namespace

report run_breadth(const breadth_options& options) {
  const auto measured = run_driver(options);
  report out{"breadth", {}};
  std::vector<timed_call> calls;
  for (const auto& row : measured.at("calls").as_array())
    calls.push_back(read_timed_call(row));
  if (!calls.empty())
    add_calls(out, std::move(calls), options.lists_all);
  if (const auto* times_us = measured.as_object().if_contains("python_order"))
    out.cases.push_back(python_order_case(*times_us));
  const auto& untimed = measured.at("untimed").as_object();
  if (options.lists_all)
    for (const auto& [name, reason] : untimed)
      out.notes.push_back(fmt::format("not timed: {}. {}", std::string_view{name}, reason.as_string().c_str()));
  else if (!untimed.empty())
    out.notes.push_back(fmt::format("{} calls are not timed; --all says why", untimed.size()));
  return out;
}

} // namespace cafnode::bench
