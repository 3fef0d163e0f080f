#pragma once

#include "runtime/base/time.hpp"
#include "runtime/cluster/beats/beat_figures.hpp"
#include "runtime/cluster/members/membership.hpp"

#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

namespace cafnode::cluster {

/// The cluster as this node knows it, at one moment.
struct cluster_view {
  base::moment at;
  std::vector<member_row> rows;                 // by name
  std::string trouble;                          // what an operator has to mend; empty: nothing
  std::map<std::string, std::string> unreached; // addresses that were dialed in vain, and why
  beat_figures beats;
};

/// Where the agent of a node shows its latest view. Any thread.
class cluster_board {
public:
  void show(cluster_view view) {
    auto shown = std::make_shared<const cluster_view>(std::move(view));
    const std::lock_guard guard{mutex_};
    latest_ = std::move(shown);
  }

  [[nodiscard]] std::shared_ptr<const cluster_view> latest() const {
    const std::lock_guard guard{mutex_};
    return latest_;
  }

private:
  mutable std::mutex mutex_;
  std::shared_ptr<const cluster_view> latest_ = std::make_shared<const cluster_view>();
};

} // namespace cafnode::cluster
