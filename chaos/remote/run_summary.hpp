#pragma once

#include "chaos/report/run_record.hpp"

#include <boost/json/object.hpp>

#include <string>

namespace cafnode::chaos {

/// Which run it is, and whose.
struct run_identity {
  std::string id;     // 12 hex digits that no other run has
  std::string script; // its name
  std::string who;    // USER@HOST

  /// Under which it holds nodes.
  [[nodiscard]] std::string name() const { return script + "-" + id; }
};

/// What nodes are told of a run for their page: the body of POST /api/v1/chaos/runs without what only the stage knows.
/// Of a long script it has the steps around the current one. Pure.
[[nodiscard]] boost::json::object run_summary(const run_identity& run, const run_record& record, bool is_over);

} // namespace cafnode::chaos
