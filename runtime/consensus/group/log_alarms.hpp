#pragma once

#include "runtime/consensus/group/log_status.hpp"

#include <set>
#include <utility>

namespace cafnode::consensus {

/// A condition of the log that needs an operator has begun, or has ended.
struct log_alarm {
  enum class kind : std::uint8_t { split, voter_lags };

  kind what = kind::split;
  bool is_raised = true; // false: it is over
  std::string node;      // the voter that lags; for a split, this node
  std::string text;
};

/// Turns one status after the other into the alarms that began or ended between them. Pure.
class log_alarms {
public:
  [[nodiscard]] std::vector<log_alarm> changes(const log_status& now) {
    std::vector<log_alarm> all;
    if (std::exchange(is_split_, now.is_split) != now.is_split)
      all.push_back({log_alarm::kind::split, now.is_split, now.owner.node,
                     now.is_split ? now.trouble : "no known node has another log any more"});
    std::set<std::string> lagging;
    for (const auto& each : now.seats)
      if (each.is_lagging)
        lagging.insert(each.sits.node);
    for (const auto& node : lagging)
      if (!lagging_.contains(node))
        all.push_back({log_alarm::kind::voter_lags, true, node, "it is heard, and does not keep up with the log"});
    for (const auto& node : lagging_)
      if (!lagging.contains(node))
        all.push_back({log_alarm::kind::voter_lags, false, node, "it is no longer reported to lag"});
    lagging_ = std::move(lagging);
    return all;
  }

private:
  bool is_split_ = false;
  std::set<std::string> lagging_;
};

} // namespace cafnode::consensus
