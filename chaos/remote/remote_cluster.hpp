#pragma once

#include "chaos/remote/node_lease.hpp"
#include "chaos/remote/node_poller.hpp"

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace cafnode::chaos {

[[nodiscard]] inline bool names_a_role(std::string_view selector) {
  return selector == "master" || selector == "hedge" || selector == "home";
}

/// The nodes of a cluster: what they show and tell, and the run's leases on them. Nodes that the run has launched are
/// reached at their own sockets, and any others through the API of the first. One thread.
class remote_cluster {
public:
  /// How long an expectation waits for the events of a node that is silent without the run's doing.
  static constexpr std::int64_t patience_us = 6 * log_second;

  /// Its snapshots leave out the exchanges that are `hidden`. The target `home` means that of `pool`.
  /// `launched` has the address of each node by its name, if the run has started them.
  remote_cluster(api_address entry, std::set<std::string> hidden, std::string pool,
                 std::map<std::string, api_address> launched)
      : entry_{std::move(entry)}, hidden_{std::move(hidden)}, pool_{std::move(pool)}, launched_{std::move(launched)} {}

  [[nodiscard]] bool is_launched() const noexcept { return !launched_.empty(); }

  /// Takes the nodes `needed` of those that were `surveyed`, or none of them.
  [[nodiscard]] std::optional<stage_failure> acquire(const std::vector<node_snapshot>& surveyed,
                                                     const std::set<std::string>& needed, const std::string& run);

  /// Begins to follow all nodes. `stage_offset_us` is what this machine's steady clock shows more than the stage's.
  void follow(const std::vector<node_snapshot>& surveyed, std::int64_t stage_offset_us, bool with_metrics);

  /// The events of all nodes until `heard_until_us`, by time and under each node's own names.
  [[nodiscard]] std::vector<told_event> news();

  [[nodiscard]] std::int64_t heard_until_us() const noexcept { return heard_us_; }

  [[nodiscard]] std::int64_t now_us() const;
  [[nodiscard]] std::vector<node_snapshot> snapshots() const;

  /// With the roles that the first node shows now. A launched node is asked for its own role.
  [[nodiscard]] std::vector<seen_node> members() const;

  /// The nodes that a name, a region or a role means now.
  [[nodiscard]] std::vector<std::string> select(std::string_view selector) const;

  /// False if a request to that node would only wait for its timeout.
  [[nodiscard]] bool may_answer(const std::string& node) const;

  /// The node that takes requests about the whole cluster now.
  [[nodiscard]] const std::string& contact() const;

  [[nodiscard]] const std::string& entry_name() const { return nodes_.front().name; }

  [[nodiscard]] api_address address_of(const std::string& node) const;

  /// Null: the run does not hold it.
  [[nodiscard]] node_lease* lease_of(const std::string& node) const;

  [[nodiscard]] std::vector<node_lease*> leases() const;

  [[nodiscard]] node_poller& poller_of(const std::string& node) const;

  /// Before a fault that keeps the runner from `nodes` for `span`: their leases last, and expectations wait for them.
  void prepare_outage(const std::vector<std::string>& nodes, std::chrono::milliseconds span);

private:
  struct remote_node {
    std::string name;
    std::string region;
    std::unique_ptr<node_lease> lease{};
    std::unique_ptr<node_poller> poller{};
  };

  api_address entry_;
  std::set<std::string> hidden_;
  std::string pool_;
  std::map<std::string, api_address> launched_;
  std::vector<remote_node> nodes_;
  std::int64_t stage_offset_us_ = 0;
  std::vector<told_event> early_; // later than `heard_us_`
  std::int64_t heard_us_ = 0;
  std::int64_t blind_until_us_ = 0; // the run has taken the first node away from all others
};

} // namespace cafnode::chaos
