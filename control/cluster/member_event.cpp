#include "control/cluster/member_event.hpp"

#include "control/telemetry/telemetry.hpp"
#include "runtime/observe/generated/event_fields.hpp"

#include <fmt/format.h>

#include <array>

namespace cafnode::control {

std::string incarnation_text(std::uint64_t life_id) {
  return fmt::format("{:016x}", life_id);
}

observe::event to_event(const cluster::member_row& row, std::optional<cluster::member_state> before, base::moment at) {
  constexpr std::array<std::string_view, cluster::state_words.size()> sentences{
      "it is linked and well",
      "it is being drained",
      "its heartbeats do not come, and its link is open: it stands still, or is very slow",
      "this node cannot reach it; others may",
      "nobody reaches it",
      "it has shut down cleanly"};
  observe::event happened;
  happened.at = at;
  happened.kind = telemetry::node_changed;
  happened.subject = row.about.node;
  happened.cause = sentences[static_cast<std::size_t>(row.state)];
  if (!before && row.state == cluster::member_state::unreachable)
    happened.cause = "a new run of it is known, and not linked yet";
  happened.fields = event_fields::node_changed{.region = row.about.region,
                                               .from = before ? word_of(*before) : "unknown",
                                               .to = word_of(row.state),
                                               .incarnation = incarnation_text(row.about.life.id)};
  return happened;
}

} // namespace cafnode::control
