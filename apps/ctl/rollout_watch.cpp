#include "apps/ctl/rollout_watch.hpp"

#include "apps/ctl/views.hpp"
#include "control/generated/received.hpp"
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

bool has_node_in(received<api::cluster_config_status> status, std::string_view state) {
  return std::ranges::any_of(status.nodes(), [state](auto node) { return text_of(node.state()) == state; });
}

/// The version's entry in the history; null: it cannot be read now.
value entry_of(const client& node, std::int64_t number) {
  if (const response<api::cluster_config_history> history = node.get("/api/v1/cluster/config/history"))
    for (const auto each : history.body().versions())
      if (each.version().get() == number)
        return each.json();
  return {};
}

} // namespace

answer await_rollout(const options& chosen, value report) {
  const client node{chosen.where, std::min(chosen.timeout, options{}.timeout)};
  const auto number = received<api::cluster_config_result>{report}.version().get();
  const auto begun = watch_clock::now();
  std::set<std::string> told;
  // The timeout is for each stage: how long a whole rollout takes depends on the number of nodes.
  for (auto moved = begun; watch_clock::now() - moved < chosen.timeout; std::this_thread::sleep_for(look_every)) {
    const value found = entry_of(node, number);
    const received<api::cluster_config_version> entry{found};
    const response<api::cluster_config_status> status = node.get("/api/v1/cluster/config");
    if (entry.is_null() || !status)
      continue;
    const auto state = text_of(entry.state());
    if (state == "undone" && !has_node_in(status.value(), "applying"))
      return base::failure{ctl_fault{
          exit_code::failed, "undone", fmt::format("version {} was undone: {}", number, entry.undone_why()),
          fmt::format("version {} has the configuration of before; cafctl config status --cluster shows each node",
                      number + 1)}};
    if (state == "stable" || state == "committed") {
      const auto took_us = received<api::cluster_config_result>{report}.took_us().get() +
                           (watch_clock::now() - begun) / std::chrono::microseconds{1};
      report.set("took_us", value::of_integer(took_us));
      report.set("result", value::of_string("applied"));
      report.set("nodes", status.body().nodes().json());
      return report;
    }
    std::string stage = state == "undone" ? "going back" : "waiting for the pools";
    for (const auto each : status.body().nodes())
      if (state == "rolling" && each.state() == "applying")
        stage = fmt::format("applying on {} ({})", each.node(), each.role());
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
