#pragma once

#include "chaos/run/exchange_desk.hpp"
#include "chaos/stage/fault_hands.hpp"
#include "chaos/stage/life_sign.hpp"
#include "chaos/stage/stage_failure.hpp"

#include <atomic>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

namespace cafnode::chaos {

/// An exchange-sim, over its control API. A thread of its own renews the run's faults
/// there and copies the audit log as it grows.
class remote_exchange {
public:
  /// With an `audit_file` the log is read from there instead.
  remote_exchange(const api_address& address, const std::string& run, std::string audit_file);
  ~remote_exchange();
  remote_exchange(const remote_exchange&) = delete;
  remote_exchange& operator=(const remote_exchange&) = delete;

  /// Gives what this machine's steady clock shows more than the clock of the audit log.
  [[nodiscard]] base::result<std::int64_t, stage_failure> connect();

  /// The log until now. Empty: the simulator does not serve it, or a part of the run's time is missing.
  [[nodiscard]] std::string audit();

  /// The same while the run goes on; it may have gaps.
  [[nodiscard]] std::string audit_so_far();

  /// As last seen.
  [[nodiscard]] std::size_t active_faults() const noexcept { return active_faults_; }

  [[nodiscard]] const exchange_lines& lines() const noexcept { return lines_; }

  [[nodiscard]] exchange_desk& control() noexcept { return control_; }

private:
  /// Until the end of the log. False: a page was not answered.
  bool fetch_audit();

  const json_caller api_;
  const std::string audit_file_;
  const exchange_lines lines_;
  exchange_desk control_;
  std::atomic<std::size_t> active_faults_{0};
  std::mutex audit_mutex_; // guards the next three
  std::string audit_;
  std::optional<std::int64_t> audit_next_;
  bool has_gap_ = false;
  std::unique_ptr<life_sign> renewal_;
  std::unique_ptr<life_sign> copier_;
};

} // namespace cafnode::chaos
