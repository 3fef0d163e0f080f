#include "actors/pool/keeper_context.hpp"

#include "actors/pool/pool_progress.hpp"
#include "actors/pool/self_report.hpp"

namespace cafnode::pool {

std::string keeper_context::why_not_format_4() const {
  if (!picture.has_caught_up)
    return "this node has not caught up with the cluster's log";
  if (const auto old = older_node(tables()); !old.empty())
    return old + " runs an older version, with which a pool changes only when its nodes restart";
  if (tables().accounts.empty()) // else the log has such entries already
    for (const auto& each : links_of(*inputs.nodes->latest()))
      if (!each.is_forgotten && !tables().nodes.contains(each.node))
        return each.node + " has not said which version it runs: start it, or `cafctl node forget` it";
  return {};
}

} // namespace cafnode::pool
