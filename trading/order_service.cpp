#include "trading/order_service.hpp"

#include "runtime/process/services.hpp"
#include "runtime/process/spawn.hpp"
#include "runtime/process/system_config.hpp"
#include "trading/dispatch_queue.hpp"

namespace cafnode::trading {

namespace {

bool stops_trading(const risk::command::any& what) {
  return std::holds_alternative<risk::command::halt>(what) || std::holds_alternative<risk::command::flatten>(what) ||
         std::holds_alternative<risk::command::loss_reached>(what) ||
         std::holds_alternative<risk::command::revoke_key>(what);
}

} // namespace

order_service::order_service(caf::actor_system& system, service_inputs inputs)
    : system_{system},
      inputs_{std::make_shared<const service_inputs>(std::move(inputs))},
      queue_{std::make_shared<dispatch_queue>(system, inputs_)} {}

order_service::~order_service() {
  close();
}

caf::actor order_service::spawn_dispatcher(std::string label) {
  return process::spawn_process<order_dispatcher>(system_, inputs_->home, std::move(label), inputs_, queue_);
}

void order_service::close() {
  queue_->close();
}

template<class Order>
void order_service::ask(std::string_view kind, const std::string& target, Order&& order, milliseconds deadline,
                        on_outcome finish) {
  const auto asked = process::services_of(system_).timers().now();
  auto call =
      std::make_shared<order_call<Order>>(target, std::forward<Order>(order), asked, deadline, std::move(finish));
  call->metrics = inputs_->metrics;
  call->kind = kind;
  call->connection = inputs_->board->find(target);
  queue_->push({std::move(call)});
}

void order_service::place(const std::string& target, session::place_order order, milliseconds deadline,
                          on_outcome finish) {
  ask("place", target, std::move(order), deadline, std::move(finish));
}

void order_service::edit(const std::string& target, session::edit_order order, milliseconds deadline,
                         on_outcome finish) {
  ask("edit", target, std::move(order), deadline, std::move(finish));
}

void order_service::cancel(const std::string& target, session::cancel_order order, milliseconds deadline,
                           on_outcome finish) {
  ask("cancel", target, std::move(order), deadline, std::move(finish));
}

void order_service::cancel_all(cancel_all_request wanted, milliseconds deadline, on_cancelled finish) {
  const auto until = process::services_of(system_).timers().now().steady + deadline;
  auto answer = std::make_shared<answer_once<cancel_all_result>>(std::move(finish));
  queue_->push_urgent(
      {std::make_shared<cancel_all_call>(cancel_all_call{std::move(wanted), until, std::move(answer)})});
}

void order_service::change_rules(risk::command::any what, milliseconds deadline, on_outcome finish) {
  const auto until = process::services_of(system_).timers().now().steady + deadline;
  const bool is_urgent = stops_trading(what);
  dispatcher_work work{[what = std::move(what), until, answer = std::make_shared<outcome_answer>(std::move(finish))](
                           order_dispatcher& dispatcher) { dispatcher.change_rules(what, until, answer); }};
  if (is_urgent)
    queue_->push_urgent(std::move(work));
  else
    queue_->push(std::move(work));
}

} // namespace cafnode::trading
