#include "trading/flatten_request.hpp"

#include "runtime/process/spawn.hpp"
#include "runtime/process/tell.hpp"

#include <fmt/format.h>

namespace cafnode::trading {

namespace {

/// A timer for the request, which is no actor. Stops: when the request is answered.
class flatten_timer final : public process::process_base {
public:
  flatten_timer(caf::actor_config& config, std::shared_ptr<flatten_request> request, base::duration span)
      : process_base{config, "orders/flatten_timer"}, request_{std::move(request)}, span_{span} {}

private:
  caf::behavior behave() override {
    timer_ = after(span_, [this] {
      request_->answer_without_guard("this node's position guard stands still, and its successor closes the positions");
    });
    return {};
  }

  void on_end(const caf::error& /*reason*/) override { request_ = nullptr; }

  std::shared_ptr<flatten_request> request_;
  base::duration span_;
  process::timer timer_;
};

} // namespace

session::order_outcome as_not_begun(const std::optional<session::order_outcome>& written) {
  auto said =
      written.value_or(session::failure_of(session::request_end::unknown, {}, "the log has not answered in time"));
  if (said.is_answered())
    return said;
  said.text =
      fmt::format("this node has halted and cancels what it can reach, but the log has not taken the flatten: {}",
                  said.text.substr(0, said.text.find("; nothing was changed")));
  said.hint = "the flatten stands until a resume. Meanwhile, for a pool or all, this node closes what it can reach, "
              "except a position that is larger than it counts: check at the exchange. --account closes that too";
  return said;
}

flatten_request::flatten_request(risk::command::flatten asked, origin asked_under, base::time_point deadline,
                                 on_flattened finish)
    : wanted{std::move(asked)}, under{asked_under}, until{deadline}, answer_{std::move(finish)} {
  answer_.begin();
}

void flatten_request::answer_by_itself_after(caf::actor_system& system, base::duration span) {
  const std::lock_guard lock{mutex_};
  timer_ = process::spawn_process<flatten_timer>(system, nullptr, shared_from_this(), span);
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
