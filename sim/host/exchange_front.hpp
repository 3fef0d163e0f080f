#pragma once

#include "sim/host/control_api.hpp"
#include "sim/host/dialect.hpp"
#include "sim/host/fault_injector.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace cafnode::sim {

struct front_options {
  std::uint64_t seed = 1;
  boost::json::object settings;    // by name, over the defaults of the venue, which must take them
  std::vector<fault_spec> script;  // faults that start at their `at_ms`
  bool logs_address_peaks = false; // writes `address_peak` to the audit log
  bool logs_requests = false;      // writes `order_requested` also where the venue does not by itself
  dialect_factory make_dialect;    // for tests, in place of the venue's own
};

/// The host: takes lines of any kind, applies the faults that every venue has, and hands the rest to the dialect. No
/// socket, no thread, no clock of its own; chance comes from the seed. What is given by reference has to outlive it.
class exchange_front final : public line_events {
public:
  exchange_front(const venue& which, front_options options, exchange_options market, const base::clock_source& clock,
                 alarm& bell, audit_log& audit);
  ~exchange_front() override;

  /// Lets the market move, and the script of faults begin.
  void start();

  /// Does what is due: the alarm's call, never from within another one.
  void run();

  /// Takes over a line that speaks to this front; its id comes from `next_id`. `address` is what connections are
  /// counted by.
  void welcome(std::shared_ptr<line> fresh, std::string address);

  [[nodiscard]] std::uint64_t next_id() noexcept { return next_connection_++; }

  /// What a line has to keep to.
  [[nodiscard]] line_limits limits() const;

  /// What the control API answers.
  [[nodiscard]] control_answer control(const http_call& call) { return control_.serve(call); }

  /// Closes every line with 1001, and nothing happens any more; orders stay as they are.
  void stop();

private:
  void on_call(line& from, http_call call) override;
  void on_message(line& from, std::string_view text) override;
  void on_oversized(line& from) override;
  void on_too_slow(line& from) override;
  void on_closed(line& from, const close_report& why) override;

  [[nodiscard]] bool refuse_if_banned(client& from);
  [[nodiscard]] bool answer_with_error_page(client& from, const http_call& call);
  void on_upgrade(client& from, const http_call& call);
  void refuse_upgrade(client& from, int status, std::int64_t retry_after_s = 0);
  void tick();
  void watch_lines(base::time_point now);
  void watch_line(client& one, base::time_point now);

  std::unique_ptr<host_settings> settings_;
  host_services host_;
  std::vector<fault_spec> script_;
  std::unique_ptr<dialect> dialect_;
  fault_injector faults_;
  control_api control_;
  std::vector<std::uint64_t> gone_; // closed; whoever served them has gone from the stack when `run` is called
  base::time_point tick_due_{};
  base::time_point sessions_due_{};
  std::uint64_t next_connection_ = 1;
  bool stopped_ = false;
};

} // namespace cafnode::sim
