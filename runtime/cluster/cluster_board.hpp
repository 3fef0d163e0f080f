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

/// The second root of a node's tree, beside that of its region.
inline constexpr std::string_view agent_root = "cluster";

/// One link of this node.
struct link_row {
  std::string node;
  bool has_stream = false;      // the second one
  bool beats_by_stream = false; // datagrams do not get through
  std::uint32_t round_trip_us = 0;
  std::uint32_t detection_us = 0;             // a silence is noticed after so long
  std::optional<std::int64_t> clock_ahead_us; // the other's wall clock, of this node's; none: not measured
};

/// The cluster as this node knows it, at one moment.
struct cluster_view {
  base::moment at;
  std::vector<member_row> rows;                 // by name
  std::string trouble;                          // what an operator has to mend; empty: nothing
  std::map<std::string, std::string> unreached; // addresses that were dialed in vain, and why
  std::vector<std::string> unanswered;          // seeds at which nobody is known to be
  std::vector<cluster::forgotten> forgotten;
  std::vector<link_row> links;
  beat_figures beats;
  std::uint64_t unknown_parcels = 0; // of other versions
  std::uint64_t too_long = 0;        // messages that no link has taken

  /// Null: nobody has this name.
  [[nodiscard]] const member_row* find(std::string_view node) const noexcept {
    for (const auto& row : rows)
      if (row.about.node == node)
        return &row;
    return nullptr;
  }
};

/// Where the agent of a node shows its latest view. Any thread.
class cluster_board {
public:
  explicit cluster_board(bool is_insecure = false) noexcept : is_insecure_{is_insecure} {}

  /// Whether its nodes have no certificates.
  [[nodiscard]] bool is_insecure() const noexcept { return is_insecure_; }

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
  bool is_insecure_;
  mutable std::mutex mutex_;
  std::shared_ptr<const cluster_view> latest_ = std::make_shared<const cluster_view>();
};

} // namespace cafnode::cluster
