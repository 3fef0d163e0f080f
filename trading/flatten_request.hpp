#pragma once

#include "trading/answer_once.hpp"
#include "trading/position_guard.hpp"

#include <optional>

namespace cafnode::trading {

/// A person's flatten, from its arrival to its answer. It is written to the rules without the guard, and is answered
/// without the guard if that stands still. Any thread.
class flatten_request : public std::enable_shared_from_this<flatten_request> {
public:
  /// The guard answers just before the deadline. So long after it, the request answers by itself.
  static constexpr std::chrono::milliseconds guard_late_after{200};

  /// What the rules were when it was asked for.
  struct origin {
    std::uint64_t after = 0; // the number of the scope's flatten before this one
    std::uint64_t read = 0;  // their version
  };

  flatten_request(risk::command::flatten asked, origin asked_under, base::time_point deadline, on_flattened finish);

  /// Starts the timer that answers if the guard does not. Before the guard hears of the request.
  void answer_by_itself_after(caf::actor_system& system, base::duration span);

  /// None: the rules have not answered yet.
  [[nodiscard]] std::optional<session::order_outcome> written() const;
  void set_written(const session::order_outcome& said);

  /// The first answer counts.
  void answer(const flatten_result& result);
  /// Says what is known without the guard: whether the rules have the flatten. `why` tells what the guard does.
  void answer_without_guard(std::string_view why);

  const risk::command::flatten wanted;
  const origin under;
  const base::time_point until;

private:
  answer_once<flatten_result> answer_;
  mutable std::mutex mutex_;
  std::optional<session::order_outcome> written_;
  caf::actor timer_; // null: none runs
};

/// What the caller hears of a flatten that the rules have not taken. None: they have not answered.
[[nodiscard]] session::order_outcome as_not_begun(const std::optional<session::order_outcome>& written);

} // namespace cafnode::trading
