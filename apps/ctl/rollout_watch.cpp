#include "apps/ctl/rollout_watch.hpp"

#include "apps/ctl/views.hpp"
#include "runtime/base/standard_output.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <thread>

namespace cafnode::ctl {

namespace {

using watch_clock = std::chrono::steady_clock;

constexpr std::chrono::milliseconds look_every{100};
constexpr std::string_view goes_on = "the rollout goes on without this command: cafctl config status --cluster";

bool has_node_in(const value& status, std::string_view state) {
  return std::ranges::any_of(list_at(status, "/nodes"),
                             [state](const value& node) { return text_at(node, "/state") == state; });
}

/// The version's entry in the history; null: it cannot be read now.
value entry_of(const client& node, std::int64_t number) {
  if (const auto history = node.get("/api/v1/cluster/config/history"))
    for (const value& each : list_at(history.value(), "/versions"))
      if (count_at(each, "/version") == number)
        return each;
  return nullptr;
}

} // namespace

answer await_rollout(const options& chosen, value report) {
  const client node{chosen.where, std::min(chosen.timeout, options{}.timeout)};
  const auto number = count_at(report, "/version");
  const auto begun = watch_clock::now();
  std::set<std::string> told;
  // The timeout is for each stage: how long a whole rollout takes depends on the number of nodes.
  for (auto moved = begun; watch_clock::now() - moved < chosen.timeout; std::this_thread::sleep_for(look_every)) {
    const auto entry = entry_of(node, number);
    const auto status = node.get("/api/v1/cluster/config");
    if (entry.is_null() || !status)
      continue;
    const auto state = text_at(entry, "/state");
    if (state == "undone" && !has_node_in(status.value(), "applying"))
      return base::failure{ctl_fault{
          exit_code::failed, "undone", fmt::format("version {} was undone: {}", number, text_at(entry, "/undone_why")),
          fmt::format("version {} has the configuration of before; cafctl config status --cluster shows each node",
                      number + 1)}};
    if (state == "stable" || state == "committed") {
      auto& fields = report.as_object();
      fields["took_us"] = count_at(report, "/took_us") +
                          std::chrono::duration_cast<std::chrono::microseconds>(watch_clock::now() - begun).count();
      fields["result"] = "applied";
      fields["nodes"] = list_at(status.value(), "/nodes");
      return report;
    }
    std::string stage = state == "undone" ? "going back" : "waiting for the pools";
    for (const value& each : list_at(status.value(), "/nodes"))
      if (state == "rolling" && (text_at(each, "/state") == "applying"))
        stage = fmt::format("applying on {} ({})", text_at(each, "/node"), text_at(each, "/role"));
    if (!told.insert(stage).second)
      continue;
    moved = watch_clock::now();
    if (!chosen.as_json)
      base::write_error(fmt::format("version {}: {}\n", number, stage));
  }
  return base::failure{ctl_fault{exit_code::timed_out, "timed_out",
                                 fmt::format("version {} has not ended in time", number), std::string{goes_on}}};
}

} // namespace cafnode::ctl
