#pragma once

#include "runtime/base/rng.hpp"
#include "sim/host/address_limits.hpp"
#include "sim/host/address_table.hpp"
#include "sim/host/alarm.hpp"
#include "sim/host/audit_log.hpp"
#include "sim/host/client.hpp"
#include "sim/host/fault_table.hpp"
#include "sim/host/host_settings.hpp"
#include "sim/host/key_table.hpp"
#include "sim/host/task_queue.hpp"

#include <functional>
#include <map>

namespace cafnode::sim {

/// What the host keeps for a dialect: connections, keys, time, tasks, faults and the audit log. One thread.
struct host_services {
  host_services(host_settings& chosen, const base::clock_source& time, alarm& bell, audit_log& log,
                std::uint64_t first_seed)
      : options{chosen}, clock{time}, audit{log}, seed{first_seed}, chance{first_seed}, alarm_{bell} {}

  host_settings& options; // what the venue's `make_settings` made; POST /settings changes it in place
  const base::clock_source& clock;
  audit_log& audit;
  std::uint64_t seed;
  base::rng chance;
  key_table keys;
  fault_table faults;
  std::map<std::uint64_t, client> clients; // oldest first; as many as there are lines
  address_table addresses;
  address_limits limits;
  task_queue tasks;
  bool logs_address_peaks = false;
  bool logs_requests = false;
  std::uint64_t sessions_closed = 0;
  std::uint64_t http_requests = 0; // that the dialect has answered
  beat_counts beats_of_closed;

  /// The exchange's time; its calendar may be set wrong on purpose.
  [[nodiscard]] base::moment now() const;

  /// Null once the line has gone. A task keeps the id of a connection, never a reference.
  [[nodiscard]] client* find(std::uint64_t connection);

  /// Does something later. With 500,000 things waiting already it is not done at all.
  void at(base::time_point due, std::function<void()> task);
  void after(base::duration span, std::function<void()> task);

  /// Asks to be woken when the first task, or `due`, comes.
  void arm(base::time_point due);

private:
  alarm& alarm_;
  base::time_point armed_ = base::time_point::max();
};

/// Counts a new connection, or a request without a login, against the client's address, and logs a new peak.
void count_connection(host_services& host, const client& from);
void count_request(host_services& host, const client& from);

/// Bans an address and logs `banned`. Until it ends, the host hands its HTTP requests and upgrades to
/// `dialect::refuse_banned`.
void ban_address(host_services& host, const std::string& address, base::duration span);

/// Writes an audit line about a connection: `connection`, `account` if it is logged in, then `fields`.
void note(host_services& host, std::string_view kind, const client& about, const boost::json::object& fields = {});

} // namespace cafnode::sim
