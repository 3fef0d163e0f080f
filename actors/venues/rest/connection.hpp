#pragma once

#include "actors/venues/fault_meter.hpp"
#include "actors/venues/machine.hpp"
#include "actors/venues/rest/clock_offset.hpp"
#include "actors/venues/wire/json_reader.hpp"

#include <optional>
#include <string>
#include <utility>

namespace cafnode::venues::rest {

/// Memory for decoding, shared by the machines of one thread.
struct scratch {
  json::reader in;
  std::string body; // of a REST answer, with room behind it
  bool is_in_use = false;

  /// Starts the reader on a copy of `text`.
  bool start_on_copy(std::string_view text);
};

[[nodiscard]] scratch& thread_scratch();

/// Marks the thread's scratch memory as in use.
class scratch_use {
public:
  scratch_use();
  scratch_use(const scratch_use&) = delete;
  scratch_use& operator=(const scratch_use&) = delete;

  ~scratch_use() { memory.is_in_use = false; }

  scratch& memory = thread_scratch();
};

/// The earlier of two times, of which either may be none.
[[nodiscard]] inline std::optional<base::time_point> sooner(std::optional<base::time_point> one,
                                                            std::optional<base::time_point> other) noexcept {
  return !one || (other && *other < *one) ? other : one;
}

/// Whether the same request would fail again.
[[nodiscard]] bool is_refused_for_good(const request_failed& failure) noexcept;

/// What the parts of one machine share: the settings, the clocks, the outbox of the present call, and the end.
class connection {
public:
  /// `exchange` is its name for a person, and a literal.
  connection(machine_config config, std::string_view exchange) : config_{std::move(config)}, exchange_{exchange} {}

  /// Each call to the machine begins with this.
  void enter(base::moment now, outbox& out) noexcept {
    now_ = now;
    out_ = &out;
  }

  [[nodiscard]] const machine_config& config() const noexcept { return config_; }

  [[nodiscard]] std::string_view exchange() const noexcept { return exchange_; }

  [[nodiscard]] bool has_login() const noexcept { return config_.auth != auth_method::none; }

  [[nodiscard]] bool trades() const noexcept { return has_login() && config_.follows_orders; }

  [[nodiscard]] base::moment now() const noexcept { return now_; }

  [[nodiscard]] outbox& out() const noexcept { return *out_; }

  [[nodiscard]] bool is_over() const noexcept { return is_over_; }

  /// Now, by the exchange's clock.
  [[nodiscard]] std::int64_t exchange_ms() const noexcept { return clock_.at(now_); }

  [[nodiscard]] std::int64_t take_heard_ms() noexcept { return std::exchange(heard_ms_, 0); }

  /// When the latest dated answer was asked for; none: there was none.
  [[nodiscard]] std::optional<base::time_point> heard_asked_at() const noexcept { return heard_asked_at_; }

  /// The answer to what was asked at `asked` bears this time.
  void heard_time(std::int64_t exchange_ms, base::time_point asked);

  /// See machine::correct_clock.
  void correct_clock(std::int64_t shown_ms, base::time_point asked, base::time_point read) noexcept {
    clock_.heard(shown_ms, asked, read);
  }

  void set_deadlines(const live_settings& settings);
  void send(venues::lane to, std::string_view frame);

  /// Tells a fault. Too many frames that are no JSON end the connection.
  void complain(const protocol_fault& fault);

  /// Tells what the reader had to pass over.
  void tell_notes(const json::reader& in);

  void give_up(venues::give_up why, std::string_view text, std::chrono::milliseconds retry_after = {});

  /// Gives up because a step of the set-up has failed: for good, unless it may work the next time.
  void fail_setup(const request_failed& failure);

  /// The account's settings allow no orders: gives up for good, unless the session stays to cancel.
  void refuse_settings(std::string_view why);

  /// The sockets are gone.
  void end() noexcept { is_over_ = true; }

private:
  machine_config config_;
  std::string_view exchange_;
  base::moment now_{};
  outbox* out_ = nullptr;
  clock_offset clock_;
  fault_meter faults_;
  std::int64_t heard_ms_ = 0;
  std::optional<base::time_point> heard_asked_at_;
  bool has_told_clock_ = false;
  bool is_over_ = false;
};

} // namespace cafnode::venues::rest
