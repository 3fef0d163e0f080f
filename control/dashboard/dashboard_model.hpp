#pragma once

#include "conf/places.hpp"
#include "control/stream/state_table.hpp"
#include "runtime/exact_json/value.hpp"

#include <map>
#include <optional>
#include <string>

/// The cluster as one document, put together from the responses of other routes. Pure.
namespace cafnode::control {

namespace api {
struct place;
} // namespace api

/// What a node last said at /api/v1/dashboard/node.
struct node_summary {
  exact_json::value body;
  bool is_current = false; // if not, only its places are used
};

struct dashboard_parts {
  exact_json::value nodes;  // this node's /api/v1/nodes
  exact_json::value master; // /api/v1/master; null outside a cluster
  exact_json::value pools;  // /api/v1/pools; likewise
  std::map<std::string, node_summary> summaries;
  std::int64_t at_ms = 0; // Unix time of the snapshot
};

/// The body of /api/v1/dashboard. What is not known now is null, never its last value.
[[nodiscard]] exact_json::value build_dashboard(const dashboard_parts& parts);

/// The same as the rows `cluster`, `nodes/NAME`, `exchanges/NAME` and `pools/NAME`.
[[nodiscard]] state_table::rows dashboard_rows(const exact_json::value& dashboard);

[[nodiscard]] api::place describe_place(const conf::location& where);

} // namespace cafnode::control
