#pragma once

#include "control/dashboard/dashboard_model.hpp"
#include "control/dashboard/route_reader.hpp"
#include "control/dashboard/view_poller.hpp"
#include "runtime/exact_json/value.hpp"

#include <cstdint>
#include <map>
#include <memory>
#include <string>

namespace cafnode::control {

/// Keeps the `dashboard` table current: at once when a role or a node's state changes, four times a second while events
/// come, and else once a second. On the control thread.
class dashboard_source {
public:
  /// All three outlive it.
  dashboard_source(const node_views& views, const route_reader& reader, view_poller& poller)
      : views_{views}, reader_{reader}, poller_{poller} {}

  /// Whether the table was rebuilt.
  bool refresh_if_due();

  /// Rebuilds the table, and returns the document.
  exact_json::value refresh();

  /// Stops asking the other nodes, until the next refresh.
  void pause();

  /// Whether every node that the last refresh found has answered, or has failed to.
  [[nodiscard]] bool is_complete() const;

  [[nodiscard]] std::shared_ptr<const state_table> table() const { return table_; }

private:
  struct watched_node {
    std::shared_ptr<const watched_view> summary; // null while paused
    std::uint64_t version = 0;                   // of that view, when `last` was taken
    node_summary last;
    base::time_point answered{};
  };

  [[nodiscard]] std::string roles_and_states() const;
  [[nodiscard]] std::map<std::string, node_summary> gather_summaries(const exact_json::value& nodes);

  const node_views& views_;
  const route_reader& reader_;
  view_poller& poller_;
  std::shared_ptr<state_table> table_ = std::make_shared<state_table>();
  std::map<std::string, watched_node> nodes_;
  std::string roles_;
  std::uint64_t last_event_ = 0;
  base::time_point refreshed_{};
  bool awaits_summaries_ = false;
};

} // namespace cafnode::control
