#pragma once

#include "actors/venues/event.hpp"
#include "runtime/base/time.hpp"

#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace cafnode::venues {

/// The latest renewals of an account's cancel timers, for an exchange that has one timer for each instrument of the
/// account. The connections of a node that log in with one key share it, so that one of them pays for a renewal. Where
/// a timer has a tag, that stands for the instrument, and a new connection learns when the last request was.
class shared_timers {
public:
  static constexpr std::size_t instruments_max = 2048; // further ones are renewed by each connection

  struct renewal {
    base::time_point asked{};
    std::chrono::milliseconds cancel_after{0};
    cancel_timer_set deadline;
    std::weak_ptr<const void> by{}; // expires with the connection that has made it
  };

  struct state {
    std::optional<base::time_point> asked; // the latest request, whatever has come of it
    std::optional<renewal> confirmed;
  };

  void clear();

  /// A request that renews this instrument's timer is sent. Instruments that had none since `forget_before` make room.
  void asking(const std::string& instrument, base::time_point now, base::time_point forget_before);

  /// The exchange has confirmed a request of which `asking` has told.
  void confirm(renewal done);

  [[nodiscard]] state of(const std::string& instrument) const;

private:
  std::map<std::string, state> states_;
};

} // namespace cafnode::venues
