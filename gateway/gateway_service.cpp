#include "gateway/gateway_service.hpp"

#include "actors/risk/account_board.hpp"
#include "gateway/gateway.hpp"
#include "gateway/market/connection_registry.hpp"
#include "gateway/market/market_clock.hpp"
#include "gateway/programs/program_registry.hpp"
#include "runtime/net/http_error.hpp"
#include "runtime/process/spawn.hpp"
#include "trading/strategy_service.hpp"

#include <list>

namespace cafnode::gateway {

/// Owns one incarnation of the gateway: the sockets of strategies, their subscriptions and their open requests. When it
/// ends, sockets close with 1012 and leases go on. An HTTP request that it drops is answered with 504.
///
/// Accepts: nothing; its sockets call it on its thread. Stops: when asked.
class gateway_service::server final : public process::process_base {
public:
  server(caf::actor_config& config, std::string label, std::shared_ptr<gateway_service> service)
      : process_base{config, std::move(label)}, service_{std::move(service)} {}

private:
  using task = std::function<void()>;

  caf::behavior behave() override {
    auto inputs = *service_->inputs_;
    bind_to_lifetime(inputs.loop);
    gateway_ = std::make_unique<gateway>(std::move(inputs));
    gateway_->start(service_->url_);
    service_->running_ = gateway_.get();
    service_->deliver_waiting();
    return {};
  }

  /// Completions refer to the gateway, so none may run after this actor has ended.
  void bind_to_lifetime(event_loop& loop) {
    loop.is_here = [alive = alive_, is_here = loop.is_here] { return is_here() && *alive != nullptr; };
    loop.post = [alive = alive_, post = loop.post](task work) {
      post([alive, work = std::move(work)] {
        if (*alive != nullptr)
          (*alive)->guarded(work);
      });
    };
    loop.dispatch = [alive = alive_, is_here = loop.is_here, post = loop.post](task work) {
      if (is_here())
        (*alive)->guarded(work);
      else
        post(std::move(work));
    };
    loop.post_after = [alive = alive_](base::duration delay, task work) {
      if (*alive != nullptr)
        (*alive)->run_after(delay, std::move(work));
    };
  }

  void run_after(base::duration delay, task work) {
    const auto timer = timers_.emplace(timers_.end());
    *timer = after(delay, [this, timer, work = std::move(work)] {
      timers_.erase(timer);
      work();
    });
  }

  void on_end(const caf::error& /*reason*/) override {
    *alive_ = nullptr;
    const auto service = std::exchange(service_, nullptr);
    if (const auto ended = std::exchange(gateway_, nullptr)) {
      service->running_ = nullptr;
      ended->drain("the gateway is restarting: connect again");
    }
  }

  std::shared_ptr<gateway_service> service_;
  std::shared_ptr<server*> alive_ = std::make_shared<server*>(this); // holds null after its end
  std::list<process::timer> timers_;
  std::unique_ptr<gateway> gateway_;
};

gateway_service::gateway_service(gateway_inputs inputs) : inputs_{std::make_unique<gateway_inputs>(std::move(inputs))} {
  inputs_->loop.connections = std::make_shared<connection_registry>();
  inputs_->programs = std::make_shared<program_registry>(inputs_->strategies, inputs_->loop);
  inputs_->market_clock =
      std::make_shared<market_clock>(*inputs_->loop.clock, [risk = inputs_->strategies->board()](base::moment now) {
        return risk->accounts().confirmed_ms(now);
      });
}

gateway_service::~gateway_service() = default;

caf::actor gateway_service::spawn_server(process::process_base& parent, std::string label) {
  return process::spawn_process<server>(parent.system(), parent.pinned_to(), std::move(label), shared_from_this());
}

supervision::start_outcome gateway_service::start_connections(process::process_base& parent,
                                                              supervision::supervisor_plan plan) {
  return inputs_->loop.connections->start_supervisor(parent, std::move(plan));
}

supervision::start_outcome gateway_service::start_programs(caf::actor_system& system, process::home* home,
                                                           supervision::supervisor_plan plan) {
  return inputs_->programs->start_supervisor(system, home, std::move(plan));
}

void gateway_service::serve(const net::http_request& request, std::shared_ptr<net::http_reply> reply) {
  accept({request, std::move(reply), false});
}

void gateway_service::answer(const net::http_request& request, std::shared_ptr<net::http_reply> reply) {
  accept({request, std::move(reply), true});
}

void gateway_service::drain() {
  is_draining_ = true;
  if (running_ != nullptr)
    running_->drain("this node is stopping: go to another");
  deliver_waiting();
}

void gateway_service::accept(open_request open) {
  if (running_ != nullptr || is_draining_)
    return deliver(open);
  if (waiting_.empty())
    inputs_->loop.post_after(server_wait_max, [weak = weak_from_this(), wait = waits_ended_] {
      if (const auto self = weak.lock(); self && self->waits_ended_ == wait)
        self->deliver_waiting();
    });
  waiting_.push_back(std::move(open));
}

void gateway_service::deliver(const open_request& open) {
  if (running_ != nullptr && open.is_from_operator)
    running_->answer(open.request, open.reply);
  else if (running_ != nullptr && !is_draining_)
    running_->serve(open.request, open.reply);
  else
    open.reply->send(net::http_error(503, "unavailable",
                                     is_draining_ ? "this node is stopping" : "this node's gateway is restarting",
                                     "go to another node"));
}

void gateway_service::deliver_waiting() {
  ++waits_ended_;
  for (const auto& each : std::exchange(waiting_, {}))
    deliver(each);
}

} // namespace cafnode::gateway
