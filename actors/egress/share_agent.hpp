#pragma once

#include "actors/egress/egress_inputs.hpp"

#include <map>
#include <memory>
#include <string>

namespace cafnode::egress {

/// Keeps this node's claims and bans in the cluster's log, under `egress/claims/NODE` and `egress/bans/NODE`, and
/// reads those of the others. See share_ledger.
///
/// Accepts: posted_call (from the log).
/// Stops:   when asked. Safe to kill: new dials wait until its successor's claims are committed.
class share_agent final : public process::process_base {
public:
  share_agent(caf::actor_config& config, std::shared_ptr<const egress_inputs> inputs, std::uint64_t run);

protected:
  caf::behavior behave() override;

private:
  void read_on();
  void on_changes(const std::optional<consensus::changes>& page);
  void merge_bans(egress_state& into, const std::string& node, const std::string& bytes,
                  const log_access::members& members, base::moment at);
  void tick();
  void write(const std::string& key, std::optional<std::string> bytes);
  [[nodiscard]] bool may_write(const std::string& key) const;

  std::shared_ptr<const egress_inputs> inputs_;
  std::uint64_t run_;
  process::timer timer_;
  process::timer read_timer_;
  consensus::log_index resume_ = 0;
  bool is_scanning_ = true;
  std::map<std::string, consensus::log_index> revisions_; // of the keys that exist
  std::map<std::string, base::time_point> written_at_;    // of writes that the log has not shown yet
  std::uint64_t bans_logged_ = 0;                         // their version
  std::pair<std::uint64_t, std::string> bans_written_;
  base::time_point bans_written_at_{};
  /// By node: its bans, whose refusals wait for a measure of its clock, and until when.
  std::map<std::string, std::pair<std::string, base::time_point>> unmeasured_;
};

} // namespace cafnode::egress
