#pragma once

#include "conf/places.hpp"
#include "control/stream/state_table.hpp"

#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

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
  boost::json::value body;
  bool is_current = false; // if not, only its places are used
};

struct dashboard_parts {
  boost::json::value nodes;  // this node's /api/v1/nodes
  boost::json::value master; // /api/v1/master; null outside a cluster
  boost::json::value pools;  // /api/v1/pools; likewise
  std::map<std::string, node_summary> summaries;
  std::int64_t at_ms = 0; // Unix time of the snapshot
};

/// The body of /api/v1/dashboard. What is not known now is null, never its last value.
[[nodiscard]] boost::json::object build_dashboard(const dashboard_parts& parts);

/// The same as the rows `cluster`, `nodes/NAME`, `exchanges/NAME` and `pools/NAME`.
[[nodiscard]] state_table::rows dashboard_rows(const boost::json::object& dashboard);

[[nodiscard]] api::place describe_place(const conf::location& where);

} // namespace cafnode::control
