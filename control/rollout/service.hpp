#pragma once

#include "control/rollout/follower.hpp"
#include "control/rollout/push_request.hpp"
#include "runtime/base/rng.hpp"

namespace cafnode::control::rollout {

/// A question about the cluster's configuration, or a change of it. Answered with config_answer.
struct config_request {
  config_wish wanted;
  std::chrono::milliseconds wait{}; // for a rollout to end; then the answer says that it goes on
};

/// The node has begun or ceased to differ from the cluster's version.
struct drift_changed {};

/// One node's part in the cluster's configuration: it serves requests, keeps the node on its version, and advances
/// rollouts while the node is master. All that must outlive it is in the log. It may block for the disk.
///
/// Accepts: config_request, drift_changed, posted_work.
/// Sends:   config_wish (to the node's configuration).
/// Stops:   at once; the next master carries a rollout on.
class service final : public process::process_base {
public:
  static constexpr std::size_t requests_max = 64;

  service(caf::actor_config& config, inputs given);

protected:
  caf::behavior behave() override;
  void on_end(const caf::error& reason) override;

private:
  /// A request that waits until this node's copy of the log shows what the master had when it came. Otherwise a change
  /// that another node has just reported as done could still seem to be under way.
  struct arrival {
    config_request asked;
    caf::response_promise promise;
    base::time_point until;
    std::optional<consensus::log_index> revision{};
  };

  [[nodiscard]] caf::result<config_answer> on_request(config_request asked);
  /// None: it is answered later.
  [[nodiscard]] std::optional<config_answer> serve(config_request asked, caf::response_promise promise);
  void serve_arrivals();
  void step();
  void coordinate();
  void announce();

  service_context context_;
  follower follower_;
  base::rng ids_;
  std::vector<std::shared_ptr<arrival>> arrivals_;
  std::vector<std::shared_ptr<push_request>> requests_;
  consensus::log_index stage_revision_ = 0; // of the state, while this node is master
  base::time_point stage_since_{};
  base::time_point write_due_{};
  base::time_point removals_due_{};
  std::optional<std::pair<std::uint64_t, progress>> announced_;
  process::timer timer_;
};

} // namespace cafnode::control::rollout

CAFNODE_LOCAL_MESSAGE(cafnode::control::rollout::config_request)
CAFNODE_LOCAL_MESSAGE(cafnode::control::rollout::drift_changed)
