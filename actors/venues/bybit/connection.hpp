#pragma once

#include "actors/venues/bybit/decode_frame.hpp"
#include "actors/venues/fault_meter.hpp"
#include "actors/venues/machine.hpp"
#include "actors/venues/rest/clock_offset.hpp"

#include <optional>
#include <string>
#include <utility>

namespace cafnode::bybit {

inline constexpr venues::lane private_lane = 0; // or, without a login, the public one
inline constexpr venues::lane trade_lane = 1;

/// Memory for decoding, shared by the machines of one thread.
struct scratch {
  reader in;
  decoded_frame frame;
  std::string body; // of a REST answer, with room behind it
  bool is_in_use = false;
};

[[nodiscard]] scratch& thread_scratch();

/// The earlier of two times, of which either may be none.
[[nodiscard]] inline std::optional<base::time_point> sooner(std::optional<base::time_point> one,
                                                            std::optional<base::time_point> other) noexcept {
  return !one || (other && *other < *one) ? other : one;
}

/// What the parts of one machine share: the settings, the clocks, the outbox of the present call, and the end.
class connection {
public:
  explicit connection(venues::machine_config config) : config_{std::move(config)} {}

  /// Each call to the machine begins with this.
  void enter(base::moment now, venues::outbox& out) noexcept {
    now_ = now;
    out_ = &out;
  }

  [[nodiscard]] const venues::machine_config& config() const noexcept { return config_; }

  [[nodiscard]] venues::bybit_category category() const noexcept { return config_.own.bybit.category; }

  [[nodiscard]] bool has_login() const noexcept { return config_.auth != venues::auth_method::none; }

  [[nodiscard]] bool trades() const noexcept { return has_login() && config_.follows_orders; }

  /// Whether a row of this category is for this connection.
  [[nodiscard]] bool serves(std::string_view word) const noexcept {
    return word.empty() || word == word_of(category());
  }

  [[nodiscard]] base::moment now() const noexcept { return now_; }

  [[nodiscard]] venues::outbox& out() const noexcept { return *out_; }

  [[nodiscard]] bool is_over() const noexcept { return is_over_; }

  /// Now, by the exchange's clock.
  [[nodiscard]] std::int64_t exchange_ms() const noexcept { return clock_.at(now_); }

  [[nodiscard]] std::int64_t take_heard_ms() noexcept { return std::exchange(heard_ms_, 0); }

  /// The answer to what was asked at `asked` bears this time.
  void heard_time(std::int64_t exchange_ms, base::time_point asked);

  void set_deadlines(const venues::live_settings& settings);
  void send(venues::lane to, std::string_view frame);

  /// Tells a fault. Too many frames that are no JSON end the connection.
  void complain(const venues::protocol_fault& fault);

  /// Tells what the reader had to pass over.
  void tell_notes(const reader& in);

  void give_up(venues::give_up why, std::string_view text, std::chrono::milliseconds retry_after = {});
  void refuse_hedge_mode(std::string_view instrument);

  /// The sockets are gone.
  void end() noexcept { is_over_ = true; }

private:
  venues::machine_config config_;
  base::moment now_{};
  venues::outbox* out_ = nullptr;
  venues::rest::clock_offset clock_;
  venues::fault_meter faults_;
  std::int64_t heard_ms_ = 0;
  bool has_told_clock_ = false;
  bool is_over_ = false;
};

} // namespace cafnode::bybit
