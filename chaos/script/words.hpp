#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace cafnode::chaos {

/// The words that checks of a script may use, each as nodes tell it.
[[nodiscard]] const std::vector<std::string_view>& phase_words();
[[nodiscard]] const std::vector<std::string_view>& actor_words();
[[nodiscard]] const std::vector<std::string_view>& event_words();

/// The metrics of a node, as /metrics has them.
[[nodiscard]] const std::vector<std::string_view>& metric_words();

/// Figures that can be looked at in every world: "orders_in_doubt", "connections_live", ...
[[nodiscard]] const std::vector<std::string_view>& count_words();

/// What the `subject` of an event names, and so what `of` may name.
enum class event_subject : std::uint8_t {
  actor,
  supervisor,
  root,
  connection,
  pool_connection,
  pool,
  node,
  proxy,
  key
};

/// None: scripts know no such event.
[[nodiscard]] std::optional<event_subject> subject_of_event(std::string_view kind);

} // namespace cafnode::chaos
