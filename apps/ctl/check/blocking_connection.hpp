#pragma once

#include "apps/ctl/check/io_machine_runner.hpp"

#include <boost/asio/io_context.hpp>

#include <functional>
#include <map>
#include <optional>

namespace cafnode::exchange_check {

/// Why a connection has ended, or was not made.
struct connection_end {
  std::string text;
  venues::give_up why = venues::give_up::unavailable;
};

/// What came of one request.
struct reply {
  std::optional<venues::request_failed> failure{}; // also where it was not sent, or the wait was given up
  venues::event answer{};
  std::string result{}; // of `read_answered`, whose view has ended

  template<class Event>
  [[nodiscard]] const Event* as() const noexcept {
    return failure ? nullptr : std::get_if<Event>(&answer);
  }
};

/// Where a connection goes, and who hears of it.
struct connection_settings {
  const conf::exchange_config& exchange;
  const base::clock_source& clock;
  std::shared_ptr<const net::proxy_options> proxy; // null: directly
  std::function<bool()> is_interrupted;            // ends every wait
  std::function<void(const venues::event&)> on_event;
  std::shared_ptr<session::recording::recording_file> recording; // may be null
};

/// A connection to an exchange whose calls wait for their outcome. One thread.
class blocking_connection final : private session::runner_listener {
public:
  using sender = std::function<venues::request_id(session::machine_runner&)>;

  explicit blocking_connection(connection_settings settings) : settings_{std::move(settings)} {}

  /// Drops what there is, dials, and waits until the machine takes requests. False: see `end`.
  [[nodiscard]] bool open(venues::machine_config config, base::duration within);

  /// Closes the sockets, and sends nothing first.
  void drop() { runner_.reset(); }

  [[nodiscard]] bool is_ready() { return runner_ && (*runner_)->is_ready(); }

  [[nodiscard]] const connection_end& end() const noexcept { return end_; }

  /// 0: it was not sent.
  venues::request_id send(const sender& request);
  [[nodiscard]] reply await(venues::request_id request, base::duration within);

  /// Whether `is_done` came true in time, and before an interruption.
  bool wait(const std::function<bool()>& is_done, base::duration within);

  void pause(base::duration span) {
    wait([] { return false; }, span);
  }

private:
  void on_event(const venues::event& happened) override;
  void on_give_up(venues::give_up why, std::string_view text, std::chrono::milliseconds retry_after) override;
  void on_closed(const net::close_info& info) override;

  connection_settings settings_;
  boost::asio::io_context io_;
  std::optional<io_machine_runner> runner_;
  std::map<venues::request_id, reply> replies_; // that nobody has taken yet
  connection_end end_;
};

} // namespace cafnode::exchange_check
