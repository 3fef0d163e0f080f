#include "sim/host/host_services.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::sim {

namespace {

void log_address_peak(host_services& host, const std::string& address) {
  if (!host.logs_address_peaks)
    return;
  const address_usage used = host.addresses.usage(address);
  host.audit.record("address_peak",
                    {{"address", address}, {"connections", used.peak_connections}, {"requests", used.peak_requests}});
}

} // namespace

base::moment host_services::now() const {
  base::moment at = clock.now();
  if (const auto* skew = faults.look(fault_type::clock_offset, 0, ""))
    at.wall += std::chrono::milliseconds{skew->number("ms", 0)};
  return at;
}

client* host_services::find(std::uint64_t connection) {
  const auto found = clients.find(connection);
  return found == clients.end() ? nullptr : &found->second;
}

void host_services::at(base::time_point due, std::function<void()> task) {
  if (tasks.add(due, std::move(task)) && due < armed_)
    arm(due);
}

void host_services::after(base::duration span, std::function<void()> task) {
  at(clock.now().steady + span, std::move(task));
}

void host_services::arm(base::time_point due) {
  armed_ = std::min(due, tasks.next_due());
  alarm_.wake_at(armed_);
}

void count_connection(host_services& host, const client& from) {
  if (host.addresses.connect(from.address, host.clock.now().steady, host.options.address_refill_per_second))
    log_address_peak(host, from.address);
}

void count_request(host_services& host, const client& from) {
  if (host.addresses.request(from.address, host.clock.now().steady, host.options.address_refill_per_second))
    log_address_peak(host, from.address);
}

void note(host_services& host, std::string_view kind, const client& about, const boost::json::object& fields) {
  boost::json::object line{{"connection", about.line->id()}};
  if (!about.account().empty())
    line["account"] = about.account();
  for (const auto& [key, value] : fields)
    line[key] = value;
  host.audit.record(kind, line);
}

void ban_address(host_services& host, const std::string& address, base::duration span) {
  const auto now = host.clock.now().steady;
  host.limits.ban(address, now + span, now);
  host.audit.record(
      "banned", {{"address", address}, {"ms", std::chrono::duration_cast<std::chrono::milliseconds>(span).count()}});
}

} // namespace cafnode::sim
