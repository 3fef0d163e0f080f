#pragma once

#include "control/control_actions.hpp"
#include "runtime/process/ask.hpp"
#include "runtime/process/spawn.hpp"

#include <fmt/format.h>

namespace cafnode::node {

/// Asks one actor one question for somebody who is no actor, and ends with its outcome.
template<class Answer, class Question>
class asker final : public process::process_base {
public:
  /// `name` is that of `whom`, for the sentence that says why there is no answer.
  asker(caf::actor_config& config, caf::actor whom, std::string name, Question question,
        std::chrono::milliseconds deadline, control::completion<Answer> finish)
      : process_base{config, "control_asker"},
        whom_{std::move(whom)},
        name_{std::move(name)},
        question_{std::move(question)},
        deadline_{deadline},
        finish_{std::move(finish)} {}

protected:
  caf::behavior behave() override {
    if constexpr (requires { question_.asked_ms; })
      question_.asked_ms = base::to_unix_ms(now().wall);
    process::ask(
        *this, whom_, deadline_, question_, [this](const Answer& answer) { end(answer); },
        [this](const caf::error& reason) { end(base::failure{explain(reason)}); });
    return {[](caf::unit_t) {}};
  }

private:
  [[nodiscard]] control::action_failure explain(const caf::error& reason) const {
    // One that had read the question would have answered in its last moment.
    if (reason == caf::sec::request_receiver_down)
      return {control::action_fault::unavailable, name_ + " ended before it read this: nothing was done; try again"};
    if (reason == caf::sec::request_timeout)
      return {control::action_fault::timed_out,
              fmt::format("{} did not answer within {} ms", name_, deadline_.count())};
    return {control::action_fault::timed_out, name_ + " did not answer: " + process::text_of(reason)};
  }

  void end(base::result<Answer, control::action_failure> outcome) {
    finish_(std::move(outcome));
    stop({});
  }

  caf::actor whom_;
  std::string name_;
  Question question_;
  std::chrono::milliseconds deadline_;
  control::completion<Answer> finish_;
};

template<class Answer, class Question>
void ask_once(caf::actor_system& system, caf::actor whom, std::string name, Question question,
              std::chrono::milliseconds deadline, const control::completion<Answer>& finish) {
  const auto asked = process::try_spawn_process<asker<Answer, Question>>(
      system, nullptr, std::move(whom), std::move(name), std::move(question), deadline, finish);
  if (!asked)
    finish(base::failure{control::action_failure{control::action_fault::unavailable, process::text_of(asked.fault())}});
}

} // namespace cafnode::node
