#pragma once

#include "actors/session/order_messages.hpp"
#include "runtime/base/result.hpp"

#include <atomic>
#include <type_traits>
#include <utility>

namespace cafnode::trading {

/// A completion that is called exactly once, even if the process that has it is killed: whoever lets go of it last
/// answers that the outcome is not known, or that nothing was done if nobody had begun. `Answer` is an order_outcome,
/// or a result that fails with one. Any thread.
template<class Answer>
class answer_once {
public:
  explicit answer_once(std::function<void(const Answer&)> finish) : finish_{std::move(finish)} {}

  answer_once(const answer_once&) = delete;
  answer_once& operator=(const answer_once&) = delete;

  ~answer_once() {
    if (is_given_)
      return;
    if (has_begun_)
      fail(session::request_end::unknown, session::refusal_reason::no_answer,
           "the node, or its actor for this request, ended before it had an answer");
    else
      fail(session::request_end::unavailable, session::refusal_reason::not_live,
           "the node, or its actor for this request, is ending: nothing was sent");
  }

  /// From now on something may have happened.
  void begin() noexcept { has_begun_ = true; }

  void give(const Answer& answer) {
    if (!is_given_.exchange(true))
      std::exchange(finish_, nullptr)(answer);
  }

  void fail(session::request_end end, session::refusal_reason reason, std::string text, std::string_view hint = {}) {
    auto failed = session::failure_of(end, reason, std::move(text), hint);
    if constexpr (std::is_same_v<Answer, session::order_outcome>)
      give(failed);
    else
      give(base::failure{std::move(failed)});
  }

private:
  std::function<void(const Answer&)> finish_;
  std::atomic<bool> has_begun_{false};
  std::atomic<bool> is_given_{false};
};

using outcome_answer = answer_once<session::order_outcome>;

} // namespace cafnode::trading
