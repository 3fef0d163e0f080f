#include "trading/order_service.hpp"

#include "runtime/process/services.hpp"
#include "runtime/process/spawn.hpp"
#include "runtime/process/system_config.hpp"
#include "runtime/process/tell.hpp"
#include "trading/order_dispatcher.hpp"
#include "trading/request_counts.hpp"

namespace cafnode::trading {

/// The dispatcher that runs. It leaves this when it ends, under the lock, so no request is sent to one that has.
struct order_service::running {
  std::mutex mutex;
  caf::actor dispatcher;
  bool is_closed = false;
};

order_service::order_service(caf::actor_system& system, service_inputs inputs)
    : system_{system},
      inputs_{std::make_shared<const service_inputs>(std::move(inputs))},
      running_{std::make_shared<running>()} {
  if (inputs_->nodes && inputs_->home == nullptr) // other nodes look for it by its name
    post({[](order_dispatcher&) {}});
}

order_service::~order_service() {
  close();
}

void order_service::close() {
  const std::lock_guard guard{running_->mutex};
  running_->is_closed = true;
  if (const auto last = std::exchange(running_->dispatcher, nullptr))
    process::ask_to_stop(last);
}

void order_service::post(dispatcher_work work) {
  std::unique_lock guard{running_->mutex};
  auto dispatcher = running_->dispatcher;
  const bool is_closed = running_->is_closed;
  if (!dispatcher) {
    const auto on_end = [shared = running_](caf::actor_id ended) {
      const std::lock_guard leaving{shared->mutex};
      if (shared->dispatcher && shared->dispatcher->id() == ended)
        shared->dispatcher = nullptr;
    };
    guard.unlock();
    auto made = process::try_spawn_process<order_dispatcher>(system_, inputs_->home, inputs_, is_closed, on_end);
    if (!made)
      return; // the request answers for itself
    dispatcher = std::move(made).value();
    guard.lock();
    // Another thread may have started one meanwhile, or the node may have begun to end.
    const bool stays = !running_->dispatcher && !running_->is_closed;
    if (stays)
      running_->dispatcher = dispatcher;
    guard.unlock();
    work.is_last = !stays;
    process::tell_anonymous(dispatcher, std::move(work));
    return;
  }
  guard.unlock();
  process::tell_anonymous(dispatcher, std::move(work));
}

template<class Order>
void order_service::ask(std::string_view kind, const std::string& target, Order&& order, milliseconds deadline,
                        on_outcome finish) {
  if (inputs_->metrics != nullptr)
    finish = counted(*inputs_->metrics, *inputs_->board, kind, target, std::move(finish));
  const auto asked = process::services_of(system_).timers().now();
  post({std::make_shared<order_call<Order>>(target, std::forward<Order>(order), asked, deadline, std::move(finish))});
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
  post({[wanted = std::move(wanted), until,
         answer = std::make_shared<answer_once<cancel_all_result>>(std::move(finish))](order_dispatcher& dispatcher) {
    dispatcher.cancel_all(wanted, until, answer);
  }});
}

void order_service::change_rules(risk::command::any what, milliseconds deadline, on_outcome finish) {
  const auto until = process::services_of(system_).timers().now().steady + deadline;
  post({[what = std::move(what), until, answer = std::make_shared<outcome_answer>(std::move(finish))](
            order_dispatcher& dispatcher) { dispatcher.change_rules(what, until, answer); }});
}

} // namespace cafnode::trading
