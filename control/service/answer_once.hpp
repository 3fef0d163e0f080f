#pragma once

#include "control/control_actions.hpp"

#include <atomic>
#include <utility>

namespace cafnode::control {

/// A completion that is called exactly once, even if the process that has it is killed: whoever lets go of it last
/// answers that the outcome is not known, or that nothing was done if nobody had begun. Any thread.
template<class Value>
class answer_once {
public:
  explicit answer_once(completion<Value> finish) : finish_{std::move(finish)} {}

  answer_once(const answer_once&) = delete;
  answer_once& operator=(const answer_once&) = delete;

  ~answer_once() {
    if (has_begun_)
      fail(action_fault::timed_out, session::refusal_reason::no_answer, "the node ended before it had an answer");
    else
      fail(action_fault::unavailable, session::refusal_reason::not_live, "the node is ending: nothing was sent");
  }

  /// From now on something may have happened.
  void begin() noexcept { has_begun_ = true; }

  void give(base::result<Value, action_failure> answer) {
    if (!is_given_.exchange(true))
      std::exchange(finish_, nullptr)(std::move(answer));
  }

  void fail(action_fault fault, session::refusal_reason reason, std::string text, std::string hint = {}) {
    give(base::failure{action_failure{fault, std::move(text), std::move(hint), reason}});
  }

private:
  completion<Value> finish_;
  std::atomic<bool> has_begun_{false};
  std::atomic<bool> is_given_{false};
};

} // namespace cafnode::control
