#include "apps/ctl/failover_command.hpp"

#include "apps/ctl/show.hpp"
#include "control/generated/received.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

namespace cafnode::ctl {

namespace {

std::string progress_text(std::string_view state, std::int64_t took_us) {
  if (state == "no_master")
    return "seen from this node, which knows no master";
  if (state == "running")
    return fmt::format("still running; its finished steps took {}", micro_text(took_us));
  return fmt::format("{} after {}", state, micro_text(took_us));
}

std::string lane_text(received<api::failover_lane> lane, const look& how) {
  auto text =
      fmt::format("  {} to {}, {}:", is_given(lane.connection()) ? text_of(lane.connection()) : "the master's role",
                  is_given(lane.node()) ? text_of(lane.node()) : "no node yet",
                  progress_text(text_of(lane.state()), lane.took_us().get()));
  for (const auto step : lane.steps())
    text += fmt::format(" {} {},", step.name(), micro_text(step.to_us().get() - step.from_us().get()));
  text.pop_back();
  return wrapped(text, 4, how) + "\n";
}

std::string failovers_text(received<api::failover_list> list, const look& how) {
  std::string text;
  for (const auto record : list.failovers()) {
    const bool has_moved_nothing = record.state() == "done" && record.took_us().is_null();
    text += fmt::format("{}  {}  {}\n", record.at(), tinted(text_of(record.what()), tint::bold, how),
                        has_moved_nothing ? "nothing had to move"
                                          : progress_text(text_of(record.state()), record.took_us().get()));
    text += wrapped("  why: " + text_of(record.why()), 4, how) + "\n";
    for (const auto lane : record.lanes())
      text += lane_text(lane, how);
    if (const auto left_out = record.lanes_left_out().get(); left_out > 0)
      text += fmt::format("  and {} quicker connections\n", left_out);
  }
  return text.empty() ? "no failover is recorded\n" : text;
}

} // namespace

exit_code list_failovers(const options& chosen) {
  return show_document(
      chosen, [](const client& node) { return node.get("/api/v1/failovers"); }, failovers_text);
}

} // namespace cafnode::ctl
