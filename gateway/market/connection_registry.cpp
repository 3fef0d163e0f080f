#include "gateway/market/connection_registry.hpp"

#include "runtime/process/messages.hpp"
#include "runtime/process/spawn.hpp"
#include "runtime/process/tell.hpp"

#include <fmt/format.h>

namespace cafnode::gateway {

struct input_arrived {};

} // namespace cafnode::gateway

CAFNODE_LOCAL_MESSAGE(cafnode::gateway::input_arrived)

namespace cafnode::gateway {

/// Owns one of the gateway's connections, and reads its frames. It is pinned to the gateway's thread, so a tick reaches
/// strategies without a change of thread. Its task redials by itself, so an outage costs no restart.
///
/// Accepts: input_arrived (from its own sockets). Stops: when asked.
class connection_actor final : public process::process_base {
public:
  connection_actor(caf::actor_config& config, const std::string& supervisor, std::string id,
                   std::shared_ptr<connection_registry> registry)
      : process_base{config, supervisor + "/" + id}, id_{std::move(id)}, registry_{std::move(registry)} {}

  void tick() {
    guarded([this] { task_->tick(); });
  }

  /// Closes the connection. The actor has nothing more to do.
  void release() {
    std::exchange(handle_, nullptr)->actor_ = nullptr;
    task_.reset();
    loop_ = {};
  }

private:
  caf::behavior behave() override {
    if (auto* handle = registry_->find(id_)) // otherwise its supervisor is about to stop it
      open(*handle);
    return {[this](const input_arrived&) {
      is_woken_ = false;
      if (task_)
        task_->step();
    }};
  }

  void open(connection_handle& handle) {
    if (handle.actor_ != nullptr) // two feeds must never mix
      handle.actor_->give_up("replaced");
    loop_ = handle.loop_;
    loop_.wake = [this] {
      if (!std::exchange(is_woken_, true))
        process::tell(*this, caf::actor{this}, input_arrived{});
    };
    task_ = handle.hooks_.make_task(loop_);
    handle_ = &handle;
    handle.actor_ = this;
    task_->tick();
  }

  void give_up(std::string_view reason) {
    auto* handle = std::exchange(handle_, nullptr);
    handle->actor_ = nullptr;
    const auto task = std::move(task_); // its sockets close even if the hook throws
    handle->hooks_.on_end(fmt::format("the actor {} has ended ({})", id_, reason));
  }

  void on_end(const caf::error& reason) override {
    if (handle_ != nullptr)
      give_up(process::to_string(process::code_of(reason)));
    loop_ = {};
  }

  std::string id_;
  std::shared_ptr<connection_registry> registry_;
  connection_handle* handle_ = nullptr;
  event_loop loop_;
  std::unique_ptr<connection_task> task_;
  bool is_woken_ = false;
};

connection_handle::connection_handle(const event_loop& loop, std::string id, hooks calls)
    : loop_{loop}, id_{std::move(id)}, hooks_{std::move(calls)} {}

connection_handle::~connection_handle() {
  if (actor_ != nullptr)
    actor_->release();
  loop_.connections->remove(id_);
}

void connection_handle::start() {
  constexpr std::chrono::seconds ask_every{1};
  if (actor_ != nullptr || loop_.now() < ask_from_)
    return;
  ask_from_ = loop_.now() + ask_every;
  loop_.connections->add(id_, *this);
}

void connection_handle::tick() {
  if (actor_ != nullptr)
    actor_->tick();
}

supervision::start_outcome connection_registry::start_supervisor(process::process_base& parent,
                                                                 supervision::supervisor_plan plan) {
  plan.flags.strategy = supervision::strategy::simple_one_for_one;
  auto& pattern = plan.children.emplace_back();
  pattern.id = "connection";
  pattern.start = factory_of(pattern.id);
  auto outcome = supervision::start_supervisor(parent.system(), parent.pinned_to(), std::move(plan));
  if (const auto* started = std::get_if<supervision::started>(&outcome)) {
    supervisor_ = started->child.address();
    for (const auto& [id, handle] : wanted_)
      add(id, *handle);
  }
  return outcome;
}

void connection_registry::add(const std::string& id, connection_handle& handle) {
  wanted_[id] = &handle;
  process::tell_anonymous(caf::actor_cast<caf::actor>(supervisor_), supervision::start_instance{id, factory_of(id)});
}

void connection_registry::remove(const std::string& id) {
  if (wanted_.erase(id) != 0)
    process::tell_anonymous(caf::actor_cast<caf::actor>(supervisor_), supervision::terminate_instance{id});
}

connection_handle* connection_registry::find(const std::string& id) const {
  const auto found = wanted_.find(id);
  return found == wanted_.end() ? nullptr : found->second;
}

supervision::child_factory connection_registry::factory_of(const std::string& id) {
  return [self = shared_from_this(), id](process::process_base& parent) -> supervision::start_outcome {
    return supervision::started{
        process::spawn_process<connection_actor>(parent.system(), parent.pinned_to(), parent.label(), id, self)};
  };
}

} // namespace cafnode::gateway
