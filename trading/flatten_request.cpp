#include "trading/flatten_request.hpp"

#include "runtime/process/spawn.hpp"
#include "runtime/process/tell.hpp"
#include "trading/lone_timer.hpp"

#include <fmt/format.h>

namespace cafnode::trading {

session::order_outcome as_not_begun(const std::optional<session::order_outcome>& written) {
  auto said =
      written.value_or(session::failure_of(session::request_end::unknown, {}, "the log has not answered in time"));
  if (said.is_answered())
    return said;
  said.text =
      fmt::format("this node has halted and cancels what it can reach, but the log has not taken the flatten: {}",
                  said.text.substr(0, said.text.find("; nothing was changed")));
  said.hint =
      "the flatten stands until a resume. Meanwhile this node closes each position that the exchange confirms "
      "and that nobody else shares: check at the exchange. Where several keys hold a position, flatten its pool";
  return said;
}

flatten_request::flatten_request(risk::command::flatten asked, origin asked_under, base::time_point deadline,
                                 on_flattened finish)
    : wanted{std::move(asked)}, under{asked_under}, until{deadline}, answer_{std::move(finish)} {
  answer_.begin();
}

void flatten_request::answer_by_itself_after(caf::actor_system& system, base::duration span) {
  const std::lock_guard lock{mutex_};
  timer_ = process::spawn_process<lone_timer>(system, nullptr, span, [request = shared_from_this()] {
    request->answer_without_guard("this node's position guard stands still, and its successor closes the positions");
  });
}

std::optional<session::order_outcome> flatten_request::written() const {
  const std::lock_guard lock{mutex_};
  return written_;
}

void flatten_request::set_written(const session::order_outcome& said) {
  const std::lock_guard lock{mutex_};
  written_ = said;
}

void flatten_request::answer(const flatten_result& result) {
  answer_.give(result);
  const std::lock_guard lock{mutex_};
  process::ask_to_stop(std::exchange(timer_, nullptr));
}

void flatten_request::answer_without_guard(std::string_view why) {
  if (const auto said = written(); said && said->is_done())
    answer(flatten_report{true, {}, {std::string{why}}, true});
  else
    answer(base::failure{as_not_begun(said)});
}

} // namespace cafnode::trading
