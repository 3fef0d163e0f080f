#pragma once

#include "actors/pool/pool_inputs.hpp"
#include "actors/pool/state/pool_command.hpp"
#include "actors/pool/state/pool_news.hpp"
#include "runtime/process/process_base.hpp"

namespace cafnode::consensus {
struct log_status;
} // namespace cafnode::consensus

namespace cafnode::pool {

/// The orders of a node in the pools of its cluster. It reads the log, runs the connections that this gives it, and
/// takes requests to whoever has theirs. In a cluster without pools it only listens. Placement and keys are the
/// pool_controller's.
///
/// A message costs only the work of the requests and sessions that it concerns. The keeper reviews all of them at each
/// tick, and when more than orders has changed.
///
/// Accepts: pool_request, bulk_cancel_request, rule_request, offers_changed (from its node); parcels (from other
///          keepers).
/// Stops: when asked, after it has handed its connections over; safe to kill, as its node is.
class pool_keeper final : public process::process_base {
public:
  pool_keeper(caf::actor_config& config, std::shared_ptr<const pool_inputs> inputs, std::uint64_t run);
  ~pool_keeper() override;

protected:
  caf::behavior behave() override;
  void on_stop(const caf::error& reason) override;
  void on_end(const caf::error& reason) override;

private:
  struct parts;

  void settle();
  void review();
  void wake();
  [[nodiscard]] bool has_pools() const;
  void tick();
  [[nodiscard]] bool look();
  void report();
  void watch_majority(const consensus::log_status& log);
  void on_applied(const batch& entry, pool_news news);
  void tell_if_cut_off();
  void begin_to_leave(const caf::error& reason);

  std::shared_ptr<const pool_inputs> inputs_;
  std::uint64_t run_;
  base::time_point begun_{};
  std::unique_ptr<parts> parts_;
  process::timer timer_;
  std::uint64_t log_id_ = 0;
  std::uint64_t reported_ = 0; // the place of its last report in the outbox; 0: it has not enrolled
  base::time_point report_due_{};
  std::size_t reached_ = 0;           // exchanges, by that report
  std::size_t short_of_ = 0;          // how badly it wanted the whole rate of its accounts, likewise
  bool may_decide_ = false;           // the controller, after the next review
  std::vector<batch> for_controller_; // entries since the last review
  bool had_lease_ = false;            // at the last tick or entry
  bool is_cut_off_ = false;
  std::optional<base::time_point> without_majority_since_;
  std::optional<std::pair<caf::error, base::time_point>> stopping_; // why, and by when
};

} // namespace cafnode::pool
